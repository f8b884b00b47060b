/**
 * dockerd's startup configuration: command-line flags and /etc/docker/daemon.json, merged and validated as in
 * moby (`cmd/dockerd/daemon.go` loadDaemonCliConfig, `daemon/config/config.go`). Only settings for the API
 * sockets take effect here; the engine reads the registry settings.
 */
import { wordTable } from '../../../lib/base';
import { decodeFirstJson, isJsonFailure } from '../../../lib/go-compat';

/** The daemon's default listen address. */
export const DEFAULT_HOST = 'unix:///var/run/docker.sock';
export const CONFIG_FILE = '/etc/docker/daemon.json';

export interface DaemonConfig {
  /** The address that Prometheus scrapes; '' if disabled. */
  readonly metrics: string;
  readonly hosts: readonly string[];
  /** The TLS settings; undefined if TCP connections are unencrypted. */
  readonly tls: TlsFiles | undefined;
}

export interface TlsFiles {
  readonly ca: string;
  /** Path of the certificate; '' means the one in ~/.docker, if it exists. */
  readonly cert: string;
  readonly key: string;
  /** Clients must present a certificate signed by `ca`. */
  readonly verify: boolean;
}

/** The dockerd 20.10 flags that can also be set in daemon.json, with the type of each flag's value. */
const FLAGS: Readonly<Record<string, 'bool' | 'text' | 'list'>> = wordTable({
  'add-runtime': 'list',
  'allow-nondistributable-artifacts': 'list',
  'api-cors-header': 'text',
  'authorization-plugin': 'list',
  bip: 'text',
  bridge: 'text',
  'cgroup-parent': 'text',
  'config-file': 'text',
  containerd: 'text',
  'containerd-namespace': 'text',
  'containerd-plugins-namespace': 'text',
  'cpu-rt-period': 'text',
  'cpu-rt-runtime': 'text',
  'cri-containerd': 'bool',
  'data-root': 'text',
  debug: 'bool',
  'default-address-pool': 'list',
  'default-cgroupns-mode': 'text',
  'default-gateway': 'text',
  'default-gateway-v6': 'text',
  'default-ipc-mode': 'text',
  'default-runtime': 'text',
  'default-shm-size': 'text',
  'default-ulimit': 'list',
  dns: 'list',
  'dns-opt': 'list',
  'dns-search': 'list',
  'exec-opt': 'list',
  'exec-root': 'text',
  experimental: 'bool',
  'fixed-cidr': 'text',
  'fixed-cidr-v6': 'text',
  group: 'text',
  host: 'list',
  icc: 'bool',
  init: 'bool',
  'init-path': 'text',
  'insecure-registry': 'list',
  ip: 'text',
  'ip-forward': 'bool',
  'ip-masq': 'bool',
  ip6tables: 'bool',
  iptables: 'bool',
  ipv6: 'bool',
  label: 'list',
  'live-restore': 'bool',
  'log-driver': 'text',
  'log-level': 'text',
  'log-opt': 'list',
  'max-concurrent-downloads': 'text',
  'max-concurrent-uploads': 'text',
  'max-download-attempts': 'text',
  'metrics-addr': 'text',
  mtu: 'text',
  'network-control-plane-mtu': 'text',
  'no-new-privileges': 'bool',
  'node-generic-resource': 'list',
  'oom-score-adjust': 'text',
  pidfile: 'text',
  'raw-logs': 'bool',
  'registry-mirror': 'list',
  rootless: 'bool',
  'seccomp-profile': 'text',
  'selinux-enabled': 'bool',
  'shutdown-timeout': 'text',
  'storage-driver': 'text',
  'storage-opt': 'list',
  'swarm-default-advertise-addr': 'text',
  tls: 'bool',
  tlscacert: 'text',
  tlscert: 'text',
  tlskey: 'text',
  tlsverify: 'bool',
  'userland-proxy': 'bool',
  'userland-proxy-path': 'text',
  'userns-remap': 'text',
});
const SHORT: Readonly<Record<string, string>> = wordTable({
  b: 'bridge',
  D: 'debug',
  G: 'group',
  H: 'host',
  l: 'log-level',
  p: 'pidfile',
  s: 'storage-driver',
});
/** Repeatable flags whose key in daemon.json differs from the flag's name. */
const FILE_NAMES: Readonly<Record<string, string>> = wordTable({
  'add-runtime': 'runtimes',
  'authorization-plugin': 'authorization-plugins',
  'default-address-pool': 'default-address-pools',
  'default-ulimit': 'default-ulimits',
  'dns-opt': 'dns-opts',
  'exec-opt': 'exec-opts',
  host: 'hosts',
  'insecure-registry': 'insecure-registries',
  label: 'labels',
  'log-opt': 'log-opts',
  'node-generic-resource': 'node-generic-resources',
  'registry-mirror': 'registry-mirrors',
  'storage-opt': 'storage-opts',
});
/** Keys in daemon.json that have no equivalent dockerd flag. */
const FILE_ONLY = new Set(['builder', 'features', 'proxies', 'shutdown-timeout']);

