/** Packs boxes into rows, columns and dependency graphs. */
import type { Box, Size } from './sizes.ts';

/** Boxes by key, relative to the block's top left corner. */
export interface Block extends Size {
  readonly boxes: ReadonlyMap<string, Box>;
}

export const middleX = ({ x, width }: Box) => x + width / 2;
export const middleY = ({ y, height }: Box) => y + height / 2;

const EMPTY: Block = { width: 0, height: 0, boxes: new Map() };

export const single = (key: string, { width, height }: Size): Block => ({
  width,
  height,
  boxes: new Map([[key, { x: 0, y: 0, width, height }]]),
});

export const moved = ({ boxes }: Block, dx: number, dy: number): [string, Box][] =>
  [...boxes].map(([key, box]) => [
    key,
    { ...box, x: Math.round(box.x + dx), y: Math.round(box.y + dy) },
  ]);

/** Lines up blocks along an axis. `align` is their position across it: 0 is the start and 1 the end. */
function line(all: readonly Block[], axis: keyof Size, gap: number, align: number): Block {
  const blocks = all.filter(({ boxes }) => boxes.size > 0);
  if (blocks.length === 0) return EMPTY;
  const across = axis === 'width' ? 'height' : 'width';
  const breadth = Math.max(...blocks.map((block) => block[across]));
  const boxes: [string, Box][] = [];
  let at = 0;
  for (const block of blocks) {
    const offset = (breadth - block[across]) * align;
    boxes.push(...(axis === 'width' ? moved(block, at, offset) : moved(block, offset, at)));
    at += block[axis] + gap;
  }
  const [width, height] = axis === 'width' ? [at - gap, breadth] : [breadth, at - gap];
  return { width, height, boxes: new Map(boxes) };
}

export const row = (blocks: readonly Block[], gap: number, align = 0): Block =>
  line(blocks, 'width', gap, align);
export const column = (blocks: readonly Block[], gap: number, align = 0.5): Block =>
  line(blocks, 'height', gap, align);

/** Fills rows up to `width`, like words in a paragraph. */
export function flow(
  blocks: readonly Block[],
  width: number,
  gap: number,
  align = 0,
  inRow = 0,
): Block {
  const rows: Block[][] = [];
  let used = Infinity;
  for (const block of blocks.filter(({ boxes }) => boxes.size > 0)) {
    if (used + block.width > width) {
      rows.push([]);
      used = 0;
    }
    rows.at(-1)!.push(block);
    used += block.width + gap;
  }
  return column(
    rows.map((each) => row(each, gap, inRow)),
    gap,
    align,
  );
}

interface Dependent {
  readonly key: string;
  readonly needs: readonly { readonly on: string }[];
}

/** Sorts items into ranks, so that every item comes before the items that it depends on. */
export function ranksOf<T extends Dependent>(items: readonly T[]): T[][] {
  const depths = new Map<string, number>();
  const depthOf = (key: string): number => {
    const item = items.find((each) => each.key === key);
    if (!item) return -1;
    if (!depths.has(key)) {
      // Set first, so that a cycle ends.
      depths.set(key, 0);
      depths.set(key, Math.max(-1, ...item.needs.map(({ on }) => depthOf(on))) + 1);
    }
    return depths.get(key)!;
  };
  const levels = [...new Set(items.map(({ key }) => depthOf(key)))].sort((a, b) => b - a);
  // Placing an item near the items that depend on it avoids most crossings.
  const positions = new Map<T, number>();
  const pull = ({ key }: T) => {
    const from = [...positions].filter(([item]) => item.needs.some(({ on }) => on === key));
    return from.length === 0 ? 1 : from.reduce((sum, [, at]) => sum + at, 0) / from.length;
  };
  return levels.map((depth) => {
    const rank = items
      .filter(({ key }) => depthOf(key) === depth)
      .sort((a, b) => pull(a) - pull(b));
    rank.forEach((item, i) => positions.set(item, (i + 0.5) / rank.length));
    return rank;
  });
}
