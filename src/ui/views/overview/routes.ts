/** Routes through the gaps of the grid: the LAN below the nodes, and its faulty links. */
import type { Route } from '../marks/ways.ts';
import { ARC_DEPTH, type Grid, type Rect } from './layout.ts';

const middle = ({ x, width }: Rect) => x + width / 2;

/** From a node's border at `y` to the side of a tile, past the tiles in between. */
export function toSideOf(tile: Rect, y: number): Route {
  const x = tile.x - 2;
  const level = tile.y + tile.height / 2;
  return [
    { x, y },
    { x, y: level },
    { x: tile.x, y: level },
  ];
}

/** A route that only these two nodes share: half an ellipse below their row, or the LAN between rows. */
export function arcBetween(grid: Grid, from: Rect, to: Rect): Route {
  const isCovered = grid.boxes.some(({ y }) => y === from.y + from.height + grid.gap.height);
  if (from.y !== to.y || isCovered) return overLan(grid, from, to);
  const distance = Math.abs(to.x - from.x) / (from.width + grid.gap.width);
  // Longer arcs start farther out and reach deeper, so that they enclose the shorter ones.
  const inset = (Math.sign(to.x - from.x) * from.width * 0.3) / distance;
  const start = middle(from) + inset;
  const end = middle(to) - inset;
  const depth = grid.gap.height + ARC_DEPTH - 10 - 10 / distance;
  return Array.from({ length: 25 }, (_, i) => ({
    x: start + ((end - start) * (1 - Math.cos((i * Math.PI) / 24))) / 2,
    y: from.y + from.height + depth * Math.sqrt(Math.sin((i * Math.PI) / 24)),
  }));
}

/** From the bottom of one node to the bottom of another, over the LAN. */
export function overLan(
  { gap }: Grid,
  from: Rect,
  to: Rect,
  [start, end] = [middle(from), middle(to)],
): Route {
  const port = (box: Rect) => ({ x: box === from ? start : end, y: box.y + box.height });
  const lane = (box: Rect, x = port(box).x) => ({ x, y: box.y + box.height + gap.height * 0.55 });
  if (from.y === to.y) return [port(from), lane(from), lane(to), port(to)];
  const [left, right] = from.x <= to.x ? [from, to] : [to, from];
  const side = left.x === right.x ? left.x + left.width + gap.width / 2 : right.x - gap.width / 2;
  return [port(from), lane(from), lane(from, side), lane(to, side), lane(to), port(to)];
}
