/**
 * A manager's connections to the other members (swarmkit `manager/state/raft/transport`). A peer is active
 * until a send to it fails: the connection is reset, or nothing comes back within two seconds.
 *
 * A refused connection is retried in the background, first after one second, then with backoff up to eight
 * seconds (gRPC's backoff with swarmkit's limit). Every send fails until it reconnects.
 *
 * Differs: the real transport gets a response to each call. Here no responses are sent, which halves the number
 * of messages; any message from the peer counts as a response.
 */
import type { ConsensusMember } from '../../../cluster/swarm/index.ts';

/** The timeout for sending a message to a peer (swarmkit's `SendTimeout`). */
export const SEND_TIMEOUT_US = 2_000_000;

const BACKOFF_MAX_US = 8_000_000;
const BACKOFF_BASE_US = 1_000_000;

export interface Peer {
  member: ConsensusMember;
  active: boolean;
  /** When the oldest unanswered message was sent; undefined if none is outstanding. */
  waitingSince: number | undefined;
  /** True if the peer refused the connection and it is being retried. */
  refused: boolean;
  backoffUs: number;
}

export class Peers {
  private readonly peers = new Map<string, Peer>();

  get(raftId: string): Peer | undefined {
    return this.peers.get(raftId);
  }
  all(): Peer[] {
    return [...this.peers.values()];
  }
  put(member: ConsensusMember): void {
    const known = this.peers.get(member.raftId);
    if (known) known.member = member;
    else
      this.peers.set(member.raftId, {
        member,
        active: true,
        waitingSince: undefined,
        refused: false,
        backoffUs: BACKOFF_BASE_US,
      });
  }
  remove(raftId: string): void {
    this.peers.delete(raftId);
  }
  clear(): void {
    this.peers.clear();
  }

  sent(raftId: string, now: number): void {
    const peer = this.peers.get(raftId);
    if (peer && peer.waitingSince === undefined) peer.waitingSince = now;
  }

  /** Records a message from the peer; returns true if the peer had been considered unreachable. */
  heard(raftId: string): boolean {
    const peer = this.peers.get(raftId);
    if (!peer) return false;
    peer.waitingSince = undefined;
    // Keep the peer unreachable if it refused our connection. Its messages arrive over its own connection, so
    // they don't prove that ours works.
    const wasLost = !peer.active && !peer.refused;
    if (wasLost) peer.active = true;
    return wasLost;
  }

  /**
   * Records a refused connection. Returns the delay before the next attempt, or undefined if one is already
   * scheduled.
   */
  refuse(raftId: string): number | undefined {
    const peer = this.peers.get(raftId);
    if (!peer || peer.refused) return undefined;
    peer.refused = true;
    return peer.backoffUs;
  }

  /** Records a failed reconnection attempt and returns the delay before the next one. */
  backOff(raftId: string): number {
    const peer = this.peers.get(raftId);
    if (!peer) return BACKOFF_MAX_US;
    peer.backoffUs = Math.min(BACKOFF_MAX_US, Math.floor(peer.backoffUs * 1.6));
    return peer.backoffUs;
  }

  /** Marks the connection as restored. */
  connected(raftId: string): void {
    const peer = this.peers.get(raftId);
    if (!peer) return;
    peer.refused = false;
    peer.backoffUs = BACKOFF_BASE_US;
    peer.active = true;
    peer.waitingSince = undefined;
  }

  failed(raftId: string): void {
    const peer = this.peers.get(raftId);
    if (!peer) return;
    peer.active = false;
    peer.waitingSince = undefined;
  }

  /** Peers that have not answered in time. */
  overdue(now: number): string[] {
    const late: string[] = [];
    for (const [raftId, peer] of this.peers)
      if (peer.waitingSince !== undefined && now - peer.waitingSince >= SEND_TIMEOUT_US)
        late.push(raftId);
    return late;
  }

  /** The Raft IDs of the members at a LAN address. A node that has rejoined has two IDs for a short time. */
  at(lanAddress: string): string[] {
    const found: string[] = [];
    for (const [raftId, { member }] of this.peers)
      if (lanAddressOf(member.address) === lanAddress) found.push(raftId);
    return found;
  }
}

/** Strips the port from an address: "192.168.0.11:2377" becomes "192.168.0.11". */
export function lanAddressOf(address: string): string {
  const mark = address.lastIndexOf(':');
  return mark < 0 ? address : address.slice(0, mark);
}
