/** The text in and about the cells of the class grid. */
import { isStuck, STATE_WORDS, type Cell, type Row } from '../../../labs/class';

export type Look = Cell['state'] | 'stuck' | 'offline';

export const counted = (count: number, noun: string): string =>
  `${count} ${noun}${count === 1 ? '' : 's'}`;

const minutes = (seconds: number) => (seconds < 60 ? '<1 min' : `${Math.round(seconds / 60)} min`);

export function lookOf(cell: Cell, { isOnline }: Row): Look {
  if (cell.state === 'working' && isOnline === false) return 'offline';
  return isStuck(cell) ? 'stuck' : cell.state;
}

export function cellText(cell: Cell, look: Look): string {
  if (look === 'offline') return look;
  if (look === 'working' || look === 'stuck') return `${look} ${minutes(cell.seconds)}`;
  if (look !== 'passed') return STATE_WORDS[look];
  const { seconds, hints, misses } = cell;
  const parts = [minutes(seconds), hints && counted(hints, 'hint'), misses && `${misses} wrong`];
  return parts.filter(Boolean).join(' · ');
}

/** The column that matters most in a row: the current step, or else the first that didn't pass. */
export function focusOf({ cells }: Row): number {
  const found = [
    cells.findIndex(({ state }) => state === 'working'),
    cells.findIndex(({ state }) => state !== 'passed'),
  ];
  return found.find((column) => column >= 0) ?? cells.length - 1;
}
