/**
 * Swarm's ports on one node. Swarm and gossip messages don't travel over simulated sockets, so this class opens
 * sockets that tools can list and probe, and presents each message to the firewall and to captures as the packet
 * it would be.
 */
import type { Channel } from '../../api/index.ts';
import type { GossipMessage } from '../../cluster/gossip/index.ts';
import { rejection, splitHostPort } from '../../cluster/swarm/index.ts';
import { SECOND_US, type Wakeable, english } from '../../lib/base/index.ts';
import {
  attempt,
  EPHEMERAL_PORT,
  errnoText,
  SysError,
  type Denial,
  type Header,
  type ListenSocket,
} from '../../linux/kernel/index.ts';
import type { System } from './system.ts';

const GOSSIP_PORT = 7946;
/** How long conntrack remembers an idle UDP flow (net.netfilter.nf_conntrack_udp_timeout_stream). */
const UDP_TIMEOUT_US = 120 * SECOND_US;
/** The size that iptables counts for each message. */
const MESSAGE_BYTES = 128;
/** The sizes of the IP and transport headers. */
const HEADER_BYTES = { udp: 28, push: 52, syn: 60 };

type Direction = 'INPUT' | 'OUTPUT';
type Role = 'manager' | 'gossip' | 'vxlan';
/** The fields that distinguish the messages of RPC, Raft, the dispatcher and the log broker. */
type Wire = { readonly [key in 'rpc' | 'kind' | 'way' | 'logs' | 'service' | 'port']?: string };

export class SwarmPorts implements Wakeable {
  private readonly system: System;
  private sockets: { readonly role: Role; readonly socket: ListenSocket }[] = [];
  /** The peers that have an open gRPC connection to this node (INPUT) or from it (OUTPUT). */
  private readonly connected = { INPUT: new Set<string>(), OUTPUT: new Set<string>() };
  /** When a gossip datagram last passed the firewall, by peer. */
  private readonly datagramAt = new Map<string, number>();

  /** True if `--listen-addr` names an address that isn't on the LAN, such as 127.0.0.1. */
  private isHidden = false;

  constructor(system: System) {
    this.system = system;
  }

  open(role: Role): void {
    if (this.sockets.some((each) => each.role === role)) return;
    const [host, port] = this.listenAddress;
    this.isHidden = host !== '0.0.0.0' && this.system.stack.host.holder(host)?.kind !== 'ethernet';
    // Go listens on both IPv4 and IPv6 when it's given a wildcard address.
    const address = host === '0.0.0.0' ? '::' : host;
    if (role === 'manager') this.listen(role, address, Number(port), 'tcp');
    else if (role === 'vxlan') this.listen(role, '0.0.0.0', this.system.stack.vxlanPort, 'udp');
    else
      for (const protocol of ['tcp', 'udp'] as const)
        this.listen(role, address, GOSSIP_PORT, protocol);
  }

  /** Closes the sockets of one role, or all sockets. */
  close(only?: Role): void {
    for (const { role, socket } of this.sockets) if (role === (only ?? role)) socket.close();
    this.sockets = this.sockets.filter(({ socket }) => !socket.closed);
    this.connected.INPUT.clear();
    if (only) return;
    this.connected.OUTPUT.clear();
    this.isHidden = false;
  }

  disconnect(peer: string): void {
    this.connected.INPUT.delete(peer);
    this.connected.OUTPUT.delete(peer);
  }

  /** Returns whether the firewall lets a message from or to `peer` pass. */
  passes(way: Direction, peer: string, channel: Channel, payload: unknown, bytes: number): boolean {
    if (!this.system.stack.captures) return this.allows(way, peer, channel, payload);
    if (channel === 'gossip') {
      const passes = this.allows(way, peer, channel, payload);
      if (passes || way === 'INPUT')
        this.captureGossip(way, peer, payload as GossipMessage, bytes, passes);
      return passes;
    }
    const wire = payload as Wire;
    const isNew = this.isNew(way, peer, wire);
    // A capture sees an incoming message before the firewall, which may answer it.
    if (way === 'INPUT') this.captureHandshake(way, peer, wire, isNew);
    const passes = this.allows(way, peer, channel, payload);
    if (way === 'OUTPUT' && passes) this.captureHandshake(way, peer, wire, isNew);
    return passes;
  }

