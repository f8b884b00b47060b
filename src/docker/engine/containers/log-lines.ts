/**
 * Log lines stored in blocks: their concatenated bytes, plus a few numbers per line. A program like `yes`
 * logs hundreds of thousands of lines a second, so a line cannot be an object.
 */
import { CLONE } from '../../../lib/base/index.ts';

export interface LogEntry {
  readonly stream: 'stdout' | 'stderr';
  /** When the line was logged, in Unix microseconds. */
  readonly at: number;
  /** The line's bytes, including the trailing newline if it had one. */
  readonly line: Uint8Array;
}

/** The length at which an unterminated line is split (`defaultBufSize` in moby's log copier). */
export const PIECE_BYTES = 16 * 1024;
/** Maximum delay between a line being written and being logged. */
export const LAG_US_MAX = 200;

const BLOCK_LINES = 4096;
const BLOCK_BYTES = 64 * 1024;
/** Bytes of metadata per log line: 8 for the time, 4 for the offset, and 2 for the size and the stderr flag. */
const ROW_BYTES = 8 + 4 + 2;
/**
 * The bit that marks a line as stderr. It shares a 16-bit field with the line's size, which is at most
 * `PIECE_BYTES`.
 */
const STDERR = 0x8000;

function larger<T extends Uint8Array | Uint16Array | Uint32Array | Float64Array>(
  of: T,
  length: number,
): T {
  const made = new (of.constructor as new (length: number) => T)(length);
  made.set(of);
  return made;
}

class LogBlock {
  count = 0;
  private used = 0;
  private bytes = new Uint8Array(64);
  private times = new Float64Array(2);
  private starts = new Uint32Array(2);
  private sizes = new Uint16Array(2);

  get isFull(): boolean {
    return this.count >= BLOCK_LINES || this.used >= BLOCK_BYTES;
  }

  get heldBytes(): number {
    return this.used + this.count * ROW_BYTES;
  }

  add(flag: number, at: number, data: Uint8Array, start: number, end: number): void {
    const size = end - start;
    this.reserve(size);
    const { used, bytes, times, starts, sizes } = this;
    if (size > 32) bytes.set(data.subarray(start, end), used);
    else for (let i = 0; i < size; i++) bytes[used + i] = data[start + i]!;
    this.used += size;
    const place = this.placeFor(flag, at);
    if (place < this.count) {
      for (const table of [times, starts, sizes]) table.copyWithin(place + 1, place, this.count);
    }
    times[place] = at;
    starts[place] = used;
    sizes[place] = size | flag;
    this.count++;
  }

  /**
   * Returns the position at which to insert a line with timestamp `at`. Timestamps include a small delay for
   * each stream, so the line goes before any lines of the other stream that are stamped up to `LAG_US_MAX`
   * later. A larger gap means that the clock was set back, which does not reorder lines.
   */
  private placeFor(flag: number, at: number): number {
    let place = this.count;
    for (; place > 0; place--) {
      const other = this.times[place - 1]!;
      const isSame = (this.sizes[place - 1]! & STDERR) === flag;
      if (isSame || other <= at || other > at + LAG_US_MAX) break;
    }
    return place;
  }

  private reserve(size: number): void {
    if (this.used + size > this.bytes.length)
      this.bytes = larger(this.bytes, 2 * (this.used + size));
    if (this.count < this.times.length) return;
    this.times = larger(this.times, 2 * this.count);
    this.starts = larger(this.starts, 2 * this.count);
    this.sizes = larger(this.sizes, 2 * this.count);
  }

  entry(index: number): LogEntry {
    const start = this.starts[index]!;
    const size = this.sizes[index]!;
    const line = this.bytes.subarray(start, start + (size & ~STDERR));
    const stream = (size & STDERR) === 0 ? 'stdout' : 'stderr';
    return Object.freeze({ stream, at: this.times[index]!, line });
  }

  visit(visitor: LineVisitor, from: number): void {
    const { bytes, times, starts, sizes } = this;
    for (let i = from; i < this.count; i++) {
      const start = starts[i]!;
      const size = sizes[i]!;
      const stream = (size & STDERR) === 0 ? 'stdout' : 'stderr';
      visitor.line(stream, times[i]!, bytes, start, start + (size & ~STDERR));
    }
  }

  /** A full block of log lines never changes, so clones of the node share it instead of copying it. */
  [CLONE](): LogBlock {
    if (this.isFull) return this;
    const made = new LogBlock();
    made.count = this.count;
    made.used = this.used;
    made.bytes = this.bytes.slice();
    made.times = this.times.slice();
    made.starts = this.starts.slice();
    made.sizes = this.sizes.slice();
    return made;
  }
}

/** A callback that receives each log line as a range of the underlying buffer, so that nothing is copied. */
export interface LineVisitor {
  line(stream: LogEntry['stream'], at: number, bytes: Uint8Array, start: number, end: number): void;
}

export class LogLines {
  private blocks: LogBlock[] = [];
  /** The number of lines at the start of the first block that have been dropped from the log. */
  private skipped = 0;
  count = 0;
  heldBytes = 0;

  add(stream: LogEntry['stream'], at: number, data: Uint8Array, start: number, end: number): void {
    let block = this.blocks.at(-1);
    if (!block || block.isFull) {
      block = new LogBlock();
      this.blocks.push(block);
    }
    block.add(stream === 'stderr' ? STDERR : 0, at, data, start, end);
    this.count++;
    this.heldBytes += end - start + ROW_BYTES;
  }

  /** Drops the given number of lines, oldest first. */
  forget(lines: number): void {
    const lost = Math.min(lines, this.count);
    this.count -= lost;
    this.skipped += lost;
    while (this.blocks.length > 0 && this.skipped >= this.blocks[0]!.count) {
      const { count, heldBytes } = this.blocks.shift()!;
      this.skipped -= count;
      this.heldBytes -= heldBytes;
    }
  }

  /**
   * Drops whole blocks, except the last, until the size is within the limit. Returns the number of lines
   * dropped.
   */
  shrinkTo(bytes: number): number {
    const before = this.count;
    while (this.heldBytes > bytes && this.blocks.length > 1)
      this.forget(this.blocks[0]!.count - this.skipped);
    return before - this.count;
  }

  /** Returns the newest log entries. `last` is their number; by default, all entries are returned. */
  entries(last = this.count): LogEntry[] {
    const found: LogEntry[] = [];
    let index = this.skipped + Math.max(0, this.count - last);
    for (const block of this.blocks) {
      for (; index < block.count; index++) found.push(block.entry(index));
      index -= block.count;
    }
    return found;
  }

  /**
   * Passes the most recent log lines to the visitor. `last` is the number of lines; by default, all of them.
   */
  visit(visitor: LineVisitor, last = this.count): void {
    let from = this.skipped + Math.max(0, this.count - last);
    for (const block of this.blocks) {
      if (from < block.count) block.visit(visitor, from);
      from = Math.max(0, from - block.count);
    }
  }
}
