/**
 * The cost of a copy-up in virtual time, as measured on a real overlayfs over ext4: about 0.8 ms to create
 * and rename a file in the work directory, plus the data at about 1 GB/s from the page cache.
 * Measured: 1 MB 1.7 ms, 100 MB 200-420 ms (a slower stretch of the disk), 1 GB 1,028 ms.
 */
const BASE_US = 700;
const BYTES_PER_US = 1000;

export function copyUpCostUs(bytes: number): number {
  return BASE_US + Math.ceil(bytes / BYTES_PER_US);
}
