/**
 * The scene's layout: a lane for requests on top, the nodes in islands, and overlay networks below. It doesn't
 * depend on what the nodes contain, so nodes keep their places while tasks come and go.
 */
export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

export interface Rect extends Point, Size {}

export interface Grid {
  /** One box for each node, island by island. */
  readonly boxes: readonly Rect[];
  /** Empty unless the network is partitioned. */
  readonly islands: readonly Rect[];
  /** The gap before each island except the first. */
  readonly walls: readonly Rect[];
  /** Islands have room for a sentence besides their heading. */
  readonly hasNotes: boolean;
  /** The space between columns, and the space below each row. */
  readonly gap: Size;
  /** The lane above the nodes, which requests cross. */
  readonly mesh: Rect;
  /** The overlay networks that are drawn as lines. */
  readonly networks: readonly Rect[];
}

/** The smallest node that shows tasks by name, and the smallest that shows its own name. */
export const MIN_BOX: Size = { width: 82, height: 76 };
export const MIN_CHIP: Size = { width: 58, height: 32 };
/** A lower node also shows tasks by name, if its role fits beside its own name. */
const MIN_FLAT_BOX: Size = { width: 124, height: 52 };
/** Narrower nodes have no room for the versions of their tasks. */
const VERSION_WIDTH = 112;
const MAX_BOX: Size = { width: 480, height: 260 };
/** Narrower nodes stack their tiles, so they keep all the height that they can get. */
const MIN_FITTED_WIDTH = 150;
/** Nodes that fit their contents leave up to this much room below them, for advice. */
const ADVICE = 110;
const HOST_MIN: Size = { width: 200, height: 100 };
const HOST_MAX: Size = { width: 1280, height: 520 };
/** The heights of the lane, each with the least height of the area that can spare it. */
const LANES = [
  { least: 255, height: 40 },
  { least: 200, height: 26 },
  { least: 150, height: 12 },
  { least: 0, height: 4 },
] as const;
/** The least space between rows of nodes that have ports. */
const PORT_GAP = 20;
const NETWORK_LINE = 26;
/** These two match islands.css. */
const ISLAND_HEADING = 26;
const ISLAND_NOTE = 20;
/** The room below the nodes for the arcs of faulty links. */
export const ARC_DEPTH = 20;

export const fits = (size: Size, least: Size): boolean =>
  size.width >= least.width && size.height >= least.height;

/** Whether a node of this size shows its tasks by name. */
export const isBox = (size: Size): boolean => fits(size, MIN_BOX) || fits(size, MIN_FLAT_BOX);

/** The size of the port on a node's top border. Smaller nodes have none. */
export function portSize(box: Size): Size {
  if (!fits(box, MIN_BOX)) return { width: 0, height: 0 };
  return box.width >= 200 ? { width: 54, height: 24 } : { width: 44, height: 18 };
}

export const centerOf = ({ x, y, width, height }: Rect): Point => ({
  x: x + width / 2,
  y: y + height / 2,
});

export const boxStyle = ({ x, y, width, height }: Rect) => ({ left: x, top: y, width, height });

/**
 * The place of one node that fills the canvas; undefined if the canvas is too small for that. `slack` is the
 * unused room on each side of a large canvas.
 */
export function arrangeHost(canvas: Size): (Rect & { readonly slack: Point }) | undefined {
  const isPhone = canvas.width <= 720 && canvas.height > canvas.width;
  const [left, top] = isPhone ? [10, 36] : [20, 0];
  const space = { width: canvas.width - 2 * left, height: canvas.height - top - 2 };
  if (!fits(space, HOST_MIN)) return undefined;
  const width = Math.min(space.width, HOST_MAX.width);
  const height = Math.min(space.height, HOST_MAX.height);
  const slack = {
    x: Math.round((space.width - width) / 2),
    y: Math.round((space.height - height) / 2),
  };
  return { x: left + slack.x, y: top + slack.y, width, height, slack };
}

