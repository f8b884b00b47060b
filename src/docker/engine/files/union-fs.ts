/**
 * A container's union filesystem: read-only image layers below, one writable directory above, whiteouts for
 * deleted files, and copy-up before the first change. Models Linux overlayfs (fs/overlayfs) as Docker's
 * overlay2 driver mounts it (no index, redirect_dir, metacopy, xino): renaming a directory that has lower
 * parts fails with EXDEV, and copy-up breaks a hard link.
 *
 * Known differences: access times stay as they were set, and a memory mapping made before a copy-up is not
 * modeled.
 */
import { NO_BYTES, assert, encodeUtf8, omittedIn } from '../../../lib/base/index.ts';
import {
  FileContent,
  SysError,
  Watches,
  type Attributes,
  type DirEntry,
  Disk,
  type FileStat,
  type FileSystem,
  type Inode,
  type NewInode,
  type WaitQueue,
  type WallClock,
} from '../../../linux/kernel/index.ts';
import type { LayerNode } from '../../content/index.ts';
import { paddingBelow } from './blocks.ts';
import { copyUpCostUs } from './copy-up-cost.ts';
import { lowersUnder } from './lower-lookup.ts';
import { UnionInode, UpperNode, type UpperSpec } from './union-inode.ts';
import { bytesBelow } from './upper-tree.ts';

/** Maximum number of negative lookups that a directory caches. */
const MAX_ABSENT = 1024;

/**
 * Notified when a file is copied up, so that the UI can show it. It must be a class instance, because a closure
 * can't be cloned along with the node.
 */
export interface CopyUpWatcher {
  copiedUp(fs: UnionFs, path: string, type: UnionInode['type'], bytes: number, us: number): void;
}

export class UnionFs implements FileSystem {
  readonly dev: number;
  /** The read-only image layers, topmost first. */
  readonly layers: readonly LayerNode[];
  private clock: WallClock;
  private disk: Disk;
  readonly type = 'overlay';
  readonly root: UnionInode;
  watcher: CopyUpWatcher | undefined;
  private nextIno = 1;
  private readonly watches = new Watches();
  /** Inode numbers of hard-linked lower files, so that all their names report the same number. */
  private readonly linkedInos = new Map<LayerNode, number>();
  /** The inode that all of this mount's whiteouts (markers for deleted files) are hard links to. */
  private whiteout: UpperNode | undefined;

  constructor(dev: number, layers: readonly LayerNode[], clock: WallClock, disk: Disk) {
    this.dev = dev;
    this.layers = layers;
    this.clock = clock;
    this.disk = disk;
    // The storage driver creates a fresh upper directory, so `/` gets that directory's owner and mode, not
    // those of a lower layer's root.
    const upper = this.newNode({ type: 'dir', mode: 0o755, uid: 0, gid: 0 });
    this.root = new UnionInode(this, 'dir', this.nextIno++, undefined, '', upper, layers);
  }

  /** Connects the filesystem to the node's new clock and disk objects after a reboot. */
  rebind(clock: WallClock, disk: Disk, watcher: CopyUpWatcher | undefined): void {
    this.clock = clock;
    this.moveTo(disk);
    this.watcher = watcher;
  }

  private newNode(made: NewInode & { readonly mtimeUs?: number }): UpperNode {
    const nowUs = this.clock.now();
    const content = made.type === 'file' ? new FileContent() : undefined;
    return new UpperNode({ mtimeUs: nowUs, ...made, nowUs, content });
  }

  // --- reading

  stat(inode: Inode): FileStat {
    const at = inode as UnionInode;
    const { top } = at;
    const omittedBytes =
      top instanceof UpperNode ? top.content?.omitted : omittedIn(top.data).bytes;
    return {
      type: at.type,
      dev: this.dev,
      ino: at.ino,
      mode: top.mode,
      nlink: linksOf(at),
      uid: top.uid,
      gid: top.gid,
      size: sizeOf(top, at.type),
      mtimeUs: top.mtimeUs,
      atimeUs: top instanceof UpperNode ? top.atimeUs : top.mtimeUs,
      ctimeUs: top instanceof UpperNode ? top.ctimeUs : top.mtimeUs,
      rdev: top.rdev ?? 0,
      ...(omittedBytes ? { omittedBytes } : undefined),
    };
  }

