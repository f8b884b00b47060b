/**
 * The daemon's side of `docker cp` (moby daemon/archive.go): stat, read and write under a container path.
 * Paths are resolved within the container, so no symlink can escape it. An archive is fully read and
 * validated before the first file is written.
 */
import { encodeUtf8, toBase64, shownSize } from '../../../lib/base/index.ts';
import type { ApiError } from '../../../api/index.ts';
import { cleanPath, formatTime, goJson } from '../../../lib/go-compat/index.ts';
import {
  attempt,
  SysError,
  find,
  pathOf,
  walk,
  type FileStat,
  type Inode,
  type MountNamespace,
  type VfsPath,
  type Walker,
  removeTree,
} from '../../../linux/kernel/index.ts';
import type { EngineCore } from '../core.ts';
import {
  plainArchive,
  entryOf,
  layerEntries,
  ArchiveError,
  readTar,
  refuseLongName,
  type ReadEntry,
  writeTar,
  type TarEntry,
  safePath,
} from '../../content/index.ts';
import { errnoWords } from '../errno-words.ts';
import type { Container, ContainerMount } from './container.ts';
import { ownNames, treeOf, type Cover } from './export.ts';
import { MountFailure } from './kernel-mounts.ts';
import { mergedFolder } from './mount-points.ts';
import { bindOwnFiles, mountOne, mountsByDepth } from './rootfs.ts';

/** Bit masks of Go's `os.FileMode`. */
const GO_TYPE: Readonly<Record<FileStat['type'], number>> = {
  file: 0,
  dir: 2 ** 31,
  symlink: 2 ** 27,
  block: 2 ** 26,
  fifo: 2 ** 25,
  socket: 2 ** 24,
  char: 2 ** 26 + 2 ** 21,
};

export interface FoundPath {
  readonly namespace: MountNamespace;
  readonly place: VfsPath;
  readonly name: string;
  readonly stat: FileStat;
  /** The value of the `X-Docker-Container-Path-Stat` response header. */
  readonly header: string;
}

function walkerIn(core: EngineCore, container: Container): Walker {
  return core.kernel.walker(copyNamespace(core, container));
}

/**
 * The daemon's view of a container's files, whether it is running or not: its layers, with its volumes,
 * /etc/hostname, /etc/hosts and /etc/resolv.conf mounted on top (moby `mountVolumes`). There is no tmpfs and
 * no /proc.
 */
function copyNamespace(core: EngineCore, container: Container): MountNamespace {
  const { kernel } = core;
  const { hostConfig, fs } = container;
  const namespace = kernel.newMountNamespace(fs, {
    source: 'overlay',
    options: '',
    readOnly: hostConfig.ReadonlyRootfs,
  });
  if (container.hasBeenStarted)
    bindOwnFiles(core, namespace, container.id, hostConfig.ReadonlyRootfs);
  for (const mount of mountsByDepth(container))
    if (mount.kind !== 'tmpfs' && !isRemote(core, mount))
      mountIfFits(core, container, namespace, { ...mount, copyUp: false });
  return namespace;
}

const isRemote = (core: EngineCore, { kind, source }: ContainerMount) =>
  kind === 'volume' && (core.volumes.get(source)?.driver ?? 'local') !== 'local';

/**
 * Mounts a volume or bind mount, ignoring any failure. A bad mount, such as a directory on a file, prevents a
 * container from starting, but `docker cp` must still work on it.
 */
function mountIfFits(...args: Parameters<typeof mountOne>): void {
  try {
    mountOne(...args);
  } catch (error) {
    if (!(error instanceof MountFailure) && !(error instanceof SysError)) throw error;
  }
}

const REMOTE_VOLUME: ApiError = {
  status: 501,
  message: 'not simulated: copying files to or from a plugin volume',
};

function isInRemoteVolume(core: EngineCore, container: Container, path: string): boolean {
  return container.mounts.some(
    (mount) =>
      isRemote(core, mount) &&
      `${cleanPath(`/${path}`)}/`.startsWith(`${mount.point.Destination}/`),
  );
}

function notFound(path: string, reference: string): ApiError {
  return { status: 404, message: `Could not find the file ${path} in container ${reference}` };
}

