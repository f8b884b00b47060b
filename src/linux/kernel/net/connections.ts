/**
 * All connections of one node: connection attempts, the conntrack table, and segments between sockets and
 * over the LAN. Models the transport layer together with conntrack; path.ts does the routing.
 */
import { assert, english, SECOND_US } from '../../../lib/base/index.ts';
import type { Runtime, Wakeable } from '../../../lib/base/index.ts';
import type { ConnectRequest, SocketOwner } from '../network-calls.ts';
import {
  ClientWatcher,
  ServerWatcher,
  errorStatus,
  recordOverflow,
  recordStop,
} from './failures.ts';
import { CommandCalls } from './command-calls.ts';
import type { ConnectionHost } from './connection-host.ts';
import { noteRouted, noteSegment } from './flows.ts'; // deferred
import { hasLostDestination, hasTimedOut, isStillForwarded } from './forwarding.ts'; // deferred
import type { ListenSocket } from './listen-socket.ts';
import type { NetNamespace } from './namespace.ts';
import type { Outgoing } from './netem.ts';
import { senderOf } from './netem.ts'; // deferred
import type { Peer } from './packet-filter.ts';
import type { Verdict } from './path.ts';
import { HOP_US, walkArrived, walkOutput, walkToService } from './path.ts'; // deferred
import { lacksMasquerade } from './nat.ts';
import { PendingConnect, type ConnectHost } from './pending-connect.ts'; // deferred
import { copyPacket, HEADER_BYTES, VXLAN_BYTES } from './segment.ts';
import type { NetPayload, Packet, Segment } from './segment.ts';
import { SiteConnection } from './site.ts'; // deferred
import { StreamSocket, type SegmentCarrier } from './stream-socket.ts'; // deferred
import { TrackTable, type Track, type TrackEnd } from './track.ts';

interface SegmentDue {
  readonly key: string;
  readonly toServer: boolean;
  readonly segment: Segment;
  /** The number of times that a firewall has dropped the segment. */
  readonly drops?: number;
}

const RESET: Segment = Object.freeze({ kind: 'reset', refused: false });
const REFUSAL = Object.freeze({ kind: 'reset', refused: true });
/**
 * The maximum number of times to resend a TCP segment that a firewall drops on its way to a socket on this node.
 * The delay starts at one second and doubles, so the retries take 17 minutes. Linux gives up after about 15.
 */
const LOCAL_RETRIES = 10;
/** The address ranges of RFC 1918. */
const PRIVATE_ADDRESS = /^(10|172\.(1[6-9]|2\d|3[01])|192\.168)\./;

export class Connections implements SegmentCarrier, ConnectHost, Wakeable {
  private readonly on: ConnectionHost;
  readonly tracks = new TrackTable();
  readonly calls = new CommandCalls();
  private nextFlow: number;

  constructor(on: ConnectionHost) {
    this.on = on;
    // Start connection IDs at the current time so that they don't repeat after a reboot. Peers may still be
    // tracking the old connections.
    this.nextFlow = on.runtime.now + 1;
  }

  get runtime(): Runtime {
    return this.on.runtime;
  }

  takeFlow(): string {
    return `${this.runtime.name}/${this.nextFlow++}`;
  }

  connect(ns: NetNamespace, request: ConnectRequest, owner: SocketOwner): PendingConnect {
    const flow = this.takeFlow();
    const port = ns.takePort();
    const source = this.sourceFor(ns, request.address);
    const local = { address: source, port };
    const watcher = new ClientWatcher(this.runtime, ns.history, owner, flow, request);
    if (request.protocol === 'tcp') watcher.record(this.on.calls, flow, request.origin);
    const key = TrackTable.key(flow, 0);
    const pending = new PendingConnect(this, ns, request, owner, key, local, watcher);
    const { address: to, port: toPort } = request;
    const { program, isByCommand } = owner;
    if (isByCommand && request.protocol === 'tcp') (watcher.calls = this.calls).waits(flow);
    this.on.hop(flow, { step: 'connect', in: ns.label, program, isByCommand, to, port: toPort });
    // UDP has no handshake, so only its datagrams are delayed.
    const leaves = request.protocol === 'tcp' && !ns.holder(to);
    if (!(leaves && this.on.netem?.holds(ns, { pending, flow }))) this.begin(pending, flow);
    if (!pending.isEnded) pending.startDeadline();
    return pending;
  }

