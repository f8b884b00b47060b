/** Containers' /etc/hosts and /etc/resolv.conf (libnetwork `etchosts`, `resolvconf`). */
import {
  IPV6_HOSTS,
  RESOLV_CONF_NOTES,
  valueIn,
  type Release,
} from '../../../api/versions/index.ts';
import { memoized } from '../../../lib/base/index.ts';
import type { ContainerDirectory } from './contract.ts';
import type { ContainerState } from './records.ts';
import type { DaemonSettings } from '../settings.ts';

const LOCALHOST = ['127.0.0.1\tlocalhost', '::1\tlocalhost ip6-localhost ip6-loopback'];
const MULTICAST = ['ff02::1\tip6-allnodes', 'ff02::2\tip6-allrouters'];

/**
 * Builds a container's /etc/hosts: the fixed lines, the `--add-host` entries, then one line for each of its
 * addresses.
 */
export function hostsFile(
  container: ContainerState,
  links: readonly string[],
  hostGateway: string,
  release: Release,
): string {
  const { hostname, domainname, extraHosts } = container.config;
  const lines = [...LOCALHOST, ...valueIn(release, IPV6_HOSTS), ...MULTICAST];
  for (const extra of extraHosts) {
    const mark = extra.indexOf(':');
    const address = extra.slice(mark + 1);
    const shown = address === 'host-gateway' ? hostGateway : address;
    if (mark > 0) lines.push(`${shown}\t${extra.slice(0, mark)}`);
  }
  lines.push(...links);
  const whole = domainname === '' ? hostname : `${hostname}.${domainname}`;
  const full = whole.includes('.') ? `${whole} ${whole.split('.')[0]}` : whole;
  for (const address of container.sandbox?.hosts ?? []) lines.push(`${address}\t${full}`);
  return `${lines.join('\n')}\n`;
}

/**
 * Builds a container's /etc/resolv.conf. On user-defined networks it points to the embedded DNS server;
 * otherwise it is the host's file with the container's DNS options applied.
 */
export function resolvConf(
  container: ContainerState,
  embedded: boolean,
  {
    hostResolvConf,
    release,
    settings,
  }: { hostResolvConf: string; release: Release; settings: DaemonSettings },
): string {
  const orDefault = (given: readonly string[], preset: readonly string[] = []) =>
    given.length > 0 ? given : preset;
  const dns = orDefault(container.config.dns, settings.dns);
  const dnsSearch = orDefault(container.config.dnsSearch, settings['dns-search']);
  const dnsOptions = orDefault(container.config.dnsOptions, settings['dns-opts']);
  const host = hostResolvConf.split('\n').filter((line) => line !== '');
  const own = (word: string) => host.filter((line) => line.startsWith(`${word} `));
  const lines: string[] = [];
  const search = dnsSearch.filter((one) => one !== '.');
  if (search.length > 0) lines.push(`search ${search.join(' ')}`);
  else if (dnsSearch.length === 0) lines.push(...own('search'));
  if (embedded) lines.push('nameserver 127.0.0.11');
  else if (dns.length > 0) lines.push(...dns.map((server) => `nameserver ${server}`));
  else lines.push(...hostServers(hostResolvConf).map((server) => `nameserver ${server}`));
  const options = dnsOptions.length > 0 ? [...dnsOptions] : own('options').map((l) => l.slice(8));
  if (embedded && !options.some((one) => one.includes('ndots:'))) options.push('ndots:0');
  if (options.length > 0) lines.push(`options ${options.join(' ')}`);
  const servers = own('nameserver').map((line) => line.slice('nameserver '.length));
  return valueIn(release, RESOLV_CONF_NOTES)(`${lines.join('\n')}\n`, embedded, servers);
}

/** The host's DNS servers that a container can reach, or Google's if there are none. */
export const hostServers = memoized(16, (hostResolvConf: string): readonly string[] => {
  const servers = [...hostResolvConf.matchAll(/^nameserver\s+(?!127\.|::1\b)(\S+)/gm)];
  return servers.length > 0 ? servers.map(([, server]) => server!) : ['8.8.8.8', '8.8.4.4'];
});

/** Hosts entries for `--link` on the default network: the other container's address, alias, ID and name. */
export function linkLines(
  state: ContainerState,
  directory: ContainerDirectory,
  states: ReadonlyMap<string, ContainerState>,
): string[] {
  const lines: string[] = [];
  for (const link of state.config.links) {
    const [reference, alias] = link.split(':') as [string, string | undefined];
    const face = directory.findContainer(reference.replace(/^\//, ''));
    const other = face && states.get(face.id);
    const address = other?.attachments.get('bridge')?.endpoint?.address;
    if (!face || address === undefined) continue;
    const shown = (alias ?? reference).replace(/^.*\//, '');
    const names = new Set([shown, face.id.slice(0, 12), face.name]);
    lines.push(`${address}\t${[...names].join(' ')}`);
  }
  return lines;
}
