/**
 * The gzip format as a stream, in both directions. fflate does the compression.
 *
 * Known difference: data after the last member is ignored without a warning.
 */
import { Deflate, deflateSync, FlateErrorCode, Gunzip, type FlateError } from 'fflate';
import {
  NO_BYTES,
  concatBytes,
  crc32,
  encodeUtf8,
  PackingError,
  Unpacker,
} from '../../../lib/base';
import type { Cost } from '../stream';
import type { Packing } from './byte-streams';

/** Data that hardly shrinks takes much longer. */
export const DEFLATING: Cost = { byte: 1 / 100, printed: 0.1 };
export const INFLATING: Cost = { byte: 1 / 60 };

export const isGzip = (bytes: Uint8Array): boolean => bytes[0] === 0x1f && bytes[1] === 0x8b;

/** `marked`: whether to record compression level 1 or 9 in the XFL byte, as GNU gzip does. */
function headerOf(
  level: number,
  name: string | undefined,
  mtimeSeconds: number,
  marked: boolean,
): Uint8Array {
  const header = new Uint8Array(10);
  header.set([0x1f, 0x8b, 8, name === undefined ? 0 : 8]);
  new DataView(header.buffer).setUint32(4, mtimeSeconds, true);
  header[8] = marked ? (level === 9 ? 2 : level === 1 ? 4 : 0) : 0;
  header[9] = 3;
  return name === undefined ? header : concatBytes([header, encodeUtf8(`${name}\0`)]);
}

/** The checksum and length of a member's data. */
class Trailer {
  private crc = 0;
  private length = 0;

  add(bytes: Uint8Array): void {
    this.crc = crc32(bytes, this.crc);
    this.length += bytes.length;
  }

  get bytes(): Uint8Array {
    const view = new DataView(new ArrayBuffer(8));
    view.setUint32(0, this.crc, true);
    view.setUint32(4, this.length, true);
    return new Uint8Array(view.buffer);
  }
}

/** Blocks don't refer to earlier ones, so no deflater has to be cloned. */
export class GzipPacking implements Packing {
  private readonly level: number;
  /** Empty once it is written. */
  private header: Uint8Array;
  private readonly trailer = new Trailer();

  constructor(...fields: Parameters<typeof headerOf>) {
    this.level = fields[0];
    this.header = headerOf(...fields);
  }

  pack(block: Uint8Array, isLast: boolean): Uint8Array {
    const parts = [this.header];
    const options = { level: this.level as 6 };
    this.header = NO_BYTES;
    this.trailer.add(block);
    if (isLast) parts.push(deflateSync(block, options), this.trailer.bytes);
    else {
      const deflate = new Deflate(options, (bytes) => parts.push(bytes));
      deflate.push(block);
      deflate.flush(true);
    }
    return concatBytes(parts);
  }
}

export const compress = (data: Uint8Array, ...fields: Parameters<typeof headerOf>): Uint8Array =>
  new GzipPacking(...fields).pack(data, true);

/** A slice of input can expand a thousandfold. */
const SLICE_BYTES = 16_384;

const contains = (bytes: Uint8Array, part: Uint8Array) =>
  bytes.some((_, at) => part.every((byte, i) => bytes[at + i] === byte));

/** Its errors have GNU gzip's messages. */
export class GzipUnpacker extends Unpacker {
  private readonly stream = new Gunzip();
  private trailer = new Trailer();
  /** The latest input. fflate skips the trailers, so they are looked up here. */
  private recent = NO_BYTES;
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
      this.trailer.add(bytes);
      parts.push(bytes);
    };
    this.stream.onmember = () => this.endMember();
    try {
      this.stream.push(slice, this.isOver);
    } catch (error) {
      if (error instanceof PackingError) throw error;
      const { code } = error as FlateError;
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
    this.trailer = new Trailer();
    if (contains(this.recent, bytes)) return;
    const isWhole = !this.isOver || contains(this.recent.subarray(-4), bytes.subarray(4));
    throw new PackingError(
      isWhole ? 'invalid compressed data--crc error' : 'unexpected end of file',
    );
  }
}
