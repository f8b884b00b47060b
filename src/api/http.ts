/**
 * The API boundary: one Engine API exchange (v1.41) as data. Clients (the CLI, views, lab checks, a real
 * docker client through `serve`) make an `ApiRequest`, and the node responds through an `ApiCall`. Models
 * dockerd's Unix socket: a response head, then any number of body chunks, then the end. On a hijacked
 * connection, the client can also keep sending bytes after the head.
 */
import type { FatalReason } from './host-evidence.ts';
import { NO_BYTES, decodeUtf8, encodeUtf8 } from '../lib/base/index.ts';
import { API, releaseOf, withWording, valueIn, type ByRelease } from './versions/index.ts';
import { compareVersions } from './api-version.ts';
import { jsonBody } from './json-body.ts';
import type { SwarmRefusal } from './refusals.ts';

/** Errors are plain text up to and including this version (`firstAPIVersionWithJSONErrors`). */
const TEXT_ERRORS_UNTIL = '1.23';

export interface ApiRequest {
  readonly method: string;
  /** Path and query exactly as sent, with or without `/v1.41`. */
  readonly path: string;
  /** Header names are lowercase. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Uint8Array;
  /**
   * Extra information about the container being created, which only the page's explanatory views show. Only
   * clients on the same node set it, and it is never sent over the wire.
   */
  readonly origin?: ContainerOrigin;
}

/** Extra information that a client supplies about a container that it creates. */
export interface ContainerOrigin {
  /** The settings that the container was created from, in the client's own format. */
  readonly settings: string;
  /** The ID of the container that the new one replaces. */
  readonly replaces?: string;
}

export interface ApiHead {
  readonly status: number;
  /** Header names are capitalized as dockerd writes them (`Content-Type`, `Api-Version`, ...). */
  readonly headers: Readonly<Record<string, string>>;
  /** True when the connection became a raw stream (attach, exec start). */
  readonly hijacked: boolean;
}

/** The destination of a response: a local client process, or a client outside the node. */
export interface ApiSink {
  head(head: ApiHead): void;
  data(bytes: Uint8Array): void;
  end(): void;
}

/** Callbacks of a handler that reads from a hijacked or streaming call. */
export interface ApiReceiver {
  /** Called with bytes that the client has sent. */
  receive(bytes: Uint8Array): void;
  /** Called when the client closes its sending side. */
  closeInput(): void;
  /** Called when the client disconnects, to stop work on its request. */
  hangUp(): void;
}

/** Runs the work that an API call triggers, and handles any internal simulator error that the work throws. */
export interface CallGuard {
  /** Called with each error response. */
  failed?(error: ApiError): void;
  /** Called with the status of each ordinary response, and its value if that is JSON. */
  answered?(status: number, value: unknown): void;
  run(work: () => void): void;
}

/** The headers that the engine adds to every handler's response. Content-Type is set separately. */
function engineHeaders(engineVersion: string): Readonly<Record<string, string>> {
  return {
    'Api-Version': valueIn(releaseOf(engineVersion), API).version,
    'Docker-Experimental': 'false',
    Ostype: 'linux',
    Server: `Docker/${engineVersion.replace(/\+.*/, '')} (linux)`,
  };
}

/**
 * Returns the Content-Type of a container's output, which says whether stdout and stderr are multiplexed.
 */
export function streamType(framed: boolean): string {
  return `application/vnd.docker.${framed ? 'multiplexed' : 'raw'}-stream`;
}

/** An API error response: the status code and real Docker's message. */
export interface ApiError {
  readonly status: number;
  readonly message: string;
  /** The reason as data, which the node records as evidence. Clients don't see it. */
  readonly evidence?: FatalReason | undefined;
  /** Swarm mode's rule, for the command's trace. Clients don't see it either. */
  readonly refusal?: SwarmRefusal | undefined;
}

export function isApiError(value: unknown): value is ApiError {
  return typeof value === 'object' && value !== null && 'status' in value && 'message' in value;
}

/**
 * An exchange in progress, as handlers see it. A handler may keep it and respond later. Incoming bytes and
 * disconnects are delivered through `receiver`.
 */
