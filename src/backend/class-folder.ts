/** The folder of `drydock class`, which git must not offer for a commit. */
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { replaceFileSync, TEMPORARY_FILE } from '../host/node/write-file.ts';

export const CLASS_FOLDER = 'drydock-class';
const FILES = ['class.json', 'gradebook.jsonl'];
/** The start of the names of a file's lock and of its note. Earlier releases may have left this very name. */
const LOCKS = FILES.map((name) => `.${name}.lock`);
/** Everything that the command writes into its folder, for git. A project may have its own "work" folder. */
const PATTERNS = [
  ...FILES.map((name) => `/${name}`),
  ...LOCKS.map((start) => `/${start}*`),
  '/work/student-*/',
];
const IGNORE_FILE = '.gitignore';
const CLUTTER = [IGNORE_FILE, '.DS_Store', 'Thumbs.db', 'desktop.ini'];

export const isClassEntry = (name: string): boolean =>
  [...FILES, 'work'].includes(name) ||
  LOCKS.some((start) => name.startsWith(start)) ||
  TEMPORARY_FILE.test(name);

/** Makes git ignore the whole folder. If the user keeps other things in it, git ignores only the class's files. */
export function hideFromGit(folder: string): void {
  const isOwn =
    (basename(resolve(folder)) === CLASS_FOLDER && !existsSync(join(folder, '.git'))) ||
    readdirSync(folder).every((name) => isClassEntry(name) || CLUTTER.includes(name));
  const file = join(folder, IGNORE_FILE);
  // Latin-1 keeps the user's bytes as they are.
  const text = existsSync(file) ? readFileSync(file, 'latin1') : '';
  const lines = text.split(/\r?\n/);
  const missing = (isOwn ? ['*'] : PATTERNS).filter((pattern) => !lines.includes(pattern));
  if (missing.length === 0 || lines.includes('*')) return;
  const added = [...(lines.at(-1) === '' ? [] : ['']), ...missing, ''];
  const lineEnd = text.includes('\r\n') ? '\r\n' : '\n';
  replaceFileSync(file, Buffer.from(text + added.join(lineEnd), 'latin1'));
}
