/** Tasks that don't run. */
import type { ServiceFacts, TaskFacts } from '../../cluster/facts.ts';
import { serviceWithId } from '../../cluster/find.ts';
import { because, cause, follow, hasFact, link, open, probedBy, type Finding } from '../finding.ts';
import type { Inquiry } from '../inquiry.ts';
import type { NetFact } from '../net/words.ts';
import { firstOf, rule, type Answer } from '../rule.ts';
import { containerIdOf, type Examined } from './examined.ts';
import { convergedProbe } from './fixes.ts';
import { explainNode, lostQuorum, managerOf } from './nodes.ts';
import { unallocated, unplaced } from './placement.ts';
import { unprepared } from './preparation.ts';
import { givenUp, leftVacancy, withCondition } from './slots.ts';
import { refusedTask, statedError, stoppedByHand, strayContainer } from './task-errors.ts';

/** Finds a task by its ID, or the newest one with a name such as `web.1`. */
export function findTask(q: Inquiry, name: string): TaskFacts | undefined {
  const all = q.model.services.flatMap(({ history }) => history);
  return (
    all.findLast((task) => task.name === name) ??
    all.find(({ id }) => name.endsWith(id) || (name.length >= 6 && id.startsWith(name)))
  );
}

/** The ended task of a container that runs again, by the container's ID or full name. */
export const strayTask = (q: Inquiry, name: string): TaskFacts | undefined =>
  q.model.services
    .flatMap(({ history }) => history)
    .find(
      (task) =>
        strayContainer(task) &&
        (name.endsWith(task.id) || (name.length >= 12 && task.container?.id.startsWith(name))),
    );

export const hasEnded = ({ believed }: TaskFacts): boolean =>
  ['failed', 'rejected', 'complete'].includes(believed);

/** Endings that aren't the task's own doing, whatever its exit status. */
const STOPPED = ['task-stopped-with-node', 'stopped-by-command', 'stopped-on-request'] as const;

export async function explainTask(q: Inquiry, task: TaskFacts): Answer {
  const service = serviceWithId(q.model, task.serviceId);
  const found = service && (await explainState({ q, service, task }));
  const stray = strayContainer(task);
  if (!found || !stray) return found ?? stray;
  return { ...follow(found.links, 'and', stray), fixes: [...found.fixes, ...stray.fixes] };
}

async function explainState(examined: Examined): Answer {
  const { q, service, task } = examined;
  const { name, believed, phase } = task;
  if (believed === 'new') return newTask(examined);
  if (believed === 'pending') return pendingTask(examined);
  if (believed === 'complete' && service.mode === 'job') return undefined;
  // A task that was stopped from outside may have any exit status, and so may one that was unhealthy.
  if (hasEnded(task))
    return firstOf([stoppedTask, failedTask, finishedTask], examined, await ending(examined));
  if (phase === 'lost' || phase === 'stale' || phase === 'unknown' || !task.isWanted)
    return abandonedTask(examined);
  // The newest task of a crash loop hasn't failed yet.
  const previous = service.history.findLast((each) => each.name === name && !each.isWanted);
  if (previous && !isSuperseded(service, previous) && hasEnded(previous))
    return explainTask(q, previous);
  return phase === 'running' ? inContainer(examined) : startingTask(examined);
}

/** The task is still in the state `new`, so it has no addresses. */
const newTask = rule('task not allocated', async (examined: Examined): Answer => {
  const { q, service, task } = examined;
  return explained(examined, { kind: 'task-new', task: task.name }, await unallocated(q, service));
});

/** The task is in the state `pending`. */
const pendingTask = rule('task not scheduled', async (examined: Examined): Answer => {
  const { q, task } = examined;
  const found = (await lostQuorum(q, managerOf(q))) ?? (await unplaced(examined));
  return explained(examined, { kind: 'task-pending', task: task.name }, found);
});

