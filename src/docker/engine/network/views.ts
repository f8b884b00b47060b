/** Engine API representations of networks and container network settings. */
import {
  NETWORK_ADDRESSES,
  NETWORK_FIELDS,
  valueIn,
  HAS_DNS_NAMES,
  SHOWS_ALLOCATED_GATEWAY,
  type Release,
} from '../../../api/versions/index.ts';
import type {
  EndpointSettings,
  Network,
  NetworkResource,
  PortSummary,
} from '../../../api/index.ts';
import { formatTime } from '../../../lib/go-compat/index.ts';
import type { NetworkSettings } from './contract.ts';
import { sorted, withMovedFields } from '../go-order.ts';
import { withOwnNames } from './endpoint-rules.ts';
import { parsePort, sortPorts } from './ports.ts';
import type { Attachment, ContainerState, NetworkRecord } from './records.ts';
import { isIPv6 } from './ipam6.ts';

/** An item of a network's `Containers`. */
interface EndpointResource {
  Name: string;
  EndpointID: string;
  MacAddress: string;
  IPv4Address: string;
  IPv6Address: string;
}

/** Describes a network for `GET /networks/{id}` or, without its containers, for `GET /networks`. */
export function networkView(
  network: NetworkRecord,
  withContainers: boolean,
  release: Release,
  peers: readonly { readonly name: string; readonly address: string }[] = [],
): NetworkResource {
  const { created } = network;
  return {
    Name: network.name,
    Id: network.id,
    Created: typeof created === 'string' ? created : formatTime(created),
    Scope: network.scope,
    Driver: network.driver,
    ...valueIn(release, NETWORK_FIELDS),
    EnableIPv6: network.enableIPv6,
    IPAM: {
      Driver: network.ipamDriver,
      Options: network.ipamOptions,
      Config: shownAddresses(network, release),
    },
    Internal: network.internal,
    Attachable: network.attachable,
    Ingress: network.ingress,
    ConfigFrom: { Network: network.configFrom },
    ConfigOnly: network.configOnly,
    Containers: withContainers ? containersOf(network) : {},
    Options: network.options,
    Labels: network.labels,
    ...(peers.length > 0
      ? { Peers: peers.map(({ name, address }) => ({ Name: name, IP: address })) }
      : {}),
  };
}

function shownAddresses(
  { name, gateway, ipamConfig, pool, six, configOnly }: NetworkRecord,
  release: Release,
): NetworkResource['IPAM']['Config'] {
  const { includesBridgeGateway, none } = valueIn(release, NETWORK_ADDRESSES);
  const showsAllocated = valueIn(release, SHOWS_ALLOCATED_GATEWAY);
  if (ipamConfig.length === 0 || (configOnly && showsAllocated)) return none as never[];
  if (showsAllocated && pool)
    return ipamConfig.map(({ AuxiliaryAddresses, ...config }) => {
      const chosen = isIPv6(config) ? six?.gateway : config.Subnet === pool.subnet && gateway;
      return {
        ...config,
        ...(chosen && { Gateway: chosen }),
        ...(AuxiliaryAddresses && { AuxiliaryAddresses }),
      };
    });
  const own = name === 'bridge' && includesBridgeGateway ? { Gateway: gateway } : {};
  return ipamConfig.map((config) => ({ ...config, ...own }));
}

function containersOf(network: NetworkRecord): Record<string, EndpointResource> {
  const containers: Record<string, EndpointResource> = {};
  for (const endpoint of network.endpoints.values()) {
    const { address, prefixLength } = endpoint;
    containers[endpoint.owner] = {
      Name: endpoint.name,
      EndpointID: endpoint.id,
      MacAddress: endpoint.mac,
      IPv4Address: address === '' ? '' : `${address}/${prefixLength}`,
      IPv6Address:
        endpoint.address6 === '' ? '' : `${endpoint.address6}/${network.six!.prefixLength}`,
    };
  }
  return sorted(containers);
}

/** A swarm network as a manager shows it. */
export function swarmNetworkView(network: Network, release: Release): NetworkResource {
  const configs = network.IPAMOptions?.Configs ?? [];
  return {
    Name: network.Spec.Name,
    Id: network.ID,
    Created: network.CreatedAt,
    Scope: 'swarm',
    // The driver name is empty until the allocator assigns the network a subnet.
    Driver: network.DriverState.Name ?? '',
    ...valueIn(release, NETWORK_FIELDS),
    EnableIPv6: network.Spec.IPv6Enabled ?? false,
    IPAM: {
      Driver: network.IPAMOptions?.Driver.Name ?? 'default',
      Options: null,
      Config: configs.map((config) => ({ ...config })),
    },
    Internal: network.Spec.Internal ?? false,
    Attachable: network.Spec.Attachable ?? false,
    Ingress: network.Spec.Ingress ?? false,
    ConfigFrom: { Network: '' },
    ConfigOnly: false,
    Containers: null as unknown as Record<string, unknown>,
    Options: network.DriverState.Options ?? null,
    Labels: Object.keys(network.Spec.Labels).length === 0 ? null : network.Spec.Labels,
  };
}

