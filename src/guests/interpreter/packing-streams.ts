/** Compression and decompression of one stream in constant memory, for the libraries of Python and Node. */
import {
  Bunzip2,
  Bzip2Packing,
  concatBytes,
  DeflatePacking,
  GzipPacking,
  Inflater,
  NO_BYTES,
  Unxz,
  XzPacking,
  type Unpacker,
  type Wrapper,
} from '../../lib/base/index.ts';
import type { Pace } from './pace.ts';

export type Format = Wrapper | 'bzip2' | 'xz';

/** zlib's flush modes. The others all make the input so far decodable. */
const NO_FLUSH = 0;
const FINISH = 4;
const INSTRUCTIONS_PER_BYTE = 1 / 32;
const PIECE_BYTES = 1 << 16;
/** Inflates to at most 1 MiB. */
const SLICE_BYTES = 1024;

export class Compression {
  /** Undefined once the stream is finished. */
  private packing: DeflatePacking | Bzip2Packing | XzPacking | undefined;
  /** Blocks are compressed independently, so small writes are collected first. */
  private readonly blockBytes: number;
  private readonly parts: Uint8Array[] = [];
  private length = 0;

  /** A negative `level` means the default. `mtimeSeconds` and `name` go into a gzip header. */
  constructor(format: Format, level: number, mtimeSeconds = 0, name?: string) {
    if (level < 0) level = 6;
    if (format === 'xz') this.packing = new XzPacking();
    else if (format === 'bzip2') this.packing = new Bzip2Packing(level);
    else if (format === 'gzip')
      this.packing = new GzipPacking(level, name, mtimeSeconds, { marksLevel: true });
    else this.packing = new DeflatePacking(format, level);
    this.blockBytes = this.packing instanceof DeflatePacking ? 1 << 18 : 1 << 20;
  }

  /** Returns the output that is ready. `data` must not change afterward. */
  write(pace: Pace, data: Uint8Array, flush: number): Uint8Array {
    const { packing } = this;
    if (!packing) return NO_BYTES;
    if (data.length > 0) this.parts.push(data);
    this.length += data.length;
    if (flush === NO_FLUSH && this.length < this.blockBytes) return NO_BYTES;
    pace.charge(Math.ceil(this.length * INSTRUCTIONS_PER_BYTE));
    this.length = 0;
    if (flush === FINISH) this.packing = undefined;
    return packing.pack(concatBytes(this.parts.splice(0)), flush === FINISH);
  }
}

export class Decompression {
  readonly unpacker: Unpacker;
  private output = NO_BYTES;

  constructor(format: Format | 'any') {
    if (format === 'xz') this.unpacker = new Unxz({ isSingle: true });
    else if (format === 'bzip2') this.unpacker = new Bunzip2({ isSingle: true });
    else this.unpacker = new Inflater(format, SLICE_BYTES, { isSingle: true });
  }

  /** Returns a piece of output: an empty one if it needs input, and null at the end. Throws PackingError. */
  next(pace: Pace): Uint8Array | null {
    if (this.output.length === 0) this.output = this.unpacker.next() ?? NO_BYTES;
    if (this.unpacker.isDone) return null;
    // A view would keep all of the output alive.
    const piece = this.output.slice(0, PIECE_BYTES);
    this.output = this.output.subarray(piece.length);
    pace.charge(Math.ceil(piece.length * INSTRUCTIONS_PER_BYTE));
    return piece;
  }
}
