/**
 * Container sandboxes: namespace, endpoints, routes and published ports (libnetwork `sandbox.go`,
 * `endpoint.go`, `default_gateway.go`). Interfaces are numbered in join order. The default route uses the
 * first bridge by name, or docker_gwbridge if all networks are overlays.
 */
import {
  IPV6_LOOPBACK,
  MAC_FOLLOWS_IP,
  MAC_IS_OF_ENDPOINT,
  NETWORK_ADDRESSES,
  NUMBERS_INTERFACES_LOCALLY,
  valueIn,
  type Release,
} from '../../../api/versions/index.ts';
import { type ApiError, isApiError } from '../../../api/index.ts';
import type { Runtime } from '../../../lib/base/index.ts';
import {
  dockerMac,
  linkLocalOf,
  type NamespaceFiles,
  type NetInterface,
  type NetNamespace,
  type NetworkStack,
  hexBytes,
} from '../../../linux/kernel/index.ts';
import { newId } from '../ids.ts';
import { recordPortRefusal } from './evidence.ts'; // deferred
import { mtuOf, overlayMtu } from './bridges.ts';
import { EmbeddedDns, type NameSource } from './embedded-dns.ts';
import { networkOfMode } from './endpoint-rules.ts';
import { type PortBook, portRequests } from './ports.ts';
import type {
  Attachment,
  ContainerState,
  EndpointState,
  NetworkRecord,
  SandboxState,
} from './records.ts';

/** The part of the network controller that container network sandboxes need. */
export interface SandboxHost extends NameSource {
  /** The engine release. */
  readonly release: Release;
  readonly runtime: Runtime;
  readonly stack: NetworkStack;
  readonly ports: PortBook;
  readonly namespaceFiles: NamespaceFiles | undefined;
  networkById(id: string): NetworkRecord | undefined;
  /** Returns docker_gwbridge, creating it on first use. */
  gatewayBridge(): NetworkRecord | ApiError;
  /** Publishes the peer record of an endpoint that joins an overlay network. `overlayLeft` withdraws it. */
  overlayJoined(network: NetworkRecord, endpoint: EndpointState, container: ContainerState): void;
  overlayLeft(network: NetworkRecord, endpoint: EndpointState, container: ContainerState): void;
}

const NAMESPACE_DIRECTORY = '/var/run/docker/netns';

/** Gives a namespace a file that `nsenter` can open. Returns the path. */
export function bindNamespace(on: SandboxHost, ns: NetNamespace, name: string): string {
  on.namespaceFiles?.bind(NAMESPACE_DIRECTORY, name, ns);
  return (ns.file = `${NAMESPACE_DIRECTORY}/${name}`);
}

export function deleteNamespace(on: SandboxHost, id: number): void {
  on.namespaceFiles?.unbind(id);
  on.stack.deleteNamespace(id);
}

function freeName(ns: NetNamespace, prefix: string): string {
  const taken = new Set([...ns.interfaces.values()].map(({ name }) => name));
  let number = 0;
  while (taken.has(`${prefix}${number}`)) number++;
  return `${prefix}${number}`;
}

/** Whether the container's end of a veth pair is created in its own namespace instead of on the host. */
function isCreatedInside(on: SandboxHost, { driver, name }: NetworkRecord): boolean {
  return (
    driver === 'bridge' &&
    name !== 'docker_gwbridge' &&
    valueIn(on.release, NUMBERS_INTERFACES_LOCALLY)
  );
}

/** Creates a sandbox with only the lo interface. */
export function openSandbox(on: SandboxHost, container: ContainerState): SandboxState {
  const ns = on.stack.makeNamespace(shownName(container.name), container.config.containerId);
  ns.image = container.config.image;
  if (valueIn(on.release, IPV6_LOOPBACK)) ns.addLoopback6();
  const id = newId(on.runtime.random('sandboxes'));
  container.sandboxId = id;
  container.sandboxKey = bindNamespace(on, ns, id.slice(0, 12));
  const sandbox: SandboxState = {
    namespaceId: ns.id,
    borrowed: false,
    nextDevice: 0,
    hosts: [],
    gateway: undefined,
  };
  container.sandbox = sandbox;
  return sandbox;
}