  private sourceFor(ns: NetNamespace, address: string): string {
    if (ns.holder(address)) return address;
    const route = ns.lookup(address);
    return route ? ns.sourceOf(route.device, address, route) : '';
  }

  private begin(pending: PendingConnect, flow: string): void {
    const { request, namespace, local } = pending;
    const packet: Packet = {
      kind: 'connect',
      protocol: request.protocol,
      flow,
      dial: pending.watcher.dial,
      src: local.address,
      srcPort: local.port,
      dst: request.address,
      dstPort: request.port,
      ttl: 64,
      costUs: HOP_US,
      accepted: false,
      mtu: undefined,
    };
    const verdict = walkOutput(this.on, namespace, packet);
    noteRouted(this.on, this.tracks, packet, verdict);
    if (verdict.kind === 'refused')
      pending.failLater(verdict.errno ?? 'ECONNREFUSED', 2 * packet.costUs);
    else if (verdict.kind === 'no-route')
      pending.fail(request.address === '::1' ? 'EADDRNOTAVAIL' : 'ENETUNREACH');
    else if (verdict.kind === 'no-neighbour') pending.expectNeighbour();
    else if (verdict.kind === 'lan' && this.on.isGateway(verdict.to)) this.leave(pending, packet);
    else if (verdict.kind === 'lan' && this.on.isNameServer(verdict.to))
      this.leave(pending, packet);
    else if (verdict.kind !== 'dropped') {
      const client: TrackEnd = { kind: 'pending', pending };
      this.open(flow, 0, packet, client, verdict);
      if (verdict.kind !== 'lan') return;
      pending.startRetries();
      const { to, vni } = verdict;
      if (vni === undefined && !this.on.isKnownNeighbour(to)) pending.expectNeighbour();
    } else if (this.on.filter) pending.startRetries();
  }

  /** Sends a connection attempt to the LAN's DNS server or router, or through the router. */
  private leave(pending: PendingConnect, packet: Packet): void {
    const { request } = pending;
    const { captures } = this.on;
    const refuse = (delayUs: number) => {
      captures?.answeredFromOutside(packet, REFUSAL, delayUs);
      pending.failLater('ECONNREFUSED', delayUs);
    };
    captures?.firstCrossed('OUTPUT', { address: packet.dst, vni: undefined }, packet, true);
    if (this.on.isNameServer(request.address)) return refuse(600);
    if (lacksMasquerade(this.on, packet)) return;
    if (this.on.isGateway(request.address)) return refuse(600);
    // The router forwards a packet for an unknown private address, such as another overlay's, and it gets lost.
    if (this.on.internet && PRIVATE_ADDRESS.test(request.address)) return;
    const found = this.on.internet?.echo(request.address, this.runtime);
    if (!found || request.port !== 80) recordStop(this.runtime, packet, { why: 'internet' });
    if (!found) return pending.failLater('ENETUNREACH', 600);
    if (request.port === 443)
      this.runtime.notice('HTTPS', english`Nodes can't reach the internet.`);
    if (request.protocol !== 'tcp' || request.port !== 80) return refuse(found.roundTripUs);
    const { flow } = packet;
    const track: Track = {
      key: TrackTable.key(flow, 0),
      flow,
      leg: 0,
      packet,
      client: { kind: 'pending', pending },
      server: { kind: 'site', site: new SiteConnection() },
      costUs: Math.ceil(found.roundTripUs / 2),
      state: 'sent',
      seenAt: this.runtime.now,
      activeAt: 0,
      answered: false,
      clientFin: false,
      serverFin: false,
    };
    this.tracks.add(track, this.runtime.now);
    this.runtime.setTimer(track.costUs, this, 'arrive', track.key);
  }

