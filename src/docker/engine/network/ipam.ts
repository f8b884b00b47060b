/**
 * Address pools of local networks (libnetwork `ipam/allocator.go`, `ipamutils`): tracks the subnets in use
 * and the lowest free address of each. Swarm networks get their subnets and addresses from the managers;
 * their pools are registered here only to keep local networks from overlapping them.
 */
import type { ApiError } from '../../../api/index.ts';
import {
  formatAddress,
  formatPrefix,
  parseAddress,
  parseCidr,
  prefixHas,
  prefixSize,
  prefixesOverlap,
  type Prefix,
} from '../../../linux/kernel/index.ts';

type PoolSettings = readonly { readonly base: string; readonly size: number }[];

const BUILT_IN_POOLS: PoolSettings = Object.freeze([
  ...['17.0.0/16', '18.0.0/15', '20.0.0/14', '24.0.0/13'].map((rest) => ({
    base: `172.${rest}`,
    size: 16,
  })),
  { base: '192.168.0.0/16', size: 20 },
]);
/** The number of subnets that Drydock uses from each address pool. */
const SUBNETS_MAX = 4096;

function subnetsOf(pools: PoolSettings): Prefix[] {
  return pools.flatMap(({ base, size }) => {
    const whole = parseCidr(base)?.prefix;
    if (!whole) return [];
    const length = Math.min(SUBNETS_MAX, prefixSize(whole.length) / prefixSize(size));
    return Array.from({ length }, (_, i) => ({
      base: whole.base + i * prefixSize(size),
      length: size,
    }));
  });
}

const OVERLAP: ApiError = Object.freeze({
  status: 403,
  message: 'Pool overlaps with other one on this address space',
});
const NO_POOL: ApiError = Object.freeze({
  status: 500,
  message:
    'could not find an available, non-overlapping IPv4 address pool among the defaults to ' +
    'assign to the network',
});
const IN_USE: ApiError = Object.freeze({ status: 403, message: 'Address already in use' });
const OUT_OF_RANGE: ApiError = Object.freeze({
  status: 500,
  message: 'Requested address is out of range',
});
const EXHAUSTED: ApiError = Object.freeze({
  status: 503,
  message: 'no available IPv4 addresses on this address pool',
});

/** Addresses of one subnet. */
export class AddressPool {
  readonly prefix: Prefix;
  /** The range to allocate from: the whole subnet, or `--ip-range`. */
  readonly range: Prefix;
  private readonly taken = new Set<number>();

  constructor(prefix: Prefix, range: Prefix) {
    this.prefix = prefix;
    this.range = range;
    if (prefix.length >= 31) return;
    this.taken.add(prefix.base);
    this.taken.add(prefix.base + prefixSize(prefix.length) - 1);
  }

  /** Allocates the lowest free address in the range. */
  takeLowest(): string | ApiError {
    const end = this.range.base + prefixSize(this.range.length);
    for (let value = this.range.base; value < end; value++) {
      if (this.taken.has(value)) continue;
      this.taken.add(value);
      return formatAddress(value);
    }
    return EXHAUSTED;
  }

  /** Allocates a specific address. Returns an error if it is out of range or in use. */
  takeThis(address: string): ApiError | undefined {
    const value = parseAddress(address);
    if (value === undefined || !prefixHas(this.prefix, value)) return OUT_OF_RANGE;
    if (this.taken.has(value)) return IN_USE;
    this.taken.add(value);
    return undefined;
  }

  release(address: string): void {
    const value = parseAddress(address);
    if (value !== undefined) this.taken.delete(value);
  }

  has(address: string): boolean {
    const value = parseAddress(address);
    return value !== undefined && prefixHas(this.prefix, value);
  }

  get status() {
    const inRange = [...this.taken].filter((value) => prefixHas(this.range, value));
    return {
      IPsInUse: this.taken.size,
      DynamicIPsAvailable: prefixSize(this.range.length) - inRange.length,
    };
  }

  get subnet(): string {
    return formatPrefix(this.prefix);
  }
}

/** All subnets in use on this node. */
export class PoolBook {
  private readonly foreign: readonly Prefix[];
  private readonly settings;
  private readonly used: Prefix[] = [];
  /** Where the next search starts. A released pool is not reused until the search wraps around to it. */
  private next = 0;

  /**
   * `foreign` lists the subnets that exist outside Docker (the LAN), which predefined pools must not overlap.
   */
  constructor(foreign: readonly Prefix[], settings = BUILT_IN_POOLS) {
    this.foreign = foreign;
    this.settings = settings;
  }

  /** Allocates a predefined pool, or the given subnet with an optional range. */
  request(subnet: string | undefined, range: string | undefined): AddressPool | ApiError {
    if (subnet === undefined || subnet === '') return this.requestPredefined();
    const parsed = parseCidr(subnet);
    if (!parsed) return invalid('subnet', subnet);
    let inner = parsed.prefix;
    if (range !== undefined && range !== '') {
      const cut = parseCidr(range);
      if (!cut) return invalid('sub-pool', range);
      inner = cut.prefix;
    }
    if (this.used.some((one) => prefixesOverlap(one, parsed.prefix))) return OVERLAP;
    this.used.push(parsed.prefix);
    return new AddressPool(parsed.prefix, inner);
  }

  private requestPredefined(): AddressPool | ApiError {
    const pools = subnetsOf(this.settings);
    for (let i = 0; i < pools.length; i++) {
      const at = (this.next + i) % pools.length;
      const prefix = pools[at]!;
      if ([...this.used, ...this.foreign].some((one) => prefixesOverlap(one, prefix))) continue;
      this.next = at + 1;
      this.used.push(prefix);
      return new AddressPool(prefix, prefix);
    }
    return NO_POOL;
  }

  release(pool: AddressPool): void {
    const { base, length } = pool.prefix;
    const at = this.used.findIndex((one) => one.base === base && one.length === length);
    if (at >= 0) this.used.splice(at, 1);
  }
}

/** Reports the first subnet that is not valid CIDR notation. The engine rejects it before asking the swarm. */
export function checkSubnets(
  configs: readonly { readonly Subnet?: string; readonly IPRange?: string }[],
): ApiError | undefined {
  for (const { Subnet = '', IPRange = '' } of configs) {
    if (Subnet !== '' && !parseCidr(Subnet)) return invalid('subnet', Subnet);
    if (IPRange !== '' && !parseCidr(IPRange)) return invalid('subpool', IPRange);
  }
  return undefined;
}

function invalid(what: string, text: string): ApiError {
  const message = `Invalid ${what} ${text} : invalid CIDR address: ${text}`;
  return { status: 500, message };
}
