/**
 * The containers behind a published port, and which of them got a request. The Engine API lists the containers,
 * and the nodes' connection tracking tables show which task the routing mesh picked.
 */
import { SECOND_US } from '../../lib/base/index.ts';
import {
  withoutDigest,
  type HopStep,
  type NodeScreen,
  type RequestFailure,
  type RequestPath,
} from '../../api/index.ts';
import { CHECK_EVERY_US, Trail } from '../../sim/loop/index.ts';
import { BRIDGE_ADDRESS } from '../cluster/lan.ts';
import type { ConnectionTables } from '../engine/cluster.ts';
import { readConnections } from '../engine/requests.ts';
import type { HttpResult } from './client.ts';

/** How long a container is remembered after it is gone, since the routing mesh may still send requests to it. */
const REMEMBER_US = 30 * SECOND_US;
const UNKNOWN_IMAGE = 'unknown image';

export interface FinishedRequest extends HttpResult {
  /** The node that the request was sent to. */
  readonly entry: string;
  readonly isEntryDown: boolean;
  readonly finishedAt: number;
}

interface Server {
  readonly id: string;
  readonly name: string;
  readonly node: string;
  readonly image: string;
  /** The port inside the container. */
  readonly port: number;
  /** A task's address on the ingress network; undefined for a container that publishes the port itself. */
  readonly address: string | undefined;
  readonly seenAt: number;
}

/** Returns the ingress address of the task that got a request, if it is known. */
export type Routes = (request: FinishedRequest) => string | undefined;

export class Servers {
  readonly port: number;
  /** The containers seen so far, most recent first. */
  private known: readonly Server[] = [];
  /** The service that publishes the port on the routing mesh, as a manager last reported it. */
  private service: { readonly id: string; readonly port: number } | undefined;
  /** The nodes whose engines report that they aren't in a swarm. */
  private outsiders: readonly string[] = [];
  private updatedAt = 0;

  constructor(port: number) {
    this.port = port;
  }

  update(screens: readonly NodeScreen[], now: number): void {
    if (screens.some(({ cluster }) => cluster)) this.service = this.serviceIn(screens);
    const current = screens.flatMap((screen) => this.serversOn(screen, now));
    const gone = this.known.filter(
      ({ id, seenAt }) => now - seenAt < REMEMBER_US && !current.some((each) => each.id === id),
    );
    this.known = [...current, ...gone];
    this.outsiders = screens
      .filter(({ info }) => info?.Swarm.LocalNodeState === 'inactive')
      .map(({ name }) => name);
    this.updatedAt = now;
  }

  isPublishedOn(screen: NodeScreen): boolean {
    const isMember = this.isInMesh && screen.info?.Swarm.LocalNodeState === 'active';
    return isMember || this.serversOn(screen, 0).some(({ address }) => address === undefined);
  }

  get isInMesh(): boolean {
    return this.service !== undefined;
  }

  /**
   * Traces a finished request's path. `outcome` is the image of the container that answered, or the failure.
   */
  follow(
    request: FinishedRequest,
    routes: Routes,
  ): { path: RequestPath; outcome: string | RequestFailure } {
    const { entry, reason, status, finishedAt, isEntryDown } = request;
    const address = routes(request);
    const server = this.known.find((each) =>
      this.service ? address && each.address === address : !each.address && each.node === entry,
    );
    const trail = new Trail(entry, this.port);
    trail.isEntryDown = isEntryDown && reason !== undefined;
    if (server) this.trace(trail, server, request);
    const path = trail.path(finishedAt, reason);
    if (!reason)
      return { path, outcome: server?.image ?? this.onlyImage(finishedAt) ?? UNKNOWN_IMAGE };
    const failure = trail.failure(finishedAt, reason, status);
    const isUntraced = this.isInMesh && !server && !isEntryDown;
    const isUnanswered = reason === 'refused' || reason === 'timeout';
    const why = isUntraced && isUnanswered ? this.explainUntraced(request) : failure.why;
    return { path, outcome: { ...failure, why } };
  }

