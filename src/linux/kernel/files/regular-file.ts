/** Descriptors of regular files and directories: an inode and an offset. */
import { NO_BYTES } from '../../../lib/base/index.ts';
import { attempt } from '../attempt.ts';
import { UNCONFINED, limitOf, type Confinement } from '../confinement.ts';
import type { OpenFile, Readiness } from '../open-file.ts';
import { SysError } from '../syscalls.ts';
import type { FileStat, OpenFlags } from '../syscalls.ts';
import { WaitQueue } from '../wait-queue.ts';
import type { Inode } from './filesystem.ts';
import type { MountNamespace, VfsPath } from './mounts.ts';
import type { PageCache } from './page-cache.ts';
import { pathOf } from './walk.ts';

/** Where a file was opened, so its path can be reported on demand. */
export interface OpenedAt {
  readonly namespace: MountNamespace;
  readonly root: VfsPath;
  readonly parent: VfsPath;
  readonly name: string;
}

/**
 * An open regular file. Files are always ready and nothing ever blocks on them, so all share one wait queue.
 */
export class RegularFile implements OpenFile {
  readonly place: VfsPath;
  /** The inode used for reads and writes. On a union filesystem, it belongs to the layer that holds the data. */
  private readonly data: Inode;
  private readonly flags: OpenFlags;
  private readonly openedAt: OpenedAt;
  private readonly cache: PageCache;
  readonly waitQueue = new WaitQueue();
  private offset = 0;

  constructor(place: VfsPath, data: Inode, flags: OpenFlags, openedAt: OpenedAt, cache: PageCache) {
    this.place = place;
    this.data = data;
    this.flags = flags;
    this.openedAt = openedAt;
    this.cache = cache;
  }

  private get isDirectory(): boolean {
    return this.place.inode.type === 'dir';
  }

  read(max: number): Uint8Array {
    if (this.isDirectory) throw new SysError('EISDIR');
    const bytes = this.data.fs.read(this.data, this.offset, max);
    this.offset += bytes.length;
    return bytes;
  }

  lengthTo(last: number, max: number): number {
    if (this.isDirectory) return 0;
    const bytes = this.data.fs.read(this.data, this.offset, max);
    return bytes.indexOf(last) + 1 || bytes.length;
  }

  write(bytes: Uint8Array, writer?: { readonly confinement: Confinement }): number {
    if (bytes.length === 0) return 0;
    if (this.flags.append) this.offset = this.stat().size;
    const [limit] = limitOf(writer?.confinement ?? UNCONFINED, 'fsize');
    if (this.offset >= limit) throw new SysError('EFBIG');
    const part = bytes.subarray(0, limit - this.offset);
    this.noteWrite();
    this.data.fs.write(this.data, this.offset, part);
    this.offset += part.length;
    return part.length;
  }

  /** The whole file, unless it's longer than `max`. */
  contents(max: number): Uint8Array | undefined {
    return this.stat().size > max ? undefined : this.data.fs.read(this.data, 0, max);
  }

  readiness(): Readiness {
    return { read: true, write: true };
  }

  /** For a reader that had reached the end of the file: true if the file has since grown or been truncated. */
  get hasChanged(): boolean {
    return this.stat().size !== this.offset;
  }

  /**
   * Returns a wait queue that is woken when the file next changes, or undefined if the filesystem doesn't
   * support watching.
   */
  watch(): WaitQueue | undefined {
    return this.data.fs.watch?.(this.data);
  }

  stat(): FileStat {
    const { inode } = this.place;
    const stat = inode.fs.stat(inode);
    if (this.data === inode) return stat;
    return { ...stat, size: this.data.fs.stat(this.data).size };
  }

  describe(): string {
    const { namespace, root, parent, name } = this.openedAt;
    const folder = this.isDirectory ? this.place : parent;
    // A remote filesystem can't always be asked, and describing a file must not make a call fail.
    const found = attempt(() => pathOf(namespace, root, folder));
    let path = typeof found === 'string' ? found : '/';
    if (!this.isDirectory) path = path === '/' ? `/${name}` : `${path}/${name}`;
    return this.stat().nlink === 0 ? `${path} (deleted)` : path;
  }

  seek(offset: number, whence: 'set' | 'cur' | 'end'): number {
    const base = whence === 'set' ? 0 : whence === 'cur' ? this.offset : this.stat().size;
    if (base + offset < 0) throw new SysError('EINVAL');
    this.offset = base + offset;
    return this.offset;
  }

  truncate(size: number): void {
    if (this.isDirectory) throw new SysError('EINVAL');
    this.noteWrite();
    this.data.fs.truncate(this.data, size);
  }

  sync(): void {
    this.cache.sync(this.data);
  }

  private noteWrite(): void {
    const { cached } = this.flags;
    if (cached === undefined) this.sync();
    else this.cache.noteWrite(this.data, this, cached);
  }

  allocate(size: number): void {
    const { fs } = this.data;
    if (!fs.allocate) throw new SysError('ENOTSUP');
    const error = attempt(() => fs.allocate!(this.data, size));
    if (!(error instanceof SysError)) return;
    // If the space ran out, allocate whatever is left, because a failed fallocate on ext4 keeps its blocks and
    // leaves the disk full. tmpfs frees them instead.
    if (error.errno === 'ENOSPC' && fs.type !== 'tmpfs')
      fs.allocate(this.data, Math.min(size, this.stat().size + fs.usage().freeBytes));
    throw error;
  }

  close(): void {
    // Nothing to free: an unlinked inode is garbage collected once nothing refers to it.
  }
}

/** A file whose contents are generated when it is opened (procfs). */
export class GeneratedFile implements OpenFile {
  private readonly bytes: Uint8Array;
  private readonly inode: Inode;
  private readonly path: string;
  readonly waitQueue = new WaitQueue();
  private offset = 0;

  constructor(bytes: Uint8Array, inode: Inode, path: string) {
    this.bytes = bytes;
    this.inode = inode;
    this.path = path;
  }

  read(max: number): Uint8Array {
    const part = this.bytes.subarray(this.offset, this.offset + max);
    this.offset += part.length;
    return part.length === 0 ? NO_BYTES : part;
  }

  write(data: Uint8Array): number {
    this.inode.fs.write(this.inode, 0, data);
    return data.length;
  }

  readiness(): Readiness {
    return { read: true, write: true };
  }

  stat(): FileStat {
    return this.inode.fs.stat(this.inode);
  }

  describe(): string {
    return this.path;
  }

  seek(offset: number, whence: 'set' | 'cur' | 'end'): number {
    const base = whence === 'set' ? 0 : whence === 'cur' ? this.offset : this.bytes.length;
    if (base + offset < 0) throw new SysError('EINVAL');
    this.offset = base + offset;
    return this.offset;
  }

  close(): void {
    // Closing this file requires no cleanup.
  }
}
