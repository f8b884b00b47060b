/**
 * The filesystem interface used by path resolution and file descriptors. Models Linux's `inode_operations`
 * and `super_operations`. Implemented by the engine's union filesystem, the memory filesystem, procfs and
 * devpts.
 *
 * Path resolution (walk.ts) and the system call handlers deal with permissions, mounts, symbolic links in
 * paths and read-only mounts; a filesystem only maintains its tree. Names are single components, never '.' or
 * '..'. All errors are thrown as `SysError`.
 */
import type { Description } from '../descriptors.ts';
import type { Process } from '../process.ts';
import type { OpenFile } from '../open-file.ts';
import type { DirEntry, FileStat, FileType, OpenFlags } from '../syscalls.ts';
import type { WaitQueue } from '../wait-queue.ts';
import type { FileContent } from './content.ts';

/**
 * A file, directory or other filesystem node. The same file must always be returned as the same object,
 * because mounts and working directories compare by identity.
 */
export interface Inode {
  /** One of the inode's names, if its filesystem keeps one. It saves a search of the parent directory. */
  readonly name?: string;
  readonly fs: FileSystem;
  readonly type: FileType;
  /** The owner of a file whose contents are written only when a process looks it up. */
  writer?: { flush(): void } | undefined;
}

/** Attributes for creating an inode. */
export interface NewInode {
  readonly type: FileType;
  /** Permission bits, with the umask already applied. */
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
  /** Target of a symbolic link. */
  readonly target?: string;
  /** Device number of a device node. */
  readonly rdev?: number;
}

export interface Attributes {
  readonly mode?: number;
  readonly uid?: number;
  readonly gid?: number;
  readonly atimeUs?: number;
  readonly mtimeUs?: number;
}

export interface FileSystem {
  /** "ext4", "overlay", "tmpfs", "proc": the third column of /proc/mounts. */
  readonly type: string;
  /** Device number that `stat` shows. */
  readonly dev: number;
  readonly root: Inode;
  stat(inode: Inode): FileStat;
  /** The part of `stat` that access checks need, for a filesystem whose `stat` is slow. */
  permissions?(inode: Inode): Pick<FileStat, 'type' | 'mode' | 'uid' | 'gid'>;
  lookup(dir: Inode, name: string): Inode | undefined;
  /** Entries in readdir order, without '.' and '..'. */
  entries(dir: Inode): readonly DirEntry[];
  /** A directory's parent. The root is its own parent; a removed directory has none (undefined). */
  parentOf(dir: Inode): Inode | undefined;
  readlink(inode: Inode): string;
  /**
   * Creates an inode. Throws EEXIST if the directory already has an entry with that name, even a dangling
   * symbolic link.
   */
  create(dir: Inode, name: string, made: NewInode): Inode;
  link(inode: Inode, dir: Inode, name: string): void;
  /** Unlinks anything but a directory. An inode without links survives while it is open. */
  unlink(dir: Inode, name: string): void;
  /** Removes a directory. Throws ENOTEMPTY if it still has entries. */
  rmdir(dir: Inode, name: string): void;
  /**
   * Moves an entry, replacing any existing target. Throws EISDIR, ENOTDIR, ENOTEMPTY or EXDEV as rename(2)
   * does.
   */
  rename(fromDir: Inode, fromName: string, toDir: Inode, toName: string): void;
  setAttributes(inode: Inode, attributes: Attributes): void;
  /**
   * Returns the inode that a new descriptor reads and writes. A union filesystem copies up here if `write` is
   * set, skipping the data if the file will be truncated. Other filesystems return the same inode.
   */
  openInode(inode: Inode, write: boolean, truncate?: boolean): Inode;
  /** Reads at most `max` bytes of a regular file; empty past its end. */
  read(inode: Inode, offset: number, max: number): Uint8Array;
  /** A regular file's current contents. Without this method, every write counts as synced. */
  contentOf?(inode: Inode): FileContent;
  /** Writes all the data or throws (ENOSPC). A gap is filled with zeros. */
  write(inode: Inode, offset: number, data: Uint8Array): void;
  truncate(inode: Inode, size: number): void;
  /** Reserves disk space for the first `size` bytes, or throws ENOSPC. */
  allocate?(inode: Inode, size: number): void;
  /**
   * Returns a wait queue that is woken once, on the next write to the file. Filesystems without this method
   * don't support change notifications.
   */
  watch?(inode: Inode): WaitQueue;
  usage(): { readonly totalBytes: number; readonly freeBytes: number };
  /** Opens files that are not plain bytes (procfs, devpts). */
  openSpecial?(inode: Inode, flags: OpenFlags, caller: Process): OpenFile | undefined;
  /** Resolves a procfs magic link, which leads to an open object rather than to a path (fd/N, root, cwd). */
  magicTarget?(inode: Inode): MagicTarget | undefined;
}

export interface MagicTarget {
  readonly description?: Description;
  readonly place?: { readonly mount: unknown; readonly inode: Inode };
}
