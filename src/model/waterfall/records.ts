/** The nodes' records of calls, joined into rows that have both ends. */
import { CALLS_MAX, CLIENT_FLOWS, flowOfCall } from '../../api/index.ts';
import type { CallEdge, CallLogScreen, CallOutcome, CallRecord } from '../../api/index.ts';
import type { ClientCall } from '../../api/index.ts';
import type { FailureReason, Hold, SentRequest, ServedRecord, Span } from '../../api/index.ts';
import type { ClusterReport, XrayEvent } from '../../host/index.ts';
import { oncePer } from '../../lib/base/index.ts';
import type { ClusterModel } from '../cluster/facts.ts';
import { nodeNamed } from '../cluster/find.ts';
import { groupBy } from '../cluster/groups.ts';
import type { CallRow, Party } from './facts.ts';

type Cluster = Pick<ClusterModel, 'nodes' | 'services'>;
export type OnNode<T> = T & { readonly node: string };
export type Served = OnNode<ServedRecord>;

const CLIENT_OUTCOMES: Readonly<Record<FailureReason, CallOutcome>> = {
  refused: 'refused',
  timeout: 'silent',
  reset: 'closed',
  '5xx': 'http',
  invalid: 'http',
};

/** A failed lookup has no port, and is outdated by any later call to that name. */
const edgeKey = (container: string | undefined, { host }: Pick<CallRow, 'host'>) =>
  `${container} ${host}`;

const indexOf = oncePer(({ made, served }: CallLogScreen) => {
  const calls = Object.values(made);
  const fullSince = (records: readonly Pick<CallRecord, 'endedAt'>[]) => {
    const ends = records.map(({ endedAt }) => endedAt).filter((at) => at !== undefined);
    return ends.length < CALLS_MAX ? 0 : Math.min(...ends);
  };
  return {
    calls,
    byParent: groupBy(calls, ({ parent }) => parent),
    latest: new Map(
      inOrder(calls.filter(isRequest)).map((call) => [edgeKey(call.container, call), call.id]),
    ),
    byCaller: groupBy(calls, ({ container }) => container),
    byServer: groupBy(Object.values(served), ({ container }) => container),
    since: Math.max(fullSince(calls), fullSince(Object.values(served))),
  };
});

const holdsByFlow = oncePer((holds: Readonly<Record<string, Hold>>) =>
  groupBy(Object.values(holds), ({ flow }) => flow),
);

/** The names of tasks and of their services, by the IDs of their containers. */
const taskNames = oncePer(
  (services: Cluster['services']) =>
    new Map(
      services.flatMap(({ history, shortName: service, record: { Spec } }) =>
        history.map(
          ({ container, record, name }) =>
            [
              container?.id ?? record.Status.ContainerStatus?.ContainerID,
              { name: without(Spec.Labels?.['com.docker.stack.namespace'], name), service },
            ] as const,
        ),
      ),
    ),
);

/** The containers that accepted connections, by flow. */
const acceptorsOf = oncePer(
  (hops: readonly XrayEvent[]) =>
    new Map(
      hops.flatMap(({ node, record }) =>
        record.kind === 'hop' && record.step === 'accept' && record.container
          ? [[record.flow, { node, container: record.container }] as const]
          : [],
      ),
    ),
);

/** A login or goodbye that went well is no request by itself. */
const isRequest = ({ kind, outcome }: CallRecord) =>
  kind !== 'setup' || (outcome !== 'answered' && outcome !== 'ended');

const byStatus = (status = 0): CallOutcome => (status >= 500 ? 'http' : 'answered');

export class CallRecords {
  private readonly cluster: Cluster;
  readonly now: number;
  private readonly logs: readonly (readonly [node: string, log: CallLogScreen])[];
  private readonly hops: readonly XrayEvent[];
  private readonly clients: readonly ClientCall[];
  /** The requests of `chaos traffic` that the picture draws: the latest, and some that wait. */
  private readonly drawn: ReadonlyMap<string, SentRequest>;
  private readonly port: number | undefined;
  private readonly linkHolds: ClusterReport['linkHolds'];
  private readonly screens: ClusterReport['screens'];
  /** An account asks for the same lists again and again. */
  private readonly lists = new Map<string, readonly unknown[]>();

