/** Path helpers shared by the file tools: inspecting, joining and resolving paths. */
import { type FileStat, type Sys, SysError, errnoText, sys } from '../../kernel/index.ts';
import type { Context } from '../tool.ts';

export function* statOrNone(path: string, follow = true): Sys<FileStat | undefined> {
  const result = yield* sys.attempt(follow ? sys.stat(path) : sys.lstat(path));
  return result instanceof SysError ? undefined : result;
}

export const baseName = (path: string) => path.replace(/\/+$/, '').replace(/^.*\//, '') || '/';

export const joinPath = (dir: string, name: string) => `${dir.replace(/\/$/, '')}/${name}`;

/** Runs an operation on a path. On failure, prints an error in GNU's or BusyBox's wording and returns false. */
export function* attempt(
  tool: Context,
  work: Sys<unknown>,
  say: (reason: string) => string,
): Sys<boolean> {
  const failed = yield* sys.attempt(work);
  if (failed instanceof SysError) {
    yield* tool.warn(say(errnoText(failed.errno)));
    return false;
  }
  return true;
}

/** Resolves all symlinks in a path; undefined if a component before the last is missing. */
export function* resolvePath(path: string, mustExist: boolean): Sys<string | undefined> {
  let parts = normalizeStart(yield* sys.getcwd(), path);
  let done = '';
  let links = 0;
  while (parts.length > 0) {
    const part = parts.shift()!;
    if (part === '' || part === '.') continue;
    if (part === '..') {
      done = done.replace(/\/[^/]*$/, '');
      continue;
    }
    const next = `${done}/${part}`;
    const stat = yield* statOrNone(next, false);
    if (!stat && (mustExist || parts.some((p) => p !== ''))) return undefined;
    if (stat?.type === 'symlink') {
      if (links++ > 40) return undefined;
      const target = yield* sys.readlink(next);
      parts = [...target.split('/'), ...parts];
      if (target.startsWith('/')) done = '';
      continue;
    }
    done = next;
  }
  return done === '' ? '/' : done;
}

function normalizeStart(cwd: string, path: string): string[] {
  return (path.startsWith('/') ? path : `${cwd}/${path}`).split('/');
}

/** The relative path from a directory to a path. */
export function relativePath(from: string, to: string): string {
  const start = from.split('/').filter((part) => part !== '');
  const end = to.split('/').filter((part) => part !== '');
  const same = start.findIndex((part, i) => part !== end[i]);
  const shared = same < 0 ? start.length : same;
  return [...start.slice(shared).map(() => '..'), ...end.slice(shared)].join('/') || '.';
}
