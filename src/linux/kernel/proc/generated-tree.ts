/**
 * A filesystem whose files are generated on read; the common base of procfs and cgroupfs. A `TreeSource`
 * supplies the tree. Its files can't be created, removed or renamed.
 */
import { NO_BYTES, encodeUtf8 } from '../../../lib/base/index.ts';
import type { FileSystem, Inode, MagicTarget, NewInode } from '../files/filesystem.ts';
import { GeneratedFile } from '../files/regular-file.ts';
import type { OpenFile } from '../open-file.ts';
import { SysError } from '../syscalls.ts';
import type { DirEntry, FileStat, FileType } from '../syscalls.ts';
import type { WallClock } from '../wall-clock.ts';

/** One file or directory in the tree. Sources store their own data in `data` instead of subclassing. */
export class TreeNode<D> implements Inode {
  readonly fs: GeneratedTree<D>;
  readonly type: FileType;
  readonly name: string;
  readonly parent: TreeNode<D> | undefined;
  readonly ino: number;
  readonly data: D;

  constructor(
    fs: GeneratedTree<D>,
    type: FileType,
    name: string,
    parent: TreeNode<D> | undefined,
    ino: number,
    data: D,
  ) {
    this.fs = fs;
    this.type = type;
    this.name = name;
    this.parent = parent;
    this.ino = ino;
    this.data = data;
  }

  /** The path relative to the tree's root, such as "sys/kernel/hostname". */
  get path(): string {
    if (!this.parent) return '';
    return this.parent.parent ? `${this.parent.path}/${this.name}` : this.name;
  }
}

export interface TreeSource<D> {
  readonly type: string;
  /** Looks up a child by name. Always returns the same object for the same entry. */
  child(dir: TreeNode<D>, name: string): TreeNode<D> | undefined;
  children(dir: TreeNode<D>): readonly DirEntry[];
  /** Content of a file. */
  text(node: TreeNode<D>): string;
  /** Content of a binary file. */
  bytes?(node: TreeNode<D>): Uint8Array;
  /** Target of a symlink; '' if it has none. */
  target(node: TreeNode<D>): string;
  magic(node: TreeNode<D>): MagicTarget | undefined;
  /** Permission bits and owner, plus the size if it is not 0. */
  /** The filesystem whose space the tree takes, if it takes any. */
  readonly backing?: FileSystem;
  owner(node: TreeNode<D>): {
    readonly mode: number;
    readonly uid: number;
    readonly gid: number;
    readonly size?: number;
    readonly omittedBytes?: number;
    readonly mtimeUs?: number;
  };
  /** Writes to a control file. Throws EACCES or EINVAL. */
  write(node: TreeNode<D>, text: string): void;
  mkdir?(dir: TreeNode<D>, name: string): TreeNode<D>;
  rmdir?(dir: TreeNode<D>, name: string): void;
}

function refuse(): never {
  throw new SysError('EPERM');
}

export class GeneratedTree<D> implements FileSystem {
  readonly source: TreeSource<D>;
  readonly dev: number;
  private readonly clock: WallClock;
  readonly type: string;
  readonly root: TreeNode<D>;
  private lastIno = 1;

  constructor(source: TreeSource<D>, dev: number, clock: WallClock, rootData: D) {
    this.source = source;
    this.dev = dev;
    this.clock = clock;
    this.type = source.type;
    this.root = new TreeNode(this, 'dir', '', undefined, 1, rootData);
  }

  node(parent: TreeNode<D>, type: FileType, name: string, data: D): TreeNode<D> {
    this.lastIno++;
    return new TreeNode(this, type, name, parent, this.lastIno, data);
  }

  stat(inode: Inode): FileStat {
    const node = inode as TreeNode<D>;
    const us = this.clock.now();
    return {
      type: node.type,
      dev: this.dev,
      ino: node.ino,
      nlink: node.type === 'dir' ? 2 : 1,
      size: 0,
      mtimeUs: us,
      atimeUs: us,
      ctimeUs: us,
      rdev: 0,
      ...this.source.owner(node),
    };
  }

  lookup(dir: Inode, name: string): TreeNode<D> | undefined {
    return this.source.child(dir as TreeNode<D>, name);
  }

  entries(dir: Inode): readonly DirEntry[] {
    return this.source.children(dir as TreeNode<D>);
  }

  parentOf(dir: Inode): Inode {
    return (dir as TreeNode<D>).parent ?? this.root;
  }

  readlink(inode: Inode): string {
    const target = this.source.target(inode as TreeNode<D>);
    if (target === '') throw new SysError('ENOENT');
    return target;
  }

  magicTarget(inode: Inode): MagicTarget | undefined {
    return this.source.magic(inode as TreeNode<D>);
  }

  openSpecial(inode: Inode): OpenFile | undefined {
    if (inode.type !== 'file') return undefined;
    const node = inode as TreeNode<D>;
    return new GeneratedFile(this.bytesOf(node), node, `/${node.path}`);
  }

  /** Fails with ENOENT in /proc, and with a permission error in the other generated filesystems. */
  create(dir: Inode, name: string, { type }: NewInode): Inode {
    if (type === 'dir' && this.source.mkdir) return this.source.mkdir(dir as TreeNode<D>, name);
    if (this.type === 'proc') throw new SysError('ENOENT');
    throw new SysError(type === 'dir' ? 'EPERM' : 'EACCES');
  }

  rmdir(dir: Inode, name: string): void {
    if (!this.source.rmdir) refuse();
    this.source.rmdir(dir as TreeNode<D>, name);
  }

  link = refuse;
  unlink = refuse;
  rename = refuse;

  setAttributes(): void {
    // Generated files store no attributes, so changes are ignored.
  }

  openInode(inode: Inode): Inode {
    return inode;
  }

  read(inode: Inode, offset: number, max: number): Uint8Array {
    if (inode.type !== 'file') return NO_BYTES;
    return this.bytesOf(inode as TreeNode<D>).subarray(offset, offset + max);
  }

  private bytesOf(node: TreeNode<D>): Uint8Array {
    return this.source.bytes?.(node) ?? encodeUtf8(this.source.text(node));
  }

  write(inode: Inode, _offset: number, data: Uint8Array): void {
    this.source.write(inode as TreeNode<D>, String.fromCharCode(...data));
  }

  truncate(): void {
    // Control files have no stored length, so there is nothing to truncate.
  }

  usage(): { readonly totalBytes: number; readonly freeBytes: number } {
    return this.source.backing?.usage() ?? { totalBytes: 0, freeBytes: 0 };
  }
}