/** Shortens a task name such as "nginx1.2.ID" to "nginx1.2". */
export function shownName(name: string): string {
  return name.replace(/^(.*\.[^.]+)\.[0-9a-z]{25}$/, '$1');
}

/** Linux's `BR_MAX_PORTS`, minus the unused port 0. */
const BRIDGE_PORTS = 1023;

/** Gives a running container an endpoint on a network. Rolls back completely on error. */
export function joinNetwork(
  on: SandboxHost,
  container: ContainerState,
  network: NetworkRecord,
  attachment: Attachment,
): ApiError | undefined {
  const { sandbox } = container;
  if (!sandbox) return undefined;
  if (network.configOnly)
    return { status: 403, message: 'cannot create endpoint on configuration-only network' };
  attachment.networkId = network.id;
  attachment.mac = '';
  for (const other of network.endpoints.values())
    if (other.name === container.name && network.driver !== 'host' && network.driver !== 'null')
      return {
        status: 403,
        message: `endpoint with name ${container.name} already exists in network ${network.name}`,
      };
  // Fail as on the real hosts that we recorded, whose kernel doesn't support ipvlan.
  if (network.driver === 'ipvlan')
    return { status: 500, message: 'failed to create the ipvlan port: operation not supported' };
  if (network.driver === 'bridge' && network.endpoints.size >= BRIDGE_PORTS) {
    const veth = `veth${newId(on.runtime.random('endpoints')).slice(0, 7)}`;
    const reason = `adding interface ${veth} to bridge ${network.bridgeName} failed: exchange full`;
    const what = `failed to create endpoint ${container.name} on network ${network.name}`;
    return { status: 500, message: `${what}: ${reason}` };
  }
  const address = takeAddress(network, attachment);
  if (typeof address !== 'string') return address;
  const address6 = takeAddress6(network, attachment);
  if (typeof address6 !== 'string') {
    network.pool?.release(address);
    return address6;
  }
  const endpoint = plug(on, sandbox, network, {
    owner: container.config.containerId,
    name: container.name,
    address,
    address6,
    mac: wantedMac(on, container, network, attachment),
  });
  attachment.endpoint = endpoint;
  sandbox.hosts.push(...addressesOf(endpoint).filter((one) => one !== ''));
  if (network.overlay) on.overlayJoined(network, endpoint, container);
  else if (isNamed(network)) nameEndpoint(network, container, attachment, endpoint);
  const ns = on.stack.namespaceOf(sandbox.namespaceId);
  if (ns && hasUserNetwork(on, container)) ns.nameServer ??= new EmbeddedDns(on, container);
  return chooseGateway(on, container);
}

/**
 * Returns the MAC address that the user requested for this endpoint, if any. In older Docker releases,
 * `--mac-address` applies only to the network that the container was started with.
 */
function wantedMac(
  { release }: SandboxHost,
  { config }: ContainerState,
  { name }: NetworkRecord,
  { wantedMac: own }: Attachment,
): string | undefined {
  if (valueIn(release, MAC_IS_OF_ENDPOINT)) return own;
  return networkOfMode(config.networkMode) === name ? config.macAddress : undefined;
}

function takeAddress(network: NetworkRecord, attachment: Attachment): string | ApiError {
  if (network.driver === 'host' || network.driver === 'null') return '';
  if (network.overlay) return (attachment.granted?.address ?? attachment.ipv4 ?? '').split('/')[0]!;
  const pool = network.pool!;
  if (attachment.ipv4 !== undefined) return pool.takeThis(attachment.ipv4) ?? attachment.ipv4;
  const address = pool.takeLowest();
  if (typeof address === 'string') return address;
  const pools = `this network's address pools: ${network.name} (${network.id})`;
  return { ...address, message: `no available IPv4 addresses on ${pools}` };
}

function takeAddress6({ six }: NetworkRecord, { ipv6 }: Attachment): string | ApiError {
  if (!six) return '';
  return ipv6 === undefined ? six.takeLowest() : six.takeThis(ipv6);
}

function newMac(on: SandboxHost, network: NetworkRecord, address: string): string {
  if (network.overlay || valueIn(on.release, MAC_FOLLOWS_IP)) return dockerMac(address);
  const random = on.runtime.random('macs');
  // Set the first byte's bits so that the MAC address is unicast and locally administered.
  const first = ((random.uint32() & 0xfc) | 0x02) >>> 0;
  return `${hexBytes(first, 1)}:${hexBytes(random.uint32(), 4)}:${hexBytes(random.uint32() & 0xff, 1)}`;
}

