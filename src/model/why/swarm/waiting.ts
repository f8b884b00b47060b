/** Commands that wait for a service to converge, and hang or were interrupted. */
import { SECOND_US } from '../../../lib/base/index.ts';
import type { ServiceFacts } from '../../cluster/facts.ts';
import { nodeNamed } from '../../cluster/find.ts';
import { flagValues, type CommandFacts, type DockerCall } from '../../commands/facts.ts';
import { because, cause, follow, link, open, type Finding } from '../finding.ts';
import type { Failure, Inquiry } from '../inquiry.ts';
import { firstOf, rule, type Answer } from '../rule.ts';
import type { Fact } from '../words.ts';
import { explainNode, lostQuorum, managerOf } from './nodes.ts';
import { hasEnded, isSuperseded } from './tasks.ts';

/** The statuses of a command that is still running, timed out, or was interrupted or killed. */
export const UNFINISHED = new Set([undefined, 124, 130, 137, 143]);
const SECOND_NS = 1e9;

/** The services whose spec a call writes. */
export function servicesOf({ model }: Inquiry, call: DockerCall): ServiceFacts[] {
  const { command, args } = call;
  if (command === 'stack deploy') return model.services.filter(({ stack }) => stack === args[0]);
  if (!/^service (create|update|scale|rollback)$/.test(command)) return [];
  const names =
    command === 'service create'
      ? [flagValues(call, 'name')[0] ?? model.services.at(-1)?.name ?? '']
      : args.map((arg) => arg.replace(/=.*/s, ''));
  return model.services.filter(({ id, name }) =>
    names.some((each) => each === name || (each.length > 5 && id.startsWith(each))),
  );
}

/** The client counts every node that has a current task of a global service, even one that can't run it. */
function strandedTask(q: Inquiry, service: ServiceFacts) {
  const { Global, GlobalJob } = service.record.Spec.Mode;
  if (!Global && !GlobalJob) return undefined;
  return service.history.findLast((task) => {
    const { isDown, record } = nodeNamed(q.model, task.node ?? '') ?? {};
    return (
      (isDown || record?.Spec.Availability === 'drain') &&
      task.believed !== 'complete' &&
      !isSuperseded(service, task)
    );
  });
}

const say = (q: Inquiry, { name }: ServiceFacts, fact: Fact) =>
  link(fact, managerOf(q), `docker service ps ${name}`, { type: 'service', name });

/** The thing that keeps a service from converging now. */
async function obstacle(q: Inquiry, service: ServiceFacts): Answer {
  const failure = await q.explain({ type: 'service', name: service.name });
  if (failure?.isCause && service.running < service.desired) return failure;
  const stranded = await waitsForNode(q, service);
  if (stranded) return stranded;
  // A service that is only starting hasn't failed, so the ordinary reasons for a wait come first.
  const isStarting =
    failure?.links.every(
      ({ fact }) => fact.kind === 'service-short' || fact.kind === 'task-starting',
    ) ?? true;
  if (!isStarting) return failure;
  return (await firstOf([waitsForHealth, waitsForJob, waitsForUpdate], q, service)) ?? failure;
}

/** A current task of a global service is on a node that is down or drained. */
const waitsForNode = rule(
  'wait for a lost node',
  async (q: Inquiry, service: ServiceFacts): Answer => {
    const node = strandedTask(q, service)?.node;
    if (!node) return undefined;
    return because(
      cause(say(q, service, { kind: 'waits-for-node', service: service.name, node })),
      await explainNode(q, node),
    );
  },
);

/** A task's health status is `starting`. */
const waitsForHealth = rule('wait for a health check', (q: Inquiry, service: ServiceFacts) => {
  const task = service.tasks.find(({ container }) => container?.health === 'starting');
  return task && cause(say(q, service, { kind: 'waits-for-health', task: task.name }));
});

/** A task of a job is running. */
const waitsForJob = rule('wait for a job', (q: Inquiry, service: ServiceFacts) => {
  const task = service.tasks.find(({ phase }) => service.mode === 'job' && phase === 'running');
  return task && cause(say(q, service, { kind: 'waits-for-job', task: task.name }));
});

