/** Archive decompression. A small archive that would expand beyond a node's capacity is rejected. */
import { Gunzip } from 'fflate'; // deferred
import { bunzip2, concatBytes, isBzip2, isXz, PackingError, TooLarge, unxz } from '../../lib/base'; // deferred
import { ArchiveError } from '../../lib/go-compat';

/** Maximum archive size: 512 MiB. A larger archive would exhaust the web page's memory. */
const BYTES_MAX = 512 << 20;

function isGzip(bytes: Uint8Array): boolean {
  return bytes[0] === 0x1f && bytes[1] === 0x8b;
}

/** Returns the uncompressed archive. Throws ArchiveError if decompression fails. */
export function plainArchive(bytes: Uint8Array): Uint8Array {
  if (bytes.length > BYTES_MAX) throw tooBig();
  if (isGzip(bytes)) return gunzip(bytes);
  if (isBzip2(bytes)) return unpacked(bunzip2, bytes);
  if (isXz(bytes)) return unpacked(unxz, bytes);
  if ([0x28, 0xb5, 0x2f, 0xfd].every((byte, i) => bytes[i] === byte))
    throw new ArchiveError('not simulated: archives compressed with zstd');
  return bytes;
}

function unpacked(
  unpack: (bytes: Uint8Array, bytesMax: number) => Uint8Array,
  bytes: Uint8Array,
): Uint8Array {
  try {
    return unpack(bytes, BYTES_MAX);
  } catch (error) {
    if (error instanceof TooLarge) throw tooBig();
    if (error instanceof PackingError) throw new ArchiveError('unexpected EOF');
    throw error;
  }
}

function tooBig(): ArchiveError {
  return new ArchiveError('not simulated: an archive of more than 512 MiB');
}

function gunzip(bytes: Uint8Array): Uint8Array {
  const parts: Uint8Array[] = [];
  let length = 0;
  let ended = false;
  const stream = new Gunzip((part, final) => {
    length += part.length;
    if (length > BYTES_MAX) throw tooBig();
    parts.push(part);
    ended ||= final;
  });
  try {
    // Decompress in chunks to catch a decompression bomb before it expands.
    for (let at = 0; at < bytes.length; at += 65536)
      stream.push(bytes.subarray(at, at + 65536), at + 65536 >= bytes.length);
  } catch (error) {
    if (error instanceof ArchiveError) throw error;
    const text = error instanceof Error ? error.message : '';
    throw new ArchiveError(/EOF/i.test(text) ? 'unexpected EOF' : 'gzip: invalid header');
  }
  if (!ended) throw new ArchiveError('unexpected EOF');
  return concatBytes(parts);
}
