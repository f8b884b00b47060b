/**
 * The network stack of one node: its namespaces, devices and connections, and its link to the LAN. It
 * implements the system calls in linux/kernel/network-calls.ts, and engine/network builds on it.
 *
 * Differences from Linux: it simulates whole connections and messages, not packets; IPv6 works only on
 * loopback and bridges; beyond the LAN's router there are only the few hosts in internet.ts.
 */
import { english, type Witness, type Runtime } from '../../../lib/base/index.ts';
import {
  recordEvidence,
  type SandboxXray,
  type HopRecord,
  type HopStep,
} from '../../../api/index.ts';
import type {
  ConnectRequest,
  NetworkCalls,
  NetworkChange,
  NetworkNamespace,
  PendingCall,
  PingRequest,
  ResolveRequest,
  SocketOwner,
} from '../network-calls.ts';
import type { KernelLog } from '../kernel-log.ts';
import type { StreamSocket } from './stream-socket.ts';
import { SysError, type NetInfo, type SocketAddress } from '../syscalls.ts';
import { dockerMac, formatPrefix, isLoopback, parseCidr, subnetOf } from './addresses.ts';
import type { CaptureRequest, CaptureSocket } from './capture.ts';
import { Captures } from './capture.ts'; // deferred
import type { ConnectionHost, LanPort } from './connection-host.ts';
import { Connections } from './connections.ts';
import { Echoes } from './echo.ts';
import { ClientWatcher, listeningOf, recordStop, sandboxXray } from './failures.ts';
import type { FilterChain } from './filter-table.ts';
import { copyChains, FilterTable } from './filter-table.ts'; // deferred
import type { NetFlows } from './flows.ts';
import { describeFlows } from './flows.ts'; // deferred
import { ListenSocket } from './listen-socket.ts';
import { nameServersOf, searchHosts, searchListOf } from './names.ts';
import { numericAddress, recordsFor } from './lookups.ts';
import { isPublicName, type Internet } from './internet.ts';
import { dnsOutage, failureOf } from './upstream-dns.ts'; // deferred
import { describeNamespace } from './netinfo.ts';
import { NetNamespace, type BridgePolicy, type NetInterface } from './namespace.ts';
import type { NetemHost } from './netem.ts';
import { Netem } from './netem.ts'; // deferred
import { PacketFilter } from './packet-filter.ts'; // deferred
import { PendingAnswer } from './pending-answer.ts'; // deferred
import type { NetPayload } from './segment.ts';
import { CallLog } from './call-log.ts';
import { addAddressTo, deleteAddress } from './added-addresses.ts';

export interface StackOptions {
  readonly runtime: Runtime;
  readonly lan: LanPort;
  /** Inode number of the host's network namespace. */
  readonly hostNamespaceId: number;
  /** Hostname, for the views that visualize network traffic. */
  readonly name: string;
  /** The node's LAN address in CIDR notation, such as 192.168.0.11/24. */
  readonly address: string;
  /** The LAN's router, which is not a cluster node. */
  readonly gateway: string | undefined;
  /** Address of the LAN's name server. */
  readonly nameServer?: string;
  /** The simulated Internet behind the router. Defaults to none. */
  readonly internet?: Internet;
}

/** First inode number for namespaces the engine creates, kept separate from the kernel's own. */
const FIRST_NAMESPACE_ID = 4026533000;
/** Lookup latency of the embedded DNS server and of the LAN's server. */
const EMBEDDED_LOOKUP_US = 150;
const UPSTREAM_LOOKUP_US = 900;

/** The size at which the neighbor table is emptied. Linux starts to drop entries at this size (`gc_thresh1`). */
const NEIGHBORS_MAX = 128;
/** The number of deleted container namespaces that explanations can refer to. */
const DELETED_MAX = 32;

export class NetworkStack implements NetworkCalls, ConnectionHost {
  readonly runtime: Runtime;
  readonly lan: LanPort;
  readonly host: NetNamespace;
  readonly calls = new CallLog();
  readonly connections: Connections;
  readonly echoes: Echoes;
  /** The simulated Internet behind the LAN's router, if any. */
  readonly internet: Internet | undefined;
  filter: PacketFilter | undefined;
  captures: Captures | undefined;
  netem: Netem | undefined;
  kernelLog: KernelLog | undefined;
  /** The UDP port of overlay network traffic (`--data-path-port`). */
  vxlanPort = 4789;
  readonly namespaces = new Map<number, NetNamespace>();
  private readonly heardFrom = new Set<string>();
  private readonly gateway: string | undefined;
  readonly nameServer: string | undefined;
  private readonly deleted: SandboxXray[] = [];
  private nextInode = 20001;
  private nextNamespaceId = FIRST_NAMESPACE_ID;

