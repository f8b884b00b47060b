/** File access for the Compose loader, with Go's error messages for missing paths. */
import { decodeUtf8 } from '../../../../lib/base/index.ts';
import { joinPath } from '../../../../lib/go-compat/index.ts';
import { SysError, sys, type FileStat, type Sys } from '../../../../linux/kernel/index.ts';
import { CliError, notSimulated } from '../../errors.ts';
import { errnoText, readUserBytes } from '../../files.ts';
import { yamlText } from '../encoding.ts';
import { readDotEnv } from './dotenv.ts';
import type { Variables } from './template.ts';
import { ValueError } from '../../value-error.ts';

/**
 * Matches the Compose file references that the real client loads from a registry or with git (buildkit:
 * gitutil). The client treats any other URL as a local path.
 */
const REMOTE =
  /^(?:(?:oci|git|ssh):\/\/|github\.com\/|https?:\/\/[^?#]+\.git(?:[?#]|$)|[\w-]+@[\w.-]+:)/;

export const isRemote = (path: string): boolean => REMOTE.test(path);

export function refuseRemote(path: string): void {
  if (isRemote(path)) throw notSimulated(`remote Compose files: ${path}`);
}

/** Maximum number of symlinks to follow for one path. */
const LINKS_MAX = 40;

export function* statIfAny(path: string): Sys<FileStat | undefined> {
  const found = yield* sys.attempt(sys.stat(path));
  if (!(found instanceof SysError)) return found;
  if (found.errno === 'ENOENT' || found.errno === 'ENOTDIR') return undefined;
  throw new CliError(`stat ${path}: ${errnoText(found)}`);
}

export function* isFolder(path: string): Sys<boolean> {
  const found = yield* sys.attempt(sys.stat(path));
  return !(found instanceof SysError) && found.type === 'dir';
}

export function* readYaml(path: string): Sys<string> {
  return yamlText(
    path === '-' ? yield* sys.readAll(0, { isHeld: true }) : yield* readUserBytes(path),
  );
}

/**
 * Reads `.env` files; later files override earlier ones. References such as `$NAME` in values are looked up in
 * `variables` first, then in the files.
 */
export function* readEnvFiles(
  paths: readonly string[],
  variables: Variables,
): Sys<Map<string, string>> {
  const found = new Map<string, string>();
  for (const path of paths) {
    const stat = yield* statIfAny(path);
    if (!stat) throw new CliError(`couldn't find env file: ${path}`);
    if (stat.type === 'dir') throw new CliError(`${path} is a directory`);
    const text = decodeUtf8(yield* readUserBytes(path));
    try {
      readDotEnv(text, found, {
        get: (name) => variables.get(name) ?? found.get(name),
        warn: (words) => variables.warn(words),
      });
    } catch (error) {
      if (!(error instanceof ValueError)) throw error;
      throw new CliError(`failed to read ${path}: ${error.message}`);
    }
  }
  return found;
}

/** Resolves all symlinks in an absolute path, like Go's `filepath.EvalSymlinks`. */
export function* realPath(path: string): Sys<string> {
  const rest = path.split('/').toReversed();
  let own = '/';
  let links = 0;
  for (let part = rest.pop(); part !== undefined; part = rest.pop()) {
    const next = joinPath(own, part);
    const found = yield* sys.attempt(sys.lstat(next));
    if (found instanceof SysError) throw new CliError(`lstat ${next}: ${errnoText(found)}`);
    if (found.type !== 'symlink') {
      own = next;
      continue;
    }
    if (++links > LINKS_MAX) throw new CliError('EvalSymlinks: too many links');
    const target = yield* sys.readlink(next);
    if (target.startsWith('/')) own = '/';
    rest.push(...target.split('/').toReversed());
  }
  return own;
}

/** Replaces the first symlink in an absolute path with its target. */
export function* throughLink(path: string): Sys<string> {
  let own = '/';
  for (const part of path.split('/')) {
    own = joinPath(own, part);
    const found = yield* sys.attempt(sys.lstat(own));
    if (found instanceof SysError) return path;
    if (found.type === 'symlink') return path.replace(own, yield* realPath(own));
  }
  return path;
}

/**
 * Returns the working directory like Go's `os.Getwd`: `$PWD`, which may contain symlinks, if it still refers to
 * the current directory, and otherwise the resolved path.
 */
export function* workingFolder({ PWD = '' }: Readonly<Record<string, string>>): Sys<string> {
  if (PWD.startsWith('/')) {
    const given = yield* sys.attempt(sys.stat(PWD));
    const here = yield* sys.attempt(sys.stat('.'));
    const isSame =
      !(given instanceof SysError || here instanceof SysError) &&
      given.dev === here.dev &&
      given.ino === here.ino;
    if (isSame) return PWD;
  }
  return yield* sys.getcwd();
}

/**
 * Makes `target` relative to `base`, like Go's `filepath.Rel`. Both are clean, and both absolute or both relative.
 */
export function relativePath(base: string, target: string): string {
  const split = (path: string) => path.split('/').filter((part) => part !== '' && part !== '.');
  const from = split(base);
  const to = split(target);
  let same = 0;
  while (same < from.length && from[same] === to[same]) same++;
  return [...from.slice(same).map(() => '..'), ...to.slice(same)].join('/') || '.';
}
