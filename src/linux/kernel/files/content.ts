/**
 * File contents as a list of immutable chunks, so that clones of a node can share them. Many small appends (a
 * log) are cheap, because they fill the spare capacity after the last chunk. A range that was never written
 * is a hole, which reads as zeros and takes no space.
 */
import {
  CLONE,
  NO_BYTES,
  concatBytes,
  oncePer,
  STUB_BYTES_MAX,
  omittedIn,
  type CopyValue,
} from '../../../lib/base/index.ts';
import { SysError } from '../syscalls.ts';

/** Chunks smaller than this are merged with the next append. */
const PIECE_BYTES = 4096;
/** The maximum file size of ext4 with 4 KiB blocks. */
const FILE_BYTES_MAX = 2 ** 44 - 4096;
/**
 * Maximum number of bytes that one read can load into memory. Code that reads files without system calls, such as
 * the Docker daemon, may request a huge file all at once.
 */
const READ_BYTES_MAX = 2 ** 29;

/** A hole is represented by its length in bytes. */
type Piece = Uint8Array | number;

const lengthOf = (piece: Piece) => (typeof piece === 'number' ? piece : piece.length);

function partOf(piece: Piece, from: number, to: number): Piece {
  if (typeof piece === 'number') return to - from;
  return from === 0 && to === piece.length ? piece : piece.subarray(from, to);
}

export class FileContent {
  private pieces: Piece[] = [];
  /** Start offset of each chunk. */
  private starts: number[] = [];
  private length = 0;
  /** Holes before this offset were preallocated, so they take disk space but no memory. */
  private allocatedTo = 0;
  /** The bytes that a size stub declares. They also take disk space but no memory. */
  omitted = 0;
  /**
   * A buffer that holds the file's last chunk, followed by spare capacity. Appends can safely write there in
   * place, because no reader has been given those bytes. Undefined if there is no spare capacity.
   */
  private room: Uint8Array | undefined;

  constructor(bytes: Uint8Array = NO_BYTES) {
    if (bytes.length > 0) this.append(bytes);
    this.omitted = omittedIn(bytes).bytes;
  }

  /**
   * Returns read-only file contents. All files created from the same byte array, and their snapshots, share
   * one instance.
   */
  static readonly shared = oncePer((bytes: Uint8Array) => {
    const content = new FileContent(bytes);
    Object.freeze(content);
    return content;
  });

  /** Returns these contents, or a private copy if they are shared. */
  writable(): FileContent {
    return Object.isFrozen(this) ? new FileContent(this.read(0, this.length)) : this;
  }

  get size(): number {
    return this.length;
  }

  /** Number of bytes in this range that take up disk space. */
  stored(from = 0, to = this.length): number {
    let bytes = 0;
    for (const piece of this.parts(from, to)) if (typeof piece !== 'number') bytes += piece.length;
    return bytes;
  }

  /**
   * Returns the additional disk space that a write will take. Throws EFBIG if the file would become too
   * large.
   */
  spaceToWrite(offset: number, bytes: number): number {
    const end = offset + bytes;
    if (end > FILE_BYTES_MAX) throw new SysError('EFBIG');
    return bytes - this.stored(offset, Math.min(this.length, end));
  }

  /** Change in disk space from resizing: zero when growing, or negative when space is freed. */
  spaceToTruncate(size: number): number {
    if (size > FILE_BYTES_MAX) throw new SysError('EFBIG');
    return 0 - this.stored(size);
  }

  /** Disk space that takes no memory. */
  reserved(): number {
    return this.preallocated() + this.omitted;
  }

  /** Change in reserved space from a write. */
  reservedToWrite(offset: number, data: Uint8Array): number {
    const filled = this.preallocated(offset, offset + data.length);
    return this.omittedAfterWrite(offset, data) - this.omitted - filled;
  }

  /** Change in reserved space from resizing. */
  reservedToTruncate(size: number): number {
    return this.omittedAfterTruncate(size) - this.omitted - this.preallocated(size);
  }

  private omittedAfterWrite(offset: number, data: Uint8Array): number {
    if (offset >= STUB_BYTES_MAX) return this.omitted;
    if (offset === 0 && data.length >= this.length) return omittedIn(data).bytes;
    const head = new Uint8Array(STUB_BYTES_MAX);
    head.set(this.read(0, STUB_BYTES_MAX));
    head.set(data.subarray(0, STUB_BYTES_MAX - offset), offset);
    return omittedIn(head).bytes;
  }