  /** Opens a connection: records its path in the connection tracking table and forwards its first packet. */
  private open(
    flow: string,
    leg: number,
    packet: Packet,
    client: TrackEnd,
    verdict: Verdict & { kind: 'deliver' | 'lan' },
  ): void {
    const server = this.serverEnd(verdict, leg);
    const key = TrackTable.key(flow, leg);
    const track: Track = {
      key,
      flow,
      leg,
      packet,
      client,
      server,
      costUs: packet.costUs,
      answered: false,
      isHeard: false,
      state: 'sent',
      seenAt: this.runtime.now,
      activeAt: this.runtime.now,
      clientFin: false,
      serverFin: false,
    };
    this.tracks.add(track, this.runtime.now);
    if (server.kind === 'lan') this.sendConnect(track, server);
    else this.runtime.setTimer(packet.costUs, this, 'arrive', key);
  }

  private serverEnd(verdict: Verdict & { kind: 'deliver' | 'lan' }, leg: number): TrackEnd {
    if (verdict.kind === 'lan')
      return { kind: 'lan', address: verdict.to, vni: verdict.vni, leg: leg + 1 };
    assert(verdict.listener, 'a connection is delivered to a listener');
    return { kind: 'listener', listener: verdict.listener };
  }

  private sendConnect(track: Track, to: TrackEnd & { kind: 'lan' }): void {
    const passes = this.on.filter?.passesFirst('OUTPUT', to, track.packet) !== false;
    this.on.captures?.firstCrossed('OUTPUT', to, track.packet, passes);
    if (!passes) return;
    const packet = copyPacket(track.packet, 0);
    const payload: NetPayload = { net: 'connect', leg: to.leg, vni: to.vni, packet };
    this.sendLan(to, `connect :${packet.dstPort}`, 0, payload);
  }

  private sendLan(
    to: { readonly address: string; readonly vni: number | undefined },
    label: string,
    dataBytes: number,
    payload: NetPayload,
  ): void {
    const overlay = to.vni !== undefined;
    this.on.lan.send({
      to: to.address,
      channel: 'request',
      label: overlay ? 'vxlan' : label,
      bytes: HEADER_BYTES + dataBytes + (overlay ? VXLAN_BYTES : 0),
      payload,
    });
  }

  // --- pending connection attempts
  isNextHopUp(pending: PendingConnect): boolean {
    const next = this.tracks.get(pending.trackKey)?.server;
    if (next?.kind !== 'lan') return false;
    return this.on.isKnownNeighbour(next.address);
  }

  retryConnect(pending: PendingConnect): void {
    const track = this.tracks.get(pending.trackKey);
    if (!track) {
      // This node's own firewall dropped the first packet.
      if (this.on.filter) this.begin(pending, pending.trackKey.split('#')[0]!);
      return;
    }
    if (hasLostDestination(this.on, track)) {
      this.tracks.delete(track.key);
      return this.begin(pending, track.flow);
    }
    if (track.server.kind === 'lan' || track.server.kind === 'listener') this.repeatConnect(track);
  }

  dropConnect(pending: PendingConnect, timedOut: boolean): void {
    const track = this.tracks.get(pending.trackKey);
    if (track?.client.kind === 'pending') {
      this.toward(track, true, { kind: 'reset', refused: false });
      this.tracks.delete(track.key);
    }
    if (!timedOut) return;
    const { address: to, port } = pending.request;
    const flow = pending.trackKey.split('#')[0]!;
    this.on.hop(flow, { step: 'timeout', in: pending.namespace.label, to, port });
  }

  // --- timers
  wake(tag: string, data: unknown): void {
    if (tag === 'arrive') {
      const track = this.tracks.get(data as string);
      if (track) this.arrive(track);
      return;
    }
    const due = data as SegmentDue;
    const track = this.tracks.get(due.key);
    if (!track) return;
    const { toServer, segment, drops = 0 } = due;
    if (tag === 'reset' || this.passes(track, toServer, segment))
      this.deliver(track, toServer, segment);
    // Retry a segment that the firewall dropped, because simulated sockets retransmit only between nodes.
    else if (drops < LOCAL_RETRIES)
      this.runtime.setTimer(SECOND_US * 2 ** drops, this, 'segment', { ...due, drops: drops + 1 });
  }

  /** Checks a segment, and shows it to conntrack and captures. Called once for each segment on each node. */
  private passes(track: Track, toServer: boolean, segment: Segment): boolean {
    const { filter, captures } = this.on;
    if (filter) filter.isLost = false;
    const passes = this.isAllowed(track, toServer, segment);
    if (!toServer) captures?.segment(track, segment, passes);
    if (passes) noteSegment(this.on, track, toServer, segment);
    return passes;
  }

