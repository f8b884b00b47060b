/**
 * One run of a `docker compose` command: the global flags and environment, its threads, and its progress
 * output (docker/compose: cmd/compose/compose.go).
 */
import { goJson, goQuote } from '../../../../lib/go-compat/index.ts';
import { sys, type Sys } from '../../../../linux/kernel/index.ts';
import type { Project, ProjectOptions } from '../index.ts';
import { composeVariables, loadProject } from '../index.ts';
import { CliError } from '../../errors.ts';
import { FlagSet } from '../../flags.ts';
import { err, type Invocation } from '../../invocation.ts';
import {
  ResourceWriter,
  COLORS,
  JsonWriter,
  MONOCHROME,
  PlainWriter,
  SILENT,
  ScreenWriter,
  DRY_RUN_PREFIX,
  type Event,
  type ProgressMode,
  type ProgressOptions,
  type Writer,
} from '../../progress/index.ts';
import { Cancelled, Group, withThreads, type Threads } from '../../threads.ts';
import { rehearse } from './dry-run.ts';
import { isTrue } from './is-true.ts';
import { COMPOSE } from '../../../../api/versions/index.ts';
import { inRelease } from '../../release.ts';

const TICK_US = 100_000;
const NOTHING = new FlagSet([]);

/** Compose 2's progress heading for each operation. Compose 5 shows the operation's name. */
const TITLES = {
  build: 'Building',
  commit: 'Committing',
  copy: 'Copying',
  create: 'Creating',
  down: 'Running',
  export: 'Exporting',
  kill: 'Killing',
  pause: 'Pausing',
  pull: 'Pulling',
  push: 'Pushing',
  remove: 'Removing',
  restart: 'Restarting',
  run: 'Running',
  scale: 'Running',
  start: 'Running',
  stop: 'Stopping',
  unpause: 'Running',
  up: 'Running',
};

export class Session {
  readonly invocation: Invocation;
  /** Whether log prefixes are colored. */
  readonly hasColors: boolean;
  readonly compose = inRelease(COMPOSE);
  readonly flags: FlagSet;
  readonly args: readonly string[];
  /** The environment, including Compose's own settings from `.env`. */
  readonly env: Readonly<Record<string, string>>;
  /** The flags of `docker compose` itself. */
  readonly root: FlagSet;
  readonly isDryRun: boolean;
  /** Separator between the parts of generated names: `-`, or `_` as in Compose v1. */
  readonly separator: '-' | '_';
  private writer: Writer = SILENT;
  /** True while progress output is suppressed, as when `run --quiet` prepares its container. */
  isHushed = false;
  readonly progress: ProgressOptions;
  private threads: Threads | undefined;
  /**
   * The command's long-running final phase, such as watching files. It runs after all of the session's threads
   * have ended, and must handle signals itself.
   */
  next: (() => Sys<number | void>) | undefined;

  constructor(
    invocation: Invocation,
    more: Readonly<Record<string, string>>,
    progress: Omit<ProgressOptions, 'isDryRun'>,
    hasColors: boolean,
  ) {
    this.invocation = invocation;
    this.hasColors = hasColors;
    const { flags, args, groups } = invocation;
    const env = { ...invocation.env, ...more };
    this.flags = flags;
    this.args = args;
    this.env = env;
    this.root = groups[0] ?? NOTHING;
    this.isDryRun = flags.bool('dry-run') || groups.some((group) => group.bool('dry-run'));
    const isCompatible = this.root.bool('compatibility') || isTrue(env['COMPOSE_COMPATIBILITY']);
    this.separator = isCompatible ? '_' : '-';
    this.progress = { ...progress, isDryRun: this.isDryRun };
    if (this.compose.reportsResources)
      this.writer = new ResourceWriter(this.progress, flags.bool('detach'));
  }

  /** Runs `work` with the session's thread scheduler, creating one if needed, so that it can start threads. */
  *concurrently<T>(work: (threads: Threads) => Sys<T>): Sys<T> {
    if (this.threads) return yield* work(this.threads);
    try {
      return yield* withThreads((threads) => {
        this.threads = threads;
        return work(threads);
      });
    } finally {
      this.threads = undefined;
    }
  }

  isSet(variable: string): boolean {
    return isTrue(this.env[variable]);
  }

