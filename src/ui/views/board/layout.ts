/** Node positions: one ring per side of a partition, with the largest nodes that fit. */
import { textEms } from '../../kit/measure-text.ts';
import type { Size } from '../../kit/use-size.ts';
import { overlap, type Box, type Point } from './geometry.ts';

export interface Needs {
  readonly groups: readonly (readonly string[])[];
  readonly area: Size;
  /** The heights of a side's heading, and of the crown above a node. */
  readonly heading: number;
  readonly crown: number;
  /** The most buttons that a node can have beside it. */
  readonly buttons: number;
}

interface Shape {
  readonly shape: 'disc' | 'pill' | 'dot';
  readonly node: Size;
  readonly crown: number;
  /** The room for a node's note and buttons. */
  readonly aside: Size;
}

export interface Place {
  readonly node: Box;
  readonly aside: Box;
  /** Whether the node is on the left of its ring. Its clock goes on the outside. */
  readonly isLeft: boolean;
  readonly align: 'center' | 'left' | 'right';
}

export interface Layout extends Pick<Shape, 'shape' | 'crown'>, Pick<Needs, 'area' | 'heading'> {
  readonly places: ReadonlyMap<string, Place>;
  readonly sides: readonly Box[];
}

export const WALL = 1.6;
/** These heights match board.css. */
const LINE = 1.5;
const BUTTONS = 2.5;
const GAP = 0.4;

function shapesOf({ groups, area, crown, buttons }: Needs): Shape[] {
  const names = groups.flat();
  const name = Math.min(9, Math.max(...names.map((each) => textEms(each))));
  const square = (side: number) => ({ width: side, height: side });
  const asides =
    buttons > 1
      ? [
          { width: 23, height: LINE + BUTTONS },
          { width: 11.5, height: LINE + 2 * BUTTONS },
        ]
      : [13, 10, 7].map((width) => ({ width, height: LINE + buttons * BUTTONS }));
  // Messages need most of the room.
  const largest = Math.max(
    4.4,
    Math.sqrt((area.width * area.height) / (names.length + 2)) / (buttons > 0 ? 2.3 : 2.05),
  );
  const diameters = [8, 7, 6.2, 5.6, 5, 4.4].filter((d) => d <= largest && d >= name + 0.6);
  const pill = { shape: 'pill', node: { width: name + 1.2, height: 2 }, crown } as const;
  return [
    ...diameters.flatMap((side) =>
      asides.map((aside) => ({ shape: 'disc', node: square(side), crown, aside }) as const),
    ),
    ...asides.map((aside) => ({ ...pill, aside })),
    { ...pill, aside: square(0) },
    { ...pill, crown: 0, aside: square(0) },
    ...[1.8, 1.2, 0.6].map(
      (side) => ({ shape: 'dot', node: square(side), crown: 0, aside: square(0) }) as const,
    ),
  ];
}

export function layOut(needs: Needs): Layout {
  // If the sides don't fit next to each other, all nodes share one.
  for (const groups of [needs.groups, [needs.groups.flat()]])
    for (const shape of shapesOf(needs)) {
      const layout = placeGroups({ ...needs, groups }, shape);
      if (layout) return layout;
    }
  return { ...needs, shape: 'dot', places: new Map(), sides: [] };
}

