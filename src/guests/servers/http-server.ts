/**
 * What the web servers of the images have in common: a loop over a listening socket and its
 * connections by poll(2), requests parsed as they come, keep-alive, and a checkpoint each turn so that
 * a clone of the machine starts here again.
 */
import { parseHead } from '../../api';
import { decodeUtf8, encodeUtf8, concatBytes, memoized, wordTable } from '../../lib/base';
import { SysError, sys, type Signal, type SocketAddress, type Sys } from '../../linux/kernel';
import { TlsServer, type ServerTls } from '../../lib/pki';

export interface HttpRequest {
  readonly method: string;
  readonly target: string;
  readonly version: string;
  /** Names in lower case. */
  readonly headers: Readonly<Record<string, string>>;
  /** Header lines as sent. */
  readonly lines: readonly string[];
  readonly peer: SocketAddress;
  readonly local: SocketAddress;
  /** Number of the connection. */
  readonly connection: number;
  readonly body: Uint8Array;
  /** It came in plain words to a port that speaks TLS. */
  readonly lacksTls?: boolean | undefined;
}

export interface HttpResponse {
  /** Status line and headers, without the final blank line. */
  readonly head: string;
  readonly body: Uint8Array;
  readonly close: boolean;
}

/** What a server keeps from one request to the next; its state holds it, so that a clone knows it too. */
export interface Memory {
  value: unknown;
}

/** Answers one request. Module-level functions only. */
export type HttpHandler<Config> = (
  request: HttpRequest,
  config: Config,
  memory: Memory,
) => Sys<HttpResponse>;

interface Connection {
  readonly fd: number;
  readonly number: number;
  readonly peer: SocketAddress;
  readonly local: SocketAddress;
  /** Bytes of a request that is not complete, and how many it has at least. */
  readonly parts: readonly Uint8Array[];
  readonly needed: number;
  /** What has come for the opening of a TLS connection, as long as that lasts. */
  readonly opening?: readonly Uint8Array[] | undefined;
  readonly lacksTls?: boolean;
}

export type Peer = Pick<Connection, 'number' | 'peer' | 'local' | 'lacksTls'>;

/** Plain data, kept by the checkpoint. */
export interface ServerState {
  readonly listener: number;
  /** More sockets that it listens on. */
  readonly listeners?: readonly number[];
  connections: readonly Connection[];
  accepted: number;
  memory?: unknown;
  /** What it shows on ports that speak TLS. */
  readonly tls?: Readonly<Record<number, ServerTls>>;
}

/** Longest head of a request. */
const HEAD_BYTES_MAX = 32768;

/**
 * Serves until a signal that is caught arrives, which it answers. `resumed` is true in a clone, which
 * goes on right after the checkpoint.
 */
export function* serve<Config>(
  start: ServerState,
  config: Config,
  handler: HttpHandler<Config>,
  resumed: boolean,
): Sys<Signal> {
  return (yield* serveOn(start, config, handler, resumed)).signal;
}

/** The same for servers that go on behind a signal, with their connections. */
export function* serveOn<State extends ServerState, Config>(
  start: State,
  config: Config,
  handler: HttpHandler<Config>,
  resumed: boolean,
): Sys<{ readonly signal: Signal; readonly state: State }> {
  const state = { ...start };
  for (let first = resumed; ; first = false) {
    if (!first) yield* sys.checkpoint(state);
    const listeners = [state.listener, ...(state.listeners ?? [])];
    const waiting = [
      ...listeners.map((fd) => ({ fd, read: true })),
      ...state.connections.map(({ fd }) => ({ fd, read: true })),
    ];
    const ready = yield* sys.attempt(sys.poll(waiting), 'EINTR');
    if (ready instanceof SysError) {
      const [signal] = yield* sys.sigpending();
      if (signal !== undefined) return { signal, state };
      continue;
    }
    for (const { fd } of ready) {
      if (listeners.includes(fd)) yield* takeConnection(state, fd);
      else yield* readConnection(state, fd, config, handler);
    }
  }
}

