/**
 * Sprites: the marks that change with time. A sprite's strokes are a function of time, and are SVG paths, so that
 * the page and the worker that animates them (painter.ts) draw the same shapes.
 */
import { pointAlong, svgPath, type Point, type Route } from './ways.ts';

/** The names of the theme's CSS variables. */
export const COLORS = [
  'ink',
  'ground',
  'line-strong',
  'teal',
  'amber',
  'vermilion',
  'violet',
  'accent',
] as const;
export type Color = (typeof COLORS)[number];

/** A path that is filled or, if it has a width, stroked. */
export interface Stroke {
  readonly d: string;
  readonly color: Color;
  readonly width?: number;
  readonly dash?: number;
}

export interface Sprite {
  /** Sprites with one key are the same sprite. */
  readonly key: string;
  readonly look: keyof typeof LOOKS | keyof typeof LINES;
  /** A sprite that stays in one place has one point. */
  readonly route: Route;
  /** It is drawn between these times. */
  readonly from: number;
  readonly to: number;
  /** Its size, relative to the other marks. */
  readonly size?: number;
  /** It fades on its way. */
  readonly isLost?: boolean;
}

const circle = (r: number) => `M0 ${-r}a${r} ${r} 0 0 1 0 ${2 * r}a${r} ${r} 0 0 1 0 ${-2 * r}`;

/** The part of a circle from its top, clockwise. */
export function arcPath(r: number, part: number): string {
  if (part >= 0.999) return circle(r);
  const angle = 2 * Math.PI * Math.max(0, part);
  const end = [Math.sin(angle), -Math.cos(angle)].map((one) => (r * one).toFixed(2)).join(' ');
  return `M0 ${-r}A${r} ${r} 0 ${Number(part > 0.5)} 1 ${end}`;
}

/** The outer radius of the largest sprite, which is a waiting request. */
export const RADIUS = 9;

const LOOKS = {
  request: () => [{ d: circle(5.5), color: 'ink' }],
  answer: () => [
    { d: circle(7.5), color: 'teal' },
    { d: 'M-3.4 .2-1 2.6 3.4-2.4', color: 'ground', width: 1.9 },
  ],
  failure: () => [
    { d: circle(7.5), color: 'vermilion' },
    { d: 'M-2.8-2.8 2.8 2.8M2.8-2.8-2.8 2.8', color: 'ground', width: 1.9 },
  ],
  waiting: (progress) => [
    { d: circle(7.5), color: 'ground' },
    { d: circle(7.5), color: 'line-strong', width: 1.5 },
    { d: arcPath(7.5, 1 - progress), color: 'amber', width: 3 },
    { d: circle(3), color: 'amber' },
  ],
  message: () => [{ d: circle(3), color: 'violet' }],
  gossip: () => [{ d: circle(3), color: 'violet', width: 1.2 }],
  own: () => [{ d: circle(3), color: 'accent' }],
} satisfies Record<string, (progress: number) => Stroke[]>;

/** These draw their whole route. */
const LINES = {
  way: { color: 'line-strong', width: 0.8 },
  'stuck-way': { color: 'amber', width: 1.8, dash: 5 },
  'own-way': { color: 'accent', width: 2.5 },
} as const;

const isLine = (look: Sprite['look']): look is keyof typeof LINES => look in LINES;

/** Strokes around a point. Their coordinates are multiplied by `scale`. */
export interface Figure extends Point {
  readonly scale: number;
  readonly opacity: number;
  readonly strokes: readonly Stroke[];
}

/** Undefined unless the sprite is drawn at this time. `unit` is the size of the marks. */
export function figureOf(sprite: Sprite, now: number, unit: number): Figure | undefined {
  const { look, route, from, to, isLost, size = 1 } = sprite;
  if (now < from || now >= to) return undefined;
  if (isLine(look)) {
    const line: Omit<Stroke, 'd'> = LINES[look];
    const sizes = { width: line.width! * unit, dash: (line.dash ?? 0) * unit };
    return {
      x: 0,
      y: 0,
      scale: 1,
      opacity: 1,
      strokes: [{ ...line, ...sizes, d: svgPath(route) }],
    };
  }
  const progress = (now - from) / (to - from);
  const opacity = isLost ? Math.min(1, 2.5 * (1 - progress)) : 1;
  return {
    ...pointAlong(route, progress),
    scale: unit * size,
    opacity,
    strokes: LOOKS[look](progress),
  };
}

/** Lines lie below the other sprites. */
export const inLayers = (sprites: Iterable<Sprite>): Sprite[] =>
  [...sprites].toSorted((a, b) => Number(isLine(b.look)) - Number(isLine(a.look)));
