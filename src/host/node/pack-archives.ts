/**
 * The compact form of the packs, which the npm package ships. Related packs share a zstd archive of their tar
 * files, and a pack is compressed with gzip again when it's needed.
 */
import { hash } from 'node:crypto';
import { join } from 'node:path';
import { constants, zstdDecompressSync } from 'node:zlib';
import { gzipSync } from 'fflate';
import { readArchive } from './archives.ts';

/** The place of a pack's tar file in an expanded archive. */
export interface PackPlace {
  readonly archive: string;
  readonly archiveSize: number;
  readonly start: number;
  readonly end: number;
}

/** The file that has each pack's place, by the pack's name. */
export const PACK_INDEX = 'index.json';

export function readPackIndex(folder: string): ReadonlyMap<string, PackPlace> {
  const parse = (bytes: Buffer) => JSON.parse(bytes.toString()) as Record<string, PackPlace>;
  return new Map(Object.entries(readArchive(join(folder, PACK_INDEX), parse)));
}

/** Released simulator builds verify these exact bytes, so fflate's version and options must not change. */
export const gzipPack = (tar: Uint8Array): Uint8Array => gzipSync(tar, { level: 6, mtime: 0 });

/** The end of a pack's name. */
export const packDigest = (pack: Uint8Array): string => hash('sha256', pack).slice(0, 16);

/** Takes up to a second. Throws an error that names the archive unless the result matches the name's digest. */
export function expandPack(folder: string, name: string, place: PackPlace): Uint8Array {
  return readArchive(join(folder, place.archive), (packed) => {
    const chunkSize = place.archiveSize + constants.Z_MIN_CHUNK;
    const pack = gzipPack(
      zstdDecompressSync(packed, { chunkSize }).subarray(place.start, place.end),
    );
    if (!name.endsWith(`-${packDigest(pack)}`)) throw new Error(`${name} doesn't match its digest`);
    return pack;
  });
}
