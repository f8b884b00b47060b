/** Request counts and times: totals, and a bounded history with one entry per second. */
import { SECOND_US, deepFreeze, english } from '../../../lib/base/index.ts';
import { MAX_LATEST_REQUESTS, addToStreak, answerTimeOf } from '../../../api/index.ts';
import type { RequestEnding, RequestFailure, RequestPath } from '../../../api/index.ts';
import type { FailureStreak, RequestReport, RequestSecond } from '../../../api/index.ts';
import type { ClientSettings } from './retries.ts';

const MAX_SECONDS = 300;
const MAX_PATHS = 24;
/** The maximum number of images that get their own response count. Any further images share one count. */
const MAX_IMAGES = 50;
const OTHER_IMAGES = english`other images`;

/**
 * The outcome of a finished request: the image name of the container that responded, or the reason for the
 * failure.
 */
type Outcome = string | RequestFailure;

type Sending = ClientSettings & Pick<RequestReport, 'port' | 'rate'>;

/** Three significant digits, so that the times of any number of requests take little memory. */
function rounded(us: number): number {
  let unit = 10;
  while (us >= 1000 * unit) unit *= 10;
  return Math.round(us / unit) * unit;
}

/** Counts by image, by failure reason and by time to answer. */
class Counts {
  readonly second: number;
  readonly answered = new Map<string, number>();
  private readonly failed = new Map<string, number>();
  private readonly times = new Map<number, number>();
  private attempts = 0;
  private retried = 0;
  private timeoutUs = 0;
  private firstFailure: RequestFailure | undefined;
  private shown: RequestSecond | undefined;

  constructor(second = 0) {
    this.second = second;
  }

  addAttempt(timeoutUs: number, isRetry: boolean): void {
    this.shown = undefined;
    this.attempts++;
    if (isRetry) this.retried++;
    this.timeoutUs = Math.max(this.timeoutUs, timeoutUs);
  }

  add(outcome: Outcome, timeUs: number): void {
    this.shown = undefined;
    if (typeof outcome === 'string') {
      increment(this.answered, outcome);
      increment(this.times, timeUs);
    } else {
      increment(this.failed, outcome.reason);
      this.firstFailure ??= outcome;
    }
  }

  /** Returns the same object until a count changes. */
  report(): RequestSecond {
    if (this.shown) return this.shown;
    const time = answerTimeOf([...this.times.keys()], (us) => this.times.get(us)!);
    return (this.shown = deepFreeze({
      ...(this.firstFailure && { firstFailure: this.firstFailure }),
      second: this.second,
      answered: Object.fromEntries(this.answered),
      failed: Object.fromEntries(this.failed),
      ...(time && { time }),
      attempts: this.attempts,
      ...(this.retried > 0 && { retried: this.retried }),
      timeoutUs: this.timeoutUs,
    }));
  }
}

function increment<Key>(counts: Map<Key, number>, key: Key): void {
  counts.set(key, (counts.get(key) ?? 0) + 1);
}

export class Tally {
  private readonly totals = new Counts();
  private readonly seconds: Counts[] = [];
  private last: { sending: Sending; totals: RequestSecond; report: RequestReport } | undefined;
  /** The paths of the most recent attempts, which the page draws. */
  private readonly recent: RequestPath[] = [];
  private readonly latest: RequestEnding[] = [];
  private readonly streaks = new Map<string, FailureStreak<RequestFailure>>();

  addPath(path: RequestPath): void {
    if (this.recent.push(Object.freeze(path)) > MAX_PATHS) this.recent.shift();
  }

  /** Counts an attempt that has ended. */
  addAttempt(sentAt: number, timeoutUs: number, isRetry: boolean): void {
    this.totals.addAttempt(timeoutUs, isRetry);
    this.secondOf(sentAt).addAttempt(timeoutUs, isRetry);
  }

  /** Counts a request whose last attempt has ended. `sentAt` is the time of its first one. */
  add(sentAt: number, endedAt: number, given: Outcome, attempts: number): void {
    const outcome = typeof given === 'string' ? this.imageKey(given) : given;
    const us = rounded(endedAt - sentAt);
    this.totals.add(outcome, us);
    this.secondOf(sentAt).add(outcome, us);
    // Two literals, because a spread makes every request noticeably slower.
    const ending = typeof given === 'string' ? { timeUs: us, attempts } : { attempts };
    if (this.latest.push(Object.freeze(ending)) > MAX_LATEST_REQUESTS) this.latest.shift();
    if (typeof given !== 'string') addToStreak(this.streaks, given);
  }

  /**
   * Returns the traffic statistics, or undefined if there are none. The same object is returned until the
   * statistics or `sending` change.
   */
  report(sending: Sending, maxRate: number): RequestReport | undefined {
    const { port, rate, timeoutUs, retries, backoffUs } = sending;
    if (rate === 0 && this.seconds.length === 0) return undefined;
    const totals = this.totals.report();
    if (this.last?.sending === sending && this.last.totals === totals) return this.last.report;
    const { answered, failed, time, attempts = 0 } = totals;
    const report = Object.freeze({
      port,
      rate,
      maxRate,
      timeoutUs,
      retries,
      backoffUs,
      answered,
      failed,
      ...(time && { time }),
      attempts,
      seconds: Object.freeze(this.seconds.map((counts) => counts.report())),
      recent: Object.freeze([...this.recent]),
      latest: Object.freeze([...this.latest]),
      streaks: Object.freeze([...this.streaks.values()]),
    });
    this.last = { sending, totals, report };
    return report;
  }

  private secondOf(sentAt: number): Counts {
    const second = Math.floor(sentAt / SECOND_US);
    const { seconds } = this;
    // Search backward, since a slow request can finish after requests that were sent later.
    const index = seconds.findLastIndex((entry) => entry.second <= second);
    if (seconds[index]?.second === second) return seconds[index];
    const counts = new Counts(second);
    seconds.splice(index + 1, 0, counts);
    if (seconds.length > MAX_SECONDS) seconds.shift();
    return counts;
  }

  private imageKey(image: string): string {
    const known = this.totals.answered;
    return known.size < MAX_IMAGES || known.has(image) ? image : OTHER_IMAGES;
  }
}
