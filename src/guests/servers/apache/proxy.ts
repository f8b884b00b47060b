/**
 * `ProxyPass` and `ProxyPassReverse` (`mod_proxy_http.c`, `mod_proxy_fcgi.c`). Names are looked up with each
 * request. Differs: an answer is read whole before it is passed on.
 */
import { concatBytes, encodeUtf8 } from '../../../lib/base/index.ts';
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import type { Memory } from '../http-server.ts';
import { fastcgiRequest } from '../nginx/fastcgi.ts';
import { UpstreamFault, ask, framed, type Answered, type Exchange } from '../upstream.ts';
import { changed } from './headers.ts';
import { logError, writeRemark } from './logs.ts';
import { errorPage, escaped, type Page } from './pages.ts';
import { matched } from './read-words.ts';
import type { ProxyPass } from './settings.ts';
import { hostOf, originOf, portOf, type Visit } from './visit.ts';

/** What is left of a path behind a prefix; slashes at its end have to be there. */
export function behind(path: string, prefix: string): string | undefined {
  if (!path.startsWith(prefix)) return undefined;
  const rest = path.slice(prefix.length);
  return prefix.endsWith('/') || rest === '' || rest.startsWith('/') ? rest : undefined;
}

/** Where `ProxyPass` sends a path; the first that fits counts, even where it says "!". */
export function passOf(passes: readonly ProxyPass[], uri: string): string | undefined {
  for (const { from, isRegex, to } of passes) {
    if (isRegex) {
      const found = matched(from, uri);
      if (!found) continue;
      if (to === '!') return undefined;
      const filled = to.replace(/\$(\d)/g, (_all, digit: string) => found[Number(digit)] ?? '');
      return filled === to ? to + encodeURI(uri) : filled;
    }
    const rest = behind(uri, from);
    if (rest !== undefined) return to === '!' ? undefined : to + encodeURI(rest);
  }
  return undefined;
}

interface Target {
  readonly scheme: string;
  readonly host: string;
  readonly port: number;
  readonly path: string;
}
const PORTS: Readonly<Record<string, number>> = { http: 80, https: 443, fcgi: 8000 };

function targetOf(url: string): Target {
  const [, scheme = 'http', host = '', port, path = ''] =
    /^(\w+):\/\/([^:/?]*)(?::(\d+))?(.*)$/s.exec(url) ?? [];
  const name = scheme.toLowerCase();
  const whole = path.startsWith('/') ? path : `/${path}`;
  return { scheme: name, host, port: Number(port ?? PORTS[name]), path: whole };
}

const TIMEOUT_US = 60_000_000;
/** One connection for each of `ThreadsPerChild`, with no `ttl`. */
const POOL = { size: 25, idleUs: Infinity };
const exchangeOf = (scheme: string): Exchange => ({
  protocol: scheme === 'fcgi' ? 'fastcgi' : 'http',
  connectTimeoutUs: TIMEOUT_US,
  readTimeoutUs: TIMEOUT_US,
  tls: { verifies: false, roots: [], name: '' },
});

/** Headers of the connection, not of the request. */
const HOP =
  /^(host|connection|keep-alive|upgrade|te|trailer|transfer-encoding|proxy-[^:]*|expect|content-length):/i;

function httpBytes(visit: Visit, { host, port, scheme, path }: Target): Uint8Array {
  const { request, local, server, running } = visit;
  const { peer, method, headers, body } = request;
  const own = port === PORTS[scheme] ? host : `${host}:${port}`;
  const from = [headers['x-forwarded-for'], peer.address].filter(Boolean).join(', ');
  const kept = changed(
    request.lines.filter((line) => !HOP.test(line)),
    local.requestHeaders,
    visit,
  );
  const isForwarded = (line: string) => /^x-forwarded-for:/i.test(line);
  const named = local.keepsHost ? (headers['host'] ?? own) : own;
  const lines = [
    `${method} ${path} HTTP/1.1`,
    `Host: ${named}`,
    ...kept.map((line) => (isForwarded(line) ? `X-Forwarded-For: ${from}` : line)),
    ...(kept.some(isForwarded) ? [] : [`X-Forwarded-For: ${from}`]),
    ...(headers['host'] === undefined ? [] : [`X-Forwarded-Host: ${headers['host']}`]),
    `X-Forwarded-Server: ${server.name ?? running.hostname}`,
    ...(body.length > 0 || headers['content-length'] !== undefined
      ? [`Content-Length: ${body.length}`]
      : []),
    'Connection: Keep-Alive',
  ];
  return concatBytes([encodeUtf8([...lines, '', ''].join('\r\n')), body]);
}

