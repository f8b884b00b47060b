/** The nodes' records of calls, joined into rows that have both ends. */
import { CALLS_MAX, CLIENT_FLOWS, flowOfCall } from '../../api/index.ts';
import type { CallLogScreen, CallOutcome, CallRecord, ClientCall } from '../../api/index.ts';
import type { FailureReason, ServedRecord } from '../../api/index.ts';
import type { ClusterReport, XrayEvent } from '../../host/index.ts';
import { oncePer } from '../../lib/base/index.ts';
import type { ClusterModel } from '../cluster/facts.ts';
import { nodeNamed } from '../cluster/find.ts';
import { groupBy } from '../cluster/groups.ts';
import type { CallRow, Party } from './facts.ts';

type Cluster = Pick<ClusterModel, 'nodes' | 'services'>;
type OnNode<T> = T & { readonly node: string };

const CLIENT_OUTCOMES: Readonly<Record<FailureReason, CallOutcome>> = {
  refused: 'refused',
  timeout: 'silent',
  reset: 'closed',
  '5xx': 'http',
  invalid: 'http',
};

const indexOf = oncePer(({ made, served }: CallLogScreen) => {
  const calls = Object.values(made);
  const fullSince = (records: readonly Pick<CallRecord, 'endedAt'>[]) => {
    const ends = records.map(({ endedAt }) => endedAt).filter((at) => at !== undefined);
    return ends.length < CALLS_MAX ? 0 : Math.min(...ends);
  };
  return {
    calls,
    byParent: groupBy(calls, ({ parent }) => parent),
    since: Math.max(fullSince(calls), fullSince(Object.values(served))),
  };
});

/** The names of tasks, by the IDs of their containers. */
const taskNames = oncePer(
  (services: Cluster['services']) =>
    new Map(
      services.flatMap(({ history, record: { Spec } }) =>
        history.map(
          ({ container, record, name }) =>
            [
              container?.id ?? record.Status.ContainerStatus?.ContainerID,
              without(Spec.Labels?.['com.docker.stack.namespace'], name),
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

  constructor({ now = 0, screens, inFlight, hops = [] }: ClusterReport, cluster: Cluster) {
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

  hasLog(node: string): boolean {
    return this.logs.some(([name]) => name === node);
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
    return served && this.servedRow(served);
  }

  /** The latest request on a connection. */
  rowOnFlow(flow: string): CallRow | undefined {
    return this.select((call) => flowOfCall(call.id) === flow && isRequest(call)).at(-1);
  }

  childrenOf(id: string): CallRow[] {
    return this.logs.flatMap(([node, log]) =>
      (indexOf(log).byParent.get(id) ?? []).map((call) => this.madeRow(node, call)),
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
    return [
      ...inOrder(traffic)
        .slice(-most)
        .map(({ id }) => this.row(id)!),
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

  private served(id: string): OnNode<ServedRecord> | undefined {
    for (const [node, { served }] of this.logs) if (served[id]) return { ...served[id], node };
    return undefined;
  }

  /** A server has no record before the request's first byte, or after a crash. */
  private serverOf(id: string): Party | undefined {
    const served = this.served(id) ?? acceptorsOf(this.hops).get(flowOfCall(id));
    return served && this.party(served.node, served.container);
  }

  /** Names a container, even one that is gone, as long as its task is on record. */
  private party(node: string, id: string | undefined): Party {
    if (id === undefined) return { name: node, node };
    const { cluster } = this;
    const task = taskNames(cluster.services).get(id);
    if (task !== undefined) return { name: task, node };
    const container = nodeNamed(cluster, node)?.engine?.containers.find((each) => each.id === id);
    const { Labels: labels } = container?.record ?? {};
    const name = container?.name ?? id.slice(0, 12);
    return { name: without(labels?.['com.docker.compose.project'], name), node };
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
      to: this.serverOf(id),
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

  /** A request of `chaos traffic` that only its server remembers. */
  private servedRow(served: OnNode<ServedRecord>): CallRow {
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