/** Creates an endpoint's veth pair and record. */
export function plug(
  on: SandboxHost,
  sandbox: Pick<SandboxState, 'namespaceId'> & { nextDevice: number },
  network: NetworkRecord,
  request: {
    owner: string;
    name: string;
    address: string;
    address6?: string;
    mac?: string | undefined;
  },
): EndpointState {
  const id = newId(on.runtime.random('endpoints'));
  let device = '';
  let deviceIndex = 0;
  let mac = '';
  const ns = on.stack.namespaceOf(sandbox.namespaceId);
  if (ns && request.address !== '') {
    device = valueIn(on.release, NUMBERS_INTERFACES_LOCALLY)
      ? freeName(ns, 'eth')
      : `eth${sandbox.nextDevice++}`;
    mac =
      request.mac !== undefined && request.mac !== ''
        ? request.mac
        : newMac(on, network, request.address);
    const cidr = `${request.address}/${network.prefixLength}`;
    const mtu = network.overlay ? overlayMtu(network.options) : mtuOf(network);
    const made = plugInto(on, ns, network, { name: device, cidr, mac, mtu }, id);
    deviceIndex = made.index;
    if (network.six && request.address6)
      addIPv6(on, ns, made, `${request.address6}/${network.six.prefixLength}`);
  }
  const endpoint: EndpointState = {
    id,
    networkId: network.id,
    owner: request.owner,
    name: request.name,
    address: request.address,
    prefixLength: request.address === '' ? 0 : network.prefixLength,
    address6: request.address6 ?? '',
    mac,
    device,
    deviceIndex,
  };
  network.endpoints.set(id, endpoint);
  return endpoint;
}

function plugInto(
  on: SandboxHost,
  ns: NetNamespace,
  network: NetworkRecord,
  device: {
    readonly name: string;
    readonly cidr: string;
    readonly mac: string;
    readonly mtu: number;
  },
  endpointId: string,
): NetInterface {
  const { parent } = network.options;
  if (network.driver === 'macvlan') return on.stack.addMacvlan(ns, device, parent!);
  const outside = network.overlay
    ? on.stack.namespaceOf(network.overlay.namespaceId)!
    : on.stack.host;
  const bridge = outside.named(network.bridgeName)!;
  const name = network.overlay ? freeName(outside, 'veth') : `veth${endpointId.slice(0, 7)}`;
  return on.stack.addVeth(
    ns,
    device,
    outside,
    bridge,
    name,
    isCreatedInside(on, network) ? ns : on.stack.host,
  );
}

/** Enables IPv6 on the interface, and therefore in the sandbox. */
function addIPv6(on: SandboxHost, ns: NetNamespace, device: NetInterface, cidr: string): void {
  ns.addLoopback6();
  on.stack.addAddress(ns, device, cidr);
  on.stack.addAddress(ns, device, `${linkLocalOf(device.mac)}/64`);
}

/** Removes an endpoint from its network. */
export function unplug(
  on: SandboxHost,
  sandbox: Pick<SandboxState, 'namespaceId'>,
  network: NetworkRecord,
  endpoint: EndpointState,
): void {
  network.endpoints.delete(endpoint.id);
  network.pool?.release(endpoint.address);
  network.six?.release(endpoint.address6);
  const ns = on.stack.namespaceOf(sandbox.namespaceId);
  if (!ns || endpoint.deviceIndex === 0) return;
  on.stack.removeDevice(ns, endpoint.deviceIndex);
  // Docker moves the interface to the host before deleting it, and the kernel renumbers it if its index is taken.
  if (on.stack.host.interfaces.has(endpoint.deviceIndex)) on.stack.host.takeIndex();
}

/**
 * True for bridge and macvlan networks: the local networks that give containers an address, DNS names and a
 * gateway.
 */
const isNamed = ({ driver }: NetworkRecord) => driver === 'bridge' || driver === 'macvlan';

const addressesOf = ({ address, address6 }: EndpointState) =>
  address6 === '' ? [address] : [address, address6];

