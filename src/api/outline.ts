/** The few facts that are read from every node of a large cluster, where full state would cost too much. */
import type { GossipScreen } from './screen';

/** The most nodes that the page shows in full. It draws a larger cluster as dots. */
export const MAX_DETAILED_NODES = 50;

export const isLarge = (nodes: number): boolean => nodes > MAX_DETAILED_NODES;

/** One node's entry for a gossip member. */
export interface MemberEntry {
  readonly name: string;
  readonly state: GossipScreen['members'][number]['state'];
  readonly incarnation: number;
  readonly heardAt: number;
  /** The sender's address, or '' if the node found out by itself. */
  readonly heardFrom: string;
}

export interface Glance {
  /** The term in which this manager leads, or 0 if it doesn't. Undefined on other nodes. */
  readonly leaderTerm: number | undefined;
  readonly member: MemberEntry | undefined;
}

/** A lookup by address scans the member list, and finds the member that joined last. */
export type MemberQuery = { readonly name: string } | { readonly address: string };
