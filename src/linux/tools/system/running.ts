/** nohup, timeout and time: tools that run another program. Models coreutils and BusyBox. */
import {
  errnoText,
  sys,
  SysError,
  type Signal,
  type Sys,
  type WaitStatus,
} from '../../kernel/index.ts';
import { signalByName, statusOf } from '../../shell/index.ts';
import { statOrNone } from '../files/paths.ts';
import { ToolExit, type Context, type Tool } from '../tool.ts';

/** Finds an executable as execvp does. */
export function* findProgram(
  env: Readonly<Record<string, string>>,
  name: string,
): Sys<string | undefined> {
  const dirs = name.includes('/')
    ? ['']
    : (env['PATH'] ?? '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin').split(':');
  for (const dir of dirs) {
    const path = dir === '' ? name : `${dir}/${name}`;
    const stat = yield* statOrNone(path);
    if (stat && (dir === '' || (stat.type !== 'dir' && stat.mode & 0o111))) return path;
  }
  return undefined;
}

/** Execs another program, or prints the tool's error message if that fails. */
export function* becomeProgram(
  tool: Context,
  argv: readonly string[],
  env: Readonly<Record<string, string>>,
  /** The name the program sees as its argv[0]. */
  called = argv[0]!,
): Sys<never> {
  yield* tool.flush();
  const name = argv[0]!;
  const path = yield* findProgram(env, name);
  if (path === undefined) {
    yield* sys.evidence({ kind: 'exec-failed', argv: [name] });
    return yield* cannotRun(tool, name, 'No such file or directory', 127);
  }
  if ((yield* statOrNone(path))?.type === 'dir')
    return yield* cannotRun(tool, name, 'Permission denied', 126);
  const result = yield* sys.attempt(sys.exec(path, [called, ...argv.slice(1)], env));
  if (!(result instanceof SysError)) return result;
  if (result.errno === 'ENOEXEC')
    return yield* sys.exec('/bin/sh', ['sh', path, ...argv.slice(1)], env);
  return yield* cannotRun(
    tool,
    name,
    errnoText(result.errno),
    result.errno === 'ENOENT' ? 127 : 126,
  );
}

/** Opens a temporary file in the user's editor, and returns the edited text. */
export function* edited(tool: Context, name: string, before: string): Sys<string> {
  const path = `/tmp/${name}.${yield* sys.getpid()}`;
  yield* sys.writeFile(path, before, 0o600);
  const editor = tool.env['VISUAL'] ?? tool.env['EDITOR'] ?? 'vi';
  const program = (yield* findProgram(tool.env, 'sh')) ?? '/bin/sh';
  const fds: [number, number][] = [0, 1, 2].map((fd) => [fd, fd]);
  const pid = yield* sys.spawn({
    path: program,
    argv: ['sh', '-c', `${editor} ${path}`],
    env: tool.env,
    fds,
  });
  yield* sys.waitpid(pid);
  const text = yield* sys.readText(path);
  yield* sys.unlink(path);
  return text;
}

export function* cannotRun(
  tool: Context,
  name: string,
  reason: string,
  status: number,
): Sys<never> {
  if (tool.busybox && tool.name === 'xargs') yield* tool.say(`xargs: ${name}: ${reason}\n`);
  else if (tool.busybox) yield* tool.say(`${tool.name}: can't execute '${name}': ${reason}\n`);
  else if (['env', 'xargs', 'nice'].includes(tool.tool.name))
    yield* sys.write(
      2,
      `${tool.name}: ${tool.tool.name !== 'xargs' ? `'${name}'` : name}: ${reason}\n`,
    );
  else if (/^(setsid|ionice|taskset|chrt|flock)$/.test(tool.tool.name))
    yield* tool.say(`${tool.name}: failed to execute ${name}: ${reason}\n`);
  else yield* sys.write(2, `${tool.name}: failed to run command '${name}': ${reason}\n`);
  throw new ToolExit(status);
}

