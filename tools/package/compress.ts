/** zstd compression on the thread pool, with a window that covers the largest archive. */
import { promisify } from 'node:util';
import { constants, zstdCompress } from 'node:zlib';

/** 128 MB, the most that zstd expands without an option. */
const WINDOW_LOG = 27;

export const compress = (bytes: Uint8Array, level: number, dictionary?: Buffer): Promise<Buffer> =>
  promisify(zstdCompress)(bytes, {
    ...(dictionary && { dictionary }),
    pledgedSrcSize: bytes.length,
    params: {
      [constants.ZSTD_c_compressionLevel]: level,
      [constants.ZSTD_c_windowLog]: WINDOW_LOG,
      [constants.ZSTD_c_enableLongDistanceMatching]: 1,
      [constants.ZSTD_c_checksumFlag]: 1,
    },
  });
