/**
 * The teacher's corrections and comments, and the points that a row gets with them. A correction was made for one
 * result. If that result changes, the row has no total until the teacher keeps or drops the correction. A
 * corrected total was also made for the points that its steps had.
 */
import { Fingerprint } from '../../lib/base/index.ts';
import { groupBy } from '../../model/index.ts';
import type { Assignment, Cell } from '../class/index.ts';
import type { Gradebook } from './book.ts';
import { rowIdOf, type Entry } from './entries.ts';
import { rounded, sumOf } from './points.ts';
import { timeAfter, type RecordOf } from './records.ts';

/** A row's corrections, scaled to the steps' current points. */
interface Correction {
  /** Null for a step that isn't corrected. */
  readonly points: readonly (number | null)[];
  readonly total: number | undefined;
  readonly comment: string;
  /** The comment on each step, or ''. */
  readonly comments: readonly string[];
  /** The corrected steps, as `givenIn` lists them. */
  readonly given: string;
  /** The time of the latest change. */
  readonly at: number;
}

/** A correction of a step, or of the total, whose result has changed. */
export interface Outdated {
  readonly step: number | undefined;
  readonly corrected: number;
  /** The points without the correction; undefined if the teacher must give them. */
  readonly earned: number | undefined;
}

export interface Grade {
  readonly correction: Correction | undefined;
  readonly outdated: readonly Outdated[];
  /** The points for each step; undefined for one that is neither graded nor corrected. */
  readonly earned: readonly (number | undefined)[];
  /** Undefined if a step has no points. That is no grade, which differs from 0. */
  readonly points: number | undefined;
}

type Place = Pick<RecordOf<'points'>, 'step' | 'at'>;
type Points = Place & Pick<RecordOf<'points'>, 'points' | 'outOf' | 'result' | 'given'>;
type Comment = Place & Pick<RecordOf<'comment'>, 'comment'>;

/** A written answer's state follows from its points, so only its text can be the result. */
const outcomeOf = ({ state, written }: Cell) =>
  written ? new Fingerprint().text(written.text).digest() : state;

/** What a correction of one step, or of the total, was made for. */
const resultOf = (cells: readonly Cell[], step: number | undefined): string =>
  (step === undefined ? cells : cells.slice(step, step + 1)).map(outcomeOf).join();

/** Each corrected step with its share, which stays the same when the step's points change. */
const givenIn = (steps: readonly Points[]): string =>
  steps
    .flatMap(({ step, points, outOf }) =>
      points === null ? [] : `${step}=${points / (outOf || 1)}`,
    )
    .sort()
    .join();

/** The points of a step without a correction. */
function earnedBy({ state }: Cell, worth: number): number | undefined {
  if (state === 'ungraded' || (state === 'written' && worth > 0)) return undefined;
  return state === 'passed' ? worth : 0;
}

const completeSum = (points: readonly (number | undefined)[]) =>
  points.includes(undefined) ? undefined : sumOf(points);

/** The latest value for each step, and for the whole row. */
const latest = <T extends Place>(values: readonly T[]) =>
  new Map(values.toSorted((a, b) => a.at - b.at).map((value) => [value.step, value]));

/** Returns a function that grades the assignment's entries. `cellsOf` applies the rulings to a result. */
export function grading(
  book: Gradebook,
  of: string,
  stepPoints: readonly number[],
  cellsOf: (result: Entry['result']) => readonly Cell[],
): (entry: Entry, cells: readonly Cell[]) => Grade {
  const points = groupBy(book.all('points', of), ({ row }) => row);
  const comments = groupBy(book.all('comment', of), ({ row }) => row);
  return (entry, cells) => {
    const old = entry.ids.flatMap((id) => book.get('correction', of, id) ?? []);
    const own = [
      ...old.flatMap((each) => pointsIn(book, each, cellsOf(correctedIn(book, each, entry)))),
      ...entry.ids.flatMap((id) => points.get(id) ?? []),
    ];
    const said = [
      ...old.filter(({ comment }) => comment !== ''),
      ...entry.ids.flatMap((id) => comments.get(id) ?? []),
    ];
    const earned = cells.map((cell, i) => earnedBy(cell, stepPoints[i]!));
    return own.length + said.length === 0
      ? { correction: undefined, outdated: [], earned, points: completeSum(earned) }
      : corrected(cells, stepPoints, latest(own), latest<Comment>(said));
  };
}

