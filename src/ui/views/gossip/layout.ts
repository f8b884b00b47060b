/** Node positions for the Gossip picture: one ring per network partition, at the most detail that fits. */

export interface Point {
  readonly x: number;
  readonly y: number;
}
export interface Size {
  readonly width: number;
  readonly height: number;
}
export type Shape = 'disc' | 'pill' | 'dot';

export interface Layout {
  readonly shape: Shape;
  /** The size of one node. */
  readonly node: Size;
  readonly centers: ReadonlyMap<string, Point>;
  /** The x coordinates of the walls between partitions. */
  readonly walls: readonly number[];
}

const GAP = 4;
const WALL_WIDTH = 28;
const MAX_NAMED = 40;

export function layOut(partitions: readonly (readonly string[])[], area: Size): Layout {
  const names = partitions.flat();
  const longest = Math.max(...names.map((name) => name.length));
  const square = (shape: Shape, side: number) => [shape, { width: side, height: side }] as const;
  const shapes = [
    ...(longest <= 6 && names.length <= 10
      ? [104, 88, 76, 68].slice(names.length > 4 ? 2 : 0).map((side) => square('disc', side))
      : []),
    ...(names.length <= MAX_NAMED
      ? [['pill', { width: Math.ceil(30 + 7 * longest), height: 24 }] as const]
      : []),
    ...[24, 16, 10, 6].map((side) => square('dot', side)),
  ];
  // If the partitions don't fit side by side, the picture marks each cut link instead.
  for (const groups of [partitions, [names]])
    for (const [shape, node] of shapes) {
      const placed = placeGroups(groups, area, shape, node);
      if (placed) return { shape, node, ...placed };
    }
  return { shape: 'dot', node: { width: 0, height: 0 }, centers: new Map(), walls: [] };
}

function placeGroups(groups: readonly (readonly string[])[], area: Size, shape: Shape, node: Size) {
  const gap = shape === 'disc' ? 4 * GAP : GAP;
  const cell = { width: node.width + gap, height: node.height + gap };
  const spare = area.width - (groups.length - 1) * WALL_WIDTH - groups.length * cell.width;
  if (spare < 0 || area.height < node.height) return undefined;
  const weights = groups.map((group) => group.length - 0.8);
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  const centers = new Map<string, Point>();
  const walls: number[] = [];
  let left = 0;
  for (const [i, group] of groups.entries()) {
    const width = cell.width + (spare * weights[i]!) / total;
    const radius = { x: (width - node.width) / 2, y: (area.height - node.height) / 2 };
    const points =
      (shape === 'dot' ? undefined : ring(group.length, radius, cell)) ??
      (shape === 'disc' ? undefined : grid(group.length, radius, cell));
    if (!points) return undefined;
    for (const [k, { x, y }] of points.entries())
      centers.set(group[k]!, { x: left + width / 2 + x, y: area.height / 2 + y });
    if (i > 0) walls.push(left - WALL_WIDTH / 2);
    left += width + WALL_WIDTH;
  }
  return { centers, walls };
}

/** Points on an ellipse or, if they would overlap, on a squarer curve. */
function ring(count: number, radius: Point, cell: Size): Point[] | undefined {
  if (count === 1) return [{ x: 0, y: 0 }];
  const round = { x: Math.min(radius.x, 2 * radius.y), y: Math.min(radius.y, 1.5 * radius.x) };
  const curves = [[round, 2] as const, ...[2, 3, 5].map((power) => [radius, power] as const)];
  for (const [{ x, y }, power] of curves) {
    const bend = (value: number) => Math.sign(value) * Math.abs(value) ** (2 / power);
    const curve = Array.from({ length: STEPS + 1 }, (_, step) => {
      const angle = (2 * Math.PI * step) / STEPS;
      return { x: x * bend(Math.sin(angle)), y: -y * bend(Math.cos(angle)) };
    });
    const points = spaceEvenly(curve, count, cell);
    if (points.every((a, i) => points.slice(0, i).every((b) => cellsApart(a, b, cell) >= 1)))
      return points;
  }
  return undefined;
}

const STEPS = 1440;

/** Two nodes overlap if this distance is less than 1. */
function cellsApart(a: Point, b: Point, cell: Size): number {
  return Math.max(Math.abs(a.x - b.x) / cell.width, Math.abs(a.y - b.y) / cell.height);
}

function spaceEvenly(curve: readonly Point[], count: number, cell: Size): Point[] {
  let length = 0;
  const lengths = curve.map(
    (point, i) => (length += cellsApart(point, curve[i - 1] ?? point, cell)),
  );
  return Array.from(
    { length: count },
    (_, i) => curve[lengths.findIndex((along) => along >= (length * i) / count)]!,
  );
}

function grid(count: number, radius: Point, cell: Size): Point[] | undefined {
  const maxColumns = Math.floor((2 * radius.x) / cell.width) + 1;
  const maxRows = Math.floor((2 * radius.y) / cell.height) + 1;
  if (count > maxColumns * maxRows) return undefined;
  const columns = Math.min(count, Math.ceil(Math.sqrt((count * maxColumns) / maxRows)));
  const rows = Math.ceil(count / columns);
  const along = (index: number, of: number, half: number, step: number) =>
    (index - (of - 1) / 2) * Math.min(2.5 * step, (2 * half) / Math.max(1, of - 1));
  return Array.from({ length: count }, (_, i) => ({
    x: along(i % columns, columns, radius.x, cell.width),
    y: along(Math.floor(i / columns), rows, radius.y, cell.height),
  }));
}

export function between(from: Point, to: Point, fraction: number): Point {
  return { x: from.x + (to.x - from.x) * fraction, y: from.y + (to.y - from.y) * fraction };
}

/** The part of the line between two nodes that is outside both of them. */
export function lineBetween(
  layout: Layout,
  a: string,
  b: string,
): readonly [Point, Point] | undefined {
  const [from, to] = [layout.centers.get(a), layout.centers.get(b)];
  if (!from || !to || from === to) return undefined;
  const { shape, node } = layout;
  const distance =
    shape === 'pill'
      ? cellsApart(from, to, node)
      : Math.hypot(to.x - from.x, to.y - from.y) / node.width;
  return [between(from, to, 0.5 / distance), between(to, from, 0.5 / distance)];
}

/** The first wall on a line, as a fraction of the line's length. */
export function wallOn({ walls }: Layout, from: Point, to: Point): number | undefined {
  const fractions = walls.map((x) => (x - from.x) / (to.x - from.x));
  return fractions.filter((at) => at > 0 && at < 1).sort((a, b) => a - b)[0];
}
