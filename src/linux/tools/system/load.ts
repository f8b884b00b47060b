/** free and uptime: memory use and load. Models procps 4.0 and BusyBox, reading from /proc as they do. */
import { power } from '../../../lib/base/index.ts';
import { sys, SysError, type Sys } from '../../kernel/index.ts';
import { formatTime } from '../../shell/index.ts';
import type { Context, Tool } from '../tool.ts';

function* readProc(path: string): Sys<string> {
  const result = yield* sys.attempt(sys.readText(path));
  if (!(result instanceof SysError)) return result;
  return '';
}

/** Formats an uptime in words, such as `up 8 hours, 6 minutes`. */
function pretty(seconds: number): string {
  const parts: readonly [number, string][] = [
    [Math.floor(seconds / 604_800), 'week'],
    [Math.floor(seconds / 86_400) % 7, 'day'],
    [Math.floor(seconds / 3600) % 24, 'hour'],
    [Math.floor(seconds / 60) % 60, 'minute'],
  ];
  const shown = parts
    .filter(([n]) => n > 0)
    .map(([n, unit]) => `${n} ${unit}${n === 1 ? '' : 's'}`);
  return `up ${shown.length > 0 ? shown.join(', ') : '0 minutes'}`;
}

function* runUptime(tool: Context): Sys<number> {
  const { flags } = yield* tool.options(
    tool.busybox ? { short: '' } : { short: 'ps', long: { pretty: 'p', since: 's' } },
  );
  const clock = yield* sys.clock();
  const up = Number((yield* readProc('/proc/uptime')).split(' ')[0] || clock.monotonicUs / 1e6);
  if (flags.has('p')) yield* tool.print(`${pretty(up)}\n`);
  if (flags.has('s'))
    yield* tool.print(`${formatTime('%Y-%m-%d %H:%M:%S', clock.unixUs - up * 1e6)}\n`);
  if (flags.size > 0) return 0;
  yield* tool.print(yield* uptimeLine(tool.busybox));
  return 0;
}

/** Formats the output of `uptime`, which `w` also prints above its table. */
export function* uptimeLine(busybox: boolean): Sys<string> {
  const { unixUs, monotonicUs } = yield* sys.clock();
  const up = Number((yield* readProc('/proc/uptime')).split(' ')[0] || monotonicUs / 1e6);
  const load = (yield* readProc('/proc/loadavg')).split(' ').slice(0, 3);
  const minutes = Math.floor(up / 60) % 60;
  const hours = Math.floor(up / 3600) % 24;
  const days = Math.floor(up / 86_400);
  const span =
    (days > 0 ? `${days} day${days === 1 ? '' : 's'}, ` : '') +
    (hours > 0
      ? `${String(hours).padStart(2)}:${String(minutes).padStart(2, '0')}`
      : `${minutes} min`);
  const users = busybox ? '' : '  1 user,';
  const shown = load.length === 3 ? load : ['0.00', '0.00', '0.00'];
  return ` ${formatTime('%H:%M:%S', unixUs)} up ${span}, ${users}  load average: ${shown.join(', ')}\n`;
}

const FREE = {
  short: 'bkmghtwls:c:v',
  long: {
    bytes: 'b',
    kibi: 'k',
    mebi: 'm',
    gibi: 'g',
    human: 'h',
    total: 't',
    wide: 'w',
    seconds: '=s',
    count: '=c',
    si: 'si',
  },
};

/** Formats a KiB amount in the requested unit. */
function amount(kb: number, flags: ReadonlySet<string>, busybox: boolean): string {
  const base = flags.has('si') ? 1000 : 1024;
  if (flags.has('h')) {
    if (kb === 0) return busybox ? '0' : '0B';
    const units = busybox ? 'KMGT' : base === 1000 ? 'KMGT' : ['Ki', 'Mi', 'Gi', 'Ti'];
    let value = (kb * 1024) / base;
    let i = 0;
    for (; value >= base && i < 3; i++) value /= base;
    return `${busybox || value < 10 ? value.toFixed(1) : Math.floor(value)}${units[i]!}`;
  }
  const bytes = kb * 1024;
  const unit = flags.has('g')
    ? power(base, 3)
    : flags.has('m')
      ? power(base, 2)
      : flags.has('b')
        ? 1
        : base;
  return String(Math.floor(bytes / unit));
}

function* freeTable(tool: Context, flags: ReadonlySet<string>): Sys<void> {
  const { busybox } = tool;
  const text = yield* readProc('/proc/meminfo');
  const kb = (name: string) => Number(new RegExp(`^${name}:\\s+(\\d+)`, 'm').exec(text)?.[1] ?? 0);
  const total = kb('MemTotal');
  const free = kb('MemFree');
  const buffers = kb('Buffers');
  const cache = kb('Cached') + kb('SReclaimable');
  const available = kb('MemAvailable') || free + cache + buffers;
  const used = busybox ? total - free - cache - buffers : total - available;
  const row = (label: string, cells: readonly number[]) =>
    `${label.padEnd(busybox ? 7 : 8)}${cells.map((c) => amount(c, flags, busybox).padStart(12)).join('')}\n`;
  const held = flags.has('w') ? [buffers, cache] : [buffers + cache];
  const titles = flags.has('w') ? '    buffers       cache' : ' buff/cache';
  yield* tool.print(
    `${busybox ? '' : ' '}              total        used        free      shared ${titles}   available\n`,
  );
  yield* tool.print(row('Mem:', [total, used, free, kb('Shmem'), ...held, available]));
  const swap = kb('SwapTotal');
  const swapFree = kb('SwapFree');
  yield* tool.print(row('Swap:', [swap, swap - swapFree, swapFree]));
  if (flags.has('t'))
    yield* tool.print(row('Total:', [total + swap, used + swap - swapFree, free + swapFree]));
}

function* runFree(tool: Context): Sys<number> {
  const { flags, values } = yield* tool.options(tool.busybox ? { short: 'bkmgh' } : FREE);
  const seconds = Number(values.get('s') ?? 1);
  if (!(seconds > 0)) return yield* tool.fail(`seconds argument '${values.get('s')!}' failed`);
  const count = Number(values.get('c') ?? (values.has('s') ? Infinity : 1));
  for (let i = 0; ;) {
    i = (yield* sys.turn('free', i)) + 1;
    yield* freeTable(tool, flags);
    if (i >= count) return 0;
    yield* tool.print('\n');
    yield* tool.flush();
    yield* sys.sleep(seconds * 1e6);
  }
}

export const LOAD_TOOLS: readonly Tool[] = [
  {
    name: 'free',
    usage: 'free [-bkmgh]',
    gnuUsage: '\nUsage:\n free [options]',
    helpOnError: true,
    run: runFree,
  },
  {
    name: 'uptime',
    usage: 'uptime',
    gnuUsage: '\nUsage:\n uptime [options]',
    helpOnError: true,
    run: runUptime,
  },
];
