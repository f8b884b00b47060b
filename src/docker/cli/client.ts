/**
 * The Engine API client (moby: client/), built on the simulated kernel's `api` system call. It encodes paths,
 * queries and filters, and words daemon errors as the real client does.
 */
import {
  SOCKET_DENIED,
  MISSING_OBJECT_WORDING,
  API,
  BUILDS,
  EXPLAINS_CONNECTION,
} from '../../api/versions/index.ts';
import { joinPath } from '../../lib/go-compat/index.ts';
import { inRelease } from './release.ts';
import { readJson } from './json.ts';
import {
  NO_BYTES,
  concatBytes,
  decodeUtf8,
  deepFreeze,
  oncePer,
  encodeUtf8,
  decodeGoJson,
  recordOf,
} from '../../lib/base/index.ts';
import { rejection, type ApiRequest, type ContainerOrigin } from '../../api/index.ts';
import { SysError, sys, type ApiOpened, type Sys } from '../../linux/kernel/index.ts';
import { CliError, ConnectionError } from './errors.ts';
import { checkedAnswer, checkedPath } from './object-path.ts';
import { LOCAL_HOST } from './remote/host.ts';
import { unreachable } from './remote/unreachable.ts';

export type Query = Readonly<
  Record<string, string | number | boolean | readonly string[] | undefined>
>;

export interface RequestOptions {
  readonly query?: Query;
  /** JSON body; a Uint8Array is sent as is. */
  readonly body?: unknown;
  readonly headers?: Readonly<Record<string, string>>;
  /** The object's kind and name, used for the "No such KIND: NAME" error on a 404 response. */
  readonly missing?: readonly [kind: string, name: string];
  /** Keep the client's sending side of the connection open, as attach and exec require. */
  readonly stream?: boolean;
  readonly origin?: ContainerOrigin;
}

