/** ls. Models coreutils `ls.c` and BusyBox `ls.c`: their columns, sizes and times differ. */
import { MONTH_NAMES, wordTable, shownSize } from '../../../lib/base/index.ts';
import { deeper, errnoText, sys, SysError, type FileStat, type Sys } from '../../kernel/index.ts';
import { formatTime, compareText, largest } from '../../shell/index.ts';
import { joinPath, statOrNone } from './paths.ts';
import { modeText } from './mode.ts';
import { groupName, readNames, userName, type Names } from './owners.ts';
import { humanSize, humanSizeAsh } from './sizes.ts';
import type { Context, Tool } from '../tool.ts';

interface Item {
  readonly name: string;
  readonly path: string;
  readonly stat: FileStat;
  readonly target?: string;
  /** True if the entry is a symlink that points to a directory. */
  readonly leadsToDirectory: boolean;
}

interface Settings {
  readonly flags: ReadonlySet<string>;
  readonly long: boolean;
  readonly columns: 'one' | 'down' | 'across' | 'comma';
  readonly width: number;
  readonly color: boolean;
  readonly quotes: boolean;
  readonly busybox: boolean;
  /** The format from --time-style. */
  readonly timeFormat: string | undefined;
  readonly nowUs: number;
  readonly names: Names;
}

/** Half a year. For timestamps older than this or in the future, `ls` shows the year. */
const RECENT_US = 31_556_952_000_000 / 2;

function* load(tool: Context, path: string, name: string, follow: boolean): Sys<Item | undefined> {
  const item = yield* sys.attempt(function* (): Sys<Item> {
    const stat = follow ? yield* sys.stat(path) : yield* sys.lstat(path);
    if (stat.type !== 'symlink') return { name, path, stat, leadsToDirectory: false };
    const target = yield* sys.readlink(path);
    const found = yield* sys.attempt(sys.stat(path));
    const leadsToDirectory = found instanceof SysError ? false : found.type === 'dir';
    return { name, path, stat, target, leadsToDirectory };
  });
  if (!(item instanceof SysError)) return item;
  const reason = errnoText(item.errno);
  yield* tool.warn(tool.busybox ? `${path}: ${reason}` : `cannot access '${path}': ${reason}`);
  tool.status = tool.busybox ? 1 : 2;
  return undefined;
}

function sortItems(items: readonly Item[], flags: ReadonlySet<string>): Item[] {
  const list = [...items];
  if (flags.has('U') || flags.has('f')) return list;
  const time = (i: Item) =>
    flags.has('u') ? i.stat.atimeUs : flags.has('c') ? i.stat.ctimeUs : i.stat.mtimeUs;
  const extension = (n: string) => (n.includes('.') ? n.slice(n.lastIndexOf('.')) : '');
  list.sort((a, b) => {
    if (flags.has('dirs-first') && (a.stat.type === 'dir') !== (b.stat.type === 'dir'))
      return a.stat.type === 'dir' ? -1 : 1;
    let order = 0;
    if (flags.has('S')) order = shownSize(b.stat) - shownSize(a.stat);
    else if (flags.has('t')) order = time(b) - time(a);
    else if (flags.has('X')) order = compareText(extension(a.name), extension(b.name));
    else if (flags.has('v')) order = compareVersions(a.name, b.name);
    return order !== 0 ? order : compareText(a.name, b.name);
  });
  return flags.has('r') ? list.reverse() : list;
}

export function compareVersions(a: string, b: string): number {
  const pieces = (t: string) => t.match(/\d+|\D+/g) ?? [];
  const x = pieces(a);
  const y = pieces(b);
  for (let i = 0; i < Math.max(x.length, y.length); i++) {
    const p = x[i] ?? '';
    const q = y[i] ?? '';
    if (/^\d/.test(p) && /^\d/.test(q)) {
      if (Number(p) !== Number(q)) return Number(p) - Number(q);
    } else if (p !== q) return compareText(x.slice(i).join(''), y.slice(i).join(''));
  }
  return compareText(a, b);
}

function mark(item: Item, flags: ReadonlySet<string>): string {
  const { type, mode } = item.stat;
  if (type === 'dir') return flags.has('F') || flags.has('p') ? '/' : '';
  if (!flags.has('F')) return '';
  if (type === 'symlink') return '@';
  if (type === 'fifo') return '|';
  if (type === 'socket') return '=';
  return mode & 0o111 ? '*' : '';
}

