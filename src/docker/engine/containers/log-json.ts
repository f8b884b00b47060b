/** Log lines in the json-file driver's format: one object per line (moby `jsonfilelog/jsonlog`). */
import type { Labels } from '../../../api/index.ts';
import { NO_BYTES, decodeUtf8, encodeUtf8 } from '../../../lib/base/index.ts';
import { formatFixedTime } from '../../../lib/go-compat/index.ts';
import type { LineVisitor, LogEntry } from './log-lines.ts';

const BEGIN = encodeUtf8('{"log":"');
const QUOTE = 34;
const BACKSLASH = 92;
const LINE_FEED = 10;
const SMALL_N = 110;
/** The printable ASCII characters that Go's encoder escapes: `"`, `&`, `<`, `>` and the backslash. */
const ESCAPED: ReadonlySet<number> = new Set([QUOTE, 38, 60, 62, BACKSLASH]);
const PLAIN = Uint8Array.from({ length: 256 }, (_, byte) =>
  byte >= 32 && byte < 127 && !ESCAPED.has(byte) ? 1 : 0,
);

/** Encodes a value as JSON, escaping `<`, `>` and `&` as Go's encoder does. */
function jsonText(value: unknown): string {
  return JSON.stringify(value).replace(
    /[<>&]/g,
    (c) => `\\u00${c.charCodeAt(0).toString(16).padStart(2, '0')}`,
  );
}

/** The initial buffer of every encoder. It can be shared, because one log file is written at a time. */
const SCRATCH = new Uint8Array(4096);

export class JsonLines implements LineVisitor {
  private buffer = SCRATCH;
  size = 0;
  count = 0;
  /**
   * The cached end of a JSON line (everything after the log text), which is the same for lines that were
   * written together.
   */
  private end = NO_BYTES;
  private endOf: { readonly stream: string; readonly at: number } | undefined;

  private readonly attrs: string;

  constructor(attributes: Labels) {
    this.attrs = Object.keys(attributes).length > 0 ? `"attrs":${jsonText(attributes)},` : '';
  }

  /** Returns the bytes written since the last call. */
  take(): Uint8Array {
    const taken = this.buffer.slice(0, this.size);
    this.clear();
    return taken;
  }

  clear(): void {
    this.size = 0;
    this.count = 0;
  }

  line(stream: LogEntry['stream'], at: number, data: Uint8Array, from: number, to: number): void {
    if (this.endOf?.at !== at || this.endOf.stream !== stream) {
      this.end = encodeUtf8(
        `,"stream":"${stream}",${this.attrs}"time":"${formatFixedTime(at)}"}\n`,
      );
      this.endOf = { stream, at };
    }
    if (!this.plain(data, from, to)) {
      const text = encodeUtf8(`{"log":${jsonText(decodeUtf8(data.subarray(from, to)))}`);
      this.reserve(text.length + this.end.length);
      this.buffer.set(text, this.size);
      this.size += text.length;
    }
    this.buffer.set(this.end, this.size);
    this.size += this.end.length;
    this.count++;
  }

  /**
   * Fast path for lines in which only quotes and the newline need escaping. For other lines, it writes nothing and
   * returns false.
   */
  private plain(data: Uint8Array, from: number, to: number): boolean {
    this.reserve(BEGIN.length + 2 * (to - from) + 1 + this.end.length);
    const { buffer } = this;
    const hasEnd = to > from && data[to - 1] === LINE_FEED;
    const last = hasEnd ? to - 1 : to;
    let at = this.size;
    for (let i = 0; i < BEGIN.length; i++) buffer[at++] = BEGIN[i]!;
    for (let i = from; i < last; i++) {
      const byte = data[i]!;
      if (byte === QUOTE) buffer[at++] = BACKSLASH;
      else if (PLAIN[byte] === 0) return false;
      buffer[at++] = byte;
    }
    if (hasEnd) {
      buffer[at++] = BACKSLASH;
      buffer[at++] = SMALL_N;
    }
    buffer[at++] = QUOTE;
    this.size = at;
    return true;
  }

  private reserve(bytes: number): void {
    if (this.size + bytes <= this.buffer.length) return;
    const larger = new Uint8Array(2 * (this.size + bytes));
    larger.set(this.buffer.subarray(0, this.size));
    this.buffer = larger;
  }
}
