/**
 * What the web servers of the images have in common: a loop over a listening socket and its
 * connections by poll(2), requests parsed as they come, keep-alive, and a checkpoint every few turns so that
 * a clone of the machine starts here again.
 */
import {
  NO_BYTES,
  SECOND_US,
  concatBytes,
  encodeUtf8,
  memoized,
  wordTable,
} from '../../lib/base/index.ts';
import {
  NO_STRAND,
  SysError,
  sys,
  type Accepted,
  type FileStat,
  type PollEntry,
  type Signal,
  type Sys,
} from '../../linux/kernel/index.ts';
import { TlsServer, type ServerTls } from '../../lib/pki/index.ts';
import { Coroutine, type Memory, type Outcome, type Suspended } from './coroutine.ts';
import {
  endsWithLastChunk,
  HEAD_BYTES_MAX,
  LAST_CHUNK,
  parseRequest,
  responseBytes,
} from './http-message.ts';
import type { HttpRequest, HttpResponse, Peer } from './http-message.ts';

export { keepsAlive, parseRequest } from './http-message.ts';
export type { HttpRequest, HttpResponse, Memory, Peer };

/** Answers one request. Module-level functions only. */
export type HttpHandler<Config> = (
  request: HttpRequest,
  config: Config,
  memory: Memory,
) => Sys<HttpResponse>;

interface Connection extends Peer {
  readonly fd: number;
  /** Bytes of a request that is not complete, and how many it has at least. */
  readonly parts: readonly Uint8Array[];
  readonly needed: number;
  /** What has come for the opening of a TLS connection, as long as that lasts. */
  readonly opening?: readonly Uint8Array[] | undefined;
  /** The request whose handler is waiting. It keeps its configuration through a reload. */
  readonly busy?:
    | { readonly request: HttpRequest; readonly config: unknown; readonly suspended: Suspended }
    | undefined;
  /** The rest of a response that the client is slow to take. */
  readonly unsent?: { readonly bytes: Uint8Array; readonly close: boolean } | undefined;
  /** How the client left while its handler was waiting. After `closed`, it may still read the response. */
  readonly left?: 'closed' | 'reset';
  readonly requests: number;
  /** When the server stops waiting for a request, on the monotonic clock. */
  readonly untilUs?: number | undefined;
}

const isActive = ({ busy, unsent }: Connection) => busy !== undefined || unsent !== undefined;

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
  idle?: Memory['idle'];
  background?: Suspended[];
  /** A signal arrived while a handler computed, so it won't interrupt the next poll. */
  isSignaled?: boolean;
  /** The stop signal, while the server finishes its requests. */
  drainsFor?: Signal;
}

export interface Hooks<Config> {
  /** How many requests it handles at once, if there is a limit. */
  readonly workers?: number;
  /** A worker stays with its connection while it waits for a request, as in Apache's prefork module. */
  readonly keepsWorker?: boolean;
  /** False for a request whose handler never waits, which saves the cost of a coroutine. */
  readonly mayWait?: (request: HttpRequest) => boolean;
  /** How long it keeps an unused connection, if there is a limit. */
  readonly idleUs?: number;
  /** How many requests it takes on one connection, if there is a limit. */
  readonly requestsMax?: number;
  readonly parse?: typeof parseRequest;
  /** The stop signals that let waiting requests finish; SIGQUIT by default. */
  readonly drainsOn?: readonly Signal[];
  /** Decides for each signal, instead of `drainsOn`. */
  onSignal?(signal: Signal): Sys<'graceful' | 'ignore' | 'exit'>;
  /** Coroutines that restart whenever they end. Each must wait at least once. */
  readonly background?: readonly ((config: Config, memory: Memory) => Sys<void>)[];
}

/** The defaults of Apache's `KeepAliveTimeout` and `MaxKeepAliveRequests`, and its graceful stop. */
export const APACHE_HOOKS = {
  idleUs: 5 * SECOND_US,
  requestsMax: 101,
  drainsOn: ['WINCH'],
} as const;
/** With PHP's module, Apache has a process for each connection, up to `MaxRequestWorkers`. */
export const PREFORK_HOOKS = { ...APACHE_HOOKS, workers: 150, keepsWorker: true };
/** With `TCP_DEFER_ACCEPT`, a silent connection reaches Apache only after this time. */
const DEFER_US = 31 * SECOND_US;
/** `RequestReadTimeout`: how long such a worker waits for a request's head, and for each piece of its body. */
const READ_US = 20 * SECOND_US;
/** Node's `keepAliveTimeout`. */
export const NODE_HOOKS = { idleUs: 5 * SECOND_US };

