/** The clients' time to answer, second by second. */
import { sumOfCounts, type RequestReport, type RequestSecond } from '../../api/index.ts';
import { SECOND_US, oncePer } from '../../lib/base/index.ts';

export interface AnswerSecond {
  readonly second: number;
  /**
   * The 95th percentile of the requests that were sent in it, where a timeout counts as `timeoutUs`. Undefined if
   * they all failed in another way.
   */
  readonly us: number | undefined;
  readonly requests: number;
  readonly retries: number;
}

export interface AnswerTimes {
  /** The time after which clients give up an attempt. */
  readonly timeoutUs: number;
  readonly seconds: readonly AnswerSecond[];
}

const sizeOf = ({ answered, failed }: RequestSecond) => sumOfCounts(answered) + sumOfCounts(failed);

/** Requests that are being retried have neither an answer nor a failure yet. */
const hasTimeouts = (second: RequestSecond) =>
  20 * (second.failed.timeout ?? 0) > sizeOf(second) || (sizeOf(second) === 0 && !!second.attempts);

/** Undefined for earlier simulator builds, which don't time requests. */
export const answerTimesOf = oncePer(
  ({ seconds, timeoutUs, rate }: RequestReport): AnswerTimes | undefined => {
    if (timeoutUs === undefined) return undefined;
    // Of the latest requests, only the fast ones have finished. They would look like a recovery.
    const recent = (seconds.at(-1)?.second ?? 0) - timeoutUs / SECOND_US;
    const open = seconds.findIndex(({ second, attempts = 0 }, i) => {
      const { attempts: before = 0, retried = 0 } = seconds[i - 1] ?? {};
      return second >= recent && attempts < Math.min(rate + retried, before);
    });
    return {
      timeoutUs,
      seconds: seconds.slice(0, open < 0 ? undefined : open).map((each) => ({
        second: each.second,
        us: hasTimeouts(each) ? (each.timeoutUs ?? timeoutUs) : each.time?.p95Us,
        requests: (each.attempts ?? 0) - (each.retried ?? 0),
        retries: each.retried ?? 0,
      })),
    };
  },
);
