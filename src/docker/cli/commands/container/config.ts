/**
 * The body of `POST /containers/create` from the flags of `run` and `create` (docker/cli:
 * cli/command/container/opts.go). Every field is sent, in the order of the Go structs.
 */
import { inRelease } from '../../release.ts';
import {
  BINDS_RELATIVE_PATHS,
  NAMES_DEFAULT_NETWORK,
  NETWORK_KEYS,
  RESTART_AND_REMOVE,
  NAMES_FILE_FLAG,
  PARSES_ADDRESSES,
  portProblem,
} from '../../../../api/versions/index.ts';
import { goQuote, joinPath, parseUnsigned, addrError } from '../../../../lib/go-compat/index.ts';
import { sys, type Sys } from '../../../../linux/kernel/index.ts';
import { CliError } from '../../errors.ts';
import type { FlagSet } from '../../flags.ts';
import type { Invocation } from '../../invocation.ts';
import { ValueError } from '../../value-error.ts';
import { plainNetwork, type NetworkFlag } from '../../values/network.ts';
import { parsePortSpec } from '../../values/port.ts';
import {
  checkFlags,
  checkLogOptions,
  checkModes,
  checkStorageOptions,
  isMac,
  securityOptions,
} from './checks.ts';
import { readEnvironment, readLabels } from './environment.ts';
import { hostConfig, restartPolicy } from './host-config.ts';

export interface CreateBody {
  readonly [field: string]: unknown;
  readonly AttachStdin: boolean;
  readonly AttachStdout: boolean;
  readonly AttachStderr: boolean;
  readonly Tty: boolean;
  readonly OpenStdin: boolean;
  readonly Image: string;
  readonly HostConfig: {
    readonly AutoRemove: boolean;
    readonly OomKillDisable: boolean;
    readonly Memory: number;
    readonly Dns: readonly string[] | null;
  };
}

export interface Volumes {
  readonly binds: readonly string[];
  readonly anonymous: Readonly<Record<string, object>>;
}
export interface Ports {
  readonly exposed: Record<string, object>;
  readonly bindings: Record<string, { HostIp: string; HostPort: string }[]>;
}

const listOrNull = (list: readonly string[]) => (list.length > 0 ? list : null);

/** Builds the body of the create request. With `detach`, none of the container's streams are attached. */
export function* createBody(c: Invocation, detach: boolean): Sys<CreateBody> {
  const { flags, args } = c;
  const [image, ...command] = args as [string, ...string[]];
  checkFlags(flags);
  const attach = attached(flags, detach);
  const tty = flags.bool('tty');
  const interactive = flags.bool('interactive');
  const ports = publishedPorts(flags);
  const env = yield* forFlag(
    'env-file',
    readEnvironment(flags.list('env-file'), flags.list('env'), c.env),
  );
  const labels = yield* forFlag(
    'label-file',
    readLabels(flags.list('label-file'), flags.list('label')),
  );
  checkModes(flags);
  const volumes = yield* volumeFlags(flags);
  const restart = restartPolicy(flags.text('restart'));
  checkLogOptions(flags);
  const entrypoint = flags.changed('entrypoint')
    ? flags.text('entrypoint') === ''
      ? ['']
      : [flags.text('entrypoint')]
    : null;
  const security = yield* securityOptions(flags);
  checkStorageOptions(flags);
  const health = healthcheck(flags);
  if (flags.bool('rm') && !['', 'no'].includes(restart.Name))
    throw new CliError(inRelease(RESTART_AND_REMOVE));
  return {
    Hostname: flags.text('hostname'),
    Domainname: flags.text('domainname'),
    User: flags.text('user'),
    ...attach,
    ...(Object.keys(ports.exposed).length > 0 ? { ExposedPorts: ports.exposed } : {}),
    Tty: tty,
    OpenStdin: interactive,
    StdinOnce: interactive && attach.AttachStdin,
    Env: listOrNull(env),
    Cmd: listOrNull(command),
    ...(health ? { Healthcheck: health } : {}),
    Image: image,
    Volumes: volumes.anonymous,
    WorkingDir: flags.text('workdir'),
    Entrypoint: entrypoint,
    // Newer clients send the MAC address in the network's endpoint settings instead of in this field.
    ...(flags.text('mac-address') && !inRelease(NETWORK_KEYS).includes('mac-address')
      ? { MacAddress: flags.text('mac-address') }
      : {}),
    OnBuild: null,
    Labels: labels,
    ...(flags.changed('stop-signal') ? { StopSignal: flags.text('stop-signal') } : {}),
    ...(flags.changed('stop-timeout') ? { StopTimeout: flags.number('stop-timeout') } : {}),
    HostConfig: hostConfig(flags, volumes, ports, restart, security),
    NetworkingConfig: { EndpointsConfig: endpoints(flags) },
  };
}

