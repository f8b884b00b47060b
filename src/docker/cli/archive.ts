/**
 * Client-side tar helpers: detecting and reading archives, and stripping the end-of-archive marker, which the
 * real client omits in some requests.
 */
import { ArchiveError, isTar, readTar, type ReadEntry } from '../../lib/go-compat/index.ts';
import { CliError } from './errors.ts';

const BLOCK = 512;

/** Reads all entries of an archive. An invalid archive makes the command fail. */
export function readArchive(archive: Uint8Array): ReadEntry[] {
  try {
    return readTar(archive);
  } catch (error) {
    if (!(error instanceof ArchiveError)) throw error;
    throw new CliError(error.message);
  }
}

/** True if the bytes start like a tar archive or a compressed file (`build.IsArchive`). */
export function isArchive(bytes: Uint8Array): boolean {
  const starts = (...head: readonly number[]) => head.every((byte, i) => bytes[i] === byte);
  if (starts(0x1f, 0x8b, 0x08) || starts(0x42, 0x5a, 0x68)) return true;
  return starts(0xfd, 0x37, 0x7a, 0x58, 0x5a, 0x00) || isTar(bytes);
}

/**
 * Returns the archive as it would be if the tar writer had never been closed: without the last file's padding
 * and the two empty blocks at the end.
 */
export function withoutEnd(archive: Uint8Array, lastFile: Uint8Array): Uint8Array {
  const padding = (BLOCK - (lastFile.length % BLOCK)) % BLOCK;
  return archive.subarray(0, archive.length - 2 * BLOCK - padding);
}
