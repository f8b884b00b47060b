/**
 * `up` in the foreground (docker/compose: pkg/compose/up.go): shows the services' logs, stops them on ^C,
 * kills them on a second ^C, and can stop them all when one exits.
 */
import {
  SysError,
  sys,
  type PollEntry,
  type Sys,
  type Termios,
} from '../../../../linux/kernel/index.ts';
import type { Project } from '../index.ts';
import { post } from '../../client.ts';
import { CliError } from '../../errors.ts';
import { err, out } from '../../invocation.ts';
import { COMPOSE_ITSELF, working, PlainWriter, type Writer } from '../../progress/index.ts';
import { join, type Thread, type Threads } from '../../threads.ts';
import { byName, projectContainers, shortName } from './containers.ts';
import { Follower, type ContainerEvent } from './follower.ts';
import { LogPrinter } from './log-printer.ts';
import { Menu } from './menu.ts';
import { interrupted, type Session } from './session.ts';
import { startServices } from './start.ts';
import { stopServices } from './stop.ts';
import { Watcher } from './watch.ts';
import { doBatch } from './watch-actions.ts';

export interface AttachOptions {
  /** The services whose logs are shown. */
  readonly attachTo: readonly string[];
  /** The services named on the command line. */
  readonly services: readonly string[];
  readonly exitCodeFrom: string;
  /** What happens to the other containers when one of them exits. */
  readonly cascade: 'ignore' | 'stop' | 'fail';
  readonly hasColors: boolean;
  readonly hasPrefix: boolean;
  readonly hasTimes: boolean;
  readonly hasMenu: boolean;
  readonly watch: boolean;
}

const CTRL_C = 3;

/** The mutable state of a foreground `up`. Holds only plain data, so that simulation snapshots can copy it. */
interface Board {
  readonly follower: Follower;
  readonly menu: Menu | undefined;
  readonly watcher: Watcher | undefined;
  exitCode: number;
  /** True once the command's exit code has been determined. */
  hasCode: boolean;
  /** Why all services are being stopped: the user asked for it, or a container exited ('cascade'). */
  stop: 'no' | 'asked' | 'cascade';
  /** True once the user has left the containers running in the background. */
  isDetached: boolean;
  /** True if the stop was triggered by a signal, rather than by a ^C that `up` read from the terminal as a key. */
  isKilled: boolean;
}

export function* runAttached(
  session: Session,
  project: Project,
  options: AttachOptions,
): Sys<number> {
  const menu = options.hasMenu ? new Menu(session.compose.detaches) : undefined;
  const printer = new LogPrinter(options.hasColors, options.hasPrefix, options.hasTimes, menu);
  const { name } = project;
  const watched = options.services.length > 0 ? options.services : options.attachTo;
  const follower = new Follower(printer, name, watched, session.separator, { follow: 1 });
  const watcher = Watcher.of(project);
  if (options.watch && !watcher)
    throw new CliError(
      'none of the selected services is configured for watch, see https://docs.docker.com/compose/how-tos/file-watch/',
    );
  if (options.watch && watcher) yield* watcher.start(project, printer);
  if (menu && watcher) menu.isWatching = options.watch;
  let board: Board = {
    follower,
    menu,
    watcher,
    exitCode: 0,
    hasCode: false,
    stop: 'no',
    isKilled: false,
    isDetached: false,
  };
  const terminal = menu ? yield* takeKeys() : undefined;
  try {
    yield* begin(session, project, options, board);
    for (const signal of ['INT', 'TERM'] as const) yield* sys.sigaction(signal, 'catch');
    while (board.stop === 'no' && !board.isDetached && !board.follower.isDone) {
      board = yield* sys.turn('compose-up', board);
      const ready = yield* sys.attempt(sys.poll(entriesOf(board), board.watcher?.waitUs), 'EINTR');
      if (ready instanceof SysError) {
        yield* sys.sigpending();
        Object.assign(board, { stop: 'asked', isKilled: true });
        continue;
      }
      yield* heed(session, project, options, board, ready);
      const { watcher: files } = board;
      const changes = files?.isOn ? yield* files.look() : [];
      if (changes.length > 0) {
        const { printer: log } = board.follower;
        const work = () => doBatch(session, project, log, changes, files!.prune);
        yield* session.concurrently((threads) =>
          beside(threads, new Pump(session, project, options, board), work),
        );
      }
    }
  } finally {
    if (terminal) yield* sys.tcsetattr(0, terminal);
  }
  if (board.stop !== 'no') yield* tearDown(session, project, options, board);
  return board.isKilled ? yield* interrupted() : board.exitCode;
}

