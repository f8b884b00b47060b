/**
 * Overlay networks on this node (libnetwork `drivers/overlay`, `network.go` createLoadBalancerSandbox). Each
 * has a namespace with a bridge and a VXLAN device, and a load balancer namespace with the node's own
 * address. Ingress exists as long as the node is in the swarm; other overlays exist only while a local
 * container uses them.
 */
import { type ApiError, type Network, isApiError } from '../../../api/index.ts';
import { withWording } from '../../../api/versions/index.ts';
import { SECOND_US, SharedBase, SharedMap, oncePer, type Mask } from '../../../lib/base/index.ts';
import { parseCidr } from '../../../linux/kernel/index.ts';
import { recordSubnetRefusal } from './evidence.ts'; // deferred
import { overlayMtu } from './bridges.ts';
import type { EndpointTables, NodeAttachment, PeerRecord, TableEvent } from './contract.ts';
import type { AddressPool, PoolBook } from './ipam.ts';
import { NameBook } from './name-book.ts';
import type { ContainerState, EndpointState, NetworkRecord } from './records.ts';
import { type SandboxHost, bindNamespace, deleteNamespace, plug, unplug } from './sandboxes.ts';

/** Services on the overlays and the routing mesh; see `mesh-services.ts`. */
export interface OverlayServices {
  /** Registers the names of a standalone container. */
  addPlain(network: NetworkRecord, endpoint: EndpointState, container: ContainerState): void;
  removePlain(network: NetworkRecord, endpoint: EndpointState): void;
  /** Announces this node's tasks to the other nodes. */
  announce(): void;
  /** Programs the known services into the network's load balancer once it is ready. */
  programNetwork(network: NetworkRecord): void;
  /** Called when the network is removed from this node. */
  dropNetwork(network: NetworkRecord): void;
}

/** The part of the network controller that overlay networks need. */
export interface OverlayHost extends SandboxHost {
  readonly networks: Map<string, NetworkRecord>;
  readonly pools: PoolBook;
  /** This node's VTEP. */
  readonly address: string;
  readonly tables: EndpointTables | undefined;
  readonly services: OverlayServices;
}

export const VXLAN_IDS = 'com.docker.network.driver.overlay.vxlanid_list';
/** Time to create the bridge, VXLAN device and load balancer sandbox, as measured on real engines. */
const MAKING_US = SECOND_US;
const INGRESS_SANDBOX = 'ingress-sbox';

const byAddress = oncePer(({ values }: SharedBase<PeerRecord>) => {
  const addresses = values.map(({ address }) => address);
  return new SharedBase(addresses, values);
});

/** The sysctls of a load balancer's namespace (libnetwork `ApplyOSTweaks` and `addLBBackend`). */
const IPVS_SETTINGS = {
  conn_reuse_mode: '0',
  conntrack: '1',
  expire_nodest_conn: '1',
  expire_quiescent_template: '1',
};

export class Overlays {
  private readonly on: OverlayHost;
  /** The node's own addresses by network id, without prefix length. */
  private readonly balancerAddresses = new Map<string, string>();
  /** The subnets reserved on this node, by network ID. */
  private readonly subnets = new Map<string, AddressPool[]>();
  /** Endpoint of ingress-sbox on docker_gwbridge. */
  private ingressGateway: EndpointState | undefined;

  constructor(on: OverlayHost) {
    this.on = on;
  }

  /** Address of ingress-sbox on docker_gwbridge: where DOCKER-INGRESS sends connections. */
  get ingressGatewayAddress(): string | undefined {
    return this.ingressGateway?.address;
  }

  setNodeAttachments(attachments: readonly NodeAttachment[]): void {
    this.balancerAddresses.clear();
    for (const id of this.subnets.keys())
      if (!attachments.some(({ network }) => network.ID === id)) this.releaseSubnets(id);
    let ingressId: string | undefined;
    for (const { network, address } of attachments) {
      this.balancerAddresses.set(network.ID, address.split('/')[0]!);
      if (network.Spec.Ingress === true) {
        ingressId = network.ID;
        const error = this.ensure(network);
        if (error)
          this.on.runtime.log(
            'error',
            `Failed creating ingress network: ${withWording(this.on.release, error).message}`,
          );
      }
      const known = this.on.networks.get(network.ID);
      if (known) this.ensureBalancer(known);
    }
    for (const network of Array.from(this.on.networks.values()))
      if (network.ingress && network.id !== ingressId) this.remove(network);
  }

  /** Whether the managers have given this node its load balancer address on the network. */
  hasNodeAddress(networkId: string): boolean {
    return this.balancerAddresses.has(networkId);
  }

  /** Creates the network on this node if it doesn't exist yet. */
  ensure(network: Network): ApiError | undefined {
    const overlap = this.reserveSubnets(network);
    if (overlap || this.on.networks.has(network.ID)) return overlap;
    const made = recordOf(this.on, network);
    this.on.networks.set(made.id, made);
    this.on.tables?.joinNetwork(made.id);
    this.ensureBalancer(made);
    return undefined;
  }

