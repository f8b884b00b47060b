/** The text in and about the cells of the class grid. */
import { form, plural, t } from '../../../i18n/index.ts';
import { isStuck, STATE_LABELS, tookLong, type Cell, type Row } from '../../../labs/class/index.ts';

export type Look = Cell['state'] | 'stuck' | 'offline';

export const studentCount = (count: number): string =>
  plural(count, form`${count} student`, form`${count} students`);

export const submissionCount = (count: number): string =>
  plural(count, form`${count} submission`, form`${count} submissions`);

const NAMES_SHOWN = 3;

export function listed(all: readonly string[]): string {
  const names = all.slice(0, NAMES_SHOWN).join(', ');
  const others = all.length - NAMES_SHOWN;
  return others > 0 ? t`${names} and ${others} more` : names;
}

const minutes = (seconds: number) =>
  seconds < 60 ? t`<1 min` : t`${Math.round(seconds / 60)} min`;

export function lookOf(cell: Cell, { isOnline }: Row): Look {
  if (cell.state === 'working' && isOnline === false) return 'offline';
  return isStuck(cell) ? 'stuck' : cell.state;
}

export function cellText(cell: Cell, look: Look): string {
  if (look === 'offline') return t`offline`;
  const duration = minutes(cell.seconds);
  if (look === 'working') return t`working ${duration}`;
  if (look === 'stuck') return stuckFor(cell.seconds);
  if (look !== 'passed') return STATE_LABELS[look];
  const { hints, misses } = cell;
  const parts = [
    duration,
    hints && plural(hints, form`${hints} hint`, form`${hints} hints`),
    // translators: the number of wrong answers.
    misses && plural(misses, form`${misses} wrong`, form`${misses} wrong`),
  ];
  return parts.filter(Boolean).join(' · ');
}

export interface Place {
  readonly column: number;
  /** The time that the student has spent on that step, if they are stuck on it. */
  readonly stuckSeconds: number | undefined;
}

/** The step that a student has open, or else the last one that they reached. */
export function placeOf({ cells, current, isOnline }: Row): Place | undefined {
  const column = [
    cells.findIndex(({ state }) => state === 'working'),
    current ?? -1,
    cells.findLastIndex(({ state }) => state !== 'none' && state !== 'ungraded'),
  ].find((index) => cells[index]);
  if (column === undefined) return undefined;
  const cell = cells[column]!;
  // A submission has no open step, so the student was stuck if the work ends on a long failure.
  const isStuckThere =
    isOnline === undefined ? cell.state === 'failed' && tookLong(cell) : isOnline && isStuck(cell);
  return { column, stuckSeconds: isStuckThere ? cell.seconds : undefined };
}

export function stuckFor(seconds: number): string {
  const duration = minutes(seconds);
  return t`stuck ${duration}`;
}

/** The column that matters most in a row: the one with unfinished work, or else the first that didn't pass. */
export function focusOf(row: Row): number {
  const { cells } = row;
  const place = placeOf(row);
  if (place && (place.stuckSeconds !== undefined || cells[place.column]!.state === 'working'))
    return place.column;
  const open = cells.findIndex(({ state }) => state !== 'passed');
  return open < 0 ? Math.max(0, cells.length - 1) : open;
}