  constructor(options: StackOptions) {
    this.runtime = options.runtime;
    this.lan = options.lan;
    this.gateway = options.gateway;
    this.nameServer = options.nameServer;
    this.internet = options.internet;
    this.host = new NetNamespace(options.hostNamespaceId, options.name);
    this.host.startLoopback();
    this.host.addLoopback6();
    this.namespaces.set(this.host.id, this.host);
    this.connections = new Connections(this);
    this.echoes = new Echoes(this, this.connections);
    this.addLanInterface('eth0', options.address);
    if (options.gateway !== undefined)
      this.host.routes.unshift({
        destination: 'default',
        gateway: options.gateway,
        device: 'eth0',
      });
  }

  // --- system calls
  newNamespace(id: number): NetNamespace {
    const ns = new NetNamespace(id, `namespace ${id}`);
    this.namespaces.set(id, ns);
    return ns;
  }

  connect(
    namespace: NetworkNamespace,
    request: ConnectRequest,
    owner: SocketOwner,
  ): PendingCall<StreamSocket> {
    return this.connections.connect(this.mine(namespace), request, owner);
  }

  listen(
    namespace: NetworkNamespace,
    address: string,
    port: number,
    protocol: 'tcp' | 'udp',
    owner: SocketOwner,
    backlog?: number,
  ): ListenSocket {
    const ns = this.mine(namespace);
    const socket = this.listenFor(ns, { address, port }, protocol, owner, undefined);
    if (protocol === 'tcp') socket.setLimit(backlog);
    return socket;
  }

  /**
   * Opens a listening socket, on behalf of docker-proxy if `proxyTo` is given. Throws EADDRINUSE or
   * EADDRNOTAVAIL.
   */
  listenFor(
    ns: NetNamespace,
    at: SocketAddress,
    protocol: 'tcp' | 'udp',
    owner: SocketOwner | undefined,
    proxyTo: SocketAddress | undefined,
  ): ListenSocket {
    const isAny = ['', '::', '*'].includes(at.address);
    const address = isAny ? '0.0.0.0' : at.address === 'localhost' ? '127.0.0.1' : at.address;
    const refusal = (other?: ListenSocket) => {
      const holder = other && listeningOf(other);
      // Evidence is plain data, which a meter isn't.
      const { meter: _, ...witness }: Partial<SocketOwner> = owner ?? {};
      const fact = { kind: 'bind-failed', address, port: at.port, holder } as const;
      // The engine records the failures of docker-proxy, because it may try another port.
      if (!proxyTo) recordEvidence(this.runtime, fact, witness);
      return new SysError(other ? 'EADDRINUSE' : 'EADDRNOTAVAIL');
    };
    if (address !== '0.0.0.0' && !ns.holder(address)) throw refusal();
    const port = at.port === 0 ? ns.takePort() : at.port;
    for (const other of ns.listeners) {
      if (other.protocol !== protocol || other.port !== port) continue;
      const overlaps = other.address === address || other.address === '0.0.0.0';
      if (overlaps || address === '0.0.0.0') throw refusal(other);
    }
    const inode = this.takeInode();
    const socket = new ListenSocket(ns, inode, protocol, address, port, owner, proxyTo);
    socket.since = this.runtime.now;
    if (ns.container) ns.history.opened(socket);
    socket.isDualStack = at.address === '::';
    if (at.address === 'localhost' && ns.holder('::1')) socket.address6 = '::1';
    else if (socket.isDualStack || at.address === '*' || (proxyTo && address === '0.0.0.0'))
      socket.address6 = '::';
    ns.listeners.add(socket);
    return socket;
  }

  ping(
    namespace: NetworkNamespace,
    request: PingRequest,
    witness: Witness = {},
  ): PendingCall<{ readonly roundTripUs: number; readonly ttl: number; readonly from: string }> {
    return this.echoes.ping(this.mine(namespace), request, witness);
  }

