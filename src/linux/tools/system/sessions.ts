/**
 * setsid, chroot, ionice, taskset, chrt and stdbuf: wrappers that change one setting and exec another
 * program. The simulated kernel shares CPUs evenly, so priority options are accepted but have no effect.
 */
import { errnoText, sys, SysError, type Sys } from '../../kernel/index.ts';
import { statusOf } from '../../shell/index.ts';
import { becomeProgram, findProgram } from './running.ts';
import { ToolExit, type Context, type Tool } from '../tool.ts';

function* runSetsid(tool: Context): Sys<number> {
  const { flags, operands } = yield* tool.options({
    short: tool.busybox ? 'c' : 'cfw',
    long: { ctty: 'c', fork: 'f', wait: 'w' },
    posix: true,
  });
  if (operands.length === 0) {
    if (tool.busybox) yield* tool.usage();
    yield* tool.say("setsid: no command specified\nTry 'setsid --help' for more information.\n");
    return 1;
  }
  const leads = (yield* sys.getpgid()) === (yield* sys.getpid());
  if (!leads && !flags.has('f')) {
    yield* sys.setsid();
    return yield* becomeProgram(tool, operands, tool.env);
  }
  // A process group leader cannot start a session, so a child does it.
  const path = yield* findProgram(tool.env, operands[0]!);
  if (path === undefined) return yield* becomeProgram(tool, operands, tool.env);
  yield* tool.flush();
  const fds: [number, number][] = [0, 1, 2].map((fd) => [fd, fd]);
  const pid = yield* sys.spawn({ path, argv: operands, env: tool.env, fds, setsid: true });
  return flags.has('w') ? statusOf(yield* sys.waitpid(pid)) : 0;
}

function* runChroot(tool: Context): Sys<number> {
  const { values, operands } = yield* tool.options({
    short: '',
    long: { userspec: '=user', groups: '=groups', 'skip-chdir': 'skip' },
    posix: true,
  });
  const [root, ...words] = operands;
  if (root === undefined)
    yield* tool.usage(tool.busybox ? undefined : 'missing operand', tool.busybox ? 1 : 125);
  const changed = yield* sys.attempt(sys.chroot(root!));
  if (changed instanceof SysError) {
    const reason = errnoText(changed.errno);
    if (tool.busybox)
      return yield* tool.fail(`can't change root directory to '${root!}': ${reason}`);
    return yield* tool.fail(`cannot change root directory to '${root!}': ${reason}`, 125);
  }
  yield* sys.chdir('/');
  if (values.has('user')) {
    const [uid, gid = uid] = values.get('user')!.split(':').map(Number);
    if (Number.isNaN(uid!)) yield* tool.notSimulated('--userspec with names');
    yield* sys.setuid({ uid: uid!, gid: gid!, groups: [gid!] });
  }
  const shell = tool.env['SHELL'] ?? '/bin/sh';
  return yield* becomeProgram(tool, words.length > 0 ? words : [shell, '-i'], tool.env);
}

/**
 * Runs the program that follows the options and `skip` operands. The scheduling options are ignored, because
 * the simulated kernel has no such settings.
 */
function* passOn(
  tool: Context,
  short: string,
  long: Readonly<Record<string, string>>,
  skip = 0,
): Sys<number> {
  const { operands } = yield* tool.options({ short, long, refused: 'p', posix: true });
  const words = operands.slice(skip);
  if (words.length > 0) return yield* becomeProgram(tool, words, tool.env);
  if (tool.name === 'ionice' && operands.length === 0) {
    yield* tool.print('none: prio 0\n');
    return 0;
  }
  return yield* tool.usage();
}

const runIonice = (tool: Context) =>
  passOn(tool, tool.busybox ? 'n:c:p:t' : 'n:c:p:P:u:t', {
    class: '=c',
    classdata: '=n',
    pid: '=p',
    ignore: 't',
  });
const runTaskset = (tool: Context) =>
  passOn(tool, 'acp', { 'cpu-list': 'c', pid: 'p', 'all-tasks': 'a' }, 1);
const runChrt = (tool: Context) =>
  passOn(
    tool,
    'abdfiomprRT:P:D:v',
    { batch: 'b', fifo: 'f', idle: 'i', other: 'o', rr: 'r', pid: 'p' },
    1,
  );

function* runStdbuf(tool: Context): Sys<number> {
  const { values, operands } = yield* tool.options({
    short: 'i:o:e:',
    long: { input: '=i', output: '=o', error: '=e' },
    posix: true,
  });
  if (operands.length === 0) yield* tool.usage('missing operand', 125);
  if (values.size === 0) yield* tool.usage('you must specify a buffering mode option', 125);
  for (const mode of values.values())
    if (!/^(?:L|\d+(?:[kKMG]B?)?)$/.test(mode)) yield* tool.fail(`invalid mode '${mode}'`, 125);
  return yield* becomeProgram(tool, operands, tool.env);
}

function* runUsleep(tool: Context): Sys<number> {
  const [text] = tool.args;
  if (text === undefined) yield* tool.usage();
  if (!/^\d+$/.test(text!)) yield* tool.fail(`invalid number '${text!}'`);
  yield* sys.sleep(Number(text));
  return 0;
}

function* runNologin(tool: Context): Sys<number> {
  yield* tool.print(
    `This account is ${tool.busybox ? '' : 'currently '}not available${tool.busybox ? '' : '.'}\n`,
  );
  yield* tool.flush();
  if (tool.busybox) yield* sys.sleep(5e6);
  throw new ToolExit(1);
}

export const SESSION_TOOLS: readonly Tool[] = [
  {
    name: 'setsid',
    usage: 'setsid [-c] PROG ARGS',
    gnuUsage: '\nUsage:\n setsid [options] <program> [arguments ...]',
    run: runSetsid,
  },
  {
    name: 'chroot',
    folder: 'sbin',
    authors: 'Roland McGrath',
    usage: 'chroot NEWROOT [PROG ARGS]',
    gnuUsage: 'Usage: chroot [OPTION] NEWROOT [COMMAND [ARG]...]',
    run: runChroot,
  },
  {
    name: 'ionice',
    usage: 'ionice [-c 1-3] [-n 0-7] [-t] { -p PID | PROG ARGS }',
    gnuUsage: '\nUsage:\n ionice [options] <command>',
    run: runIonice,
  },
  {
    name: 'taskset',
    usage: 'taskset [-ap] [HEXMASK | -c LIST] { PID | PROG ARGS }',
    gnuUsage: 'Usage: taskset [options] [mask | cpu-list] [pid|cmd [args...]]',
    run: runTaskset,
  },
  {
    name: 'chrt',
    usage: 'chrt { -m | -p [PRIO] PID | [-rfobi] PRIO PROG ARGS }',
    run: runChrt,
  },
  {
    name: 'stdbuf',
    gnuUsage: 'Usage: stdbuf OPTION... COMMAND',
    only: 'gnu',
    authors: 'Padraig Brady',
    usageStatus: 125,
    run: runStdbuf,
  },
  {
    name: 'usleep',
    only: 'busybox',
    usage: 'usleep N',
    run: runUsleep,
  },
  {
    name: 'nologin',
    folder: 'sbin',
    usage: 'nologin',
    run: runNologin,
  },
];
