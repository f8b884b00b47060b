/** The working tree, compared with the index and the last commit. Models git 2.39 `wt-status.c`. */
import { decodeUtf8, encodeUtf8 } from '../../../lib/base/index.ts';
import { sys, type FileStat, type Sys } from '../../kernel/index.ts';
import { normalizePath } from '../../shell/index.ts';
import { statOrNone } from '../files/paths.ts';
import { Ignored } from './ignore.ts';
import { stagedAs, type Index, type Staged } from './index-file.ts';
import { conversionOf, toRepository, toWorkTree } from './line-endings.ts';
import { idOf, readBlob, writeObject, type Entry, type Files } from './objects.ts';
import { fatal, type Repository } from './repository.ts';

const CR = 13;
const inTop = (repo: Repository, path: string) =>
  repo.top === '/' ? `/${path}` : `${repo.top}/${path}`;

/** Converts a path to be relative to the repository root; '' for the root itself. */
export function* pathInside(repo: Repository, text: string): Sys<string> {
  const whole = normalizePath(yield* sys.getcwd(), text);
  const top = repo.top === '/' ? '/' : `${repo.top}/`;
  if (whole === repo.top) return '';
  if (whole.startsWith(top)) return whole.slice(top.length);
  return yield* fatal(repo.tool, `${text}: '${text}' is outside repository at '${repo.top}'`);
}

const isBelow = (path: string, place: string) =>
  place === '' || path === place || path.startsWith(`${place}/`);

export const isChosen = (path: string, places: readonly string[]): boolean =>
  places.length === 0 || places.some((place) => isBelow(path, place));

/** A file as it would be stored. `known` is its entry in the index. */
export function* contentOf(repo: Repository, path: string, known?: Entry): Sys<Uint8Array> {
  const place = inTop(repo, path);
  if ((yield* sys.lstat(place)).type === 'symlink') return encodeUtf8(yield* sys.readlink(place));
  const bytes = yield* sys.readFile(place);
  const conversion = bytes.includes(CR) ? yield* conversionOf(repo, path) : undefined;
  if (!conversion) return bytes;
  return toRepository(bytes, conversion, known && (yield* readBlob(repo, known.id)));
}

const modeOf = (stat: FileStat) =>
  stat.type === 'symlink' ? '120000' : stat.mode & 0o100 ? '100755' : '100644';

/**
 * Computes the index entry that a file would have if it were staged; undefined if the file is missing. The
 * file is read only if it may have changed.
 */
export function* lookAt(repo: Repository, path: string, known?: Staged): Sys<Staged | undefined> {
  const stat = yield* statOrNone(inTop(repo, path), false);
  if (!stat || !['file', 'symlink'].includes(stat.type)) return undefined;
  const isSame = known?.mtimeUs === stat.mtimeUs && known.size === stat.size;
  const id = isSame ? known.id : idOf('blob', yield* contentOf(repo, path, known));
  return stagedAs({ mode: modeOf(stat), id }, stat);
}

/** Writes a file to the object store. */
export function* store(repo: Repository, path: string, known?: Entry): Sys<Staged | undefined> {
  const stat = yield* statOrNone(inTop(repo, path), false);
  if (!stat || !['file', 'symlink'].includes(stat.type)) return undefined;
  const id = yield* writeObject(repo, 'blob', yield* contentOf(repo, path, known));
  return stagedAs({ mode: modeOf(stat), id }, stat);
}

interface Found {
  /** The files in the working tree, except for those that are both ignored and untracked. */
  readonly files: readonly string[];
  readonly ignored: readonly string[];
}

/**
 * Scans all directories. With `isShort`, a directory with no tracked files is listed once, with a trailing
 * slash.
 */
export function* findFiles(repo: Repository, index: Index, isShort = false): Sys<Found> {
  const files: string[] = [];
  const ignored: string[] = [];
  const folders = new Set<string>();
  for (const path of index.keys())
    for (let end = path.indexOf('/'); end >= 0; end = path.indexOf('/', end + 1))
      folders.add(path.slice(0, end + 1));
  const rules = new Ignored();
  const open = [''];
  for (let folder = open.pop(); folder !== undefined; folder = open.pop()) {
    yield* rules.enter(repo, folder);
    for (const { name, type } of yield* sys.readdir(inTop(repo, folder))) {
      const path = folder + name;
      if (name === '.git') continue;
      if (type === 'dir') {
        if (folders.has(`${path}/`)) open.push(`${path}/`);
        else if (rules.has(path, true)) ignored.push(`${path}/`);
        else if (!isShort) open.push(`${path}/`);
        else if (yield* holdsFiles(repo, path)) files.push(`${path}/`);
      } else if (type !== 'file' && type !== 'symlink') continue;
      else if (!index.has(path) && rules.has(path, false)) ignored.push(path);
      else files.push(path);
    }
  }
  return { files: files.sort(), ignored: ignored.sort() };
}

