/** "In-place" editing as sed and perl do it: a new file is renamed over the old one, so the inode changes. */
import { SysError, errnoText, sys, type Sys } from '../../kernel';

export interface ReplaceFailure {
  readonly step: 'create' | 'rename';
  readonly temporary: string;
  readonly reason: string;
}

const LETTERS = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789';

/** The path of `name` in the same directory as `path`. */
export const sibling = (path: string, name: string): string =>
  (path.slice(0, path.lastIndexOf('/') + 1) || './') + name;

/** Replaces a file and keeps its mode and owner. `prefix` starts the path of the temporary file. */
export function* replaceFile(
  path: string,
  data: string | Uint8Array,
  prefix: string,
  backup?: string,
): Sys<ReplaceFailure | undefined> {
  const { mode, uid, gid } = yield* sys.stat(path);
  const suffix = Array.from(yield* sys.random(6), (byte) => LETTERS[byte % LETTERS.length]);
  const temporary = prefix + suffix.join('');
  let step: ReplaceFailure['step'] = 'create';
  const error = yield* sys.attempt(function* () {
    yield* sys.writeFile(temporary, data, 0o600);
    yield* sys.attempt(sys.chown(temporary, uid, gid));
    yield* sys.attempt(sys.chmod(temporary, mode));
    step = 'rename';
    if (backup !== undefined) yield* sys.rename(path, backup);
    yield* sys.rename(temporary, path);
  });
  if (!(error instanceof SysError)) return undefined;
  yield* sys.attempt(sys.unlink(temporary));
  return { step, temporary, reason: errnoText(error.errno) };
}