const COLORS: Readonly<Record<string, string>> = wordTable({
  dir: '01;34',
  symlink: '01;36',
  fifo: '40;33',
  socket: '01;35',
  char: '40;33;01',
  block: '40;33;01',
});

function painted(item: Item, settings: Settings): string {
  if (!settings.color) return item.name;
  if (settings.busybox) {
    const bold = { dir: '1;34', symlink: '1;36', fifo: '0;33', socket: '1;35' }[
      item.stat.type as string
    ];
    const plain = item.stat.mode & 0o111 ? '1;32' : '0;0';
    return `\x1b[${bold ?? (item.stat.type === 'file' ? plain : '1;33')}m${item.name}\x1b[m`;
  }
  const code = COLORS[item.stat.type] ?? (item.stat.mode & 0o111 ? '01;32' : undefined);
  return code === undefined ? item.name : `\x1b[${code}m${item.name}\x1b[0m`;
}

const blocksOf = (stat: FileStat) =>
  stat.type === 'symlink' || stat.type === 'char' || stat.type === 'block' || stat.type === 'fifo'
    ? 0
    : stat.type === 'dir' && stat.size < 4096
      ? 0
      : Math.ceil(shownSize(stat) / 4096) * 4;

function timeText(us: number, settings: Settings): string {
  const date = new Date(Math.floor(us / 1000));
  if (settings.timeFormat !== undefined) return formatTime(settings.timeFormat, us);
  if (settings.flags.has('full-time')) {
    return formatTime(`%Y-%m-%d %H:%M:%S${settings.busybox ? '' : '.%N'} %z`, us);
  }
  const head = `${MONTH_NAMES[date.getUTCMonth()]!} ${String(date.getUTCDate()).padStart(2)}`;
  const recent = us > settings.nowUs - RECENT_US && us <= settings.nowUs + 3_600_000_000;
  return recent ? `${head} ${formatTime('%H:%M', us)}` : `${head}  ${date.getUTCFullYear()}`;
}

function sizeText(item: Item, settings: Settings, minorWidth: number): string {
  const { stat } = item;
  if (stat.type === 'char' || stat.type === 'block') {
    const major = Math.floor(stat.rdev / 256);
    return `${major}, ${String(stat.rdev % 256).padStart(minorWidth)}`;
  }
  if (!settings.flags.has('h')) return String(shownSize(stat));
  return settings.busybox ? humanSizeAsh(shownSize(stat)) : humanSize(shownSize(stat));
}

function longLines(items: readonly Item[], settings: Settings, busybox: boolean): string[] {
  const { flags, names } = settings;
  const devices = items.filter(({ stat }) => stat.type === 'char' || stat.type === 'block');
  const minors = busybox ? 3 : largest(devices.map(({ stat }) => String(stat.rdev % 256).length));
  const rows = items.map((item) => {
    const { stat } = item;
    const numeric = flags.has('n');
    const when = flags.has('u') ? stat.atimeUs : flags.has('c') ? stat.ctimeUs : stat.mtimeUs;
    return {
      inode: String(stat.ino),
      blocks: String(blocksOf(stat)),
      mode: modeText(stat),
      links: String(stat.nlink),
      owner: numeric ? String(stat.uid) : userName(names, stat.uid),
      group: numeric ? String(stat.gid) : groupName(names, stat.gid),
      size: sizeText(item, settings, minors),
      time: timeText(when, settings),
      name:
        painted(item, settings) +
        (item.target === undefined ? mark(item, flags) : ` -> ${item.target}`),
    };
  });
  const widest = (key: keyof (typeof rows)[number]) => largest(rows.map((r) => r[key].length));
  const [inodes, blocks, links, owners, groups, sizes] = (
    ['inode', 'blocks', 'links', 'owner', 'group', 'size'] as const
  ).map(widest);
  return rows.map((r) => {
    let line = '';
    if (flags.has('i')) line += `${r.inode.padStart(busybox ? 7 : inodes!)} `;
    if (flags.has('s')) line += `${r.blocks.padStart(busybox ? 6 : blocks!)} `;
    if (busybox) {
      line += `${r.mode} ${r.links.padStart(4)} `;
      if (!flags.has('g')) line += `${r.owner.padEnd(8)} `;
      line += `${r.group.padEnd(8)} `;
      return `${line}${r.size.padStart(flags.has('h') ? 7 : 9)} ${r.time} ${r.name}`;
    }
    line += `${r.mode} ${r.links.padStart(links!)} `;
    if (!flags.has('g'))
      line += `${flags.has('n') ? r.owner.padStart(owners!) : r.owner.padEnd(owners!)} `;
    if (!flags.has('o') && !flags.has('G'))
      line += `${flags.has('n') ? r.group.padStart(groups!) : r.group.padEnd(groups!)} `;
    return `${line}${r.size.padStart(sizes!)} ${r.time} ${r.name}`;
  });
}

