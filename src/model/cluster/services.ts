/** Services: their tasks, replica counts, versions and the outcome of their last update. */
import { tcpPortsOf, withoutDigest, type Service, type Task } from '../../api/index.ts';
import { oncePer } from '../../lib/base/index.ts';
import type { ServiceFacts, SwarmFacts, TaskFacts, UpdateFacts } from './facts.ts';
import { groupBy } from './groups.ts';
import type { Host } from './nodes.ts';
import { rederive, keepList } from './share.ts';
import { hasEnded, shownTasks, slotOf, taskOf, type TaskSource } from './tasks.ts';

const createdAt = oncePer(({ CreatedAt }: { CreatedAt: string }) => Date.parse(CreatedAt));

export const oldestFirst = <T extends { CreatedAt: string }>(records: readonly T[]): T[] =>
  records
    .map((record) => ({ record, at: createdAt(record) }))
    .sort((a, b) => a.at - b.at)
    .map(({ record }) => record);

const byService = oncePer((tasks: readonly Task[]) =>
  groupBy(oldestFirst(tasks), ({ ServiceID }) => ServiceID),
);

export function servicesOf(
  swarms: readonly SwarmFacts[],
  hosts: readonly Host[],
  isBrief: boolean,
  before: readonly ServiceFacts[] | undefined,
): readonly ServiceFacts[] {
  const byId = new Map(hosts.map((host) => [host.record?.ID, host]));
  const hostOf = ({ NodeID }: Task) => (NodeID ? byId.get(NodeID) : undefined);
  const services = swarms.flatMap(({ records, sides }, swarm) => {
    if (!records) return [];
    const isLed = sides.some(({ leader }) => leader !== undefined);
    return oldestFirst(records.services).map((service) => {
      const tasks = byService(records.tasks).get(service.ID) ?? [];
      const known = before?.find(({ id }) => id === service.ID);
      const history = historyOf(tasks, { service, hostOf, isBrief, isLed }, known?.history);
      return rederive(known, [service, swarm, history], () => serviceOf(service, swarm, history));
    });
  });
  return keepList(before, services);
}

const isJob = ({ Spec: { Mode } }: Service) => Boolean(Mode.ReplicatedJob ?? Mode.GlobalJob);

function historyOf(
  records: readonly Task[],
  source: TaskSource,
  before: readonly TaskFacts[] = [],
): readonly TaskFacts[] {
  let byId: ReadonlyMap<string, TaskFacts> | undefined;
  const knownAs = (id: string, i: number) =>
    before[i]?.id === id
      ? before[i]
      : (byId ??= new Map(before.map((task) => [task.id, task]))).get(id);
  const failures = new Map<unknown, TaskFacts>();
  const history = records.map((record, i) => {
    const failed = failures.get(slotOf(record));
    const inputs = [record, failed, source.service, source.hostOf(record), source.isLed];
    const task = rederive(knownAs(record.ID, i), inputs, () => taskOf(record, failed, source));
    const isEarly = task.phase === 'complete' && !isJob(source.service);
    if (task.phase === 'failed' || isEarly) failures.set(slotOf(record), task);
    else if (hasEnded(task) && outlastedDelay(record)) failures.delete(slotOf(record));
    return task;
  });
  return keepList(before, history);
}

/** A replacement that was stopped during its restart delay, as by a rollback, never ran. */
function outlastedDelay(task: Task): boolean {
  const delayMs = (task.Spec.RestartPolicy?.Delay ?? 5e9) / 1e6;
  return Date.parse(task.Status.Timestamp) - createdAt(task) > delayMs;
}

function serviceOf(record: Service, swarm: number, history: readonly TaskFacts[]): ServiceFacts {
  const { Name = '', Mode, Labels, TaskTemplate } = record.Spec;
  const stack = Labels?.['com.docker.stack.namespace'];
  const tasks = shownTasks(history, Mode.Replicated?.Replicas);
  const wanted = tasks.filter(({ isWanted }) => isWanted);
  const running = tasks.filter(({ phase }) => phase === (isJob(record) ? 'complete' : 'running'));
  return {
    id: record.ID,
    name: Name,
    stack,
    shortName: stack && Name.startsWith(`${stack}_`) ? Name.slice(stack.length + 1) : Name,
    swarm,
    mode: isJob(record) ? 'job' : Mode.Global ? 'global' : 'replicated',
    image: withoutDigest(TaskTemplate.ContainerSpec?.Image),
    versions: [...new Set(history.map(({ version }) => version))],
    desired:
      Mode.Replicated?.Replicas ??
      Mode.ReplicatedJob?.TotalCompletions ??
      new Set(wanted.map(({ name }) => name)).size,
    running: running.length,
    current: running.filter(({ isOld }) => !isOld).length,
    believedRunning: wanted.filter(({ believed }) => believed === 'running').length,
    listedRunning: history.filter(({ believed }) => believed === 'running').length,
    starting: wanted.filter(({ phase }) => phase === 'starting').length,
    update: updateOf(record, history),
    ports: tcpPortsOf([], [record]),
    tasks,
    history,
    record,
  };
}

function updateOf(
  { UpdateStatus }: Service,
  history: readonly TaskFacts[],
): UpdateFacts | undefined {
  if (!UpdateStatus?.State) return undefined;
  const { State, StartedAt = '', CompletedAt } = UpdateStatus;
  const from = Date.parse(StartedAt);
  const to = CompletedAt && State.endsWith('completed') ? Date.parse(CompletedAt) : Infinity;
  const failed = history.filter(
    ({ phase, record }) =>
      (phase === 'failed' || phase === 'complete') &&
      createdAt(record) >= from &&
      Date.parse(record.Status.Timestamp) <= to,
  );
  return { state: State, failed };
}
