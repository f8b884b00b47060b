/**
 * The network subsystem of one engine: networks, container endpoints, and this node's part of swarm networks.
 * Models libnetwork's `controller.go`, and moby's `daemon/network.go` and `daemon/container_operations.go`.
 */
import {
  FORGETS_SANDBOX,
  NETWORK_NOT_SHARED,
  OLDEST,
  valueIn,
  type Release,
} from '../../../api/versions/index.ts';
import {
  recordEvidence,
  type ApiCall,
  type ApiError,
  type EndpointSettings,
  type Filters,
  type Labels,
  type Network,
  type NetworkResource,
  type PortSummary,
  dispatch,
  isApiError,
} from '../../../api/index.ts';
import { type Runtime } from '../../../lib/base/index.ts';
import {
  type NamespaceFiles,
  type NetworkStack,
  type WallClock,
  parseCidr,
} from '../../../linux/kernel/index.ts';
import { type BridgeMaker, GWBRIDGE_OPTIONS, makeNetwork, removeBridge } from './bridges.ts';
import { connectContainer, disconnectContainer } from './connecting.ts'; // deferred
import { hostsFile, linkLines, resolvConf } from './container-files.ts';
import type {
  AttachEnd,
  ContainerDirectory,
  ContainerNetworking,
  EndpointTables,
  NetworkEventSink,
  NetworkSettings,
  Networks,
  NodeAttachment,
  ProxyProcesses,
  StartedSandbox,
  SwarmNetworks,
  TableEvent,
} from './contract.ts';
import {
  checkEndpoint,
  isPredefined,
  networkOfMode,
  newAttachment,
  addOwnNames,
} from './endpoint-rules.ts';
import { refuseEndpoints } from './endpoint-settings.ts';
import { NETWORK_ROUTES, allViews } from './handlers.ts';
import { PoolBook } from './ipam.ts';
import { ServiceRegistry } from './mesh-services.ts';
import { type NetworkConfiguration, plainConfiguration } from './network-configuration.ts';
import { NetworkDisk } from './network-disk.ts';
import type { NetworkHost } from './network-host.ts';
import { newId } from '../ids.ts';
import { Overlays } from './overlays.ts';
import { PortBook } from './ports.ts';
import { driverFlaw } from './driver-rules.ts';
import { pruneNetworks } from './prune.ts';
import type { ContainerState, EndpointState, NetworkRecord } from './records.ts';
import {
  type SandboxHost,
  bindNamespace,
  closeSandbox,
  deleteNamespace,
  hasUserNetwork,
  joinNetwork,
  openSandbox,
  renameEndpoints,
} from './sandboxes.ts';
import { networkView, portSummaries, settingsView } from './views.ts';
import type { DaemonSettings } from '../settings.ts';
import { bootNetworks } from './boot.ts';

export interface NetworkOptions {
  readonly runtime: Runtime;
  readonly stack: NetworkStack;
  readonly clock: WallClock;
  readonly containers: ContainerDirectory;
  readonly events: NetworkEventSink;
  /** The node's LAN address without prefix length. */
  readonly address: string;
  /** Provides the current contents of the host's /etc/resolv.conf. */
  readonly host: { readonly resolvConf: string };
  /** State that survives a power loss; defaults to an empty disk. */
  readonly disk?: NetworkDisk;
  readonly namespaceFiles?: NamespaceFiles;
  readonly settings?: DaemonSettings;
  readonly proxies?: ProxyProcesses;
  /** The engine release; defaults to the oldest. */
  readonly release?: Release;
}

export class NetworkController implements Networks, NetworkHost, SandboxHost, BridgeMaker {
  readonly runtime: Runtime;
  readonly stack: NetworkStack;
  readonly clock: WallClock;
  readonly directory: ContainerDirectory;
  readonly pools: PoolBook;
  readonly ports: PortBook;
  readonly namespaceFiles: NamespaceFiles | undefined;
  /** The address that other nodes send this node's overlay traffic to (its VTEP). */
  address: string;
  /** Set by the code in sim/node once the swarm components are ready. */
  swarm: SwarmNetworks | undefined;
  tables: EndpointTables | undefined;
  readonly networks = new Map<string, NetworkRecord>();
  readonly disk: NetworkDisk;
  readonly overlays: Overlays;
  readonly services: ServiceRegistry;
  private readonly events: NetworkEventSink;
  private readonly host: NetworkOptions['host'];
  readonly release: Release;
  settings: DaemonSettings;

