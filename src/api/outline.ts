/** The few facts that are read from every node of a large cluster, where full state would cost too much. */
import type { GossipScreen } from './screen.ts';

/** The most nodes that the page shows in full. It draws a larger cluster as dots. */
export const MAX_DETAILED_NODES = 50;

export const isLarge = (nodes: number): boolean => nodes > MAX_DETAILED_NODES;

/** One node's entry for a gossip member. */
export interface MemberEntry {
  readonly name: string;
  readonly state: GossipScreen['members'][number]['state'];
  readonly incarnation: number;
  readonly heardAt: number;
  /** The address of the peer that reported the member's state, or '' if the node detected that state itself. */
  readonly heardFrom: string;
}

export interface Glance {
  /** The Raft term if this manager is the leader, or 0 if it isn't. Undefined if the node isn't a manager. */
  readonly leaderTerm: number | undefined;
  readonly member: MemberEntry | undefined;
}

/** Identifies a gossip member. If several members have had an address, it selects the one that joined last. */
export type MemberQuery = { readonly name: string } | { readonly address: string };
