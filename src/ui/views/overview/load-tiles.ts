/** The tiles of a node that shows load: each is a card with a gauge, below the room for its queue. */
import { fitText, textWidth } from '../../kit/measure-text.ts';
import type { Tile } from '../swarm/tiles.ts';
import { whyWidth } from '../why/why-width.ts';
import type { Rect } from './layout.ts';

/** From the largest. The sizes match tiles.css. `queue`: the least height of the queue. */
const SHAPES = [
  { detail: 'load', height: 80, least: 130, queue: 34, pad: 10, namePx: 16 },
  { detail: 'small-load', height: 54, least: 80, queue: 20, pad: 6, namePx: 12 },
  { detail: 'flat-load', height: 28, least: 90, queue: 16, pad: 6, namePx: 12 },
  { detail: 'flat-load', height: 23, least: 90, queue: 2, pad: 6, namePx: 12 },
] as const;
const GAP = 6;
const MAX_WIDTH = 400;
const MAX_QUEUE = 68;
const DOT = 14;

export type LoadDetail = (typeof SHAPES)[number]['detail'];

/** Undefined if the node has no room for `most` of them. */
export function loadTiles(tiles: readonly Tile[], area: Rect, most = tiles.length) {
  for (const { detail, height, least, queue, pad, namePx } of SHAPES) {
    const columns = Math.min(most, Math.floor((area.width + GAP) / (least + GAP)));
    const pitch = Math.floor(area.height / Math.ceil(most / columns));
    if (pitch < height + queue) continue;
    const width = Math.min(Math.floor((area.width + GAP) / columns - GAP), MAX_WIDTH);
    const above = Math.min(pitch - height, MAX_QUEUE);
    const room = width - 2 * pad - 2;
    return tiles.map((tile, i) => {
      const { stem, slot, state, why, disc, mark, isHung, timer } = tile;
      const label = fitText(stem, room - DOT, (text) => textWidth(text + slot, namePx)) + slot;
      const isUsual = disc === 'running' && !mark && !isHung && !timer;
      const hasWhy = why !== undefined && textWidth(state) + whyWidth() <= room;
      const hasState = !isUsual && detail !== 'flat-load';
      return {
        x: area.x + (i % columns) * (width + GAP),
        y: area.y + Math.floor(i / columns) * (height + above) + above,
        width,
        height,
        tiles: [tile],
        detail,
        label,
        state: hasState ? fitText(state, room) : undefined,
        hasWhy: hasState && hasWhy,
        timerWidth: hasState && timer ? room - (hasWhy ? whyWidth() : 0) : undefined,
        gauge: {
          width: room,
          beside: room - DOT - textWidth(label, namePx) - GAP,
          queueHeight: above - 4,
          hasCaption: !hasState && detail !== 'flat-load',
        },
      };
    });
  }
  return undefined;
}
