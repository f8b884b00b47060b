/** The causes of what a run did to one service, from the states of its tasks. */
import { slotOf } from '../cluster/tasks.ts';
import type { Recording } from './recording.ts';
import type { Cause, Failure } from './report.ts';
import { isBrokenRelease, lastEnded, type ServiceState } from './service-state.ts';
import { healthOf } from './timing.ts';
import type { Verdict } from './verdict.ts';

/** One service's part in a run. */
export interface Course {
  readonly recording: Recording;
  readonly failure: Failure;
  /** Whether every service worked before the failure. */
  readonly isStackWhole: boolean;
  readonly before: ServiceState;
  readonly after: ServiceState;
  readonly states: readonly ServiceState[];
  /** The number of tasks that it should have in the end. */
  readonly goal: number;
}

export function whyDown(state: ServiceState): Cause {
  const service = state.service.name;
  const pending = state.wanted.find(({ node }) => !node);
  const ended = lastEnded(state);
  const isStarting = !ended && !pending && state.wanted.length > 0;
  if (isStarting) return { kind: 'unsettled', service };
  if (pending || !ended)
    return { kind: 'no-node', service, error: pending?.record.Status.Err ?? '' };
  return { kind: 'task-fails', service, error: ended.record.Status.Err ?? '' };
}

/** A node that the scheduler could just as well have chosen, as it prefers those without a task of the service. */
function freeNode({ recording, failure, before, after }: Course): string | undefined {
  if (!before.service.spec.Mode.Replicated) return undefined;
  const isOut = (node: string) =>
    'node' in failure &&
    failure.node === node &&
    failure.kind !== 'rebooted' &&
    failure.kind !== 'docker-restarted' &&
    failure.kind !== 'cut-off';
  return before.service.nodes?.find(
    (node) =>
      recording.hasQuorum && !isOut(node) && !after.working.some((task) => task.node === node),
  );
}

export function dataLoss(course: Course): Cause | undefined {
  const { before, after } = course;
  const { name: service, data } = before.service;
  const local = data.filter(({ isShared }) => !isShared);
  if (local.length === 0) return undefined;
  let luck: Cause | undefined;
  for (const old of before.working) {
    const next = after.working.find(({ record }) => slotOf(record) === slotOf(old.record));
    if (!next || next.id === old.id) continue;
    if (local.some(({ source }) => source === '')) return { kind: 'no-volume', service };
    if (!after.working.some(({ node }) => node === old.node))
      return { kind: 'volume-left', service, from: old.node!, to: next.node! };
    const to = freeNode(course);
    if (to) luck = { kind: 'volume-left', service, from: old.node!, to, isLuck: true };
  }
  return luck;
}

/** Damage that remains once the cluster has settled, whether or not a request happened to show it. */
export function lastingDamage(course: Course): { verdict: Verdict; cause: Cause } | undefined {
  const { recording, failure, after, goal } = course;
  const { facts, wanted, working } = after;
  const service = after.service.name;
  const needsAction = (cause: Cause) => ({ verdict: 'down-until-someone-acts', cause }) as const;
  if (recording.isUnsettled && (after.isUpdating || working.length < goal))
    return needsAction({ kind: 'unsettled', service });
  if (after.isHung) return needsAction({ kind: 'hang-unnoticed', service });
  if (after.isUpdating && wanted.some(({ node }) => !node))
    return needsAction({ kind: 'update-stuck', service });
  if (isBrokenRelease(facts)) {
    const broken = wanted.filter(isBrokenRelease);
    if (failure.kind === 'update-500' && broken.some(({ phase }) => phase === 'running'))
      return needsAction({ kind: 'broken-unnoticed', service });
    // Without a health check, a task in a restart loop gets requests each time that it starts.
    const { spec, ports } = after.service;
    const getsRequests = broken.length > 0 && ports.length > 0 && !healthOf(spec);
    const isHarmless = working.length > 0 && !getsRequests;
    return isHarmless ? undefined : needsAction({ kind: 'no-rollback', service });
  }
  if (recording.hasQuorum && wanted.length < goal) {
    const ended = lastEnded(after);
    const condition = ended?.record.Spec.RestartPolicy?.Condition ?? 'any';
    const isClean = ended?.phase === 'complete';
    return {
      verdict: 'never-comes-back',
      cause: isClean
        ? { kind: 'clean-exit', service, condition }
        : { kind: 'not-restarted', service },
    };
  }
  const couldRunThere =
    failure.kind === 'leader-lost' && after.service.nodes?.includes(failure.node);
  if (couldRunThere && !recording.hasQuorum && facts.desired === 1 && working.length === 1)
    return needsAction({ kind: 'no-quorum', service, isLuck: true });
  if (working.length > 0) return undefined;
  if (!recording.hasQuorum) return needsAction({ kind: 'no-quorum', service });
  if (goal === 0) return needsAction({ kind: 'no-node', service, error: '' });
  return needsAction(whyDown(after));
}

/** What is worth saying about a service whose requests all succeeded. */
export function harmlessCause({ isStackWhole, recording, after, goal }: Course) {
  if (!recording.hasQuorum) return 'unmanaged';
  if (isBrokenRelease(after.facts)) return 'update-paused';
  if (after.working.length < goal) return 'fewer-replicas';
  return isStackWhole ? 'none' : 'no-worse';
}

/** The cause of failed requests that stopped by themselves. */
export function passingCause(course: Course, failedAt: readonly number[]) {
  const { recording, failure, before, after, states } = course;
  const { service } = before;
  const isHit =
    'node' in failure
      ? before.working.some(({ node }) => node === failure.node)
      : failure.service === service.name;
  const replaced = before.working.filter(({ id }) => !after.working.some((task) => task.id === id));
  const isOnlyManager =
    failure.kind === 'cut-off' &&
    recording.model.managers.every(({ name }) => name === failure.node);
  if (isOnlyManager && replaced.some(({ node }) => node !== recording.model.leader))
    return 'all-replaced';
  if (!isHit) return 'requests-fail';
  const wasEmpty = states.some(({ working }) => working.length === 0);
  const wasUnready = after.working.some((task) =>
    failedAt.some((at) => at >= recording.runningAt(task) && at < recording.readyAt(task, service)),
  );
  if (failure.kind === 'hung') return 'hang-noticed';
  if (failure.kind === 'update-exits' || failure.kind === 'update-500')
    return isBrokenRelease(after.facts) ? 'update-paused' : 'rolled-back';
  if (wasEmpty) return emptyCause(course);
  if (wasUnready) return 'not-ready';
  return recording.hasQuorum ? 'still-routed' : 'unmanaged';
}

function emptyCause({ failure, before, after, states }: Course) {
  if (failure.kind === 'update') return 'stopped-first';
  const wasRejected = states.some((state) => lastEnded(state)?.believed === 'rejected');
  if (failure.kind === 'registry-down' && wasRejected) return 'no-image';
  const isAway = 'node' in failure && failure.kind !== 'docker-restarted';
  if (isAway && after.working.every(({ node }) => node === failure.node)) return 'waits-for-node';
  if (before.working.length === 1) return 'only-replica';
  return new Set(before.working.map(({ node }) => node)).size === 1 ? 'same-node' : 'requests-fail';
}
