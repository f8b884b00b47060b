/** A large cluster as the page draws it: one dot for each node. */
import { oncePer } from '../../lib/base/index.ts';
import type { ClusterModel, NodeFacts } from './facts.ts';

/**
 * The state of a node's dot. `unreachable`: the node has power, but it's frozen, stopped, cut off from the leader
 * or listed as Down. `outside`: it isn't in the swarm. The other states describe the node's tasks.
 */
export type Dot = 'off' | 'unreachable' | 'outside' | 'idle' | 'running' | 'old' | 'starting';

function dotOf({ power, unknown, isCutOff, isDown, swarm, tasks }: NodeFacts): Dot {
  if (power === 'off') return 'off';
  if (power === 'frozen' || unknown === 'daemon-stopped' || isCutOff || isDown)
    return 'unreachable';
  if (swarm === undefined) return 'outside';
  if (tasks.some(({ phase }) => phase === 'starting' || phase === 'replacing')) return 'starting';
  const running = tasks.filter(({ phase }) => phase === 'running');
  if (running.length === 0) return 'idle';
  return running.some(({ isOld }) => isOld) ? 'old' : 'running';
}

const dotsOfNodes = oncePer((nodes: readonly NodeFacts[]) => nodes.map(dotOf));

export const dotsOf = ({ nodes }: Pick<ClusterModel, 'nodes'>): readonly Dot[] =>
  dotsOfNodes(nodes);
