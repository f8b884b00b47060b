/** The timers that are running for broken or changing objects. A healthy, idle cluster has none. */
import { BALANCER_MISSES, isLarge } from '../../api/index.ts';
import type { AilingContainer, NodeDeadline, TimersScreen } from '../../api/index.ts';
import type { ClusterReport } from '../../host/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import type { ClusterModel, ContainerFacts, NodeFacts } from './facts.ts';
import { isRunningNode, managerNamed, nodeNamed, serviceWithId, taskWithId } from './find.ts';
import { areLinked } from './network.ts';
import { keepEqual } from './share.ts';
import type { Countdown, TimerFacts, TimerTarget } from './wait-facts.ts';

export const NO_TIMERS: readonly TimerFacts[] = [];

/** The timers of one node (by name), task, container or service. The one that acts next comes first. */
export const timersOn = (timers: readonly TimerFacts[] | undefined, id: string): TimerFacts[] =>
  (timers ?? NO_TIMERS).filter(({ on }) => on.id === id);

type Cluster = Pick<ClusterModel, 'nodes' | 'network' | 'managers' | 'swarms' | 'services'>;
type Found = Omit<TimerFacts, 'id'>;

/** A node that reports a deadline, and the time of the report. */
interface Reporter {
  readonly cluster: Cluster;
  readonly node: NodeFacts;
  readonly now: number;
}

/** A shorter countdown would only flash. */
const SHORTEST_US = SECOND_US / 2;
/** A heartbeat that is this late has been missed. */
const LATE_US = SECOND_US;
/** A follower hears its leader every second, and counts in whole ticks. */
const SILENCE_US = 3 * SECOND_US;

const BOUNDS: Partial<Record<NodeDeadline['kind'], Countdown['bound']>> = {
  suspicion: 'at-most',
  'stop-grace': 'at-most',
  'update-monitor': 'at-most',
  'restart-delay': 'at-least',
};

export function timersOf(
  { screens, inFlight, now = 0 }: ClusterReport,
  cluster: Cluster,
  before: readonly TimerFacts[] | undefined,
): readonly TimerFacts[] {
  if (isLarge(cluster.nodes.length)) return NO_TIMERS;
  // A frozen node's timers don't fire.
  const reported = cluster.nodes.filter(isRunningNode).flatMap((node) => {
    const screen = screens[node.name]?.timers;
    return screen ? timersIn(screen, { cluster, node, now }) : [];
  });
  const isReported = Object.values(screens).some(({ timers }) => timers);
  const found = [
    ...reported,
    ...balancerTimers(inFlight, cluster),
    ...(isReported ? unledNodes(cluster) : []),
  ];
  // Of the timers with the same action, such as each node's suspicion, the first to end decides.
  const first = new Map<string, TimerFacts>();
  for (const timer of found.sort((a, b) => rankOf(a) - rankOf(b))) {
    const id = `${timer.kind} ${timer.on.id}`;
    if (!first.has(id) || (first.get(id)!.by && !timer.by)) first.set(id, { id, ...timer });
  }
  const timers = [...first.values()].sort((a, b) => rankOf(a) - rankOf(b));
  return timers.length === 0 ? NO_TIMERS : keepEqual(before, timers);
}

const rankOf = ({ countdown, misses }: Found) =>
  countdown?.endsAt ?? (misses ? 0 : Number.MAX_SAFE_INTEGER);

const onNode = ({ name }: NodeFacts): TimerTarget => ({ type: 'node', id: name, name });

/** A task's container is drawn as its task. */
function onContainer(node: NodeFacts, { id, name, taskId }: ContainerFacts): TimerTarget {
  const task = node.tasks.find((each) => each.id === taskId);
  return task ? { type: 'task', id: task.id, name: task.name } : { type: 'container', id, name };
}

function timersIn({ deadlines, ailing }: TimersScreen, reporter: Reporter): Found[] {
  const { node, now } = reporter;
  const countdowns = deadlines.flatMap((deadline): Found[] => {
    const { kind, startedAt, endsAt } = deadline;
    if (endsAt < now || endsAt - startedAt < SHORTEST_US) return [];
    const subject = subjectOf(deadline, reporter);
    const bound = BOUNDS[kind];
    const countdown = { startedAt, endsAt, ...(bound && { bound }) };
    return subject ? [{ kind, ...subject, countdown }] : [];
  });
  const ailments = (node.engine?.containers ?? []).flatMap((container): Found[] => {
    const ailment = ailmentOf(container, ailing);
    if (!ailment) return [];
    const on = onContainer(node, container);
    // A container that is being stopped has been noticed.
    return countdowns.some((each) => each.on.id === on.id) ? [] : [{ ...ailment, on }];
  });
  return [...countdowns, ...ailments];
}

