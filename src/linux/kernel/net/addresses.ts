/** IPv4 arithmetic. Addresses and prefixes are strings at every API boundary and 32-bit numbers internally. */

import { memoized } from '../../../lib/base/index.ts';
import { formatPrefix6, parseAddress6, parseCidr6, prefixHas6 } from './ipv6.ts';

const ZERO = '0'.charCodeAt(0);

/** Parses an address such as 192.168.0.11 into a number; undefined if it is not a dotted quad. */
export function parseAddress(text: string): number | undefined {
  let value = 0;
  let at = 0;
  for (let part = 0; part < 4; part++) {
    if (part > 0 && text[at++] !== '.') return undefined;
    const start = at;
    let octet = 0;
    for (; at < text.length && text[at] !== '.'; at++) {
      const digit = text.charCodeAt(at) - ZERO;
      if (digit < 0 || digit > 9) return undefined;
      octet = octet * 10 + digit;
    }
    if (at === start || at - start > 3 || octet > 255) return undefined;
    value = value * 256 + octet;
  }
  return at === text.length ? value : undefined;
}

export function formatAddress(value: number): string {
  const at = (shift: number) => Math.floor(value / shift) % 256;
  return `${at(16777216)}.${at(65536)}.${at(256)}.${at(1)}`;
}

/** A network prefix. `base` has no host bits. */
export interface Prefix {
  readonly base: number;
  readonly length: number;
}

/** Number of addresses in a prefix of this length. */
export function prefixSize(length: number): number {
  // `<<` is much faster than `**`, but overflows a signed 32-bit integer for /0 and /1.
  return length > 1 && length <= 32 ? 1 << (32 - length) : 2 ** (32 - length);
}

/** Parses "10.0.0.5/24" into prefix and address; undefined if it is not CIDR notation. */
export function parseCidr(text: string): { prefix: Prefix; address: number } | undefined {
  const slash = text.indexOf('/');
  if (slash < 0) return undefined;
  const address = parseAddress(text.slice(0, slash));
  const digits = text.slice(slash + 1);
  if (address === undefined || !/^[0-9]{1,2}$/.test(digits)) return undefined;
  const length = Number(digits);
  if (length > 32) return undefined;
  return { prefix: prefixOf(address, length), address };
}

/** A cached `parseCidr`, for the routes and rules that every connection passes. */
export const parseSubnet = memoized(256, parseCidr);

export function prefixOf(address: number, length: number): Prefix {
  const size = prefixSize(length);
  return { base: Math.floor(address / size) * size, length };
}

export function formatPrefix(prefix: Prefix): string {
  return `${formatAddress(prefix.base)}/${prefix.length}`;
}

export function prefixHas(prefix: Prefix, address: number): boolean {
  return address >= prefix.base && address < prefix.base + prefixSize(prefix.length);
}

export function prefixesOverlap(a: Prefix, b: Prefix): boolean {
  return prefixHas(a, b.base) || prefixHas(b, a.base);
}

/** True if the address is in the subnet. Supports IPv4 and IPv6. */
export function cidrHas(cidr: string, address: string): boolean {
  if (cidr.includes(':') || address.includes(':')) {
    const prefix = parseCidr6(cidr)?.prefix;
    const value = parseAddress6(address);
    return prefix !== undefined && value !== undefined && prefixHas6(prefix, value);
  }
  const prefix = parseCidr(cidr)?.prefix;
  const value = parseAddress(address);
  return prefix !== undefined && value !== undefined && prefixHas(prefix, value);
}

/** The subnet of an interface's address, in CIDR notation. Supports IPv4 and IPv6. */
export function subnetOf(cidr: string): string | undefined {
  const prefix6 = parseCidr6(cidr)?.prefix;
  if (prefix6) return formatPrefix6(prefix6);
  const prefix = parseCidr(cidr)?.prefix;
  return prefix && formatPrefix(prefix);
}

/** True for 127.0.0.0/8. */
export function isLoopback(address: string): boolean {
  return address.startsWith('127.');
}

/** The MAC address Docker assigns to an interface: 02:42 followed by the four bytes of the IP address. */
export function dockerMac(address: string): string {
  const value = parseAddress(address) ?? 0;
  return `02:42:${hexBytes(value, 4)}`;
}

/** The lowest bytes of a number, most significant first, as MAC addresses are written. */
export function hexBytes(value: number, count: number): string {
  const parts: string[] = [];
  for (let i = 0; i < count; i++) {
    parts.unshift((Math.floor(value / 256 ** i) % 256).toString(16).padStart(2, '0'));
  }
  return parts.join(':');
}