  constructor(options: NetworkOptions) {
    this.runtime = options.runtime;
    this.stack = options.stack;
    this.clock = options.clock;
    this.namespaceFiles = options.namespaceFiles;
    this.directory = options.containers;
    this.events = options.events;
    this.address = options.address;
    this.host = options.host;
    this.release = options.release ?? OLDEST;
    this.disk = options.disk ?? new NetworkDisk();
    const lan = [...this.stack.host.interfaces.values()]
      .filter((device) => device.kind === 'ethernet')
      .map((device) => parseCidr(device.addresses[0] ?? '')?.prefix)
      .filter((prefix) => prefix !== undefined);
    this.settings = options.settings ?? {};
    this.pools = new PoolBook(lan, this.settings['default-address-pools']);
    this.ports = new PortBook(this.stack, options.proxies, this.release);
    this.services = new ServiceRegistry(this);
    this.overlays = new Overlays(this);
  }

  boot(): string | undefined {
    return bootNetworks(this);
  }

  shutdown(): void {
    for (const id of this.disk.containers.keys()) this.stopContainer(id);
    this.leaveSwarm();
    for (const network of this.networks.values()) if (network.pool) removeBridge(this, network);
  }

  /** Generates an ID to show in the error message for a network that could not be created. */
  nextNetworkId(): string {
    return newId(this.runtime.random('networks'));
  }

  /** Creates a local network and persists it. */
  addNetwork(configuration: NetworkConfiguration, oldId?: string): NetworkRecord | ApiError {
    const made = makeNetwork(this, configuration, oldId ? { id: oldId } : {}, (one) =>
      driverFlaw(this, one),
    );
    if (isApiError(made)) return made;
    const { id, gateway } = made;
    this.disk.networks.set(id, { id, configuration, subnet: made.pool?.subnet ?? '', gateway });
    this.networks.set(id, made);
    return made;
  }

  get states(): Map<string, ContainerState> {
    return this.disk.containers;
  }

  gatewayBridge(): NetworkRecord | ApiError {
    const known = this.networkNamed('docker_gwbridge');
    if (known) return known;
    const configuration = plainConfiguration('docker_gwbridge', 'bridge', this.clock.now());
    return this.addNetwork({ ...configuration, options: GWBRIDGE_OPTIONS });
  }

  // --- network lookup
  networkById(id: string): NetworkRecord | undefined {
    return this.networks.get(id);
  }

  networkNamed(name: string): NetworkRecord | undefined {
    for (const network of this.networks.values()) if (network.name === name) return network;
    return undefined;
  }

  /** Finds a network by ID, name or unique ID prefix. */
  findNetwork(reference: string): NetworkRecord | undefined {
    const exact = this.networks.get(reference) ?? this.networkNamed(reference);
    if (exact || reference === '') return exact;
    const matches = [...this.networks.values()].filter(({ id }) => id.startsWith(reference));
    return matches.length === 1 ? matches[0] : undefined;
  }

  /** Describes an ambiguous reference: how many networks match it, and whether by name or by ID. */
  ambiguity(reference: string): string | undefined {
    if (this.networks.has(reference)) return undefined;
    const all = [...this.networks.values()];
    const named = all.filter(({ name }) => name === reference).length;
    const begun = all.filter(({ id }) => id.startsWith(reference)).length;
    const [count, by] = named > 0 ? [named, 'name'] : [begun, 'ID prefix'];
    return count < 2 ? undefined : `${count} matches found based on ${by}`;
  }

  notFound(reference: string): ApiError {
    return { status: 404, message: `network ${reference} not found` };
  }

  get hostResolvConf(): string {
    return this.host.resolvConf;
  }

  event(action: string, network: NetworkRecord, container?: string): void {
    if (container !== undefined && this.states.get(container)?.config.quiet) return;
    const attributes: Labels = { name: network.name, type: network.driver };
    const whole = container === undefined ? attributes : { container, ...attributes };
    this.events.networkEvent(action, network.id, whole);
  }

  prunedEvent(): void {
    this.events.networkEvent('prune', '', { reclaimed: '0' });
  }

