/**
 * Tar reader that matches Go's `archive/tar` (reader.go of Go 1.19): V7, ustar, PAX, GNU long names and
 * sparse files, base-256 numbers, and sizes checked against the available data. Errors use Go's messages.
 * File contents are not copied, except for sparse files.
 */
import { NO_BYTES, decodeUtf8 } from '../base/index.ts';
import {
  ArchiveError,
  BLOCK,
  INVALID,
  SHORT,
  SPACE,
  decimal,
  numberOf,
  octalOf,
  textOf,
} from './tar-fields.ts';
import { oldSparse, paxSparse, spread, type SparseFile } from './tar-sparse.ts';
import { TYPE_FLAGS, type TarEntry, type TarType } from './tar-writer.ts';

export interface ReadEntry extends TarEntry {
  readonly data: Uint8Array;
  readonly linkname: string;
  /**
   * The type flag, if it is not a standard one: `S` for GNU sparse files, `7` for contiguous files, or an
   * unknown flag.
   */
  readonly unusual?: string;
}

/** Limits on the number of entries and on the size of an extension header. No legitimate archive exceeds them. */
const ENTRIES_MAX = 500_000;
const RECORDS_BYTES_MAX = 1 << 20;

const TYPES = new Map(
  Object.entries(TYPE_FLAGS).map(([type, flag]) => [flag, type as TarType] as const),
);

const NO_RECORDS: ReadonlyMap<string, string> = new Map();

/** Reads all entries; throws an ArchiveError if the archive is invalid. */
export function readTar(archive: Uint8Array): ReadEntry[] {
  return new TarReader(archive).readAll();
}

/** An entry without the data that follows its headers. Only a sparse file's `data` is filled in. */
export interface TarHead {
  readonly entry: ReadEntry;
  /** The bytes of data that follow, and the padding after them. */
  readonly size: number;
  readonly padding: number;
}

class Incomplete extends ArchiveError {
  readonly needed: number;

  constructor(needed: number) {
    super(SHORT);
    this.needed = needed;
  }
}

/**
 * Reads the first entry of an archive that arrives as a stream. Returns the total length that `bytes` needs if it
 * is too short, or undefined at the end of the archive. `bytes` must be no longer than was asked for.
 */
export function readTarHead(bytes: Uint8Array): TarHead | number | undefined {
  try {
    return new TarReader(bytes, true).readHead();
  } catch (error) {
    if (error instanceof Incomplete) return error.needed;
    throw error;
  }
}

/** An incremental reader, for callers that also want the entries before an error. */
export class TarReader {
  private readonly archive: Uint8Array;
  /** True if the archive goes on beyond these bytes. */
  private readonly isStream: boolean;
  readonly entries: ReadEntry[] = [];
  private at = 0;
  /** Records for the next entry, from the extension headers before it. */
  private records = NO_RECORDS;
  private longName = '';
  private longLink = '';

  private unreadBytes = 0;

  constructor(archive: Uint8Array, isStream = false) {
    this.archive = archive;
    this.isStream = isStream;
  }

  readHead(): TarHead | undefined {
    while (this.entries.length === 0 && this.readNext());
    const [entry] = this.entries;
    return entry && { entry, size: this.unreadBytes, padding: this.at - this.archive.length };
  }

  readAll(): ReadEntry[] {
    while (this.readNext());
    return this.entries;
  }

  /**
   * Reads the next entry; returns false at the end of the archive. The last entry's padding and the two empty
   * blocks may be missing.
   */
  private readNext(): boolean {
    const { archive } = this;
    if (this.at >= archive.length && !this.isStream) return false;
    const block = this.take(BLOCK);
    if (isEmpty(block)) {
      if (this.at >= archive.length || isEmpty(this.take(BLOCK))) return false;
      throw new ArchiveError(INVALID);
    }
    if (!sumHolds(block)) throw new ArchiveError(INVALID);
    const flag = String.fromCharCode(block[156]!);
    const size = this.sizeOf(block, flag);
    const old = flag === 'S' ? oldSparse(block, () => this.take(BLOCK)) : undefined;
    if (this.isStream && !'SxgLK'.includes(flag) && !isSparse(this.records))
      this.unreadBytes = size;
    const data = this.take(size - this.unreadBytes);
    this.at += (BLOCK - (size % BLOCK)) % BLOCK;
    if (this.readExtension(flag, data)) return true;
    if (this.entries.length >= ENTRIES_MAX) throw new ArchiveError('archive has too many entries');
    const isPax = this.records.size > 0;
    const sparse = old
      ? { ...old, stored: data }
      : isPax
        ? paxSparse(this.records, data)
        : undefined;
    this.entries.push(this.entryOf(block, flag, data, sparse));
    this.records = NO_RECORDS;
    this.longName = '';
    this.longLink = '';
    return true;
  }

  private take(size: number): Uint8Array {
    const part = this.archive.subarray(this.at, this.at + size);
    if (part.length < size) throw new Incomplete(this.at + size);
    this.at += size;
    return part;
  }

  private sizeOf(block: Uint8Array, flag: string): number {
    const isExtension = flag === 'x' || flag === 'g' || flag === 'L' || flag === 'K';
    const text = isExtension ? undefined : this.records.get('size');
    const size = text ? decimal(text) : numberOf(block, 124, 12);
    if (size < 0) throw new ArchiveError(INVALID);
    // Links, devices, directories and FIFOs never have data, whatever size their header gives.
    return flag >= '1' && flag <= '6' ? 0 : size;
  }

