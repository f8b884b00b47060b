/**
 * State of the network subsystem: networks, endpoints, and containers' network state. Plain data, owned by
 * `NetworkController` and mutated by its components.
 */
import type { SharedMap } from '../../../lib/base/index.ts';
import type { Labels } from '../../../api/index.ts';
import type { ListenSocket, TransportProtocol } from '../../../linux/kernel/index.ts';
import type { ContainerNetworking, PeerRecord } from './contract.ts';
import type { AddressPool } from './ipam.ts';
import type { Subnet6 } from './ipam6.ts';
import type { NameBook } from './name-book.ts';
import type { IpamConfig } from './network-configuration.ts';

export interface NetworkRecord {
  readonly id: string;
  readonly name: string;
  readonly driver: 'bridge' | 'host' | 'null' | 'overlay' | 'macvlan' | 'ipvlan';
  /** Creation time in Unix microseconds; for a swarm network, the timestamp string from the swarm's store. */
  readonly created: number | string;
  readonly scope: 'local' | 'swarm';
  readonly internal: boolean;
  readonly attachable: boolean;
  readonly ingress: boolean;
  readonly enableIPv6: boolean;
  readonly configOnly: boolean;
  readonly configFrom: string;
  readonly options: Labels;
  readonly labels: Labels | null;
  readonly ipamDriver: string;
  readonly ipamOptions: Labels | null;
  readonly ipamConfig: readonly IpamConfig[];
  /** The user specified the subnet, so containers may request static addresses. */
  readonly userSubnet: boolean;
  /** The address pool; set only for networks whose addresses this node allocates. */
  readonly pool: AddressPool | undefined;
  /** Address of the bridge; '' if there is none. */
  readonly gateway: string;
  readonly prefixLength: number;
  /** The IPv6 subnet. Undefined without `EnableIPv6`, even if a subnet was specified. */
  readonly six: Subnet6 | undefined;
  readonly bridgeName: string;
  readonly endpoints: Map<string, EndpointState>;
  /** The network's records for the embedded DNS server. */
  readonly names: NameBook;
  readonly overlay: OverlayState | undefined;
}

/** State of an overlay network on this node. */
export interface OverlayState {
  readonly vni: number;
  /** Namespace with the bridge and the VXLAN device. */
  readonly namespaceId: number;
  /** The node's load balancer: its address without prefix length, and its namespace (0 until it is created). */
  balancerAddress: string;
  balancerNamespaceId: number;
  /** The endpoint ID of the node's load balancer in the overlay network's peer table. */
  balancerEndpoint: string;
  /**
   * The time at which the network becomes ready for containers; undefined until the first container requests
   * the network.
   */
  readyAt: number | undefined;
  /** Peer records from other nodes, by key. */
  readonly peers: SharedMap<PeerRecord>;
}

export interface EndpointState {
  readonly id: string;
  readonly networkId: string;
  /** The endpoint's key in the network's `Containers` map: a container ID, "ingress-sbox" or "lb-NETWORK". */
  readonly owner: string;
  name: string;
  readonly address: string;
  readonly prefixLength: number;
  /** The IPv6 address; '' if the endpoint has none. */
  readonly address6: string;
  readonly mac: string;
  /** Name and index of the network interface inside the sandbox. */
  readonly device: string;
  readonly deviceIndex: number;
}

/** One published port of a running container. */
export interface PortMapping {
  /** The container port and protocol, such as "80/tcp". */
  readonly key: string;
  readonly protocol: 'tcp' | 'udp';
  readonly privatePort: number;
  readonly hostIp: string;
  readonly publicPort: number;
  /** The docker-proxy socket; undefined for the IPv6 mapping, which has no proxy here. */
  readonly proxy: ListenSocket | undefined;
  /** PID of the mapping's docker-proxy. */
  readonly proxyPid: number | undefined;
}

/** A container's requested settings for one network, and its endpoint while it runs. */
export interface Attachment {
  networkId: string;
  readonly ipv4: string | undefined;
  readonly ipv6: string | undefined;
  readonly ipamConfig: { IPv4Address?: string; IPv6Address?: string } | null;
  readonly links: readonly string[] | null;
  /** The requested aliases; the short ID and hostname are added at start. */
  aliases: readonly string[] | null;
  readonly requestedAliases: readonly string[] | null;
  /** Whether `inspect` shows `DNSNames`. Joining a user-defined network sets them, and so does a rename. */
  hasDnsNames: boolean;
  readonly driverOpts: Labels | null;
  /** The requested MAC address, shown until the first start. */
  mac: string;
  /** The MAC address that the user requested. Unlike `mac`, it is kept after the container's first start. */
  readonly wantedMac: string;
  endpoint: EndpointState | undefined;
  /** The overlay address that the swarm assigned to a standalone container, which keeps it until it stops. */
  granted?: { readonly address: string; readonly taskId: string } | undefined;
}

export interface ContainerState {
  readonly config: ContainerNetworking;
  name: string;
  /** Keyed by network name, in connection order. */
  readonly attachments: Map<string, Attachment>;
  sandbox: SandboxState | undefined;
  /** The sandbox's ID and key are kept after the container stops, as in the real engine. */
  sandboxId: string;
  sandboxKey: string;
  readonly mappings: PortMapping[];
  /**
   * Whether the endpoints' service records are published. `draining`: still known, but accepting no new
   * connections.
   */
  serviceState: 'hidden' | 'active' | 'draining';
}

export interface SandboxState {
  readonly namespaceId: number;
  /** True if the container uses the network sandbox of the host or of another container instead of its own. */
  readonly borrowed: boolean;
  nextDevice: number;
  /** The container's own lines in /etc/hosts. */
  readonly hosts: string[];
  /** Endpoint on docker_gwbridge. */
  gateway: EndpointState | undefined;
}

/** One requested binding of one container port. */
export interface PortRequest {
  /** The container port and protocol, such as "80/tcp". */
  readonly key: string;
  readonly protocol: TransportProtocol;
  readonly privatePort: number;
  /** The host address to bind to; '' for all addresses. */
  readonly hostIp: string;
  /** The binding gets the first free host port from `first` to `last`; 0 means any port. */
  readonly first: number;
  readonly last: number;
}

export interface PortTarget {
  readonly address: string;
  readonly bridge: string;
}
