/**
 * Packet capture (AF_PACKET sockets). As on Linux, a capture sees an incoming packet before the firewall does, and
 * an outgoing one after it. The stack has a `Captures` only while a capture is open.
 *
 * Differs: it sees only the first packet of a connection and the answer to it, pings, and gossip. All of a
 * packet's sightings on one node have the same time.
 */
import type { Endpoints, NamespaceVisit } from '../../../api/index.ts';
import type { OpenFile, Readiness } from '../open-file.ts';
import { SysError, type FileStat } from '../syscalls.ts';
import { WaitQueue } from '../wait-queue.ts';
import type { Denial } from './filter-table.ts';
import type { NetInterface, NetNamespace } from './namespace.ts';
import type { Peer } from './packet-filter.ts';
import type { Verdict } from './path.ts';
import { EPHEMERAL_PORT, ESP_BYTES, SYN_BYTES, VXLAN_BYTES } from './segment.ts';
import { endpointsOf, reversed, type Packet, type Segment } from './segment.ts';
import { socketStat } from './socket-file.ts';
import type { NetworkStack } from './stack.ts';
import type { Track, TrackEnd } from './track.ts';

type FrameContent =
  /** `flow` identifies the connection, also across NAT. */
  | { readonly kind: 'syn' | 'syn-ack' | 'reset'; readonly flow: string }
  /** `push` is a gossip message over TCP. */
  | { readonly kind: 'udp' | 'push' }
  | { readonly kind: 'esp'; readonly seq: number }
  | { readonly kind: 'echo-request' | 'echo-reply'; readonly id: number; readonly seq: number }
  | { readonly kind: 'unreachable'; readonly errno: Denial['errno']; readonly protocol: string }
  | { readonly kind: 'vxlan'; readonly vni: number; readonly inner: Frame };

/** A captured packet. `bytes` includes the IP header, and is undefined if the simulator doesn't know the size. */
export type Frame = Endpoints & FrameContent & { readonly bytes: number | undefined };

export interface Sighting {
  readonly atUs: number;
  readonly device: string;
  readonly isOutgoing: boolean;
  readonly frame: Frame;
}

export interface CaptureRequest {
  /** The interface's name, or undefined for all interfaces. */
  readonly device: string | undefined;
  /** Whether to include the frames that a bridge forwards between its ports. */
  readonly isPromiscuous: boolean;
}

type Direction = 'INPUT' | 'OUTPUT';
/** The answer to a first packet. A ping is answered with `accepted`. */
type Answer = Segment & { kind: 'accepted' | 'reset' };
/** One end of a link inside the node. */
interface Port {
  readonly ns: NetNamespace;
  readonly device: NetInterface;
}

/** The number of packets that wait for a slow reader. */
const QUEUE_MAX = 4096;
const RESET_BYTES = 40;
/** The IP and ICMP headers that an error adds to the packet that it quotes. */
const ERROR_BYTES = 28;

export class CaptureSocket implements OpenFile {
  private readonly captures: Captures;
  private readonly inode: number;
  readonly ns: NetNamespace;
  readonly request: CaptureRequest;
  readonly waitQueue = new WaitQueue();
  queue: Sighting[] = [];
  dropped = 0;

  constructor(captures: Captures, inode: number, ns: NetNamespace, request: CaptureRequest) {
    this.captures = captures;
    this.inode = inode;
    this.ns = ns;
    this.request = request;
  }

  read(): never {
    throw new SysError('EINVAL');
  }

  write(): never {
    throw new SysError('EINVAL');
  }

  readiness(): Readiness {
    return { read: this.queue.length > 0, write: false };
  }

  stat(): FileStat {
    return socketStat(this.inode);
  }

  describe(): string {
    return `socket:[${this.inode}]`;
  }

  close(): void {
    this.captures.close(this);
  }
}

export class Captures {
  private readonly stack: NetworkStack;
  private readonly sockets = new Set<CaptureSocket>();
  /** The swarm's connection attempts that haven't been answered yet. */
  readonly unanswered = new Set<string>();
  /** The ESP packets in each direction since the capture began. A real host has counted earlier ones too. */
  private readonly espCounts = new Map<string, number>();

  constructor(stack: NetworkStack) {
    this.stack = stack;
  }

  open(ns: NetNamespace, request: CaptureRequest): CaptureSocket {
    const socket = new CaptureSocket(this, this.stack.takeInode(), ns, request);
    this.sockets.add(socket);
    return socket;
  }

