/**
 * Disk usage of files beyond their byte size, as `du` counts it: a directory takes one block, a file is
 * rounded up to a block, and a link takes none. The containerd store reports sizes this way (containerd
 * `snapshots/overlay`, `fs.DiskUsage`).
 */
import { countedBytes } from '../../../lib/base/index.ts';
import type { LayerNode } from '../../content/index.ts';
import type { UpperNode } from './union-inode.ts';

const BLOCK_BYTES = 4096;

export function paddingBelow(top: LayerNode | UpperNode): number {
  const pending: (LayerNode | UpperNode)[] = [top];
  let padding = 0;
  for (let node = pending.pop(); node; node = pending.pop()) {
    for (const child of node.children?.values() ?? []) pending.push(child);
    const { content } = node as UpperNode;
    const bytes = content ? content.size + content.omitted : countedBytes((node as LayerNode).data);
    if (node.type === 'dir') padding += BLOCK_BYTES;
    else if (node.type === 'file') padding += -bytes & (BLOCK_BYTES - 1);
    else padding -= node.target?.length ?? 0;
  }
  return padding;
}

const layers = new WeakMap<LayerNode, number>();

/**
 * Returns the extra disk space that a layer's files take when rounded up to blocks. The result is cached,
 * because layers never change.
 */
export function layerPadding(tree: LayerNode): number {
  const known = layers.get(tree) ?? paddingBelow(tree);
  layers.set(tree, known);
  return known;
}
