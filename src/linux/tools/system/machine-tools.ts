/**
 * lsblk, vmstat, w, last, renice, fallocate, ldd and file: common tools for inspecting a node and its files.
 * Models util-linux 2.38, procps 4.0.
 */
import { decodeUtf8, power, wordTable } from '../../../lib/base/index.ts';
import {
  LOADERS,
  elfKind,
  linkageOf,
  errnoText,
  sys,
  SysError,
  type Sys,
} from '../../kernel/index.ts';
import { formatTime } from '../../shell/index.ts';
import { uptimeLine } from './load.ts';
import { readHead } from '../files/byte-streams.ts';
import { statOrNone } from '../files/paths.ts';
import { becomeProgram } from './running.ts';
import { humanSize } from '../files/sizes.ts';
import { SHORT_BYTES } from '../stream.ts';
import type { Context, Tool } from '../tool.ts';

function* runLsblk(tool: Context): Sys<number> {
  yield* tool.options({ short: 'abdefilmno:pPrstx:JS' });
  const root = yield* sys.statfs('/');
  const size = humanSize(root.totalBytes).padStart(5);
  yield* tool.print(
    `NAME   MAJ:MIN RM  SIZE RO TYPE MOUNTPOINTS\nsda      8:0    0 ${size}  0 disk \n└─sda1   8:1    0 ${size}  0 part /\n`,
  );
  return 0;
}

function* memory(): Sys<(name: string) => number> {
  const text = yield* sys.readText('/proc/meminfo');
  return (name) => Number(new RegExp(`^${name}:\\s+(\\d+)`, 'm').exec(text)?.[1] ?? 0);
}

const VMSTAT = `procs -----------memory---------- ---swap-- -----io---- -system-- ------cpu-----
 r  b   swpd   free   buff  cache   si   so    bi    bo   in   cs us sy id wa st
`;

function* runVmstat(tool: Context): Sys<number> {
  const { operands } = yield* tool.options({ short: 'afmnsdDp:S:twV' });
  const [delay = '0', count] = operands;
  yield* tool.print(VMSTAT);
  const times = count === undefined ? (operands.length > 0 ? Infinity : 1) : Number(count);
  for (let i = 0; i < times; i++) {
    if (i > 0) yield* sys.sleep(Number(delay) * 1e6);
    const kib = yield* memory();
    const running = (yield* sys.readText('/proc/loadavg')).split(' ')[3]?.split('/')[0] ?? '1';
    const free = [
      kib('SwapTotal') - kib('SwapFree'),
      kib('MemFree'),
      kib('Buffers'),
      kib('Cached'),
    ];
    const cells = free.map((value) => String(value).padStart(6)).join(' ');
    yield* tool.print(
      `${running.padStart(2)}  0 ${cells}    0    0     0     0    0    0  0  0 100  0  0\n`,
    );
    yield* tool.flush();
  }
  return 0;
}

function* runW(tool: Context): Sys<number> {
  yield* tool.options({ short: 'husfoip' });
  yield* tool.print(yield* uptimeLine(false));
  yield* tool.print('USER     TTY      FROM             LOGIN@   IDLE   JCPU   PCPU WHAT\n');
  return 0;
}

function* runLast(tool: Context): Sys<number> {
  yield* tool.options({ short: 'adFin:R0123456789f:wx' });
  const { unixUs, monotonicUs } = yield* sys.clock();
  yield* tool.print(`\nwtmp begins ${formatTime('%a %b %e %H:%M:%S %Y', unixUs - monotonicUs)}\n`);
  return 0;
}

function* runRenice(tool: Context): Sys<number> {
  const { operands } = yield* tool.options({ short: 'n:pgu', posix: false });
  const isNamed = tool.args.includes('-n');
  const pids = isNamed ? operands : operands.slice(1);
  const wanted = isNamed ? tool.args[tool.args.indexOf('-n') + 1]! : (operands[0] ?? '0');
  for (const pid of pids) {
    const failed = yield* sys.attempt(sys.kill(Number(pid), 0));
    if (failed instanceof SysError)
      yield* tool.warn(
        `failed to get priority for ${pid} (process ID): ${errnoText(failed.errno)}`,
      );
    else if (!tool.busybox)
      yield* tool.print(`${pid} (process ID) old priority 0, new priority ${wanted}\n`);
  }
  return tool.status;
}

/** Parses a size. "1G" and "1GiB" are binary units, and "1GB" is decimal. */
function bytesIn(text: string): number {
  const [, number, unit = ' ', suffix = ''] =
    /^\s*(\d+(?:\.\d+)?)(?:([kmgt])(i?b)?)?$/.exec(text.toLowerCase()) ?? [];
  return Math.floor(Number(number) * power(suffix === 'b' ? 1000 : 1024, ' kmgt'.indexOf(unit)));
}

