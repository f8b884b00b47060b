/**
 * The contract between the engine and its network subsystem: the interface of `NetworkController` and the
 * interfaces it depends on. Models the boundary between dockerd and libnetwork
 * (`daemon/container_operations.go`, `daemon/network.go`), except that a container's endpoint settings live
 * here, not in the container record.
 */
import type {
  ApiCall,
  ApiError,
  EndpointSettings,
  Labels,
  Network,
  NetworkResource,
  PortConfig,
  PortSummary,
} from '../../../api/index.ts';

/** The network subsystem's interface to the engine's containers. */
export interface ContainerDirectory {
  /** Finds a container by name, ID or unique ID prefix. */
  findContainer(reference: string): ContainerFace | undefined;
  /** Called when a running container's /etc/hosts changes, along with /etc/resolv.conf if given. */
  filesChanged(containerId: string, hosts: string, resolvConf: string | undefined): void;
}
export interface ContainerFace {
  readonly id: string;
  /** The container's name without its leading slash. */
  readonly name: string;
  readonly running: boolean;
  /** The container's state: "running", "exited", ... */
  readonly state?: string;
}

/** Receives events of type `network` (`create`, `connect`, `disconnect`, `destroy`). */
export interface NetworkEventSink {
  networkEvent(action: string, networkId: string, attributes: Labels): void;
}

/** The swarm operations that the /networks routes need; node/ connects them to the swarm subsystem. */
export interface SwarmNetworks {
  /** Only a 'manager' handles requests for overlay networks; other roles return an error. */
  role(): 'inactive' | 'worker' | 'manager';
  /** The cluster's networks from the store; [] on a worker. */
  networks(): readonly Network[];
  /** The records in the swarm's store that represent every node's local `bridge` and `host` networks. */
  standIns(): readonly Network[];
  /** The addresses, with prefix lengths, that nodes, services and tasks have in a network. */
  addressesIn(networkId: string): readonly string[];
  /** Handles an entire request that concerns a swarm network (create, delete). */
  handle(call: ApiCall): void;
  /** The error returned by a node that is not a manager. */
  notManager(): ApiError;
  /**
   * Asks the swarm to attach a standalone container to a swarm network, at `address` unless that is ''. `end`
   * is called with an error, or after `updateAttachment` has delivered the address.
   */
  attach(network: string, containerId: string, address: string, end: AttachEnd): void;
  /** Called when the container has left the network; `taskId` is the one passed to `updateAttachment`. */
  detach(taskId: string): void;
  /** Tries to remove each network in turn; those in use are kept. */
  removeUnused(networks: readonly Network[], end: RemovalEnd): void;
}

export interface RemovalEnd {
  removed(names: readonly string[]): void;
}

/**
 * The interface for adding docker-proxy processes to the node's process table and removing them. Implemented
 * in node/.
 */
export interface ProxyProcesses {
  startProxy(argv: readonly string[]): number;
  endProxy(pid: number): void;
}

/** Callback for a finished attach request; `error` is undefined if the container may proceed. */
export interface AttachEnd {
  done(error: ApiError | undefined): void;
}

/**
 * The tables that nodes share through gossip (libnetwork `networkdb`). The code in sim/node connects this
 * interface to the gossip module. Changes from other nodes arrive through `NetworkController.onRecord`.
 */
export interface EndpointTables {
  joinNetwork(networkId: string): void;
  leaveNetwork(networkId: string): void;
  create(table: TableName, networkId: string, key: string, value: unknown): void;
  update(table: TableName, networkId: string, key: string, value: unknown): void;
  remove(table: TableName, networkId: string, key: string): void;
  /** The nodes on the network, this one first. */
  peers(networkId: string): readonly { readonly name: string; readonly address: string }[];
}
export type TableName = 'endpoint_table' | 'overlay_peer_table';
export interface TableEvent {
  readonly op: 'create' | 'update' | 'delete';
  readonly table: TableName;
  readonly networkId: string;
  readonly key: string;
  /** The record's value; for a deletion, the value that it last had. */
  readonly value: unknown;
}

