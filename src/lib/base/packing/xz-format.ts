/** Definitions shared by the xz compressor and decompressor. */

export const MAGIC = [0xfd, 0x37, 0x7a, 0x58, 0x5a, 0] as const;
export const END_MAGIC = [0x59, 0x5a] as const;
export const LZMA2 = 0x21;
/** Length of each integrity check, by check ID. */
export const CHECK_LENGTHS = [0, 4, 4, 4, 8, 8, 8, 16, 16, 16, 32, 32, 32, 64, 64, 64] as const;
export const CRC32 = 1;
export const CRC64 = 4;

/** Control bytes of LZMA2. */
export const END = 0;
export const PLAIN_AND_FORGET = 1;
export const PLAIN = 2;
export const PACKED = 0x80;

export const isXz = (data: Uint8Array): boolean => MAGIC.every((byte, i) => data[i] === byte);
export const padded = (length: number): number => Math.ceil(length / 4) * 4;