/** Escapes a path as Go's url package does, keeping the characters that are valid in a path. */
function escapePath(path: string): string {
  return encodeURI(path).replace(/[?#[\]]/g, (ch) => encodeURIComponent(ch));
}

function escapeQuery(text: string): string {
  return encodeURIComponent(text)
    .replace(/[!'()*]/g, (ch) => `%${ch.charCodeAt(0).toString(16).toUpperCase()}`)
    .replace(/%20/g, '+');
}

/** Encodes with sorted keys, like `url.Values.Encode`. Keys with undefined values are omitted. */
export function encodeQuery(query: Query = {}): string {
  const parts: string[] = [];
  for (const key of Object.keys(query).sort()) {
    const value = query[key];
    if (value === undefined) continue;
    const values = Array.isArray(value) ? (value as readonly string[]) : [String(value)];
    for (const item of values) parts.push(`${escapeQuery(key)}=${escapeQuery(item)}`);
  }
  return parts.length === 0 ? '' : `?${parts.join('&')}`;
}

/** The `filters` parameter; undefined when there are none. */
export function encodeFilters(filters: readonly (readonly [string, string])[]): string | undefined {
  if (filters.length === 0) return undefined;
  const table: Record<string, Record<string, true>> = {};
  for (const [key, value] of [...filters].sort((a, b) => (a[0] < b[0] ? -1 : a[0] > b[0] ? 1 : 0)))
    (table[key] ??= {})[value] = true;
  return JSON.stringify(table);
}

function requestOf(method: string, path: string, options: RequestOptions): ApiRequest {
  const headers: Record<string, string> = {
    'user-agent': `Docker-Client/${inRelease(BUILDS).client.replace(/\+.*/, '')} (linux)`,
  };
  let body: Uint8Array = NO_BYTES;
  if (options.body instanceof Uint8Array) body = options.body;
  else if (options.body !== undefined) {
    body = encodeUtf8(`${JSON.stringify(options.body)}\n`);
    headers['content-type'] = 'application/json';
  }
  Object.assign(headers, options.headers);
  const named = joinPath(`/v${inRelease(API).version}`, checkedPath(method, path));
  const full = `${escapePath(named)}${encodeQuery(options.query)}`;
  const { origin } = options;
  return { method, path: full, headers, body, ...(origin ? { origin } : {}) };
}

/** Sends a request and returns the open response. Throws on status 400 or above. */
export function* open(method: string, path: string, options: RequestOptions = {}): Sys<ApiOpened> {
  const request = requestOf(method, path, options);
  const opened = yield* connected(sys.api(request, options.stream ?? false), request);
  return yield* accepted(request, opened, options);
}

function* connected<T>(call: Sys<T>, { method, path }: ApiRequest): Sys<T> {
  const result = yield* sys.attempt(call, 'ECONNREFUSED', 'EACCES');
  if (!(result instanceof SysError)) return result;
  yield* sys.evidence(rejection(result.errno === 'EACCES' ? 'socket-denied' : 'daemon-down'));
  if (inRelease(EXPLAINS_CONNECTION)) {
    const socket = yield* sys.attempt(sys.stat('/var/run/docker.sock'));
    throw new ConnectionError(
      unreachable(LOCAL_HOST, (socket instanceof SysError ? socket : result).errno),
    );
  }
  if (result.errno === 'ECONNREFUSED') throw new ConnectionError(unreachable(LOCAL_HOST));
  const verb = method[0] + method.slice(1).toLowerCase();
  throw new CliError(
    `${inRelease(SOCKET_DENIED)} while trying to connect to the Docker daemon socket at unix:///var/run/docker.sock: ` +
      `${verb} "http://%2Fvar%2Frun%2Fdocker.sock${path}": dial unix /var/run/docker.sock: connect: permission denied`,
  );
}

/**
 * Pings the daemon and returns the response headers. If the daemon is unreachable, returns no headers and
 * leaves it to the next request to report the error.
 */
export function* pingDaemon(): Sys<ApiOpened['headers']> {
  const opened = yield* sys.attempt(
    sys.api({ method: 'HEAD', path: '/_ping', headers: {}, body: NO_BYTES }),
    'ECONNREFUSED',
    'EACCES',
  );
  if (opened instanceof SysError) return {};
  yield* sys.close(opened.fd);
  return opened.headers;
}

/** One of several requests that are sent concurrently. */
export interface Order {
  /** The HTTP method; defaults to POST. */
  readonly method?: 'DELETE';
  readonly path: string;
  readonly options?: RequestOptions;
}

function requestOrRefusal({ method, path, options = {} }: Order): ApiRequest | CliError {
  try {
    return requestOf(method ?? 'POST', path, options);
  } catch (error) {
    if (error instanceof CliError) return error;
    throw error;
  }
}

/** Sends all requests concurrently. Returns each one's error, if any, in request order. */
export function* orderAll(orders: readonly Order[]): Sys<(CliError | undefined)[]> {
  const requests = orders.map(requestOrRefusal);
  const sent = requests.flatMap((made) => (made instanceof CliError ? [] : [made]));
  const answers = [...(sent.length > 0 ? yield* connected(sys.apis(sent), sent[0]!) : [])];
  const refusals: (CliError | undefined)[] = [];
  for (const [i, request] of requests.entries()) {
    if (request instanceof CliError) {
      refusals.push(request);
      continue;
    }
    try {
      yield* sys.close((yield* accepted(request, answers.shift()!, orders[i]!.options ?? {})).fd);
      refusals.push(undefined);
    } catch (error) {
      if (!(error instanceof CliError)) throw error;
      refusals.push(error);
    }
  }
  return refusals;
}

function* accepted(
  request: ApiRequest,
  opened: ApiOpened,
  options: RequestOptions,
): Sys<ApiOpened> {
  if (opened.status < 400) return opened;
  const protocol = request.headers['upgrade'];
  if (protocol !== undefined) {
    // When a connection upgrade is refused, the client does not read the response body.
    yield* sys.close(opened.fd);
    throw new CliError(`unable to upgrade to ${protocol}, received ${opened.status}`);
  }
  const text = decodeUtf8(yield* sys.readAll(opened.fd));
  yield* sys.close(opened.fd);
  throw refusal(opened, text, options.missing);
}

function refusal(
  opened: ApiOpened,
  text: string,
  missing: readonly [string, string] | undefined,
): CliError {
  const { status } = opened;
  if (status === 404 && missing && inRelease(MISSING_OBJECT_WORDING) === 'client')
    return new CliError(`Error: No such ${missing[0]}: ${missing[1]}`, 1, 404);
  let message = text.trim();
  if (/json/i.test(opened.headers['Content-Type'] ?? opened.headers['content-type'] ?? '')) {
    // If the body turns out not to be JSON, it is shown as is.
    const parsed = recordOf(decodeGoJson(text));
    if (typeof parsed['message'] === 'string') message = parsed['message'].trim();
  }
  return new CliError(`Error response from daemon: ${message}`, 1, status);
}

function* fetchBytes(method: string, path: string, options: RequestOptions): Sys<Uint8Array> {
  const opened = yield* open(method, path, options);
  const bytes = yield* sys.readAll(opened.fd);
  yield* sys.close(opened.fd);
  return bytes;
}

function parseBody(bytes: Uint8Array): unknown {
  const text = decodeUtf8(bytes);
  return text.trim() === '' ? undefined : readJson(text);
}

/** Returns the parsed JSON response; undefined if the body is empty. */
export function* fetchJson<T>(method: string, path: string, options: RequestOptions = {}): Sys<T> {
  return checkedAnswer(method, path, parseBody(yield* fetchBytes(method, path, options)) as T);
}

const parseOnce = oncePer((bytes: Uint8Array) => deepFreeze(parseBody(bytes)));

/** Like `get`, for polling. An unchanged response isn't parsed again, so the result is frozen. */
export function* getFrozen<T>(path: string, options: RequestOptions = {}): Sys<T> {
  return checkedAnswer('GET', path, parseOnce(yield* fetchBytes('GET', path, options)) as T);
}

export const get = <T>(path: string, options: RequestOptions = {}) =>
  fetchJson<T>('GET', path, options);
export const post = <T = undefined>(path: string, options: RequestOptions = {}) =>
  fetchJson<T>('POST', path, options);
export const remove = <T = undefined>(path: string, options: RequestOptions = {}) =>
  fetchJson<T>('DELETE', path, options);

/** Reads a stream of JSON objects one at a time. Its read methods return undefined at the end of the stream. */
export class JsonStream {
  readonly fd: number;
  private buffer: Uint8Array = NO_BYTES;
  private ended = false;

  constructor(fd: number) {
    this.fd = fd;
  }

  *next<T>(): Sys<T | undefined> {
    const text = yield* this.nextText();
    return text === undefined ? undefined : readJson<T>(text);
  }

  /** Returns the raw text of the next object, for numbers too large for a JavaScript number. */
  *nextText(): Sys<string | undefined> {
    for (;;) {
      const end = this.buffer.indexOf(10);
      if (end >= 0) {
        const text = decodeUtf8(this.buffer.subarray(0, end)).trim();
        this.buffer = this.buffer.slice(end + 1);
        if (text !== '') return text;
        continue;
      }
      if (this.ended) return this.rest();
      const piece = yield* sys.read(this.fd);
      if (piece.length === 0) this.ended = true;
      else this.buffer = concatBytes([this.buffer, piece]);
    }
  }

  private rest(): string | undefined {
    const text = decodeUtf8(this.buffer).trim();
    this.buffer = NO_BYTES;
    return text === '' ? undefined : text;
  }
}