  /** True for an extension header, which only describes the next entry. */
  private readExtension(flag: string, data: Uint8Array): boolean {
    if (flag === 'g') return true;
    if (flag !== 'x' && flag !== 'L' && flag !== 'K') return false;
    if (data.length > RECORDS_BYTES_MAX)
      throw new ArchiveError('archive/tar: header field too long');
    if (flag === 'x') this.records = readRecords(data);
    else if (flag === 'L') this.longName = textOf(data, 0, data.length);
    else this.longLink = textOf(data, 0, data.length);
    return true;
  }

  private entryOf(
    block: Uint8Array,
    flag: string,
    data: Uint8Array,
    sparse: SparseFile | undefined,
  ): ReadEntry {
    const { records } = this;
    const isUstar = textOf(block, 257, 5) === 'ustar';
    const hasPrefix = isUstar && block[262] === 0 && block[345] !== 0;
    const short = textOf(block, 0, 100);
    const name =
      this.longName ||
      (sparse?.name ?? records.get('path')) ||
      (hasPrefix ? `${textOf(block, 345, 155)}/${short}` : short);
    // Old archives mark a directory with a trailing slash.
    const isOldDir = flag === '\0' && name.endsWith('/');
    const type = isOldDir ? 'dir' : flag === '\0' ? 'file' : TYPES.get(flag);
    const isDevice = type === 'char' || type === 'block';
    const number = (key: string, at: number, length: number) => {
      const text = records.get(key);
      return text ? decimal(text) : numberOf(block, at, length);
    };
    return {
      name,
      type: type ?? 'file',
      mode: numberOf(block, 100, 8),
      uid: number('uid', 108, 8),
      gid: number('gid', 116, 8),
      uname: records.get('uname') || (isUstar ? textOf(block, 265, 32) : ''),
      gname: records.get('gname') || (isUstar ? textOf(block, 297, 32) : ''),
      mtimeSeconds: number('mtime', 136, 12),
      linkname: this.longLink || records.get('linkpath') || textOf(block, 157, 100),
      data: type !== 'file' && type !== undefined ? NO_BYTES : sparse ? spread(sparse) : data,
      major: isDevice ? numberOf(block, 329, 8) : 0,
      minor: isDevice ? numberOf(block, 337, 8) : 0,
      ...(type === undefined ? { unusual: flag } : {}),
      ...(records.size > 0 ? attributesOf(records) : {}),
    };
  }
}

const isSparse = (records: ReadonlyMap<string, string>) =>
  [...records.keys()].some((key) => key.startsWith('GNU.sparse.'));

function isEmpty(block: Uint8Array): boolean {
  for (let i = 0; i < block.length; i++) if (block[i] !== 0) return false;
  return true;
}

/** True if the data starts with a valid entry header. */
export function isTar(bytes: Uint8Array): boolean {
  return bytes.length >= BLOCK && !isEmpty(bytes.subarray(0, BLOCK)) && sumHolds(bytes);
}

function sumHolds(block: Uint8Array): boolean {
  const field = octalOf(block, 148, 8);
  let sum = 8 * 32;
  for (let i = 0; i < 148; i++) sum += block[i]!;
  for (let i = 156; i < BLOCK; i++) sum += block[i]!;
  if (field === sum) return true;
  // Also accept a header checksum that was computed from signed bytes, as some old tar programs did.
  for (let i = 0; i < BLOCK; i++) if (block[i]! > 127 && (i < 148 || i >= 156)) sum -= 256;
  return field === sum;
}

const XATTR = 'SCHILY.xattr.';

/** Parses PAX records, each of the form `LENGTH KEY=VALUE\n`. */
function readRecords(data: Uint8Array): Map<string, string> {
  const records = new Map<string, string>();
  const sparse: string[] = [];
  for (let at = 0; at < data.length;) {
    const space = data.indexOf(SPACE, at);
    const digits = space < 0 ? '' : decodeUtf8(data.subarray(at, Math.min(space, at + 8)));
    const end = at + (/^\d{1,7}$/.test(digits) ? Number(digits) : 0);
    const equals = data.indexOf(61, space);
    if (end > data.length || end <= space || data[end - 1] !== 10 || equals < 0 || equals >= end)
      throw new ArchiveError(INVALID);
    const key = decodeUtf8(data.subarray(space + 1, equals));
    const value = data.subarray(equals + 1, end - 1);
    // The oldest GNU sparse file format has two PAX records for each data fragment: its offset and its size.
    if (key === 'GNU.sparse.offset' || key === 'GNU.sparse.numbytes') {
      if ((sparse.length % 2 === 0) !== (key === 'GNU.sparse.offset'))
        throw new ArchiveError(INVALID);
      sparse.push(decodeUtf8(value));
    } else records.set(key, key.startsWith(XATTR) ? latin1(value) : decodeUtf8(value));
    at = end;
  }
  if (sparse.length > 0) records.set('GNU.sparse.map', sparse.join(','));
  return records;
}

function latin1(bytes: Uint8Array): string {
  let text = '';
  for (const byte of bytes) text += String.fromCharCode(byte);
  return text;
}

function attributesOf(
  records: ReadonlyMap<string, string>,
): Pick<TarEntry, 'xattrs' | 'comment' | 'records'> {
  const xattrs = new Map<string, string>();
  for (const [key, value] of records)
    if (key.startsWith(XATTR)) xattrs.set(key.slice(XATTR.length), value);
  const comment = records.get('comment');
  return {
    ...(records.has('LINUXKIT.location')
      ? { records: new Map([...records].filter(([key]) => key.startsWith('LINUXKIT.'))) }
      : {}),
    ...(xattrs.size > 0 ? { xattrs } : {}),
    ...(comment === undefined ? {} : { comment }),
  };
}
