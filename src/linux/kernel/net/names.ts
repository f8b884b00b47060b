/**
 * Name resolution as in glibc and musl: /etc/hosts, then the name servers in /etc/resolv.conf. A network
 * namespace may have its own server at 127.0.0.11 (Docker's embedded DNS). Queries to any other server are
 * answered from the list of simulated Internet hosts in internet.ts.
 */
import { memoized } from '../../../lib/base/index.ts';

export type RecordType = 'A' | 'AAAA' | 'PTR';

/**
 * A DNS server. A lookup returns addresses (none if the name exists but has no such record), or undefined if the
 * name does not exist.
 */
export interface NameServer {
  lookup(name: string, type: RecordType): NameAnswer | undefined;
  /** The servers that are asked for the names that this server doesn't know. */
  upstreamServers?(): readonly string[];
}
export interface NameAnswer {
  readonly addresses: readonly string[];
}

/** The number of files whose parsed form is kept. Programs read them again for every lookup. */
const CACHED_FILES = 256;

const hostLines = memoized(CACHED_FILES, (text: string) =>
  text
    .split('\n')
    .map((line) => line.replace(/#.*/, '').trim())
    .filter((line) => line !== '')
    .map((line) => {
      const [address, ...names] = line.split(/\s+/) as [string, ...string[]];
      return { address, first: names[0], names: names.map((name) => name.toLowerCase()) };
    }),
);

/** Looks a name up in /etc/hosts; undefined if there is no entry. */
export function searchHosts(text: string, name: string, type: RecordType): string[] | undefined {
  const wanted = name.toLowerCase().replace(/\.$/, '');
  const found: string[] = [];
  let known = false;
  for (const { address, first, names } of hostLines(text)) {
    if (type === 'PTR') {
      if (address === wanted && first !== undefined) return [first];
      continue;
    }
    if (!names.includes(wanted)) continue;
    known = true;
    const isV6 = address.includes(':');
    if (isV6 === (type === 'AAAA') && !found.includes(address)) found.push(address);
  }
  return known ? found : undefined;
}

/** The name servers of a resolv.conf, in order. */
export const nameServersOf = memoized(CACHED_FILES, (resolvConf: string): readonly string[] => {
  const servers: string[] = [];
  for (const line of resolvConf.split('\n')) {
    const match = /^\s*nameserver\s+(\S+)/.exec(line);
    if (match) servers.push(match[1]!);
  }
  return servers;
});

/** Search domains that the resolver appends to a name with too few dots. */
export const searchListOf = memoized(CACHED_FILES, (resolvConf: string): readonly string[] => {
  let list: string[] = [];
  for (const line of resolvConf.split('\n')) {
    const match = /^\s*(?:search|domain)\s+(.+)$/.exec(line);
    if (match) list = match[1]!.trim().split(/\s+/);
  }
  return list;
});
