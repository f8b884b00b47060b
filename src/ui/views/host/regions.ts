/**
 * Networks as regions. Containers on the same networks form a zone, and the zones stand side by side, in an
 * order in which each network covers adjacent zones. Not every set of networks has such an order.
 */
import { groupBy } from '../../../model/index.ts';
import type { HostNetwork } from '../../../model/host/index.ts';
import type { Card } from './crowd.ts';
import { column, middleX, middleY, moved, ranksOf, row, type Block } from './pack.ts';
import { networkSize, type Box } from './sizes.ts';

export type Zone = readonly Card[];

const MAX_ZONES = 6;
/** The space between a region's border and its contents, and that above them, which holds the label. */
export const PADDING = 12;
export const HEAD = 25;

export const isOn = (card: Card, network: HostNetwork): boolean =>
  card.networks.includes(network.name);

/** The best order of the zones: published ports first, and short dependencies that point right. */
export function zonesOf(
  cards: readonly Card[],
  networks: readonly HostNetwork[],
  published: ReadonlySet<string>,
): readonly Zone[] | undefined {
  const zones = [...groupBy(cards, (card) => networks.map((n) => isOn(card, n)).join()).values()];
  if (zones.length > MAX_ZONES) return undefined;
  const orders = (placed: readonly Zone[]): (readonly Zone[])[] => {
    if (placed.length === zones.length) return [placed];
    const ended = networks.filter(
      (n) => placed.some(([card]) => isOn(card!, n)) && !isOn(placed.at(-1)![0]!, n),
    );
    return zones
      .filter((zone) => !placed.includes(zone) && !ended.some((n) => isOn(zone[0]!, n)))
      .flatMap((zone) => orders([...placed, zone]));
  };
  const costOf = (order: readonly Zone[]) => {
    const places = new Map(order.flatMap((zone, at) => zone.map(({ key }) => [key, at])));
    let cost = 0;
    for (const { key, needs } of cards) {
      const at = places.get(key)!;
      const spans = needs.map(({ on }) => (places.get(on) ?? at) - at);
      for (const span of spans) cost += span < 0 ? -3 * span : span;
      if (published.has(key)) cost += 2 * at;
    }
    return cost;
  };
  return orders([])
    .map((order) => ({ order, cost: costOf(order) }))
    .sort((a, b) => a.cost - b.cost)[0]?.order;
}

/** Splits a list into the fewest parts of at most `most` items, of about equal length. */
export function split<T>(items: readonly T[], most: number): T[][] {
  const count = Math.ceil(items.length / most);
  const length = Math.ceil(items.length / count);
  return Array.from({ length: count }, (_, i) => items.slice(i * length, (i + 1) * length));
}

export interface Spacing {
  /** The most cards in a column. */
  readonly rows: number;
  readonly gap: number;
  /** The distance between two columns. */
  readonly across: number;
  /** Each rank of dependencies gets its own columns, so that arrows can join them. */
  readonly hasArrows: boolean;
  /** The published services that nothing depends on. They come first, near the host's wall. */
  readonly entries: readonly Card[];
}

interface Span {
  readonly network: HostNetwork;
  readonly first: number;
  readonly last: number;
}

/** Gives each span a depth below that of every earlier one that it overlaps, so no two borders coincide. */
function depthsOf(spans: readonly Span[]): Map<Span, number> {
  const depths = new Map<Span, number>();
  for (const span of spans) {
    const met = [...depths].filter(
      ([other]) => other.first <= span.last && span.first <= other.last,
    );
    const around = met.filter(([other]) => other.first <= span.first && span.last <= other.last);
    let depth = Math.max(-1, ...around.map(([, its]) => its)) + 1;
    const taken = new Set(met.map(([, its]) => its));
    while (taken.has(depth)) depth++;
    depths.set(span, depth);
  }
  return depths;
}

/** The zones that each network covers, in the orders in which the regions open and close, and their depths. */
export function spansOf(zones: readonly Zone[], networks: readonly HostNetwork[]) {
  const spans = networks.map((network): Span => {
    const covers = zones.map(([card]) => isOn(card!, network));
    return { network, first: covers.indexOf(true), last: covers.lastIndexOf(true) };
  });
  const opening = spans.toSorted((a, b) => a.first - b.first || b.last - a.last);
  const closing = spans.toSorted((a, b) => b.last - a.last || a.first - b.first);
  return { spans, opening, closing, tops: depthsOf(opening), bottoms: depthsOf(closing) };
}