/** The task's container ended because a command, a request or its node stopped it. */
const stoppedTask = rule(
  'task stopped from outside',
  (examined: Examined, found: Finding | undefined): Finding | undefined => {
    const { q, service, task } = examined;
    if (!found || !hasFact(found, ...STOPPED)) return undefined;
    const fact = { kind: 'task-ended', task: task.name, node: task.node ?? '' } as const;
    return explained(examined, fact, withCondition(q, service, task, found));
  },
);

/** The task failed or was rejected, or its container was stopped for being unhealthy. */
const failedTask = rule(
  'task failed or rejected',
  (examined: Examined, found: Finding | undefined): Finding | undefined => {
    const { name, node = '', believed } = examined.task;
    if (believed === 'complete' && !(found && hasFact(found, 'killed-unhealthy'))) return undefined;
    const kind = believed === 'rejected' ? 'task-rejected' : 'task-failed';
    return explained(examined, { kind, task: name, node }, found);
  },
);

/** The task's container exited with status 0 by itself. */
const finishedTask = rule(
  'task ran to its end',
  (examined: Examined, found: Finding | undefined): Finding => {
    const fact = { kind: 'task-finished', task: examined.task.name } as const;
    return found?.isCause ? explained(examined, fact, found) : cause(say(examined, fact));
  },
);

/** The swarm has lost the task or no longer wants it, and its node has a fault or its slot stayed empty. */
const abandonedTask = rule('task lost with its node', async (examined: Examined): Answer => {
  const { q, service, task } = examined;
  const { name, node = '' } = task;
  const isReplaced = task.believed === 'shutdown' && isSuperseded(service, task);
  const fault = isReplaced ? undefined : await explainNode(q, node);
  const found = fault && explained(examined, { kind: 'task-abandoned', task: name, node }, fault);
  if (!leftVacancy(service, task)) return found;
  const ended = found ?? (node && givenUp(q, service, task));
  return ended ? withCondition(q, service, task, ended) : undefined;
});

/** The task has a node, and hasn't reached the state `running`. */
const startingTask = rule('task still starting', async (examined: Examined): Answer => {
  const { name, node = '', actual } = examined.task;
  const found = actual === 'running' ? await inContainer(examined) : undefined;
  return explained(examined, { kind: 'task-starting', task: name, node }, found);
});

/** The reason that a task was rejected, failed or exited. */
async function ending(examined: Examined): Answer {
  // Without a container, there is nothing to stop or examine. Swarm's own checks come before the node's.
  const found = await firstOf([statedError, unprepared, stoppedByHand, inContainer], examined);
  if (found && found.links.at(-1)?.fact.kind !== 'engine-error') return found;
  return (await refusedTask(examined)) ?? found;
}

async function inContainer({ q, task }: Examined): Answer {
  const id = containerIdOf(task);
  return id ? q.explain({ type: 'container', name: id, node: task.node }) : undefined;
}

const say = ({ q, service, task }: Examined, fact: NetFact) =>
  link(fact, managerOf(q), `docker service ps --no-trunc ${service.name}`, {
    type: 'task',
    name: task.name,
  });

/** A task's state with its cause or, failing that, with the task's error as evidence. */
function explained(examined: Examined, fact: NetFact, found: Finding | undefined): Finding {
  const { q, service, task } = examined;
  const state = say(examined, fact);
  const error = task.record.Status.Err;
  if (found || !error) return probedBy(convergedProbe(q, service), because(state, found));
  return follow([state], 'evidence', open(say(examined, { kind: 'task-error', error })));
}

/** Whether a task has an earlier spec, or dates from before an update that has completed. */
export function isSuperseded({ record }: ServiceFacts, task: TaskFacts): boolean {
  const { State, StartedAt = '' } = record.UpdateStatus ?? {};
  return (
    task.isOld ||
    (State === 'completed' && Date.parse(task.record.CreatedAt) < Date.parse(StartedAt))
  );
}
