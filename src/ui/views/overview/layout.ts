/**
 * The scene's layout: the routing mesh on top, a grid of nodes, and overlay networks below. The grid doesn't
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
  readonly columns: number;
  /** One box for each node, in reading order. */
  readonly boxes: readonly Rect[];
  /** The space between columns, and the space below each row. */
  readonly gap: Size;
  readonly mesh: Rect;
  /** The bars of the first overlay networks. The others are listed below the scene. */
  readonly networks: readonly Rect[];
}

/** The smallest node that shows tasks by name, and the smallest that shows its own name. */
export const MIN_BOX: Size = { width: 82, height: 76 };
export const MIN_CHIP: Size = { width: 58, height: 32 };
/** Narrower nodes have no room for the versions of their tasks. */
const VERSION_WIDTH = 112;
const MAX_BOX: Size = { width: 400, height: 230 };
const HOST_MIN: Size = { width: 300, height: 160 };
const HOST_MAX: Size = { width: 1280, height: 520 };
const MESH = 24;
const BAR = 22;
const BAR_GAP = 4;

export const fits = (size: Size, least: Size): boolean =>
  size.width >= least.width && size.height >= least.height;

export const centerOf = ({ x, y, width, height }: Rect): Point => ({
  x: x + width / 2,
  y: y + height / 2,
});

/** The place of one node that fills the canvas; undefined if the canvas is too small for that. */
export function arrangeHost(canvas: Size): Rect | undefined {
  const isPhone = canvas.width <= 720 && canvas.height > canvas.width;
  const [left, top] = isPhone ? [10, 36] : [20, 0];
  const space = { width: canvas.width - 2 * left, height: canvas.height - top - 2 };
  if (!fits(space, HOST_MIN)) return undefined;
  const width = Math.min(space.width, HOST_MAX.width);
  const height = Math.min(space.height, HOST_MAX.height);
  const x = Math.round(left + (space.width - width) / 2);
  return { x, y: Math.round(top + (space.height - height) / 2), width, height };
}

/** Lays out `count` nodes and as many of the `networks` as there is room for. */
export function arrange(count: number, area: Rect, networks: number): Grid {
  const bars = Math.min(networks, Math.max(0, Math.floor((area.height - 170) / 50)), 4);
  const height = Math.max(area.height - MESH - bars * (BAR + BAR_GAP), 20);
  const { columns, box, gap } = bestCells(Math.max(count, 1), { width: area.width, height });
  const rows = Math.ceil(count / columns);
  const width = columns * (box.width + gap.width) - gap.width;
  const left = Math.round(area.x + (area.width - width) / 2);
  const used = rows * (box.height + gap.height) + gap.height;
  // Centered as if there were always one network, so that the first one doesn't move the nodes.
  const spare = height - used - (bars === 0 ? BAR + BAR_GAP : 0);
  const top = Math.round(area.y + Math.max(0, spare) / 2);
  const span = { x: area.x, width: area.width };
  return {
    columns,
    gap,
    boxes: Array.from({ length: count }, (_, i) => ({
      x: left + (i % columns) * (box.width + gap.width),
      y: top + MESH + gap.height + Math.floor(i / columns) * (box.height + gap.height),
      ...box,
    })),
    mesh: { ...span, y: top, height: MESH },
    networks: Array.from({ length: bars }, (_, i) => ({
      ...span,
      y: top + MESH + used + i * (BAR + BAR_GAP),
      height: BAR,
    })),
  };
}

const LEVELS: readonly { readonly least: Size; readonly gap: Size }[] = [
  { least: { width: 200, height: 130 }, gap: { width: 24, height: 22 } },
  { least: MIN_BOX, gap: { width: 10, height: 16 } },
  { least: MIN_CHIP, gap: { width: 8, height: 10 } },
  { least: { width: 12, height: 12 }, gap: { width: 4, height: 4 } },
  { least: { width: 0, height: 0 }, gap: { width: 1, height: 1 } },
];

/** The grid with the most detail that fits. */
function bestCells(count: number, room: Size) {
  for (const [level, { least, gap }] of LEVELS.entries()) {
    const options = Array.from({ length: Math.min(count, 120) }, (_, i) => {
      const [columns, rows] = [i + 1, Math.ceil(count / (i + 1))];
      const width = Math.min((room.width + gap.width) / columns - gap.width, MAX_BOX.width);
      const height = Math.min((room.height - gap.height) / rows - gap.height, MAX_BOX.height);
      const box = { width: Math.floor(width), height: Math.floor(height) };
      // In a single row, every node touches the mesh and the networks.
      const score =
        level < 2
          ? width * (height - 40) * (rows === 1 ? 2 : 1) * (width < VERSION_WIDTH ? 0.7 : 1)
          : Math.min(width / least.width || 0, height / least.height || 0, width, height);
      return { columns, box, gap, score };
    }).filter(({ box }) => fits(box, least));
    if (options.length > 0) return options.reduce((a, b) => (b.score > a.score ? b : a));
  }
  return { columns: count, box: { width: 1, height: 1 }, gap: { width: 0, height: 0 } };
}
