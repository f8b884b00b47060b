/**
 * Echo requests (ping). The namespace that owns the address replies, across bridges, overlays and the LAN.
 * The LAN's router replies too.
 */
import type { Witness } from '../../../lib/base/index.ts';
import { ClientWatcher } from './failures.ts';
import { noteRouted } from './flows.ts'; // deferred
import { NEIGHBOUR_TIMEOUT_US } from './pending-connect.ts'; // deferred
import type { PendingCall, PingRequest } from '../network-calls.ts';
import type { ConnectionHost } from './connection-host.ts';
import type { Connections } from './connections.ts';
import type { NetNamespace } from './namespace.ts';
import { HOP_US, walkArrived, walkOutput } from './path.ts'; // deferred
import { lacksMasquerade } from './nat.ts';
import { PendingAnswer } from './pending-answer.ts'; // deferred
import type { NetPayload, Packet } from './segment.ts';

export interface EchoAnswer {
  readonly roundTripUs: number;
  readonly ttl: number;
  readonly from: string;
  /** The MTU that a request with `dontFragment` exceeded. `from` is the router, or '' for the sender's link. */
  readonly mtu?: number;
}
/** Round-trip time to the LAN's router. */
const GATEWAY_ROUND_TRIP_US = 310;
const TTL_FIRST = 64;
/** Header size of an echo packet on Ethernet. */
const ECHO_HEADER_BYTES = 42;
/** The size of the IP and ICMP headers. */
const ICMP_BYTES = 28;
const REPLY = Object.freeze({ kind: 'accepted' });

interface PendingEcho {
  readonly pending: PendingAnswer<EchoAnswer>;
  readonly address: string;
  readonly costUs: number;
  readonly ns: NetNamespace;
  readonly packet: Packet;
  readonly vni: number | undefined;
}

export class Echoes {
  private readonly on: ConnectionHost;
  private readonly connections: Connections;
  private readonly underWay = new Map<string, PendingEcho>();

  constructor(on: ConnectionHost, connections: Connections) {
    this.on = on;
    this.connections = connections;
  }

  ping(ns: NetNamespace, request: PingRequest, witness: Witness): PendingCall<EchoAnswer> {
    const { address, timeoutUs } = request;
    const flow = this.connections.takeFlow();
    const watcher = new ClientWatcher(this.on.runtime, ns.history, witness, flow, { address });
    const pending = new PendingAnswer<EchoAnswer>(this.on.runtime, watcher);
    const packet: Packet = {
      kind: 'echo',
      protocol: 'udp',
      flow,
      dial: watcher.dial,
      src: '',
      srcPort: 0,
      dst: address,
      dstPort: 0,
      ttl: request.ttl,
      costUs: HOP_US,
      accepted: false,
      bytes: request.bytes + ICMP_BYTES,
      echo: request.echo,
    };
    const mtu = ns.named(ns.holder(address) ? 'lo' : (ns.lookup(address)?.device ?? ''))?.mtu;
    if (request.dontFragment && mtu && packet.bytes! > mtu) {
      pending.answer({ roundTripUs: 0, ttl: TTL_FIRST, from: '', mtu });
      return pending;
    }
    const verdict = walkOutput(this.on, ns, packet);
    noteRouted(this.on, this.connections.tracks, packet, verdict);
    const isLoopback = ns.holder(address) !== undefined;
    if (!isLoopback) this.addDelay(packet, ns);
    if (verdict.kind === 'deliver') {
      if (!isLoopback) this.addDelay(packet, verdict.namespace);
      if (2 * packet.costUs > timeoutUs) pending.failLater('ETIMEDOUT', timeoutUs);
      this.on.captures?.answered(packet, REPLY);
      const ttl = TTL_FIRST - (request.ttl - packet.ttl);
      pending.answerLater(
        { roundTripUs: 2 * packet.costUs, ttl, from: address },
        2 * packet.costUs,
      );
    } else if (verdict.kind === 'no-route') pending.fail('ENETUNREACH');
    else if (verdict.kind === 'no-neighbour') failOr(pending, timeoutUs, NEIGHBOUR_TIMEOUT_US);
    else if (verdict.kind === 'lan' && this.stops(pending, ns, packet, verdict, request))
      return pending;
    else if (verdict.kind === 'lan' && this.on.isGateway(verdict.to)) {
      this.passRouter(pending, ns, packet, verdict.to, request);
    } else if (verdict.kind === 'lan') this.send(pending, ns, packet, verdict, request);
    else pending.failLater('ETIMEDOUT', timeoutUs);
    return pending;
  }