  constructor(report: ClusterReport, cluster: Cluster) {
    const { now = 0, screens, inFlight, requests, linkHolds, hops = [] } = report;
    const waiting = inFlight?.waiting.flatMap(({ oldest }) => oldest) ?? [];
    this.drawn = new Map(
      [...waiting, ...(inFlight?.traveling ?? [])].map((each) => [each.id, each]),
    );
    this.port = requests?.targets ? undefined : requests?.port;
    this.linkHolds = linkHolds;
    this.screens = screens;
    this.cluster = cluster;
    this.now = now;
    this.hops = hops;
    this.logs = Object.values(screens).flatMap(({ name, callLog }) =>
      callLog ? [[name, callLog] as const] : [],
    );
    this.clients = inFlight?.calls ?? [];
  }

  /** False in real mode, on earlier simulator builds, and until the subscription's first update. */
  get areKept(): boolean {
    return this.logs.length > 0;
  }

  /** False on simulator builds that record calls, but not what held them up. */
  get hasHolds(): boolean {
    return this.logs[0]?.[1].holds !== undefined;
  }

  /** The time of which a node has dropped records. */
  droppedOn(node: string): Span {
    const log = this.logOf(node);
    return { startedAt: 0, endedAt: log && indexOf(log).since };
  }

  private logOf(node: string): CallLogScreen | undefined {
    return this.logs.find(([name]) => name === node)?.[1];
  }

  private list<T>(key: string, make: () => readonly T[]): readonly T[] {
    if (!this.lists.has(key)) this.lists.set(key, make());
    return this.lists.get(key) as readonly T[];
  }

  hasLog(node: string): boolean {
    return this.logOf(node) !== undefined;
  }

  /** The time from which every node has all its records. */
  get since(): number {
    return Math.max(0, ...this.logs.map(([, log]) => indexOf(log).since));
  }

  row(id: string): CallRow | undefined {
    for (const [node, { made }] of this.logs) if (made[id]) return this.madeRow(node, made[id]);
    const client = this.clients.find((each) => each.id === id);
    if (client) return this.clientRow(client);
    const served = id.startsWith(CLIENT_FLOWS) ? this.served(id) : undefined;
    const drawn = this.areKept ? this.drawn.get(id) : undefined;
    return drawn ? this.drawnRow(drawn, served) : served && this.servedRow(served);
  }

  /** The latest requests of `chaos traffic`, as their clients saw them. */
  traffic(): CallRow[] {
    const singles = this.clients.filter(({ isSingle }) => isSingle).map(({ id }) => id);
    return [...new Set([...this.drawn.keys(), ...singles])].flatMap((id) => this.row(id) ?? []);
  }

  /** The holds of the packets that were sent on a call's connection since it started. */
  holdsOf({ id, startedAt }: CallRow): OnNode<Hold>[] {
    const flow = flowOfCall(id);
    const on = (node: string, holds: CallLogScreen['holds']) =>
      ((holds && holdsByFlow(holds).get(flow)) ?? []).map((hold) => ({ ...hold, node }));
    return this.list(`holds:${flow}`, () => [
      ...this.logs.flatMap(([node, { holds }]) => on(node, holds)),
      ...on('', this.linkHolds),
    ]).filter((hold) => hold.startedAt >= startedAt);
  }

  /** The time in which a call's server didn't run. A frozen node can't record that. */
  stopOf(served: Served): Span | undefined {
    const isFrozen = nodeNamed(this.cluster, served.node)?.power === 'frozen';
    return isFrozen && served.endedAt === undefined ? served : served.stop;
  }

  /** The calls of a container's programs, oldest first. */
  callsBy({ node, container }: Party): readonly CallRow[] {
    const log = this.logOf(node);
    return this.list(`made:${container}`, () =>
      inOrder((log && indexOf(log).byCaller.get(container)) ?? [])
        .filter(({ isByCommand }) => !isByCommand)
        .map((call) => this.madeRow(node, call)),
    );
  }

