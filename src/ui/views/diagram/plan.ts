/** The places of everything in a scene of nodes and tasks. A plan is plain data. */
import type { Scene, SceneNode, SceneTask } from '../../../model/index.ts';
import type { Point, Rect } from '../marks/ways.ts';
import { WIDE, type Layout } from './columns.ts';

export interface TaskPlan {
  readonly id: string;
  readonly name: string | undefined;
  readonly tile: Rect;
  /** The free height above the tile. Only a tile that has some can be reached from above. */
  readonly above: number;
}

export interface NodePlan {
  readonly name: string;
  readonly box: Rect;
  readonly port: Point;
  readonly tasks: readonly TaskPlan[];
  /** The rows for its timers. */
  readonly timers: Rect;
  /** The node is too narrow for its state beside its name. */
  readonly isStacked: boolean;
}

export interface Plan {
  readonly clients: Rect;
  readonly nodes: readonly NodePlan[];
  /** The rows of the partitions' backgrounds, if they are drawn, and that of their labels. */
  readonly islands: Readonly<Record<'top' | 'bottom' | 'label', number>> | undefined;
  readonly bottom: number;
}

export const HEADER = 62;
export const TILE = 88;
export const GAP = 14;
export const TIMER_ROW = 48;
export const NAME_ROW = 66;
export const STATE_ROW = 40;
/** The height of a strip of waiting requests or failures. */
export const STRIP = 54;
/** A tile of this height has two lines. */
export const TALL_TILE = 112;
/** A card of this height has a line about its CPU. */
export const FULL_CARD = 156;
const LEAST_TILE = 54;
const MAX_TIMERS = 3;
const MAX_WIDTH = 620;

export const timersAt = ({ timers = [] }: Scene, id: string) =>
  timers.filter(({ on }) => on.id === id);

export function planOf(scene: Scene, layout: Layout): Plan {
  const { requests, load, quorums } = scene;
  const hasIslands =
    layout.sides.length > 1 ||
    quorums.some((quorum) => quorum && (quorum.total > 1 || !quorum.hasQuorum));
  const bottom = load?.clients ? 590 : requests ? (hasIslands ? 610 : 630) : 740;
  // The clients' ways come from above, and would cross the labels of the islands there.
  const top = requests ? (load?.clients ? 196 : 240) : hasIslands ? 266 : 190;
  const islands = requests
    ? { top: top - 24, bottom: bottom + 70, label: bottom + 38 }
    : { top: 184, bottom: bottom + 70, label: 224 };
  const width = layout.cell - (layout.cell > 400 ? 60 : 16);
  const pill = layout.width < WIDE ? 170 : 300;
  return {
    clients: { x: (layout.width - pill) / 2, y: HEADER - 38, width: pill, height: 68 },
    islands: hasIslands ? islands : undefined,
    bottom,
    nodes: layout.columns.map(({ node, x }) =>
      nodePlan(scene, node, { x: x - width / 2, y: top, width, height: bottom - top }),
    ),
  };
}

const isLost = ({ state }: SceneTask) => state === 'lost';

function nodePlan(scene: Scene, node: SceneNode, box: Rect): NodePlan {
  const { name, tasks, power, note, version } = node;
  const isStacked = box.width < 440;
  const hasState = power !== 'on' || note !== undefined || version !== undefined;
  const floor = box.y + box.height - NAME_ROW - (isStacked && hasState ? STATE_ROW : 0);
  const rows = Math.min(timersAt(scene, name).length, isStacked || scene.load ? 1 : MAX_TIMERS);
  const inner = { x: box.x + GAP, width: box.width - 2 * GAP };
  const timers = { ...inner, y: floor - rows * TIMER_ROW, height: rows * TIMER_ROW };
  const area = { ...inner, y: box.y + GAP + 4, height: timers.y - box.y - GAP - 4 };
  const isGone = power === 'off' || tasks.every(isLost);
  const cells =
    scene.load && !isGone
      ? cardsIn({ ...area, height: area.height - 8 }, tasks.length)
      : tilesIn(area, tasks.length, scene.requests && !isGone ? STRIP + 26 : 10, isGone);
  return {
    name,
    box,
    port: { x: box.x + box.width / 2, y: box.y },
    tasks: tasks.map((task, i) => ({ id: task.id, name: task.name, ...cells[i]! })),
    timers,
    isStacked,
  };
}

type Cell = Pick<TaskPlan, 'tile' | 'above'>;

/** Tiles are side by side while they are wide enough, so that each has a way of its own. */
function tilesIn(area: Rect, count: number, wanted: number, isLow: boolean): Cell[] {
  const above = Math.max(0, Math.min(wanted, area.height - LEAST_TILE - GAP));
  const room = area.height - above;
  const mostRows = Math.max(1, Math.floor(room / (LEAST_TILE + GAP)));
  const fitting = Math.max(1, Math.min(count, Math.floor((area.width + GAP) / 240)));
  const columns = Math.max(fitting, Math.ceil(count / mostRows));
  const pitch = room / Math.ceil(count / columns);
  const width = Math.min((area.width + GAP) / columns - GAP, MAX_WIDTH);
  const height = Math.min(pitch - GAP, isLow ? TILE - GAP : TALL_TILE + GAP);
  const left = area.x + (area.width + GAP - columns * (width + GAP)) / 2;
  return Array.from({ length: count }, (_, i) => ({
    tile: {
      x: left + (i % columns) * (width + GAP),
      y: area.y + above + Math.floor(i / columns) * (height + GAP),
      width,
      height,
    },
    above: i < columns ? above : 0,
  }));
}

/** The cards of tasks that show their load, as large as their number allows. Each has its queue above it. */
function cardsIn(area: Rect, count: number): Cell[] {
  const most = Math.max(1, Math.floor((area.width + GAP) / 250));
  const rows = Math.ceil(count / most);
  const columns = Math.ceil(count / rows);
  const width = Math.min((area.width + GAP) / columns - GAP, MAX_WIDTH);
  const pitch = area.height / rows;
  const left = area.x + (area.width + GAP - columns * (width + GAP)) / 2;
  const low = Math.min(84, Math.max(0.62 * pitch, Math.min(pitch - 4, 58)));
  const height = pitch >= FULL_CARD + STRIP ? FULL_CARD : low;
  return Array.from({ length: count }, (_, i) => ({
    tile: {
      x: left + (i % columns) * (width + GAP),
      y: area.y + (Math.floor(i / columns) + 1) * pitch - height,
      width,
      height,
    },
    above: pitch - height,
  }));
}

/** A rectangle by its center, as the shapes take it. */
export const centered = ({ x, y, width, height }: Rect): Rect => ({
  x: x + width / 2,
  y: y + height / 2,
  width,
  height,
});
