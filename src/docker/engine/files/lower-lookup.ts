/** Name lookup through a stack of lower directories (overlayfs `ovl_lookup_layer`). */
import type { LayerNode } from '../../content';

/**
 * The nodes visible under a name, topmost first: either a single non-directory, or all directories down to an
 * opaque one, a whiteout or a non-directory. `underDir` means the upper layer has a directory there, so only
 * directories can be visible.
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
  return out;
}