  /** Adds the delay of a container's interface. A round trip counts the cost twice, but this only once. */
  private addDelay(packet: Packet, ns: NetNamespace): void {
    packet.costUs += Math.ceil((this.on.netem?.delayUs(ns) ?? 0) / 2);
  }

  /** Applies the packet filter to a request that leaves the node. Returns true if that ends the ping. */
  private stops(
    pending: PendingAnswer<EchoAnswer>,
    ns: NetNamespace,
    packet: Packet,
    { to, vni }: { readonly to: string; readonly vni: number | undefined },
    request: PingRequest,
  ): boolean {
    const { filter, captures } = this.on;
    const mtu = filter?.sendMtu(vni) ?? Infinity;
    if (request.dontFragment && packet.bytes! > mtu) {
      // Choose the sender of the ICMP "fragmentation needed" error. That is normally the gateway, but on an
      // overlay network, Linux makes the error appear to come from the address being pinged.
      const from =
        vni === undefined ? (ns.lookup(request.address)?.gateway ?? packet.src) : request.address;
      pending.answerLater({ roundTripUs: 0, ttl: TTL_FIRST, from, mtu }, packet.costUs);
      return true;
    }
    const peer = { address: to, vni };
    const passes = filter?.passesFirst('OUTPUT', peer, packet) !== false;
    captures?.firstCrossed('OUTPUT', peer, packet, passes);
    if (passes) return false;
    pending.failLater('ETIMEDOUT', request.timeoutUs);
    return true;
  }

  /** Pings the router itself or a host behind it. */
  private passRouter(
    pending: PendingAnswer<EchoAnswer>,
    ns: NetNamespace,
    packet: Packet,
    router: string,
    { address, ttl, timeoutUs }: PingRequest,
  ): void {
    const { internet, runtime } = this.on;
    if (lacksMasquerade(this.on, packet)) return pending.failLater('ETIMEDOUT', timeoutUs);
    const own = { roundTripUs: GATEWAY_ROUND_TRIP_US, ttl: TTL_FIRST };
    const echo = address === router ? own : internet?.echo(address, runtime);
    if (echo) {
      this.on.captures?.answeredFromOutside(packet, REPLY, echo.roundTripUs);
      this.connections.tracks.remember(packet, 'established', runtime.now);
      const roundTripUs = echo.roundTripUs + (this.on.netem?.delayUs(ns) ?? 0);
      const answer = { roundTripUs, ttl: echo.ttl - (ttl - packet.ttl), from: address };
      pending.answerLater(answer, roundTripUs);
    } else if (internet) pending.failLater('ETIMEDOUT', timeoutUs);
    else pending.failLater('ENETUNREACH', GATEWAY_ROUND_TRIP_US);
  }

