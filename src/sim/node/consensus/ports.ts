/** The outbound interface of a manager's Raft log, and the messages it sends. */
import type { RaftMessage } from '../../../cluster/raft';
import type { ConsensusMember, ConsensusReply } from '../../../cluster/swarm';

/** The Raft log's interface to the outside; node/ implements it. */
export interface ConsensusPorts {
  /** Sends to the daemon at a LAN address, on channel 'raft'. */
  send(address: string, label: string, bytes: number, payload: unknown): void;
  /** Requests a durable write; the log's `persisted` is called when it completes. */
  persist(bytes: number, token: number): void;
}

/** Payloads on channel 'raft'. */
export type RaftWire =
  | { readonly kind: 'raft'; readonly message: RaftMessage }
  | { readonly kind: 'removed'; readonly to: string }
  /** Asks for a member's address. */
  | { readonly kind: 'resolve'; readonly id: string }
  | { readonly kind: 'resolved'; readonly id: string; readonly address: string }
  | { readonly kind: 'health'; readonly id: number }
  | { readonly kind: 'healthy'; readonly id: number };

/** The reason for a health check. */
export type HealthPurpose =
  | { readonly kind: 'connect'; readonly raftId: string }
  | { readonly kind: 'vote'; readonly message: RaftMessage }
  | { readonly kind: 'join'; readonly member: ConsensusMember; readonly reply: ConsensusReply };
