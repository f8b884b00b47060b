/** stat, for files and filesystems. Models coreutils and BusyBox `stat.c`. */
import { wordTable, shownSize } from '../../../lib/base/index.ts';
import { type FileStat, type Sys, SysError, errnoText, sys } from '../../kernel/index.ts';
import { formatTime, checkedLength } from '../../shell/index.ts';
import { modeText } from './mode.ts';
import { type Names, groupName, readNames, userName } from './owners.ts';
import type { Context, Tool } from '../tool.ts';

const TYPE_NAMES: Readonly<Record<string, string>> = wordTable({
  file: 'regular file',
  dir: 'directory',
  symlink: 'symbolic link',
  fifo: 'fifo',
  socket: 'socket',
  char: 'character special file',
  block: 'block special file',
});

/** Returns the value for each of `stat`'s format specifiers, keyed by its letter. */
function statFields(
  path: string,
  stat: FileStat,
  names: Names,
  target: string | undefined,
): Record<string, string> {
  const time = (us: number) => formatTime('%Y-%m-%d %H:%M:%S.%N %z', us);
  const kind =
    stat.type === 'file' && stat.size === 0 ? 'regular empty file' : TYPE_NAMES[stat.type]!;
  const blocks = stat.type === 'symlink' ? 0 : Math.ceil(shownSize(stat) / 4096) * 8;
  const user = userName(names, stat.uid);
  const group = groupName(names, stat.gid);
  return {
    n: path,
    s: String(shownSize(stat)),
    a: (stat.mode & 0o7777).toString(8),
    A: modeText(stat),
    U: user,
    G: group,
    F: kind,
    Y: String(Math.floor(stat.mtimeUs / 1e6)),
    X: String(Math.floor(stat.atimeUs / 1e6)),
    Z: String(Math.floor(stat.ctimeUs / 1e6)),
    y: time(stat.mtimeUs),
    x: time(stat.atimeUs),
    z: time(stat.ctimeUs),
    h: String(stat.nlink),
    u: String(stat.uid),
    g: String(stat.gid),
    t: Math.floor(stat.rdev / 256).toString(16),
    T: (stat.rdev % 256).toString(16),
    i: String(stat.ino),
    b: String(blocks),
    B: '512',
    d: String(stat.dev),
    D: stat.dev.toString(16),
    f: stat.mode.toString(16),
    o: '4096',
    N: target === undefined ? `'${path}'` : `'${path}' -> '${target}'`,
  };
}

function* showStat(
  tool: Context,
  path: string,
  stat: FileStat,
  names: Names,
  values: ReadonlyMap<string, string>,
): Sys<void> {
  const target = stat.type === 'symlink' ? yield* sys.readlink(path) : undefined;
  const kind =
    stat.type === 'file' && stat.size === 0 ? 'regular empty file' : TYPE_NAMES[stat.type]!;
  const user = userName(names, stat.uid);
  const group = groupName(names, stat.gid);
  const blocks = stat.type === 'symlink' ? 0 : Math.ceil(shownSize(stat) / 4096) * 8;
  const time = (us: number) => formatTime('%Y-%m-%d %H:%M:%S.%N %z', us);
  const shown =
    target === undefined
      ? path
      : tool.busybox
        ? `'${path}' -> '${target}'`
        : `${path} -> ${target}`;
  const known = statFields(path, stat, names, target);
  // BusyBox quotes the name only for symlinks.
  if (tool.busybox) known['N'] = shown;
  const format = values.get('c') ?? values.get('printf');
  if (format !== undefined) {
    const text = format.replace(/%(-?\d*)([A-Za-z%])/g, (_, width: string, c: string) => {
      const value = c === '%' ? '%' : (known[c] ?? (tool.busybox ? c : '?'));
      return width.startsWith('-')
        ? value.padEnd(checkedLength(Number(width.slice(1))))
        : value.padStart(checkedLength(Number(width)));
    });
    yield* tool.print(
      values.has('printf') ? text.replace(/\\n/g, '\n').replace(/\\t/g, '\t') : `${text}\n`,
    );
    return;
  }
  yield* tool.print(
    `  File: ${shown}\n  Size: ${String(shownSize(stat)).padEnd(10)}\tBlocks: ${String(blocks).padEnd(10)} IO Block: 4096   ${kind}\n` +
      `Device: ${tool.busybox ? `${stat.dev.toString(16)}h/${stat.dev}d` : `${Math.floor(stat.dev / 256)},${stat.dev % 256}`}\tInode: ${String(stat.ino).padEnd(11)} Links: ${stat.nlink}\n` +
      `Access: (${(stat.mode & 0o7777).toString(8).padStart(4, '0')}/${modeText(stat)})  Uid: (${String(stat.uid).padStart(5)}/${user.padStart(8)})   Gid: (${String(stat.gid).padStart(5)}/${group.padStart(8)})\n` +
      `Access: ${time(stat.atimeUs)}\nModify: ${time(stat.mtimeUs)}\nChange: ${time(stat.ctimeUs)}\n${tool.busybox ? '' : ' Birth: -\n'}`,
  );
}

function* runStat(tool: Context): Sys<number> {
  const { flags, values, operands } = yield* tool.options({
    short: 'Lfc:t',
    long: { format: '=c', dereference: 'L', 'file-system': 'f', printf: '=printf', terse: 't' },
  });
  if (operands.length === 0) yield* tool.usage(tool.busybox ? undefined : 'missing operand');
  const names = yield* readNames();
  for (const path of operands) {
    const stat = yield* sys.attempt<FileStat | void>(
      flags.has('f')
        ? statFilesystem(tool, path, values.get('c'))
        : flags.has('L')
          ? sys.stat(path)
          : sys.lstat(path),
    );
    if (stat instanceof SysError) {
      const verb = tool.busybox ? "can't stat" : 'cannot statx';
      yield* tool.warn(`${verb} '${path}': ${errnoText(stat.errno)}`);
    } else if (stat) yield* showStat(tool, path, stat, names, values);
  }
  return tool.status;
}

function* statFilesystem(tool: Context, path: string, format: string | undefined): Sys<void> {
  const fs = yield* sys.statfs(path);
  const type = fs.type === 'ext4' ? 'ext2/ext3' : fs.type.replace(/^cgroup2?$/, '$&fs');
  if (format !== undefined) {
    yield* tool.print(
      `${format.replace(/%([A-Za-z])/g, (_, c: string) => ({ T: type, n: path, s: '4096', S: '4096', b: String(Math.floor(fs.totalBytes / 4096)), f: String(Math.floor(fs.freeBytes / 4096)), a: String(Math.floor(fs.freeBytes / 4096)) })[c] ?? '?')}\n`,
    );
    return;
  }
  yield* tool.print(
    `  File: "${path}"\n    ID: 0        Namelen: 255     Type: ${type}\nBlock size: 4096       Fundamental block size: 4096\nBlocks: Total: ${Math.floor(fs.totalBytes / 4096)}    Free: ${Math.floor(fs.freeBytes / 4096)}    Available: ${Math.floor(fs.freeBytes / 4096)}\nInodes: Total: 0          Free: 0\n`,
  );
}

export const STAT_TOOLS: readonly Tool[] = [
  {
    name: 'stat',
    authors: 'Michael Meskes',
    usage: 'stat [-ltf] [-c FMT] FILE...',
    gnuUsage: 'Usage: stat [OPTION]... FILE...',
    run: runStat,
  },
];
