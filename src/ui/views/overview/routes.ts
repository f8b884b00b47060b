/** Routes through the gaps of the grid: requests use the gaps above the nodes, and messages those below. */
import type { Grid, Point, Rect } from './layout';

export type Route = readonly Point[];

const middle = ({ x, width }: Rect) => x + width / 2;

/** The line along which requests cross the routing mesh. */
export const meshLine = ({ mesh }: Grid): number => mesh.y + mesh.height;

/** From the routing mesh down to the top of a node. */
export function fromMesh(grid: Grid, box: Rect): Route {
  const [x, top] = [middle(box), meshLine(grid)];
  if (box.y === grid.boxes[0]!.y)
    return [
      { x, y: top },
      { x, y: box.y },
    ];
  const side = box.x - grid.gap.width / 2;
  const lane = box.y - grid.gap.height * 0.3;
  return [
    { x: side, y: top },
    { x: side, y: lane },
    { x, y: lane },
    { x, y: box.y },
  ];
}

/** From the top of a node to one of its tiles. */
export function toTile(box: Rect, tile: Rect): Route {
  const y = box.y + Math.min(9, (tile.y - box.y) / 2);
  const x = middle(tile);
  return [
    { x: middle(box), y: box.y },
    { x: middle(box), y },
    { x, y },
    { x, y: tile.y },
  ];
}

/** From the bottom of a node to one of its tiles. */
export function toTileFromBelow(box: Rect, tile: Rect): Route {
  const [x, y] = [middle(box), tile.y + tile.height];
  return [
    { x, y: box.y + box.height },
    { x, y: y + 3 },
    { x: middle(tile), y: y + 3 },
    { x: middle(tile), y },
  ];
}

/** From the bottom of one node to the bottom of another, over the LAN. */
export function overLan({ gap }: Grid, from: Rect, to: Rect): Route {
  const port = (box: Rect) => ({ x: middle(box), y: box.y + box.height });
  const lane = (box: Rect, x = middle(box)) => ({ x, y: box.y + box.height + gap.height * 0.45 });
  if (from.y === to.y) return [port(from), lane(from), lane(to), port(to)];
  const [left, right] = from.x <= to.x ? [from, to] : [to, from];
  const side = left.x === right.x ? left.x + left.width + gap.width / 2 : right.x - gap.width / 2;
  return [port(from), lane(from), lane(from, side), lane(to, side), lane(to), port(to)];
}

/** The point at this fraction of the route's length. */
export function pointAlong(route: Route, fraction: number): Point {
  const lengths = route.slice(1).map(({ x, y }, i) => Math.hypot(x - route[i]!.x, y - route[i]!.y));
  let left = fraction * lengths.reduce((sum, length) => sum + length, 0);
  for (const [i, length] of lengths.entries()) {
    const [a, b] = [route[i]!, route[i + 1]!];
    if (left < length)
      return { x: a.x + ((b.x - a.x) * left) / length, y: a.y + ((b.y - a.y) * left) / length };
    left -= length;
  }
  return route.at(-1)!;
}

export const svgPath = (route: Route): string =>
  route.map(({ x, y }, i) => `${i === 0 ? 'M' : 'L'}${x},${y}`).join('');
