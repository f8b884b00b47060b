/** Tasks, as their nodes have them and as the leader believes them. */
import { withoutDigest, type Service, type Task, type TaskState } from '../../api/index.ts';
import type { TaskFacts, TaskPhase } from './facts.ts';
import { tagOf } from './names.ts';
import { isUp, type Host } from './nodes.ts';
import { isEqual } from './share.ts';
import { isRunningNode } from './find.ts';

export interface TaskSource {
  readonly service: Service;
  readonly hostOf: (task: Task) => Host | undefined;
  /** A large cluster's task records lack most of their spec. */
  readonly isBrief: boolean;
  /** Without a working leader, no node gets any orders. */
  readonly isLed: boolean;
}

const ENDINGS: Partial<Record<TaskState, TaskPhase>> = {
  failed: 'failed',
  rejected: 'failed',
  complete: 'complete',
  shutdown: 'stopped',
  remove: 'stopped',
  orphaned: 'stopped',
};

export const slotOf = ({ Slot, NodeID }: Task): number | string | undefined => Slot || NodeID;

/** `failed` is the last task of the same slot that has ended, if it failed or exited. */
export function taskOf(record: Task, failed: TaskFacts | undefined, source: TaskSource): TaskFacts {
  const { ID, DesiredState, Status, Spec } = record;
  const host = source.hostOf(record);
  const container = host?.engine?.containers.find(({ taskId }) => taskId === ID);
  const missing =
    host?.power === 'off' ? 'off' : host?.engine || !record.NodeID ? 'absent' : 'unknown';
  const actual = container?.state ?? missing;
  const isWanted =
    DesiredState === 'running' || DesiredState === 'ready' || DesiredState === 'complete';
  const phase = isWanted
    ? wantedPhase(record, actual, host)
    : unwantedPhase(record, actual, host, source);
  const replaces = phase === 'pending' || phase === 'starting' ? failed : undefined;
  const isWaiting = phase === 'starting' && DesiredState === 'ready';
  return {
    id: ID,
    name: `${source.service.Spec.Name}.${slotOf(record)}`,
    serviceId: source.service.ID,
    node: host?.name,
    phase: isWaiting && replaces && hasFailed(replaces) ? 'replacing' : phase,
    believed: Status.State,
    actual,
    container,
    ...(host?.power === 'frozen' && (isUp(actual) || phase === 'running') && { isFrozen: true }),
    isWanted,
    isOld: isOld(record, source),
    image: withoutDigest(Spec.ContainerSpec?.Image),
    version: tagOf(Spec.ContainerSpec?.Image),
    replaces,
    record,
  };
}

/** Whether a node's reports and orders are held up. Otherwise a difference lasts only a moment. */
const isOutOfTouch = (host: Host | undefined) =>
  !host || !isRunningNode(host) || host.isDown || host.isCutOff || host.standing === 'no-quorum';

function wantedPhase(
  { NodeID, Status }: Task,
  actual: TaskFacts['actual'],
  host: Host | undefined,
): TaskPhase {
  const ending = ENDINGS[Status.State];
  if (ending) return ending;
  if (!NodeID) return 'pending';
  if (actual === 'off') return 'lost';
  if (Status.State !== 'running') return 'starting';
  // Containers outlast a daemon that was killed.
  if (host?.unknown === 'daemon-stopped') return 'unknown';
  return isUp(actual) || actual === 'unknown' ? 'running' : 'lost';
}

function unwantedPhase(
  { Status }: Task,
  actual: TaskFacts['actual'],
  host: Host | undefined,
  { isLed }: TaskSource,
): TaskPhase {
  const ending = ENDINGS[Status.State];
  const getsOrders = isLed && !isOutOfTouch(host);
  if (isUp(actual)) return getsOrders ? (ending ?? 'stopping') : 'stale';
  if (Status.State !== 'running') return ending ?? 'stopped';
  if (getsOrders) return 'stopping';
  return actual === 'unknown' ? 'unknown' : 'lost';
}

function isOld({ Spec, CreatedAt }: Task, { service, isBrief }: TaskSource): boolean {
  const wanted = service.Spec.TaskTemplate;
  if (Spec.ContainerSpec?.Image !== wanted.ContainerSpec?.Image) return true;
  const { State, StartedAt = '' } = service.UpdateStatus ?? {};
  if (!State || State.endsWith('completed')) return false;
  if (isBrief)
    return !State.startsWith('rollback') && Date.parse(CreatedAt) < Date.parse(StartedAt);
  // untranslated: API fields
  const parts = ['ContainerSpec', 'ForceUpdate', 'Resources', 'Networks', 'LogDriver'] as const;
  return parts.some((part) => !isEqual(Spec[part], wanted[part]));
}

/** Swarm stops an unhealthy task, and lists it as complete if its program then exits with code 0. */
export const endedUnhealthy = ({ phase, container, record }: TaskFacts): boolean =>
  (phase === 'failed' || phase === 'complete') &&
  (container?.endedAs === 'unhealthy' || /unhealthy container/.test(record.Status.Err ?? ''));

export const hasFailed = (task: TaskFacts): boolean =>
  task.phase === 'failed' || endedUnhealthy(task);

export const hasEnded = ({ phase }: TaskFacts): boolean =>
  phase === 'failed' || phase === 'complete' || phase === 'stopped';

/**
 * The wanted tasks, those that may still run, and the last task of a slot that won't be restarted. Scaling down
 * leaves a slot's earlier failures in the history, so such a task is shown only in place of a missing replica.
 */
export function shownTasks(history: readonly TaskFacts[], replicas = Infinity): TaskFacts[] {
  const isLive = (task: TaskFacts) => task.isWanted || !hasEnded(task);
  const shown = history.filter(isLive);
  const dead = new Map<unknown, TaskFacts>();
  for (const task of history) if (!isLive(task)) dead.set(slotOf(task.record), task);
  for (const { record } of shown) dead.delete(slotOf(record));
  const exited = [...dead.values()].filter(
    ({ phase, record }) => phase !== 'stopped' && record.DesiredState !== 'remove',
  );
  const filled = new Set(shown.filter(({ isWanted }) => isWanted).map(({ name }) => name));
  for (const last of exited.slice(0, Math.max(replicas - filled.size, 0))) shown.push(last);
  return shown.sort((a, b) => (a.record.Slot ?? 0) - (b.record.Slot ?? 0));
}
