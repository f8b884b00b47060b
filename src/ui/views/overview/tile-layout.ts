/** The tiles of one node, in the shape that all nodes share, with the words that fit on them. */
import type { ActiveFault } from '../../../api/index.ts';
import { MARK_SIZE, markWidth } from '../faults/mark-size.ts';
import { faultText } from '../words/fault-words.ts';
import { whyWidth } from '../why/why-width.ts';
import { countOf } from '../words/terms.ts';
import { codeWidth, fitText, textWidth } from '../../kit/measure-text.ts';
import { imageLabel } from '../parts/image-look.ts';
import type { GaugeProps } from '../load/Gauge.tsx';
import type { Rect } from './layout.ts';
import type { LoadDetail } from './load-tiles.ts';
import type { Tile } from '../swarm/tiles.ts';
import {
  LOW_ROW,
  MAX_IMAGE,
  ROW_EXTRA,
  cardOf,
  groupsOf,
  labelOf,
  rowLabel,
  rowWidth,
} from './tile-shape.ts';
import type { Card, Cells, TileShape } from './tile-shape.ts';

export interface TileFace {
  /** One tile, or those that a group stands for. */
  readonly tiles: readonly Tile[];
  /** `rest` counts the tiles that have no room. */
  readonly detail: Card['detail'] | LoadDetail | 'row' | 'rest' | 'dot';
  readonly label: string;
  readonly image?: string | undefined;
  readonly state?: string | undefined;
  readonly hasWhy?: boolean;
  /** The number of lines that the card has for settings. */
  readonly settingLines?: number;
  /** The room for the tile's next timer, which takes the place of its state. */
  readonly timerWidth?: number | undefined;
  readonly gauge?: Omit<GaugeProps, 'id' | 'owner'>;
}
export interface PlacedTile extends TileFace, Rect {
  /** The marks of its faults, which take the place of its image. */
  readonly marks?: {
    readonly place: Rect;
    readonly faults: readonly { readonly fault: ActiveFault; readonly text: string | undefined }[];
  };
}

/** The room that a timer's ring takes. */
const RING = 16;
const MARK_GAP = 2;

export const faultsOn = (tiles: readonly Tile[]): ActiveFault[] => [
  ...new Set(tiles.flatMap(({ faults = [] }) => faults)),
];

/** The tile with the marks of its faults, if they fit beside its name or on its image's own line. */
export function withMarks(placed: PlacedTile): PlacedTile {
  const { tiles, detail, label, x, y, width, height, gauge } = placed;
  const faults = faultsOn(tiles);
  if (faults.length === 0 || detail === 'dot' || detail === 'rest') return placed;
  const {
    pad = gauge ? 6 : 3,
    namePx = gauge && detail === 'load' ? 16 : 12,
    isStacked = false,
  } = cardOf(detail) ?? {};
  const hasDot = detail === 'row' || gauge !== undefined;
  const room = width - 2 * pad - (isStacked ? 0 : textWidth(label, namePx) + (hasDot ? 22 : 6));
  const widthOf = (hasWords: boolean) =>
    faults.reduce((sum, fault) => sum + markWidth(hasWords ? faultText(fault) : '') + MARK_GAP, 0);
  const hasWords = widthOf(true) <= room;
  if (widthOf(hasWords) > room + MARK_GAP) return placed;
  const line = cardOf(detail)?.height ?? height;
  const top =
    isStacked || detail === 'row'
      ? (line - MARK_SIZE) / 2
      : line > 50 && detail !== 'small-load'
        ? 5
        : 1;
  const place = { x: x + width - pad - room, y: y + top, width: room, height: MARK_SIZE };
  const marked = faults.map((fault) => ({ fault, text: hasWords ? faultText(fault) : undefined }));
  return {
    ...placed,
    image: placed.image && '',
    ...(detail === 'row' && { state: undefined, timerWidth: undefined }),
    ...(gauge && { gauge: { ...gauge, beside: 0 } }),
    marks: { place, faults: marked },
  };
}

const firstWithin = (width: number, texts: readonly (string | undefined)[], px = 12) =>
  texts.find((text) => text !== undefined && textWidth(text, px) <= width);
const isUnusual = ({ disc, mark, isHung = false }: Tile) =>
  disc === 'failed' || isHung || mark === 'stale';

export function placeTiles(tiles: readonly Tile[], area: Rect, shape: TileShape): PlacedTile[] {
  if (tiles.length === 0) return [];
  if (shape.kind === 'counts') {
    // A goal must not count.
    const real = tiles.filter(({ mark }) => mark !== 'goal');
    return area.height < LOW_ROW.height ? dots(real, area) : flow(groupsOf(real), area);
  }
  if (shape.kind === 'cards')
    return tiles.map((tile, i) =>
      card(tile, cellOf(area, shape, i), shape.card, shape.settingLines),
    );
  const groups = shape.kind === 'rows' ? tiles.map((tile) => [tile]) : groupsOf(tiles);
  return groups.map((group, i) => row(group, cellOf(area, shape, i)));
}

