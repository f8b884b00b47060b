/**
 * Endpoint settings validation that reports all errors at once (moby `daemon/container_operations.go:
 * validateEndpointSettings`, `api/types/network/endpoint.go`).
 */
import type { ApiError, EndpointSettings } from '../../../api/index.ts';
import {
  REPORTS_ALL_NETWORK_ERRORS,
  valueIn,
  STATIC_ADDRESS_IN_ANY_SUBNET,
  type Release,
} from '../../../api/versions/index.ts';
import { parseAddress, parseAddress6, parseCidr } from '../../../linux/kernel/index.ts';
import { inUserSubnet } from './bridges.ts';
import type { ContainerNetworking } from './contract.ts';
import { isIPv6 } from './ipam6.ts';
import type { NetworkRecord } from './records.ts';

const ONLY_OWN = 'user specified IP address is supported on user defined networks only';
const NO_ALIAS = 'network-scoped alias is supported only for containers in user defined networks';
const NO_SUBNET =
  'user specified IP address is supported only when connecting to networks with user configured subnets';
/** A MAC address of 6, 8 or 20 bytes, as Go's `net.ParseMAC` accepts it. */
export const MAC =
  /^(?:[\da-f]{2}([:-])[\da-f]{2}(?:\1[\da-f]{2}){4}(?:(?:\1[\da-f]{2}){2}|(?:\1[\da-f]{2}){14})?|[\da-f]{4}(?:\.[\da-f]{4}){2}(?:\.[\da-f]{4}|(?:\.[\da-f]{4}){7})?)$/i;

/**
 * Returns an error message if the endpoint settings are invalid. `isOfAll` means that the network is
 * predefined on every node. `network` is undefined if no network has the requested name.
 */
export function settingsFlaw(
  settings: Partial<EndpointSettings>,
  isOfAll: boolean,
  network: NetworkRecord | undefined,
  release: Release,
): string | undefined {
  const { IPv4Address: four = '', IPv6Address: six = '' } = settings.IPAMConfig ?? {};
  const flaws: string[] = [];
  if (isOfAll && (four !== '' || six !== '')) flaws.push(ONLY_OWN);
  if (isOfAll && (settings.Aliases ?? []).length > 0) flaws.push(NO_ALIAS);
  if (four !== '' && !parseAddress(four)) flaws.push(`invalid IPv4 address: ${four}`);
  if (six !== '' && !parseAddress6(six)) flaws.push(`invalid IPv6 address: ${six}`);
  for (const address of settings.IPAMConfig?.LinkLocalIPs ?? [])
    if (!parseAddress(address) && !parseAddress6(address))
      flaws.push(`invalid link-local IP address: ${address}`);
  const inAny = valueIn(release, STATIC_ADDRESS_IN_ANY_SUBNET);
  if (network && four !== '')
    flaws.push(
      ...outside(four, inAny || (network.userSubnet && !isOfAll), inUserSubnet(network, four)),
    );
  const has6 = network?.ipamConfig.some(isIPv6) ?? false;
  if (network && six !== '')
    flaws.push(...outside(six, inAny || has6, network.six?.has(six) ?? false));
  const mac = settings.MacAddress ?? '';
  if (mac !== '' && !MAC.test(mac)) return `invalid MAC address ${mac}`;
  return flaws.length === 0 ? undefined : `invalid endpoint settings:\n${joined(flaws)}`;
}

function outside(address: string, isStatic: boolean, isInside: boolean): string[] {
  if (!isStatic) return [NO_SUBNET];
  return isInside ? [] : [`no configured subnet or ip-range contain the IP address ${address}`];
}

/** The error that prevents creating a container with these endpoint settings. */
export function refuseEndpoints(
  { endpoints, service }: ContainerNetworking,
  release: Release,
  find: (name: string) => NetworkRecord | undefined,
): ApiError | undefined {
  const refuse = (message: string) => ({ status: 400, message });
  const entries = Object.entries(endpoints);
  if (!valueIn(release, REPORTS_ALL_NETWORK_ERRORS)) {
    const names = entries.map(([name]) => name).sort();
    if (names.length > 1 && !service)
      return refuse(`Container cannot be connected to network endpoints: ${names.join(', ')}`);
    const given = entries.map(([, settings]) => settings?.IPAMConfig?.IPv4Address ?? '');
    const bad = given.find((text) => text !== '' && !parseCidr(`${text.split('/')[0]}/32`));
    return bad === undefined ? undefined : refuse(`invalid IPv4 address: ${bad}`);
  }
  if (service) return undefined;
  const flaws = entries.flatMap(([name, settings]) => {
    const prefix = `invalid config for network ${name}: `;
    if (!settings) return [`${prefix}EndpointsConfig is nil`];
    const flaw = settingsFlaw(settings, isPredefined(name), find(name), release);
    return flaw === undefined ? [] : [prefix + flaw];
  });
  return flaws.length === 0 ? undefined : refuse(joined(flaws));
}

export function isPredefined(name: string): boolean {
  return ['bridge', 'host', 'none', 'default'].includes(name);
}

/** Joins errors as moby does, indenting the continuation lines of each. */
export function joined(flaws: readonly string[]): string {
  if (flaws.length === 1) return flaws[0]!.trim();
  return `* ${flaws.map((flaw) => flaw.replaceAll('\n', '\n\t')).join('\n* ')}`;
}
