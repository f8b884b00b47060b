/** A new user's home directory, populated from /etc/skel. */
import { sys, SysError, type Sys } from '../../../kernel/index.ts';
import { joinPath, statOrNone } from '../../files/paths.ts';
import type { User } from './tables.ts';

function* copyTree(from: string, to: string, owner: User): Sys<void> {
  const stat = yield* sys.lstat(from);
  if (stat.type === 'dir') {
    if (!(yield* statOrNone(to))) yield* sys.mkdir(to, stat.mode & 0o7777);
    for (const { name } of yield* sys.readdir(from))
      if (name !== '.' && name !== '..')
        yield* copyTree(joinPath(from, name), joinPath(to, name), owner);
  } else if (stat.type === 'symlink') yield* sys.symlink(yield* sys.readlink(from), to);
  else yield* sys.writeFile(to, yield* sys.readFile(from), stat.mode & 0o7777);
  yield* sys.chown(to, owner.uid, owner.gid, false);
}

export interface HomeOptions {
  readonly skeleton?: string | undefined;
  /** If true, the home directory's parent directories are created too. */
  readonly isDeep?: boolean;
}

/**
 * Creates the home directory. Returns undefined on success, 'existed' if the directory was already there, or
 * the error on failure.
 */
export function* makeHome(
  user: User,
  mode: number,
  { skeleton = '/etc/skel', isDeep = true }: HomeOptions = {},
): Sys<SysError | 'existed' | undefined> {
  if (yield* statOrNone(user.home)) return 'existed';
  const made = yield* sys.attempt(
    isDeep ? sys.makeDirectories(user.home, 0o755) : sys.mkdir(user.home, 0o755),
  );
  if (made instanceof SysError) return made;
  if ((yield* statOrNone(skeleton))?.type === 'dir') yield* copyTree(skeleton, user.home, user);
  yield* sys.chown(user.home, user.uid, user.gid);
  yield* sys.chmod(user.home, mode);
  return undefined;
}
