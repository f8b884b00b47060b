/**
 * Routing of a connection's first packet through one node: NAT rules, routes, bridges and IPVS, until it
 * reaches a socket's namespace, leaves over the LAN, or is refused. Models the netfilter hooks around
 * `ip_route_output`, `ip_rcv` and `br_handle_frame`. Later segments are not routed again, because the stack
 * remembers the path (conntrack). The routing mesh rules are installed by
 * `docker/engine/network/mesh-services.ts`.
 */
import { assert, type Runtime } from '../../../lib/base/index.ts';
import type { HopStep } from '../../../api/index.ts';
import { isLoopback, parseAddress, parseSubnet, prefixHas } from './addresses.ts';
import { listeningOf, recordStop, tcpListeners } from './failures.ts';
import type { Denial } from './filter-table.ts';
import type { ListenSocket } from './listen-socket.ts';
import type { NatRule } from './nat.ts';
import type { NetInterface, NetNamespace, Route } from './namespace.ts';
import type { PacketFilter } from './packet-filter.ts';
import type { Packet } from './segment.ts';

/** Latency added by each namespace or bridge on the path. */
export const HOP_US = 12;
/** Maximum number of routing steps. It is more than any real path has, and stops routing loops. */
const HOPS_MAX = 32;

export type Verdict =
  /** The packet reached its destination. `listener` accepts the connection, and is undefined for a ping. */
  | {
      readonly kind: 'deliver';
      readonly namespace: NetNamespace;
      readonly listener: ListenSocket | undefined;
    }
  | { readonly kind: 'lan'; readonly to: string; readonly vni: number | undefined }
  /** A reset, because nothing is listening. With `errno`, an ICMP error from a REJECT rule or from IPVS. */
  | { readonly kind: 'refused'; readonly errno?: Denial['errno'] }
  /** A firewall dropped the packet. */
  | { readonly kind: 'dropped' }
  /** No host on the link has that address: EHOSTUNREACH after three seconds. */
  | { readonly kind: 'no-neighbour' }
  /** There is no route to the address, so the connection fails immediately with ENETUNREACH. */
  | { readonly kind: 'no-route' };

/** The parts of the network stack that routing depends on. */
export interface PathHost {
  readonly runtime: Runtime;
  namespaceOf(id: number): NetNamespace | undefined;
  readonly namespaces: ReadonlyMap<number, NetNamespace>;
  readonly host: NetNamespace;
  readonly filter: PacketFilter | undefined;
  /** Finds the macvlan device with this address on the given parent interface. */
  childHolding(
    parent: number,
    address: string,
  ): { readonly namespace: NetNamespace; readonly device: NetInterface } | undefined;
  hop(flow: string, step: HopStep): void;
  /** The namespace that holds the VXLAN device with this VNI. */
  overlayOf(vni: number): NetNamespace | undefined;
}

/** Routes a packet sent by a process in `ns`. */
export function walkOutput(on: PathHost, ns: NetNamespace, packet: Packet, depth = 0): Verdict {
  if (depth > HOPS_MAX) return { kind: 'dropped' };
  enter(packet, ns, undefined);
  if (packet.kind === 'connect' && packet.dst !== '::1') translateOutput(on, ns, packet);
  if (ns.holder(packet.dst)) {
    if (packet.src === '') packet.src = packet.dst;
    let denial = on.filter?.first(ns, 'OUTPUT', packet, undefined, 'lo');
    if (!denial) depart(packet, ns.named('lo')!);
    denial ??= on.filter?.first(ns, 'INPUT', packet, 'lo');
    return denial ? denied(denial) : walkLocal(on, ns, packet, depth);
  }
  const route = ns.lookup(packet.dst);
  if (!route) return stopped(on, packet, 'no-route', 'no-route');
  if (packet.src === '') packet.src = ns.sourceOf(route.device, packet.dst, route);
  const denial = on.filter?.first(ns, 'OUTPUT', packet, undefined, route.device);
  return denial ? denied(denial) : leave(on, ns, packet, route, depth);
}