function* holdsFiles(repo: Repository, path: string): Sys<boolean> {
  const open = [path];
  for (let folder = open.pop(); folder !== undefined; folder = open.pop())
    for (const { name, type } of yield* sys.readdir(inTop(repo, folder)))
      if (type === 'dir') open.push(`${folder}/${name}`);
      else return true;
  return false;
}

/** Checks out one file of a commit and returns its index entry. */
export function* place(repo: Repository, path: string, entry: Entry): Sys<Staged> {
  const at = inTop(repo, path);
  const bytes = yield* readBlob(repo, entry.id);
  yield* sys.makeParents(at, 0o755);
  yield* sys.attempt(sys.unlink(at), 'ENOENT', 'EISDIR');
  if (entry.mode === '120000') yield* sys.symlink(decodeUtf8(bytes), at);
  else {
    const conversion = yield* conversionOf(repo, path);
    const content = conversion ? toWorkTree(bytes, conversion) : bytes;
    yield* sys.writeFile(at, content, entry.mode === '100755' ? 0o777 : 0o666);
  }
  return stagedAs(entry, yield* statOrNone(at, false));
}

/** Removes a file and any directories left empty. */
export function* displace(repo: Repository, path: string): Sys<void> {
  yield* sys.attempt(sys.unlink(inTop(repo, path)), 'ENOENT', 'ENOTDIR');
  for (let end = path.lastIndexOf('/'); end > 0; end = path.lastIndexOf('/', end - 1)) {
    const removed = yield* sys.attempt(sys.rmdir(inTop(repo, path.slice(0, end))));
    if (removed !== undefined) return;
  }
}

/** Updates the working tree from one commit to another. Files identical in both are left untouched. */
export function* replaceFiles(repo: Repository, index: Index, from: Files, to: Files): Sys<Index> {
  const next: Index = new Map();
  // The attributes apply to the files that are checked out with them.
  const isLater = ([path]: readonly [string, Entry]) => Number(!path.endsWith('.gitattributes'));
  for (const [path, entry] of [...to].sort((a, b) => isLater(a) - isLater(b))) {
    const known = index.get(path);
    const old = from.get(path);
    const isSame = old?.id === entry.id && old.mode === entry.mode;
    if (isSame && known && !known.sides) next.set(path, known);
    else next.set(path, yield* place(repo, path, entry));
  }
  for (const path of from.keys()) if (!to.has(path)) yield* displace(repo, path);
  for (const [path, entry] of index) if (!from.has(path) && !to.has(path)) next.set(path, entry);
  return next;
}

/** Paths with local changes that switching from one commit to another would overwrite. */
export function* endangered(
  repo: Repository,
  index: Index,
  from: Files,
  to: Files,
): Sys<{ changed: string[]; untracked: string[] }> {
  const changed: string[] = [];
  const untracked: string[] = [];
  for (const path of new Set([...from.keys(), ...to.keys()])) {
    const old = from.get(path);
    const next = to.get(path);
    if (old?.id === next?.id && old?.mode === next?.mode) continue;
    const known = index.get(path);
    const here = yield* lookAt(repo, path, known);
    if (!known) {
      if (here && here.id !== next?.id) untracked.push(path);
    } else if (known.id !== old?.id && known.id !== next?.id) changed.push(path);
    else if (here && here.id !== known.id && here.id !== next?.id) changed.push(path);
  }
  return { changed: changed.sort(), untracked: untracked.sort() };
}

export interface Change {
  readonly path: string;
  readonly from?: Entry;
  readonly to?: Entry;
}

/** The differences between two sets of files. */
export function changesOf(from: Files, to: Files): Change[] {
  const paths = [...new Set([...from.keys(), ...to.keys()])].sort();
  return paths.flatMap((path) => {
    const old = from.get(path);
    const next = to.get(path);
    if (old?.id === next?.id && old?.mode === next?.mode) return [];
    return [{ path, ...(old ? { from: old } : {}), ...(next ? { to: next } : {}) }];
  });
}

/** Reads the current working tree state of the tracked files. */
export function* filesNow(repo: Repository, index: Index): Sys<Map<string, Staged>> {
  const files = new Map<string, Staged>();
  for (const [path, entry] of index) {
    const found = yield* lookAt(repo, path, entry.sides ? undefined : entry);
    if (found) files.set(path, found);
  }
  return files;
}
