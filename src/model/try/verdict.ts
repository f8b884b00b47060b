/** Verdicts, and the verdict on a series of requests. */
import { SECOND_US } from '../../lib/base/index.ts';

/** Worst first. */
export const VERDICTS = [
  'data-left-behind',
  'never-comes-back',
  'down-until-someone-acts',
  'outage',
  'some-errors',
  'unaffected',
] as const;
export type Verdict = (typeof VERDICTS)[number];

/** 0 for `unaffected`, and higher for worse verdicts. */
export const severityOf = (verdict: Verdict): number =>
  VERDICTS.length - 1 - VERDICTS.indexOf(verdict);

export const isWorse = (a: Verdict, b: Verdict): boolean => severityOf(a) > severityOf(b);

export const worstOf = (verdicts: readonly Verdict[]): Verdict =>
  VERDICTS.find((verdict) => verdicts.includes(verdict)) ?? 'unaffected';

export interface RequestResult {
  /** In microseconds. */
  readonly sentAt: number;
  readonly isOk: boolean;
}

export interface SeriesVerdict {
  readonly verdict: Verdict;
  /** The longest time in which no request succeeded. */
  readonly outageUs: number;
  /** The time from the first failed request until requests succeeded for good. */
  readonly errorsUs: number;
}

/** The shortest time without a successful request that counts as an outage. */
const OUTAGE_US = 2 * SECOND_US;
/** The same while a working replica is left. With few requests, several in a row can miss it by chance. */
const COVERED_OUTAGE_US = 10 * SECOND_US;
/** A series has recovered if it ends with this much time without a failure. */
export const RECOVERED_US = 5 * SECOND_US;

/**
 * Judges the requests to one target, from a failure until the cluster has settled. `coveredUntil` is the time up
 * to which every service is known to have had a working replica.
 */
export function judgeRequests(
  results: readonly RequestResult[],
  coveredUntil = -Infinity,
): SeriesVerdict {
  const series = results.toSorted((a, b) => a.sentAt - b.sentAt);
  const gaps: { from: number; to: number }[] = [];
  for (const [i, { sentAt, isOk }] of series.entries()) {
    if (isOk) continue;
    const to = series[i + 1]?.sentAt ?? sentAt;
    if (series[i - 1]?.isOk === false) gaps.at(-1)!.to = to;
    else gaps.push({ from: sentAt, to });
  }
  const last = gaps.at(-1);
  if (!last) return { verdict: 'unaffected', outageUs: 0, errorsUs: 0 };
  const times = {
    outageUs: Math.max(...gaps.map(({ from, to }) => to - from)),
    errorsUs: last.to - gaps[0]!.from,
  };
  if (series.at(-1)!.sentAt - last.to < RECOVERED_US)
    return { verdict: 'down-until-someone-acts', ...times };
  const isOutage = gaps.some(
    ({ from, to }) => to - from >= (to <= coveredUntil ? COVERED_OUTAGE_US : OUTAGE_US),
  );
  return { verdict: isOutage ? 'outage' : 'some-errors', ...times };
}

/**
 * Whether the failures at the end of a series are so few that they may have missed the working replicas by chance.
 */
export function endsInBadLuck(
  results: readonly RequestResult[],
  failedAt: number,
  coveredUntil: number,
): boolean {
  const success = results.findLast(({ isOk, sentAt }) => isOk && sentAt > failedAt);
  if (!success) return false;
  const end = results.at(-1)!.sentAt;
  return end <= coveredUntil && end - success.sentAt < COVERED_OUTAGE_US;
}
