/** Gossip messages: memberlist's (`net.go`) and networkdb's (`networkdb.proto`), as immutable plain data. */
import type { Mask } from '../../lib/base/index.ts';

export type MemberState = 'alive' | 'suspect' | 'dead' | 'left';

export interface MemberRecord {
  readonly name: string;
  readonly address: string;
  readonly incarnation: number;
  readonly state: MemberState;
}

/** Membership updates. */
export type MemberNews =
  | {
      readonly news: 'alive';
      readonly node: string;
      readonly address: string;
      readonly incarnation: number;
    }
  | {
      readonly news: 'suspect' | 'dead';
      readonly node: string;
      readonly incarnation: number;
      readonly from: string;
    };

/** networkdb updates that are gossiped to all nodes in the cluster. */
export type ClusterNews =
  | {
      readonly news: 'node-leave';
      readonly node: string;
      readonly time: number;
    }
  | {
      readonly news: 'network-join' | 'network-leave';
      readonly node: string;
      readonly networkId: string;
      readonly time: number;
    };

/**
 * A gossip message that creates, updates or deletes one NetworkDB table entry. It is sent to the nodes on the
 * entry's network.
 */
export interface EntryNews {
  readonly news: 'entry';
  readonly op: 'create' | 'update' | 'delete';
  /** The name of the node that owns the entry. */
  readonly node: string;
  readonly networkId: string;
  readonly table: string;
  readonly key: string;
  readonly value: unknown;
  readonly time: number;
  /** For a deleted entry: the tombstone's remaining lifetime. */
  readonly residualUs: number;
}
export type News = MemberNews | ClusterNews | EntryNews;
/** The empty update list that most messages carry, shared by all of them. */
export const NO_NEWS: readonly News[] = Object.freeze([]);

/** A node's membership in a network, as exchanged by push/pull. */
export interface NetworkAttachmentRecord {
  readonly node: string;
  readonly networkId: string;
  readonly time: number;
  readonly leaving: boolean;
}

/** An entry of a NetworkDB table, as a node stores it. */
export interface TableEntry {
  readonly networkId: string;
  readonly table: string;
  readonly key: string;
  readonly owner: string;
  readonly value: unknown;
  readonly time: number;
  /** When the entry was deleted. Set only if the entry is a tombstone. */
  readonly deletedAt: number | undefined;
}

/**
 * The state that two nodes exchange in a push/pull sync. Large swarms don't send the initial records that all
 * nodes share (baseline.ts). Instead, a bitmask marks the ones that don't apply, and the rest are implied.
 */
export interface ClusterState {
  readonly memberMask?: Mask | undefined;
  readonly attachmentMask?: Mask | undefined;
  readonly members: readonly MemberRecord[];
  readonly attachments: readonly NetworkAttachmentRecord[];
  readonly time: number;
}

export type GossipMessage =
  | {
      readonly kind: 'ping';
      readonly seq: number;
      readonly node: string;
      readonly news: readonly News[];
    }
  | { readonly kind: 'ack' | 'nack'; readonly seq: number; readonly news: readonly News[] }
  | {
      readonly kind: 'indirect-ping';
      readonly seq: number;
      readonly node: string;
      readonly address: string;
      readonly news: readonly News[];
    }
  | { readonly kind: 'news'; readonly news: readonly News[] }
  /** A fallback ping, which real Docker sends over TCP. */
  | { readonly kind: 'stream-ping'; readonly seq: number; readonly node: string }
  | { readonly kind: 'stream-ack'; readonly seq: number }
  | { readonly kind: 'push-pull'; readonly answer: boolean; readonly state: ClusterState }
  | {
      readonly kind: 'bulk-sync';
      readonly node: string;
      /** True if the receiver should reply with its own entries. */
      readonly unsolicited: boolean;
      readonly networks: readonly string[];
      readonly entries: readonly EntryNews[];
      /**
       * If set, the message implicitly includes the initial entries that all nodes share (baseline.ts),
       * except those marked in this bitmask.
       */
      readonly mask: Mask | undefined;
      readonly time: number;
    };

/** A step of failure detection, other than a routine probe that is answered in time. Members are addresses. */
export type GossipStep = { readonly peer: string } & (
  | { readonly kind: 'pings' | 'acked' | 'acked-indirectly' | 'acked-by-tcp' | 'refutes' }
  | { readonly kind: `lists-${'alive' | 'suspect' | 'dead'}` }
  | { readonly kind: 'asks-others'; readonly helpers: readonly string[] }
);

/** The interface through which a member sends gossip messages over the LAN. */
export interface GossipTransport {
  send(to: string, label: string, bytes: number, message: GossipMessage): void;
  onStep?(step: GossipStep): void;
}

/** Message sizes on the wire, either measured on Docker 20.10 with gossip encryption or estimated. */
export const PING_BYTES = 110;
export const ACK_BYTES = 47;
export function newsBytes(news: News): number {
  if (news.news !== 'entry') return 80;
  return 120 + news.key.length + valueBytes(news.value);
}

/** A size cache. Table values are immutable, and the same ones are sent repeatedly. */
const bytesOfValues = new WeakMap<object, number>();

function valueBytes(value: unknown): number {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value ?? null).length;
  let bytes = bytesOfValues.get(value);
  if (bytes === undefined) {
    bytes = JSON.stringify(value).length;
    bytesOfValues.set(value, bytes);
  }
  return bytes;
}
