/**
 * Task cleanup for a removed service: sets the desired state to Remove, the agents shut the tasks down, and
 * the task reaper deletes them (swarmkit `manager/orchestrator/service.go`, SetServiceTasksRemove).
 */
import type { TaskState } from '../../../api/index.ts';
import type { ManagerContext } from '../leader.ts';
import type { Batch, StoredService, WriteView } from '../store/index.ts';
import { stateRank } from './task-state.ts';

/** Sets the desired state. It never moves back to an earlier state. */
export function setDesired(tx: WriteView, taskId: string, desired: TaskState): void {
  const task = tx.get('task', taskId);
  if (!task || stateRank(task.DesiredState) >= stateRank(desired)) return;
  tx.update('task', { ...task, DesiredState: desired });
}

class RemoveTasks implements Batch {
  private readonly service: StoredService;
  readonly summary: string;
  private taskIds: string[] | undefined;

  constructor(service: StoredService) {
    this.service = service;
    this.summary = `tasks of removed service ${service.Spec.Name ?? ''} removed`;
  }

  step(tx: WriteView): boolean {
    this.taskIds ??= tx.tasksOfService(this.service.ID).map((task) => task.ID);
    const id = this.taskIds.shift();
    if (id !== undefined) setDesired(tx, id, 'remove');
    return this.taskIds.length > 0;
  }
  finished(): void {}
}

export function removeServiceTasks(context: ManagerContext, service: StoredService): void {
  context.store.batch(new RemoveTasks(service));
}
