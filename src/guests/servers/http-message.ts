/** HTTP requests and responses, as the built-in web servers parse and write them. */
import { HttpReader, parseHead } from '../../api/index.ts';
import {
  NO_BYTES,
  concatBytes,
  decodeUtf8,
  encodeUtf8,
  equalBytes,
  memoized,
  oncePer,
  textOfBytes,
} from '../../lib/base/index.ts';
import type { SocketAddress } from '../../linux/kernel/index.ts';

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
  /** The server takes no further request on this connection. */
  readonly isLast?: boolean;
}

export interface HttpResponse {
  /** Status line and headers, without the final blank line. If empty, only the body is sent. */
  readonly head: string;
  readonly body: Uint8Array;
  readonly close: boolean;
}

export interface Peer {
  readonly number: number;
  readonly peer: SocketAddress;
  readonly local: SocketAddress;
  readonly lacksTls?: boolean;
}

/** Longest head of a request. */
export const HEAD_BYTES_MAX = 32768;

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
function joined(head: string, body: Uint8Array): Uint8Array {
  const last = lastWithHead(head);
  if (equalBytes(last.body, body)) return last.bytes;
  const bytes = concatBytes([last.start, body]);
  if (body.length <= CACHED_BODY_BYTES) Object.assign(last, { body, bytes });
  return bytes;
}

/** A whole request; while it is not complete, how many bytes it has at least. */
type Parsed = { readonly request: HttpRequest; readonly length: number } | number;

/** Replaces the length of a long chunked request, which is parsed again only after its last chunk. */
export const LAST_CHUNK = Infinity;
const LONG_REQUEST_BYTES = 2 ** 20;
const ENDING = encodeUtf8('\r\n0\r\n\r\n');

export function endsWithLastChunk(parts: readonly Uint8Array[]): boolean {
  const tails = parts.slice(-ENDING.length).map((part) => part.subarray(-ENDING.length));
  return equalBytes(concatBytes(tails).subarray(-ENDING.length), ENDING);
}

/** Parses a chunked request as one with a length, which is how proxies pass it on. */
function parseChunked(bytes: Uint8Array, connection: Peer): Parsed {
  const reader = new HttpReader('request');
  const body = reader.feed(bytes);
  // The reader stops after the line of the last chunk, which trailers and a blank line follow.
  const trailers = reader.done && /^(?:[^\n]+\n)*?\r?\n/.exec(textOfBytes(reader.rest));
  if (!trailers)
    return bytes.length > LONG_REQUEST_BYTES && !reader.done ? LAST_CHUNK : bytes.length + 1;
  const head = reader
    .head!.text.replace(/^(content-length|transfer-encoding):.*\r?\n/gim, '')
    .replace(/\r?\n$/, `Content-Length: ${body.length}\r\n\r\n`);
  const parsed = parseRequest(concatBytes([encodeUtf8(head), body]), connection);
  const length = bytes.length - reader.rest.length + trailers[0].length;
  return typeof parsed === 'number' ? 0 : { request: parsed.request, length };
}

export function parseRequest(bytes: Uint8Array, connection: Peer): Parsed {
  const head = bytes.length > 0 && headOf(bytes);
  if (!head) return 0;
  const { start } = head;
  const { method, target, version, headers, lines } = head.fields;
  if (headers['transfer-encoding']?.toLowerCase() === 'chunked')
    return parseChunked(bytes, connection);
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
  if (request.isLast) return false;
  const wish = (request.headers['connection'] ?? '').toLowerCase();
  return request.version === 'HTTP/1.1' ? wish !== 'close' : wish === 'keep-alive';
}

export function responseBytes(
  request: HttpRequest,
  { head, body, close }: HttpResponse,
): Uint8Array {
  if (head === '') return body;
  // An HTTP/1.0 client keeps its connection only if the response says so.
  const isUnsaid = !close && request.version === 'HTTP/1.0' && !/^connection:/im.test(head);
  return joined(isUnsaid ? `${head}\r\nConnection: keep-alive` : head, body);
}
