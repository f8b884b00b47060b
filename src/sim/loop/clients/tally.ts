/** Request counts: totals, and a bounded history with one entry per second. */
import { SECOND_US, deepFreeze } from '../../../lib/base';
import type {
  RequestCounts,
  RequestFailure,
  RequestPath,
  RequestReport,
  RequestSecond,
} from '../../../api';

const MAX_SECONDS = 300;
const MAX_PATHS = 24;
/** The maximum number of images that get their own response count. Any further images share one count. */
const MAX_IMAGES = 50;
const OTHER_IMAGES = 'other images';

/**
 * The outcome of a finished request: the image name of the container that responded, or the reason for the
 * failure.
 */
type Outcome = string | RequestFailure;

export class Tally {
  private totals: RequestCounts = deepFreeze({ answered: {}, failed: {} });
  /** Request counts for each second. The entries are immutable, so snapshots can share them. */
  private readonly seconds: RequestSecond[] = [];
  private lastReport: RequestReport | undefined;
  /** The paths of the most recent requests, which the page draws. */
  private readonly recent: RequestPath[] = [];

  addPath(path: RequestPath): void {
    if (this.recent.push(Object.freeze(path)) > MAX_PATHS) this.recent.shift();
  }

  add(sentAt: number, given: Outcome): void {
    const outcome = typeof given === 'string' ? this.imageKey(given) : given;
    this.totals = deepFreeze(counted(this.totals, outcome));
    const second = Math.floor(sentAt / SECOND_US);
    const { seconds } = this;
    // Search backward for the second in which the request was sent, since a slow request can finish after
    // requests that were sent later.
    let index = seconds.findLastIndex((entry) => entry.second <= second);
    if (seconds[index]?.second !== second)
      seconds.splice(++index, 0, { second, answered: {}, failed: {} });
    const first = typeof outcome === 'string' ? {} : { firstFailure: outcome };
    const before = seconds[index]!;
    seconds[index] = deepFreeze({ ...first, ...before, ...counted(before, outcome) });
    if (seconds.length > MAX_SECONDS) seconds.shift();
  }

  /**
   * Returns the traffic statistics, or undefined if there are none. The same object is returned until the
   * statistics change.
   */
  report({ port, rate }: Pick<RequestReport, 'port' | 'rate'>): RequestReport | undefined {
    if (rate === 0 && this.seconds.length === 0) return undefined;
    const { answered, failed } = this.totals;
    const last = this.lastReport;
    if (last?.rate === rate && last.answered === answered && last.failed === failed) return last;
    const seconds = Object.freeze([...this.seconds]);
    const recent = Object.freeze([...this.recent]);
    return (this.lastReport = Object.freeze({ port, rate, answered, failed, seconds, recent }));
  }

  private imageKey(image: string): string {
    const known = Object.keys(this.totals.answered);
    return known.length < MAX_IMAGES || known.includes(image) ? image : OTHER_IMAGES;
  }
}

function counted({ answered, failed }: RequestCounts, outcome: Outcome): RequestCounts {
  return typeof outcome === 'string'
    ? { answered: plusOne(answered, outcome), failed }
    : { answered, failed: plusOne(failed, outcome.reason) };
}

function plusOne(counts: Readonly<Record<string, number>>, key: string): Record<string, number> {
  return { ...counts, [key]: (Object.hasOwn(counts, key) ? counts[key]! : 0) + 1 };
}
