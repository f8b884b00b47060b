/**
 * Files of this computer that a cluster has mounted: reading a folder, and writing what a container has changed
 * in it. Nothing is ever written through a link, so whatever a container puts there, it stays in that folder.
 */
import * as fs from 'node:fs';
import { dirname, join, sep } from 'node:path';

export const LIMIT = 'it holds more than 64 MiB or 5000 files';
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
  /** Another one after each change. */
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
  const mode = stat.mode & 0o7777;
  const stamp = type === 'dir' ? `dir ${mode}` : `${ino} ${mtimeMs} ${size} ${mode} ${target}`;
  const known = { type, mode, uid, gid, mtimeUs: Math.floor(mtimeMs * 1000), target, stamp };
  return { ...known, size: type === 'file' ? size : 0 };
}

/** Undefined for what is not there, or is neither file, folder nor link. */
function localFileAt(path: string): LocalFile | undefined {
  try {
    const stat = fs.lstatSync(path, { throwIfNoEntry: false });
    return stat && localFile(stat, stat.isSymbolicLink() ? fs.readlinkSync(path) : '');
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
 * What is at a path and below it, folders before what they hold; the key of the top is ''. Undefined where it is
 * too much. What may not be read is left out.
 */
export function readTree(top: string): Map<string, LocalFile> | undefined {
  const found = new Map<string, LocalFile>();
  const open = [''];
  let bytes = 0;
  for (let path = open.pop(); path !== undefined; path = open.pop()) {
    const file = localFileAt(top + path);
    if (!file) continue;
    found.set(path, file);
    bytes += file.size;
    if (found.size > MAX_FILES || bytes > MAX_BYTES) return undefined;
    if (file.type === 'dir') for (const name of namesIn(top + path)) open.push(`${path}/${name}`);
  }
  return found;
}

/** The place that a path leads to, be it there already or not. */
export function resolvePath(path: string): string {
  try {
    return fs.realpathSync(path);
  } catch {
    const above = dirname(path);
    return above === path ? path : join(resolvePath(above), path.slice(above.length));
  }
}

export function isWithin(path: string, folder: string): boolean {
  return path === folder || path.startsWith(folder.endsWith(sep) ? folder : folder + sep);
}

/** What a container has made of a file. */
export interface Written {
  readonly type: LocalFile['type'];
  readonly mode: number;
  readonly mtimeUs: number;
  readonly target: string;
  readonly data: Uint8Array;
}

/** Folders on the way to a file are made; a link among them would lead elsewhere. */
function makeWay(top: string, path: string): void {
  const parts = path.split('/').slice(1, -1);
  if (path === '') return void fs.mkdirSync(dirname(top), { recursive: true });
  for (let count = 0; count <= parts.length; count++) {
    const folder = [top, ...parts.slice(0, count)].join('/');
    const stat = fs.lstatSync(folder, { throwIfNoEntry: false });
    if (!stat) fs.mkdirSync(folder);
    else if (!stat.isDirectory()) throw new Error(`${folder} is no folder on this computer`);
  }
}

/**
 * Writes a file as a container has it. `known` is its stamp as far as it was read: undefined comes back where it
 * is another one meanwhile, and the file is left as it is.
 */
export function writeLocal(
  top: string,
  path: string,
  known: string | undefined,
  written: Written,
): LocalFile | undefined {
  makeWay(top, path);
  const place = top + path;
  const there = localFileAt(place);
  if (there?.stamp !== known) return undefined;
  const { type, target, data } = written;
  // Nothing gets the rights of its owner for others to use.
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
  const { O_WRONLY, O_CREAT, O_TRUNC, O_NOFOLLOW } = fs.constants;
  const file = fs.openSync(place, O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW, mode);
  try {
    fs.writeFileSync(file, data);
    try {
      fs.fchmodSync(file, mode);
      fs.futimesSync(file, mtime, mtime);
    } catch {
      // It belongs to somebody else, who lets us write into it and no more.
    }
    return localFile(fs.fstatSync(file));
  } finally {
    fs.closeSync(file);
  }
}

/** A folder only goes when it is empty: what it holds may be new. */
export function removeLocal(top: string, path: string): void {
  makeWay(top, path);
  const place = top + path;
  if (fs.lstatSync(place).isDirectory()) fs.rmdirSync(place);
  else fs.unlinkSync(place);
}
