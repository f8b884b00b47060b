/**
 * COPY and ADD: resolving an instruction's source files and copying them into the image (moby
 * `builder/dockerfile/copy.go`).
 */
import { descend, down, type Descent } from '../../../../lib/base/index.ts';
import type { FileSystem, Inode } from '../../../../linux/kernel/index.ts';
import { attempt, removeTree, SysError } from '../../../../linux/kernel/index.ts';
import { rejection, shellPattern } from '../../../../api/index.ts';
import type { UnionFs } from '../../files/union-fs.ts';
import type { HashedFile } from '../dockerfile/cache-cause.ts';
import { BuildFailure, wrapFailure } from '../dockerfile/failure.ts';
import { errnoWords } from '../../errno-words.ts';
import { unpackError } from '../../images/disk-space.ts';
import { cleanPath, joinPath } from '../../../../lib/go-compat/index.ts';
import { archiveIn } from '../dockerfile/context-tar.ts';
import { unpackInto } from './unpack-add.ts';
import {
  findIn,
  hashAll,
  hashEntry,
  readAll,
  resolveIn,
  walkIn,
  type Found,
} from '../dockerfile/source.ts';

export interface Owner {
  readonly uid: number;
  readonly gid: number;
}

/** File name for a URL that has none. */
export const UNNAMED = '__unnamed__';

/** One source of a COPY or ADD instruction. */
export interface CopyInfo {
  readonly path: string;
  /** The source's content hash, prefixed with `file:` or `dir:`. */
  readonly hash: string;
  /**
   * The filesystem that holds this source, if it is not the one that holds the instruction's other sources. A
   * file downloaded from a URL has its own.
   */
  readonly fs?: FileSystem;
}

export interface CopySource {
  readonly fs: FileSystem;
  /** True if the source is the build context, which error messages then mention. */
  readonly isContext: boolean;
  /** Each file's owner as "user:group", by path, as named in the build context's archive. */
  readonly owners: ReadonlyMap<string, string>;
  /** The instruction's downloads, by URL. */
  readonly downloads?: ReadonlyMap<string, UnionFs>;
  /** If given, this map is filled with the digest of each source file. */
  readonly looked?: Map<string, HashedFile>;
}

/** Resolves the instruction's sources, like moby's `createCopyInstruction`. Throws on failure. */
export function collectSources(
  source: CopySource,
  paths: readonly string[],
  command: 'ADD' | 'COPY',
): CopyInfo[] {
  const infos = wrapFailure(`${command} failed`, () => {
    const toFolder = paths.at(-1)!.endsWith('/');
    const all = paths.slice(0, -1).flatMap((path) => infosOf(source, path, command, toFolder));
    if (all.length === 0) throw new BuildFailure('no source files were specified');
    return all;
  });
  if (infos.length > 1 && !paths.at(-1)!.endsWith('/')) {
    const rule = 'the destination must be a directory and end with a /';
    throw new BuildFailure(`When using ${command} with more than one source file, ${rule}`);
  }
  return infos;
}

