/**
 * The test for an idle cluster, whose engines are rarely polled. Any change in such a cluster starts with a user's
 * input, or with an event or log line on one of its nodes, and polling then resumes on all of them.
 */
import type { Cluster } from './screen.ts';

/** The polling interval of an idle cluster, as a safety net. */
export const IDLE_POLL_MS = 15_000;
/** Longer than gossip's full sync, which can deliver a change silently after 30 seconds. */
export const IDLE_AFTER_MS = 40_000;

export interface Observed {
  /** The time of the engine's last event, or of its last change in Raft or gossip. */
  readonly newsAt: number;
  readonly cluster: Pick<Cluster, 'tasks' | 'services'> | undefined;
}

export function isIdle(engines: readonly Observed[], usedAt: number, now: number): boolean {
  return engines.every(
    ({ newsAt, cluster }) =>
      now - Math.max(newsAt, usedAt) >= IDLE_AFTER_MS && (!cluster || isSettled(cluster)),
  );
}

/** Pulls, restart delays and update delays end without an event. */
function isSettled({ tasks, services }: NonNullable<Observed['cluster']>): boolean {
  const isUpdating = services.some(({ UpdateStatus }) =>
    ['updating', 'rollback_started'].includes(UpdateStatus?.State ?? ''),
  );
  return (
    !isUpdating &&
    tasks.every(({ DesiredState, Status: { State } }) =>
      DesiredState === 'shutdown'
        ? State !== 'running'
        : State === DesiredState && State !== 'ready',
    )
  );
}
