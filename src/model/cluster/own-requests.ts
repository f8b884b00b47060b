/** The requests that start inside the cluster, such as a user's `curl`, assembled from their hops. */
import { spotAlong, wasReset } from '../../api/index.ts';
import type { CommandCall, HopRecord, RequestSpot, SentRequest } from '../../api/index.ts';
import type { ClusterReport, XrayEvent } from '../../host/index.ts';
import { oncePer } from '../../lib/base/index.ts';
import type { ClusterModel } from './facts.ts';
import { nodeNamed } from './find.ts';
import { groupBy } from './groups.ts';
import { containerName } from './names.ts';
import { areLinked } from './network.ts';
import type { RequestLife } from './wait-facts.ts';

export interface OwnRequest extends SentRequest {
  readonly from: NonNullable<RequestLife['from']>;
  readonly isByCommand: boolean;
}

type Hop = HopRecord & { readonly at: number; readonly node: string };
type Cluster = Pick<ClusterModel, 'nodes' | 'network'>;

/** Of the answered connections that servers open, one in this span is drawn. */
const SAMPLE_US = 100_000;

const flowsOf = oncePer((events: readonly XrayEvent[]) => {
  const hops = events.flatMap(({ at, node, record }): Hop[] =>
    record.kind === 'hop' ? [{ ...record, at, node }] : [],
  );
  const sorted = hops.sort((a, b) => a.at - b.at);
  return [...groupBy(sorted, ({ flow }) => flow).values()];
});

/**
 * The requests that are open or have ended since `since`. The page keeps only the latest hops, so a command's
 * request that waits for long is taken from `before`.
 */
export function ownRequestsOf(
  { hops, screens }: ClusterReport,
  cluster: Cluster,
  since: number,
  before: readonly OwnRequest[] = [],
): OwnRequest[] {
  const listed = Object.values(screens).flatMap(({ timers }) => timers?.calls ?? []);
  const calls = new Map(listed.map((call) => [call.flow, call]));
  const isRecent = (end: Pick<CommandCall, 'endedAt'>) => (end.endedAt ?? Infinity) > since;
  const found = new Map(before.flatMap((each) => (calls.has(each.id) ? [[each.id, each]] : [])));
  for (const flow of hops ? flowsOf(hops) : []) {
    const isOver = !isRecent(calls.get(flow[0]!.flow) ?? { endedAt: flow.at(-1)!.at });
    const request = isOver ? undefined : requestOf(flow, cluster);
    // Without its node's word, a request that shows no outcome may have been given up long ago.
    if (request && (request.endedAt !== undefined || calls.has(request.id)))
      found.set(request.id, request);
  }
  const spans = new Set<number>();
  return [...found.values()].flatMap((known) => {
    const { endedAt, failure } = calls.get(known.id) ?? known;
    const request = { ...known, endedAt, failure };
    if (!isRecent(request)) return [];
    if (endedAt === undefined || failure) return { ...request, spot: stuckAt(known, cluster) };
    const span = Math.floor(request.sentAt / SAMPLE_US);
    const isShown = request.isByCommand || (!spans.has(span) && spans.add(span));
    return request.spot.container && isShown ? request : [];
  });
}

function requestOf(hops: readonly Hop[], { nodes }: Cluster): OwnRequest | undefined {
  const [connect] = hops;
  if (connect?.step !== 'connect') return undefined;
  const nodeAt = (address: string) => nodes.find((node) => node.address === address)?.name;
  const gate = hops.find(({ step }) => step === 'published-port')?.node ?? nodeAt(connect.to);
  const entry = gate ?? connect.node;
  let spot: RequestSpot = { node: entry };
  for (const hop of hops) {
    if (hop.step === 'vxlan') spot = { node: nodeAt(hop.via) ?? hop.node };
    else if ((hop.step === 'bridge' || hop.step === 'accept') && hop.container) {
      const name = containerName(hop.step === 'bridge' ? hop.into : hop.in);
      spot = { node: hop.node, container: { id: hop.container, name } };
    }
  }
  const name = [connect.node, ''].includes(connect.in) ? undefined : containerName(connect.in);
  const isByCommand = connect.isByCommand === true;
  // A health check connects to its own container.
  if (!isByCommand && name !== undefined && name === spot.container?.name) return undefined;
  const from = { node: connect.node, ...(name && { name }), isPublished: gate !== undefined };
  const end = endOf(hops, isByCommand);
  return { id: connect.flow, sentAt: connect.at, entry, spot, from, isByCommand, ...end };
}

function endOf(
  hops: readonly Hop[],
  isByCommand: boolean,
): Pick<SentRequest, 'endedAt' | 'failure'> {
  const last = hops.findLast(({ step }) => /^(accept|answer|refused|timeout)$/.test(step));
  // The kernel of a hung container still accepts. Only for a command does its node report a longer wait.
  if (!last || (last.step === 'accept' && !isByCommand)) return {};
  const endedAt = last.at;
  if (wasReset(hops)) return { endedAt, failure: 'reset' };
  if (last.step === 'refused' || last.step === 'timeout') return { endedAt, failure: last.step };
  const isError = last.step === 'answer' && (last.status ?? 0) >= 500;
  return isError ? { endedAt, failure: '5xx' } : { endedAt };
}

function stuckAt({ from, entry, spot }: OwnRequest, cluster: Cluster): RequestSpot {
  const net = {
    isAlive: (name: string) => nodeNamed(cluster, name)?.power === 'on',
    areLinked: (a: string, b: string) => areLinked(cluster.network, a, b),
  };
  const atEntry = { node: entry };
  const first = spotAlong(from.node, atEntry, net);
  return first === atEntry ? spotAlong(entry, spot, net) : first;
}