  /** Applies IP forwarding, the IPVS idle timeout and the packet filter. */
  private isAllowed(track: Track, toServer: boolean, segment: Segment): boolean {
    if (!isStillForwarded(this.on, track, toServer)) return false;
    const isExpired = hasTimedOut(this.on, track, toServer);
    const denial = isExpired ? undefined : this.on.filter?.segment(track, toServer, segment);
    if (!isExpired && !denial) return true;
    // Once IPVS has forgotten a connection, the client's segments reach a closed port on the virtual IP.
    const resets = isExpired ? toServer : denial?.rule?.endsWith('tcp-reset');
    if (resets && segment.kind !== 'reset') {
      const due: SegmentDue = { key: track.key, toServer: !toServer, segment: RESET };
      this.runtime.setTimer(track.costUs, this, 'reset', due);
    }
    return false;
  }

  /** Handles a connection's first packet when it reaches the listener. */
  private arrive(track: Track): void {
    if (track.server.kind === 'site') return this.toward(track, false, { kind: 'accepted' });
    if (track.server.kind !== 'listener') return;
    const { listener } = track.server;
    if (listener.closed) return this.refuse(track);
    if (listener.isFull) return this.overflow(track, listener);
    const { packet } = track;
    const socket = new StreamSocket(
      this,
      listener.namespace,
      this.on.takeInode(),
      packet.protocol,
      track.key,
      false,
      { address: packet.dst, port: packet.dstPort },
      { address: packet.src, port: packet.srcPort },
      track.client.kind === 'lan',
      listener.owner,
    );
    socket.watcher = new ServerWatcher(this.runtime, this.on.calls, listener, track);
    track.server = { kind: 'socket', socket };
    const { label, container } = listener.namespace;
    const image = packet.reportsImage && listener.namespace.image;
    const { dst: to, dstPort: port, src: from } = packet;
    this.on.hop(track.flow, { step: 'accept', in: label, to, port, from, container, image });
    if (listener.keepalive) socket.setKeepalive(listener.keepalive);
    if (listener.proxyTo || listener.hangsUp) track.forsaken = true;
    else listener.offer(socket);
    if (packet.early && !track.forsaken) return socket.takeEarly(packet.early);
    this.toward(track, false, { kind: 'accepted', mtu: packet.mtu });
  }

  /** Drops a first packet that finds the backlog full. The client sends it again, until it gives up. */
  private overflow(track: Track, listener: ListenSocket): void {
    const { flow, client } = track;
    this.on.hop(flow, { step: 'dropped', ...recordOverflow(this.on, listener, track) });
    track.hasOverflowed = true;
    if (client.kind === 'pending') client.pending.startRetries();
    else if (client.kind === 'lan') this.answerArp(client);
  }

  private refuse(track: Track): void {
    this.toward(track, false, REFUSAL);
    // Delete the conntrack entry only for a remote client. A local client gets the reset from a timer, which needs
    // the entry.
    if (track.client.kind === 'lan') this.tracks.delete(track.key);
  }

  // --- sending and delivering segments
  carry(socket: StreamSocket, segment: Segment): void {
    socket.count('tx', segment);
    const track = this.tracks.get(socket.trackKey);
    if (track) this.toward(track, socket.isClient, segment);
  }

  /** Sends a segment toward the connection's server or client, depending on `toServer`. */
  private toward(track: Track, toServer: boolean, segment: Segment): void {
    const { netem } = this.on;
    const isHandshake = track.packet.protocol === 'udp' && segment.kind === 'accepted';
    const sender = netem && !isHandshake && senderOf(track, toServer);
    if (!(sender && netem.holds(sender, { track, toServer, segment })))
      this.forward(track, toServer, segment);
  }

  /** Sends what a container's delay has held back. */
  emit(outgoing: Outgoing): void {
    if ('track' in outgoing) this.forward(outgoing.track, outgoing.toServer, outgoing.segment);
    else if (!outgoing.pending.isEnded) this.begin(outgoing.pending, outgoing.flow);
  }

