/**
 * The dispatcher's store writes for tasks and nodes (swarmkit `manager/dispatcher/dispatcher.go`,
 * processUpdates and moveTasksToOrphaned).
 */
import type { NodeDescription, NodeState } from '../../../api/index.ts';
import type { ManagerContext } from '../leader.ts';
import { ASSIGNED, RUNNING, stateRank } from '../orchestrator/task-state.ts';
import type { WriteView } from '../store/index.ts';
import type { StatusUpdate } from './protocol.ts';

export interface NodeUpdate {
  readonly nodeId: string;
  readonly state: NodeState;
  readonly message: string;
  /** The node's new address; '' keeps the known address. */
  readonly address: string;
  readonly description: NodeDescription | undefined;
}

/** Writes a state that an agent reported. States never go backward. */
export function writeStatus(
  context: ManagerContext,
  tx: WriteView,
  { taskId, status }: StatusUpdate,
): void {
  const task = tx.get('task', taskId);
  if (!task || stateRank(task.Status.State) > stateRank(status.State)) return;
  tx.update('task', {
    ...task,
    Status: status,
    AppliedBy: context.nodeId,
    AppliedAt: context.clock.timestamp(),
  });
}

export function writeNode(tx: WriteView, update: NodeUpdate): void {
  const node = tx.get('node', update.nodeId);
  if (!node) return;
  tx.update('node', {
    ...node,
    Status: {
      State: update.state,
      Addr: update.address === '' ? node.Status.Addr : update.address,
      ...(update.message === '' ? {} : { Message: update.message }),
    },
    ...(update.description ? { Description: update.description } : {}),
  });
}

/** Marks a task as orphaned: there is no way to know whether it is still running on its lost node. */
export function orphanTask(tx: WriteView, taskId: string): void {
  const task = tx.get('task', taskId);
  if (!task) return;
  const rank = stateRank(task.Status.State);
  if (rank < ASSIGNED || rank > RUNNING) return;
  tx.update('task', { ...task, Status: { ...task.Status, State: 'orphaned' } });
}
