/** The sizes of the app map's boxes, and the rows that they show. */
import { useMemo } from 'react';
import type { AppBox, AppMap, AppRow } from '../../../model/app-map/index.ts';
import { codeWidth, textWidth } from '../../kit/measure-text.ts';
import { layOut, type Layout, type Shape } from './layout.ts';
import { titleOf } from './words.ts';

export const HEAD = 34;
export const ROW = 27;
export const PADDING = 8;
export const TITLE_PX = 17;
export const ROW_PX = 13;
export const IMAGE_PX = 12;
/** The width of a row's sign, and of the button in a box's head. */
export const SIGN = 20;

const WIDTHS = { least: 124, usual: 196, most: 240 };
const MAX_ROWS = 4;

export const isTroubled = ({ state, fault }: AppRow): boolean =>
  state !== 'running' || fault !== undefined;

/** Of too many rows, those in trouble come first, and the last one counts the rest. */
export function shownRows({ rows }: AppBox): readonly AppRow[] {
  if (rows.length <= MAX_ROWS) return rows;
  const kept = [...new Set([...rows.filter(isTroubled), ...rows])].slice(0, MAX_ROWS - 1);
  return rows.filter((row) => kept.includes(row));
}

/** A size depends on no state and no node, so a fault leaves it alone. */
function sizeOf(box: AppBox, isBrief: boolean): Shape['boxes'][number] {
  const { id, kind, rows, image = '' } = box;
  const title = textWidth(titleOf(box), TITLE_PX);
  const limited = (least: number, width: number) => Math.min(WIDTHS.most, Math.max(least, width));
  if (kind !== 'service' && kind !== 'container') {
    const width = limited(76, title + 3 * PADDING);
    return { id, width, fullWidth: width + 2 * PADDING, height: 44 };
  }
  const count = Math.max(1, Math.min(rows.length, MAX_ROWS));
  const height = HEAD + count * ROW + PADDING - 3;
  if (isBrief) {
    const width = limited(WIDTHS.least + PADDING, title + 3 * PADDING);
    return { id, width, fullWidth: width, height };
  }
  const names = rows.slice(0, MAX_ROWS).map(({ name }) => textWidth(name, ROW_PX));
  const row = Math.max(0, ...names) + textWidth(' node0', ROW_PX) + SIGN + 3 * PADDING;
  const head = title + SIGN + 3 * PADDING;
  return {
    id,
    width: limited(WIDTHS.least, Math.max(head, row)),
    fullWidth: limited(WIDTHS.usual, Math.max(head + codeWidth(image, IMAGE_PX), row + 44)),
    height,
  };
}

/**
 * Each update makes a new map, but sprites go on only while their ways keep their identity. `isBrief` leaves no
 * room for images and the names of rows.
 */
export function useLayout(
  { boxes, edges }: AppMap,
  room: number,
  isUpright: boolean,
  { isBrief = false, isLow = false } = {},
): Layout {
  const links = edges.map(({ id, from, to }) => ({ id, from, to }));
  const shape = JSON.stringify({
    boxes: boxes.map((box) => sizeOf(box, isBrief)),
    links,
    room,
    isUpright,
    isLow,
  } satisfies Shape);
  return useMemo(() => layOut(JSON.parse(shape) as Shape), [shape]);
}
