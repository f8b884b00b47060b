/** The columns of ps and their formatting. Models procps `output.c` and BusyBox `ps.c`. */
import { wordTable } from '../../../lib/base/index.ts';
import { formatTime } from '../../shell/index.ts';
import { userName } from '../files/owners.ts';
import { type Machine, type Row, command, percentCpu, startUs } from './processes.ts';

function cpuTime(r: Row): string {
  const s = Math.floor(r.ticks / 100);
  const two = (n: number) => String(n).padStart(2, '0');
  return `${two(Math.floor(s / 3600))}:${two(Math.floor(s / 60) % 60)}:${two(s % 60)}`;
}

export function shortTime(r: Row): string {
  const s = Math.floor(r.ticks / 100);
  return `${Math.floor(s / 60)}:${String(s % 60).padStart(2, '0')}`;
}

function stateText(r: Row): string {
  return r.state + (r.sid === r.pid ? 's' : '') + (r.foreground ? '+' : '');
}

export interface Column {
  readonly head: string;
  readonly width: number;
  readonly left?: boolean;
  readonly value: (r: Row, m: Machine) => string;
}

const started = (r: Row, m: Machine) =>
  formatTime(m.nowUs - startUs(r, m) < 86_400e6 ? '%H:%M' : '%b%d', startUs(r, m));

export const COLUMNS: Readonly<Record<string, Column>> = wordTable({
  pid: { head: 'PID', width: 7, value: (r) => String(r.pid) },
  ppid: { head: 'PPID', width: 7, value: (r) => String(r.ppid) },
  pgid: { head: 'PGID', width: 7, value: (r) => String(r.pgid) },
  sid: { head: 'SID', width: 7, value: (r) => String(r.sid) },
  uid: { head: 'UID', width: 5, value: (r) => String(r.uid) },
  user: { head: 'USER', width: 8, left: true, value: (r, m) => userName(m.names, r.uid) },
  tty: { head: 'TT', width: 8, left: true, value: (r) => r.tty },
  stat: { head: 'STAT', width: 4, left: true, value: stateText },
  s: { head: 'S', width: 1, left: true, value: (r) => r.state },
  time: { head: 'TIME', width: 8, value: cpuTime },
  etime: { head: 'ELAPSED', width: 11, value: (r, m) => elapsed((m.nowUs - startUs(r, m)) / 1e6) },
  cmd: { head: 'CMD', width: 0, left: true, value: command },
  args: { head: 'COMMAND', width: 0, left: true, value: command },
  command: { head: 'COMMAND', width: 0, left: true, value: command },
  comm: { head: 'COMMAND', width: 15, left: true, value: (r) => r.comm },
  pcpu: { head: '%CPU', width: 4, value: (r, m) => percentCpu(r, m).toFixed(1) },
  pmem: { head: '%MEM', width: 4, value: (r, m) => ((r.rss * 100) / m.memoryKb).toFixed(1) },
  vsz: { head: 'VSZ', width: 6, value: (r) => String(Math.floor(r.vsize / 1024)) },
  rss: { head: 'RSS', width: 5, value: (r) => String(r.rss) },
  ni: { head: 'NI', width: 3, value: () => '0' },
  stime: { head: 'STIME', width: 5, value: started },
  lstart: {
    head: 'STARTED',
    width: 24,
    value: (r, m) => formatTime('%a %b %e %H:%M:%S %Y', startUs(r, m)),
  },
  nlwp: { head: 'NLWP', width: 4, value: () => '1' },
});

export const ALIASES: Readonly<Record<string, string>> = wordTable({
  '%cpu': 'pcpu',
  '%mem': 'pmem',
  tname: 'tty',
  state: 's',
  euser: 'user',
  ruser: 'user',
  cputime: 'time',
  nice: 'ni',
  thcount: 'nlwp',
  start: 'stime',
  ucmd: 'comm',
  ucomm: 'comm',
});

function elapsed(seconds: number): string {
  const s = Math.floor(seconds);
  const two = (n: number) => String(n).padStart(2, '0');
  const tail = `${two(Math.floor(s / 60) % 60)}:${two(s % 60)}`;
  return s < 3600 ? tail : `${two(Math.floor(s / 3600) % 24)}:${tail}`;
}

export function table(
  rows: readonly Row[],
  columns: readonly Column[],
  m: Machine,
  width: number,
  headed = true,
): string {
  const line = (cells: readonly string[]) =>
    cells
      .map((cell, i) => {
        const c = columns[i]!;
        if (i === cells.length - 1 && c.left) return cell;
        return c.left ? cell.padEnd(c.width) : cell.padStart(c.width);
      })
      .join(' ')
      .slice(0, width);
  const head =
    !headed || columns.every((c) => c.head === '') ? [] : [line(columns.map((c) => c.head))];
  return [...head, ...rows.map((r) => line(columns.map((c) => c.value(r, m))))]
    .map((l) => `${l}\n`)
    .join('');
}

/** The columns of `ps`, `ps -f`, `ps x` and `ps aux`. */
export function layoutFor(letters: string, bsd: boolean): Column[] {
  const pick = (names: readonly string[]) => names.map((n) => COLUMNS[n]!);
  if (bsd && letters.includes('u')) {
    return [
      { ...COLUMNS['user']!, width: 8 },
      { ...COLUMNS['pid']!, width: 11 - 4 },
      ...pick(['pcpu', 'pmem', 'vsz', 'rss']),
      { ...COLUMNS['tty']!, head: 'TTY' },
      COLUMNS['stat']!,
      { ...COLUMNS['stime']!, head: 'START', left: true },
      { head: 'TIME', width: 6, value: shortTime },
      COLUMNS['args']!,
    ];
  }
  if (letters.includes('f')) {
    return [
      { head: 'UID', width: 8, left: true, value: (r, mm) => userName(mm.names, r.uid) },
      { ...COLUMNS['pid']!, width: 7 },
      COLUMNS['ppid']!,
      { head: 'C', width: 2, value: () => '0' },
      { ...COLUMNS['stime']!, left: true },
      { ...COLUMNS['tty']!, head: 'TTY' },
      COLUMNS['time']!,
      COLUMNS['cmd']!,
    ];
  }
  if (bsd) {
    return [
      COLUMNS['pid']!,
      { ...COLUMNS['tty']!, head: 'TTY' },
      { ...COLUMNS['stat']!, width: 6 },
      { head: 'TIME', width: 4, value: shortTime },
      COLUMNS['args']!,
    ];
  }
  return [
    COLUMNS['pid']!,
    { ...COLUMNS['tty']!, head: 'TTY' },
    COLUMNS['time']!,
    { ...COLUMNS['comm']!, head: 'CMD', width: 0 },
  ];
}

/** BusyBox uses its own column widths. */
export function busyboxColumn(c: Column): Column {
  const width = { PID: 5, PPID: 5, USER: 8 }[c.head.trim()];
  return width === undefined ? c : { ...c, width };
}

/** Formats the process table as BusyBox does: numbers are right-aligned under left-aligned headings. */
export function busyboxTable(rows: readonly Row[], columns: readonly Column[], m: Machine): string {
  const heads = columns.map((c, i) => (i === columns.length - 1 ? c.head : c.head.padEnd(c.width)));
  return `${heads.join(' ')}\n${table(rows, columns, m, Infinity, false)}`;
}

export function column(text: string): Column {
  const [name, head] = text.split('=') as [string, string | undefined];
  const found = COLUMNS[ALIASES[name] ?? name]!;
  return head === undefined ? found : { ...found, head };
}