interface Server<Config> extends Hooks<Config> {
  readonly state: ServerState;
  readonly config: Config;
  readonly handler: HttpHandler<Config>;
  /** The live coroutines. A clone starts without them, and replays their journals. */
  readonly live: Map<Suspended, Coroutine<unknown>>;
}

/** Copying the state costs more than journaling a few requests. */
const CHECKPOINT_TURNS = 16;
/** A write is charged for all that it offers, so a long response is offered in pieces. */
const PIECE_BYTES = 65536;

/**
 * Serves until a signal that is caught arrives, which it answers. `resumed` is true in a clone, which
 * goes on right after the checkpoint.
 */
export function* serve<Config>(
  start: ServerState,
  config: Config,
  handler: HttpHandler<Config>,
  resumed: boolean,
  hooks?: Hooks<Config>,
): Sys<Signal> {
  return (yield* serveOn(start, config, handler, resumed, hooks)).signal;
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
    if (drainsFor && !connections.some(isActive)) return { signal: drainsFor, state };
    if (turns > 0 && turns % CHECKPOINT_TURNS === 0) yield* sys.checkpoint(state);
    const open = drainsFor ? [] : listeners;
    const { entries, untilUs } = waitOf(server, open);
    const timeoutUs =
      untilUs === Infinity ? undefined : Math.max(0, untilUs - (yield* sys.clock()).monotonicUs);
    const ready = !state.isSignaled && (yield* sys.attempt(sys.poll(entries, timeoutUs), 'EINTR'));
    if (!ready || ready instanceof SysError) {
      state.isSignaled = false;
      const signal = yield* takeSignal(server, open);
      if (signal) return { signal, state };
      continue;
    }
    const nowUs = untilUs === Infinity ? 0 : (yield* sys.clock()).monotonicUs;
    if (state.idle) yield* closeIdle(state, ready, nowUs);
    if (state.background) yield* runBackground(server, ready, nowUs);
    for (const { fd } of ready) {
      if (!open.includes(fd) || isFull(server)) continue;
      // During a reload, another process may have taken the connection.
      const accepted = yield* sys.attempt(sys.accept(fd, true), 'EAGAIN');
      if (accepted instanceof SysError) continue;
      const added = newConnection(state, accepted, yield* deadlineIn(server, DEFER_US));
      if (accepted.isReadable) yield* update(server, added, advance(server, added));
      else state.connections = [...state.connections, added];
    }
    for (const connection of connections) {
      const polled = connection.busy && outcomeOf(connection.busy.suspended, ready, nowUs);
      if (polled) yield* update(server, connection, digest(server, connection, NO_BYTES, polled));
      else if (!ready.some(({ fd }) => fd === connection.fd)) {
        if (nowUs >= (connection.untilUs ?? Infinity)) yield* expire(server, connection);
      } else if (isActive(connection) || hasWorker(server, connection) || !isFull(server))
        yield* update(server, connection, advance(server, connection));
    }
  }
}

/** A connection has `parts` from the first time that it is read. */
const hasWorker = <Config>({ keepsWorker }: Server<Config>, { busy, parts }: Connection) =>
  busy !== undefined || (keepsWorker === true && parts.length > 0);

const isFull = <Config>(server: Server<Config>) =>
  server.workers !== undefined &&
  server.state.connections.filter((each) => hasWorker(server, each)).length >= server.workers;

/** Only a server that gives a worker to a slow client limits its time. */
function* deadlineIn<Config>(server: Server<Config>, us: number): Sys<number | undefined> {
  return server.keepsWorker ? (yield* sys.clock()).monotonicUs + us : undefined;
}

const LINE_FEED = 10;
const TIMED_OUT = 'HTTP/1.1 408 Request Timeout\r\nContent-Length: 0\r\nConnection: close\r\n\r\n';

