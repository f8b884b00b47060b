/** The files of all layers in one tree. Each path has a version for every layer that contains it. */
import { descend, down, type Descent } from '../../../lib/base/index.ts';
import { barePath, type TarFile } from '../../../model/host/image-archive.ts';

/** A path's entry in one layer. */
export interface Version {
  /** The layer's index; 0 is the lowest. */
  readonly layer: number;
  readonly type: TarFile['type'];
  readonly size: number;
  readonly mode: number;
  readonly owner: string;
  readonly mtime: number;
  readonly target: string;
  /** In real mode, an image's files have only a `digest` until they are opened. */
  readonly data: Uint8Array | undefined;
  readonly digest?: string | undefined;
  /** The entry deletes the path in this layer and those above. */
  readonly whiteout: boolean;
}

const NO_CHILDREN: ReadonlyMap<string, FileNode> = new Map();

export class FileNode {
  readonly name: string;
  readonly parent: FileNode | undefined;
  /** Files share one empty map, because there can be many thousands. */
  children: ReadonlyMap<string, FileNode> = NO_CHILDREN;
  /** Lowest layer first. */
  readonly versions: Version[] = [];
  /** Layers in which this directory is opaque, which hides its contents in lower layers. */
  opaqueIn: number[] | undefined;
  /** Layers that contain this path or one below it, lowest first. */
  readonly touched: number[] = [];

  constructor(name: string, parent: FileNode | undefined) {
    this.name = name;
    this.parent = parent;
  }

  addChild(child: FileNode): FileNode {
    if (this.children === NO_CHILDREN) this.children = new Map();
    (this.children as Map<string, FileNode>).set(child.name, child);
    return child;
  }

  get path(): string {
    let path = `/${this.name}`;
    for (let at = this.parent; at?.parent; at = at.parent) path = `/${at.name}${path}`;
    return path;
  }
}

const WHITEOUT = '.wh.';
const OPAQUE = '.wh..wh..opq';

export function emptyTree(): FileNode {
  return new FileNode('', undefined);
}

/** Adds a layer's entries. Directories are cached, so each path is walked once. */
export function addLayer(root: FileNode, layer: number, files: readonly TarFile[]): void {
  const folders = new Map<string, FileNode>([['', root]]);
  for (const file of files) {
    const whole = barePath(file.name);
    if (whole === '' || whole === '.') continue;
    const slash = whole.lastIndexOf('/');
    const above = slash < 0 ? '' : whole.slice(0, slash);
    let folder = folders.get(above);
    if (!folder) {
      folder = nodeAt(root, above);
      folders.set(above, folder);
    }
    const name = whole.slice(slash + 1);
    if (name === OPAQUE) (folder.opaqueIn ??= []).push(layer);
    else if (name.startsWith(WHITEOUT)) {
      addVersion(child(folder, name.slice(WHITEOUT.length)), whiteout(layer));
    } else addVersion(child(folder, name), versionOf(root, layer, file));
  }
}

export function whiteout(layer: number): Version {
  const none = { size: 0, mode: 0, owner: '', mtime: 0, target: '', data: undefined };
  return { layer, type: 'other', ...none, whiteout: true };
}

function versionOf(root: FileNode, layer: number, file: TarFile): Version {
  const { type, size, mode, mtime, target, data, digest, uid, gid } = file;
  const owner = uid === 0 && gid === 0 ? '0:0' : `${uid}:${gid}`;
  if (type !== 'link') {
    return { layer, type, size, mode, owner, mtime, target, data, digest, whiteout: false };
  }
  const first = nodeAt(root, target).versions.find((version) => version.layer === layer);
  // A hard link takes no space of its own.
  return {
    layer,
    type,
    size: 0,
    mode,
    owner,
    mtime,
    target,
    data: first?.data,
    digest: first?.digest,
    whiteout: false,
  };
}

function addVersion(node: FileNode, version: Version): void {
  node.versions.push(version);
  for (let at: FileNode | undefined = node; at; at = at.parent) {
    if (at.touched[at.touched.length - 1] === version.layer) break;
    at.touched.push(version.layer);
  }
}

function child(node: FileNode, name: string): FileNode {
  return node.children.get(name) ?? node.addChild(new FileNode(name, node));
}

function nodeAt(root: FileNode, path: string): FileNode {
  let at = root;
  for (const part of path.split('/')) if (part !== '') at = child(at, part);
  return at;
}

/** Finds a path that exists in any layer. */
export function findNode(root: FileNode, path: string): FileNode | undefined {
  let at: FileNode | undefined = root;
  for (const part of path.split('/')) {
    if (part === '' || !at) continue;
    at = at.children.get(part);
  }
  return at;
}

/** The node's version in the highest layer at or below `top`. */
export function versionAt(node: FileNode, top: number): Version | undefined {
  for (let i = node.versions.length - 1; i >= 0; i--) {
    const version = node.versions[i]!;
    if (version.layer <= top) return version;
  }
  return undefined;
}

/** The layer whose whiteout or opaque directory hides the node, directly or through a parent. */
export function hiddenBy(node: FileNode, top: number): number | undefined {
  const own = versionAt(node, top);
  if (own?.whiteout) return own.layer;
  const since = own?.layer ?? -1;
  for (let at = node.parent; at; at = at.parent) {
    const opaque = at.opaqueIn?.findLast((layer) => layer <= top && layer > since);
    if (opaque !== undefined) return opaque;
    const deleted = at.versions.findLast((v) => v.layer <= top && isNoDir(v));
    if (deleted && deleted.layer > since) return deleted.layer;
  }
  return undefined;
}

function isNoDir(version: Version): boolean {
  return version.whiteout || version.type !== 'dir';
}

/** All descendants of a node. */
export function nodesBelow(node: FileNode): FileNode[] {
  const found: FileNode[] = [];
  function* visit(at: FileNode): Descent<void> {
    for (const below of at.children.values()) {
      found.push(below);
      if (below.children.size > 0) yield* down(visit(below));
    }
  }
  descend(visit(node));
  return found;
}