  /** A container's totals for each name that it has called. They outlast the records of the calls. */
  edgesOf({ node, container }: Party): CallEdge[] {
    const edges = Object.values(this.screens[node]?.calls ?? {});
    return edges.filter((edge) => edge.container === container);
  }

  servedBy({ node, container = '' }: Party): readonly Served[] {
    const log = this.logOf(node);
    return this.list(`served:${container}`, () =>
      ((log && indexOf(log).byServer.get(container)) ?? []).map((served) => ({ ...served, node })),
    );
  }

  /** Whether its caller hasn't called the same host since. */
  isLatest(call: CallRow): boolean {
    if (!call.from)
      return (
        call.client?.isSingle === true &&
        this.clients.findLast(({ isSingle }) => isSingle) === call.client
      );
    const log = this.logOf(call.from.node);
    return (
      log !== undefined && indexOf(log).latest.get(edgeKey(call.from.container, call)) === call.id
    );
  }

  /** The outermost call on record for which a call was made. */
  rootOf(call: CallRow): CallRow {
    for (let row = call; ;) {
      const parent = row.parent === undefined ? undefined : this.row(row.parent);
      if (!parent) return row;
      row = parent;
    }
  }

  /** The latest request on a connection. */
  rowOnFlow(flow: string): CallRow | undefined {
    return this.select((call) => flowOfCall(call.id) === flow && isRequest(call)).at(-1);
  }

  /** Oldest first. */
  childrenOf(id: string): readonly CallRow[] {
    return this.list(`children:${id}`, () =>
      this.logs.flatMap(([node, log]) =>
        inOrder(indexOf(log).byParent.get(id) ?? []).map((call) => this.madeRow(node, call)),
      ),
    );
  }

  /** The calls without a known parent that a call's server started while it worked on that call. */
  callsDuring(id: string): CallRow[] {
    const served = this.served(id);
    if (!served) return [];
    const { container, startedAt, abandonedAt = Infinity, endedAt = Infinity } = served;
    return this.select(
      (call) =>
        call.container === container &&
        call.parent === undefined &&
        !call.isByCommand &&
        call.startedAt >= startedAt &&
        call.startedAt < Math.min(abandonedAt, endedAt),
    );
  }

  /** The latest requests of the user's commands and of `chaos traffic send`. */
  ownRequests(most: number): CallRow[] {
    const singles = this.clients.filter(({ isSingle }) => isSingle);
    return [
      ...this.select((call) => call.isByCommand && !call.parent && isRequest(call), most),
      ...singles.map((call) => this.clientRow(call)),
    ];
  }

  /** The latest requests of steady traffic, and the latest calls of containers that have no known parent. */
  otherRequests(most: number): CallRow[] {
    const traffic = this.logs
      .flatMap(([, { served }]) => Object.values(served))
      .filter(({ id }) => id.startsWith(CLIENT_FLOWS));
    // A request that never reached a server has only its client's record.
    const sent = [...this.drawn.values()].map(({ id, sentAt }) => ({ id, startedAt: sentAt }));
    const ids = new Set(inOrder([...traffic, ...sent]).map(({ id }) => id));
    return [
      ...[...ids].slice(-most).flatMap((id) => this.row(id) ?? []),
      ...this.select((call) => !call.isByCommand && !call.parent && isRequest(call), most),
    ];
  }

  some(test: (call: CallRecord) => boolean): boolean {
    return this.logs.some(([, log]) => indexOf(log).calls.some(test));
  }

  /** The latest `most` of the calls that pass the test, oldest first. */
  select(test: (call: CallRecord) => boolean, most = Infinity): CallRow[] {
    const found = this.logs.flatMap(([node, log]) =>
      indexOf(log)
        .calls.filter(test)
        .map((call) => ({ node, call, startedAt: call.startedAt })),
    );
    return inOrder(found)
      .slice(-most)
      .map(({ node, call }) => this.madeRow(node, call));
  }

  served(id: string): Served | undefined {
    for (const [node, { served }] of this.logs) if (served[id]) return { ...served[id], node };
    return undefined;
  }

