/**
 * A directory as the build context (docker/cli `command/image/build/context.go`, `dockerignore.go`): locating
 * the Dockerfile, applying `.dockerignore`, and collecting the files to send.
 */
import { type TarEntry, cleanPath } from '../../../../lib/go-compat/index.ts';
import { decodeUtf8, NO_BYTES } from '../../../../lib/base/index.ts';
import {
  ignoreRules,
  isPatternFailure,
  readIgnoreFile,
  type IgnoreRules,
  type PatternFailure,
} from '../../../../api/index.ts';
import {
  SysError,
  deeper,
  onDeepStack,
  sys,
  type FileStat,
  type Sys,
} from '../../../../linux/kernel/index.ts';
import { CliError } from '../../errors.ts';
import { errnoText } from '../../files.ts';
import { readEntries, type ListedEntry } from '../../read-entries.ts';

export interface FolderContext {
  readonly folder: string;
  /** The Dockerfile's path, relative to the context directory; may begin with `..`. */
  readonly dockerfile: string;
}

/** Resolves the context directory and its Dockerfile, like docker/cli's `GetContextFromLocalDir`. */
export function* findFolder(path: string, dockerfile: string): Sys<FolderContext> {
  const cwd = yield* sys.getcwd();
  const folder = yield* realPath(absolute(cwd, path), 'context path');
  if ((yield* sys.stat(folder)).type !== 'dir')
    throw new CliError(`context must be a directory: ${folder}`);
  if (dockerfile === '-') return { folder, dockerfile };
  let file = dockerfile === '' ? `${folder}/Dockerfile` : absolute(cwd, dockerfile);
  if (
    dockerfile === '' &&
    !(yield* sys.exists(file, false)) &&
    (yield* sys.exists(`${folder}/dockerfile`, false))
  )
    file = `${folder}/dockerfile`;
  file = yield* realPath(file, 'Dockerfile path');
  return { folder, dockerfile: relative(folder, file) };
}

function absolute(cwd: string, path: string): string {
  return cleanPath(path.startsWith('/') ? path : `${cwd}/${path}`);
}

function relative(base: string, path: string): string {
  const from = base.split('/').filter((part) => part !== '');
  const to = path.split('/').filter((part) => part !== '');
  let same = 0;
  while (same < from.length && from[same] === to[same]) same++;
  return [...from.slice(same).map(() => '..'), ...to.slice(same)].join('/');
}

const LINKS_MAX = 255;

/** Resolves symlinks like Go's `filepath.EvalSymlinks`, with Go's error message for a missing path. */
function* realPath(path: string, what: string): Sys<string> {
  const pending = path.split('/').filter((part) => part !== '');
  let known = '';
  for (let links = 0; pending.length > 0;) {
    const name = pending.shift()!;
    if (name === '..') {
      known = known.slice(0, known.lastIndexOf('/'));
      continue;
    }
    const next = `${known}/${name}`;
    const stat = yield* sys.attempt(sys.lstat(next));
    if (stat instanceof SysError) {
      const reason = `lstat ${next}: ${errnoText(stat)}`;
      throw new CliError(`unable to evaluate symlinks in ${what}: ${reason}`);
    }
    if (stat.type !== 'symlink') {
      known = next;
      continue;
    }
    if (links++ > LINKS_MAX)
      throw new CliError(`unable to evaluate symlinks in ${what}: EvalSymlinks: too many links`);
    const target = yield* sys.readlink(next);
    if (target.startsWith('/')) known = '';
    pending.unshift(...target.split('/').filter((part) => part !== '' && part !== '.'));
  }
  return known === '' ? '/' : known;
}

/**
 * Reads the directory's `.dockerignore` patterns, adjusted so that the builder still gets the Dockerfile and
 * the ignore file.
 */
