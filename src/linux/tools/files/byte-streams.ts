/** Input and output of archivers and compressors, which hold a block at a time and so work on endless input. */
import { NO_BYTES, concatBytes, PackingError, type Unpacker } from '../../../lib/base/index.ts';
import { sys, SysError, type FileStat, type Sys } from '../../kernel/index.ts';
import { repeat, SCANNING, SHORT_BYTES, type Cost } from '../stream.ts';
import type { Context } from '../tool.ts';

export const CHUNK_BYTES = 65_536;
const PACKED_BLOCK_BYTES = 2 ** 20;
/** The lists in an archiver's state can be long, so it is saved only after this many bytes of the archive. */
export const SAVING_BYTES = 2 ** 18;

export class ByteInput {
  private readonly tool: Context;
  readonly fd: number;
  /** The CPU time of copying from this input. */
  private cost: Cost;
  readonly state = {
    /** Bytes that are ready, but not consumed yet. */
    ready: NO_BYTES,
    /** The number of bytes consumed. */
    offset: 0,
    /** The number of bytes read, before any decompression. */
    readBytes: 0,
    isEnded: false,
    unpacker: undefined as Unpacker | undefined,
  };

  constructor(tool: Context, fd: number, cost: Cost = SCANNING) {
    this.tool = tool;
    this.fd = fd;
    this.cost = cost;
  }

  /** Decompresses the rest of the input, so that reading can throw a PackingError. */
  unpackWith(unpacker: Unpacker, cost: Cost): void {
    const { state } = this;
    if (state.ready.length > 0) unpacker.add(state.ready);
    if (state.isEnded) unpacker.add(NO_BYTES);
    Object.assign(state, { ready: NO_BYTES, isEnded: false, unpacker });
    this.cost = cost;
  }

  private *nextPiece(): Sys<Uint8Array> {
    const { unpacker } = this.state;
    for (;;) {
      const piece = unpacker?.next();
      if (piece || unpacker?.isEnded) return piece ?? NO_BYTES;
      const bytes = yield* sys.read(this.fd, CHUNK_BYTES);
      this.state.readBytes += bytes.length;
      if (!unpacker) return bytes;
      unpacker.add(bytes);
    }
  }

  /** Returns at least `count` bytes without consuming them, or fewer at the end of the input. */
  *peek(count: number): Sys<Uint8Array> {
    const { state } = this;
    const parts = state.ready.length > 0 ? [state.ready] : [];
    for (let length = state.ready.length; length < count && !state.isEnded;) {
      const piece = yield* this.nextPiece();
      state.isEnded = piece.length === 0;
      parts.push(piece);
      length += piece.length;
    }
    state.ready = parts.length === 1 ? parts[0]! : concatBytes(parts);
    return state.ready;
  }

  /** Consumes `count` bytes, or fewer at the end of the input. */
  *take(count: number): Sys<Uint8Array> {
    const ready = yield* this.peek(count);
    const bytes = ready.subarray(0, count);
    this.state.ready = ready.subarray(count);
    this.state.offset += bytes.length;
    return bytes;
  }

  /** Moves to an offset in an uncompressed file. */
  *seek(offset: number): Sys<void> {
    const { state } = this;
    const ahead = offset - state.offset;
    if (ahead >= 0 && ahead <= state.ready.length) return void (yield* this.take(ahead));
    yield* sys.lseek(this.fd, offset, 'set');
    Object.assign(state, { ready: NO_BYTES, offset, isEnded: false });
  }

  /** Copies `count` bytes, or skips them without an output. Returns how many were missing. */
  *copy(count: number, output?: ByteOutput): Sys<number> {
    const { state, tool, cost } = this;
    const end = state.offset + count;
    const states = output ? [state, output.state] : [state];
    yield* repeat(tool, { states, cost, progress: () => state.offset }, () =>
      this.copyChunk(end - state.offset, output),
    );
    return end - state.offset;
  }

