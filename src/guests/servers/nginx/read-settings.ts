/** Makes the settings out of the directives (the merge of `ngx_http_core_module.c` and its modules). */
import { onlineCpus, type Sys } from '../../../linux/kernel/index.ts';
import { readProxy, readUpstream, type Here } from './read-upstream.ts';
import { checkPattern, readSteps } from './rewrite.ts';
import { readServerTls } from './secure.ts';
import {
  all,
  isOn,
  nearest,
  sizeBytes,
  timeUs,
  valueIn,
  type AccessRule,
  type Location,
  type RateLimit,
  type Scopes,
  type Settings,
  type Upstream,
  type VariableMap,
  type VirtualServer,
} from './settings.ts';
import { faultAt, type Directive } from './syntax.ts';
import { checkVariables } from './variable-names.ts';
import { networkOf } from './visit.ts';
import { readStartup } from './startup.ts';

const COMBINED =
  '$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent ' +
  '"$http_referer" "$http_user_agent"';

export function* readSettings(main: readonly Directive[]): Sys<Settings> {
  const http = all(main, 'http')[0]?.block ?? [];
  const reader = new Reader(http);
  for (const directive of all(http, 'upstream')) yield* reader.upstream(directive);
  const servers: VirtualServer[] = [];
  for (const directive of all(http, 'server')) servers.push(yield* reader.server(directive.block!));
  checkVariables(http);
  const { tls, upstreams, ports6, backlogs } = reader;
  return {
    servers,
    tls,
    ports6,
    backlogs,
    ports: [...new Set(servers.flatMap((server) => server.ports))],
    upstreams: Object.fromEntries(upstreams),
    maps: mapsOf(http),
    keepalive: keepaliveOf(http),
    capacity: yield* capacityOf(main),
    startup: yield* readStartup(main),
    isDaemon: all(main, 'daemon')[0]?.args[0] !== 'off',
    pidFile: all(main, 'pid')[0]?.args[0] ?? '/var/run/nginx.pid',
  };
}

function keepaliveOf(http: readonly Directive[]): Settings['keepalive'] {
  const idleUs = timeUs(valueIn([http], 'keepalive_timeout') ?? '') ?? 75_000_000;
  const requestsMax = Number(valueIn([http], 'keepalive_requests') ?? 1000);
  return { idleUs, requestsMax: idleUs === 0 ? 1 : requestsMax };
}

function* capacityOf(main: readonly Directive[]): Sys<Settings['capacity']> {
  const events = all(main, 'events')[0]?.block ?? [];
  const connections = Number(valueIn([events], 'worker_connections')) || 512;
  const workers = valueIn([main], 'worker_processes') ?? '1';
  // A listener and the channel to the master take one connection each, and a proxied request two.
  const each = Math.floor((connections - 2) / 2);
  return { connections, requests: each * (Number(workers) || (yield* onlineCpus())) };
}

function mapsOf(http: readonly Directive[]): Settings['maps'] {
  const maps: Record<string, VariableMap> = {};
  for (const directive of http) {
    const { name, args, block } = directive;
    if (name !== 'map' && name !== 'geo') continue;
    const isNetwork = name === 'geo';
    const source = isNetwork && args.length === 1 ? '$remote_addr' : args[0]!;
    const variable = args.at(-1)!;
    if (!variable.startsWith('$')) throw faultAt(`invalid variable name "${variable}"`, directive);
    const entries: [string, string][] = [];
    let otherwise = '';
    for (const line of block!) {
      const [value = '', extra] = line.args;
      if (line.name === 'hostnames' || line.name === 'volatile') continue;
      if (line.args.length !== 1 || extra !== undefined)
        throw faultAt(`invalid number of the ${name} parameters`, line);
      if (line.name === 'default') otherwise = value;
      else if (line.name.startsWith('~'))
        entries.push([
          markOf(line.name) + checkPattern(line.name.replace(/^~\*?/, ''), line),
          value,
        ]);
      else entries.push([line.name.replace(/^\\/, ''), value]);
    }
    maps[variable.slice(1)] = { source, isNetwork, entries, otherwise };
  }
  return maps;
}
const markOf = (text: string) => /^~\*?/.exec(text)![0];