  // --- containers
  addContainer(config: ContainerNetworking): ApiError | undefined {
    const names = Object.keys(config.endpoints);
    const refused = refuseEndpoints(config, this.release, (name) => this.findNetwork(name));
    if (refused) return refused;
    const state: ContainerState = {
      config,
      name: config.name,
      attachments: new Map(),
      sandbox: undefined,
      sandboxId: '',
      sandboxKey: '',
      mappings: [],
      serviceState: 'hidden',
    };
    this.states.set(config.containerId, state);
    const main = networkOfMode(config.networkMode);
    // Explicitly listed networks replace the one that the network mode names. A swarm task, however, is
    // always connected to the mode's network first.
    if (main !== undefined && (names.length === 0 || names.includes(main) || config.service))
      this.updateNetworkSettings(state, main);
    if (main !== undefined)
      for (const name of names) if (name !== main) this.updateNetworkSettings(state, name);
    return undefined;
  }

  private updateNetworkSettings(state: ContainerState, reference: string): void {
    const { config } = state;
    const network = this.findNetwork(reference);
    const name = network?.name ?? reference;
    const settings = config.endpoints[reference] ?? config.endpoints[name];
    const attachment = newAttachment(settings);
    state.attachments.set(name, attachment);
  }

  renameContainer(containerId: string, name: string): void {
    const state = this.states.get(containerId);
    if (state) renameEndpoints(this, state, name);
  }

  openContainer(containerId: string): StartedSandbox | ApiError {
    const state = this.states.get(containerId);
    const mode = state?.config.networkMode ?? '';
    if (!state || mode === 'host' || mode.startsWith('container:'))
      return this.startContainer(containerId);
    openSandbox(this, state);
    return this.started(state);
  }

  startContainer(containerId: string): StartedSandbox | ApiError {
    const state = this.states.get(containerId);
    if (!state) return { status: 404, message: `No such container: ${containerId}` };
    const mode = state.config.networkMode;
    if (mode.startsWith('container:')) return this.startShared(state, mode.slice(10));
    if (mode === 'host') return this.startOnHost(state);
    if (!state.sandbox) openSandbox(this, state);
    for (const [name, attachment] of state.attachments) {
      // After a container's first start, look up its network by ID: a newer one with that name must not match.
      const { networkId } = attachment;
      const network = networkId === '' ? this.findNetwork(name) : this.networks.get(networkId);
      if (!isPredefined(network?.name ?? name)) addOwnNames(attachment, state);
      const refused =
        this.attachRefusal(name, state) ??
        (network
          ? (checkEndpoint(network, attachment, state.config.service !== undefined, this.release) ??
            joinNetwork(this, state, network, attachment))
          : this.notFound(networkId || name));
      if (!refused) {
        this.event('connect', network!, containerId);
        continue;
      }
      if (!network && refused.status === 404)
        recordEvidence(
          this.runtime,
          { kind: 'network-refused', why: 'missing', network: name },
          { container: containerId },
        );
      closeSandbox(this, state);
      return refused;
    }
    return this.started(state);
  }

  waitForNetworks(containerId: string): number {
    let longest = 0;
    for (const name of this.states.get(containerId)?.attachments.keys() ?? []) {
      const network = this.findNetwork(name);
      if (network) longest = Math.max(longest, this.overlays.waitFor(network));
    }
    return longest;
  }

  findAndAttachNetworks(containerId: string, end: AttachEnd): void {
    const state = this.states.get(containerId);
    for (const [name, attachment] of state?.attachments ?? []) {
      if (attachment.granted || !this.isOfSwarm(state!, name)) continue;
      const { ipv4 = '' } = attachment;
      return this.swarm!.attach(
        name,
        containerId,
        ipv4,
        new NetworkAttacher(this, containerId, end),
      );
    }
    end.done(undefined);
  }

  /** Whether a standalone container needs a swarm manager's approval to connect to this network. */
  isOfSwarm(state: ContainerState, reference: string): boolean {
    const { networkMode, service } = state.config;
    if (service || networkMode.startsWith('container:')) return false;
    if (!this.swarm || this.swarm.role() === 'inactive') return false;
    const local = this.findNetwork(reference);
    return !local || local.overlay !== undefined;
  }