/** Closes a connection whose time is up, or gives a worker to one that has been silent so far. */
function* expire<Config>(server: Server<Config>, connection: Connection): Sys<void> {
  const { state } = server;
  const { fd, parts } = connection;
  if (parts.length > 0) {
    // Apache answers only if it has read the request's first line.
    if (parts.some((part) => part.includes(LINE_FEED)))
      yield* sys.attempt(sys.writeNow(fd, encodeUtf8(TIMED_OUT)));
    yield* drop(state, connection);
  } else if (!isFull(server)) {
    const next = { ...connection, parts: [NO_BYTES], untilUs: yield* deadlineIn(server, READ_US) };
    state.connections = state.connections.map((each) => (each === connection ? next : each));
  }
}

/** Everything that the server waits for, and its earliest deadline. */
function waitOf<Config>(server: Server<Config>, listeners: readonly number[]) {
  const { connections, background, idle } = server.state;
  const takesMore = !isFull(server);
  const entries: PollEntry[] = takesMore ? listeners.map((fd) => ({ fd, read: true })) : [];
  const waits = background ? [...background] : [];
  let untilUs = Infinity;
  for (const connection of connections) {
    const { fd, busy, unsent, left, untilUs: ownUs = Infinity } = connection;
    if (busy) waits.push(busy.suspended);
    if (unsent) entries.push({ fd, write: true });
    else if (
      busy ? !left || busy.suspended.endsWithClient : takesMore || hasWorker(server, connection)
    ) {
      entries.push({ fd, read: true });
      untilUs = Math.min(untilUs, ownUs);
    }
  }
  for (const each of waits) {
    entries.push(...each.entries);
    untilUs = Math.min(untilUs, each.untilUs);
  }
  for (const each of idle ?? []) {
    entries.push({ fd: each.fd, read: true });
    untilUs = Math.min(untilUs, each.untilUs);
  }
  return { entries, untilUs };
}

/** Closes the kept upstream connections that have expired, or that the other side has closed. */
function* closeIdle(state: ServerState, ready: readonly PollEntry[], nowUs: number): Sys<void> {
  for (const each of state.idle!) {
    if (nowUs < each.untilUs && !ready.some(({ fd }) => fd === each.fd)) continue;
    state.idle = state.idle!.filter((other) => other !== each);
    yield* sys.close(each.fd);
  }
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
  const drains = (server.drainsOn ?? ['QUIT']).includes(signal) && state.connections.some(isActive);
  const reaction = server.onSignal ? yield* server.onSignal(signal) : drains ? 'graceful' : 'exit';
  if (reaction !== 'graceful') return reaction === 'exit' ? signal : undefined;
  state.drainsFor = signal;
  for (const fd of listeners) yield* sys.close(fd);
  for (const each of state.connections) if (!isActive(each)) yield* drop(state, each);
  return undefined;
}

function* proceed<Config, Result>(
  { state, live }: Server<Config>,
  start: (memory: Memory) => Sys<Result>,
  strand: number,
  from?: Suspended,
  polled?: Outcome,
): Sys<{ result: Result } | Suspended> {
  const coroutine =
    ((from && live.get(from)) as Coroutine<Result> | undefined) ?? new Coroutine(start, from);
  if (from) live.delete(from);
  const next = yield* coroutine.run(state, strand, polled);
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
    let next = yield* proceed(server, start, NO_STRAND, from, polled);
    while ('result' in next) next = yield* proceed(server, start, NO_STRAND);
    waits[index] = next;
  }
}

function newConnection(
  state: ServerState,
  { fd, peer, local }: Accepted,
  untilUs?: number,
): Connection {
  const opening = state.tls?.[local.port] && [];
  return {
    fd,
    number: ++state.accepted,
    peer,
    local,
    parts: [],
    needed: 0,
    requests: 0,
    opening,
    untilUs,
  };
}

/** Replaces a connection with the result of `work`, or closes it. */
function* update<Config>(
  { state }: Server<Config>,
  connection: Connection,
  work: Sys<Connection | undefined>,
): Sys<void> {
  const next = yield* sys.attempt(work);
  const others = state.connections.filter((entry) => entry !== connection);
  if (next && !(next instanceof SysError)) others.push(next);
  else yield* sys.close(connection.fd);
  state.connections = others;
}

