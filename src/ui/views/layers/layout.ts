/** The sizes of the picture's parts, and the folding that makes the rows fit. */
import { columnsIn, foldBase, foldOnce, rowsIn, type Row, type Stack } from './rows.ts';

export const GAP = 12;
/** The room for a row's size and for its verdict. */
export const SIZE_WIDTH = 68;
export const VERDICT_WIDTH = 104;
const TITLE_HEIGHT = 24;
/** The least height of a row with one line and with two, including the gap. */
const ROW = 27;
const TALL_ROW = 47;
const MIN_COLUMN = 170;
/** Below this many rows, scrolling is clearer than folding. */
const MIN_ROWS = 3;

/** A narrow row has its files below its instruction. */
export const isNarrow = (width: number) => width < 600;
export const hasTwoLines = ({ span, bytes }: Row, width: number) =>
  span ? isNarrow(width) : bytes !== undefined && width < 300;
export const textWidthIn = (width: number) => Math.round(Math.min(520, width * 0.36));
export const trackWidthIn = (width: number, hasVerdicts: boolean) =>
  width -
  SIZE_WIDTH -
  (isNarrow(width) ? 16 : textWidthIn(width) + 8 + (hasVerdicts ? VERDICT_WIDTH : 0));

/** The height of everything but the rows, as in layers.css: the containers, the image's bar and the caption. */
const FRAME = { wide: 149, narrow: 231 };
/** More rows than this are still readable when folded. */
const UNFOLDED_ROWS = 6;

/** The height below which the picture is unreadable. */
export function neededHeight(stack: Stack, width: number): number {
  const rows = rowsIn(stack).length;
  return isNarrow(width)
    ? FRAME.narrow + TALL_ROW * Math.min(rows, MIN_ROWS)
    : FRAME.wide + ROW * Math.min(rows, UNFOLDED_ROWS);
}

export interface Placed extends Stack {
  readonly width: number;
  readonly height: number;
  readonly above: readonly Placed[];
}

/** `height` is Infinity to fold nothing. */
export function place(stack: Stack, room: number, height: number, isTop = true): Placed {
  const columns = columnsIn(stack);
  const column = Math.max(MIN_COLUMN + GAP, (room + GAP) / columns);
  const width = Math.floor(column * columns - GAP);
  const heightOf = (rows: readonly Row[]) =>
    rows.reduce((sum, row) => sum + (hasTwoLines(row, width) ? TALL_ROW : ROW), 0);
  const left = height - heightOf(stack.rows.slice(0, 1));
  const above = stack.above.map((each) => place(each, column * columnsIn(each) - GAP, left, false));
  const taken = Math.max(isTop ? 0 : TITLE_HEIGHT, ...above.map((each) => each.height));
  const fewest = above.length > 0 ? 1 : MIN_ROWS;
  let rows = height === Infinity ? stack.rows : foldBase(stack.rows);
  while (rows.length > fewest && taken + heightOf(rows) > height) rows = foldOnce(rows);
  return { ...stack, rows, above, width, height: taken + heightOf(rows) };
}

/** The pixels per byte at which every row's bar leaves room for a few labels. */
export function scaleOf({ rows, above, width }: Placed, hasVerdicts: boolean): number {
  const largest = Math.max(1, ...rows.map(({ bytes = 0 }) => bytes));
  const own = (0.65 * trackWidthIn(width, hasVerdicts)) / largest;
  return Math.min(own, ...above.map((each) => scaleOf(each, hasVerdicts)));
}