function placeGroups({ groups, area, heading }: Needs, shape: Shape): Layout | undefined {
  const { node, aside, crown } = shape;
  const cell = {
    width: Math.max(node.width, aside.width) + GAP,
    height: crown + node.height + aside.height + GAP,
  };
  const spare = area.width - (groups.length - 1) * WALL - groups.length * cell.width;
  const height = area.height - heading - cell.height;
  if (spare < 0 || height < 0) return undefined;
  const weightOf = (group: readonly string[]) => group.length - 0.7;
  const total = groups.reduce((sum, group) => sum + weightOf(group), 0);
  const middle = (area.height + heading + crown - aside.height) / 2;
  const places = new Map<string, Place>();
  const sides: Box[] = [];
  let left = 0;
  for (const group of groups) {
    const width = cell.width + (spare * weightOf(group)) / total;
    const side = { x: left + width / 2, y: area.height / 2, width, height: area.height };
    const room = { width: width - cell.width, height };
    const points =
      ring(group.length, room, cell) ??
      (shape.shape === 'disc' ? undefined : grid(group.length, room, cell));
    if (!points) return undefined;
    const boxes = points.map(({ x, y }) => ({ ...node, x: side.x + x, y: middle + y }));
    for (const [i, box] of boxes.entries())
      places.set(group[i]!, placeAside(box, boxes, side, shape, box.y < middle - 1));
    sides.push(side);
    left += width + WALL;
  }
  return { shape: shape.shape, crown, area, heading, places, sides };
}

/** Below an upper node, its note would be in the way of its messages, so it goes to the outside if it can. */
function placeAside(
  node: Box,
  all: readonly Box[],
  side: Box,
  shape: Shape,
  isUpper: boolean,
): Place {
  const { aside, crown } = shape;
  const below = (box: Box) => ({ ...aside, x: box.x, y: box.y + (box.height + aside.height) / 2 });
  const sign = node.x < side.x - 1 ? -1 : 1;
  const outside = {
    ...aside,
    x: node.x + sign * ((node.width + aside.width) / 2 + 0.8),
    y: node.y,
  };
  const isClear = (other: Box) =>
    other === node ||
    overlap(outside, { ...other, height: other.height + 2 * crown }) +
      overlap(outside, below(other)) ===
      0;
  const fits =
    Math.abs(outside.x - side.x) <= (side.width - aside.width) / 2 && node.y >= aside.height / 2;
  return isUpper && fits && all.length <= 7 && all.every(isClear)
    ? { node, isLeft: sign < 0, aside: outside, align: sign > 0 ? 'left' : 'right' }
    : { node, isLeft: sign < 0, aside: below(node), align: 'center' };
}

/** Points on an ellipse or, if they would overlap, on a squarer curve, stretched to fill the room. */
function ring(count: number, room: Size, cell: Size): Point[] | undefined {
  const width = Math.min(room.width, Math.max(26, 3 * room.height, count * 4));
  const height = Math.min(room.height, Math.max(16, 1.5 * room.width));
  // With an odd count, the first node is at the top. Two nodes take the longer way.
  const turn = count % 2 === 0 && (count > 2 || width > height) ? 0.5 : 0;
  for (const power of [1, 0.8, 0.6]) {
    const along = (wave: (angle: number) => number, length: number) => {
      const values = Array.from({ length: count }, (_, i) => {
        const value = -wave((2 * Math.PI * (i + turn)) / count);
        return Math.sign(value) * Math.abs(value) ** power;
      });
      const low = Math.min(...values);
      const high = Math.max(...values);
      return values.map((value) => (length * (value - (low + high) / 2)) / Math.max(1, high - low));
    };
    const ys = along(Math.cos, height);
    const cells = along(Math.sin, width).map((x, i) => ({ ...cell, x, y: ys[i]! }));
    if (cells.every((a, i) => cells.slice(0, i).every((b) => overlap(a, b) === 0))) return cells;
  }
  return undefined;
}

function grid(count: number, room: Size, cell: Size): Point[] | undefined {
  const maxColumns = Math.floor(room.width / cell.width) + 1;
  const maxRows = Math.floor(room.height / cell.height) + 1;
  if (count > maxColumns * maxRows) return undefined;
  const columns = Math.min(count, Math.ceil(Math.sqrt((count * maxColumns) / maxRows)));
  const rows = Math.ceil(count / columns);
  const along = (index: number, of: number, length: number, step: number) =>
    (index - (of - 1) / 2) * Math.min(2.5 * step, length / Math.max(1, of - 1));
  return Array.from({ length: count }, (_, i) => ({
    x: along(i % columns, columns, room.width, cell.width),
    y: along(Math.floor(i / columns), rows, room.height, cell.height),
  }));
}
