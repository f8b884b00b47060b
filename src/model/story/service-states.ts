/** The present state of a service, whichever input caused it: its update, its replicas and its surplus tasks. */
import type { ServiceFacts, TaskFacts } from '../cluster/facts.ts';
import { nodeNamed } from '../cluster/find.ts';
import { isEqual } from '../cluster/share.ts';
import { hasFailed } from '../cluster/tasks.ts';
import type { Ending, StoryFact } from './facts.ts';
import { toneOf } from './kinds.ts';
import type { StorySource } from './scope.ts';
import { slotsOf } from './triggers.ts';

/** A restart loop that began this long before a command is still news. */
const LOOP_US = 30_000_000;

const AFTER_EXITS: readonly StoryFact['kind'][] = ['tasks-rerun', 'tasks-finished', 'restarted'];

/** Everything that is wrong with a service or, if nothing is, the good news. */
export function serviceStates(service: ServiceFacts, source: StorySource): Ending[] {
  const { name, running, desired, mode } = service;
  // Without a manager, nothing goes on with an update.
  const isManaged = !source.model.swarms[service.swarm]?.isFromDisk;
  const update = isManaged ? updateState(service, source) : undefined;
  const about = (fact: StoryFact): Ending => {
    const ending = { fact, names: [name] };
    const needsWhy =
      toneOf(ending) === 'broken' ||
      AFTER_EXITS.includes(fact.kind) ||
      (fact.kind === 'converging' && service.tasks.some(({ replaces }) => replaces));
    return needsWhy ? { ...ending, why: { type: 'service', name } } : ending;
  };
  const replicas = [...replicaStates(service, source)];
  // An update takes replicas away on purpose.
  const isLost = service.tasks.some(({ phase, isWanted }) => isWanted && phase === 'lost');
  const isExplained = replicas.length > 0 || (update?.kind === 'update-running' && !isLost);
  if (running !== desired && !isExplained) replicas.push({ kind: 'converging', running, desired });
  const states = [...(update ? [update] : []), ...replicas].map(about);
  const isSettled = states.every((state) => toneOf(state) === 'good');
  states.push(...strayStates(service, source, isSettled));
  if (states.length > 0) return states;
  if (mode === 'job') return [about({ kind: 'job-done', running, desired })];
  // Without a leader, `docker service ls` prints nothing.
  const lost = source.model.leader ? service.listedRunning - running : 0;
  const isLeft =
    lost > 0 && service.tasks.some(({ phase }) => phase === 'lost' || phase === 'unknown');
  return [about({ kind: 'converged', running, desired, ...(isLeft && { lost }) })];
}

export const isWritten = ({ id }: ServiceFacts, { command }: StorySource): boolean =>
  command.facts?.writes.some(({ name }) => name === id) ?? false;

function updateState(service: ServiceFacts, source: StorySource): StoryFact | undefined {
  const { id, update, running, current, desired, record } = service;
  const isRollback = update?.state?.startsWith('rollback') ?? false;
  if (update?.state?.endsWith('paused')) return { kind: 'update-paused', isRollback };
  // The status appears a moment after the new spec.
  if (update ? !update.state?.endsWith('completed') : service.mode !== 'job' && current < running)
    return { kind: 'update-running', running: Math.min(current, desired), desired, isRollback };
  // The status stays on the service long after the update has ended. Only a write clears it.
  const isNews =
    isWritten(service, source) ||
    source.events.some(
      ({ fact, topic, at }) =>
        fact.kind === 'update-ended' && topic === `service:${id}` && at > source.command.at,
    );
  if (!update || !isNews) return undefined;
  if (!isRollback) return { kind: 'updated', running, desired };
  // A rollback that a client asked for keeps the other spec. Swarm's own rollback drops it.
  return { kind: 'rolled-back', failed: record.PreviousSpec ? 0 : update.failed.length || 1 };
}

