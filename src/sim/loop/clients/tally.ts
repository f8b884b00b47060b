/** Request counts: totals, and a bounded history with one entry per second of virtual time. */
import { SECOND_US, deepFreeze } from '../../../lib/base';
import type { RequestCounts, RequestFailure, RequestSecond } from '../../../api';

const MAX_SECONDS = 300;
/** Images beyond this many are counted together. */
const MAX_IMAGES = 50;
const OTHER_IMAGES = 'other images';

/** A finished request: the image that answered, or the failure. */
type Outcome = string | RequestFailure;

export class Tally {
  totals: RequestCounts = deepFreeze({ answered: {}, failed: {} });
  /** Entries are frozen, so snapshots share them. */
  readonly seconds: RequestSecond[] = [];

  add(sentAt: number, given: Outcome): void {
    const outcome = typeof given === 'string' ? this.imageKey(given) : given;
    this.totals = deepFreeze(counted(this.totals, outcome));
    const second = Math.floor(sentAt / SECOND_US);
    const { seconds } = this;
    // A slow request finishes after requests of later seconds.
    let index = seconds.findLastIndex((entry) => entry.second <= second);
    if (seconds[index]?.second !== second)
      seconds.splice(++index, 0, { second, answered: {}, failed: {} });
    const first = typeof outcome === 'string' ? {} : { firstFailure: outcome };
    const before = seconds[index]!;
    seconds[index] = deepFreeze({ ...first, ...before, ...counted(before, outcome) });
    if (seconds.length > MAX_SECONDS) seconds.shift();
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
