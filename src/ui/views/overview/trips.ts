/** The routes of requests through the Overview, put together from its ways. */
import { CLIENT_FLOWS } from '../../../api/index.ts';
import { areLinked, type RequestLife, type RequestPlace } from '../../../model/index.ts';
import type { Route, Ways } from '../marks/ways.ts';
import type { ChosenRequest } from '../request/chosen.ts';
import { centerOf, type Grid } from './layout.ts';
import type { Places } from './picture.ts';
import { overLan, toSideOf } from './routes.ts';
import { acrossMesh, fromClients, toTask } from './ways.ts';

/** A request, reduced to the places that the scene draws. */
export interface Trip {
  /** The nodes that the request visited or was sent to, in order. */
  readonly nodes: readonly string[];
  /** The task or container on the first node that sent it. */
  readonly from: string | undefined;
  /** The task or container on the last node that it reached. */
  readonly to: string | undefined;
  /** It came from the clients of `chaos traffic`. */
  readonly isExternal: boolean;
  /** It entered through a published port, so it crosses between nodes on the routing mesh. */
  readonly isPublished: boolean;
  /** It is stuck on a cut link before the last node. */
  readonly isCutOff: boolean;
}

export const lifeTrip = ({ entry, from, place }: RequestLife): Trip => ({
  nodes: [...new Set([from?.node ?? entry, place.cutFrom ?? entry, place.node])],
  from: from?.name,
  to: place.name,
  isExternal: from === undefined,
  isPublished: from?.isPublished ?? true,
  isCutOff: place.cutFrom !== undefined,
});

export function chosenTrip(request: ChosenRequest, places: Places): Trip {
  const { flow, hops, from, to, port, failure } = request;
  const visited = hops.flatMap(({ node, step }) => (/^(answer|timeout)$/.test(step) ? [] : [node]));
  const lostTo = failure?.lostTo;
  const nodes = lostTo ? [...visited, lostTo] : visited;
  return {
    nodes: nodes.filter((node, i) => node !== nodes[i - 1]),
    from: from?.name,
    to: lostTo ? undefined : to?.name,
    isExternal: flow.startsWith(CLIENT_FLOWS),
    isPublished: port !== undefined,
    isCutOff: lostTo !== undefined && !areLinked(places.network, failure!.node, lostTo),
  };
}

/** The trip's route, which ends where the request was answered, waits or failed. */
export function routeOf(trip: Trip, places: Places): Route | undefined {
  const { nodes, isPublished, isCutOff } = trip;
  const { grid } = places;
  const boxes = nodes.flatMap((node) => places.box(node) ?? []);
  if (boxes.length === 0 || boxes.length < nodes.length) return undefined;
  // Requests to published ports enter a node at the top. Other traffic between nodes uses the LAN below them.
  const isOnTop = isPublished || boxes.length === 1;
  const enter = (i: number, name?: string): Route => {
    const node = nodes[i]!;
    if (isOnTop) return toTask(places, node, name) ?? [centerOf(places.port(node)!)];
    const tile = places.tile(node, name);
    const y = boxes[i]!.y + boxes[i]!.height;
    return tile ? toSideOf(tile, y) : [{ x: centerOf(boxes[i]!).x, y }];
  };
  const last = nodes.length - 1;
  const start = enter(0, trip.from);
  const end = enter(last, trip.to);
  const route = [...(trip.isExternal ? fromClients(places, nodes[0]!)! : start.toReversed())];
  for (let i = 1; i <= last; i++) {
    const ends = [i === 1 ? start : enter(i - 1), i === last ? end : enter(i)];
    const leg = isOnTop
      ? acrossMesh(places, nodes[i - 1]!, nodes[i]!)!
      : overLan(grid, boxes[i - 1]!, boxes[i]!, [ends[0]![0]!.x, ends[1]![0]!.x]);
    if (isCutOff && i === last) return [...route, ...untilWall(leg, grid)];
    route.push(...leg);
  }
  return [...route, ...end];
}

/** The part of a route before the first crack between islands or, without one, its first half. */
export function untilWall(route: Route, { walls }: Grid): Route {
  for (const [i, to] of route.slice(1).entries()) {
    const from = route[i]!;
    const hits = walls.flatMap((wall) => {
      const axis = wall.height > wall.width ? 'x' : 'y';
      const part = (centerOf(wall)[axis] - from[axis]) / (to[axis] - from[axis]);
      return part > 0 && part <= 1 ? part : [];
    });
    if (hits.length > 0) return [...route.slice(0, i + 1), between(from, to, Math.min(...hits))];
  }
  const half = route.slice(0, route.length / 2);
  return [...half, between(half.at(-1)!, route[half.length]!, 0.5)];
}

const between = (a: Route[0], b: Route[0], part: number) => ({
  x: a.x + (b.x - a.x) * part,
  y: a.y + (b.y - a.y) * part,
});

/** A request that is stuck on a cut link waits at the node that it couldn't leave. */
const standing = ({
  node,
  name,
  cutFrom,
}: RequestPlace): [node: string, task: string | undefined] =>
  cutFrom ? [cutFrom, undefined] : [node, name];

const CRAMPED_WIDTH = 200;

export function waysOf(places: Places, hasPorts: boolean): Ways {
  const routes = new Map<string, Route | undefined>();
  return {
    unit: 1,
    isCramped: places.grid.boxes[0]!.width < CRAMPED_WIDTH,
    labels: (hasPorts ? places.names : [])
      .map((name) => places.port(name)!)
      .filter(({ width }) => width > 0),
    route(life) {
      const trip = lifeTrip(life);
      const key = JSON.stringify(trip);
      if (!routes.has(key)) routes.set(key, routeOf(trip, places));
      return routes.get(key);
    },
    crossing({ entry, from, place }) {
      const route = from ? undefined : acrossMesh(places, entry, place.node);
      return route && place.cutFrom ? untilWall(route, places.grid) : route;
    },
    waiting: (place) => places.waiting(...standing(place)),
    failures: (place) => places.failures(...standing(place)),
  };
}
