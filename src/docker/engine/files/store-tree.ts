/** A read-only tree of an image store's files, which is generated on access from its layers and blobs. */
import { NO_BYTES, encodeUtf8, omittedIn } from '../../../lib/base/index.ts';
import {
  attempt,
  GeneratedTree,
  SysError,
  type DirEntry,
  type FileSystem,
  type FileType,
  type Kernel,
  type TreeNode,
  type TreeSource,
} from '../../../linux/kernel/index.ts';
import { treeBytes, type LayerNode } from '../../content/index.ts';
import { UnionInode, UpperNode } from './union-inode.ts';

const DIR_BYTES = 4096;

/** An inode generated for this tree. */
export class Made {
  readonly type: 'dir' | 'file' | 'symlink';
  readonly mode: number;
  readonly text: string;
  readonly inside: ReadonlyMap<string, Shown>;
  /** For a layer's directory, the size that Docker reports for the layer. */
  readonly layerBytes: number;
  /** A blob's content and declared size. */
  readonly blob: { readonly bytes: Uint8Array; readonly size: number } | undefined;

  constructor(
    type: 'dir' | 'file' | 'symlink',
    mode: number,
    text = '',
    inside: ReadonlyMap<string, Shown> = new Map(),
    layerBytes = 0,
    blob?: { readonly bytes: Uint8Array; readonly size: number },
  ) {
    this.type = type;
    this.mode = mode;
    this.text = text;
    this.inside = inside;
    this.layerBytes = layerBytes;
    this.blob = blob;
  }
}
/**
 * A generated inode, or one from a layer, a container's upper directory, or a running container's merged
 * view.
 */
export type Shown = Made | LayerNode | UpperNode | UnionInode;
class Seen {
  readonly shown: Shown;
  readonly known = new Map<string, Node>();
  constructor(shown: Shown) {
    this.shown = shown;
  }
}
type Node = TreeNode<Seen>;

export const text = (mode: number, content: string): Made => new Made('file', mode, content);
export const folder = (mode: number, inside: readonly (readonly [string, Shown])[] = []): Made =>
  new Made('dir', mode, '', new Map(inside));

/** A directory whose entries change. They are looked up by `name` on every access. */
export const listed = (mode: number, name: string): Made => new Made('dir', mode, name);

export interface Listings {
  entries(name: string): ReadonlyMap<string, Shown>;
}

class StoreSource implements TreeSource<Seen> {
  private readonly listings: Listings;
  readonly backing: FileSystem;
  readonly type = 'ext4';
  constructor(listings: Listings, backing: FileSystem) {
    this.listings = listings;
    this.backing = backing;
  }

  child(dir: Node, name: string): Node | undefined {
    const shown = this.inside(dir).get(name);
    if (shown === undefined) return undefined;
    const known = dir.data.known.get(name);
    if (known && isSame(known.data.shown, shown)) return known;
    const made = dir.fs.node(dir, typeOf(shown), name, new Seen(shown));
    dir.data.known.set(name, made);
    return made;
  }

  children(dir: Node): readonly DirEntry[] {
    return [...this.inside(dir)].map(([name, shown]) => ({ name, type: typeOf(shown) }));
  }

  private inside({ data: { shown } }: Node): ReadonlyMap<string, Shown> {
    if (shown instanceof Made)
      return shown.text === '' ? shown.inside : this.listings.entries(shown.text);
    if (!(shown instanceof UnionInode)) return shown.children ?? new Map<string, Shown>();
    const { fs } = shown;
    return new Map(
      fs.entries(shown).map(({ name }) => [name, fs.lookup(shown, name) as UnionInode]),
    );
  }

  text({ data: { shown } }: Node): string {
    return shown instanceof Made ? shown.text : '';
  }

  bytes({ data: { shown } }: Node): Uint8Array {
    if (shown instanceof Made) return shown.blob?.bytes ?? encodeUtf8(shown.text);
    if (shown instanceof UnionInode) return shown.fs.read(shown, 0, shown.fs.stat(shown).size);
    if (shown instanceof UpperNode) return shown.content?.read(0, shown.content.size) ?? NO_BYTES;
    return shown.data ?? NO_BYTES;
  }

  target({ data: { shown } }: Node): string {
    if (shown instanceof Made) return shown.text;
    return (shown instanceof UnionInode ? shown.top.target : shown.target) ?? '';
  }

  magic(): undefined {
    return undefined;
  }

  owner(node: Node) {
    const { shown } = node.data;
    const isDir = typeOf(shown) === 'dir';
    if (shown instanceof Made && shown.blob) {
      const size = shown.blob.bytes.length;
      return {
        mode: shown.mode,
        uid: 0,
        gid: 0,
        size,
        omittedBytes: Math.max(0, shown.blob.size - size),
      };
    }
    if (shown instanceof Made)
      return { mode: shown.mode, uid: 0, gid: 0, size: isDir ? DIR_BYTES : shown.text.length };
    const { mode, uid, gid, mtimeUs } = shown instanceof UnionInode ? shown.top : shown;
    const data = isDir ? undefined : this.bytes(node);
    const size = data?.length ?? DIR_BYTES;
    const above = node.parent?.data.shown;
    if (above instanceof Made && above.layerBytes > 0) {
      const omittedBytes = Math.max(0, above.layerBytes - treeBytes(shown as LayerNode));
      return { mode, uid, gid, mtimeUs, size, omittedBytes };
    }
    // A whiteout is a device with numbers 0, 0.
    if (isDeleted(shown)) return { mode: 0, uid: 0, gid: 0 };
    return { mode, uid, gid, mtimeUs, size, omittedBytes: omittedIn(data).bytes };
  }

  write(): never {
    throw new SysError('EROFS');
  }
}

const isDeleted = (shown: Shown): boolean =>
  !(shown instanceof Made) && !(shown instanceof UnionInode) && shown.whiteout === true;

const typeOf = (shown: Shown): FileType => (isDeleted(shown) ? 'char' : shown.type);

/**
 * Whether two inodes count as the same. Generated directories are recreated on every access and can't be
 * compared by identity, so any two of them match.
 */
const isSame = (a: Shown, b: Shown): boolean =>
  a === b || (a instanceof Made && b instanceof Made && a.type === b.type && a.type === 'dir');

/** Mounts a tree whose root has the listing named `path`. */
export function showTree(kernel: Kernel, path: string, listings: Listings): void {
  const { mnt } = kernel.namespaces;
  if (mnt.isMountPoint(kernel.find(path))) return;
  const source = new StoreSource(listings, mnt.root.fs);
  const tree = new GeneratedTree(
    source,
    mnt.root.fs.dev,
    kernel.wallClock,
    new Seen(listed(0o710, path)),
  );
  kernel.mount(mnt, path, tree, { source: '/dev/sda1', isHidden: true });
}

export function hideTree(kernel: Kernel, path: string): void {
  attempt(() => {
    const { mount, inode } = kernel.find(path);
    if (inode.fs instanceof GeneratedTree) kernel.namespaces.mnt.unmount(mount);
  });
}