  /** A server has no record before the request's first byte, or after a crash. */
  private serverOf(id: string): Party | undefined {
    const served = this.served(id) ?? acceptorsOf(this.hops).get(flowOfCall(id));
    return served && this.party(served.node, served.container);
  }

  /** Names a container, even one that is gone, as long as its task is on record. */
  party(node: string, id: string | undefined): Party {
    if (id === undefined) return { name: node, service: node, node, container: id };
    const { cluster } = this;
    const task = taskNames(cluster.services).get(id);
    if (task !== undefined) return { ...task, node, container: id };
    const container = nodeNamed(cluster, node)?.engine?.containers.find((each) => each.id === id);
    const { Labels: labels } = container?.record ?? {};
    const name = without(
      labels?.['com.docker.compose.project'],
      container?.name ?? id.slice(0, 12),
    );
    return { name, service: labels?.['com.docker.compose.service'] ?? name, node, container: id };
  }

  private madeRow(node: string, call: CallRecord): CallRow {
    const { id, container, host, port } = call;
    const target = port === 0 ? host : `${host}:${port}`;
    return { ...call, from: this.party(node, container), to: this.serverOf(id), target };
  }

  private clientRow(client: ClientCall): CallRow {
    const { id, entry, port, label, startedAt, endedAt, status, failure } = client;
    const answer = endedAt === undefined ? undefined : byStatus(status);
    return {
      ...FROM_CLIENT,
      id,
      to:
        this.serverOf(id) ??
        this.partyAt(failure && 'at' in failure ? failure.spot : this.drawn.get(id)?.spot),
      port,
      publisher: this.publisherOf(port),
      host: entry,
      target: `${entry}:${port}`,
      label,
      startedAt,
      endedAt,
      status,
      outcome: failure ? CLIENT_OUTCOMES[failure.reason] : answer,
      client,
    };
  }

  private publisherOf(port: number): string | undefined {
    return this.cluster.services.find(({ ports }) => ports.includes(port))?.shortName;
  }

  private partyAt(spot: SentRequest['spot'] | undefined): Party | undefined {
    return spot?.container && this.party(spot.node, spot.container.id);
  }

  private drawnRow(request: SentRequest, served: Served | undefined): CallRow {
    const { id, entry, sentAt, endedAt, failure, spot } = request;
    const isAnswered = endedAt !== undefined && failure !== 'timeout';
    return {
      ...FROM_CLIENT,
      id,
      to: this.serverOf(id) ?? this.partyAt(spot),
      ...(this.port && { port: this.port, publisher: this.publisherOf(this.port) }),
      host: entry,
      target: this.port ? `${entry}:${this.port}` : entry,
      label: served?.label,
      startedAt: sentAt,
      endedAt,
      status: isAnswered ? served?.status : undefined,
      outcome: failure ? CLIENT_OUTCOMES[failure] : isAnswered ? 'answered' : undefined,
    };
  }

  /** A request of `chaos traffic` that only its server remembers. */
  private servedRow(served: Served): CallRow {
    const { id, node, container, label, startedAt, abandonedAt, endedAt, isAnswered, status } =
      served;
    const to = this.party(node, container);
    const end = isAnswered ? byStatus(status) : endedAt === undefined ? undefined : 'closed';
    return {
      ...FROM_CLIENT,
      id,
      to,
      host: to.name,
      target: to.name,
      label,
      startedAt,
      endedAt: abandonedAt ?? endedAt,
      status: abandonedAt === undefined ? status : undefined,
      outcome: abandonedAt === undefined ? end : 'silent',
    };
  }
}

const FROM_CLIENT = { from: undefined, parent: undefined, kind: 'request' } as const;

export const inOrder = <T extends { readonly startedAt: number }>(calls: readonly T[]): T[] =>
  calls.toSorted((a, b) => a.startedAt - b.startedAt);

/** Drops the name of a stack or project, and the separator after it. */
const without = (prefix: string | undefined, name: string) =>
  prefix && /^[_-]./.test(name.slice(prefix.length)) && name.startsWith(prefix)
    ? name.slice(prefix.length + 1)
    : name;