const hasExited = ({ phase }: TaskFacts) => phase === 'failed' || phase === 'complete';

/** The unbroken run of exits in a task's slot that leads up to it, latest first. Another spec ends the run. */
function exitsUpTo(task: TaskFacts, service: ServiceFacts): TaskFacts[] {
  const slot = slotsOf(service).get(task.name) ?? [];
  const earlier = slot.slice(0, slot.indexOf(task) + Number(hasExited(task))).reverse();
  const end = earlier.findIndex(
    (one) => !hasExited(one) || !isEqual(one.record.Spec, task.record.Spec),
  );
  return end < 0 ? earlier : earlier.slice(0, end);
}

/** The reasons why replicas are missing, or won't last. */
function* replicaStates(service: ServiceFacts, source: StorySource): Generator<StoryFact> {
  const { running, desired, tasks, mode } = service;
  if (mode === 'job' && running >= desired) return;
  const kinds = new Set(tasks.map((task) => slotState(task, service, source)));
  if (running < desired || kinds.has('tasks-failing')) kinds.delete('restarted');
  for (const kind of kinds) if (kind) yield { kind, running, desired };
}

function slotState(task: TaskFacts, service: ServiceFacts, source: StorySource) {
  const { phase, isWanted, record } = task;
  if (phase === 'pending' && record.Status.Err) return 'tasks-pending';
  if (service.mode === 'job' && phase === 'complete') return undefined;
  if (!isWanted) {
    const node = nodeNamed(source.model, task.node);
    // A global service has no use for the slot of a node that can't take tasks.
    const isVacant = node?.isDown || node?.record?.Spec.Availability === 'drain' || task.isOld;
    if (!hasExited(task) || (service.mode === 'global' && isVacant)) return undefined;
    return hasFailed(task) ? 'tasks-failing' : 'tasks-finished';
  }
  const exits = exitsUpTo(task, service);
  const { Condition = 'any' } = service.record.Spec.TaskTemplate.RestartPolicy ?? {};
  const [last] = exits;
  const isRerun = last && !hasFailed(last) && Condition === 'any' && service.mode !== 'job';
  if (phase !== 'running') {
    if (isRerun) return 'tasks-rerun';
    return exits.length > 1 && hasFailed(last!) ? 'tasks-failing' : undefined;
  }
  // A task in a restart loop runs for a moment, too.
  if (exits.length < 2 || recentExits(task, source) < 2) return undefined;
  return isRerun ? 'tasks-rerun' : 'restarted';
}

const recentExits = ({ name }: TaskFacts, { events, command }: StorySource) =>
  events.filter(
    ({ fact, names, at }) =>
      (fact.kind === 'task-exited' || fact.kind === 'task-rejected') &&
      command.at - at < LOOP_US &&
      names.includes(name),
  ).length;

/** The tasks that make the leader's count misleading: frozen ones, and old ones that haven't stopped. */
function* strayStates(
  { name, tasks, listedRunning: running, desired }: ServiceFacts,
  { model }: StorySource,
  isSettled: boolean,
): Generator<Ending> {
  const lost = tasks.filter(
    ({ phase, believed }) => believed === 'running' && (phase === 'lost' || phase === 'unknown'),
  ).length;
  for (const { node = '', phase, actual } of tasks) {
    // While a service changes, there is always a task that is about to stop.
    const isOld = phase === 'stale' || (isSettled && phase === 'stopping' && actual === 'running');
    const isFrozen = nodeNamed(model, node)?.power === 'frozen';
    if (!isOld && !(isFrozen && phase === 'running')) continue;
    const kind = !isFrozen ? 'surplus' : isOld ? 'surplus-frozen' : 'tasks-frozen';
    yield {
      fact: { kind, running, desired, count: 1, ...(lost > 0 && { lost }) },
      names: [name],
      nodes: [node],
      why: kind === 'tasks-frozen' ? { type: 'node', name: node } : undefined,
    };
  }
}