class Reader {
  private readonly http: readonly Directive[];
  readonly upstreams = new Map<string, Upstream>();
  readonly ports6: number[] = [];
  readonly backlogs: Record<number, number> = {};
  readonly tls: Record<number, Settings['tls'][number]> = {};
  private readonly formats = new Map([['combined', COMBINED]]);
  private readonly defaults = new Set<number>();

  constructor(http: readonly Directive[]) {
    this.http = http;
    for (const directive of all(http, 'log_format')) {
      const [name = '', ...texts] = directive.args;
      if (this.formats.has(name)) throw faultAt(`duplicate "log_format" name "${name}"`, directive);
      this.formats.set(name, texts.filter((text) => !text.startsWith('escape=')).join(''));
    }
  }

  *upstream(directive: Directive): Sys<void> {
    const name = directive.args[0]!;
    if (this.upstreams.has(name)) throw faultAt(`duplicate upstream "${name}"`, directive);
    this.upstreams.set(name, yield* readUpstream(directive));
  }

  *server(block: readonly Directive[]): Sys<VirtualServer> {
    const scopes = [this.http, block];
    const ports: number[] = [];
    let isDefault = false;
    for (const directive of all(block, 'listen')) {
      const [place = '', ...options] = directive.args;
      const port = listenPort(place, directive);
      checkListen(options, directive);
      const isSecure = options.includes('ssl') || isOn(scopes, 'ssl');
      const tls = isSecure ? yield* readServerTls(scopes, directive) : undefined;
      if (place.startsWith('[')) this.ports6.push(Number(/:(\d+)$/.exec(place)?.[1] ?? 80));
      if (port === undefined) continue;
      if (tls) this.tls[port] ??= tls;
      const backlog = options.find((option) => option.startsWith('backlog='));
      if (backlog && !/^backlog=0*[1-9]\d*$/.test(backlog))
        throw faultAt(`invalid backlog "${backlog}"`, directive);
      if (backlog) this.backlogs[port] = Number(backlog.slice('backlog='.length));
      if (ports.includes(port)) throw faultAt(`a duplicate listen 0.0.0.0:${port}`, directive);
      ports.push(port);
      if (!options.includes('default_server') && !options.includes('default')) continue;
      if (this.defaults.has(port))
        throw faultAt(`a duplicate default server for 0.0.0.0:${port}`, directive);
      this.defaults.add(port);
      isDefault = true;
    }
    if (ports.length === 0) ports.push(80);
    const names = all(block, 'server_name').flatMap(({ args }) => args);
    for (const directive of all(block, 'server_name'))
      for (const name of directive.args)
        if (name.startsWith('~')) checkPattern(name.slice(1), directive);
    const here = { scopes, kind: '', path: '', isNameless: false };
    return {
      ports,
      isDefault,
      names,
      steps: yield* readSteps(block, nothing),
      locations: yield* this.locations(block, scopes),
      rest: yield* this.scope(here, []),
    };
  }

  private *locations(block: readonly Directive[], scopes: Scopes): Sys<Location[]> {
    const made: Location[] = [];
    for (const directive of all(block, 'location')) {
      const location = yield* this.location(directive, scopes);
      if (made.some(({ kind, path }) => kind === location.kind && path === location.path))
        throw faultAt(`duplicate location "${location.path}"`, directive);
      made.push(location);
    }
    return made;
  }

