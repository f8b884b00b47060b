/** Routes right-angled lines around boxes, along the lanes between them. */
import type { Box } from './sizes';

export type Point = readonly [x: number, y: number];

/** A point on a box's edge, and the point in the lane next to it. */
type End = readonly [edge: Point, lane: Point];

export interface Connection {
  readonly from: Box;
  readonly to: Box;
  /** Where the line meets the top or bottom edge of `to`: 0 is the left corner and 1 the right one. */
  readonly at: number;
  /** Lines of one bundle may share a lane. Lines of different bundles avoid that. */
  readonly bundle: string;
}

/** Costs, in pixels of detour. */
const BEND = 24;
const SHARED_LANE = 3;

function endsOf({ x, y, width, height }: Box, at: number, margin: number): End[] {
  const [alongX, alongY] = [Math.round(x + width * at), Math.round(y + height / 2)];
  return [
    [
      [alongX, y],
      [alongX, y - margin],
    ],
    [
      [alongX, y + height],
      [alongX, y + height + margin],
    ],
    [
      [x, alongY],
      [x - margin, alongY],
    ],
    [
      [x + width, alongY],
      [x + width + margin, alongY],
    ],
  ];
}

export const isInside = ({ x, y, width, height }: Box, [px, py]: Point): boolean =>
  px > x - 1 && px < x + width + 1 && py > y - 1 && py < y + height + 1;

/** The crossings of the lanes, with each one's unobstructed neighbors. */
function gridOf(obstacles: readonly Box[], ends: readonly End[], margin: number) {
  const lanes = (values: number[]) => [...new Set(values)].sort((a, b) => a - b);
  const xs = lanes([
    ...obstacles.flatMap((b) => [b.x - margin, b.x + b.width + margin]),
    ...ends.map(([, [x]]) => x),
  ]);
  const ys = lanes([
    ...obstacles.flatMap((b) => [b.y - margin, b.y + b.height + margin]),
    ...ends.map(([, [, y]]) => y),
  ]);
  const points = ys.flatMap((y) => xs.map((x): Point => [x, y]));
  const isFree = (point: Point) => !obstacles.some((box) => isInside(box, point));
  const free = points.map(isFree);
  const neighbors = points.map((): number[] => []);
  points.forEach(([x, y], a) => {
    for (const b of (a + 1) % xs.length === 0 ? [a + xs.length] : [a + 1, a + xs.length]) {
      if (!free[a] || !free[b] || !isFree([(x + points[b]![0]) / 2, (y + points[b]![1]) / 2]))
        continue;
      neighbors[a]!.push(b);
      neighbors[b]!.push(a);
    }
  });
  return {
    points,
    neighbors,
    indexOf: ([x, y]: Point) => ys.indexOf(y) * xs.length + xs.indexOf(x),
  };
}

/** Returns a line for each connection, empty if there is no way. It avoids running along any y of `taken`. */
export function route(
  connections: readonly Connection[],
  obstacles: readonly Box[],
  margin: number,
  taken: readonly number[],
): Point[][] {
  if (connections.length === 0) return [];
  const ends = connections.map(
    ({ from, to, at }) => [endsOf(from, 0.5, margin), endsOf(to, at, margin)] as const,
  );
  const { points, neighbors, indexOf } = gridOf(obstacles, ends.flat(2), margin);
  const owners = new Map<number, string>();
  const segment = (a: number, b: number) => Math.min(a, b) * points.length + Math.max(a, b);
  // A state is a crossing and the direction of arrival: 2 * crossing, plus 1 if vertical.
  const stateOf = ([edge, lane]: End) => 2 * indexOf(lane) + Number(edge[0] === lane[0]);
  return connections.map(({ bundle }, i) => {
    const [starts, goals] = ends[i]!;
    const costs = new Float64Array(2 * points.length).fill(Infinity);
    const previous = new Int32Array(2 * points.length).fill(-1);
    const queue = new Set(starts.map(stateOf));
    for (const state of queue) costs[state] = 0;
    for (const state of queue) {
      queue.delete(state);
      const [x, y] = points[state >> 1]!;
      for (const b of neighbors[state >> 1]!) {
        const next = 2 * b + Number(points[b]![0] === x);
        const isTaken =
          (owners.get(segment(state >> 1, b)) ?? bundle) !== bundle ||
          (points[b]![1] === y && taken.some((other) => Math.abs(other - y) < 7));
        const length = Math.abs(points[b]![0] - x) + Math.abs(points[b]![1] - y);
        const cost =
          costs[state]! + length * (isTaken ? SHARED_LANE : 1) + ((state ^ next) & 1) * BEND;
        if (cost >= costs[next]!) continue;
        [costs[next], previous[next]] = [cost, state];
        queue.add(next);
      }
    }
    const [best] = goals
      .flatMap((goal) =>
        [0, 1].map((bend) => {
          const state = stateOf(goal) ^ bend;
          return { goal, state, cost: costs[state]! + bend * BEND };
        }),
      )
      .filter(({ cost }) => cost < Infinity)
      .sort((a, b) => a.cost - b.cost);
    if (!best) return [];
    const path = [best.state];
    while (previous[path[0]!]! >= 0) path.unshift(previous[path[0]!]!);
    path.slice(1).forEach((state, at) => owners.set(segment(path[at]! >> 1, state >> 1), bundle));
    const [edge] = starts.find((start) => stateOf(start) === path[0])!;
    return corners([edge, ...path.map((state) => points[state >> 1]!), best.goal[0]]);
  });
}

const corners = (line: readonly Point[]) =>
  line.filter((_, i) => {
    const [before, after] = [line[i - 1], line[i + 1]];
    return !before || !after || (before[0] !== after[0] && before[1] !== after[1]);
  });
