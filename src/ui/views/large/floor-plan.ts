/** The layout of a large cluster: zones contain racks, and a rack is a square of dots. */
import { locationOf } from '../../../api/index.ts';

export interface Point {
  readonly x: number;
  readonly y: number;
}
export interface Area extends Point {
  readonly name: string;
  readonly width: number;
  readonly height: number;
}

export interface FloorPlan {
  readonly zones: readonly Area[];
  readonly racks: readonly Area[];
  /** The center of each node's dot. */
  readonly points: readonly Point[];
  /** The distance between neighboring dots. */
  readonly pitch: number;
}

interface Space {
  readonly width: number;
  readonly height: number;
  /** The height of a zone's label. The gaps scale with it. */
  readonly label: number;
}

const SIDE = 5;
/** A rack's size with its margin, in dots. */
const CELL = SIDE + 0.7;

export const numberOf = (node: string): number => Number(node.slice('node'.length));

/** `size` is the cluster's initial size, which determines the zones. */
export function floorPlan(numbers: readonly number[], size: number, space: Space): FloorPlan {
  const racksByZone = new Map<string, Set<number>>();
  for (const { zone, rack } of numbers.map((number) => locationOf(number, size)))
    racksByZone.set(zone, (racksByZone.get(zone) ?? new Set<number>()).add(rack));
  const most = Math.max(1, ...[...racksByZone.values()].map((racks) => racks.size));
  const { across, columns, width, height, gap, cell, pitch } = bestFit(
    racksByZone.size,
    most,
    space,
  );
  const racks = new Map<number, Area>();
  const zones = [...racksByZone].map(([name, own], z): Area => {
    const x = (z % across) * (width + gap);
    const y = Math.floor(z / across) * (height + gap);
    const margin = 0.2 * pitch;
    for (const [r, rack] of [...own].entries()) {
      racks.set(rack, {
        name: `rack${rack}`,
        x: x + gap / 2 + (r % columns) * cell.x + margin,
        y: y + space.label + Math.floor(r / columns) * cell.y + margin,
        width: cell.x - 2 * margin,
        height: cell.y - 2 * margin,
      });
    }
    return { name, x, y, width, height };
  });
  const points = numbers.map((number) => {
    const rack = racks.get(locationOf(number, size).rack)!;
    const slot = (number - 1) % SIDE ** 2;
    return {
      x: rack.x + rack.width / 2 + (((slot % SIDE) - 2) * cell.x) / CELL,
      y: rack.y + rack.height / 2 + ((Math.floor(slot / SIDE) - 2) * cell.y) / CELL,
    };
  });
  return { zones, racks: [...racks.values()], points, pitch };
}

/** Tries each grid of zones and of racks, and returns the one with the largest dots. */
function bestFit(zones: number, racks: number, space: Space) {
  const gap = space.label / 3;
  const fits = [2, Math.max(1, zones), 1].flatMap((across) => {
    const width = (space.width + gap) / across - gap;
    const height = (space.height + gap) / Math.ceil(zones / across) - gap;
    return Array.from({ length: racks }, (_, i) => {
      const columns = i + 1;
      const rows = Math.ceil(racks / (i + 1));
      const cell = { x: (width - gap) / columns, y: (height - space.label - gap / 2) / rows };
      const pitch = Math.max(1, Math.min(cell.x, cell.y) / CELL);
      // Empty places in the grid would look like missing racks.
      const score = (pitch * racks) / (columns * rows);
      return { across, columns, width, height, gap, cell, pitch, score };
    });
  });
  return fits.reduce((best, fit) => (fit.score > best.score ? fit : best));
}

function cheapest(points: readonly Point[], costOf: (point: Point) => number, limit: number) {
  let found: number | undefined;
  let least = limit;
  points.map(costOf).forEach((cost, i) => {
    if (cost < least) [found, least] = [i, cost];
  });
  return found;
}

export const dotAt = ({ points, pitch }: FloorPlan, at: Point): number | undefined =>
  cheapest(points, ({ x, y }) => Math.hypot(x - at.x, y - at.y), pitch);

/** The next dot in a direction, or `from` at the edge. */
export function neighborOf({ points }: FloorPlan, from: number, direction: Point): number {
  const costOf = (point: Point) => {
    const x = point.x - points[from]!.x;
    const y = point.y - points[from]!.y;
    const ahead = x * direction.x + y * direction.y;
    return ahead < 0.5 ? Infinity : ahead + 10 * Math.abs(x * direction.y - y * direction.x);
  };
  return cheapest(points, costOf, Infinity) ?? from;
}
