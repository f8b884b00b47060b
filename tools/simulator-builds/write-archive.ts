/** Writing to a chain of archives in `releases/` (host/node/archives.ts reads them). */
import { hash } from 'node:crypto';
import { constants, zstdCompressSync } from 'node:zlib';
import type { Archives, Manifest } from '../../src/host/node/archives.ts';
import { replaceFileSync } from '../../src/host/node/write-file.ts';

/** The default tables index only the end of a dictionary as large as a build, which doubles the difference. */
const params = {
  [constants.ZSTD_c_compressionLevel]: 19,
  [constants.ZSTD_c_windowLog]: 26,
  [constants.ZSTD_c_chainLog]: 26,
  [constants.ZSTD_c_hashLog]: 24,
};

export const writeJson = (path: string, value: unknown): void =>
  replaceFileSync(path, `${JSON.stringify(value, undefined, 2)}\n`);

/** Writes files as a difference from the archive `base`. */
export function writeArchive(
  chain: Archives,
  name: string,
  base: string | undefined,
  files: ReadonlyMap<string, Uint8Array>,
): void {
  const sorted = [...files].sort(([a], [b]) => (a < b ? -1 : 1));
  const bytes = Buffer.concat(sorted.map(([, content]) => content));
  const dictionary = base === undefined ? {} : { dictionary: chain.expand(base) };
  const manifest: Manifest = {
    ...(base !== undefined && { base }),
    sha256: hash('sha256', bytes),
    files: Object.fromEntries(sorted.map(([path, { length }]) => [path, length])),
  };
  const options = { ...dictionary, params, pledgedSrcSize: bytes.length };
  replaceFileSync(chain.pathOf(name, 'zst'), zstdCompressSync(bytes, options));
  writeJson(chain.pathOf(name, 'json'), manifest);
}