function* runNohup(tool: Context): Sys<number> {
  const { operands } = yield* tool.options({ short: '', posix: true });
  if (operands.length === 0)
    yield* tool.usage(tool.busybox ? undefined : 'missing operand', tool.busybox ? 127 : 125);
  yield* sys.sigaction('HUP', 'ignore');
  if (yield* sys.isatty(1)) {
    const fd = yield* sys.open('nohup.out', { write: true, create: true, append: true }, 0o600);
    yield* sys.write(
      2,
      tool.busybox
        ? 'nohup: appending output to nohup.out\n'
        : "nohup: ignoring input and appending output to 'nohup.out'\n",
    );
    yield* sys.dup2(fd, 1);
    yield* sys.close(fd);
    if (yield* sys.isatty(2)) yield* sys.dup2(1, 2);
  }
  return yield* becomeProgram(tool, operands, tool.env);
}

function* spawnProgram(tool: Context, argv: readonly string[], pgid?: number): Sys<number> {
  const path = yield* findProgram(tool.env, argv[0]!);
  if (path === undefined) return yield* cannotRun(tool, argv[0]!, 'No such file or directory', 127);
  const fds: [number, number][] = [
    [0, 0],
    [1, 1],
    [2, 2],
  ];
  const result = yield* sys.attempt(
    sys.spawn({
      path,
      argv,
      env: tool.env,
      fds,
      ...(pgid === undefined ? {} : { pgid }),
    }),
  );
  if (!(result instanceof SysError)) return result;
  return yield* cannotRun(tool, argv[0]!, errnoText(result.errno), 126);
}

function durationUs(text: string): number | undefined {
  const match = /^(\d*\.?\d+)([smhd]?)$/.exec(text);
  return match
    ? Number(match[1]) * ({ m: 60, h: 3600, d: 86_400 }[match[2]!] ?? 1) * 1e6
    : undefined;
}

function* runTimeout(tool: Context): Sys<number> {
  const { flags, values, operands } = yield* tool.options({
    short: tool.busybox ? 's:k:p:' : 's:k:v',
    long: {
      signal: '=s',
      'kill-after': '=k',
      'preserve-status': 'preserve',
      foreground: 'foreground',
      verbose: 'v',
    },
    posix: true,
  });
  if (operands.length < 2) yield* tool.usage(undefined, tool.busybox ? 1 : 125);
  const us = durationUs(operands[0]!);
  if (us === undefined)
    if (tool.busybox) yield* tool.fail(`invalid number '${operands[0]!}'`);
    else yield* tool.usage(`invalid time interval '${operands[0]!}'`, 125);
  const signal = signalByName(values.get('s') ?? 'TERM');
  if (!signal)
    if (tool.busybox) yield* tool.fail(`unknown signal '${values.get('s')!}'`);
    else yield* tool.usage(`'${values.get('s')!}': invalid signal`, 125);
  if (tool.busybox) return yield* becomeWatched(tool, values, operands, us!);
  // Run the command in its own process group, so that its children are killed with it.
  const isGroup = !flags.has('foreground');
  const self = yield* sys.getpid();
  if (isGroup) yield* sys.attempt(sys.setpgid(self, self));
  const pid = yield* spawnProgram(tool, operands.slice(1));
  const end = (yield* sys.clock()).monotonicUs + us!;
  yield* sys.sigaction('CHLD', 'catch');
  let sent: Signal | undefined;
  let killAt = Infinity;
  for (;;) {
    const result = yield* sys.waitpidNow(pid);
    if (result) return yield* finishTimeout(result, sent, flags.has('preserve'));
    const now = (yield* sys.clock()).monotonicUs;
    if (sent === undefined && us! > 0 && now >= end) {
      sent = signal as Signal;
      yield* sys.kill(pid, sent);
      if (isGroup) yield* tellGroup(self, sent);
      if (values.has('k')) killAt = now + (durationUs(values.get('k')!) ?? 0);
      continue;
    }
    if (now >= killAt) {
      killAt = Infinity;
      sent = 'KILL';
      yield* sys.kill(pid, 'KILL');
      if (isGroup) yield* tellGroup(self, sent);
    }
    const next = sent === undefined ? (us! > 0 ? end : Infinity) : killAt;
    yield* sleepOrSignal(Math.min(next - now, 3600e6));
  }
}

function* tellGroup(group: number, signal: Signal): Sys<void> {
  yield* sys.attempt(sys.sigaction(signal, 'ignore'));
  yield* sys.attempt(sys.kill(-group, signal));
}

/**
 * Returns the exit status of coreutils `timeout`. If it sent SIGKILL, `timeout` is killed too, because the real
 * program signals its own process group.
 */