/** Routes a packet of `chaos traffic` from the first container that can resolve a service's name. */
export function walkToService(on: PathHost, name: string, packet: Packet): Verdict {
  for (const ns of on.namespaces.values()) {
    const addresses = ns.container ? ns.nameServer?.lookup(name, 'A')?.addresses : undefined;
    if (!addresses?.[0]) continue;
    on.hop(packet.flow, { step: 'dns', in: ns.label, server: '127.0.0.11', name, addresses });
    packet.src = '';
    packet.dst = addresses[0];
    return walkOutput(on, ns, packet);
  }
  return { kind: 'refused' };
}

/** Records that a packet arrives in a namespace or, without a `device`, is created there. */
function enter(packet: Packet, ns: NetNamespace, device: NetInterface | undefined): void {
  const { src, srcPort, dst, dstPort } = packet;
  const visit = { namespace: ns.id, in: device?.index, out: undefined, src, srcPort, dst, dstPort };
  (packet.visits ??= []).push(visit);
}

/**
 * Records the interface through which a packet leaves its namespace, and the source address that routing chose.
 */
function depart(packet: Packet, device: NetInterface): void {
  const visit = packet.visits!.at(-1)!;
  visit.out = device.index;
  visit.src ||= packet.src;
}

/** Records why a packet gets no further. */
function stopped(
  on: PathHost,
  packet: Packet,
  kind: 'dropped' | 'no-route' | 'no-neighbour',
  why: 'no-route' | 'isolated' | 'no-icc' | 'no-neighbor',
): Verdict {
  recordStop(on.runtime, packet, { why, address: packet.dst });
  return { kind };
}

/** Whether `ns` forwards what arrives on `device`. If not, records that as the packet's end. */
export function isForwarded(
  on: PathHost,
  ns: NetNamespace,
  device: string,
  packet: Packet,
): boolean {
  if (ns.forwards(device)) return true;
  const setting = ns.forwards('all') ? `net.ipv4.conf.${device}.forwarding` : 'net.ipv4.ip_forward';
  recordStop(on.runtime, packet, { why: 'no-forwarding', namespace: ns.file, setting });
  return false;
}

function denied({ errno, rule }: Denial): Verdict {
  if (rule?.endsWith('tcp-reset')) return { kind: 'refused' };
  return errno ? { kind: 'refused', errno } : { kind: 'dropped' };
}

/** Routes a packet that arrives on `device` in `ns`. */
function walkInput(
  on: PathHost,
  ns: NetNamespace,
  device: NetInterface,
  packet: Packet,
  depth: number,
): Verdict {
  if (depth > HOPS_MAX) return { kind: 'dropped' };
  packet.costUs += HOP_US;
  enter(packet, ns, device);
  if (packet.kind === 'connect') translateInput(on, ns, device, packet);
  if (ns.holder(packet.dst)) {
    const denial = on.filter?.first(ns, 'INPUT', packet, device.name);
    if (denial) return denied(denial);
    packet.mtu = Math.min(packet.mtu ?? device.mtu, device.mtu);
    const balanced = balance(on, ns, packet);
    if (balanced === 'none') return { kind: 'refused', errno: 'ECONNREFUSED' };
    if (balanced === 'sent') return walkBalanced(on, ns, packet, depth);
    return walkLocal(on, ns, packet, depth);
  }
  // No route leads through a container, and Docker's own namespaces have no way out.
  if (ns !== on.host) return stopped(on, packet, 'dropped', 'no-route');
  if (!isForwarded(on, ns, device.name, packet)) return { kind: 'dropped' };
  packet.ttl--;
  if (packet.ttl <= 0) return { kind: 'dropped' };
  const route = ns.lookup(packet.dst);
  // With no route, an IPv6 packet is silently dropped; no ICMPv6 error reaches the sender.
  if (!route) return { kind: packet.dst.includes(':') ? 'dropped' : 'no-route' };
  const out = ns.named(route.device);
  assert(out, 'a route has its device');
  const { src, srcPort, dst, dstPort } = packet;
  if (ns.filterTable && !dst.includes(':')) {
    const denial = on.filter?.first(ns, 'FORWARD', packet, device.name, out.name);
    if (denial) return denied(denial);
  } else if (!packet.accepted && !mayForward(device, out))
    return stopped(on, packet, 'dropped', 'isolated');
  packet.forwarded = { src, srcPort, dst, dstPort, in: device.name, out: out.name };
  return leave(on, ns, packet, route, depth);
}

