/** The swarms in the cluster. There is usually one, or two if the user ran `swarm init` twice. */
import type { NodeScreen } from '../../api';

type Screens = Readonly<Record<string, NodeScreen>>;

export interface Swarm {
  /** Its nodes, managers first. */
  readonly names: readonly string[];
  readonly leader: string | undefined;
}

let seen: Screens | undefined;
let swarms: readonly Swarm[] = [];

/** The swarms, in node order. */
export function swarmsOf(screens: Screens): readonly Swarm[] {
  if (screens !== seen) swarms = findSwarms(screens);
  seen = screens;
  return swarms;
}

const idOf = (screen: NodeScreen) => screen.info?.Swarm.NodeID ?? '';

function findSwarms(screens: Screens): readonly Swarm[] {
  const found: Swarm[] = [];
  const all = Object.values(screens);
  for (const manager of all) {
    const { cluster } = manager;
    if (!cluster || found.some(({ names }) => names.includes(manager.name))) continue;
    const ids = new Set(cluster.nodes.map(({ ID }) => ID));
    const members = all.filter((screen) => ids.has(idOf(screen)));
    const rank = ({ raft }: NodeScreen) => (raft ? 0 : 1);
    const leader = members.find(({ raft, power }) => power === 'on' && raft?.role === 'leader');
    const names = members.toSorted((a, b) => rank(a) - rank(b)).map(({ name }) => name);
    found.push({ names, leader: leader?.name });
  }
  return found;
}

/** The number of a node's swarm, starting at 1. It is 0 if there is only one swarm, or the node is in none. */
export function swarmNumber(screens: Screens, name: string): number {
  const all = swarmsOf(screens);
  return all.length < 2 ? 0 : all.findIndex(({ names }) => names.includes(name)) + 1;
}
