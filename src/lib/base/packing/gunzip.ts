/**
 * gzip decompression. fflate does the inflating.
 *
 * Known difference: data after the last member is ignored without a warning.
 */
import { FlateErrorCode, Gunzip, type FlateError } from 'fflate';
import { NO_BYTES, concatBytes } from '../bytes';
import { GzipTrailer } from './gzip-format';
import { PackingError } from './packing-error';
import { unpackAll, Unpacker } from './unpacker';

/** A slice of input can expand a thousandfold. */
const SLICE_BYTES = 16_384;

const contains = (bytes: Uint8Array, part: Uint8Array) =>
  bytes.some((_, at) => part.every((byte, i) => bytes[at + i] === byte));

/** Its errors have GNU gzip's messages. */
export class GzipUnpacker extends Unpacker {
  private readonly stream = new Gunzip();
  private trailer = new GzipTrailer();
  /** The latest input. fflate skips the trailers, so they are looked up here. */
  private recent = NO_BYTES;
  private hasHeader = false;
  private isOver = false;

  protected step(): Uint8Array | undefined {
    if (this.isOver) this.input = NO_BYTES;
    const slice = this.input.subarray(0, SLICE_BYTES);
    if (this.isOver || (slice.length === 0 && !this.isEnded)) return undefined;
    this.input = this.input.subarray(slice.length);
    this.recent = concatBytes([this.recent.subarray(-SLICE_BYTES), slice]);
    this.isOver = slice.length === 0;
    const parts: Uint8Array[] = [];
    this.stream.ondata = (bytes) => {
      this.hasHeader = true;
      this.trailer.add(bytes);
      parts.push(bytes);
    };
    this.stream.onmember = () => this.endMember();
    try {
      this.stream.push(slice, this.isOver);
    } catch (error) {
      if (error instanceof PackingError) throw error;
      const { code } = error as FlateError;
      if (code === FlateErrorCode.InvalidHeader && !this.hasHeader)
        throw new PackingError('not in gzip format', 'format');
      if (code !== FlateErrorCode.InvalidHeader && code !== FlateErrorCode.UnexpectedEOF)
        throw new PackingError('invalid compressed data--format violated');
      this.isOver = true;
    }
    // A clone must not keep this object alive through the callbacks.
    Object.assign(this.stream, { ondata: undefined, onmember: undefined });
    if (this.isOver) this.endMember();
    return concatBytes(parts);
  }

  private endMember(): void {
    const { bytes } = this.trailer;
    this.trailer = new GzipTrailer();
    if (contains(this.recent, bytes)) return;
    const isWhole = !this.isOver || contains(this.recent.subarray(-4), bytes.subarray(4));
    throw isWhole
      ? new PackingError('invalid compressed data--crc error', 'checksum')
      : new PackingError('unexpected end of file', 'truncated');
  }
}

/** Decompresses gzip data, or throws a PackingError. */
export const gunzip = (data: Uint8Array, bytesMax = Infinity): Uint8Array =>
  unpackAll(new GzipUnpacker(), data, bytesMax);
