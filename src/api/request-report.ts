/** The results of `chaos traffic`, as the page, lab checks and `startSwarm` read them. */
import type { AppCall } from './apps.ts';
import type { FailureReason, FailureStreak, RequestSpot } from './request-spots.ts';
import type { TrafficTarget } from './traffic-targets.ts';

/** The time from a request's first attempt to its answer. Failed requests have none. */
export interface AnswerTime {
  readonly medianUs: number;
  readonly p95Us: number;
}

/** A request counts once, whatever its number of attempts. Earlier simulator builds lack the optional fields. */
export interface RequestCounts {
  /** Answered requests, by the image of the container that answered. */
  readonly answered: Readonly<Record<string, number>>;
  readonly failed: Readonly<Partial<Record<FailureReason, number>>>;
  /** Absent if no request was answered. */
  readonly time?: AnswerTime;
  /** The attempts that have ended, including retries. Each counts in the second in which it was sent. */
  readonly attempts?: number;
  /** Those of `attempts` that were retries; absent if none were. */
  readonly retried?: number;
  /** How long the clients wait for an attempt. */
  readonly timeoutUs?: number;
}

export const MAX_LATEST_REQUESTS = 200;

export interface RequestEnding {
  /** The time to answer; absent if the request failed. */
  readonly timeUs?: number;
  readonly attempts: number;
}

export interface RequestFailure {
  /** When the client saw the failure, in virtual microseconds. */
  readonly at: number;
  readonly reason: FailureReason;
  /** The task, container or node where the request failed. */
  readonly where: string;
  /** The same, for the picture. Earlier simulator builds lack it. */
  readonly spot?: RequestSpot;
  /** The ID of its call. Real engines and earlier simulator builds lack it. */
  readonly id?: string;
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
  readonly maxRate?: number;
  readonly retries?: number;
  readonly backoffUs?: number;
  /** The requests that finished most recently, oldest first. */
  readonly latest?: readonly RequestEnding[];
  /** Per-second request counts for the most recent seconds that had any requests, oldest first. */
  readonly seconds: readonly RequestSecond[];
  /** The paths of the most recent requests, oldest first. Absent if the cluster doesn't trace them. */
  readonly recent?: readonly RequestPath[];
  /** The latest streak of each spot and reason, oldest first. */
  readonly streaks?: readonly FailureStreak<RequestFailure>[];
  /**
   * The results for each target of `chaos traffic add`. The other fields then have their sums, and the first port.
   */
  readonly targets?: readonly TargetReport[];
}

export interface TargetReport extends Omit<RequestReport, 'targets'> {
  readonly target: TrafficTarget;
}

/** Nearest-rank percentiles. `countOf` says how many requests took each time. */
export function answerTimeOf(
  timesUs: readonly number[],
  countOf: (us: number) => number = () => 1,
): AnswerTime | undefined {
  if (timesUs.length === 0) return undefined;
  const sorted = timesUs.toSorted((a, b) => a - b);
  const total = sorted.reduce((sum, us) => sum + countOf(us), 0);
  const at = (percent: number) => {
    let seen = 0;
    return sorted.find((us) => 100 * (seen += countOf(us)) >= percent * total)!;
  };
  return { medianUs: at(50), p95Us: at(95) };
}

export function sumOfCounts(counts: Readonly<Record<string, number>> = {}): number {
  return Object.values(counts).reduce((sum, count) => sum + count, 0);
}