export function findPath(
  core: EngineCore,
  container: Container,
  path: string,
  reference: string,
): FoundPath | ApiError {
  if (isInRemoteVolume(core, container, path)) return REMOTE_VOLUME;
  const walker = walkerIn(core, container);
  const follow = /(^|\/)\.?$/.test(path);
  const found = attempt((): FoundPath => {
    const place = find(walker, `/${path}`, follow);
    const { inode } = place;
    const stat = inode.fs.stat(inode);
    const base = path.replace(/\/+$/, '').split('/').at(-1) ?? '';
    const name = base === '' ? '/' : base;
    const linkTarget = stat.type === 'symlink' ? targetOf(walker, `/${path}`) : '';
    const mode = goMode(stat);
    const size = shownSize(stat);
    const text = goJson({ name, size, mode, mtime: formatTime(stat.mtimeUs), linkTarget });
    return { namespace: walker.namespace, place, name, stat, header: toBase64(encodeUtf8(text)) };
  });
  if (!(found instanceof SysError)) return found;
  return behindFile(walker, container, path) ?? notFound(path, reference);
}

/** Returns the error for a path that treats a file as a directory, even if only by adding a trailing `/`. */
function behindFile(walker: Walker, container: Container, path: string): ApiError | undefined {
  const parts = path.replace(/^\/+/, '').split('/');
  for (let count = 1; count < parts.length; count++) {
    const { place } = walk(walker, `/${parts.slice(0, count).join('/')}`, true);
    if (!place) return undefined;
    if (place.inode.type === 'dir') continue;
    const known = `${mergedFolder(container)}/${parts.slice(0, count + 1).join('/')}`;
    return { status: 500, message: `lstat ${known}: not a directory` };
  }
  return undefined;
}

function goMode(stat: FileStat): number {
  const { mode } = stat;
  let bits = (mode & 0o777) + GO_TYPE[stat.type];
  if ((mode & 0o4000) !== 0) bits += 2 ** 23;
  if ((mode & 0o2000) !== 0) bits += 2 ** 22;
  if ((mode & 0o1000) !== 0) bits += 2 ** 20;
  return bits;
}