function* finishTimeout(
  result: WaitStatus,
  sent: Signal | undefined,
  preserve: boolean,
): Sys<number> {
  const status = statusOf(result);
  if (sent === undefined) return status;
  if (sent === 'KILL') yield* sys.kill(yield* sys.getpid(), 'KILL');
  return preserve ? status : 124;
}

/**
 * Runs BusyBox timeout, which replaces itself with the program. A second timeout process, started with
 * `-p PID`, sends the signal. A program that is a container's PID 1 ignores the signal unless it has a handler.
 */
function* becomeWatched(
  tool: Context,
  values: ReadonlyMap<string, string>,
  operands: readonly string[],
  us: number,
): Sys<number> {
  const watched = values.get('p');
  if (watched !== undefined) return yield* watch(Number(watched), values, us);
  const path = yield* findProgram(tool.env, 'timeout');
  if (path !== undefined && us > 0) {
    const options = [...values].flatMap(([name, value]) => [`-${name}`, value]);
    const argv = ['timeout', ...options, '-p', String(yield* sys.getpid()), ...operands];
    yield* sys.spawn({ path, argv, env: tool.env, fds: [], setsid: true });
  }
  return yield* becomeProgram(tool, operands.slice(1), tool.env);
}

function* watch(pid: number, values: ReadonlyMap<string, string>, us: number): Sys<number> {
  const signals: [number, Signal][] = [[us, signalByName(values.get('s') ?? 'TERM') as Signal]];
  if (values.has('k')) signals.push([durationUs(values.get('k')!) ?? 0, 'KILL']);
  yield* sys.attempt(function* () {
    for (const [delay, signal] of signals) {
      // While `timeout` waits to send the signal, it checks every second whether the process still exists.
      for (let left = delay; left > 0; left -= 1e6) {
        yield* sys.sleep(Math.min(left, 1e6));
        yield* sys.kill(pid, 0);
      }
      yield* sys.kill(pid, signal);
    }
  });
  return 0;
}

function* sleepOrSignal(us: number): Sys<void> {
  const error = yield* sys.attempt(sys.sleep(us), 'EINTR');
  if (error instanceof SysError) yield* sys.sigpending();
}

function* runTime(tool: Context): Sys<number> {
  const { flags, operands } = yield* tool.options({ short: 'pvf:o:a', posix: true });
  if (operands.length === 0) yield* tool.usage(tool.busybox ? undefined : 'missing program to run');
  const begin = (yield* sys.clock()).monotonicUs;
  let status: number;
  try {
    const pid = yield* spawnProgram(tool, operands);
    status = statusOf(yield* sys.waitpid(pid));
  } catch (error) {
    if (!(error instanceof ToolExit)) throw error;
    ({ status } = error);
  }
  const seconds = ((yield* sys.clock()).monotonicUs - begin) / 1e6;
  if (status !== 0) yield* sys.write(2, `Command exited with non-zero status ${status}\n`);
  if (flags.has('p')) yield* sys.write(2, `real ${seconds.toFixed(2)}\nuser 0.00\nsys 0.00\n`);
  else if (tool.busybox) {
    const minutes = Math.floor(seconds / 60);
    yield* sys.write(
      2,
      `real\t${minutes}m ${(seconds - minutes * 60).toFixed(2)}s\nuser\t0m 0.00s\nsys\t0m 0.00s\n`,
    );
  } else
    yield* sys.write(
      2,
      `0.00user 0.00system 0:${seconds.toFixed(2).padStart(5, '0')}elapsed 0%CPU (0avgtext+0avgdata 2048maxresident)k\n0inputs+0outputs (0major+100minor)pagefaults 0swaps\n`,
    );
  return status;
}

export const RUNNING_TOOLS: readonly Tool[] = [
  {
    name: 'nohup',
    usage: 'nohup PROG ARGS',
    gnuUsage: 'Usage: nohup COMMAND [ARG]...',
    run: runNohup,
  },
  {
    name: 'timeout',
    authors: 'Padraig Brady',
    usage: 'timeout [-s SIG] [-k KILL_SECS] SECS PROG ARGS',
    gnuUsage: 'Usage: timeout [OPTION] DURATION COMMAND [ARG]...',
    run: runTimeout,
  },
  {
    name: 'time',
    usage: 'time [-vpa] [-o FILE] PROG ARGS',
    run: runTime,
  },
];
