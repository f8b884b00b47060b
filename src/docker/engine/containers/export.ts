/** Conversion of a directory's visible contents to an immutable tree, for `docker export` and `docker cp`. */
import { descend, down, type Descent } from '../../../lib/base/index.ts';
import type { Inode } from '../../../linux/kernel/index.ts';
import { namer, type LayerNode, layerEntries, writeTar } from '../../content/index.ts';
import type { UnionFs } from '../files/union-fs.ts';
import { readContainerFile } from './users.ts';

/** `docker export`: the container's directory as the daemon sees it, without mounts. */
export function exportArchive(fs: UnionFs): Uint8Array {
  return writeTar(layerEntries(treeOf(fs.root)).map(ownNames(fs)));
}

/** User and group names from the container's own passwd and group files. */
export function ownNames(fs: UnionFs): ReturnType<typeof namer> {
  return namer(readContainerFile(fs, '/etc/passwd'), readContainerFile(fs, '/etc/group'));
}

/** Returns the inode mounted on a directory entry, or else the entry's own inode. */
export type Cover = (dir: Inode, name: string, inode: Inode) => Inode;

/** Converts a directory to a layer tree. Files that are hard-linked to each other share one tree node. */
export function treeOf(top: Inode, cover: Cover = (_dir, _name, inode) => inode): LayerNode {
  const linked = new Map<number, LayerNode>();
  function* visit(inode: Inode): Descent<LayerNode> {
    const { fs } = inode;
    const { type, mode, uid, gid, mtimeUs, rdev, size, nlink, ino } = fs.stat(inode);
    const known = nlink > 1 && type !== 'dir' ? linked.get(ino) : undefined;
    if (known) return known;
    const node: LayerNode = Object.freeze({
      type,
      mode,
      uid,
      gid,
      mtimeUs,
      ...(type === 'file' ? { data: fs.read(inode, 0, size) } : {}),
      ...(type === 'symlink' ? { target: fs.readlink(inode) } : {}),
      ...(rdev === 0 ? {} : { rdev }),
      ...(type === 'dir' ? { children: yield* childrenOf(inode) } : {}),
      ...(type !== 'dir' && nlink > 1 ? { nlink } : {}),
    });
    if (nlink > 1 && type !== 'dir') linked.set(ino, node);
    return node;
  }
  function* childrenOf(dir: Inode): Descent<ReadonlyMap<string, LayerNode>> {
    const children = new Map<string, LayerNode>();
    const names = dir.fs.entries(dir).map((entry) => entry.name);
    for (const name of names.sort()) {
      const child = dir.fs.lookup(dir, name);
      if (child) children.set(name, yield* down(visit(cover(dir, name, child))));
    }
    return Object.freeze(children);
  }
  return descend(visit(top));
}
