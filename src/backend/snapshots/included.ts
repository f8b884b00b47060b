/**
 * The `--include` option. Its paths start at the current folder, so that each names a file of only one project.
 */
import { existsSync } from 'node:fs';
import native, { win32 } from 'node:path';
import { matchPath } from '../../lib/go-compat/index.ts';
import { isWithin } from '../user-paths.ts';

export class Included {
  private readonly paths: readonly string[];
  private readonly base: string;
  private readonly system: typeof native;
  private readonly unmatched: Set<string>;

  constructor(paths: readonly string[] = [], base = '', system = native) {
    this.paths = paths;
    this.base = base;
    this.system = system;
    this.unmatched = new Set(paths);
  }

  /** Calls `read` with the paths that are in `folder`, as that folder names them. */
  from<T extends { readonly unmatched: readonly string[] }>(
    folder: string,
    read: (include: string[]) => T,
  ): T {
    const partsOf = (path: string) => this.resolve(path).split(this.system.sep).filter(Boolean);
    const folded = (name = '') => (this.system === win32 ? name.toLowerCase() : name);
    const top = partsOf(folder).map(folded);
    const own = this.paths.flatMap((written) => {
      const parts = partsOf(written);
      const isInside = top.every(
        (name, i) => folded(parts[i]) === name || matchPath(folded(parts[i]), name),
      );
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
    const place = this.resolve(folder, path);
    const near = this.system.relative(this.resolve(), place) || '.';
    const typed = near.length < place.length ? near : place;
    return `--include ${/^[\w./\\:-]+$/.test(typed) ? typed : `"${typed}"`}`;
  }

  /** Throws if a path gave no file. Call it after reading all of the `folders`. */
  check(folders: readonly string[]): void {
    const [path] = this.unmatched;
    if (path !== undefined) throw new Error(`--include ${path}: ${this.problemOf(path, folders)}`);
  }

  private resolve(...parts: string[]): string {
    return this.system.resolve(this.base, ...parts);
  }

  private problemOf(path: string, folders: readonly string[]): string {
    if (folders.length === 0) return 'it needs --repo or --image';
    const exists = (each: string) => path !== '' && existsSync(this.resolve(each));
    const meant = folders.find((folder) => exists(this.system.join(folder, path)));
    const isIn = (folder: string) =>
      isWithin(this.resolve(folder), this.resolve(path), this.system);
    if (exists(path) && folders.some(isIn))
      return "it has no file that can be included. Generated folders, a teacher's files and what .dockerignore excludes always stay out";
    if (meant !== undefined)
      return `paths start at the current folder. Use ${this.optionFor(meant, path)}`;
    return exists(path) ? "it isn't in a folder that you named" : 'no such file or folder';
  }
}
