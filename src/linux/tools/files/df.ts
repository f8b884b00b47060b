/**
 * df: filesystem usage. Models coreutils `df.c` and BusyBox's. The simulated filesystems count bytes, not
 * inodes, so df assumes one inode per 16 KiB, as mke2fs creates, and 32 KiB per file.
 */
import { wordTable } from '../../../lib/base/index.ts';
import { errnoText, sys, SysError, type Sys } from '../../kernel/index.ts';
import { largest } from '../../shell/index.ts';
import { mounts, type Mount } from './mounts.ts';
import { busyboxHuman, humanSize } from './sizes.ts';
import { type Context, type Options, type Tool } from '../tool.ts';

interface Filled {
  readonly source: string;
  readonly type: string;
  readonly target: string;
  /** The file named on the command line; '-' if the row was not selected by naming a file. */
  readonly file: string;
  readonly total: number;
  readonly free: number;
}

const BYTES_AN_INODE = 16_384;
const inodesOf = (one: Filled) => {
  const total = Math.floor(one.total / BYTES_AN_INODE);
  const used = Math.ceil((one.total - one.free) / (2 * BYTES_AN_INODE));
  return { total, used, free: total - used };
};

interface Column {
  readonly title: string;
  readonly least: number;
  readonly isLeft?: true;
  value(one: Filled, size: (bytes: number) => string, count: (n: number) => string): string;
}

function share(part: number, whole: number, none: string): string {
  return whole === 0 ? none : `${Math.ceil((part / whole) * 100)}%`;
}

/** Columns, keyed by their `--output` names. */
const COLUMNS: Readonly<Record<string, Column>> = wordTable({
  source: { title: 'Filesystem', least: 14, isLeft: true, value: (one) => one.source },
  fstype: { title: 'Type', least: 4, isLeft: true, value: (one) => one.type },
  itotal: { title: 'Inodes', least: 5, value: (one, _, count) => count(inodesOf(one).total) },
  iused: { title: 'IUsed', least: 5, value: (one, _, count) => count(inodesOf(one).used) },
  iavail: { title: 'IFree', least: 5, value: (one, _, count) => count(inodesOf(one).free) },
  ipcent: {
    title: 'IUse%',
    least: 4,
    value: (one) => share(inodesOf(one).used, inodesOf(one).total, '-'),
  },
  size: { title: 'blocks', least: 5, value: (one, size) => size(one.total) },
  used: { title: 'Used', least: 5, value: (one, size) => size(one.total - one.free) },
  avail: { title: 'Avail', least: 5, value: (one, size) => size(one.free) },
  pcent: { title: 'Use%', least: 4, value: (one) => share(one.total - one.free, one.total, '-') },
  file: { title: 'File', least: 0, isLeft: true, value: (one) => one.file },
  target: { title: 'Mounted on', least: 0, isLeft: true, value: (one) => one.target },
});
const ALL = 'source fstype itotal iused iavail ipcent size used avail pcent file target'.split(' ');

const UNITS: Readonly<Record<string, number>> = wordTable({
  '': 1,
  K: 2 ** 10,
  M: 2 ** 20,
  G: 2 ** 30,
  T: 2 ** 40,
});

function blockSize({ flags, values }: Options): number {
  if (flags.has('m')) return UNITS['M']!;
  const [, count, unit] = /^(\d*)([KMGT]?)/.exec(values.get('B') ?? '1K')!;
  return Number(count || 1) * UNITS[unit!]!;
}

function blocksTitle(tool: Context, { flags, values }: Options): string {
  if (flags.has('h') || flags.has('H')) return 'Size';
  if (flags.has('m')) return '1M-blocks';
  const given = values.get('B');
  if (given === undefined) return flags.has('P') ? '1024-blocks' : '1K-blocks';
  if (given === '1') return tool.busybox ? '1-blocks' : '1B-blocks';
  return `${/^\d/.test(given) ? '' : '1'}${given}-blocks`;
}

function sizeText(tool: Context, options: Options): (bytes: number) => string {
  const { flags } = options;
  if (flags.has('h') || flags.has('H')) return tool.busybox ? busyboxHuman : humanSize;
  const block = blockSize(options);
  return (bytes) => String(Math.ceil(bytes / block));
}

function* chosenColumns(tool: Context, options: Options): Sys<readonly Column[]> {
  const { flags, all } = options;
  const outputs = all.filter(([name]) => name === 'output').map(([, value]) => value!);
  for (const letter of ['i', 'P', 'T'])
    if (outputs.length > 0 && flags.has(letter))
      yield* tool.usage(`options -${letter} and --output are mutually exclusive`);
  let names = outputs.flatMap((list) => (list === '' ? ALL : list.split(',')));
  const wrong = names.find((name) => !COLUMNS[name]);
  if (wrong !== undefined) yield* tool.usage(`option --output: field '${wrong}' unknown`);
  const isFree = names.length > 0;
  if (!isFree) {
    const middle = flags.has('i') ? 'itotal iused iavail ipcent' : 'size used avail pcent';
    names = ['source', ...(flags.has('T') ? ['fstype'] : []), ...middle.split(' '), 'target'];
  }
  const isHuman = flags.has('h') || flags.has('H');
  const titles: Readonly<Record<string, string>> = {
    size: blocksTitle(tool, options),
    ...(isFree || isHuman ? {} : { avail: 'Available' }),
    ...(flags.has('P') ? { pcent: 'Capacity' } : {}),
  };
  return names.map((name) => {
    const column = COLUMNS[name]!;
    // Without -h, the size column is at least four characters wide.
    const least = name === 'size' && !isHuman ? 4 : column.least;
    return { ...column, title: titles[name] ?? column.title, least };
  });
}

