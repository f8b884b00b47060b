/** The place of each message's label, clear of nodes and other labels, and the arrow that runs through it. */
import { textEms } from '../../kit/measure-text.ts';
import type { BoardMark, BoardMessage } from './board.ts';
import { beside, between, clamp, distance, overlap, type Box, type Point } from './geometry.ts';
import { WALL, type Layout } from './layout.ts';

export interface Route {
  /** Undefined if the message has no label, or none is needed and there is no room. */
  readonly label: Box | undefined;
  readonly points: readonly Point[];
}

const LABEL_HEIGHT = 2;
const ROW = LABEL_HEIGHT + 0.25;
/** The more crowded a board is, the shorter its labels get. */
const PACKED_WIDTHS = [19, 15, 11, 8, 5];
const STEPS = 32;
/** Messages keep right, so that a request and its reply don't share a line. */
const LANE = 0.7;

const SPOTS = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8]
  .flatMap((along) =>
    Array.from({ length: 25 }, (_, i) => {
      const shift = (i - 12) * 1.2;
      return {
        along,
        offset: LANE + shift,
        cost: Math.abs(shift - 0.3) + 9 * Math.abs(along - 0.48),
      };
    }),
  )
  .sort((a, b) => a.cost - b.cost);

/** On a crowded board, labels are packed in rows, each against the edge or a neighbor. */
function packedSpots(near: Point, width: number, taken: readonly Box[], { area }: Layout): Point[] {
  const rows = Array.from({ length: area.height / ROW }, (_, row) => (row + 0.5) * ROW);
  return rows
    .flatMap((y) => {
      const neighbors = taken.filter(
        (box) => Math.abs(box.y - y) < (box.height + LABEL_HEIGHT) / 2,
      );
      const xs = neighbors.flatMap((box) =>
        [-1, 1].map((sign) => box.x + sign * ((box.width + width) / 2 + 0.31)),
      );
      return [width / 2, area.width - width / 2, ...xs].map((x) => ({ x, y }));
    })
    .sort((a, b) => distance(a, near) - distance(b, near));
}

function freeSpot(
  spots: readonly Point[],
  width: number,
  taken: readonly Box[],
  { area, heading }: Layout,
) {
  let best: { box: Box; covered: number } | undefined;
  for (const at of spots) {
    const x = clamp(width / 2, at.x, area.width - width / 2);
    const y = clamp(heading + LABEL_HEIGHT / 2, at.y, area.height - LABEL_HEIGHT / 2);
    const padded = { x, y, width: width + 0.6, height: ROW };
    const covered = taken.reduce((sum, box) => sum + overlap(box, padded), 0);
    if (!best || covered < best.covered)
      best = { box: { x, y, width, height: LABEL_HEIGHT }, covered };
    if (covered === 0) break;
  }
  return best;
}

/** The part of a parabola through `via` that is outside both nodes. */
export function curve(from: Box, to: Box, via: Point): Point[] {
  const at = clamp(0.2, distance(from, via) / (distance(from, via) + distance(via, to)), 0.8);
  const base = between(from, to, at);
  const isOutside = ({ x, y }: Point, node: Box) =>
    Math.hypot((x - node.x) / (node.width + 0.6), (y - node.y) / (node.height + 0.6)) > 0.5;
  return Array.from({ length: STEPS + 1 }, (_, step) => {
    const t = step / STEPS;
    const bulge = (t * (1 - t)) / (at * (1 - at));
    const { x, y } = between(from, to, t);
    return { x: x + (via.x - base.x) * bulge, y: y + (via.y - base.y) * bulge };
  }).filter((point) => isOutside(point, from) && isOutside(point, to));
}

/** A lost message gets as far as the first wall or, without one, most of the way. */
function lossOf(from: Point, to: Point, { sides }: Layout): Box {
  const walls = sides
    .slice(1)
    .map(({ x, width }) => (x - (width + WALL) / 2 - from.x) / (to.x - from.x));
  const crossed = walls.filter((at) => at > 0 && at < 1);
  const at = crossed.length > 0 ? Math.min(...crossed) : 0.72;
  return { ...beside(from, to, at, LANE), width: 0, height: 0 };
}

/** A route's label, and its arrowhead or cross. */
const boxesOf = ({ label, points }: Route): Box[] =>
  label ? [label, ...points.slice(-1).map((tip) => ({ ...tip, width: 0.6, height: 0.6 }))] : [];

