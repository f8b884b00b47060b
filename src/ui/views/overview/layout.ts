/**
 * Where machines stand before anybody has moved them, and how much is drawn of each: as much as the room
 * holds at full size, so that its text can always be read.
 */
export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** How much is drawn of each node: everything inside it, a card, a chip with its name, or only its sign. */
export type Detail = 'host' | 'machine' | 'chip' | 'sign';

export interface Arrangement {
  readonly detail: Detail;
  /** Of a card. */
  readonly width: number;
  /** Set where the contents don't determine it. */
  readonly height?: number;
  /** How many rows of tasks a card has room for. */
  readonly rows: number;
  /** Top left corners. */
  readonly places: readonly Point[];
  /** In a grid, lines between all of them would say nothing. */
  readonly links: boolean;
  /** Below 1 only where hundreds of signs need it. */
  readonly zoom: number;
}

const WIDTH = 272;
/** A card without tasks, and what each row of tasks adds. */
const HEAD = 66;
const ROW = 30;
const MAX_ROWS = 5;
const HOST_MIN: Size = { width: 300, height: 160 };
const HOST_MAX: Size = { width: 1280, height: 520 };
const CHIP: Size = { width: 148, height: 56 };
const SIGN: Size = { width: 40, height: 40 };
/** Between cards at least, so that links can be seen. */
const GAP = 10;
/** Across a ring: however large the room is, the eye should hold all at once. */
const FARTHEST = { x: 720, y: 400 };
/** Text on chips is 13 px high and must not fall below 12. */
const LEAST_ZOOM = 0.93;

/** What stands around the picture: the names of the views, on a phone the tools below them. */
function roomIn({ width, height }: Size) {
  const phone = width <= 720 && height > width;
  const [x, top] = [phone ? 10 : 20, phone ? 44 : 8];
  return { x, y: top, width: width - 2 * x, height: height - top - 8 };
}

/** One node that fills the canvas; undefined if the canvas is too small for that. */
export function arrangeHost(canvas: Size): Arrangement | undefined {
  // Cards keep a margin for the leader's ring, which the host doesn't need.
  const cards = roomIn(canvas);
  const space = { ...cards, y: cards.y - 8, height: cards.height + 14 };
  if (space.width < HOST_MIN.width || space.height < HOST_MIN.height) return undefined;
  const width = Math.min(space.width, HOST_MAX.width);
  const height = Math.min(space.height, HOST_MAX.height);
  const x = Math.round(space.x + (space.width - width) / 2);
  const y = Math.round(space.y + (space.height - height) / 2);
  return { detail: 'host', width, height, rows: 0, places: [{ x, y }], links: false, zoom: 1 };
}

/** `rows` of tasks are to be shown, if there is room. */
export function arrange(count: number, canvas: Size, rows: number): Arrangement {
  const room = roomIn(canvas);
  const placed = (places: readonly Point[], zoom = 1) => ({
    places: places.map(({ x, y }) => ({
      x: Math.round(room.x / zoom + x),
      y: Math.round(room.y / zoom + y),
    })),
    links: true,
    zoom,
  });
  for (let shown = Math.min(Math.max(rows, 2), MAX_ROWS); shown > 0; shown--) {
    const places = inSight(count, room, { width: WIDTH, height: HEAD + ROW * shown });
    if (places) return { detail: 'machine', width: WIDTH, rows: shown, ...placed(places) };
  }
  const chips = inSight(count, room, CHIP);
  if (chips) return { detail: 'chip', width: CHIP.width, rows: 0, ...placed(chips) };
  const grid = gridIn(count, room, CHIP, 16);
  const isLegible = grid.zoom >= LEAST_ZOOM;
  const { places, zoom } = isLegible ? grid : gridIn(count, room, SIGN, 8);
  return {
    detail: isLegible ? 'chip' : 'sign',
    width: (isLegible ? CHIP : SIGN).width,
    rows: 0,
    ...placed(places, zoom),
    links: false,
  };
}