/** A value in `endpoint_table` (libnetwork `EndpointRecord`). Immutable plain data. */
export interface EndpointRecord {
  readonly name: string;
  readonly serviceName: string;
  readonly serviceId: string;
  /** The service's virtual IP; '' if there is none (dnsrr mode, standalone containers). */
  readonly virtualIp: string;
  readonly endpointIp: string;
  readonly ingressPorts: readonly PortConfig[];
  readonly aliases: readonly string[];
  readonly taskAliases: readonly string[];
  /** The endpoint is still known but accepts no new connections. */
  readonly serviceDisabled: boolean;
  /** ID of the container, for the views that visualize network traffic. */
  readonly container: string;
}
/** A value in `overlay_peer_table`: maps an address to its node. */
export interface PeerRecord {
  readonly address: string;
  readonly mac: string;
  /** LAN address of the node (VTEP). */
  readonly vtep: string;
}

/** The host bindings of each container port, as in the API's `HostConfig.PortBindings`. */
export type PortBindings = Readonly<
  Record<string, readonly { readonly HostIp?: string; readonly HostPort?: string }[] | null>
>;

/** The network settings of a `containers/create` request. */
export interface ContainerNetworking {
  readonly containerId: string;
  /** The API's `Config.Image`, for display in the page's visualizations. Build steps have none. */
  readonly image?: string;
  readonly name: string;
  readonly hostname: string;
  readonly domainname: string;
  /** The API's `HostConfig.NetworkMode`: default, bridge, host, none, container:REF, or a network. */
  readonly networkMode: string;
  /** The endpoint settings for each network, from the API's `NetworkingConfig.EndpointsConfig`. */
  readonly endpoints: Readonly<Record<string, Partial<EndpointSettings> | null>>;
  /** The `ExposedPorts` of the container's config and its image, such as "80/tcp". */
  readonly exposedPorts: readonly string[];
  readonly portBindings: PortBindings;
  readonly publishAllPorts: boolean;
  readonly macAddress?: string;
  readonly dns: readonly string[];
  readonly dnsSearch: readonly string[];
  readonly dnsOptions: readonly string[];
  /** Additional /etc/hosts entries, each "name:address". */
  readonly extraHosts: readonly string[];
  /** The `--link` options, each "container:alias". */
  readonly links: readonly string[];
  /** For a task: the data that the routing mesh and DNS need. */
  readonly service?: ServiceBinding;
  /** Set for build steps, whose connects and disconnects emit no events. */
  readonly quiet?: boolean;
}
/**
 * The service-related network settings of a task's container (libnetwork `SandboxOptions` of swarm services).
 */
export interface ServiceBinding {
  readonly serviceId: string;
  readonly serviceName: string;
  /** Aliases by network ID. The task name "web.1.ID" is the container's name. */
  readonly aliases: Readonly<Record<string, readonly string[]>>;
  /** Virtual IP (without prefix length) by network ID; none in dnsrr mode. */
  readonly virtualIps: Readonly<Record<string, string>>;
  /** Ports published in ingress mode. */
  readonly ingressPorts: readonly PortConfig[];
}

/** The result of starting a sandbox, used by the kernel and for the container's files. */
export interface StartedSandbox {
  /** Network namespace (of kernel/net's `NetworkStack`) that the first process runs in. */
  readonly namespace: number;
  /** Contents of /etc/hosts; undefined if the container uses the host's or another container's file. */
  readonly hosts: string | undefined;
  readonly resolvConf: string | undefined;
  /** Host-mode ports with their assigned numbers, for the task status. */
  readonly ports: readonly {
    readonly target: number;
    readonly published: number;
    readonly protocol: 'tcp' | 'udp' | 'sctp';
  }[];
}

/** The complete `NetworkSettings` of container inspect. */
export interface NetworkSettings {
  Bridge: string;
  SandboxID: string;
  HairpinMode: boolean;
  LinkLocalIPv6Address: string;
  LinkLocalIPv6PrefixLen: number;
  Ports: Record<string, { HostIp: string; HostPort: string }[] | null>;
  SandboxKey: string;
  SecondaryIPAddresses: null;
  SecondaryIPv6Addresses: null;
  EndpointID: string;
  Gateway: string;
  GlobalIPv6Address: string;
  GlobalIPv6PrefixLen: number;
  IPAddress: string;
  IPPrefixLen: number;
  IPv6Gateway: string;
  MacAddress: string;
  Networks: Record<string, EndpointSettings>;
}

