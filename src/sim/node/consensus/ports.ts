/**
 * The interface through which a manager's Raft log reaches the network and the disk, and the types of the
 * messages it sends.
 */
import type { RaftMessage } from '../../../cluster/raft/index.ts';
import type { ConsensusMember, ConsensusReply } from '../../../cluster/swarm/index.ts';

/** The Raft log's interface to the outside; node/ implements it. */
export interface ConsensusPorts {
  /** Sends to the daemon at a LAN address, on channel 'raft'. */
  send(address: string, label: string, bytes: number, payload: unknown): void;
  /** Requests a durable write to disk. The Raft log's `persisted` method is called when the write completes. */
  persist(bytes: number, token: number): void;
  /** Ends the daemon, as a panic in etcd's Raft does. */
  panic(message: string): void;
}

/** Payloads on channel 'raft'. */
export type RaftWire =
  | { readonly kind: 'raft'; readonly message: RaftMessage }
  | { readonly kind: 'removed'; readonly to: string }
  /** Asks a peer for the address of the Raft member with this ID. */
  | { readonly kind: 'resolve'; readonly id: string }
  | { readonly kind: 'resolved'; readonly id: string; readonly address: string }
  | { readonly kind: 'health'; readonly id: number }
  | { readonly kind: 'healthy'; readonly id: number };

/**
 * The action that is waiting for another manager's health check: connecting to it, handling its vote request,
 * or letting it join.
 */
export type HealthPurpose =
  | { readonly kind: 'connect'; readonly raftId: string }
  | { readonly kind: 'vote'; readonly message: RaftMessage }
  | { readonly kind: 'join'; readonly member: ConsensusMember; readonly reply: ConsensusReply };
