/** The targets of chaos commands: nodes, racks, zones and the links between them. */
import { locationOf } from '../../../api/index.ts';
import { nearest } from '../../../lib/base/index.ts';
import { nodeName } from '../scenario.ts';

/** Every link, or the links from one group of nodes to another. */
export type Links = 'all' | readonly (readonly [from: readonly string[], to: readonly string[]])[];

/** The maximum number of nodes to print individually. Longer lists are printed as ranges. */
export const MAX_LISTED = 24;

const numberOf = (name: string) => Number(name.slice('node'.length));

/**
 * Expands a target such as `node7`, `node1..node25`, `rack3`, `zone-b` or `all` into node names. `size` is the
 * cluster's initial node count.
 */
export function nodesNamed(word: string, names: readonly string[], size: number): string[] {
  if (names.includes(word)) return [word];
  if (word === 'all') return [...names];
  const [, first, last] = /^node(\d+)\.\.node(\d+)$/.exec(word) ?? [];
  return names.filter((name) => {
    if (first) return numberOf(name) >= Number(first) && numberOf(name) <= Number(last);
    const { zone, rack } = locationOf(numberOf(name), size);
    return word === `rack${rack}` || word === `zone-${zone}`;
  });
}

/** Formats node names as "node1,node2", or as "node1..node25,node40" if the list is long. */
export function listNodes(names: readonly string[], separator = ','): string {
  if (names.length <= MAX_LISTED) return names.join(separator);
  const ranges: [first: number, last: number][] = [];
  for (const number of names.map(numberOf)) {
    const last = ranges.at(-1);
    if (last?.[1] === number - 1) last[1] = number;
    else ranges.push([number, number]);
  }
  return ranges.map((ends) => [...new Set(ends)].map(nodeName).join('..')).join(separator);
}

export function pairsOf(links: Links, names: readonly string[]): [string, string][] {
  return (links === 'all' ? [[names, names] as const] : links).flatMap(([senders, receivers]) =>
    senders.flatMap((from) =>
      receivers.filter((to) => to !== from).map((to): [string, string] => [from, to]),
    ),
  );
}

/** The end of an error message that suggests the closest of `names`, in any letter case; '' if none is close. */
export function suggestion(typed: string, names: readonly string[]): string {
  const lower = names.map((name) => name.toLowerCase());
  const found = nearest(typed.toLowerCase(), lower);
  return found === undefined ? '' : `; did you mean "${names[lower.indexOf(found)]!}"?`;
}