function scriptBytes(visit: Visit, { path }: Target): Uint8Array {
  const { request, server, args, uri, running } = visit;
  const file = path.replace(/\?.*$/s, '');
  const params: [string, string][] = [
    ['SCRIPT_FILENAME', file] as [string, string],
    ['SCRIPT_NAME', uri] as [string, string],
    ['QUERY_STRING', args],
    ['REQUEST_METHOD', request.method],
    ['REQUEST_URI', request.target],
    ['DOCUMENT_ROOT', server.root],
    ['SERVER_SOFTWARE', `Apache/${running.version} (${running.system})`],
    ['SERVER_PROTOCOL', request.version],
    ['SERVER_NAME', hostOf(visit)],
    ['SERVER_PORT', String(portOf(visit))],
    ['REMOTE_ADDR', request.peer.address],
    ['GATEWAY_INTERFACE', 'CGI/1.1'],
    ['CONTENT_TYPE', request.headers['content-type'] ?? ''],
    ['CONTENT_LENGTH', request.headers['content-length'] ?? ''],
    ...Object.entries(request.headers).map(([name, value]): [string, string] => [
      `HTTP_${name.toUpperCase().replaceAll('-', '_')}`,
      value,
    ]),
    ...Object.entries(visit.env),
  ];
  return fastcgiRequest(params, request.body);
}

const REASON = (why: string) =>
  `The proxy server could not handle the request<p>Reason: <strong>${escaped(why)}</strong></p>`;

function* proxyError(visit: Visit, why: string): Sys<Page> {
  yield* logError(visit, 'proxy', `AH00898: ${why} returned by ${visit.uri}`);
  return errorPage(visit, 502, { more: REASON(why), reason: 'Proxy Error' });
}

/** A group of servers takes turns. */
function memberOf(url: string, visit: Visit, memory: Memory): string | undefined {
  const [, name = '', rest = ''] = /^balancer:\/\/([^/]+)(.*)$/s.exec(url) ?? [];
  if (name === '') return url;
  const members = visit.running.settings.balancers[name] ?? [];
  if (members.length === 0) return undefined;
  const turns = (memory.value ?? {}) as Readonly<Record<string, number>>;
  const turn = turns[name] ?? 0;
  memory.value = { ...turns, [name]: (turn + 1) % members.length };
  return members[turn % members.length]!.replace(/\/$/, '') + rest;
}

/** `given` has no query yet. */
export function* proxied(
  visit: Visit,
  given: string,
  memory: Memory,
  isDefined = false,
): Sys<Page> {
  const { request, args, running } = visit;
  const url = memberOf(given, visit, memory);
  if (url === undefined) return errorPage(visit, 503);
  const target = targetOf(args === '' || url.includes('?') ? url : `${url}?${args}`);
  const { scheme, host, port } = target;
  const needed = { http: 'proxy_http', https: 'ssl', fcgi: 'proxy_fcgi' }[scheme] ?? '';
  if (!running.settings.modules.includes(needed)) {
    const why = `AH01144: No protocol handler was valid for the URL ${visit.uri} (scheme '${scheme}'). If you are using a DSO version of mod_proxy, make sure the proxy submodules are included in the configuration using LoadModule.`;
    yield* logError(visit, 'proxy', why);
    return errorPage(visit, 500);
  }
  const found = yield* sys.attempt(sys.resolve(host));
  const address = /^\d+(\.\d+){3}$/.test(host)
    ? host
    : found instanceof SysError
      ? undefined
      : found.addresses[0];
  if (address === undefined) return yield* proxyError(visit, `DNS lookup failure for: ${host}`);
  const bytes = scheme === 'fcgi' ? scriptBytes(visit, target) : httpBytes(visit, target);
  try {
    const tlsName = scheme === 'https' ? host : undefined;
    const isHead = request.method === 'HEAD';
    // Only the workers that the configuration defines keep their connections.
    const pool = isDefined ? { ...POOL, memory, name: `${host}:${port}` } : undefined;
    const answer = yield* ask({ address, port }, exchangeOf(scheme), bytes, isHead, tlsName, pool);
    if (answer.cut !== undefined)
      yield* logError(visit, 'proxy_http', 'AH01110: error reading response');
    if (answer.stderr !== undefined)
      yield* logError(visit, 'proxy_fcgi', `AH01071: Got error '${answer.stderr}'`);
    return answerPage(visit, answer, given);
  } catch (error) {
    if (!(error instanceof UpstreamFault)) throw error;
    return yield* failed(visit, error, target, address);
  }
}

