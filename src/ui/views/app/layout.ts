/**
 * The geometry of the app map. Ranks follow each other *along* one axis, and their boxes stand side by side
 * *across* it. In the gap before its target, each edge has a *lane* of its own for its figures and marks.
 */
import { groupBy } from '../../../model/index.ts';
import { CLIENTS } from '../../../model/app-map/index.ts';
import type { Size } from '../../kit/use-size.ts';
import { curve, type Point, type Rect, type Route, type Ways } from '../marks/ways.ts';
import { ranksOf, type Forward, type Link, type Ranks } from './ranks.ts';

/** Everything that the layout depends on. */
export interface Shape {
  /** A box is at least `width` wide, and would like to be `fullWidth`. */
  readonly boxes: readonly (Size & { readonly id: string; readonly fullWidth: number })[];
  readonly links: readonly Link[];
  /** The width to fill. */
  readonly room: number;
  /** Whether calls go from top to bottom. */
  readonly isUpright: boolean;
  /** An upright map has little height, as beside the editor. */
  readonly isLow?: boolean;
}

export interface Lane {
  /** From the caller to the tip of the arrow. */
  readonly route: Route;
  readonly middle: Point;
  readonly width: number;
}

export interface Layout extends Size {
  readonly boxes: ReadonlyMap<string, Rect>;
  readonly lanes: ReadonlyMap<string, Lane>;
  readonly ways: Ways;
}

const MARGIN = 6;
const BOX_GAP = 20;
/** The room for an edge that passes between two boxes. */
const PASSAGE = 4;
const LANE = { width: 118, height: 58 };
const MAX_GAP = 210;
const UPRIGHT_GAP = 92;
const LOW_GAP = 64;
/** Between two upright ranks that no edge crosses. */
const EMPTY_GAP = 16;
/** The usual width of a box with its gap. */
const PITCH = 260;
/** The distance of a lane's label, and of its badges, from its middle. */
export const LANE_ROW = 21;

/** A box's start and end along the axis, and its middle and size across it. */
interface Slot {
  readonly start: number;
  readonly end: number;
  readonly middle: number;
  readonly breadth: number;
}

const sum = (numbers: readonly number[]) => numbers.reduce((a, b) => a + b, 0);

/** The positions nearest to the wanted ones, which are in order, that are at least `pitch` apart. */
function spread(wanted: readonly number[], pitch: number): number[] {
  const groups: number[][] = [];
  const startOf = (group: number[]) => sum(group) / group.length - (pitch * (group.length - 1)) / 2;
  for (const position of wanted) {
    let group = [position];
    while (groups[0] && startOf(groups.at(-1)!) + pitch * groups.at(-1)!.length > startOf(group))
      group = [...groups.pop()!, ...group];
    groups.push(group);
  }
  return groups.flatMap((group) => group.map((_, i) => startOf(group) + i * pitch));
}

function slotsOf({ boxes, room, isUpright, isLow }: Shape, { ranks, rankOf, links }: Ranks) {
  const boxOf = new Map(boxes.map((box) => [box.id, box]));
  const widest = (rank: readonly string[], field: 'width' | 'fullWidth' | 'height') =>
    Math.max(0, ...rank.map((id) => boxOf.get(id)?.[field] ?? 0));
  const last = ranks.length - 1;
  const gaps = last + Number(links.some(({ from }) => rankOf.get(from) === last));
  const gapWith = (field: 'width' | 'fullWidth') =>
    (room - 2 * MARGIN - sum(ranks.map((rank) => widest(rank, field)))) / Math.max(1, gaps);
  const field = gapWith('fullWidth') >= LANE.width + 24 ? 'fullWidth' : 'width';
  const uprightGap = isLow ? LOW_GAP : UPRIGHT_GAP;
  const gap = isUpright ? uprightGap : Math.min(MAX_GAP, Math.max(LANE.width, gapWith(field)));
  const isCrossed = (i: number) =>
    links.some(
      ({ from, to }) => rankOf.get(from) === i || (rankOf.get(from)! < i && i < rankOf.get(to)!),
    );
  let start = 0;
  const columns = ranks.map((rank, index) => {
    const depth = widest(rank, isUpright ? 'height' : field);
    const canGrow = rank.length * (widest(rank, 'fullWidth') + BOX_GAP) <= room;
    const across = isUpright ? (canGrow ? 'fullWidth' : 'width') : 'height';
    const breadths = rank.map((id) => boxOf.get(id)?.[across] ?? PASSAGE);
    let side = -(sum(breadths) + BOX_GAP * (rank.length - 1)) / 2;
    const slots = rank.map((id, i): [string, Slot] => {
      const breadth = breadths[i]!;
      const middle = side + breadth / 2;
      side += breadth + BOX_GAP;
      const own = (isUpright && boxOf.get(id)?.height) || depth;
      return [id, { start, end: start + own, middle, breadth }];
    });
    const end = start + depth;
    start = end + (isUpright && !isCrossed(index) ? EMPTY_GAP : gap);
    return { end, slots: new Map(slots) };
  });
  return { columns, gap, length: gaps > last ? start : (columns.at(-1)?.end ?? 0) };
}

type Spot = readonly [along: number, across: number];