  private captureGossip(
    way: Direction,
    peer: string,
    message: GossipMessage,
    bytes: number,
    passes: boolean,
  ): void {
    const isReply = isStreamReply(message);
    const kind = 'news' in message ? 'udp' : passes || isReply ? 'push' : 'syn';
    const size = HEADER_BYTES[kind] + (kind === 'syn' ? 0 : bytes);
    this.capture(way, peer, GOSSIP_PORT, isReply, kind, size);
  }

  /**
   * Shows the first request on a connection to a manager as its SYN, and the first reply as the answer to that.
   */
  private captureHandshake(way: Direction, peer: string, wire: Wire, isNew: boolean): void {
    const { unanswered } = this.system.stack.captures!;
    const isReply = !isRequest(wire);
    const isServer = isReply === (way === 'OUTPUT');
    const key = `${isServer} ${peer}`;
    if (isReply ? !unanswered.delete(key) : !isNew) return;
    if (!isReply) unanswered.add(key);
    const isRefusal =
      wire.rpc === 'closed' || (wire.rpc === 'failure' && /dial tcp/.test(JSON.stringify(wire)));
    const kind = isRefusal ? 'reset' : isReply ? 'syn-ack' : 'syn';
    const port = Number(wire.port ?? this.managerPort(isServer, peer));
    this.capture(way, peer, port, isReply, kind, HEADER_BYTES.syn);
  }

  private capture(
    way: Direction,
    peer: string,
    port: number,
    isReply: boolean,
    kind: 'udp' | 'push' | 'syn' | 'syn-ack' | 'reset',
    bytes: number,
  ): void {
    const { captures, filter } = this.system.stack;
    const protocol = kind === 'udp' ? kind : 'tcp';
    if (way === 'INPUT' && !isReply && filter?.blocked.includes(`${port}/${protocol}`)) return;
    const ends = this.endpoints(way, peer, protocol, port, isReply);
    const frame = { ...ends, kind, bytes, flow: isReply ? ends.dst : ends.src };
    captures?.crossed(way, { address: peer, vni: undefined }, frame, true);
  }

  /** A request for the root certificate is the first message of a join, so it always opens a new connection. */
  private isNew(way: Direction, peer: string, wire: Wire): boolean {
    return !this.connected[way].has(peer) || wire.service === 'ca.root';
  }

  private allows(way: Direction, peer: string, channel: Channel, payload: unknown): boolean {
    const { filter } = this.system.stack;
    const isUnheard = this.isHidden && way === 'INPUT';
    if (channel === 'gossip') {
      const message = payload as GossipMessage;
      if (isUnheard && !isStreamReply(message)) return false;
      return !filter || this.passesGossip(way, peer, message);
    }
    const wire = payload as Wire;
    if (!isRequest(wire))
      return (
        !filter || !this.check(way, peer, 'tcp', this.managerPort(way === 'OUTPUT', peer), 'REPLY')
      );
    if (isUnheard) {
      this.reject(way, peer, Number(wire.port ?? this.listenAddress[1]), wire, {
        errno: 'ECONNREFUSED',
      });
      return false;
    }
    const connected = this.connected[way];
    if (filter) {
      const state = this.isNew(way, peer, wire) ? 'NEW' : 'ORIGINAL';
      const port = Number(wire.port ?? this.managerPort(way === 'INPUT', peer));
      const denial = this.check(way, peer, 'tcp', port, state);
      if (denial) {
        connected.delete(peer);
        this.reject(way, peer, port, wire, denial);
        return false;
      }
    }
    connected.add(peer);
    return true;
  }

