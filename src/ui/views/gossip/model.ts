/** The state that the Gossip picture shows: members, partitions and the latest rumor. */
import { isRunningNode, type NodeFacts, type ClusterModel } from '../../../model/index.ts';
import { verdictOf, type Member, type NameAt, type Viewer } from './members.ts';
import { formerName, lostNodes } from '../spread/outages.ts';
import { latestRumor, type Rumor } from './rumor.ts';

export interface GossipNode extends NodeFacts {
  /** The entry that the other nodes have for this node. */
  readonly entry: Member | undefined;
}

export interface Model {
  /** The nodes that gossip, or that are in a member list. */
  readonly nodes: readonly GossipNode[];
  /** The names of the deleted nodes that are still in a member list. */
  readonly deleted: readonly string[];
  readonly viewers: readonly Viewer[];
  /** The names of the nodes in each network partition. */
  readonly partitions: readonly (readonly string[])[];
  readonly rumor: Rumor | undefined;
  readonly nameAt: NameAt;
}

/** Entries and the rumor are those of the largest partition. */
export function gossipOf(
  { nodes: all, network, records }: Pick<ClusterModel, 'nodes' | 'network' | 'records'>,
  viewers: readonly Viewer[],
): Model {
  const members = all.filter(({ name, address }) =>
    viewers.some((viewer) => viewer.name === name || viewer.members.has(address)),
  );
  const names = members.map(({ name }) => name);
  const partitions = network.partitions
    .map((group) => group.filter((name) => names.includes(name)))
    .filter((group) => group.length > 0);
  const running = new Set(members.filter(isRunningNode).map(({ name }) => name));
  const lost = new Set(lostNodes({ nodes: members, network }).map(({ name }) => name));
  const activeIn = (group: readonly string[]) =>
    viewers.filter(({ name }) => running.has(name) && !lost.has(name) && group.includes(name));
  const observers = partitions.map(activeIn).sort((a, b) => b.length - a.length)[0] ?? [];
  // The other side of a partition spreads rumors that contradict the states shown.
  const side =
    partitions.find((group) => observers.some(({ name }) => group.includes(name))) ?? names;
  const byAddress = new Map(all.map(({ name, address }) => [address, name]));
  const deleted: string[] = [];
  for (const address of new Set(viewers.flatMap((viewer) => [...viewer.members.keys()]))) {
    const name = byAddress.has(address) ? undefined : formerName(address, records);
    if (name === undefined || all.some((node) => node.name === name)) continue;
    byAddress.set(address, name);
    deleted.push(name);
  }
  return {
    deleted,
    nodes: members.map((node) => ({ ...node, entry: entryOf(node, observers) })),
    viewers,
    partitions,
    rumor: latestRumor(viewers.filter(({ name }) => !lost.has(name) && side.includes(name))),
    nameAt: (address) => byAddress.get(address) ?? address,
  };
}

function entryOf({ name, address }: NodeFacts, observers: readonly Viewer[]): Member | undefined {
  const peers = observers.filter((viewer) => viewer.name !== name);
  // A real engine's log doesn't list the engine itself.
  const own =
    peers.length < observers.length ? { name, address, state: 'alive' as const } : undefined;
  return verdictOf(peers, address) ?? own;
}
