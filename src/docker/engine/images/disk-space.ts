/**
 * The error for layers that don't fit on the disk. Difference from Docker: temporary files, such as downloads and
 * uploaded archives, take no space.
 */
import { countedBytes } from '../../../lib/base/index.ts';
import { withWording } from '../../../api/versions/index.ts';
import type { Kernel } from '../../../linux/kernel/index.ts';
import type { Layer, LayerNode } from '../../content/index.ts';
import { chainsOfDiffIds, type ImageStore } from './store.ts';
import { snapshotFolder } from '../containerd/snapshots.ts';

/** The stores that hold layers. The build cache's folders are keyed by chain ID. */
export interface LayerStores {
  readonly images: ImageStore;
  readonly buildCache: { folders(): ReadonlyMap<string, unknown> };
}

/** Returns the error for unpacking the layers of these images, or undefined if the missing ones fit. */
export function noSpaceError(
  { kernel, disk }: { readonly kernel: Kernel; readonly disk: LayerStores },
  images: readonly { readonly layers: readonly Layer[] }[],
): string | undefined {
  const present = new Set([...disk.images.chainIds(), ...disk.buildCache.folders().keys()]);
  let free = kernel.disk.freeBytes;
  for (const { layers } of images) {
    for (const [i, chain] of chainsOfDiffIds(layers.map(({ diffId }) => diffId)).entries()) {
      if (present.has(chain)) continue;
      present.add(chain);
      free -= disk.images.storedSize(layers[i]!);
      if (free >= 0) continue;
      const { diffId, tree } = layers[i]!;
      if (disk.images.keepsContent) {
        const file = `${snapshotFolder(disk.images.snapshots.next())}/fs${largestFile(tree)}`;
        return `failed to extract layer ${diffId}: write ${file}: no space left on device`;
      }
      const message = unpackError(largestFile(tree));
      return withWording(disk.images.release, { status: 500, message }).message;
    }
  }
  return undefined;
}

export const unpackError = (path: string): string =>
  `Error processing tar file(exit status 1): write ${path}: no space left on device`;

/** The file at which the space most likely runs out. */
function largestFile(tree: LayerNode): string {
  let largest = { path: '/', bytes: -1 };
  const pending = [{ path: '', node: tree }];
  for (const { path, node } of pending) {
    const bytes = countedBytes(node.data);
    if (node.data && bytes > largest.bytes) largest = { path, bytes };
    for (const [name, child] of node.children ?? [])
      pending.push({ path: `${path}/${name}`, node: child });
  }
  return largest.path;
}