  resolve(
    namespace: NetworkNamespace,
    request: ResolveRequest,
    witness: Witness = { program: 'dockerd' },
  ): PendingCall<{ readonly addresses: readonly string[]; readonly server: string }> {
    const ns = this.mine(namespace);
    const { name, type, hostsFile, resolvConf, query } = request;
    const pending = new PendingAnswer<{ addresses: readonly string[]; server: string }>(
      this.runtime,
    );
    const types = recordsFor(ns, type);
    const numeric = types.includes('A') && !query ? numericAddress(name) : undefined;
    const listed = types.map((one) => searchHosts(hostsFile, name, one));
    if (numeric !== undefined || listed.some((list) => list !== undefined)) {
      const addresses = numeric === undefined ? listed.flatMap((list) => list ?? []) : [numeric];
      ns.history.resolved(name, addresses);
      pending.answer({ addresses, server: '' });
      return pending;
    }
    const servers = query ? [query.server] : nameServersOf(resolvConf);
    const [server] = servers;
    const watcher = new ClientWatcher(this.runtime, ns.history, witness, '', { host: name });
    // Programs try reverse and IPv6 lookups without depending on them.
    if (types.includes('A')) pending.watcher = watcher;
    if (server === undefined) {
      pending.fail('ENOTFOUND');
      return pending;
    }
    const embedded = server === '127.0.0.11' && ns.nameServer !== undefined;
    if (!isLoopback(server) && !ns.lookup(server)) {
      pending.fail(query ? 'ENETUNREACH' : 'EAI_AGAIN');
      return pending;
    }
    const asked = embedded ? ns.nameServer : undefined;
    const upstream = asked?.upstreamServers?.() ?? servers;
    const outage = this.internet && dnsOutage(this, ns, upstream, watcher.dial);
    const outside = outage === undefined ? this.internet : undefined;
    const suffixes = type === 'PTR' ? [] : searchListOf(resolvConf);
    for (const full of [name, ...suffixes.map((suffix) => `${name}.${suffix}`)]) {
      const answers = types.map((one) => asked?.lookup(full, one) ?? outside?.lookup(full, one));
      if (answers.every((answer) => answer === undefined)) continue;
      const addresses = answers.flatMap((answer) => answer?.addresses ?? []);
      const delay = embedded ? EMBEDDED_LOOKUP_US : UPSTREAM_LOOKUP_US;
      ns.history.resolved(name, addresses);
      pending.watcher = undefined;
      pending.answerLater({ addresses, server }, delay);
      this.hop(`dns ${full}`, { step: 'dns', in: ns.label, server, name: full, addresses });
      return pending;
    }
    const flow = `lookup ${this.runtime.name}/${this.runtime.now}.${this.calls.revision}`;
    pending.watcher?.record(this.calls, flow, request.origin);
    if (outage?.notice) {
      this.runtime.notice('nameserver', outage.notice);
      recordStop(this.runtime, watcher, { why: 'no-dns-server', server: upstream[0]! });
    }
    // The daemon explains its own downloads.
    if (outside && witness.program !== 'dockerd' && isPublicName(name))
      this.runtime.notice(name, english`Nodes can't reach the internet.`);
    const failure = outage && failureOf(outage, query, embedded);
    pending.failLater(failure?.errno ?? 'ENOTFOUND', failure?.waitUs || UPSTREAM_LOOKUP_US);
    const nobody = { in: ns.label, server, name, addresses: undefined };
    this.hop(`dns ${name}`, { step: 'dns', ...nobody });
    return pending;
  }

  netinfo(namespace: NetworkNamespace): NetInfo {
    return describeNamespace(this, this.mine(namespace));
  }

  flows(namespace: NetworkNamespace): NetFlows {
    return describeFlows(this, this.connections.tracks, this.mine(namespace));
  }

  capture(namespace: NetworkNamespace, request: CaptureRequest): CaptureSocket {
    const ns = this.mine(namespace);
    if (request.device !== undefined && !ns.named(request.device)) throw new SysError('ENODEV');
    return (this.captures ??= new Captures(this)).open(ns, request);
  }

  filterChains(namespace: NetworkNamespace): readonly FilterChain[] {
    const ns = this.mine(namespace);
    ns.filterTable?.update();
    return copyChains((ns.filterTable ?? new FilterTable(ns)).chains);
  }

  configure(namespace: NetworkNamespace, change: NetworkChange): void {
    const ns = this.mine(namespace);
    if ('chains' in change) {
      this.startFilter();
      (ns.filterTable ??= new FilterTable(ns)).chains = copyChains(change.chains);
    } else if ('natChains' in change)
      (ns.natTable ??= new FilterTable(ns, 'nat')).chains = copyChains(change.natChains);
    else if ('ipvsTimeouts' in change) ns.ipvsTimeouts = change.ipvsTimeouts;
    else if ('zeroIpvs' in change)
      for (const mark of change.zeroIpvs) ns.ipvs.get(mark)?.counters.clear();
    else {
      const link = ns.named(change.link);
      if (!link) throw new SysError('ENXIO');
      if ('address' in change)
        return (change.isAdded ? addAddressTo : deleteAddress)(ns, link, change.address, this.lan);
      link.up = change.up ?? link.up;
      link.mtu = change.mtu ?? link.mtu;
      if (change.mtu && link.kind === 'ethernet') this.startFilter();
    }
  }