  /** Unlike `stat`, doesn't count a directory's subdirectories. */
  permissions(inode: Inode) {
    const { mode, uid, gid } = (inode as UnionInode).top;
    return { type: inode.type, mode, uid, gid };
  }

  lookup(dir: Inode, name: string): UnionInode | undefined {
    const at = dir as UnionInode;
    const known = at.known?.get(name);
    if (known) return known;
    const upper = at.upper?.children!.get(name);
    if (upper?.whiteout || (!upper && at.absentBelow?.has(name))) return undefined;
    const hides = upper !== undefined && (upper.type !== 'dir' || upper.opaque);
    const lowers = hides ? [] : lowersUnder(at.lowers, name, upper !== undefined);
    if (!upper && lowers.length === 0) {
      if (!at.absentBelow || at.absentBelow.size >= MAX_ABSENT) at.absentBelow = new Set();
      at.absentBelow.add(name);
      return undefined;
    }
    const type = upper?.type ?? lowers[0]!.type;
    const inode = new UnionInode(this, type, this.inoOf(lowers[0]), at, name, upper, lowers);
    (at.known ??= new Map()).set(name, inode);
    return inode;
  }

  private inoOf(lower: LayerNode | undefined): number {
    if (!lower || (lower.nlink ?? 1) < 2) return this.nextIno++;
    let ino = this.linkedInos.get(lower);
    if (ino === undefined) {
      ino = this.nextIno++;
      this.linkedInos.set(lower, ino);
    }
    return ino;
  }

  entries(dir: Inode): readonly DirEntry[] {
    const at = dir as UnionInode;
    // A directory that exists in only one layer is listed as is, including whiteouts.
    return this.list(at, at.isMerged);
  }

  private list(at: UnionInode, filtered: boolean): DirEntry[] {
    const seen = new Set<string>();
    const out: DirEntry[] = [];
    for (const layer of [at.upper, ...at.lowers]) {
      for (const [name, node] of layer?.children ?? []) {
        if (seen.has(name)) continue;
        seen.add(name);
        if (!filtered || !node.whiteout) out.push({ name, type: node.type });
      }
    }
    return out;
  }

  parentOf(dir: Inode): UnionInode | undefined {
    const at = dir as UnionInode;
    return at === this.root ? at : at.parent;
  }

  readlink(inode: Inode): string {
    return (inode as UnionInode).top.target ?? '';
  }

  openInode(inode: Inode, write: boolean, truncate = false): Inode {
    if (write) this.copyUp(inode as UnionInode, !truncate);
    return inode;
  }

  read(inode: Inode, offset: number, max: number): Uint8Array {
    const { upper, lowers } = inode as UnionInode;
    if (upper) return upper.content?.read(offset, max) ?? NO_BYTES;
    const data = lowers[0]!.data ?? NO_BYTES;
    return offset >= data.length ? NO_BYTES : data.subarray(offset, offset + max);
  }

  xattrs(inode: Inode): ReadonlyMap<string, string> {
    return (inode as UnionInode).top.xattrs ?? NO_XATTRS;
  }

  // --- creating and removing names

  create(dir: Inode, name: string, made: NewInode): UnionInode {
    const at = dir as UnionInode;
    this.requireLiving(at);
    if (this.lookup(at, name)) throw new SysError('EEXIST');
    // A character device with number 0 is a whiteout, which only deleting a file may create.
    if (made.type === 'char' && made.rdev === 0) throw new SysError('EPERM');
    const parent = this.copyUp(at);
    const node = this.newNode(inherit(parent, made));
    // A directory created over a whiteout is opaque, so that it does not reveal what the whiteout hid.
    if (made.type === 'dir') node.opaque = parent.children!.get(name)?.whiteout ?? false;
    parent.children!.set(name, node);
    this.touch(parent);
    const inode = new UnionInode(this, made.type, this.nextIno++, at, name, node, []);
    (at.known ??= new Map()).set(name, inode);
    return inode;
  }