/** DNAT in chain OUTPUT. */
function translateOutput(on: PathHost, ns: NetNamespace, packet: Packet): void {
  if (ns.natRules.length === 0 || !ns.holder(packet.dst)) return;
  for (const rule of ns.natRules) {
    if (rule.kind === 'ingress' && matchesIngress(rule, packet)) {
      toIngress(on, packet, rule);
      return;
    }
    if (rule.kind === 'publish' && !isLoopback(packet.dst) && matchesPublish(rule, packet)) {
      toPublished(on, packet, rule);
      return;
    }
  }
}

/** DNAT and REDIRECT in chain PREROUTING. */
function translateInput(
  on: PathHost,
  ns: NetNamespace,
  device: NetInterface,
  packet: Packet,
): void {
  if (ns.natRules.length === 0 || !ns.holder(packet.dst)) return;
  for (const rule of ns.natRules) {
    if (rule.kind === 'ingress' && matchesIngress(rule, packet)) {
      toIngress(on, packet, rule);
      return;
    }
    // Published ports don't DNAT traffic from Docker's own bridges. As in Docker, docker-proxy handles it.
    if (rule.kind === 'publish' && !device.policy && matchesPublish(rule, packet)) {
      toPublished(on, packet, rule);
      return;
    }
    if (rule.kind !== 'redirect' || rule.protocol !== packet.protocol) continue;
    if (rule.address !== packet.dst || rule.port !== packet.dstPort) continue;
    packet.dstPort = rule.toPort;
    return;
  }
}

function matchesIngress(rule: NatRule & { kind: 'ingress' }, packet: Packet): boolean {
  return rule.protocol === packet.protocol && rule.port === packet.dstPort;
}

function matchesPublish(rule: NatRule & { kind: 'publish' }, packet: Packet): boolean {
  if (rule.protocol !== packet.protocol || rule.port !== packet.dstPort) return false;
  return rule.hostIp === '' || rule.hostIp === '0.0.0.0' || rule.hostIp === packet.dst;
}

function toIngress(on: PathHost, packet: Packet, rule: NatRule & { kind: 'ingress' }): void {
  const { port, to } = rule;
  const by = 'DOCKER-INGRESS';
  on.hop(packet.flow, { step: 'published-port', by, port, to, toPort: port });
  packet.original = { address: packet.dst, port };
  packet.dst = rule.to;
  packet.accepted = true;
}

function toPublished(on: PathHost, packet: Packet, rule: NatRule & { kind: 'publish' }): void {
  const { port, to, toPort } = rule;
  on.hop(packet.flow, { step: 'published-port', by: 'DOCKER', port, to, toPort });
  packet.original = { address: packet.dst, port };
  packet.dst = rule.to;
  packet.dstPort = rule.toPort;
  packet.accepted = true;
}

/**
 * Applies IPVS load balancing to a locally delivered packet. A connection with a firewall mark gets a backend as
 * its destination; `walkBalanced` then rewrites its source.
 */
function balance(on: PathHost, ns: NetNamespace, packet: Packet): 'local' | 'none' | 'sent' {
  if (ns.ipvs.size === 0 || packet.kind !== 'connect') return 'local';
  const rule = ns.markRules.find((one) =>
    one.kind === 'address'
      ? one.address === packet.dst
      : one.protocol === packet.protocol && one.port === packet.dstPort,
  );
  const service = rule && ns.ipvs.get(rule.mark);
  if (!service) return 'local';
  if (rule.kind === 'port' && !packet.reportsImage)
    on.hop(packet.flow, {
      step: 'ingress-sandbox',
      in: ns.label,
      port: rule.port,
      mark: rule.mark,
    });
  const destination = service.next();
  if (!destination) {
    on.hop(packet.flow, { step: 'refused', why: 'no-destination', mark: service.mark });
    recordStop(on.runtime, packet, { why: 'no-task', service: service.label });
    return 'none';
  }
  on.hop(packet.flow, {
    step: 'ipvs',
    service: service.label,
    to: destination.address,
    of: service.destinations.length,
  });
  packet.dst = destination.address;
  packet.balanced = { namespace: ns.id, mark: service.mark, address: destination.address };
  return 'sent';
}