  close(socket: CaptureSocket): void {
    this.sockets.delete(socket);
    if (this.sockets.size === 0) this.stack.captures = undefined;
  }

  /** Shows a first packet on the links that it took inside the node. */
  routed(packet: Packet, verdict?: Verdict): void {
    const links = this.linksOf(packet);
    // Without an answer to ARP, the packet itself is never sent.
    if (verdict?.kind === 'no-neighbour') links.pop();
    for (const { from, to, ends } of links) this.onLink(from, to, firstFrame(packet, ends));
  }

  /** Shows the answer to a first packet, on its way back through the node. */
  answered(packet: Packet, answer: Answer, delayUs = 0): void {
    for (const { from, to, ends } of this.linksOf(packet).reverse())
      this.onLink(to, from, answerFrame(packet, ends, answer), delayUs);
  }

  /** Shows a first packet on the LAN. `passes` is the result of the packet filter's latest check. */
  firstCrossed(way: Direction, peer: Peer, packet: Packet, passes: boolean): void {
    // `chaos traffic` only pretends to send a request for a service's name over the LAN.
    if (!packet.service) this.crossed(way, peer, firstFrame(packet, packet), passes);
  }

  /** Shows the answer to a first packet on the LAN. */
  answerCrossed(
    way: Direction,
    peer: Peer,
    packet: Packet,
    answer: Answer,
    passes = true,
    delayUs = 0,
  ): void {
    const first = packet.visits?.[0];
    if (way === 'OUTPUT' && first?.in === undefined) return;
    const frame = answerFrame(packet, way === 'OUTPUT' ? first! : packet, answer);
    this.crossed(way, peer, frame, passes, delayUs);
  }

  /** Shows an answer from the LAN's router, or from a host behind it, which arrives after `delayUs`. */
  answeredFromOutside(packet: Packet, answer: Answer, delayUs: number): void {
    const peer = { address: packet.dst, vni: undefined };
    this.answerCrossed('INPUT', peer, packet, answer, true, delayUs);
    this.answered(packet, answer, delayUs);
  }

  /** Shows a segment if it answers a connection's first packet. */
  segment({ packet, client, server }: Track, segment: Segment, passes: boolean): void {
    if (segment.kind !== 'accepted' && !(segment.kind === 'reset' && segment.refused)) return;
    const peerOf = (end: TrackEnd) =>
      end.kind === 'site' ? { address: packet.dst, vni: undefined } : end.kind === 'lan' && end;
    const from = peerOf(server);
    const to = peerOf(client);
    if (from) this.answerCrossed('INPUT', from, packet, segment, passes);
    if (passes) this.answered(packet, segment);
    else if (!from) this.answerDropped(packet, segment);
    if (to) this.answerCrossed('OUTPUT', to, packet, segment, passes);
  }

  /** Shows an answer that left its container, and that the node's firewall then dropped. */
  answerDropped(packet: Packet, answer: Answer): void {
    const last = this.linksOf(packet).at(-1);
    if (last?.to && last.to.ns !== this.stack.host)
      this.onLink(last.to, last.from, answerFrame(packet, last.ends, answer));
  }

  /** Shows a frame on the node's LAN interface, inside a tunnel if `peer` has one. */
  crossed(way: Direction, peer: Peer, frame: Frame | undefined, passes: boolean, delayUs = 0) {
    const { host, filter } = this.stack;
    const isOutgoing = way === 'OUTPUT';
    // The interface is between the node's firewall and the network, so it sees what only the far side drops.
    if (!frame || (!passes && isOutgoing !== (filter?.isLost === true))) return;
    const device = host.named(host.lookup(peer.address)?.device ?? 'eth0');
    if (!device) return;
    const own = host.sourceOf(device.name, peer.address);
    const [src, dst] = isOutgoing ? [own, peer.address] : [peer.address, own];
    const outer = peer.vni === undefined ? frame : this.tunneled(frame, peer.vni, src, dst);
    this.show({ ns: host, device }, isOutgoing, outer, delayUs);
  }

  private tunneled(inner: Frame, vni: number, src: string, dst: string): Frame {
    const ends = { src, srcPort: EPHEMERAL_PORT, dst, dstPort: this.stack.vxlanPort };
    const bytes = inner.bytes && inner.bytes + VXLAN_BYTES;
    if (!this.stack.overlayOf(vni)?.isEncrypted)
      return { ...ends, kind: 'vxlan', vni, inner, bytes };
    const seq = (this.espCounts.get(`${src} ${dst}`) ?? 0) + 1;
    this.espCounts.set(`${src} ${dst}`, seq);
    return { ...ends, kind: 'esp', seq, bytes: bytes && bytes + ESP_BYTES };
  }