export class ApiCall<Failure extends ApiError = ApiError> {
  private readonly sink: ApiSink;
  /** Version of the engine that handles the call. */
  readonly engineVersion: string;
  readonly method: string;
  /** The API version in the request's path, or the engine's own version if the path has none. */
  readonly version: string;
  /** Path and query as sent. */
  readonly target: string;
  /** Length of the version prefix (`/v1.41`) in `target`; 0 without one. */
  readonly prefixLength: number;
  /**
   * The path without the version prefix and query. It isn't percent-decoded: handlers decode individual
   * segments where needed.
   */
  readonly path: string;
  readonly query: ReadonlyMap<string, string>;
  /** Go's parse error, if part of the query is malformed. */
  readonly queryFlaw: string | undefined;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Uint8Array;
  readonly origin: ContainerOrigin | undefined;
  /** Set by a handler that wants to be notified of bytes, end of input and disconnects. */
  receiver: ApiReceiver | undefined;
  /** Handles internal simulator errors during this call. Set by the daemon that accepts the call. */
  guard: CallGuard | undefined;
  /** The daemon's `min-api-version`, if it has that setting. */
  minimumVersion: string | undefined;
  readonly engineHeaders: Readonly<Record<string, string>>;
  private state: 'open' | 'begun' | 'ended' = 'open';

  constructor(request: ApiRequest, sink: ApiSink, engineVersion = '20.10.24') {
    this.sink = sink;
    this.engineVersion = engineVersion;
    this.engineHeaders = engineHeaders(engineVersion);
    this.method = request.method;
    this.headers = request.headers;
    this.body = request.body;
    this.origin = request.origin;
    const mark = request.path.indexOf('?');
    const whole = mark < 0 ? request.path : request.path.slice(0, mark);
    const prefix = /^\/v([0-9.]+)(?=\/)/.exec(whole);
    this.target = request.path;
    this.prefixLength = prefix ? prefix[0].length : 0;
    this.version = prefix ? prefix[1]! : this.engineHeaders['Api-Version']!;
    this.path = prefix ? whole.slice(prefix[0].length) : whole;
    const query = mark < 0 ? '' : request.path.slice(mark + 1);
    this.query = parseQuery(query);
    this.queryFlaw = flawOfQuery(query);
  }

  /** Picks, from values that differ by Docker release, the one for the engine that handles the call. */
  inRelease<T>(difference: ByRelease<T>): T {
    return valueIn(releaseOf(this.engineVersion), difference);
  }

  /** Whether the request's API version is at least `version`. */
  speaks(version: string): boolean {
    return compareVersions(this.version, version) >= 0;
  }

  get ended(): boolean {
    return this.state === 'ended';
  }

  /** The request body as text. */
  bodyText(): string {
    return decodeUtf8(this.body);
  }

  /** Sends a complete JSON response, ending in a newline as Go's encoder does. */
  json(status: number, value: unknown): void {
    this.begin(status, { 'Content-Type': 'application/json' }, value);
    this.write(jsonBody(value));
    this.end();
  }

  /** Sends a handler's error response. */
  fail(failure: Failure): void {
    const error = withWording(releaseOf(this.engineVersion), failure);
    this.guard?.failed?.(error);
    if (compareVersions(this.version, TEXT_ERRORS_UNTIL) > 0)
      return this.json(error.status, { message: error.message });
    const text = 'text/plain; charset=utf-8';
    this.begin(error.status, { 'Content-Type': text, 'X-Content-Type-Options': 'nosniff' });
    this.write(`${error.message}\n`);
    this.end();
  }

  /** Returns an error message as this Docker release would phrase it in a streamed response. */
  sentence(message: string): string {
    return withWording(releaseOf(this.engineVersion), { status: 500, message }).message;
  }

  /** Sends a status without a body (204, 304, or an empty 200). */
  empty(status: number): void {
    this.begin(status, {});
    this.end();
  }

  /** Starts a response with a streamed body. */
  begin(status: number, headers: Readonly<Record<string, string>>, value?: unknown): void {
    if (this.state !== 'open') return;
    this.state = 'begun';
    this.guard?.answered?.(status, value);
    const closes = this.headers['connection']?.toLowerCase() === 'close';
    const whole = { ...this.engineHeaders, ...headers, ...(closes ? { Connection: 'close' } : {}) };
    this.sink.head({ status, headers: whole, hijacked: false });
  }

  /** Starts a response with only the given headers, without the engine's own (`Api-Version`, `Server`, ...). */
  beginRaw(status: number, headers: Readonly<Record<string, string>>): void {
    if (this.state !== 'open') return;
    this.state = 'begun';
    this.sink.head({ status, headers, hijacked: false });
  }

