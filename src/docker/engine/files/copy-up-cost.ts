/**
 * The duration of a copy-up in virtual time, based on a real overlayfs over ext4: about 0.8 ms to create and
 * rename a file in the work directory, plus the time to copy the data from the page cache at about 1 GB/s. We
 * measured 1.7 ms for 1 MB, 200-420 ms for 100 MB (when the disk was slower) and 1,028 ms for 1 GB.
 */
const BASE_US = 700;
const BYTES_PER_US = 1000;

export function copyUpCostUs(bytes: number): number {
  return BASE_US + Math.ceil(bytes / BYTES_PER_US);
}