function* filled(tool: Context, path: string, mount?: Mount): Sys<Filled | undefined> {
  const info = yield* sys.attempt(sys.statfs(path));
  if (info instanceof SysError) {
    if (tool.busybox && info.errno === 'ENOENT')
      yield* tool.warn(`${path}: can't find mount point`);
    else yield* tool.warn(`${path}: ${errnoText(info.errno)}`);
    return undefined;
  }
  return {
    source: mount?.source ?? info.source,
    type: mount?.type ?? info.type,
    target: mount?.target ?? info.mountPoint,
    file: mount ? '-' : path,
    total: info.totalBytes,
    free: info.freeBytes,
  };
}

function* listed(tool: Context, { flags, values, operands }: Options): Sys<Filled[]> {
  const out: Filled[] = [];
  for (const path of operands) {
    const one = yield* filled(tool, path);
    if (one) out.push(one);
  }
  if (operands.length > 0) return out;
  for (const mount of yield* mounts()) {
    if (values.has('t') && mount.type !== values.get('t')) continue;
    if (values.get('x') === mount.type) continue;
    const one = yield* filled(tool, mount.target, mount);
    // Without -a, leave out filesystems whose size is 0, such as /proc.
    if (one && (flags.has('a') || one.total > 0)) out.push(one);
  }
  return out;
}

function* runDf(tool: Context): Sys<number> {
  const options = yield* tool.options({
    short: tool.busybox ? 'PkmhHTait:B:' : 'PkmhHTailt:x:B:v',
    long: {
      'human-readable': 'h',
      si: 'H',
      'print-type': 'T',
      portability: 'P',
      inodes: 'i',
      all: 'a',
      local: 'l',
      type: '=t',
      'exclude-type': '=x',
      'block-size': '=B',
      output: '?output',
      total: 'total',
      sync: 'sync',
      'no-sync': 'sync',
    },
  });
  const columns = tool.busybox ? [] : yield* chosenColumns(tool, options);
  const rows = yield* listed(tool, options);
  if (tool.busybox) {
    yield* tool.print(busyboxTable(tool, options, rows));
    return tool.status;
  }
  if (rows.length === 0) return tool.status || 1;
  if (options.flags.has('total')) {
    const sum = (of: (one: Filled) => number) => rows.reduce((all, one) => all + of(one), 0);
    const total = sum((one) => one.total);
    rows.push({
      source: 'total',
      type: '-',
      target: '-',
      file: '-',
      total,
      free: sum((one) => one.free),
    });
  }
  const size = sizeText(tool, options);
  const isHuman = options.flags.has('h') || options.flags.has('H');
  const count = isHuman ? humanSize : String;
  const cells = [
    columns.map((c) => c.title),
    ...rows.map((one) => columns.map((c) => c.value(one, size, count))),
  ];
  const widths = columns.map((column, i) =>
    largest(
      cells.map((row) => row[i]!.length),
      column.least,
    ),
  );
  for (const row of cells) {
    const line = row.map((cell, i) => {
      if (!columns[i]!.isLeft) return cell.padStart(widths[i]!);
      return i === row.length - 1 ? cell : cell.padEnd(widths[i]!);
    });
    yield* tool.print(`${line.join(' ')}\n`);
  }
  return tool.status;
}

function busyboxTable(tool: Context, options: Options, rows: readonly Filled[]): string {
  const { flags } = options;
  const typed = (text: string) => (flags.has('T') ? `${text.padEnd(10)} ` : '');
  const size = sizeText(tool, options);
  const label = flags.has('i') ? 'Inodes' : blocksTitle(tool, options);
  const heading = label.padStart(flags.has('i') || label === 'Size' ? 9 : 0).padEnd(15);
  const column = flags.has('P') ? 'Capacity' : 'Use%';
  const lines = rows.map((one) => {
    const counts = inodesOf(one);
    const [total, used, free] = flags.has('i')
      ? [counts.total, counts.used, counts.free].map(String)
      : [one.total, one.total - one.free, one.free].map(size);
    const isLong = one.source.length > 20 && !flags.has('P');
    const source = isLong ? `${one.source}\n${' '.repeat(20)}` : one.source.padEnd(20);
    const part = flags.has('i')
      ? share(counts.used, counts.total, '0%')
      : share(one.total - one.free, one.total, '0%');
    const numbers = `${total!.padStart(9)} ${used!.padStart(9)} ${free!.padStart(9)} ${part.padStart(4)}`;
    return `${source} ${typed(one.type)}${numbers} ${one.target}\n`;
  });
  return [
    `Filesystem           ${typed('Type')}${heading}Used Available ${column} Mounted on\n`,
    ...lines,
  ].join('');
}

export const df: Tool = {
  name: 'df',
  authors: 'Torbjorn Granlund, David MacKenzie, and Paul Eggert',
  usage: 'df [-PkmhTai] [-B SIZE] [-t TYPE] [FILESYSTEM]...',
  gnuUsage: 'Usage: df [OPTION]... [FILE]...',
  run: runDf,
};