  /** Entries cannot be created in a removed directory. */
  private requireLiving(dir: UnionInode): void {
    if (dir !== this.root && !dir.parent) throw new SysError('ENOENT');
  }

  link(inode: Inode, dir: Inode, name: string): void {
    const at = dir as UnionInode;
    const from = inode as UnionInode;
    this.requireLiving(at);
    if (this.lookup(at, name)) throw new SysError('EEXIST');
    if (from.type === 'dir') throw new SysError('EPERM');
    if (linksOf(from) === 0) throw new SysError('ENOENT');
    const node = this.copyUp(from);
    const parent = this.copyUp(at);
    parent.children!.set(name, node);
    node.nlink++;
    node.ctimeUs = this.clock.now();
    this.touch(parent);
    (at.known ??= new Map()).set(name, from);
  }

  unlink(dir: Inode, name: string): void {
    const inode = this.lookup(dir, name);
    if (!inode) throw new SysError('ENOENT');
    if (inode.type === 'dir') throw new SysError('EISDIR');
    this.remove(dir as UnionInode, name, inode);
  }

  rmdir(dir: Inode, name: string): void {
    const inode = this.lookup(dir, name);
    if (!inode) throw new SysError('ENOENT');
    if (inode.type !== 'dir') throw new SysError('ENOTDIR');
    this.requireEmpty(inode);
    this.remove(dir as UnionInode, name, inode);
  }

  /** Throws ENOTEMPTY unless the directory is empty. Whiteouts do not count as entries. */
  private requireEmpty(dir: UnionInode): void {
    if (this.list(dir, true).length > 0) throw new SysError('ENOTEMPTY');
  }

  private remove(dir: UnionInode, name: string, inode: UnionInode): void {
    const parent = this.copyUp(dir);
    const upper = parent.children!.get(name);
    if (upper) {
      parent.children!.delete(name);
      upper.nlink--;
      upper.ctimeUs = this.clock.now();
      if (upper.nlink === 0 && upper.content)
        this.disk.store(-upper.content.stored(), -upper.content.reserved());
    }
    // A deleted file from a lower layer stays unchanged for processes that still have it open.
    if (inode.type === 'dir' || !upper) inode.parent = undefined;
    dir.known?.delete(name);
    this.whiteOut(dir, name);
    this.touch(parent);
  }

  /** Hides the lower layers' entries with this name. */
  private whiteOut(dir: UnionInode, name: string): void {
    if (lowersUnder(dir.lowers, name, false).length === 0) return;
    const nowUs = this.clock.now();
    const spec: UpperSpec = { type: 'char', mode: 0, uid: 0, gid: 0, mtimeUs: nowUs, nowUs };
    this.whiteout ??= new UpperNode(spec, true);
    dir.upper!.children!.set(name, this.whiteout);
  }

  rename(fromDir: Inode, fromName: string, toDir: Inode, toName: string): void {
    const from = fromDir as UnionInode;
    const to = toDir as UnionInode;
    const inode = this.lookup(from, fromName);
    if (!inode) throw new SysError('ENOENT');
    this.requireLiving(to);
    const target = this.lookup(to, toName);
    if (isWithin(to, inode)) throw new SysError('EINVAL');
    if (target && isWithin(from, target)) throw new SysError('ENOTEMPTY');
    if (target === inode) return;
    if (target?.type === 'dir' && inode.type !== 'dir') throw new SysError('EISDIR');
    if (target && target.type !== 'dir' && inode.type === 'dir') throw new SysError('ENOTDIR');
    if (inode.type === 'dir' && inode.lowers.length > 0) throw new SysError('EXDEV');
    if (target?.type === 'dir' && target.lowers.length > 0) this.requireEmpty(target);
    const node = this.copyUp(inode);
    const source = this.copyUp(from);
    const parent = this.copyUp(to);
    // A directory that moves into a merged directory becomes opaque, so that it doesn't merge with a lower one
    // of the same name. It stays opaque even if the rename then fails because the target directory is not empty.
    if (inode.type === 'dir' && to.lowers.length > 0) node.opaque = true;
    if (target?.type === 'dir') this.rmdir(to, toName);
    else if (target) this.unlink(to, toName);
    source.children!.delete(fromName);
    from.known?.delete(fromName);
    this.whiteOut(from, fromName);
    parent.children!.set(toName, node);
    (to.known ??= new Map()).set(toName, inode);
    inode.parent = to;
    inode.name = toName;
    node.ctimeUs = this.clock.now();
    this.touch(source);
    this.touch(parent);
  }

