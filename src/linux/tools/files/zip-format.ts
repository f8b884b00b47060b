/** The records of a zip archive (PKWARE's APPNOTE). Zip64 is read, but not written. */
import { NO_BYTES, concatBytes } from '../../../lib/base/index.ts';
import { sys, type Sys } from '../../kernel/index.ts';
import { bytesOf, readBytes, timeFields } from '../../shell/index.ts';
import type { ByteInput } from './byte-streams.ts';

export interface ZipEntry {
  readonly name: string;
  /** The system that made the entry in the high byte, and the program's version in the low one. */
  readonly madeBy: number;
  readonly flags: number;
  readonly method: number;
  /** The modification time in MS-DOS format. */
  readonly stamp: number;
  readonly crc: number;
  readonly packed: number;
  readonly size: number;
  readonly extra: Uint8Array;
  readonly comment: Uint8Array;
  /** A Unix `st_mode` in the high half, and MS-DOS attributes in the low one. */
  readonly attributes: number;
  /** The offset of the local header. */
  readonly offset: number;
}

export interface ZipDirectory {
  readonly entries: readonly ZipEntry[];
  readonly comment: Uint8Array;
  /** The length of what precedes the archive in its file, such as a script that extracts it. */
  readonly prefixBytes: number;
}

export const STORED = 0;
export const DEFLATED = 8;
export const ENCRYPTED = 1;
/** The checksum and sizes follow the data, because the writer couldn't seek. */
export const STREAMED = 8;
export const UTF8_NAME = 0x800;
export const UNIX = 3;
/** A size or offset from this value on needs Zip64. */
export const SIZE_LIMIT = 0xffffffff;
export const TYPE_BITS = { fifo: 0o010000, dir: 0o040000, file: 0o100000, symlink: 0o120000 };

export const SIGNATURES = {
  local: 0x04034b50,
  descriptor: 0x08074b50,
  central: 0x02014b50,
  end: 0x06054b50,
  end64: 0x06064b50,
};
const EXTRAS = { zip64: 1, times: 0x5455, owner: 0x7875 };
const LOCAL_BYTES = 30;
const CENTRAL_BYTES = 46;
const END_BYTES = 22;
/** The Zip64 end record and its locator, which precede the end record. */
const END64_BYTES = 76;

/** Reads a little-endian number. Bytes past the end count as zero. */
export const numberAt = (bytes: Uint8Array, at: number, length: number): number =>
  bytes.subarray(at, at + length).reduceRight((sum, byte) => sum * 256 + byte, 0);

/** Writes little-endian numbers. Each digit of `widths` is the number of bytes for one value. */
const record = (widths: string, ...values: number[]) =>
  Uint8Array.from(
    values.flatMap((value, i) =>
      Array.from({ length: Number(widths[i]) }, (_, k) => value >>> (8 * k)),
    ),
  );

/** MS-DOS time has steps of two seconds, and zip rounds up. */
export function dosStamp(unixUs: number): number {
  const { year, month, day, hour, minute, second } = timeFields(
    Math.floor(unixUs / 2e6 + 0.5) * 2e6,
  );
  if (year < 1980) return 0x210000;
  const date = ((year - 1980) << 9) | ((month + 1) << 5) | day;
  return ((date << 16) | (hour << 11) | (minute << 5) | (second >> 1)) >>> 0;
}

export function stampUs(stamp: number): number {
  const bits = (shift: number, mask: number) => (stamp >>> shift) & mask;
  const day = Date.UTC(1980 + bits(25, 127), bits(21, 15) - 1, bits(16, 31));
  return day * 1000 + (bits(11, 31) * 3600 + bits(5, 63) * 60 + bits(0, 31) * 2) * 1e6;
}

function extraField(extra: Uint8Array, id: number): Uint8Array {
  for (let at = 0; at < extra.length;) {
    const end = at + 4 + numberAt(extra, at + 2, 2);
    if (numberAt(extra, at, 2) === id) return extra.subarray(at + 4, end);
    at = end;
  }
  return NO_BYTES;
}

/** Info-ZIP's extra fields, with the exact modification time and the owner. */
export const unixExtra = (mtimeUs: number, uid: number, gid: number): Uint8Array =>
  concatBytes([
    record('2214', EXTRAS.times, 5, 1, Math.floor(mtimeUs / 1e6)),
    record('2211414', EXTRAS.owner, 11, 1, 4, uid, 4, gid),
  ]);

export function modifiedUs({ extra, stamp }: ZipEntry): number {
  const times = extraField(extra, EXTRAS.times);
  return times.length >= 5 && times[0]! & 1 ? (numberAt(times, 1, 4) | 0) * 1e6 : stampUs(stamp);
}

/** The `st_mode`, or 0 for an entry from another system. */
export const modeOf = ({ madeBy, attributes }: ZipEntry): number =>
  madeBy >> 8 === UNIX ? attributes >>> 16 : 0;

