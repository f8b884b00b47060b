/** Startup steps that servers share: taking ownership of data, dropping root, and testing for write access. */
import { SysError, errnoText, sys, type Sys } from '../../linux/kernel/index.ts';
import { ERRNO_NUMBERS } from '../interpreter/errno-numbers.ts';
import { findUser } from './gosu.ts';

/** An error's number and text, as in "13: Permission denied". */
export const numberedError = ({ errno }: SysError, separator = ': '): string =>
  `${ERRNO_NUMBERS[errno]}${separator}${errnoText(errno)}`;

export function* isRoot(): Sys<boolean> {
  return (yield* sys.getuid()).uid === 0;
}

/** Runs system calls and returns their error, if any. */
export function* errorOf(work: Sys<unknown>): Sys<SysError | undefined> {
  const result = yield* sys.attempt(work);
  return result instanceof SysError ? result : undefined;
}

/** Creates and removes a file, and returns the error if that fails. */
export function* tryCreate(path: string): Sys<SysError | undefined> {
  return (yield* errorOf(sys.writeFile(path, '\n', 0o600))) ?? (yield* errorOf(sys.unlink(path)));
}

const ACTIONS = {
  chown: 'changing ownership of ',
  chmod: 'changing permissions of ',
  mkdir: 'cannot create directory ',
  ls: 'cannot open directory ',
  find: '',
};

/** One command of an entrypoint script. If it fails, prints the tool's error message and returns false. */
export function* scriptStep(
  tool: keyof typeof ACTIONS,
  path: string,
  work: Sys<unknown>,
): Sys<boolean> {
  const error = yield* errorOf(work);
  if (!error) return true;
  const subject = (yield* sys.exists('/etc/alpine-release')) ? path : `${ACTIONS[tool]}'${path}'`;
  yield* sys.write(2, `${tool}: ${subject}: ${errnoText(error.errno)}\n`);
  return false;
}

/** `find PATHS ! -user NAME -exec chown NAME`. Returns false after printing errors. */
export function* takeOwnership(name: string, roots: readonly string[]): Sys<boolean> {
  const user = yield* findUser(name);
  // `switchUser` reports a missing user.
  if (typeof user === 'string') return true;
  const { uid } = user.identity;
  const paths = [...roots];
  const foreign: string[] = [];
  function* visit(path: string): Sys<void> {
    const stat = yield* sys.lstat(path);
    if (stat.uid !== uid) foreign.push(path);
    if (stat.type === 'dir')
      for (const entry of yield* sys.readdir(path)) paths.push(`${path}/${entry.name}`);
  }
  let ok = true;
  for (const path of paths) ok = (yield* scriptStep('find', path, visit(path))) && ok;
  for (const path of foreign)
    ok = (yield* scriptStep('chown', path, sys.chown(path, uid, -1, false))) && ok;
  return ok;
}

/** `exec gosu NAME`. Returns false after printing gosu's error. */
export function* switchUser(name: string): Sys<boolean> {
  const user = yield* findUser(name);
  if (typeof user !== 'string' && !(yield* errorOf(sys.setuid(user.identity)))) return true;
  const reason = typeof user === 'string' ? user : 'operation not permitted';
  yield* sys.write(2, `error: failed switching to "${name}": ${reason}\n`);
  return false;
}