  private *location(directive: Directive, outer: Scopes): Sys<Location> {
    const [, both, rest = ''] = /^(=|\^~|~\*|~)(.+)$/.exec(directive.args[0] ?? '') ?? [];
    const [first = '', second] =
      directive.args.length === 1 && both !== undefined ? [both, rest] : directive.args;
    const kind = second === undefined ? '' : first;
    const path = second ?? first;
    if (!['', '=', '^~', '~', '~*'].includes(kind))
      throw faultAt(`invalid location modifier "${kind}"`, directive);
    const block = directive.block!;
    const scopes = [...outer, block];
    const here = {
      scopes,
      kind,
      isNameless: false,
      path: kind.startsWith('~') ? checkPattern(path, directive) : path,
    };
    const inner = yield* this.locations(block, scopes);
    const steps = yield* readSteps(block, (own) =>
      this.scope({ ...here, scopes: [...scopes, own], isNameless: true }, inner),
    );
    return { ...(yield* this.scope(here, inner)), steps };
  }

  private *scope(here: Here, inner: readonly Location[]): Sys<Location> {
    const { scopes, isNameless } = here;
    const own = scopes.at(-1)!;
    const last = (name: string) => nearest(scopes, name).at(-1);
    const log = last('access_log');
    const format = log?.args[1] ?? 'combined';
    if (log && !this.formats.has(format)) throw faultAt(`unknown log format "${format}"`, log);
    const file = log?.args[0] ?? '/var/log/nginx/access.log';
    // An `if` goes on to where its location does.
    const passes = isNameless ? [...own, ...(scopes.at(-2) ?? [])] : own;
    const pass = passes.find(({ name }) => /^(proxy|fastcgi|uwsgi)_pass$/.test(name));
    const charset = valueIn(scopes, 'charset');
    const realm = valueIn(scopes, 'auth_basic') ?? 'off';
    const root = valueIn(scopes, 'root') ?? '/usr/share/nginx/html';
    return {
      kind: here.kind as Location['kind'],
      path: here.path,
      steps: [],
      inner,
      root: /^[/$]/.test(root) ? root.replace(/(.)\/$/, '$1') : `/etc/nginx/${root}`,
      alias: (isNameless ? passes : own).find(({ name }) => name === 'alias')?.args[0],
      index: last('index')?.args ?? ['index.html'],
      tryFiles: all(own, 'try_files')[0]?.args,
      isInternal: all(own, 'internal').length > 0,
      errorPages: errorPagesOf(nearest(scopes, 'error_page')),
      expires: expiresOf(last('expires')),
      type: valueIn(scopes, 'default_type') ?? 'text/plain',
      charset: charset === 'off' ? undefined : charset,
      listing: !isOn(scopes, 'autoindex')
        ? undefined
        : valueIn(scopes, 'autoindex_exact_size') === 'off'
          ? 'rounded'
          : 'exact',
      bodyBytesMax: sizeBytes(valueIn(scopes, 'client_max_body_size') ?? '1m') ?? 0,
      access: accessOf(scopes),
      satisfiesAny: valueIn(scopes, 'satisfy') === 'any',
      login:
        realm === 'off'
          ? undefined
          : { realm, file: valueIn(scopes, 'auth_basic_user_file') ?? '' },
      limits: nearest(scopes, 'limit_req').map((directive) => this.limit(directive)),
      limitStatus: Number(valueIn(scopes, 'limit_req_status') ?? '503'),
      logsMissing: valueIn(scopes, 'log_not_found') !== 'off',
      proxy: pass && (yield* readProxy(pass, here, this.upstreams)),
      isStatus: all(own, 'stub_status').length > 0,
      addHeaders: nearest(scopes, 'add_header').map(
        ({ args: [name = '', value = '', always] }) => ({
          name,
          value,
          isAlways: always === 'always',
        }),
      ),
      accessLog: file === 'off' ? undefined : { file, format: this.formats.get(format)! },
    };
  }