/** The fields that local and central headers share. */
function sharedFields({ name, flags, method, stamp, crc, packed, size, extra }: ZipEntry) {
  const version = method === STORED ? 10 : 20;
  const lengths = [bytesOf(name).length, extra.length];
  return record('222444422', version, flags, method, stamp, crc, packed, size, ...lengths);
}

export const localHeader = (entry: ZipEntry): Uint8Array =>
  concatBytes([
    record('4', SIGNATURES.local),
    sharedFields(entry),
    bytesOf(entry.name),
    entry.extra,
  ]);

export const descriptor = ({ crc, packed, size }: ZipEntry): Uint8Array =>
  record('4444', SIGNATURES.descriptor, crc, packed, size);

/** The central directory and the end record, for a directory that starts at `offset`. */
export function directoryBytes(
  entries: readonly ZipEntry[],
  offset: number,
  comment: Uint8Array,
): Uint8Array {
  const headers = concatBytes(
    entries.flatMap((entry) => [
      record('42', SIGNATURES.central, entry.madeBy),
      sharedFields(entry),
      record('2444', entry.comment.length, 0, entry.attributes, entry.offset),
      bytesOf(entry.name),
      entry.extra,
      entry.comment,
    ]),
  );
  const count = entries.length;
  const end = record(
    '4422442',
    SIGNATURES.end,
    0,
    count,
    count,
    headers.length,
    offset,
    comment.length,
  );
  return concatBytes([headers, end, comment]);
}

/** Reads a header. Returns undefined if it is truncated, or if another record is next. */
export function* readHeader(
  input: ByteInput,
  kind: 'local' | 'central',
): Sys<ZipEntry | undefined> {
  const isCentral = kind === 'central';
  const length = isCentral ? CENTRAL_BYTES : LOCAL_BYTES;
  const head = yield* input.take(length);
  if (head.length < length || numberAt(head, 0, 4) !== SIGNATURES[kind]) return undefined;
  const shared = head.subarray(isCentral ? 6 : 4);
  const name = readBytes(yield* input.take(numberAt(shared, 22, 2)));
  const extra = (yield* input.take(numberAt(shared, 24, 2))).slice();
  const comment = (yield* input.take(numberAt(head, 32, 2))).slice();
  const wide = extraField(extra, EXTRAS.zip64);
  let wideCount = 0;
  const [size = 0, packed = 0, offset = 0] = [
    numberAt(shared, 18, 4),
    numberAt(shared, 14, 4),
    numberAt(head, 42, 4),
  ].map((value) => (value === SIZE_LIMIT ? numberAt(wide, 8 * wideCount++, 8) : value));
  return {
    name,
    madeBy: isCentral ? numberAt(head, 4, 2) : 0,
    flags: numberAt(shared, 2, 2),
    method: numberAt(shared, 4, 2),
    stamp: numberAt(shared, 6, 4),
    crc: numberAt(shared, 10, 4),
    packed,
    size,
    extra,
    comment,
    attributes: numberAt(head, 38, 4),
    offset,
  };
}

/** Moves to an entry's data. Returns false if its local header is missing. */
export function* seekData(input: ByteInput, entry: ZipEntry): Sys<boolean> {
  yield* input.seek(entry.offset);
  return (yield* readHeader(input, 'local')) !== undefined;
}

/** Reads the central directory at the end of a file. Returns undefined if there is none, as for a pipe. */
export function* readDirectory(input: ByteInput): Sys<ZipDirectory | undefined> {
  const { type, size } = yield* sys.fstat(input.fd);
  if (type !== 'file') return undefined;
  const from = Math.max(0, size - END64_BYTES - END_BYTES - 0xffff);
  yield* input.seek(from);
  const tail = yield* input.take(size - from);
  let at = tail.length - END_BYTES;
  while (at >= 0 && numberAt(tail, at, 4) !== SIGNATURES.end) at--;
  if (at < 0) return undefined;
  const comment = tail.slice(at + END_BYTES, at + END_BYTES + numberAt(tail, at + 20, 2));
  const isWide = at >= END64_BYTES && numberAt(tail, at - END64_BYTES, 4) === SIGNATURES.end64;
  if (isWide) at -= END64_BYTES;
  const field = (narrow: number, bytes: number, wide: number) =>
    isWide ? numberAt(tail, at + wide, 8) : numberAt(tail, at + narrow, bytes);
  const start = from + at - field(12, 4, 40);
  const prefixBytes = start - field(16, 4, 48);
  if (prefixBytes < 0) return undefined;
  yield* input.seek(start);
  const entries: ZipEntry[] = [];
  for (let left = field(10, 2, 32); left > 0; left--) {
    const entry = yield* readHeader(input, 'central');
    if (!entry || entry.offset > size) return undefined;
    entries.push(Object.freeze({ ...entry, offset: entry.offset + prefixBytes }));
  }
  return { entries, comment, prefixBytes };
}
