/** Services that lack replicas, or failed to update. */
import type { ServiceFacts, TaskFacts } from '../../cluster/facts.ts';
import { because, cause, link, open, type Finding } from '../finding.ts';
import type { Failure, Inquiry } from '../inquiry.ts';
import type { NetFact } from '../net/words.ts';
import { firstOf, rule, type Answer } from '../rule.ts';
import { updateFix } from './fixes.ts';
import { explainNode, managerOf } from './nodes.ts';
import { oldEntries } from './rejoined.ts';
import { leftVacancy, unreplaced } from './slots.ts';
import { isRollback, specWrites, withRollback } from './specs.ts';
import { explainTask, hasEnded, isSuperseded } from './tasks.ts';

/** The most tasks of a service that are examined. */
const MAX_TASKS = 6;

const hasFailedUpdate = ({ update }: ServiceFacts) =>
  update !== undefined && !['updating', 'completed'].includes(update.state);

const lastFailure = (service: ServiceFacts) =>
  service.history.findLast(
    (task) =>
      hasEnded(task) &&
      !isSuperseded(service, task) &&
      (service.mode !== 'job' || task.believed !== 'complete'),
  );

/** A slot whose current task has no node is empty for that reason, however its earlier tasks ended. */
const hasWaitingSuccessor = ({ tasks }: ServiceFacts, task: TaskFacts) =>
  hasEnded(task) &&
  tasks.some(
    ({ name, believed, record }) =>
      name === task.name && believed === 'pending' && record.DesiredState === 'running',
  );

export async function explainService(q: Inquiry, service: ServiceFacts): Answer {
  const found = await firstOf(
    // A failed update explains any number of replicas. A service that wants none has no tasks to examine.
    [
      surplusTasks,
      failedUpdate,
      scaledToZero,
      noAvailableNode,
      noEligibleNode,
      missingReplicas,
      troubledTask,
      stoppedUpdate,
    ],
    q,
    service,
  );
  return found && service.running < service.desired ? withRollback(q, service, found) : found;
}

const say = (
  q: Inquiry,
  { name }: ServiceFacts,
  fact: NetFact,
  command = `docker service inspect --pretty ${name}`,
) => link(fact, managerOf(q), command, { type: 'service', name });

const isUndone = ({ update }: ServiceFacts) =>
  update?.state === 'rollback_started' || update?.state === 'rollback_completed';

const isUndoneByUser = (q: Inquiry, service: ServiceFacts) =>
  isUndone(service) && isRollback(specWrites(q, service).at(-1));

function outcomeOf(q: Inquiry, service: ServiceFacts) {
  const paused = service.update?.state === 'paused' ? 'update-paused' : 'rollback-paused';
  return say(q, service, {
    kind: isUndone(service) ? 'rolled-back' : paused,
    service: service.name,
  });
}

/** An update is paused by a failed task, and more tasks run than are wanted. */
const surplusTasks = rule(
  'surplus after a paused update',
  async (q: Inquiry, service: ServiceFacts): Answer => {
    const { name, running, desired, update, mode } = service;
    if (update?.state !== 'paused' || running <= desired || mode !== 'replicated') return undefined;
    const paused = await failedUpdate(q, service);
    const surplus = { kind: 'service-surplus', service: name, running, desired } as const;
    return paused && because(say(q, service, surplus, 'docker service ls'), paused);
  },
);

/** Swarm paused or rolled back the update by itself, and one of the update's tasks failed. */
const failedUpdate = rule(
  'update stopped by a task',
  async (q: Inquiry, service: ServiceFacts): Answer => {
    const culprit = service.update?.failed.at(-1);
    if (!culprit || !hasFailedUpdate(service) || isUndoneByUser(q, service)) return undefined;
    // A rollback is the last resort, after the fixes for the task's own failure.
    const fixes = service.update?.state === 'paused' ? updateFix(q, service, '--rollback') : [];
    return because({ ...open(outcomeOf(q, service)), fixes }, await explainTask(q, culprit));
  },
);

/** A replicated service wants no replicas. */
const scaledToZero = rule('service scaled to zero', (q: Inquiry, service: ServiceFacts) => {
  if (service.desired > 0 || service.mode !== 'replicated') return undefined;
  return cause(
    say(q, service, { kind: 'scaled-to-zero', service: service.name }),
    updateFix(q, service, '--replicas', '1'),
  );
});

const isUnwantedGlobal = ({ desired, mode }: ServiceFacts) => desired === 0 && mode === 'global';

