/**
 * The waist: one Engine API exchange (v1.41) as data. Clients (command line, views, checks, a real
 * docker client through `serve`) make an `ApiRequest`; the machine answers through an `ApiCall`.
 * Models the unix socket of dockerd: head, then any number of body pieces, then the end; a hijacked
 * call also receives bytes after its head.
 */
import { NO_BYTES, decodeUtf8, encodeUtf8 } from '../lib/base';
import { API, OLDEST, releaseOf, retold, valueIn, type ByRelease } from './versions';
import { compareVersions } from './api-version';

/** API version that the page and the labs speak: every engine understands it. */
export const API_VERSION = API[OLDEST].version;
/** Up to this one errors are plain text (`firstAPIVersionWithJSONErrors`). */
const TEXT_ERRORS_UNTIL = '1.23';

export interface ApiRequest {
  readonly method: string;
  /** Path and query exactly as sent, with or without `/v1.41`. */
  readonly path: string;
  /** Names in lower case. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Uint8Array;
  /** Told by clients of the same machine only: no wire carries it, and nothing but the page's X-ray shows it. */
  readonly origin?: ContainerOrigin;
}

/** What a client knows of the container that it has made. */
export interface ContainerOrigin {
  /** The settings that it comes from, in the client's own form. */
  readonly settings: string;
  /** Id of the container whose place it takes. */
  readonly replaces?: string;
}

export interface ApiHead {
  readonly status: number;
  /** Names as dockerd writes them (`Content-Type`, `Api-Version`, ...). */
  readonly headers: Readonly<Record<string, string>>;
  /** True when the connection became a raw stream (attach, exec start). */
  readonly hijacked: boolean;
}

/** Where an answer goes: a local client process or the world outside the machine. */
export interface ApiSink {
  head(head: ApiHead): void;
  data(bytes: Uint8Array): void;
  end(): void;
}

/** What a handler that reads from a hijacked or a streaming call provides. */
export interface ApiReceiver {
  /** Bytes from the client. */
  receive(bytes: Uint8Array): void;
  /** The client closed its sending side. */
  closeInput(): void;
  /** The client is gone: stop working for it. */
  hangUp(): void;
}

/** Does what a call brings about, and answers for faults in it. */
export interface CallGuard {
  run(work: () => void): void;
}

/** Headers that every answer of a handler carries, apart from Content-Type. */
function engineHeaders(engineVersion: string): Readonly<Record<string, string>> {
  return {
    'Api-Version': valueIn(releaseOf(engineVersion), API).version,
    'Docker-Experimental': 'false',
    Ostype: 'linux',
    Server: `Docker/${engineVersion.replace(/\+.*/, '')} (linux)`,
  };
}

/** Of a stream, or of several in frames. */
export function streamType(framed: boolean): string {
  return `application/vnd.docker.${framed ? 'multiplexed' : 'raw'}-stream`;
}

/** An error that the API answers: status and the real system's sentence. */
export interface ApiError {
  readonly status: number;
  readonly message: string;
}

export function isApiError(value: unknown): value is ApiError {
  return typeof value === 'object' && value !== null && 'status' in value && 'message' in value;
}

/**
 * One exchange under way, as the handlers see it. Handlers may keep it and answer later; they are
 * told of bytes and of a hang-up through `receiver`.
 */
export class ApiCall {
  readonly method: string;
  /** Version prefix of the request (the engine's own where none was given). */
  readonly version: string;
  /** Path and query as sent. */
  readonly target: string;
  /** Length of the version prefix (`/v1.41`) in `target`; 0 without one. */
  readonly prefixLength: number;
  /** Path without version prefix and query, percent-decoded by segment only where handlers do so. */
  readonly path: string;
  readonly query: ReadonlyMap<string, string>;
  /** Why Go could not read all of the query. */
  readonly queryFlaw: string | undefined;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Uint8Array;
  readonly origin: ContainerOrigin | undefined;
  /** Set by a handler that wants bytes, end of input and hang-up. */
  receiver: ApiReceiver | undefined;
  /** Set by the daemon that takes the call. */
  guard: CallGuard | undefined;
  readonly engineHeaders: Readonly<Record<string, string>>;
  private state: 'open' | 'begun' | 'ended' = 'open';

