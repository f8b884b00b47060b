/**
 * The teacher's progress table, with a row for each student and a column for each step. Grading, live classes
 * and real mode all use this format.
 */
import * as z from 'zod/mini';
import { inContext, localized } from '../../i18n/index.ts';
import { writeCsv } from '../../lib/base/index.ts';
import { openQuestionIn, type LabStep } from '../lab/lab.ts';
import { isRightGiven } from '../progress/progress.ts';
import type { Part } from './assignment.ts';
import { errorKind } from './errors.ts';
import { STUDENT_ANSWER } from './given-answers.ts';
import { AFTER_FAULT, shortfallsOf, shortfallText } from './shortfall.ts';
import {
  attemptsAt,
  isSameAnswer,
  STEP_ERROR,
  TEXT_MAX,
  type StepWork,
  type WorkByStep,
} from './work.ts';

const count = z.int().check(z.nonnegative());

const VERDICT = z.object({
  /**
   * `assisted`: solved by "Do it for me". `unconfirmed`: reported as passed, but the replay disagrees. `ungraded`:
   * no replay has reached this step. `written`: an open question has an answer, but no points yet. `partial`: the
   * teacher has given that answer some of its points.
   */
  state: z.enum([
    'none',
    'working',
    'passed',
    'assisted',
    'failed',
    'unconfirmed',
    'ungraded',
    'written',
    'partial',
  ]),
  /** The reason why the step doesn't count. */
  failing: z.optional(z.string().check(z.maxLength(TEXT_MAX))),
});
export type Verdict = z.infer<typeof VERDICT>;

export const CELL = z.extend(VERDICT, {
  seconds: count,
  hints: count,
  /** The number of questions, not counting predictions, whose first answer was wrong. */
  misses: count,
  error: z.optional(STEP_ERROR),
  /** The established cause of `error`, as **Why?** gives it. */
  cause: z.optional(
    z.object({
      kind: z.string(),
      text: z.string(),
      values: z.optional(z.record(z.string(), z.unknown())),
    }),
  ),
  /** For a step with questions. A teacher's ruling on an answer changes the result without another replay. */
  quiz: z.optional(
    z.object({
      questions: count,
      /** The first answer to each question and, outside an exam, the later ones. */
      answers: z.array(STUDENT_ANSWER),
      /** Unset in an exam, and for older work, which kept a later answer only if it matched the key. */
      hasAllAttempts: z.optional(z.boolean()),
      /** The result if every question is answered correctly. */
      rest: VERDICT,
    }),
  ),
  /** The answer to the step's open question, and the variation of the lab that asked it. Only grading sets it. */
  written: z.optional(z.object({ text: z.string(), variation: count })),
  /** The virtual time at which the student's run opens when the teacher selects this cell. */
  at: z.optional(count),
  /** For work in several runs, the index of the one that this result is from. */
  run: z.optional(count),
});
export type Cell = z.infer<typeof CELL>;
export const NO_CELL: Cell = { state: 'none', seconds: 0, hints: 0, misses: 0 };
export const UNGRADED: Cell = { ...NO_CELL, state: 'ungraded' };

type Source = Pick<Part, 'lab'> & Partial<Pick<Part, 'files'>>;

export interface Column {
  readonly part: number;
  readonly step: number;
  readonly lab: string;
  readonly title: string;
  /** The lab as a student got it. Without a student, it has its original names and ports. */
  readonly sourceFor: (student?: string) => Source;
}

export interface Row {
  readonly id: string;
  readonly name: string;
  /** The name in the submission, which chose the student's variant. An LMS may have another. */
  readonly signedAs?: string | undefined;
  readonly cells: readonly Cell[];
  /** Sentences that the teacher should read, such as "Same run as Ann." */
  readonly notes: readonly string[];
  /** The grade to show instead of the number of steps passed. */
  readonly score?: string;
  /** Whether the student is connected. Undefined if the row comes from a submitted file. */
  readonly isOnline?: boolean;
  readonly hasHandUp?: boolean;
  /** The index of the cell whose step the student has open, if a live class reports it. */
  readonly current?: number | undefined;
}

/** The wording of the text that a grade quotes from its lab. */
export interface GradeWords {
  title(column: Column): string;
  /** The text of a question or a choice. */
  passage(column: Column, text: string): string;
  failing(column: Column, saved: string, student: Pick<Row, 'name' | 'signedAs'>): string;
}

/** The wording without the labs' translations. */
export const SAVED_WORDS: GradeWords = {
  title: ({ title }) => title,
  passage: (_, text) => text,
  failing: (_, saved) => shortfallText(saved),
};

/** A step's title with its number among the graded steps, which notes and `drydock grade` also use. */
export const numberedTitle = (
  columns: readonly Column[],
  index: number,
  words: GradeWords,
): string => `${index + 1}. ${words.title(columns[index]!)}`;

export const columnsOf = (parts: readonly Pick<Part, 'lab' | 'counted'>[]): Column[] =>
  parts.flatMap(({ lab, counted }, part) =>
    counted.map((step) => ({
      part,
      step,
      lab: lab.title,
      title: lab.steps[step]!.title,
      sourceFor: () => ({ lab }),
    })),
  );

/**
 * Summarizes a student's work on one step for the teacher's progress table. `isCurrent` is true if the
 * student has this step open.
 */
