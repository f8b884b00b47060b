/**
 * lsblk, vmstat, w, last, renice, fallocate and file: common tools for inspecting a node and its files.
 * Models util-linux 2.38, procps 4.0.
 */
import { decodeUtf8, wordTable } from '../../../lib/base';
import { errnoText, sys, SysError, type Sys } from '../../kernel';
import { formatTime } from '../../shell';
import { uptimeLine } from './load';
import { statOrNone } from '../files/paths';
import { becomeProgram } from './running';
import { humanSize } from '../files/sizes';
import type { Context, Tool } from '../tool';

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

const UNITS: Readonly<Record<string, number>> = wordTable({
  '': 1,
  k: 1024,
  m: 1024 ** 2,
  g: 1024 ** 3,
  t: 1024 ** 4,
});

function* runFallocate(tool: Context): Sys<number> {
  const { values, operands } = yield* tool.options({
    short: 'l:o:npdzxv',
    long: { length: '=l', offset: '=o' },
  });
  const [, digits, unit = ''] = /^(\d+)([kmgt]?)i?b?$/i.exec(values.get('l') ?? '') ?? [];
  if (digits === undefined)
    return yield* tool.fail(
      values.has('l') ? 'invalid length value specified' : 'no length argument specified',
    );
  const [path] = operands;
  if (path === undefined) return yield* tool.fail('no filename specified');
  const fd = yield* sys.open(path, { write: true, create: true });
  const size = Number(digits) * UNITS[unit.toLowerCase()]!;
  if ((yield* sys.fstat(fd)).size < size) yield* sys.ftruncate(fd, size);
  return 0;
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

function contentKind(bytes: Uint8Array): string {
  if (bytes.length === 0) return 'empty';
  const start = String.fromCharCode(...bytes.subarray(0, 300));
  if (start.startsWith('#!drydock') || start.startsWith('\x7fELF')) return PROGRAM;
  const known = MAGIC.find(([mark]) => start.startsWith(mark));
  if (known) return known[1];
  if (start.slice(257, 262) === 'ustar') return 'POSIX tar archive (GNU)';
  if (bytes.subarray(0, 8192).includes(0)) return 'data';
  const isAscii = bytes.every((byte) => byte < 128);
  const text = decodeUtf8(bytes);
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

function* runFile(tool: Context): Sys<number> {
  const { flags, operands } = yield* tool.options({
    short: 'biLhzf:k',
    long: { brief: 'b', 'mime-type': 'i' },
  });
  if (flags.has('i')) return yield* tool.notSimulated('-i');
  const width = Math.max(0, ...operands.map((path) => path.length)) + 1;
  for (const path of operands) {
    const stat = yield* statOrNone(path, flags.has('L'));
    let kind: string;
    if (!stat) kind = `cannot open \`${path}' (No such file or directory)`;
    else if (stat.type === 'dir') kind = `${stat.mode & 0o1000 ? 'sticky, ' : ''}directory`;
    else if (stat.type === 'symlink') kind = `symbolic link to ${yield* sys.readlink(path)}`;
    else if (stat.type === 'char')
      kind = `character special (${stat.rdev >> 8}/${stat.rdev & 255})`;
    else kind = KINDS[stat.type] ?? contentKind(yield* sys.readFile(path));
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
  { name: 'lsblk', only: 'gnu', run: runLsblk },
  { name: 'vmstat', only: 'gnu', run: runVmstat },
  { name: 'w', only: 'gnu', run: runW },
  { name: 'last', run: runLast },
  { name: 'renice', usage: 'renice [-n] PRIORITY [[-p|g|u] ID...]...', run: runRenice },
  {
    name: 'fallocate',
    usage:
      'fallocate [-o OFS] -l LEN FILE\n\nPreallocate space for FILE\n\n\t-o OFS\tOffset\n\t-l LEN\tLength',
    run: runFallocate,
  },
  { name: 'dir', only: 'gnu', run: listing('-C', '-b') },
  { name: 'vdir', only: 'gnu', run: listing('-l', '-b') },
];
/** The `file` program, which is installed by its own package. */
export const file: Tool = { name: 'file', run: runFile };