  /**
   * The links that a first packet took, with its addresses on each. An end that isn't on this node is undefined.
   */
  private linksOf(packet: Packet) {
    const { visits = [] } = packet;
    const port = (visit: NamespaceVisit | undefined, side: 'in' | 'out') => {
      const ns = visit && this.stack.namespaceOf(visit.namespace);
      const device = ns?.interfaces.get(visit?.[side] ?? 0);
      return ns && device && { ns, device };
    };
    return [...visits, undefined].flatMap((visit, i) => {
      const from = port(visits[i - 1], 'out');
      const to = port(visit, 'in');
      if (from?.device.kind === 'loopback') return { from, to: from, ends: visits[i - 1]! };
      return from || to ? { from, to, ends: (to ? visit! : packet) as Endpoints } : [];
    });
  }

  /** Shows a frame on both ends of a link, and on the veth peers, the bridge and the VXLAN device between them. */
  private onLink(from: Port | undefined, to: Port | undefined, frame?: Frame, delayUs = 0): void {
    if (!frame) return;
    const show = (port: Port | undefined, isOutgoing: boolean, isForwarded = false) => {
      if (port && port.device.kind !== 'ethernet')
        this.show(port, isOutgoing, frame, delayUs, isForwarded);
    };
    if (to?.device.kind === 'loopback') return show(to, false);
    const entry = this.peerOf(from);
    const exit = this.peerOf(to);
    const { ns, device } = entry ?? exit ?? {};
    const find = (test: (each: NetInterface) => boolean) => {
      const found = [...(ns?.interfaces.values() ?? [])].find(test);
      return found && { ns: ns!, device: found };
    };
    const bridge = find(({ index }) => index === device?.master);
    const vxlan = find(({ kind }) => kind === 'vxlan');
    show(from, true);
    show(from ? entry : vxlan, false);
    if (bridge?.device !== from?.device && bridge?.device !== to?.device) show(bridge, false, true);
    show(to ? exit : vxlan, true);
    show(to, false);
  }

  private peerOf(port: Port | undefined): Port | undefined {
    const { namespace = 0, index = 0 } = port?.device.peer ?? {};
    const ns = this.stack.namespaceOf(namespace);
    const device = ns?.interfaces.get(index);
    return ns && device && { ns, device };
  }

  private show(port: Port, isOutgoing: boolean, frame: Frame, delayUs = 0, isForwarded = false) {
    const device = port.device.name;
    for (const socket of this.sockets) {
      const { ns, request, queue } = socket;
      if (ns !== port.ns || (request.device ?? device) !== device) continue;
      if (isForwarded && !request.isPromiscuous) continue;
      if (queue.length >= QUEUE_MAX) socket.dropped++;
      else queue.push({ atUs: this.stack.runtime.now + delayUs, device, isOutgoing, frame });
      socket.waitQueue.wakeAll();
    }
  }
}

function firstFrame(packet: Packet, on: Endpoints): Frame | undefined {
  const { kind, protocol, flow, echo, bytes } = packet;
  const ends = endpointsOf(on);
  if (kind === 'echo') return echo && { ...ends, ...echo, kind: 'echo-request', bytes };
  if (protocol === 'udp') return { ...ends, kind: 'udp', bytes: undefined };
  return { ...ends, kind: 'syn', flow, bytes: SYN_BYTES };
}

function answerFrame(packet: Packet, on: Endpoints, answer: Answer): Frame | undefined {
  const first = firstFrame(packet, on);
  if (!first) return undefined;
  const ends = reversed(on);
  if (answer.kind === 'accepted') {
    if (first.kind === 'syn') return { ...first, ...ends, kind: 'syn-ack' };
    return first.kind === 'echo-request' ? { ...first, ...ends, kind: 'echo-reply' } : undefined;
  }
  const { errno } = answer;
  if (first.kind === 'syn' && !errno)
    return { ...first, ...ends, kind: 'reset', bytes: RESET_BYTES };
  const protocol = packet.echo ? 'icmp' : packet.protocol;
  const bytes = first.bytes && first.bytes + ERROR_BYTES;
  return { ...ends, kind: 'unreachable', errno, protocol, bytes };
}
