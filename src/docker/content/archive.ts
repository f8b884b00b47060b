/**
 * Archive reading as in moby's `pkg/archive`: any format that Go reads, but only entry types that moby can
 * create as files.
 */
import { ArchiveError, readTar as readAnyTar, type ReadEntry } from '../../lib/go-compat';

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
