/** The results of `chaos traffic`, as the page, lab checks and `startSwarm` read them. */
import type { AppCall } from './apps';
import type { TrafficTarget } from './traffic-targets';

/**
 * The reason that a request failed. `reset` includes a connection that closed before the response was
 * complete. `invalid` means that the response was not HTTP, or that its status, though below 500, was not one
 * that the target expects.
 */
export type FailureReason = 'refused' | 'timeout' | 'reset' | '5xx' | 'invalid';

export interface RequestCounts {
  /** Answered requests, by the image of the container that answered. */
  readonly answered: Readonly<Record<string, number>>;
  readonly failed: Readonly<Partial<Record<FailureReason, number>>>;
}

export interface RequestFailure {
  /** When the client saw the failure, in virtual microseconds. */
  readonly at: number;
  readonly reason: FailureReason;
  /** The task, container or node where the request failed. */
  readonly where: string;
  /** A sentence that explains the failure. */
  readonly why: string;
  /** The name of the target. This and the following fields are set only for `chaos traffic add`. */
  readonly target?: string;
  readonly status?: number | undefined;
  /** The server at the end of a chain of placeholders' calls, if its failure caused status 503. */
  readonly dependency?: AppCall | undefined;
}

/** The finished requests among those that were sent in one second of virtual time. */
export interface RequestSecond extends RequestCounts {
  /** Seconds since the run began. */
  readonly second: number;
  readonly firstFailure?: RequestFailure;
}

/** The path of one finished request, as far as it got. */
export interface RequestPath {
  /** When the request finished, in virtual microseconds. */
  readonly at: number;
  /** The node that the client sent the request to. */
  readonly entry: string;
  /** The node that the request was forwarded to; the entry node if it wasn't forwarded. */
  readonly node: string;
  /** The name of the task or container that the request reached. */
  readonly container: string | undefined;
  readonly failure: FailureReason | undefined;
}

/** A report on the requests of `chaos traffic`. Counts are totals since the traffic started or was reset. */
export interface RequestReport extends RequestCounts {
  readonly port: number;
  /** Requests per second; 0 after the traffic has stopped. */
  readonly rate: number;
  /** Per-second request counts for the most recent seconds that had any requests, oldest first. */
  readonly seconds: readonly RequestSecond[];
  /** The paths of the most recent requests, oldest first. Absent if the cluster doesn't trace them. */
  readonly recent?: readonly RequestPath[];
  /**
   * The results for each target of `chaos traffic add`. The other fields then have their sums, and the first port.
   */
  readonly targets?: readonly TargetReport[];
}

export interface TargetReport extends Omit<RequestReport, 'targets'> {
  readonly target: TrafficTarget;
}

export function sumOfCounts(counts: Readonly<Record<string, number>> = {}): number {
  return Object.values(counts).reduce((sum, count) => sum + count, 0);
}
