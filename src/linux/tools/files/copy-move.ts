/** cp and mv. Models coreutils `copy.c` and BusyBox. */
import { deeper, type FileStat, type Sys, SysError, errnoText, sys } from '../../kernel/index.ts';
import { eachChunk, SCANNING } from '../stream.ts';
import { refuseTarget } from './files.ts';
import { attempt, baseName, joinPath, statOrNone } from './paths.ts';
import { confirm, removeTree } from './remove.ts';
import type { Context, Tool } from '../tool.ts';

const cannot = (tool: Context) => (tool.busybox ? "can't" : 'cannot');

function* copyAttributes(tool: Context, path: string, stat: FileStat): Sys<void> {
  yield* sys.chown(path, stat.uid, stat.gid, false);
  // BusyBox sets neither mode nor timestamps on a symlink.
  if (stat.type === 'symlink' && tool.busybox) return;
  if (stat.type !== 'symlink') yield* sys.chmod(path, stat.mode);
  yield* sys.utimes(path, stat.atimeUs, stat.mtimeUs, false);
}

function* copyFile(tool: Context, from: string, to: string, mode: number): Sys<void> {
  const input = yield* sys.open(from, { read: true });
  try {
    const output = yield* sys.open(to, { write: true, create: true, truncate: true }, mode & 0o777);
    const take = function* (bytes: Uint8Array): Sys<void> {
      yield* sys.write(output, bytes);
    };
    const error = yield* eachChunk(tool, input, { states: [], cost: SCANNING, take });
    if (error) throw error;
    yield* sys.close(output);
  } finally {
    yield* sys.close(input);
  }
}

function* copyOne(tool: Context, from: string, to: string, flags: ReadonlySet<string>): Sys<void> {
  const deep = ['r', 'R', 'a'].some((f) => flags.has(f));
  const keepLinks = ['a', 'P', 'd'].some((f) => flags.has(f)) || (deep && !flags.has('L'));
  const stat = yield* sys.attempt(keepLinks ? sys.lstat(from) : sys.stat(from));
  if (stat instanceof SysError) {
    yield* tool.warn(`${cannot(tool)} stat '${from}': ${errnoText(stat.errno)}`);
    return;
  }
  const there = yield* statOrNone(to);
  if (stat.type === 'dir') {
    if (!deep) {
      yield* tool.warn(
        tool.busybox
          ? `omitting directory '${from}'`
          : `-r not specified; omitting directory '${from}'`,
      );
      return;
    }
    if (
      !there &&
      !(yield* attempt(
        tool,
        sys.mkdir(to, stat.mode),
        (r) => `${cannot(tool)} create directory '${to}': ${r}`,
      ))
    )
      return;
    if (flags.has('v')) yield* tool.print(`'${from}' -> '${to}'\n`);
    for (const entry of yield* sys.readdir(from)) {
      if (entry.name !== '.' && entry.name !== '..')
        yield* deeper(copyOne(tool, joinPath(from, entry.name), joinPath(to, entry.name), flags));
    }
  } else {
    if (there && there.dev === stat.dev && there.ino === stat.ino) {
      yield* tool.warn(`'${from}' and '${to}' are the same file`);
      return;
    }
    if (there && flags.has('n')) return;
    if (there && flags.has('i') && !(yield* confirm(tool, `overwrite '${to}'`))) return;
    if (flags.has('u') && there && there.mtimeUs >= stat.mtimeUs) return;
    const work =
      stat.type === 'symlink'
        ? copyLink(from, to, there !== undefined)
        : copyFile(tool, from, to, stat.mode);
    const say = (r: string) =>
      tool.busybox
        ? `can't create '${to}': ${r}`
        : r === 'Permission denied'
          ? `cannot open '${from}' for reading: ${r}`
          : `cannot create regular file '${to}': ${r}`;
    if (!(yield* attempt(tool, work, say))) return;
    if (flags.has('v')) yield* tool.print(`'${from}' -> '${to}'\n`);
  }
  if (flags.has('p') || flags.has('a')) yield* copyAttributes(tool, to, stat);
}

function* copyLink(from: string, to: string, exists: boolean): Sys<void> {
  if (exists) yield* sys.unlink(to);
  yield* sys.symlink(yield* sys.readlink(from), to);
}

