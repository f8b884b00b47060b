/** What writers and readers of bzip2 both know. */

export const BLOCK_MAGIC = [0x314159, 0x265359] as const;
export const END_MAGIC = [0x177245, 0x385090] as const;
/** A table of codes is chosen anew for each group of so many symbols. */
export const GROUP = 50;
export const LENGTH_MAX = 20;
/** Runs of the first place are written as a number of these two digits. */
export const RUN_A = 0;
export const RUN_B = 1;

const TABLE = Int32Array.from({ length: 256 }, (_, byte) => {
  let value = byte << 24;
  for (let bit = 0; bit < 8; bit++) value = value < 0 ? (value << 1) ^ 0x04c11db7 : value << 1;
  return value;
});

/** The checksum with one more byte; it begins with -1 and ends inverted. */
export const crcWith = (crc: number, byte: number): number =>
  (crc << 8) ^ TABLE[(crc >>> 24) ^ byte]!;

/** The checksum of a file out of those of its blocks. */
export const crcOfBlocks = (file: number, block: number): number =>
  (((file << 1) | (file >>> 31)) ^ block) >>> 0;
