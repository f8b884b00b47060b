/**
 * Tar writer that matches Go's `archive/tar` with `Format: PAX` (writer.go, strconv.go), the format that
 * Docker uses: ustar blocks, with an extended header only for values that don't fit. A layer's diff ID is the
 * SHA-256 of these exact bytes. GNU tar's default is `Format: GNU`, in which long names are separate entries
 * and large numbers use base 256.
 */
import { concatBytes, encodeUtf8 } from '../base/index.ts';
import { compareText } from './strings.ts';
import { BLOCK } from './tar-fields.ts';

export type TarType = 'file' | 'link' | 'symlink' | 'char' | 'block' | 'dir' | 'fifo';

export interface TarEntry {
  /** A directory's name ends with a slash. */
  readonly name: string;
  readonly type: TarType;
  /** The file mode, which is written to the header as is, with or without the file type bits. */
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
  readonly uname?: string;
  readonly gname?: string;
  readonly mtimeSeconds: number;
  readonly linkname?: string;
  readonly data?: Uint8Array;
  readonly major?: number;
  readonly minor?: number;
  /**
   * Extended attributes, written as `SCHILY.xattr.NAME` PAX records. Each character of a value is one byte.
   */
  readonly xattrs?: ReadonlyMap<string, string>;
  /** A comment, which extractors ignore. */
  readonly comment?: string;
  /**
   * Extra PAX records, by full key. LinuxKit uses them to record which part of its YAML configuration an
   * entry comes from.
   */
  readonly records?: ReadonlyMap<string, string>;
}

export const TYPE_FLAGS: Readonly<Record<TarType, string>> = {
  file: '0',
  link: '1',
  symlink: '2',
  char: '3',
  block: '4',
  dir: '5',
  fifo: '6',
};

export type TarFormat = 'pax' | 'gnu';

export function writeTar(entries: Iterable<TarEntry>, format: TarFormat = 'pax'): Uint8Array {
  return concatBytes(tarParts(entries, format));
}

/**
 * Returns the whole archive as a list of chunks, ending with two empty blocks. File contents are referenced,
 * not copied.
 */
export function tarParts(entries: Iterable<TarEntry>, format: TarFormat = 'pax'): Uint8Array[] {
  const parts: Uint8Array[] = [];
  for (const entry of entries) {
    if (format === 'gnu') parts.push(...gnuHeaders(entry));
    else {
      const extended = extendedRecords(entry);
      if (extended.length > 0) parts.push(...extendedHeader(entry.name, extended));
      parts.push(header(entry));
    }
    if (entry.data && entry.data.length > 0) parts.push(entry.data, padding(entry.data.length));
  }
  parts.push(new Uint8Array(2 * BLOCK));
  return parts;
}

/** An entry's blocks before its data, in GNU's format. */
export function gnuHeaders(entry: TarEntry, size = entry.data?.length ?? 0): Uint8Array[] {
  return [...longNames(entry), gnuHeader(entry, size)];
}

const ZEROS = new Uint8Array(BLOCK);

function padding(size: number): Uint8Array {
  return ZEROS.subarray(0, (BLOCK - (size % BLOCK)) % BLOCK);
}

/**
 * Header blocks are cut from larger buffers of this size: an image may have fifty thousand headers, and
 * allocating each one takes longer than filling it.
 */
const SLAB_BYTES = 128 * BLOCK;
let slab = new Uint8Array(0);

function emptyBlock(): Uint8Array {
  if (slab.length === 0) slab = new Uint8Array(SLAB_BYTES);
  const block = slab.subarray(0, BLOCK);
  slab = slab.subarray(BLOCK);
  return block;
}

function header(entry: TarEntry): Uint8Array {
  const block = emptyBlock();
  putText(block, 0, 100, entry.name);
  putOctal(block, 100, 8, entry.mode);
  putOctal(block, 108, 8, entry.uid);
  putOctal(block, 116, 8, entry.gid);
  putOctal(block, 124, 12, entry.data?.length ?? 0);
  putOctal(block, 136, 12, entry.mtimeSeconds);
  block[156] = TYPE_FLAGS[entry.type].charCodeAt(0);
  putText(block, 157, 100, entry.linkname ?? '');
  putText(block, 265, 32, entry.uname ?? '');
  putText(block, 297, 32, entry.gname ?? '');
  putOctal(block, 329, 8, entry.major ?? 0);
  putOctal(block, 337, 8, entry.minor ?? 0);
  return sealed(block, 'ustar\u000000');
}

