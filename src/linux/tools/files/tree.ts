/** tree. Models tree 2.1.0, and BusyBox's, which has no options and always draws lines. */
import { shownSize } from '../../../lib/base/index.ts';
import { deeper, sys, SysError, type FileStat, type Sys } from '../../kernel/index.ts';
import { compilePattern } from '../../shell/index.ts';
import { joinPath, statOrNone } from './paths.ts';
import { modeText } from './mode.ts';
import { humanSize } from './sizes.ts';
import type { Context, Options, Tool } from '../tool.ts';

/**
 * The line prefixes of each drawing style: for an entry, for a directory's last entry, and for the vertical
 * line beside an entry's children.
 */
const LINES = {
  plain: ['|-- ', '`-- ', '|   '],
  drawn: ['├── ', '└── ', '│\u00a0\u00a0 '],
  busybox: ['├── ', '└── ', '│   '],
} as const;

interface Walk {
  readonly lines: (typeof LINES)[keyof typeof LINES];
  readonly tool: Context;
  readonly options: Options;
  readonly depth: number;
  directories: number;
  files: number;
}

function prefix(walk: Walk, stat: FileStat | undefined): string {
  const { flags } = walk.options;
  const parts: string[] = [];
  if (stat && flags.has('p')) parts.push(modeText(stat));
  if (stat && flags.has('h')) parts.push(humanSize(shownSize(stat)).padStart(4));
  else if (stat && flags.has('s')) parts.push(String(shownSize(stat)).padStart(11));
  return parts.length === 0 ? '' : `[${parts.join(' ')}]  `;
}

function* children(walk: Walk, path: string): Sys<{ name: string; stat: FileStat }[]> {
  const { flags, values } = walk.options;
  const out: { name: string; stat: FileStat }[] = [];
  const ignored = values
    .get('I')
    ?.split('|')
    .map((p) => compilePattern(p, false));
  const wanted = values
    .get('P')
    ?.split('|')
    .map((p) => compilePattern(p, false));
  for (const { name } of yield* sys.readdir(path)) {
    if (name.startsWith('.') && !flags.has('a')) continue;
    const stat = yield* statOrNone(joinPath(path, name), false);
    if (!stat || (flags.has('d') && stat.type !== 'dir')) continue;
    if (ignored?.some((p) => p.test(name))) continue;
    if (wanted && stat.type !== 'dir' && !wanted.some((p) => p.test(name))) continue;
    out.push({ name, stat });
  }
  const first = (s: FileStat) => (flags.has('dirsfirst') && s.type !== 'dir' ? 1 : 0);
  out.sort(
    (a, b) => first(a.stat) - first(b.stat) || (a.name < b.name ? -1 : a.name > b.name ? 1 : 0),
  );
  if (flags.has('r')) out.reverse();
  return out;
}

function* branch(walk: Walk, path: string, lead: string, depth: number): Sys<void> {
  const { tool, options } = walk;
  if (depth >= walk.depth) return;
  const list = yield* sys.attempt(children(walk, path));
  if (list instanceof SysError) return;
  for (const [i, { name, stat }] of list.entries()) {
    const last = i === list.length - 1;
    const full = joinPath(path, name);
    const link = stat.type === 'symlink' ? ` -> ${yield* sys.readlink(full)}` : '';
    const mark = options.flags.has('F') && stat.type === 'dir' ? '/' : '';
    const draw = options.flags.has('i') ? '' : `${lead}${walk.lines[last ? 1 : 0]}`;
    const shown = options.flags.has('f') ? full : name;
    yield* tool.print(`${draw}${prefix(walk, stat)}${shown}${link}${mark}\n`);
    if (stat.type === 'dir') {
      walk.directories++;
      yield* deeper(branch(walk, full, `${lead}${last ? '    ' : walk.lines[2]}`, depth + 1));
    } else walk.files++;
  }
}

function* runTree(tool: Context): Sys<number> {
  const options = yield* tool.options({
    short: 'adfishprFCnL:I:P:',
    long: { dirsfirst: 'dirsfirst', noreport: 'noreport', charset: '=charset' },
  });
  const { flags, values, operands } = options;
  const depth = values.has('L') ? Number(values.get('L')) : Infinity;
  if (!(depth > 0)) {
    yield* sys.write(2, 'tree: Invalid level, must be greater than 0.\n');
    return 1;
  }
  const asked = values.get('charset');
  const isPlain = asked === undefined ? tool.countsBytes : !/^utf-?8$/i.test(asked);
  const lines = isPlain ? LINES.plain : LINES.drawn;
  const walk: Walk = { lines, tool, options, depth, directories: 0, files: 0 };
  for (const path of operands.length > 0 ? operands : ['.']) {
    const stat = yield* statOrNone(path);
    if (stat?.type !== 'dir') {
      yield* tool.print(`${path}  [error opening dir]\n`);
      tool.status = 2;
      continue;
    }
    if ((yield* children(walk, path)).length > 0) walk.directories++;
    yield* tool.print(`${prefix(walk, stat)}${path}\n`);
    yield* branch(walk, path, '', 0);
  }
  if (flags.has('noreport')) return tool.status;
  const count = (n: number, one: string, many: string) => `${n} ${n === 1 ? one : many}`;
  const files = flags.has('d') ? '' : `, ${count(walk.files, 'file', 'files')}`;
  yield* tool.print(`\n${count(walk.directories, 'directory', 'directories')}${files}\n`);
  return tool.status;
}

/**
 * BusyBox's `tree`. Its summary counts each directory after visiting it, but leaves out the starting
 * directories.
 */
function* runBusyboxTree(tool: Context): Sys<number> {
  const options: Options = { flags: new Set(), values: new Map(), all: [], operands: tool.args };
  const walk: Walk = {
    lines: LINES.busybox,
    tool,
    options,
    depth: Infinity,
    directories: 0,
    files: 0,
  };
  for (const path of tool.args.length > 0 ? tool.args : ['.']) {
    const isFolder = (yield* statOrNone(path))?.type === 'dir';
    yield* tool.print(`${path}${isFolder ? '' : ' [error opening dir]'}\n`);
    if (isFolder) yield* branch(walk, path, '', 0);
  }
  yield* tool.print(`\n${walk.directories} directories, ${walk.files} files\n`);
  return 0;
}

export const tree: Tool = {
  name: 'tree',
  fixedName: true,
  gnuUsage: `usage: tree [-acdfghilnpqrstuvxACDFJQNSUX] [-L level [-R]] [-H  baseHREF]
	[-T title] [-o filename] [-P pattern] [-I pattern] [--gitignore]
	[--gitfile[=]file] [--matchdirs] [--metafirst] [--ignore-case]
	[--nolinks] [--hintro[=]file] [--houtro[=]file] [--inodes] [--device]
	[--sort[=]<name>] [--dirsfirst] [--filesfirst] [--filelimit #] [--si]
	[--du] [--prune] [--charset[=]X] [--timefmt[=]format] [--fromfile]
	[--fflinks] [--info] [--infofile[=]file] [--noreport] [--version]
	[--help] [--] [directory ...]`,
  helpOnError: true,
  usage: 'tree [DIR]...',
  run: (tool) => (tool.busybox ? runBusyboxTree(tool) : runTree(tool)),
};