  /**
   * Whether to remove orphan containers, according to `--remove-orphans` or its environment variable. Some
   * commands pass their own `env`, because they read the variable before `.env` is loaded.
   */
  removesOrphans(env = this.env): boolean {
    const { flags } = this;
    return flags.changed('remove-orphans')
      ? flags.bool('remove-orphans')
      : isTrue(env['COMPOSE_REMOVE_ORPHANS']);
  }

  // --- the project

  /** Options for the project loader. */
  projectOptions(services: readonly string[]): ProjectOptions {
    return projectOptions(this.root, this.env, services);
  }

  /** Loads the project with these services and their dependencies. */
  *project(services: readonly string[] = [], all = false): Sys<Project> {
    const options = this.projectOptions(services);
    return yield* loadProject(all ? { ...options, all } : options);
  }

  /**
   * Loads the project. If `-p` is given without `-f`, loads nothing and returns only that name, lowercased
   * unless `asTyped` is set.
   */
  *projectOrName(
    services: readonly string[] = [],
    asTyped = false,
  ): Sys<{ readonly project?: Project; readonly name: string }> {
    const given = this.root.text('project-name');
    const name = asTyped ? given : given.toLowerCase();
    if (name !== '' && this.root.list('file').length === 0) return { name };
    try {
      const project = yield* this.project(services);
      return { project, name: project.name };
    } catch (error) {
      const named = this.env['COMPOSE_PROJECT_NAME'] ?? '';
      if (named === '' || !(error instanceof CliError)) throw error;
      return { name: named };
    }
  }

  *projectName(): Sys<string> {
    const given = this.root.text('project-name') || this.env['COMPOSE_PROJECT_NAME'];
    return given?.toLowerCase() || (yield* this.project()).name;
  }

  // --- progress output

  *event(event: Event): Sys<void> {
    if (!this.isHushed) yield* this.writer.event(event);
  }

  *say(message: string): Sys<void> {
    yield* this.writer.say(message);
  }

  /** Creates a group of threads. With `isBound`, the first thread to fail cancels the others. */
  group(isBound = true): Group {
    return new Group(this.threads!, isBound);
  }

  /** Runs the work for all items concurrently. Fails with the first error. */
  *together<T>(items: readonly T[], work: (item: T) => Sys<unknown>, isBound = true): Sys<void> {
    const group = this.group(isBound);
    for (const item of items) group.go(work(item));
    yield* group.wait();
  }

  /** Runs `work` and shows its progress events below the heading `[+] TITLE`. */
  *shown<T>(operation: keyof typeof TITLES, work: Sys<T>): Sys<T> {
    const before = this.writer;
    if (before instanceof ResourceWriter) {
      if (this.progress.mode !== 'tty' || before.operation !== '') return yield* work;
      before.operation = operation;
      return yield* this.drawn(before, work);
    }
    const writer = yield* this.newWriter(TITLES[operation]);
    return yield* this.shownBy(
      writer,
      writer instanceof ScreenWriter ? this.drawn(writer, work) : work,
    );
  }

  private *drawn<T>(writer: ScreenWriter | ResourceWriter, work: Sys<T>): Sys<T> {
    const ticker = this.threads!.go(redraw(writer));
    try {
      return yield* work;
    } finally {
      ticker.cancel();
      yield* writer.end();
    }
  }

  /** Runs `work`, sending its progress events to `writer`. */
  *shownBy<T>(writer: Writer, work: Sys<T>): Sys<T> {
    const before = this.writer;
    this.writer = writer;
    try {
      return yield* work;
    } finally {
      this.writer = before;
    }
  }

  private *newWriter(title: string): Sys<Writer> {
    const { mode, fd, isDryRun } = this.progress;
    if (mode === 'quiet' || this.isHushed) return SILENT;
    if (mode === 'json') return new JsonWriter(fd, isDryRun);
    if (mode === 'tty' || (mode === 'auto' && (yield* sys.isatty(fd))))
      return new ScreenWriter(title, this.progress);
    return new PlainWriter(fd, isDryRun ? DRY_RUN_PREFIX : '');
  }
}

function* redraw(writer: ScreenWriter | ResourceWriter): Sys<void> {
  for (;;) {
    yield* sys.sleep(TICK_US);
    yield* writer.draw();
  }
}

