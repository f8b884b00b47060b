/**
 * strace: shows the system calls that a program makes of the simulated kernel. Models strace 6.1.
 *
 * Knowingly different: programs here have no loader and map no memory, so a real run has many more calls. On a
 * terminal it says so.
 */
import {
  errnoText,
  signalNumber,
  SysError,
  sys,
  type ProcessStart,
  type Sys,
} from '../../../linux/kernel/index.ts';
import { err, refuse } from '../../builders/stand-in.ts';
import { which } from '../which.ts';
import { callsNamed } from './strace-calls.ts';
import { Lines, type Seen, type Wishes } from './strace-lines.ts';
import { ORDERS, summaryText } from './strace-summary.ts';

const FEWER =
  "strace: these system calls come from Drydock's kernel. Real programs make more (brk, mmap, library loading),\n" +
  'strace: so do not use this output to write a seccomp profile for a real host.\n';
/** Where the child waits until it is seized. */
const GATE = 3;
const WRITE_ANEW = { write: true, create: true, truncate: true };

interface Options {
  readonly flags: string;
  readonly values: readonly (readonly [letter: string, value: string])[];
  readonly command: readonly string[];
}

/** A text is an option that is not simulated. */
function optionsOf(args: string[]): Options | string {
  let flags = '';
  const values: [string, string][] = [];
  while (args[0]?.startsWith('-') === true) {
    const arg = args.shift()!;
    if (arg === '--') break;
    const [, letters, valued, value] = /^-([cCfqzZV]*)(?:([eopsS])(.*))?$/s.exec(arg) ?? [];
    if (letters === undefined) return arg;
    flags += letters;
    if (valued) values.push([valued, value || (args.shift() ?? '')]);
  }
  return { flags, values, command: args };
}

const valuesOf = ({ values }: Options, letter: string) =>
  values.flatMap(([own, value]) => (own === letter ? [value] : []));

function wishesOf(options: Options): Wishes | string {
  const { flags } = options;
  const expressions = valuesOf(options, 'e');
  const other = expressions.find((text) => !/^((trace=)?!?[\w%,]+|signal=none)$/.test(text));
  if (other !== undefined) return `-e ${other}`;
  const set = expressions.findLast((text) => text !== 'signal=none')?.replace('trace=', '');
  const isBut = set?.startsWith('!') ?? false;
  const names = (set ?? 'all').replace('!', '').split(',').flatMap(callsNamed);
  const isInFile = valuesOf(options, 'o').length > 0;
  return {
    follows: flags.includes('f'),
    isNumbered: flags.includes('f') && isInFile,
    most: Number(valuesOf(options, 's').at(-1) ?? 32),
    shows: (name, hasFailed) =>
      (names.includes('all') || names.includes(name)) !== isBut &&
      (!/z/i.test(flags) || hasFailed === flags.includes('Z')),
    showsSignals: !expressions.includes('signal=none'),
    showsEnds: !flags.includes('qq'),
    showsBirths: !flags.includes('q') && !isInFile,
  };
}

/** The child: becomes the command when its parent has seized it. */
function* becomeCommand(path: string, { argv, env }: ProcessStart): Sys<number> {
  yield* sys.write(GATE, '.');
  yield* sys.read(GATE);
  yield* sys.close(GATE);
  const failed = yield* sys.attempt(sys.exec(path, argv, env));
  yield* err(`strace: exec: ${errnoText(failed.errno)}`);
  return 1;
}

/** Its process, seized; undefined where that failed, as has been said. */
function* startCommand({ command }: Options, { env }: ProcessStart, follows: boolean) {
  const path = yield* which(command[0]!, env['PATH'] ?? '');
  if (path === undefined || !(yield* sys.exists(path))) {
    yield* err(`strace: Can't stat '${command[0]!}': No such file or directory`);
    return undefined;
  }
  const [ours, its] = yield* sys.socketpair();
  const fds = [0, 1, 2].map((fd) => [fd, fd] as const);
  const child = { program: 'strace', image: path, argv: command, env };
  const pid = yield* sys.spawn({ ...child, fds: [...fds, [GATE, its]] });
  yield* sys.read(ours);
  const isSeized = yield* seize(pid, follows);
  if (!isSeized) yield* sys.kill(pid, 'KILL');
  for (const fd of [its, ours]) yield* sys.close(fd);
  return isSeized ? pid : undefined;
}

