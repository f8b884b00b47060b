/** Layout of the Raft view: one panel per partition and one cell per manager. All lengths are in em. */

export interface Point {
  readonly x: number;
  readonly y: number;
}
export interface Size {
  readonly width: number;
  readonly height: number;
}
export interface Box extends Point, Size {}

export interface Cell extends Box {
  /** The position of the cell's panel. */
  readonly panel: number;
  /** The center of the election timer. */
  readonly center: Point;
  /** Whether the log indexes are written to the left of this cell. */
  readonly hasIndexes: boolean;
}

/** The contents that fit in a cell. */
export interface Detail {
  /** `full` has named entries, `compact` a row of blocks, and `tiny` no text but the name. */
  readonly level: 'full' | 'compact' | 'tiny';
  /** The height above the timer, for the crown. */
  readonly crown: number;
  readonly diameter: number;
  readonly entries: number;
  readonly logWidth: number;
}

export interface Layout {
  readonly panels: readonly Box[];
  /** The gap after each panel but the last. */
  readonly gaps: readonly Box[];
  readonly cells: readonly Cell[];
  readonly detail: Detail;
  readonly isStacked: boolean;
}

const GAP = 1.6;
const HEADING = 2;
const PADDING = 0.4;
const INDEXES = 2.4;
/** These heights match raft.css: an entry, a line of text, and a row of blocks. */
const ENTRY = 1.9;
const LINE = 1.35;
const BLOCKS = 1.1;
const MIN_DIAMETER = 5.2;
/** The cell size from which everything fits comfortably. */
const IDEAL: Size = { width: 9, height: 19 };

interface Grid {
  readonly isStacked: boolean;
  /** The number of columns in each panel. */
  readonly columns: readonly number[];
  readonly cell: Size;
}

const sum = (numbers: readonly number[]) => numbers.reduce((a, b) => a + b, 0);
const clamp = (low: number, value: number, high: number) => Math.max(low, Math.min(value, high));

/** `counts` has the number of managers in each partition. */
export function layOut(counts: readonly number[], size: Size, hasLogs: boolean): Layout {
  const withIndexes = bestGrid(counts, size, INDEXES);
  const hasIndexes =
    hasLogs && withIndexes.cell.width >= 9 && detailOf(withIndexes.cell, true).level === 'full';
  const indexes = hasIndexes ? INDEXES : 0;
  const { isStacked, columns, cell } = hasIndexes ? withIndexes : bestGrid(counts, size, 0);
  const detail = detailOf(cell, hasLogs);
  const top = hasLogs ? 0 : Math.max(0, cell.height - detail.crown - detail.diameter - 4) / 2;
  const [panels, gaps, cells]: [Box[], Box[], Cell[]] = [[], [], []];
  let offset = 0;
  counts.forEach((count, panel) => {
    const across = columns[panel]!;
    const height = Math.ceil(count / across) * cell.height + HEADING + PADDING;
    const width = across * cell.width + indexes + 2 * PADDING;
    const span = (length: number): Box =>
      isStacked
        ? { x: 0, y: offset, width: size.width, height: length }
        : { x: offset, y: 0, width: length, height: size.height };
    const box = span(isStacked ? height : width);
    panels.push(box);
    offset += isStacked ? height : width;
    if (panel < counts.length - 1) gaps.push(span(GAP));
    offset += GAP;
    const left = box.x + (box.width - width) / 2 + PADDING + indexes;
    for (let at = 0; at < count; at++) {
      const x = left + (at % across) * cell.width;
      const y = box.y + HEADING + Math.floor(at / across) * cell.height + top;
      const center = { x: x + cell.width / 2, y: y + detail.crown + detail.diameter / 2 };
      const place = { x, y, width: cell.width, height: cell.height - top };
      cells.push({ ...place, panel, center, hasIndexes: hasIndexes && at % across === 0 });
    }
  });
  return { panels, gaps, cells, detail, isStacked };
}

