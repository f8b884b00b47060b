/**
 * An in-memory filesystem, used for the node's ext4 root, tmpfs, devtmpfs, volumes, and the writable layer of
 * the engine's union filesystem. Directories list entries in creation order. Reads don't update the access
 * time (noatime).
 */
import { NO_BYTES, oncePer } from '../../../lib/base/index.ts';
import { SysError } from '../syscalls.ts';
import type { DirEntry, FileStat, FileType } from '../syscalls.ts';
import type { WaitQueue } from '../wait-queue.ts';
import type { WallClock } from '../wall-clock.ts';
import { FileContent } from './content.ts';
import type { Disk } from './disk.ts';
import type { Attributes, FileSystem, Inode, NewInode } from './filesystem.ts';
import type { TmpfsPages } from './tmpfs-pages.ts';
import { Watches } from './watches.ts';

/**
 * A directory's reported size is one block on ext4. On tmpfs and mqueue, it is a fixed size per entry, including
 * '.' and '..'.
 */
const DIRECTORY_BYTES = 4096;
const TMPFS_ENTRY_BYTES = 20;
/** ext4's limit of hard links. */
const LINKS_MAX = 65000;

/** Files that root owns, which many filesystems can share. The list must be frozen. */
export type SharedFiles = readonly {
  readonly name: string;
  readonly mode: number;
  readonly data: Uint8Array;
}[];

interface Preinstalled {
  readonly files: SharedFiles;
  /** The first file's inode number. */
  readonly ino: number;
  readonly atUs: number;
  /** The inodes of the files that have been looked up, by index. */
  readonly made: Map<number, MemoryInode>;
}

const indexesOf = oncePer((files: SharedFiles) => new Map(files.map(({ name }, i) => [name, i])));

export class MemoryInode implements Inode {
  readonly fs: MemoryFileSystem;
  readonly ino: number;
  readonly type: FileType;
  public mode: number;
  public uid: number;
  public gid: number;
  readonly target: string;
  readonly rdev: number;
  nlink = 1;
  content: FileContent | undefined;
  /** The map is created with the first entry, because most mount points stay empty. */
  private children: Map<string, MemoryInode> | undefined;
  /** The files in this directory that aren't among its `children` yet. */
  shared: Preinstalled | undefined;
  /** For a directory: its parent; undefined after it is removed. */
  parent: MemoryInode | undefined;
  atimeUs: number;
  mtimeUs: number;
  ctimeUs: number;

  constructor(
    fs: MemoryFileSystem,
    ino: number,
    type: FileType,
    mode: number,
    uid: number,
    gid: number,
    target: string,
    rdev: number,
    nowUs: number,
  ) {
    this.fs = fs;
    this.ino = ino;
    this.type = type;
    this.mode = mode;
    this.uid = uid;
    this.gid = gid;
    this.target = target;
    this.rdev = rdev;
    this.atimeUs = nowUs;
    this.mtimeUs = nowUs;
    this.ctimeUs = nowUs;
    if (type === 'file') this.content = FileContent.shared(NO_BYTES);
    if (type === 'dir') this.nlink = 2;
  }

  /** A directory's entries. The first access creates the inodes of its shared files. */
  get entries(): Map<string, MemoryInode> | undefined {
    const { shared } = this;
    if (!shared) return this.children;
    this.shared = undefined;
    shared.files.forEach(({ name }, i) => this.add(name, this.sharedFile(shared, i)));
    return this.children;
  }

  /** Finds one entry, without creating the inodes of the other shared files. */
  child(name: string): MemoryInode | undefined {
    const { shared } = this;
    const index = shared && indexesOf(shared.files).get(name);
    return index === undefined ? this.children?.get(name) : this.sharedFile(shared!, index);
  }

  private sharedFile({ files, ino, atUs, made }: Preinstalled, index: number): MemoryInode {
    let file = made.get(index);
    if (!file) {
      const { mode, data } = files[index]!;
      file = new MemoryInode(this.fs, ino + index, 'file', mode, 0, 0, '', 0, atUs);
      file.content = FileContent.shared(data);
      made.set(index, file);
    }
    return file;
  }

  add(name: string, node: MemoryInode): void {
    (this.children = this.entries ?? new Map<string, MemoryInode>()).set(name, node);
  }
}

export interface MemoryFileSystemOptions {
  readonly type: string;
  readonly dev: number;
  readonly clock: WallClock;
  /** The disk to allocate space from. Without one, usage is not tracked. */
  readonly disk?: Disk;
  /** Set if the files take the node's memory. */
  readonly pages?: TmpfsPages;
  /** Permission bits of the root directory. */
  readonly rootMode?: number;
}

export class MemoryFileSystem implements FileSystem {
  readonly type: string;
  readonly dev: number;
  readonly root: MemoryInode;
  private clock: WallClock;
  private disk: Disk | undefined;
  private readonly pages: TmpfsPages | undefined;
  /** Space used on the filesystem's disk. */
  private usedBytes = 0;
  private reservedBytes = 0;
  private lastIno = 1;
  private readonly watches = new Watches();

