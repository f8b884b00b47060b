/**
 * What the web servers of the images have in common: a loop over a listening socket and its
 * connections by poll(2), requests parsed as they come, keep-alive, and a checkpoint every few turns so that
 * a clone of the machine starts here again.
 */
import { STACK_AGENT, TRAFFIC_AGENT, parseHead } from '../../api';
import {
  NO_BYTES,
  decodeUtf8,
  encodeUtf8,
  concatBytes,
  memoized,
  equalBytes,
  oncePer,
  wordTable,
} from '../../lib/base';
import {
  SysError,
  sys,
  type Accepted,
  type FileStat,
  type PollEntry,
  type Signal,
  type SocketAddress,
  type Sys,
} from '../../linux/kernel';
import { TlsServer, type ServerTls } from '../../lib/pki';
import { Coroutine, type Memory, type Outcome, type Suspended } from './coroutine';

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
  /** Status line and headers, without the final blank line. If empty, only the body is sent. */
  readonly head: string;
  readonly body: Uint8Array;
  readonly close: boolean;
}

export type { Memory };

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
  /** The request whose handler is waiting. */
  readonly busy?: { readonly request: HttpRequest; readonly suspended: Suspended } | undefined;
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
  /**
   * Whether other requests go on while a handler waits. A stack's traffic turns this on in every server, because
   * one lost upstream would otherwise look like an outage.
   */
  isConcurrent?: boolean;
  /** Any `chaos traffic` makes a proxy concurrent, so that more upstream servers add capacity. */
  readonly isProxy?: boolean;
  background?: Suspended[];
  /** The stop signal, while the server finishes its requests. */
  drainsFor?: Signal;
}

interface Hooks<Config> {
  readonly parse?: typeof parseRequest;
  /** The stop signals that let waiting requests finish; SIGQUIT by default. */
  readonly drainsOn?: readonly Signal[];
  /** Decides for each signal, instead of `drainsOn`. */
  onSignal?(signal: Signal): Sys<'graceful' | 'ignore' | 'exit'>;
  /** Coroutines that restart whenever they end. Each must wait at least once. */
  readonly background?: readonly ((config: Config, memory: Memory) => Sys<void>)[];
}

interface Server<Config> extends Hooks<Config> {
  readonly state: ServerState;
  readonly config: Config;
  readonly handler: HttpHandler<Config>;
  /** The live coroutines. A clone starts without them, and replays their journals. */
  readonly live: Map<Suspended, Coroutine<unknown>>;
}

/** Copying the state costs more than journaling a few requests. */
const CHECKPOINT_TURNS = 16;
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
  hooks: Hooks<Config> = {},
): Sys<{ readonly signal: Signal; readonly state: State }> {
  const state = { ...start };
  const server: Server<Config> = { ...hooks, state, config, handler, live: new Map() };
  const listeners = [state.listener, ...(state.listeners ?? [])];
  if (hooks.background && !state.background) yield* runBackground(server, [], 0);
  if (!resumed) yield* sys.checkpoint(state);
  for (let turns = 0; ; turns++) {
    const { connections, drainsFor } = state;
    if (drainsFor && !connections.some(({ busy }) => busy)) return { signal: drainsFor, state };
    if (turns > 0 && turns % CHECKPOINT_TURNS === 0) yield* sys.checkpoint(state);
    const open = drainsFor ? [] : listeners;
    const entries: PollEntry[] = open.map((fd) => ({ fd, read: true }));
    const waits: Suspended[] = [];
    for (const { fd, busy } of connections) {
      entries.push({ fd, read: true });
      if (busy) waits.push(busy.suspended);
    }
    if (state.background) waits.push(...state.background);
    const ready = yield* sys.attempt(
      waits.length > 0 ? pollWith(waits, entries) : sys.poll(entries),
      'EINTR',
    );
    if (ready instanceof SysError) {
      const signal = yield* takeSignal(server, open);
      if (signal) return { signal, state };
      continue;
    }
    const nowUs = waits.length > 0 ? (yield* sys.clock()).monotonicUs : 0;
    if (state.background) yield* runBackground(server, ready, nowUs);
    for (const { fd } of ready) {
      if (!open.includes(fd)) continue;
      const accepted = yield* sys.accept(fd);
      const added = newConnection(state, accepted);
      if (accepted.isReadable) yield* update(state, added, advance(server, added));
      else state.connections = [...state.connections, added];
    }
    for (const connection of connections) {
      const polled = connection.busy && outcomeOf(connection.busy.suspended, ready, nowUs);
      if (polled) yield* update(state, connection, digest(server, connection, NO_BYTES, polled));
      else if (ready.some(({ fd }) => fd === connection.fd))
        yield* update(state, connection, advance(server, connection));
    }
  }
}

