/** Request counts: totals, and a bounded history with one entry per second. */
import { SECOND_US, deepFreeze, english } from '../../../lib/base';
import type { RequestFailure, RequestPath, RequestReport, RequestSecond } from '../../../api';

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

/** Counts by image and by failure reason. */
class Counts {
  readonly answered = new Map<string, number>();
  private readonly failed = new Map<string, number>();
  private firstFailure: RequestFailure | undefined;
  private shown: RequestSecond | undefined;

  constructor(readonly second = 0) {}

  add(outcome: Outcome): void {
    this.shown = undefined;
    if (typeof outcome === 'string') return increment(this.answered, outcome);
    increment(this.failed, outcome.reason);
    this.firstFailure ??= outcome;
  }

  /** Returns the same object until a count changes. */
  report(): RequestSecond {
    return (this.shown ??= deepFreeze({
      ...(this.firstFailure && { firstFailure: this.firstFailure }),
      second: this.second,
      answered: Object.fromEntries(this.answered),
      failed: Object.fromEntries(this.failed),
    }));
  }
}

function increment(counts: Map<string, number>, key: string): void {
  counts.set(key, (counts.get(key) ?? 0) + 1);
}

export class Tally {
  private readonly totals = new Counts();
  private readonly seconds: Counts[] = [];
  private lastReport: RequestReport | undefined;
  /** The paths of the most recent requests, which the page draws. */
  private readonly recent: RequestPath[] = [];

  addPath(path: RequestPath): void {
    if (this.recent.push(Object.freeze(path)) > MAX_PATHS) this.recent.shift();
  }

  add(sentAt: number, given: Outcome): void {
    const outcome = typeof given === 'string' ? this.imageKey(given) : given;
    this.totals.add(outcome);
    const second = Math.floor(sentAt / SECOND_US);
    const { seconds } = this;
    // Search backward for the second in which the request was sent, since a slow request can finish after
    // requests that were sent later.
    let index = seconds.findLastIndex((entry) => entry.second <= second);
    if (seconds[index]?.second !== second) seconds.splice(++index, 0, new Counts(second));
    seconds[index]!.add(outcome);
    if (seconds.length > MAX_SECONDS) seconds.shift();
  }

  /**
   * Returns the traffic statistics, or undefined if there are none. The same object is returned until the
   * statistics change.
   */
  report({ port, rate }: Pick<RequestReport, 'port' | 'rate'>): RequestReport | undefined {
    if (rate === 0 && this.seconds.length === 0) return undefined;
    const { answered, failed } = this.totals.report();
    const last = this.lastReport;
    if (last?.rate === rate && last.answered === answered && last.failed === failed) return last;
    const seconds = Object.freeze(this.seconds.map((counts) => counts.report()));
    const recent = Object.freeze([...this.recent]);
    return (this.lastReport = Object.freeze({ port, rate, answered, failed, seconds, recent }));
  }

  private imageKey(image: string): string {
    const known = this.totals.answered;
    return known.size < MAX_IMAGES || known.has(image) ? image : OTHER_IMAGES;
  }
}