/** Registers the name, aliases and short ID in a user-defined bridge network's DNS. */
function nameEndpoint(
  network: NetworkRecord,
  container: ContainerState,
  attachment: Attachment,
  endpoint: EndpointState,
): void {
  if (network.name === 'bridge') return;
  for (const address of addressesOf(endpoint)) {
    network.names.add(container.name, address);
    for (const alias of attachment.aliases ?? []) network.names.add(alias, address);
    network.names.setReverse(address, container.name);
  }
}

function unnameEndpoint(
  network: NetworkRecord,
  attachment: Attachment,
  endpoint: EndpointState,
): void {
  if (network.name === 'bridge') return;
  for (const address of addressesOf(endpoint)) {
    network.names.remove(endpoint.name, address);
    for (const alias of attachment.aliases ?? []) network.names.remove(alias, address);
    network.names.clearReverse(address);
  }
}

export function renameEndpoints(on: SandboxHost, state: ContainerState, name: string): void {
  for (const attachment of state.attachments.values()) {
    attachment.hasDnsNames ||= state.sandbox !== undefined;
    const { networkId, endpoint } = attachment;
    const network = endpoint && on.networkById(networkId);
    if (!network || !endpoint) continue;
    endpoint.name = name;
    if (network.driver !== 'bridge' || network.name === 'bridge') continue;
    for (const address of [endpoint.address, endpoint.address6].filter((one) => one !== '')) {
      network.names.remove(state.name, address);
      network.names.add(name, address);
      network.names.setReverse(address, name);
    }
  }
  state.name = name;
  const { sandbox } = state;
  const ns = sandbox && !sandbox.borrowed && on.stack.namespaceOf(sandbox.namespaceId);
  if (ns) ns.label = shownName(name);
}

export function hasUserNetwork(on: SandboxHost, container: ContainerState): boolean {
  for (const { networkId, endpoint } of container.attachments.values()) {
    const network = endpoint && on.networkById(networkId);
    if (network && !['bridge', 'host', 'none'].includes(network.name)) return true;
  }
  return false;
}

/** Disconnects the container from one network. */
export function leaveNetwork(
  on: SandboxHost,
  container: ContainerState,
  attachment: Attachment,
): void {
  const { sandbox } = container;
  const { endpoint } = attachment;
  const network = on.networkById(attachment.networkId);
  if (!sandbox || !endpoint || !network) return;
  if (network.overlay) on.overlayLeft(network, endpoint, container);
  else if (isNamed(network)) unnameEndpoint(network, attachment, endpoint);
  unplug(on, sandbox, network, endpoint);
  attachment.endpoint = undefined;
  // Docker removes every /etc/hosts entry with the container's name, including the entries for its other
  // networks. Leaving the default bridge network removes none, because that network registers no names.
  if (network.name !== 'bridge') sandbox.hosts.length = 0;
  const gone = chooseGateway(on, container);
  if (gone) dropMappings(on, container);
}

/**
 * Chooses the network that provides the container's default route, and moves the published ports to that
 * network. Returns an error if the ports can't be mapped.
 */
function chooseGateway(on: SandboxHost, container: ContainerState): ApiError | undefined {
  const { sandbox } = container;
  const ns = sandbox && on.stack.namespaceOf(sandbox.namespaceId);
  if (!sandbox || !ns || sandbox.borrowed) return undefined;
  let best: { network: NetworkRecord; endpoint: EndpointState } | undefined;
  let overlays = 0;
  let internalOverlays = 0;
  for (const { networkId, endpoint } of container.attachments.values()) {
    const network = endpoint && on.networkById(networkId);
    if (!network || !endpoint) continue;
    if (network.overlay) {
      overlays++;
      if (network.internal) internalOverlays++;
    } else if (isNamed(network)) {
      if (network.internal && !valueIn(on.release, NETWORK_ADDRESSES).internalGateway) continue;
      // Prefer a network that is not internal, because an internal one reaches only the host itself.
      const isBetter = !best || rankOf(network) < rankOf(best.network);
      if (isBetter) best = { network, endpoint };
    }
  }
  if (!best && overlays > internalOverlays) {
    const joined = joinGatewayBridge(on, sandbox);
    if (isApiError(joined)) return joined;
    best = joined;
  } else if (sandbox.gateway) {
    leaveGatewayBridge(on, sandbox);
  }
  return setGateway(on, container, ns, best);
}

