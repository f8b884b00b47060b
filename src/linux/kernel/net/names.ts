/**
 * Name resolution as in glibc and musl: /etc/hosts, then the name servers in /etc/resolv.conf. A network
 * namespace may have its own server at 127.0.0.11 (Docker's embedded DNS). Queries to any other server are
 * answered from the list of simulated Internet hosts in internet.ts.
 */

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

/** Looks a name up in /etc/hosts; undefined if there is no entry. */
export function searchHosts(text: string, name: string, type: RecordType): string[] | undefined {
  const wanted = name.toLowerCase().replace(/\.$/, '');
  const found: string[] = [];
  let known = false;
  for (const raw of text.split('\n')) {
    const line = raw.replace(/#.*/, '').trim();
    if (line === '') continue;
    const [address, ...names] = line.split(/\s+/) as [string, ...string[]];
    if (type === 'PTR') {
      if (address === wanted && names.length > 0) return [names[0]!];
      continue;
    }
    if (!names.some((one) => one.toLowerCase() === wanted)) continue;
    known = true;
    const isV6 = address.includes(':');
    if (isV6 === (type === 'AAAA') && !found.includes(address)) found.push(address);
  }
  return known ? found : undefined;
}

/** The name servers of a resolv.conf, in order. */
export function nameServersOf(resolvConf: string): string[] {
  const servers: string[] = [];
  for (const line of resolvConf.split('\n')) {
    const match = /^\s*nameserver\s+(\S+)/.exec(line);
    if (match) servers.push(match[1]!);
  }
  return servers;
}

/** Search domains that the resolver appends to a name with too few dots. */
export function searchListOf(resolvConf: string): string[] {
  let list: string[] = [];
  for (const line of resolvConf.split('\n')) {
    const match = /^\s*(?:search|domain)\s+(.+)$/.exec(line);
    if (match) list = match[1]!.trim().split(/\s+/);
  }
  return list;
}
