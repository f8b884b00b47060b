/** The size limit for a build context or an archive, which the simulator keeps entirely in memory. */
const BYTES_MAX = 512 * 2 ** 20;

/**
 * Returns an error message if the size is over the limit, or undefined if it is not. Callers add up the file
 * sizes and check the total before they read anything.
 */
export function sizeRefusal(bytes: number): string | undefined {
  if (bytes <= BYTES_MAX) return undefined;
  const size = Math.ceil(bytes / 2 ** 20);
  return `not simulated: more than 512 MiB in a build context or an archive (${size} MiB)`;
}
