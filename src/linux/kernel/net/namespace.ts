/**
 * One network namespace: interfaces, routes, overlay neighbors, rules, listeners. Models the kernel's
 * `struct net` at the connection level. Differences: IPv6 exists only where an address was assigned, and a bridge
 * finds a destination by checking the addresses of the interfaces attached to it, instead of by MAC learning.
 */
import { SharedMap } from '../../../lib/base/index.ts';
import type { NetworkNamespace } from '../network-calls.ts';
import { cidrHas, isLoopback, parseAddress, parseSubnet, prefixHas } from './addresses.ts';
import { isInstalled, type IpvsService, type MarkRule, type NatRule } from './nat.ts';
import { NamespaceHistory } from './failures.ts';
import type { FilterTable } from './filter-table.ts';
import type { ListenSocket } from './listen-socket.ts';
import type { NameServer } from './names.ts';
import type { StreamSocket } from './stream-socket.ts';

export type InterfaceKind = 'loopback' | 'ethernet' | 'bridge' | 'veth' | 'vxlan' | 'macvlan';

export interface NetInterface {
  readonly index: number;
  name: string;
  readonly kind: InterfaceKind;
  mac: string;
  mtu: number;
  up: boolean;
  /** Index of the bridge, in the same namespace, that this interface is a port of. */
  master?: number;
  /** The other end of a veth pair. */
  peer?: { readonly namespace: number; readonly index: number };
  /** For a macvlan: index of its parent interface on the node. */
  parent?: number;
  /** Addresses in CIDR notation; the first is the source address of outgoing packets. */
  addresses: string[];
  /** VXLAN network identifier. */
  vni?: number;
  /** For bridges created by the engine: the traffic that its firewall rules allow. */
  policy?: BridgePolicy;
}
export interface BridgePolicy {
  /** No traffic enters or leaves the subnet (`--internal`). */
  readonly internal: boolean;
  /** Containers on this bridge can reach each other (`enable_icc`). */
  readonly icc: boolean;
}

export interface Route {
  /** The destination: "default", or a subnet in CIDR notation. */
  readonly destination: string;
  readonly gateway?: string;
  readonly device: string;
  readonly source?: string;
}

/** The location of an overlay address: libnetwork's peer database as programmed into the kernel's tables. */
export interface OverlayNeighbour {
  readonly mac: string;
  /** The LAN address of the node that hosts the overlay address (the VXLAN tunnel endpoint). */
  readonly vtep: string;
}

const EVERYWHERE = { prefix: { base: 0, length: 0 } };
const FORWARDING = [
  'ip_forward',
  'conf/all/forwarding',
  'conf/default/forwarding',
  'conf/eth0/forwarding',
  'conf/lo/forwarding',
].map((name) => `net/ipv4/${name}`);
const IPVS_TIMEOUTS: readonly number[] = Object.freeze([900, 120, 300]);

export class NetNamespace implements NetworkNamespace {
  readonly id: number;
  readonly settings = new Map<string, string>();
  readonly interfaces = new Map<number, NetInterface>();
  readonly history = new NamespaceHistory();
  /** The segments of its own TCP and UDP sockets, without loopback traffic. */
  readonly traffic = { rx_bytes: 0, rx_packets: 0, tx_bytes: 0, tx_packets: 0 };
  routes: Route[] = [];
  /** Overlay neighbors by address, for a namespace with a VXLAN device. */
  readonly overlayNeighbours = new SharedMap<OverlayNeighbour>();
  /** The neighbor table: addresses contacted on the link, with the device used. */
  readonly neighbours = new Map<string, string>();
  /** The NAT rules that Docker has written, including those that a user has deleted since. */
  dockerNatRules: NatRule[] = [];
  markRules: MarkRule[] = [];
  filterTable: FilterTable | undefined;
  natTable: FilterTable | undefined;
  /** True if Docker writes its filter rules in the layout of Docker 28. */
  hasForwardChain = false;
  /** True if it leaves out the isolation chains and the extra NAT rules of each bridge, as Docker 29 does. */
  hasInternalChain = false;
  /** True for the namespace of an overlay network whose traffic is encrypted. */
  isEncrypted = false;
  /** The seconds after which IPVS forgets an idle TCP connection, a closed one and a UDP flow. */
  ipvsTimeouts = IPVS_TIMEOUTS;
  /** IPVS services by firewall mark. */
  readonly ipvs = new Map<number, IpvsService>();
  readonly listeners = new Set<ListenSocket>();
  readonly sockets = new Set<StreamSocket>();
  /** The path that `nsenter` opens; undefined for the host. */
  file: string | undefined;
  /** The DNS server at 127.0.0.11. */
  nameServer: NameServer | undefined;
  nextPort = 32768;
  private nextIndex = 2;
  /**
   * The namespace's owner ("nginx1.2", "ingress-sbox") and its container ID, for the views that visualize
   * network traffic.
   */
  label: string;
  container: string | undefined;
  /** The container's image, as it was named when the container was created. */
  image: string | undefined;

  constructor(id: number, label: string) {
    this.id = id;
    this.label = label;
    this.addInterface({
      index: 1,
      name: 'lo',
      kind: 'loopback',
      mac: '00:00:00:00:00:00',
      mtu: 65536,
      up: false,
      addresses: [],
    });
  }