function infosOf(
  source: CopySource,
  path: string,
  command: 'ADD' | 'COPY',
  toFolder: boolean,
): CopyInfo[] {
  if (/^https?:\/\//.test(path)) {
    if (command === 'COPY') throw new BuildFailure("source can't be a URL for COPY");
    return [downloaded(source, path, toFolder)];
  }
  const trimmed = path.replace(/^\//, '').replace(/^\.\//, '');
  if (!hasWildcards(trimmed)) return [infoOf(source, trimmed)];
  const pattern = shellPattern(trimmed);
  if (!pattern) return [];
  const out: CopyInfo[] = [];
  for (const found of walkIn(source.fs, { inode: source.fs.root, path: '' }))
    if (pattern.test(found.path)) out.push(infoOf(source, found.path));
  return out;
}

function hasWildcards(path: string): boolean {
  for (let i = 0; i < path.length; i++) {
    if (path[i] === '\\') i++;
    else if ('*?['.includes(path[i]!)) return true;
  }
  return false;
}

function infoOf(source: CopySource, path: string): CopyInfo {
  const clean = cleanPath(path);
  if (source.isContext && (clean === '..' || clean.startsWith('../')))
    throw new BuildFailure(`forbidden path outside the build context: ${path} ()`).because(
      rejection('no-copy-source', path),
    );
  const found = findIn(source.fs, path);
  if (!found) {
    const reason = `stat ${path}: file does not exist`;
    const where = 'file not found in build context or excluded by .dockerignore';
    throw new BuildFailure(source.isContext ? `${where}: ${reason}` : reason).because(
      rejection('no-copy-source', path),
    );
  }
  const hashOf = (entry: Found) => hashEntry(source.fs, entry, source.owners, source.looked);
  if (found.inode.type !== 'dir') return { path, hash: `file:${hashOf(found)}` };
  const below = [...walkIn(source.fs, found)];
  const all = found.path === '' ? below : [found, ...below];
  const hashes = all.map(hashOf);
  return { path, hash: hashAll('dir', hashes.sort()) };
}

/** Returns one hash for all sources of an instruction, like moby's `getSourceHashFromInfos`. */
export function hashOfSources(infos: readonly CopyInfo[]): string {
  if (infos.length === 1) return infos[0]!.hash;
  return hashAll(
    'multi',
    infos.map((info) => info.hash),
  );
}

function downloaded({ downloads }: CopySource, url: string, toFolder: boolean): CopyInfo {
  const fs = downloads!.get(url)!;
  const { name } = fs.entries(fs.root)[0]!;
  if (name === UNNAMED && toFolder)
    throw new BuildFailure(`cannot determine filename for source ${url}`);
  const hash = `file:${hashEntry(fs, findIn(fs, name)!, new Map())}`;
  return { path: name, hash, fs };
}

// --- copying the sources into the image

export interface CopyJob {
  readonly source: CopySource;
  readonly infos: readonly CopyInfo[];
  readonly destination: string;
  readonly workingDir: string;
  /**
   * The owner of the copied files. If undefined, their ownership is preserved (COPY --from without --chown).
   */
  readonly owner: Owner | undefined;
  /** Whether source archives are unpacked, as ADD does. */
  readonly unpack: boolean;
  /** The path of the destination's root directory, as shown in error messages. */
  readonly rootName: string;
}

const ROOT: Owner = { uid: 0, gid: 0 };

/** Copies each source of an instruction into the filesystem, like moby's `performCopyForInfo`. */
export function copyInto(fs: FileSystem, job: CopyJob): void {
  const destination = normalizeDestination(job.workingDir, job.destination);
  wrapFailure('failed to copy files', () => {
    const failed = attempt(() => {
      for (const info of job.infos) copyOne(fs, job, info, destination);
    });
    if (!(failed instanceof SysError)) return;
    if (failed.errno === 'ENOSPC')
      throw new BuildFailure(`failed to copy file: ${unpackError(cleanPath(destination))}`);
    // If a component of the destination is a regular file, the error's path ends one component after it. For
    // example, if `/a` is a file, the destination `/a/b/c` is shown as `/a/b`.
    const { known, rest } = resolveIn(fs, destination);
    const below = known.inode.type !== 'dir' && rest.length > 0;
    const path = below ? `/${known.path}/${rest[0]!}` : cleanPath(destination);
    const shown = `${job.rootName}${path}`;
    throw new BuildFailure(`lstat ${shown}: ${errnoWords(failed.errno)}`);
  });
}

function normalizeDestination(workingDir: string, requested: string): string {
  const endsInSlash = requested.endsWith('/') || /(^|\/)\.$/.test(requested);
  const path = requested.startsWith('/') ? requested : joinPath('/', workingDir, requested);
  return endsInSlash && !path.endsWith('/') ? `${path}/` : path;
}

function copyOne(fs: FileSystem, job: CopyJob, info: CopyInfo, destination: string): void {
  const source = info.fs ?? job.source.fs;
  const from = findIn(source, info.path)!;
  const place = resolveIn(fs, destination);
  const isThere = place.rest.length === 0;
  const isDir = isThere && place.known.inode.type === 'dir';
  if (isThere && !isDir && job.owner) {
    const why = `mkdir ${job.rootName}${cleanPath(destination)}: not a directory`;
    if (from.inode.type === 'dir') throw new BuildFailure(`failed to copy directory: ${why}`);
    if (destination.endsWith('/')) throw new BuildFailure(`failed to create new directory: ${why}`);
  }
  if (from.inode.type === 'dir') {
    const dir = makeDirectory(fs, destination, ROOT);
    if (job.owner && dir.made) fs.setAttributes(dir.inode, job.owner);
    descend(copyTree(source, from.inode, fs, dir.inode, job.owner));
    return;
  }
  if (job.unpack && !info.fs && from.inode.type === 'file') {
    const packed = archiveIn(readAll(source, from.inode));
    if (packed) {
      unpackInto(fs, makeDirectory(fs, destination, ROOT).inode, packed);
      return;
    }
  }
  const base = info.path.slice(info.path.lastIndexOf('/') + 1);
  const path = destination.endsWith('/') || isDir ? joinPath(destination, base) : destination;
  copyFile(fs, source, job.owner, from, path);
}

function copyFile(
  fs: FileSystem,
  source: FileSystem,
  owner: Owner | undefined,
  from: Found,
  path: string,
): void {
  const { known, rest } = resolveIn(fs, path);
  const resolved = joinPath('/', known.path, ...rest);
  const slash = resolved.lastIndexOf('/');
  const parent = makeDirectory(fs, resolved.slice(0, slash), owner ?? ROOT).inode;
  descend(putNode(source, from.inode, fs, parent, resolved.slice(slash + 1), owner));
}

/** Creates a directory and its parents, and sets the owner only on new ones, like moby's `MkdirAllAndChownNew`. */
function makeDirectory(
  fs: FileSystem,
  path: string,
  owner: Owner,
): { readonly inode: Inode; readonly made: boolean } {
  const { known, rest } = resolveIn(fs, path);
  let at = known.inode;
  if (at.type !== 'dir') throw new SysError('ENOTDIR');
  for (const name of rest) at = fs.create(at, name, { type: 'dir', mode: 0o755, ...owner });
  return { inode: at, made: rest.length > 0 };
}

function* copyTree(
  from: FileSystem,
  source: Inode,
  to: FileSystem,
  target: Inode,
  owner: Owner | undefined,
  links: Links = new Map(),
): Descent<void> {
  for (const { name } of from.entries(source)) {
    const child = from.lookup(source, name);
    if (child) yield* down(putNode(from, child, to, target, name, owner, links));
  }
}

/** Copies of hard-linked files by source inode number, so that the links are preserved. */
type Links = Map<number, Inode>;

/** Copies a file or a whole directory into `parent` as `name`, replacing any existing entry. */
function* putNode(
  from: FileSystem,
  source: Inode,
  to: FileSystem,
  parent: Inode,
  name: string,
  owner: Owner | undefined,
  links: Links = new Map(),
): Descent<void> {
  const { type, mode, uid, gid, rdev, mtimeUs, ino, nlink } = from.stat(source);
  const who = owner ?? { uid, gid };
  const old = to.lookup(parent, name);
  if (old && !(old.type === 'dir' && type === 'dir')) removeTree(parent, name);
  const shared = type === 'file' && nlink > 1 ? links.get(ino) : undefined;
  if (shared) {
    to.link(shared, parent, name);
    return;
  }
  const kept = old?.type === 'dir' && type === 'dir' ? old : undefined;
  const link = type === 'symlink' ? { target: from.readlink(source) } : {};
  const made = kept ?? to.create(parent, name, { type, mode, rdev, ...who, ...link });
  if (type === 'dir') yield* copyTree(from, source, to, made, owner, links);
  else if (type === 'file') {
    const data = readAll(from, source);
    if (data.length > 0) to.write(made, 0, data);
  }
  if (type === 'file' && nlink > 1) links.set(ino, made);
  to.setAttributes(made, { ...who, mtimeUs, ...(type === 'symlink' ? {} : { mode }) });
}