  /**
   * Reserves an overlay network's subnets on this node, or returns an error if one overlaps a local network.
   * The managers can't detect such an overlap, because they don't know a node's local networks.
   */
  private reserveSubnets({ ID, Spec, IPAMOptions }: Network): ApiError | undefined {
    if (this.subnets.has(ID)) return undefined;
    const pools: AddressPool[] = [];
    this.subnets.set(ID, pools);
    for (const { Subnet } of IPAMOptions?.Configs ?? []) {
      const pool = this.on.pools.request(Subnet, undefined);
      if (isApiError(pool)) {
        recordSubnetRefusal(this.on, Spec.Name, Subnet);
        this.releaseSubnets(ID);
        return pool;
      }
      pools.push(pool);
    }
    return undefined;
  }

  private releaseSubnets(networkId: string): void {
    for (const pool of this.subnets.get(networkId) ?? []) this.on.pools.release(pool);
    this.subnets.delete(networkId);
  }

  /**
   * Time that a container must wait for the network. The first container triggers its creation; containers
   * that arrive meanwhile wait too.
   */
  waitFor({ overlay }: NetworkRecord): number {
    if (!overlay) return 0;
    const { now } = this.on.runtime;
    overlay.readyAt ??= now + MAKING_US;
    return Math.max(0, overlay.readyAt - now);
  }

  private ensureBalancer(network: NetworkRecord): void {
    const overlay = network.overlay;
    const address = this.balancerAddresses.get(network.id);
    if (!overlay || address === undefined || overlay.balancerNamespaceId !== 0) return;
    const name = network.ingress ? INGRESS_SANDBOX : `lb-${network.name}`;
    const ns = this.on.stack.makeNamespace(name);
    bindNamespace(this.on, ns, network.ingress ? 'ingress_sbox' : `lb_${network.id.slice(0, 9)}`);
    for (const [key, value] of Object.entries(IPVS_SETTINGS)) ns.set(`net/ipv4/vs/${key}`, value);
    const sandbox = { namespaceId: ns.id, nextDevice: 0 };
    const endpoint = plug(this.on, sandbox, network, {
      owner: name,
      name: `${network.name}-endpoint`,
      address,
    });
    overlay.balancerAddress = address;
    overlay.balancerNamespaceId = ns.id;
    overlay.balancerEndpoint = endpoint.id;
    const subnet = network.ipamConfig[0]?.Subnet ?? `${address}/${network.prefixLength}`;
    ns.dockerNatRules.push({ kind: 'ipvs-snat', subnet, source: address });
    if (network.ingress) this.openIngress(sandbox);
    this.publishPeer(network, endpoint);
    this.on.services.programNetwork(network);
  }

  /** Connects the ingress sandbox (ingress-sbox) to docker_gwbridge, where traffic from the host arrives. */
  private openIngress(sandbox: { namespaceId: number; nextDevice: number }): void {
    const bridge = this.on.gatewayBridge();
    if (isApiError(bridge)) return;
    const address = bridge.pool!.takeLowest();
    if (typeof address !== 'string') return;
    this.ingressGateway = plug(this.on, sandbox, bridge, {
      owner: INGRESS_SANDBOX,
      name: `gateway_${INGRESS_SANDBOX}`,
      address,
    });
    const ns = this.on.stack.namespaceOf(sandbox.namespaceId)!;
    ns.routes.unshift({
      destination: 'default',
      gateway: bridge.gateway,
      device: this.ingressGateway.device,
    });
    const { host } = this.on.stack;
    if (!host.dockerNatRules.some((rule) => rule.kind === 'masquerade-local'))
      host.dockerNatRules.push({ kind: 'masquerade-local', bridge: bridge.bridgeName });
  }

  // --- endpoints
  joined(network: NetworkRecord, endpoint: EndpointState, container: ContainerState): void {
    this.publishPeer(network, endpoint);
    const ns = this.on.stack.namespaceOf(container.sandbox!.namespaceId);
    for (const port of network.ingress ? (container.config.service?.ingressPorts ?? []) : []) {
      if (port.Protocol === 'sctp') continue;
      ns?.dockerNatRules.push({
        kind: 'redirect',
        protocol: port.Protocol ?? 'tcp',
        address: endpoint.address,
        port: port.PublishedPort ?? 0,
        toPort: port.TargetPort ?? 0,
      });
    }
    if (!container.config.service) this.on.services.addPlain(network, endpoint, container);
  }

  left(network: NetworkRecord, endpoint: EndpointState, container: ContainerState): void {
    this.on.tables?.remove('overlay_peer_table', network.id, endpoint.id);
    if (!container.config.service) this.on.services.removePlain(network, endpoint);
  }

  /** Publishes this node's records to the gossip tables once those are available. */
  announce(): void {
    for (const network of this.on.networks.values()) {
      if (!network.overlay) continue;
      this.on.tables?.joinNetwork(network.id);
      for (const endpoint of network.endpoints.values()) this.publishPeer(network, endpoint);
    }
    this.on.services.announce();
  }

