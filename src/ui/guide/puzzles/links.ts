/** The addresses of puzzles, and their entries in the stored lab progress. */
import { t } from '../../../i18n/index.ts';
import type { Puzzle } from '../../../sim/experiments/puzzles/catalog.ts';
import { noteLab, readRecords, type LabRecords } from '../../lab-state/lab-records.ts';

export const puzzleUrl = ({ name }: Puzzle, moves = ''): string =>
  `?${new URLSearchParams({ puzzle: name, ...(moves !== '' && { moves }) })}`;

export const unknownText = (name: string): string => t`There is no puzzle named “${name}”.`;

const recordId = ({ name }: Puzzle) => `puzzle.${name}`;

/** The fewest moves in which this browser has won the puzzle, if it has. */
export const bestOf = (puzzle: Puzzle, records: LabRecords): number | undefined =>
  records[recordId(puzzle)]?.fewest;

export function noteWin(puzzle: Puzzle, moves: number): void {
  const fewest = Math.min(moves, bestOf(puzzle, readRecords()) ?? Infinity);
  noteLab(recordId(puzzle), { isDone: true, fewest });
}