  /** `limit_req_zone $binary_remote_addr zone=one:10m rate=10r/s;` and who uses it. */
  private limit(directive: Directive): RateLimit {
    const value = (args: readonly string[], name: string) =>
      args.find((arg) => arg.startsWith(`${name}=`))?.slice(name.length + 1);
    const zone = value(directive.args, 'zone') ?? '';
    const found = all(this.http, 'limit_req_zone').find(
      ({ args }) => value(args, 'zone')?.split(':')[0] === zone,
    );
    if (!found) throw faultAt(`zero size shared memory zone "${zone}"`, directive);
    const rate = value(found.args, 'rate') ?? '1r/s';
    const [, count, unit] = /^(\d+)r\/([sm])$/.exec(rate) ?? [];
    if (count === undefined) throw faultAt(`invalid rate "rate=${rate}"`, found);
    const burst = Number(value(directive.args, 'burst') ?? 0);
    return {
      zone,
      burst,
      key: found.args[0]!,
      rate: Math.floor((Number(count) * 1000) / (unit === 's' ? 1 : 60)),
      delayFrom: directive.args.includes('nodelay')
        ? Infinity
        : Number(value(directive.args, 'delay') ?? 0),
    };
  }
}

// eslint-disable-next-line require-yield -- a server has no settings of an `if`
function* nothing(): Sys<undefined> {
  return undefined;
}

function accessOf(scopes: Scopes): AccessRule[] {
  const own = scopes.toReversed().find((scope) => scope.some(isRule)) ?? [];
  return own.filter(isRule).flatMap((directive) => {
    const [where = ''] = directive.args;
    const isAllowed = directive.name === 'allow';
    if (where === 'all') return { isAllowed, first: 0, size: 2 ** 32 };
    if (where.includes(':') && where !== 'unix:') return [];
    const network = networkOf(where);
    if (!network) throw faultAt(`invalid parameter "${where}"`, directive);
    return { isAllowed, ...network };
  });
}
const isRule = ({ name }: Directive) => name === 'allow' || name === 'deny';

const LISTEN_OPTION =
  /^(default_server|default|bind|deferred|reuseport|ssl|http2|quic|multipath|proxy_protocol|(setfib|fastopen|backlog|rcvbuf|sndbuf|accept_filter|so_keepalive)=.+|ipv6only=(on|off))$/;

function checkListen(options: readonly string[], directive: Directive): void {
  for (const option of options) {
    if (!LISTEN_OPTION.test(option)) throw faultAt(`invalid parameter "${option}"`, directive);
    if (/^(quic|proxy_protocol)$/.test(option))
      throw faultAt(`not simulated: listen with ${option}`, directive);
  }
}

/** `error_page 404 =200 /missing.html;` */
function errorPagesOf(directives: readonly Directive[]): Location['errorPages'] {
  const pages = new Map<number, { readonly path: string; readonly status?: number }>();
  for (const directive of directives) {
    const codes = directive.args.slice(0, -1);
    const change = codes.find((code) => code.startsWith('='));
    const status = change === undefined ? {} : { status: Number(change.slice(1)) };
    for (const code of codes) {
      if (code === change) continue;
      if (!/^[3-5]\d\d$/.test(code))
        throw faultAt(`value "${code}" must be between 300 and 599`, directive);
      if (!pages.has(+code)) pages.set(+code, { path: directive.args.at(-1)!, ...status });
    }
  }
  return pages;
}

function expiresOf(directive: Directive | undefined): string | undefined {
  const [first = 'off', second] = directive?.args ?? [];
  if (first === 'off') return undefined;
  if (second !== undefined || first.startsWith('@'))
    throw faultAt('not simulated: expires with a time of day', directive!);
  if (!/^(epoch|max|\$\w+)$/.test(first) && timeUs(first.replace(/^[-+]/, '')) === undefined)
    throw faultAt('"expires" directive invalid value', directive!);
  return first;
}

/** Undefined for an IPv6 address, which is served by the servers on the same IPv4 port. */
function listenPort(place: string, directive: Directive): number | undefined {
  if (place.startsWith('[')) return undefined;
  const [, host = '', port] = /^(?:(.*):)?(\d+)$/.exec(place) ?? [undefined, place, '80'];
  if (host !== '' && host !== '*' && !/^[\d.]+$/.test(host) && host !== 'localhost')
    throw faultAt(`host not found in "${place}" of the "listen" directive`, directive);
  if (Number(port) < 1 || Number(port) > 65535)
    throw faultAt(`invalid port in "${place}" of the "listen" directive`, directive);
  return Number(port);
}
