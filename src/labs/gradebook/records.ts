/**
 * The records that a gradebook consists of. Each is saved by itself, so saving a grade takes the same time in a
 * gradebook of any size, and an interruption loses only the replays that were running. Each value that a teacher
 * sets is a record too, so a change in one tab or backup can't undo a change to another value.
 */
import * as z from 'zod/mini';
import {
  ASSIGNMENT,
  CELL,
  CLASS_ANSWER,
  MAX_STEPS,
  STATE_WORDS,
  UPLOADER,
  type Assignment,
  type Cell,
  type ClassAnswer,
} from '../class/index.ts';

export const MAX_POINTS = 1000;
const POINTS = z.number().check(z.gte(0), z.lte(MAX_POINTS));
const TEXTS = z.readonly(z.array(z.string()));
const perStep = <T extends z.ZodMiniType>(item: T) =>
  z.readonly(z.array(item).check(z.maxLength(MAX_STEPS)));

/** A large gradebook has 100,000 cells, so those with only numbers skip the schema, which is far slower. */
function isCell(cell: Cell | null): boolean {
  if (
    !cell ||
    (cell.error ?? cell.cause ?? cell.failing ?? cell.quiz ?? cell.written) !== undefined
  )
    return CELL.safeParse(cell).success;
  const { state, seconds, hints, misses, at = 0 } = cell;
  return (
    typeof state === 'string' &&
    Object.hasOwn(STATE_WORDS, state) &&
    [seconds, hints, misses, at].every(Number.isInteger)
  );
}

/**
 * `of` is the ID of the record's assignment, or '' for none. Of two records, the one with the later `at` applies.
 */
const KEY = { of: z.string(), id: z.string(), at: z.number() };

/** An answer whose verdict the teacher has reversed for the whole class. `step` counts the graded steps from 0. */
const RULING = z.extend(CLASS_ANSWER, { step: z.int() });
export type Ruling = z.infer<typeof RULING>;

/** The row that a correction is for, and its graded step. Without a step, it is for the whole row. */
const PLACE = { row: z.string(), step: z.optional(z.int().check(z.gte(0), z.lt(1e4))) };

export const RECORD = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('assignment'), ...KEY, assignment: ASSIGNMENT, rules: z.string() }),
  /** An assignment's initial term. Up to format 2, it held all settings. The next four kinds override it. */
  z.object({
    kind: z.literal('settings'),
    ...KEY,
    term: z.string(),
    points: perStep(POINTS),
    /** The IDs of other copies of the assignment, such as another term's, whose submissions count here. */
    accepts: z.optional(TEXTS),
    rulings: z.optional(z.readonly(z.array(RULING))),
  }),
  z.object({ kind: z.literal('term'), ...KEY, term: z.string() }),
  /** The points of the graded step whose index is the ID. */
  z.object({ kind: z.literal('worth'), ...KEY, points: POINTS }),
  /** The copy of the assignment that has this ID counts here. */
  z.object({ kind: z.literal('copy'), ...KEY }),
  z.object({ kind: z.literal('ruling'), ...KEY, ruling: RULING, isUndone: z.boolean() }),
  /** A file that was handed in. An LMS's receipt has neither a submission nor a refusal. */
  z.object({
    kind: z.literal('upload'),
    ...KEY,
    file: z.string(),
    uploader: z.optional(UPLOADER),
    /** The student's seat, if this is a live class's copy of the work. */
    seat: z.optional(z.string()),
    submission: z.optional(
      z.object({
        name: z.string(),
        startedAs: z.optional(z.string()),
        handedIn: z.string(),
        checksum: z.string(),
        /** Whether it was made for another copy of the assignment. */
        isForeign: z.optional(z.boolean()),
      }),
    ),
    refusal: z.optional(z.string()),
  }),
  /** The outcome of a replay. Its ID is the submission's checksum. */
  z.object({
    kind: z.literal('result'),
    ...KEY,
    rules: z.string(),
    cells: z.custom<readonly Cell[]>((cells) => Array.isArray(cells) && cells.every(isCell)),
    notes: TEXTS,
    signatures: TEXTS,
    /** Results up to format 2 lack it. */
    trail: z.optional(z.string()),
    missingBuilds: TEXTS,
    isOutOfTime: z.boolean(),
    /** Results of format 1 lack the students' answers. */
    hasAnswers: z.optional(z.boolean()),
  }),
  /** Up to format 2, all corrections of the row that has this ID. The next two kinds override it. */
  z.object({
    kind: z.literal('correction'),
    ...KEY,
    points: perStep(z.nullable(POINTS)),
    /** Replaces the sum of the steps. */
    total: z.optional(z.number().check(z.gte(0))),
    /** The steps' points at the time of the correction, which scales with them. By default, the current ones. */
    outOf: z.optional(perStep(POINTS)),
    comment: z.string(),
  }),
  /** The teacher's points for a step or a row's total. Null takes a correction back. */
  z.object({
    kind: z.literal('points'),
    ...KEY,
    ...PLACE,
    points: z.nullable(z.number().check(z.gte(0))),
    /** The points that were possible at the time. The correction scales with them. */
    outOf: z.number().check(z.gte(0)),
    /** The result that the teacher corrected, as `resultOf` gives it. */
    result: z.optional(z.string()),
    /** For a total, the points that the teacher had given for steps, as `givenIn` lists them. */
    given: z.optional(z.string()),
  }),
  z.object({ kind: z.literal('comment'), ...KEY, ...PLACE, comment: z.string() }),
  /** The teacher's answer to whether two rows with one name are one student's. Null takes it back. */
  z.object({
    kind: z.literal('namesakes'),
    ...KEY,
    /**
     * For one student, the row that counts comes first. The second can also be a change of name (`authors.ts`).
     */
    rows: z.tuple([z.string(), z.string()]),
    isSame: z.nullable(z.boolean()),
    /** The checksum of the second row's submission. If that row gets a later one, the teacher is asked again. */
    passedOver: z.string(),
  }),
  /** The name that the teacher gave a student. Its ID is a row's `nameId`. */
  z.object({ kind: z.literal('name'), ...KEY, name: z.string() }),
]);
export type BookRecord = z.infer<typeof RECORD>;
export type RecordOf<Kind> = Extract<BookRecord, { kind: Kind }>;

export const revisionOf = ({ revision = 0 }: Assignment): number => revision;

/** Whether a record replaces another one with the same key. */
export function replaces(record: BookRecord, old: BookRecord | undefined): boolean {
  const revisions =
    record.kind === 'assignment' && old?.kind === 'assignment'
      ? revisionOf(record.assignment) - revisionOf(old.assignment)
      : 0;
  return !old || (revisions || record.at - old.at) >= 0;
}

/** The time for a change that must override these records, even if another computer's clock was ahead. */
export const timeAfter = (...records: readonly ({ readonly at: number } | undefined)[]): number =>
  Math.max(Date.now(), ...records.map((record) => (record?.at ?? 0) + 1));

/** Whether the later result has every passed step and written answer of the earlier one. */
export const losesNothing = (later: readonly Cell[], earlier: readonly Cell[]): boolean =>
  earlier.every(
    ({ state, written }, i) =>
      (state !== 'passed' || later[i]?.state === state) && (!written || later[i]?.written),
  );

export const answerKey = ({ question, variation, value, isRight }: ClassAnswer): string =>
  JSON.stringify([question, variation, value, isRight]);

export const rulingId = (ruling: Ruling): string => `${ruling.step} ${answerKey(ruling)}`;
