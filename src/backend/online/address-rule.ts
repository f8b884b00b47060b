/** The rule for where the backend may connect on a student's behalf: which addresses, and which names. */
import { BlockList, SocketAddress, isIP } from 'node:net';
import { english } from '../../lib/base/index.ts';

type Family = 'ipv4' | 'ipv6';

/** An address in its canonical form, with an IPv4-mapped one as IPv4. Undefined if `text` isn't one. */
function parse(text: string): { address: string; family: Family } | undefined {
  if (isIP(text) === 4) return { address: text, family: 'ipv4' };
  if (isIP(text) !== 6 || text.includes('%')) return undefined;
  const { address } = new SocketAddress({ address: text, family: 'ipv6' });
  const mapped = /^::ffff:([\d.]+)$/.exec(address)?.[1];
  return mapped ? { address: mapped, family: 'ipv4' } : { address, family: 'ipv6' };
}

/** Parses a range in CIDR notation, or a single address. */
export function parseRange(text: string) {
  const [, start = '', length] = /^([^/]+)(?:\/(\d{1,3}))?$/.exec(text) ?? [];
  const parsed = parse(start);
  if (!parsed) return undefined;
  const written = isIP(start) === 4 ? 32 : 128;
  const hostBits = written - Number(length ?? written);
  const prefix = (parsed.family === 'ipv4' ? 32 : 128) - hostBits;
  return hostBits < 0 || prefix < 0 ? undefined : { ...parsed, prefix };
}

/** Whether one of the ranges has the address. Anything that isn't a range is skipped. */
export function isInRanges(text: string, ranges: readonly string[]): boolean {
  const parsed = parse(text);
  if (!parsed) return false;
  const list = new BlockList();
  // Keep the families apart, because a BlockList would find every IPv4 address in ::/0.
  for (const range of ranges.map(parseRange))
    if (range?.family === parsed.family) list.addSubnet(range.address, range.prefix, range.family);
  return list.check(parsed.address, parsed.family);
}

const UNICAST = ['0.0.0.0/1', '128.0.0.0/2', '192.0.0.0/3', '2000::/3'];
/** IANA's special-purpose ranges, except those for documentation, which nobody routes. */
const NOT_GLOBAL = [
  '0.0.0.0/8',
  '10.0.0.0/8',
  '100.64.0.0/10',
  '127.0.0.0/8',
  '169.254.0.0/16',
  '172.16.0.0/12',
  '192.0.0.0/24',
  '192.88.99.0/24',
  '192.168.0.0/16',
  '198.18.0.0/15',
  // Teredo and 6to4 embed an IPv4 address, which could be any of the above.
  '2001::/23',
  '2002::/16',
  // Azure serves a virtual machine's configuration at this address.
  '168.63.129.16',
];

/** The ranges of a school's own network. */
const PRIVATE = ['10.0.0.0/8', '100.64.0.0/10', '172.16.0.0/12', '192.168.0.0/16', 'fc00::/7'];
/** Clouds serve a virtual machine's credentials at these addresses, which lie in those ranges. */
const METADATA = ['100.100.100.200', 'fd00:ec2::/32', 'fd20:ce::254'];

/** The IPv4 address that a NAT64 gateway would connect to (RFC 6052); undefined for other addresses. */
function behindNat64(address: string): string | undefined {
  if (!isInRanges(address, ['64:ff9b::/96'])) return undefined;
  const groups = new URL(`http://[${address}]`).hostname.slice(1, -1).split(':').slice(-2);
  const words = groups.map((group) => Number.parseInt(group || '0', 16));
  return words.flatMap((word) => [word >> 8, word & 255]).join('.');
}

export interface AddressRule {
  /** The server's addresses, including those of its public name. */
  readonly own: readonly string[];
  /** The ranges of `--deny`. */
  readonly deny: readonly string[];
  /** For a redirect from the operator's mirror, whose storage may be on the same network. */
  readonly mayBePrivate?: boolean;
}

/** Says why an address is refused; undefined if it is allowed. */
export function refusalOf(address: string, rule: AddressRule): string | undefined {
  const target = behindNat64(address) ?? address;
  const isIn = (ranges: readonly string[]) => isInRanges(target, ranges);
  const isPublic = isIn(UNICAST) && !isIn(NOT_GLOBAL);
  if (!isPublic && !(rule.mayBePrivate && isIn(PRIVATE) && !isIn(METADATA)))
    return english`its address isn't public`;
  // With DNS64, the public name has addresses of both forms.
  if (isIn(rule.own.map((each) => behindNat64(each) ?? each)))
    return english`its address is this server's`;
  const isDenied = isIn(rule.deny) || isInRanges(address, rule.deny);
  return isDenied ? english`--deny lists its address` : undefined;
}

/** Whether this is a lowercase name with a dot. The last label starts with a letter, so no address passes. */
export function isHostName(name: string): boolean {
  return name.length <= 253 && /^(?:[a-z0-9_-]{1,63}\.)+[a-z][a-z0-9-]{0,62}$/.test(name);
}

/** Whether a list has the name. `*.example.com` matches all names below example.com. */
export function isListed(name: string, list: readonly string[]): boolean {
  return list.some((each) =>
    each.startsWith('*.') ? name.endsWith(each.slice(1)) : name === each,
  );
}
