/**
 * Local files that a cluster has mounted: reading a folder, and writing back a container's changes. Writes
 * never follow symbolic links, so whatever a container puts there stays inside that folder.
 */
import * as fs from 'node:fs';
import native, { dirname, join, win32 } from 'node:path';
import { isOfClass, isTeacherOnly } from '../../backend/snapshots/disk-folder.ts';
import { modeOnNode, withSlashes } from '../../backend/user-paths.ts';
import { replaceFileSync } from '../../host/node/write-file.ts';

export const LIMIT = 'it contains more than 64 MiB or 5000 files';
const MAX_BYTES = 64 * 1024 * 1024;
const MAX_FILES = 5_000;

export interface LocalFile {
  readonly type: 'file' | 'dir' | 'symlink';
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
  readonly size: number;
  readonly mtimeUs: number;
  readonly target: string;
  /** A version marker that changes each time the file changes. */
  readonly stamp: string;
}

function typeOf(stat: fs.Stats): LocalFile['type'] | undefined {
  if (stat.isFile()) return 'file';
  if (stat.isDirectory()) return 'dir';
  return stat.isSymbolicLink() ? 'symlink' : undefined;
}

function localFile(stat: fs.Stats, target = ''): LocalFile | undefined {
  const type = typeOf(stat);
  if (!type) return undefined;
  const { uid, gid, size, mtimeMs, ino } = stat;
  const mode = modeOnNode(type, stat.mode);
  const stamp = type === 'dir' ? `dir ${mode}` : `${ino} ${mtimeMs} ${size} ${mode} ${target}`;
  const known = { type, mode, uid, gid, mtimeUs: Math.floor(mtimeMs * 1000), target, stamp };
  return { ...known, size: type === 'file' ? size : 0 };
}

/** Reads a path's metadata. Returns undefined if the path doesn't exist, or isn't a file, folder or link. */
function localFileAt(path: string): LocalFile | undefined {
  try {
    const stat = fs.lstatSync(path, { throwIfNoEntry: false });
    const target = stat?.isSymbolicLink() ? withSlashes(fs.readlinkSync(path)) : '';
    return stat && localFile(stat, target);
  } catch {
    return undefined;
  }
}

function namesIn(folder: string): readonly string[] {
  try {
    return fs.readdirSync(folder);
  } catch {
    return [];
  }
}

/**
 * Reads the tree at a path, with folders before their contents. The key of the root is ''. Returns undefined
 * if the tree is too large. Unreadable entries are skipped, and so are those with a name in `skipped`.
 * A saved run contains the tree, so a teacher's own files go to `onPrivate` instead.
 */
export function readTree(
  top: string,
  skipped: readonly string[],
  onPrivate: (path: string) => void,
): Map<string, LocalFile> | undefined {
  const found = new Map<string, LocalFile>();
  const open = [''];
  let bytes = 0;
  for (let path = open.pop(); path !== undefined; path = open.pop()) {
    const file = localFileAt(top + path);
    if (!file) continue;
    if (isTeacherOnly(top + path) || (path === '' && isOfClass(top))) {
      onPrivate(top + path);
      continue;
    }
    found.set(path, file);
    bytes += file.size;
    if (found.size > MAX_FILES || bytes > MAX_BYTES) return undefined;
    const names = file.type === 'dir' ? namesIn(top + path) : [];
    for (const name of names) if (!skipped.includes(name)) open.push(`${path}/${name}`);
  }
  return found;
}

/** The real path that a path resolves to, whether or not it exists yet, spelled as it is on the disk. */
export function resolvePath(path: string): string {
  try {
    return fs.realpathSync.native(path);
  } catch {
    const above = dirname(path);
    return above === path ? path : join(resolvePath(above), path.slice(above.length));
  }
}

/** The local path of a container's file. On Windows, a name such as `..\a` would lead outside `top`. */
export function placeOf(top: string, path: string, paths = native): string {
  if (paths === win32 && /[\\:]/.test(path))
    throw new Error("Windows doesn't allow \\ or : in a file name");
  return top + path;
}

/** A file's contents and attributes after a container has changed it. */
export interface Written {
  readonly type: LocalFile['type'];
  readonly mode: number;
  readonly mtimeUs: number;
  readonly target: string;
  readonly data: Uint8Array;
}

/** Creates a file's parent folders. Throws if one is a symbolic link, which could lead outside `top`. */
function makeWay(top: string, path: string): void {
  const parts = path.split('/').slice(1, -1);
  if (path === '') return void fs.mkdirSync(dirname(top), { recursive: true });
  for (let count = 0; count <= parts.length; count++) {
    const folder = [top, ...parts.slice(0, count)].join('/');
    const stat = fs.lstatSync(folder, { throwIfNoEntry: false });
    if (!stat) fs.mkdirSync(folder);
    else if (!stat.isDirectory()) throw new Error(`${folder} is not a folder on this computer`);
  }
}

/**
 * Writes a container's version of a file. `known` is the local file's version marker (`stamp`) when it was
 * last read. If the marker has changed since, the file is left alone and the result is undefined.
 */
export function writeLocal(
  top: string,
  path: string,
  known: string | undefined,
  written: Written,
): LocalFile | undefined {
  const place = placeOf(top, path);
  makeWay(top, path);
  const there = localFileAt(place);
  if (there?.stamp !== known) return undefined;
  const { type, target, data } = written;
  // Drop the setuid and setgid bits.
  const mode = written.mode & 0o777;
  if (there && (there.type !== type || type === 'symlink')) removeLocal(top, path);
  if (type === 'file') return writeContent(place, mode, written.mtimeUs / 1_000_000, data);
  if (type === 'symlink') fs.symlinkSync(target, place);
  else {
    if (there?.type !== 'dir') fs.mkdirSync(place);
    if (there?.mode !== mode) fs.chmodSync(place, mode);
  }
  return localFileAt(place);
}

function writeContent(place: string, mode: number, mtime: number, data: Uint8Array) {
  replaceFileSync(place, data, { mode, fsync: false });
  fs.chmodSync(place, mode);
  fs.utimesSync(place, mtime, mtime);
  return localFileAt(place);
}

/** Removes a local file or folder. A folder is removed only if it is empty, because it may hold new files. */
export function removeLocal(top: string, path: string): void {
  const place = placeOf(top, path);
  makeWay(top, path);
  if (fs.lstatSync(place).isDirectory()) fs.rmdirSync(place);
  else fs.unlinkSync(place);
}