const cellOf = (area: Rect, { columns, width, height, gap }: Cells, i: number): Rect => ({
  x: area.x + (i % columns) * (width + gap),
  y: area.y + Math.floor(i / columns) * (height + gap),
  width,
  height,
});

/** Ever shorter forms of an image, which all keep its name: "postgres:16-alpine", "postgres:16", "postgres". */
function imageForms(image: string, maxLength?: number): string[] {
  const [name = '', tag = ''] = imageLabel(image, Infinity).split(':');
  const version = /^v?\d[\d.]*/.exec(tag)?.[0];
  return [imageLabel(image, maxLength), ...(version ? [`${name}:${version}`] : []), name];
}

function card(tile: Tile, place: Rect, look: Card, settingLines: number): PlacedTile {
  const { detail, pad, namePx, statePx, isStacked } = look;
  const room = place.width - 2 * pad;
  const label = labelOf(tile);
  const hasWhy = tile.why !== undefined && textWidth(tile.state, statePx) + 14 + whyWidth() <= room;
  const left = room - 14 - (hasWhy ? whyWidth() : 0);
  const state =
    firstWithin(left, [tile.longState, tile.midState], statePx) ?? fitText(tile.state, left);
  // The shape holds still during an update, also if the new image has a longer name.
  const imageRoom = isStacked ? room : room - textWidth(label, namePx) - 6;
  const measure = (text: string) => codeWidth(text, statePx);
  const forms = imageForms(tile.image, MAX_IMAGE);
  const image =
    forms.find((form) => measure(form) <= imageRoom) ?? fitText(forms.at(-1)!, imageRoom, measure);
  const timerWidth = tile.timer && left + 14;
  return { ...place, tiles: [tile], detail, label, image, state, hasWhy, settingLines, timerWidth };
}

function row(group: readonly Tile[], place: Rect): PlacedTile {
  const tile = group[0]!;
  const label = rowLabel(group, place.width);
  const left = place.width - ROW_EXTRA - textWidth(label) - 4;
  if (group.length === 1 && tile.timer && left >= RING)
    return { ...place, tiles: group, detail: 'row', label, timerWidth: left };
  const state = isUnusual(tile) ? firstWithin(left, [tile.state]) : undefined;
  const image = state ? undefined : firstWithin(left, imageForms(tile.image));
  return { ...place, tiles: group, detail: 'row', label, image, state };
}

/** Packs groups like words in a paragraph, unusual ones first, and counts the rest. */
function flow(groups: readonly (readonly Tile[])[], area: Rect): PlacedTile[] {
  const { height, gap } = LOW_ROW;
  const sorted = groups.toSorted((a, b) => Number(isUnusual(b[0]!)) - Number(isUnusual(a[0]!)));
  const placed: PlacedTile[] = [];
  const next = (wanted: number): Rect | undefined => {
    const last = placed.at(-1);
    const width = Math.min(wanted, area.width);
    if (!last) return { ...area, width, height };
    const x = last.x + last.width + 2;
    if (x + width <= area.x + area.width) return { x, y: last.y, width, height };
    const y = last.y + height + gap;
    return y + height <= area.y + area.height ? { x: area.x, y, width, height } : undefined;
  };
  for (const group of sorted) {
    const place = next(rowWidth(group));
    if (!place) break;
    placed.push(row(group, place));
  }
  for (; placed.length < sorted.length; placed.pop()) {
    const tiles = sorted.slice(placed.length).flat();
    const noun = tiles.every(({ kind }) => kind === 'task') ? 'task' : 'container';
    const all =
      placed.length === 0 ? firstWithin(area.width - 8, [countOf(tiles.length, noun)]) : undefined;
    const label = all ?? `+${tiles.length}`;
    const place = next(textWidth(label) + 8);
    if (place) return [...placed, { ...place, tiles, detail: 'rest', label }];
  }
  return placed;
}

/** Dots shrink until `most` of them fit, and become a number if they still don't. */
export function dots(tiles: readonly Tile[], area: Rect, most = tiles.length): PlacedTile[] {
  const columnsOf = (step: number) => Math.floor((area.width + 2) / step);
  const roomAt = (step: number) =>
    columnsOf(step) * Math.floor((Math.max(area.height, 0) + 2) / step);
  const step = [16, 12, 9].find((one) => roomAt(one) >= most) ?? 6;
  if (roomAt(step) < tiles.length)
    return [{ ...area, tiles, detail: 'rest', label: `×${tiles.length}` }];
  return tiles.map((tile, i) => ({
    x: area.x + (i % columnsOf(step)) * step,
    y: area.y + Math.floor(i / columnsOf(step)) * step,
    width: step - 2,
    height: step - 2,
    tiles: [tile],
    detail: 'dot',
    label: '',
  }));
}