export interface Contents {
  /** The number of nodes in each island. A network without a partition is one island. */
  readonly islands: readonly number[];
  readonly hasMesh: boolean;
  readonly hasFaultyLinks: boolean;
  /** The number of networks to draw as lines. */
  readonly networks: number;
  /** The height that the contents of a node need, if a lab's step knows it. */
  readonly boxHeight?: number | undefined;
}

/** The room around the nodes of an island, and between islands. */
function framing({ islands, hasMesh, hasFaultyLinks }: Contents, area: Size) {
  const arcs = hasFaultyLinks ? ARC_DEPTH : 0;
  if (islands.length < 2) return { side: 0, wall: 0, above: 0, below: arcs, note: 0 };
  const isRoomy = area.width / islands.length > 240;
  const note = area.height >= 200 && islands.length <= 4 ? ISLAND_NOTE : 0;
  // The mesh's wires come from above, and would cross a heading there.
  const above = hasMesh ? 0 : ISLAND_HEADING;
  const below = arcs + note + ISLAND_HEADING - above;
  return { side: isRoomy ? 10 : 5, wall: isRoomy ? 26 : 14, above, below, note };
}
type Framing = ReturnType<typeof framing>;

export function arrange(contents: Contents, area: Rect): Grid {
  const { islands, hasMesh, networks } = contents;
  const frame = framing(contents, area);
  const free = area.height - networks * NETWORK_LINE;
  // A lab's step needs the room for advice, and islands for their headings.
  const spare = free - frame.below - (contents.boxHeight === undefined ? 0 : 50);
  // If there is room, the lane is kept free, so that publishing a port doesn't move the nodes.
  const hasLane = hasMesh || (islands.length < 2 && area.height > 220);
  const mesh = hasLane ? LANES.find(({ least }) => Math.max(0, spare) >= least)!.height : 0;
  const room = { width: area.width, height: free - mesh };
  const { shelves, box: largest, gap, lead } = bestPlan(islands, room, frame, mesh > 0);
  const fitted = largest.width >= MIN_FITTED_WIDTH ? contents.boxHeight : undefined;
  const box = { ...largest, height: Math.min(largest.height, fitted ?? Infinity) };
  const widthOf = ({ columns }: Block) =>
    columns * (box.width + gap.width) - gap.width + 2 * frame.side;
  const heightOf = (shelf: Shelf) =>
    rowsOf(shelf) * (box.height + gap.height) + lead + frame.above + frame.below;
  const used = sum(shelves, (shelf) => heightOf(shelf) + frame.wall) - frame.wall;
  const top = Math.round(area.y + Math.max(0, room.height - used - (fitted ? ADVICE : 0)) / 2);
  const inset = mesh > 0 ? 2 : 0;
  const boxes: Rect[] = [];
  const regions: Rect[] = [];
  const walls: Rect[] = [];
  let y = top + mesh;
  for (const shelf of shelves) {
    const width = sum(shelf, (block) => widthOf(block) + frame.wall) - frame.wall;
    let x = Math.round(area.x + (area.width - width) / 2);
    for (const block of shelf) {
      const region = { x, y: y + inset, width: widthOf(block), height: heightOf(shelf) - inset };
      if (block !== shelf[0]) walls.push({ ...region, x: x - frame.wall, width: frame.wall });
      else if (shelf !== shelves[0]) walls.push({ ...area, y: y - frame.wall, height: frame.wall });
      regions.push(region);
      for (let i = 0; i < block.count; i++)
        boxes.push({
          x: x + frame.side + (i % block.columns) * (box.width + gap.width),
          y: y + frame.above + lead + Math.floor(i / block.columns) * (box.height + gap.height),
          ...box,
        });
      x += region.width + frame.wall;
    }
    y += heightOf(shelf) + frame.wall;
  }
  return {
    boxes,
    gap,
    walls,
    islands: islands.length > 1 ? regions : [],
    hasNotes: frame.note > 0,
    mesh: { ...area, y: top, height: mesh },
    networks: Array.from({ length: networks }, (_, i) => ({
      ...area,
      y: top + mesh + used + i * NETWORK_LINE + 2,
      height: NETWORK_LINE - 2,
    })),
  };
}