function* runFallocate(tool: Context): Sys<number> {
  const { values, operands } = yield* tool.options({
    short: 'l:o:npdzxv',
    long: { length: '=l', offset: '=o' },
    refused: 'npdz',
  });
  if (!values.has('l')) return yield* tool.fail('no length argument specified');
  const length = bytesIn(values.get('l')!);
  const offset = bytesIn(values.get('o') ?? '0');
  if (!(length > 0)) return yield* tool.fail('invalid length value specified');
  if (!(offset >= 0)) return yield* tool.fail('invalid offset value specified');
  const [path] = operands;
  if (path === undefined) return yield* tool.fail('no filename specified');
  const fd = yield* sys.attempt(sys.open(path, { write: true, create: true }));
  if (fd instanceof SysError)
    return yield* tool.fail(
      `${tool.busybox ? `can't open '${path}'` : `cannot open ${path}`}: ${errnoText(fd.errno)}`,
    );
  if (offset > (yield* sys.fstat(fd)).size)
    return yield* tool.notSimulated('an offset past the end of the file');
  const error = yield* sys.attempt(sys.fallocate(fd, offset + length));
  if (!(error instanceof SysError)) return 0;
  return yield* tool.fail(
    `fallocate ${tool.busybox ? `'${path}'` : 'failed'}: ${errnoText(error.errno)}`,
  );
}

const SHELLS: readonly (readonly [RegExp, string])[] = [
  [/bash/, 'Bourne-Again shell script'],
  [/\b(da|a)?sh\b/, 'POSIX shell script'],
  [/python/, 'Python script'],
  [/node/, 'Node.js script'],
  [/perl/, 'Perl script'],
];
const MAGIC: readonly (readonly [string, string])[] = [
  ['\x1f\x8b', 'gzip compressed data'],
  ['PK\x03\x04', 'Zip archive data, at least v2.0 to extract'],
  ['\x89PNG', 'PNG image data'],
  ['\xff\xd8\xff', 'JPEG image data'],
  ['GIF8', 'GIF image data'],
  ['%PDF-', 'PDF document'],
  ['BZh', 'bzip2 compressed data'],
  ['\xfd7zXZ', 'XZ compressed data'],
  ['SQLite format 3', 'SQLite 3.x database'],
];
const PROGRAM =
  'ELF 64-bit LSB pie executable, x86-64, version 1 (SYSV), dynamically linked, interpreter /lib64/ld-linux-x86-64.so.2, for GNU/Linux 3.2.0, stripped';

/** The default of file's `bytes` parameter. */
const EXAMINED_BYTES = 7 << 20;

