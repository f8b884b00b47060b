/**
 * The state of connections as conntrack and IPVS list it, and IPVS's counters. A connection has one `Track` on a
 * node; its entry in each network namespace is derived from the visits of its first packet.
 *
 * Differs: a connection is established once the server has answered, and the counters count the simulator's
 * segments, which are fewer than real packets.
 */
import { SECOND_US, wordTable } from '../../../lib/base/index.ts';
import type { Endpoints } from '../../../api/index.ts';
import type { ConnectionHost } from './connection-host.ts';
import type { NetNamespace } from './namespace.ts';
import type { IpvsCounters } from './nat.ts';
import type { PathHost, Verdict } from './path.ts';
import { SYN_BYTES, TCP_BYTES, endpointsOf, reversed } from './segment.ts';
import type { Packet, Segment } from './segment.ts';
import type { Flow, FlowState, Track, TrackTable } from './track.ts';

export interface ConntrackEntry {
  readonly protocol: 'tcp' | 'udp' | 'icmp';
  /** The TCP state, or '' for other protocols. */
  readonly state: string;
  readonly secondsLeft: number;
  readonly original: Endpoints;
  readonly reply: Endpoints;
  readonly isReplied: boolean;
  /** A ping's ID. */
  readonly id: number | undefined;
}

export interface IpvsConnection extends Endpoints {
  readonly protocol: 'tcp' | 'udp';
  readonly state: string;
  readonly secondsLeft: number;
  readonly mark: number;
  /** The address that IPVS chose. `dst` is the virtual one. */
  readonly destination: string;
}

export interface NetFlows {
  readonly conntrack: readonly ConntrackEntry[];
  readonly ipvsConnections: readonly IpvsConnection[];
  /** By firewall mark, then by destination. The key '' has a service's totals. */
  readonly ipvsCounters: Readonly<Record<number, Readonly<Record<string, IpvsCounters>>>>;
  /** Whether closed connections are missing because there were too many. */
  readonly isPartial: boolean;
}

type Names = readonly [conntrack: string, ipvs: string];
const STATE_NAMES: Readonly<Record<FlowState, Names>> = {
  dropped: ['SYN_SENT', 'SYN_RECV'],
  sent: ['SYN_SENT', 'SYN_RECV'],
  // conntrack deletes an entry whose only answer is a reset.
  refused: ['', 'CLOSE'],
  established: ['ESTABLISHED', 'ESTABLISHED'],
  'client-closed': ['CLOSE_WAIT', 'CLOSE_WAIT'],
  'server-closed': ['CLOSE_WAIT', 'FIN_WAIT'],
  closed: ['TIME_WAIT', 'TIME_WAIT'],
  reset: ['CLOSE', 'CLOSE'],
};
/** Linux's default timeouts. conntrack and IPVS agree on the states that they share, except ESTABLISHED. */
const SECONDS: Readonly<Record<string, number>> = wordTable({
  SYN_SENT: 120,
  SYN_RECV: 60,
  ESTABLISHED: 432_000,
  CLOSE_WAIT: 60,
  TIME_WAIT: 120,
  CLOSE: 10,
});
const DATAGRAM_SECONDS = 30;
/** The states whose timeouts `ipvsadm --set` changes, in its order. */
const ADJUSTABLE = ['ESTABLISHED', 'FIN_WAIT', 'UDP'];

/** Records the outcome of routing a connection's first packet, or an echo request. */
export function noteRouted(
  on: ConnectionHost,
  tracks: TrackTable,
  packet: Packet,
  verdict: Verdict,
): void {
  on.captures?.routed(packet, verdict);
  if (packet.balanced) count(on, packet, true, SYN_BYTES + (packet.early?.length ?? 0), 1);
  const { now } = on.runtime;
  if (verdict.kind === 'refused') {
    on.captures?.answered(packet, { kind: 'reset', refused: true, errno: verdict.errno });
    tracks.remember(packet, verdict.errno ? 'dropped' : 'refused', now);
  } else if (verdict.kind !== 'deliver' && verdict.kind !== 'lan')
    tracks.remember(packet, 'dropped', now);
  else if (packet.echo)
    tracks.remember(packet, verdict.kind === 'lan' ? 'sent' : 'established', now);
  else if (verdict.kind === 'deliver' && verdict.listener?.proxyTo) {
    // docker-proxy keeps the client's connection, although the container has refused its own.
    const visits = packet.visits!;
    const refused = visits.splice(visits.findLastIndex((visit) => visit.in === undefined));
    on.captures?.answered({ ...packet, visits: refused }, { kind: 'reset', refused: true });
  }
}

