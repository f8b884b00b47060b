/** The default address pools of `swarm init` (moby `daemon/cluster/swarm.go` validateAddrPools). */
import { isIpv4 } from './addresses.ts';

/**
 * Validates the pools and returns the daemon's error message, if any. A `subnetSize` of 0 means the default.
 * Pools may overlap.
 */
export function checkPools(pools: readonly string[], subnetSize: number): string | undefined {
  if (subnetSize > 29) return `subnet size is out of range: ${subnetSize}`;
  for (const pool of pools) {
    const [, address = '', bits = ''] = /^([\d.]+)\/(\d+)$/.exec(pool) ?? [];
    if (!isIpv4(address) || Number(bits) > 32)
      return `invalid base pool ${pool}: invalid CIDR address: ${pool}`;
    const size = subnetSize || 24;
    if (Number(bits) > size)
      return `invalid CIDR: ${JSON.stringify(pool)}. Subnet size is too small for pool: ${size}`;
  }
  return undefined;
}
