/** The targets of chaos commands: nodes, racks, zones and the links between them. */
import { locationOf } from '../../../api';
import { nodeName } from '../scenario';

/** Every link, or the links from one group of nodes to another. */
export type Links = 'all' | readonly (readonly [from: readonly string[], to: readonly string[]])[];

/** The maximum number of nodes to print individually. Longer lists are printed as ranges. */
export const MAX_LISTED = 24;

const numberOf = (name: string) => Number(name.slice('node'.length));

/**
 * Expands a target such as `node7`, `rack3` or `zone-b` into node names. `size` is the cluster's initial node
 * count.
 */
export function nodesNamed(word: string, names: readonly string[], size: number): string[] {
  if (names.includes(word)) return [word];
  return names.filter((name) => {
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
