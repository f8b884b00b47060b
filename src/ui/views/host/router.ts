/** Right-angled wires that go around boxes, and cross borders but never run along them (A* on a grid). */
import type { Box, Size } from './sizes.ts';

export type Point = readonly [x: number, y: number];

export interface Connection {
  readonly from: Box;
  readonly to: Box;
  /** Wires of one bundle may merge. Wires of different bundles keep apart. */
  readonly bundle: string;
  /** The wire prefers the left and right edges of its boxes. */
  readonly isAcross: boolean;
}

const STEP = 4;
/** Costs, in steps of detour. */
const BEND = 8;
const CROSSING = 8;
const NEAR = 2;
const OVERLAP = 40;
const BLOCKED = 255;

/** A state is a grid point and an axis of travel: 2 * point, plus 1 if vertical. */
class Grid {
  readonly columns: number;
  readonly rows: number;
  readonly tolls: Uint8Array;

  constructor({ width, height }: Size) {
    this.columns = Math.floor(width / STEP) + 1;
    this.rows = Math.floor(height / STEP) + 1;
    this.tolls = new Uint8Array(2 * this.columns * this.rows);
  }

  stateAt(column: number, row: number, axis: number): number {
    const isInside = column >= 0 && row >= 0 && column < this.columns && row < this.rows;
    return isInside ? 2 * (row * this.columns + column) + axis : -1;
  }

  pointOf(state: number): Point {
    return [((state >> 1) % this.columns) * STEP, Math.floor((state >> 1) / this.columns) * STEP];
  }

  /** Raises the toll for travel along an axis, in a box and within `margin` of it. */
  charge(
    { x, y, width, height }: Box,
    margin: number,
    axis: number,
    toll: number,
    tolls = this.tolls,
  ): void {
    for (let row = Math.ceil((y - margin) / STEP); row * STEP <= y + height + margin; row++)
      for (
        let column = Math.ceil((x - margin) / STEP);
        column * STEP <= x + width + margin;
        column++
      ) {
        const state = this.stateAt(column, row, axis);
        if (state >= 0 && tolls[state]! < toll) tolls[state] = toll;
      }
  }

  /** The states just outside a box, each with its point on the edge. Those near the middle cost least. */
  doorsOf(
    { x, y, width, height }: Box,
    isAcross: boolean,
  ): Map<number, { edge: Point; cost: number }> {
    const doors = new Map<number, { edge: Point; cost: number }>();
    for (const axis of [0, 1]) {
      const [start, length, near, far] = axis
        ? [x, width, y, y + height]
        : [y, height, x, x + width];
      for (let at = Math.ceil((start + 7) / STEP); at * STEP <= start + length - 7; at++)
        for (const side of [near, far]) {
          const lane = side === near ? Math.floor(near / STEP) - 1 : Math.ceil(far / STEP) + 1;
          const state = axis ? this.stateAt(at, lane, 1) : this.stateAt(lane, at, 0);
          const offCenter = Math.abs(at - (start + length / 2) / STEP);
          const cost =
            Math.round(offCenter * Math.min(1.2, (axis ? 60 : 160) / length)) +
            (isAcross && axis ? 2 * BEND : 0);
          if (state >= 0 && this.tolls[state] !== BLOCKED)
            doors.set(state, { edge: axis ? [at * STEP, side] : [side, at * STEP], cost });
        }
    }
    return doors;
  }
}