/** Writes the magic, version and checksum. */
function sealed(block: Uint8Array, magic: string): Uint8Array {
  putText(block, 257, 8, magic);
  block.fill(32, 148, 156);
  let sum = 0;
  // Use an index loop: `for...of` over bytes takes ten times as long in V8.
  for (let i = 0; i < BLOCK; i++) sum += block[i]!;
  putOctal(block, 148, 7, sum);
  return block;
}

/** Writes only the ASCII characters of a text; the extended header holds the full value. */
function putText(block: Uint8Array, at: number, length: number, text: string): void {
  const end = at + length;
  let to = at;
  for (let i = 0; i < text.length && to < end; i++) {
    const code = text.charCodeAt(i);
    if (code < 128) block[to++] = code;
  }
}

/** The smallest value that doesn't fit in an octal field, by field length. */
const LIMITS = { 7: 8 ** 6, 8: 8 ** 7, 12: 8 ** 11 } as const;
type FieldLength = keyof typeof LIMITS;

function fits(value: number, length: FieldLength): boolean {
  return value >= 0 && value < LIMITS[length];
}

/**
 * Writes a zero-padded, NUL-terminated number. A value that doesn't fit is written as 0 and goes in the
 * extended header.
 */
function putOctal(block: Uint8Array, at: number, length: FieldLength, value: number): void {
  let rest = fits(value, length) ? value : 0;
  for (let i = at + length - 2; i >= at; i--) {
    const digit = rest % 8;
    block[i] = 48 + digit;
    rest = (rest - digit) / 8;
  }
  block[at + length - 1] = 0;
}

/** Builds a GNU tar header. Text is written as UTF-8, and numbers that don't fit in octal use base 256. */
function gnuHeader(entry: TarEntry, size: number, flag = TYPE_FLAGS[entry.type]): Uint8Array {
  const block = emptyBlock();
  const text = (at: number, length: number, value = '') =>
    block.set(encodeUtf8(value).subarray(0, length), at);
  const number = (at: number, length: 8 | 12, value: number) => {
    if (fits(value, length)) return putOctal(block, at, length, value);
    let rest = value;
    for (let i = at + length - 1; i >= at; i--) {
      block[i] = ((rest % 256) + 256) % 256;
      rest = Math.floor(rest / 256);
    }
    block[at]! |= 0x80;
  };
  text(0, 100, entry.name);
  number(100, 8, entry.mode & 0o7777);
  number(108, 8, entry.uid);
  number(116, 8, entry.gid);
  number(124, 12, size);
  number(136, 12, entry.mtimeSeconds);
  text(156, 1, flag);
  text(157, 100, entry.linkname);
  text(265, 32, entry.uname);
  text(297, 32, entry.gname);
  if (entry.type === 'char' || entry.type === 'block') {
    number(329, 8, entry.major ?? 0);
    number(337, 8, entry.minor ?? 0);
  }
  return sealed(block, 'ustar  \0');
}

/**
 * Builds the GNU extension entries for a name or link target over 100 bytes. They precede the entry itself,
 * with the link target first.
 */
function longNames({ name, linkname = '' }: TarEntry): Uint8Array[] {
  const parts: Uint8Array[] = [];
  for (const [flag, text] of [
    ['K', linkname],
    ['L', name],
  ] as const) {
    const data = encodeUtf8(`${text}\0`);
    if (data.length <= 101) continue;
    const owner = { uid: 0, gid: 0, uname: 'root', gname: 'root', mtimeSeconds: 0 };
    const entry = { name: '././@LongLink', type: 'file', mode: 0o644, ...owner, data } as const;
    parts.push(gnuHeader(entry, data.length, flag), data, padding(data.length));
  }
  return parts;
}

