/** The small files in a zip or tar archive, which is where its secrets would be. */
import { gunzipSync, unzipSync, type UnzipFileInfo } from 'fflate';
import { isTar, joinPath, readTar } from '../../lib/go-compat/index.ts';

const FILE_MAX = 100_000;
const UNPACKED_MAX = 128 << 20;

function unzipped(data: Uint8Array) {
  let total = 0;
  const filter = ({ name, originalSize }: UnzipFileInfo) =>
    !name.endsWith('/') && originalSize <= FILE_MAX && (total += originalSize) <= UNPACKED_MAX;
  return Object.entries(unzipSync(data, { filter }));
}

function untarred(data: Uint8Array) {
  const isGzip = data[0] === 0x1f && data[1] === 0x8b;
  // The last four bytes of a gzip file are its size.
  const size = new DataView(data.buffer, data.byteOffset).getUint32(data.length - 4, true);
  const tar = isGzip
    ? gunzipSync(data, { out: new Uint8Array(Math.min(size, UNPACKED_MAX)) })
    : data;
  return (isTar(tar) ? readTar(tar) : [])
    .filter((entry) => entry.type === 'file' && entry.data.length <= FILE_MAX)
    .map((entry) => [entry.name, entry.data] as const);
}

/** Empty for any other file, and for a damaged archive. */
export function filesInArchive(name: string, archive: Uint8Array) {
  const unpack = /\.zip$/i.test(name) ? unzipped : /\.(tar|tar\.gz|tgz)$/i.test(name) && untarred;
  try {
    return unpack
      ? unpack(archive).map(([path, data]) => ({ path: joinPath('/', path).slice(1), data }))
      : [];
  } catch {
    return [];
  }
}
