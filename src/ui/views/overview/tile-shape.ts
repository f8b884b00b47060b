/** The one size of tile that all nodes use: the one with the most detail that the busiest node has room for. */
import { groupBy } from '../../../model/index.ts';
import { codeWidth, fitText, shorten, textWidth } from '../../kit/measure-text.ts';
import { imageLabel } from '../parts/image-look.ts';
import { SETTING_HEIGHT } from '../settings/setting-lines.ts';
import type { Tile } from '../swarm/tiles.ts';

/** Cards, from the largest. The sizes match tiles.css. `isStacked`: the image has a line of its own. */
const CARDS = [
  {
    detail: 'large',
    height: 76,
    least: 190,
    gap: 8,
    pad: 16,
    namePx: 18,
    statePx: 14,
    isStacked: true,
  },
  {
    detail: 'wide',
    height: 54,
    least: 190,
    gap: 8,
    pad: 11,
    namePx: 15,
    statePx: 13,
    isStacked: false,
  },
  {
    detail: 'medium',
    height: 66,
    least: 135,
    gap: 6,
    pad: 9,
    namePx: 15,
    statePx: 13,
    isStacked: true,
  },
  {
    detail: 'card',
    height: 44,
    least: 140,
    gap: 5,
    pad: 7,
    namePx: 12,
    statePx: 12,
    isStacked: false,
  },
  {
    detail: 'tall',
    height: 60,
    least: 100,
    gap: 5,
    pad: 7,
    namePx: 12,
    statePx: 12,
    isStacked: true,
  },
] as const;
export type Card = (typeof CARDS)[number];

export const cardOf = (detail: string): Card | undefined =>
  CARDS.find((card) => card.detail === detail);

export const LOW_ROW = { height: 18, gap: 1 };
const ROWS = [{ height: 24, gap: 3 }, LOW_ROW];
const MAX_WIDTH = 280;
const MIN_FOR_SETTINGS = 170;
const MAX_NAME = 20;
export const MAX_IMAGE = 18;
/** The room that a row's border, padding and status dot take. */
export const ROW_EXTRA = 24;

export interface Cells {
  readonly columns: number;
  readonly width: number;
  readonly height: number;
  readonly gap: number;
}

/** `groups` has a row for the tiles that look alike. `counts` packs those rows, and counts the rest. */
export type TileShape =
  | (Cells & { readonly kind: 'cards'; readonly card: Card; readonly settingLines: number })
  | (Cells & { readonly kind: 'rows' | 'groups' })
  | { readonly kind: 'counts' };

/** The tiles of one node, and the height that it has for them. */
export interface Need {
  readonly tiles: readonly Tile[];
  readonly height: number;
}

export const labelOf = ({ stem, slot }: Tile): string => shorten(stem, MAX_NAME) + slot;

export const groupsOf = (tiles: readonly Tile[]): Tile[][] => [
  ...groupBy(tiles, (t) =>
    [
      t.service,
      t.image,
      t.isOld,
      t.disc,
      t.disc === 'pending' || t.state,
      t.faults?.length ?? 0,
    ].join(),
  ).values(),
];

/** "web.3" for one tile, and "web ×4" for a group. Standalone containers are grouped by image. */
export function rowLabel(group: readonly Tile[], width = Infinity): string {
  const { stem, slot, service, image } = group[0]!;
  const [start, end] =
    group.length === 1 ? [stem, slot] : [service ? stem : imageLabel(image), ` ×${group.length}`];
  return (
    fitText(shorten(start, MAX_NAME), width - ROW_EXTRA, (text) => textWidth(text + end)) + end
  );
}
export const rowWidth = (group: readonly Tile[]): number => textWidth(rowLabel(group)) + ROW_EXTRA;

export const settingLinesOf = (tiles: readonly Tile[]): number =>
  Math.max(0, ...tiles.map(({ settings = [] }) => settings.length));

type Pitch = Pick<Cells, 'height' | 'gap'>;

