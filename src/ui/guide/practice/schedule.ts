/**
 * The practice schedule of one skill (docs/learn/practice.md). It counts calendar days in the browser's time
 * zone.
 */
import type { PracticeRecord } from '../../lab-state/lab-records.ts';

/** The days until a task comes back, by level. */
const GAPS = [1, 7, 30, 90];
/** The days from a finished lab to the first practice of its skills. */
export const FIRST_GAP = 2;
const DAY_MS = 86_400_000;

export const dayOf = (time: number): number =>
  Math.floor((time - new Date(time).getTimezoneOffset() * 60_000) / DAY_MS);

export const dueDay = ({ at, level }: PracticeRecord): number => dayOf(at) + GAPS[level]!;

export const daysUntilDue = (record: PracticeRecord): number => dueDay(record) - dayOf(Date.now());

export function isPracticeRecord(value: unknown): value is PracticeRecord {
  const { at, level, variation, isUnaided } = (value ?? {}) as PracticeRecord;
  return (
    [at, level, variation].every((number) => Number.isSafeInteger(number) && number >= 0) &&
    Number.isFinite(dayOf(at)) &&
    level < GAPS.length &&
    typeof isUnaided === 'boolean'
  );
}

/** A task's record, unless it is missing or corrupt. */
export const practiceIn = (record: { readonly practice?: unknown } | undefined) =>
  isPracticeRecord(record?.practice) ? record.practice : undefined;

/** Only a task that was due moves up a level, so that repeating it at once doesn't count as remembering it. */
export function afterAttempt(
  before: PracticeRecord | undefined,
  attempt: Omit<PracticeRecord, 'level'>,
): PracticeRecord {
  if (!attempt.isUnaided) return { ...attempt, level: 0 };
  if (!before) return { ...attempt, level: 1 };
  const today = dayOf(attempt.at);
  // The learner may have seen this very solution, and reset the step.
  if (before.variation === attempt.variation && dayOf(before.at) === today) return before;
  const level = Math.min(before.level + (today >= dueDay(before) ? 1 : 0), GAPS.length - 1);
  return { ...attempt, level };
}