/** A swarm network that this node needs, with the node's own address on it. */
export interface NodeAttachment {
  readonly network: Network;
  /** The node's load balancer address, in CIDR notation. */
  readonly address: string;
}

/** The interface of `NetworkController` (controller.ts). */
export interface Networks {
  /** Creates bridge, host and none, or restores the networks from disk. Called once when the daemon starts. */
  boot(): string | undefined;
  /** Graceful daemon shutdown, after its containers have stopped: removes devices and rules from the host. */
  shutdown(): void;

  // --- containers
  /**
   * Called when a container is created. May return an error, but problems such as unknown networks are
   * detected only when the container starts.
   */
  addContainer(config: ContainerNetworking): ApiError | undefined;
  /** Called when the container's name changes. */
  renameContainer(containerId: string, name: string): void;
  /**
   * Called when a container starts: sets up the sandbox, endpoints and ports. On error, nothing stays
   * allocated. The error message is the driver's, and the start request returns it unchanged with its status.
   */
  startContainer(containerId: string): StartedSandbox | ApiError;
  /**
   * Creates a container's sandbox without endpoints; `startContainer` adds them later. A container that shares
   * an existing network namespace is on that namespace's networks right away.
   */
  openContainer(containerId: string): StartedSandbox | ApiError;
  /** Called before a container starts: requests its addresses on swarm networks, if it needs any. */
  findAndAttachNetworks(containerId: string, end: AttachEnd): void;
  /**
   * Microseconds until the container's overlay networks are ready on this node. The first container triggers
   * their creation.
   */
  waitForNetworks(containerId: string): number;
  /**
   * Called when the swarm assigns this address (CIDR notation) to a standalone container, which keeps it
   * until it stops.
   */
  updateAttachment(containerId: string, network: Network, address: string, taskId: string): void;
  /** Called when the container's main process has exited: releases its endpoints, ports and namespace. */
  stopContainer(containerId: string): void;
  /** Called when the container is removed. */
  removeContainer(containerId: string): void;
  /**
   * Implements `docker network connect` and `disconnect`. A container that has been created but not yet
   * started is connected when it starts.
   */
  connect(
    networkRef: string,
    containerRef: string,
    settings: Partial<EndpointSettings> | null,
  ): ApiError | undefined;
  disconnect(networkRef: string, containerRef: string, force: boolean): ApiError | undefined;
  networkSettings(containerId: string): NetworkSettings;
  portSummary(containerId: string): PortSummary[];

  // --- API: returns true if the call is a /networks request and is being handled
  handle(call: ApiCall): boolean;
  list(): NetworkResource[];
  /** Finds a network by ID, name or unique ID prefix. */
  inspect(reference: string): NetworkResource | ApiError;
  /** Removes unused networks, for `docker system prune` and `POST /networks/prune`. */
  prune(filters: ReadonlyMap<string, readonly string[]>): string[];

  // --- swarm
  /**
   * Called when gossip starts or stops. When it starts, this node's endpoint records are published to its
   * peers.
   */
  connectTables(tables: EndpointTables | undefined): void;
  /**
   * Sets the swarm networks that this node is attached to, including ingress. Called on every update from the
   * dispatcher.
   */
  setNodeAttachments(attachments: readonly NodeAttachment[]): void;
  readonly overlays: {
    /** Whether the managers have given this node its load balancer address on the network. */
    hasNodeAddress(networkId: string): boolean;
    /** Creates a task's network on this node. Fails if its subnet overlaps another network here. */
    ensure(network: Network): ApiError | undefined;
    /** Removes the network from this node if no container uses it. */
    sweep(networkId: string): void;
  };
  /** Called when the task is running (and healthy): publishes its DNS and routing mesh records. */
  activateService(containerId: string): void;
  /**
   * Called before the task stops: removes its DNS records, and the routing mesh sends it no new connections.
   */
  deactivateService(containerId: string): void;
  /** Called when the node leaves the swarm. */
  leaveSwarm(): void;
  onRecord(event: TableEvent): void;
}
