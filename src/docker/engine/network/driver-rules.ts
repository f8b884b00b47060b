/**
 * Driver validation of new networks (libnetwork `drivers/bridge/bridge.go`: validate and conflicts,
 * `drivers/macvlan/macvlan_network.go`).
 */
import type { ApiError, Labels } from '../../../api/index.ts';
import { parseCidr } from '../../../linux/kernel/index.ts';
import { isIPv6, overlap6, subnet6Of } from './ipam6.ts';
import type { NetworkConfiguration } from './network-configuration.ts';
import type { NetworkHost } from './network-host.ts';

const BRIDGE_NAME = 'com.docker.network.bridge.name';
/** IFNAMSIZ without the terminating NUL. */
const INTERFACE_NAME_MAX = 15;

export function driverFlaw(
  on: NetworkHost,
  configuration: NetworkConfiguration,
): ApiError | undefined {
  const hasIPv6 = configuration.ipamConfig.some(isIPv6);
  if (configuration.enableIPv6 && !hasIPv6) {
    const what = 'could not find an available, non-overlapping IPv6 address pool';
    return { status: 404, message: `${what} among the defaults to assign to the network` };
  }
  const mine = subnet6Of(configuration.ipamConfig);
  for (const { ipamConfig } of on.networks.values()) {
    const other = subnet6Of(ipamConfig);
    if (mine && other && overlap6(mine, other))
      return { status: 403, message: 'Pool overlaps with other one on this address space' };
  }
  if (configuration.configOnly) return undefined;
  return configuration.driver === 'bridge'
    ? bridgeFlaw(on, configuration)
    : parentFlaw(on, configuration);
}

function bridgeFlaw(on: NetworkHost, { ipamConfig, options }: NetworkConfiguration) {
  if ([true, false].some((six) => ipamConfig.filter((c) => isIPv6(c) === six).length > 1)) {
    const message = "bridge driver doesn't support multiple subnets";
    return { status: 400, message };
  }
  const unread = Object.entries(options).find(([key, value]) => optionFlaw(key, value));
  if (unread) {
    const [key, value] = unread;
    const message = `failed to parse ${key} value: ${value} (${optionFlaw(key, value)!})`;
    return { status: 500, message };
  }
  const name = options[BRIDGE_NAME];
  if (name === undefined) return undefined;
  if (name.length > INTERFACE_NAME_MAX) {
    const message = 'failed to check bridge interface existence: numerical result out of range';
    return { status: 500, message };
  }
  for (const other of on.networks.values()) {
    if (other.bridgeName !== name) continue;
    const id = on.nextNetworkId();
    const message =
      `cannot create network ${id} (${name}): conflicts with network ${other.id} (${name}): ` +
      'networks have same bridge name';
    return { status: 403, message };
  }
  return undefined;
}

/** Returns the error for an invalid bridge option, like libnetwork's `networkConfiguration.fromLabels`. */
function optionFlaw(key: string, value: string): string | undefined {
  if (key === 'com.docker.network.driver.mtu')
    return /^[+-]?\d+$/.test(value)
      ? undefined
      : `strconv.Atoi: parsing ${JSON.stringify(value)}: invalid syntax`;
  if (/^com\.docker\.network\.(bridge\.host_binding_ipv4|host_ipv4)$/.test(key))
    return parseCidr(`${value}/32`) ? undefined : 'nil ip';
  const isFlag =
    /^com\.docker\.network\.(bridge\.(enable_ip_masquerade|enable_icc|inhibit_ipv4|default_bridge)|enable_ipv6)$/;
  if (!isFlag.test(key) || /^(1|t|T|true|TRUE|True|0|f|F|false|FALSE|False)$/.test(value))
    return undefined;
  return `strconv.ParseBool: parsing ${JSON.stringify(value)}: invalid syntax`;
}

/** The modes that the macvlan and ipvlan drivers support. The first mode of each is its default. */
const MODES = {
  macvlan: ['bridge', 'private', 'passthru', 'vepa'],
  ipvlan: ['l2', 'l3'],
} as const;

function modeFlaw(driver: 'macvlan' | 'ipvlan', options: Labels): ApiError | undefined {
  const mode = options[`${driver}_mode`] ?? '';
  const known: readonly string[] = MODES[driver];
  if (mode === '' || known.includes(mode)) return undefined;
  const what = `requested ${driver} mode '${mode}' is not valid`;
  return { status: 500, message: `${what}, '${known[0]!}' mode is the ${driver} driver default` };
}

/**
 * Validates the parent interface of a macvlan or ipvlan network, or the VLAN subinterface to be created on
 * it.
 */
function parentFlaw(
  on: NetworkHost,
  { driver, options }: NetworkConfiguration,
): ApiError | undefined {
  if (driver !== 'macvlan' && driver !== 'ipvlan') return undefined;
  const mode = modeFlaw(driver, options);
  if (mode) return mode;
  const { parent = '' } = options;
  // Fail as on the real hosts that we recorded, whose kernel supports neither dummy devices nor VLANs.
  if (parent === '') return { status: 500, message: 'operation not supported' };
  if (parent === 'lo') {
    const message = `loopback interface is not a valid ${driver} parent link`;
    return { status: 500, message };
  }
  for (const other of on.networks.values()) {
    if (other.driver !== driver || other.options['parent'] !== parent) continue;
    const name = `${driver === 'macvlan' ? 'dm' : 'di'}-${other.id.slice(0, 12)}`;
    const message = `network ${name} is already using parent interface ${parent}`;
    return { status: 500, message };
  }
  const [device, vlan] = parent.split('.') as [string, string?];
  if (!on.stack.host.named(parent) && vlan === undefined) {
    const message = `invalid subinterface vlan name ${parent}, example formatting is eth0.10`;
    return { status: 500, message };
  }
  if (!on.stack.host.named(device)) {
    const message = `failed to find master interface ${device} on the Docker host: Link not found`;
    return { status: 500, message };
  }
  if (!on.stack.host.named(parent)) {
    const message = `failed to create ${parent} vlan link: operation not supported`;
    return { status: 500, message };
  }
  return undefined;
}
