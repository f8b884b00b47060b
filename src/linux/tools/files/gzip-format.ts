/** gzip compression as a stream. fflate does the deflating. */
import { Deflate, deflateSync } from 'fflate';
import { NO_BYTES, concatBytes, encodeUtf8, GzipTrailer } from '../../../lib/base';
import type { Cost } from '../stream';
import type { Packing } from './byte-streams';

/** Data that hardly shrinks takes much longer. */
export const DEFLATING: Cost = { byte: 1 / 100, printed: 0.1 };
export const INFLATING: Cost = { byte: 1 / 60 };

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

/** Blocks don't refer to earlier ones, so no deflater has to be cloned. */
export function deflateBlock(block: Uint8Array, level: number, isLast: boolean): Uint8Array {
  const options = { level: level as 6 };
  if (isLast) return deflateSync(block, options);
  const parts: Uint8Array[] = [];
  const deflate = new Deflate(options, (bytes) => parts.push(bytes));
  deflate.push(block);
  deflate.flush(true);
  return concatBytes(parts);
}

export class GzipPacking implements Packing {
  private readonly level: number;
  /** Empty once it is written. */
  private header: Uint8Array;
  private readonly trailer = new GzipTrailer();

  constructor(...fields: Parameters<typeof headerOf>) {
    this.level = fields[0];
    this.header = headerOf(...fields);
  }

  pack(block: Uint8Array, isLast: boolean): Uint8Array {
    const parts = [this.header, deflateBlock(block, this.level, isLast)];
    this.header = NO_BYTES;
    this.trailer.add(block);
    if (isLast) parts.push(this.trailer.bytes);
    return concatBytes(parts);
  }
}

export const compress = (data: Uint8Array, ...fields: Parameters<typeof headerOf>): Uint8Array =>
  new GzipPacking(...fields).pack(data, true);