  constructor(options: MemoryFileSystemOptions) {
    this.type = options.type;
    this.dev = options.dev;
    this.clock = options.clock;
    this.disk = options.disk;
    this.pages = options.pages;
    this.root = this.make({ type: 'dir', mode: options.rootMode ?? 0o755, uid: 0, gid: 0 });
    this.root.parent = this.root;
  }

  /** Rebinds to a new clock and new disk accounting after the node reboots. */
  rebind(clock: WallClock, disk: Disk | undefined): void {
    this.clock = clock;
    this.disk = disk;
    if (!disk) return;
    disk.usedBytes += this.usedBytes + this.reservedBytes;
    disk.storedBytes += this.usedBytes;
  }

  private take(bytes: number, reserved: number): void {
    if (!this.disk) return;
    this.disk.store(bytes, reserved);
    this.reservedBytes += reserved;
    this.usedBytes += bytes;
  }

  private make(made: NewInode): MemoryInode {
    this.lastIno++;
    return new MemoryInode(
      this,
      this.lastIno,
      made.type,
      made.mode,
      made.uid,
      made.gid,
      made.target ?? '',
      made.rdev ?? 0,
      this.clock.now(),
    );
  }

  stat(inode: Inode): FileStat {
    const node = inode as MemoryInode;
    let size = 0;
    if (node.type === 'file') size = node.content!.size;
    else if (node.type === 'dir') size = this.directoryBytes(node);
    else if (node.type === 'symlink') size = node.target.length;
    return {
      type: node.type,
      dev: this.dev,
      ino: node.ino,
      mode: node.mode,
      nlink: node.nlink,
      uid: node.uid,
      gid: node.gid,
      size,
      mtimeUs: node.mtimeUs,
      atimeUs: node.atimeUs,
      ctimeUs: node.ctimeUs,
      rdev: node.rdev,
      ...(node.content?.omitted ? { omittedBytes: node.content.omitted } : undefined),
    };
  }

  private directoryBytes(node: MemoryInode): number {
    if (!['tmpfs', 'mqueue'].includes(this.type)) return DIRECTORY_BYTES;
    return ((node.entries?.size ?? 0) + 2) * TMPFS_ENTRY_BYTES;
  }

  lookup(dir: Inode, name: string): MemoryInode | undefined {
    return (dir as MemoryInode).child(name);
  }

  entries(dir: Inode): readonly DirEntry[] {
    const list: DirEntry[] = [];
    for (const [name, node] of (dir as MemoryInode).entries ?? [])
      list.push({ name, type: node.type });
    return list;
  }

  parentOf(dir: Inode): MemoryInode | undefined {
    return (dir as MemoryInode).parent;
  }

  readlink(inode: Inode): string {
    return (inode as MemoryInode).target;
  }

  create(dir: Inode, name: string, made: NewInode): MemoryInode {
    const parent = this.writableDirectory(dir);
    if (parent.entries?.has(name)) throw new SysError('EEXIST');
    // On ext4, a directory needs a block, but an empty file doesn't.
    const needsBlock = made.type === 'dir' && this.type === 'ext4';
    if (this.disk?.full || (needsBlock && this.disk?.freeBytes === 0)) throw new SysError('ENOSPC');
    const node = this.make(made);
    parent.add(name, node);
    if (node.type === 'dir') {
      node.parent = parent;
      parent.nlink++;
    }
    this.touch(parent);
    return node;
  }

  /** Adds files with new names to a directory. They take no memory until they are looked up or listed. */
  preinstall(dir: Inode, files: SharedFiles): void {
    const parent = this.writableDirectory(dir);
    const { entries } = parent;
    if (entries && files.some(({ name }) => entries.has(name))) throw new SysError('EEXIST');
    this.take(
      files.reduce((sum, { data }) => sum + data.length, 0),
      0,
    );
    parent.shared = { files, ino: this.lastIno + 1, atUs: this.clock.now(), made: new Map() };
    this.lastIno += files.length;
    this.touch(parent);
  }

  /** Returns the directory to add an entry to. Throws if the directory has been removed. */
  private writableDirectory(dir: Inode): MemoryInode {
    const node = dir as MemoryInode;
    if (!node.parent) throw new SysError('ENOENT');
    return node;
  }

  link(inode: Inode, dir: Inode, name: string): void {
    const node = inode as MemoryInode;
    const parent = this.writableDirectory(dir);
    if (node.fs !== this) throw new SysError('EXDEV');
    if (node.type === 'dir') throw new SysError('EPERM');
    if (parent.entries?.has(name)) throw new SysError('EEXIST');
    if (node.nlink === 0) throw new SysError('ENOENT');
    if (node.nlink >= LINKS_MAX) throw new SysError('EMLINK');
    node.nlink++;
    node.ctimeUs = this.clock.now();
    parent.add(name, node);
    this.touch(parent);
  }

  unlink(dir: Inode, name: string): void {
    const parent = dir as MemoryInode;
    const node = parent.entries?.get(name);
    if (!node) throw new SysError('ENOENT');
    if (node.type === 'dir') throw new SysError('EISDIR');
    parent.entries!.delete(name);
    this.dropName(node);
    this.touch(parent);
  }

