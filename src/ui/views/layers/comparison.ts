/** File-by-file comparison of two images. */
import { oncePer } from '../../../lib/base/index.ts';
import { hiddenBy, nodesBelow, versionAt, type FileNode, type Version } from './file-tree.ts';
import type { ImageModel } from './image-model.ts';

interface Difference {
  readonly path: string;
  readonly here: Version | undefined;
  readonly there: Version | undefined;
}

const sizeOf = ({ here, there }: Difference) => (here ?? there)!.size;

/** The files that differ or that only one image has, largest first. Each pair is compared once. */
export const compareImages = oncePer((first: ImageModel) =>
  oncePer((second: ImageModel): readonly Difference[] => {
    const left = shownFiles(first);
    const right = shownFiles(second);
    const isShared = (a: Version, b: Version) =>
      first.layers[a.layer]!.chain === second.layers[b.layer]!.chain;
    return [...new Set([...left.keys(), ...right.keys()])]
      .map((path) => ({ path, here: left.get(path), there: right.get(path) }))
      .filter(
        ({ here, there }) => !here || !there || !(isShared(here, there) || equal(here, there)),
      )
      .sort((a, b) => sizeOf(b) - sizeOf(a));
  }),
);

function shownFiles({ root, layers }: ImageModel): Map<string, Version> {
  const top = layers.length - 1;
  const files = new Map<string, Version>();
  for (const node of nodesBelow(root)) {
    const version = shown(node, top);
    if (version && version.type !== 'dir') files.set(node.path, version);
  }
  return files;
}

function shown(node: FileNode, top: number): Version | undefined {
  const version = versionAt(node, top);
  return version && hiddenBy(node, top) === undefined ? version : undefined;
}

function equal(a: Version, b: Version): boolean {
  if (a === b) return true;
  if (a.type !== b.type || a.size !== b.size || a.target !== b.target) return false;
  if (a.mode !== b.mode || a.owner !== b.owner || a.digest !== b.digest) return false;
  return a.data === b.data || (a.data ?? []).every((byte, i) => byte === b.data?.[i]);
}
