/** The steps on which students were stuck: how many, for how long, and why. */
import { groupBy } from '../../model/index.ts';
import { errorKind, tookLong, type Cell, type Row } from '../class/index.ts';

export interface Obstacle {
  /** An established cause, or else an error message, or else a check that didn't pass. */
  readonly kind: 'cause' | 'error' | 'check' | 'unknown';
  /** The text for the first of the students. Names and numbers may differ for the others. */
  readonly text: string;
  readonly cause: Cell['cause'];
  readonly first: Row;
  readonly names: readonly string[];
}

export interface StuckStep {
  readonly started: number;
  readonly stuck: number;
  /** The time that the stuck students spent on the step. */
  readonly medianSeconds: number;
  readonly longestSeconds: number;
  readonly obstacles: readonly Obstacle[];
}

function obstacleOf({ cause, error, failing }: Cell) {
  if (cause) return { kind: 'cause', text: cause.text, key: cause.kind } as const;
  if (error) return { kind: 'error', text: error.message, key: errorKind(error.message) } as const;
  return {
    kind: failing ? 'check' : 'unknown',
    text: failing ?? '',
    key: errorKind(failing ?? ''),
  } as const;
}

/** A student who jumps ahead opens the steps in between, without working on them. */
const isJumpedOver = ({ state, seconds, hints, misses, error }: Cell) =>
  state === 'failed' && seconds + hints + misses === 0 && !error;

/** A student was stuck if the step took long, or if they never finished it. */
export function stuckOn(rows: readonly Row[], column: number): StuckStep {
  const started = rows
    .map((row) => ({ row, cell: row.cells[column]! }))
    .filter(
      ({ cell }) => cell.state !== 'none' && cell.state !== 'ungraded' && !isJumpedOver(cell),
    );
  const stuck = started.filter(
    ({ cell }) => (cell.state === 'failed' && !cell.written) || tookLong(cell),
  );
  const seconds = stuck.map(({ cell }) => cell.seconds).sort((a, b) => a - b);
  const middle = (seconds.length - 1) / 2;
  const obstacles = [...groupBy(stuck, ({ cell }) => obstacleOf(cell).key).values()].map(
    (group) => {
      const { cell, row: first } = group[0]!;
      const { kind, text } = obstacleOf(cell);
      return { kind, text, cause: cell.cause, first, names: group.map(({ row }) => row.name) };
    },
  );
  return {
    started: started.length,
    stuck: stuck.length,
    medianSeconds: ((seconds[Math.floor(middle)] ?? 0) + (seconds[Math.ceil(middle)] ?? 0)) / 2,
    longestSeconds: seconds.at(-1) ?? 0,
    obstacles: obstacles.sort((a, b) => b.names.length - a.names.length),
  };
}
