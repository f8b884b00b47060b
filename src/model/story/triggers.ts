/** The possible causes of an election or a task's change, judged from the state in which it happened. */
import { oncePer } from '../../lib/base/index.ts';
import type { ClusterModel, ServiceFacts, TaskFacts } from '../cluster/facts.ts';
import { nodeNamed } from '../cluster/find.ts';
import { groupBy } from '../cluster/groups.ts';
import { hasEnded } from '../cluster/tasks.ts';
import type { Happening, Trigger } from './facts.ts';

export const electionTriggers = ({ managers }: ClusterModel): Trigger[] =>
  managers.flatMap(
    ({ name }) => [`halt:${name}`, `fault:${name}`, `repair:${name}`, `role:${name}`] as const,
  );

export const slotsOf = oncePer(({ history }: ServiceFacts) => groupBy(history, ({ name }) => name));

export function taskTriggers(service: ServiceFacts, model: ClusterModel) {
  const scale = `scale:${service.name}` as const;
  const spec = `spec:${service.name}` as const;

  /** The reasons why the leader gave up a task. */
  const dismissal = ({ name, node, record, phase, isOld }: TaskFacts): Trigger[] => {
    if (record.DesiredState === 'remove') return [scale];
    const host = nodeNamed(model, node);
    if (host?.isDown || host?.record?.Spec.Availability === 'drain') return [`evict:${node}`];
    if (phase === 'failed' || phase === 'complete') return [`slot:${name}`, spec];
    return isOld ? [spec] : [spec, `evict:${node}`];
  };

  const endedBeforeChange = (task: TaskFacts) =>
    hasEnded(task) &&
    Date.parse(task.record.Status.Timestamp) < Date.parse(service.record.UpdatedAt);

  const assignment = (was: TaskFacts | undefined, task: TaskFacts): Trigger[] => {
    if (was?.record.Status.Err) return ['room', spec];
    const slot = slotsOf(service).get(task.name) ?? [];
    const previous = slot[slot.indexOf(task) - 1];
    const reasons = previous ? dismissal(previous) : [scale, spec];
    // Scaling up reuses a slot whose last task ended long ago.
    if (previous && endedBeforeChange(previous)) reasons.push(scale);
    const isRefill = service.mode === 'global' && !previous?.isOld && previous?.phase !== 'failed';
    return isRefill ? [...reasons, 'room'] : reasons;
  };

  return ({ kind }: Happening, was: TaskFacts | undefined, task: TaskFacts): Trigger[] => {
    const { name, node } = task;
    if (!was?.record.NodeID) return assignment(was, task);
    if (kind === 'task-lost') return [`halt:${node}`];
    if (kind === 'task-stale' || kind === 'task-stopped') return dismissal(task);
    if (kind !== 'task-running') return [`slot:${name}`, `halt:${node}`, `repair:${node}`];
    return was.replaces ? [`slot:${name}`, 'cure'] : [`slot:${name}`];
  };
}