function cells(
  items: readonly Item[],
  settings: Settings,
  busybox: boolean,
): { text: string; width: number }[] {
  const { flags } = settings;
  const inodes = largest(items.map((i) => String(i.stat.ino).length));
  const blocks = largest(items.map((i) => String(blocksOf(i.stat)).length));
  return items.map((item) => {
    let head = '';
    if (flags.has('i')) head += `${String(item.stat.ino).padStart(busybox ? 7 : inodes)} `;
    if (flags.has('s')) head += `${String(blocksOf(item.stat)).padStart(busybox ? 6 : blocks)} `;
    if (flags.has('Z')) head += '? ';
    const tail = mark(item, flags);
    return {
      text: head + painted(item, settings) + tail,
      width: head.length + item.name.length + tail.length,
    };
  });
}

/** Lays out names in as many columns as fit, each as wide as its longest name plus two spaces. */
function columnLines(
  list: readonly { text: string; width: number }[],
  settings: Settings,
  busybox: boolean,
): string[] {
  const { width, columns } = settings;
  const down = columns === 'down';
  if (list.length === 0) return [];
  if (busybox) {
    const cell = largest(list.map((c) => c.width)) + 2;
    const perRow = Math.max(1, Math.floor(width / cell));
    return layout(list, down, Math.ceil(list.length / perRow), perRow, () => cell, false);
  }
  let best = { rows: list.length, perRow: 1, widths: [0] };
  for (let perRow = Math.min(list.length, Math.floor(width / 3)); perRow > 1; perRow--) {
    const rows = Math.ceil(list.length / perRow);
    const widths: number[] = [];
    list.forEach((c, i) => {
      const column = down ? Math.floor(i / rows) : i % perRow;
      widths[column] = Math.max(widths[column] ?? 0, c.width + 2);
    });
    const total = widths.reduce((a, b) => a + b, 0) - 2;
    if (total < width) {
      best = { rows, perRow, widths };
      break;
    }
  }
  return layout(list, down, best.rows, best.perRow, (c) => best.widths[c] ?? 0, true);
}

function layout(
  list: readonly { text: string; width: number }[],
  down: boolean,
  rows: number,
  perRow: number,
  widthOf: (column: number) => number,
  tabs: boolean,
): string[] {
  const lines: string[] = [];
  for (let r = 0; r < rows; r++) {
    let line = '';
    let at = 0;
    let start = 0;
    for (let c = 0; c < perRow; c++) {
      const item = list[down ? c * rows + r : r * perRow + c];
      if (!item) break;
      if (c > 0) {
        line += indent(at, start, tabs);
        at = start;
      }
      line += item.text;
      at += item.width;
      start += widthOf(c);
    }
    lines.push(line);
  }
  return lines;
}

/** GNU ls pads with tabs (8 columns) where they fit. */
function indent(from: number, to: number, tabs: boolean): string {
  let out = '';
  let at = from;
  while (at < to) {
    if (tabs && Math.floor(to / 8) > Math.floor((at + 1) / 8)) {
      out += '\t';
      at += 8 - (at % 8);
    } else {
      out += ' ';
      at++;
    }
  }
  return out;
}

function commaLines(list: readonly { text: string; width: number }[], width: number): string[] {
  const lines: string[] = [];
  let line = '';
  list.forEach((item, i) => {
    const piece = item.text + (i < list.length - 1 ? ',' : '');
    if (line !== '' && line.length + 1 + piece.length + (i < list.length - 1 ? 1 : 0) > width) {
      lines.push(line);
      line = piece;
    } else line += (line === '' ? '' : ' ') + piece;
  });
  if (line !== '') lines.push(line);
  return lines;
}