  startFilter(): PacketFilter {
    return (this.filter ??= new PacketFilter(this));
  }

  startNetem(host: NetemHost): Netem {
    return (this.netem ??= new Netem(this.runtime, host, this.connections, this.calls));
  }

  private mine(namespace: NetworkNamespace): NetNamespace {
    // Fall back to the caller's reference if the namespace was deleted. A container that shared the namespace
    // keeps using it, without its devices.
    const ns = this.namespaces.get(namespace.id) ?? namespace;
    if (!(ns instanceof NetNamespace)) throw new SysError('EINVAL');
    return ns;
  }

  // --- the LAN
  /** Receives a payload from another node's stack. */
  receive(from: string, data: unknown): void {
    this.heard(from);
    const payload = data as NetPayload;
    if (payload.net === 'connect') this.connections.receiveConnect(from, payload);
    else if (payload.net === 'segment') this.connections.receiveSegment(from, payload, undefined);
    else if (payload.net === 'echo') this.echoes.receiveEcho(from, payload);
    else if (payload.net === 'echo-reply') this.echoes.receiveReply(from, payload);
  }

  /** Marks a LAN address's neighbor entry as valid after any traffic from it. */
  heard(from: string): void {
    if (this.heardFrom.size >= NEIGHBORS_MAX) this.heardFrom.clear();
    this.heardFrom.add(from);
  }

  /**
   * Resets all connections with the host at this address, which is up but whose Docker daemon and processes
   * have stopped.
   */
  peerReset(from: string): void {
    this.connections.peerReset(from);
  }

  isKnownNeighbour(address: string): boolean {
    return this.heardFrom.has(address);
  }

  knownNeighbours(): readonly string[] {
    return [...this.heardFrom];
  }

  isGateway(address: string): boolean {
    return address === this.gateway;
  }

  isNameServer(address: string): boolean {
    return address === this.nameServer;
  }

  // --- devices
  /** Adds another NIC (the first is created with the stack). */
  addLanInterface(name: string, cidr: string): void {
    const parsed = parseCidr(cidr);
    const address = cidr.split('/')[0]!;
    const device: NetInterface = {
      index: this.host.takeIndex(),
      name,
      kind: 'ethernet',
      mac: dockerMac(address),
      mtu: 1500,
      up: true,
      addresses: [cidr],
    };
    this.host.addInterface(device);
    if (parsed)
      this.host.routes.push({
        destination: formatPrefix(parsed.prefix),
        device: name,
        source: address,
      });
  }

  /** Creates a namespace for the engine: a sandbox, an overlay network or a load balancer. */
  makeNamespace(label: string, container?: string): NetNamespace {
    const ns = this.newNamespace(this.nextNamespaceId++);
    ns.label = label;
    ns.container = container;
    ns.history.since = this.runtime.now;
    ns.startLoopback();
    return ns;
  }

  /**
   * Deletes a namespace. Sockets its processes left open are reset, and the far ends of its veth pairs are
   * removed.
   */
  deleteNamespace(id: number): void {
    const ns = this.namespaces.get(id);
    if (!ns || ns === this.host) return;
    if (ns.container && this.deleted.push(sandboxXray(ns, this.runtime.now)) > DELETED_MAX)
      this.deleted.shift();
    for (const listener of Array.from(ns.listeners)) listener.close();
    for (const socket of Array.from(ns.sockets)) socket.abort();
    for (const device of Array.from(ns.interfaces.values()))
      if (device.name !== 'lo') this.removeDevice(ns, device.index);
    this.namespaces.delete(id);
  }

  addBridge(
    ns: NetNamespace,
    name: string,
    options: { readonly cidr: string; readonly mac: string; readonly mtu: number },
    policy?: BridgePolicy,
  ): NetInterface {
    const device: NetInterface = {
      index: ns.takeIndex(),
      name,
      kind: 'bridge',
      mac: options.mac,
      mtu: options.mtu,
      up: true,
      addresses: [options.cidr],
      ...(policy ? { policy } : {}),
    };
    ns.addInterface(device);
    const parsed = parseCidr(options.cidr);
    const source = options.cidr.split('/')[0]!;
    if (parsed) ns.routes.push({ destination: formatPrefix(parsed.prefix), device: name, source });
    return device;
  }