function* forFlag<T>(name: string, reading: Sys<T>): Sys<T> {
  try {
    return yield* reading;
  } catch (error) {
    if (error instanceof CliError && inRelease(NAMES_FILE_FLAG))
      error.message = `--${name}: ${error.message}`;
    throw error;
  }
}

function attached(flags: FlagSet, detach: boolean) {
  const given = flags.list('attach').map((name) => name.toLowerCase());
  if (detach) {
    return { AttachStdin: false, AttachStdout: false, AttachStderr: false };
  }
  const all = given.length === 0;
  return {
    AttachStdin: given.includes('stdin') || (all && flags.bool('interactive')),
    AttachStdout: given.includes('stdout') || all,
    AttachStderr: given.includes('stderr') || all,
  };
}

function publishedPorts(flags: FlagSet): Ports {
  const ports: Ports = { exposed: {}, bindings: {} };
  const published = flags
    .list('publish')
    .flatMap((text) => longForm(text))
    .flatMap(spec);
  const keys: string[] = [];
  for (const port of published) {
    const key = `${port.container}/${port.protocol}`;
    keys.push(key);
    (ports.bindings[key] ??= []).push({ HostIp: port.ip, HostPort: port.host });
  }
  const expand = inRelease(PARSES_ADDRESSES) ? portRange : exposed;
  for (const port of flags.list('expose').flatMap(expand)) keys.push(port);
  for (const key of keys.sort()) ports.exposed[key] = {};
  const sorted = Object.keys(ports.bindings).sort();
  return {
    exposed: ports.exposed,
    bindings: Object.fromEntries(sorted.map((key) => [key, ports.bindings[key]!])),
  };
}

/** Expands an `--expose` port range into entries such as `80/tcp` (nat.ParsePortRange). */
function exposed(text: string): string[] {
  if (text.includes(':')) throw new CliError(`invalid port format for --expose: ${text}`);
  const slash = text.indexOf('/');
  const protocol = slash < 0 ? 'tcp' : text.slice(slash + 1);
  const range = slash < 0 ? text : text.slice(0, slash);
  const fail = (why: string) =>
    new CliError(`invalid range format for --expose: ${text}, error: ${why}`);
  if (range === '') throw fail('empty string specified for ports');
  const parts = range.includes('-') ? Array.from(range.split('-', 2)) : [range, range];
  const [first, last] = parts.map((part) => {
    const port = parseUnsigned(part, 10, 16);
    if (typeof port !== 'number') throw fail(port.message);
    return port;
  }) as [number, number];
  if (last < first) throw fail(`Invalid range specified for the Port: ${range}`);
  return Array.from({ length: last - first + 1 }, (_, i) => `${first + i}/${protocol}`);
}