const NO_ARGUMENTS =
  '"dockerd" accepts no argument(s).\nSee \'dockerd --help\'.\n\n' +
  'Usage:  dockerd [OPTIONS]\n\nA self-sufficient runtime for containers.';

/** Flags that were given, by their long names. */
export type DaemonFlags = ReadonlyMap<string, readonly string[]>;

/** Parses dockerd's arguments; errors use pflag's wording. */
export function parseDaemonFlags(
  args: readonly string[],
): DaemonFlags | { readonly failure: string } {
  const bad = (why: string) => ({ failure: `Status: ${why}\nSee 'dockerd --help'., Code: 125` });
  const given = new Map<string, string[]>();
  const words = [...args];
  while (words.length > 0) {
    const word = words.shift()!;
    const [, long, short, joined] = /^(?:--([\w-]+)|-(\w))(?:=?([\s\S]+))?$/.exec(word) ?? [];
    const name = long ?? SHORT[short ?? ''];
    if (name === undefined || word === '--') {
      if (short === undefined) return { failure: NO_ARGUMENTS };
      return bad(`unknown shorthand flag: '${short}' in ${word}`);
    }
    const kind = FLAGS[name];
    if (!kind) return bad(`unknown flag: --${name}`);
    const value = joined ?? (kind === 'bool' ? 'true' : words.shift());
    if (value === undefined)
      return bad(`flag needs an argument: ${short ? `'${short}' in ${word}` : `--${name}`}`);
    const host = name === 'host' ? parseListenHost(value, false) : undefined;
    if (typeof host === 'string')
      return bad(`invalid argument ${JSON.stringify(value)} for "-H, --host" flag: ${host}`);
    given.set(name, [...(given.get(name) ?? []), value]);
  }
  return given;
}

function list(value: unknown): readonly string[] {
  return Array.isArray(value) ? (value as unknown[]).map(String) : [];
}

/** The error for daemon.json keys that are unknown or also given as flags; undefined if there are none. */
function problem(flags: DaemonFlags, file: Readonly<Record<string, unknown>>): string | undefined {
  const flagOf = new Map(Object.keys(FLAGS).map((name) => [FILE_NAMES[name] ?? name, name]));
  const strange = Object.keys(file).filter((key) => !flagOf.has(key) && !FILE_ONLY.has(key));
  if (strange.length > 0) {
    // As in dockerd, nested objects are flattened before their keys are checked.
    const names = strange.flatMap((key) => {
      const value = file[key];
      return jsonKind(value) === 'object' ? Object.keys(value as object) : [key];
    });
    return `the following directives don't match any configuration option: ${names.join(', ')}`;
  }
  const twice: string[] = [];
  for (const [key, value] of Object.entries(file)) {
    const given = flags.get(flagOf.get(key) ?? '');
    if (!given) continue;
    const shown = (values: readonly string[], many: boolean) =>
      many ? `[${values.join(' ')}]` : values.at(-1)!;
    const many = FLAGS[flagOf.get(key)!] === 'list';
    const inFile = many ? shown(list(value), true) : String(value);
    twice.push(`${key}: (from flag: ${shown(given, many)}, from file: ${inFile})`);
  }
  if (twice.length > 0)
    return (
      'the following directives are specified both as a flag and in the configuration file: ' +
      twice.join(', ')
    );
  return wrongType(file, flagOf);
}