/** On a ring, or where it is narrow below each other; undefined where cards would cover each other. */
function inSight(count: number, room: Size, card: Size): readonly Point[] | undefined {
  const ways = [ringOf(count), columnOf(count)].map((way) => spread(way, room, card));
  return ways.find((places) =>
    places.every((a, i) =>
      places
        .slice(i + 1)
        .every(
          (b) =>
            Math.abs(a.x - b.x) >= card.width + GAP || Math.abs(a.y - b.y) >= card.height + GAP,
        ),
    ),
  );
}

/** The first at the top, the second to the left, as one reads; two stand side by side. */
function ringOf(count: number): readonly Point[] {
  const first = count === 2 ? Math.PI : -Math.PI / 2;
  return Array.from({ length: count }, (_, i) => {
    const angle = first - (2 * Math.PI * i) / count;
    return { x: Math.cos(angle), y: Math.sin(angle) };
  });
}

/** A little to the side each, so that the link past a neighbour can be seen. */
function columnOf(count: number): readonly Point[] {
  return Array.from({ length: count }, (_, i) => ({ x: i % 2 === 0 ? 1 : -1, y: i }));
}

/** The shape drawn as large as the room allows, in its middle. */
function spread(shape: readonly Point[], room: Size, card: Size): readonly Point[] {
  const along = (axis: 'x' | 'y', length: number, size: number) => {
    const values = shape.map((point) => point[axis]);
    const [least, most] = [Math.min(...values), Math.max(...values)];
    const span = Math.max(most - least, 1e-9);
    const used = Math.min(length - size, FARTHEST[axis] * Math.max(1, span / 2));
    const start = (length - size - used) / 2;
    return values.map((value) =>
      span < 1e-6 ? (length - size) / 2 : start + ((value - least) / span) * used,
    );
  };
  const xs = along('x', room.width, card.width);
  const ys = along('y', room.height, card.height);
  return shape.map((_, i) => ({ x: xs[i]!, y: ys[i]! }));
}

function gridIn(count: number, room: Size, card: Size, apart: number) {
  const [x, y] = [card.width + apart, card.height + apart];
  const zoomWith = (columns: number) =>
    Math.min(1, room.width / (columns * x), room.height / (Math.ceil(count / columns) * y));
  let columns = 1;
  for (let more = 2; more <= count; more++) if (zoomWith(more) > zoomWith(columns)) columns = more;
  const zoom = zoomWith(columns);
  const left = (room.width / zoom - columns * x + apart) / 2;
  const places = Array.from({ length: count }, (_, i) => ({
    x: left + (i % columns) * x,
    y: Math.floor(i / columns) * y,
  }));
  return { places, zoom };
}

/** A card as it stands on the canvas. */
export interface Placed {
  readonly position: Point;
  readonly measured?: { readonly width?: number; readonly height?: number };
}

function sizeOf({ measured }: Placed): Size {
  return { width: measured?.width ?? 0, height: measured?.height ?? 0 };
}

export function centreOf(card: Placed): Point {
  const { width, height } = sizeOf(card);
  return { x: card.position.x + width / 2, y: card.position.y + height / 2 };
}

/** The two ends of what can be seen of the link between two cards. */
export function seenOf(a: Placed, b: Placed): readonly [Point, Point] {
  const [from, to] = [centreOf(a), centreOf(b)];
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  /** Which part of the way is under a card. */
  const under = (card: Placed) => {
    const { width, height } = sizeOf(card);
    return Math.min(width / 2 / Math.abs(dx || 1e-9), height / 2 / Math.abs(dy || 1e-9), 0.5);
  };
  const at = (part: number) => ({ x: from.x + dx * part, y: from.y + dy * part });
  return [at(under(a)), at(1 - under(b))];
}

export function middleOf(a: Placed, b: Placed): Point {
  const [from, to] = seenOf(a, b);
  return { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
}
