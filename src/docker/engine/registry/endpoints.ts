/**
 * Registry endpoint selection (moby registry/config.go, service_v2.go): TLS first, then plain HTTP if that
 * fails and the registry is insecure. A registry counts as insecure if it is on a loopback address, or if
 * `insecure-registries` lists it. Differs: without that setting, the nodes' subnet is insecure too.
 */
import { NODE_SUBNET } from '../../../api/index.ts';
import type { Kernel } from '../../../linux/kernel/index.ts';
import { readHostFile } from './host-file.ts';
import { splitHost, type HttpTarget } from './http-exchange.ts'; // deferred

const LOOPBACK = '127.0.0.0/8';

export interface Endpoint extends HttpTarget {
  /** A real host wouldn't try it, unless someone had listed the registry. */
  readonly needsDefault?: boolean;
}

export function registryEndpoints(
  kernel: Kernel,
  domain: string,
  listed: readonly string[] | undefined,
): readonly Endpoint[] {
  const https = { host: domain, secure: true };
  const insecure = [
    { ...https, skipsVerify: true },
    { host: domain, secure: false },
  ];
  if (isListed(kernel, domain, [LOOPBACK, ...(listed ?? [])])) return insecure;
  if (listed || !isListed(kernel, domain, [NODE_SUBNET])) return [https];
  return [https, ...insecure.map((endpoint) => ({ ...endpoint, needsDefault: true }))];
}

function isListed(kernel: Kernel, domain: string, entries: readonly string[]): boolean {
  if (entries.includes(domain)) return true;
  const { name } = splitHost({ host: domain, secure: false });
  const address = /^[\d.]+$/.test(name) ? name : hostsAddress(kernel, name);
  return address !== undefined && entries.some((cidr) => holds(cidr, address));
}

function hostsAddress(kernel: Kernel, name: string): string | undefined {
  for (const line of readHostFile(kernel, '/etc/hosts').split('\n')) {
    const [address = '', ...names] = line.replace(/#.*/, '').trim().split(/\s+/);
    if (names.includes(name) && /^[\d.]+$/.test(address)) return address;
  }
  return undefined;
}

function holds(cidr: string, address: string): boolean {
  const [base = '', bits] = cidr.split('/');
  if (bits === undefined) return false;
  const size = 2 ** (32 - Number(bits));
  const number = (text: string) =>
    text.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);
  return Math.floor(number(base) / size) === Math.floor(number(address) / size);
}
