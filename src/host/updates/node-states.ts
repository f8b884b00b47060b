/** The simulation loop's own knowledge of the nodes: their power, faults and links. */
import { isLarge } from '../../api/index.ts';
import type { NodeEntry, SimulationLoop } from '../../sim/loop/index.ts';
import type { ClusterReport, LinkState, NodeState } from '../protocol/cluster-host.ts';

/**
 * Returns each node's power state and faults. If `leader` is given, also marks the nodes that are cut off
 * from it.
 */
export function nodeStates(loop: SimulationLoop, leader = ''): NodeState[] {
  const { network } = loop.lan;
  return loop.nodes.map(({ config: { name, address }, power, isHostUp, frozen }) => {
    const state = {
      name,
      address,
      power,
      frozen,
      faults: loop.faults(name),
      ...(loop.allowsPlaceholders(name) && { allowsPlaceholders: true }),
      ...(power === 'off' && isHostUp && { isHostUp }),
    };
    if (leader === '' || name === leader) return state;
    const isCutOff = network.settings(name, leader).cut || network.settings(leader, name).cut;
    return isCutOff ? { ...state, isCutOff } : state;
  });
}

/** The links between these nodes. A large cluster has too many, so it lists only those with their own settings. */
export function linkStates(loop: SimulationLoop, among?: readonly NodeEntry[]): LinkState[] {
  const { network } = loop.lan;
  const names = (among ?? loop.nodes).map(({ config }) => config.name);
  const pairs =
    !among && isLarge(names.length)
      ? network.changed()
      : names.flatMap((from) => names.filter((to) => to !== from).map((to) => ({ from, to })));
  return pairs.map(({ from, to }) => {
    const { cut, delayUs, lossPermille } = network.settings(from, to);
    return { from, to, cut, delayUs, lossPermille };
  });
}

export function reportOf(loop: SimulationLoop, screens: ClusterReport['screens']): ClusterReport {
  return {
    now: loop.edge(),
    nodes: nodeStates(loop),
    links: linkStates(loop),
    faults: loop.activeFaults(),
    screens,
    requests: loop.clients.report(),
    inFlight: loop.clients.inFlight(),
  };
}
