/** The parts of the gzip format that compression and decompression share. */
import { crc32 } from './checks';

export const isGzip = (bytes: Uint8Array): boolean => bytes[0] === 0x1f && bytes[1] === 0x8b;

/** The checksum and length of a member's data. */
export class GzipTrailer {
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