const CAUSES: Readonly<Record<string, string>> = {
  ECONNREFUSED: '(111)Connection refused',
  EHOSTUNREACH: '(113)No route to host',
  ENETUNREACH: '(101)Network is unreachable',
  ETIMEDOUT: '(110)Connection timed out',
};

function* failed(
  visit: Visit,
  { errno, status }: UpstreamFault,
  { scheme, host, port }: Target,
  address: string,
): Sys<Page> {
  if (errno === undefined) {
    const module = scheme === 'fcgi' ? 'proxy_fcgi' : 'proxy_http';
    const cause =
      status === 504
        ? '(70007)The timeout specified has expired: '
        : '(20014)Internal error (specific information not available): ';
    yield* logError(
      visit,
      module,
      `AH01102: error reading status line from remote server ${host}:${port}`,
      cause,
    );
    return status === 504
      ? errorPage(visit, 504)
      : yield* proxyError(visit, 'Error reading from remote server');
  }
  const fd = visit.running.logs[visit.server.errorLog] ?? 2;
  const attempt = `AH00957: ${scheme}: attempt to connect to ${address}:${port} (${host}:${port}) failed`;
  const text = `${CAUSES[errno] ?? errno}: ${attempt}`;
  yield* writeRemark(fd, { module: 'proxy', level: 'error', text });
  const [module, made] =
    scheme === 'fcgi'
      ? ['proxy_fcgi', `AH01079: failed to make connection to backend: ${host}`]
      : ['proxy_http', `AH01114: HTTP: failed to make connection to backend: ${host}`];
  yield* logError(visit, module!, made!);
  return errorPage(visit, 503);
}

/** Headers that belong to the connection behind. */
const BEHIND =
  /^(connection|keep-alive|transfer-encoding|date|server|upgrade|trailer|proxy-[^:]*):/i;

function answerPage(visit: Visit, answer: Answered, url: string): Page {
  const { status, first, lines, headers, cut } = answer;
  const { line: length, body } = framed(answer);
  if (visit.local.coversErrors && status >= 400) return errorPage(visit, status);
  const isCookie = (line: string) => /^set-cookie:/i.test(line);
  const kept = lines.filter((line) => !BEHIND.test(line)).map((line) => reversed(line, visit, url));
  const hasLength = headers['content-length'] !== undefined || status === 204 || status === 304;
  const server = lines.find((line) => /^server:/i.test(line));
  const passed = [
    server?.replace(/^[^:]*/, 'Server') ??
      `Server: Apache/${visit.running.version} (${visit.running.system})`,
    ...kept.filter((line) => !isCookie(line)),
    ...(hasLength ? [] : [length]),
    ...kept.filter(isCookie),
  ];
  const reason = first.replace(/^\S+ \d+ ?/, '');
  return { status, reason, lines: [], passed, body, type: undefined, closes: cut !== undefined };
}

/** `ProxyPassReverse`: clients are led to this server, not to the one behind it. */
function reversed(line: string, visit: Visit, url: string): string {
  const [, name, place = ''] = /^((?:location|content-location|uri): *)(.*)$/i.exec(line) ?? [];
  if (name === undefined) return line;
  const { local, server, uri } = visit;
  const here =
    local.reverse === undefined ? [] : [[local.passedFrom ?? uri, local.reverse] as const];
  for (const [path, behindIt] of [...here, ...server.reverses]) {
    const from = behindIt.startsWith('balancer:')
      ? url.replace(/^(\w+:\/\/[^/]*).*$/s, '$1')
      : behindIt;
    if (place.startsWith(from))
      return `${name}${originOf(visit)}${path}${place.slice(from.length)}`;
  }
  return line;
}
