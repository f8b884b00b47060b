/** Detection of what a single dropped file is. Names say little: `.tgz` may be an image or an npm package. */
import { decodeUtf8, toHex } from '../../../lib/base/index.ts';
import { plainArchive } from '../../../docker/content/index.ts';
import { isTar, readTar } from '../../../lib/go-compat/index.ts';
import { looksLikeProgress } from '../../guide/progress/progress-file.ts';
import { looksLikeRun } from '../../state/run/read-run.ts';
import { bytesOf } from '../../kit/dropped-files.ts';
import { readTextFile } from '../../../labs/files/index.ts';

export type FileKind = 'run' | 'progress' | 'assignment' | 'submission' | 'image' | 'other';

/** gzip, bzip2, xz and zstd. */
const COMPRESSED = /^(1f8b|425a68|fd377a585a00|28b52ffd)/;
const TEXT_TYPE = /^text\/|^application\/json$/;
const TEXT_NAME = /\.(txt|json|url|eml)$|^[^.]*$/i;
/** A run starts within this many bytes, even in a long message. */
const TEXT_HEAD = 1 << 20;

/** `unpackMax`: a larger archive is not looked into, because it could only be accepted as an image. */
export async function kindOf(file: File, unpackMax: number): Promise<FileKind> {
  const head = await bytesOf(file.slice(0, 512));
  if (isTar(head) || COMPRESSED.test(toHex(head)))
    return file.size > unpackMax || isForEngine(await bytesOf(file)) ? 'image' : 'other';
  // A damaged tar file: the engine says what is wrong with it.
  if (/\.tar$/i.test(file.name)) return 'image';
  if (!TEXT_TYPE.test(file.type) && !TEXT_NAME.test(file.name)) return 'other';
  const text = await readTextFile(file.slice(0, TEXT_HEAD));
  const [, ours] = /^\s*\{\s*"drydock":\s*"(assignment|submission)"/.exec(text) ?? [];
  if (ours) return ours as FileKind;
  if (looksLikeRun(text)) return 'run';
  return looksLikeProgress(text) ? 'progress' : 'other';
}

/** True for the output of `docker save`, an OCI layout, and an archive that cannot be read here. */
function isForEngine(bytes: Uint8Array): boolean {
  try {
    const plain = plainArchive(bytes);
    if (!isTar(plain)) return false;
    return readTar(plain).some(({ name, type, data }) => {
      const path = name.replace(/^\.\//, '');
      // Web apps and browser extensions have one too, but theirs is an object.
      if (path === 'manifest.json') return !/^\s*\{/.test(decodeUtf8(data.subarray(0, 100)));
      const isMarker = path === 'oci-layout' || path === 'repositories';
      return type === 'file' && (isMarker || path.startsWith('blobs/sha256/'));
    });
  } catch {
    return true;
  }
}