/** A symlink's target as a container path. It cannot point above the container's root. */
function targetOf(walker: Walker, path: string): string {
  const link = find(walker, path, false).inode;
  const target = link.fs.readlink(link);
  const folder = path.replace(/\/[^/]*$/, '');
  const parts: string[] = [];
  for (const part of (target.startsWith('/') ? target : `${folder}/${target}`).split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return `/${parts.join('/')}`;
}

/** Returns a function that lets a directory traversal cross into the namespace's mounts. */
function coverOf(namespace: MountNamespace, top: VfsPath): Cover {
  const mounts = new Map([[top.inode, top.mount]]);
  return (dir, _name, inode) => {
    const mount = mounts.get(dir);
    if (!mount) return inode;
    const entered = namespace.enter({ mount, inode });
    mounts.set(entered.inode, entered.mount);
    return entered.inode;
  };
}

export function archiveOf({ fs }: Container, found: FoundPath): Uint8Array {
  const tree = treeOf(found.place.inode, coverOf(found.namespace, found.place));
  const name = found.name === '/' ? '' : found.name;
  const entries: TarEntry[] = [entryOf(tree, name)];
  for (const entry of layerEntries(tree)) {
    const link = entry.type === 'link' ? { linkname: `${name}/${entry.linkname ?? ''}` } : {};
    entries.push({ ...entry, ...link, name: `${name}/${entry.name}` });
  }
  return writeTar(entries.map(ownNames(fs)));
}

export interface ExtractOptions {
  readonly noOverwriteDirNonDir: boolean;
  /** If set, all extracted files get this owner. */
  readonly owner: { readonly uid: number; readonly gid: number } | undefined;
}

export function extractArchive(
  core: EngineCore,
  container: Container,
  path: string,
  reference: string,
  archive: Uint8Array,
  options: ExtractOptions,
): ApiError | undefined {
  if (isInRemoteVolume(core, container, path)) return REMOTE_VOLUME;
  const walker = walkerIn(core, container);
  const target = attempt(() => find(walker, `/${path}`));
  if (target instanceof SysError) return notFound(path, reference);
  if (target.inode.type !== 'dir')
    return { status: 500, message: 'extraction point is not a directory' };
  if (target.mount.readOnly) {
    const isRoot = target.inode.fs === container.fs;
    const message = `${isRoot ? 'container rootfs' : 'mounted volume'} is marked read-only`;
    return { status: 500, message };
  }
  try {
    const entries = archive.length === 0 ? [] : readTar(plainArchive(archive));
    entries.forEach(checkEntry);
    const resolved = pathOf(walker.namespace, walker.root, target) ?? path;
    if (entries.some(({ name }) => isInRemoteVolume(core, container, `${resolved}/${name}`)))
      return REMOTE_VOLUME;
    const extraction = new Extraction({ ...walker, cwd: target }, path, options);
    for (const entry of entries) extraction.put(entry);
    extraction.finish();
    return undefined;
  } catch (error) {
    if (!(error instanceof ArchiveError) && !(error instanceof SysError)) throw error;
    const text = error instanceof SysError ? errnoSentence(error) : error.message;
    return { status: 500, message: `Error processing tar file(exit status 1): ${text}` };
  }
}

function errnoSentence(error: SysError): string {
  const words = errnoWords(error.errno);
  return error.errno === 'ENOSPC' ? `write: ${words}` : words;
}

function checkEntry(entry: ReadEntry): void {
  safePath(entry.name);
  refuseLongName(entry);
  if (entry.type === 'link') safePath(entry.linkname);
  if (entry.type === 'char' || entry.type === 'block')
    throw new ArchiveError(`"${entry.name}" is a device: not allowed here`);
}

class Extraction {
  private readonly walker: Walker;
  private readonly path: string;
  private readonly options: ExtractOptions;
  private readonly folders: { inode: Inode; mtimeUs: number }[] = [];
  constructor(walker: Walker, path: string, options: ExtractOptions) {
    this.walker = walker;
    this.path = path;
    this.options = options;
  }

  /** Restores directory times, which adding entries has changed. */
  finish(): void {
    for (const { inode, mtimeUs } of this.folders) inode.fs.setAttributes(inode, { mtimeUs });
  }

  put(entry: ReadEntry): void {
    const parts = safePath(entry.name);
    const name = parts.pop();
    if (name === undefined) return;
    const { inode: dir, mount } = this.folder(parts);
    const below = dir.fs.lookup(dir, name);
    const there = below && this.walker.namespace.enter({ mount, inode: below }).inode;
    const full = `${this.path.replace(/\/$/, '')}/${entry.name.replace(/\/$/, '')}`;
    if (there) this.refuseOverwrite(there, entry, full);
    if (there?.type === 'dir' && entry.type === 'dir') {
      this.attributes(there, entry);
      return;
    }
    if (there !== below) throw new ArchiveError(`unlinkat ${full}: device or resource busy`);
    if (there) removeTree(dir, name);
    if (entry.type === 'link') {
      const target = find(this.walker, safePath(entry.linkname).join('/'), false).inode;
      dir.fs.link(target, dir, name);
      return;
    }
    const { uid, gid } = this.options.owner ?? entry;
    const type = entry.type === 'char' || entry.type === 'block' ? 'fifo' : entry.type;
    const link = type === 'symlink' ? { target: entry.linkname } : {};
    const mode = type === 'symlink' ? 0o777 : entry.mode & 0o7777;
    const made = dir.fs.create(dir, name, { type, mode, uid, gid, ...link });
    if (entry.data.length > 0) made.fs.write(made, 0, entry.data);
    if (type !== 'symlink') this.attributes(made, entry);
  }

  private refuseOverwrite(there: Inode, entry: ReadEntry, full: string): void {
    if (!this.options.noOverwriteDirNonDir) return;
    if (there.type === 'dir' && entry.type !== 'dir')
      throw new ArchiveError(
        `cannot overwrite directory "${full}" with non-directory "${this.path}"`,
      );
    if (there.type !== 'dir' && entry.type === 'dir')
      throw new ArchiveError(
        `cannot overwrite non-directory "${full}" with directory "${this.path}"`,
      );
  }

  private attributes(inode: Inode, entry: ReadEntry): void {
    const { uid, gid } = this.options.owner ?? entry;
    const mtimeUs = entry.mtimeSeconds * 1_000_000;
    inode.fs.setAttributes(inode, { mode: entry.mode & 0o7777, uid, gid, mtimeUs });
    if (entry.type === 'dir') this.folders.push({ inode, mtimeUs });
  }

  /** Creates missing directories, resolving symlinks within the container. */
  private folder(parts: readonly string[]): VfsPath {
    let at = this.walker.cwd;
    for (const part of parts) {
      const walked = walk({ ...this.walker, cwd: at }, part, true);
      if (!walked.place) {
        const { parent, name } = walked;
        const made = { type: 'dir', mode: 0o755, uid: 0, gid: 0 } as const;
        parent.inode.fs.create(parent.inode, name, made);
        at = find({ ...this.walker, cwd: parent }, name);
      } else at = walked.place;
      if (at.inode.type !== 'dir') throw new ArchiveError(`mkdir ${part}: not a directory`);
    }
    return at;
  }
}
