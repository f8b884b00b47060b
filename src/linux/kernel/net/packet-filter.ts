/**
 * The checks that can drop a node's packets: iptables, the MTU of its link, and the faults of `chaos block` and
 * `chaos mtu`. A node gets a filter when one of these first changes, so other nodes skip all the checks.
 *
 * Differs: senders adapt to their own node's MTU at once, without losing a packet to path MTU discovery.
 */
import { recordEvidence, type DropCause } from '../../../api/index.ts';
import { english } from '../../../lib/base/index.ts';
import { recordStop } from './failures.ts';
import type { Denial, Hook, RuleHost } from './filter-table.ts';
import { firewallLine } from './firewall-log.ts';
import type { NetNamespace } from './namespace.ts';
import type { Header } from './rule-match.ts';
import { EPHEMERAL_PORT, ESP_BYTES, SYN_BYTES, TCP_BYTES, VXLAN_BYTES } from './segment.ts';
import type { Packet, Segment } from './segment.ts';
import type { NetworkStack } from './stack.ts';
import type { Track, TrackEnd } from './track.ts';

const REPORTED_MAX = 256;

type Direction = 'INPUT' | 'OUTPUT';
/** A connection's first packet or, for a swarm message, the other node's address. */
type About = Packet | string;
/** Another host on the LAN, and the VXLAN tunnel to it if the traffic uses one. */
export interface Peer {
  readonly address: string;
  readonly vni: number | undefined;
}

export class PacketFilter implements RuleHost {
  private readonly stack: NetworkStack;
  /** The inbound traffic that the network drops before it reaches the node, such as "4789/udp" or "esp". */
  blocked: readonly string[] = [];
  /** The largest packet that the network carries to or from the node; 0 for no limit. */
  pathMtu = 0;
  /** Whether the network, rather than the node, dropped the last packet that failed a check. */
  isLost = false;
  private logged = 0;
  /** Flows whose drop has been reported, so that retransmissions aren't reported too. */
  private readonly reported = new Set<string>();

  constructor(stack: NetworkStack) {
    this.stack = stack;
  }

  get now(): number {
    return this.stack.runtime.now;
  }

  log(ns: NetNamespace, level: number, prefix: string, header: Header): void {
    const { stack } = this;
    if (ns === stack.host)
      stack.kernelLog?.write(level, prefix + firewallLine(stack, header, ++this.logged));
    else
      stack.runtime.notice(
        'iptables -j LOG',
        english`As on Linux by default, LOG rules write to the kernel log only in the host's network namespace.`,
      );
  }

  private get linkMtu(): number {
    return this.stack.host.named('eth0')!.mtu;
  }

  /**
   * The largest packet that the node sends to the LAN or into a VXLAN tunnel. Linux reports a tunnel's limit to
   * the sending container with ICMP, just as a router does.
   */
  sendMtu(vni: number | undefined): number {
    return this.linkMtu - this.overhead(vni);
  }

  private overhead(vni: number | undefined): number {
    if (vni === undefined) return 0;
    return VXLAN_BYTES + (this.stack.overlayOf(vni)?.isEncrypted ? ESP_BYTES : 0);
  }

  /** Checks a connection's first packet, or an echo request, at one netfilter hook. */
  first(
    ns: NetNamespace,
    hook: Hook,
    packet: Packet,
    from?: string,
    to?: string,
  ): Denial | undefined {
    return this.check(ns, hook, { ...headerOf(packet), in: from, out: to }, packet);
  }

  /** Checks the reply to a connection's first packet, as a load balancer forwards it from `device`. */
  forwardedReply(ns: NetNamespace, packet: Packet, device: string): Denial | undefined {
    // A REJECT rule would answer the task, so the client only sees silence.
    return this.check(ns, 'FORWARD', reverse({ ...headerOf(packet), out: device }), packet) && {};
  }

  /** Checks a connection's first packet, or an echo request, where it enters or leaves the node. */
  passesFirst(way: Direction, peer: Peer, packet: Packet): boolean {
    return this.crosses(way, peer, headerOf(packet), packet);
  }

  /** Checks an echo reply that the namespace sends to the LAN or receives from it. */
  passesEchoReply(way: Direction, peer: Peer, ns: NetNamespace, request: Packet): boolean {
    const header = reverse(headerOf(request));
    return this.crosses(way, peer, header, request) && !this.checkLocal(ns, way, header, request);
  }

  /** Checks a packet that the node itself exchanges with another node. */
  checkHost(way: Direction, header: Header, about?: About): Denial | undefined {
    if (way === 'INPUT' && this.isBlocked(header, about)) return {};
    return this.checkLocal(this.stack.host, way, header, about);
  }

