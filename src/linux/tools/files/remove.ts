/** rm and rmdir. Models coreutils `remove.c` and BusyBox `remove_file.c`. */
import { deeper, type FileStat, type Sys, SysError, errnoText, sys } from '../../kernel/index.ts';
import { attempt, joinPath, statOrNone } from './paths.ts';
import type { Context, Tool } from '../tool.ts';

function* runRmdir(tool: Context): Sys<number> {
  const { flags, operands } = yield* tool.options({
    short: 'pv',
    long: { parents: 'p', verbose: 'v', 'ignore-fail-on-non-empty': 'ignore' },
  });
  if (operands.length === 0) yield* tool.usage(tool.busybox ? undefined : 'missing operand');
  for (const path of operands) {
    let at = path.replace(/\/+$/, '');
    for (;;) {
      if (flags.has('v')) yield* tool.print(`rmdir: removing directory, '${at}'\n`);
      const done = yield* sys.attempt(sys.rmdir(at));
      if (done instanceof SysError) {
        if (done.errno === 'ENOTEMPTY' && flags.has('ignore')) break;
        yield* tool.flush();
        yield* tool.warn(
          `${tool.busybox ? '' : 'failed to remove '}'${at}': ${errnoText(done.errno)}`,
        );
        break;
      }
      const cut = at.lastIndexOf('/');
      if (!flags.has('p') || cut <= 0) break;
      at = at.slice(0, cut);
    }
  }
  return tool.status;
}

export function* confirm(tool: Context, question: string): Sys<boolean> {
  yield* tool.flush();
  yield* sys.write(2, `${tool.name}: ${question}? `);
  let answer = '';
  for (;;) {
    const got = yield* sys.read(0, 1);
    if (got.length === 0 || got[0] === 10) break;
    answer += String.fromCharCode(got[0]!);
  }
  return /^[yY]/.test(answer);
}

/** The prompt of rm -i. GNU's includes the file type. */
function removal(tool: Context, path: string, { type, size }: FileStat): string {
  const kind =
    type === 'symlink' ? 'symbolic link' : size === 0 ? 'regular empty file' : 'regular file';
  return `remove ${tool.busybox ? '' : `${kind} `}'${path}'`;
}

/**
 * Removes a path recursively. Returns false if anything remains. A directory is skipped if one of its entries
 * could not be removed.
 */
export function* removeTree(tool: Context, path: string, flags: ReadonlySet<string>): Sys<boolean> {
  const stat = yield* statOrNone(path, false);
  if (!stat) return true;
  const verbose = flags.has('v');
  const say = (reason: string) =>
    `${tool.busybox ? "can't" : 'cannot'} remove '${path}': ${reason}`;
  if (stat.type === 'dir') {
    if (flags.has('i') && !(yield* confirm(tool, `descend into directory '${path}'`))) return false;
    let empty = true;
    for (const entry of yield* sys.readdir(path)) {
      if (entry.name === '.' || entry.name === '..') continue;
      if (!(yield* deeper(removeTree(tool, joinPath(path, entry.name), flags)))) empty = false;
    }
    if (!empty || !(yield* attempt(tool, sys.rmdir(path), say))) return false;
    if (verbose)
      yield* tool.print(
        tool.busybox ? `removed directory: '${path}'\n` : `removed directory '${path}'\n`,
      );
    return true;
  }
  if (flags.has('i') && !(yield* confirm(tool, removal(tool, path, stat)))) return false;
  if (!(yield* attempt(tool, sys.unlink(path), say))) return false;
  if (verbose) yield* tool.print(`removed '${path}'\n`);
  return true;
}

function* runRm(tool: Context): Sys<number> {
  const { flags, operands } = yield* tool.options({
    short: tool.busybox ? 'rRfiv' : 'rRfivdI',
    long: {
      recursive: 'r',
      force: 'f',
      verbose: 'v',
      dir: 'd',
      interactive: '?i',
      'preserve-root': 'x',
      'no-preserve-root': 'no-preserve-root',
    },
  });
  if (operands.length === 0) {
    if (flags.has('f')) return 0;
    yield* tool.usage(tool.busybox ? undefined : 'missing operand');
  }
  const all = flags.has('r') || flags.has('R');
  const cannot = tool.busybox ? "can't" : 'cannot';
  for (const path of operands) {
    if (all && /(^|\/)\.\.?\/*$/.test(path)) {
      if (tool.busybox) yield* tool.warn(`can't remove '.' or '..'`);
      else yield* tool.warn(`refusing to remove '.' or '..' directory: skipping '${path}'`);
      continue;
    }
    if (all && /^\/+$/.test(path) && !tool.busybox && !flags.has('no-preserve-root')) {
      yield* tool.warn(`it is dangerous to operate recursively on '/'`);
      yield* tool.warn('use --no-preserve-root to override this failsafe');
      continue;
    }
    const stat = yield* sys.attempt(sys.lstat(path));
    if (stat instanceof SysError) {
      if (flags.has('f') && (stat.errno === 'ENOENT' || stat.errno === 'ENOTDIR')) continue;
      yield* tool.warn(`${cannot} remove '${path}': ${errnoText(stat.errno)}`);
      continue;
    }
    if (stat.type === 'dir' && !all) {
      if (flags.has('d')) {
        yield* attempt(tool, sys.rmdir(path), (r) => `cannot remove '${path}': ${r}`);
      } else if (tool.busybox) yield* tool.warn(`'${path}' is a directory`);
      else yield* tool.warn(`cannot remove '${path}': Is a directory`);
      continue;
    }
    yield* removeTree(tool, path, flags);
  }
  return tool.status;
}

export const REMOVE_TOOLS: readonly Tool[] = [
  {
    name: 'rmdir',
    longNames: true,
    usage: 'rmdir [-p] DIRECTORY...',
    gnuUsage: 'Usage: rmdir [OPTION]... DIRECTORY...',
    run: runRmdir,
  },
  {
    name: 'rm',
    authors: 'Paul Rubin, David MacKenzie, Richard M. Stallman,\nand Jim Meyering',
    usage: 'rm [-irf] FILE...',
    gnuUsage: 'Usage: rm [OPTION]... [FILE]...',
    run: runRm,
  },
];
