/** The ways of requests: from the clients to a node's port, across the routing mesh, and from a port to a task. */
import { curve, type Route } from '../marks/ways.ts';
import { centerOf, type Point, type Rect } from './layout.ts';
import type { Places } from './picture.ts';

/** The ways leave the clients' bar across this part of its width. */
const FAN = 0.4;
/** The distance of a way from the tiles that it passes. */
const GUTTER = 3;

/** A curve that leaves and arrives vertically. `bend`: the part of the height at which it runs sideways. */
function drop(from: Point, to: Point, bend = 0.5): Route {
  const y = from.y + (to.y - from.y) * bend;
  return curve(from, { x: from.x, y }, { x: to.x, y }, to);
}

/** From the top of the first row to a node's port, through the gaps if the node is in a lower row. */
function descent({ grid }: Places, box: Rect, port: Rect): Point[] {
  const top = grid.boxes[0]!.y;
  const end = centerOf(port);
  if (box.y === top) return [{ x: end.x, y: port.y }, end];
  const side = box.x - grid.gap.width / 2;
  const level = box.y - grid.gap.height * 0.75;
  return [
    { x: side, y: top - port.height / 2 },
    { x: side, y: level },
    { x: end.x, y: level },
    end,
  ];
}

function descentTo(places: Places, node: string): Point[] | undefined {
  const box = places.box(node);
  return box && descent(places, box, places.port(node)!);
}

/** Ends at the center of the node's port. */
export function fromClients(places: Places, node: string): Route | undefined {
  const { clients, grid } = places;
  const down = descentTo(places, node);
  if (!down) return undefined;
  const share = (down[0]!.x - centerOf(grid.mesh).x) / grid.mesh.width;
  // The ways fan out from above the middle node, also if the services have pushed the clients aside.
  const reach = (clients.width * (1 - FAN)) / 2 - clients.height;
  const offset = Math.max(-reach, Math.min(reach, centerOf(grid.mesh).x - centerOf(clients).x));
  const start = {
    x: centerOf(clients).x + offset + share * clients.width * FAN,
    y: clients.y + clients.height,
  };
  // An early bend keeps the way clear of the marks beside other ports.
  return [...drop(start, down[0]!, 0.25), ...down.slice(1)];
}

/** An arch from the center of one port to the center of another. */
export function acrossMesh(places: Places, from: string, to: string): Route | undefined {
  const up = descentTo(places, from)?.toReversed();
  const down = descentTo(places, to);
  if (!up || !down) return undefined;
  const start = up.at(-1)!;
  const end = down[0]!;
  // A short arch is low, so that answers on the clients' ways don't seem to travel on it.
  const height = Math.min(44, 10 + Math.abs(end.x - start.x) / 22);
  const y = Math.min(start.y, Math.max(places.grid.mesh.y - 8, start.y - height));
  const lean = (end.x - start.x) * 0.25;
  const arch = curve(start, { x: start.x + lean, y }, { x: end.x - lean, y }, end);
  return [...up.slice(0, -1), ...arch, ...down.slice(1)];
}

/** From the center of a node's port to the top of a tile or, below the first row, to its side. */
export function toTask(places: Places, node: string, name: string | undefined): Route | undefined {
  const port = places.port(node);
  const tile = places.tile(node, name);
  if (!port || !tile) return undefined;
  const center = centerOf(port);
  const start = { x: center.x, y: Math.min(port.y + port.height, tile.top) };
  if (tile.isOnTop) return [center, ...drop(start, { x: centerOf(tile).x, y: tile.y })];
  const x = tile.x - GUTTER;
  const { y } = centerOf(tile);
  return [center, ...drop(start, { x, y: tile.top }), { x, y }, { x: tile.x, y }];
}
