/**
 * The last node that was lost, and when each of the three independent failure detectors noticed: gossip, the
 * dispatcher's heartbeats, and Raft.
 */
import { formatNumber, t } from '../../../i18n/index.ts';
import {
  nodeNamed,
  managerNamed,
  isRunningManager,
  type ClusterModel,
  type NodeFacts,
} from '../../../model/index.ts';
import type { CommandRecord } from '../../state/command-store.ts';
import type { Viewer } from './members.ts';
import { lostNodes, type Outage } from '../spread/outages.ts';

/** All times are in virtual microseconds. */
export interface Loss {
  readonly node: string;
  readonly address: string;
  /** The last time at which the node is known to have been reachable. */
  readonly after: number;
  /** When the node was lost; undefined if the page skipped that moment. */
  readonly at: number | undefined;
  /** False if `at` is only as precise as the page's updates. */
  readonly isExact: boolean;
  readonly role: 'leader' | 'manager' | 'worker';
  /** The number of remaining managers, and of all managers. */
  readonly managers: readonly [number, number];
  /** The number of gossip members, including the lost one. */
  readonly members: number;
  readonly suspectedAt?: number | undefined;
  readonly deadAt?: number | undefined;
  readonly downAt?: number | undefined;
  readonly electedAt?: number | undefined;
  readonly newLeader?: string | undefined;
  /** When the view first saw the node reachable again. */
  readonly backAt?: number;
}

export interface ClusterView extends Pick<
  ClusterModel,
  'nodes' | 'network' | 'managers' | 'leader'
> {
  readonly now: number;
  readonly viewers: readonly Viewer[];
  readonly commands: readonly CommandRecord[];
  readonly outages: readonly Outage[];
}

/** Updates further apart than this don't show when a node was lost. */
const MAX_UPDATE_GAP_US = 1_500_000;

/** Updates what is known about the last loss. */
export function followLoss(known: Loss | undefined, view: ClusterView): Loss | undefined {
  const lost = lostNodes(view);
  const outage = view.outages.findLast(({ node }) =>
    lost.some(({ name, address }) => name === node && isMember(address, view)),
  );
  const before = known && !isRewound(known, view.now) ? known : undefined;
  if (outage && outage.after > (before?.after ?? -1))
    return withDetections(startLoss(outage, view, lost), view, lost);
  if (!before || before.backAt !== undefined) return before;
  const isStillLost = lost.some(({ name }) => name === before.node);
  return isStillLost ? withDetections(before, view, lost) : { ...before, backAt: view.now };
}

function isMember(address: string, { viewers }: ClusterView): boolean {
  return viewers.some(({ members }) => (members.get(address)?.state ?? 'left') !== 'left');
}

function isRewound(loss: Loss, now: number): boolean {
  const { after, at, suspectedAt, deadAt, downAt, electedAt, backAt } = loss;
  return [after, at, suspectedAt, deadAt, downAt, electedAt, backAt].some(
    (time) => (time ?? 0) > now,
  );
}

function startLoss(outage: Outage, view: ClusterView, lost: readonly NodeFacts[]): Loss {
  const { node, after, by } = outage;
  const { address } = lost.find(({ name }) => name === node)!;
  const [input, ...others] = view.commands
    .flatMap(({ facts }) => facts?.faults ?? [])
    .filter(({ at }) => at >= after && at <= by);
  const isExact = input !== undefined && others.length === 0 && input.nodes.includes(node);
  const seenAt = by - after <= MAX_UPDATE_GAP_US ? by : undefined;
  return {
    node,
    address,
    after,
    at: isExact ? input.at : seenAt,
    isExact,
    ...roleOf(address, view, lost, after),
    members: new Set([node, ...view.viewers.map(({ name }) => name)]).size,
  };
}

/** The lost node's role, according to the remaining managers or, without any, the workers. */
function roleOf(
  address: string,
  { nodes, managers }: ClusterView,
  lost: readonly NodeFacts[],
  at: number,
): Pick<Loss, 'role' | 'managers'> {
  const remaining = nodes.filter((node) => !lost.includes(node));
  const rafts = managers
    .filter(
      (manager) => isRunningManager(manager) && lost.every(({ name }) => name !== manager.name),
    )
    .map(({ raft }) => raft);
  const isAt = (hostPort: string) => hostPort.split(':')[0] === address;
  if (rafts.length === 0) {
    const known = remaining.flatMap(({ engine }) => engine?.info.Swarm.RemoteManagers ?? []);
    const addresses = new Set(known.map(({ Addr }) => Addr));
    return { role: [...addresses].some(isAt) ? 'leader' : 'worker', managers: [0, addresses.size] };
  }
  const { members } = rafts[0]!;
  const member = members.find((other) => isAt(other.address));
  // If the view opens late, a successor already leads. Only the loss of a leader causes an election.
  const led = rafts.some(
    ({ leader, leaderSince }) => leader === member?.raftId || (leaderSince ?? 0) > at,
  );
  const role = !member ? 'worker' : led ? 'leader' : 'manager';
  return { role, managers: [rafts.length, members.length] };
}

function withDetections(loss: Loss, view: ClusterView, lost: readonly NodeFacts[]): Loss {
  const away = new Set(lost.map(({ name }) => name));
  const first = (...times: (number | undefined)[]) =>
    times.filter((time) => time !== undefined && time >= loss.after).sort((a, b) => a! - b!)[0];
  const peers = view.viewers.filter(({ name }) => !away.has(name));
  const entries = peers.flatMap(({ members }) => members.get(loss.address) ?? []);
  const dead = entries.filter(({ state }) => state === 'dead');
  const leader = away.has(view.leader ?? '') ? undefined : managerNamed(view, view.leader);
  const record = leader && nodeNamed(view, loss.node)?.record;
  const epochUs = peers.find(({ xray }) => xray)?.xray?.epochUs;
  const isDown = record?.Status.State === 'down' && epochUs !== undefined;
  const electedAt = loss.role === 'leader' ? first(leader?.raft.leaderSince) : undefined;
  return {
    ...loss,
    suspectedAt: first(loss.suspectedAt, ...entries.map(({ suspectedAt }) => suspectedAt)),
    deadAt: first(loss.deadAt, ...dead.map(({ changedAt }) => changedAt)),
    downAt: first(loss.downAt, isDown ? Date.parse(record.UpdatedAt) * 1000 - epochUs : undefined),
    electedAt: loss.electedAt ?? electedAt,
    newLeader: loss.newLeader ?? (electedAt === undefined ? undefined : leader?.name),
  };
}

/** "node9 was lost 4.0 s ago." */
export function describeLoss({ node, at, isExact, backAt }: Loss, now: number): string {
  if (backAt !== undefined) return t`${node} is reachable again.`;
  if (at === undefined) return t`${node} is unreachable. Times count from the first suspicion.`;
  const seconds = Math.max(0, now - at) / 1_000_000;
  return isExact
    ? t`${node} was lost ${formatNumber(seconds, 1)} s ago.`
    : t`${node} was lost about ${Math.round(seconds)} s ago.`;
}