function* seize(pid: number, follows: boolean): Sys<boolean> {
  const failed = yield* sys.attempt(sys.ptrace(pid, follows));
  if (failed)
    yield* err(`strace: attach: ptrace(PTRACE_SEIZE, ${pid}): ${errnoText(failed.errno)}`);
  return !failed;
}

/** Until none is left, or, of processes that it has not started, until a signal comes. */
function* follow(pids: readonly number[], child: number | undefined, wishes: Wishes, fd?: number) {
  const cpuUs = Object.fromEntries(pids.map((pid) => [pid, 0]));
  const seen: Seen = { cpuUs, begun: {}, open: undefined, counts: {} };
  let state = { seen, isAtGate: child !== undefined };
  for (;;) {
    state = yield* sys.turn('strace', state);
    const events = yield* sys.attempt(sys.traced());
    const lines = new Lines(state.seen, wishes);
    for (const event of events instanceof SysError ? [] : events) {
      if (event.pid === child && event.kind === 'done' && event.request.call === 'exec')
        state.isAtGate = false;
      if (!state.isAtGate || event.pid !== child) lines.add(event);
    }
    if (fd !== undefined && lines.text !== '') yield* sys.write(fd, lines.text);
    if (!(events instanceof SysError)) continue;
    if (events.errno === 'ECHILD' || child === undefined) return state.seen;
    // ^C has reached the command too.
    for (const signal of yield* sys.sigpending())
      if (signal !== 'INT') yield* sys.kill(child, signal);
  }
}

function* trace(options: Options, wishes: Wishes, start: ProcessStart): Sys<number> {
  const { flags, command } = options;
  const [sorted = 'time'] = valuesOf(options, 'S');
  const order = ORDERS.get(sorted);
  if (order === undefined) return yield* refuse('strace', `-S ${sorted}`);
  const [file] = valuesOf(options, 'o');
  const fd = file === undefined ? 2 : yield* sys.attempt(sys.open(file, WRITE_ANEW));
  if (fd instanceof SysError) {
    yield* err(`strace: Can't fopen '${file!}': ${errnoText(fd.errno)}`);
    return 1;
  }
  if (!flags.includes('q') && (yield* sys.isatty(2))) yield* sys.write(2, FEWER);
  const pids = valuesOf(options, 'p').flatMap((list) => list.split(/[,\s]+/).map(Number));
  for (const pid of pids) {
    if (!(yield* seize(pid, wishes.follows))) return 1;
    if (!flags.includes('q')) yield* err(`strace: Process ${pid} attached`);
  }
  const child =
    command[0] === undefined ? undefined : yield* startCommand(options, start, wishes.follows);
  if (child !== undefined) pids.push(child);
  else if (command.length > 0) return 1;
  for (const signal of ['INT', 'TERM'] as const) yield* sys.sigaction(signal, 'catch');
  const seen = yield* follow(pids, child, wishes, flags.includes('c') ? undefined : fd);
  if (seen.open !== undefined && !flags.includes('c')) yield* sys.write(fd, ' <detached ...>\n');
  if (!flags.includes('q'))
    for (const pid of Object.keys(seen.cpuUs)) yield* err(`strace: Process ${pid} detached`);
  if (/c/i.test(flags)) yield* sys.write(fd, summaryText(seen.counts, order));
  if (child === undefined) return 0;
  const { exitCode = 1, termSignal } = yield* sys.waitpid(child);
  if (termSignal === undefined) return exitCode;
  if (termSignal !== 'KILL') yield* sys.sigaction(termSignal, 'default');
  yield* sys.kill(yield* sys.getpid(), termSignal);
  return 128 + signalNumber(termSignal);
}

export function* strace(start: ProcessStart): Sys<number> {
  if (typeof start.image === 'string') return yield* becomeCommand(start.image, start);
  const options = optionsOf(start.argv.slice(1));
  if (typeof options === 'string') return yield* refuse('strace', options);
  const wishes = wishesOf(options);
  if (typeof wishes === 'string') return yield* refuse('strace', wishes);
  if (options.flags.includes('V')) {
    yield* sys.write(1, 'strace -- version 6.1\n');
    return 0;
  }
  if (options.command.length > 0 || valuesOf(options, 'p').length > 0)
    return yield* trace(options, wishes, start);
  yield* err("strace: must have PROG [ARGS] or -p PID\nTry 'strace -h' for more information.");
  return 1;
}