/** Sort key for choosing the gateway: by name, with internal networks last. */
function rankOf(network: NetworkRecord): string {
  return `${network.internal ? 1 : 0}${network.name}`;
}

function joinGatewayBridge(on: SandboxHost, sandbox: SandboxState) {
  const network = on.gatewayBridge();
  if (isApiError(network)) return network;
  if (sandbox.gateway) return { network, endpoint: sandbox.gateway };
  const address = network.pool!.takeLowest();
  if (typeof address !== 'string') return address;
  const name = `gateway_${newId(on.runtime.random('sandboxes')).slice(0, 12)}`;
  const endpoint = plug(on, sandbox, network, { owner: name, name, address });
  sandbox.gateway = endpoint;
  return { network, endpoint };
}

function leaveGatewayBridge(on: SandboxHost, sandbox: SandboxState): void {
  const endpoint = sandbox.gateway;
  const network = endpoint && on.networkById(endpoint.networkId);
  if (endpoint && network) unplug(on, sandbox, network, endpoint);
  sandbox.gateway = undefined;
}

function setGateway(
  on: SandboxHost,
  container: ContainerState,
  ns: NetNamespace,
  best: { network: NetworkRecord; endpoint: EndpointState } | undefined,
): ApiError | undefined {
  const before = ns.routes.find((route) => route.destination === 'default');
  if (!best) dropMappings(on, container);
  if (before?.gateway === best?.network.gateway && before?.device === best?.endpoint.device)
    return undefined;
  ns.routes = ns.routes.filter((route) => route.destination !== 'default');
  dropMappings(on, container);
  if (!best) return undefined;
  const { network, endpoint } = best;
  const { device } = endpoint;
  ns.routes.unshift({ destination: 'default', gateway: network.gateway, device });
  if (network.six && endpoint.address6 !== '')
    ns.routes.push({ destination: 'default', gateway: network.six.gateway, device });
  return network.internal || network.driver !== 'bridge'
    ? undefined
    : mapPorts(on, container, network, endpoint);
}

function mapPorts(
  on: SandboxHost,
  container: ContainerState,
  network: NetworkRecord,
  endpoint: EndpointState,
): ApiError | undefined {
  const { exposedPorts, portBindings, publishAllPorts } = container.config;
  const target = { address: endpoint.address, bridge: network.bridgeName };
  const binding = network.options['com.docker.network.bridge.host_binding_ipv4'] ?? '';
  for (const request of portRequests(exposedPorts, portBindings, publishAllPorts)) {
    const hostIp = request.hostIp === '' ? binding : request.hostIp;
    const mapped = on.ports.map({ ...request, hostIp }, target);
    if (!isApiError(mapped)) {
      container.mappings.push(...mapped);
      continue;
    }
    recordPortRefusal(on.stack, container.config.containerId, { ...request, hostIp });
    dropMappings(on, container);
    const message =
      `driver failed programming external connectivity on endpoint ${container.name} ` +
      `(${endpoint.id}): ${mapped.message}`;
    return { status: 500, message };
  }
  return undefined;
}

function dropMappings(on: SandboxHost, container: ContainerState): void {
  for (const mapping of container.mappings.splice(0)) on.ports.unmap(mapping);
}

/** Releases a container's network endpoints, published ports and network namespace. */
export function closeSandbox(on: SandboxHost, container: ContainerState): void {
  const { sandbox } = container;
  if (!sandbox) return;
  dropMappings(on, container);
  for (const attachment of container.attachments.values()) {
    const network = on.networkById(attachment.networkId);
    const { endpoint } = attachment;
    if (!network || !endpoint) continue;
    if (network.overlay) on.overlayLeft(network, endpoint, container);
    else if (isNamed(network)) unnameEndpoint(network, attachment, endpoint);
    unplug(on, sandbox, network, endpoint);
    attachment.endpoint = undefined;
  }
  if (sandbox.gateway) leaveGatewayBridge(on, sandbox);
  container.sandbox = undefined;
  if (!sandbox.borrowed) deleteNamespace(on, sandbox.namespaceId);
}
