/**
 * Network setup at daemon startup: restores the saved networks, and creates the default bridge from the daemon's
 * settings (moby `daemon/daemon_unix.go`, configureNetworking).
 */
import { isApiError, type ApiError } from '../../../api/index.ts';
import { assert } from '../../../lib/base/index.ts';
import { formatPrefix, parseCidr, prefixHas, type WallClock } from '../../../linux/kernel/index.ts';
import type { DaemonSettings } from '../settings.ts';
import { makeNetwork, type BridgeMaker } from './bridges.ts';
import {
  plainConfiguration,
  type IpamConfig,
  type NetworkConfiguration,
} from './network-configuration.ts';
import type { NetworkDisk } from './network-disk.ts';
import type { NetworkRecord } from './records.ts';

interface BootHost extends BridgeMaker {
  readonly clock: WallClock;
  readonly disk: NetworkDisk;
  readonly settings: DaemonSettings;
  readonly networks: Map<string, NetworkRecord>;
  addNetwork(configuration: NetworkConfiguration, oldId?: string): NetworkRecord | ApiError;
}

/** Returns an error message if the default bridge can't be created. */
export function bootNetworks(on: BootHost): string | undefined {
  const { disk, settings } = on;
  const options = {
    'com.docker.network.bridge.default_bridge': 'true',
    'com.docker.network.bridge.enable_icc': String(settings.icc ?? true),
    'com.docker.network.bridge.enable_ip_masquerade': String(settings['ip-masq'] ?? true),
    'com.docker.network.bridge.host_binding_ipv4': settings.ip || '0.0.0.0',
    'com.docker.network.bridge.name': 'docker0',
    'com.docker.network.driver.mtu': String(settings.mtu || 1500),
  };
  const pools = settings['default-address-pools'];
  const wanted = JSON.stringify([
    Object.values(options),
    settings.bip,
    settings['fixed-cidr'],
    pools,
  ]);
  let oldId: string | undefined;
  disk.forgetRuntime();
  for (const saved of disk.networks.values()) {
    if (saved.configuration.name === 'bridge' && disk.bridgeSettings !== wanted) {
      oldId = saved.id;
      continue;
    }
    const network = makeNetwork(on, saved.configuration, saved);
    assert(!isApiError(network), 'a saved network can be restored');
    on.networks.set(network.id, network);
  }
  if (disk.bridgeSettings === wanted) return undefined;
  const now = on.clock.now();
  const isFirst = on.networks.size === 0;
  if (isFirst) {
    on.addNetwork(plainConfiguration('none', 'null', now));
    on.addNetwork(plainConfiguration('host', 'host', now));
  }
  const ipamConfig =
    addressesOf(settings) ?? (isFirst && !pools ? [{ Subnet: '172.17.0.0/16' }] : []);
  // Reuse the old bridge network's ID, because stopped containers refer to it.
  const made = on.addNetwork(
    { ...plainConfiguration('bridge', 'bridge', now), options, ipamConfig },
    oldId,
  );
  if (isApiError(made))
    return `Error initializing network controller: error creating default "bridge" network: ${made.message}`;
  disk.bridgeSettings = wanted;
  return undefined;
}

function addressesOf({
  bip = '',
  'fixed-cidr': fixed = '',
}: DaemonSettings): IpamConfig[] | undefined {
  const range = parseCidr(fixed)?.prefix;
  const subnet = parseCidr(bip)?.prefix ?? range;
  if (!subnet) return undefined;
  const isInside = range && range.length >= subnet.length && prefixHas(subnet, range.base);
  return [
    {
      Subnet: formatPrefix(subnet),
      ...(isInside && { IPRange: formatPrefix(range) }),
      ...(bip !== '' && { Gateway: bip.split('/')[0]! }),
    },
  ];
}
