/**
 * The daemon's cache of files sent by a client (moby/buildkit `source/local`, fsutil `receive.go`,
 * `diskwriter.go`). A file with unchanged size and modification time is not sent again.
 */
import {
  GO_MODE_CHAR,
  GO_MODE_DEVICE,
  GO_MODE_DIR,
  GO_MODE_FIFO,
  GO_MODE_SYMLINK,
  hasBit,
  unixPermissions,
  type SyncStat,
} from '../../../../api/index.ts';
import { concatBytes, descend, down, type Descent } from '../../../../lib/base/index.ts';
import { deviceNumber, type FileType } from '../../../../linux/kernel/index.ts';
import type { LayerNode } from '../../../content/index.ts';

export interface SyncedFile {
  readonly stat: SyncStat;
  /**
   * The file mode that is hashed into the cache key. A directory that an earlier build already sent keeps its
   * earlier mode here, so changing only a directory's mode doesn't invalidate the cache.
   */
  readonly hashedMode: number;
  readonly data: Uint8Array;
}

export class SyncedFiles {
  /** Files by path, in walk order. */
  readonly files: ReadonlyMap<string, SyncedFile>;

  constructor(files: ReadonlyMap<string, SyncedFile>) {
    this.files = files;
  }

  get bytes(): number {
    let sum = 0;
    for (const { data } of this.files.values()) sum += data.length;
    return sum;
  }

  /**
   * The permissions to hash into the cache key for directories whose mode has changed since the client first
   * sent them, by path. These are the original permissions, not the current ones.
   */
  get hashedModes(): ReadonlyMap<string, number> {
    const modes = new Map<string, number>();
    for (const [path, { stat, hashedMode }] of this.files)
      if (hashedMode !== stat.mode) modes.set(path, unixPermissions(hashedMode));
    return modes;
  }

  tree(): LayerNode {
    const root = openDir({ type: 'dir', mode: 0o755, uid: 0, gid: 0, mtimeUs: 0 });
    const made = new Map<string, OpenDir | LayerNode>([['', root]]);
    for (const [path, file] of this.files) {
      const slash = path.lastIndexOf('/');
      const parent = made.get(slash < 0 ? '' : path.slice(0, slash));
      if (!parent || !('children' in parent) || !(parent.children instanceof Map)) continue;
      const node = nodeOf(file, made);
      made.set(path, node);
      (parent as OpenDir).children.set(path.slice(slash + 1), node);
    }
    return descend(freeze(root));
  }
}

interface OpenDir {
  readonly node: Omit<LayerNode, 'children'>;
  readonly children: Map<string, OpenDir | LayerNode>;
}

function openDir(node: OpenDir['node']): OpenDir {
  return { node, children: new Map() };
}

function nodeOf(
  { stat, data }: SyncedFile,
  made: ReadonlyMap<string, OpenDir | LayerNode>,
): OpenDir | LayerNode {
  const type = typeOf(stat.mode);
  const mode = unixPermissions(stat.mode);
  const own = { mode, uid: stat.uid, gid: stat.gid, mtimeUs: stat.mtimeUs };
  if (type === 'dir') return openDir({ type, ...own });
  if (type === 'symlink')
    return Object.freeze({ type, ...own, mode: 0o777, target: stat.linkname });
  const linked = stat.linkname === '' ? undefined : made.get(stat.linkname);
  if (linked && !('node' in linked)) return linked;
  if (type === 'file') return Object.freeze({ type, ...own, data });
  const rdev = deviceNumber(stat.devmajor, stat.devminor);
  return Object.freeze({ type, ...own, ...(rdev === 0 ? {} : { rdev }) });
}

export function typeOf(mode: number): FileType {
  if (hasBit(mode, GO_MODE_DIR)) return 'dir';
  if (hasBit(mode, GO_MODE_SYMLINK)) return 'symlink';
  if (hasBit(mode, GO_MODE_FIFO)) return 'fifo';
  if (hasBit(mode, GO_MODE_DEVICE)) return hasBit(mode, GO_MODE_CHAR) ? 'char' : 'block';
  return 'file';
}

function* freeze(dir: OpenDir): Descent<LayerNode> {
  const children = new Map<string, LayerNode>();
  for (const name of [...dir.children.keys()].sort()) {
    const child = dir.children.get(name)!;
    children.set(name, 'node' in child ? yield* down(freeze(child)) : child);
  }
  return Object.freeze({ ...dir.node, children: Object.freeze(children) });
}

/** Receives the sender's file list, requests the files it needs, and receives them. */
export class Receiving {
  private readonly before: SyncedFiles | undefined;
  private readonly stats: SyncStat[] = [];
  private readonly data = new Map<number, Uint8Array[]>();
  private readonly open = new Set<number>();
  listed = false;

  constructor(before: SyncedFiles | undefined) {
    this.before = before;
  }

  /**
   * Records a file that the client has listed. Returns the ID by which to request its content, or undefined
   * if the file is already cached or has no content.
   */
  take(stat: SyncStat): number | undefined {
    const id = this.stats.length;
    this.stats.push(stat);
    const isFile = typeOf(stat.mode) === 'file' && stat.linkname === '';
    if (!isFile || this.known(stat)) return undefined;
    this.open.add(id);
    return id;
  }

  private known(stat: SyncStat): SyncedFile | undefined {
    const old = this.before?.files.get(stat.path);
    return old && sameFile(old.stat, stat) ? old : undefined;
  }

  takeData(id: number, data: Uint8Array): void {
    if (data.length === 0) this.open.delete(id);
    else if (this.data.has(id)) this.data.get(id)!.push(data);
    else this.data.set(id, [data]);
  }

  get complete(): boolean {
    return this.listed && this.open.size === 0;
  }

  finish(): SyncedFiles {
    const files = new Map<string, SyncedFile>();
    this.stats.forEach((stat, id) => {
      const known = this.known(stat);
      const old = this.before?.files.get(stat.path);
      const bothDirs = typeOf(stat.mode) === 'dir' && old && typeOf(old.stat.mode) === 'dir';
      const data = known ? known.data : concatBytes(this.data.get(id) ?? []);
      files.set(stat.path, { stat, hashedMode: bothDirs ? old.hashedMode : stat.mode, data });
    });
    return new SyncedFiles(files);
  }
}

function sameFile(a: SyncStat, b: SyncStat): boolean {
  return (
    a.mode === b.mode &&
    a.uid === b.uid &&
    a.gid === b.gid &&
    a.linkname === b.linkname &&
    a.size === b.size &&
    a.mtimeUs === b.mtimeUs
  );
}
