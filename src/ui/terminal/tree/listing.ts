/** The entries of a project's folders, as the tree and Search show them. */
import { IgnoreRules } from '../../../labs/folders/index.ts';
import type { OpenFile } from '../editor/editor-store.ts';
import { readFile, readFolder } from '../editor/machine-files.ts';
import { HOME, lineageOf, parentOf, pathIn } from '../editor/project.ts';

export interface Listing {
  /** Folders first. A folder's name ends with a slash. */
  readonly names: readonly string[];
  /** The text of its `.gitignore`. */
  readonly ignores: string;
}

/** By the folder's path. */
export type Listings = ReadonlyMap<string, Listing>;

/** Search stops at this many folders. Real mode starts a process for each. */
const MAX_FOLDERS = 300;
const BATCH = 8;

/** Ignores case, and puts "2" before "10". */
function sorted(names: readonly string[]): string[] {
  const keyOf = (name: string) =>
    name.toLowerCase().replace(/\d+/g, (digits) => digits.padStart(16, '0'));
  return names
    .map((name) => ({ name, key: `${keyOf(name)}\0${name}` }))
    .sort((a, b) => (a.key < b.key ? -1 : 1))
    .map(({ name }) => name);
}

const isShown = (folder: string, name: string) =>
  name !== '.git' && !(folder === HOME && name.startsWith('.bash_'));

const readIgnores = (node: string, folder: string): Promise<string> =>
  readFile(node, pathIn(folder, '.gitignore')).then(
    ({ text }) => text,
    () => '',
  );

/** Returns `known` itself if nothing has changed. */
export async function readListing(node: string, folder: string, known?: Listing): Promise<Listing> {
  const entries = (await readFolder(node, folder)).filter(({ name }) => isShown(folder, name));
  const ignores = entries.some(({ name }) => name === '.gitignore')
    ? await readIgnores(node, folder)
    : '';
  const folders = entries.flatMap(({ name, type }) => (type === 'dir' ? name : []));
  const files = entries.flatMap(({ name, type }) => (type === 'dir' ? [] : name));
  const all = new Set([...folders.map((name) => `${name}/`), ...files]);
  if (
    known?.ignores === ignores &&
    known.names.length === all.size &&
    known.names.every((name) => all.has(name))
  )
    return known;
  return {
    names: [...sorted(folders).map((name) => `${name}/`), ...sorted(files)],
    ignores,
  };
}

/** The ignore rules above a folder, which may be part of a larger repository. */
export async function readAbove({ node, path }: OpenFile): Promise<[string, Listing][]> {
  const read = async (folder: string): Promise<[string, Listing]> => [
    folder,
    { names: [], ignores: await readIgnores(node, folder) },
  ];
  return Promise.all(lineageOf(path).slice(1).map(read));
}

/** Returns a test for whether Git ignores a path, which ends with a slash for a folder. */
export function ignoredIn(listings: Listings): (path: string) => boolean {
  const rules = [...listings]
    .filter(([, { ignores }]) => ignores !== '')
    .sort(([a], [b]) => a.length - b.length)
    .reduce(
      (above, [folder, { ignores }]) => above.with(folder.slice(1), ignores),
      new IgnoreRules(),
    );
  return (path) => rules.ignores(withoutSlash(path).slice(1), path.endsWith('/'));
}

export const withoutSlash = (path: string): string => path.replace(/(.)\/$/, '$1');

/** The folder that an entry of the tree is, or is in. */
export const folderOf = (path: string): string =>
  path.endsWith('/') ? withoutSlash(path) : parentOf(path);

/** The paths of a project's files, nearest first. Ignored folders, packages and caches aren't entered. */
export async function filesOf(project: OpenFile): Promise<string[]> {
  const listings = new Map(await readAbove(project));
  const queue = [project.path];
  const files: string[] = [];
  for (let count = 0; queue.length > 0 && count < MAX_FOLDERS;) {
    const batch = queue.splice(0, BATCH);
    count += batch.length;
    const read = await Promise.all(batch.map((folder) => readListing(project.node, folder)));
    batch.forEach((folder, i) => listings.set(folder, read[i]!));
    const isIgnored = ignoredIn(listings);
    for (const path of batch.flatMap((folder, i) =>
      read[i]!.names.map((name) => pathIn(folder, name)),
    )) {
      if (!path.endsWith('/')) files.push(path);
      else if (!/\/(node_modules|\.cache|\.npm)\/$|^\/(proc|sys)\/$/.test(path) && !isIgnored(path))
        queue.push(withoutSlash(path));
    }
  }
  return files;
}
