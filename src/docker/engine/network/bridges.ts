/**
 * Bridge networks (libnetwork `drivers/bridge`): the predefined ones, user-defined ones, and docker_gwbridge,
 * which is created when a sandbox on an overlay network first needs external connectivity.
 */
import type { ApiError, Labels } from '../../../api/index.ts';
import { isApiError } from '../../../api/index.ts';
import type { NetworkStack } from '../../../linux/kernel/index.ts';
import {
  hexBytes,
  ESP_BYTES,
  VXLAN_BYTES,
  linkLocalOf,
  parseCidr,
} from '../../../linux/kernel/index.ts';
import type { Runtime } from '../../../lib/base/index.ts';
import { newId } from '../ids.ts';
import { recordSubnetRefusal } from './evidence.ts'; // deferred
import { AddressPool, type PoolBook } from './ipam.ts';
import { isIPv6, subnet6Of } from './ipam6.ts';
import { bridgeRuleFailure } from './missing-chains.ts';
import { NameBook } from './name-book.ts';
import type { NetworkConfiguration } from './network-configuration.ts';
import type { SavedNetwork } from './network-disk.ts';
import type { NetworkRecord } from './records.ts';

/** Dependencies for creating networks. */
export interface BridgeMaker {
  readonly runtime: Runtime;
  readonly stack: NetworkStack;
  readonly pools: PoolBook;
  readonly networks: ReadonlyMap<string, NetworkRecord>;
}

export const GWBRIDGE_OPTIONS: Labels = Object.freeze({
  'com.docker.network.bridge.enable_icc': 'false',
  'com.docker.network.bridge.enable_ip_masquerade': 'true',
  'com.docker.network.bridge.name': 'docker_gwbridge',
});

/** Creates a network with its address pool and, for a bridge, its device and rules. */
export function makeNetwork(
  maker: BridgeMaker,
  configuration: NetworkConfiguration,
  saved?: Partial<SavedNetwork>,
  /** Driver validation, called after the addresses are allocated. */
  flawOf?: (configuration: NetworkConfiguration) => ApiError | undefined,
): NetworkRecord | ApiError {
  const id = saved?.id ?? newId(maker.runtime.random('networks'));
  const { driver } = configuration;
  if (driver === 'host' || driver === 'null' || configuration.configOnly)
    return record(id, configuration, undefined, '', '');
  const given = configuration.ipamConfig.find((config) => !isIPv6(config));
  const pool = maker.pools.request(saved?.subnet ?? given?.Subnet, given?.IPRange);
  if (isApiError(pool)) {
    recordSubnetRefusal(maker, configuration.name, saved?.subnet ?? given?.Subnet);
    return pool;
  }
  const flaw = flawOf?.(configuration);
  if (flaw) {
    maker.pools.release(pool);
    return flaw;
  }
  const gateway = takeGateway(pool, saved?.gateway ?? given?.Gateway);
  if (typeof gateway !== 'string') {
    maker.pools.release(pool);
    return gateway;
  }
  const auxiliary = takeAuxiliary(configuration.name, pool, given?.AuxiliaryAddresses ?? {});
  if (auxiliary) {
    maker.pools.release(pool);
    return auxiliary;
  }
  if (driver !== 'bridge') return record(id, configuration, pool, gateway, '');
  const bridgeName =
    configuration.options['com.docker.network.bridge.name'] ?? `br-${id.slice(0, 12)}`;
  const failure = bridgeRuleFailure(
    maker.stack.host,
    bridgeName,
    pool.subnet,
    configuration.internal,
  );
  if (failure) {
    maker.pools.release(pool);
    return failure;
  }
  const network = record(id, configuration, pool, gateway, bridgeName);
  buildBridge(maker, network);
  return network;
}

/** Reserves auxiliary addresses, which belong to other hosts (libnetwork `network.go: ipamAllocateVersion`). */
function takeAuxiliary(network: string, pool: AddressPool, given: Labels): ApiError | undefined {
  for (const [key, address] of Object.entries(given)) {
    const pair = `(${key}:${address})`;
    if (parseCidr(`${address}/32`) === undefined) {
      const message = `non parsable secondary ip address ${pair} passed for network ${network}`;
      return { status: 500, message };
    }
    if (!pool.has(address)) {
      const message = `auxiliary address: ${pair} must belong to the master pool: ${pool.subnet}`;
      return { status: 403, message };
    }
    const refused = pool.takeThis(address);
    if (refused) {
      const message = `failed to allocate secondary ip address ${pair}: ${refused.message}`;
      return { status: 500, message };
    }
  }
  return undefined;
}