/** The nodes of one island. */
interface Block {
  readonly count: number;
  readonly columns: number;
}
/** Islands that are side by side. */
type Shelf = readonly Block[];

const sum = <T>(items: readonly T[], valueOf: (item: T) => number) =>
  items.reduce((total, item) => total + valueOf(item), 0);
const columnsOf = (shelf: Shelf) => sum(shelf, ({ columns }) => columns);
const rowsOf = (shelf: Shelf) =>
  Math.max(...shelf.map(({ count, columns }) => Math.ceil(count / columns)));

/** Wraps islands of about `rows` rows into shelves of at most `most` columns. */
function shelve(islands: readonly number[], most: number, rows: number): Shelf[] {
  const shelves: Block[][] = [[]];
  for (const count of islands) {
    const columns = Math.max(1, Math.min(most, Math.ceil(count / rows)));
    if (columnsOf(shelves.at(-1)!) + columns > most) shelves.push([]);
    shelves.at(-1)!.push({ count, columns });
  }
  return shelves;
}

const LEVELS: readonly { readonly least: Size; readonly gap: Size }[] = [
  { least: { width: 200, height: 150 }, gap: { width: 20, height: 18 } },
  { least: MIN_BOX, gap: { width: 10, height: 12 } },
  { least: MIN_FLAT_BOX, gap: { width: 8, height: 10 } },
  { least: MIN_CHIP, gap: { width: 8, height: 8 } },
  { least: { width: 12, height: 12 }, gap: { width: 4, height: 4 } },
  { least: { width: 1, height: 1 }, gap: { width: 1, height: 1 } },
];

/** The arrangement with the most detail that fits. */
function bestPlan(islands: readonly number[], room: Size, frame: Framing, hasMesh: boolean) {
  const most = Math.max(1, Math.min(120, sum(islands, Number)));
  const choices = (islands.length > 1 ? [1, 2, 3, 4, 6] : [1]).flatMap((rows) =>
    Array.from({ length: most }, (_, i) => shelve(islands, i + 1, rows)),
  );
  const plansAt = (level: number) => {
    const { least, gap: plain } = LEVELS[level]!;
    const gap = hasMesh && level < 2 ? { ...plain, height: PORT_GAP } : plain;
    // The space above an island's first row.
    const lead = hasMesh ? gap.height : 4;
    const across = 2 * frame.side + frame.wall - gap.width;
    const down = lead + frame.above + frame.below + frame.wall;
    const plans = choices.map((shelves) => {
      const rows = Math.max(1, sum(shelves, rowsOf));
      const pitches = shelves.map(
        (shelf) => (room.width + frame.wall - shelf.length * across) / columnsOf(shelf),
      );
      const width = Math.min(Math.min(...pitches) - gap.width, MAX_BOX.width);
      const pitch = (room.height + frame.wall - shelves.length * down) / rows;
      const height = Math.min(pitch - gap.height, MAX_BOX.height);
      const box = {
        width: Math.max(1, Math.floor(width)),
        height: Math.max(1, Math.floor(height)),
      };
      // In a single row, every node touches the mesh and the networks.
      const score =
        level < 3
          ? width * (height - 40) * (rows === 1 ? 2 : 1) * (width < VERSION_WIDTH ? 0.7 : 1)
          : Math.min(width / least.width, height / least.height);
      return { shelves, box, gap, lead, score };
    });
    return plans.filter(({ box }) => fits(box, least));
  };
  for (let level = 0; ; level++) {
    const plans = plansAt(level);
    if (plans.length > 0) return plans.reduce((a, b) => (b.score > a.score ? b : a));
  }
}