  private dropName(node: MemoryInode): void {
    if (node.nlink === 1 && node.content)
      this.grow(node, -node.content.stored(), -node.content.reserved());
    node.nlink--;
    node.ctimeUs = this.clock.now();
  }

  rmdir(dir: Inode, name: string): void {
    const parent = dir as MemoryInode;
    const node = parent.entries?.get(name);
    if (!node) throw new SysError('ENOENT');
    if (node.type !== 'dir') throw new SysError('ENOTDIR');
    if (node.entries?.size) throw new SysError('ENOTEMPTY');
    parent.entries!.delete(name);
    node.parent = undefined;
    node.nlink = 0;
    parent.nlink--;
    this.touch(parent);
  }

  rename(fromDir: Inode, fromName: string, toDir: Inode, toName: string): void {
    const from = fromDir as MemoryInode;
    const to = this.writableDirectory(toDir);
    if (to.fs !== this) throw new SysError('EXDEV');
    const node = from.entries?.get(fromName);
    if (!node) throw new SysError('ENOENT');
    const there = to.entries?.get(toName);
    if (there === node) return;
    if (node.type === 'dir') {
      for (let up: MemoryInode | undefined = to; up && up !== this.root; up = up.parent)
        if (up === node) throw new SysError('EINVAL');
    }
    if (there) this.replace(to, toName, there, node);
    from.entries!.delete(fromName);
    to.add(toName, node);
    if (node.type === 'dir') {
      node.parent = to;
      from.nlink--;
      to.nlink++;
    }
    node.ctimeUs = this.clock.now();
    this.touch(from);
    this.touch(to);
  }

  private replace(dir: MemoryInode, name: string, there: MemoryInode, node: MemoryInode): void {
    if (there.type === 'dir') {
      if (node.type !== 'dir') throw new SysError('EISDIR');
      this.rmdir(dir, name);
    } else {
      if (node.type === 'dir') throw new SysError('ENOTDIR');
      this.unlink(dir, name);
    }
  }

  setAttributes(inode: Inode, attributes: Attributes): void {
    const node = inode as MemoryInode;
    node.mode = attributes.mode ?? node.mode;
    node.uid = attributes.uid ?? node.uid;
    node.gid = attributes.gid ?? node.gid;
    node.atimeUs = attributes.atimeUs ?? node.atimeUs;
    node.mtimeUs = attributes.mtimeUs ?? node.mtimeUs;
    node.ctimeUs = this.clock.now();
  }

  openInode(inode: Inode, _write: boolean): Inode {
    return inode;
  }

  read(inode: Inode, offset: number, max: number): Uint8Array {
    return (inode as MemoryInode).content?.read(offset, max) ?? NO_BYTES;
  }

  contentOf(inode: Inode): FileContent {
    return (inode as MemoryInode).content!;
  }

  write(inode: Inode, offset: number, data: Uint8Array): void {
    const node = inode as MemoryInode;
    const content = (node.content = node.content!.writable());
    this.grow(
      node,
      content.spaceToWrite(offset, data.length),
      content.reservedToWrite(offset, data),
    );
    content.write(offset, data);
    this.touch(node);
  }

  /** Replaces a file's contents with a byte array that is shared with other files (copy-on-write). */
  share(inode: Inode, data: Uint8Array): void {
    const node = inode as MemoryInode;
    const before = node.content!;
    const after = FileContent.shared(data);
    this.grow(node, data.length - before.stored(), after.reserved() - before.reserved());
    node.content = after;
    this.touch(node);
  }

  truncate(inode: Inode, size: number): void {
    const node = inode as MemoryInode;
    const content = (node.content = node.content!.writable());
    this.grow(node, content.spaceToTruncate(size), content.reservedToTruncate(size));
    content.truncate(size);
    this.touch(node);
  }

  allocate(inode: Inode, size: number): void {
    const node = inode as MemoryInode;
    const content = (node.content = node.content!.writable());
    this.grow(node, 0, content.spaceToAllocate(size));
    content.allocate(size);
    this.touch(node);
  }

  /** Adds a file's growth to the disk usage, unless the file has been unlinked. */
  private grow(node: MemoryInode, bytes: number, reserved: number): void {
    if (node.nlink === 0) return;
    this.take(bytes, reserved);
    if (this.pages?.charge(node, bytes + reserved) !== false) return;
    this.take(-bytes, -reserved);
    throw new SysError('ENOMEM');
  }

  private touch(node: MemoryInode): void {
    node.mtimeUs = this.clock.now();
    node.ctimeUs = node.mtimeUs;
    this.watches.written(node);
  }

  watch(inode: Inode): WaitQueue {
    return this.watches.of(inode);
  }

  usage(): { readonly totalBytes: number; readonly freeBytes: number } {
    if (!this.disk) return { totalBytes: 0, freeBytes: 0 };
    return { totalBytes: this.disk.totalBytes, freeBytes: this.disk.freeBytes };
  }
}
