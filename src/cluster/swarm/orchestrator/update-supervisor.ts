/**
 * Supervisor of updates in progress, at most one per service (swarmkit
 * `manager/orchestrator/update/updater.go`, Supervisor).
 */
import type { ManagerContext } from '../leader.ts';
import type { StoredService, StoredTask } from '../store/index.ts';
import { deepEqual } from './equality.ts';
import type { RestartSupervisor } from './restart-supervisor.ts';
import { Updater, type Slot, type UpdaterOwner } from './updater.ts';

export class UpdateSupervisor implements UpdaterOwner {
  private readonly context: ManagerContext;
  private readonly restarts: RestartSupervisor;
  private readonly updates = new Map<string, Updater>();

  constructor(context: ManagerContext, restarts: RestartSupervisor) {
    this.context = context;
    this.restarts = restarts;
  }

  /**
   * Starts updating the tasks in the given slots to the service's spec, unless an update to the same spec is
   * already in progress.
   */
  update(service: StoredService, slots: readonly Slot[]): void {
    const current = this.updates.get(service.ID);
    if (current) {
      if (deepEqual(current.service.Spec, service.Spec)) return;
      current.cancel();
    }
    const updater = new Updater(this.context, this.restarts, service, this);
    this.updates.set(service.ID, updater);
    updater.run(slots);
  }

  onTaskUpdate(task: StoredTask): void {
    this.updates.get(task.ServiceID ?? '')?.onTaskUpdate(task);
  }

  cancelAll(): void {
    for (const updater of Array.from(this.updates.values())) updater.cancel();
  }

  updateEnded(updater: Updater): void {
    if (this.updates.get(updater.service.ID) === updater) this.updates.delete(updater.service.ID);
  }
}