/** Expands an `--expose` port range by the rules of Docker 29 (network.ParsePortRange). */
function portRange(text: string): string[] {
  const fail = (why: string) => new CliError(`invalid range format for --expose: invalid ${why}`);
  if (text === '') throw fail('port range: value is empty');
  const [, start = '', end = start, protocol = ''] = /^([^/-]*)(?:-([^/]*))?\/?(.*)$/s.exec(text)!;
  const parse = (which: string, part: string) => {
    const port = parseUnsigned(part, 10, 16);
    if (typeof port === 'number') return port;
    throw fail(`${which} port '${part}': ${portProblem(part, port.message)}`);
  };
  const first = parse('start', start);
  const last = parse('end', end);
  if (last < first) throw fail(`port range: ${text}`);
  const suffix = protocol.toLowerCase() || 'tcp';
  return Array.from({ length: last - first + 1 }, (_, i) => `${first + i}/${suffix}`);
}

/** Converts a `--publish` value such as `published=8080,target=80` to the short syntax, `8080:80/tcp`. */
function longForm(text: string): string[] {
  if (!text.includes('=')) return [text];
  const parts = new Map([['protocol', 'tcp']]);
  for (const item of text.split(',')) {
    const mark = item.indexOf('=');
    if (mark <= 0)
      throw new CliError(`invalid publish opts format (should be name=value but got '${item}')`);
    parts.set(item.slice(0, mark), item.slice(mark + 1));
  }
  const part = (name: string) => parts.get(name) ?? '';
  return [`${part('published')}:${part('target')}/${part('protocol')}`];
}

function spec(text: string) {
  try {
    return parsePortSpec(text);
  } catch (error) {
    if (error instanceof ValueError) throw new CliError(error.message);
    throw error;
  }
}

/**
 * Whether a `-v` value has a source before a colon (`loader.ParseVolume`). A single letter is read as a
 * Windows drive, so `v:/data` is an anonymous volume mounted at the path `v:/data`.
 */
function hasSource(text: string): boolean {
  return text.length > 2 && text.indexOf(':', /^\p{L}:/u.test(text) ? 2 : 0) > 0;
}

function* volumeFlags(flags: FlagSet): Sys<Volumes> {
  const binds: string[] = [];
  const anonymous: Record<string, object> = {};
  for (const text of flags.list('volume')) {
    if (hasSource(text) && text.startsWith('.') && inRelease(BINDS_RELATIVE_PATHS)) {
      const colon = text.indexOf(':');
      const folder = joinPath(yield* sys.getcwd(), text.slice(0, colon));
      binds.push(folder + text.slice(colon));
    } else if (hasSource(text)) binds.push(text);
    else anonymous[text] = {};
  }
  return { binds, anonymous };
}

function healthcheck(flags: FlagSet): object | undefined {
  const names = ['interval', 'timeout', 'start-period', 'start-interval', 'retries'];
  const any =
    flags.text('health-cmd') !== '' || names.some((name) => flags.number(`health-${name}`) !== 0);
  if (flags.bool('no-healthcheck')) {
    if (any) throw new CliError('--no-healthcheck conflicts with --health-* options');
    return { Test: ['NONE'] };
  }
  if (!any) return undefined;
  const positive = (name: string, text: string) => {
    if (flags.number(name) < 0)
      throw new CliError(`--${name} cannot be negative`.replace(name, text));
    return flags.number(name);
  };
  const interval = positive('health-interval', 'health-interval');
  const timeout = positive('health-timeout', 'health-timeout');
  const retries = positive('health-retries', 'health-retries');
  const start = positive('health-start-period', 'health-start-period');
  const often = positive('health-start-interval', 'health-start-interval');
  return {
    ...(flags.text('health-cmd') ? { Test: ['CMD-SHELL', flags.text('health-cmd')] } : {}),
    ...(interval ? { Interval: interval } : {}),
    ...(timeout ? { Timeout: timeout } : {}),
    ...(start ? { StartPeriod: start } : {}),
    ...(often ? { StartInterval: often } : {}),
    ...(retries ? { Retries: retries } : {}),
  };
}

