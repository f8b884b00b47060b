/** The timers that a node runs, and that decide what happens to a broken or changing object. */
import type { CommandCall } from './in-flight.ts';

/**
 * A deadline. `about` is a container's ID, except for these kinds: `heartbeat` has a swarm node's ID, `suspicion`
 * a node's address, `election` nothing, `restart-delay` a task's ID, and those of updates a service's ID.
 */
export interface NodeDeadline {
  readonly kind:
    | 'suspicion'
    | 'heartbeat'
    | 'election'
    | 'stop-delay'
    | 'stop-grace'
    | 'restart'
    | 'restart-delay'
    | 'update-delay'
    | 'update-monitor';
  readonly about: string;
  readonly startedAt: number;
  readonly endsAt: number;
}

/** The purpose of a timer, as its owner describes it. */
export type TimerPurpose = Pick<NodeDeadline, 'kind' | 'about'>;

/** A running container that hangs, or whose last health check failed. */
export interface AilingContainer {
  readonly id: string;
  readonly isHung?: true;
  /** The failed checks in a row, and the number that makes it unhealthy. Absent without a health check. */
  readonly misses?: { readonly count: number; readonly of: number };
}

/** Earlier simulator builds and the nodes of a large cluster's feed report none. */
export interface TimersScreen {
  /** Includes routine ones, such as that for a healthy node's next heartbeat. A real engine exposes none. */
  readonly deadlines: readonly NodeDeadline[];
  readonly ailing: readonly AilingContainer[];
  readonly calls?: readonly CommandCall[];
}

/** moby's `defaultProbeRetries`. */
export const HEALTH_RETRIES = 3;