function search(grid: Grid, tolls: Uint8Array, { from, to, isAcross }: Connection): Point[] {
  const starts = grid.doorsOf(from, isAcross);
  const goals = grid.doorsOf(to, isAcross);
  const costs = new Int32Array(tolls.length);
  const previous = new Int32Array(tolls.length);
  const isDone = new Uint8Array(tolls.length);
  // Costs are small integers, so the queue is one list for each estimated total.
  const queue: number[][] = [];
  let total = 0;
  const reach = (state: number, before: number, base: number) => {
    if (state < 0 || tolls[state] === BLOCKED) return;
    const cost = base + tolls[state]! + 1;
    if (costs[state] !== 0 && costs[state]! <= cost) return;
    costs[state] = cost;
    previous[state] = before;
    const [x, y] = grid.pointOf(state);
    const rest =
      Math.max(0, to.x - x, x - to.x - to.width) + Math.max(0, to.y - y, y - to.y - to.height);
    (queue[Math.max(total, cost + Math.floor(rest / STEP))] ??= []).push(state);
  };
  for (const [state, { cost }] of starts) reach(state, -1, cost);
  let best = { state: -1, cost: Infinity };
  for (; total < queue.length && total <= best.cost; total++)
    for (const state of queue[total] ?? []) {
      if (isDone[state]) continue;
      isDone[state] = 1;
      const cost = costs[state]!;
      const final = cost + (goals.get(state)?.cost ?? Infinity);
      if (final < best.cost) best = { state, cost: final };
      const [x, y] = grid.pointOf(state);
      const axis = state & 1;
      reach(grid.stateAt(x / STEP + 1 - axis, y / STEP + axis, axis), state, cost);
      reach(grid.stateAt(x / STEP - 1 + axis, y / STEP - axis, axis), state, cost);
      reach(state ^ 1, state, cost + BEND);
    }
  if (best.state < 0) return [];
  const points = [goals.get(best.state)!.edge];
  let { state } = best;
  for (; previous[state]! >= 0; state = previous[state]!)
    if (previous[state] === (state ^ 1)) points.unshift(grid.pointOf(state));
  return [starts.get(state)!.edge, ...points];
}

/** The straight parts of a line, as boxes without a width or without a height. */
export const segmentsOf = (points: readonly Point[]): Box[] =>
  points.slice(1).map(([x, y], i) => {
    const [fromX, fromY] = points[i]!;
    return {
      x: Math.min(x, fromX),
      y: Math.min(y, fromY),
      width: Math.abs(x - fromX),
      height: Math.abs(y - fromY),
    };
  });

export const edgesOf = (box: Box): Box[] =>
  [
    { ...box, height: 0 },
    { ...box, height: 0, y: box.y + box.height },
    { ...box, width: 0 },
    { ...box, width: 0, x: box.x + box.width },
  ].filter(({ width, height }) => width + height > 0);

/** Returns a line for each connection, which is empty if there is no way. `frames` may be crossed. */
export function route(
  connections: readonly Connection[],
  obstacles: readonly Box[],
  frames: readonly Box[],
  size: Size,
): Point[][] {
  if (connections.length === 0) return [];
  const grid = new Grid(size);
  for (const box of obstacles)
    for (const axis of [0, 1]) {
      grid.charge(box, 3, axis, BLOCKED);
      grid.charge(box, 7, axis, 2 * NEAR);
      grid.charge(box, 13, axis, 1);
    }
  for (const edge of frames.flatMap(edgesOf)) {
    const axis = Number(edge.width === 0);
    grid.charge(edge, 4, axis, BLOCKED);
    grid.charge(edge, 8, axis, NEAR);
    grid.charge(edge, 2, 1 - axis, NEAR);
  }
  const drawn: { bundle: string; segment: Box }[] = [];
  return connections.map((connection) => {
    const tolls = grid.tolls.slice();
    for (const { bundle, segment } of drawn) {
      if (bundle === connection.bundle) continue;
      const axis = Number(segment.width === 0);
      grid.charge(segment, 0, axis, OVERLAP, tolls);
      grid.charge(segment, STEP, axis, 4 * NEAR, tolls);
      grid.charge(segment, 0, 1 - axis, CROSSING, tolls);
    }
    const points = search(grid, tolls, connection);
    drawn.push(...segmentsOf(points).map((segment) => ({ bundle: connection.bundle, segment })));
    return points;
  });
}