/** Switches the terminal to deliver keys one at a time, including ^C. */
function* takeKeys(): Sys<Termios> {
  const before = yield* sys.tcgetattr(0);
  const raw = { icanon: false, echo: false, isig: false, icrnl: false };
  yield* sys.tcsetattr(0, { ...before, ...raw });
  return before;
}

function entriesOf({ follower, menu }: Board): PollEntry[] {
  return [...follower.entries(), ...(menu ? [{ fd: 0, read: true }] : [])];
}

/** Attaches to the containers and starts them; their logs are shown meanwhile. */
function* begin(
  session: Session,
  project: Project,
  options: AttachOptions,
  board: Board,
): Sys<void> {
  yield* session.concurrently(function* (threads) {
    const { attachTo: services } = options;
    const found = yield* projectContainers(project.name, { all: true, services });
    const containers = found.toSorted(byName);
    const names = containers.map((container) => shortName(container, session.separator));
    if (names.length > 0) yield* out(`Attaching to ${names.join(', ')}\n`);
    for (const container of containers) yield* board.follower.attach(container);
    yield* board.follower.watch();
    const pump = new Pump(session, project, options, board);
    const pumping = threads.go(pump.run());
    const { printer } = board.follower;
    const log = (source: string, line: string) => printer.log(source, line);
    const starting = threads.go(startServices(session, project, { log }));
    threads.onSignal = () => {
      Object.assign(board, { stop: 'asked', isKilled: true });
      starting.cancel();
    };
    pump.onStop = () => starting.cancel();
    try {
      yield* join(starting);
    } catch (error) {
      if (board.stop === 'no') throw error;
    }
    yield* pump.end(pumping);
  });
}

/** Shows logs in a thread, concurrently with other work. */
class Pump {
  private readonly session: Session;
  private readonly project: Project;
  private readonly options: AttachOptions;
  private readonly board: Board;
  private isIdle = false;
  private isEnding = false;
  onStop: (() => void) | undefined;

  constructor(session: Session, project: Project, options: AttachOptions, board: Board) {
    this.session = session;
    this.project = project;
    this.options = options;
    this.board = board;
  }

  *run(): Sys<void> {
    const { board } = this;
    while (!this.isEnding && !board.follower.isOver) {
      this.isIdle = true;
      const ready = yield* sys.poll(entriesOf(board));
      this.isIdle = false;
      const before = board.stop;
      yield* heed(this.session, this.project, this.options, board, ready);
      if (before === 'no' && board.stop !== 'no') this.onStop?.();
    }
  }

  /** Stops the thread that shows the logs, once it has finished its current work. */
  *end(thread: Thread<void>): Sys<void> {
    this.isEnding = true;
    if (this.isIdle) thread.cancel(new CliError(''));
    try {
      yield* join(thread);
    } catch (error) {
      if (!(error instanceof CliError && error.message === '')) throw error;
    }
  }
}

/** Runs `work` while another thread keeps printing the containers' logs. */
function* beside(threads: Threads, pump: Pump, work: () => Sys<void>): Sys<void> {
  const pumping = threads.go(pump.run());
  yield* work();
  yield* pump.end(pumping);
}

function* heed(
  session: Session,
  project: Project,
  options: AttachOptions,
  board: Board,
  ready: readonly PollEntry[],
): Sys<void> {
  for (const event of yield* board.follower.take(ready))
    yield* settle(session, options, board, event);
  if (board.menu && ready.some(({ fd }) => fd === 0)) yield* takeKey(project, board);
}

