/**
 * The columns that `ps` (procps) prints for its options, and their values. `docker top` runs the host's ps.
 * Known difference: process selection options other than `-p` are ignored.
 */
import type { ProcessInfo } from '../../../linux/kernel/index.ts';

export interface PsRow {
  readonly info: ProcessInfo;
  readonly user: string;
  readonly startedUnixUs: number;
  readonly runUs: number;
}
export interface PsColumn {
  readonly title: string;
  readonly value: (row: PsRow) => string;
}
export interface PsTable {
  readonly columns: readonly PsColumn[];
  /** The PIDs given with `-p`. */
  readonly pids: readonly number[] | undefined;
}

const two = (n: number) => String(n).padStart(2, '0');
const secondsOf = (us: number) => Math.floor(us / 1_000_000);
function clockTime(us: number): string {
  const seconds = secondsOf(us);
  return `${two(Math.floor(seconds / 3600))}:${two(Math.floor(seconds / 60) % 60)}:${two(seconds % 60)}`;
}
const minutes = (us: number) => `${Math.floor(secondsOf(us) / 60)}:${two(secondsOf(us) % 60)}`;
const startedAt = (row: PsRow) => new Date(row.startedUnixUs / 1000).toISOString();
const share = (row: PsRow) => (row.runUs > 0 ? (row.info.cpuUs * 100) / row.runUs : 0);
const resident = (row: PsRow) => Math.floor(row.info.memoryBytes / 1024);
const virtual = (row: PsRow) => Math.floor(row.info.memoryBytes / 512);
const statOf = ({ info }: PsRow) => info.state + (info.sid === info.pid ? 's' : '');
const elapsed = ({ runUs }: PsRow) =>
  runUs < 3_600_000_000 ? clockTime(runUs).slice(3) : clockTime(runUs);

/** Columns by their `-o` keyword. A column may have several keywords. */
const COLUMNS: readonly (readonly [words: string, title: string, value: PsColumn['value']])[] = [
  ['pid tgid', 'PID', ({ info }) => String(info.pid)],
  ['ppid', 'PPID', ({ info }) => String(info.ppid)],
  ['pgid pgrp', 'PGID', ({ info }) => String(info.pgid)],
  ['sid sess session', 'SID', ({ info }) => String(info.sid)],
  ['lwp tid spid', 'LWP', ({ info }) => String(info.pid)],
  ['nlwp thcount', 'NLWP', () => '1'],
  ['user euser uname', 'USER', (row) => row.user],
  ['uid euid', 'UID', ({ info }) => String(info.uid)],
  ['gid egid', 'GID', ({ info }) => String(info.gid)],
  ['group egroup', 'GROUP', ({ info }) => (info.gid === 0 ? 'root' : String(info.gid))],
  ['comm ucmd ucomm', 'COMMAND', ({ info }) => info.comm],
  ['args command', 'COMMAND', ({ info }) => info.argv.join(' ')],
  ['cmd', 'CMD', ({ info }) => info.argv.join(' ')],
  ['stat', 'STAT', statOf],
  ['state s', 'S', ({ info }) => info.state],
  ['f flag flags', 'F', () => '4'],
  ['c', 'C', (row) => String(Math.floor(share(row)))],
  ['pcpu %cpu', '%CPU', (row) => share(row).toFixed(1)],
  ['pmem %mem', '%MEM', () => '0.0'],
  ['time cputime', 'TIME', ({ info }) => clockTime(info.cpuUs)],
  ['bsdtime', 'TIME', ({ info }) => minutes(info.cpuUs)],
  ['etime', 'ELAPSED', elapsed],
  ['etimes', 'ELAPSED', ({ runUs }) => String(secondsOf(runUs))],
  ['start', 'STARTED', (row) => startedAt(row).slice(11, 19)],
  ['stime start_time', 'STIME', (row) => startedAt(row).slice(11, 16)],
  ['bsdstart', 'START', (row) => startedAt(row).slice(11, 16)],
  ['tty tt', 'TT', ({ info }) => info.tty],
  ['tname', 'TTY', ({ info }) => info.tty],
  ['vsz vsize', 'VSZ', (row) => String(virtual(row))],
  ['rss rssize rsz', 'RSS', (row) => String(resident(row))],
  ['sz', 'SZ', (row) => String(Math.floor(virtual(row) / 4))],
  ['ni nice', 'NI', () => '0'],
  ['pri', 'PRI', () => '19'],
  ['opri', 'PRI', () => '80'],
  ['priority', 'PRI', () => '20'],
  ['psr', 'PSR', () => '0'],
  ['wchan', 'WCHAN', () => '-'],
  ['addr', 'ADDR', () => '-'],
  ['tpgid', 'TPGID', () => '-1'],
];
const NAMED = new Map(
  COLUMNS.flatMap(([words, title, value]) =>
    words.split(' ').map((word) => [word, { title, value }] as const),
  ),
);

