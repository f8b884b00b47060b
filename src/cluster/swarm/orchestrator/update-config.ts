/** Rolling update and rollback settings, with swarmkit's defaults (`api/defaults/service.go`). */
import { SECOND_US } from '../../../lib/base/index.ts';
import type { StoredService } from '../store/index.ts';
import { NANOSECONDS_PER_US } from './tasks.ts';

const DEFAULT_MONITOR_US = 5 * SECOND_US;

export interface UpdatePlan {
  /** The number of tasks to update at a time; 0 means all at once. */
  readonly parallelism: number;
  readonly delayUs: number;
  readonly monitorUs: number;
  readonly failureAction: 'pause' | 'continue' | 'rollback';
  readonly maxFailureRatio: number;
  readonly startFirst: boolean;
}

export function isRollback(service: StoredService): boolean {
  return service.UpdateStatus?.State === 'rollback_started';
}

/** The update plan, or the rollback plan if a rollback is in progress. */
export function updatePlan(service: StoredService): UpdatePlan {
  const config = isRollback(service) ? service.Spec.RollbackConfig : service.Spec.UpdateConfig;
  return {
    parallelism: config?.Parallelism ?? 1,
    delayUs: (config?.Delay ?? 0) / NANOSECONDS_PER_US,
    monitorUs:
      config?.Monitor === undefined ? DEFAULT_MONITOR_US : config.Monitor / NANOSECONDS_PER_US,
    failureAction: config?.FailureAction ?? 'pause',
    maxFailureRatio: config?.MaxFailureRatio ?? 0,
    startFirst: config?.Order === 'start-first',
  };
}