/** Project options from the flags of `docker compose`. */
export function projectOptions(
  root: FlagSet,
  env: Readonly<Record<string, string>>,
  services: readonly string[],
): ProjectOptions {
  const envFiles = root.list('env-file');
  const directory = root.text('project-directory') || root.text('workdir');
  return {
    files: root.list('file'),
    ...(root.text('project-name') === '' ? {} : { name: root.text('project-name') }),
    ...(directory === '' ? {} : { directory }),
    envFiles: envFiles.length > 0 ? envFiles : splitList(env['COMPOSE_ENV_FILES']),
    profiles: root.list('profile'),
    env,
    all: root.bool('all-resources'),
    services,
  };
}

const splitList = (text = '') => text.split(',').filter((part) => part !== '');

/**
 * Ends a command that was interrupted by ^C. Compose 2 prints an error with an empty message, so the
 * output is one blank line.
 */
export function* interrupted(): Sys<number> {
  if (inRelease(COMPOSE).printsEmptyErrors) yield* err('\n');
  return 130;
}

/** Runs a `docker compose` subcommand, and reports its errors as real Compose does. */
export function* runCompose(
  c: Invocation,
  run: (session: Session) => Sys<number | void>,
): Sys<number | void> {
  const root = c.groups[0] ?? NOTHING;
  const more = yield* composeVariables(projectOptions(root, c.env, []));
  const env = { ...c.env, ...more };
  const { mode, ansi } = yield* displayOf(root, c.flags, env);
  const fd = isTrue(env['COMPOSE_STATUS_STDOUT']) ? 1 : 2;
  const isBare = (c.env['NO_COLOR'] ?? '') !== '';
  const hasColors = !isBare && (ansi === 'always' || (ansi === 'auto' && (yield* sys.isatty(1))));
  const progress = { mode, fd, colors: isBare ? MONOCHROME : COLORS };
  try {
    const session = new Session(c, more, progress, hasColors);
    const work = wholeOf(session, run);
    return session.isDryRun ? yield* rehearse(work) : yield* work;
  } catch (error) {
    if (error instanceof Cancelled) return yield* interrupted();
    if (mode === 'json' && error instanceof CliError)
      throw new CliError(goJson({ error: true, message: error.message }), error.exitCode);
    throw error;
  }
}

function* wholeOf(
  session: Session,
  run: (session: Session) => Sys<number | void>,
): Sys<number | void> {
  const code = yield* session.concurrently(() => run(session));
  return session.next ? yield* session.next() : code;
}

const MODES: readonly string[] = ['auto', 'tty', 'plain', 'json', 'quiet'];

/** Determines the progress mode, from `--ansi`, `--progress` and their environment variables. */
function* displayOf(
  root: FlagSet,
  own: FlagSet,
  env: Readonly<Record<string, string>>,
): Sys<{ readonly mode: ProgressMode; readonly ansi: string }> {
  let ansi = root.text('ansi') || 'auto';
  if (root.bool('no-ansi')) {
    if (ansi !== 'auto')
      throw new CliError(
        'cannot specify DEPRECATED "--no-ansi" and "--ansi". Please use only "--ansi"',
      );
    ansi = 'never';
    yield* err("option '--no-ansi' is DEPRECATED ! Please use '--ansi' instead.\n");
  }
  if (env['COMPOSE_ANSI'] !== undefined && !root.changed('ansi')) ansi = env['COMPOSE_ANSI'];
  // `build` has its own --progress flag, which is treated like the global flag of that name.
  const teller = own.changed('progress') ? own : root;
  const given = teller.changed('progress')
    ? teller.text('progress')
    : (env['COMPOSE_PROGRESS'] ?? '');
  const wanted = given === 'none' ? 'quiet' : given;
  if (wanted !== '' && !MODES.includes(wanted))
    throw new CliError(`unsupported --progress value ${goQuote(given)}`);
  if (wanted === 'tty' && ansi === 'never')
    throw new CliError("can't use --progress tty while ANSI support is disabled");
  if (wanted === 'plain' && ansi === 'always')
    throw new CliError("can't use --progress plain while ANSI support is forced");
  if (wanted !== '' && wanted !== 'auto') return { mode: wanted as ProgressMode, ansi };
  if (inRelease(COMPOSE).reportsResources)
    return { mode: ansi !== 'never' && (yield* sys.isatty(2)) ? 'tty' : 'plain', ansi };
  return { mode: ansi === 'never' ? 'plain' : ansi === 'always' ? 'tty' : 'auto', ansi };
}
