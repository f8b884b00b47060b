/** Small tools that print their arguments or a constant. Models the coreutils programs. */
import { encodeUtf8 } from '../../../lib/base/index.ts';
import { sys, type Sys } from '../../kernel/index.ts';
import { echoText, formatPrintf, bytesOf, runTest, TestFault } from '../../shell/index.ts';
import { versionText, type Context, type Tool } from '../tool.ts';

// eslint-disable-next-line require-yield -- this program makes no system calls
function* succeed(): Sys<number> {
  return 0;
}
// eslint-disable-next-line require-yield -- this program makes no system calls
function* failPlainly(): Sys<number> {
  return 1;
}

function* runEcho(tool: Context): Sys<number> {
  if (!tool.busybox && tool.args.length === 1 && tool.args[0] === '--version') {
    yield* tool.print(versionText(tool.tool)!);
    return 0;
  }
  yield* tool.print(bytesOf(echoText(tool.args, tool.busybox ? 'ash' : 'gnu')));
  return 0;
}

function* runPrintf(tool: Context): Sys<number> {
  const args = tool.args[0] === '--' ? tool.args.slice(1) : tool.args;
  if (args.length === 0) yield* tool.usage(tool.busybox ? undefined : 'missing operand');
  const result = formatPrintf(args[0]!, args.slice(1), tool.busybox ? 'ash' : 'gnu');
  let from = 0;
  for (const { text, after } of result.errors) {
    yield* tool.print(bytesOf(result.text.slice(from, after)));
    from = after;
    yield* tool.warn(text);
  }
  yield* tool.print(bytesOf(result.text.slice(from)));
  return result.status;
}

function* runTestTool(tool: Context): Sys<number> {
  let { args } = tool;
  if (tool.name === '[') {
    if (args.at(-1) !== ']') {
      yield* sys.write(2, tool.busybox ? '[: missing ]\n' : "[: missing ']'\n");
      return 2;
    }
    args = args.slice(0, -1);
  }
  try {
    return (yield* runTest(args, tool.busybox ? 'ash' : 'gnu', undefined, false)) ? 0 : 1;
  } catch (error) {
    if (!(error instanceof TestFault)) throw error;
    yield* sys.write(2, `${tool.name}: ${error.message}\n`);
    return 2;
  }
}

function* runYes(tool: Context): Sys<number> {
  // BusyBox's `yes` parses no options and prints its arguments unchanged.
  if (!tool.busybox) yield* tool.options({ short: '' });
  const line = `${tool.args.length > 0 ? tool.args.join(' ') : 'y'}\n`;
  // Use a larger buffer than real yes does, since a large write costs the simulator no more than a small one.
  const block = encodeUtf8(line.repeat(Math.max(1, Math.floor(65_536 / line.length))));
  for (;;) {
    yield* sys.turn('yes', undefined);
    yield* sys.write(1, block);
  }
}

function* runSleep(tool: Context): Sys<number> {
  const args = tool.args[0] === '--' ? tool.args.slice(1) : tool.args;
  const first = args[0];
  if (first === undefined) yield* tool.usage(tool.busybox ? undefined : 'missing operand');
  if (/^-./.test(first!) && !tool.busybox) yield* tool.usage(`invalid option -- '${first![1]!}'`);
  let us = 0;
  for (const arg of args) {
    if (/^inf(inity)?$/i.test(arg)) {
      us = Infinity;
      continue;
    }
    const match = /^(\d*\.?\d*(?:e[-+]?\d+)?)([smhd]?)$/i.exec(arg);
    if (!match || match[1] === '' || match[1] === '.') {
      if (tool.busybox) return yield* tool.fail(`invalid number '${arg}'`);
      yield* tool.warn(`invalid time interval '${arg}'`);
      yield* tool.usage();
    }
    const factor = { s: 1, m: 60, h: 3600, d: 86_400 }[match![2]!] ?? 1;
    us += Number(match![1]) * factor * 1e6;
  }
  yield* sleepFully(us);
  return 0;
}

/**
 * Sleeps for the full duration, even if the process is stopped and continued. `sleep infinity` blocks without a
 * timer, because virtual time at full speed would eventually reach any deadline, however distant.
 */
function* sleepFully(us: number): Sys<void> {
  const end = (yield* sys.clock()).monotonicUs + Math.round(us);
  for (;;) {
    const left = end - (yield* sys.clock()).monotonicUs;
    if (left <= 0) return;
    yield* sys.attempt<unknown>(left === Infinity ? sys.poll([]) : sys.sleep(left), 'EINTR');
  }
}

