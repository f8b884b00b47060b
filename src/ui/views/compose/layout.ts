/**
 * Where the services of a project stand in its picture: each in the column behind all that it waits for, and lines
 * that pass a column between its cards.
 */

export interface Edge {
  /** Who is waited for. */
  readonly from: string;
  readonly to: string;
}

/** A card, or the place where a line passes a column. */
interface Item {
  readonly name: string;
  readonly column: number;
  readonly height: number;
  y: number;
}

export interface Picture {
  readonly columns: number;
  readonly height: number;
  /** Column and upper edge of each service. */
  readonly cards: ReadonlyMap<string, { readonly column: number; readonly y: number }>;
  /** Of each edge, in their order: the heights at which it passes the columns between its ends. */
  readonly passes: readonly (readonly number[])[];
}

export const CARD_HEIGHT = 98;
const PASS_HEIGHT = 12;
const GAP = 12;
const SWEEPS = 6;

function columnsOf(names: readonly string[], edges: readonly Edge[]): Map<string, number> {
  const columns = new Map(names.map((name) => [name, 0]));
  // Without a circle nothing moves as often as there are services.
  for (let round = 0; round < names.length; round++)
    for (const { from, to } of edges)
      if (columns.get(to)! <= columns.get(from)!) columns.set(to, columns.get(from)! + 1);
  return columns;
}

export function layOut(names: readonly string[], edges: readonly Edge[]): Picture {
  const columns = columnsOf(names, edges);
  const count = Math.max(0, ...columns.values()) + 1;
  const ranks: Item[][] = Array.from({ length: count }, () => []);
  const cards = new Map<string, Item>();
  for (const name of names) {
    const item = { name, column: columns.get(name)!, height: CARD_HEIGHT, y: 0 };
    cards.set(name, item);
    ranks[item.column]!.push(item);
  }
  const links: (readonly [Item, Item])[] = [];
  const passes = edges.map(({ from, to }) => {
    const [start, end] = [cards.get(from)!, cards.get(to)!];
    const between: Item[] = [];
    for (let column = start.column + 1; column < end.column; column++) {
      const item = { name: '', column, height: PASS_HEIGHT, y: 0 };
      ranks[column]!.push(item);
      between.push(item);
    }
    const all = [start, ...between, end];
    for (let at = 1; at < all.length; at++) links.push([all[at - 1]!, all[at]!]);
    return between;
  });
  const height = arrange(ranks, links);
  return {
    columns: count,
    height,
    cards: new Map([...cards].map(([name, { column, y }]) => [name, { column, y }])),
    passes: passes.map((items) => items.map(({ y }) => y + PASS_HEIGHT / 2)),
  };
}

/** Moves everybody towards their neighbours, column by column, to and fro. Answers the height of it all. */
function arrange(ranks: readonly Item[][], links: readonly (readonly [Item, Item])[]): number {
  const sizeOf = (rank: readonly Item[]) =>
    rank.reduce((sum, { height }) => sum + height + GAP, -GAP);
  const height = Math.max(...ranks.map(sizeOf));
  const stack = (rank: readonly Item[]) => {
    let y = (height - sizeOf(rank)) / 2;
    for (const item of rank) {
      item.y = y;
      y += item.height + GAP;
    }
  };
  const middle = (item: Item) => item.y + item.height / 2;
  for (const rank of ranks) stack(rank);
  for (let sweep = 0; sweep < SWEEPS; sweep++) {
    const isForth = sweep % 2 === 0;
    for (const rank of isForth ? ranks : ranks.toReversed()) {
      const wanted = new Map(
        rank.map((item) => {
          const near = links.flatMap(([from, to]) =>
            isForth ? (to === item ? [from] : []) : from === item ? [to] : [],
          );
          const sum = near.reduce((total, other) => total + middle(other), 0);
          return [item, near.length > 0 ? sum / near.length : middle(item)];
        }),
      );
      rank.sort((a, b) => wanted.get(a)! - wanted.get(b)!);
      stack(rank);
    }
  }
  return height;
}