  updateAttachment(containerId: string, network: Network, address: string, taskId: string): void {
    const state = this.states.get(containerId);
    this.overlays.ensure(network);
    for (const [key, attachment] of state?.attachments ?? []) {
      if (key !== network.Spec.Name && !network.ID.startsWith(key)) continue;
      attachment.granted = { address, taskId };
    }
  }

  /**
   * Returns the "not manually attachable" error if a standalone container names an overlay network on which the
   * swarm has given it no address.
   */
  private attachRefusal(reference: string, state: ContainerState): ApiError | undefined {
    if (state.config.service || state.attachments.get(reference)?.granted) return undefined;
    const local = this.findNetwork(reference);
    if (local && !local.overlay) return undefined;
    const name = local?.name ?? this.swarm?.networks().find((n) => n.Spec.Name === reference)?.ID;
    if (name === undefined) return undefined;
    recordEvidence(
      this.runtime,
      { kind: 'network-refused', why: 'not-attachable', network: reference },
      { container: state.config.containerId },
    );
    const reason = `rpc error: code = PermissionDenied desc = network ${reference} not manually attachable`;
    return { status: 403, message: `Could not attach to network ${reference}: ${reason}` };
  }

  private started(state: ContainerState): StartedSandbox {
    const ports = state.mappings
      .filter(({ proxy }) => proxy !== undefined)
      .map(({ privatePort, publicPort, protocol }) => ({
        target: privatePort,
        published: publicPort,
        protocol,
      }));
    return {
      namespace: state.sandbox!.namespaceId,
      hosts: this.hostsText(state),
      resolvConf: resolvConf(state, hasUserNetwork(this, state), this),
      ports,
    };
  }

  /**
   * Rewrites the container's /etc/hosts and /etc/resolv.conf. Once resolv.conf names the embedded DNS server,
   * it is never changed back.
   */
  refreshFiles(state: ContainerState): void {
    const embedded = hasUserNetwork(this, state);
    const resolv = embedded ? resolvConf(state, true, this) : undefined;
    this.directory.filesChanged(state.config.containerId, this.hostsText(state), resolv);
  }

  private hostsText(state: ContainerState): string {
    return hostsFile(
      state,
      linkLines(state, this.directory, this.states),
      this.settings['host-gateway-ips']?.[0] ??
        this.settings['host-gateway-ip'] ??
        this.networkNamed('bridge')?.gateway ??
        '',
      this.release,
    );
  }

  private startOnHost(state: ContainerState): StartedSandbox | ApiError {
    const network = this.networkNamed('host')!;
    const wrong = checkEndpoint(network, state.attachments.get('host')!, false, this.release);
    if (wrong) return wrong;
    openSandbox(this, state);
    deleteNamespace(this, state.sandbox!.namespaceId);
    state.sandboxKey = bindNamespace(this, this.stack.host, 'default');
    state.sandbox = {
      namespaceId: this.stack.host.id,
      borrowed: true,
      nextDevice: 0,
      hosts: [],
      gateway: undefined,
    };
    const attachment = state.attachments.get('host')!;
    const refused = joinNetwork(this, state, network, attachment);
    if (refused) return refused;
    this.event('connect', network, state.config.containerId);
    return { namespace: this.stack.host.id, hosts: undefined, resolvConf: undefined, ports: [] };
  }

  private startShared(state: ContainerState, reference: string): StartedSandbox | ApiError {
    const face = this.directory.findContainer(reference);
    if (!face) return { status: 404, message: `No such container: ${reference}` };
    const other = this.states.get(face.id);
    if (!face.running || !other?.sandbox) {
      const words = valueIn(this.release, NETWORK_NOT_SHARED);
      const message = words(face.id, face.name, face.state ?? 'exited');
      return { status: 409, message };
    }
    state.sandbox = { ...other.sandbox, borrowed: true, gateway: undefined };
    const namespace = other.sandbox.namespaceId;
    return { namespace, hosts: undefined, resolvConf: undefined, ports: [] };
  }