/** Pairs each source with its destination. Prints an error for an invalid target. */
function* destinations(
  tool: Context,
  operands: readonly string[],
  target: string | undefined,
  plain: boolean,
): Sys<[string, string][]> {
  if (operands.length === 0) yield* tool.usage(tool.busybox ? undefined : 'missing file operand');
  if (operands.length === 1 && target === undefined) {
    yield* tool.usage(
      tool.busybox ? undefined : `missing destination file operand after '${operands[0]!}'`,
    );
  }
  const last = target ?? operands.at(-1)!;
  const sources = target === undefined ? operands.slice(0, -1) : operands;
  const stat = yield* statOrNone(last);
  const into = stat?.type === 'dir' && !plain;
  if (target !== undefined && !into && !tool.busybox) {
    const reason = stat ? 'Not a directory' : 'No such file or directory';
    yield* tool.fail(`target directory '${target}': ${reason}`);
  }
  if (sources.length > 1 && !into && !tool.busybox) yield* refuseTarget(tool, last);
  const each = into || sources.length > 1 || target !== undefined;
  return sources.map((s) => [s, each ? joinPath(last, baseName(s)) : last]);
}

function* runCp(tool: Context): Sys<number> {
  const { flags, values, operands } = yield* tool.options({
    short: tool.busybox ? 'arPLHpfinlsTuRvdt:' : 'abdfHilLnPpRrst:TuvxZ',
    long: {
      archive: 'a',
      recursive: 'r',
      force: 'f',
      interactive: 'i',
      'no-clobber': 'n',
      preserve: '?p',
      verbose: 'v',
      update: '?u',
      'target-directory': '=t',
      dereference: 'L',
      'no-dereference': 'P',
    },
  });
  for (const [from, to] of yield* destinations(tool, operands, values.get('t'), flags.has('T'))) {
    yield* copyOne(tool, from, to, flags);
  }
  return tool.status;
}

function* runMv(tool: Context): Sys<number> {
  const { flags, values, operands } = yield* tool.options({
    short: 'finTt:uvb',
    long: {
      force: 'f',
      interactive: 'i',
      'no-clobber': 'n',
      verbose: 'v',
      'target-directory': '=t',
    },
  });
  for (const [from, to] of yield* destinations(tool, operands, values.get('t'), flags.has('T'))) {
    const stat = yield* statOrNone(from, false);
    if (!stat) {
      yield* tool.warn(
        tool.busybox
          ? `can't rename '${from}': No such file or directory`
          : `cannot stat '${from}': No such file or directory`,
      );
      continue;
    }
    const there = yield* statOrNone(to, false);
    if (there && flags.has('n')) continue;
    if (there && flags.has('i') && !(yield* confirm(tool, `overwrite '${to}'`))) continue;
    if (there && there.ino === stat.ino && there.dev === stat.dev && stat.type !== 'dir') {
      yield* tool.warn(`'${from}' and '${to}' are the same file`);
      continue;
    }
    yield* moveOne(tool, from, to, flags);
  }
  return tool.status;
}

function* moveOne(tool: Context, from: string, to: string, flags: ReadonlySet<string>): Sys<void> {
  const done = yield* sys.attempt(sys.rename(from, to));
  if (done instanceof SysError) {
    if (done.errno === 'EXDEV') {
      yield* copyOne(tool, from, to, new Set(['a']));
      if (tool.status === 0) yield* removeTree(tool, from, new Set());
      return;
    }
    const reason = errnoText(done.errno);
    if (tool.busybox) yield* tool.warn(`can't rename '${from}': ${reason}`);
    else if (done.errno === 'EINVAL')
      yield* tool.warn(`cannot move '${from}' to a subdirectory of itself, '${to}'`);
    else yield* tool.warn(`cannot move '${from}' to '${to}': ${reason}`);
    return;
  }
  if (flags.has('v'))
    yield* tool.print(tool.busybox ? `'${from}' -> '${to}'\n` : `renamed '${from}' -> '${to}'\n`);
}

export const COPY_TOOLS: readonly Tool[] = [
  {
    name: 'cp',
    longNames: true,
    authors: 'Torbjorn Granlund, David MacKenzie, and Jim Meyering',
    usage: `cp [-arPLHpfinlsTu] SOURCE DEST
or: cp [-arPLHpfinlsu] SOURCE... { -t DIRECTORY | DIRECTORY }`,
    gnuUsage: `Usage: cp [OPTION]... [-T] SOURCE DEST
  or:  cp [OPTION]... SOURCE... DIRECTORY
  or:  cp [OPTION]... -t DIRECTORY SOURCE...`,
    run: runCp,
  },
  {
    name: 'mv',
    longNames: true,
    authors: 'Mike Parker, David MacKenzie, and Jim Meyering',
    usage: `mv [-finT] SOURCE DEST
or: mv [-fin] SOURCE... { -t DIRECTORY | DIRECTORY }`,
    gnuUsage: `Usage: mv [OPTION]... [-T] SOURCE DEST
  or:  mv [OPTION]... SOURCE... DIRECTORY
  or:  mv [OPTION]... -t DIRECTORY SOURCE...`,
    run: runMv,
  },
];
