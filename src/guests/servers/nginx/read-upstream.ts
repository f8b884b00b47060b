/** Upstreams and where requests go on to: `proxy_pass`, `fastcgi_pass` and all that belongs to them. */
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import {
  all,
  isOn,
  nearest,
  timeUs,
  valueIn,
  type CacheRules,
  type Peer,
  type Proxy,
  type Scopes,
  type Upstream,
} from './settings.ts';
import { checkPattern } from './rewrite.ts';
import { readProxyTls } from './secure.ts';
import { faultAt, type Directive } from './syntax.ts';

/** `proxy_connect_timeout` and its kin. */
const TIMEOUT_US = 60_000_000;
/** The time to live of the answers of Docker's DNS server. */
const TTL_US = 600_000_000;
const PRESET = {
  weight: 1,
  maxFails: 1,
  failTimeoutUs: 10_000_000,
  down: false,
  backup: false,
};

function validTime(scopes: Scopes): number | undefined {
  const [resolver] = nearest(scopes, 'resolver');
  const valid = resolver?.args.find((arg) => arg.startsWith('valid='))?.slice('valid='.length);
  return resolver && (timeUs(valid ?? '') ?? TTL_US);
}

export function* readUpstream(directive: Directive): Sys<Upstream> {
  const name = directive.args[0]!;
  const block = directive.block!;
  const peers: Peer[] = [];
  for (const server of all(block, 'server')) peers.push(...(yield* peersOf(server)));
  if (peers.length === 0) throw faultAt('no servers are inside upstream', directive);
  const method = all(block, 'ip_hash').length > 0 ? 'ip_hash' : 'round robin';
  const [kept] = all(block, 'keepalive');
  if (kept && !/^0*[1-9]\d*$/.test(kept.args[0]!))
    throw faultAt(`invalid value "${kept.args[0]}" in "keepalive" directive`, kept);
  const idleUs = timeUs(valueIn([block], 'keepalive_timeout') ?? '') ?? TIMEOUT_US;
  if (peers.some(({ resolves }) => resolves) && all(block, 'zone').length === 0)
    throw faultAt(
      `resolving names at run time requires upstream "${name}" to be in shared memory`,
      directive,
    );
  const keepalive = Number(kept?.args[0] ?? 0);
  return { name, method, peers, keepalive, idleUs, validUs: validTime([block]) };
}

function* peersOf(directive: Directive): Sys<Peer[]> {
  const [name = '', ...options] = directive.args;
  const peer = { ...PRESET };
  for (const option of options) {
    const [, key = option, value = ''] = /^(\w+)=(.*)$/.exec(option) ?? [];
    const number = /^\d+$/.test(value) ? Number(value) : undefined;
    const time = timeUs(value);
    if (key === 'weight' && number) peer.weight = number;
    else if (key === 'max_fails' && number !== undefined) peer.maxFails = number;
    else if (key === 'fail_timeout' && time !== undefined) peer.failTimeoutUs = time;
    else if (option === 'down') peer.down = true;
    else if (option === 'backup') peer.backup = true;
    else if (key !== 'max_conns' && option !== 'resolve')
      throw faultAt(`invalid parameter "${option}"`, directive);
  }
  const { host, port } = hostAndPort(name, 80);
  if (options.includes('resolve')) return [{ name, address: host, port, resolves: true, ...peer }];
  const places = yield* resolveAtStart(name, 80, directive);
  return places.map((place) => ({ name, ...place, ...peer }));
}

interface Place {
  readonly address: string;
  readonly port: number;
}

/** Names are looked up once, when nginx starts. */
function* resolveAtStart(
  name: string,
  preset: number,
  directive: Directive,
  told = name,
): Sys<Place[]> {
  const { host, port } = hostAndPort(name, preset);
  if (port < 1 || port > 65535) throw faultAt(`invalid port in upstream "${name}"`, directive);
  const places = yield* placesOf(host, port);
  if (places.length === 0) throw faultAt(`host not found in upstream "${told}"`, directive, null);
  return places;
}

export function hostAndPort(name: string, preset: number) {
  const [, host = name, given] = /^(.*?)(?::(\d+))?$/.exec(name) ?? [];
  return { host, port: given === undefined ? preset : Number(given) };
}

/** None for a name that nobody knows. */
export function* placesOf(host: string, port: number): Sys<Place[]> {
  if (/^\d+(\.\d+){3}$/.test(host)) return [{ address: host, port }];
  const result = yield* sys.attemptExcept(sys.resolve(host), 'EINTR');
  return result instanceof SysError ? [] : result.addresses.map((address) => ({ address, port }));
}

export const upstreamOf = (host: string, places: readonly Place[]): Upstream => ({
  name: host,
  method: 'round robin',
  peers: places.map((place) => ({ name: host, ...place, ...PRESET })),
  keepalive: 0,
  idleUs: 0,
});

export interface Here {
  readonly scopes: Scopes;
  readonly kind: string;
  readonly path: string;
  /** In an `if` or `limit_except`. */
  readonly isNameless: boolean;
}