  addVxlan(ns: NetNamespace, name: string, vni: number, bridge: NetInterface): void {
    ns.addInterface({
      index: this.host.takeIndex(),
      name,
      kind: 'vxlan',
      mac: bridge.mac,
      mtu: bridge.mtu,
      up: true,
      addresses: [],
      vni,
      master: bridge.index,
    });
  }

  /** Adds a veth pair with `inside` in a sandbox and the other end as a port of `bridge`. */
  addVeth(
    inside: NetNamespace,
    device: {
      readonly name: string;
      readonly cidr: string;
      readonly mac: string;
      readonly mtu: number;
    },
    outside: NetNamespace,
    bridge: NetInterface,
    outsideName: string,
    /** The namespace in which the inside end is created, and which assigns its index. */
    origin = this.host,
  ): NetInterface {
    const index = inside.keepIndex(origin.takeIndex());
    const peerIndex = this.host.takeIndex();
    const made = inside.addInterface({
      index,
      name: device.name,
      kind: 'veth',
      mac: device.mac,
      mtu: device.mtu,
      up: true,
      addresses: [device.cidr],
      peer: { namespace: outside.id, index: peerIndex },
    });
    outside.addInterface({
      index: peerIndex,
      name: outsideName,
      kind: 'veth',
      mac: device.mac,
      mtu: device.mtu,
      up: true,
      addresses: [],
      master: bridge.index,
      peer: { namespace: inside.id, index },
    });
    const parsed = parseCidr(device.cidr);
    const source = device.cidr.split('/')[0]!;
    inside.history.addresses = [...new Set([...inside.history.addresses, source])];
    if (parsed)
      inside.routes.push({ destination: formatPrefix(parsed.prefix), device: device.name, source });
    return made;
  }

  /** Puts a container directly on the LAN with a macvlan device on the named parent interface. */
  addMacvlan(
    inside: NetNamespace,
    {
      name,
      cidr,
      mac,
      mtu,
    }: { readonly [key in 'name' | 'cidr' | 'mac']: string } & {
      readonly mtu: number;
    },
    parentName: string,
  ): NetInterface {
    const parent = this.host.named(parentName)!.index;
    const index = inside.keepIndex(this.host.takeIndex());
    const kind = 'macvlan';
    const up = true;
    const made = inside.addInterface({ index, name, kind, mac, mtu, up, addresses: [], parent });
    this.addAddress(inside, made, cidr);
    this.lan.claim(cidr.split('/')[0]!, true);
    return made;
  }

  childHolding(parent: number, address: string) {
    for (const namespace of this.namespaces.values()) {
      const device = namespace.holder(address);
      if (device?.parent === parent) return { namespace, device };
    }
    return undefined;
  }

  /** Adds an address to a device, along with the route to its subnet. */
  addAddress(ns: NetNamespace, device: NetInterface, cidr: string): void {
    device.addresses.push(cidr);
    const destination = subnetOf(cidr);
    const source = cidr.includes(':') ? {} : { source: cidr.split('/')[0]! };
    if (destination !== undefined) ns.routes.push({ destination, device: device.name, ...source });
  }

  /** Removes a device and its veth peer. */
  removeDevice(ns: NetNamespace, index: number): void {
    const device = ns.interfaces.get(index);
    if (!device) return;
    ns.removeInterface(index);
    if (device.parent !== undefined)
      for (const cidr of device.addresses) this.lan.claim(cidr.split('/')[0]!, false);
    if (!device.peer) return;
    this.namespaces.get(device.peer.namespace)?.removeInterface(device.peer.index);
  }

  // --- lookups for the other classes of the network stack
  namespaceOf(id: number): NetNamespace | undefined {
    return this.namespaces.get(id);
  }

  sandboxes(): SandboxXray[] {
    const live = Array.from(this.namespaces.values()).filter(
      (ns) => ns.container || ns === this.host,
    );
    return [...this.deleted, ...live.map((ns) => sandboxXray(ns))];
  }

  overlayOf(vni: number): NetNamespace | undefined {
    for (const ns of this.namespaces.values())
      if (!ns.container && ns !== this.host)
        for (const device of ns.interfaces.values()) if (device.vni === vni) return ns;
    return undefined;
  }

  takeInode(): number {
    return this.nextInode++;
  }

  hop(flow: string, step: HopStep): void {
    const record: HopRecord = { kind: 'hop', flow, ...step };
    this.runtime.report(record);
  }
}
