/**
 * Networks as labeled lines, which can show any membership. The lines run between two rows of cards. Each card
 * has one stem, with a dot on every network that it is on.
 */
import type { HostNetwork } from '../../../model/host/index.ts';
import type { Card } from './crowd.ts';
import { column, middleX, moved, ranksOf, row, type Block } from './pack.ts';
import { isOn } from './regions.ts';
import { networkSize, type Box } from './sizes.ts';

const PITCH = 18;
/** The stems of the two rows are on alternating multiples of this, so they never meet. */
const STEM_STEP = 14;

/** `side`: 0 above the lines, and 1 below them. */
type Cell = (card: Card, side: number) => Block;

/** The boxes are `line:NETWORK BAND`, `NETWORK BAND` for its label, `stem:CARD` and `dot:NETWORK CARD`. */
function band(
  rows: readonly (readonly Card[])[],
  networks: readonly HostNetwork[],
  blocks: readonly Block[],
  indent: number,
): Block {
  const id = rows[0]![0]!.key;
  const used = networks.filter((network) => rows.flat().some((card) => isOn(card, network)));
  const top = blocks[0]!.height + 3;
  const bottom = top + used.length * PITCH + 3;
  const width = indent + Math.max(...blocks.map((block) => block.width));
  const boxes = new Map<string, Box>(
    blocks.flatMap((block, side) => moved(block, indent, side * bottom)),
  );
  const yOf = (network: HostNetwork) => top + (used.indexOf(network) + 0.5) * PITCH;
  for (const network of used) {
    const label = networkSize(network, true);
    const y = yOf(network);
    boxes.set(`${network.key} ${id}`, { ...label, x: 0, y: y - PITCH / 2 });
    boxes.set(`line:${network.key} ${id}`, {
      x: label.width,
      y,
      width: width - label.width,
      height: 0,
    });
  }
  rows.forEach((cards, side) => {
    for (const card of cards) {
      const box = boxes.get(card.key)!;
      const own = used.filter((network) => isOn(card, network));
      const x = (2 * Math.round((middleX(box) / STEM_STEP - side) / 2) + side) * STEM_STEP;
      const ys = [side === 0 ? box.y + box.height : box.y, ...own.map(yOf)];
      const y = Math.min(...ys);
      boxes.set(`stem:${card.key}`, { x, y, width: 0, height: Math.max(...ys) - y });
      for (const network of own)
        boxes.set(`dot:${network.key} ${card.key}`, { x, y: yOf(network), width: 0, height: 0 });
    }
  });
  return { width, height: bottom + (blocks[1]?.height ?? 0), boxes };
}

export function linesBlock(
  cards: readonly Card[],
  networks: readonly HostNetwork[],
  cell: Cell,
  width: number,
  gap: number,
): Block {
  const indent = Math.max(6, ...networks.map((network) => networkSize(network, true).width)) - 6;
  // Cards of a similar height share a row.
  const sorted = ranksOf(cards)
    .flat()
    .sort((a, b) => cell(b, 0).height - cell(a, 0).height);
  const fill = (room: number) => {
    const rows: { cards: Card[]; used: number }[] = [];
    for (const card of sorted) {
      const own = cell(card, 0).width;
      const found = rows.find(({ used }) => used + gap + own <= room);
      if (found) {
        found.cards.push(card);
        found.used += gap + own;
      } else rows.push({ cards: [card], used: own });
    }
    return rows.map((each) => each.cards);
  };
  const rows = fill(width - indent);
  const bands: Block[] = [];
  while (rows.length > 0) {
    const pair = rows.splice(0, 2);
    const blocks = pair.map((each, side) =>
      row(
        each.map((card) => cell(card, side)),
        gap,
        1 - side,
      ),
    );
    bands.push(band(pair, networks, blocks, indent));
  }
  return column(bands, gap, 0);
}