  /**
   * Turns the connection into a raw stream; `receiver` gets the incoming data. `framed` means that stdout and
   * stderr are multiplexed over the stream. Since API 1.42, the Content-Type header says so.
   */
  hijack(receiver: ApiReceiver, engineHeaders: boolean, framed: boolean): void {
    if (this.state !== 'open') return;
    this.state = 'begun';
    this.receiver = receiver;
    const headers = {
      ...(engineHeaders ? this.engineHeaders : {}),
      'Content-Type': streamType(
        framed && this.speaks('1.42') && this.headers['upgrade'] !== undefined,
      ),
    };
    const status = this.headers['upgrade'] === undefined ? 200 : 101;
    this.sink.head({ status, headers, hijacked: true });
  }

  /** Hands the connection over to another protocol. */
  switchTo(
    protocol: string,
    receiver: ApiReceiver,
    more: Readonly<Record<string, string>> = {},
  ): void {
    if (this.state !== 'open') return;
    this.state = 'begun';
    this.receiver = receiver;
    const headers = { Connection: 'Upgrade', Upgrade: protocol, ...more };
    this.sink.head({ status: 101, headers, hijacked: true });
  }

  write(data: string | Uint8Array): void {
    if (this.state === 'begun') this.sink.data(typeof data === 'string' ? encodeUtf8(data) : data);
  }

  end(): void {
    if (this.state === 'ended') return;
    this.state = 'ended';
    this.sink.end();
  }

  /** Delivers bytes that the client sent after the head to `receiver`. */
  receive(bytes: Uint8Array): void {
    this.tell((receiver) => receiver.receive(bytes));
  }

  closeInput(): void {
    this.tell((receiver) => receiver.closeInput());
  }

  private tell(news: (receiver: ApiReceiver) => void): void {
    const { receiver, guard } = this;
    if (!receiver) return;
    if (guard) guard.run(() => news(receiver));
    else news(receiver);
  }

  /** Called when the client disconnects. */
  hangUp(): void {
    if (this.state === 'ended') return;
    this.state = 'ended';
    this.receiver?.hangUp();
  }
}

/** Parses query parameters. The first of repeated parameters wins, as in Go's `FormValue`. */
export function parseQuery(text: string): Map<string, string> {
  const query = new Map<string, string>();
  for (const part of text.split('&')) {
    if (part === '') continue;
    const mark = part.indexOf('=');
    const key = decodeComponent(mark < 0 ? part : part.slice(0, mark));
    if (!query.has(key)) query.set(key, mark < 0 ? '' : decodeComponent(part.slice(mark + 1)));
  }
  return query;
}

/** Go's `url.parseQuery` and `unescape`: returns the error for the first part that can't be parsed. */
function flawOfQuery(text: string): string | undefined {
  const parts = text.split('&');
  if (parts.some((part) => part.includes(';'))) return 'invalid semicolon separator in query';
  const bad = /%(?![0-9a-f]{2}).{0,2}/i.exec(parts.join('&'));
  return bad ? `invalid URL escape ${JSON.stringify(bad[0])}` : undefined;
}

/** Percent-decodes a query component. Input that isn't valid text is returned as it was sent. */
export function decodeComponent(text: string): string {
  try {
    return decodeURIComponent(text.replace(/\+/g, ' '));
  } catch {
    return text;
  }
}

/** Parses a boolean query parameter as dockerd does: any value other than '', 0, no, false and none is true. */
export function queryBool(call: ApiCall, name: string): boolean {
  const value = (call.query.get(name) ?? '').trim().toLowerCase();
  return !['', '0', 'no', 'false', 'none'].includes(value);
}

/** A request with a JSON body. */
export function jsonRequest(method: string, path: string, body?: unknown): ApiRequest {
  if (body === undefined) return { method, path, headers: {}, body: NO_BYTES };
  const headers = { 'content-type': 'application/json' };
  return { method, path, headers, body: encodeUtf8(JSON.stringify(body)) };
}

/** One frame of a multiplexed stream (8 byte header): stream 1 is stdout, 2 is stderr. */
export function streamFrame(stream: 1 | 2 | 3, data: Uint8Array): Uint8Array {
  const frame = new Uint8Array(8 + data.length);
  frame[0] = stream;
  frame[4] = (data.length >>> 24) & 255;
  frame[5] = (data.length >>> 16) & 255;
  frame[6] = (data.length >>> 8) & 255;
  frame[7] = data.length & 255;
  frame.set(data, 8);
  return frame;
}