function walkBalanced(on: PathHost, ns: NetNamespace, packet: Packet, depth: number): Verdict {
  const value = parseAddress(packet.dst);
  for (const rule of ns.natRules) {
    if (rule.kind !== 'ipvs-snat' || value === undefined) continue;
    const subnet = parseSubnet(rule.subnet);
    if (!subnet || !prefixHas(subnet.prefix, value)) continue;
    packet.src = rule.source;
    packet.srcPort = ns.takePort();
  }
  const route = ns.lookup(packet.dst);
  if (!route) return { kind: 'no-route' };
  // IPVS sends the packet on through OUTPUT, and the task's replies come back through FORWARD.
  const denial =
    on.filter?.first(ns, 'OUTPUT', packet, undefined, route.device) ??
    on.filter?.forwardedReply(ns, packet, route.device);
  if (denial) return denied(denial);
  if (!isForwarded(on, ns, route.device, packet)) return { kind: 'dropped' };
  return leave(on, ns, packet, route, depth);
}

/** Delivers a packet addressed to this namespace. */
function walkLocal(on: PathHost, ns: NetNamespace, packet: Packet, depth: number): Verdict {
  if (packet.kind === 'echo') return { kind: 'deliver', namespace: ns, listener: undefined };
  const listener = ns.listenerFor(packet.protocol, packet.dst, packet.dstPort);
  if (!listener) {
    const { dst: to, dstPort: port } = packet;
    on.hop(packet.flow, { step: 'refused', why: 'no-listener', to, port });
    if (packet.protocol === 'tcp' && (ns.container || ns === on.host))
      recordStop(on.runtime, packet, {
        why: 'no-listener',
        container: ns.container,
        address: to,
        port,
        listening: tcpListeners(ns).map(listeningOf),
      });
    return { kind: 'refused' };
  }
  const target = listener.proxyTo;
  if (!target) return { kind: 'deliver', namespace: ns, listener };
  on.hop(packet.flow, {
    step: 'published-port',
    by: 'docker-proxy',
    port: packet.dstPort,
    to: target.address,
    toPort: target.port,
  });
  const { src, srcPort, dst, dstPort } = packet;
  packet.original = { address: dst, port: dstPort };
  packet.src = '';
  packet.srcPort = ns.takePort();
  packet.dst = target.address;
  packet.dstPort = target.port;
  const verdict = walkOutput(on, ns, packet, depth + 1);
  if (verdict.kind !== 'refused' || packet.protocol === 'udp') return verdict;
  // The container refused the connection, but the client sees it succeed, because docker-proxy has already
  // accepted it.
  Object.assign(packet, { src, srcPort, dst, dstPort });
  return { kind: 'deliver', namespace: ns, listener };
}

/** Applies Docker's filter table rules between its bridges and the outside. */
function mayForward(from: NetInterface, to: NetInterface): boolean {
  if (from.policy?.internal === true || to.policy?.internal === true) return false;
  if (from.policy && to.policy) return from === to;
  // Outside traffic enters a bridge only through a DNAT rule; outbound traffic from containers is allowed.
  return to.policy === undefined;
}

/** Applies POSTROUTING, then sends the packet through the route's device. */
function leave(
  on: PathHost,
  ns: NetNamespace,
  packet: Packet,
  route: Route,
  depth: number,
): Verdict {
  const device = ns.named(route.device);
  assert(device, 'a route has its device');
  depart(packet, device);
  if (packet.kind === 'connect' || ns === on.host) translateSource(ns, device, packet);
  packet.mtu ??= device.mtu;
  const nextHop = route.gateway ?? packet.dst;
  return transmit(on, ns, device, nextHop, packet, depth);
}

function translateSource(ns: NetNamespace, out: NetInterface, packet: Packet): void {
  if (ns.natRules.length === 0) return;
  const value = parseAddress(packet.src);
  if (value === undefined) return;
  for (const rule of ns.natRules) {
    if (rule.kind === 'masquerade-local') {
      if (out.name !== rule.bridge || !ns.holder(packet.src)) continue;
    } else if (rule.kind === 'masquerade') {
      const subnet = parseSubnet(rule.subnet);
      if (out.name === rule.bridge || !subnet) continue;
      if (!prefixHas(subnet.prefix, value) || ns.holder(packet.src)) continue;
    } else {
      continue;
    }
    packet.src = ns.sourceOf(out.name, packet.dst);
    return;
  }
}

