/** "In-place" editing as sed, perl and zip do it: a new file is renamed over the old one, so the inode changes. */
import { SysError, errnoText, sys, type Sys } from '../../kernel/index.ts';
import { statOrNone } from './paths.ts';
import type { Context } from '../tool.ts';

export interface ReplaceFailure {
  readonly step: 'create' | 'write' | 'rename';
  readonly temporary: string;
  readonly reason: string;
}

const LETTERS = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789';

/** The path of `name` in the same directory as `path`. */
export const sibling = (path: string, name: string): string =>
  (path.slice(0, path.lastIndexOf('/') + 1) || './') + name;

/**
 * Replaces or creates a file, and keeps its mode and owner. `write` fills the temporary file, whose path
 * starts with `prefix`, and may return false to keep the old file.
 */
export function* replaceFile(
  path: string,
  write: (fd: number) => Sys<unknown>,
  prefix: string,
  backup?: string,
): Sys<ReplaceFailure | undefined> {
  const old = yield* statOrNone(path);
  const suffix = Array.from(yield* sys.random(6), (byte) => LETTERS[byte % LETTERS.length]);
  const temporary = prefix + suffix.join('');
  let step: ReplaceFailure['step'] = 'create';
  let isRenamed = false;
  const replace = function* (): Sys<void> {
    const fd = yield* sys.open(
      temporary,
      { write: true, create: true, truncate: true },
      old ? 0o600 : 0o666,
    );
    step = 'write';
    const isWanted = (yield* write(fd)) !== false;
    yield* sys.close(fd);
    if (!isWanted) return;
    if (old) yield* sys.attempt(sys.chown(temporary, old.uid, old.gid));
    if (old) yield* sys.attempt(sys.chmod(temporary, old.mode));
    step = 'rename';
    if (backup !== undefined) yield* sys.rename(path, backup);
    yield* sys.rename(temporary, path);
    isRenamed = true;
  };
  try {
    const error = yield* sys.attempt(replace);
    return error instanceof SysError
      ? { step, temporary, reason: errnoText(error.errno) }
      : undefined;
  } finally {
    if (!isRenamed) yield* sys.attempt(sys.unlink(temporary));
  }
}

/** Runs `work` with the tool's stdout redirected to `fd`. */
export function* printingTo<T>(tool: Context, fd: number, work: Sys<T>): Sys<T> {
  yield* tool.flush();
  const stdout = yield* sys.dup(1, 3);
  yield* sys.dup2(fd, 1);
  try {
    return yield* work;
  } finally {
    yield* tool.flush();
    yield* sys.dup2(stdout, 1);
    yield* sys.close(stdout);
  }
}
