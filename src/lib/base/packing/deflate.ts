/** gzip, zlib and raw deflate compression as a stream. fflate does the deflating. */
import { Deflate, deflateSync } from 'fflate';
import { NO_BYTES, concatBytes, encodeUtf8 } from '../bytes.ts';
import { Trailer, type Wrapper } from './gzip-format.ts';

/** `marksLevel`: whether to record compression level 1 or 9 in the XFL byte, as GNU gzip does. */
function headerOf(
  level: number,
  name: string | undefined,
  mtimeSeconds: number,
  { marksLevel = false } = {},
): Uint8Array {
  const header = new Uint8Array(10);
  header.set([0x1f, 0x8b, 8, name === undefined ? 0 : 8]);
  new DataView(header.buffer).setUint32(4, mtimeSeconds, true);
  header[8] = marksLevel ? (level === 9 ? 2 : level === 1 ? 4 : 0) : 0;
  header[9] = 3;
  return name === undefined ? header : concatBytes([header, encodeUtf8(`${name}\0`)]);
}

const STORED_MAX = 0xffff;

/** Level 0. fflate 0.8.3 marks two blocks as the last if the length is a multiple of `STORED_MAX`. */
function storedBlocks(data: Uint8Array, isLast: boolean): Uint8Array {
  const parts: Uint8Array[] = [];
  for (let at = 0; at === 0 || at < data.length; at += STORED_MAX) {
    const piece = data.subarray(at, at + STORED_MAX);
    const { length } = piece;
    const isFinal = isLast && at + length === data.length;
    parts.push(Uint8Array.of(Number(isFinal), length, length >> 8, ~length, ~length >> 8), piece);
  }
  // An empty block marks a flush, as at the other levels.
  if (!isLast && data.length > 0) parts.push(storedBlocks(NO_BYTES, false));
  return concatBytes(parts);
}

/** Blocks don't refer to earlier ones, so no deflater has to be cloned. */
export function deflateBlock(block: Uint8Array, level: number, isLast: boolean): Uint8Array {
  if (level === 0) return storedBlocks(block, isLast);
  const options = { level: level as 6 };
  if (isLast) return deflateSync(block, options);
  // fflate 0.8.3's `push` and `flush(true)` can write invalid data. So this sets its private input and state, and
  // ends the output itself, with an empty stored block. `r` holds the last byte and the number of its used bits.
  const parts: Uint8Array[] = [];
  const state = { l: 0, r: 0 };
  const deflate = new Deflate({ ...options, mem: 4 }, (bytes) => parts.push(bytes));
  Object.assign(deflate, { b: block, s: state });
  deflate.flush();
  const padding = (state.r & 7) > 5 ? [0] : [];
  return concatBytes([...parts, Uint8Array.of(state.r >> 3, ...padding, 0, 0, 0xff, 0xff)]);
}

const zlibHeader = (level: number) =>
  Uint8Array.of(0x78, level < 2 ? 0x01 : level < 6 ? 0x5e : level === 6 ? 0x9c : 0xda);

export class DeflatePacking {
  private readonly level: number;
  /** Empty once it is written. */
  private header: Uint8Array;
  private readonly trailer: Trailer;

  constructor(
    wrapper: Wrapper,
    level: number,
    header: Uint8Array = wrapper === 'zlib' ? zlibHeader(level) : NO_BYTES,
  ) {
    this.level = level;
    this.header = header;
    this.trailer = new Trailer(wrapper);
  }

  pack(block: Uint8Array, isLast: boolean): Uint8Array {
    const parts = [this.header, deflateBlock(block, this.level, isLast)];
    this.header = NO_BYTES;
    this.trailer.add(block);
    if (isLast) parts.push(this.trailer.bytes);
    return concatBytes(parts);
  }
}

export class GzipPacking extends DeflatePacking {
  constructor(...fields: Parameters<typeof headerOf>) {
    super('gzip', fields[0], headerOf(...fields));
  }
}

export const gzip = (data: Uint8Array, ...fields: Parameters<typeof headerOf>): Uint8Array =>
  new GzipPacking(...fields).pack(data, true);