  private forward(track: Track, toServer: boolean, segment: Segment, isChecked = false): void {
    const end = toServer ? track.server : track.client;
    if (segment.kind === 'data' && segment.fin) {
      if (toServer) track.clientFin = true;
      else track.serverFin = true;
    }
    if (end.kind === 'lan') {
      if (toServer && segment.kind === 'reset' && !track.isHeard)
        recordStop(this.runtime, track.packet, {
          why: 'unanswered',
          peer: end.address,
          isTunnel: end.vni !== undefined,
        });
      if (!isChecked && !this.passes(track, toServer, segment)) return;
      const bytes = segment.kind === 'data' ? segment.data.length : 0;
      const label = segment.kind === 'data' && bytes > 0 ? `data ${bytes} B` : segment.kind;
      const { flow } = track;
      const payload: NetPayload = { net: 'segment', flow, leg: end.leg, toServer, segment };
      if (this.on.filter && bytes > 0) payload.mtu = this.on.filter.sendMtu(end.vni);
      this.sendLan(end, label, bytes, payload);
    } else {
      const due: SegmentDue = { key: track.key, toServer, segment };
      this.runtime.setTimer(track.costUs, this, 'segment', due);
    }
  }

  /** Delivers a segment to its local endpoint, or forwards it. */
  private deliver(track: Track, toServer: boolean, segment: Segment): void {
    const end = toServer ? track.server : track.client;
    if (segment.kind === 'done') this.tracks.delete(track.key);
    if (end.kind === 'lan') this.forward(track, toServer, segment, true);
    else if (end.kind === 'pending') this.deliverToPending(track, end.pending, segment);
    else if (end.kind === 'socket') {
      if (!toServer && segment.kind === 'data' && segment.data.length > 0)
        this.noteAnswer(track, end.socket, segment.data);
      if (toServer && track.forsaken && segment.kind === 'data') end.socket.abort();
      else end.socket.receive(segment);
    } else if (end.kind === 'site') {
      for (const answer of end.site.take(segment)) this.toward(track, false, answer);
    } else if (segment.kind === 'reset') {
      this.tracks.delete(track.key);
      return;
    }
    this.noteEnd(track, segment);
  }

  private noteAnswer(track: Track, socket: StreamSocket, data: Uint8Array): void {
    if (track.answered) return;
    track.answered = true;
    const { address: to, port } = socket.peer;
    const hop = { step: 'answer', in: socket.namespace.label, to, port } as const;
    const status = errorStatus(data);
    this.on.hop(track.flow, status ? { ...hop, status } : hop);
  }

  private deliverToPending(track: Track, pending: PendingConnect, segment: Segment): void {
    if (segment.kind === 'reset') {
      this.tracks.delete(track.key);
      pending.fail(segment.errno ?? 'ECONNREFUSED');
      return;
    }
    const { address, port } = pending.request;
    const overLan = track.server.kind === 'lan';
    const socket = new StreamSocket(
      this,
      pending.namespace,
      this.on.takeInode(),
      pending.request.protocol,
      track.key,
      true,
      pending.local,
      { address, port },
      overLan,
      pending.owner,
    );
    track.client = { kind: 'socket', socket };
    if (overLan) socket.setRoundTrip(this.runtime.now - pending.startedAt);
    if (track.forsaken && track.packet.original) pending.watcher.isForsaken = true;
    pending.succeed(socket);
    // If data arrived before the server's `accepted` segment, it has just established the connection. Now deliver
    // it to the new socket.
    if (segment.kind !== 'accepted') this.deliver(track, false, segment);
  }

  /**
   * Ends the conntrack entry of a forwarded connection (one with no local socket) when a reset or both FINs
   * have passed through.
   */
  private noteEnd(track: Track, segment: Segment): void {
    if (track.client.kind !== 'lan' || track.server.kind !== 'lan') return;
    const over = segment.kind === 'reset' || (track.clientFin && track.serverFin);
    if (over) this.tracks.finish(track, this.runtime.now);
  }

  socketDone(socket: StreamSocket): void {
    const track = this.tracks.get(socket.trackKey);
    if (!track) return;
    const other = socket.isClient ? track.server : track.client;
    if (other.kind === 'socket' && !other.socket.isDone) return;
    if (other.kind === 'listener' || other.kind === 'pending') return;
    this.tracks.finish(track, this.runtime.now);
  }