function jsonKind(value: unknown): string {
  if (Array.isArray(value)) return 'array';
  return typeof value === 'boolean' ? 'bool' : typeof value;
}

/**
 * Returns Go's unmarshal error for a daemon.json value of the wrong type. Only settings that take effect in
 * the simulator are checked.
 */
function wrongType(
  file: Readonly<Record<string, unknown>>,
  flagOf: ReadonlyMap<string, string>,
): string | undefined {
  const say = (value: unknown, key: string, type: string) =>
    `json: cannot unmarshal ${jsonKind(value)} into Go struct field Config.${key} of type ${type}`;
  for (const [key, value] of Object.entries(file)) {
    const kind = FLAGS[flagOf.get(key) ?? ''];
    if (kind === 'bool' && typeof value !== 'boolean') return say(value, key, 'bool');
    if (key === 'hosts' && !Array.isArray(value)) return say(value, key, '[]string');
    const item = key === 'hosts' && (value as unknown[]).find((host) => typeof host !== 'string');
    if (item !== false && item !== undefined) return say(item, key, 'string');
  }
  return undefined;
}

/** Merges the flags and the file, or returns why the daemon cannot start. */
export function daemonConfig(
  flags: DaemonFlags,
  file: string | undefined,
): DaemonConfig | { readonly failure: string } {
  const blame = `unable to configure the Docker daemon with file ${CONFIG_FILE}: `;
  const parsed = file === undefined ? { value: {}, end: 0 } : decodeFirstJson(file);
  if (isJsonFailure(parsed)) return { failure: blame + parsed.message };
  const value = parsed.value as Readonly<Record<string, unknown>> | null;
  if (typeof value !== 'object' || Array.isArray(value)) {
    const into = 'Go value of type map[string]interface {}';
    return { failure: `${blame}json: cannot unmarshal ${jsonKind(value)} into ${into}` };
  }
  const wrong = problem(flags, value ?? {});
  if (wrong !== undefined) return { failure: blame + wrong };
  const text = (name: string, preset: string) =>
    flags.get(name)?.at(-1) ??
    (value?.[name] === undefined ? preset : JSON.stringify(value[name]).replace(/^"|"$/g, ''));
  const verify = text('tlsverify', '') === 'true';
  const given = flags.get('host') ?? list(value?.['hosts']);
  return {
    metrics: text('metrics-addr', ''),
    hosts: given.length === 0 ? [DEFAULT_HOST] : given,
    tls:
      verify || text('tls', '') === 'true'
        ? {
            ca: text('tlscacert', '/root/.docker/ca.pem'),
            cert: text('tlscert', ''),
            key: text('tlskey', ''),
            verify,
          }
        : undefined,
  };
}

/** Parses `-H` like opts.ParseHost: protocol and address, with the daemon's defaults. */
export function parseListenHost(
  host: string,
  secure: boolean,
): { readonly protocol: string; readonly address: string; readonly port: number } | string {
  const [, protocol = 'tcp', rest = ''] = /^(?:(\w+):\/\/)?(.*)$/.exec(host.trim()) ?? [];
  if (protocol === 'unix') return { protocol, address: rest || '/var/run/docker.sock', port: 0 };
  if (protocol === 'fd') return { protocol: 'unix', address: '/var/run/docker.sock', port: 0 };
  if (protocol !== 'tcp') return `Invalid bind address format: ${host}`;
  const [, address = '', port] = /^(.*?)(?::(\d*))?$/.exec(rest.replace(/\/.*$/, '')) ?? [];
  return {
    protocol,
    address: address === '' || address === 'localhost' ? '127.0.0.1' : address,
    port: Number(port || (secure ? 2376 : 2375)),
  };
}
