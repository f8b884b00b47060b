/**
 * Client-side packing and unpacking for `docker cp` (moby: pkg/archive/copy.go). Archive entries are renamed
 * so that they unpack under the requested name. Devices and sockets are skipped.
 */
import { NO_BYTES } from '../../../../lib/base/index.ts';
import {
  SysError,
  deeper,
  onDeepStack,
  sys,
  type FileStat,
  type Sys,
} from '../../../../linux/kernel/index.ts';
import { CliError } from '../../errors.ts';
import { errnoText } from '../../files.ts';
import { readEntries, type ListedEntry } from '../../read-entries.ts';
import { statOf } from '../../output-file.ts';
import { assertsDirectory, splitEntry } from '../../paths.ts';
import {
  type ReadEntry,
  type TarEntry,
  dirOf,
  goQuote,
  joinPath,
} from '../../../../lib/go-compat/index.ts';

export interface CopyInfo {
  readonly path: string;
  readonly exists: boolean;
  readonly isDir: boolean;
  /** The name that the user gave for a symlink. The link's target is copied under this name. */
  readonly rebaseName: string;
}

export interface Placement {
  readonly dir: string;
  readonly from: string;
  readonly to: string;
}

/**
 * Returns the directory to unpack in and how to rename the first path component, like moby's `PrepareArchiveCopy`.
 */
export function placeCopy(source: CopyInfo, target: CopyInfo): Placement {
  const [dir, to] = splitEntry(target.path);
  const [, base] = splitEntry(source.path);
  if (target.exists && target.isDir) return { dir: target.path, from: '', to: '' };
  if (target.exists && source.isDir) throw new CliError('cannot copy directory');
  const from = source.rebaseName !== '' ? source.rebaseName : base;
  if (!target.exists && !source.isDir && assertsDirectory(target.path))
    throw new CliError('no such directory');
  return { dir, from, to };
}

/** Replaces `from` with `to` in the entries' paths, like moby's `RebaseArchiveEntries`. */
export function rebase<T extends { readonly name: string; readonly linkname?: string }>(
  entries: readonly T[],
  from: string,
  to: string,
  isLink: (entry: T) => boolean,
): T[] {
  if (from === to) return [...entries];
  const change = (text: string) => {
    const old = from === '/' ? '' : from;
    return text.startsWith(old) ? to + text.slice(old.length) : text.replace(old, () => to);
  };
  return entries.map((entry) => ({
    ...entry,
    name: change(entry.name),
    ...(isLink(entry) ? { linkname: change(entry.linkname ?? '') } : {}),
  }));
}

/** Packs a file, or a directory recursively, under its base name, like moby's `TarResource`. */
export function* pack(source: CopyInfo): Sys<TarEntry[]> {
  const [dir, base] = splitEntry(source.path);
  const first = source.rebaseName === '' ? base : source.rebaseName;
  const entries: ListedEntry[] = [];
  const seen = new Map<string, string>();
  const walk = function* (path: string, name: string): Sys<void> {
    const stat = yield* sys.lstat(path);
    const entry = yield* entryOf(path, name, stat, seen);
    if (entry) entries.push({ entry, path, stat });
    if (stat.type !== 'dir') return;
    const names = (yield* sys.readdir(path)).map((item) => item.name);
    for (const item of names.sort()) yield* deeper(walk(joinPath(path, item), `${name}/${item}`));
  };
  yield* onDeepStack(walk(joinPath(dir, base), first === '/' ? '.' : first));
  return yield* readEntries(entries);
}

function* entryOf(
  path: string,
  name: string,
  stat: FileStat,
  seen: Map<string, string>,
): Sys<TarEntry | undefined> {
  const { mode, uid, gid } = stat;
  const mtimeSeconds = Math.floor(stat.mtimeUs / 1e6);
  const base = { name, mode, uid, gid, mtimeSeconds, data: NO_BYTES };
  if (stat.type === 'dir') return { ...base, type: 'dir', name: `${name}/` };
  if (stat.type === 'symlink')
    return { ...base, type: 'symlink', linkname: yield* sys.readlink(path) };
  if (stat.type === 'fifo') return { ...base, type: 'fifo' };
  if (stat.type !== 'file') return undefined;
  const place = `${stat.dev}:${stat.ino}`;
  const first = seen.get(place);
  if (first !== undefined) return { ...base, type: 'link', linkname: first };
  if (stat.nlink > 1) seen.set(place, name);
  return { ...base, type: 'file' };
}

/** Unpacks entries as the current user, like moby's `Untar` with NoLchown and NoOverwriteDirNonDir. */
export function* unpack(entries: readonly ReadEntry[], dir: string): Sys<void> {
  const dirs: (readonly [string, ReadEntry])[] = [];
  for (const entry of entries) {
    const path = joinPath(dir, entry.name);
    if (path !== dir && !path.startsWith(dir === '/' ? '/' : `${dir}/`))
      throw new CliError(`${goQuote(entry.name)} is outside of ${goQuote(dir)}`);
    const failed = yield* sys.attempt(unpackOne(entry, path, dir));
    if (failed instanceof SysError)
      throw new CliError(`${verbOf(entry)} ${path}: ${errnoText(failed)}`);
    if (entry.type === 'dir') dirs.push([path, entry]);
  }
  for (const [path, entry] of dirs)
    yield* sys.utimes(path, entry.mtimeSeconds * 1e6, entry.mtimeSeconds * 1e6);
}

const verbOf = ({ type }: ReadEntry) =>
  type === 'dir' ? 'mkdir' : type === 'symlink' ? 'symlink' : 'open';

function* unpackOne(entry: ReadEntry, path: string, dir: string): Sys<void> {
  if (!(yield* statOf(dirOf(path), false))) yield* sys.mkdir(dirOf(path), 0o777);
  const old = yield* statOf(path, false);
  const isDir = entry.type === 'dir';
  const mode = entry.mode & 0o7777;
  if (old) {
    if (old.type === 'dir' && !isDir)
      throw new CliError(
        `cannot overwrite directory ${quoted(path)} with non-directory ${quoted(dir)}`,
      );
    if (old.type !== 'dir' && isDir)
      throw new CliError(
        `cannot overwrite non-directory ${quoted(path)} with directory ${quoted(dir)}`,
      );
    if (old.type !== 'dir') yield* sys.unlink(path);
  }
  const time = entry.mtimeSeconds * 1e6;
  if (entry.type === 'symlink') return yield* sys.symlink(entry.linkname, path);
  if (entry.type === 'link') return yield* sys.link(joinPath(dir, entry.linkname), path);
  if (isDir && !old) yield* sys.mkdir(path, mode);
  else if (entry.type === 'file') yield* sys.writeFile(path, entry.data, mode);
  else if (entry.type === 'fifo') yield* sys.mkfifo(path, mode);
  else if (!isDir) return;
  yield* sys.chmod(path, mode);
  yield* sys.utimes(path, time, time);
}

const quoted = (text: string) => goQuote(text);