export function* readIgnored(context: FolderContext, dockerfileInside: boolean): Sys<IgnoreRules> {
  let patterns: string[] = [];
  const text = yield* sys.attempt(sys.readFile(`${context.folder}/.dockerignore`));
  if (text instanceof SysError) {
    if (text.errno !== 'ENOENT') {
      const path = `${context.folder}/.dockerignore`;
      const call = text.errno === 'EISDIR' ? 'read' : 'open';
      const reason = `${call} ${path}: ${errnoText(text)}`;
      throw new CliError(`Error reading .dockerignore: ${reason}`);
    }
  } else {
    patterns = readIgnoreFile(decodeUtf8(text));
  }
  const rules = ignoreRules(patterns);
  check(rules);
  const extra: string[] = [];
  if (decide(rules, '.dockerignore')) extra.push('!.dockerignore');
  const withIgnore = ignoreRules([...patterns, ...extra]) as IgnoreRules;
  if (dockerfileInside && decide(withIgnore, context.dockerfile))
    extra.push(`!${context.dockerfile}`);
  return ignoreRules([...patterns, ...extra]) as IgnoreRules;
}

function check(rules: IgnoreRules | PatternFailure): asserts rules is IgnoreRules {
  if (isPatternFailure(rules)) throw new CliError(`error checking context: ${rules.patternError}`);
}

function decide(rules: IgnoreRules, path: string): boolean {
  const left = rules.matches(path);
  if (typeof left !== 'boolean') throw new CliError(`error checking context: ${left.patternError}`);
  return left;
}

/** Returns the tar entries of the build context, in directory walk order. */
export function* collectEntries(folder: string, rules: IgnoreRules): Sys<TarEntry[]> {
  const entries: ListedEntry[] = [];
  const seen = new Map<string, string>();
  const walk = function* (dir: string): Sys<void> {
    const path = dir === '' ? folder : `${folder}/${dir}`;
    const names = (yield* sys.readdir(path)).map((entry) => entry.name);
    for (const name of names.sort()) {
      const inside = dir === '' ? name : `${dir}/${name}`;
      const stat = yield* sys.lstat(`${folder}/${inside}`);
      const isDir = stat.type === 'dir';
      // Go's walk opens a directory before it applies the patterns, so ignoring it doesn't help.
      if (isDir) yield* sys.access(`${folder}/${inside}`, { read: true });
      if (decide(rules, inside)) {
        if (isDir && rules.hasExceptions && rules.mayHaveExceptionBelow(inside))
          yield* deeper(walk(inside));
        continue;
      }
      if (stat.type === 'file') yield* checkReadable(`${folder}/${inside}`);
      const entry = yield* entryOf(folder, inside, stat, seen);
      if (entry) entries.push({ entry, path: `${folder}/${inside}`, stat });
      if (isDir) yield* deeper(walk(inside));
    }
  };
  const denied = yield* sys.attempt(onDeepStack(walk('')), 'EACCES');
  if (denied instanceof SysError)
    throw new CliError(`error checking context: can't stat '${denied.failed?.path}'`);
  return yield* readEntries(entries);
}

function* checkReadable(path: string): Sys<void> {
  if ((yield* sys.attempt(sys.access(path, { read: true }), 'EACCES')) instanceof SysError)
    throw new CliError(`error checking context: no permission to read from '${path}'`);
}

function* entryOf(
  folder: string,
  name: string,
  stat: FileStat,
  seen: Map<string, string>,
): Sys<TarEntry | undefined> {
  const base = {
    name,
    mode: stat.mode,
    mtimeSeconds: Math.floor(stat.mtimeUs / 1e6),
    uid: 0,
    gid: 0,
    data: NO_BYTES,
  };
  switch (stat.type) {
    case 'dir':
      return { ...base, type: 'dir', name: `${name}/` };
    case 'symlink':
      return { ...base, type: 'symlink', linkname: yield* sys.readlink(`${folder}/${name}`) };
    case 'fifo':
      return { ...base, type: 'fifo' };
    case 'file': {
      const first = seen.get(`${stat.dev}:${stat.ino}`);
      if (stat.nlink > 1 && first !== undefined) return { ...base, type: 'link', linkname: first };
      if (stat.nlink > 1) seen.set(`${stat.dev}:${stat.ino}`, name);
      return { ...base, type: 'file' };
    }
    default:
      return undefined;
  }
}
