/** Archives as the client looks at them: what is one, and the ends that its own lack. */
import { ArchiveError, isTar, readTar, type ReadEntry } from '../../lib/go-compat';
import { CliError } from './errors';

const BLOCK = 512;

/** All entries; an archive that is none ends the command. */
export function readArchive(archive: Uint8Array): ReadEntry[] {
  try {
    return readTar(archive);
  } catch (error) {
    if (!(error instanceof ArchiveError)) throw error;
    throw new CliError(error.message);
  }
}

/** True if it begins like an archive or a compressed one (`build.IsArchive`). */
export function isArchive(bytes: Uint8Array): boolean {
  const starts = (...head: readonly number[]) => head.every((byte, i) => bytes[i] === byte);
  if (starts(0x1f, 0x8b, 0x08) || starts(0x42, 0x5a, 0x68)) return true;
  return starts(0xfd, 0x37, 0x7a, 0x58, 0x5a, 0x00) || isTar(bytes);
}

/** As a writer leaves it that is not closed: without the padding of its last file and the two empty blocks. */
export function withoutEnd(archive: Uint8Array, lastFile: Uint8Array): Uint8Array {
  const padding = (BLOCK - (lastFile.length % BLOCK)) % BLOCK;
  return archive.subarray(0, archive.length - 2 * BLOCK - padding);
}