/** Names that a shell would not read as a plain word, according to GNU's `quotearg`. */
const NEEDS_QUOTES = /^[#~]|[\s!"$&()*;<=>?[^`|'\\]|^[{}]?$/;

function shellQuoted(name: string): string {
  if (name.includes("'") && !/["$`\\!]/.test(name)) return `"${name}"`;
  return `'${name.replaceAll("'", "'\\''")}'`;
}

/** On a terminal, GNU ls quotes unusual names and indents the others to line up with them. */
function quotedNames(items: readonly Item[], { flags, quotes, long, columns }: Settings): Item[] {
  if (flags.has('Q')) {
    return items.map((i) => ({ ...i, name: `"${i.name.replace(/["\\]/g, '\\$&')}"` }));
  }
  const isAligned = long || columns === 'down' || columns === 'across';
  if (!quotes || !items.some((i) => NEEDS_QUOTES.test(i.name))) return [...items];
  const plain = isAligned ? ' ' : '';
  return items.map((i) => ({
    ...i,
    name: NEEDS_QUOTES.test(i.name) ? shellQuoted(i.name) : plain + i.name,
  }));
}

function* show(
  tool: Context,
  items: readonly Item[],
  settings: Settings,
  beside: readonly Item[] = [],
): Sys<void> {
  const list = quotedNames(sortItems(items, settings.flags), settings);
  if (settings.long) {
    const lines = longLines([...list, ...beside], settings, tool.busybox);
    for (const line of lines.slice(0, list.length)) yield* tool.print(`${line}\n`);
    return;
  }
  const shown = cells(list, settings, tool.busybox);
  const lines =
    settings.columns === 'one'
      ? shown.map((c) => c.text)
      : settings.columns === 'comma'
        ? commaLines(shown, settings.width)
        : columnLines(shown, settings, tool.busybox);
  for (const line of lines) yield* tool.print(`${line}\n`);
}

function* showDirectory(
  tool: Context,
  path: string,
  settings: Settings,
  titled: boolean,
  first: boolean,
): Sys<void> {
  // Keep /proc/self/fd open while listing it, so that the listing includes ls's own descriptor for the
  // directory, as on Linux.
  const isOwn = /^\/(proc\/self|dev)\/fd\/?$/.test(path);
  const held = isOwn ? yield* sys.attempt(sys.open(path, { read: true })) : undefined;
  yield* showEntries(tool, path, settings, titled, first);
  if (typeof held === 'number') yield* sys.close(held);
}

function* showEntries(
  tool: Context,
  path: string,
  settings: Settings,
  titled: boolean,
  first: boolean,
): Sys<void> {
  const { flags } = settings;
  const entries = yield* sys.attempt(sys.readdir(path));
  if (entries instanceof SysError) {
    const reason = errnoText(entries.errno);
    yield* tool.warn(
      tool.busybox
        ? `can't open '${path}': ${reason}`
        : `cannot open directory '${path}': ${reason}`,
    );
    return;
  }
  const names = entries.map((e) => e.name).filter((n) => n !== '.' && n !== '..');
  const hidden = flags.has('a') || flags.has('A') || flags.has('f');
  const visible = names.filter((n) => hidden || !n.startsWith('.'));
  if (flags.has('a') || flags.has('f')) visible.unshift('.', '..');
  const items: Item[] = [];
  for (const name of visible) {
    const item = yield* load(tool, joinPath(path, name), name, flags.has('L'));
    if (item) items.push(item);
  }
  if (titled) yield* tool.print(`${first ? '' : '\n'}${path}:\n`);
  if (settings.long || flags.has('s')) {
    const total = items.reduce((sum, i) => sum + blocksOf(i.stat), 0);
    const human = humanSize(total * 1024);
    const shown = tool.busybox ? human.padEnd(7) : human;
    yield* tool.print(`total ${flags.has('h') ? shown : total}\n`);
  }
  yield* show(tool, items, settings);
  if (!flags.has('R')) return;
  for (const item of sortItems(items, flags)) {
    if (item.stat.type !== 'dir' || item.name === '.' || item.name === '..') continue;
    yield* deeper(showDirectory(tool, joinPath(path, item.name), settings, true, false));
  }
}

const TIME_STYLES: Readonly<Record<string, string>> = wordTable({
  'full-iso': '%Y-%m-%d %H:%M:%S.%N %z',
  'long-iso': '%Y-%m-%d %H:%M',
});

const LONG_NAMES = {
  all: 'a',
  'almost-all': 'A',
  directory: 'd',
  'human-readable': 'h',
  inode: 'i',
  'numeric-uid-gid': 'n',
  reverse: 'r',
  recursive: 'R',
  size: 's',
  classify: '?F',
  color: '?color',
  'full-time': 'full-time',
  'group-directories-first': 'dirs-first',
  dereference: 'L',
  width: '=w',
  sort: '=sort',
  time: '=time',
  'time-style': '=style',
  'no-group': 'G',
};

function* settingsFor(tool: Context): Sys<{ settings: Settings; operands: readonly string[] }> {
  const parsed = yield* tool.options({
    short: tool.busybox
      ? '1AaCxdLHRFplinshrSXvctuw:gT:kQ'
      : '1AaCxdLHRFplinshrSXvctuw:gogGmkUfqQNbBZT:I:D',
    long: LONG_NAMES,
  });
  const flags = new Set(parsed.flags);
  const sort = parsed.values.get('sort');
  if (sort !== undefined)
    flags.add({ size: 'S', time: 't', extension: 'X', version: 'v', none: 'U' }[sort] ?? 'sort');
  const style = parsed.values.get('style') ?? '';
  const long = ['l', 'n', 'g', 'o', 'full-time'].some((f) => flags.has(f));
  // Without `-l`, `-c` sorts by change time and `-u` by access time.
  if (!long && (flags.has('c') || flags.has('u')) && !flags.has('S')) flags.add('t');
  const terminal = yield* sys.isatty(1);
  let columns: Settings['columns'] = terminal ? 'down' : 'one';
  for (const [name] of parsed.all) {
    if (name === '1') columns = 'one';
    if (name === 'C') columns = 'down';
    if (name === 'x') columns = 'across';
    if (name === 'm') columns = 'comma';
  }
  let width = Number(parsed.values.get('w') ?? tool.env['COLUMNS'] ?? '0');
  if (!width) width = terminal ? (yield* sys.winsize(1)).cols : 80;
  const wanted = parsed.values.get('color');
  const color =
    wanted !== undefined &&
    (wanted === '' || wanted === 'always' || (wanted === 'auto' && terminal));
  const settings = {
    flags,
    long,
    columns,
    width,
    color,
    busybox: tool.busybox,
    timeFormat: TIME_STYLES[style] ?? (style.startsWith('+') ? style.slice(1) : undefined),
    quotes: terminal && !tool.busybox && !flags.has('N'),
    nowUs: (yield* sys.clock()).unixUs,
    names: yield* readNames(),
  };
  return { settings, operands: parsed.operands.length > 0 ? parsed.operands : ['.'] };
}

function* run(tool: Context): Sys<number> {
  const { settings, operands } = yield* settingsFor(tool);
  const { flags } = settings;
  const files: Item[] = [];
  const dirs: Item[] = [];
  for (const path of operands) {
    const follow =
      flags.has('L') || flags.has('H') || (!settings.long && !flags.has('d') && !flags.has('F'));
    // If a symlink operand's target is missing, GNU ls lists the link instead of failing, unless -L or -H is
    // given.
    const isLoose = follow && !flags.has('L') && !flags.has('H') && !tool.busybox;
    const leadsOn = follow && !flags.has('d') && (!isLoose || Boolean(yield* statOrNone(path)));
    const item = yield* load(tool, path, path, leadsOn);
    if (!item) continue;
    const directory = item.stat.type === 'dir' && !flags.has('d');
    (directory ? dirs : files).push(item);
  }
  // When sizing the columns for file operands, GNU ls also counts the directories named on the same command
  // line.
  const beside = settings.busybox ? [] : dirs;
  if (files.length > 0) yield* show(tool, files, settings, beside);
  const titled = operands.length > 1 || flags.has('R');
  let first = files.length === 0;
  for (const dir of sortItems(dirs, flags)) {
    yield* showDirectory(tool, dir.path, settings, titled, first);
    first = false;
  }
  return tool.status;
}

export const ls: Tool = {
  name: 'ls',
  longNames: true,
  authors: 'Richard M. Stallman and David MacKenzie',
  usage: 'ls [-1AaCxdLHRFplinshrSXvctu] [-w WIDTH] [FILE]...',
  gnuUsage: 'Usage: ls [OPTION]... [FILE]...',
  run,
  usageStatus: 2,
};
