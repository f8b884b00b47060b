/** The geometry that a drawing supplies for the marks of requests, in its own coordinates. */
import type { RequestLife, RequestPlace } from '../../../model/index.ts';

export type Point = Readonly<Record<'x' | 'y', number>>;
export type Rect = Readonly<Record<'x' | 'y' | 'width' | 'height', number>>;
export type Route = readonly Point[];

export interface Ways {
  /** The size of the marks: 1 beside text of 12 px. */
  readonly unit: number;
  /** The ways are close together, so the requests on them are smaller and fewer. */
  readonly isCramped?: boolean;
  /** From the request's sender to its place. */
  route(life: RequestLife): Route | undefined;
  /** The part of that route that crosses the routing mesh, if it does. */
  crossing(life: RequestLife): Route | undefined;
  /** A free strip for waiting requests, which fill it from the left. Places may share a strip. */
  waiting(place: RequestPlace): Rect | undefined;
  /** A free strip for the badges of failures, which fill it from the right. */
  failures(place: RequestPlace): Rect | undefined;
  /** A wider strip, for words that don't fit in that one. It may take the place of a queue that isn't there. */
  wideFailures?(place: RequestPlace, hasQueue: boolean): Rect;
  /** The labels that routes lead through. Marks pass behind them. */
  readonly labels: readonly Rect[];
}

const round = (value: number) => Math.round(10 * value) / 10;

export const svgPath = (route: Route): string =>
  route.map(({ x, y }, i) => `${i === 0 ? 'M' : 'L'}${round(x)},${round(y)}`).join('');

/** The point at this fraction of the route's length. */
export function pointAlong(route: Route, fraction: number): Point {
  const lengths = route.slice(1).map(({ x, y }, i) => Math.hypot(x - route[i]!.x, y - route[i]!.y));
  let left = fraction * lengths.reduce((sum, length) => sum + length, 0);
  for (const [i, length] of lengths.entries()) {
    const a = route[i]!;
    const b = route[i + 1]!;
    if (left < length)
      return { x: a.x + ((b.x - a.x) * left) / length, y: a.y + ((b.y - a.y) * left) / length };
    left -= length;
  }
  return route.at(-1)!;
}

const CURVE_STEPS = 24;

/** A cubic Bézier curve. */
export function curve(from: Point, first: Point, second: Point, to: Point): Route {
  return Array.from({ length: CURVE_STEPS + 1 }, (_, i) => {
    const t = i / CURVE_STEPS;
    const s = 1 - t;
    const on = (axis: 'x' | 'y') =>
      s ** 3 * from[axis] + 3 * s * t * (s * first[axis] + t * second[axis]) + t ** 3 * to[axis];
    return { x: on('x'), y: on('y') };
  });
}
