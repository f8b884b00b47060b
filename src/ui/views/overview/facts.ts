/** What the topology says of machines and tasks, drawn from the screens by plain functions. */
import type { NodeScreen, Task } from '../../../api';
import { imageOf } from '../../state/words';

export type NodeRank = 'leader' | 'manager' | 'worker' | 'alone';

export function rankOf(screen: NodeScreen | undefined): NodeRank {
  if (screen?.raft?.role === 'leader') return 'leader';
  if (screen?.info?.Swarm.LocalNodeState !== 'active') return 'alone';
  return screen.info.Swarm.ControlAvailable ? 'manager' : 'worker';
}

export type DiscState = 'running' | 'pending' | 'failed' | 'stopped';

export function discOf(task: Task): DiscState {
  switch (task.Status.State) {
    case 'running':
      return task.DesiredState === 'running' ? 'running' : 'stopped';
    case 'complete':
    case 'shutdown':
    case 'remove':
    case 'orphaned':
      return 'stopped';
    case 'failed':
    case 'rejected':
      return 'failed';
    default:
      return 'pending';
  }
}

/** Of a longer name the tag would only hide the end. */
const LONG_NAME = 10;

/** "nginx1.2 · 1.13"; of a longer name, first what can be cut short, then its slot: "billing", ".2". */
export function taskLabel(task: Task, serviceName: string): readonly string[] {
  const image = imageOf(task.Spec.ContainerSpec?.Image);
  const tag = image.includes(':') ? image.slice(image.lastIndexOf(':') + 1) : 'latest';
  const slot = `.${task.Slot ?? task.NodeID?.slice(0, 4) ?? '?'}`;
  const isShort = serviceName.length + slot.length < LONG_NAME;
  return isShort ? [`${serviceName}${slot} · ${tag}`] : [serviceName, slot];
}

/** Tasks worth showing on a machine: what runs or is on its way, then what is being stopped. */
export function tasksOn(tasks: readonly Task[], nodeId: string | undefined): readonly Task[] {
  if (nodeId === undefined || nodeId === '') return [];
  return tasks.filter((t) => t.NodeID === nodeId && isShown(t)).sort((a, b) => label(a) - label(b));
}

/** How many tasks the machine with most of them has to show. */
export function mostTasks(tasks: readonly Task[]): number {
  const counts = new Map<string, number>();
  for (const { NodeID = '', ...task } of tasks) {
    if (NodeID !== '' && isShown(task)) counts.set(NodeID, (counts.get(NodeID) ?? 0) + 1);
  }
  return Math.max(0, ...counts.values());
}

function isShown(task: Task): boolean {
  return discOf(task) !== 'failed' && (isWanted(task) || isStopping(task));
}

/** Whether the swarm wants this task to be there (it need not be yet). */
export function isWanted(task: Task): boolean {
  return task.DesiredState === 'running' || task.DesiredState === 'ready';
}

function isStopping(task: Task): boolean {
  return task.DesiredState === 'shutdown' && task.Status.State === 'running';
}

function label(task: Task): number {
  return task.Slot ?? 0;
}

/** One of eight hues; a service keeps its own wherever it shows. */
export function hueOf(serviceIds: readonly string[], serviceId: string): string {
  const index = serviceIds.indexOf(serviceId);
  return `var(--service-${(index < 0 ? 0 : index) % 8})`;
}
