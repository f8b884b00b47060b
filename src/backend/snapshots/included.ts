/**
 * The `--include` option. Its paths start at the current folder, so that each names a file of only one project.
 */
import { existsSync } from 'node:fs';
import { join, relative, resolve, sep } from 'node:path';
import { matchPath } from '../../lib/go-compat/index.ts';

const partsOf = (path: string) => path.split(sep).filter(Boolean);

export class Included {
  private readonly paths: readonly string[];
  private readonly base: string;
  private readonly unmatched: Set<string>;

  constructor(paths: readonly string[] = [], base = '') {
    this.paths = paths;
    this.base = base;
    this.unmatched = new Set(paths);
  }

  /** Calls `read` with the paths that are in `folder`, as that folder names them. */
  from<T extends { readonly unmatched: readonly string[] }>(
    folder: string,
    read: (include: string[]) => T,
  ): T {
    const top = partsOf(resolve(this.base, folder));
    const own = this.paths.flatMap((written) => {
      const parts = partsOf(resolve(this.base, written));
      const isInside = top.every((name, i) => parts[i] === name || matchPath(parts[i] ?? '', name));
      const path = parts.slice(top.length).join('/') || '.';
      return isInside && written !== '' ? { written, path } : [];
    });
    const result = read(own.map(({ path }) => path));
    for (const { written, path } of own)
      if (!result.unmatched.includes(path)) this.unmatched.delete(written);
    return result;
  }

  /** The option that includes a path of `folder`. */
  optionFor(folder: string, path: string): string {
    const place = resolve(this.base, folder, path);
    const near = relative(resolve(this.base), place) || '.';
    const typed = near.length < place.length ? near : place;
    return `--include ${/^[\w./\\:-]+$/.test(typed) ? typed : `"${typed}"`}`;
  }

  /** Throws if a path gave no file. Call it after reading all of the `folders`. */
  check(folders: readonly string[]): void {
    const [path] = this.unmatched;
    if (path !== undefined) throw new Error(`--include ${path}: ${this.problemOf(path, folders)}`);
  }

  private problemOf(path: string, folders: readonly string[]): string {
    if (folders.length === 0) return 'it needs --repo or --image';
    const exists = (each: string) => path !== '' && existsSync(resolve(this.base, each));
    const meant = folders.find((folder) => exists(join(folder, path)));
    const place = resolve(this.base, path) + sep;
    if (exists(path) && folders.some((each) => place.startsWith(resolve(this.base, each) + sep)))
      return "it has no file that can be included. Generated folders, a teacher's files and what .dockerignore excludes always stay out";
    if (meant !== undefined)
      return `paths start at the current folder. Use ${this.optionFor(meant, path)}`;
    return exists(path) ? "it isn't in a folder that you named" : 'no such file or folder';
  }
}