/** Each link's way, and the middle of its lane. */
function pathsOf(ranked: Ranks, { columns, gap }: ReturnType<typeof slotsOf>, pitch: number) {
  const { rankOf, links } = ranked;
  const slotOf = (id: string) => columns[rankOf.get(id)!]!.slots.get(id)!;
  const gapOf = ({ from, to }: Forward) => Math.max(rankOf.get(from)!, rankOf.get(to)! - 1);
  const sourceOf = (link: Forward) => columns[gapOf(link)]!.slots.get(link.id) ?? slotOf(link.from);
  const lanes = new Map<Forward, number>();
  for (const inGap of groupBy(links, gapOf).values()) {
    const wanted = ({ to }: Forward) => slotOf(to).middle;
    inGap.sort((a, b) => wanted(a) - wanted(b) || sourceOf(a).middle - sourceOf(b).middle);
    for (const [i, at] of spread(inGap.map(wanted), pitch).entries()) lanes.set(inGap[i]!, at);
  }
  /** The links at one side of a box share that side evenly. */
  const portOf = (link: Forward, end: 'from' | 'to') => {
    const { middle, breadth } = slotOf(link[end]);
    const headingOf = (each: Forward) =>
      (end === 'from' && columns[rankOf.get(each.from)! + 1]?.slots.get(each.id)?.middle) ||
      lanes.get(each)!;
    const all = links
      .filter((each) => each[end] === link[end] && each.from !== each.to)
      .sort((a, b) => headingOf(a) - headingOf(b));
    const step = Math.min(end === 'to' ? pitch : 24, (breadth - 20) / Math.max(1, all.length - 1));
    return link[end] === CLIENTS
      ? middle
      : middle + step * (all.indexOf(link) - (all.length - 1) / 2);
  };
  return links.map((link) => {
    const from = slotOf(link.from);
    const to = slotOf(link.to);
    const lane = lanes.get(link)!;
    const { end } = columns[gapOf(link)]!;
    const at = (part: number): Spot => [end + part * gap, lane];
    const passed = columns.flatMap(({ slots }) => slots.get(link.id) ?? []);
    const spots: Spot[] =
      link.from === link.to
        ? [
            [from.end, from.middle - 12],
            [end, from.middle - 12],
            at(0.6),
            [end, from.middle + 12],
            [from.end, from.middle + 12],
          ]
        : [
            [from.end, portOf(link, 'from')],
            // A neighbor may be taller.
            [columns[rankOf.get(link.from)!]!.end, portOf(link, 'from')],
            ...passed.flatMap(({ start, end: stop, middle }): Spot[] => [
              [start, middle],
              [stop, middle],
            ]),
            at(0.3),
            at(0.72),
            [to.start - 9, portOf(link, 'to')],
            [to.start, portOf(link, 'to')],
          ];
    return { link, spots: link.isReversed ? spots.toReversed() : spots, middle: at(0.5) };
  });
}

export function layOut(shape: Shape): Layout {
  const { boxes, links, room, isUpright } = shape;
  const ids = boxes.map(({ id }) => id);
  const pairs = Math.ceil(ids.filter((id) => id !== CLIENTS).length / 2);
  const wanted = isUpright ? pairs : Math.max(1, Math.floor(room / PITCH) - 1);
  const ranked = ranksOf(ids, links, wanted);
  const placed = slotsOf(shape, ranked);
  const pitch = isUpright ? LANE.width + 6 : LANE.height + 4;
  const paths = pathsOf(ranked, placed, pitch);
  const slots = placed.columns.flatMap((column) => [...column.slots]);
  const sides = [
    ...slots.flatMap(([, { middle, breadth }]) => [middle - breadth / 2, middle + breadth / 2]),
    ...paths.flatMap(({ middle: [, at] }) => [at - pitch / 2, at + pitch / 2]),
  ];
  const low = Math.min(0, ...sides) - MARGIN;
  const point = ([along, across]: Spot): Point =>
    isUpright ? { x: across - low, y: along + MARGIN } : { x: along + MARGIN, y: across - low };
  const rectOf = ({ start, end, middle, breadth }: Slot): Rect => {
    const { x, y } = point([start, middle - breadth / 2]);
    const far = point([end, middle + breadth / 2]);
    return { x, y, width: far.x - x, height: far.y - y };
  };
  const routeOf = (spots: readonly Spot[]) =>
    spots.flatMap((to, i) => {
      const from = spots[i - 1];
      if (from?.[0] === to[0] && from[1] === to[1]) return [];
      if (!from || from[1] === to[1]) return point(to);
      const half = (from[0] + to[0]) / 2;
      return curve(point(from), point([half, from[1]]), point([half, to[1]]), point(to)).slice(1);
    });
  const width = isUpright ? LANE.width : Math.min(placed.gap, 150);
  const lanes = new Map(
    paths.map(({ link, spots, middle }) => [
      link.id,
      { route: routeOf(spots), middle: point(middle), width },
    ]),
  );
  const corner = point([placed.length + MARGIN, Math.max(0, ...sides) + MARGIN]);
  return {
    width: corner.x,
    height: corner.y,
    boxes: new Map(slots.flatMap(([id, slot]) => (lanes.has(id) ? [] : [[id, rectOf(slot)]]))),
    lanes,
    ways: waysOf(lanes),
  };
}

/** Calls wait on their edge, and failures are counted below it. */
function waysOf(lanes: Layout['lanes']): Ways {
  const strip = (key: string, below: number, inset: number): Rect | undefined => {
    const lane = lanes.get(key);
    if (!lane) return undefined;
    const { middle, width } = lane;
    const x = middle.x - width / 2 + inset;
    return { x, y: middle.y + below - 10, width: width - 2 * inset, height: 20 };
  };
  return {
    unit: 1,
    route: ({ place }) => lanes.get(place.key)?.route,
    crossing: () => undefined,
    waiting: ({ key }) => strip(key, 0, 16),
    failures: ({ key }) => strip(key, LANE_ROW + 1, 2),
    labels: [...lanes.keys()].map((key) => strip(key, -LANE_ROW, 16)!),
  };
}