  private publishPeer(network: NetworkRecord, endpoint: EndpointState): void {
    const record: PeerRecord = {
      address: endpoint.address,
      mac: endpoint.mac,
      vtep: this.on.address,
    };
    this.on.tables?.create('overlay_peer_table', network.id, endpoint.id, record);
  }

  /** Handles a created, updated or deleted peer record from another node. */
  onPeer(event: TableEvent): void {
    const overlay = this.on.networks.get(event.networkId)?.overlay;
    if (!overlay) return;
    const ns = this.on.stack.namespaceOf(overlay.namespaceId);
    if (!ns) return;
    const old = overlay.peers.get(event.key);
    if (old && ns.overlayNeighbours.get(old.address)?.vtep === old.vtep)
      ns.overlayNeighbours.delete(old.address);
    if (event.op === 'delete') {
      overlay.peers.delete(event.key);
      return;
    }
    const record = event.value as PeerRecord;
    overlay.peers.set(event.key, record);
    ns.overlayNeighbours.set(record.address, record);
  }

  /** Adds the peer records that all nodes of a large swarm start with, other than those in `except`. */
  onPeers(networkId: string, records: SharedBase<unknown>, except: Mask): void {
    const overlay = this.on.networks.get(networkId)?.overlay;
    if (!overlay) return;
    const peers = records as SharedBase<PeerRecord>;
    overlay.peers.adopt(peers, except);
    const ns = this.on.stack.namespaceOf(overlay.namespaceId);
    ns?.overlayNeighbours.adopt(byAddress(peers), except);
  }

  // --- teardown
  /** Removes the network when only its load balancer is left. */
  sweep(id: string): void {
    const network = this.on.networks.get(id);
    if (!network?.overlay || network.ingress) return;
    const own = network.overlay.balancerEndpoint;
    for (const key of network.endpoints.keys()) if (key !== own) return;
    this.remove(network);
  }

  private remove(network: NetworkRecord): void {
    const { overlay } = network;
    if (!overlay) return;
    this.on.services.dropNetwork(network);
    if (overlay.balancerEndpoint !== '')
      this.on.tables?.remove('overlay_peer_table', network.id, overlay.balancerEndpoint);
    if (network.ingress) this.closeIngress(overlay.balancerNamespaceId);
    deleteNamespace(this.on, overlay.balancerNamespaceId);
    deleteNamespace(this.on, overlay.namespaceId);
    this.on.tables?.leaveNetwork(network.id);
    this.on.networks.delete(network.id);
    this.releaseSubnets(network.id);
  }

  private closeIngress(namespaceId: number): void {
    const { host } = this.on.stack;
    host.dockerNatRules = host.dockerNatRules.filter((rule) => rule.kind !== 'masquerade-local');
    const endpoint = this.ingressGateway;
    const bridge = endpoint && this.on.networkById(endpoint.networkId);
    if (endpoint && bridge) unplug(this.on, { namespaceId }, bridge, endpoint);
    this.ingressGateway = undefined;
  }

  leaveSwarm(): void {
    for (const network of Array.from(this.on.networks.values())) this.remove(network);
    this.balancerAddresses.clear();
  }
}

function recordOf(on: SandboxHost, network: Network): NetworkRecord {
  const options = network.DriverState.Options ?? {};
  const configs = (network.IPAMOptions?.Configs ?? []).map((config) => ({ ...config }));
  const subnet = parseCidr(configs[0]?.Subnet ?? '');
  const prefixLength = subnet?.prefix.length ?? 24;
  const gateway = configs[0]?.Gateway ?? '';
  const vni = Number.parseInt(options[VXLAN_IDS] ?? '0', 10);
  const { stack } = on;
  const ns = stack.makeNamespace(`overlay ${network.Spec.Name}`);
  bindNamespace(on, ns, `1-${network.ID.slice(0, 10)}`);
  const bridge = stack.addBridge(ns, 'br0', {
    cidr: `${gateway}/${prefixLength}`,
    mac: '02:42:00:00:00:01',
    mtu: overlayMtu(options),
  });
  ns.isEncrypted = 'encrypted' in options;
  stack.addVxlan(ns, 'vxlan0', vni, bridge);
  return {
    id: network.ID,
    name: network.Spec.Name,
    driver: 'overlay',
    created: network.CreatedAt,
    scope: 'swarm',
    internal: network.Spec.Internal ?? false,
    attachable: network.Spec.Attachable ?? false,
    ingress: network.Spec.Ingress ?? false,
    enableIPv6: network.Spec.IPv6Enabled ?? false,
    configOnly: false,
    configFrom: '',
    options,
    labels: network.Spec.Labels,
    ipamDriver: 'default',
    ipamOptions: null,
    ipamConfig: configs,
    userSubnet: true,
    pool: undefined,
    gateway,
    prefixLength,
    six: undefined,
    bridgeName: 'br0',
    endpoints: new Map(),
    names: new NameBook(),
    overlay: {
      vni,
      namespaceId: ns.id,
      balancerAddress: '',
      balancerNamespaceId: 0,
      balancerEndpoint: '',
      readyAt: network.Spec.Ingress === true ? 0 : undefined,
      peers: new SharedMap(),
    },
  };
}
