/**
 * Rules for connecting containers to networks, with the error messages of moby
 * `daemon/container_operations.go` and `runconfig/errors.go`.
 */
import type { ApiError, EndpointSettings } from '../../../api/index.ts';
import { REPORTS_ALL_NETWORK_ERRORS, valueIn, type Release } from '../../../api/versions/index.ts';
import type { ContainerNetworking } from './contract.ts';
import { isIPv6 } from './ipam6.ts';
import { inUserSubnet } from './bridges.ts';
import { isPredefined, settingsFlaw } from './endpoint-settings.ts';
import type { Attachment, ContainerState, NetworkRecord } from './records.ts';

export const CONFLICT_HOST: ApiError = Object.freeze({
  status: 400,
  message: 'container cannot be disconnected from host network or connected to host network',
});
export const CONFLICT_SHARED: ApiError = Object.freeze({
  status: 400,
  message:
    'container sharing network namespace with another container or host cannot be connected ' +
    'to any other network',
});
const CONFLICT_NONE: ApiError = Object.freeze({
  status: 400,
  message:
    'container cannot be connected to multiple networks with one of the networks in private ' +
    '(none) mode',
});
const NO_USER_ADDRESS: ApiError = Object.freeze({
  status: 400,
  message: 'user specified IP address is supported on user defined networks only',
});
const NO_USER_SUBNET: ApiError = Object.freeze({
  status: 400,
  message:
    'user specified IP address is supported only when connecting to networks with user ' +
    'configured subnets',
});
const NO_ALIAS: ApiError = Object.freeze({
  status: 400,
  message: 'network-scoped alias is supported only for containers in user defined networks',
});

export { isPredefined };

/** The name of the network that a network mode refers to; undefined if the mode is not a network. */
export function networkOfMode(mode: string): string | undefined {
  if (mode.startsWith('container:')) return undefined;
  return mode === '' || mode === 'default' ? 'bridge' : mode;
}

/** Returns an error if the container's network mode or current networks conflict with joining this network. */
export function checkMix(
  container: ContainerState,
  network: NetworkRecord,
  byName: (name: string) => NetworkRecord | undefined,
): ApiError | undefined {
  const mode = container.config.networkMode;
  if (mode.startsWith('container:')) return CONFLICT_SHARED;
  if (mode !== 'host' && network.driver === 'host') return CONFLICT_HOST;
  for (const name of container.attachments.keys()) {
    if (name === network.name) return undefined;
    const other = byName(name);
    if (!other) continue;
    if (other.driver === 'host' || network.driver === 'host') return CONFLICT_SHARED;
    if (other.driver === 'null' || network.driver === 'null') return CONFLICT_NONE;
  }
  return undefined;
}

/** Checks whether the network supports the requested endpoint settings. */
export function checkEndpoint(
  network: NetworkRecord,
  attachment: Attachment,
  isTask: boolean,
  release: Release,
): ApiError | undefined {
  if (valueIn(release, REPORTS_ALL_NETWORK_ERRORS)) {
    if (isTask || network.overlay) return undefined;
    const { ipamConfig: IPAMConfig, wantedMac: MacAddress } = attachment;
    const isPlain = isPredefined(network.name);
    const Aliases = isPlain && attachment.aliases ? [...attachment.aliases] : null;
    const flaw = settingsFlaw({ IPAMConfig, MacAddress, Aliases }, isPlain, network, release);
    return flaw === undefined ? undefined : { status: 400, message: flaw };
  }
  if (isPredefined(network.name)) {
    if (attachment.ipv4 !== undefined || attachment.ipv6 !== undefined) return NO_USER_ADDRESS;
    if ((attachment.aliases ?? []).length > 0) return NO_ALIAS;
    return undefined;
  }
  const { ipv4, ipv6 } = attachment;
  if (isTask || network.overlay) return undefined;
  if (ipv4 !== undefined && !network.userSubnet) return NO_USER_SUBNET;
  if (ipv6 !== undefined && !network.ipamConfig.some(isIPv6)) return NO_USER_SUBNET;
  const invalid = (address: string): ApiError => ({
    status: 500,
    message: `Invalid address ${address}: It does not belong to any of this network's subnets`,
  });
  if (ipv4 !== undefined && !inUserSubnet(network, ipv4)) return invalid(ipv4);
  return ipv6 !== undefined && network.six?.has(ipv6) === false ? invalid(ipv6) : undefined;
}

/** On a user-defined network, a container's short ID and hostname are aliases too (`updateNetworkConfig`). */
export function withOwnNames(
  aliases: readonly string[] | null,
  { containerId, hostname }: Pick<ContainerNetworking, 'containerId' | 'hostname'>,
): string[] {
  return [...new Set([...(aliases ?? []), containerId.slice(0, 12), hostname])];
}

export function addOwnNames(attachment: Attachment, { config }: ContainerState): void {
  attachment.aliases = withOwnNames(attachment.aliases, config);
  attachment.hasDnsNames = true;
}

/** Converts a request's endpoint settings to an attachment. */
export function newAttachment(settings: Partial<EndpointSettings> | null | undefined): Attachment {
  const ipamConfig = settings?.IPAMConfig ?? null;
  return {
    networkId: '',
    ipv4: ipamConfig?.IPv4Address || undefined,
    ipv6: ipamConfig?.IPv6Address || undefined,
    ipamConfig,
    links: settings?.Links ?? null,
    aliases: settings?.Aliases ?? null,
    requestedAliases: settings?.Aliases ?? null,
    hasDnsNames: false,
    driverOpts: settings?.DriverOpts ?? null,
    mac: settings?.MacAddress ?? '',
    wantedMac: settings?.MacAddress ?? '',
    endpoint: undefined,
  };
}
