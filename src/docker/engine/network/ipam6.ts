/** IPv6 subnets and addresses of networks, allocated the same way as IPv4 ones (libnetwork `ipam`). */
import type { ApiError } from '../../../api/index.ts';
import {
  formatAddress6,
  parseAddress6,
  parseCidr6,
  prefixHas6,
  type Prefix6,
} from '../../../linux/kernel/index.ts';
import type { IpamConfig } from './network-configuration.ts';

const IN_USE: ApiError = Object.freeze({ status: 403, message: 'Address already in use' });
const EXHAUSTED: ApiError = Object.freeze({
  status: 503,
  message: 'no available IPv6 addresses on this address pool',
});

/** The IPv6 side of a network. */
export class Subnet6 {
  readonly prefix: Prefix6;
  private readonly range: Prefix6;
  private readonly taken = new Set<string>();
  readonly gateway: string;

  constructor(
    prefix: Prefix6,
    range: Prefix6,
    { Gateway: gateway = '', AuxiliaryAddresses: others = {} }: IpamConfig,
  ) {
    this.prefix = prefix;
    this.range = range;
    // The first address is the subnet-router anycast address.
    this.taken.add(formatAddress6(prefix.base));
    for (const text of Object.values(others)) this.takeThis(text);
    const value = parseAddress6(gateway);
    this.gateway = formatAddress6(value ?? prefix.base + 1n);
    this.taken.add(this.gateway);
  }

  /** Difference from Docker: a large count is rounded down to a double that fits into 64 bits. */
  get status() {
    const inRange = [...this.taken].filter((text) => prefixHas6(this.range, parseAddress6(text)!));
    const free = (1n << BigInt(128 - this.range.length)) - BigInt(inRange.length);
    return {
      IPsInUse: this.taken.size,
      DynamicIPsAvailable: Math.min(Number(free), 2 ** 64 - 2048),
    };
  }

  get prefixLength(): number {
    return this.prefix.length;
  }

  has(address: string): boolean {
    const value = parseAddress6(address);
    return value !== undefined && prefixHas6(this.prefix, value);
  }

  takeLowest(): string | ApiError {
    const end = this.range.base + (1n << BigInt(128 - this.range.length));
    for (let value = this.range.base; value < end; value++) {
      const address = formatAddress6(value);
      if (this.taken.has(address)) continue;
      this.taken.add(address);
      return address;
    }
    return EXHAUSTED;
  }

  /** Allocates a specific address and returns it in canonical form. */
  takeThis(text: string): string | ApiError {
    const address = formatAddress6(parseAddress6(text) ?? 0n);
    if (this.taken.has(address)) return IN_USE;
    this.taken.add(address);
    return address;
  }

  release(address: string): void {
    this.taken.delete(address);
  }
}

export const isIPv6 = ({ Subnet = '' }: IpamConfig): boolean => Subnet.includes(':');

/** The IPv6 subnet in the user's IPAM config; undefined if there is none. */
export function subnet6Of(configs: readonly IpamConfig[]): Subnet6 | undefined {
  const config = configs.find(isIPv6);
  const parsed = config && parseCidr6(config.Subnet!);
  if (!config || !parsed) return undefined;
  const range = parseCidr6(config.IPRange ?? '')?.prefix ?? parsed.prefix;
  return new Subnet6(parsed.prefix, range, config);
}

export function overlap6(a: Subnet6, b: Subnet6): boolean {
  return prefixHas6(a.prefix, b.prefix.base) || prefixHas6(b.prefix, a.prefix.base);
}