  // --- traffic arriving from the LAN
  receiveConnect(from: string, payload: NetPayload & { net: 'connect' }): void {
    const { leg, vni } = payload;
    const { flow } = payload.packet;
    const client: TrackEnd = { kind: 'lan', address: from, vni, leg: leg - 1 };
    const { filter, captures } = this.on;
    const passes = filter?.passesFirst('INPUT', client, payload.packet) !== false;
    captures?.firstCrossed('INPUT', client, payload.packet, passes);
    if (!passes) return this.answerArp(client);
    const known = this.tracks.find(flow, leg);
    if (known && !hasLostDestination(this.on, known)) return this.repeatConnect(known);
    const packet = copyPacket(payload.packet, HOP_US);
    if (filter || captures || this.on.netem?.isActive) packet.early = undefined;
    const { service } = payload.packet;
    const verdict = service
      ? walkToService(this.on, service, packet)
      : walkArrived(this.on, packet, vni);
    noteRouted(this.on, this.tracks, packet, verdict);
    if (verdict.kind === 'deliver' || verdict.kind === 'lan') {
      this.open(flow, leg, packet, client, verdict);
    } else if (verdict.kind === 'refused') {
      const segment = { ...REFUSAL, errno: verdict.errno };
      captures?.answerCrossed('OUTPUT', client, packet, segment);
      const answer: NetPayload = { net: 'segment', flow, leg: leg - 1, toServer: false, segment };
      this.sendLan({ address: from, vni }, 'reset', 0, answer);
    } else if (this.on.filter) this.answerArp(client);
  }

  /**
   * Sends an ARP reply to a host whose connection attempt this node has dropped. The reply shows that this node is
   * up, so the attempt times out instead of failing with "No route to host". A real host also replies, because
   * iptables doesn't filter ARP.
   */
  private answerArp(sender: Peer): void {
    if (sender.vni === undefined) this.sendLan(sender, 'arp', 0, { net: 'arp' });
  }

  /**
   * Handles the retransmission of a connection's first packet, which means that the reply was lost or is
   * still in flight.
   */
  private repeatConnect(track: Track): void {
    track.seenAt = this.runtime.now;
    this.on.captures?.routed(track.packet);
    if (track.server.kind === 'lan') this.sendConnect(track, track.server);
    else if (track.server.kind === 'listener') this.arrive(track);
    else if (track.server.kind === 'socket')
      this.toward(track, false, { kind: 'accepted', mtu: track.packet.mtu });
  }

  receiveSegment(
    from: string,
    payload: NetPayload & { net: 'segment' },
    vni: number | undefined,
  ): void {
    const { flow, leg, toServer, segment } = payload;
    const track = this.tracks.find(flow, leg);
    if (track) {
      if (!toServer) track.isHeard = true;
      const mtu = segment.kind === 'accepted' ? segment.mtu : payload.mtu;
      if (mtu) track.packet.mtu = Math.min(mtu, track.packet.mtu ?? mtu);
      if (this.passes(track, toServer, segment)) this.deliver(track, toServer, segment);
      return;
    }
    if (segment.kind === 'reset' || segment.kind === 'done') return;
    const back = toServer ? leg - 1 : leg + 1;
    const reset: Segment = { kind: 'reset', refused: false };
    this.sendLan({ address: from, vni }, 'reset', 0, {
      net: 'segment',
      flow,
      leg: back,
      toServer: !toServer,
      segment: reset,
    });
  }

  /** Resets all connections with the host at this address, which is up but has lost its connection state. */
  peerReset(address: string): void {
    for (const track of Array.from(this.tracks.values())) {
      // Skip overlay (VXLAN) connections: a real host would drop their encapsulated packets without sending a
      // reset.
      if (leadsTo(track.server, address)) this.deliver(track, false, REFUSAL);
      else if (leadsTo(track.client, address)) this.deliver(track, true, REFUSAL);
    }
  }
}

function leadsTo(end: TrackEnd, address: string): boolean {
  return end.kind === 'lan' && end.vni === undefined && end.address === address;
}
