/** Name lookup through a stack of lower directories (overlayfs `ovl_lookup_layer`). */
import type { LayerNode } from '../../content/index.ts';

/**
 * Looks up a name in the lower layers and returns the visible entries, topmost first. The result is either one
 * non-directory, or the directories to merge. Merging stops after an opaque directory, or before a whiteout or a
 * non-directory. `underDir` means that the upper layer has a directory of this name, which hides any
 * non-directory.
 */
export function lowersUnder(
  stack: readonly LayerNode[],
  name: string,
  underDir: boolean,
): readonly LayerNode[] {
  const out: LayerNode[] = [];
  for (const layer of stack) {
    const node = layer.children?.get(name);
    if (!node) continue;
    if (node.whiteout) break;
    if (node.type !== 'dir') {
      if (out.length === 0 && !underDir) out.push(node);
      break;
    }
    out.push(node);
    if (node.opaque) break;
  }
  // Copy the array to free its unused capacity, because it stays in memory as long as the inode does.
  return out.slice();
}
