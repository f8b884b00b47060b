/** The assumed start times, and the delays that a service's settings allow. */
import type { ServiceSpec } from '../../api/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import type { TaskFacts } from '../cluster/facts.ts';
import type { PlannedService } from '../stack/plan.ts';
import type { Variant } from './report.ts';

/** Real engines took this long to start a container, on an idle host and on a busy one. */
export const CONTAINER_START_MS = { fast: 400, slow: 1900 } as const;
export const APP_START_US = { fast: SECOND_US, slow: 20 * SECOND_US } as const;

const usOf = (ns: number | undefined, defaultSeconds: number) =>
  ns ? ns / 1000 : defaultSeconds * SECOND_US;

/** A service's health check, with Docker's defaults. */
export function healthOf({ TaskTemplate }: ServiceSpec) {
  const check = TaskTemplate.ContainerSpec?.Healthcheck;
  if (!check?.Test?.length || check.Test[0] === 'NONE') return undefined;
  return {
    intervalUs: usOf(check.Interval, 30),
    timeoutUs: usOf(check.Timeout, 30),
    startPeriodUs: usOf(check.StartPeriod, 0),
    retries: check.Retries || 3,
  };
}

/**
 * The time until an app listens. It's never assumed to be so slow that its own health check would always kill it.
 */
export function startUsOf(service: PlannedService, start: Variant['start']): number {
  if (!service.isPlaceholder) return 0;
  if (service.startUs !== undefined) return service.startUs;
  const health = healthOf(service.spec);
  if (!health) return APP_START_US[start];
  const { startPeriodUs, intervalUs, retries } = health;
  const lastCheckUs = Math.max(startPeriodUs, intervalUs) + (retries - 1) * intervalUs;
  return Math.min(APP_START_US[start], Math.max(0, lastCheckUs - SECOND_US));
}

/** The longest times that Swarm may wait before it takes the next step with a service. */
export function delaysOf(spec: ServiceSpec) {
  const { RestartPolicy, ContainerSpec } = spec.TaskTemplate;
  const health = healthOf(spec);
  const updates = [spec.UpdateConfig, spec.RollbackConfig].map(
    (config) => 2 * usOf(config?.Delay, 0) + usOf(config?.Monitor, 5),
  );
  return {
    restartUs: usOf(RestartPolicy?.Delay, 5),
    stopUs: usOf(ContainerSpec?.StopGracePeriod, 10),
    updateUs: Math.max(...updates),
    healthUs: health
      ? health.startPeriodUs + (health.retries + 1) * (health.intervalUs + health.timeoutUs)
      : 0,
  };
}

/** The virtual time at which a running task was reported to run. */
export const runningAt = ({ record }: TaskFacts, epochUs: number): number =>
  Date.parse(record.Status.Timestamp) * 1000 - epochUs;
