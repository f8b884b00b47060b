/** ps. Models procps and BusyBox `ps.c`, reading from /proc as they do. */
import { type Sys, sys } from '../../kernel/index.ts';
import { machine, readProcesses } from './processes.ts';
import {
  ALIASES,
  COLUMNS,
  type Column,
  busyboxColumn,
  busyboxTable,
  column,
  layoutFor,
  shortTime,
  table,
} from './ps-columns.ts';
import { type Context, type Tool, ToolExit } from '../tool.ts';

const LONG_OPTIONS = new Set(
  (
    'pid ppid quick-pid sid tty user User group Group format sort forest deselect cumulative headers ' +
    'no-headers no-heading heading no-headings headings cols columns width rows lines context info help version'
  ).split(' '),
);

/** Prints procps's error message, followed by the help. */
function* refusePs(tool: Context, text: string): Sys<never> {
  yield* tool.say(`error: ${text}\n${tool.helpText()}`);
  throw new ToolExit(1);
}

function* runPs(tool: Context): Sys<number> {
  const args = tool.args;
  const long = args.flatMap((arg) => /^--([^=]+)/.exec(arg)?.[1] ?? []);
  if (!tool.busybox && long.some((name) => !LONG_OPTIONS.has(name)))
    yield* refusePs(tool, 'unknown gnu long option');
  const rows = yield* readProcesses();
  const m = yield* machine();
  const terminal = yield* sys.isatty(1);
  const width = terminal ? (yield* sys.winsize(1)).cols : Infinity;
  let format: string[] | undefined;
  for (let i = 0; i < args.length; i++) {
    // `o` may end a group of combined short options, as in `-eo pid,args`.
    const match = /^(?:-?-?|-[A-Za-z]+)o(.*)$/.exec(args[i]!);
    if (match) format = (format ?? []).concat((match[1] || args[++i] || '').split(/[, ]+/));
  }
  format = format?.filter((f) => f !== '');
  const wrong = format?.map((f) => f.split('=')[0]!).find((n) => !COLUMNS[ALIASES[n] ?? n]);
  if (wrong !== undefined) yield* unknownColumn(tool, wrong);
  if (tool.busybox) {
    const bad = args.find((a) => /^-[^oTaefuxwl]/.test(a));
    if (bad !== undefined) yield* tool.usage(`unrecognized option: ${bad[1]!}`);
    const chosen = (format ?? ['pid', 'user', 'time', 'args']).map((f) => column(f));
    const list: Column[] = format
      ? chosen
      : [
          COLUMNS['pid']!,
          COLUMNS['user']!,
          ...(tool.debianBuild ? [] : [{ head: 'TIME', width: 5, value: shortTime }]),
          { ...COLUMNS['args']!, head: 'COMMAND' },
        ];
    const lines = busyboxTable(rows, list.map(busyboxColumn), m).split('\n');
    yield* tool.print(lines.map((line) => line.slice(0, width)).join('\n'));
    return 0;
  }
  const letters = args
    .map((a) => a.replace(/^(-[A-Za-z]*)o.*$/, '$1'))
    .filter((a) => !/^-?-?o/.test(a) && !/^[\w]+=|,/.test(a))
    .join('')
    .replace(/-/g, '');
  const bsd = args.length > 0 && !args[0]!.startsWith('-');
  const pidAt = args.findIndex((a) => /^(-p|p|--pid)$/.test(a));
  let chosen = rows;
  const self = yield* sys.getpid();
  const own = rows.find((r) => r.pid === self);
  if (pidAt >= 0) {
    const wanted = (args[pidAt + 1] ?? '').split(',').map(Number);
    chosen = rows.filter((r) => wanted.includes(r.pid));
  } else if (!/[eAx]/.test(letters) && !(bsd && letters.includes('a')))
    chosen = rows.filter((r) => r.tty === own?.tty);
  if (format) {
    yield* tool.print(table(chosen, format.map(column), m, width));
    return chosen.length > 0 ? 0 : 1;
  }
  const columns = layoutFor(letters, bsd);
  yield* tool.print(table(chosen, columns, m, width));
  return 0;
}

const ASH_COLUMNS =
  'user,group,comm,args,pid,ppid,pgid,etime,nice,rgroup,ruser,time,tty,vsz,sid,stat,rss';

function* unknownColumn(tool: Context, name: string): Sys<never> {
  if (tool.busybox) {
    return yield* tool.fail(`bad -o argument '${name}', supported arguments: ${ASH_COLUMNS}`);
  }
  return yield* refusePs(tool, `unknown user-defined format specifier "${name}"`);
}

export const PROCESS_TOOLS: readonly Tool[] = [
  {
    name: 'ps',
    usage: 'ps [-o COL1,COL2=HEADER] [-T]',
    gnuUsage: '\nUsage:\n ps [options]',
    readsOwnWords: true,
    run: runPs,
  },
];
