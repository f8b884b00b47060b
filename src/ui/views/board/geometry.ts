/** Points and boxes. All lengths on a board are in em, so the font size scales the whole drawing. */
import type { CSSProperties } from 'react';
import type { Size } from '../../kit/use-size.ts';

export interface Point {
  readonly x: number;
  readonly y: number;
}
/** `x` and `y` are the center. */
export interface Box extends Point, Size {}

export const clamp = (low: number, value: number, high: number) =>
  Math.max(low, Math.min(value, high));

export const between = (from: Point, to: Point, fraction: number): Point => ({
  x: from.x + (to.x - from.x) * fraction,
  y: from.y + (to.y - from.y) * fraction,
});

export const distance = (a: Point, b: Point) => Math.hypot(a.x - b.x, a.y - b.y);

/** A point at a fraction of the way from `from` to `to`, and `offset` to the right of that line. */
export function beside(from: Point, to: Point, fraction: number, offset: number): Point {
  const { x, y } = between(from, to, fraction);
  const scale = offset / (distance(from, to) || 1);
  return { x: x - (to.y - from.y) * scale, y: y + (to.x - from.x) * scale };
}

/** Grows with the area that two boxes share, and is 0 if they are apart. */
export const overlap = (a: Box, b: Box): number =>
  Math.max(0, (a.width + b.width) / 2 - Math.abs(a.x - b.x)) *
  Math.max(0, (a.height + b.height) / 2 - Math.abs(a.y - b.y));

export const styleOf = ({ x, y, width, height }: Box): CSSProperties => ({
  left: `${x - width / 2}em`,
  top: `${y - height / 2}em`,
  width: `${width}em`,
  height: `${height}em`,
});