  // --- changing attributes and contents

  setAttributes(inode: Inode, attributes: Attributes): void {
    const node = this.copyUp(inode as UnionInode);
    node.mode = attributes.mode ?? node.mode;
    node.uid = attributes.uid ?? node.uid;
    node.gid = attributes.gid ?? node.gid;
    node.atimeUs = attributes.atimeUs ?? node.atimeUs;
    node.mtimeUs = attributes.mtimeUs ?? node.mtimeUs;
    node.ctimeUs = this.clock.now();
  }

  /** Sets an extended attribute, or removes it if `value` is undefined. */
  setXattr(inode: Inode, name: string, value: string | undefined): void {
    if (value === undefined && !this.xattrs(inode).has(name)) throw new SysError('ENODATA');
    const node = this.copyUp(inode as UnionInode);
    const changed = new Map(node.xattrs);
    if (value === undefined) changed.delete(name);
    else changed.set(name, value);
    node.xattrs = changed;
    node.ctimeUs = this.clock.now();
  }

  watch(inode: Inode): WaitQueue {
    return this.watches.of((inode as UnionInode).upper ?? inode);
  }

  contentOf(inode: Inode): FileContent {
    const { top } = inode as UnionInode;
    return top instanceof UpperNode ? top.content! : new FileContent(top.data);
  }

  write(inode: Inode, offset: number, data: Uint8Array): void {
    const node = this.copyUp(inode as UnionInode);
    this.chargeDisk(
      node,
      node.content!.spaceToWrite(offset, data.length),
      node.content!.reservedToWrite(offset, data),
    );
    node.content!.write(offset, data);
    this.touch(node);
    this.watches.written(node, inode);
  }

  truncate(inode: Inode, size: number): void {
    const node = this.copyUp(inode as UnionInode);
    this.chargeDisk(
      node,
      node.content!.spaceToTruncate(size),
      node.content!.reservedToTruncate(size),
    );
    node.content!.truncate(size);
    this.touch(node);
    this.watches.written(node, inode);
  }

  allocate(inode: Inode, size: number): void {
    const node = this.copyUp(inode as UnionInode);
    this.chargeDisk(node, 0, node.content!.spaceToAllocate(size));
    node.content!.allocate(size);
    this.touch(node);
  }

  /** Charges disk space, except for an unlinked file, whose space was already released. */
  private chargeDisk(node: UpperNode, bytes: number, reserved: number): void {
    if (node.nlink > 0) this.disk.store(bytes, reserved);
  }

  private touch(node: UpperNode): void {
    node.mtimeUs = this.clock.now();
    node.ctimeUs = node.mtimeUs;
  }

  usage(): { readonly totalBytes: number; readonly freeBytes: number } {
    return { totalBytes: this.disk.totalBytes, freeBytes: this.disk.freeBytes };
  }

  /** The size of the container's writable layer, which the API reports as `SizeRw`. */
  upperBytes(): number {
    return bytesBelow(this.root.upper!);
  }

  /** The size of the upper layer, counted in whole disk blocks. */
  upperBlocks(): number {
    return this.upperBytes() + paddingBelow(this.root.upper!);
  }

  /** Releases the upper layer's disk space. Later writes don't count toward the node's disk. */
  release(): void {
    this.moveTo(new Disk(this.disk.totalBytes));
  }

