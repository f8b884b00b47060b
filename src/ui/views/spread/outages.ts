/**
 * A log of when nodes became unreachable. It is kept from the start of the page, because the Gossip view may
 * be opened only after a failure.
 */
import {
  areLinked,
  isRunningNode,
  type NodeFacts,
  type ClusterModel,
} from '../../../model/index.ts';
import { useCluster } from '../../state/cluster-store.ts';

/** A node was reachable in the update at `after`, and unreachable in the next one, at `by`. */
export interface Outage {
  readonly node: string;
  readonly after: number;
  readonly by: number;
}

type Network = Pick<ClusterModel, 'nodes' | 'network'>;
const KEEP = 200;

/** The nodes that no other node can reach; none if that is true of all nodes. */
export function lostNodes({ nodes, network }: Network): readonly NodeFacts[] {
  const up = nodes.filter(isRunningNode);
  const isAlone = ({ name }: NodeFacts) =>
    up.length > 2 &&
    up.every((other) => other.name === name || !areLinked(network, name, other.name));
  const lost = nodes.filter((node) => !isRunningNode(node) || isAlone(node));
  return lost.length < nodes.length ? lost : [];
}

type Update = { readonly model: Network; readonly clock: { readonly now: number } };

export function logOutages(
  log: readonly Outage[],
  before: Update,
  state: Update,
): readonly Outage[] {
  const after = before.clock.now;
  const by = state.clock.now;
  if (by < after) return log.filter((outage) => outage.after <= by);
  if (state.model.nodes === before.model.nodes && state.model.network === before.model.network)
    return log;
  const known = new Set(lostNodes(before.model).map(({ name }) => name));
  const fresh = lostNodes(state.model).filter(({ name }) => !known.has(name));
  return [...log, ...fresh.map(({ name }) => ({ node: name, after, by }))].slice(-KEEP);
}

let outages: readonly Outage[] = [];
const formerNames = new Map<string, string>();

export function watchOutages(): void {
  useCluster.subscribe((state, before) => {
    outages = logOutages(outages, before, state);
    if (state.model.nodes.length < before.model.nodes.length)
      for (const { address, name } of before.model.nodes) formerNames.set(address, name);
  });
}

/** The name of a deleted node. Other nodes' member lists have only its address. */
export const formerName = (address: string, records: ClusterModel['records']): string | undefined =>
  records?.nodes.findLast(({ Status }) => Status.Addr === address)?.Description.Hostname ??
  formerNames.get(address);

export const loggedOutages = (): readonly Outage[] => outages;
