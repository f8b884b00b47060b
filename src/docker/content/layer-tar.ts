/**
 * Conversion between a layer's tree and the tar that Docker stores (moby pkg/archive: TarWithOptions with the
 * overlay whiteout format). Entries are in sorted walk order, without the root.
 */
import { NO_BYTES, descend, down, type Descent } from '../../lib/base/index.ts';
import type { FileType } from '../../linux/kernel/index.ts';
import { groupNamed, userNamed } from './host-names.ts';
import type { LayerNode } from './layer.ts';
import type { TarEntry, TarType } from '../../lib/go-compat/index.ts';

const WHITEOUT = '.wh.';
const OPAQUE = '.wh..wh..opq';

/** File type bits, which Docker includes in a tar header's mode field, as Go's tar package did up to Go 1.8. */
const TYPE_BITS: Readonly<Record<FileType, number>> = {
  file: 0o100000,
  dir: 0o40000,
  symlink: 0o120000,
  fifo: 0o10000,
  char: 0o20000,
  block: 0o60000,
  socket: 0o140000,
};

/** Entries of a layer's archive. */
export function layerEntries(tree: LayerNode): TarEntry[] {
  const walk = new LayerWalk();
  descend(walk.children(tree, ''));
  return walk.entries;
}

class LayerWalk {
  readonly entries: TarEntry[] = [];
  /** The first name seen for each hard-linked file. */
  private readonly names = new Map<LayerNode, string>();

  *children(dir: LayerNode, path: string): Descent<void> {
    const names = [...(dir.children?.keys() ?? [])].sort();
    for (const name of names) {
      const child = dir.children!.get(name)!;
      if (this.visit(child, path, name)) yield* down(this.children(child, `${path}${name}/`));
    }
  }

  /** Adds the tar entry for one file or directory. Returns true if it has children to visit. */
  private visit(node: LayerNode, folder: string, name: string): boolean {
    if (node.type === 'socket') return false;
    const path = folder + name;
    if (node.whiteout) {
      this.entries.push(this.whiteout(node, folder, name));
      return false;
    }
    const first = (node.nlink ?? 1) > 1 ? this.firstName(node, path) : undefined;
    this.entries.push(entryOf(node, path, first));
    if (node.type !== 'dir') return false;
    if (node.opaque) this.entries.push(opaqueMark(node, path));
    return true;
  }

  private firstName(node: LayerNode, path: string): string | undefined {
    const first = this.names.get(node);
    if (first === undefined) this.names.set(node, path);
    return first;
  }

  /** All whiteouts of a layer share one inode, so every one after the first is written with a link name. */
  private whiteout(node: LayerNode, folder: string, name: string): TarEntry {
    const linkname = this.firstName(node, folder + name);
    const mtimeSeconds = Math.floor(node.mtimeUs / 1_000_000);
    const path = `${folder}${WHITEOUT}${name}`;
    const link = linkname === undefined ? {} : { linkname };
    return { name: path, type: 'file', mode: 0o600, ...ownerOf(node), mtimeSeconds, ...link };
  }
}

function ownerOf({ uid, gid }: LayerNode) {
  return { uid, gid, uname: userNamed(uid), gname: groupNamed(gid) };
}

export function entryOf(node: LayerNode, path: string, linkTo?: string): TarEntry {
  const { type, mtimeUs, rdev = 0 } = node;
  const owner = ownerOf(node);
  const mode = node.mode | TYPE_BITS[type];
  const mtimeSeconds = Math.floor(mtimeUs / 1_000_000);
  if (linkTo !== undefined)
    return { name: path, type: 'link', mode, ...owner, mtimeSeconds, linkname: linkTo };
  // Fast path for plain files, of which there may be many thousands.
  if (type === 'file' && !node.xattrs)
    return { name: path, type, mode, ...owner, mtimeSeconds, data: node.data ?? NO_BYTES };
  return {
    name: type === 'dir' ? `${path}/` : path,
    type: type as TarType,
    mode,
    ...owner,
    mtimeSeconds,
    ...(node.target === undefined ? {} : { linkname: node.target }),
    ...(node.data ? { data: node.data } : {}),
    ...(type === 'char' || type === 'block' ? { major: rdev >> 8, minor: rdev & 255 } : {}),
    ...capability(node.xattrs),
  };
}

/** Picks out the capability xattr, which is the only one that Docker keeps. */
function capability(xattrs: ReadonlyMap<string, string> | undefined): Pick<TarEntry, 'xattrs'> {
  const value = xattrs?.get('security.capability');
  return value === undefined ? {} : { xattrs: new Map([['security.capability', value]]) };
}

function opaqueMark(node: LayerNode, path: string): TarEntry {
  const mode = node.mode & 0o777;
  return { name: `${path}/${OPAQUE}`, type: 'file', mode, ...ownerOf(node), mtimeSeconds: 0 };
}