function drop(state: ServerState, connection: Connection): Sys<void> {
  state.connections = state.connections.filter((entry) => entry !== connection);
  return sys.close(connection.fd);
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
  const { fd, busy, unsent } = connection;
  if (unsent) {
    const sent = yield* sys.writeNow(fd, unsent.bytes.subarray(0, PIECE_BYTES));
    const bytes = unsent.bytes.subarray(sent);
    if (bytes.length > 0) return { ...connection, unsent: { ...unsent, bytes } };
    if (unsent.close || server.state.drainsFor) return undefined;
    return yield* digest(server, { ...connection, unsent: undefined }, NO_BYTES);
  }
  const reading = sys.readOn(connection.number, fd);
  const read = busy ? yield* sys.attempt(reading) : yield* reading;
  if (read instanceof SysError || read.length === 0) {
    if (!busy) return undefined;
    const left = connection.left ?? (read instanceof SysError ? 'reset' : 'closed');
    if (!busy.suspended.endsWithClient) return { ...connection, left };
    return yield* digest(server, { ...connection, left }, NO_BYTES, { errno: 'EINTR' });
  }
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
  const { state, handler, parse = parseRequest, idleUs, requestsMax = Infinity } = server;
  const parts = [...connection.parts, read];
  const { needed } = connection;
  if (
    needed === LAST_CHUNK
      ? !endsWithLastChunk(parts)
      : parts.reduce((sum, part) => sum + part.length, 0) < needed
  )
    return { ...connection, parts, untilUs: yield* deadlineIn(server, READ_US) };
  let rest = concatBytes(parts);
  for (let { busy, requests } = connection; ; busy = undefined) {
    const parsed = busy ? { request: busy.request, length: 0 } : parse(rest, connection);
    if (typeof parsed === 'number') {
      if (rest.length > HEAD_BYTES_MAX && parsed === 0) return undefined;
      const isUnused = idleUs !== undefined && rest.length === 0;
      const isSameHead =
        parsed === 0 &&
        requests === connection.requests &&
        connection.parts.some(({ length }) => length > 0);
      const untilUs = isUnused
        ? (yield* sys.clock()).monotonicUs + idleUs
        : ((isSameHead ? connection.untilUs : undefined) ?? (yield* deadlineIn(server, READ_US)));
      return { ...connection, parts: [rest], needed: parsed, busy, requests, untilUs };
    }
    if (!busy) requests++;
    const request = requests < requestsMax ? parsed.request : { ...parsed.request, isLast: true };
    const config = busy ? (busy.config as Config) : server.config;
    rest = parsed.length === rest.length ? NO_BYTES : rest.subarray(parsed.length);
    let response: HttpResponse | undefined;
    let unsent: Connection['unsent'];
    if (server.mayWait?.(request) === false) {
      const memory = { value: state.memory };
      response = yield* handler(request, config, memory);
      state.memory = memory.value;
    } else {
      const start = (memory: Memory) => handler(request, config, memory);
      const next = yield* proceed(
        server,
        start,
        connection.number,
        busy?.suspended,
        busy && polled,
      );
      if ('result' in next) response = next.result;
      else busy = { request, config, suspended: next };
    }
    if (response) {
      if (connection.left === 'reset') return undefined;
      const bytes = responseBytes(request, response);
      const sent = bytes.length === 0 ? 0 : yield* offer(connection.fd, bytes);
      if (sent === bytes.length && (response.close || state.drainsFor)) return undefined;
      if (sent === bytes.length) continue;
      unsent = { bytes: bytes.subarray(sent), close: response.close };
      busy = undefined;
    }
    return { ...connection, parts: [rest], needed: 0, busy, unsent, requests, untilUs: undefined };
  }
}

/** Writes what fits, so that a client that doesn't read holds up nobody else. */
function* offer(fd: number, bytes: Uint8Array): Sys<number> {
  const piece = bytes.length > PIECE_BYTES ? bytes.subarray(0, PIECE_BYTES) : bytes;
  const sent = yield* sys.attempt(sys.writeNow(fd, piece), 'EAGAIN');
  return sent instanceof SysError ? 0 : sent;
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