  /**
   * Describes a failed request whose task is unknown. That happens when a task refuses the connection, because
   * conntrack forgets a refused connection at once.
   */
  private explainUntraced({ entry, isConnected }: FinishedRequest): string {
    if (this.outsiders.includes(entry))
      return `${entry} isn't in the swarm, so the routing mesh doesn't publish port ${this.port} there.`;
    if (!this.isRunning())
      return `The routing mesh on ${entry} had no task to send the request to.`;
    return `The request entered the routing mesh on ${entry}, but no task ${isConnected ? 'responded' : 'accepted it'}.`;
  }

  /** Adds the request's network hops to `trail`, in the form in which a simulated node reports them. */
  private trace(trail: Trail, server: Server, request: FinishedRequest): void {
    const { reason, isConnected, finishedAt } = request;
    const { id: container, name, node, port, address: to = '' } = server;
    const note = (hop: HopStep) =>
      trail.note(finishedAt, node, { ...hop, kind: 'hop', flow: '' }, node);
    if (!this.service && !this.isRunning(server)) return;
    note({ step: 'published-port', by: 'iptables', port: this.port, to, toPort: port });
    if (this.service) note({ step: 'vxlan', vni: 0, via: '', to });
    if (!isConnected && reason === 'timeout') return;
    note({ step: 'bridge', bridge: '', to, into: name, container });
    if (isConnected) note({ step: 'accept', in: name, to, port, from: '', container });
    else note({ step: 'refused', why: 'no-listener', to, port });
  }

  /**
   * Whether the container `server` was running at the last update. Without an argument, whether any container
   * behind the port was.
   */
  private isRunning(server = this.known[0]): boolean {
    return server !== undefined && server.seenAt === this.updatedAt;
  }

  /** Returns the image of the servers that were running around the time `at`, if they all had the same one. */
  private onlyImage(at: number): string | undefined {
    const recent = this.known.filter(({ seenAt }) => seenAt >= at - CHECK_EVERY_US);
    const image = recent[0]?.image;
    return recent.every((each) => each.image === image) ? image : undefined;
  }

  private serviceIn(screens: readonly NodeScreen[]): Servers['service'] {
    for (const { ID, Endpoint } of screens.flatMap(({ cluster }) => cluster?.services ?? [])) {
      const published = Endpoint?.Ports?.find(
        ({ PublishedPort, PublishMode, Protocol }) =>
          PublishedPort === this.port && PublishMode !== 'host' && Protocol === 'tcp',
      );
      if (published) return { id: ID, port: published.TargetPort ?? this.port };
    }
    return undefined;
  }

  private serversOn({ name: node, containers }: NodeScreen, seenAt: number): Server[] {
    const { service } = this;
    return containers.flatMap(({ Id: id, Names, Image, State, Labels, Ports, NetworkSettings }) => {
      const isTask = service && Labels['com.docker.swarm.service.id'] === service.id;
      const own = Ports.find(({ PublicPort, Type }) => PublicPort === this.port && Type === 'tcp');
      const port = isTask ? service.port : own?.PrivatePort;
      if (State !== 'running' || port === undefined) return [];
      const address = isTask ? (NetworkSettings.Networks['ingress']?.IPAddress ?? '') : undefined;
      const name = (Names[0] ?? id).replace(/^\/|\.[a-z0-9]{25}$/g, '');
      return { id, name, node, image: withoutDigest(Image), port, address, seenAt };
    });
  }
}

/** Finds each request's task in its entry node's connection tracking tables (host and ingress namespaces). */
export function routesIn(tables: ReadonlyMap<string, ConnectionTables>, port: number): Routes {
  const tasks = new Map<string, string | undefined>();
  for (const [node, { own, ingress }] of tables) {
    const read = (table: string) => readConnections(table).filter((each) => each.port === port);
    const picked = new Map(
      read(ingress).map(({ from, fromPort, answeredBy }) => [`${from}:${fromPort}`, answeredBy]),
    );
    for (const { from, fromPort, seenFrom, seenPort } of read(own))
      if (from === BRIDGE_ADDRESS)
        tasks.set(`${node}:${fromPort}`, picked.get(`${seenFrom}:${seenPort}`));
  }
  return ({ entry, localPort }) => tasks.get(`${entry}:${localPort}`);
}