export function cellOf(step: LabStep, work: StepWork | undefined, isCurrent = false): Cell {
  if (!work) return NO_CELL;
  const { seconds, hints, error, answers } = work;
  const misses = step.parts.filter((part, i) => {
    const [first] = attemptsAt(work, i);
    if (part.kind !== 'question' || part.question.puzzle || first === undefined) return false;
    return !isRightGiven(part.question, first) && !isSameAnswer(first, answers[i]?.given);
  }).length;
  const failing = shortfallsOf(step, work)[0]?.text;
  if (failing === undefined && openQuestionIn(step))
    return { state: 'written', seconds, hints, misses };
  if (failing === undefined)
    return { state: work.isAssisted ? 'assisted' : 'passed', seconds, hints, misses };
  return { state: isCurrent ? 'working' : 'failed', seconds, hints, misses, error, failing };
}

/** The student's own account of a lab's counted steps. `current` is the open step. Only grading confirms it. */
export function reportedCells(
  { lab, counted }: Pick<Part, 'lab' | 'counted'>,
  steps: WorkByStep,
  current = -1,
): Cell[] {
  const faultAt = Math.min(...Object.values(steps).map((work) => work.faultAt ?? Infinity));
  return counted.map((step) => {
    const cell = cellOf(lab.steps[step]!, steps[step], step === current);
    const isForfeit = steps[step]?.passedAt.some((at) => at !== null && at > faultAt);
    return isForfeit ? { ...cell, state: 'failed', failing: AFTER_FAULT } : cell;
  });
}

/** A student is stuck after this many seconds on one step, or sooner if a command has failed. */
const STUCK_SECONDS = 300;
const STUCK_ON_ERROR_SECONDS = 60;

export const tookLong = ({ seconds, error }: Cell): boolean =>
  seconds >= (error ? STUCK_ON_ERROR_SECONDS : STUCK_SECONDS);

export const isStuck = (cell: Cell): boolean => cell.state === 'working' && tookLong(cell);

export const passedIn = (cells: readonly Cell[]): number =>
  cells.filter(({ state }) => state === 'passed').length;

/** Whether a student has nothing left to do in a step. */
export const isDone = ({ state }: Cell): boolean => state === 'passed' || state === 'written';

/** The number of steps passed. Undefined if a step is ungraded, because the number could be too low. */
export const scoreOf = (cells: readonly Cell[]): number | undefined =>
  cells.some(({ state }) => state === 'ungraded') ? undefined : passedIn(cells);

/** Like `scoreOf`, but also undefined while a written answer awaits its points. */
export const finalScoreOf = (cells: readonly Cell[]): number | undefined =>
  cells.some(({ state }) => state === 'written') ? undefined : scoreOf(cells);

export interface CommonError {
  readonly message: string;
  readonly column: number;
  readonly names: readonly string[];
}

/** Groups the students' errors by step and message. The errors that affected the most students come first. */
export function commonErrors(rows: readonly Row[]): CommonError[] {
  const groups = new Map<string, CommonError & { names: string[] }>();
  for (const { name, cells } of rows) {
    for (const [column, { error }] of cells.entries()) {
      if (!error) continue;
      const key = `${column} ${errorKind(error.message)}`;
      if (!groups.has(key)) groups.set(key, { message: error.message, column, names: [] });
      groups.get(key)!.names.push(name);
    }
  }
  return [...groups.values()].sort((a, b) => b.names.length - a.names.length);
}

// untranslated: CSV values
export const STATE_WORDS: Readonly<Record<Cell['state'], string>> = {
  none: 'not started',
  working: 'working',
  passed: 'passed',
  assisted: 'solved by the guide',
  failed: 'not passed',
  unconfirmed: 'not confirmed',
  ungraded: 'not graded',
  written: 'answered, not graded',
  partial: 'partial credit',
};

export const STATE_LABELS = localized((): typeof STATE_WORDS => ({
  none: inContext('state of a step')`not started`,
  working: inContext('state of a step')`working`,
  passed: inContext('state of a step')`passed`,
  assisted: inContext('state of a step')`solved by the guide`,
  failed: inContext('state of a step')`not passed`,
  unconfirmed: inContext('state of a step')`not confirmed`,
  ungraded: inContext('state of a step')`not graded`,
  written: inContext('state of a step')`answered, not graded`,
  partial: inContext('state of a step')`partial credit`,
}));

export const csvOf = (columns: readonly Column[], rows: readonly Row[]): string =>
  writeCsv(tableOf(columns, rows));

export function tableOf(columns: readonly Column[], rows: readonly Row[]): (string | number)[][] {
  const sum = (cells: readonly Cell[], field: 'seconds' | 'hints' | 'misses') =>
    cells.reduce((total, cell) => total + cell[field], 0);
  return [
    // untranslated: CSV columns
    [
      'Name',
      'Steps passed',
      'Steps',
      'Minutes',
      'Hints',
      'Wrong first answers',
      'Notes',
      ...columns.map(({ lab, title }) => `${lab}: ${title}`),
    ],
    ...rows.map(({ name, cells, notes }) => [
      name,
      finalScoreOf(cells) ?? '',
      columns.length,
      Math.round(sum(cells, 'seconds') / 60),
      sum(cells, 'hints'),
      sum(cells, 'misses'),
      notes.join(' '),
      ...columns.map((_, i) => STATE_WORDS[cells[i]?.state ?? 'none']),
    ]),
  ];
}

/** Marks the rows of a live class, which no replay has confirmed. */
export const unverified = (rows: readonly Row[]): Row[] =>
  rows.map((row) => ({
    ...row,
    // untranslated: a CSV value
    notes: ['Unverified: reported by the student’s browser.', ...row.notes],
  }));