function* takeConnection(state: ServerState, listener: number): Sys<void> {
  const { fd, peer, local } = yield* sys.accept(listener);
  const number = ++state.accepted;
  const opening = state.tls?.[local.port] && [];
  const connection: Connection = { fd, number, peer, local, parts: [], needed: 0, opening };
  state.connections = [...state.connections, Object.freeze(connection)];
}

function* readConnection<Config>(
  state: ServerState,
  fd: number,
  config: Config,
  handler: HttpHandler<Config>,
): Sys<void> {
  const connection = state.connections.find((entry) => entry.fd === fd);
  if (!connection) return;
  const others = state.connections.filter((entry) => entry !== connection);
  const memory: Memory = { value: state.memory };
  const tls = state.tls?.[connection.local.port];
  const next = yield* sys.attemptExcept(advance(connection, tls, config, handler, memory), 'EINTR');
  state.memory = memory.value;
  if (next && !(next instanceof SysError)) others.push(next);
  else yield* sys.close(fd);
  state.connections = others;
}

/** Goes on with the opening of a TLS connection; behind it requests are read as anywhere. */
function* shakeHands(
  connection: Connection,
  tls: ServerTls,
  bytes: Uint8Array,
): Sys<{ readonly connection: Connection; readonly rest: Uint8Array } | undefined> {
  const pieces = [...connection.opening!, bytes];
  const open = { ...connection, opening: undefined };
  if (pieces[0]![0] !== TLS_RECORD)
    return { connection: { ...open, lacksTls: true }, rest: concatBytes(pieces) };
  const nowMs = Math.floor((yield* sys.clock()).unixUs / 1000);
  const server = new TlsServer(tls);
  const { send, state, rest } = pieces.map((piece) => server.receive(piece, nowMs)).at(-1)!;
  if (send.length > 0) yield* sys.write(connection.fd, send);
  if (state === 'closed') return undefined;
  return { connection: state === 'open' ? open : { ...connection, opening: pieces }, rest };
}
/** A greeting begins with this byte, and no request in plain words does. */
const TLS_RECORD = 22;

/** Reads what there is and answers complete requests; undefined when the connection is over. */
function* advance<Config>(
  connection: Connection,
  tls: ServerTls | undefined,
  config: Config,
  handler: HttpHandler<Config>,
  memory: Memory,
): Sys<Connection | undefined> {
  const read = yield* sys.read(connection.fd);
  if (read.length === 0) return undefined;
  if (!connection.opening) return yield* digest(connection, read, config, handler, memory);
  const opened = yield* shakeHands(connection, tls!, read);
  if (!opened || opened.rest.length === 0) return opened?.connection;
  return yield* digest(opened.connection, opened.rest, config, handler, memory);
}

function* digest<Config>(
  connection: Connection,
  read: Uint8Array,
  config: Config,
  handler: HttpHandler<Config>,
  memory: Memory,
): Sys<Connection | undefined> {
  const parts = [...connection.parts, read];
  if (parts.reduce((sum, part) => sum + part.length, 0) < connection.needed)
    return { ...connection, parts };
  let rest = concatBytes(parts);
  for (;;) {
    const parsed = parseRequest(rest, connection);
    if (typeof parsed === 'number') {
      if (rest.length > HEAD_BYTES_MAX && parsed === 0) return undefined;
      return { ...connection, parts: [rest], needed: parsed };
    }
    rest = rest.subarray(parsed.length);
    const response = yield* handler(parsed.request, config, memory);
    if (response.head !== '')
      yield* sys.write(connection.fd, concatBytes([headBytes(response.head), response.body]));
    if (response.close) return undefined;
  }
}

const headOf = memoized(64, (text: string) => {
  const { first, lines, headers } = parseHead(text);
  const [method = '', target = '/', version = 'HTTP/1.0'] = first.split(' ');
  return { method, target, version, headers: Object.freeze(headers), lines };
});
const headBytes = memoized(64, (head: string) => encodeUtf8(`${head}\r\n\r\n`));