  /** Charges the upper layer to another disk, such as that of a rebooted kernel. */
  moveTo(disk: Disk): void {
    if (disk === this.disk) return;
    const stored = bytesBelow(this.root.upper!, ({ content }) => content?.stored());
    const reserved = bytesBelow(this.root.upper!, ({ content }) => content?.reserved());
    this.disk.store(-stored, -reserved);
    this.disk = disk;
    disk.usedBytes += stored + reserved;
    disk.storedBytes += stored;
  }

  /** Returns the inode's upper-layer node, copying it up if needed. */
  private copyUp(inode: UnionInode, withData = true): UpperNode {
    if (inode.upper) return inode.upper;
    const above: UnionInode[] = [];
    for (let at = inode; !at.upper; at = at.parent) {
      // Fail if the inode was unlinked. It can't be copied up, because its name in the upper directory
      // belongs to a whiteout or to another file.
      if (!at.parent) throw new SysError('EEXIST');
      above.push(at);
    }
    while (above.length > 1) this.copyUpInto(above.pop()!, true);
    return this.copyUpInto(inode, withData);
  }

  /** Copies up an inode whose parent directory has already been copied up. */
  private copyUpInto(inode: UnionInode, withData: boolean): UpperNode {
    const above = inode.parent!.upper!;
    const lower = inode.lowers[0]!;
    const node = copyOf(lower, this.clock.now(), withData);
    const { size = 0, omitted = 0 } = node.content ?? {};
    const bytes = size + omitted;
    this.disk.store(size, omitted);
    assert(!above.children!.has(inode.name), 'a name is copied up once');
    above.children!.set(inode.name, node);
    inode.upper = node;
    const us = copyUpCostUs(bytes);
    this.disk.addWork(us);
    if (inode.type !== 'dir') inode.lowers = [];
    if (lower.type !== 'dir' && (lower.nlink ?? 1) > 1) inode.ino = this.nextIno++;
    this.watcher?.copiedUp(this, this.pathOf(inode), inode.type, bytes, us);
    return node;
  }

  /** Path within this filesystem. */
  pathOf(inode: UnionInode): string {
    const names: string[] = [];
    for (let at: UnionInode | undefined = inode; at && at !== this.root; at = at.parent)
      names.unshift(at.name);
    return `/${names.join('/')}`;
  }
}

const NO_XATTRS: ReadonlyMap<string, string> = Object.freeze(new Map<string, string>());

function isWithin(inside: UnionInode, outer: UnionInode): boolean {
  for (let at: UnionInode | undefined = inside; at; at = at.parent) if (at === outer) return true;
  return false;
}

/** Gives a new entry its parent directory's group if that directory is setgid (`inode_init_owner`). */
function inherit(parent: UpperNode, made: NewInode): NewInode {
  if ((parent.mode & 0o2000) === 0) return made;
  const mode = made.type === 'dir' ? made.mode | 0o2000 : made.mode;
  return { ...made, gid: parent.gid, mode };
}

function copyOf(lower: LayerNode, nowUs: number, withData: boolean): UpperNode {
  const { type, mode, uid, gid, mtimeUs, target, rdev, xattrs } = lower;
  const data = withData ? lower.data : undefined;
  const content = type === 'file' ? new FileContent(data) : undefined;
  return new UpperNode({
    type,
    mode,
    uid,
    gid,
    mtimeUs,
    nowUs,
    content,
    target,
    rdev,
    xattrs,
  });
}

/** Directory size as ext4 reports it. */
const DIRECTORY_BYTES = 4096;

function sizeOf(node: UpperNode | LayerNode, type: UnionInode['type']): number {
  if (type === 'dir') return DIRECTORY_BYTES;
  if (node.target !== undefined) return encodeUtf8(node.target).length;
  return node instanceof UpperNode ? (node.content?.size ?? 0) : (node.data?.length ?? 0);
}

function linksOf(inode: UnionInode): number {
  const { top } = inode;
  if (inode.type !== 'dir') return top.nlink ?? 1;
  if (inode.isMerged) return 1;
  let folders = 0;
  for (const child of top.children?.values() ?? []) if (child.type === 'dir') folders++;
  return 2 + folders;
}
