/** The process list, read from /proc for ps and related tools. */
import { type Sys, SysError, sys } from '../../kernel/index.ts';
import { type Names, readNames } from '../files/owners.ts';

export interface Row {
  readonly pid: number;
  readonly ppid: number;
  readonly pgid: number;
  readonly sid: number;
  readonly uid: number;
  readonly comm: string;
  readonly argv: readonly string[];
  readonly state: string;
  readonly tty: string;
  readonly ticks: number;
  readonly startTicks: number;
  readonly vsize: number;
  readonly rss: number;
  readonly foreground: boolean;
}

function* readOr(path: string): Sys<string> {
  const result = yield* sys.attempt(sys.readText(path));
  return result instanceof SysError ? '' : result;
}

function ttyName(number: number): string {
  const major = (number >> 8) & 0xfff;
  return major === 136 ? `pts/${number & 0xff}` : number === 0 ? '?' : `tty${number & 0xff}`;
}

export function* readProcesses(): Sys<Row[]> {
  const out: Row[] = [];
  for (const entry of yield* sys.readdir('/proc')) {
    if (!/^\d+$/.test(entry.name)) continue;
    const stat = yield* readOr(`/proc/${entry.name}/stat`);
    const open = stat.indexOf('(');
    const close = stat.lastIndexOf(')');
    if (open < 0) continue;
    const fields = stat
      .slice(close + 2)
      .trim()
      .split(' ');
    const status = yield* readOr(`/proc/${entry.name}/status`);
    const line = yield* readOr(`/proc/${entry.name}/cmdline`);
    const number = (i: number) => Number(fields[i] ?? 0);
    out.push({
      pid: Number(entry.name),
      ppid: number(1),
      pgid: number(2),
      sid: number(3),
      uid: Number(/^Uid:\s+(\d+)/m.exec(status)?.[1] ?? 0),
      comm: stat.slice(open + 1, close),
      argv: line.split('\0').filter((a, i, all) => i < all.length - 1 || a !== ''),
      state: fields[0] ?? 'S',
      tty: ttyName(number(4)),
      ticks: number(11) + number(12),
      startTicks: number(19),
      vsize: number(20),
      rss: number(21) * 4,
      foreground: number(5) === number(2) && number(5) > 0,
    });
  }
  return out.sort((a, b) => a.pid - b.pid);
}

export const command = (r: Row) => (r.argv.length > 0 ? r.argv.join(' ') : `[${r.comm}]`);

export interface Machine {
  readonly names: Names;
  readonly bootUs: number;
  readonly nowUs: number;
  readonly memoryKb: number;
}

export function* machine(): Sys<Machine> {
  const clock = yield* sys.clock();
  const meminfo = yield* readOr('/proc/meminfo');
  return {
    names: yield* readNames(),
    bootUs: clock.unixUs - clock.monotonicUs,
    nowUs: clock.unixUs,
    memoryKb: Number(/^MemTotal:\s+(\d+)/m.exec(meminfo)?.[1] ?? 1),
  };
}

export const startUs = (r: Row, m: Machine) => m.bootUs + r.startTicks * 10_000;

export const percentCpu = (r: Row, m: Machine) => {
  const alive = (m.nowUs - startUs(r, m)) / 1e6;
  return alive <= 0 ? 0 : Math.min(100, r.ticks / alive);
};
