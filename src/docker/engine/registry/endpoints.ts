/**
 * Registry endpoint selection (moby registry/config.go, service_v2.go): TLS first, then plain HTTP if that
 * fails and the registry is insecure. A registry counts as insecure if it is on a loopback address or the
 * nodes' LAN (192.168.0.0/24), or if daemon.json lists it.
 */
import type { Kernel } from '../../../linux/kernel';
import { readHostFile } from './host-file';
import { splitHost, type HttpTarget } from './http-exchange'; // deferred

const CIDRS: readonly string[] = ['192.168.0.0/24', '127.0.0.0/8'];

export function registryEndpoints(
  kernel: Kernel,
  domain: string,
  more: readonly string[],
): readonly HttpTarget[] {
  const https = { host: domain, secure: true };
  if (!isInsecure(kernel, domain, more)) return [https];
  return [
    { ...https, skipsVerify: true },
    { host: domain, secure: false },
  ];
}

function isInsecure(kernel: Kernel, domain: string, more: readonly string[]): boolean {
  if (more.includes(domain)) return true;
  const { name } = splitHost({ host: domain, secure: false });
  const address = /^[\d.]+$/.test(name) ? name : hostsAddress(kernel, name);
  if (address === undefined) return false;
  return [...CIDRS, ...more].some((cidr) => holds(cidr, address));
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
