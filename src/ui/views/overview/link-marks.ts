/** The lines of faulty links, and a free place on them for each fault's icon. */
import { MARK_SIZE } from '../faults/mark-size.ts';
import { pointAlong, type Route } from '../marks/ways.ts';
import { centerOf, type Point } from './layout.ts';
import type { Places } from './picture.ts';
import { arcBetween, overLan } from './routes.ts';
import { pairsOf, type LinkFault } from './troubles.ts';

/** With more lines than this, the row below the scene tells more than they could. */
const MAX_LINES = 40;
/** The line of a node's own links reaches this far to either side. */
const REACH = 56;
/** The places on a line that an icon tries, as parts of its length. */
const STOPS = [0.5, 0.32, 0.68, 0.16, 0.84, 0.41, 0.59, 0.24, 0.76];

interface Line {
  readonly route: Route;
  readonly isOneWay?: boolean;
  /** Set if the line is one link. */
  readonly link?: { readonly from: string; readonly to: string };
}

export interface LinkMark extends Line {
  readonly fault: LinkFault;
  readonly at: Point;
}

function linesOf({ place }: LinkFault, { grid, names, box }: Places): Line[] {
  if (place.kind === 'links')
    return pairsOf(place, names).map(([from, to]) => ({
      route: arcBetween(grid, box(from)!, box(to)!),
      isOneWay: place.isOneWay,
      link: { from, to },
    }));
  if (place.kind === 'all-links')
    return grid.boxes.slice(1).flatMap((to, i) => {
      const from = grid.boxes[i]!;
      const isColumn = from.x === to.x;
      return from.y === to.y || isColumn ? [{ route: overLan(grid, from, to) }] : [];
    });
  return place.nodes.flatMap((node) => {
    const own = box(node);
    if (!own) return [];
    const { x } = centerOf(own);
    const y = own.y + own.height + grid.gap.height * 0.55;
    const reach = Math.min(REACH, own.width / 2);
    return [
      {
        route: [
          { x: x - reach, y },
          { x: x + reach, y },
        ],
      },
    ];
  });
}

export function linkMarks(faults: readonly LinkFault[], places: Places): LinkMark[] {
  const taken: Point[] = [];
  const ports = places.names.map((name) => places.port(name)!);
  const isOnPort = ({ x, y }: Point) =>
    ports.some((port) => {
      const center = centerOf(port);
      const isLevel = Math.abs(center.y - y) < (port.height + MARK_SIZE) / 2;
      return isLevel && Math.abs(center.x - x) < (port.width + MARK_SIZE) / 2;
    });
  const isFree = (at: Point) =>
    !isOnPort(at) && taken.every(({ x, y }) => Math.hypot(at.x - x, at.y - y) >= MARK_SIZE);
  const lines = faults.map((fault) => linesOf(fault, places).map((line) => ({ ...line, fault })));
  // Faults of few links come first, so that a fault of many links leaves them their lines and places.
  return lines
    .sort((a, b) => a.length - b.length)
    .flat()
    .slice(0, MAX_LINES)
    .map((line) => {
      const stops = STOPS.map((stop) => pointAlong(line.route, stop));
      const at = stops.find(isFree) ?? stops[0]!;
      taken.push(at);
      return { ...line, at };
    });
}
