/**
 * HPACK (RFC 7541), the header compression of HTTP/2. The decoder is complete. The encoder emits only
 * non-indexed literals, which every decoder understands.
 */
import { concatBytes, decodeUtf8, encodeUtf8 } from '../../lib/base/index.ts';
import { huffmanDecode } from './huffman.ts';

export type Header = readonly [name: string, value: string];

const STATIC: readonly Header[] = [
  [':authority', ''],
  [':method', 'GET'],
  [':method', 'POST'],
  [':path', '/'],
  [':path', '/index.html'],
  [':scheme', 'http'],
  [':scheme', 'https'],
  [':status', '200'],
  [':status', '204'],
  [':status', '206'],
  [':status', '304'],
  [':status', '400'],
  [':status', '404'],
  [':status', '500'],
  ['accept-charset', ''],
  ['accept-encoding', 'gzip, deflate'],
  ['accept-language', ''],
  ['accept-ranges', ''],
  ['accept', ''],
  ['access-control-allow-origin', ''],
  ['age', ''],
  ['allow', ''],
  ['authorization', ''],
  ['cache-control', ''],
  ['content-disposition', ''],
  ['content-encoding', ''],
  ['content-language', ''],
  ['content-length', ''],
  ['content-location', ''],
  ['content-range', ''],
  ['content-type', ''],
  ['cookie', ''],
  ['date', ''],
  ['etag', ''],
  ['expect', ''],
  ['expires', ''],
  ['from', ''],
  ['host', ''],
  ['if-match', ''],
  ['if-modified-since', ''],
  ['if-none-match', ''],
  ['if-range', ''],
  ['if-unmodified-since', ''],
  ['last-modified', ''],
  ['link', ''],
  ['location', ''],
  ['max-forwards', ''],
  ['proxy-authenticate', ''],
  ['proxy-authorization', ''],
  ['range', ''],
  ['referer', ''],
  ['refresh', ''],
  ['retry-after', ''],
  ['server', ''],
  ['set-cookie', ''],
  ['strict-transport-security', ''],
  ['transfer-encoding', ''],
  ['user-agent', ''],
  ['vary', ''],
  ['via', ''],
  ['www-authenticate', ''],
];

/** Size of a table entry in addition to its name and value. */
const ENTRY_OVERHEAD = 32;
const TABLE_BYTES = 4096;

/** Decodes the header blocks of one connection, in order. */
export class HpackReader {
  /** The dynamic header table, newest entry first. */
  private table: Header[] = [];
  private limit = TABLE_BYTES;

  /**
   * Decodes one header block. Returns undefined if the block is corrupt, which makes the connection unusable.
   */
  read(block: Uint8Array): Header[] | undefined {
    const out: Header[] = [];
    const cursor = new Cursor(block);
    while (!cursor.atEnd) {
      const first = cursor.peek;
      if (first >= 0x80) {
        const found = this.entry(cursor.integer(7));
        if (!found) return undefined;
        out.push(found);
      } else if ((first & 0xe0) === 0x20) {
        this.limit = cursor.integer(5);
        this.evict();
      } else {
        const indexed = first >= 0x40;
        const header = this.literal(cursor, indexed ? 6 : 4);
        if (!header) return undefined;
        out.push(header);
        if (indexed) {
          this.table.unshift(header);
          this.evict();
        }
      }
      if (cursor.broken) return undefined;
    }
    return out;
  }

  private literal(cursor: Cursor, bits: number): Header | undefined {
    const index = cursor.integer(bits);
    const name = index === 0 ? cursor.text() : this.entry(index)?.[0];
    const value = cursor.text();
    return name === undefined || value === undefined ? undefined : [name, value];
  }

  private entry(index: number): Header | undefined {
    return index <= STATIC.length ? STATIC[index - 1] : this.table[index - STATIC.length - 1];
  }

  private evict(): void {
    let size = 0;
    const kept = this.table.findIndex(([name, value]) => {
      size += name.length + value.length + ENTRY_OVERHEAD;
      return size > this.limit;
    });
    if (kept >= 0) this.table = this.table.slice(0, kept);
  }
}

class Cursor {
  private readonly data: Uint8Array;
  private at = 0;
  broken = false;
  constructor(data: Uint8Array) {
    this.data = data;
  }

  get atEnd(): boolean {
    return this.at >= this.data.length;
  }
  get peek(): number {
    return this.data[this.at]!;
  }

  integer(bits: number): number {
    const most = 2 ** bits - 1;
    let value = this.next() & most;
    if (value < most) return value;
    for (let shift = 1, i = 0; i < 5; i++, shift *= 128) {
      const byte = this.next();
      value += (byte & 127) * shift;
      if (byte < 128) return value;
    }
    this.broken = true;
    return 0;
  }

  text(): string | undefined {
    const packed = (this.data[this.at] ?? 0) >= 0x80;
    const length = this.integer(7);
    if (this.broken || this.at + length > this.data.length) return undefined;
    const bytes = this.data.subarray(this.at, this.at + length);
    this.at += length;
    const plain = packed ? huffmanDecode(bytes) : bytes;
    return plain && decodeUtf8(plain);
  }

  private next(): number {
    if (this.atEnd) this.broken = true;
    return this.data[this.at++] ?? 0;
  }
}

/** Encodes a header block. */
export function hpackWrite(headers: readonly Header[]): Uint8Array {
  const parts: Uint8Array[] = [];
  for (const [name, value] of headers) {
    const index = STATIC.findIndex(([n, v]) => n === name && v === value);
    if (index >= 0) parts.push(Uint8Array.of(0x80 + index + 1));
    else parts.push(Uint8Array.of(0), textBytes(name), textBytes(value));
  }
  return concatBytes(parts);
}

function textBytes(text: string): Uint8Array {
  const bytes = encodeUtf8(text);
  const head: number[] = [];
  if (bytes.length < 127) head.push(bytes.length);
  else {
    head.push(127);
    let rest = bytes.length - 127;
    for (; rest >= 128; rest = Math.floor(rest / 128)) head.push((rest % 128) | 128);
    head.push(rest);
  }
  return concatBytes([Uint8Array.from(head), bytes]);
}
