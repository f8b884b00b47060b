/**
 * The Internet behind the LAN's router: a few well-known hosts that labs ping. They have DNS names and reply to
 * echo requests, each with its own latency.
 *
 * Known differences: besides pings, the hosts serve only one small page over plain HTTP (site.ts). Docker Hub is
 * reachable by the Docker engine, but not by other programs.
 */
import type { Runtime } from '../../../lib/base/index.ts';
import type { NameAnswer, NameServer, RecordType } from './names.ts';

/**
 * Simulated Internet hosts: name, IP address, round-trip time in milliseconds, and the TTL of a reply when it
 * arrives.
 */
const HOSTS: readonly (readonly [string, string, number, number])[] = [
  ['docker.com', '141.193.213.20', 9, 57],
  ['www.docker.com', '141.193.213.20', 9, 57],
  ['google.com', '142.250.185.78', 12, 117],
  ['www.google.com', '142.250.185.100', 12, 117],
  ['github.com', '140.82.121.4', 15, 54],
  ['example.com', '93.184.216.34', 91, 56],
  ['cloudflare.com', '104.16.132.229', 8, 57],
  ['bing.com', '150.171.27.10', 11, 117],
  ['www.bing.com', '150.171.27.10', 11, 117],
  ['killercoda.com', '172.67.74.152', 8, 57],
  ['wikipedia.org', '185.15.59.224', 13, 55],
  ['yahoo.com', '74.6.143.25', 108, 48],
  ['www.github.com', '140.82.121.4', 15, 54],
  ['dl-cdn.alpinelinux.org', '151.101.2.132', 8, 57],
  ['deb.debian.org', '151.101.130.132', 8, 57],
  ['archive.ubuntu.com', '185.125.190.39', 24, 49],
  ['mirrors.fedoraproject.org', '38.145.60.21', 95, 48],
  ['dns.google', '8.8.8.8', 11, 117],
  ['dns.google', '8.8.4.4', 11, 117],
  ['one.one.one.one', '1.1.1.1', 8, 57],
  ['one.one.one.one', '1.0.0.1', 8, 57],
  ['dns9.quad9.net', '9.9.9.9', 10, 57],
];
/** Latency jitter, since router load varies. */
const JITTER_US = 900;

/** Public domains whose names all resolve to 127.0.0.1. */
const LOOPBACK_NAME = /(^|\.)(localtest\.me|lvh\.me|vcap\.me|colasloth\.com)$/;
/** Public domains whose names resolve to the address that they contain. */
const ADDRESS_NAME = /(?:^|[.-])((?:\d{1,3}[.-]){3}\d{1,3})\.(?:nip|sslip)\.io$/;

function wildcardAddress(name: string): string | undefined {
  if (LOOPBACK_NAME.test(name)) return '127.0.0.1';
  const parts = ADDRESS_NAME.exec(name)?.[1]!.split(/[.-]/).map(Number);
  return parts?.every((part) => part < 256) ? parts.join('.') : undefined;
}

/** Whether a name may exist on the internet, unlike `tasks.db`, `web.backend` or `shop.example.com`. */
export const isPublicName = (name: string): boolean =>
  /\.(com|org|net|edu|gov|info|dev|app|cloud|xyz|[a-z]{2})\.?$/i.test(name) &&
  !/^tasks\.|\.db$|\.example\.\w+$/i.test(name);

export class Internet implements NameServer {
  lookup(name: string, type: RecordType): NameAnswer | undefined {
    const bare = name.toLowerCase().replace(/\.$/, '');
    if (type === 'PTR') {
      const host = HOSTS.find(([, address]) => address === bare);
      return host && { addresses: [host[0]] };
    }
    const wildcard = wildcardAddress(bare);
    if (wildcard) return { addresses: type === 'A' ? [wildcard] : [] };
    const found = HOSTS.filter(([known]) => known === bare);
    if (found.length === 0) return undefined;
    return { addresses: type === 'A' ? found.map(([, address]) => address) : [] };
  }

  /** The reply to an echo request; undefined if no host replies. */
  echo(
    address: string,
    runtime: Runtime,
  ): { readonly roundTripUs: number; readonly ttl: number } | undefined {
    const host = HOSTS.find(([, known]) => known === address);
    if (!host) return undefined;
    const [, , milliseconds, ttl] = host;
    const jitter = runtime.random('internet').below(JITTER_US);
    return { roundTripUs: milliseconds * 1000 + jitter, ttl };
  }
}

export const INTERNET: Internet = Object.freeze(new Internet());
