/** Archive decompression. A small archive that would expand beyond a node's capacity is rejected. */
import {
  bunzip2,
  gunzip,
  isBzip2,
  isGzip,
  isXz,
  PackingError,
  TooLarge,
  unxz,
} from '../../lib/base/index.ts'; // deferred
import type { Damage } from '../../lib/base/index.ts';
import { ArchiveError } from '../../lib/go-compat/index.ts';

/** Maximum archive size: 512 MiB. A larger archive would exhaust the web page's memory. */
const BYTES_MAX = 512 << 20;

type Messages = Partial<Record<Damage, string>>;

/** The messages of Go's gzip reader. */
const GZIP_ERRORS: Messages = {
  format: 'gzip: invalid header',
  corrupt: 'gzip: invalid header',
  checksum: 'gzip: invalid checksum',
};

/** Returns the uncompressed archive. Throws ArchiveError if decompression fails. */
export function plainArchive(bytes: Uint8Array): Uint8Array {
  if (bytes.length > BYTES_MAX) throw tooBig();
  if (isGzip(bytes)) return unpacked(gunzip, bytes, GZIP_ERRORS);
  if (isBzip2(bytes)) return unpacked(bunzip2, bytes);
  if (isXz(bytes)) return unpacked(unxz, bytes);
  if ([0x28, 0xb5, 0x2f, 0xfd].every((byte, i) => bytes[i] === byte))
    throw new ArchiveError('not simulated: archives compressed with zstd');
  return bytes;
}

function unpacked(
  unpack: (bytes: Uint8Array, bytesMax: number) => Uint8Array,
  bytes: Uint8Array,
  messages: Messages = {},
): Uint8Array {
  try {
    return unpack(bytes, BYTES_MAX);
  } catch (error) {
    if (error instanceof TooLarge) throw tooBig();
    if (error instanceof PackingError)
      throw new ArchiveError(messages[error.kind] ?? 'unexpected EOF');
    throw error;
  }
}

function tooBig(): ArchiveError {
  return new ArchiveError('not simulated: an archive of more than 512 MiB');
}
