/** The legend of the request strip. */
import { sumOfCounts, type RequestReport, type RequestSecond } from '../../../api/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';

const MAX_IMAGES = 2;

/** The images that answered most recently, oldest first. */
export function legendOf(images: readonly string[], seconds: readonly RequestSecond[]): string[] {
  const newestFirst = new Set(
    seconds.toReversed().flatMap(({ answered }) => Object.keys(answered)),
  );
  const shown = [...newestFirst].slice(0, MAX_IMAGES);
  return images.filter((image) => shown.includes(image));
}

/** Failures with fewer quiet seconds than this between them are one outage. */
const OUTAGE_GAP = 10;

export const startsOutage = (seconds: readonly RequestSecond[], index: number): boolean =>
  !seconds.slice(Math.max(0, index - OUTAGE_GAP), index).some(({ firstFailure }) => firstFailure);

export interface Counted {
  readonly failed: number;
  readonly total: number;
  /** `recent`: the step is older than the seconds that the report keeps. */
  readonly span: 'run' | 'step' | 'recent';
}

function sum(counts: readonly Pick<RequestSecond, 'answered' | 'failed'>[]) {
  const failed = counts.reduce((all, each) => all + sumOfCounts(each.failed), 0);
  return { failed, total: counts.reduce((all, each) => all + sumOfCounts(each.answered), failed) };
}

/** The requests since a step started at `from`. With 0, all of them. */
export function countedSince(
  report: Pick<RequestReport, 'answered' | 'failed' | 'seconds'>,
  from: number,
): Counted {
  const all = sum([report]);
  if (from === 0) return { ...all, span: 'run' };
  const seconds = report.seconds.filter(({ second }) => second * SECOND_US >= from);
  const counted = sum(seconds);
  const isWhole = seconds.length < report.seconds.length || counted.total === all.total;
  return { ...counted, span: isWhole ? 'step' : 'recent' };
}
