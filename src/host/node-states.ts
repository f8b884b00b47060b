/** The simulation loop's own knowledge of the nodes: their power and their faults. */
import type { SimulationLoop } from '../sim/loop';
import type { NodeState } from './cluster-host';

/**
 * Returns each node's power state and faults. If `leader` is given, also marks the nodes that are cut off
 * from it.
 */
export function nodeStates(loop: SimulationLoop, leader = ''): NodeState[] {
  const { network } = loop.lan;
  return loop.nodes.map(({ config: { name, address }, power, frozen }) => {
    const state = { name, address, power, frozen, faults: loop.faults(name) };
    if (leader === '' || name === leader) return state;
    const isCutOff = network.settings(name, leader).cut || network.settings(leader, name).cut;
    return isCutOff ? { ...state, isCutOff } : state;
  });
}
