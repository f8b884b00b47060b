/**
 * The records that a gradebook consists of. Each is saved by itself, so saving a grade takes the same time in a
 * gradebook of any size, and an interruption loses only the replays that were running.
 */
import * as z from 'zod/mini';
import {
  ASSIGNMENT,
  CELL,
  CLASS_ANSWER,
  MAX_STEPS,
  STATE_WORDS,
  UPLOADER,
  type Cell,
} from '../class';

export const MAX_POINTS = 1000;
const POINTS = z.number().check(z.gte(0), z.lte(MAX_POINTS));
const TEXTS = z.readonly(z.array(z.string()));
const perStep = <T extends z.ZodMiniType>(item: T) =>
  z.readonly(z.array(item).check(z.maxLength(MAX_STEPS)));

/** A large gradebook has 100,000 cells, so those with only numbers skip the schema, which is far slower. */
function isCell(cell: Cell | null): boolean {
  if (!cell || (cell.error ?? cell.cause ?? cell.failing ?? cell.quiz) !== undefined)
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

export const RECORD = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('assignment'), ...KEY, assignment: ASSIGNMENT, rules: z.string() }),
  z.object({
    kind: z.literal('settings'),
    ...KEY,
    term: z.string(),
    points: perStep(POINTS),
    /** The IDs of other copies of the assignment, such as another term's, whose submissions count here. */
    accepts: z.optional(TEXTS),
    rulings: z.optional(z.readonly(z.array(RULING))),
  }),
  /** A file that was handed in. An LMS's receipt has neither a submission nor a refusal. */
  z.object({
    kind: z.literal('upload'),
    ...KEY,
    file: z.string(),
    uploader: z.optional(UPLOADER),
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
    missingBuilds: TEXTS,
    isOutOfTime: z.boolean(),
    /** Results of format 1 lack the students' answers. */
    hasAnswers: z.optional(z.boolean()),
  }),
  /** The teacher's points for the steps of a row, where they aren't null. Its ID is the row's. */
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
  /** The name that the teacher gave a student. Its ID is a row's `person`. */
  z.object({ kind: z.literal('name'), ...KEY, name: z.string() }),
]);
export type BookRecord = z.infer<typeof RECORD>;
export type RecordOf<Kind> = Extract<BookRecord, { kind: Kind }>;