type Records = (readonly [string, Uint8Array])[];

const NO_RECORDS: Records = [];

/** For each text field: its PAX key, its property in the entry, and its size in the plain header. */
const TEXTS = [
  ['path', 'name', 100],
  ['linkpath', 'linkname', 100],
  ['uname', 'uname', 32],
  ['gname', 'gname', 32],
] as const;
const NUMBERS = [
  ['uid', 'uid', 8],
  ['gid', 'gid', 8],
  ['mtime', 'mtimeSeconds', 12],
] as const;

function textFits(value: string, room: number): boolean {
  if (value.length > room) return false;
  for (let i = 0; i < value.length; i++) if (value.charCodeAt(i) > 127) return false;
  return true;
}

/**
 * True if the entry's fields fit in a plain tar header. This fast path covers nearly all entries, and an
 * archive may have many thousands.
 */
function isPlain(entry: TarEntry): boolean {
  const { name, linkname = '', uname = '', gname = '', uid, gid, mtimeSeconds } = entry;
  return (
    textFits(name, 100) &&
    textFits(linkname, 100) &&
    textFits(uname, 32) &&
    textFits(gname, 32) &&
    fits(uid, 8) &&
    fits(gid, 8) &&
    fits(mtimeSeconds, 12) &&
    fits(entry.data?.length ?? 0, 12) &&
    entry.comment === undefined &&
    entry.records === undefined &&
    entry.xattrs === undefined
  );
}

/** Records for the values that don't fit in the plain header, sorted by key. */
function extendedRecords(entry: TarEntry): Records {
  if (isPlain(entry)) return NO_RECORDS;
  const records: Records = [];
  for (const [key, field, room] of TEXTS) {
    const value = entry[field] ?? '';
    if (!textFits(value, room)) records.push([key, encodeUtf8(value)]);
  }
  for (const [key, field, room] of NUMBERS)
    if (!fits(entry[field], room)) records.push([key, encodeUtf8(String(entry[field]))]);
  const size = entry.data?.length ?? 0;
  if (!fits(size, 12)) records.push(['size', encodeUtf8(String(size))]);
  if (entry.comment !== undefined) records.push(['comment', encodeUtf8(entry.comment)]);
  for (const [key, value] of entry.records ?? []) records.push([key, encodeUtf8(value)]);
  for (const [name, value] of entry.xattrs ?? [])
    records.push([`SCHILY.xattr.${name}`, Uint8Array.from(value, (ch) => ch.charCodeAt(0))]);
  return records.sort(([a], [b]) => compareText(a, b));
}

function extendedHeader(name: string, records: Records): Uint8Array[] {
  const data = concatBytes(records.map(([key, value]) => record(key, value)));
  const block = new Uint8Array(BLOCK);
  const clean = name.replace(/\/+$/, '');
  const slash = name.lastIndexOf('/') + 1;
  const dir = name.slice(0, slash);
  const file = name.slice(slash);
  const path = file === '' ? `${clean}/PaxHeaders.0` : `${dir}PaxHeaders.0/${file}`;
  putText(block, 0, 100, asciiOf(path).slice(0, 100).replace(/\/+$/, ''));
  for (const [at, length] of [
    [100, 8],
    [108, 8],
    [116, 8],
    [136, 12],
  ] as const)
    putOctal(block, at, length, 0);
  putOctal(block, 124, 12, data.length);
  block[156] = 'x'.charCodeAt(0);
  return [sealed(block, 'ustar\u000000'), data, padding(data.length)];
}

function asciiOf(text: string): string {
  return text.replace(/[\x80-\uffff]/g, '');
}

/** Encodes a PAX record as `LENGTH KEY=VALUE\n`, where the length includes its own digits. */
function record(key: string, value: Uint8Array): Uint8Array {
  const rest = encodeUtf8(` ${key}=`);
  const bare = rest.length + value.length + 1;
  let length = bare + String(bare).length;
  if (String(length).length !== String(bare).length) length = bare + String(length).length;
  return concatBytes([encodeUtf8(String(length)), rest, value, encodeUtf8('\n')]);
}
