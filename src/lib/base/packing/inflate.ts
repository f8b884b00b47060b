/**
 * gzip, zlib and raw deflate decompression, with zlib's error messages. fflate does the inflating.
 *
 * Known differences: the checksums of a gzip header and of a stored block's length are not verified.
 */
import { FlateErrorCode, Inflate, type FlateError } from 'fflate';
import { NO_BYTES, concatBytes } from '../bytes.ts';
import { isGzip, Trailer, type Wrapper } from './gzip-format.ts';
import { PackingError } from './packing-error.ts';
import { InputEnded, Unpacker } from './unpacker.ts';

/** fflate's private fields, which are the only way to learn where a stream ends. */
interface Internals {
  /** `f`: in the final block. `l`: the codes of an unfinished block. `p`: the used bits of the next byte. */
  readonly s: { readonly f?: number; readonly l?: unknown; readonly p: number };
  /** The unused input. */
  readonly p: Uint8Array;
}

const MESSAGES: Readonly<Record<number, string>> = {
  [FlateErrorCode.InvalidBlockType]: 'invalid block type',
  [FlateErrorCode.InvalidDistance]: 'invalid distance too far back',
};
const HEADER_CRC = 2;
const EXTRA = 4;
const NAME = 8;
const COMMENT = 16;

const ended = () => new InputEnded('unexpected end of file');

function headerLength(input: Uint8Array, wrapper: Wrapper): number {
  if (wrapper === 'raw') return 0;
  if (input.length < 2) throw ended();
  if (wrapper === 'gzip' ? !isGzip(input) : (input[0]! * 256 + input[1]!) % 31 !== 0)
    throw new PackingError('incorrect header check', 'format');
  if (wrapper === 'gzip' && input.length < 4) throw ended();
  if ((wrapper === 'gzip' ? input[2] : input[0]! & 15) !== 8)
    throw new PackingError('unknown compression method', 'format');
  if (wrapper === 'zlib') return 2;
  const flags = input[3]!;
  let at = flags & EXTRA ? 12 + (input[10] ?? 0) + 256 * (input[11] ?? 0) : 10;
  for (const text of [NAME, COMMENT]) if (flags & text) at = input.indexOf(0, at) + 1 || Infinity;
  if (flags & HEADER_CRC) at += 2;
  if (at > input.length) throw ended();
  return at;
}

export class Inflater extends Unpacker {
  private readonly wrapper: Wrapper | 'any';
  private readonly sliceBytes: number;
  /** Undefined outside of the deflated data. */
  private stream: Inflate | undefined;
  /** Undefined between streams. */
  trailer: Trailer | undefined;

  /** `any` is gzip or zlib. `sliceBytes` of input are inflated at once, and can expand a thousandfold. */
  constructor(wrapper: Wrapper | 'any', sliceBytes: number, { isSingle = false } = {}) {
    super({ isSingle });
    this.wrapper = wrapper;
    this.sliceBytes = sliceBytes;
  }

  protected step(): Uint8Array | undefined {
    if (this.stream) return this.inflate(this.stream);
    if (this.trailer) return this.endStream(this.trailer.bytes);
    const { input } = this;
    // As gzip does, this ignores other data after the last member.
    if (this.streams > 0 && !isGzip(input)) return void (this.input = input.slice(0, 2));
    const wrapper = this.wrapper !== 'any' ? this.wrapper : isGzip(input) ? 'gzip' : 'zlib';
    this.input = input.subarray(headerLength(input, wrapper));
    this.stream = new Inflate();
    this.trailer = new Trailer(wrapper);
    return NO_BYTES;
  }

  private inflate(stream: Inflate): Uint8Array {
    const slice = this.input.subarray(0, this.sliceBytes);
    if (slice.length === 0) throw ended();
    let piece = NO_BYTES;
    stream.ondata = (bytes) => (piece = bytes);
    try {
      stream.push(slice);
    } catch (error) {
      throw new PackingError(MESSAGES[(error as FlateError).code] ?? 'invalid code lengths set');
    } finally {
      // A clone must not keep the output alive through the callback.
      Object.assign(stream, { ondata: undefined });
    }
    this.trailer!.add(piece);
    this.input = this.input.subarray(slice.length);
    const { s: state, p: unused } = stream as unknown as Internals;
    if (state.f && !state.l) {
      this.input = concatBytes([unused.subarray(state.p > 0 ? 1 : 0), this.input]);
      this.stream = undefined;
    }
    return piece;
  }

  private endStream(expected: Uint8Array): Uint8Array {
    if (this.input.length < expected.length) throw ended();
    const wrong = expected.findIndex((byte, i) => byte !== this.input[i]);
    if (wrong >= 0)
      throw new PackingError(`incorrect ${wrong < 4 ? 'data' : 'length'} check`, 'checksum');
    this.input = this.input.subarray(expected.length);
    this.trailer = undefined;
    this.streams++;
    return NO_BYTES;
  }
}
