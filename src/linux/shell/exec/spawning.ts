/**
 * Starts processes for the shell: subshells with a snapshot of its state, and executable files found
 * in PATH. Models bash `execute_cmd.c: make_child, shell_execve` and ash `shellexec`.
 */
import { deepFreeze } from '../../../lib/base/index.ts';
import {
  sys,
  SysError,
  type FdMap,
  type Signal,
  type SpawnOptions,
  type Sys,
} from '../../kernel/index.ts';
import type { ListNode, Node } from '../syntax/index.ts';
import { readBytes } from '../raw-bytes.ts';
import { isBinary } from './read-files.ts';
import type { Shell, SubshellImage } from './shell.ts';

/** A child's job control settings. */
export interface Placement {
  /**
   * The child's descriptors that differ from the shell's, as [child, shell] pairs. The pair [fd, -1] means
   * that `fd` is closed in the child.
   */
  readonly fds?: FdMap;
  readonly pgid?: number;
  readonly asynchronous?: boolean;
  readonly substitution?: boolean;
  /** Set for a command in a pipeline, where `jobs` lists the parent shell's jobs. */
  readonly listsJobs?: boolean;
}

export function childFds(sh: Shell, changes: FdMap = []): FdMap {
  const map = new Map<number, number>();
  for (const fd of sh.userFds) map.set(fd, fd);
  // Children do not inherit the descriptors of the shell's coprocesses.
  for (const job of sh.jobs) for (const fd of job.coprocess?.fds ?? []) map.delete(fd);
  for (const [child, ours] of changes) {
    if (ours < 0) map.delete(child);
    else map.set(child, ours);
  }
  return [...map].sort((a, b) => a[0] - b[0]);
}

/**
 * The signals that a child process initially ignores: those trapped with '', plus SIGINT and SIGQUIT for a
 * background command without job control.
 */
function ignoredSignals(sh: Shell, asynchronous: boolean): Signal[] {
  const list: Signal[] = [];
  for (const [name, action] of sh.traps) if (action === '') list.push(name as Signal);
  if (asynchronous && !sh.has('monitor')) list.push('INT', 'QUIT');
  return list.filter((s) => !['EXIT', 'ERR', 'DEBUG', 'RETURN'].includes(s));
}

function options(sh: Shell, place: Placement) {
  const ignore = ignoredSignals(sh, place.asynchronous === true);
  return {
    fds: childFds(sh, place.fds),
    ...(place.pgid === undefined ? {} : { pgid: place.pgid }),
    ...(ignore.length > 0 ? { ignore } : {}),
  };
}

/**
 * The limit on the delay between retries of a failed fork. bash doubles the delay up to this limit, then gives
 * up (`FORKSLEEP_MAX`).
 */
const FORK_PAUSE_MAX_US = 16_000_000;

/**
 * Starts a child process. At the process limit, bash retries for a while, but dash and ash give up immediately.
 */
function* fork(sh: Shell, spawning: SpawnOptions): Sys<number> {
  for (let pauseUs = 1_000_000; ; pauseUs *= 2) {
    const result = yield* sys.attempt(sys.spawn(spawning), 'EAGAIN');
    if (!(result instanceof SysError)) return result;
    const reason = sh.errorText(result);
    const again = sh.dialect === 'bash' && pauseUs < FORK_PAUSE_MAX_US;
    if (sh.dialect === 'bash')
      yield* sh.complain(`fork: ${again ? 'retry: ' : ''}${reason}`, undefined);
    else
      yield* sh.complain(sh.dialect === 'ash' ? `can't fork: ${reason}` : 'Cannot fork', undefined);
    if (!again) throw sh.fatal(sh.dialect === 'bash' ? 254 : 2);
    yield* sys.sleep(pauseUs);
  }
}

/** Starts a process that runs the syntax tree `node` in a copy of this shell. */
export function* spawnSubshell(sh: Shell, node: Node | ListNode, place: Placement): Sys<number> {
  deepFreeze(node);
  const asynchronous = place.asynchronous === true;
  const substitution = place.substitution === true;
  const listsJobs = substitution || place.listsJobs === true;
  const snapshot = sh.snapshot();
  // Commands that run in the subshell inherit every descriptor that is passed to the subshell.
  snapshot.state.userFds = new Set(childFds(sh, place.fds).map(([fd]) => fd));
  const image: SubshellImage = {
    kind: 'subshell',
    snapshot,
    node,
    asynchronous,
    substitution,
    listsJobs,
  };
  return yield* fork(sh, {
    program: sh.dialect === 'ash' ? 'ash' : sh.dialect,
    image,
    argv: [sh.name],
    env: sh.vars.environment(),
    ...options(sh, place),
  });
}

/** The result of a command lookup. */
export type Located =
  | { readonly kind: 'file'; readonly path: string }
  | { readonly kind: 'missing' }
  | { readonly kind: 'denied'; readonly path: string }
  /** A component of the path that should be a directory is a file (ENOTDIR). */
  | { readonly kind: 'within file'; readonly path: string }
  | { readonly kind: 'directory'; readonly path: string };

function* examine(path: string): Sys<Located> {
  const stat = yield* sys.stat(path);
  if (stat.type === 'dir') return { kind: 'directory', path };
  yield* sys.access(path, { execute: true });
  return { kind: 'file', path };
}

function* check(path: string): Sys<Located> {
  const located = yield* sys.attempt(examine(path));
  if (!(located instanceof SysError)) return located;
  if (located.errno === 'ENOTDIR') return { kind: 'within file', path };
  return located.errno === 'EACCES' ? { kind: 'denied', path } : { kind: 'missing' };
}

/** Looks up a command in PATH. Names containing a slash are used as is. */
export function* locate(sh: Shell, name: string, path = sh.vars.get('PATH')): Sys<Located> {
  if (name.includes('/')) return yield* check(name);
  if (name === '') return { kind: 'missing' };
  let denied: Located | undefined;
  for (const dir of path?.split(':') ?? []) {
    const found = yield* check(dir === '' ? name : `${dir.replace(/\/$/, '')}/${name}`);
    if (found.kind === 'file') return found;
    if (found.kind === 'denied') denied ??= found;
  }
  return denied ?? { kind: 'missing' };
}

/**
 * Called after exec has rejected a file, before the shell tries it as a script. Rethrows the exec error if the
 * file is binary, except in ash, which tries any file as a script.
 */
export function* refuseBinary(sh: Shell, path: string, error: SysError): Sys<void> {
  if (sh.dialect === 'ash') return;
  const fd = yield* sys.open(path, { read: true });
  const head = readBytes(yield* sys.read(fd, 80));
  yield* sys.close(fd);
  if (isBinary(head)) throw error;
}

/** Starts an executable file. A file without a shebang is run as a script by this shell. */
export function* spawnFile(
  sh: Shell,
  path: string,
  argv: readonly string[],
  env: Readonly<Record<string, string>>,
  place: Placement,
): Sys<number> {
  const common = { env, ...options(sh, place) };
  const result = yield* sys.attempt(fork(sh, { path, argv, ...common }), 'ENOEXEC');
  if (!(result instanceof SysError)) return result;
  yield* refuseBinary(sh, path, result);
  const program = sh.dialect === 'ash' ? 'ash' : sh.dialect;
  return yield* fork(sh, {
    program,
    argv: [sh.name, path, ...argv.slice(1)],
    image: { kind: 'script' },
    ...common,
  });
}
