/** top. Models procps and BusyBox `top.c`, reading from /proc as they do. */
import { sys, SysError, type Sys } from '../../kernel/index.ts';
import { formatTime } from '../../shell/index.ts';
import { userName } from '../files/owners.ts';
import { machine, readProcesses, type Machine, type Row } from './processes.ts';
import type { Context, Tool } from '../tool.ts';

function* readOr(path: string): Sys<string> {
  const result = yield* sys.attempt(sys.readText(path));
  return result instanceof SysError ? '' : result;
}

/** A process, with the percentage of one CPU that it has used since the previous sample. */
type Measured = Row & { readonly percent: number };

interface Sample {
  readonly atUs: number;
  readonly ticks: Readonly<Record<number, number>>;
}

function* measure(before?: Sample): Sys<{ list: Measured[]; sample: Sample }> {
  const atUs = (yield* sys.clock()).monotonicUs;
  const list = (yield* readProcesses()).map((row) => {
    const ticks = row.ticks - (before?.ticks[row.pid] ?? 0);
    return { ...row, percent: before ? Math.min(100, (ticks * 1e6) / (atUs - before.atUs)) : 0 };
  });
  return { list, sample: { atUs, ticks: Object.fromEntries(list.map((r) => [r.pid, r.ticks])) } };
}

/** The first screen's sample. Ticks are coarse, so busy processes are watched longer than in the real top. */
function* firstSample(): Sys<Sample> {
  const { list, sample } = yield* measure();
  yield* sys.sleep(list.filter(({ state }) => state === 'R').length > 1 ? 1e6 : 1e5);
  return sample;
}

function* cpuCount(): Sys<number> {
  return (yield* readOr('/proc/cpuinfo')).match(/^processor/gm)?.length ?? 1;
}

/** Formats the CPU time breakdown. All time is either user or idle. */
function* cpuShares(list: readonly Measured[]): Sys<string> {
  const cpus = yield* cpuCount();
  const busy = list.reduce((sum, r) => sum + r.percent, 0);
  const user = Math.min(100, busy / cpus);
  const shares = { us: user, sy: 0, ni: 0, id: 100 - user, wa: 0, hi: 0, si: 0, st: 0 };
  return Object.entries(shares)
    .map(([name, share]) => `${share.toFixed(1).padStart(5)} ${name}`)
    .join(',');
}

function* memoryLines(): Sys<string[]> {
  const meminfo = yield* readOr('/proc/meminfo');
  const mib = (name: string) =>
    Number(new RegExp(`^${name}:\\s+(\\d+)`, 'm').exec(meminfo)?.[1] ?? 0) / 1024;
  const cell = (value: number) => value.toFixed(1).padStart(8);
  const total = mib('MemTotal');
  const free = mib('MemFree');
  const cache = mib('Buffers') + mib('Cached');
  const used = total - free - cache;
  const swap = [mib('SwapTotal'), mib('SwapFree')] as const;
  return [
    `MiB Mem : ${cell(total)} total, ${cell(free)} free, ${cell(used)} used, ${cell(cache)} buff/cache`,
    `MiB Swap: ${cell(swap[0])} total, ${cell(swap[1])} free, ${cell(swap[0] - swap[1])} used. ${cell(mib('MemAvailable'))} avail Mem`,
  ];
}

function* topText(
  tool: Context,
  list: readonly Measured[],
  rows: number,
  cols: number,
): Sys<string> {
  const m = yield* machine();
  if (tool.busybox) {
    const lines = yield* busyboxTop(tool.debianBuild, list, m);
    return lines
      .slice(0, rows)
      .map((l) => l.slice(0, cols))
      .join('\n');
  }
  const load = (yield* readOr('/proc/loadavg')).split(' ').slice(0, 3).join(', ');
  const count = (s: string) => list.filter((r) => r.state === s).length;
  const up = Math.floor((m.nowUs - m.bootUs) / 60e6);
  const head = [
    `top - ${formatTime('%H:%M:%S', m.nowUs)} up ${up} min,  1 user,  load average: ${load}`,
    `Tasks: ${String(list.length).padStart(3)} total, ${String(count('R')).padStart(3)} running, ${String(count('S') + count('I')).padStart(3)} sleeping, ${String(count('T')).padStart(3)} stopped, ${String(count('Z')).padStart(3)} zombie`,
    `%Cpu(s):${yield* cpuShares(list)}`,
    ...(yield* memoryLines()),
    '',
    '    PID USER      PR  NI    VIRT    RES    SHR S  %CPU  %MEM     TIME+ COMMAND',
  ];
  const body = [...list]
    .sort((a, b) => b.percent - a.percent || a.pid - b.pid)
    .map((r) => {
      const hundredths = r.ticks % 100;
      const s = Math.floor(r.ticks / 100);
      const time = `${Math.floor(s / 60)}:${String(s % 60).padStart(2, '0')}.${String(hundredths).padStart(2, '0')}`;
      return `${String(r.pid).padStart(7)} ${userName(m.names, r.uid).padEnd(8)}  20   0 ${String(Math.floor(r.vsize / 1024)).padStart(7)} ${String(r.rss).padStart(6)}      0 ${r.state} ${r.percent.toFixed(1).padStart(5)} ${((r.rss * 100) / m.memoryKb).toFixed(1).padStart(5)} ${time.padStart(9)} ${r.comm}`;
    });
  return [...head, ...body]
    .slice(0, rows)
    .map((l) => l.slice(0, cols))
    .join('\n');
}

