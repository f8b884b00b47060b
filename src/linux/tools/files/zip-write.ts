/** The writer of a zip archive, which holds a block of one file at a time. */
import { NO_BYTES, crc32, deflateBlock } from '../../../lib/base/index.ts';
import { sys, type FileStat, type Sys } from '../../kernel/index.ts';
import { bytesOf } from '../../shell/index.ts';
import { ByteInput, ByteOutput, type Packing } from './byte-streams.ts';
import { DEFLATING } from '../stream.ts';
import {
  DEFLATED,
  descriptor,
  directoryBytes,
  dosStamp,
  localHeader,
  SIZE_LIMIT,
  STORED,
  STREAMED,
  TYPE_BITS,
  UNIX,
  unixExtra,
  UTF8_NAME,
  type ZipEntry,
} from './zip-format.ts';
import type { Context } from '../tool.ts';

/** zip stores a file that doesn't shrink only if the whole file fits in its buffer. */
const BUFFER_BYTES = 32_768;
const ZIP_VERSION = 30;
const ENTRIES_MAX = 0xffff;
const DOS_DIRECTORY = 0x10;

class EntryPacking implements Packing {
  private readonly level: number;
  crc = 0;
  size = 0;
  packed = 0;

  constructor(level: number) {
    this.level = level;
  }

  pack(block: Uint8Array, isLast: boolean): Uint8Array {
    const bytes = this.level === 0 ? block : deflateBlock(block, this.level, isLast);
    this.crc = crc32(block, this.crc);
    this.size += block.length;
    this.packed += bytes.length;
    return bytes;
  }
}

/** The flags that `unzip -v` shows as `Defl:X` and `Defl:F`. */
const levelFlags = (level: number) => (level >= 8 ? 2 : level === 1 || level === 2 ? 4 : 0);

export class ZipWriter {
  private readonly tool: Context;
  /** Never 1, because the writer doesn't use the tool's output buffer. */
  private readonly fd: number;
  private readonly canSeek: boolean;
  private readonly hasExtras: boolean;
  /** The entries are frozen, so that saving the state doesn't copy them. */
  readonly state = { offset: 0, entries: [] as ZipEntry[] };

  constructor(tool: Context, fd: number, canSeek: boolean, hasExtras: boolean) {
    this.tool = tool;
    this.fd = fd;
    this.canSeek = canSeek;
    this.hasExtras = hasExtras;
  }

  /** Adds a file, whose data is a descriptor or the bytes themselves. */
  *add(name: string, stat: FileStat, data: number | Uint8Array, asked: number): Sys<ZipEntry> {
    const { tool, fd, canSeek } = this;
    const input = typeof data === 'number' ? new ByteInput(tool, data, DEFLATING) : undefined;
    const head = input ? yield* input.peek(BUFFER_BYTES) : (data as Uint8Array);
    const isSmall = canSeek && head.length < BUFFER_BYTES;
    const isStored =
      !input ||
      head.length === 0 ||
      (isSmall && deflateBlock(head, asked, true).length >= head.length);
    const level = isStored ? 0 : asked;
    const start = this.entryOf(name, stat, level);
    const header = localHeader(start);
    yield* sys.write(fd, header);
    const output = new ByteOutput(tool, fd, new EntryPacking(level));
    yield* input ? input.copy(Infinity, output) : output.write(head);
    yield* output.flush(true);
    const { crc, size, packed } = output.state.packing as EntryPacking;
    const entry = { ...start, crc, size, packed };
    if (canSeek) {
      yield* sys.lseek(fd, -(header.length + packed), 'cur');
      yield* sys.write(fd, localHeader(entry));
      yield* sys.lseek(fd, packed, 'cur');
    }
    yield* this.endEntry(entry, header);
    return entry;
  }

  private entryOf(
    name: string,
    { type, mode, mtimeUs, uid, gid }: FileStat,
    level: number,
  ): ZipEntry {
    const typeBits = type in TYPE_BITS ? TYPE_BITS[type as keyof typeof TYPE_BITS] : TYPE_BITS.file;
    const isAscii = bytesOf(name).every((byte) => byte < 0x80);
    return {
      name,
      madeBy: (UNIX << 8) | ZIP_VERSION,
      flags:
        levelFlags(level) |
        (this.canSeek || type === 'dir' ? 0 : STREAMED) |
        (isAscii ? 0 : UTF8_NAME),
      method: level === 0 ? STORED : DEFLATED,
      stamp: dosStamp(mtimeUs),
      crc: 0,
      packed: 0,
      size: 0,
      extra: this.hasExtras ? unixExtra(mtimeUs, uid, gid) : NO_BYTES,
      comment: NO_BYTES,
      attributes: (typeBits | mode) * 0x10000 + (type === 'dir' ? DOS_DIRECTORY : 0),
      offset: this.state.offset,
    };
  }

  /** Copies an entry of another archive without decompressing it. `input` is at the entry's data. */
  *copy(entry: ZipEntry, input: ByteInput): Sys<boolean> {
    const header = localHeader(entry);
    const output = new ByteOutput(this.tool, this.fd);
    yield* output.write(header);
    const missing = yield* input.copy(entry.packed, output);
    yield* output.flush(true);
    yield* this.endEntry({ ...entry, offset: this.state.offset }, header);
    return missing === 0;
  }

  private *endEntry(entry: ZipEntry, header: Uint8Array): Sys<void> {
    const { state } = this;
    state.offset += header.length + entry.packed;
    if (entry.flags & STREAMED) state.offset += yield* sys.write(this.fd, descriptor(entry));
    const count = state.entries.push(Object.freeze(entry));
    if (Math.max(entry.size, state.offset) >= SIZE_LIMIT || count > ENTRIES_MAX)
      yield* this.tool.notSimulated('with 4 GiB or more, or with more than 65,535 files');
  }

  *end(comment: Uint8Array): Sys<void> {
    yield* sys.write(this.fd, directoryBytes(this.state.entries, this.state.offset, comment));
  }
}