/** The object that a deadline is shown on; undefined for a routine one. */
function subjectOf(
  deadline: NodeDeadline,
  reporter: Reporter,
): Pick<Found, 'on' | 'by'> | undefined {
  const { kind, about } = deadline;
  const { cluster, node } = reporter;
  if (kind === 'suspicion') return suspect(about, reporter);
  if (kind === 'election')
    return hearsNoLeader(deadline, reporter) ? { on: onNode(node) } : undefined;
  if (kind === 'stop-delay' || kind === 'stop-grace' || kind === 'restart') {
    const container = node.engine?.containers.find(({ id }) => id === about);
    return container && { on: onContainer(node, container) };
  }
  // The rest are a leader's, whose actions are writes.
  if (node.standing !== 'commits') return undefined;
  if (kind === 'heartbeat') return silentNode(deadline, reporter);
  const type = kind === 'restart-delay' ? 'task' : 'service';
  const found = type === 'task' ? taskWithId(cluster, about) : serviceWithId(cluster, about);
  return found && { on: { type, id: found.id, name: found.name } };
}

/** A suspicion is named as one node's own, unless the suspect isn't running or is on a smaller side. */
function suspect(address: string, { cluster: { nodes, network }, node }: Reporter) {
  const target = nodes.find((each) => each.address === address);
  if (!target) return undefined;
  const sizeOf = ({ name }: NodeFacts) =>
    network.partitions.find((names) => names.includes(name))?.length ?? 0;
  const isShared = !isRunningNode(target) || sizeOf(target) < sizeOf(node);
  return { on: onNode(target), ...(!isShared && { by: node.name }) };
}

function hearsNoLeader({ startedAt }: NodeDeadline, { cluster, node, now }: Reporter): boolean {
  const manager = managerNamed(cluster, node.name);
  if (!manager || manager.standing === 'unknown') return false;
  if (now - startedAt > SILENCE_US) return true;
  const leader = managerNamed(cluster, manager.follows);
  if (manager.standing === 'commits') return false;
  return leader?.state !== 'leader' || !areLinked(cluster.network, node.name, leader.name);
}

/** The leader waits for three heartbeats. A node that is known to be lost needn't miss the first. */
function silentNode({ about, startedAt, endsAt }: NodeDeadline, { cluster, now }: Reporter) {
  const node = cluster.nodes.find(({ record }) => record?.ID === about);
  if (!node || node.isDown) return undefined;
  const isLate = now - startedAt > (endsAt - startedAt) / 3 + LATE_US;
  return isLate || !isRunningNode(node) || node.isCutOff ? { on: onNode(node) } : undefined;
}

function ailmentOf(
  { id, state, health, taskId }: ContainerFacts,
  ailing: readonly AilingContainer[],
): Pick<Found, 'kind' | 'misses'> | undefined {
  if (state === 'paused') return taskId ? { kind: 'paused' } : undefined;
  const found = state === 'running' ? ailing.find((each) => each.id === id) : undefined;
  if (!found) return undefined;
  const { misses } = found;
  if (!misses) return { kind: 'no-health-check' };
  if (health !== 'unhealthy' && misses.count < misses.of) return { kind: 'health', misses };
  return taskId ? undefined : { kind: 'no-restart' };
}

function balancerTimers(inFlight: ClusterReport['inFlight'], cluster: Cluster): Found[] {
  const { misses = {}, pinned = [] } = inFlight ?? {};
  const isFailing = ({ name, power }: NodeFacts) => power !== 'on' || misses[name]! > 0;
  const used = cluster.nodes.filter(({ name }) => name in misses);
  // If every node fails its checks, the load balancer goes on using them all.
  const failing = used.every(isFailing) ? [] : used.filter(isFailing);
  const dead = pinned
    .flatMap((name) => nodeNamed(cluster, name) ?? [])
    .filter(({ power }) => power !== 'on');
  return [
    ...failing.map((node): Found => {
      const count = misses[node.name]!;
      return { kind: 'balancer', on: onNode(node), misses: { count, of: BALANCER_MISSES } };
    }),
    ...dead.map((node): Found => ({ kind: 'no-balancer', on: onNode(node) })),
  ];
}

const unledNodes = ({ nodes, swarms }: Cluster): Found[] =>
  nodes
    .filter((node) => !node.isDown && !isRunningNode(node))
    .filter(({ swarm }) => swarm !== undefined && !swarms[swarm]!.hasQuorum)
    .map((node) => ({ kind: 'no-quorum', on: onNode(node) }));
