/**
 * Runs a program, and runs it anew when a file changes: nodemon 3.0, supervisor and `node --watch`. Differs: it
 * looks once a second instead of being told by the kernel; `node --watch` looks at all scripts of the folder,
 * not just those that the program loaded.
 */
import { encodeUtf8 } from '../../lib/base';
import { sha256Hex } from '../../docker/content';
import { SysError, sys, type ProcessStart, type Signal, type Sys } from '../../linux/kernel';
import { which } from '../servers/which';
import { err, filesBelow, out } from './stand-in';

const LOOK_EVERY_US = 1_000_000;

export interface Rerun {
  /** Who says what happens. */
  readonly name: string;
  readonly argv: readonly string[];
  readonly folders: readonly string[];
  /** Endings of the files that matter. */
  readonly endings: readonly string[];
  readonly ignored: readonly string[];
}

/** Plain data, kept by the checkpoint. */
interface Watching extends Rerun {
  readonly kind: 'rerun';
  /** Undefined while it waits for a change. */
  readonly pid: number | undefined;
  readonly seen: string;
}

export const isRerun = (state: unknown): state is Watching =>
  (state as { kind?: unknown } | undefined)?.kind === 'rerun';

/** A digest that changes when a watched file does. */
export function* lookOf({ folders, endings, ignored }: Omit<Rerun, 'name' | 'argv'>): Sys<string> {
  const parts: string[] = [];
  for (const folder of folders) {
    const files = yield* filesBelow(folder, /./);
    for (const path of files.length === 0 ? [folder] : files) {
      if (!endings.some((ending) => path.endsWith(`.${ending}`))) continue;
      if (ignored.some((part) => path === part || path.startsWith(`${part}/`))) continue;
      const stat = yield* sys.attempt(sys.stat(path));
      if (!(stat instanceof SysError)) parts.push(`${path} ${stat.mtimeUs} ${stat.size}`);
    }
  }
  return sha256Hex(encodeUtf8(parts.join('\n')));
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
  other: (argv: readonly string[], name: string) => ({
    starting: `[${name}] starting \`${argv.join(' ')}\``,
    restarting: `[${name}] restarting due to changes...`,
    clean: `[${name}] clean exit - waiting for changes before restart`,
    crashed: `[${name}] app crashed - waiting for file changes before starting...`,
  }),
};
const textsOf = ({ name, argv }: Rerun) =>
  name === 'air' || name === 'tsc'
    ? TEXTS[name]
    : name === 'node'
      ? TEXTS.node(argv)
      : TEXTS.other(argv, name);

function* begin(plan: Rerun, env: ProcessStart['env']): Sys<number | undefined> {
  const { starting } = textsOf(plan);
  if (starting !== undefined) yield* out(starting);
  const program = plan.argv[0]!;
  const path = yield* which(program, env['PATH'] ?? '/usr/local/bin:/usr/bin:/bin');
  if (path === undefined) {
    yield* err(`/bin/sh: 1: ${program}: not found`);
    return undefined;
  }
  const fds = [0, 1, 2].map((fd) => [fd, fd] as const);
  return yield* sys.spawn({ path, argv: plan.argv, env, fds });
}

/** Ends the program, as far as it lets itself be ended. */
function* end(pid: number, signal: Signal): Sys<void> {
  yield* sys.attempt(sys.kill(pid, signal));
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
    const seen = yield* lookOf(plan);
    state = { ...plan, kind: 'rerun', seen, pid: yield* begin(plan, env) };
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
      const { clean, crashed } = textsOf(state);
      const said = status.exitCode === 0 ? clean : crashed;
      if (said !== undefined) yield* out(said);
      state = { ...state, pid: undefined };
    }
    const seen = yield* lookOf(state);
    if (seen === state.seen) continue;
    yield* out(textsOf(state).restarting);
    if (state.pid !== undefined) yield* end(state.pid, 'TERM');
    state = { ...state, seen, pid: yield* begin(state, env) };
  }
}