/** Waits for a key, or for a new window size, which is drawn at once. */
function* wantsToQuit(delay: number): Sys<boolean> {
  const ready = yield* sys.attempt(sys.poll([{ fd: 0, read: true }], delay), 'EINTR');
  if (ready instanceof SysError) return (yield* sys.sigpending()).some((name) => name !== 'WINCH');
  if (ready.length === 0) return false;
  const key = (yield* sys.read(0, 16))[0];
  return key === undefined || key === 113 || key === 3;
}

function* runTop(tool: Context): Sys<number> {
  const { flags, values } = yield* tool.options({ short: 'bn:d:Hip:u:1c', long: {} });
  const turns = values.has('n') ? Number(values.get('n')) : Infinity;
  const delay = Number(values.get('d') ?? 3) * 1e6;
  const batch = flags.has('b') || !(yield* sys.isatty(1));
  const before = batch ? undefined : yield* sys.tcgetattr(0);
  if (before) {
    yield* sys.tcsetattr(0, { ...before, icanon: false, echo: false });
  }
  // As a container's PID 1, top gets only the signals that it handles.
  if (before || !tool.busybox) yield* sys.sigaction('INT', 'catch');
  if (!tool.busybox) yield* sys.sigaction('TERM', 'catch');
  function* refresh(): Sys<void> {
    let last = yield* firstSample();
    if (!batch) yield* sys.sigaction('WINCH', 'catch');
    for (let i = 0; i < turns; i++) {
      [i, last] = yield* sys.turn('top', [i, last] as const);
      const { list, sample } = yield* measure(last);
      last = sample;
      const size = batch ? { rows: Infinity, cols: 512 } : yield* sys.winsize(1);
      const text = yield* topText(tool, list, size.rows, size.cols);
      // procps leaves the cursor on the last line; BusyBox leaves it where the text ends.
      const rest = tool.busybox ? '\r' : `\x1b[${size.rows};1H`;
      const screen = `\x1b[H${text.split('\n').join('\x1b[K\r\n')}\x1b[J${rest}`;
      yield* sys.write(1, batch ? `${text}\n\n` : screen);
      if (i === turns - 1) break;
      if (batch) yield* sys.sleep(delay);
      else if (yield* wantsToQuit(delay)) break;
    }
  }
  try {
    yield* sys.attempt(refresh(), 'EINTR');
  } finally {
    if (before) {
      yield* sys.write(1, '\n');
      yield* sys.tcsetattr(0, before);
    }
  }
  return 0;
}

/** BusyBox's `top` output, which starts with lines for memory, CPU and load average. */
function* busyboxTop(debianBuild: boolean, list: readonly Measured[], m: Machine): Sys<string[]> {
  const meminfo = yield* readOr('/proc/meminfo');
  const kB = (name: string) =>
    Number(new RegExp(`^${name}:\\s+(\\d+)`, 'm').exec(meminfo)?.[1] ?? 0);
  const free = kB('MemFree');
  const memory = [`${kB('MemTotal') - free}K used`, `${free}K free`, `${kB('Shmem')}K shrd`];
  // In BusyBox, 100% is all CPUs together.
  const cpus = yield* cpuCount();
  const busy = Math.min(100, Math.round(list.reduce((sum, r) => sum + r.percent, 0) / cpus));
  const parts = ['0% sys', '0% nic', `${100 - busy}% idle`, '0% io', '0% irq', '0% sirq'];
  const cpu = debianBuild ? '' : 'CPU ';
  const percent = (value: number) => `${Math.round(value)}%`.padStart(4);
  const head = [
    `Mem: ${[...memory, `${kB('Buffers')}K buff`, `${kB('Cached')}K cached`].join(', ')}`,
    `CPU: ${[`${busy}% usr`, ...parts].map((part) => part.padStart(part.length + 4 - part.indexOf('%'))).join(' ')}`,
    `Load average: ${(yield* readOr('/proc/loadavg')).trim()}`,
    `  PID  PPID USER     STAT   VSZ %VSZ ${cpu}%CPU COMMAND`,
  ];
  const rows = [...list].sort((a, b) => b.percent - a.percent || a.pid - b.pid);
  const body = rows.map((r) => {
    const kilobytes = Math.floor(r.vsize / 1024);
    const who = `${String(r.pid).padStart(5)} ${String(r.ppid).padStart(5)} ${userName(m.names, r.uid).padEnd(8)}`;
    const size = `${String(kilobytes).padStart(6)} ${percent((kilobytes * 100) / m.memoryKb)}`;
    const where = debianBuild ? '' : '  0 ';
    const line = r.argv.length > 0 ? r.argv.join(' ') : `[${r.comm}]`;
    return `${who} ${r.state.padEnd(4)} ${size} ${where}${percent(r.percent / cpus)} ${line}`;
  });
  return [...head, ...body];
}

export const top: Tool = {
  name: 'top',
  usage: 'top [-bmH] [-n COUNT] [-d SECONDS]',
  gnuUsage: '\nUsage:\n top [options]',
  run: runTop,
};