function corrected(
  cells: readonly Cell[],
  stepPoints: readonly number[],
  values: ReadonlyMap<number | undefined, Points>,
  comments: ReadonlyMap<number | undefined, Comment>,
): Grade {
  const outdated: Outdated[] = [];
  const ofSteps = [...values.values()].filter(({ step }) => step !== undefined);
  const given = givenIn(ofSteps);
  // An earlier release didn't record the steps' points with a total.
  const hidesPoints = (total: Points) =>
    total.given === undefined ? ofSteps.some(({ at }) => at > total.at) : total.given !== given;
  const apply = (step: number | undefined, possible: number, earned: number | undefined) => {
    const { points = null, outOf = 0, result } = values.get(step) ?? {};
    if (points === null) return { own: null, earned };
    // Half credit stays half credit when the points change.
    const own = Math.min(possible, outOf === 0 ? points : rounded((points / outOf) * possible));
    if (step === undefined && awaitsPoints()) return { own, earned: undefined };
    const now = resultOf(cells, step);
    // Without a finished replay, nothing is known to have changed.
    const isKnown = result !== undefined && !now.includes('ungraded');
    const hasChanged =
      (isKnown && result !== now) || (step === undefined && hidesPoints(values.get(step)!));
    if (!hasChanged || own === earned) return { own, earned: own };
    outdated.push({ step, corrected: own, earned });
    return { own, earned: undefined };
  };
  const steps = cells.map((cell, i) => apply(i, stepPoints[i]!, earnedBy(cell, stepPoints[i]!)));
  const earned = steps.map((step) => step.earned);
  const awaitsPoints = () => cells.some(({ written }, i) => written && earned[i] === undefined);
  const total = apply(undefined, sumOf(stepPoints), completeSum(earned));
  const correction = {
    points: steps.map(({ own }) => own),
    total: total.own ?? undefined,
    comment: comments.get(undefined)?.comment ?? '',
    comments: cells.map((_, i) => comments.get(i)?.comment ?? ''),
    given,
    at: Math.max(...[...values.values(), ...comments.values()].map(({ at }) => at)),
  };
  return { correction, outdated, earned, points: total.earned };
}

/**
 * The result that a correction of an earlier release was made for: the row's latest one from such a release or,
 * once that is graded again, the latest one that the row had at the time.
 */
function correctedIn(book: Gradebook, old: RecordOf<'correction'>, { uploads }: Entry) {
  const { of, id, at } = old;
  const resultsOf = (some: Entry['uploads']) =>
    some.flatMap(({ submission }) => book.get('result', of, submission?.checksum) ?? []);
  return (
    book.get('result', of, id) ??
    resultsOf(uploads).find(({ trail }) => trail === undefined) ??
    resultsOf(uploads.filter((upload) => upload.at <= at))[0]
  );
}

/** The values in a correction of an earlier release. */
function pointsIn(book: Gradebook, old: RecordOf<'correction'>, cells: readonly Cell[]): Points[] {
  const { of, at, total = null, outOf = book.get('settings', of)?.points ?? [] } = old;
  const possible = cells.map((_, i) => outOf[i] ?? 1);
  const values = [
    ...old.points.map((points, step) => ({ step, points, outOf: possible[step] ?? 1 })),
    { step: undefined, points: total, outOf: sumOf(possible) },
  ];
  return values
    .filter(({ points }) => points !== null)
    .map((value) => ({ ...value, at, result: resultOf(cells, value.step) }));
}

interface Page {
  readonly assignment: Assignment;
  readonly stepPoints: readonly number[];
}

type Row = Entry & Grade & { readonly cells: readonly Cell[] };

/** It stays with the graded upload, in case the row turns out to be two students'. */
const placeOf = ({ assignment }: Page, { upload }: Row, step: number | undefined) => ({
  of: assignment.id,
  id: `${rowIdOf(upload)} ${step ?? 'all'}`,
  row: rowIdOf(upload),
  step,
});

/** Sets the points of a step, or without a step the total. Without points, it takes the correction back. */
export function correct(
  book: Gradebook,
  page: Page,
  row: Row,
  step: number | undefined,
  points: number | undefined,
): void {
  const place = placeOf(page, row, step);
  const outOf = step === undefined ? sumOf(page.stepPoints) : page.stepPoints[step]!;
  const result = resultOf(row.cells, step);
  const given = step === undefined && { given: row.correction?.given ?? '' };
  book.put(
    { kind: 'points', ...place, points: points ?? null, outOf, result, ...given },
    timeAfter(row.correction, book.get('points', place.of, place.id)),
  );
}

/** Sets the comment on a step, or without a step the comment on the whole row. */
export function comment(book: Gradebook, page: Page, row: Row, text: string, step?: number): void {
  const place = placeOf(page, row, step);
  book.put(
    { kind: 'comment', ...place, comment: text },
    timeAfter(row.correction, book.get('comment', place.of, place.id)),
  );
}

/** Removes rows with their corrections, and their results unless another row has the same file. */
export function removeRows(book: Gradebook, of: string, rows: readonly Entry[]): void {
  const ids = new Set(rows.flatMap((row) => row.ids));
  const uploads = rows.flatMap((row) => [...row.uploads, ...row.waiting]);
  book.remove([
    ...uploads,
    ...rows.flatMap(({ answers }) => answers),
    ...book.all('correction', of).filter(({ id }) => ids.has(id)),
    ...[...book.all('points', of), ...book.all('comment', of)].filter(({ row }) => ids.has(row)),
  ]);
  book.removeUnusedResults(
    of,
    uploads.flatMap(({ submission }) => submission?.checksum ?? []),
  );
}
