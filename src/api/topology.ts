/** The size limits of a cluster, and the division of its nodes into zones and racks. */

export const MAX_NODES = 5000;
/**
 * The most nodes that a swarm can have with the default address pool. Each node takes an address on the ingress
 * network, which is a /24 by default.
 */
export const MAX_DEFAULT_SWARM_NODES = 250;
/**
 * The most nodes that a cluster can have if its state is to be copied, as in a snapshot for rewinding. Copying a
 * larger cluster takes too much time and memory.
 */
export const MAX_COPIED_NODES = 200;
export const RACK_SIZE = 25;
export const ZONES = ['a', 'b', 'c', 'd'] as const;

export interface NodeLocation {
  readonly zone: (typeof ZONES)[number];
  /** Racks are numbered from 1 across all zones. */
  readonly rack: number;
}

/** The location of a node (1 for node1) in a cluster that started with `nodes` nodes. */
export function locationOf(number: number, nodes: number): NodeLocation {
  const rack = Math.ceil(number / RACK_SIZE);
  const racks = Math.max(ZONES.length, Math.ceil(nodes / RACK_SIZE));
  return { zone: ZONES[Math.floor(((rack - 1) * ZONES.length) / racks)] ?? 'd', rack };
}
