/**
 * Image archive and digest operations, exposed as plain functions for inspection and for comparison with
 * output recorded from real Docker.
 */
import { familiarString } from '../../../api/index.ts';
import {
  chainIdOf,
  digestOf,
  withNames,
  imageSize,
  configTextOf,
  readConfig,
  treeParts,
  readTar,
  type ReadEntry,
  writeTar,
  type TarEntry,
} from '../../content/index.ts';
import { ArchiveFiles } from './archive-files.ts';
import { readImages, type LoadedImage } from './load.ts';
import { saveArchive } from './save.ts';
import { chainsOf } from './store.ts';

export const layersLab = {
  digest: digestOf,
  /** The archive of a layer tree, in chunks. */
  parts: treeParts,
  readTar: (bytes: Uint8Array): ReadEntry[] => readTar(bytes),
  /**
   * Writes a tar archive, adding the user and group names that the engine's host knows for each entry's
   * owner.
   */
  writeTar: (entries: readonly TarEntry[]): Uint8Array => writeTar(entries.map(withNames)),
  chainIds(diffIds: readonly string[]): string[] {
    const chains: string[] = [];
    for (const diffId of diffIds) chains.push(chainIdOf(chains.at(-1), diffId));
    return chains;
  },
  /** Parses a config and serializes it again. */
  rewriteConfig(text: string): string {
    const { image, diffIds } = readConfig(text);
    const blank = { size: 0, blobDigest: '', blobSize: 0 };
    const tree = { type: 'dir', mode: 0o755, uid: 0, gid: 0, mtimeUs: 0 } as const;
    const layers = diffIds.map((diffId) => ({ diffId, ...blank, tree }));
    return configTextOf({ ...image, layers });
  },
  /** Loads an archive. Returns the image with the given name, and all of its images saved as a new archive. */
  load(bytes: Uint8Array, name: string) {
    const loaded = readImages(new ArchiveFiles(bytes, '0'), new Map());
    const isMeant = ({ names }: LoadedImage) => names.some((each) => familiarString(each) === name);
    const { image } = loaded.find(isMeant) ?? loaded[0]!;
    return {
      id: image.id,
      diffIds: image.layers.map((layer) => layer.diffId),
      chainIds: chainsOf(image),
      size: imageSize(image),
      saved: saveArchive(loaded),
    };
  },
};