  private *copyChunk(max: number, output: ByteOutput | undefined): Sys<boolean> {
    if (max === 0) return false;
    const { length } = yield* this.peek(1);
    const bytes = yield* this.take(Math.min(max, length, CHUNK_BYTES));
    if (output) yield* output.write(bytes);
    return length > 0;
  }
}

/** A compressor. Its fields hold its whole state, as plain data. */
export interface Packing {
  pack(block: Uint8Array, isLast: boolean): Uint8Array;
}

export class ByteOutput {
  private readonly tool: Context;
  private readonly fd: number;
  readonly state: { parts: Uint8Array[]; length: number; offset: number; packing?: Packing };

  constructor(tool: Context, fd: number, packing?: Packing) {
    this.tool = tool;
    this.fd = fd;
    this.state = { parts: [], length: 0, offset: 0, ...(packing && { packing }) };
  }

  *write(bytes: Uint8Array): Sys<void> {
    const { state } = this;
    if (bytes.length === 0) return;
    if (state.packing && state.length >= PACKED_BLOCK_BYTES) yield* this.flush(false);
    state.parts.push(bytes);
    state.length += bytes.length;
    state.offset += bytes.length;
    if (!state.packing && (this.fd === 1 || state.length >= SHORT_BYTES)) yield* this.flush(false);
  }

  /** Writes `size` bytes of a file and closes it. Zeros make up for a file that has shrunk. */
  *writeFile(fd: number, size: number, cost?: Cost): Sys<void> {
    const missing = yield* new ByteInput(this.tool, fd, cost).copy(size, this);
    yield* sys.close(fd);
    yield* this.write(new Uint8Array(missing));
  }

  /** Writes zeros up to the next multiple of `size`. */
  padTo(size: number): Sys<void> {
    return this.write(new Uint8Array((size - (this.state.offset % size)) % size));
  }

  *flush(isLast: boolean): Sys<void> {
    const { state, tool } = this;
    const block = concatBytes(state.parts);
    const bytes = state.packing ? state.packing.pack(block, isLast) : block;
    Object.assign(state, { parts: [], length: 0 });
    if (this.fd === 1) return yield* tool.print(bytes);
    tool.printedBytes += bytes.length;
    yield* sys.write(this.fd, bytes);
  }

  *end(): Sys<void> {
    yield* this.flush(true);
    if (this.fd !== 1) yield* sys.close(this.fd);
  }
}

/** Creates or truncates a file, or returns stdout for `-`. */
export function* openOutput(path: string, mode = 0o666): Sys<number> {
  return path === '-'
    ? 1
    : yield* sys.open(path, { write: true, create: true, truncate: true }, mode);
}

function* copyAll(input: ByteInput, output?: ByteOutput): Sys<PackingError | undefined> {
  try {
    yield* input.copy(Infinity, output);
  } catch (error) {
    if (error instanceof PackingError) return error;
    throw error;
  }
  if (output) yield* output.end();
  return undefined;
}

/**
 * Copies all of an input to a path, to stdout for `-`, or nowhere. A new file gets the mode and times of `stat`,
 * and is removed if the copy fails. Returns the error if the input is damaged.
 */
export function* convert(
  tool: Context,
  input: ByteInput,
  target: string | undefined,
  packing: Packing | undefined,
  stat: FileStat | undefined,
): Sys<PackingError | undefined> {
  if (target === undefined) return yield* copyAll(input);
  const fd = yield* openOutput(target);
  const copying = copyAll(input, new ByteOutput(tool, fd, packing));
  if (target === '-') return yield* copying;
  const error = yield* sys.attempt(copying);
  if (error) {
    yield* sys.close(fd);
    yield* sys.unlink(target);
  } else if (stat) {
    yield* sys.chmod(target, stat.mode);
    yield* sys.utimes(target, stat.atimeUs, stat.mtimeUs);
  }
  if (error instanceof SysError) throw error;
  return error;
}

/** Reads at most the first `count` bytes of a file. */
export function* readHead(tool: Context, path: string, count: number): Sys<Uint8Array> {
  const fd = yield* sys.open(path, { read: true });
  const head = yield* new ByteInput(tool, fd).take(count);
  yield* sys.close(fd);
  return head;
}
