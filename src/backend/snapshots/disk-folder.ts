/** A folder on this computer, as the rule for folders reads it. */
import { existsSync, readFileSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, sep } from 'node:path';
import { decodeTextFile } from '../../labs/files/index.ts';
import { isClassFolder, isTeacherCopy, readSync } from '../../labs/folders/index.ts';
import type { ChoiceOptions, Folder } from '../../labs/folders/index.ts';
import { isClassEntry } from '../class-folder.ts';
import { checkoutOf, ignoredByGit, isCheckout } from './git.ts';

/** Without `isIgnored`, the ignore files decide. */
export function diskFolder(
  top: string,
  isIgnored?: (folder: string, name: string) => boolean | undefined,
): Folder {
  const at = (path: string) => join(top, path);
  return {
    list: (path) =>
      readdirSync(at(path), { withFileTypes: true })
        .filter((entry) => entry.isFile() || entry.isDirectory() || entry.isSymbolicLink())
        .map((entry) => ({
          name: entry.name,
          isFolder: entry.isDirectory(),
          isIgnored: isIgnored?.(at(path), entry.name),
        }))
        .sort((a, b) => (a.name < b.name ? -1 : 1)),
    read: (path) =>
      existsSync(at(path)) && statSync(at(path)).isFile() ? readFileSync(at(path)) : undefined,
  };
}

/** Asks the checkout that `top` is in, and each checkout below it. The answer is undefined where git has none. */
export function askingGit(top: string) {
  const askers = new Map<string, ReturnType<typeof ignoredByGit>>();
  function askerOf(folder: string): ReturnType<typeof ignoredByGit> {
    if (!askers.has(folder))
      askers.set(
        folder,
        folder === top || isCheckout(folder) ? ignoredByGit(folder) : askerOf(dirname(folder)),
      );
    return askers.get(folder);
  }
  return (folder: string, name: string) => askerOf(folder)?.(join(folder, name));
}

/** The ignore files above a folder, up to the top of its checkout if it has one. */
export function rulesAbove(folder: string): NonNullable<ChoiceOptions['above']> {
  const checkout = checkoutOf(folder);
  const parents: string[] = [];
  for (let at = folder; at !== checkout && dirname(at) !== at;) parents.unshift((at = dirname(at)));
  const fromTop = (path: string) => relative(parents[0] ?? folder, path).replaceAll(sep, '/');
  const rules = parents.flatMap((parent) =>
    [join(parent, '.git/info/exclude'), join(parent, '.gitignore')]
      .filter((file) => existsSync(file))
      .map((file) => [fromTop(parent), decodeTextFile(readFileSync(file))] as const),
  );
  return { path: fromTop(folder), rules };
}

const STATE = [{ name: 'class.json', isFolder: false }];

function hasClass(folder: string): boolean {
  try {
    return readSync(isClassFolder('', STATE), diskFolder(folder));
  } catch {
    // The command makes its other files just as unreadable.
    return false;
  }
}

/** Whether a path is a teacher's copy or a class's folder. */
export const isTeacherOnly = (path: string): boolean =>
  isTeacherCopy(basename(path)) || hasClass(path);

/** Whether a path is, or is in, something that `drydock class` wrote into its folder. */
export function isOfClass(path: string): boolean {
  const parent = dirname(path);
  if (parent === path) return false;
  return (isClassEntry(basename(path)) && hasClass(parent)) || isOfClass(parent);
}