/** Parses the column list of `ps -o`, in which `name=TITLE` gives a column a custom title. */
function formatOf(words: readonly string[]): readonly PsColumn[] | string {
  const columns: PsColumn[] = [];
  for (const word of words.join(',').split(',')) {
    const [name = '', title] = word.split('=', 2);
    const column = NAMED.get(name);
    if (!column) return `error: unknown user-defined format specifier "${name}"`;
    columns.push(title === undefined ? column : { ...column, title });
  }
  return columns;
}

function listed(words: string): readonly PsColumn[] {
  return formatOf(words.split(' ')) as readonly PsColumn[];
}

/** Columns for BSD-style options, which have no dash. */
function bsdColumns(letters: string): readonly PsColumn[] {
  if (letters.includes('u'))
    return listed('user pid %cpu %mem vsz rss tname stat bsdstart bsdtime args');
  if (letters.includes('j')) return listed('ppid pid pgid sid tname tpgid stat uid bsdtime args');
  if (letters.includes('l'))
    return listed('f uid pid ppid priority ni vsz rss wchan stat tname bsdtime args');
  return listed('pid tname stat bsdtime args');
}

function unixColumns(letters: string): readonly PsColumn[] {
  const has = (letter: string) => letters.includes(letter);
  const full = has('f') || has('F');
  const threads = has('L') ? 'lwp' : '';
  const ids = has('j') ? 'pgid sid' : '';
  const end = full ? 'tname time cmd' : 'tname time comm=CMD';
  const start = full ? 'stime' : '';
  let words = `pid ${threads} ${ids} ${end}`;
  if (has('l'))
    words = `f s ${full ? 'user=UID' : 'uid'} pid ppid c opri ni addr sz wchan ${start} ${end}`;
  else if (full)
    words = `user=UID pid ppid ${ids} ${threads} c ${has('L') ? 'nlwp' : ''} ${has('F') ? 'sz rss psr' : ''} ${start} ${end}`;
  return listed(
    words
      .split(' ')
      .filter((word) => word !== '')
      .join(' '),
  );
}

interface PsOptions {
  /** The single-character ps options given with a dash (`unix`) and without one (`bsd`). */
  unix: string;
  bsd: string;
  readonly formats: string[];
  pids: readonly number[] | undefined;
}

/** Parses the arguments. A string result is ps's error message. */
function readOptions(args: string): PsOptions | string {
  const options: PsOptions = { unix: '', bsd: '', formats: [], pids: undefined };
  const words = args.split(/\s+/).filter((word) => word !== '');
  for (let i = 0; i < words.length; i++) {
    const word = words[i]!;
    if (/^--(sort|forest|no-headers|headers|cols|columns|width|rows|lines)\b/.test(word)) continue;
    if (word.startsWith('--')) return 'error: unknown gnu long option';
    const [, dash = '', letters = '', taking = '', rest = ''] =
      /^(-?)([^opOk]*)([opOk]?)(.*)$/.exec(word) ?? [];
    if (dash === '') options.bsd += letters;
    else options.unix += letters;
    if (taking === '') continue;
    const value = rest || words[++i];
    if (taking === 'o') {
      if (value === undefined) return 'error: format specification must follow -o';
      options.formats.push(value);
    } else if (taking === 'p') options.pids = (value ?? '').split(',').map(Number);
  }
  return options;
}

/** The columns that `ps` arguments request, or the error that the daemon passes on. */
export function psTable(args: string): PsTable | { readonly message: string } {
  const options = readOptions(args);
  if (typeof options === 'string') return { message: `ps: ${options}` };
  const { unix, bsd, formats, pids } = options;
  if (formats.length > 0) {
    if (unix.includes('f')) return { message: 'ps: exit status 1' };
    if (/[ujl]/.test(unix + bsd)) return { message: 'ps: error: conflicting format options' };
    const columns = formatOf(formats);
    if (typeof columns === 'string') return { message: `ps: ${columns}` };
    return withPid({ columns, pids });
  }
  // In forest mode (`f`), the daemon can't pass ps the container's PIDs, and ps by default lists only processes
  // that have a terminal. So ps finds nothing and fails, unless `a`, `x` or `-e` selects more processes.
  if (bsd.includes('f') && !/[ax]/.test(bsd) && !/[eA]/.test(unix))
    return { message: 'ps: exit status 1' };
  const isBsd = bsd !== '' || unix.includes('x');
  return {
    columns: isBsd ? bsdColumns(unix.includes('x') ? unix + bsd : bsd) : unixColumns(unix),
    pids,
  };
}

function withPid(table: PsTable): PsTable | { readonly message: string } {
  if (table.columns.some(({ title }) => title === 'PID')) return table;
  return { message: "Couldn't find PID field in ps output" };
}
