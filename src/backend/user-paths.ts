/** Paths, patterns and file modes of the user's computer. Tests pass `path.win32` as `paths`. */
import { existsSync, globSync } from 'node:fs';
import native, { win32 } from 'node:path';

/** A relative path as nodes, archives and URLs spell it. */
export const withSlashes = (path: string, paths = native): string =>
  path.replaceAll(paths.sep, '/');

/** Windows ignores the case of names. */
export const isSamePath = (one: string, other: string, paths = native): boolean =>
  paths.relative(one, other) === '';

/** Whether `path` is `folder`, or is below it. Links aren't followed. */
export function isWithin(folder: string, path: string, paths = native): boolean {
  const rest = paths.relative(folder, path);
  return rest.split(paths.sep)[0] !== '..' && !paths.isAbsolute(rest);
}

/** Windows has no execute bits, and ignores a folder's read-only attribute. Docker makes every file executable. */
export function modeOnNode(type: 'file' | 'dir' | 'symlink', mode: number, paths = native): number {
  if (paths !== win32) return mode & 0o7777;
  return type === 'dir' ? 0o777 : (mode & 0o777) | 0o111;
}

/** Expands `*` and `?`, which PowerShell and cmd leave to the program. A pattern without a match stays. */
export const expandPatterns = (words: readonly string[], paths = native): string[] =>
  words.flatMap((word) => {
    if (!/[*?]/.test(word) || existsSync(word)) return word;
    // Folders such as `week [1]` are more likely than a character class.
    const found = globSync(withSlashes(word, paths).replaceAll('[', '[[]'));
    return found.length > 0 ? found.toSorted() : word;
  });