/** The boxes of the cards, of each network's label, and of `region:NETWORK`. `cells` draws one column. */
export function regionsBlock(
  zones: readonly Zone[],
  networks: readonly HostNetwork[],
  cells: (cards: readonly Card[]) => Block[],
  { rows, gap, across, hasArrows, entries }: Spacing,
): Block {
  const blocks = zones.map((zone) => {
    const ranks = ranksOf(zone).map((rank) => rank.filter((card) => !entries.includes(card)));
    ranks[0]!.unshift(...zone.filter((card) => entries.includes(card)));
    const columns = (hasArrows ? ranks : [ranks.flat()]).flatMap((rank) => split(rank, rows));
    return row(
      columns.map((cards) => column(cells(cards), gap, 1)),
      across,
      hasArrows ? 0.5 : 0,
    );
  });
  const { spans, opening, closing, tops, bottoms } = spansOf(zones, networks);
  const top = HEAD * (Math.max(-1, ...tops.values()) + 1);
  const tallest = Math.max(...blocks.map((block) => block.height));
  const height = top + tallest + PADDING * (Math.max(-1, ...bottoms.values()) + 1);
  const boxes = new Map<string, Box>();
  const lefts = new Map<Span, number>();
  let x = 0;
  blocks.forEach((block, at) => {
    if (at > 0) x += Math.max(PADDING, across - PADDING);
    for (const span of opening.filter(({ first }) => first === at)) {
      lefts.set(span, x);
      x += PADDING;
    }
    // A label goes above its network's last zone if another network is already open at its first one.
    const labeled = spans.filter((span) => at === (tops.get(span) === 0 ? span.first : span.last));
    const labels = labeled.map(({ network }) => ({
      key: network.key,
      ...networkSize(network, false),
    }));
    const width = Math.max(block.width, ...labels.map((label) => label.width));
    labels.forEach(({ key, ...size }, i) => {
      const depth = tops.get(labeled[i]!)!;
      boxes.set(key, { ...size, x: depth === 0 ? x : x + width - size.width, y: depth * HEAD + 4 });
    });
    for (const [key, box] of moved(
      block,
      x + (width - block.width) / 2,
      top + (tallest - block.height) / 2,
    ))
      boxes.set(key, box);
    x += width;
    for (const span of closing.filter(({ last }) => last === at).toReversed()) {
      x += PADDING;
      const left = lefts.get(span)!;
      const y = HEAD * tops.get(span)!;
      const size = { width: x - left, height: height - y - PADDING * bottoms.get(span)! };
      boxes.set(`region:${span.network.key}`, { x: left, y, ...size });
    }
  });
  return { width: x, height, boxes };
}

/** An estimate of how hard the dependency arrows are to follow: crossings, and cards that are in the way. */
export function tangleOf(cards: readonly Card[], { boxes }: Block): number {
  const all = cards.map(({ key }) => boxes.get(key)!);
  const arrows = cards.flatMap(({ key, needs }) =>
    needs.flatMap(({ on }) => (boxes.has(on) ? [[boxes.get(key)!, boxes.get(on)!] as const] : [])),
  );
  const turn = (a: Box, b: Box, c: Box) =>
    (middleX(b) - middleX(a)) * (middleY(c) - middleY(a)) -
    (middleY(b) - middleY(a)) * (middleX(c) - middleX(a));
  let tangle = 0;
  arrows.forEach(([a, b], i) => {
    if (b.x < a.x) tangle++;
    const left = Math.min(a.x + a.width, b.x + b.width);
    const right = Math.max(a.x, b.x);
    if (all.some(({ x, width }) => x > left && x + width < right)) tangle++;
    for (const [c, d] of arrows.slice(0, i))
      if (turn(a, b, c) * turn(a, b, d) < 0 && turn(c, d, a) * turn(c, d, b) < 0) tangle++;
  });
  return tangle;
}