const isUpdating = ({ update }: ServiceFacts) =>
  update?.state === 'updating' || update?.state === 'rollback_started';

/** An update or a rollback is in progress. */
const waitsForUpdate = rule('wait for an update', (q: Inquiry, service: ServiceFacts) => {
  const { name, update, record, desired } = service;
  if (!isUpdating(service)) return undefined;
  const config = record.Spec[update?.state === 'updating' ? 'UpdateConfig' : 'RollbackConfig'];
  const count = (config?.Parallelism ?? 1) || desired;
  const seconds = (config?.Delay ?? 0) / SECOND_NS;
  return cause(say(q, service, { kind: 'update-under-way', service: name, count, seconds }));
});

/** The command is still running, or ended within the service's monitoring period. */
const waitsForMonitor = rule(
  'wait for the monitor period',
  (q: Inquiry, service: ServiceFacts, { endedAt }: CommandFacts, call: DockerCall) => {
    const seconds = (service.record.Spec.UpdateConfig?.Monitor ?? 5 * SECOND_NS) / SECOND_NS;
    if (endedAt !== undefined && endedAt - call.at > seconds * SECOND_US) return undefined;
    return cause(say(q, service, { kind: 'waits-for-monitor', seconds }));
  },
);

/** The last call, if it wrote a service and may not have seen it converge. */
function waitingCall(q: Inquiry, { id, docker, writes, faults, status }: CommandFacts) {
  const call = docker.at(-1);
  if (!call || !writes.some(({ object, at }) => object === 'service' && at >= call.at))
    return undefined;
  const detach = flagValues(call, 'detach').at(-1);
  if (detach === undefined ? call.command === 'stack deploy' : detach !== 'false') return undefined;
  if (UNFINISHED.has(call.status) || (call.status === 0 && status === 124))
    return { call, isCut: true };
  // After Ctrl-C, the client exits with 0, so only a service that still hasn't converged shows it.
  const isLatest = !q.source.commands?.some((each) => each.id > id && each.changeCount > 0);
  // A fault later on the same line may be what holds the service back.
  const isLast = isLatest && !faults.some(({ at }) => at > call.at);
  return call.status === 0 && isLast ? { call, isCut: false } : undefined;
}

/** The line's last call wrote a service without `--detach`, and may not have seen it converge. */
export const explainWait = rule(
  'command waits for a service',
  async (q: Inquiry, facts: CommandFacts): Answer => {
    const { call, isCut } = waitingCall(q, facts) ?? {};
    if (!call) return undefined;
    // Without a quorum, the write itself is what hangs.
    if (call.status !== 0 && (await lostQuorum(q, call.node))) return undefined;
    const waits = (service: ServiceFacts) => ({
      ...say(q, service, {
        kind: 'command-waits',
        command: call.command,
        service: service.name,
        isOver: call.status !== undefined,
      }),
      at: call.at,
    });
    const services = servicesOf(q, call);
    let best: Finding | undefined;
    for (const service of services) {
      const isBusy =
        (service.running < service.desired && !service.history.some(hasEnded)) ||
        isUpdating(service) ||
        strandedTask(q, service);
      const found = (isCut || isBusy) && (await obstacle(q, service));
      if (found && !best?.isCause) best = because(waits(service), found);
    }
    if (best || !isCut || !services[0]) return best;
    for (const service of services) {
      const monitored = waitsForMonitor(q, service, facts, call);
      if (monitored) return because(waits(service), monitored);
    }
    const since = say(q, services[0], { kind: 'converged-since', service: services[0].name });
    return follow([waits(services[0])], 'evidence', open(since));
  },
);

/** A wait that can't end, although its service has all the replicas that it can have. */
export function endlessWaits(q: Inquiry): Failure[] {
  return (q.source.commands ?? []).flatMap((facts): Failure[] => {
    const call = waitingCall(q, facts)?.call;
    if (!call || !servicesOf(q, call).some((service) => strandedTask(q, service))) return [];
    const subject = { type: 'command', name: String(facts.id), node: call.node } as const;
    return [{ subject, at: (facts.endedAt ?? call.at) + 1, cause: facts.id }];
  });
}