  /** Brings lo up with its address. */
  startLoopback(): void {
    const lo = this.interfaces.get(1)!;
    lo.up = true;
    lo.addresses = ['127.0.0.1/8'];
  }

  /** Allocates the index of an interface that is created in this namespace. */
  takeIndex(): number {
    while (this.interfaces.has(this.nextIndex)) this.nextIndex++;
    return this.nextIndex++;
  }

  /**
   * Chooses the index of an interface that moves into this namespace: its current index, unless that is taken.
   */
  keepIndex(index: number): number {
    return this.interfaces.has(index) ? this.takeIndex() : index;
  }

  addLoopback6(): void {
    const { addresses } = this.interfaces.get(1)!;
    if (!addresses.includes('::1/128')) addresses.push('::1/128');
  }

  /** The NAT rules that apply to packets. */
  get natRules(): readonly NatRule[] {
    if (!this.natTable) return this.dockerNatRules;
    const lines = this.natTable.lines();
    return this.dockerNatRules.filter((rule) => isInstalled(rule, lines));
  }

  /** Whether the namespace forwards the packets that arrive on a device. */
  forwards(device: string): boolean {
    if (this.settings.size === 0) return true;
    const own = this.settings.get(`net/ipv4/conf/${device}/forwarding`);
    return (own ?? this.settings.get('net/ipv4/ip_forward')) !== '0';
  }

  /**
   * Writes a sysctl. `ip_forward` and `conf/all/forwarding` are one setting, and a change reaches every device.
   */
  set(name: string, value: string): void {
    const { settings } = this;
    if (!FORWARDING.slice(0, 2).includes(name)) settings.set(name, value);
    else if (value !== (settings.get(name) ?? '1'))
      for (const each of FORWARDING) settings.set(each, value);
  }

  /** True if a sysctl has removed ::1. */
  get isLoopback6Disabled(): boolean {
    const setting = (name: string) => this.settings.get(`net/ipv6/conf/${name}/disable_ipv6`);
    return (setting('lo') ?? setting('all')) === '1';
  }

  addInterface(device: NetInterface): NetInterface {
    this.interfaces.set(device.index, device);
    return device;
  }

  /** Removes an interface and the routes through it. */
  removeInterface(index: number): void {
    const device = this.interfaces.get(index);
    if (!device) return;
    this.interfaces.delete(index);
    this.routes = this.routes.filter((route) => route.device !== device.name);
  }

  named(name: string): NetInterface | undefined {
    for (const device of this.interfaces.values()) if (device.name === name) return device;
    return undefined;
  }

  /** The interface with exactly this address, if any. */
  holder(address: string): NetInterface | undefined {
    if (address === '::1' && this.isLoopback6Disabled) return undefined;
    for (const device of this.interfaces.values()) {
      if (!device.up) continue;
      for (const cidr of device.addresses) {
        if (
          cidr.length > address.length &&
          cidr[address.length] === '/' &&
          cidr.startsWith(address)
        )
          return device;
      }
      if (device.kind === 'loopback' && isLoopback(address)) return device;
    }
    return undefined;
  }

  /** Longest-prefix match, ignoring routes whose device is down. */
  lookup(address: string): Route | undefined {
    if (address.includes(':')) return this.lookup6(address);
    const value = parseAddress(address);
    if (value === undefined) return undefined;
    let best: Route | undefined;
    let bestLength = -1;
    for (const route of this.routes) {
      const parsed = route.destination === 'default' ? EVERYWHERE : parseSubnet(route.destination);
      if (!parsed || !prefixHas(parsed.prefix, value)) continue;
      if (parsed.prefix.length <= bestLength) continue;
      if (!this.named(route.device)?.up || route.gateway?.includes(':') === true) continue;
      best = route;
      bestLength = parsed.prefix.length;
    }
    return best;
  }

  private lookup6(address: string): Route | undefined {
    const up = this.routes.filter((route) => this.named(route.device)?.up === true);
    const direct = up.find(({ destination }) => cidrHas(destination, address));
    return direct ?? up.find((route) => route.gateway?.includes(':') === true);
  }

  /** Source address for packets to `target` through this device; '' if there is none. */
  sourceOf(device: string, target: string, route?: Route): string {
    if (route?.source !== undefined) return route.source;
    const own = this.named(device)?.addresses ?? [];
    const found = own.find((cidr) => cidr.includes(':') === target.includes(':'));
    return found?.split('/')[0] ?? '';
  }

  /** Allocates an ephemeral port. Ports start at 32768, increase by 2, and wrap around after 60999. */
  takePort(): number {
    const port = this.nextPort;
    this.nextPort = port + 2 > 60999 ? 32768 : port + 2;
    return port;
  }

  /** The socket that a connection to this address and port reaches. */
  listenerFor(protocol: 'tcp' | 'udp', address: string, port: number): ListenSocket | undefined {
    let any: ListenSocket | undefined;
    for (const listener of this.listeners) {
      if (listener.protocol !== protocol || listener.port !== port) continue;
      if (listener.address === address) return listener;
      if (address.includes(':')) {
        if (listener.address6 === '::' || listener.address6 === address) any ??= listener;
      } else if (listener.address === '0.0.0.0') any ??= listener;
    }
    return any;
  }
}
