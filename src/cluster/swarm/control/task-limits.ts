/**
 * The simulator's limits on a swarm's tasks. swarmkit has no such limits: it creates tasks until its managers
 * run out of memory.
 */
import { meetsConstraints } from '../orchestrator/tasks.ts';
import { rpcRefusal, type RpcRefusal, type ReadView, type StoredService } from '../store/index.ts';

/** The maximum number of tasks that all of a swarm's services may request together. */
const TASKS_MAX = 20_000;
/**
 * Every node on an overlay network keeps a record of every task on it. This is the maximum number of such
 * records in a swarm of more than `UNLIMITED_NODES` nodes.
 */
const RECORDS_MAX = 100_000;
const UNLIMITED_NODES = 100;

/** The error for a new or updated service that would exceed a limit. A change that adds nothing is accepted. */
export function tooManyTasks(view: ReadView, service: StoredService): RpcRefusal | undefined {
  const before = view.all('service');
  const after = [...before.filter(({ ID }) => ID !== service.ID), service];
  const exceeds = (limit: number, count: typeof taskCount) =>
    count(view, after) > Math.max(limit, count(view, before));
  if (exceeds(TASKS_MAX, taskCount))
    return notSimulated(`a swarm with more than ${TASKS_MAX} tasks`);
  if (view.all('node').length <= UNLIMITED_NODES || !exceeds(RECORDS_MAX, recordCount))
    return undefined;
  return notSimulated(
    `more than ${RECORDS_MAX} overlay records (a network's tasks times its nodes); use fewer replicas, or publish with mode=host`,
  );
}

const notSimulated = (limit: string) =>
  rpcRefusal('Unimplemented', { rule: 'simulator-limit', limit });

function taskCount(view: ReadView, services: readonly StoredService[]): number {
  return services.reduce((sum, service) => sum + tasksWanted(view, service), 0);
}

function recordCount(view: ReadView, services: readonly StoredService[]): number {
  const nodes = view.all('node').length;
  const published = services.filter(({ Spec }) =>
    Spec.EndpointSpec?.Ports?.some(({ PublishMode }) => PublishMode !== 'host'),
  );
  let records = nodes * taskCount(view, published);
  for (const { ID, DriverState } of view.all('network')) {
    if (DriverState.Name !== 'overlay') continue;
    const attached = services.filter(({ Spec }) =>
      Spec.TaskTemplate.Networks?.some(({ Target }) => Target === ID),
    );
    const tasks = taskCount(view, attached);
    records += tasks * Math.min(tasks, nodes);
  }
  return records;
}

function tasksWanted(view: ReadView, service: StoredService): number {
  const { Replicated, ReplicatedJob, Global, GlobalJob } = service.Spec.Mode;
  if (Global ?? GlobalJob)
    return view.all('node').filter((node) => meetsConstraints(service, node)).length;
  return Replicated?.Replicas ?? ReplicatedJob?.TotalCompletions ?? 0;
}
