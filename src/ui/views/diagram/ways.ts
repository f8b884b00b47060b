/** The ways of requests in a scene: from the clients to a node's port, across the mesh, and to a task. */
import type { RequestLife, RequestPlace, Scene } from '../../../model/index.ts';
import { curve, type Rect, type Route, type Ways } from '../marks/ways.ts';
import { centered, GAP, HEADER, STRIP, type NodePlan, type Plan, type TaskPlan } from './plan.ts';

/** The marks' text is then as large as the smallest label. */
export const UNIT = 30 / 13;
/** The room between a way and the strips on its sides. */
const BESIDE = 26;
/** A narrower strip has no room for a ring and a number. */
const LEAST_STRIP = 90;
/** A narrower one has none for the words of a failure, which then goes above the node. */
const LEAST_WORDED = 180;

const bend = (from: Route[0], to: Route[0], y = (from.y + to.y) / 2) =>
  curve(from, { x: from.x, y }, { x: to.x, y }, to);

export function fromClients({ clients, nodes }: Plan, node: NodePlan): Route {
  const spread = (nodes.indexOf(node) + 0.5) / nodes.length - 0.5;
  const x = clients.x + clients.width * (0.5 + 0.75 * spread);
  const y = clients.y + clients.height;
  return bend({ x, y }, node.port, y + 0.35 * (node.port.y - y));
}

export function acrossMesh({ port: from }: NodePlan, { port: to }: NodePlan): Route {
  // A longer way is higher, so that it stays clear of the ports that it passes, and of their ways.
  const y = Math.max(HEADER + 16, from.y - 20 - Math.abs(to.x - from.x) / 9);
  const third = (to.x - from.x) / 4;
  return curve(from, { x: from.x + third, y }, { x: to.x - third, y }, to);
}

/** A tile below others is reached from its side, through the gap beside them. */
export function toTask({ port, tasks }: NodePlan, { tile }: TaskPlan): Route {
  const top = tasks[0]!.tile.y;
  const middle = centered(tile);
  if (tile.y === top) return bend(port, { x: middle.x, y: top }, port.y + 0.3 * (top - port.y));
  const side = middle.x < port.x - 1 ? 1 : -1;
  const edge = middle.x + (side * tile.width) / 2;
  const x = edge + (side * GAP) / 2;
  return [...bend(port, { x, y: top }), { x, y: middle.y }, { x: edge, y: middle.y }];
}

export function waysOf(plan: Plan): Ways {
  const nodeNamed = (name: string) => plan.nodes.find((node) => node.name === name);
  const taskAt = ({ node, id, name }: RequestPlace) => {
    const tasks = nodeNamed(node)?.tasks ?? [];
    return tasks.find((task) => task.id === id) ?? tasks.find((task) => name && task.name === name);
  };
  const crossing = ({ entry, place }: RequestLife) => {
    const from = nodeNamed(entry);
    const to = nodeNamed(place.node);
    const route = from && to && from !== to ? acrossMesh(from, to) : undefined;
    return place.cutFrom ? route?.slice(0, Math.ceil(route.length / 2)) : route;
  };
  const strip = (place: RequestPlace, side: 1 | -1): Rect | undefined => {
    const node = nodeNamed(place.cutFrom ?? place.node);
    const task = place.cutFrom ? undefined : taskAt(place);
    const least = side > 0 ? LEAST_STRIP : LEAST_WORDED;
    const hasOwn = task && task.above >= STRIP - 8 && task.tile.width / 2 - BESIDE >= least;
    const below = hasOwn ? task.tile : node?.box;
    if (!below) return undefined;
    const width = below.width / 2 - BESIDE;
    const x = side > 0 ? below.x + below.width - width : below.x;
    return { x, y: below.y - STRIP - (hasOwn ? 2 : 4), width, height: STRIP };
  };
  return {
    unit: UNIT,
    labels: [plan.clients],
    crossing,
    waiting: (place) => strip(place, 1),
    failures: (place) => strip(place, -1),
    wideFailures(place, hasQueue) {
      const own = strip(place, -1)!;
      const width = hasQueue ? own.width + BESIDE + GAP / 2 : 2 * (own.width + BESIDE);
      return { ...own, x: own.x - (hasQueue ? GAP / 2 : 0), width };
    },
    route(life) {
      const { place } = life;
      const entry = nodeNamed(life.entry);
      const node = nodeNamed(place.node);
      // A scene has no place for a user's own command.
      if (!entry || !node || life.from) return undefined;
      const task = place.cutFrom ? undefined : taskAt(place);
      return [
        ...fromClients(plan, entry),
        ...(crossing(life) ?? []),
        ...(task ? toTask(node, task) : []),
      ];
    },
  };
}

export const deadIn = ({ partitions }: Scene): string[] =>
  partitions.flat().flatMap(({ name, power }) => (power === 'on' ? [] : name));