const stopping = (why: string) => ({ ...working(COMPOSE_ITSELF, why), text: 'Stopping' });

function* settle(
  session: Session,
  { cascade, exitCodeFrom }: AttachOptions,
  board: Board,
  { kind, service, exitCode }: ContainerEvent,
): Sys<void> {
  if (kind !== 'exited') return;
  const isEnd = cascade === 'stop' || (cascade === 'fail' && exitCode !== 0);
  if (isEnd && board.stop === 'no') {
    board.stop = 'cascade';
    if (!board.hasCode) board.exitCode = exitCode;
    const why = 'Aborting on container exit...';
    if (session.compose.reportsResources) yield* session.event(stopping(why));
    else yield* err(`${session.progress.colors.error(why)}\n`);
  }
  if (service !== exitCodeFrom || board.hasCode) return;
  board.exitCode = exitCode;
  board.hasCode = true;
}

function* takeKey(project: Project, board: Board): Sys<void> {
  const menu = board.menu!;
  for (const key of yield* sys.read(0)) {
    if (key === CTRL_C) {
      yield* menu.end();
      board.stop = 'asked';
    } else if (key === 13 || key === 10) {
      yield* out('\n');
      yield* menu.draw();
    } else if (String.fromCharCode(key) === 'd' && menu.canDetach) {
      yield* menu.end();
      board.isDetached = true;
    } else if (String.fromCharCode(key) === 'w') {
      if (!board.watcher) yield* menu.refuseWatch();
      else {
        yield* board.watcher.toggle(project, board.follower.printer);
        menu.isWatching = board.watcher.isOn;
      }
    }
  }
}

/** Stops the services and shows their final log output. */
function* tearDown(
  session: Session,
  project: Project,
  options: AttachOptions,
  board: Board,
): Sys<void> {
  const { reportsResources } = session.compose;
  const why = 'Gracefully Stopping... press Ctrl+C again to force';
  if (board.stop === 'asked')
    yield* reportsResources ? session.event(stopping(why)) : out(`${why}\n`);
  const { printer } = board.follower;
  const { services } = options;
  const writer = yield* writerBeside(session, printer);
  yield* session.concurrently(function* (threads) {
    const pump = new Pump(session, project, options, { ...board, menu: undefined });
    // After a signal, the services' logs are no longer shown.
    const pumping = board.isKilled ? undefined : threads.go(pump.run());
    let isForced = false;
    threads.onSignal = () => {
      board.isKilled = true;
      if (isForced) return;
      isForced = true;
      threads.go(killAll(project.name, services));
    };
    const log = (source: string, line: string) => printer.log(source, line);
    const work = stopServices(session, project, { services, log });
    yield* reportsResources ? work : session.shownBy(writer, work);
    if (!pumping) return;
    while (!pumping.outcome && !board.follower.isDone) yield* sys.sleep(10_000);
    yield* pump.end(pumping);
  });
}

function* killAll(project: string, services: readonly string[]): Sys<void> {
  for (const { Id } of yield* projectContainers(project, { oneOff: 'include', services }))
    try {
      yield* post(`/containers/${Id}/kill`, { query: { signal: 'SIGKILL' } });
    } catch (error) {
      if (!(error instanceof CliError)) throw error;
    }
}

/**
 * Creates a progress writer whose output is interleaved with the container logs. On a terminal, each event
 * gets its own line.
 */
function* writerBeside(session: Session, printer: LogPrinter): Sys<Writer> {
  const { mode, fd, colors } = session.progress;
  if (mode !== 'auto' || !(yield* sys.isatty(fd))) return new PlainWriter(fd, '');
  return {
    event: ({ id, text = '', statusText = '' }) =>
      printer.status('', `${id} ${text} ${colors.success(statusText)}`),
    say: (message) => printer.status('', colors.warning(message)),
  };
}
