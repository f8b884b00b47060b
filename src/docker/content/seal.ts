/**
 * Creation of layers and images with true content-addressed IDs. The diff ID is the SHA-256 of the layer's
 * tar, and the image ID is that of its config JSON, as the image store computes them (moby layer,
 * image/store.go).
 */
import { deepFreeze, countedBytes } from '../../lib/base/index.ts';
import { digestOf, digestOfHash, hashOfParts } from './digest.ts';
import type { Image, Layer } from './image.ts';
import { configTextOf } from './image-config.ts';
import type { LayerNode } from './layer.ts';
import { layerEntries } from './layer-tar.ts'; // deferred
import { tarParts, writeTar } from '../../lib/go-compat/index.ts'; // deferred
import { readTar } from './archive.ts'; // deferred
import { unpackLayer } from './unpack.ts'; // deferred

/** The bytes of the layer's archive; the original bytes if it came from one. */
export function layerTar(layer: Pick<Layer, 'tree' | 'tar'>): Uint8Array {
  return layer.tar ?? treeTar(layer.tree);
}

export function treeTar(tree: LayerNode): Uint8Array {
  return writeTar(layerEntries(tree));
}

/** Creates a layer from a locally produced tree (commit, build). */
export function sealLayer(tree: LayerNode): Layer {
  if (looksHiding(tree)) {
    // A file named like a whiteout (`.wh.NAME`) acts as one once the layer is unpacked. Archive and unpack the
    // tree, so that this engine sees the same files as any other reader of the layer.
    const tar = treeTar(tree);
    return { ...layerFromTar(tar, unpackLayer(readTar(tar))), size: treeBytes(tree) };
  }
  return layerOfHash(tree, hashOfParts(treeParts(tree)));
}

/** Returns the tar archive of a file tree as a list of byte chunks. */
export function treeParts(tree: LayerNode): readonly Uint8Array[] {
  return tarParts(layerEntries(tree));
}

/** Creates a layer from a locally produced tree, given the SHA-256 of its archive. */
export function layerOfHash(tree: LayerNode, hash: Uint8Array): Layer {
  const diffId = digestOfHash(hash);
  return Object.freeze({ diffId, size: treeBytes(tree), ...blobOf(diffId), tree });
}

export function looksHiding(tree: LayerNode): boolean {
  const pending = [tree];
  for (let node = pending.pop(); node; node = pending.pop())
    for (const [name, child] of node.children ?? []) {
      if (name.startsWith('.wh.')) return true;
      if (child.children) pending.push(child);
    }
  return false;
}

/** Creates a layer from an archive and keeps the archive's bytes. */
export function layerFromTar(tar: Uint8Array, tree: LayerNode, diffId = digestOf(tar)): Layer {
  return Object.freeze({ diffId, size: treeBytes(tree), ...blobOf(diffId), tree, tar });
}

/** Placeholder blob digest and size. The real compressed values are known only once the layer is pushed. */
function blobOf(diffId: string): Pick<Layer, 'blobDigest' | 'blobSize'> {
  return { blobDigest: digestOf(`gzip of ${diffId}`), blobSize: 0 };
}

/** Total size of regular files (counting hard links once) plus the length of symlink targets. */
export function treeBytes(
  tree: LayerNode,
  sizeOf = ({ data, target }: LayerNode) => countedBytes(data) + (target?.length ?? 0),
): number {
  const seen = new Set<LayerNode>();
  let bytes = 0;
  const pending = [tree];
  for (let node = pending.pop(); node; node = pending.pop()) {
    for (const child of node.children?.values() ?? []) pending.push(child);
    if ((node.nlink ?? 1) > 1) {
      if (seen.has(node)) continue;
      seen.add(node);
    }
    bytes += sizeOf(node);
  }
  return bytes;
}

/** Adds an image's config text and the ID derived from it. */
export function sealImage(image: Omit<Image, 'id' | 'configText'>): Image {
  const configText = configTextOf(image);
  return deepFreeze({ ...image, id: digestOf(configText), configText });
}