  private passesGossip(way: Direction, peer: string, message: GossipMessage): boolean {
    if (!('news' in message))
      return !this.check(way, peer, 'tcp', GOSSIP_PORT, isStreamReply(message) ? 'REPLY' : 'NEW');
    // Datagrams go from port 7946 to port 7946, so conntrack treats both directions as one connection.
    const { now } = this.system.runtime;
    const isTracked = now - (this.datagramAt.get(peer) ?? -Infinity) < UDP_TIMEOUT_US;
    if (this.check(way, peer, 'udp', GOSSIP_PORT, isTracked ? 'ORIGINAL' : 'NEW')) return false;
    this.datagramAt.set(peer, now);
    return true;
  }

  private check(
    way: Direction,
    peer: string,
    protocol: 'tcp' | 'udp',
    port: number,
    state: Header['state'],
  ) {
    const ends = this.endpoints(way, peer, protocol, port, state === 'REPLY');
    const header = { protocol, state, bytes: MESSAGE_BYTES, ...ends };
    return this.system.stack.filter?.checkHost(way, header, peer);
  }

  private endpoints(
    way: Direction,
    peer: string,
    protocol: string,
    port: number,
    isReply: boolean,
  ) {
    const { address } = this.system.disk.config;
    const [src, dst] = way === 'INPUT' ? [peer, address] : [address, peer];
    const clientPort = protocol === 'udp' ? port : EPHEMERAL_PORT;
    const [srcPort, dstPort] = isReply ? [port, clientPort] : [clientPort, port];
    return { src, srcPort, dst, dstPort };
  }

  /** Reports a REJECT rule to the sender. */
  private reject(way: Direction, peer: string, port: number, wire: Wire, { errno }: Denial): void {
    if (!errno) return;
    const { lan, runtime, disk } = this.system;
    const server = `${way === 'INPUT' ? disk.config.address : peer}:${port}`;
    const reply = rejection(wire, server, errnoText(errno).toLowerCase());
    if (way === 'INPUT') lan.send(peer, 'control', 'refused', reply);
    else runtime.setTimer(0, this, peer, reply);
  }

  wake(peer: string, reply: unknown): void {
    this.system.daemon?.receive(peer, 'control', reply);
  }

  private get listenAddress(): [string, string] {
    return splitHostPort(this.system.disk.swarm.identity?.listenAddress ?? '');
  }

  private managerPort(isOwn: boolean, peer: string): number {
    if (isOwn) return Number(this.listenAddress[1]);
    const remote = this.system.disk.swarm.identity?.remotes.find(({ address }) =>
      address.startsWith(`${peer}:`),
    );
    return Number(splitHostPort(remote?.address ?? peer)[1]);
  }

  private listen(role: Role, address: string, port: number, protocol: 'tcp' | 'udp'): void {
    const { stack, docker, runtime } = this.system;
    // The VXLAN socket belongs to the kernel.
    const owner =
      role === 'vxlan' ? undefined : { pid: docker.processes.dockerd ?? 0, program: 'dockerd' };
    const socket = attempt(() =>
      stack.listenFor(stack.host, { address, port }, protocol, owner, undefined),
    );
    if (socket instanceof SysError)
      return void runtime.notice(
        'swarm ports',
        english`Swarm keeps working when it can't listen on one of its ports. Real Docker fails.`,
      );
    socket.hangsUp = true;
    this.sockets.push({ role, socket });
  }
}

/** True for a message to a manager's port. Each manager sends Raft messages over its own connections. */
function isRequest({ rpc, kind, way, logs }: Wire): boolean {
  if (way) return way === 'up';
  if (kind) return kind === 'raft' || kind === 'health' || kind === 'resolve';
  return rpc === 'request' || logs === 'open' || logs === 'close';
}

function isStreamReply(message: GossipMessage): boolean {
  return message.kind === 'stream-ack' || (message.kind === 'push-pull' && message.answer);
}
