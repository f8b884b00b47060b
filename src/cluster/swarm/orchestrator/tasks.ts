/**
 * Task helpers shared by all orchestrators: creating a task, checking whether it still matches its service,
 * and detecting nodes that cannot run tasks (swarmkit `manager/orchestrator/{task,service}.go`). The
 * cluster-wide default log driver is not simulated.
 */
import type { TaskSpec } from '../../../api/index.ts';
import type { ManagerContext } from '../leader.ts';
import { nodeMatches, storedConstraints } from '../scheduler/constraint.ts';
import {
  parseTimestamp,
  type StoredNode,
  type StoredService,
  type StoredTask,
} from '../store/index.ts';
import { deepEqual } from './equality.ts';
import { taskWithAuth } from '../control/registry-auth.ts';

export const DEFAULT_RESTART_DELAY_US = 5_000_000;
/** The API gives durations in nanoseconds. */
export const NANOSECONDS_PER_US = 1_000;

const ACTIVE = ['ready', 'starting', 'running'];

export type ServiceKind = 'replicated' | 'global' | 'replicated-job' | 'global-job';

export function serviceKind(service: StoredService): ServiceKind {
  const mode = service.Spec.Mode;
  if (mode.Global) return 'global';
  if (mode.ReplicatedJob) return 'replicated-job';
  if (mode.GlobalJob) return 'global-job';
  return 'replicated';
}

export function isJob(service: StoredService): boolean {
  return service.Spec.Mode.ReplicatedJob !== undefined || service.Spec.Mode.GlobalJob !== undefined;
}

/** Creates a task from the service's current spec, for a slot or a node. */
export function makeTask(
  context: ManagerContext,
  service: StoredService,
  slot: number,
  nodeId: string,
): StoredTask {
  const timestamp = context.clock.timestamp();
  return {
    ID: context.newId(),
    Version: { Index: 0 },
    CreatedAt: timestamp,
    UpdatedAt: timestamp,
    Labels: {},
    Spec: service.Spec.TaskTemplate,
    SpecVersion: service.SpecVersion,
    ServiceID: service.ID,
    ServiceAnnotations: { Name: service.Spec.Name ?? '', Labels: service.Spec.Labels ?? {} },
    ...(slot === 0 ? {} : { Slot: slot }),
    ...(nodeId === '' ? {} : { NodeID: nodeId }),
    Status: { Timestamp: timestamp, State: 'new', Message: 'created', PortStatus: {} },
    Endpoint: { Spec: service.Spec.EndpointSpec ?? {} },
    DesiredState: 'running',
  };
}

export function restartCondition(task: StoredTask): 'none' | 'on-failure' | 'any' {
  return task.Spec.RestartPolicy?.Condition ?? 'any';
}

export function restartDelayUs(task: StoredTask): number {
  const delay = task.Spec.RestartPolicy?.Delay;
  return delay === undefined ? DEFAULT_RESTART_DELAY_US : delay / NANOSECONDS_PER_US;
}

/** True if the node is removed, down or drained, so its tasks must move. */
export function isInvalidNode(node: StoredNode | undefined): boolean {
  return !node || node.Status.State === 'down' || node.Spec.Availability === 'drain';
}

/** The time the manager wrote the status, or else the time the agent reported it, in Unix microseconds. */
export function taskTimestampUs(task: StoredTask): number {
  return parseTimestamp(task.AppliedAt ?? task.Status.Timestamp);
}

/** Sorts tasks by timestamp, oldest first. */
export function byTimestamp(tasks: readonly StoredTask[]): StoredTask[] {
  return tasks
    .map((task) => ({ task, at: taskTimestampUs(task) }))
    .sort((a, b) => a.at - b.at)
    .map(({ task }) => task);
}

/**
 * True if the task no longer matches its service's spec. If only the placement constraints changed, the task
 * still counts as up to date as long as its node satisfies the new constraints.
 */
export function isTaskDirty(
  service: StoredService,
  task: StoredTask,
  node: StoredNode | undefined,
): boolean {
  if (task.SpecVersion && task.SpecVersion.Index === service.SpecVersion.Index) return false;
  const spec = service.Spec.TaskTemplate;
  if (onlyPlacementDiffers(spec, task.Spec) && meetsConstraints(service, node)) return false;
  // New registry credentials don't matter to a task that already has its image.
  const hasImage = ACTIVE.includes(task.Status.State) && ACTIVE.includes(task.DesiredState);
  const wanted = hasImage ? taskWithAuth(spec, task.Spec.ContainerSpec?.RegistryAuth ?? '') : spec;
  return (
    !deepEqual(wanted, task.Spec) ||
    !deepEqual(service.Spec.EndpointSpec ?? {}, task.Endpoint?.Spec ?? {})
  );
}

function onlyPlacementDiffers(a: TaskSpec, b: TaskSpec): boolean {
  if (deepEqual(a.Placement, b.Placement)) return false;
  const { Placement: _a, ...restA } = a;
  const { Placement: _b, ...restB } = b;
  return deepEqual(restA, restB);
}

/** True if the node satisfies the service's current placement constraints. */
export function meetsConstraints(service: StoredService, node: StoredNode | undefined): boolean {
  if (!node) return false;
  return nodeMatches(storedConstraints(service.Spec.TaskTemplate.Placement?.Constraints), node);
}