function* pollWith(
  waits: readonly Suspended[],
  own: readonly PollEntry[],
): Sys<readonly PollEntry[]> {
  const untilUs = Math.min(...waits.map((each) => each.untilUs));
  const timeoutUs =
    untilUs === Infinity ? undefined : Math.max(0, untilUs - (yield* sys.clock()).monotonicUs);
  return yield* sys.poll(own.concat(...waits.map(({ entries }) => entries)), timeoutUs);
}

/** The outcome of a coroutine's poll, or undefined if it must keep waiting. */
function outcomeOf({ entries, untilUs }: Suspended, ready: readonly PollEntry[], nowUs: number) {
  const value = ready.filter(({ fd }) => entries.some((entry) => entry.fd === fd));
  return value.length > 0 || nowUs >= untilUs ? { value } : undefined;
}

/** Returns the signal if it stops the server at once. */
function* takeSignal<Config>(
  server: Server<Config>,
  listeners: readonly number[],
): Sys<Signal | undefined> {
  const { state } = server;
  const [signal] = yield* sys.sigpending();
  if (signal === undefined) return undefined;
  const drains =
    (server.drainsOn ?? ['QUIT']).includes(signal) && state.connections.some(({ busy }) => busy);
  const reaction = server.onSignal ? yield* server.onSignal(signal) : drains ? 'graceful' : 'exit';
  if (reaction !== 'graceful') return reaction === 'exit' ? signal : undefined;
  state.drainsFor = signal;
  for (const fd of listeners) yield* sys.close(fd);
  return undefined;
}

function* proceed<Config, Result>(
  { state, live }: Server<Config>,
  start: (memory: Memory) => Sys<Result>,
  from?: Suspended,
  polled?: Outcome,
): Sys<{ result: Result } | Suspended> {
  const coroutine =
    ((from && live.get(from)) as Coroutine<Result> | undefined) ?? new Coroutine(start, from);
  if (from) live.delete(from);
  const next = yield* coroutine.run(state, polled);
  if ('journal' in next) live.set(next, coroutine);
  return next;
}

function* runBackground<Config>(
  server: Server<Config>,
  ready: readonly PollEntry[],
  nowUs: number,
): Sys<void> {
  const waits = (server.state.background ??= []);
  for (const [index, job] of server.background!.entries()) {
    const from = waits[index];
    const polled = from && outcomeOf(from, ready, nowUs);
    if (from && !polled) continue;
    const start = (memory: Memory) => job(server.config, memory);
    let next = yield* proceed(server, start, from, polled);
    while ('result' in next) next = yield* proceed(server, start);
    waits[index] = next;
  }
}

function newConnection(state: ServerState, { fd, peer, local }: Accepted): Connection {
  const opening = state.tls?.[local.port] && [];
  return { fd, number: ++state.accepted, peer, local, parts: [], needed: 0, opening };
}

/** Replaces a connection with the result of `work`, or closes it. */
function* update(
  state: ServerState,
  connection: Connection,
  work: Sys<Connection | undefined>,
): Sys<void> {
  const others = state.connections.filter((entry) => entry !== connection);
  const next = yield* state.isConcurrent ? sys.attempt(work) : sys.attemptExcept(work, 'EINTR');
  if (next && !(next instanceof SysError)) others.push(next);
  else yield* sys.close(connection.fd);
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
  server: Server<Config>,
  connection: Connection,
): Sys<Connection | undefined> {
  const { fd, busy } = connection;
  const read = busy ? yield* sys.attempt(sys.read(fd)) : yield* sys.read(fd);
  // Interrupt the handler of a client that has hung up.
  if (read instanceof SysError || read.length === 0)
    return busy && (yield* digest(server, connection, NO_BYTES, { errno: 'EINTR' }));
  if (busy) return { ...connection, parts: [...connection.parts, read] };
  if (!connection.opening) return yield* digest(server, connection, read);
  const opened = yield* shakeHands(connection, server.state.tls![connection.local.port]!, read);
  if (!opened || opened.rest.length === 0) return opened?.connection;
  return yield* digest(server, opened.connection, opened.rest);
}

