/** A large cluster as the page draws it: one dot for each node, and counts for each service. */
import type { NodeScreen, Service, Task } from '../api';
import type { NodeState } from './cluster-host';

/**
 * The state of a node's dot. `unreachable`: the node has power, but it's frozen, cut off from the leader or listed
 * as Down. `outside`: it isn't in the swarm. The other states describe the node's tasks.
 */
export type Dot = 'off' | 'unreachable' | 'outside' | 'idle' | 'running' | 'old' | 'starting';

export interface ServiceCounts {
  readonly service: Service;
  readonly desired: number;
  /** The tasks that the managers count as running, split by whether an update has yet to replace them. */
  readonly current: readonly Task[];
  readonly old: readonly Task[];
  readonly starting: readonly Task[];
}

type Records = NodeScreen['cluster'];

/** Counts the tasks of each service, and lists the newest service first. */
export function countServices(records: Records): ServiceCounts[] {
  const { services = [], tasks = [] } = records ?? {};
  const wanted = tasks.filter((t) => t.DesiredState === 'running' || t.DesiredState === 'ready');
  return services
    .toSorted((a, b) => Date.parse(b.CreatedAt) - Date.parse(a.CreatedAt))
    .map((service) => {
      const own = wanted.filter(({ ServiceID }) => ServiceID === service.ID);
      const [current, old, starting]: [Task[], Task[], Task[]] = [[], [], []];
      for (const task of own) {
        if (task.Status.State !== 'running') starting.push(task);
        else (isOld(task, service) ? old : current).push(task);
      }
      const desired = service.Spec.Mode.Replicated?.Replicas ?? own.length;
      return { service, desired, current, old, starting };
    });
}

function isOld(task: Task, { Spec, UpdateStatus }: Service): boolean {
  if (task.Spec.ContainerSpec?.Image !== Spec.TaskTemplate.ContainerSpec?.Image) return true;
  const { State, StartedAt = '' } = UpdateStatus ?? {};
  const isUnfinished = State === 'updating' || State === 'paused';
  return isUnfinished && Date.parse(task.CreatedAt) < Date.parse(StartedAt);
}

export function dotsOf(
  nodes: readonly NodeState[],
  records: Records,
  services = countServices(records),
): Dot[] {
  const byId = new Map<string | undefined, Dot>();
  // A node's dot shows one state. If its tasks differ, `starting` takes precedence over `old` (not yet updated),
  // and `old` over `running`.
  for (const { current } of services) for (const { NodeID } of current) byId.set(NodeID, 'running');
  for (const { old } of services) for (const { NodeID } of old) byId.set(NodeID, 'old');
  for (const { starting } of services) for (const t of starting) byId.set(t.NodeID, 'starting');
  const byName = new Map<string, Dot>();
  for (const { ID, Description, Status } of records?.nodes ?? []) {
    // A node that left and rejoined has two records, so prefer the one that isn't down.
    if (Status.State !== 'down') byName.set(Description.Hostname, byId.get(ID) ?? 'idle');
    else if (!byName.has(Description.Hostname)) byName.set(Description.Hostname, 'unreachable');
  }
  return nodes.map(({ name, power, frozen, isCutOff }) => {
    if (power === 'off') return 'off';
    return frozen || isCutOff ? 'unreachable' : (byName.get(name) ?? 'outside');
  });
}