  private send(
    pending: PendingAnswer<EchoAnswer>,
    ns: NetNamespace,
    packet: Packet,
    to: { readonly to: string; readonly vni: number | undefined },
    request: PingRequest,
  ): void {
    const { flow, costUs } = packet;
    for (const [known, echo] of this.underWay)
      if (echo.pending.isSettled) this.underWay.delete(known);
    this.underWay.set(flow, { pending, address: request.address, costUs, ns, packet, vni: to.vni });
    const silent = to.vni === undefined && !this.on.isKnownNeighbour(to.to);
    failOr(pending, request.timeoutUs, silent ? NEIGHBOUR_TIMEOUT_US : Infinity);
    const payload: NetPayload = {
      net: 'echo',
      vni: to.vni,
      packet: {
        ...fragmented(packet, this.on.filter?.sendMtu(to.vni)),
        costUs: 0,
        visits: undefined,
      },
      bytes: request.bytes,
    };
    this.sendLan(to.to, to.vni, request.bytes, 'ping', payload);
  }

  private sendLan(
    to: string,
    vni: number | undefined,
    bytes: number,
    label: string,
    payload: NetPayload,
  ): void {
    this.on.lan.send({
      to,
      channel: 'request',
      label: vni === undefined ? label : 'vxlan',
      bytes: ECHO_HEADER_BYTES + bytes + (vni === undefined ? 0 : 50),
      payload,
    });
  }

  receiveEcho(from: string, payload: NetPayload & { net: 'echo' }): void {
    const packet: Packet = { ...payload.packet, costUs: HOP_US };
    const { ttl } = packet;
    const { filter, captures } = this.on;
    const peer = { address: from, vni: payload.vni };
    const arrives = filter?.passesFirst('INPUT', peer, packet) !== false;
    captures?.firstCrossed('INPUT', peer, packet, arrives);
    if (!arrives) return;
    const verdict = walkArrived(this.on, packet, payload.vni);
    noteRouted(this.on, this.connections.tracks, packet, verdict);
    if (verdict.kind !== 'deliver') return;
    this.addDelay(packet, verdict.namespace);
    const leaves = filter?.passesEchoReply('OUTPUT', peer, verdict.namespace, packet) !== false;
    if (leaves) captures?.answered(packet, REPLY);
    else captures?.answerDropped(packet, REPLY);
    captures?.answerCrossed('OUTPUT', peer, packet, REPLY, leaves);
    if (!leaves) return;
    this.sendLan(from, payload.vni, payload.bytes, 'pong', {
      net: 'echo-reply',
      flow: packet.flow,
      ttl: TTL_FIRST - (ttl - packet.ttl),
      costUs: packet.costUs,
      unreachable: false,
      ...(filter && { mtu: filter.sendMtu(payload.vni) }),
    });
  }

  receiveReply(from: string, payload: NetPayload & { net: 'echo-reply' }): void {
    const echo = this.underWay.get(payload.flow);
    if (!echo) return;
    this.underWay.delete(payload.flow);
    const peer = { address: from, vni: echo.vni };
    const packet = fragmented(echo.packet, payload.mtu);
    const { filter, captures, runtime } = this.on;
    const arrives = filter?.passesEchoReply('INPUT', peer, echo.ns, packet) !== false;
    captures?.answerCrossed('INPUT', peer, packet, REPLY, arrives);
    if (!arrives) return;
    captures?.answered(packet, REPLY);
    this.connections.tracks.remember(packet, 'established', runtime.now);
    const own = 2 * (echo.costUs + payload.costUs);
    const roundTripUs = runtime.now - echo.pending.startedAt + own;
    const answer = { roundTripUs, ttl: payload.ttl, from: echo.address };
    if (!echo.pending.isSettled) echo.pending.answerLater(answer, own);
  }
}

function fragmented(packet: Packet, mtu: number | undefined): Packet {
  return mtu === undefined ? packet : { ...packet, mtu: Math.min(mtu, packet.mtu ?? mtu) };
}

/** Fails with whichever comes first: the caller's timeout or EHOSTUNREACH. */
function failOr(
  pending: PendingAnswer<EchoAnswer>,
  timeoutUs: number,
  unreachableUs: number,
): void {
  if (unreachableUs < timeoutUs) pending.failLater('EHOSTUNREACH', unreachableUs);
  else pending.failLater('ETIMEDOUT', timeoutUs);
}