function isWayOut({ overlay, internal }: NetworkRecord, release: Release): boolean {
  return !overlay && (!internal || valueIn(release, NETWORK_ADDRESSES).internalGateway);
}

function endpointView(
  container: ContainerState,
  attachment: Attachment,
  network: NetworkRecord | undefined,
  release: Release,
) {
  const { endpoint } = attachment;
  const six = endpoint && endpoint.address6 !== '' ? network?.six : undefined;
  const settings: EndpointSettings = {
    IPAMConfig: attachment.ipamConfig,
    Links: attachment.links === null ? null : [...attachment.links],
    Aliases: attachment.aliases === null ? null : [...attachment.aliases],
    NetworkID: attachment.networkId,
    EndpointID: endpoint?.id ?? '',
    Gateway: endpoint && network && isWayOut(network, release) ? network.gateway : '',
    IPAddress: endpoint?.address ?? '',
    IPPrefixLen: endpoint?.prefixLength ?? 0,
    IPv6Gateway: six?.gateway ?? '',
    GlobalIPv6Address: endpoint?.address6 ?? '',
    GlobalIPv6PrefixLen: six?.prefixLength ?? 0,
    MacAddress: endpoint?.mac ?? attachment.mac,
    DriverOpts: attachment.driverOpts,
  };
  if (!valueIn(release, HAS_DNS_NAMES)) return settings;
  const { requestedAliases, hasDnsNames } = attachment;
  const names = [container.name, ...(requestedAliases ?? [])];
  return withMovedFields(release, {
    ...settings,
    Aliases: requestedAliases && [...requestedAliases],
    GwPriority: 0,
    DNSNames: hasDnsNames ? withOwnNames(names, container.config) : null,
  });
}

/** Returns the API's `NetworkSettings.Networks`, sorted by name as Go prints maps. */
export function endpointViews(
  container: ContainerState,
  networkById: (id: string) => NetworkRecord | undefined,
  release: Release,
): Record<string, EndpointSettings> {
  const views: Record<string, EndpointSettings> = {};
  for (const name of [...container.attachments.keys()].sort()) {
    const attachment = container.attachments.get(name)!;
    views[name] = endpointView(container, attachment, networkById(attachment.networkId), release);
  }
  return views;
}

export function settingsView(
  container: ContainerState,
  networkById: (id: string) => NetworkRecord | undefined,
  release: Release,
): NetworkSettings {
  const networks = endpointViews(container, networkById, release);
  const plain = networks['bridge'];
  return withMovedFields<NetworkSettings>(release, {
    Bridge: '',
    SandboxID: container.sandboxId,
    HairpinMode: false,
    LinkLocalIPv6Address: '',
    LinkLocalIPv6PrefixLen: 0,
    Ports: sorted(portsView(container)),
    SandboxKey: container.sandboxKey,
    SecondaryIPAddresses: null,
    SecondaryIPv6Addresses: null,
    EndpointID: plain?.EndpointID ?? '',
    Gateway: plain?.Gateway ?? '',
    GlobalIPv6Address: '',
    GlobalIPv6PrefixLen: 0,
    IPAddress: plain?.IPAddress ?? '',
    IPPrefixLen: plain?.IPPrefixLen ?? 0,
    IPv6Gateway: '',
    MacAddress: plain?.MacAddress ?? '',
    Networks: networks,
  });
}

/**
 * True if the API should show the container's exposed and published ports: it must be running, with its own
 * network namespace and an IP address.
 */
function showsPorts(container: ContainerState): boolean {
  if (!container.sandbox || container.sandbox.borrowed) return false;
  return [...container.attachments.values()].some(
    ({ endpoint }) => (endpoint?.address ?? '') !== '',
  );
}

/** `80` and `80/tcp` are the same port. */
function plainKey(key: string): string {
  const port = parsePort(key);
  return port ? `${port.number}/${port.protocol}` : '';
}

function shownPorts({ config, mappings }: ContainerState) {
  const keys = new Set(sortPorts(config.exposedPorts).map(plainKey));
  keys.delete('');
  return [...keys].map((key) => ({
    key,
    port: parsePort(key)!,
    bound: mappings.filter((mapping) => plainKey(mapping.key) === key),
  }));
}

function portsView(container: ContainerState): NetworkSettings['Ports'] {
  const ports: NetworkSettings['Ports'] = {};
  if (!showsPorts(container)) return ports;
  for (const { key, bound } of shownPorts(container)) {
    ports[key] =
      bound.length === 0
        ? null
        : bound.map(({ hostIp, publicPort }) => ({
            HostIp: hostIp,
            HostPort: String(publicPort),
          }));
  }
  return ports;
}

/** Returns a container's `Ports` field for `GET /containers/json`. */
export function portSummaries(container: ContainerState): PortSummary[] {
  const list: PortSummary[] = [];
  if (!showsPorts(container)) return list;
  for (const { port, bound } of shownPorts(container)) {
    for (const { hostIp, publicPort } of bound)
      list.push({
        IP: hostIp,
        PrivatePort: port.number,
        PublicPort: publicPort,
        Type: port.protocol,
      });
    if (bound.length === 0) list.push({ PrivatePort: port.number, Type: port.protocol });
  }
  return list;
}
