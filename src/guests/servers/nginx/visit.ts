/** A request on its way through nginx (`ngx_http_request_t`), and the variables that tell of it. */
import { LinearRegExp, memoized, wordTable, encodeUtf8, oncePer } from '../../../lib/base/index.ts';
import { logTime, type HttpRequest } from '../http-server.ts';
import type { Location, Network, Settings, VariableMap, VirtualServer } from './settings.ts';

/** Changed by what it goes through. */
export interface Visit {
  readonly request: HttpRequest;
  readonly settings: Settings;
  readonly hostname: string;
  readonly version: string;
  readonly startUs: number;
  readonly isSecure: boolean;
  readonly server: VirtualServer;
  location: Location;
  /** The path as nginx sees it now, and what stands behind its question mark. */
  uri: string;
  args: string;
  /** Nothing has changed the path: upstreams get it as it was sent. */
  isAsSent: boolean;
  /** Sent on inside of nginx. */
  isInternal: boolean;
  readonly set: Map<string, string>;
  captures: readonly string[];
  user: string;
  unixUs: number;
  status: number;
  sent: number;
  /** Of the proxied request: where it went, one after the other, and how long that took. */
  upstreamAddress: string;
  upstreamUs: number;
  upstreamStatus: string;
  proxyHost: string;
  cacheStatus: string;
  /** The header lines that the upstream sent. */
  upstreamLines: readonly string[];
  /** The response's status line and headers. */
  sentHead: string;
}

const seconds = (us: number) => (us / 1e6).toFixed(3);

const headerName = memoized(64, (variable: string) => variable.replaceAll('_', '-'));

function headerIn(lines: readonly string[], name: string): string {
  const start = `${headerName(name).toLowerCase()}:`;
  const line = lines.find((one) => one.toLowerCase().startsWith(start));
  return line === undefined ? '' : line.slice(start.length).trim();
}

type Read = (visit: Visit) => string;

const KNOWN: Readonly<Record<string, Read>> = wordTable({
  args: ({ args }) => args,
  body_bytes_sent: ({ sent }) => String(sent),
  bytes_sent: ({ sent }) => String(sent),
  connection: ({ request }) => String(request.connection),
  connection_requests: () => '1',
  content_length: ({ request }) => request.headers['content-length'] ?? '',
  content_type: ({ request }) => request.headers['content-type'] ?? '',
  document_root: ({ location }) => location.alias ?? location.root,
  document_uri: ({ uri }) => uri,
  fastcgi_path_info: (visit) => splitPath(visit)[1],
  fastcgi_script_name: (visit) => splitPath(visit)[0],
  host: ({ request, server }) =>
    (request.headers['host'] ?? server.names[0] ?? '').replace(/:\d+$/, '').toLowerCase(),
  hostname: ({ hostname }) => hostname,
  https: ({ isSecure }) => (isSecure ? 'on' : ''),
  is_args: ({ args }) => (args === '' ? '' : '?'),
  msec: ({ unixUs }) => seconds(unixUs),
  nginx_version: ({ version }) => version,
  pipe: () => '.',
  proxy_add_x_forwarded_for: ({ request: { headers, peer } }) => {
    const before = headers['x-forwarded-for'];
    return before === undefined ? peer.address : `${before}, ${peer.address}`;
  },
  proxy_host: ({ proxyHost }) => proxyHost,
  proxy_port: ({ proxyHost }) => /:(\d+)$/.exec(proxyHost)?.[1] ?? '80',
  query_string: ({ args }) => args,
  realpath_root: ({ location }) => location.alias ?? location.root,
  remote_addr: ({ request }) => request.peer.address,
  binary_remote_addr: ({ request }) => request.peer.address,
  remote_port: ({ request }) => String(request.peer.port),
  remote_user: ({ user }) => user,
  request: ({ request: { method, target, version } }) => `${method} ${target} ${version}`,
  request_body: ({ request }) => String.fromCharCode(...request.body.subarray(0, 8192)),
  request_completion: ({ status }) => (status > 0 ? 'OK' : ''),
  request_filename: (visit) => fileOf(visit.location, visit.uri, visit),
  request_id: ({ startUs, request }) =>
    (startUs * 4096 + request.connection).toString(16).padStart(32, '0'),
  request_length: ({ request }) =>
    String([...request.lines, request.target].join('\r\n').length + request.body.length + 18),
  request_method: ({ request }) => request.method,
  request_time: ({ unixUs, startUs }) => seconds(unixUs - startUs),
  request_uri: ({ request }) => request.target,
  scheme: ({ isSecure }) => (isSecure ? 'https' : 'http'),
  server_addr: ({ request }) => request.local.address,
  server_name: ({ server }) => server.names[0] ?? '',
  server_port: ({ request }) => String(request.local.port),
  server_protocol: ({ request }) => request.version,
  ssl_protocol: ({ isSecure }) => (isSecure ? 'TLSv1.3' : ''),
  ssl_cipher: ({ isSecure }) => (isSecure ? 'TLS_AES_128_GCM_SHA256' : ''),
  status: ({ status }) => String(status),
  time_iso8601: ({ unixUs }) => new Date(unixUs / 1000).toISOString().replace(/\.\d+Z/, '+00:00'),
  time_local: ({ unixUs }) => logTime(unixUs),
  upstream_addr: ({ upstreamAddress }) => upstreamAddress,
  upstream_cache_status: ({ cacheStatus }) => cacheStatus,
  upstream_connect_time: (visit) => timeOf(visit),
  upstream_header_time: (visit) => timeOf(visit),
  upstream_response_length: ({ upstreamLines }) => headerIn(upstreamLines, 'content-length'),
  upstream_response_time: (visit) => timeOf(visit),
  upstream_status: ({ upstreamStatus }) => upstreamStatus,
  uri: ({ uri }) => uri,
});
const timeOf = ({ upstreamAddress, upstreamUs }: Visit) =>
  upstreamAddress === '' ? '' : seconds(upstreamUs);

