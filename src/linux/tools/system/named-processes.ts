/** pgrep, pkill, killall and pidof: finding processes by name. Models procps, psmisc and BusyBox. */
import { errnoText, SysError, type Sys, sys } from '../../kernel/index.ts';
import { RegexFault, linearRegex, signalByName, translateRegex } from '../../shell/index.ts';
import { command, readProcesses } from './processes.ts';
import { type Context, type Tool, ToolExit } from '../tool.ts';

function* noCriteria(tool: Context): Sys<never> {
  if (tool.busybox) return yield* tool.usage();
  yield* tool.say(`${tool.name}: no matching criteria specified\n`);
  yield* tool.say(`Try \`${tool.name} --help' for more information.\n`);
  throw new ToolExit(2);
}

function* patternOf(tool: Context, source: string, whole: boolean): Sys<RegExp> {
  try {
    const translated = translateRegex(source, 'bash');
    return linearRegex(whole ? `^(?:${translated})$` : translated, '');
  } catch (error) {
    if (!(error instanceof RegexFault)) throw error;
    const text = error.textOn(tool.busybox);
    return yield* tool.fail(
      tool.busybox ? `bad regex '${source}': ${text}` : `regex error: ${text}`,
      tool.busybox ? 1 : 2,
    );
  }
}

function* runPgrep(tool: Context): Sys<number> {
  const kill = tool.name === 'pkill';
  let signal = signalByName('TERM')!;
  const args = tool.args.filter((a) => {
    const named = kill && /^-[A-Z\d]+$/.exec(a) ? signalByName(a.slice(1)) : undefined;
    if (named === undefined) return true;
    signal = named as typeof signal;
    return false;
  });
  const { flags, operands } = yield* tool.options(
    { short: 'flxnocvaeu:P:', long: { full: 'f', 'list-name': 'l', exact: 'x' } },
    args,
  );
  if (operands.length === 0) yield* noCriteria(tool);
  const expression = yield* patternOf(tool, operands[0]!, flags.has('x'));
  const self = yield* sys.getpid();
  let rows = (yield* readProcesses()).filter(
    (r) =>
      r.pid !== self && expression.test(flags.has('f') ? command(r) : r.comm) !== flags.has('v'),
  );
  if (flags.has('n')) rows = rows.slice(-1);
  if (flags.has('o')) rows = rows.slice(0, 1);
  for (const r of rows) {
    if (kill) yield* sys.kill(r.pid, signal);
    else if (!flags.has('c'))
      yield* tool.print(
        `${r.pid}${flags.has('a') ? ` ${command(r)}` : flags.has('l') ? ` ${r.comm}` : ''}\n`,
      );
  }
  if (flags.has('c')) yield* tool.print(`${rows.length}\n`);
  return rows.length > 0 ? 0 : 1;
}

function* runKillall(tool: Context): Sys<number> {
  let signal = signalByName('TERM')!;
  const names: string[] = [];
  for (const arg of tool.args) {
    if (!arg.startsWith('-')) names.push(arg);
    else if (arg !== '-q') signal = signalByName(arg.replace(/^-s?/, '')) ?? signal;
  }
  const rows = yield* readProcesses();
  for (const name of names) {
    const hits = rows.filter((r) => r.comm === name);
    for (const r of hits) yield* sys.kill(r.pid, signal);
    if (hits.length === 0)
      yield* sys.write(
        2,
        tool.busybox ? `killall: ${name}: no process killed\n` : `${name}: no process found\n`,
      );
    if (hits.length === 0) tool.status = 1;
  }
  return tool.status;
}

function* runPidof(tool: Context): Sys<number> {
  const rows = yield* readProcesses();
  const pids = rows
    .filter((r) => tool.args.includes(r.comm) || tool.args.includes(r.argv[0] ?? ''))
    .map((r) => r.pid);
  if (pids.length === 0) return 1;
  yield* tool.print(`${pids.reverse().join(' ')}\n`);
  return 0;
}

function* runPwdx(tool: Context): Sys<number> {
  const { operands } = yield* tool.options({ short: '' });
  if (operands.length === 0) yield* tool.usage();
  for (const operand of operands) {
    const pid = /^(?:\/proc\/)?(\d+)$/.exec(operand)?.[1];
    if (pid === undefined)
      return yield* tool.fail(`invalid process id: ${tool.busybox ? `'${operand}'` : operand}`);
    const folder = yield* sys.attempt(sys.readlink(`/proc/${pid}/cwd`));
    if (!(folder instanceof SysError)) {
      yield* tool.print(`${operand}: ${folder}\n`);
      continue;
    }
    const why = errnoText(folder.errno === 'ENOENT' ? 'ESRCH' : folder.errno);
    if (tool.busybox) yield* tool.print(`${operand}: ${why}\n`);
    else {
      yield* tool.flush();
      yield* tool.say(`${operand}: ${why}\n`);
    }
    tool.status = 1;
  }
  return tool.status;
}

export const NAMED_PROCESS_TOOLS: readonly Tool[] = [
  {
    name: 'pgrep',
    usage: 'pgrep [-flanovx] [-s SID|-P PPID|PATTERN]',
    gnuUsage: '\nUsage:\n pgrep [options] <pattern>',
    helpOnError: true,
    usageStatus: 2,
    run: runPgrep,
  },
  {
    name: 'pkill',
    usage: 'pkill [-l|-SIGNAL] [-xfvno] [-s SID|-P PPID|PATTERN]',
    gnuUsage: '\nUsage:\n pkill [options] <pattern>',
    helpOnError: true,
    usageStatus: 2,
    run: runPgrep,
  },
  {
    name: 'killall',
    usage: 'killall [-lq] [-SIG] PROCESS_NAME...',
    run: runKillall,
  },
  {
    name: 'pidof',
    usage: 'pidof [-s] [-o PID] [NAME]...',
    run: runPidof,
  },
  {
    name: 'pwdx',
    usage: 'pwdx PID...',
    gnuUsage: '\nUsage:\n pwdx [options] pid...',
    helpOnError: true,
    run: runPwdx,
  },
];
