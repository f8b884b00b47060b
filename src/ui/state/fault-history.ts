/** Past power states and cut links, so that a failed request is explained by the faults of its own time. */
import type { LinkState, NodeState } from '../../host';

export interface Faults {
  readonly nodes: readonly Pick<NodeState, 'name' | 'power' | 'frozen'>[];
  readonly links: readonly Pick<LinkState, 'from' | 'to' | 'cut'>[];
}

/** One entry per change, oldest first. `since` is the virtual time at which the page saw the change. */
export type FaultHistory = readonly (Faults & { readonly since: number })[];

const KEEP = 100;
const NONE: Faults = { nodes: [], links: [] };

export const faultsAt = (history: FaultHistory, at: number): Faults =>
  history.findLast(({ since }) => since <= at) ?? NONE;

/** Adds the current faults if they changed. After a rewind, this drops the entries that are in the future. */
export function withFaults(history: FaultHistory, now: number, all: Faults): FaultHistory {
  const nodes = all.nodes
    .filter(({ power, frozen }) => power === 'off' || frozen)
    .map(({ name, power, frozen }) => ({ name, power, frozen }));
  const links = all.links.filter(({ cut }) => cut).map(({ from, to, cut }) => ({ from, to, cut }));
  const past = history.some(({ since }) => since > now)
    ? history.filter(({ since }) => since <= now)
    : history;
  const last = faultsAt(past, now);
  if (JSON.stringify([last.nodes, last.links]) === JSON.stringify([nodes, links])) return past;
  return [...past, { since: now, nodes, links }].slice(-KEEP);
}