/** Families of variables by how their names begin. */
const FAMILIES: readonly (readonly [string, (visit: Visit, rest: string) => string])[] = [
  ['http_', ({ request }, rest) => request.headers[headerName(rest)] ?? ''],
  ['sent_http_', ({ sentHead }, rest) => headerIn(sentHead.split('\r\n'), rest)],
  ['upstream_http_', ({ upstreamLines }, rest) => headerIn(upstreamLines, rest)],
  ['arg_', ({ args }, rest) => fieldOf(args, '&', rest)],
  ['cookie_', ({ request }, rest) => fieldOf(request.headers['cookie'] ?? '', ';', rest)],
];

function fieldOf(text: string, between: string, name: string): string {
  const fields = text.split(between).map((field) => field.trim());
  const found = fields.find((field) => field.toLowerCase().startsWith(`${name.toLowerCase()}=`));
  return found === undefined ? '' : found.slice(name.length + 1);
}

export const isKnownVariable = (name: string): boolean =>
  /^\d+$/.test(name) ||
  Object.hasOwn(KNOWN, name) ||
  FAMILIES.some(([start]) => name.startsWith(start));

/** `fastcgi_split_path_info`: the script and what stands behind it. */
function splitPath({ uri, location }: Visit): readonly [string, string] {
  const script = uri.endsWith('/') ? uri + (location.proxy?.index ?? '') : uri;
  const pattern = location.proxy?.splitPath;
  const found = pattern === undefined ? null : new LinearRegExp(pattern).exec(script);
  return found ? [found[1] ?? '', found[2] ?? ''] : [script, ''];
}

/** Where a path lies on the disk. */
export function fileOf({ alias, root, path: own, kind }: Location, path: string, visit: Visit) {
  if (alias === undefined) return fillIn(root, visit) + path;
  return kind.startsWith('~')
    ? fillIn(alias, visit)
    : fillIn(alias, visit) + path.slice(own.length);
}

/** Maps may ask maps; one that asks itself has no value. */
const MAPS_MAX = 10;

const builtIn = memoized(256, (name: string): Read => {
  if (/^\d+$/.test(name)) return ({ captures }) => captures[Number(name)] ?? '';
  const [start = '', read] = FAMILIES.find(([prefix]) => name.startsWith(prefix)) ?? [];
  const rest = name.slice(start.length);
  return KNOWN[name] ?? ((visit) => read?.(visit, rest) ?? '');
});