/** Continues the connection's waiting request, if any, and then handles the complete ones after it. */
function* digest<Config>(
  server: Server<Config>,
  connection: Connection,
  read: Uint8Array,
  polled?: Outcome,
): Sys<Connection | undefined> {
  const { state, config, handler, parse = parseRequest } = server;
  const parts = [...connection.parts, read];
  if (parts.reduce((sum, part) => sum + part.length, 0) < connection.needed)
    return { ...connection, parts };
  let rest = concatBytes(parts);
  for (let { busy } = connection; ; busy = undefined) {
    const parsed = busy ? { request: busy.request, length: 0 } : parse(rest, connection);
    if (typeof parsed === 'number') {
      if (rest.length > HEAD_BYTES_MAX && parsed === 0) return undefined;
      return { ...connection, parts: [rest], needed: parsed, busy };
    }
    const { request } = parsed;
    rest = parsed.length === rest.length ? NO_BYTES : rest.subarray(parsed.length);
    const agent = request.headers['user-agent'];
    if (agent === STACK_AGENT || (agent === TRAFFIC_AGENT && state.isProxy))
      state.isConcurrent = true;
    let response: HttpResponse;
    if (state.isConcurrent) {
      const next = yield* proceed(
        server,
        (memory) => handler(request, config, memory),
        busy?.suspended,
        busy && polled,
      );
      if ('journal' in next)
        return { ...connection, parts: [rest], needed: 0, busy: { request, suspended: next } };
      response = next.result;
    } else {
      const memory = { value: state.memory };
      response = yield* handler(request, config, memory);
      state.memory = memory.value;
    }
    const { head, body } = response;
    const bytes = head === '' ? body : responseBytes(head, body);
    if (bytes.length > 0) yield* sys.write(connection.fd, bytes);
    if (response.close || state.drainsFor) return undefined;
  }
}

/** Steady traffic sends the same array for every request. */
const headOf = oncePer((bytes: Uint8Array) => {
  const text = decodeUtf8(bytes.subarray(0, HEAD_BYTES_MAX));
  const end = /\r?\n\r?\n/.exec(text);
  if (!end) return undefined;
  const head = text.slice(0, end.index + end[0].length);
  const start = text.length === bytes.length ? head.length : encodeUtf8(head).length;
  return { start, fields: fieldsOf(text.slice(0, end.index)) };
});
const fieldsOf = memoized(64, (text: string) => {
  const { first, lines, headers } = parseHead(text);
  const [method = '', target = '/', version = 'HTTP/1.0'] = first.split(' ');
  return { method, target, version, headers: Object.freeze(headers), lines };
});

const CACHED_BODY_BYTES = 4096;
const lastWithHead = memoized(64, (head: string) => {
  const start = encodeUtf8(`${head}\r\n\r\n`);
  return { start, body: NO_BYTES, bytes: start };
});

/** Returns the same array for a repeated response, so that clients can cache its parsed form. */
function responseBytes(head: string, body: Uint8Array): Uint8Array {
  const last = lastWithHead(head);
  if (equalBytes(last.body, body)) return last.bytes;
  const bytes = concatBytes([last.start, body]);
  if (body.length <= CACHED_BODY_BYTES) Object.assign(last, { body, bytes });
  return bytes;
}

/** A whole request; while it is not complete, how many bytes it has at least. */
export function parseRequest(
  bytes: Uint8Array,
  connection: Peer,
): { readonly request: HttpRequest; readonly length: number } | number {
  const head = bytes.length > 0 && headOf(bytes);
  if (!head) return 0;
  const { start } = head;
  const { method, target, version, headers, lines } = head.fields;
  const bodyLength = Number(headers['content-length'] ?? '0') || 0;
  const length = start + bodyLength;
  if (bytes.length < length) return length;
  const { peer, local, number, lacksTls } = connection;
  const body = bodyLength === 0 ? NO_BYTES : bytes.subarray(start, length);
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

/** Reads a file of the document root. `stat` is its status, if already known. */
export function* findFile(path: string, stat?: FileStat): Sys<FoundFile> {
  const found = yield* sys.attempt(readFound(path, stat));
  if (!(found instanceof SysError)) return found;
  return { kind: found.errno === 'EACCES' ? 'denied' : 'missing' };
}

function* readFound(path: string, stat?: FileStat): Sys<FoundFile> {
  const { type, mtimeUs, size } = stat ?? (yield* sys.stat(path));
  if (type === 'dir') return { kind: 'dir' };
  const fd = yield* sys.open(path, { read: true });
  try {
    const first = yield* sys.read(fd);
    const data = first.length === size ? first : concatBytes([first, yield* sys.readAll(fd)]);
    return { kind: 'file', data, mtimeUs };
  } finally {
    yield* sys.close(fd);
  }
}

/** Catches the signals that end a server. */
export function* catchSignals(signals: readonly Signal[]): Sys<void> {
  for (const signal of signals) yield* sys.sigaction(signal, 'catch');
}
