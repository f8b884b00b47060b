/** Slots that stay empty: the restart policy that leaves them so, and the event that emptied them. */
import type { ServiceFacts, TaskFacts } from '../../cluster/facts.ts';
import { serviceWithId } from '../../cluster/find.ts';
import { flagValues, type CommandFacts } from '../../commands/facts.ts';
import { cause, follow, hasFact, link, type Finding } from '../finding.ts';
import { callText } from '../host/site.ts';
import type { Inquiry } from '../inquiry.ts';
import type { NetFact } from '../net/words.ts';
import { rule } from '../rule.ts';
import { updateFix } from './fixes.ts';
import { managerOf } from './nodes.ts';

/** Whether a task is the last one of a slot that the service still wants filled. */
export function leftVacancy({ history, running, desired }: ServiceFacts, task: TaskFacts): boolean {
  const slot = history.filter(({ name }) => name === task.name);
  return (
    running < desired &&
    slot.at(-1)?.id === task.id &&
    slot.every(({ isWanted, record }) => !isWanted && record.DesiredState !== 'remove')
  );
}

function byPolicy(q: Inquiry, service: ServiceFacts, fact: NetFact, ...flags: string[]): Finding {
  const { name } = service;
  const shows = `docker service inspect -f '{{json .Spec.TaskTemplate.RestartPolicy}}' ${name}`;
  return cause(
    link(fact, managerOf(q), shows, { type: 'service', name }),
    updateFix(q, service, ...flags),
  );
}

/** The part of the restart policy that keeps a task's slot empty, unless `found` names it already. */
export function unreplaced(
  q: Inquiry,
  service: ServiceFacts,
  task: TaskFacts,
  found: Finding | undefined,
): Finding | undefined {
  const { mode } = service;
  if (found && hasFact(found, 'restart-none', 'restart-on-failure')) return undefined;
  const delayed = longDelay(q, service, task);
  if (delayed) return delayed;
  // A global service doesn't count a slot that it has given up.
  const hasExited = task.believed === 'failed' || task.believed === 'complete';
  const isGivenUp = mode === 'global' && lastIn(service, task).id === task.id && hasExited;
  if (!leftVacancy(service, task) && !isGivenUp) return undefined;
  if (mode === 'job' && task.phase === 'complete') return undefined;
  // Attempts count only if the condition allows a restart.
  return (
    barringCondition(q, service, task, mode === 'job' ? 'on-failure' : 'any') ??
    usedAttempts(q, service, task)
  );
}

/** The newest task of a task's slot. */
const lastIn = ({ history }: ServiceFacts, task: TaskFacts) =>
  history.findLast(({ name }) => name === task.name) ?? task;

const DEFAULT_DELAY_NS = 5e9;

/** The slot's next task is held in the state `ready`, by a longer delay than the default. */
const longDelay = rule(
  'long restart delay',
  (q: Inquiry, service: ServiceFacts, task: TaskFacts) => {
    const { id, replaces, record } = lastIn(service, task);
    const delay = record.Spec.RestartPolicy?.Delay ?? 0;
    const isNext = id === task.id || replaces?.id === task.id;
    const hasExited = service.history.some(
      ({ name, phase }) => name === task.name && (phase === 'failed' || phase === 'complete'),
    );
    if (!isNext || !hasExited || record.DesiredState !== 'ready' || delay <= DEFAULT_DELAY_NS)
      return undefined;
    const fact = { kind: 'restart-delayed', service: service.name, seconds: delay / 1e9 } as const;
    return byPolicy(q, service, fact, '--restart-delay', '5s');
  },
);

/** The restart condition is `none`, or is `on-failure` and the task completed. */
const barringCondition = rule(
  'restart condition bars it',
  (
    q: Inquiry,
    service: ServiceFacts,
    { record, believed }: TaskFacts,
    better: 'any' | 'on-failure',
  ) => {
    const condition = record.Spec.RestartPolicy?.Condition;
    if (condition !== 'none' && (condition !== 'on-failure' || believed !== 'complete'))
      return undefined;
    const fact = { kind: `restart-${condition}`, service: service.name } as const;
    return byPolicy(q, service, fact, '--restart-condition', better);
  },
);

/** The policy limits the attempts, and the swarm has given the slot up. */
const usedAttempts = rule(
  'restart attempts used up',
  (q: Inquiry, service: ServiceFacts, task: TaskFacts) => {
    const attempts = task.record.Spec.RestartPolicy?.MaxAttempts;
    if (!attempts || task.isWanted) return undefined;
    const fact = {
      kind: 'attempts-used',
      service: service.name,
      task: task.name,
      attempts,
    } as const;
    return byPolicy(q, service, fact, '--restart-max-attempts', '0');
  },
);

/** Adds the restart condition, if that leaves the task's slot empty. */
export function withCondition(
  q: Inquiry,
  service: ServiceFacts,
  task: TaskFacts,
  found: Finding,
): Finding {
  const barred = lastIn(service, task).id === task.id && barringCondition(q, service, task, 'any');
  return barred ? follow(found.links, 'and', barred) : found;
}

/** Adds the restart policy to the explanation of a task that nothing has replaced. */
export function withPolicy(q: Inquiry, task: TaskFacts, found: Finding | undefined) {
  const service = serviceWithId(q.model, task.serviceId);
  const policy = found && service && unreplaced(q, service, task, found);
  if (!policy) return found;
  const { links } = follow(found.links, 'and', policy);
  return { ...found, links, fixes: [...found.fixes, ...policy.fixes] };
}

const OUTAGES = /^(cut|partition|crash|stop|freeze|block)$/;

/** The part of a command that took a node out of service. */
function outageIn({ faults, docker }: CommandFacts, node: string): string | undefined {
  const fault = faults.findLast(
    ({ verb, args, nodes }) => OUTAGES.test(verb) && !args.includes('off') && nodes.includes(node),
  );
  if (fault) return ['chaos', fault.verb, ...fault.args].join(' ');
  const drain = docker.findLast(
    (call) => call.args.includes(node) && flagValues(call, 'availability').includes('drain'),
  );
  return drain && callText(drain);
}

/** The orchestrator shut the task down, and its node has no fault now. */
export const givenUp = rule(
  'task shut down in an outage',
  (q: Inquiry, service: ServiceFacts, { name, node = '' }: TaskFacts) => {
    const manager = managerOf(q);
    const shut = link(
      { kind: 'task-given-up', task: name, node },
      manager,
      `docker service ps ${service.name}`,
      { type: 'task', name },
    );
    const command = q.source.commands?.map((each) => outageIn(each, node)).findLast(Boolean);
    if (!command) return cause(shut);
    const events = 'docker events --since 24h --until 0s -f type=node';
    const outage = link({ kind: 'node-taken-out', command, node }, manager, events);
    return follow([shut], 'after', cause(outage));
  },
);