/** A whole request; while it is not complete, how many bytes it has at least. */
export function parseRequest(
  bytes: Uint8Array,
  connection: Peer,
): { readonly request: HttpRequest; readonly length: number } | number {
  const text = decodeUtf8(bytes.subarray(0, HEAD_BYTES_MAX));
  const end = /\r?\n\r?\n/.exec(text);
  if (!end) return 0;
  const { method, target, version, headers, lines } = headOf(text.slice(0, end.index));
  const bodyLength = Number(headers['content-length'] ?? '0') || 0;
  const head = text.slice(0, end.index + end[0].length);
  const start = text.length === bytes.length ? head.length : encodeUtf8(head).length;
  const length = start + bodyLength;
  if (bytes.length < length) return length;
  const { peer, local, number, lacksTls } = connection;
  const body = bytes.subarray(start, length);
  const request = {
    method,
    target,
    version,
    headers,
    lines,
    peer,
    local,
    connection: number,
    body,
    lacksTls,
  };
  return { request, length };
}

export function keepsAlive(request: HttpRequest): boolean {
  const wish = (request.headers['connection'] ?? '').toLowerCase();
  return request.version === 'HTTP/1.1' ? wish !== 'close' : wish === 'keep-alive';
}

const datesOf = memoized(64, (second: number) => {
  const http = new Date(second * 1000).toUTCString();
  const [, day, month, year, time] = http.split(' ');
  return { http, log: `${day}/${month}/${year}:${time} +0000` };
});

/** "Wed, 25 Nov 2026 01:02:03 GMT" */
export const httpDate = (unixUs: number): string => datesOf(Math.floor(unixUs / 1e6)).http;

/** "25/Nov/2026:01:02:03 +0000" */
export const logTime = (unixUs: number): string => datesOf(Math.floor(unixUs / 1e6)).log;

/** Path of a target without its query; undefined where it climbs out or is not decodable. */
export const targetPath = memoized(64, (target: string): string | undefined => {
  const bare = target.replace(/[?#].*$/, '');
  try {
    const path = decodeURIComponent(bare);
    const parts: string[] = [];
    for (const part of path.split('/')) {
      if (part === '..') {
        if (parts.pop() === undefined) return undefined;
      } else if (part !== '' && part !== '.') parts.push(part);
    }
    return `/${parts.join('/')}${path.endsWith('/') && parts.length > 0 ? '/' : ''}`;
  } catch {
    return undefined;
  }
});

const MEDIA_TYPES: Readonly<Record<string, string>> = wordTable({
  html: 'text/html',
  htm: 'text/html',
  css: 'text/css',
  js: 'application/javascript',
  json: 'application/json',
  txt: 'text/plain',
  xml: 'text/xml',
  svg: 'image/svg+xml',
  png: 'image/png',
  jpg: 'image/jpeg',
  gif: 'image/gif',
  ico: 'image/x-icon',
});

export function mediaType(path: string, fallback: string): string {
  const extension = /\.(\w+)$/.exec(path)?.[1] ?? '';
  return MEDIA_TYPES[extension] ?? fallback;
}

export type FoundFile =
  | { readonly kind: 'file'; readonly data: Uint8Array; readonly mtimeUs: number }
  | { readonly kind: 'dir' | 'missing' | 'denied' };

/** Reads a file of the document root. */
export function* findFile(path: string): Sys<FoundFile> {
  const found = yield* sys.attempt(readFound(path));
  if (!(found instanceof SysError)) return found;
  return { kind: found.errno === 'EACCES' ? 'denied' : 'missing' };
}

function* readFound(path: string): Sys<FoundFile> {
  const { type, mtimeUs } = yield* sys.stat(path);
  if (type === 'dir') return { kind: 'dir' };
  return { kind: 'file', data: yield* sys.readFile(path), mtimeUs };
}

/** Catches the signals that end a server. */
export function* catchSignals(signals: readonly Signal[]): Sys<void> {
  for (const signal of signals) yield* sys.sigaction(signal, 'catch');
}