function takeGateway(pool: AddressPool, given: string | undefined): string | ApiError {
  if (given === undefined || given === '') return pool.takeLowest();
  const refused = pool.takeThis(given);
  if (!refused) return given;
  const message = `failed to allocate gateway (${given}): ${refused.message}`;
  return { status: refused.status, message };
}

function record(
  id: string,
  configuration: NetworkConfiguration,
  pool: AddressPool | undefined,
  gateway: string,
  bridgeName: string,
): NetworkRecord {
  const [four, six] = [false, true].map((is) =>
    configuration.ipamConfig.filter((c) => isIPv6(c) === is),
  );
  const own = four!.length === 0 && pool !== undefined;
  return {
    id,
    name: configuration.name,
    driver: configuration.configOnly ? 'null' : configuration.driver,
    created: configuration.createdUs,
    scope: 'local',
    internal: configuration.internal,
    attachable: configuration.attachable,
    ingress: false,
    enableIPv6: configuration.enableIPv6,
    configOnly: configuration.configOnly,
    configFrom: configuration.configFrom,
    options: configuration.options,
    labels: configuration.labels,
    ipamDriver: configuration.ipamDriver,
    ipamOptions: configuration.ipamOptions,
    ipamConfig: own ? [{ Subnet: pool.subnet, Gateway: gateway }, ...six!] : [...four!, ...six!],
    userSubnet: !own,
    pool,
    gateway,
    prefixLength: pool?.prefix.length ?? 0,
    six: configuration.enableIPv6 ? subnet6Of(configuration.ipamConfig) : undefined,
    bridgeName,
    endpoints: new Map(),
    names: new NameBook(),
    overlay: undefined,
  };
}

/** The network's MTU: the option `com.docker.network.driver.mtu`, or 1500. */
export function mtuOf({ options }: Pick<NetworkRecord, 'options'>): number {
  return Number(options['com.docker.network.driver.mtu'] ?? 0) || 1500;
}

function buildBridge(maker: BridgeMaker, network: NetworkRecord): void {
  const { stack } = maker;
  const random = maker.runtime.random('networks').uint32();
  const icc = !/^[0fF]/.test(network.options['com.docker.network.bridge.enable_icc'] ?? '');
  const bridge = stack.addBridge(
    stack.host,
    network.bridgeName,
    {
      cidr: `${network.gateway}/${network.prefixLength}`,
      mac: `02:42:${hexBytes(random, 4)}`,
      mtu: mtuOf(network),
    },
    { internal: network.internal, icc },
  );
  if (network.six) {
    const { gateway, prefixLength } = network.six;
    const addresses = [`${gateway}/${prefixLength}`, `${linkLocalOf(bridge.mac)}/64`, 'fe80::1/64'];
    for (const cidr of addresses) stack.addAddress(stack.host, bridge, cidr);
  }
  if (network.internal) return;
  const subnet = network.pool!.subnet;
  stack.host.dockerNatRules.push({ kind: 'masquerade', subnet, bridge: network.bridgeName });
}

/** Releases the network's addresses, device and rules. */
export function unmakeNetwork(maker: BridgeMaker, network: NetworkRecord): void {
  if (!network.pool) return;
  maker.pools.release(network.pool);
  removeBridge(maker, network);
}

/** Removes the device and the rules. */
export function removeBridge(maker: BridgeMaker, network: NetworkRecord): void {
  const { host } = maker.stack;
  const device = host.named(network.bridgeName);
  if (device) maker.stack.removeDevice(host, device.index);
  host.dockerNatRules = host.dockerNatRules.filter(
    (rule) => !('bridge' in rule && rule.kind !== 'publish') || rule.bridge !== network.bridgeName,
  );
}

/** True if the address is in the network's user-specified subnet. */
export function inUserSubnet(network: NetworkRecord, address: string): boolean {
  if (network.pool) return network.pool.has(address);
  return network.ipamConfig.some(({ Subnet }) => {
    const parsed = Subnet === undefined ? undefined : parseCidr(Subnet);
    const own = parseCidr(`${address}/32`);
    if (!parsed || !own) return false;
    return new AddressPool(parsed.prefix, parsed.prefix).has(address);
  });
}

/** The MTU inside an overlay network, which leaves room for the tunnel's headers (libnetwork `maxMTU`). */
export function overlayMtu(options: NetworkRecord['options']): number {
  const mtu = mtuOf({ options }) - VXLAN_BYTES;
  return 'encrypted' in options ? Math.floor((mtu - ESP_BYTES) / 4) * 4 : mtu;
}