function* runBasename(tool: Context): Sys<number> {
  const options = yield* tool.options({
    short: 'as:z',
    long: { multiple: 'a', suffix: '=s', zero: 'z' },
    posix: true,
  });
  const { operands, flags, values } = options;
  if (operands.length === 0) yield* tool.usage(tool.busybox ? undefined : 'missing operand');
  const many = flags.has('a') || flags.has('s');
  if (!many && operands.length > 2) {
    yield* tool.usage(tool.busybox ? undefined : `extra operand '${operands[2]!}'`);
  }
  const suffix = many ? values.get('s') : operands[1];
  for (const path of many ? operands : operands.slice(0, 1)) {
    let name = path.replace(/\/+$/, '').replace(/^.*\//, '');
    if (name === '') name = path === '' ? '' : '/';
    if (suffix && name.endsWith(suffix) && name !== suffix) name = name.slice(0, -suffix.length);
    yield* tool.print(`${name}${flags.has('z') ? '\0' : '\n'}`);
  }
  return 0;
}

function* runDirname(tool: Context): Sys<number> {
  // BusyBox parses no options and treats every argument as a path.
  const { operands } = tool.busybox
    ? { operands: tool.args }
    : yield* tool.options({ short: 'z', long: { zero: 'z' } });
  if (operands.length === 0) yield* tool.usage(tool.busybox ? undefined : 'missing operand');
  if (tool.busybox && operands.length > 1) yield* tool.usage();
  for (const path of operands) {
    const trimmed = path.replace(/\/+$/, '');
    const cut = trimmed.lastIndexOf('/');
    const dir =
      cut < 0
        ? path.startsWith('/') && trimmed === ''
          ? '/'
          : '.'
        : trimmed.slice(0, cut).replace(/\/+$/, '') || '/';
    yield* tool.print(`${dir}\n`);
  }
  return 0;
}

function* runPwd(tool: Context): Sys<number> {
  yield* tool.print(`${yield* sys.getcwd()}\n`);
  return 0;
}

function* runPrintenv(tool: Context): Sys<number> {
  const { operands } = yield* tool.options({ short: '0', posix: true });
  if (operands.length === 0) {
    for (const [name, value] of Object.entries(tool.env)) yield* tool.print(`${name}=${value}\n`);
    return 0;
  }
  let status = 0;
  for (const name of operands) {
    const value = tool.env[name];
    if (value === undefined) status = 1;
    else yield* tool.print(`${value}\n`);
  }
  return status;
}

function* runClear(tool: Context): Sys<number> {
  yield* tool.print(tool.busybox ? '\x1b[H\x1b[J' : '\x1b[H\x1b[2J\x1b[3J');
  return 0;
}

function* hasTerminal(): Sys<boolean> {
  for (const fd of [2, 1, 0]) if (yield* sys.isatty(fd)) return true;
  return false;
}

function* runReset(tool: Context): Sys<number> {
  if (!tool.busybox && !(yield* hasTerminal())) {
    yield* tool.say('reset: terminal attributes: No such device or address\n\n');
    return 1;
  }
  if (yield* sys.isatty(1)) {
    const before = yield* sys.tcgetattr(1);
    yield* sys.tcsetattr(1, {
      ...before,
      icanon: true,
      echo: true,
      isig: true,
      icrnl: true,
      opost: true,
    });
  }
  yield* tool.print('\x1bc\x1b[!p\x1b[?3;4l\x1b[4l\x1b>\r');
  return 0;
}

export const SMALL_TOOLS: readonly Tool[] = [
  { name: 'true', plainHelp: true, authors: 'Jim Meyering', run: succeed },
  { name: 'false', plainHelp: true, run: failPlainly },
  { name: 'echo', plainHelp: true, authors: 'Brian Fox and Chet Ramey', run: runEcho },
  {
    name: 'printf',
    authors: 'David MacKenzie',
    usage: 'printf FORMAT [ARG]...',
    gnuUsage: 'Usage: printf FORMAT [ARGUMENT]...',
    readsOwnWords: true,
    run: runPrintf,
  },
  { name: 'test', plainHelp: true, run: runTestTool },
  { name: '[', plainHelp: true, run: runTestTool },
  {
    name: 'yes',
    authors: 'David MacKenzie',
    usage: 'yes [STRING]',
    gnuUsage: 'Usage: yes [STRING]...',
    run: runYes,
  },
  {
    name: 'sleep',
    readsOwnWords: true,
    authors: 'Jim Meyering and Paul Eggert',
    usage: 'sleep [N]...',
    gnuUsage: 'Usage: sleep NUMBER[SUFFIX]...',
    run: runSleep,
  },
  {
    name: 'basename',
    authors: 'David MacKenzie',
    usage: 'basename FILE [SUFFIX] | -a FILE... | -s SUFFIX FILE...',
    gnuUsage: 'Usage: basename NAME [SUFFIX]\n  or:  basename OPTION... NAME...',
    run: runBasename,
  },
  {
    name: 'dirname',
    usage: 'dirname FILENAME',
    gnuUsage: 'Usage: dirname [OPTION] NAME...',
    run: runDirname,
  },
  {
    name: 'pwd',
    authors: 'Jim Meyering',
    usage: 'pwd',
    gnuUsage: 'Usage: pwd [OPTION]...',
    readsOwnWords: true,
    run: runPwd,
  },
  {
    name: 'printenv',
    usage: 'printenv [VARIABLE]...',
    gnuUsage: 'Usage: printenv [OPTION]... [VARIABLE]...',
    run: runPrintenv,
  },
  {
    name: 'clear',
    usage: 'clear',
    run: runClear,
  },
  {
    name: 'reset',
    usage: 'reset',
    run: runReset,
  },
];