/** `proxy_pass` and its kin, with what the blocks around say of it. */
export function* readProxy(
  directive: Directive,
  here: Here,
  upstreams: ReadonlyMap<string, Upstream>,
): Sys<Proxy> {
  const family = directive.name.replace(/_pass$/, '') as 'proxy' | 'fastcgi' | 'uwsgi';
  const isHttp = family === 'proxy';
  const [given = ''] = directive.args;
  const url = isHttp ? given : `http://${given.replace(/^uwsgi:\/\//, '')}`;
  if (/^https?:\/\/unix:/.test(url))
    throw faultAt(`not simulated: ${directive.name} to a Unix socket`, directive);
  const [, host, path] = /^https?:\/\/([^/]+)(\/.*)?$/.exec(url) ?? [];
  const port = url.startsWith('https:') ? 443 : 80;
  const varies = url.includes('$');
  if (host === undefined && !varies) throw faultAt('invalid URL prefix', directive);
  if (path !== undefined && !varies) checkUriPart(here, directive);
  const known = host === undefined ? undefined : upstreams.get(host);
  const upstream =
    known ??
    (varies
      ? undefined
      : upstreamOf(
          host!,
          yield* resolveAtStart(host!, port, directive, hostAndPort(host!, port).host),
        ));
  const { scopes } = here;
  const time = (name: string) => timeUs(valueIn(scopes, `${family}_${name}`) ?? '') ?? TIMEOUT_US;
  const pairs = (name: string) =>
    nearest(scopes, name).map(({ args }) => [args[0]!, args[1]!] as const);
  const split = nearest(scopes, 'fastcgi_split_path_info')[0];
  return {
    protocol: isHttp ? 'http' : family,
    tls: yield* readProxyTls(scopes, directive),
    upstream,
    host: host ?? '',
    path,
    url,
    validUs: validTime(scopes),
    headers: pairs('proxy_set_header'),
    params: nearest(scopes, `${family}_param`).map(
      ({ args }) => args as unknown as Proxy['params'][number],
    ),
    index: valueIn(scopes, 'fastcgi_index') ?? '',
    splitPath: split && checkPattern(split.args[0]!, split),
    hidden: nearest(scopes, `${family}_hide_header`).map(({ args }) => args[0]!.toLowerCase()),
    interceptsErrors: isOn(scopes, `${family}_intercept_errors`),
    redirects: redirectsOf(here, url, path),
    connectTimeoutUs: time('connect_timeout'),
    readTimeoutUs: time('read_timeout'),
    http11: valueIn(scopes, 'proxy_http_version') === '1.1',
    ignoresClientAbort: isOn(scopes, `${family}_ignore_client_abort`),
    cache: cacheOf(scopes, family),
  };
}

function checkUriPart({ kind, path, isNameless }: Here, directive: Directive): void {
  if (kind.startsWith('~') || path.startsWith('@') || isNameless)
    throw faultAt(
      '"proxy_pass" cannot have URI part in location given by regular expression, ' +
        'or inside named location, or inside "if" statement, or inside "limit_except" block',
      directive,
    );
}

function redirectsOf({ scopes, path: own }: Here, url: string, path: string | undefined) {
  const preset: readonly [string, string] = path === undefined ? [`${url}/`, '/'] : [url, own];
  const given = nearest(scopes, 'proxy_redirect');
  if (given.length === 0) return url.includes('$') ? [] : [preset];
  return given.flatMap((directive): (readonly [string, string])[] => {
    const [from = '', to] = directive.args;
    if (from === 'off') return [];
    if (from === 'default') return [preset];
    if (from.startsWith('~'))
      throw faultAt('not simulated: proxy_redirect with a regular expression', directive);
    if (to === undefined) throw faultAt(`invalid parameter "${from}"`, directive);
    return [[from, to]];
  });
}

function cacheOf(scopes: Scopes, family: string): CacheRules | undefined {
  const zone = valueIn(scopes, `${family}_cache`) ?? 'off';
  if (zone === 'off') return undefined;
  const words = (name: string) =>
    nearest(scopes, `${family}_${name}`).flatMap(({ args }) => [...args]);
  const validUs: Record<string, number> = {};
  for (const { args } of nearest(scopes, `${family}_cache_valid`)) {
    const time = timeUs(args.at(-1)!) ?? 0;
    const codes = args.length === 1 ? ['200', '301', '302'] : args.slice(0, -1);
    for (const code of codes) validUs[code] ??= time;
  }
  return {
    zone,
    validUs,
    key: valueIn(scopes, `${family}_cache_key`) ?? '$scheme$proxy_host$request_uri',
    bypass: words('cache_bypass'),
    unsaved: words('no_cache'),
    useStale: words('cache_use_stale'),
    inBackground: isOn(scopes, `${family}_cache_background_update`),
    ignored: words('ignore_headers').map((name) => name.toLowerCase()),
  };
}