const nodeBoxes = ({ places, crown }: Layout): Box[] =>
  [...places.values()].flatMap(({ node, aside }) => [
    { ...node, y: node.y - crown / 2, width: node.width + 1, height: node.height + crown },
    aside,
  ]);

const MARK_ICON = 1.7;
const MARK_SPOTS = [0, -2.3, 2.3].flatMap((offset) =>
  [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74].map((along) => ({ along, offset })),
);

/** The places of marks: on their links if possible, and clear of the nodes and of each other. */
export function placeMarks(marks: readonly BoardMark[], layout: Layout) {
  const taken = nodeBoxes(layout);
  return marks.flatMap((mark) => {
    const [a, b] = mark.ends.map((name) => layout.places.get(name)?.node);
    if (!a || !b) return [];
    const spots = MARK_SPOTS.map(({ along, offset }) => beside(a, b, along, offset));
    const worded = freeSpot(spots, MARK_ICON + 0.9 + textEms(mark.text), taken, layout)!;
    const hasText = worded.covered === 0;
    const { box } = hasText ? worded : freeSpot(spots, MARK_ICON, taken, layout)!;
    taken.push(box);
    return { mark, box, hasText };
  });
}

/** Returns a function that routes messages. A message keeps its route from one call to the next. */
export function routerOf(layout: Layout, marks: readonly Box[] = []) {
  const { places } = layout;
  const nodes = [...nodeBoxes(layout), ...marks];
  const keyOf = ({ id, from, to, label, fate }: BoardMessage) =>
    [id, from, to, label, fate === 'lost'].join();
  const routes = new Map<string, Route>();
  // A label stays off other messages' arrows, unless that takes it far from its own way.
  const looseSpot = (from: Point, to: Point, width: number, taken: readonly Box[]) => {
    const spots = SPOTS.map(({ along, offset }) => beside(from, to, along, offset));
    const arrows = [...routes.values()]
      .flatMap(({ label, points }) => (label ? points : []))
      .map((point) => ({ ...point, width: 0, height: 0 }));
    const clear = freeSpot(spots.slice(0, spots.length / 3), width, [...taken, ...arrows], layout);
    return clear?.covered === 0 ? clear : freeSpot(spots, width, taken, layout);
  };
  const routeOf = (message: BoardMessage, packedWidth?: number): Route => {
    const from = places.get(message.from)!.node;
    const receiver = places.get(message.to)!.node;
    const isLost = message.fate === 'lost';
    const to = isLost ? lossOf(from, receiver, layout) : receiver;
    const taken = [...nodes, ...[...routes.values()].flatMap(boxesOf)];
    if (isLost) taken.push({ ...to, width: 1, height: 1 });
    const width = Math.min(textEms(message.label) + 2.4, packedWidth ?? layout.area.width);
    const spot =
      message.label === ''
        ? undefined
        : packedWidth
          ? freeSpot(
              packedSpots(between(from, to, 0.5), width, taken, layout),
              width,
              taken,
              layout,
            )
          : looseSpot(from, to, width, taken);
    const label =
      spot &&
      (spot.covered === 0 || (packedWidth === PACKED_WIDTHS.at(-1) && message.actions.length > 0))
        ? spot.box
        : undefined;
    return { label, points: curve(from, to, label ?? beside(from, to, 0.5, LANE)) };
  };
  return (messages: readonly BoardMessage[]) => {
    const drawn = messages.filter(
      ({ from, to }) => from !== to && places.has(from) && places.has(to),
    );
    const keys = new Set(drawn.map(keyOf));
    for (const key of routes.keys()) if (!keys.has(key)) routes.delete(key);
    for (const message of drawn)
      if (!routes.has(keyOf(message))) routes.set(keyOf(message), routeOf(message));
    const isHidden = (message: BoardMessage) =>
      !routes.get(keyOf(message))!.label && message.label !== '' && message.actions.length > 0;
    for (const width of PACKED_WIDTHS) {
      if (!drawn.some(isHidden)) break;
      routes.clear();
      for (const message of drawn.toSorted((a, b) => b.label.length - a.label.length))
        routes.set(keyOf(message), routeOf(message, width));
    }
    return drawn.map((message) => ({ message, ...routes.get(keyOf(message))! }));
  };
}