/** A client that parses addresses drops an IPv6 `--ip`, and maps an IPv4 `--ip6` into IPv6. */
function endpointFlag(flags: FlagSet, name: string): string {
  const text = flags.text(name);
  if (text === '' || !inRelease(PARSES_ADDRESSES)) return text;
  if (text.includes(':')) return name === 'ip' ? '' : text;
  return name === 'ip6' ? `::ffff:${text}` : text;
}

/** The non-default networks and their endpoint settings. */
function endpoints(flags: FlagSet): Record<string, object> {
  const asked = [...flags.list<NetworkFlag>('network'), ...flags.list<NetworkFlag>('net')];
  const isUsual = asked.length === 0 && inRelease(NAMES_DEFAULT_NETWORK);
  const networks = isUsual ? [plainNetwork('default')] : asked;
  const aliases = [...flags.list('network-alias'), ...flags.list('net-alias')];
  const links = flags.list('link');
  const own = (name: string) =>
    !['default', 'bridge', 'host', 'none', ''].includes(name) && !name.startsWith('container:');
  if (networks.some(({ target }) => target.trim() === ''))
    throw new CliError('no name set for network');
  const twice = networks.find(
    ({ target }, i) => networks.findIndex((n) => n.target === target) < i,
  );
  if (twice) throw new CliError(`network ${goQuote(twice.target)} is specified multiple times`);
  if (networks.some(({ target }) => own(target)) && networks.some(({ target }) => !own(target)))
    throw new CliError(
      'conflicting options: cannot attach both user-defined and non-user-defined network-modes',
    );
  const result: Record<string, object> = {};
  networks.forEach((network, i) => {
    const first = i === 0;
    const all = [...network.aliases, ...(first ? aliases : [])];
    if (all.length > 0 && !own(network.target))
      throw new CliError('network-scoped aliases are only supported for user-defined networks');
    const { settings } = network;
    // Endpoint settings given as separate flags apply to the first `--network`.
    const request = (name: string) => settings[name] ?? (first ? endpointFlag(flags, name) : '');
    const { 'link-local-ip': ownLocal } = settings;
    const givenLocal =
      ownLocal === undefined ? (first ? flags.list('link-local-ip') : []) : [ownLocal];
    const linkLocal = givenLocal.filter((ip) => !inRelease(PARSES_ADDRESSES) || !addrError(ip));
    const address = {
      ...(request('ip') ? { IPv4Address: request('ip') } : {}),
      ...(request('ip6') ? { IPv6Address: request('ip6') } : {}),
      ...(linkLocal.length > 0 ? { LinkLocalIPs: linkLocal } : {}),
    };
    const tellsMac = inRelease(NETWORK_KEYS).includes('mac-address');
    const mac = tellsMac ? request('mac-address') : '';
    if (mac !== '' && !isMac(mac)) throw new CliError(`${mac} is not a valid mac address`);
    const hasSettings =
      Object.keys({ ...settings, ...address, ...network.driverOpts }).length > 0 || mac !== '';
    const special = all.length > 0 || hasSettings || (first && links.length > 0);
    const isRequested = own(network.target) ? special : hasSettings;
    if (!isRequested && asked.length === 1) return;
    result[network.target] = {
      IPAMConfig: Object.keys(address).length > 0 ? address : null,
      Links: first && own(network.target) ? listOrNull(links) : null,
      Aliases: listOrNull(all),
      NetworkID: '',
      EndpointID: '',
      Gateway: '',
      IPAddress: '',
      IPPrefixLen: 0,
      IPv6Gateway: '',
      GlobalIPv6Address: '',
      GlobalIPv6PrefixLen: 0,
      MacAddress: mac,
      ...(settings['gw-priority'] ? { GwPriority: Number(settings['gw-priority']) } : {}),
      DriverOpts: Object.keys(network.driverOpts).length > 0 ? network.driverOpts : null,
    };
  });
  return result;
}