/** Tries panels side by side and stacked, with every number of lines, and takes the roomiest cells. */
function bestGrid(counts: readonly number[], { width, height }: Size, indexes: number): Grid {
  const gaps = GAP * (counts.length - 1);
  const [aroundX, aroundY] = [indexes + 2 * PADDING, HEADING + PADDING];
  const grids: Grid[] = [];
  for (let lines = 1; lines <= Math.max(...counts); lines++) {
    const columns = counts.map((count) => Math.ceil(count / lines));
    const beside = {
      width: (width - gaps - aroundX * counts.length) / sum(columns),
      height: (height - aroundY) / lines,
    };
    grids.push({ isStacked: false, columns, cell: beside });
    const most = Math.max(...columns);
    const allLines = sum(counts.map((count) => Math.ceil(count / most)));
    const stacked = {
      width: (width - aroundX) / most,
      height: (height - gaps - aroundY * counts.length) / allLines,
    };
    const across = counts.map((count) => Math.min(count, most));
    grids.push({ isStacked: true, columns: across, cell: stacked });
  }
  const score = ({ cell }: Grid) =>
    Math.min(cell.width / IDEAL.width, (Math.max(0, cell.height) / IDEAL.height) ** 0.75, 0.9);
  return grids.reduce((best, grid) => (score(grid) > score(best) ? grid : best));
}

function detailOf({ width, height }: Size, hasLogs: boolean): Detail {
  const logWidth = clamp(0, width - 0.5, 18);
  const crown = clamp(1.2, height * 0.08, 2);
  const diameter = clamp(MIN_DIAMETER, Math.min(height * (hasLogs ? 0.32 : 0.5), width - 2), 11);
  // The role, the note and the log's status take a line each.
  const forLog = height - crown - diameter - 3 * LINE - 0.3;
  const entries = Math.min(Math.floor(forLog / ENTRY), 10);
  if (width >= 6.5 && (hasLogs ? entries >= 2 : forLog >= -LINE))
    return { level: 'full', crown, diameter, entries, logWidth };
  const blocks = clamp(1, Math.floor(logWidth), 8);
  const spare = Math.min(height - 1.2 - LINE - BLOCKS, width - 0.3);
  if (spare >= MIN_DIAMETER)
    return {
      level: 'compact',
      crown: 1.2,
      diameter: Math.min(spare, 7),
      entries: blocks,
      logWidth,
    };
  const small = clamp(0.6, Math.min(spare + 0.4, width - 1), 3.5);
  return { level: 'tiny', crown: 0.8, diameter: small, entries: blocks, logWidth };
}

/** The route of messages between two managers, from the rim of one timer to the rim of the other. */
export function routeOf(from: Cell, to: Cell, { crown, diameter }: Detail): (t: number) => Point {
  const [a, b] = [from.center, to.center];
  const radius = diameter / 2 + 0.2;
  const distance = Math.hypot(b.x - a.x, b.y - a.y);
  const [dx, dy] = [(b.x - a.x) / distance, (b.y - a.y) / distance];
  if (dy !== 0 || distance < 1.9 * from.width) {
    const length = distance - 2 * radius;
    return (t) => ({ x: a.x + dx * (radius + t * length), y: a.y + dy * (radius + t * length) });
  }
  // Another manager is in the way, so the route arcs over it.
  const rim = radius * Math.SQRT1_2;
  const lift = radius - rim + crown * 0.8;
  return (t) => ({
    x: a.x + dx * (rim + t * (distance - 2 * rim)),
    y: a.y - rim - lift * (1 - Math.abs(2 * t - 1) ** 3),
  });
}

/** The part of its route that a lost message travels: to the edge of its panel, or else halfway. */
export function lostAt(from: Cell, to: Cell, layout: Layout): number {
  if (from.panel === to.panel) return 0.5;
  const route = routeOf(from, to, layout.detail);
  const { x, y, width, height } = layout.panels[from.panel]!;
  const isInside = (p: Point) => p.x > x && p.x < x + width && p.y > y && p.y < y + height;
  let t = 0;
  while (t < 1 && isInside(route(t + 0.02))) t += 0.01;
  return t;
}