function contentKind(bytes: Uint8Array): string {
  if (bytes.length === 0) return 'empty';
  const start = String.fromCharCode(...bytes.subarray(0, 300));
  const linkage = linkageOf(bytes);
  if (linkage) {
    const machine =
      elfKind(bytes) === 'native' ? 'x86-64' : bytes[18] === 0xb7 ? 'ARM aarch64' : 'unknown arch';
    const linked =
      linkage === 'static'
        ? 'statically linked'
        : `dynamically linked, interpreter ${LOADERS[linkage]}`;
    return `ELF 64-bit LSB executable, ${machine}, version 1 (SYSV), ${linked}`;
  }
  if (start.startsWith('#!drydock') || start.startsWith('\x7fELF')) return PROGRAM;
  const known = MAGIC.find(([mark]) => start.startsWith(mark));
  if (known) return known[1];
  if (start.slice(257, 262) === 'ustar') return 'POSIX tar archive (GNU)';
  if (bytes.subarray(0, 8192).includes(0)) return 'data';
  const isAscii = bytes.every((byte) => byte < 128);
  // The limit may cut the last character.
  const text = decodeUtf8(bytes).slice(0, bytes.length === EXAMINED_BYTES ? -1 : undefined);
  if (!isAscii && text.includes('\ufffd')) return 'ISO-8859 text';
  const kind = isAscii ? 'ASCII text' : 'Unicode text, UTF-8 text';
  const ends = text.includes('\r\n')
    ? ', with CRLF line terminators'
    : text.includes('\n')
      ? ''
      : ', with no line terminators';
  const line = /^#!\s*(.*)/.exec(text)?.[1];
  const shell =
    line === undefined
      ? undefined
      : (SHELLS.find(([pattern]) => pattern.test(line))?.[1] ?? `a ${line} script`);
  if (shell !== undefined) return `${shell}, ${kind} executable${ends}`;
  if (/^\s*[{[]/.test(text)) {
    try {
      JSON.parse(text);
      return 'JSON text data';
    } catch {
      return kind + ends;
    }
  }
  return /^\s*<(!doctype )?html/i.test(text) ? `HTML document, ${kind}${ends}` : kind + ends;
}

const KINDS: Readonly<Record<string, string>> = wordTable({
  fifo: 'fifo (named pipe)',
  socket: 'socket',
  block: 'block special',
});

/** Lists the libraries of a compiled Go program. Other simulated programs don't record theirs. */
function* runLdd(tool: Context): Sys<number> {
  const { operands } = yield* tool.options({ short: '', long: { version: 'V' } });
  const [path] = operands;
  const head =
    path === undefined ? undefined : yield* sys.attempt(readHead(tool, path, SHORT_BYTES));
  if (head instanceof SysError) return yield* tool.fail(`${path}: ${errnoText(head.errno)}`);
  const linkage = head && operands.length === 1 ? linkageOf(head) : undefined;
  if (!linkage) return yield* tool.notSimulated('anything but the libraries of one Go program');
  if (linkage === 'static') {
    yield* sys.write(2, '\tnot a dynamic executable\n');
    return 1;
  }
  const name = linkage === 'musl' ? 'libc.musl-x86_64.so.1' : 'libc.so.6';
  const library = `/lib/x86_64-linux-gnu/${name}`;
  const found = (yield* sys.exists(library)) ? `${library} (0x00007f3a5c000000)` : 'not found';
  yield* tool.print(`\t${name} => ${found}\n\t${LOADERS[linkage]} (0x00007f3a5c200000)\n`);
  return 0;
}

function* runFile(tool: Context): Sys<number> {
  const { flags, operands } = yield* tool.options({
    short: 'biLhzf:k',
    long: { brief: 'b', 'mime-type': 'i' },
    refused: 'izfk',
  });
  const width = Math.max(0, ...operands.map((path) => path.length)) + 1;
  for (const path of operands) {
    const stat = yield* statOrNone(path, flags.has('L'));
    let kind: string;
    if (!stat) kind = `cannot open \`${path}' (No such file or directory)`;
    else if (stat.type === 'dir') kind = `${stat.mode & 0o1000 ? 'sticky, ' : ''}directory`;
    else if (stat.type === 'symlink') kind = `symbolic link to ${yield* sys.readlink(path)}`;
    else if (stat.type === 'char')
      kind = `character special (${stat.rdev >> 8}/${stat.rdev & 255})`;
    else kind = KINDS[stat.type] ?? contentKind(yield* readHead(tool, path, EXAMINED_BYTES));
    yield* tool.print(flags.has('b') ? `${kind}\n` : `${`${path}:`.padEnd(width)} ${kind}\n`);
  }
  return 0;
}

/** Creates a tool that runs `ls` with fixed options, for `dir` and `vdir`. */
const listing = (...options: readonly string[]) =>
  function* (tool: Context): Sys<number> {
    return yield* becomeProgram(tool, ['ls', ...options, ...tool.args], tool.env, tool.name);
  };

export const MACHINE_TOOLS: readonly Tool[] = [
  {
    name: 'lsblk',
    gnuUsage: '\nUsage:\n lsblk [options] [<device> ...]',
    only: 'gnu',
    run: runLsblk,
  },
  {
    name: 'vmstat',
    gnuUsage: '\nUsage:\n vmstat [options] [delay [count]]',
    only: 'gnu',
    run: runVmstat,
  },
  { name: 'w', gnuUsage: '\nUsage:\n w [options] [user]', only: 'gnu', run: runW },
  { name: 'last', gnuUsage: '\nUsage:\n last [options] [<username>...] [<tty>...]', run: runLast },
  {
    name: 'renice',
    usage: 'renice [-n] PRIORITY [[-p|g|u] ID...]...',
    gnuUsage: `
Usage:
 renice [-n] <priority> [-p|--pid] <pid>...
 renice [-n] <priority>  -g|--pgrp <pgid>...
 renice [-n] <priority>  -u|--user <user>...`,
    run: runRenice,
  },
  {
    name: 'fallocate',
    usage: 'fallocate [-o OFS] -l LEN FILE',
    gnuUsage: '\nUsage:\n fallocate [options] <filename>',
    run: runFallocate,
  },
  { name: 'ldd', only: 'gnu', run: runLdd },
  {
    name: 'dir',
    only: 'gnu',
    run: listing('-C', '-b'),
  },
  {
    name: 'vdir',
    only: 'gnu',
    run: listing('-l', '-b'),
  },
];
/** The `file` program, which is installed by its own package. */
export const file: Tool = { name: 'file', run: runFile };