  constructor(
    request: ApiRequest,
    private readonly sink: ApiSink,
    /** Of who answers it. */
    readonly engineVersion = '20.10.24',
  ) {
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

  /** What the engine that answers does. */
  inRelease<T>(difference: ByRelease<T>): T {
    return valueIn(releaseOf(this.engineVersion), difference);
  }

  /** Whether the request was made in that version of the API, or a later one. */
  speaks(version: string): boolean {
    return compareVersions(this.version, version) >= 0;
  }

  get ended(): boolean {
    return this.state === 'ended';
  }

  /** The body as JSON, or undefined where it is none. */
  bodyText(): string {
    return decodeUtf8(this.body);
  }

  /** A whole JSON answer, closed by a line feed as Go's encoder does. */
  json(status: number, value: unknown): void {
    this.begin(status, { 'Content-Type': 'application/json' });
    this.write(`${JSON.stringify(value)}\n`);
    this.end();
  }

  /** An error answer of a handler. */
  fail(failure: ApiError): void {
    const error = retold(releaseOf(this.engineVersion), failure);
    if (compareVersions(this.version, TEXT_ERRORS_UNTIL) > 0)
      return this.json(error.status, { message: error.message });
    const text = 'text/plain; charset=utf-8';
    this.begin(error.status, { 'Content-Type': text, 'X-Content-Type-Options': 'nosniff' });
    this.write(`${error.message}\n`);
    this.end();
  }

  /** An error as the engine tells it in a stream. */
  sentence(message: string): string {
    return retold(releaseOf(this.engineVersion), { status: 500, message }).message;
  }

  /** Status without a body (204, 304, or 200 and empty). */
  empty(status: number): void {
    this.begin(status, {});
    this.end();
  }

  /** Starts an answer whose body follows in pieces. */
  begin(status: number, headers: Readonly<Record<string, string>>): void {
    if (this.state !== 'open') return;
    this.state = 'begun';
    const closes = this.headers['connection']?.toLowerCase() === 'close';
    const whole = { ...this.engineHeaders, ...headers, ...(closes ? { Connection: 'close' } : {}) };
    this.sink.head({ status, headers: whole, hijacked: false });
  }

  /** Starts an answer with exactly these headers (page not found, ping). */
  beginRaw(status: number, headers: Readonly<Record<string, string>>): void {
    if (this.state !== 'open') return;
    this.state = 'begun';
    this.sink.head({ status, headers, hijacked: false });
  }

  /**
   * Turns the connection into a raw stream; `receiver` is told what comes in. `framed`: several streams go over it,
   * which later versions of the API say.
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

  /** Bytes that the client sent after the head. */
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

  /** The client went away. */
  hangUp(): void {
    if (this.state === 'ended') return;
    this.state = 'ended';
    this.receiver?.hangUp();
  }
}

/** Query parameters; of a repeated one the first counts, as in Go's `FormValue`. */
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

/** Go's `url.parseQuery` and `unescape`: the error of the first part that cannot be read. */
function flawOfQuery(text: string): string | undefined {
  const parts = text.split('&');
  if (parts.some((part) => part.includes(';'))) return 'invalid semicolon separator in query';
  const bad = /%(?![0-9a-f]{2}).{0,2}/i.exec(parts.join('&'));
  return bad ? `invalid URL escape ${JSON.stringify(bad[0])}` : undefined;
}

/** Of a query; what is no text stays as it was sent. */
export function decodeComponent(text: string): string {
  try {
    return decodeURIComponent(text.replace(/\+/g, ' '));
  } catch {
    return text;
  }
}

/** Go's reading of a boolean parameter in dockerd: anything but these is true. */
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