  stopContainer(containerId: string): void {
    const state = this.states.get(containerId);
    if (!state) return;
    const isShared = state.config.networkMode.startsWith('container:');
    if (!isShared && valueIn(this.release, FORGETS_SANDBOX)) {
      state.sandboxId = '';
      state.sandboxKey = '';
      for (const attachment of state.attachments.values()) attachment.mac = '';
    }
    if (!state.sandbox) return this.detachNetworks(state);
    const joined = [...state.attachments.values()].filter(({ endpoint }) => endpoint);
    const networks = joined.map(({ networkId }) => this.networks.get(networkId));
    this.services.deactivate(state, true);
    closeSandbox(this, state);
    for (const network of networks) if (network) this.event('disconnect', network, containerId);
    this.detachNetworks(state);
  }

  /** Releases the overlay network addresses that the swarm assigned to this container. */
  private detachNetworks(state: ContainerState): void {
    for (const attachment of state.attachments.values()) {
      if (!attachment.granted) continue;
      this.swarm?.detach(attachment.granted.taskId);
      attachment.granted = undefined;
    }
  }

  removeContainer(containerId: string): void {
    this.stopContainer(containerId);
    this.states.delete(containerId);
  }

  networkSettings(containerId: string): NetworkSettings {
    const state = this.states.get(containerId);
    if (!state) throw new Error(`no network state of container ${containerId}`);
    return settingsView(state, (id) => this.networks.get(id), this.release);
  }

  portSummary(containerId: string): PortSummary[] {
    const state = this.states.get(containerId);
    return state ? portSummaries(state) : [];
  }

  overlayJoined(network: NetworkRecord, endpoint: EndpointState, state: ContainerState): void {
    this.overlays.joined(network, endpoint, state);
  }

  overlayLeft(network: NetworkRecord, endpoint: EndpointState, state: ContainerState): void {
    this.overlays.left(network, endpoint, state);
  }

  connect(
    networkRef: string,
    containerRef: string,
    settings: Partial<EndpointSettings> | null,
  ): ApiError | undefined {
    return connectContainer(this, networkRef, containerRef, settings);
  }

  disconnect(networkRef: string, containerRef: string, force: boolean): ApiError | undefined {
    return disconnectContainer(this, networkRef, containerRef, force);
  }

  // --- API
  handle(call: ApiCall): boolean {
    return dispatch(NETWORK_ROUTES, this, call);
  }

  list(): NetworkResource[] {
    return allViews(this);
  }

  inspect(reference: string): NetworkResource | ApiError {
    const network = this.findNetwork(reference);
    return network ? this.view(network) : this.notFound(reference);
  }

  /** The network with its containers and, for an overlay, its peer nodes. */
  view(network: NetworkRecord): NetworkResource {
    const peers = network.overlay ? this.tables?.peers(network.id) : undefined;
    return networkView(network, true, this.release, peers);
  }

  prune(filters: Filters): string[] {
    return pruneNetworks(this, filters);
  }

  // --- swarm
  connectTables(tables: EndpointTables | undefined): void {
    this.tables = tables;
    if (tables) this.overlays.announce();
  }

  setNodeAttachments(attachments: readonly NodeAttachment[]): void {
    this.overlays.setNodeAttachments(attachments);
  }

  /** Returns an overlay network's services, for `docker network inspect --verbose`. */
  serviceViews(network: NetworkRecord): Record<string, unknown> | undefined {
    return network.overlay ? this.services.views(network) : undefined;
  }

  activateService(containerId: string): void {
    const state = this.states.get(containerId);
    if (state) this.services.activate(state);
  }

  deactivateService(containerId: string): void {
    const state = this.states.get(containerId);
    if (state) this.services.deactivate(state, false);
  }

  leaveSwarm(): void {
    this.overlays.leaveSwarm();
  }

  onRecord(event: TableEvent): void {
    if (event.table === 'overlay_peer_table') this.overlays.onPeer(event);
    else this.services.onEndpoint(event);
  }
}

/** Attaches a container to its networks one at a time. */
class NetworkAttacher implements AttachEnd {
  private readonly controller: NetworkController;
  private readonly containerId: string;
  private readonly end: AttachEnd;

  constructor(controller: NetworkController, containerId: string, end: AttachEnd) {
    this.controller = controller;
    this.containerId = containerId;
    this.end = end;
  }

  done(error: ApiError | undefined): void {
    if (error) this.end.done(error);
    else this.controller.findAndAttachNetworks(this.containerId, this.end);
  }
}