function transmit(
  on: PathHost,
  ns: NetNamespace,
  device: NetInterface,
  nextHop: string,
  packet: Packet,
  depth: number,
): Verdict {
  const parent = device.parent ?? device.index;
  if (device.kind === 'ethernet' || device.parent !== undefined) {
    const child = on.childHolding(parent, nextHop);
    // A parent interface and its macvlan devices share the wire but cannot reach each other.
    if (
      child ? device.parent === undefined : device.parent !== undefined && on.host.holder(nextHop)
    )
      return { kind: 'no-neighbour' };
    if (child) return walkInput(on, child.namespace, child.device, packet, depth + 1);
    return { kind: 'lan', to: nextHop, vni: undefined };
  }
  ns.neighbours.set(nextHop, device.name);
  if (device.kind === 'bridge')
    return bridgeForward(on, ns, device, undefined, nextHop, packet, depth);
  if (device.kind !== 'veth' || !device.peer) return { kind: 'no-neighbour' };
  const other = on.namespaceOf(device.peer.namespace);
  const peer = other?.interfaces.get(device.peer.index);
  if (!other || !peer?.up) return { kind: 'no-neighbour' };
  const bridge = peer.master === undefined ? undefined : other.interfaces.get(peer.master);
  if (bridge) return bridgeForward(on, other, bridge, peer, nextHop, packet, depth);
  return walkInput(on, other, peer, packet, depth + 1);
}

/** Forwards a frame on a bridge: to the bridge itself, to the port with the next hop, or into a VXLAN. */
function bridgeForward(
  on: PathHost,
  ns: NetNamespace,
  bridge: NetInterface,
  from: NetInterface | undefined,
  nextHop: string,
  packet: Packet,
  depth: number,
): Verdict {
  packet.costUs += HOP_US;
  if (from && ns.holder(nextHop) === bridge) return walkInput(on, ns, bridge, packet, depth + 1);
  for (const port of ns.interfaces.values()) {
    if (port.master !== bridge.index || !port.up || port === from) continue;
    if (port.kind !== 'veth' || !port.peer) continue;
    const other = on.namespaceOf(port.peer.namespace);
    const peer = other?.interfaces.get(port.peer.index);
    if (!other || !peer?.up || other.holder(nextHop) !== peer) continue;
    if (from?.kind === 'veth' && bridge.policy?.icc === false)
      return stopped(on, packet, 'dropped', 'no-icc');
    const { label: into, container } = other;
    // The clients of `chaos traffic` don't need every hop.
    if (container || !packet.reportsImage)
      on.hop(packet.flow, { step: 'bridge', bridge: bridge.name, to: nextHop, into, container });
    return walkInput(on, other, peer, packet, depth + 1);
  }
  const neighbour = ns.overlayNeighbours.get(nextHop);
  if (!neighbour || from?.kind === 'vxlan')
    return stopped(on, packet, 'no-neighbour', 'no-neighbor');
  for (const port of ns.interfaces.values()) {
    if (port.master !== bridge.index || port.kind !== 'vxlan') continue;
    on.hop(packet.flow, { step: 'vxlan', vni: port.vni!, via: neighbour.vtep, to: nextHop });
    return { kind: 'lan', to: neighbour.vtep, vni: port.vni };
  }
  return { kind: 'no-neighbour' };
}

/** Routes a packet from the LAN. It enters through the NIC or, if it has a VNI, through a VXLAN device. */
export function walkArrived(on: PathHost, packet: Packet, vni: number | undefined): Verdict {
  if (vni === undefined) {
    const { host } = on;
    for (const device of host.interfaces.values())
      if (device.kind === 'ethernet') {
        const child = !host.holder(packet.dst) && on.childHolding(device.index, packet.dst);
        if (child) return walkInput(on, child.namespace, child.device, packet, 0);
        return walkInput(on, host, device, packet, 0);
      }
    return { kind: 'dropped' };
  }
  const ns = on.overlayOf(vni);
  if (!ns) return { kind: 'dropped' };
  for (const device of ns.interfaces.values()) {
    if (device.kind !== 'vxlan' || device.vni !== vni || device.master === undefined) continue;
    const bridge = ns.interfaces.get(device.master);
    if (bridge) return bridgeForward(on, ns, bridge, device, packet.dst, packet, 0);
  }
  return { kind: 'dropped' };
}
