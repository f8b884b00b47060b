/** A node's containers as the network saw them at one moment. */
import type { Dial, Evidence, FailedRequest, SandboxXray } from '../../../api/index.ts';
import { nodeNamed } from '../../cluster/find.ts';
import type { Link, NodeCommand } from '../chain.ts';
import { link } from '../finding.ts';
import type { Inquiry, Inspected } from '../inquiry.ts';
import { commandLine, projectOf } from '../recreate.ts';
import type { Fact } from '../words.ts';
import { joinHostPort } from './values.ts';
import type { NetFact } from './words.ts';

export interface Peer extends Inspected {
  /** The name that the user knows: that of its Compose service, its task or itself. */
  readonly label: string;
  /** Its network namespace at that moment. */
  readonly sandbox: SandboxXray | undefined;
  /** The namespaces of its recent runs, oldest first. */
  readonly runs: readonly SandboxXray[];
  readonly wasRunning: boolean;
}

/** A failed request under examination. */
export interface Request {
  readonly q: Inquiry;
  readonly dial: Dial;
  readonly at: number;
  /** Undefined for a client outside the cluster. */
  readonly entry: Evidence<FailedRequest> | undefined;
  readonly client: Peer | undefined;
  readonly probe: NodeCommand;
}

const MAX_PEERS = 100;

export const sandboxesOf = async (q: Inquiry, node: string) =>
  (await q.json<SandboxXray[]>(node, '/xray/sandboxes')) ?? [];

export async function peerOf(
  q: Inquiry,
  node: string,
  id: string | undefined,
  at: number,
): Promise<Peer | undefined> {
  const container = await q.container(node, id);
  if (!container) return undefined;
  const runs = (await sandboxesOf(q, node)).filter((each) => each.container === container.Id);
  const sandbox = runs.findLast(({ since, until = Infinity }) => since <= at && at <= until);
  const label = projectOf(container)?.service ?? runs.at(-1)?.name ?? container.name;
  const hasOwn = runs.length > 0 && !/^(host$|container:)/.test(container.HostConfig.NetworkMode);
  const wasRunning = hasOwn ? sandbox !== undefined : container.State.Status === 'running';
  return { ...container, label, sandbox, runs, wasRunning };
}

/** The containers that were running come first, and then the newest. */
export async function peersOf({ q, at }: Pick<Request, 'q' | 'at'>, node: string): Promise<Peer[]> {
  const listed = (await q.containers(node)).slice(0, MAX_PEERS).map(({ Id }) => Id);
  const former = (await sandboxesOf(q, node))
    .filter(({ until }) => until)
    .map(({ container }) => container)
    .reverse();
  const peers = await Promise.all(
    Array.from(new Set([...listed, ...former]), (id) => peerOf(q, node, id, at)),
  );
  return peers
    .filter((peer) => peer !== undefined)
    .filter((peer) => !peer.isRemoved || peer.wasRunning || peer.HostConfig.AutoRemove)
    .sort((a, b) => Number(b.wasRunning) - Number(a.wasRunning));
}

/** One running task of each service, among those on other nodes. */
export async function remoteTasks(
  { q, at }: Pick<Request, 'q' | 'at'>,
  node: string,
): Promise<Peer[]> {
  const peers = q.model.services.slice(0, MAX_PEERS).map(async ({ tasks }) => {
    const task = tasks.find((each) => each.phase === 'running' && each.node !== node);
    return task?.node ? peerOf(q, task.node, task.container?.id, at) : undefined;
  });
  return (await Promise.all(peers)).filter((peer) => peer !== undefined);
}

export const isLoopback = (address: string): boolean =>
  address.startsWith('127.') || address === '::1';

export const networksOf = ({ NetworkSettings }: Inspected): string[] =>
  Object.keys(NetworkSettings.Networks).filter((name) => name !== 'none');

export const hasDns = (network: string): boolean =>
  !['bridge', 'host', 'ingress'].includes(network);

export const sharedNetworks = (a: Inspected, b: Inspected): string[] =>
  networksOf(a).filter((name) => networksOf(b).includes(name));

export const isOnHostNetwork = ({ HostConfig }: Inspected): boolean =>
  HostConfig.NetworkMode === 'host';

export const nodeNetworks = (q: Inquiry, node: string) =>
  nodeNamed(q.model, node)?.engine?.networks ?? [];

export const serviceOf = (q: Inquiry, { Config }: Inspected) =>
  q.model.services.find(({ id }) => id === Config.Labels?.['com.docker.swarm.service.id']);

export function isNamed(peer: Peer, name: string): boolean {
  const aliases = Object.values(peer.NetworkSettings.Networks).flatMap(
    ({ Aliases }) => Aliases ?? [],
  );
  return [peer.name, peer.label, peer.Config.Hostname, ...aliases].some(
    (own) => own.toLowerCase() === name.toLowerCase(),
  );
}

export const exposes = ({ Config }: Inspected, port: number): boolean =>
  `${port}/tcp` in (Config.ExposedPorts ?? {});

export const listensOn = ({ sandbox }: Peer, port: number): boolean =>
  sandbox?.listening.some((each) => each.port === port) === true;

/** The ports that a container publishes, or would if it ran. */
export function mappingsOf({ HostConfig, NetworkSettings }: Inspected) {
  const asked = HostConfig.PortBindings ?? {};
  const bound = NetworkSettings.Ports ?? {};
  return Object.keys({ ...asked, ...bound }).flatMap((key) =>
    (bound[key]?.length ? bound[key] : (asked[key] ?? [])).map(({ HostPort }) => ({
      outer: Number(HostPort),
      inner: Number.parseInt(key, 10),
      isTcp: !key.endsWith('/udp'),
      isRandom: !asked[key]?.[0]?.HostPort,
    })),
  );
}

const SHOWN_BY = {
  // Few images include `ss`, so borrow the host's.
  sockets: (name: string) => `nsenter -n -t $(docker inspect -f '{{.State.Pid}}' ${name}) ss -ltn`,
  networks: (name: string) => `docker inspect -f '{{json .NetworkSettings.Networks}}' ${name}`,
  labels: (name: string) => `docker inspect -f '{{json .Config.Labels}}' ${name}`,
  ports: (name: string) => `docker port ${name}`,
  state: (name: string) => commandLine(['docker', 'ps', '-a', '--no-trunc', '-f', `name=${name}`]),
  logs: (name: string) => `docker logs -t ${name}`,
};

/** A link about a container. */
export function about(
  { node, name }: Inspected,
  shown: keyof typeof SHOWN_BY,
  fact: NetFact,
): Link<Fact> {
  return link(fact, node, SHOWN_BY[shown](name), {
    type: 'container',
    name: name.replace(/\.[0-9a-z]{25}$/, ''),
    node,
  });
}

/** Whether the client ran in one of BuildKit's sandboxes, which are named by their IDs. */
export async function isBuildStep({ q, dial }: Request): Promise<boolean> {
  return (await sandboxesOf(q, dial.node)).some(({ name }) => name === dial.container);
}

/** Servers with a protocol of their own. */
export const NOT_HTTP = new Set(['postgres', 'redis-server', 'mysqld', 'mariadbd', 'memcached']);

export type Failed = Evidence<FailedRequest>;

export const isSame = (a: unknown, b: unknown) => JSON.stringify(a) === JSON.stringify(b);

export const targetOf = ({ host, port }: Dial): string => (port ? joinHostPort(host, port) : host);
