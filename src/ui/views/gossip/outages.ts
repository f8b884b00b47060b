/**
 * A log of when nodes became unreachable. It is kept from the start of the page, because the Gossip view may
 * be opened only after a failure.
 */
import type { NodeState } from '../../../host';
import { useCluster, type ClusterState } from '../../state/cluster-store';

/** A node was reachable in the update at `after`, and unreachable in the next one, at `by`. */
export interface Outage {
  readonly node: string;
  readonly after: number;
  readonly by: number;
}

type Network = Pick<ClusterState, 'nodes' | 'links'>;
const KEEP = 200;

export const isRunning = (node: NodeState): boolean => node.power === 'on' && !node.frozen;

/** Returns a test for whether the link between two nodes works in both directions. */
export function connectivity(links: Network['links']): (a: string, b: string) => boolean {
  const cut = new Set(links.flatMap((link) => (link.cut ? [`${link.from} ${link.to}`] : [])));
  return (a, b) => !cut.has(`${a} ${b}`) && !cut.has(`${b} ${a}`);
}

/** The nodes that no other node can reach; none if that is true of all nodes. */
export function lostNodes({ nodes, links }: Network): readonly NodeState[] {
  const isLinked = connectivity(links);
  const up = nodes.filter(isRunning);
  const isAlone = ({ name }: NodeState) =>
    up.length > 2 && up.every((other) => other.name === name || !isLinked(name, other.name));
  const lost = nodes.filter((node) => !isRunning(node) || isAlone(node));
  return lost.length < nodes.length ? lost : [];
}

type Update = Network & { readonly clock: { readonly now: number } };

export function logOutages(
  log: readonly Outage[],
  before: Update,
  state: Update,
): readonly Outage[] {
  const [after, by] = [before.clock.now, state.clock.now];
  if (by < after) return log.filter((outage) => outage.after <= by);
  if (state.nodes === before.nodes && state.links === before.links) return log;
  const known = new Set(lostNodes(before).map(({ name }) => name));
  const fresh = lostNodes(state).filter(({ name }) => !known.has(name));
  return [...log, ...fresh.map(({ name }) => ({ node: name, after, by }))].slice(-KEEP);
}

let outages: readonly Outage[] = [];

export function watchOutages(): void {
  useCluster.subscribe((state, before) => (outages = logOutages(outages, before, state)));
}

export const loggedOutages = (): readonly Outage[] => outages;
