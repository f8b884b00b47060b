/**
 * Address resolution for unknown members. A member that was offline while others joined gets messages from
 * them but has no address to reply to, so it asks a peer (swarmkit `manager/state/raft/transport`
 * sendUnknownMessage, resolvePeer; the peer answers `ResolveAddress`).
 */
import type { RaftMessage } from '../../../cluster/raft/index.ts';
import type { ConsensusPorts, RaftWire } from './ports.ts';
import { lanAddressOf, type Peers } from './peers.ts';
import { messageBytes, messageLabel } from './labels.ts';

export class Strangers {
  private readonly ports: ConsensusPorts;
  private readonly peers: Peers;
  private readonly self: string;
  /**
   * Raft messages for members whose address is not known yet. Only the newest message per member is kept,
   * since older ones are useless.
   */
  private readonly waiting = new Map<string, RaftMessage>();

  constructor(ports: ConsensusPorts, peers: Peers, self: string) {
    this.ports = ports;
    this.peers = peers;
    this.self = self;
  }

  send(message: RaftMessage): void {
    const others = this.peers.all().filter(({ member }) => member.raftId !== this.self);
    const active = others.filter((peer) => peer.active && !peer.refused);
    // If no peer is known to be active, ask all of them for the address, since they may be up without having
    // contacted us yet.
    const helpers = active.length > 0 ? active.slice(0, 1) : others;
    this.waiting.set(message.to, message);
    const ask: RaftWire = { kind: 'resolve', id: message.to };
    for (const { member } of helpers)
      this.ports.send(lanAddressOf(member.address), 'resolve address', 16, ask);
  }

  /** Replies to another Raft member that asks for the address of the member with this ID. */
  resolve(fromAddress: string, id: string): void {
    const peer = this.peers.get(id);
    if (!peer) return;
    const { address } = peer.member;
    this.ports.send(fromAddress, 'address', 32, { kind: 'resolved', id, address });
  }

  resolved(id: string, address: string): void {
    const message = this.waiting.get(id);
    if (!message || !this.waiting.delete(id)) return;
    const payload: RaftWire = { kind: 'raft', message };
    const bytes = messageBytes(message);
    this.ports.send(lanAddressOf(address), messageLabel(message), bytes, payload);
  }
}