function valueOf(name: string, visit: Visit, depth: number): string {
  const set = visit.set.get(name);
  if (set !== undefined) return set;
  const map = Object.hasOwn(visit.settings.maps, name) ? visit.settings.maps[name] : undefined;
  if (map) return depth > MAPS_MAX ? '' : fillIn(lookUp(map, visit, depth), visit, '', depth + 1);
  return builtIn(name)(visit);
}

export const addressNumber = (address: string): number =>
  address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);

/** "10.0.0.0/8"; undefined for what is none. */
export function networkOf(text: string): Network | undefined {
  const [, address = '', bits = '32'] = /^(\d+\.\d+\.\d+\.\d+)(?:\/(\d+))?$/.exec(text) ?? [];
  if (address === '' || Number(bits) > 32) return undefined;
  const size = 2 ** (32 - Number(bits));
  return { first: Math.floor(addressNumber(address) / size) * size, size };
}
export const isInNetwork = (address: string, { first, size }: Network): boolean =>
  Math.floor(addressNumber(address) / size) * size === first;

/** Texts come first, then patterns in their order; of networks the smallest. */
function lookUp(map: VariableMap, visit: Visit, depth: number): string {
  const value = fillIn(map.source, visit, '', depth + 1);
  if (map.isNetwork) {
    const fitting = map.entries.flatMap(([text, result]) => {
      const network = networkOf(text);
      return network && isInNetwork(value, network) ? { size: network.size, result } : [];
    });
    const first = fitting.sort((a, b) => a.size - b.size)[0];
    return first ? first.result : map.otherwise;
  }
  const lower = value.toLowerCase();
  const exact = map.entries.find(([text]) => !text.startsWith('~') && text.toLowerCase() === lower);
  if (exact) return exact[1];
  for (const [text, result] of map.entries) {
    if (!text.startsWith('~')) continue;
    const anyhow = text.startsWith('~*');
    if (matches(text.slice(anyhow ? 2 : 1), anyhow, value, visit)) return result;
  }
  return map.otherwise;
}

/** Whether a text fits; what groups caught is then $1 and so on, or has the group's own name. */
export function matches(source: string, ignoresCase: boolean, text: string, visit: Visit): boolean {
  const found = new LinearRegExp(source, ignoresCase ? 'i' : '').exec(text);
  if (!found) return false;
  visit.captures = found.map((part) => part ?? '');
  for (const [name, value] of Object.entries(found.groups ?? {})) visit.set.set(name, value ?? '');
  return true;
}

/** `$1x` is the first group and an x. */
const VARIABLE = /\$(?:\{(\w+)\}|([1-9]|[A-Za-z_]\w*))/g;
/** Splits a text so that the names of its variables are at the odd positions. */
const piecesOf = memoized(256, (text: string) =>
  text.split(VARIABLE).filter((p) => p !== undefined),
);
export const variablesIn = (text: string): readonly string[] =>
  piecesOf(text).filter((_, i) => i % 2 === 1);

/** `empty` replaces a variable that has no value: "-" in logs, nothing in headers. */
export function fillIn(text: string, visit: Visit, empty = '', depth = 0): string {
  if (!text.includes('$')) return text;
  return piecesOf(text)
    .map((piece, i) => (i % 2 === 0 ? piece : valueOf(piece, visit, depth) || empty))
    .join('');
}

/** The last line for each parsed request head. Steady traffic logs the same line many times in a second. */
const lastLine = oncePer((_headers: object): { pieces: string[]; bytes?: Uint8Array } => ({
  pieces: [],
}));

export function accessLine(format: string, visit: Visit): Uint8Array {
  const pieces = piecesOf(format).map((piece, i) =>
    i % 2 === 0 ? piece : valueOf(piece, visit, 0) || '-',
  );
  const last = lastLine(visit.request.headers);
  const isSame =
    pieces.length === last.pieces.length && pieces.every((piece, i) => piece === last.pieces[i]);
  if (last.bytes && isSame) return last.bytes;
  last.pieces = pieces;
  return (last.bytes = encodeUtf8(`${pieces.join('')}\n`));
}
