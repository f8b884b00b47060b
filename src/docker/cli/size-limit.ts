/** The size limit of a build context or an archive: the simulator keeps all of it in memory. */
const BYTES_MAX = 512 * 2 ** 20;

/** Callers add up file sizes and ask before they read anything. Undefined within the limit. */
export function sizeRefusal(bytes: number): string | undefined {
  if (bytes <= BYTES_MAX) return undefined;
  const size = Math.ceil(bytes / 2 ** 20);
  return `not simulated: more than 512 MiB in a build context or an archive (${size} MiB)`;
}
