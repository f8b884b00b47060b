/**
 * Mounts and mount namespaces: which filesystem is visible at which path. Models `struct mount` and
 * `mnt_namespace`. Propagation is always private, as Docker sets it for containers.
 */
import { assert } from '../../../lib/base/index.ts';
import { SysError } from '../syscalls.ts';
import type { FileSystem, Inode } from './filesystem.ts';

/** An inode as seen through a mount (`struct path`). */
export interface VfsPath {
  readonly mount: Mount;
  readonly inode: Inode;
}

export function sameVfsPath(a: VfsPath, b: VfsPath): boolean {
  return a.mount === b.mount && a.inode === b.inode;
}

export interface MountOptions {
  readonly readOnly?: boolean;
  /** First column of /proc/mounts: a device, "overlay", "tmpfs". */
  readonly source: string;
  /** Additional options as /proc/mounts shows them: "lowerdir=...,upperdir=...". */
  readonly options?: string;
  /** The inode of the filesystem to mount; defaults to its root. */
  readonly root?: Inode;
  /** The path of the `root` inode within the filesystem, for /proc/PID/mountinfo. */
  readonly rootPath?: string;
  /** Absolute path of the mount point in its namespace. */
  readonly path?: string;
  /**
   * If true, the mount is left out of the mount table, so processes see it as part of the surrounding
   * filesystem.
   */
  readonly isHidden?: boolean;
}

export class Mount {
  readonly id: number;
  /** The mount that contains the mount point; undefined at the root of a namespace. */
  readonly parent: Mount | undefined;
  readonly mountPoint: Inode | undefined;
  readonly fs: FileSystem;
  /**
   * The inode visible at the mount point: the filesystem's root or, for a bind mount, a subdirectory or file.
   */
  readonly root: Inode;
  readonly rootPath: string;
  readOnly: boolean;
  readonly source: string;
  readonly options: string;
  readonly path: string;
  readonly isHidden: boolean;

  constructor(
    id: number,
    parent: Mount | undefined,
    mountPoint: Inode | undefined,
    fs: FileSystem,
    options: MountOptions,
  ) {
    this.id = id;
    this.parent = parent;
    this.mountPoint = mountPoint;
    this.fs = fs;
    this.root = options.root ?? fs.root;
    this.rootPath = options.rootPath ?? '/';
    this.readOnly = options.readOnly ?? false;
    this.source = options.source;
    this.options = options.options ?? '';
    this.path = options.path ?? '/';
    this.isHidden = options.isHidden ?? false;
  }

  get rootVfsPath(): VfsPath {
    return { mount: this, inode: this.root };
  }
}

/** Mount IDs as in /proc/PID/mountinfo, one sequence per node. */
export class MountIds {
  private last = 20;
  next(): number {
    this.last++;
    return this.last;
  }
}

export class MountNamespace {
  readonly id: number;
  private readonly ids: MountIds;
  /** The namespace's mounts, oldest first. */
  private list: Mount[] = [];
  /** The mounts, keyed by the inode of their mount point. */
  private readonly covering = new Map<Inode, Mount[]>();

  constructor(id: number, ids: MountIds, rootFs: FileSystem | undefined, options: MountOptions) {
    this.id = id;
    this.ids = ids;
    if (rootFs) this.list.push(new Mount(ids.next(), undefined, undefined, rootFs, options));
  }

  /** The mounts that are not hidden. */
  get mounts(): readonly Mount[] {
    return this.list.filter(({ isHidden }) => !isHidden);
  }

  get root(): Mount {
    return this.list[0]!;
  }

  /** Follows mounts at `place`, returning the root of whatever is mounted there. */
  enter(place: VfsPath): VfsPath {
    let at = place;
    for (;;) {
      const mount = this.covering.get(at.inode)?.find((m) => m.parent === at.mount);
      if (!mount) return at;
      at = mount.rootVfsPath;
    }
  }

  isMountPoint(place: VfsPath): boolean {
    return this.covering.get(place.inode)?.some((m) => m.parent === place.mount) ?? false;
  }

  /**
   * Mounts a filesystem. The location must be a result of `enter`, which follows existing mounts to the
   * topmost one.
   */
  mount(at: VfsPath, fs: FileSystem, options: MountOptions): Mount {
    const mount = new Mount(this.idFor(options), at.mount, at.inode, fs, options);
    assert(this.list.includes(at.mount), 'the place belongs to this namespace');
    this.add(mount);
    return mount;
  }

  private idFor({ isHidden = false }: { readonly isHidden?: boolean }): number {
    return isHidden ? 0 : this.ids.next();
  }

  private add(mount: Mount): void {
    this.list.push(mount);
    const point = mount.mountPoint;
    if (!point) return;
    const covers = this.covering.get(point);
    if (covers) covers.push(mount);
    else this.covering.set(point, [mount]);
  }

  /** Unmounts a filesystem. Throws EBUSY while there are submounts, and EINVAL for the root. */
  unmount(mount: Mount): void {
    const point = mount.mountPoint;
    if (!point) throw new SysError('EINVAL');
    if (this.list.some((other) => other.parent === mount)) throw new SysError('EBUSY');
    this.list = this.list.filter((other) => other !== mount);
    const covers = (this.covering.get(point) ?? []).filter((other) => other !== mount);
    if (covers.length === 0) this.covering.delete(point);
    else this.covering.set(point, covers);
  }

  /** Copies the mounts for a new namespace (`copy_mnt_ns`); `moved` maps each old mount to its copy. */
  copy(id: number, moved: Map<Mount, Mount>): MountNamespace {
    const made = new MountNamespace(id, this.ids, undefined, { source: '' });
    for (const mount of this.list) {
      const parent = mount.parent && moved.get(mount.parent);
      const copy = new Mount(this.idFor(mount), parent, mount.mountPoint, mount.fs, mount);
      moved.set(mount, copy);
      made.add(copy);
    }
    return made;
  }

  /** Goes up one level, crossing mount points. The root of the namespace is its own parent. */
  parentOf(place: VfsPath): VfsPath | undefined {
    let at = place;
    while (at.inode === at.mount.root) {
      const { parent, mountPoint } = at.mount;
      if (!parent || !mountPoint) return at;
      at = { mount: parent, inode: mountPoint };
    }
    const inode = at.inode.fs.parentOf(at.inode);
    return inode && { mount: at.mount, inode };
  }
}
