/** The folders of the built-in labs in a checkout. Dot files, such as .DS_Store, are skipped. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { labAt } from '../../labs/built-in/lab-id.ts';

// In a component test, Vite would turn `new URL(path, import.meta.url)` into a web address.
export const CONTENT = join(fileURLToPath(import.meta.url), '../../../labs/content');

/** The file next to `lab.md` that has a built-in lab's chapter, icon and so on (docs/develop/extending.md). */
export const LISTING_FILE = 'listing.yml';

const entriesIn = (folder: string) =>
  readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => !name.startsWith('.'))
    .sort((a, b) => (a.name < b.name ? -1 : 1));

const pathsIn = (folder: string): string[] =>
  entriesIn(folder).flatMap((entry) =>
    entry.isDirectory()
      ? pathsIn(join(folder, entry.name)).map((path) => `${entry.name}/${path}`)
      : entry.name,
  );

/** Each lab's folder by its ID, in teaching order. */
export function builtInFolders(content = CONTENT): Map<string, string> {
  const folders = new Map<string, string>();
  for (const path of pathsIn(content).filter((each) => each.endsWith('/lab.md'))) {
    const lab = labAt(`content/${path}`);
    if (!lab) throw new Error(`${path}: a built-in lab's folder must be named N-PATH/NN-TOPIC`);
    if (folders.has(lab.id)) throw new Error(`${path}: another lab has the ID "${lab.id}"`);
    folders.set(lab.id, join(content, path, '..'));
  }
  return folders;
}

/** A lab's files without its translations and listing, which would change its hash in short links. */
export function labFilesIn(folder: string): Map<string, string> {
  const paths = pathsIn(folder).filter((path) => !path.endsWith('.po') && path !== LISTING_FILE);
  return new Map(paths.map((path) => [path, readFileSync(join(folder, path), 'utf8')]));
}
