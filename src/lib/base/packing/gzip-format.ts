/** The parts of the gzip and zlib formats that compression and decompression share. */
import { NO_BYTES } from '../bytes.ts';
import { adler32, crc32 } from './checks.ts';

/** The header and trailer around deflated data. `raw` has neither. */
export type Wrapper = 'gzip' | 'zlib' | 'raw';

export const isGzip = (bytes: Uint8Array): boolean => bytes[0] === 0x1f && bytes[1] === 0x8b;

/** The checksum of a stream's data, and for gzip its length. */
export class Trailer {
  private readonly wrapper: Wrapper;
  checksum: number | undefined;
  private length = 0;

  constructor(wrapper: Wrapper) {
    this.wrapper = wrapper;
  }

  add(bytes: Uint8Array): void {
    if (this.wrapper === 'raw') return;
    this.checksum = (this.wrapper === 'gzip' ? crc32 : adler32)(bytes, this.checksum);
    this.length += bytes.length;
  }

  /** Valid after the first `add`. */
  get bytes(): Uint8Array {
    if (this.wrapper === 'raw') return NO_BYTES;
    const view = new DataView(new ArrayBuffer(8));
    view.setUint32(0, this.checksum!, this.wrapper === 'gzip');
    view.setUint32(4, this.length, true);
    return new Uint8Array(view.buffer, 0, this.wrapper === 'gzip' ? 8 : 4);
  }
}
