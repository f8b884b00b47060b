/** Reachability between nodes, and partitions. */
import type { LinkState } from '../../host/index.ts';
import { oncePer } from '../../lib/base/index.ts';
import type { LinkFacts, NetworkFacts } from './facts.ts';
import { groupsOf } from './groups.ts';

/** A link with at least this delay counts as slow. The default delay is 0.2 ms. */
const SLOW_US = 5000;

type Links = Pick<NetworkFacts, 'links'>;

const indexOf = oncePer(
  (links: readonly LinkFacts[]) => new Map(links.map((link) => [`${link.from} ${link.to}`, link])),
);

export const linkBetween = ({ links }: Links, from: string, to: string): LinkFacts | undefined =>
  indexOf(links).get(`${from} ${to}`);

/** Whether the network carries packets in this direction. Either node may still be down. */
export const reaches = (network: Links, from: string, to: string): boolean =>
  linkBetween(network, from, to)?.isCut !== true;

/** Whether the network carries packets in both directions, which any request and its response need. */
export const areLinked = (network: Links, a: string, b: string): boolean =>
  reaches(network, a, b) && reaches(network, b, a);

export function networkOf(names: readonly string[], states: readonly LinkState[]): NetworkFacts {
  const links = states.map(({ from, to, cut, delayUs, lossPermille }) => ({
    from,
    to,
    isCut: cut || lossPermille >= 1000,
    isSlow: delayUs >= SLOW_US,
    delayUs,
    lossPermille,
  }));
  return {
    links,
    faulty: links.filter(({ isCut, isSlow, lossPermille }) => isCut || isSlow || lossPermille > 0),
    partitions: groupsOf(names, (a, b) => reaches({ links }, a, b) || reaches({ links }, b, a)),
  };
}
