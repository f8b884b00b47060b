/** Operations on a container's whole upper directory: measuring its size and freezing it into a layer tree. */
import { descend, down, type Descent } from '../../../lib/base/index.ts';
import type { LayerNode } from '../../content/index.ts';
import type { UpperNode } from './union-inode.ts';

/** Total size of regular files and symbolic links, counting hard links once (moby `directory.Size`). */
export function bytesBelow(
  top: UpperNode,
  sizeOf = ({ content, target }: UpperNode) =>
    content ? content.size + content.omitted : target?.length,
): number {
  const seen = new Set<UpperNode>();
  let bytes = 0;
  const pending = [top];
  for (let node = pending.pop(); node; node = pending.pop()) {
    for (const child of node.children?.values() ?? []) pending.push(child);
    if (node.nlink > 1) {
      if (seen.has(node)) continue;
      seen.add(node);
    }
    bytes += sizeOf(node) ?? 0;
  }
  return bytes;
}

/** Snapshots the upper directory as a layer tree. Hard links remain a single node. */
export function freezeUpper(top: UpperNode): LayerNode {
  const frozen = new Map<UpperNode, LayerNode>();
  function* freeze(node: UpperNode): Descent<LayerNode> {
    const known = frozen.get(node);
    if (known) return known;
    const made = yield* freezeOne(node, freeze);
    frozen.set(node, made);
    return made;
  }
  return descend(freeze(top));
}

/** The files written to an upper directory, as a layer tree; undefined if nothing was written. */
export function writtenIn(top: UpperNode | undefined): LayerNode | undefined {
  return top?.children && top.children.size > 0 ? freezeUpper(top) : undefined;
}

function* freezeOne(
  node: UpperNode,
  freeze: (node: UpperNode) => Descent<LayerNode>,
): Descent<LayerNode> {
  const { type, mode, uid, gid, mtimeUs, content, target, rdev, xattrs } = node;
  const children = new Map<string, LayerNode>();
  for (const name of [...(node.children?.keys() ?? [])].sort())
    children.set(name, yield* down(freeze(node.children!.get(name)!)));
  return Object.freeze({
    type,
    mode,
    uid,
    gid,
    mtimeUs,
    ...(content ? { data: content.read(0, content.size) } : {}),
    ...(target === undefined ? {} : { target }),
    ...(rdev === 0 ? {} : { rdev }),
    ...(node.nlink > 1 ? { nlink: node.nlink } : {}),
    ...(xattrs && xattrs.size > 0 ? { xattrs: Object.freeze(new Map(xattrs)) } : {}),
    ...(node.children ? { children: Object.freeze(children) } : {}),
    ...(node.whiteout ? ({ whiteout: true } as const) : {}),
    ...(node.opaque ? ({ opaque: true } as const) : {}),
  });
}

/** The error for changes that can't become a layer. Layers are held in memory, including sparse files. */
export function layerLimitError(top: UpperNode | undefined): string | undefined {
  const oversized =
    top && bytesBelow(top, ({ content }) => (content && content.size > 2 ** 29 ? content.size : 0));
  return oversized ? 'not simulated: image layers with a file larger than 512 MiB' : undefined;
}
