/**
 * Incremental parser for one HTTP/1.1 message: the head, then a body that has a length, is chunked, or runs
 * until the connection closes. Models both Go's `net/http` transfer.go and curl's parser.
 */
import { concatBytes, decodeUtf8, NO_BYTES } from '../lib/base/index.ts';

export interface HttpHead {
  /** The response's status code; 0 if the first line isn't a status line. */
  readonly status: number;
  /** The head as received, including its terminating empty line. */
  readonly text: string;
  readonly length: number | undefined;
  readonly location: string | undefined;
  readonly type: string | undefined;
}

function findEnd(bytes: Uint8Array): number {
  for (let i = bytes.indexOf(10); i >= 0; i = bytes.indexOf(10, i + 1)) {
    if (bytes[i + 1] === 10) return i + 2;
    if (bytes[i + 1] === 13 && bytes[i + 2] === 10) return i + 3;
  }
  return -1;
}

/** Parses the first line and the header fields. Names are lowercased, and the last of repeated headers wins. */
export function parseHead(text: string): {
  readonly first: string;
  readonly lines: readonly string[];
  readonly headers: Readonly<Record<string, string>>;
} {
  const [first = '', ...lines] = text.split(/\r?\n/);
  const headers: Record<string, string> = {};
  for (const line of lines) {
    const colon = line.indexOf(':');
    if (colon > 0) headers[line.slice(0, colon).toLowerCase()] = line.slice(colon + 1).trim();
  }
  return { first, lines, headers };
}

const headerPattern = (name: string) => new RegExp(`^${name}:[ \\t]*(.*?)\\r?$`, 'im');
const CONNECTION = headerPattern('connection');
const CONTENT_LENGTH = headerPattern('content-length');
const CONTENT_TYPE = headerPattern('content-type');
const LOCATION = headerPattern('location');
const TRANSFER_ENCODING = headerPattern('transfer-encoding');

export class HttpReader {
  private readonly kind: 'answer' | 'no body' | 'request';
  head: HttpHead | undefined;
  done = false;
  private pending: Uint8Array = NO_BYTES;
  private left = 0;
  private mode: 'length' | 'chunks' | 'close' = 'close';
  /** Bytes left in the current chunk; -1 if a chunk size line comes next. */
  private chunkLeft = -1;

  /**
   * `kind` determines whether to expect a body. A `request` has one only if a length is given. `no body` is
   * for the response to a HEAD request.
   */
  constructor(kind: 'answer' | 'no body' | 'request') {
    this.kind = kind;
  }

  /** Parses the next received bytes and returns those that belong to the body. */
  feed(bytes: Uint8Array): Uint8Array {
    this.pending = this.pending.length === 0 ? bytes : concatBytes([this.pending, bytes]);
    if (!this.head && !this.readHead()) return NO_BYTES;
    if (this.done) return NO_BYTES;
    if (this.mode === 'chunks') return this.readChunks();
    const taken = this.mode === 'length' ? this.pending.subarray(0, this.left) : this.pending;
    this.pending = this.pending.subarray(taken.length);
    this.left -= taken.length;
    if (this.mode === 'length' && this.left <= 0) this.done = true;
    return taken;
  }

  /** Signals that the connection was closed. */
  end(): Uint8Array {
    if (this.head && this.mode === 'close') this.done = true;
    return NO_BYTES;
  }

  /**
   * Bytes received after the end of the HTTP message. If the start line and headers are still incomplete, the
   * part of them received so far.
   */
  get rest(): Uint8Array {
    return this.pending;
  }

  /** Whether the response is complete, and its connection can carry another request. */
  get leavesOpen(): boolean {
    const { text = '', status = 0 } = this.head ?? {};
    if (!this.done || (this.mode === 'close' && !this.isBodyless(status))) return false;
    const wish = CONNECTION.exec(text)?.[1] ?? '';
    return text.startsWith('HTTP/1.1') ? !/close/i.test(wish) : /keep-alive/i.test(wish);
  }

  private isBodyless(status: number): boolean {
    return this.kind === 'no body' || status === 204 || status === 304;
  }

  private readHead(): boolean {
    for (;;) {
      const end = findEnd(this.pending);
      if (end < 0) return false;
      const text = decodeUtf8(this.pending.subarray(0, end));
      this.pending = this.pending.subarray(end);
      const status = Number(/^HTTP\/[0-9.]+ (\d{3})/.exec(text)?.[1] ?? 0);
      if (status >= 100 && status < 200 && status !== 101) continue;
      const length = CONTENT_LENGTH.exec(text)?.[1];
      this.head = {
        status,
        text,
        length: length === undefined ? undefined : Number(length),
        location: LOCATION.exec(text)?.[1],
        type: CONTENT_TYPE.exec(text)?.[1],
      };
      if (status === 101) return true;
      if (this.isBodyless(status)) this.done = true;
      else if (/chunked/i.test(TRANSFER_ENCODING.exec(text)?.[1] ?? '')) this.mode = 'chunks';
      else if (length !== undefined || this.kind === 'request') {
        this.mode = 'length';
        this.left = Number(length ?? 0) || 0;
        if (this.left === 0) this.done = true;
      }
      return true;
    }
  }

  private readChunks(): Uint8Array {
    const parts: Uint8Array[] = [];
    for (;;) {
      if (this.chunkLeft < 0) {
        const end = this.pending.indexOf(10);
        if (end < 0) break;
        const line = decodeUtf8(this.pending.subarray(0, end)).trim();
        this.pending = this.pending.subarray(end + 1);
        if (line === '') continue;
        this.chunkLeft = parseInt(line, 16) || 0;
        if (this.chunkLeft === 0) {
          this.done = true;
          break;
        }
      }
      if (this.pending.length === 0) break;
      const taken = this.pending.subarray(0, this.chunkLeft);
      this.pending = this.pending.subarray(taken.length);
      this.chunkLeft -= taken.length;
      parts.push(taken);
      if (this.chunkLeft === 0) this.chunkLeft = -1;
    }
    return parts.length === 0 ? NO_BYTES : concatBytes(parts);
  }
}