  private omittedAfterTruncate(size: number): number {
    return this.omitted && omittedIn(this.read(0, Math.min(size, STUB_BYTES_MAX))).bytes;
  }

  /** Number of bytes in this range that are preallocated but unwritten. */
  private preallocated(from = 0, to = this.length): number {
    const end = Math.min(to, this.allocatedTo);
    return from < end ? end - from - this.stored(from, end) : 0;
  }

  spaceToAllocate(size: number): number {
    return this.spaceToWrite(0, size) - this.preallocated(0, size);
  }

  allocate(size: number): void {
    if (size > this.length) this.truncate(size);
    this.allocatedTo = Math.max(this.allocatedTo, size);
  }

  read(offset: number, max: number): Uint8Array {
    const end = Math.min(this.length, offset + max);
    if (offset >= end) return NO_BYTES;
    if (end - offset > READ_BYTES_MAX) throw new SysError('ENOMEM');
    const parts = this.parts(offset, end);
    return concatBytes(
      parts.map((part) => (typeof part === 'number' ? new Uint8Array(part) : part)),
    );
  }

  private parts(from: number, to: number): Piece[] {
    const parts: Piece[] = [];
    if (from >= to) return parts;
    for (let i = this.pieceAt(from); i < this.pieces.length; i++) {
      const piece = this.pieces[i]!;
      const start = this.starts[i]!;
      if (start >= to) break;
      const end = Math.min(lengthOf(piece), to - start);
      parts.push(partOf(piece, Math.max(0, from - start), end));
    }
    return parts;
  }

  write(offset: number, data: Uint8Array): void {
    if (data.length === 0) return;
    this.omitted = this.omittedAfterWrite(offset, data);
    if (offset > this.length) this.append(offset - this.length);
    const tail = this.parts(offset + data.length, this.length);
    if (offset < this.length) this.resize(offset);
    this.append(data);
    for (const piece of tail) this.append(piece);
  }

  truncate(size: number): void {
    this.omitted = this.omittedAfterTruncate(size);
    this.allocatedTo = Math.min(this.allocatedTo, size);
    this.resize(size);
  }

  private resize(size: number): void {
    if (size > this.length) {
      this.append(size - this.length);
      return;
    }
    this.room = undefined;
    while (this.pieces.length > 0 && this.starts[this.starts.length - 1]! >= size) {
      this.pieces.pop();
      this.starts.pop();
    }
    const last = this.pieces.length - 1;
    if (last >= 0) this.pieces[last] = partOf(this.pieces[last]!, 0, size - this.starts[last]!);
    this.length = size;
  }

  private append(data: Piece): void {
    const last = this.pieces.length - 1;
    const tail = this.pieces[last];
    const isSmall = tail !== undefined && lengthOf(tail) + lengthOf(data) <= PIECE_BYTES;
    if (isSmall && typeof tail !== 'number' && typeof data !== 'number') {
      this.pieces[last] = this.join(tail, data);
    } else {
      this.starts.push(this.length);
      this.pieces.push(data);
      this.room = undefined;
    }
    this.length += lengthOf(data);
  }

  private join(tail: Uint8Array, data: Uint8Array): Uint8Array {
    const length = tail.length + data.length;
    if (!this.room || this.room.length < length) {
      this.room = new Uint8Array(Math.min(PIECE_BYTES, 2 * length));
      this.room.set(tail);
    }
    this.room.set(data, tail.length);
    return this.room.subarray(0, length);
  }

  /** Index of the chunk that holds the byte at `offset`. */
  private pieceAt(offset: number): number {
    let low = 0;
    let high = this.starts.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if (this.starts[middle]! <= offset) low = middle;
      else high = middle - 1;
    }
    return low;
  }

  /**
   * Clones the content. The clone shares its chunks with the original, so neither may append into the spare
   * capacity after the last chunk.
   */
  [CLONE](copy: CopyValue, remember: (made: unknown) => void): FileContent {
    const made = new FileContent();
    remember(made);
    made.pieces = copy(this.pieces);
    made.starts = copy(this.starts);
    made.length = this.length;
    made.omitted = this.omitted;
    made.allocatedTo = this.allocatedTo;
    this.room = undefined;
    return made;
  }
}
