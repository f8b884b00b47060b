/** Basic facts about nodes and tasks that several views share. */
import type { NodeScreen, Task } from '../../../api';

export type NodeRank = 'leader' | 'manager' | 'worker' | 'alone';

export function rankOf(screen: NodeScreen | undefined): NodeRank {
  if (screen?.raft?.role === 'leader') return 'leader';
  if (screen?.info?.Swarm.LocalNodeState !== 'active') return 'alone';
  return screen.info.Swarm.ControlAvailable ? 'manager' : 'worker';
}

/** The color and shape of a status dot. */
export type DiscState = 'running' | 'pending' | 'failed' | 'stopped';

export function discOf(task: Task): DiscState {
  switch (task.Status.State) {
    case 'running':
      return task.DesiredState === 'running' || task.JobIteration ? 'running' : 'stopped';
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

/** Whether the task is part of its service's desired state. It may not be running yet. */
export function isWanted({ DesiredState }: Task): boolean {
  return DesiredState === 'running' || DesiredState === 'ready' || DesiredState === 'complete';
}