/** The number of columns that the fullest node needs. It is infinite if a node has no room for one line. */
function columnsFor(counts: readonly (readonly [number, Need])[], { height, gap }: Pitch): number {
  const linesIn = (need: Need) => Math.max(0, Math.floor((need.height + gap) / (height + gap)));
  return Math.max(1, ...counts.map(([count, need]) => count && Math.ceil(count / linesIn(need))));
}

const cellsOf = (room: number, columns: number, { height, gap }: Pitch): Cells => ({
  columns,
  width: Math.min(Math.floor((room + gap) / columns - gap), MAX_WIDTH),
  height,
  gap,
});

/** Whether every node's tiles fit into the shape's cells. */
export function holds(shape: TileShape, needs: readonly Need[]): boolean {
  if (shape.kind === 'counts') return true;
  const countOf = ({ tiles }: Need) => (shape.kind === 'groups' ? groupsOf(tiles) : tiles).length;
  const counts = needs.map((need) => [countOf(need), need] as const);
  return columnsFor(counts, shape) <= shape.columns;
}

export function shapeFor(needs: readonly Need[], room: number): TileShape {
  const all = needs.flatMap(({ tiles }) => tiles);
  // An update adds a task to a node before it removes one, or moves one there.
  const spare = all.some(({ kind }) => kind === 'task') ? 1 : 0;
  const singles = (tiles: readonly Tile[]) => tiles.map((tile) => [tile]);
  // Settings are worth a smaller card, but not the loss of the cards.
  for (const settingLines of new Set([settingLinesOf(all), 0]))
    for (const extra of new Set([spare, settingLines > 0 ? 0 : spare]))
      for (const card of CARDS) {
        const shape = cardShape(needs, room, card, settingLines, extra);
        if (shape) return shape;
      }
  const choices = [
    ['rows', singles, spare],
    ['rows', singles, 0],
    ['groups', groupsOf, 2 * spare],
    ['groups', groupsOf, 0],
  ] as const;
  for (const [kind, split, extra] of choices) {
    const groups = needs.map(({ tiles }) => split(tiles));
    const counts = needs.map((need, i) => [groups[i]!.length + extra, need] as const);
    // Fewer columns leave room for the images.
    const pitch = ROWS.reduce((a, b) => (columnsFor(counts, b) < columnsFor(counts, a) ? b : a));
    const cells = cellsOf(room, columnsFor(counts, pitch), pitch);
    if (cells.columns === 1 || groups.flat().every((group) => rowWidth(group) <= cells.width))
      return { kind, ...cells };
  }
  return { kind: 'counts' };
}

/** Cards stand side by side where they can, because requests reach the first row directly. */
function cardShape(
  needs: readonly Need[],
  room: number,
  card: Card,
  settingLines: number,
  spare: number,
): TileShape | undefined {
  const { gap, pad, namePx, statePx, isStacked } = card;
  const pitch = { height: card.height + SETTING_HEIGHT * settingLines, gap };
  const counts = needs.map((need) => [need.tiles.length + spare, need] as const);
  const needed = columnsFor(counts, pitch);
  const columnsOf = (width: number) => Math.floor((room + gap) / (width + gap));
  const least = Math.max(card.least, settingLines && MIN_FOR_SETTINGS);
  if (columnsOf(least) < needed) return undefined;
  const widthOf = (tile: Tile) => {
    const name = textWidth(labelOf(tile), namePx);
    const image = codeWidth(imageLabel(tile.image, MAX_IMAGE), statePx);
    return (isStacked ? Math.max(name, image) : name + image + 6) + 2 * pad;
  };
  const widest = Math.max(least, ...needs.flatMap(({ tiles }) => tiles.map(widthOf)));
  const columns = Math.min(columnsOf(widest), Math.max(1, ...counts.map(([count]) => count)));
  if (columns < needed || widest > MAX_WIDTH) return undefined;
  return { kind: 'cards', card, settingLines, ...cellsOf(room, columns, pitch) };
}
