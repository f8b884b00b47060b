/** The writer of the compact packs (host/node/pack-archives.ts). */
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { CompactPacks } from '../../src/host/node/compact-packs.ts';
import { PACK_INDEX, type PackPlace } from '../../src/host/node/pack-archives.ts';
import { replaceFileSync } from '../../src/host/node/write-file.ts';
import { withoutDigest } from '../packs/paths.ts';
import { compress } from './compress.ts';

/** Level 12 takes twice as long, and saves 3%. */
const LEVEL = 9;

const nameOf = (file: string) => basename(file, '.pack');

/**
 * The major versions of a package share an archive. One archive for all packs would be 6% smaller, but each pack
 * would wait for 280 MB to expand.
 */
const archiveOf = (file: string) => `${withoutDigest(nameOf(file)).replace(/-\d+$/, '')}.zst`;

/** Writes these pack files into a folder. Throws unless each comes back with its digest. */
export async function writeCompactPacks(files: readonly string[], folder: string): Promise<void> {
  const index: Record<string, PackPlace> = {};
  for (const archive of new Set(files.map(archiveOf))) {
    const members = files.filter((file) => archiveOf(file) === archive);
    const tars = members.map((file) => gunzipSync(readFileSync(file)));
    const all = Buffer.concat(tars);
    let end = 0;
    for (const [i, file] of members.entries()) {
      const start = end;
      end += tars[i]!.length;
      index[nameOf(file)] = { archive, archiveSize: all.length, start, end };
    }
    replaceFileSync(join(folder, archive), await compress(all, LEVEL));
  }
  replaceFileSync(join(folder, PACK_INDEX), JSON.stringify(index));
  const written = new CompactPacks(folder);
  await Promise.all(files.map((file) => written.read(nameOf(file))));
}