/** Records a segment that has passed the node's firewall. */
export function noteSegment(on: PathHost, track: Track, toServer: boolean, segment: Segment): void {
  const state = nextState(track, toServer, segment);
  const bytes = segment.kind === 'data' ? segment.data.length : 0;
  if (track.packet.protocol === 'udp' ? bytes === 0 : state === 'sent') return;
  track.state = state;
  track.seenAt = on.runtime.now;
  if (!track.packet.balanced) return;
  count(on, track.packet, toServer, segment.kind === 'accepted' ? SYN_BYTES : TCP_BYTES + bytes, 0);
}

function nextState({ state, packet }: Track, toServer: boolean, segment: Segment): FlowState {
  if (packet.protocol === 'udp') return toServer ? state : 'established';
  if (state === 'sent') {
    // A client that gives up sends a reset here, but nothing on Linux. An ICMP error changes no state either.
    if (toServer) return state;
    if (segment.kind === 'reset') return segment.errno ? state : 'refused';
    state = 'established';
  }
  if (segment.kind === 'reset') return 'reset';
  if (segment.kind === 'done') return 'closed';
  if (segment.kind !== 'data' || !segment.fin) return state;
  if (state === 'established') return toServer ? 'client-closed' : 'server-closed';
  return state === (toServer ? 'server-closed' : 'client-closed') ? 'closed' : state;
}

function count(on: PathHost, packet: Packet, isIn: boolean, bytes: number, opened: number): void {
  const { namespace, mark, address } = packet.balanced!;
  const counters = on.namespaceOf(namespace)?.ipvs.get(mark)?.counters;
  if (!counters) return;
  for (const key of ['', address]) {
    let one = counters.get(key);
    if (!one)
      counters.set(key, (one = { conns: 0, inPackets: 0, outPackets: 0, inBytes: 0, outBytes: 0 }));
    one.conns += opened;
    one[isIn ? 'inPackets' : 'outPackets']++;
    one[isIn ? 'inBytes' : 'outBytes'] += bytes;
  }
}

export function describeFlows(on: PathHost, tracks: TrackTable, ns: NetNamespace): NetFlows {
  const { now } = on.runtime;
  // Linux tracks connections only in a namespace whose rules need it, such as those of Docker's DNS server.
  const isTracked = ns === on.host || ns.natRules.length > 0 || ns.nameServer !== undefined;
  // A retransmitted SYN or a further ping replaces the earlier entry.
  const conntrack = new Map<string, ConntrackEntry>();
  const ipvs = new Map<string, IpvsConnection>();
  for (const flow of [...tracks.ended, ...tracks.values()]) {
    const { visits = [], balanced, protocol, echo } = flow.packet;
    const age = (now - flow.seenAt) / SECOND_US;
    for (const [i, visit] of visits.entries()) {
      if (visit.namespace !== ns.id) continue;
      const key = JSON.stringify([protocol, endpointsOf(visit), echo?.id]);
      const entry = isTracked && conntrackEntry(flow, i, age);
      if (entry) conntrack.set(key, entry);
      if (balanced?.namespace !== ns.id) continue;
      const state = protocol === 'udp' ? 'UDP' : STATE_NAMES[flow.state][1];
      const secondsLeft = (ns.ipvsTimeouts[ADJUSTABLE.indexOf(state)] ?? SECONDS[state]!) - age;
      const { mark, address: destination } = balanced;
      ipvs.set(key, { ...endpointsOf(visit), protocol, state, secondsLeft, mark, destination });
    }
  }
  const alive = <T extends { secondsLeft: number }>(entries: Map<string, T>) =>
    [...entries.values()].filter(({ secondsLeft }) => secondsLeft > 0);
  const counters = [...ns.ipvs].map(([mark, service]) => {
    const copies = [...service.counters].map(([key, one]) => [key, { ...one }] as const);
    return [mark, Object.fromEntries(copies)] as const;
  });
  return {
    conntrack: alive(conntrack),
    ipvsConnections: alive(ipvs),
    ipvsCounters: Object.fromEntries(counters),
    isPartial: tracks.isPartial(now),
  };
}

function conntrackEntry({ packet, state }: Flow, at: number, age: number) {
  const [visit, next] = packet.visits!.slice(at);
  // An entry is added only once its packet has left the namespace, or has been delivered in it.
  if (state === 'dropped' && !next && visit!.out === undefined) return undefined;
  const protocol = packet.echo ? 'icmp' : packet.protocol;
  const name = protocol === 'tcp' ? STATE_NAMES[state][0] : '';
  // A visit without an input interface is docker-proxy's own connection.
  const translated = next && next.in === undefined ? visit! : (next ?? packet);
  const entry: ConntrackEntry = {
    protocol,
    state: name,
    secondsLeft: (protocol === 'tcp' ? (SECONDS[name] ?? 0) : DATAGRAM_SECONDS) - age,
    original: endpointsOf(visit!),
    reply: reversed(translated),
    isReplied: state !== 'sent' && state !== 'dropped' && state !== 'refused',
    id: packet.echo?.id,
  };
  return entry;
}
