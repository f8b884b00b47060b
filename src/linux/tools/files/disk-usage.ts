/** du, mount, umount. Models coreutils `du.c`, util-linux `mount.c` and BusyBox's. */
import { deeper, errnoText, sys, SysError, type FileStat, type Sys } from '../../kernel/index.ts';
import { joinPath, statOrNone } from './paths.ts';
import { df } from './df.ts';
import { mounts } from './mounts.ts';
import { busyboxHuman, humanSize } from './sizes.ts';
import type { Context, Options, Tool } from '../tool.ts';

/** Disk space in whole 4 KiB blocks. A directory takes one block, a short symlink none. */
function diskBytes(stat: FileStat): number {
  if (stat.type === 'dir') return Math.max(4096, Math.ceil(stat.size / 4096) * 4096);
  return stat.type === 'file' ? Math.ceil(stat.size / 4096) * 4096 : 0;
}

interface Walk {
  readonly tool: Context;
  readonly options: Options;
  readonly maxDepth: number;
  readonly seen: Set<string>;
}

function duSize(walk: Walk, bytes: number): string {
  const { flags } = walk.options;
  if (flags.has('h')) {
    if (!walk.tool.busybox) return humanSize(bytes);
    return busyboxHuman(bytes);
  }
  if (flags.has('b')) return String(bytes);
  return String(Math.ceil(bytes / (flags.has('m') ? 1_048_576 : 1024)));
}

function* duTree(walk: Walk, path: string, depth: number): Sys<number> {
  const { tool, options } = walk;
  const stat = yield* statOrNone(path, options.flags.has('L'));
  if (!stat) {
    const reason = 'No such file or directory';
    yield* tool.warn(tool.busybox ? `${path}: ${reason}` : `cannot access '${path}': ${reason}`);
    return 0;
  }
  const key = `${stat.dev}:${stat.ino}`;
  if (stat.type !== 'dir' && stat.nlink > 1) {
    if (walk.seen.has(key)) return 0;
    walk.seen.add(key);
  }
  const apparent = options.flags.has('b') || options.flags.has('apparent');
  let total = (apparent ? stat.size : diskBytes(stat)) + (stat.omittedBytes ?? 0);
  if (stat.type === 'dir') {
    const entries = yield* sys.attempt(sys.readdir(path));
    if (entries instanceof SysError)
      yield* tool.warn(`cannot read directory '${path}': ${errnoText(entries.errno)}`);
    else
      for (const entry of entries)
        total += yield* deeper(duTree(walk, joinPath(path, entry.name), depth + 1));
  }
  const shown = depth === 0 || stat.type === 'dir' || options.flags.has('a');
  if (shown && depth <= walk.maxDepth) yield* tool.print(`${duSize(walk, total)}\t${path}\n`);
  return total;
}

function* runDu(tool: Context): Sys<number> {
  const options = yield* tool.options({
    short: 'aHLd:clsxhmkb',
    long: tool.busybox
      ? {}
      : {
          all: 'a',
          summarize: 's',
          'max-depth': '=d',
          total: 'c',
          'human-readable': 'h',
          bytes: 'b',
          'apparent-size': 'apparent',
          'one-file-system': 'x',
        },
  });
  const { flags, values, operands } = options;
  const maxDepth = flags.has('s') ? 0 : Number(values.get('d') ?? Infinity);
  const walk: Walk = { tool, options, maxDepth, seen: new Set() };
  let total = 0;
  for (const path of operands.length > 0 ? operands : ['.']) total += yield* duTree(walk, path, 0);
  if (flags.has('c')) yield* tool.print(`${duSize(walk, total)}\ttotal\n`);
  return tool.status;
}

function* runMount(tool: Context): Sys<number> {
  const { flags, values, operands } = yield* tool.options({
    short: 't:o:rwnvaBR',
    long: { types: '=t', options: '=o', bind: 'B', rbind: 'R', 'read-only': 'r', verbose: 'v' },
  });
  if (operands.length === 0) {
    for (const m of yield* mounts()) {
      if (values.has('t') && values.get('t') !== m.type) continue;
      yield* tool.print(`${m.source} on ${m.target} type ${m.type} (${m.options})\n`);
    }
    return 0;
  }
  const target = operands[1] ?? operands[0]!;
  const source = operands[1] === undefined ? 'none' : operands[0]!;
  const given = values.get('o') ?? '';
  const bind = flags.has('B') || flags.has('R') || /(^|,)r?bind(,|$)/.test(given);
  const list = [given, flags.has('r') ? 'ro' : ''].filter((o) => o !== '').join(',');
  const done = yield* sys.attempt(
    sys.mount(source, target, bind ? 'bind' : (values.get('t') ?? 'auto'), list),
  );
  if (done instanceof SysError) {
    const reason = errnoText(done.errno);
    if (tool.busybox && done.errno === 'EPERM')
      return yield* tool.fail('permission denied (are you root?)');
    if (tool.busybox)
      return yield* tool.fail(`mounting ${source} on ${target} failed: ${reason}`, 255);
    const words: Partial<Record<string, string>> = {
      ENOENT: 'mount point does not exist.',
      EPERM: 'permission denied.',
      ENOTDIR: 'mount point is not a directory.',
    };
    return yield* tool.fail(`${target}: ${words[done.errno] ?? `mount failed: ${reason}.`}`, 32);
  }
  return 0;
}

function* runUmount(tool: Context): Sys<number> {
  const { operands } = yield* tool.options({ short: 'lfrnvaR', long: { lazy: 'l', force: 'f' } });
  if (operands.length === 0) yield* tool.usage(tool.busybox ? undefined : 'bad usage');
  for (const path of operands) {
    const done = yield* sys.attempt(sys.umount(path));
    if (done instanceof SysError) {
      const reason = errnoText(done.errno);
      const words = {
        EINVAL: 'not mounted.',
        ENOENT: 'no mount point specified.',
        EBUSY: 'target is busy.',
      };
      if (tool.busybox) yield* tool.warn(`can't unmount ${path}: ${reason}`);
      else
        yield* tool.warn(
          `${path}: ${(words as Record<string, string>)[done.errno] ?? `${reason.toLowerCase()}.`}`,
        );
      tool.status = tool.busybox ? 1 : 32;
    }
  }
  return tool.status;
}

export const DISK_TOOLS: readonly Tool[] = [
  df,
  {
    name: 'du',
    authors: 'Torbjorn Granlund, David MacKenzie, Paul Eggert,\nand Jim Meyering',
    usage: 'du [-aHLdclsxhmk] [FILE]...',
    gnuUsage: 'Usage: du [OPTION]... [FILE]...',
    run: runDu,
  },
  {
    name: 'mount',
    usage: 'mount [OPTIONS] [-o OPT] DEVICE NODE',
    gnuUsage: `
Usage:
 mount [-lhV]
 mount -a [options]
 mount [options] [--source] <source> | [--target] <directory>
 mount [options] <source> <directory>`,
    run: runMount,
  },
  {
    name: 'umount',
    usage: 'umount [-rlfda] [-t FSTYPE] FILESYSTEM|DIRECTORY',
    gnuUsage: `
Usage:
 umount [-hV]
 umount -a [options]
 umount [options] <source> | <directory>`,
    run: runUmount,
  },
];
