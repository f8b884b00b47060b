/**
 * Restart counts for each slot's tasks, for `--restart-max-attempts` and its window (swarmkit
 * `manager/orchestrator/restart/restart.go`). Counts apply to one version of the service's spec. They live
 * only in the leader's memory, and the next leader rebuilds them from the remaining tasks.
 */
import { parseTimestamp, type StoredService, type StoredTask } from '../store/index.ts';
import { isJob, NANOSECONDS_PER_US, restartCondition, taskTimestampUs } from './tasks.ts';

interface SlotHistory {
  specVersion: number;
  totalRestarts: number;
  /** The creation time of each replacement task. Only tracked if `--restart-window` is set. */
  restarts: number[];
}

/**
 * The key under which a task's restarts are tracked: its slot number for replicated services, or its node for
 * global ones.
 */
export function slotKey(slot: number, nodeId: string): string {
  return `${slot}/${nodeId}`;
}

export class RestartHistory {
  private readonly byService = new Map<string, Map<string, SlotHistory>>();

  /** Records a replacement task. */
  record(key: string, replacement: StoredTask): void {
    const policy = replacement.Spec.RestartPolicy;
    if (!policy?.MaxAttempts) return;
    const history = this.historyOf(replacement.ServiceID ?? '', key);
    const version = replacement.SpecVersion?.Index;
    if (version !== undefined && version !== history.specVersion) {
      history.specVersion = version;
      history.totalRestarts = 0;
      history.restarts = [];
    }
    history.totalRestarts++;
    if (policy.Window) history.restarts.push(parseTimestamp(replacement.CreatedAt));
  }

  /** Whether the restart policy calls for restarting a task that has ended. */
  shouldRestart(task: StoredTask, service: StoredService): boolean {
    const condition = restartCondition(task);
    if (condition === 'none') return false;
    // A completed job task is never restarted, regardless of its policy.
    if ((condition === 'on-failure' || isJob(service)) && task.Status.State === 'complete')
      return false;
    const policy = task.Spec.RestartPolicy;
    if (!policy?.MaxAttempts) return true;
    const key = slotKey(task.Slot ?? 0, service.Spec.Mode.Global ? (task.NodeID ?? '') : '');
    const history = this.byService.get(task.ServiceID ?? '')?.get(key);
    if (!history) return true;
    if (task.SpecVersion && task.SpecVersion.Index !== history.specVersion) return true;
    if (!policy.Window) return history.totalRestarts < policy.MaxAttempts;
    const at = taskTimestampUs(task);
    const lookback = at - policy.Window / NANOSECONDS_PER_US;
    while (history.restarts.length > 0 && history.restarts[0]! <= lookback)
      history.restarts.shift();
    const counted = history.restarts.filter((restart) => restart < at).length;
    return counted < policy.MaxAttempts;
  }

  forget(serviceId: string): void {
    this.byService.delete(serviceId);
  }

  private historyOf(serviceId: string, key: string): SlotHistory {
    let slots = this.byService.get(serviceId);
    if (!slots) this.byService.set(serviceId, (slots = new Map()));
    let history = slots.get(key);
    if (!history) slots.set(key, (history = { specVersion: 0, totalRestarts: 0, restarts: [] }));
    return history;
  }
}