  /** Checks a later segment of a connection along its whole path through this node. */
  segment(track: Track, toServer: boolean, segment: Segment): Denial | undefined {
    const { packet, client, server } = track;
    const length = segment.kind === 'data' ? segment.data.length : 0;
    const bytes = Math.min(TCP_BYTES + length, packet.mtu ?? Infinity);
    const sent: Header = { ...headerOf(packet), state: 'ORIGINAL', bytes };
    const turn = (header: Header) => (toServer ? header : reverse(header));
    const atEnd = (end: TrackEnd, way: Direction): Denial | undefined => {
      if (end.kind === 'lan') {
        const dstPort = (end === client && packet.original?.port) || packet.dstPort;
        return this.crosses(way, end, turn({ ...sent, dstPort }), packet) ? undefined : {};
      }
      if (end.kind !== 'socket' && end.kind !== 'pending') return undefined;
      const { namespace, local } = end.kind === 'socket' ? end.socket : end.pending;
      const peer = end.kind === 'socket' ? end.socket.peer : end.pending.request;
      const own = {
        src: local.address,
        srcPort: local.port,
        dst: peer.address,
        dstPort: peer.port,
      };
      const header = turn(end === client ? { ...sent, ...own } : sent);
      return this.checkLocal(namespace, way === 'INPUT' ? 'OUTPUT' : 'INPUT', header, packet);
    };
    const { forwarded } = packet;
    return (
      atEnd(toServer ? client : server, 'INPUT') ??
      (forwarded &&
        this.check(this.stack.host, 'FORWARD', turn({ ...sent, ...forwarded }), packet)) ??
      atEnd(toServer ? server : client, 'OUTPUT')
    );
  }

  private crosses(way: Direction, { address, vni }: Peer, inner: Header, about?: About): boolean {
    const isInbound = way === 'INPUT';
    // Outgoing data is sent in packets that fit the node's own MTU, so cap the size at that MTU.
    const bytes = Math.min(inner.bytes + this.overhead(vni), isInbound ? Infinity : this.linkMtu);
    if (!this.fits(bytes, about)) return false;
    if (vni === undefined) return !isInbound || !this.isBlocked(inner, about);
    const { host, vxlanPort } = this.stack;
    const isEncrypted = this.stack.overlayOf(vni)?.isEncrypted;
    const own = host.sourceOf('eth0', address);
    const [src, dst] = isInbound ? [address, own] : [own, address];
    // Build the header of the outer UDP packet that carries overlay traffic. Its conntrack state is always NEW:
    // each node sends to the other's VXLAN port, never back to the source port, so no packet counts as a reply. A
    // rule that accepts only ESTABLISHED traffic therefore doesn't let VXLAN through.
    const udp: Header = {
      protocol: 'udp',
      src,
      dst,
      srcPort: EPHEMERAL_PORT,
      dstPort: vxlanPort,
      state: 'NEW',
      bytes,
    };
    if (!isEncrypted) return !this.checkHost(way, udp, about);
    // iptables sees an encrypted packet twice: as ESP and as plain VXLAN.
    const state = inner.state === 'NEW' ? 'NEW' : 'ORIGINAL';
    return (
      !this.checkHost(way, { ...udp, protocol: 'esp', state }, about) &&
      !this.checkLocal(host, way, udp, about)
    );
  }

  private fits(bytes: number, about?: About): boolean {
    const mtu = Math.min(this.linkMtu, this.pathMtu || Infinity);
    if (bytes > mtu) this.report(about, { by: 'mtu', bytes, mtu });
    return bytes <= mtu;
  }

  private isBlocked(header: Header, about: About | undefined): boolean {
    const traffic = trafficOf(header);
    if (header.state === 'REPLY' || !this.blocked.includes(traffic)) return false;
    this.report(about, { by: 'network', traffic });
    return true;
  }

  private checkLocal(ns: NetNamespace, way: Direction, header: Header, about?: About) {
    if (!ns.filterTable) return undefined;
    const remote = way === 'INPUT' ? header.src : header.dst;
    const device = ns.holder(remote) ? 'lo' : ns.lookup(remote)?.device;
    return this.check(ns, way, { ...header, [way === 'INPUT' ? 'in' : 'out']: device }, about);
  }

  private check(ns: NetNamespace, hook: Hook, header: Header, about: About | undefined) {
    const denial = header.dst.includes(':') ? undefined : ns.filterTable?.check(hook, header, this);
    if (denial)
      this.report(about, { by: 'iptables', traffic: trafficOf(header), rule: denial.rule! });
    return denial;
  }

  private report(about: About | undefined, drop: DropCause): void {
    const { runtime } = this.stack;
    this.isLost = drop.by !== 'iptables';
    if (typeof about === 'string')
      return recordEvidence(runtime, { kind: 'swarm-packet-dropped', peer: about, drop });
    if (!about) return;
    recordStop(runtime, about, { why: 'dropped', drop });
    const { kind, flow } = about;
    // The page's waterfall doesn't show pings.
    if (kind === 'echo' || this.reported.has(flow)) return;
    if (this.reported.size >= REPORTED_MAX) this.reported.clear();
    this.reported.add(flow);
    this.stack.hop(flow, { step: 'dropped', ...drop });
  }
}

function headerOf(packet: Packet): Header {
  const { src, srcPort, dst, dstPort, original, echo } = packet;
  const protocol = packet.kind === 'echo' ? 'icmp' : packet.protocol;
  const bytes = Math.min(packet.bytes ?? SYN_BYTES, packet.mtu ?? Infinity);
  return { protocol, src, srcPort, dst, dstPort, original, echo, state: 'NEW', bytes };
}

function reverse(header: Header): Header {
  const { src: dst, srcPort: dstPort, dst: src, dstPort: srcPort } = header;
  return { ...header, src, srcPort, dst, dstPort, in: header.out, out: header.in, state: 'REPLY' };
}

function trafficOf({ protocol, state, srcPort, dstPort }: Header): string {
  if (protocol === 'esp' || protocol === 'icmp') return protocol;
  return `${state === 'REPLY' ? srcPort : dstPort}/${protocol}`;
}