/** A global service wants no tasks, and every node is down, drained or paused. */
const noAvailableNode = rule(
  'global service without nodes',
  async (q: Inquiry, service: ServiceFacts): Answer => {
    const isAvailable = q.model.nodes.some(
      ({ record, isDown }) => record?.Spec.Availability === 'active' && !isDown,
    );
    if (!isUnwantedGlobal(service) || isAvailable) return undefined;
    const symptom = say(q, service, { kind: 'no-available-node', service: service.name });
    return because(symptom, await explainNode(q, managerOf(q)));
  },
);

/** A global service with constraints wants no tasks, and none has failed. */
const noEligibleNode = rule('global service fits no node', (q: Inquiry, service: ServiceFacts) => {
  const constraints = service.record.Spec.TaskTemplate.Placement?.Constraints ?? [];
  if (!isUnwantedGlobal(service) || constraints.length === 0 || lastFailure(service))
    return undefined;
  return cause(say(q, service, { kind: 'no-eligible-node', service: service.name, constraints }));
});

/** Fewer tasks run than the service wants. */
const missingReplicas = rule(
  'service short of replicas',
  async (q: Inquiry, service: ServiceFacts): Answer => {
    const { name, running, desired } = service;
    if (running >= desired) return undefined;
    const fact = { kind: 'service-short', service: name, running, desired } as const;
    return because(say(q, service, fact, 'docker service ls'), await troubledTask(q, service));
  },
);

/** The first task whose trouble has a cause, or else the first with any trouble. Present tasks come first. */
async function troubledTask(q: Inquiry, service: ServiceFacts): Answer {
  const { running, desired } = service;
  const stuck = service.tasks
    .filter(({ phase, isWanted }) => phase !== 'running' && (isWanted || running < desired))
    .slice(0, MAX_TASKS);
  const vacated = service.history.findLast((task) => leftVacancy(service, task));
  let first: Finding | undefined;
  for (const task of [...stuck, vacated, lastFailure(service)]) {
    if (!task || hasWaitingSuccessor(service, task)) continue;
    const ended = await explainTask(q, task);
    const policy = unreplaced(q, service, task, ended);
    const found = policy ? because(policy, ended) : ended;
    if (found?.isCause) return found;
    first ??= found;
  }
  return first;
}

/** The update is paused or rolled back. That has a cause only if the last write was a rollback. */
const stoppedUpdate = rule(
  'update stopped without a failure',
  (q: Inquiry, service: ServiceFacts) => {
    if (!hasFailedUpdate(service)) return undefined;
    const requested = cause(say(q, service, { kind: 'rollback-requested' }));
    return because(outcomeOf(q, service), isUndoneByUser(q, service) ? requested : undefined);
  },
);

/** A lasting state has no moment of its own, so it dates from the latest command that may have led to it. */
export async function swarmFailures(q: Inquiry): Promise<Failure[]> {
  const change = q.source.commands?.findLast(
    ({ writes, faults }) =>
      faults.length > 0 ||
      writes.some(({ object }) => ['service', 'node', 'swarm'].includes(object)),
  );
  const at = change?.endedAt ?? change?.at ?? 0;
  const found: Failure[] = [];
  const add = (type: 'service' | 'node', name: string, time = at) =>
    found.push({ subject: { type, name }, at: time });
  for (const { name, standing } of q.model.managers)
    if (standing === 'no-quorum') add('node', name);
  const evidence = await q.onAll((node) => q.evidence(node));
  for (const service of q.model.services) {
    const isStuck =
      service.running < service.desired || service.tasks.some(({ phase }) => phase === 'pending');
    if (!isStuck && !hasFailedUpdate(service) && !lastFailure(service)) {
      // Surprises rank below every failure.
      if (service.desired > 0 || service.mode === 'global') add('service', service.name, -1);
      continue;
    }
    const own = new Set(service.history.filter(hasEnded).map(({ container }) => container?.id));
    // A crash loop dates from its first known failure, so that it doesn't hide every later one.
    const first = evidence.find(({ container }) => container && own.has(container))?.at ?? 0;
    add('service', service.name, isStuck || hasFailedUpdate(service) ? Math.max(at, first) : first);
  }
  for (const { name, isDown, isCutOff, power, record } of q.model.nodes) {
    const isUnreachable = record?.ManagerStatus?.Reachability === 'unreachable';
    if (isDown || isCutOff || isUnreachable || power !== 'on') add('node', name);
  }
  for (const { node } of oldEntries(q)) add('node', node, -1);
  for (const entry of await q.allEvidence('join-failed')) add('node', entry.node, entry.at);
  return found;
}
