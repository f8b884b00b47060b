/** The containers of a narrow host: wide, flat cards below each other, in regions that overlap vertically. */
import { hasProblem, type HostNetwork } from '../../../model/host/index.ts';
import { codeWidth, textWidth } from '../../kit/measure-text.ts';
import { imageLabel } from '../parts/image-look.ts';
import type { Card } from './crowd.ts';
import { moved, ranksOf, row, type Block } from './pack.ts';
import { HEAD, PADDING, spansOf, split, type Zone } from './regions.ts';
import { METRICS, isLarge, networkSize, type Box, type Detail, type Face } from './sizes.ts';

const MAX_CARD_WIDTH = 300;
const GAP = 10;
/** The room for an arrow between two rows, and for a wire that passes beside a row. */
const ARROW = 22;
const LANE = 14;
/** The height of the image's line on a card, and on a tile. These match host.css. */
const IMAGE_LINE = { card: 18, tile: 15 };

/** A face that is `spare` wider. A small one has its image beside its name, if that fits. */
export function flatFace(card: Card, face: Face, detail: Detail, spare: number): Face {
  const { padding, title, text } = METRICS[detail];
  const width = Math.max(face.width, Math.min(MAX_CARD_WIDTH, face.width + spare));
  const image = imageLabel(card.image, 22);
  const fits = textWidth(face.title, title) + codeWidth(image, text) + 2 * padding + 14 <= width;
  if (isLarge(detail) || hasProblem(card) || !fits) return { ...face, width };
  const saved = face.image === '' ? 0 : IMAGE_LINE[detail === 'card' ? 'card' : 'tile'];
  return { ...face, image, width, height: face.height - saved, isFlat: true };
}

interface Options {
  readonly width: number;
  /** The most cards in a row. */
  readonly columns: number;
  /** Each rank of dependencies gets its own rows, so that arrows can join them. */
  readonly hasArrows: boolean;
  /** A request may need a wire between two cards. */
  readonly isWired: boolean;
}

/** Whether some dependency doesn't end in the next row, so that its arrow has to pass a card. */
const needsLanes = (rows: readonly (readonly Card[])[]) =>
  rows.some((cards, i) =>
    cards.some(({ needs }) => needs.some(({ on }) => !rows[i + 1]?.some(({ key }) => key === on))),
  );

/** The boxes of the cards, of each network's label, and of `region:NETWORK`. `cell` draws a card in some width. */
export function stackBlock(
  zones: readonly Zone[],
  networks: readonly HostNetwork[],
  cell: (card: Card, room: number) => Block,
  { width, columns, hasArrows, isWired }: Options,
): Block {
  const { opening, closing, tops: lefts, bottoms: rights } = spansOf(zones, networks);
  const hasNeeds = hasArrows && zones.flat().some(({ needs }) => needs.length > 0);
  const rows = zones.map((zone) =>
    (hasNeeds ? ranksOf(zone) : [ranksOf(zone).flat()]).flatMap((rank) => split(rank, columns)),
  );
  const lane = hasNeeds && needsLanes(rows.flat()) ? LANE : 0;
  const left = PADDING * (Math.max(-1, ...lefts.values()) + 1) + lane;
  const right = PADDING * (Math.max(-1, ...rights.values()) + 1) + lane;
  const gap = hasNeeds || isWired ? ARROW : GAP;
  const roomOf = (count: number) => Math.floor((width - left - right - gap * (count - 1)) / count);
  const blocks = rows.map((own) =>
    own.map((cards) =>
      row(
        cards.map((card) => cell(card, roomOf(cards.length))),
        gap,
      ),
    ),
  );
  const labels = networks.map((network) => networkSize(network, false).width);
  const inner = Math.max(...blocks.flat().map((block) => block.width), ...labels);
  const boxes = new Map<string, Box>();
  const starts = new Map<HostNetwork, number>();
  let y = 0;
  blocks.forEach((own, at) => {
    if (at > 0) y += GAP + 4;
    for (const { network } of opening.filter(({ first }) => first === at)) {
      starts.set(network, y);
      boxes.set(network.key, { ...networkSize(network, false), x: left, y: y + 4 });
      y += HEAD;
    }
    own.forEach((block, i) => {
      if (i > 0) y += gap;
      for (const [key, box] of moved(block, left + (inner - block.width) / 2, y))
        boxes.set(key, box);
      y += block.height;
    });
    for (const span of closing.filter(({ last }) => last === at).toReversed()) {
      y += PADDING;
      const x = PADDING * lefts.get(span)!;
      const top = starts.get(span.network)!;
      const size = {
        width: left + inner + right - x - PADDING * rights.get(span)!,
        height: y - top,
      };
      boxes.set(`region:${span.network.key}`, { x, y: top, ...size });
    }
  });
  return { width: left + inner + right, height: y, boxes };
}
