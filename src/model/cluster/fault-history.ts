/** Past power states and cut links, so that a failed request is explained by the faults of its own time. */
import { oncePer } from '../../lib/base/index.ts';
import type { ClusterModel, LinkFacts, NodeFacts } from './facts.ts';
import { isEqual } from './share.ts';

export interface Faults {
  readonly nodes: readonly Pick<NodeFacts, 'name' | 'power'>[];
  readonly cuts: readonly Pick<LinkFacts, 'from' | 'to'>[];
}

/** One entry per change, oldest first. `since` is the virtual time at which the page saw the change. */
export type FaultHistory = readonly (Faults & { readonly since: number })[];

const KEEP = 100;
const NONE: Faults = { nodes: [], cuts: [] };

export const faultsAt = (history: FaultHistory, at: number): Faults =>
  history.findLast(({ since }) => since <= at) ?? NONE;

const cutsOf = oncePer((faulty: readonly LinkFacts[]) =>
  faulty.filter(({ isCut }) => isCut).map(({ from, to }) => ({ from, to })),
);

/** Adds the current faults if they changed. After a rewind, this drops the entries that are in the future. */
export function withFaults(history: FaultHistory, now: number, model: ClusterModel): FaultHistory {
  const nodes = model.nodes
    .filter(({ power }) => power !== 'on')
    .map(({ name, power }) => ({ name, power }));
  const cuts = cutsOf(model.network.faulty);
  const past = history.some(({ since }) => since > now)
    ? history.filter(({ since }) => since <= now)
    : history;
  const last = faultsAt(past, now);
  if (isEqual([last.nodes, last.cuts], [nodes, cuts])) return past;
  return [...past, { since: now, nodes, cuts }].slice(-KEEP);
}
