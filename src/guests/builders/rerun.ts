/**
 * Runs a program, and runs it anew when a file changes: nodemon 3.0, supervisor and `node --watch`. Differs: it
 * looks once a second instead of being told by the kernel, and never into node_modules.
 */
import { decodeUtf8, encodeUtf8 } from '../../lib/base/index.ts';
import { sha256Hex } from '../../docker/content/index.ts';
import {
  SysError,
  sys,
  type ProcessStart,
  type Signal,
  type Sys,
} from '../../linux/kernel/index.ts';
import { which } from '../servers/which.ts';
import { err, out, readIfThere } from './stand-in.ts';

const LOOK_EVERY_US = 1_000_000;

export interface Rerun {
  /** Who says what happens. */
  readonly name: string;
  readonly argv: readonly string[];
  /** Folders, files or glob patterns. */
  readonly folders: readonly string[];
  /** Endings of the files that matter in a folder, or `*`. */
  readonly endings: readonly string[];
  /** Glob patterns, which match at any depth unless they start with `./`. */
  readonly ignored: readonly string[];
  /** The command in messages, if `argv` runs it through a shell. */
  readonly shown?: string;
  readonly isQuiet?: boolean;
  /** Ends the program for a restart. */
  readonly signal?: Signal;
  readonly env?: ProcessStart['env'];
  /** The program names each file that it loads on descriptor 3, and those are watched too. */
  readonly followsImports?: boolean;
}

/** Plain data, kept by the checkpoint. */
interface Watching extends Rerun {
  readonly kind: 'rerun';
  /** Undefined while it waits for a change. */
  readonly pid: number | undefined;
  readonly seen: string;
  /** The pipe for `followsImports`, and the stamps of the files named so far. */
  readonly pipe?: readonly [number, number] | undefined;
  readonly imports: Readonly<Record<string, string>>;
}

export const isRerun = (state: unknown): state is Watching =>
  (state as { kind?: unknown } | undefined)?.kind === 'rerun';

/** Matches a path, and everything below it. */
function globPattern(glob: string, isAnchored: boolean): RegExp {
  const source = plain(glob).replace(/\*\*\/?|\{[^{}]*\}|[^\w/]/g, (part) => {
    if (part.startsWith('**')) return '.*';
    if (part === '*') return '[^/]*';
    const words = part.length > 1 ? part.slice(1, -1).split(',') : [part];
    return `(?:${words.map((word) => word.replace(/\W/g, '\\$&')).join('|')})`;
  });
  return new RegExp(`${isAnchored ? '^' : '(?:^|/)'}${source}(?:/|$)`);
}
const plain = (path: string) => path.replace(/^\.\/(?=.)|(?<=.)\/$/g, '');

function* stampOf(path: string): Sys<string> {
  const stat = yield* sys.attempt(sys.stat(path));
  return stat instanceof SysError ? '' : `${stat.mtimeUs} ${stat.size}`;
}

/** Adds the stamps of the files that matter. It doesn't enter ignored folders. */
function* walk(
  folder: string,
  matters: (path: string) => boolean,
  ignored: readonly RegExp[],
  into: string[],
): Sys<void> {
  const entries = yield* sys.attempt(sys.readdir(folder));
  for (const { name, type } of entries instanceof SysError ? [] : entries) {
    const path = folder === '.' ? name : `${folder}/${name}`;
    if (name.startsWith('.') || ignored.some((pattern) => pattern.test(path))) continue;
    if (type === 'dir') yield* walk(path, matters, ignored, into);
    else if (matters(path)) into.push(`${path} ${yield* stampOf(path)}`);
  }
}
const NEVER = /(?:^|\/)(?:node_modules|bower_components|coverage|site-packages)$/;
const SYSTEM = /^(?:proc|sys|dev|usr)$/;

