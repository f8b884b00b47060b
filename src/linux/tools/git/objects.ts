/** The objects of a repository: blobs, trees, commits and tags as loose files. Models git 2.39 `object-file.c`. */
import { sha1 } from '@noble/hashes/legacy.js';
import { unzlibSync, zlibSync } from 'fflate';
import { concatBytes, decodeUtf8, encodeUtf8, toHex } from '../../../lib/base/index.ts';
import { compareText } from '../../../lib/go-compat/index.ts';
import { sys, SysError, type Sys } from '../../kernel/index.ts';
import { fatal, type Repository } from './repository.ts';

export type ObjectType = 'blob' | 'tree' | 'commit' | 'tag';

/** A file in a tree or the index. The mode is in git's notation: 100644, 100755, 120000. */
export interface Entry {
  readonly mode: string;
  readonly id: string;
}
/** Files by path, relative to the repository root. */
export type Files = ReadonlyMap<string, Entry>;

export interface Commit {
  readonly id: string;
  readonly tree: string;
  readonly parents: readonly string[];
  /** The author and time, in the form `Name <mail> seconds zone`. */
  readonly author: string;
  readonly committer: string;
  readonly message: string;
}

const wrapped = (type: ObjectType, body: Uint8Array) =>
  concatBytes([encodeUtf8(`${type} ${body.length}\0`), body]);

export const idOf = (type: ObjectType, body: Uint8Array): string =>
  toHex(sha1(wrapped(type, body)));

const pathOf = (repo: Repository, id: string) =>
  `${repo.gitDir}/objects/${id.slice(0, 2)}/${id.slice(2)}`;

/** `level` is zlib's compression level. */
export function* writeObject(
  repo: Repository,
  type: ObjectType,
  body: Uint8Array,
  level: 0 | 1 = 1,
): Sys<string> {
  const id = idOf(type, body);
  const path = pathOf(repo, id);
  if (yield* sys.exists(path)) return id;
  yield* sys.attempt(sys.mkdir(path.slice(0, -39), 0o755), 'EEXIST');
  yield* sys.writeFile(path, zlibSync(wrapped(type, body), { level }), 0o444);
  return id;
}

export function* readObject(
  repo: Repository,
  id: string,
): Sys<{ readonly type: ObjectType; readonly body: Uint8Array }> {
  const bytes = yield* sys.attempt(sys.readFile(pathOf(repo, id)));
  if (bytes instanceof SysError) return yield* fatal(repo.tool, `bad object ${id}`);
  let all: Uint8Array;
  try {
    all = unzlibSync(bytes);
  } catch {
    return yield* fatal(repo.tool, `loose object ${id} (stored in ${pathOf(repo, id)}) is corrupt`);
  }
  const end = all.indexOf(0);
  const [type = ''] = decodeUtf8(all.subarray(0, end)).split(' ');
  return { type: type as ObjectType, body: all.subarray(end + 1) };
}

export function* readBlob(repo: Repository, id: string): Sys<Uint8Array> {
  return (yield* readObject(repo, id)).body;
}

const COMMIT =
  /^tree (\w+)\n((?:parent \w+\n)*)author (.*)\ncommitter (.*)\n(?:[^\n]+\n)*\n?([^]*)$/;

export function* readCommit(repo: Repository, id: string): Sys<Commit> {
  const { type, body } = yield* readObject(repo, id);
  const text = decodeUtf8(body);
  if (type === 'tag') return yield* readCommit(repo, /^object (\w+)/.exec(text)![1]!);
  const found = type === 'commit' ? COMMIT.exec(text) : null;
  if (!found) return yield* fatal(repo.tool, `object ${id} is a ${type}, not a commit`);
  const [, tree = '', parents = '', author = '', committer = '', message = ''] = found;
  return { id, tree, parents: parents.match(/\w{40}/g) ?? [], author, committer, message };
}

export function writeCommit(repo: Repository, commit: Omit<Commit, 'id'>): Sys<string> {
  const parents = commit.parents.map((parent) => `parent ${parent}\n`).join('');
  const head = `tree ${commit.tree}\n${parents}author ${commit.author}\ncommitter ${commit.committer}\n`;
  return writeObject(repo, 'commit', encodeUtf8(`${head}\n${commit.message}`));
}

interface TreeItem extends Entry {
  readonly name: string;
}

function itemsOf(body: Uint8Array): TreeItem[] {
  const items: TreeItem[] = [];
  for (let at = 0; at < body.length;) {
    const end = body.indexOf(0, at);
    const [mode = '', ...name] = decodeUtf8(body.subarray(at, end)).split(' ');
    items.push({ mode, name: name.join(' '), id: toHex(body.subarray(end + 1, end + 21)) });
    at = end + 21;
  }
  return items;
}

/** All files under a tree, sorted by path. */
export function* readTree(repo: Repository, id: string): Sys<Map<string, Entry>> {
  const files: [string, Entry][] = [];
  const open = [{ prefix: '', id }];
  for (let folder = open.pop(); folder; folder = open.pop()) {
    const { body } = yield* readObject(repo, folder.id);
    for (const { name, mode, id: item } of itemsOf(body)) {
      const path = folder.prefix + name;
      if (mode === '40000') open.push({ prefix: `${path}/`, id: item });
      else files.push([path, { mode, id: item }]);
    }
  }
  return new Map(files.sort(([a], [b]) => compareText(a, b)));
}

const bytesOfId = (id: string) =>
  Uint8Array.from({ length: 20 }, (_, i) => parseInt(id.slice(2 * i, 2 * i + 2), 16));

/** Writes tree objects for the files, deepest directories first. */
export function* writeTree(repo: Repository, files: Files): Sys<string> {
  const folders = new Map<string, TreeItem[]>([['', []]]);
  const itemsIn = (folder: string) => {
    const items = folders.get(folder) ?? [];
    folders.set(folder, items);
    return items;
  };
  for (const [path, entry] of files) {
    const cut = path.lastIndexOf('/') + 1;
    itemsIn(path.slice(0, cut)).push({ ...entry, name: path.slice(cut) });
    for (let end = path.indexOf('/'); end >= 0; end = path.indexOf('/', end + 1))
      itemsIn(path.slice(0, end + 1));
  }
  const depth = (folder: string) => folder.split('/').length;
  const deepest = [...folders.keys()].sort((a, b) => depth(b) - depth(a));
  let id = '';
  for (const folder of deepest) {
    // A directory sorts as if its name ended with a slash.
    const key = (item: TreeItem) => (item.mode === '40000' ? `${item.name}/` : item.name);
    const items = folders.get(folder)!.sort((a, b) => compareText(key(a), key(b)));
    const parts = items.flatMap((item) => [
      encodeUtf8(`${item.mode} ${item.name}\0`),
      bytesOfId(item.id),
    ]);
    id = yield* writeObject(repo, 'tree', concatBytes(parts));
    if (folder === '') break;
    const cut = folder.slice(0, -1).lastIndexOf('/') + 1;
    itemsIn(folder.slice(0, cut)).push({ mode: '40000', id, name: folder.slice(cut, -1) });
  }
  return id;
}

export { bytesOfId };
