/**
 * Startup check of existing tasks, which a previous leader may have left in an intermediate state (swarmkit
 * `manager/orchestrator/taskinit/init.go`).
 */
import type { ManagerContext } from '../leader.ts';
import {
  parseTimestamp,
  type StoredService,
  type StoredTask,
  type WriteView,
} from '../store/index.ts';
import { slotKey } from './restart-history.ts';
import type { RestartSupervisor } from './restart-supervisor.ts';
import { COMPLETE, stateRank } from './task-state.ts';
import { restartDelayUs, taskTimestampUs } from './tasks.ts';

/** A change to apply to a task at startup. Only the global orchestrator's check produces a `shutdown`. */
export interface InitialFix {
  readonly action: 'remove' | 'start' | 'shutdown';
  readonly taskId: string;
}

export interface InitHandler {
  isRelated(service: StoredService): boolean;
  /** The task's slot key in the restart history: a slot number or a node. */
  slotKeyOf(task: StoredTask): string;
  /** Queues the task for a restart, or returns a change to the task that the caller must apply now. */
  fixTask(view: WriteView, task: StoredTask): InitialFix | undefined;
}

/** Checks all tasks, starting restart delays and rebuilding the restart history along the way. */
export function checkTasks(
  context: ManagerContext,
  view: WriteView,
  handler: InitHandler,
  restarts: RestartSupervisor,
): InitialFix[] {
  const fixes: InitialFix[] = [];
  const bySlot = new Map<string, StoredTask[]>();
  for (const task of view.all('task')) {
    if (!task.ServiceID) continue;
    const service = view.get('service', task.ServiceID);
    if (!service) {
      fixes.push({ action: 'remove', taskId: task.ID });
      continue;
    }
    if (!handler.isRelated(service)) continue;
    const key = `${service.ID}/${handler.slotKeyOf(task)}`;
    const slot = bySlot.get(key);
    if (slot) slot.push(task);
    else bySlot.set(key, [task]);
    const fix = handler.fixTask(view, task);
    if (fix) fixes.push(fix);
    if (task.DesiredState !== 'ready' || stateRank(task.Status.State) > COMPLETE) continue;
    // Resume the delayed start that the previous leader was waiting on.
    const delayUs = restartDelayUs(task);
    const left = Math.min(delayUs, taskTimestampUs(task) + delayUs - context.clock.unixUs());
    if (left > 0) restarts.delayStart(undefined, task.ID, left, true, undefined);
    else fixes.push({ action: 'start', taskId: task.ID });
  }
  for (const slot of bySlot.values()) rebuildHistory(handler, restarts, slot);
  return fixes;
}

/**
 * Rebuilds a slot's restart history. Of the tasks that have the newest spec version, all but the oldest count as
 * restarts.
 */
function rebuildHistory(
  handler: InitHandler,
  restarts: RestartSupervisor,
  slot: readonly StoredTask[],
): void {
  const newest = Math.max(0, ...slot.map((task) => task.SpecVersion?.Index ?? 0));
  const current = slot
    .filter((task) => task.SpecVersion?.Index === newest)
    .map((task) => ({ task, at: parseTimestamp(task.CreatedAt) }))
    .sort((a, b) => a.at - b.at);
  for (const { task } of current.slice(1)) restarts.history.record(handler.slotKeyOf(task), task);
}

/** Slot key for replicated services and jobs: the slot number. */
export function numberedSlot(task: StoredTask): string {
  return slotKey(task.Slot ?? 0, '');
}

/** The slot key of a global service's task, which is based on its node ID instead of a slot number. */
export function nodeSlot(task: StoredTask): string {
  return slotKey(0, task.NodeID ?? '');
}
