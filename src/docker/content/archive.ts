/**
 * Tar archive reading, as in moby's `pkg/archive`. It accepts every tar format that Go reads, but rejects entry
 * types that moby cannot extract.
 */
import { ArchiveError, readTar as readAnyTar, type ReadEntry } from '../../lib/go-compat/index.ts';

/**
 * Returns all entries of a tar archive. Throws ArchiveError if it is invalid or has an unsupported entry
 * type.
 */
export function readTar(archive: Uint8Array): ReadEntry[] {
  const entries = readAnyTar(archive);
  for (const { unusual } of entries)
    if (unusual !== undefined)
      throw new ArchiveError(`unhandled tar header type ${unusual.charCodeAt(0)}`);
  return entries;
}