/** A digest that changes when a watched file does. */
export function* lookOf({
  folders,
  endings,
  ignored,
}: Pick<Rerun, 'folders' | 'endings' | 'ignored'>): Sys<string> {
  const parts: string[] = [];
  const skipped = [NEVER, ...ignored.map((glob) => globPattern(glob, glob.startsWith('./')))];
  if ((yield* sys.getcwd()) === '/') skipped.push(SYSTEM);
  const hasEnding = (path: string) =>
    endings.some((end) => end === '*' || path.endsWith(`.${end}`));
  for (const wanted of folders.map(plain)) {
    const folder = wanted.replace(/\/?[^/]*[*{].*/, '') || '.';
    const pattern = folder === wanted || wanted === '*.*' ? undefined : globPattern(wanted, true);
    // A pattern with an ending of its own needs no other.
    const isTyped = pattern !== undefined && /\.[\w{][^/]*$/.test(wanted);
    const stat = yield* sys.attempt(sys.stat(folder));
    if (stat instanceof SysError) continue;
    if (stat.type !== 'dir') parts.push(yield* stampOf(folder));
    else
      yield* walk(
        folder,
        (path) => pattern?.test(path) !== false && (isTyped || hasEnding(path)),
        skipped,
        parts,
      );
  }
  return sha256Hex(encodeUtf8(parts.join('\n')));
}

/** The stamps of the files that the program has loaded, and whether one of them has changed. */
function* lookAtImports({ pipe, imports }: Watching) {
  const paths = Object.keys(imports);
  const named = pipe && (yield* sys.attempt(sys.readNow(pipe[0])));
  if (named instanceof Uint8Array) paths.push(...decodeUtf8(named).split('\n').filter(Boolean));
  const now: Record<string, string> = {};
  for (const path of paths) now[path] = yield* stampOf(path);
  return { now, hasChanged: Object.entries(imports).some(([path, stamp]) => now[path] !== stamp) };
}

const TEXTS = {
  node: (argv: readonly string[]) => {
    const words = argv.slice(1);
    const file = `'${words.slice(words.findIndex((word) => !word.startsWith('-'))).join(' ')}'`;
    return {
      starting: undefined,
      restarting: `Restarting ${file}`,
      clean: `Completed running ${file}`,
      crashed: `Failed running ${file}`,
    };
  },
  air: { starting: undefined, restarting: 'has changed', clean: undefined, crashed: undefined },
  tsc: {
    starting: undefined,
    restarting: 'File change detected. Starting incremental compilation...',
    clean: 'Watching for file changes.',
    crashed: 'Found errors. Watching for file changes.',
  },
  other: (command: string, name: string) => ({
    starting: `[${name}] starting \`${command}\``,
    restarting: `[${name}] restarting due to changes...`,
    clean: `[${name}] clean exit - waiting for changes before restart`,
    crashed: `[${name}] app crashed - waiting for file changes before starting...`,
  }),
};
const textsOf = ({ name, argv, shown }: Rerun) =>
  name === 'air' || name === 'tsc'
    ? TEXTS[name]
    : name === 'node'
      ? TEXTS.node(argv)
      : TEXTS.other(shown ?? argv.join(' '), name);

function* say(plan: Rerun, event: keyof ReturnType<typeof textsOf>): Sys<void> {
  const text = textsOf(plan)[event];
  if (text !== undefined && !plan.isQuiet) yield* out(text);
}

function* begin(plan: Watching, inherited: ProcessStart['env']): Sys<number | undefined> {
  yield* say(plan, 'starting');
  const env: ProcessStart['env'] = {
    ...inherited,
    ...plan.env,
    ...(plan.pipe && { WATCH_REPORT_DEPENDENCIES: '1' }),
  };
  const program = plan.argv[0]!;
  const path = yield* which(program, env['PATH'] ?? '/usr/local/bin:/usr/bin:/bin');
  if (path === undefined) {
    yield* err(`/bin/sh: 1: ${program}: not found`);
    return undefined;
  }
  const fds = [0, 1, 2].map((fd) => [fd, fd] as const);
  if (plan.pipe) fds.push([3, plan.pipe[1]]);
  return yield* sys.spawn({ path, argv: plan.argv, env, fds });
}

/** A process and its descendants, such as the server that `npm start` runs. */
function* familyOf(pid: number): Sys<number[]> {
  const parents = new Map<number, number>();
  const entries = yield* sys.attempt(sys.readdir('/proc'));
  for (const { name } of entries instanceof SysError ? [] : entries) {
    const stat = /^\d+$/.test(name) ? yield* readIfThere(`/proc/${name}/stat`) : undefined;
    parents.set(Number(name), Number(/.*\) \S (\d+)/.exec(stat ?? '')?.[1]));
  }
  const family = [pid];
  for (const member of family)
    for (const [child, parent] of parents) if (parent === member) family.push(child);
  return family;
}

/** Ends the program, as far as it lets itself be ended. */
function* end(pid: number, signal: Signal): Sys<void> {
  for (const member of (yield* familyOf(pid)).reverse())
    yield* sys.attempt(sys.kill(member, signal));
  while ((yield* sys.attempt(sys.waitpid(pid), 'EINTR')) instanceof SysError) {
    // Only a signal of our own came.
    if (!(yield* sys.sigpending()).some((each) => each !== 'CHLD')) continue;
    yield* sys.attempt(sys.kill(pid, 'KILL'));
  }
}

export function* rerun(plan: Rerun, { env, resume }: ProcessStart): Sys<number> {
  let state: Watching;
  if (isRerun(resume)) state = resume;
  else {
    for (const signal of ['CHLD', 'INT', 'TERM', 'HUP'] as const)
      yield* sys.sigaction(signal, 'catch');
    const pipe = plan.followsImports ? yield* sys.pipe() : undefined;
    state = {
      ...plan,
      kind: 'rerun',
      seen: yield* lookOf(plan),
      pipe,
      imports: {},
      pid: undefined,
    };
    state = { ...state, pid: yield* begin(state, env) };
  }
  for (let first = isRerun(resume); ; first = false) {
    if (!first) yield* sys.checkpoint(state);
    const slept = yield* sys.attempt(sys.sleep(LOOK_EVERY_US), 'EINTR');
    const { pid } = state;
    if (slept instanceof SysError) {
      const signal = (yield* sys.sigpending()).find((each) => each !== 'CHLD');
      if (signal !== undefined) {
        if (pid !== undefined) yield* end(pid, signal);
        return signal === 'INT' ? 130 : 143;
      }
    }
    const status = pid === undefined ? undefined : yield* sys.waitpidNow(pid);
    if (status) {
      yield* say(state, status.exitCode === 0 ? 'clean' : 'crashed');
      state = { ...state, pid: undefined };
    }
    const seen = yield* lookOf(state);
    const { now, hasChanged } = yield* lookAtImports(state);
    state = { ...state, imports: now };
    if (seen === state.seen && !hasChanged) continue;
    yield* say(state, 'restarting');
    if (state.pid !== undefined) yield* end(state.pid, state.signal ?? 'TERM');
    state = { ...state, seen, pid: yield* begin(state, env) };
  }
}
