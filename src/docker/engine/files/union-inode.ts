/**
 * The building blocks of a union filesystem: nodes of the writable upper layer, and the merged inodes that
 * processes see. Models `struct ovl_inode` and the upper directory's files.
 */
import type { FileContent, FileSystem, FileType, Inode } from '../../../linux/kernel/index.ts';
import type { LayerNode } from '../../content/index.ts';

/** The initial attributes of an inode in the overlay filesystem's upper (writable) directory. */
export interface UpperSpec {
  readonly type: FileType;
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
  readonly mtimeUs: number;
  readonly nowUs: number;
  readonly content?: FileContent | undefined;
  readonly target?: string | undefined;
  readonly rdev?: number | undefined;
  readonly xattrs?: ReadonlyMap<string, string> | undefined;
}

/** An inode in the writable upper layer. Hard links share the same inode. */
export class UpperNode {
  /** Marks a deleted name. The other fields are then meaningless. */
  readonly whiteout: boolean;
  readonly type: FileType;
  mode: number;
  uid: number;
  gid: number;
  mtimeUs: number;
  ctimeUs: number;
  atimeUs: number;
  /** Whether the directory hides all lower directories (overlayfs's `trusted.overlay.opaque`). */
  opaque = false;
  /** Hard link count; always 1 for a directory. */
  nlink = 1;
  readonly content: FileContent | undefined;
  readonly target: string | undefined;
  readonly rdev: number;
  xattrs: ReadonlyMap<string, string> | undefined;
  readonly children: Map<string, UpperNode> | undefined;

  constructor(spec: UpperSpec, whiteout = false) {
    this.whiteout = whiteout;
    this.type = spec.type;
    this.mode = spec.mode;
    this.uid = spec.uid;
    this.gid = spec.gid;
    this.mtimeUs = spec.mtimeUs;
    this.atimeUs = spec.mtimeUs;
    this.ctimeUs = spec.nowUs;
    this.content = spec.content;
    this.target = spec.target;
    this.rdev = spec.rdev ?? 0;
    this.xattrs = spec.xattrs;
    this.children = spec.type === 'dir' ? new Map() : undefined;
  }
}

/** A file as processes see it: from the upper layer, from the first lower layer that has it, or merged. */
export class UnionInode implements Inode {
  readonly fs: FileSystem;
  readonly type: FileType;
  upper: UpperNode | undefined;
  /** The visible lower nodes, topmost first. Only directories have more than one. */
  lowers: readonly LayerNode[];
  /** The directory that contains the inode; undefined once the inode is removed. */
  parent: UnionInode | undefined;
  name: string;
  /** The inode number, which is preserved across copy-up unless the lower file was hard-linked. */
  ino: number;
  /** Cache of looked-up names, so that the same file is always the same object. */
  known: Map<string, UnionInode> | undefined;
  /**
   * Cache of names that no lower layer has, like the kernel's negative dentries. Programs look up the same
   * names repeatedly along their search paths. Lower layers never change, so entries stay valid.
   */
  absentBelow: Set<string> | undefined;

  constructor(
    fs: FileSystem,
    type: FileType,
    ino: number,
    parent: UnionInode | undefined,
    name: string,
    upper: UpperNode | undefined,
    lowers: readonly LayerNode[],
  ) {
    this.fs = fs;
    this.type = type;
    this.ino = ino;
    this.parent = parent;
    this.name = name;
    this.upper = upper;
    this.lowers = lowers;
  }

  /** The file's entry in the topmost layer that has one, which supplies the file's attributes. */
  get top(): UpperNode | LayerNode {
    return this.upper ?? this.lowers[0]!;
  }

  /** True for a directory that merges directories from several layers (`OVL_TYPE_MERGE`). */
  get isMerged(): boolean {
    return this.upper ? this.lowers.length > 0 : this.lowers.length > 1;
  }
}
