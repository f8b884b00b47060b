/**
 * `proxy_pass`, `fastcgi_pass` and `uwsgi_pass`: the request goes on to a server of the upstream, to the next one
 * where that fails, and its answer comes back (`ngx_http_proxy_module.c`, `ngx_http_fastcgi_module.c`,
 * `ngx_http_upstream.c`). Differs: an answer is read whole before it is passed on.
 */
import { concatBytes, encodeUtf8 } from '../../../lib/base/index.ts';
import { sys, type Sys } from '../../../linux/kernel/index.ts';
import type { Memory } from '../coroutine.ts';
import { READING, UpstreamFault, ask, type Answered } from '../upstream.ts';
import { choosePeer, notePeer, type Balance } from './balance.ts';
import { fastcgiRequest } from './fastcgi.ts';
import { uwsgiRequest } from './uwsgi.ts';
import { hostAndPort, upstreamOf } from './read-upstream.ts';
import { lookUp, type Names } from './resolver.ts';
import type { Peer, Proxy, Upstream } from './settings.ts';
import { fillIn, type Visit } from './visit.ts';

export interface Proxied {
  /** Undefined where none has answered; `status` is 502 or 504 then. */
  readonly answer: Answered | undefined;
  readonly status: number;
}

/** Writes to the error log, with the upstream's URL. */
export type ErrorLog = (text: string, upstream?: string) => Sys<void>;

/** Methods that aren't sent a second time. */
const NOT_IDEMPOTENT = /^(POST|LOCK|PATCH)$/;

/** Headers of the connection, not of the request. */
const HOP = ['host', 'connection', 'keep-alive', 'upgrade', 'te', 'expect'];

/** Where a request goes: an upstream, its name in logs, and the path there. */
export interface Target {
  readonly upstream: Upstream;
  readonly host: string;
  readonly path: string;
  readonly isSecure: boolean;
}

type Resolved = Memory<{ readonly names: Names }>;

/** Looks up the servers that have `resolve`. */
function* withAddresses(target: Target, proxy: Proxy, kept: Resolved): Sys<Target | string> {
  const { upstream } = target;
  if (!upstream.peers.some(({ resolves }) => resolves)) return target;
  const validUs = upstream.validUs ?? proxy.validUs;
  if (validUs === undefined)
    return `no resolver defined to resolve names at run time in upstream "${upstream.name}"`;
  const peers: Peer[] = [];
  for (const peer of upstream.peers) {
    const addresses = peer.resolves ? yield* lookUp(peer.address, validUs, kept) : [peer.address];
    peers.push(...addresses.map((address) => ({ ...peer, address })));
  }
  return { ...target, upstream: { ...upstream, peers } };
}

/** Of a URL with variables the name is looked up now, by the `resolver`; a text says why it cannot be. */
export function* targetOf(visit: Visit, proxy: Proxy, kept: Resolved): Sys<Target | string> {
  if (proxy.upstream) {
    const { upstream, host } = proxy;
    const isSecure = proxy.url.startsWith('https:');
    const target = { upstream, host, path: pathAt(visit, proxy.path), isSecure };
    return yield* withAddresses(target, proxy, kept);
  }
  const url = fillIn(proxy.url, visit);
  const [, host, own] = /^https?:\/\/([^/?]+)([/?].*)?$/s.exec(url) ?? [];
  const isSecure = url.startsWith('https:');
  if (host === undefined) return `invalid URL prefix in "${url}"`;
  // What stands behind the host is the whole path then.
  const path = own ?? pathAt(visit, undefined);
  const known = Object.hasOwn(visit.settings.upstreams, host)
    ? visit.settings.upstreams[host]
    : undefined;
  if (known) return yield* withAddresses({ upstream: known, host, path, isSecure }, proxy, kept);
  const { host: name, port } = hostAndPort(host, isSecure ? 443 : 80);
  if (proxy.validUs === undefined && !/^\d+(\.\d+){3}$/.test(name))
    return `no resolver defined to resolve ${name}`;
  const addresses = yield* lookUp(name, proxy.validUs ?? 0, kept);
  const places = addresses.map((address) => ({ address, port }));
  if (places.length === 0) return `${name} could not be resolved (3: Host not found)`;
  return { upstream: upstreamOf(host, places), host, path, isSecure };
}

/** `base` stands for the location's own part, unless a rewrite has changed the path. */
function pathAt({ request, uri, args, isAsSent, location }: Visit, base: string | undefined) {
  if (isAsSent)
    return base === undefined ? request.target : base + request.target.slice(location.path.length);
  return `${encodeURI(uri)}${args === '' ? '' : `?${args}`}`;
}

