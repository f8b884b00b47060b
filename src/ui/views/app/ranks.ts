/**
 * The order of an app's boxes: callers in earlier ranks than the boxes that they call. It depends only on which
 * edges exist and when they appeared, so neither load nor a fault moves a box.
 */
import { groupBy } from '../../../model/index.ts';
import { CLIENTS } from '../../../model/app-map/index.ts';

export interface Link {
  readonly id: string;
  readonly from: string;
  readonly to: string;
}

/** A link that leads to a later rank, or back to its own box. One that closes a cycle is turned around. */
export interface Forward extends Link {
  readonly isReversed: boolean;
}

export interface Ranks {
  /** For each rank, the IDs of its boxes and of the links that pass through it. */
  readonly ranks: readonly (readonly string[])[];
  readonly rankOf: ReadonlyMap<string, number>;
  readonly links: readonly Forward[];
}

/**
 * A depth-first search. `seen` has the boxes and links in the order of their discovery, which avoids
 * crossings.
 */
function search(ids: readonly string[], links: readonly Link[]) {
  const outgoing = groupBy(links, ({ from }) => from);
  const called = new Set(links.map(({ to }) => to));
  const seen = new Set<string>();
  const done = new Set<string>();
  const forward: Forward[] = [];
  const visit = (id: string) => {
    if (seen.has(id)) return;
    seen.add(id);
    for (const link of outgoing.get(id) ?? []) {
      const isReversed = seen.has(link.to) && !done.has(link.to);
      seen.add(link.id);
      forward.push({ ...link, isReversed, ...(isReversed && { from: link.to, to: id }) });
      visit(link.to);
    }
    done.add(id);
  };
  const callers = [...outgoing.keys()];
  const roots = callers.filter((id) => !called.has(id));
  for (const id of [...ids.filter((each) => each === CLIENTS), ...roots, ...callers]) visit(id);
  return { seen: [...seen], callersFirst: [...done].reverse(), forward };
}

/** Boxes without links fill the shortest ranks, of which there are `wanted` if there are enough boxes. */
export function ranksOf(ids: readonly string[], all: readonly Link[], wanted: number): Ranks {
  const { seen, callersFirst, forward: links } = search(ids, all);
  const first = Number(ids.includes(CLIENTS));
  const rankOf = new Map<string, number>();
  const between = links.filter(({ from, to }) => from !== to);
  for (const id of callersFirst) {
    const callers = between.filter(({ to }) => to === id).map(({ from }) => rankOf.get(from)! + 1);
    rankOf.set(id, id === CLIENTS ? 0 : Math.max(first, ...callers));
  }
  // A box that nobody calls, such as a worker, stands next to what it calls.
  for (const id of callersFirst) {
    const callees = between.filter(({ from }) => from === id).map(({ to }) => rankOf.get(to)! - 1);
    if (id !== CLIENTS && callees.length > 0 && !between.some(({ to }) => to === id))
      rankOf.set(id, Math.min(...callees));
  }
  const loose = ids.filter((id) => !rankOf.has(id));
  const count = Math.max(first + Math.min(loose.length, wanted), Math.max(...rankOf.values()) + 1);
  const linkOf = new Map(links.map((link) => [link.id, link]));
  const isIn = (id: string, rank: number) => {
    const link = linkOf.get(id);
    if (!link) return rankOf.get(id) === rank;
    return rankOf.get(link.from)! < rank && rank < rankOf.get(link.to)!;
  };
  const ranks = Array.from({ length: count }, (_, rank) => seen.filter((id) => isIn(id, rank)));
  for (const id of loose) {
    const shortest = ranks.slice(first).reduce((a, b) => (b.length < a.length ? b : a));
    shortest.push(id);
    rankOf.set(id, ranks.indexOf(shortest));
  }
  return { ranks, rankOf, links };
}
