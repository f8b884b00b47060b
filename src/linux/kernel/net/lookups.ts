/** The steps of a name lookup that come before any DNS server is asked. */
import type { ResolveRequest } from '../network-calls.ts';
import { parseAddress } from './addresses.ts';
import { formatAddress6, parseAddress6 } from './ipv6.ts';
import type { RecordType } from './names.ts';
import type { NetNamespace } from './namespace.ts';

/**
 * The DNS record types to query, most preferred first. A host lookup asks for IPv6 addresses too, and prefers
 * them (RFC 6724), if the caller's network namespace has a routable IPv6 address.
 */
export function recordsFor(ns: NetNamespace, type: ResolveRequest['type']): readonly RecordType[] {
  if (type !== 'host') return [type];
  for (const { addresses } of ns.interfaces.values())
    if (addresses.some((cidr) => cidr.includes(':') && !/^(fe80|::1)/.test(cidr)))
      return ['AAAA', 'A'];
  return ['A'];
}

/** Resolves a numeric address to itself. Returns undefined for any other name. */
export function numericAddress(name: string): string | undefined {
  if (parseAddress(name) !== undefined) return name;
  const value = parseAddress6(name);
  return value === undefined ? undefined : formatAddress6(value);
}