function httpBytes(visit: Visit, proxy: Proxy, path: string): Uint8Array {
  const { request } = visit;
  const set = new Map<string, string>([
    ['Host', '$proxy_host'],
    ['Connection', 'close'],
    ...proxy.headers,
  ]);
  const own = new Set([...set.keys()].map((name) => name.toLowerCase()));
  const passed = request.lines.filter((line) => {
    const name = line.slice(0, line.indexOf(':')).toLowerCase();
    return !HOP.includes(name) && !own.has(name);
  });
  const lines = [...set].flatMap(([name, text]) => {
    const value = fillIn(text, visit);
    return value === '' ? [] : [`${name}: ${value}`];
  });
  const first = `${request.method} ${path} HTTP/1.${proxy.http11 ? 1 : 0}`;
  return concatBytes([encodeUtf8([first, ...lines, ...passed, '', ''].join('\r\n')), request.body]);
}

function scriptBytes(visit: Visit, proxy: Proxy): Uint8Array {
  const { request } = visit;
  const params = proxy.params.flatMap(([name, text, condition]): (readonly [string, string])[] => {
    const value = fillIn(text, visit);
    return condition === 'if_not_empty' && value === '' ? [] : [[name, value]];
  });
  const headers = Object.entries(request.headers).map(
    ([name, value]) => [`HTTP_${name.toUpperCase().replaceAll('-', '_')}`, value] as const,
  );
  const write = proxy.protocol === 'uwsgi' ? uwsgiRequest : fastcgiRequest;
  return write([...params, ...headers], request.body);
}

function outgoing(visit: Visit, proxy: Proxy, { path, isSecure }: Target) {
  const isHttp = proxy.protocol === 'http';
  const scheme = isSecure ? 'https' : proxy.protocol;
  return {
    bytes: isHttp ? httpBytes(visit, proxy, path) : scriptBytes(visit, proxy),
    // A name without its port, as certificates have it.
    tlsName: isSecure ? fillIn(proxy.tls.name, visit).replace(/:\d+$/, '') : undefined,
    urlAt: (place: string) => `${scheme}://${place}${isHttp ? path : ''}`,
  };
}

const errorsIn = ({ stderr, cut }: Answered): string[] => [
  ...(stderr === undefined
    ? []
    : [`FastCGI sent in stderr: "${stderr.replace(/[\s.]+$/, '')}" ${READING}`]),
  ...(cut === undefined ? [] : [cut]),
];

export function* proxyRequest(
  visit: Visit,
  proxy: Proxy,
  target: Target,
  kept: Memory<{ readonly balance: Balance }>,
  log: ErrorLog,
): Sys<Proxied> {
  const { request } = visit;
  const { upstream, host } = target;
  visit.proxyHost = host;
  const { bytes, tlsName, urlAt } = outgoing(visit, proxy, target);
  const { monotonicUs: startUs } = yield* sys.clock();
  const { keepalive: size, idleUs } = upstream;
  const pool = size > 0 ? { memory: kept, name: upstream.name, size, idleUs } : undefined;
  const addresses: string[] = [];
  const statuses: number[] = [];
  const tried: number[] = [];
  // Other requests may change the balance while this one waits.
  const keep = (balance: Balance) => (kept.value = { ...kept.value, balance });
  let status = 502;
  const note = (nowUs: number) => {
    visit.upstreamAddress = addresses.join(', ');
    visit.upstreamStatus = statuses.join(', ');
    visit.upstreamUs = nowUs - startUs;
  };
  for (;;) {
    const { monotonicUs: nowUs } = yield* sys.clock();
    const chosen = choosePeer(kept.value.balance, upstream, request.peer.address, tried, nowUs);
    if (!chosen) {
      if (tried.length === 0) {
        const text = 'no live upstreams while connecting to upstream';
        yield* log(text, urlAt(host));
        addresses.push(host);
        statuses.push(502);
      }
      note(nowUs);
      return { answer: undefined, status };
    }
    keep(chosen.balance);
    tried.push(chosen.index);
    const peer = upstream.peers[chosen.index]!;
    const address = `${peer.address}:${peer.port}`;
    addresses.push(address);
    // For the log line of a client that leaves.
    visit.upstreamAddress = addresses.join(', ');
    try {
      const answer = yield* ask(peer, proxy, bytes, request.method === 'HEAD', tlsName, pool);
      keep(notePeer(kept.value.balance, upstream, chosen.index, true, nowUs));
      statuses.push(answer.status);
      for (const text of errorsIn(answer)) yield* log(text, urlAt(address));
      note((yield* sys.clock()).monotonicUs);
      return { answer, status: answer.status };
    } catch (error) {
      if (!(error instanceof UpstreamFault)) throw error;
      ({ status } = error);
      statuses.push(status);
      yield* log(error.message, urlAt(address));
      const failedUs = (yield* sys.clock()).monotonicUs;
      if (error.isStale) tried.pop();
      else keep(notePeer(kept.value.balance, upstream, chosen.index, false, failedUs));
      note(failedUs);
      if (error.errno === undefined && NOT_IDEMPOTENT.test(request.method))
        return { answer: undefined, status };
    }
  }
}
