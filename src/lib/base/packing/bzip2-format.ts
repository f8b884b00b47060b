/** Definitions shared by the bzip2 compressor and decompressor. */

export const BLOCK_MAGIC = [0x314159, 0x265359] as const;
export const END_MAGIC = [0x177245, 0x385090] as const;
/** A Huffman table is selected for each group of this many symbols. */
export const GROUP = 50;
export const LENGTH_MAX = 20;
/**
 * After the move-to-front transform, the length of each run of zeros is encoded with these two symbols as its
 * digits.
 */
export const RUN_A = 0;
export const RUN_B = 1;

const TABLE = Int32Array.from({ length: 256 }, (_, byte) => {
  let value = byte << 24;
  for (let bit = 0; bit < 8; bit++) value = value < 0 ? (value << 1) ^ 0x04c11db7 : value << 1;
  return value;
});

/** Updates the CRC with one byte. The CRC starts at -1 and is inverted at the end. */
export const crcWith = (crc: number, byte: number): number =>
  (crc << 8) ^ TABLE[(crc >>> 24) ^ byte]!;

/** Combines block CRCs into the file's CRC. */
export const crcOfBlocks = (file: number, block: number): number =>
  (((file << 1) | (file >>> 31)) ^ block) >>> 0;
