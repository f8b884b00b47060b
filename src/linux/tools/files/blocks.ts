/** dd and truncate: block copies and file sizes. Models coreutils `dd.c`, `truncate.c` and BusyBox. */
import { wordTable } from '../../../lib/base/index.ts';
import { errnoText, sys, SysError, type Errno, type Sys } from '../../kernel/index.ts';
import { statOrNone } from './paths.ts';
import { foldFile } from '../stream.ts';
import { type Context, type Tool } from '../tool.ts';

const UNITS: Readonly<Record<string, number>> = wordTable({
  '': 1,
  c: 1,
  w: 2,
  b: 512,
  k: 1024,
  K: 1024,
  KiB: 1024,
  kB: 1000,
  KB: 1000,
  M: 1024 ** 2,
  MiB: 1024 ** 2,
  MB: 1e6,
  G: 1024 ** 3,
  GiB: 1024 ** 3,
  GB: 1e9,
});

/** Parses a size such as `4k`, `1M` or `2x512`; undefined if it is not a number. */
function sizeOf(text: string): number | undefined {
  let total = 1;
  for (const part of text.split('x')) {
    const match = /^(\d+)([A-Za-z]*)$/.exec(part);
    const unit = match && UNITS[match[2]!];
    if (!match || unit === undefined || unit === null) return undefined;
    total *= Number(match[1]) * unit;
  }
  return total;
}

function scaled(bytes: number, base: number, names: readonly string[]): string {
  let value = bytes;
  let unit = 0;
  for (; value >= base && unit < names.length - 1; unit++) value /= base;
  return `${value < 10 && unit > 0 ? Number(value.toFixed(1)) : Math.round(value)} ${names[unit]!}`;
}

const SI = ['B', 'kB', 'MB', 'GB', 'TB'];
const BINARY = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];

/** Maximum bytes returned by one read. */
const READ_BYTES_MAX = 1 << 20;
/**
 * For blocks up to this size (PIPE_BUF), the time to copy one is dominated by the system calls, not by the
 * amount of data.
 */
const SMALL_BYTES = 4096;

interface Counts {
  fullIn: number;
  partIn: number;
  fullOut: number;
  partOut: number;
  bytes: number;
}

function summary(tool: Context, counts: Counts, us: number): string {
  const records =
    `${counts.fullIn}+${counts.partIn} records in\n` +
    `${counts.fullOut}+${counts.partOut} records out\n`;
  const { bytes } = counts;
  const seconds = Math.max(us, 1) / 1e6;
  if (tool.busybox) {
    const rate = scaled(bytes / seconds, 1024, ['B', 'KB', 'MB', 'GB']).replace(' ', '');
    const short = scaled(bytes, 1024, ['B', 'KB', 'MB', 'GB']).replace(' ', '');
    return `${records}${bytes} bytes (${short}) copied, ${seconds.toFixed(6)} seconds, ${rate}/s\n`;
  }
  const sizes = bytes < 1000 ? '' : bytes < 1024 ? [scaled(bytes, 1000, SI)] : undefined;
  const shown =
    sizes === ''
      ? ''
      : ` (${(sizes ?? [scaled(bytes, 1000, SI), scaled(bytes, 1024, BINARY)]).join(', ')})`;
  const time = Number(seconds.toPrecision(6));
  const rate = scaled(bytes / seconds, 1000, SI);
  return `${records}${bytes} byte${bytes === 1 ? '' : 's'}${shown} copied, ${time} s, ${rate}/s\n`;
}

function withBlocks(counts: Counts, blocks: number, size: number): Counts {
  return {
    ...counts,
    fullIn: counts.fullIn + blocks,
    fullOut: counts.fullOut + blocks,
    bytes: counts.bytes + blocks * size,
  };
}

interface Operands {
  readonly text: ReadonlyMap<string, string>;
  readonly block: number;
  readonly count: number;
  readonly skip: number;
  readonly seek: number;
}

function* readOperands(tool: Context): Sys<Operands> {
  const text = new Map<string, string>();
  for (const arg of tool.args) {
    const cut = arg.indexOf('=');
    const name = cut < 0 ? '' : arg.slice(0, cut);
    if (
      ![
        'if',
        'of',
        'bs',
        'ibs',
        'obs',
        'count',
        'skip',
        'seek',
        'conv',
        'status',
        'iflag',
        'oflag',
      ].includes(name)
    ) {
      if (tool.busybox) yield* tool.usage();
      yield* tool.usage(`unrecognized operand '${arg}'`);
    }
    text.set(name, arg.slice(cut + 1));
  }
  const number = function* (name: string, otherwise: number): Sys<number> {
    const given = text.get(name);
    if (given === undefined) return otherwise;
    const value = sizeOf(given);
    if (value !== undefined) return value;
    return yield* tool.fail(`invalid number${tool.busybox ? '' : ':'} '${given}'`);
  };
  const block = yield* number('bs', yield* number('ibs', 512));
  if (block === 0) yield* tool.fail(`invalid number${tool.busybox ? '' : ':'} '0'`);
  if (block > BUFFER_BYTES_MAX)
    yield* tool.fail(
      tool.busybox ? 'out of memory' : `memory exhausted by input buffer of size ${block} bytes`,
    );
  return {
    text,
    block,
    count: yield* number('count', Infinity),
    skip: yield* number('skip', 0),
    seek: yield* number('seek', 0),
  };
}

function* openFile(tool: Context, path: string, output: boolean, keep: boolean): Sys<number> {
  const fd = yield* sys.attempt(
    sys.open(path, output ? { write: true, create: true, truncate: !keep } : { read: true }),
  );
  if (!(fd instanceof SysError)) return fd;
  const reason = errnoText(fd.errno);
  return yield* tool.fail(
    tool.busybox ? `can't open '${path}': ${reason}` : `failed to open '${path}': ${reason}`,
  );
}

/** Skips a block. Returns false at EOF. */
function* skipBlock(fd: number, size: number): Sys<boolean> {
  for (let left = size; left > 0;) {
    const got = (yield* sys.read(fd, Math.min(left, READ_BYTES_MAX))).length;
    if (got === 0 && left === size) return false;
    left -= got;
    if (got < READ_BYTES_MAX) break;
  }
  return true;
}

/** The block size at which dd's buffer may need more memory than is available. */
const LARGE_BYTES = 2 ** 20;
/** Maximum buffer size: more memory than any simulated node has. */
const BUFFER_BYTES_MAX = 2 ** 36;

const CONVERSIONS = 'notrunc sync noerror fsync fdatasync swab ucase lcase excl nocreat sparse';

function* conversionsOf(tool: Context, list: string | undefined): Sys<readonly string[]> {
  const names = list === undefined ? [] : list.split(',');
  const known = CONVERSIONS.split(' ').slice(0, tool.busybox ? 6 : undefined);
  const wrong = names.find((name) => !known.includes(name));
  if (wrong !== undefined && tool.busybox)
    yield* tool.fail(`invalid argument '${wrong}' to 'conv'`);
  if (wrong !== undefined) yield* tool.usage(`invalid conversion: '${wrong}'`);
  return names;
}

function converted(bytes: Uint8Array, conversions: readonly string[]): Uint8Array {
  const shift = conversions.includes('ucase') ? -32 : conversions.includes('lcase') ? 32 : 0;
  const first = shift < 0 ? 97 : 65;
  const cased =
    shift === 0 ? bytes : bytes.map((b) => (b >= first && b < first + 26 ? b + shift : b));
  if (!conversions.includes('swab')) return cased;
  return cased.map((b, i) => cased[i % 2 === 0 ? i + 1 : i - 1] ?? b);
}

function* runDd(tool: Context): Sys<number> {
  const { text, block, count, skip, seek } = yield* readOperands(tool);
  const conversions = yield* conversionsOf(tool, text.get('conv'));
  const keep = conversions.includes('notrunc');
  const input = text.has('if') ? yield* openFile(tool, text.get('if')!, false, false) : 0;
  const output = text.has('of')
    ? yield* openFile(tool, text.get('of')!, true, keep || seek > 0)
    : 1;
  const begin = (yield* sys.clock()).monotonicUs;
  for (let i = 0; i < skip; i++) if (!(yield* skipBlock(input, block))) break;
  if (seek > 0) {
    yield* sys.lseek(output, seek * block, 'set');
    if (!keep) yield* sys.ftruncate(output, seek * block);
  }
  const complain = (errno: Errno) => {
    const name = text.has('of') ? `'${text.get('of')!}'` : "'standard output'";
    return tool.warn(`error writing ${name}: ${errnoText(errno)}`);
  };
  const isSmall = block <= SMALL_BYTES && !/case|swab/.test(conversions.join());
  let counts: Counts = { fullIn: 0, partIn: 0, fullOut: 0, partOut: 0, bytes: 0 };
  if (block >= LARGE_BYTES && count > 0) yield* sys.memory(block);
  /** Bytes of the current block copied so far. A large block is copied in pieces. */
  let done = 0;
  for (let i = 0; i < count;) {
    ({ i, counts, done } = yield* sys.turn('dd', { i, counts, done }));
    const wanted = Math.min(block - done, READ_BYTES_MAX);
    let bytes: Uint8Array;
    if (isSmall) {
      const { blocks, rest, errno } = yield* sys.copy(input, output, block, count - i);
      i += blocks;
      counts = withBlocks(counts, blocks, block);
      if (errno) {
        counts = { ...counts, fullIn: counts.fullIn + 1 };
        yield* complain(errno);
        break;
      }
      if (!rest) continue;
      bytes = rest;
    } else bytes = converted(yield* sys.read(input, wanted), conversions);
    if (bytes.length === 0 && done === 0) break;
    done += bytes.length;
    const full = done === block ? 1 : 0;
    // A short read from a pipe ends the block.
    const ends = full === 1 || bytes.length < READ_BYTES_MAX;
    if (ends) {
      counts = { ...counts, fullIn: counts.fullIn + full, partIn: counts.partIn + 1 - full };
      done = 0;
      i++;
    }
    const written = yield* sys.attempt(sys.write(output, bytes));
    if (written instanceof SysError) {
      yield* complain(written.errno);
      break;
    }
    counts = {
      ...counts,
      fullOut: counts.fullOut + (ends ? full : 0),
      partOut: counts.partOut + (ends ? 1 - full : 0),
      bytes: counts.bytes + bytes.length,
    };
  }
  const us = (yield* sys.clock()).monotonicUs - begin;
  const status = text.get('status');
  if (status === 'none') return tool.status;
  const said = summary(tool, counts, us);
  const short = status === 'noxfer' || (tool.debianBuild && tool.status !== 0);
  yield* tool.say(short ? said.split('\n').slice(0, 2).join('\n') + '\n' : said);
  return tool.status;
}

/** Returns the new file size for a truncate size such as `+5`, `-5`, `<5`, `>5`, `/5`, `%5` or `5`. */
function sizeAfter(sign: string, before: number, number: number): number {
  switch (sign) {
    case '+':
      return before + number;
    case '-':
      return Math.max(0, before - number);
    case '<':
      return Math.min(before, number);
    case '>':
      return Math.max(before, number);
    case '/':
      return Math.floor(before / number) * number;
    case '%':
      return Math.ceil(before / number) * number;
    default:
      return number;
  }
}

function* runTruncate(tool: Context): Sys<number> {
  const { values, flags, operands } = yield* tool.options({
    short: 'cs:r:o',
    long: { size: '=s', reference: '=r', 'no-create': 'c' },
  });
  const size = /^([-+<>/%]?)(.*)$/.exec(values.get('s') ?? '')!;
  const number = sizeOf(size[2]!);
  if (!values.has('s'))
    yield* tool.usage(
      tool.busybox ? undefined : "you must specify either '--size' or '--reference'",
    );
  if (number === undefined) return yield* tool.fail(`Invalid number: '${values.get('s')!}'`);
  if (number === 0 && /[/%]/.test(size[1]!)) return yield* tool.fail('division by zero');
  if (operands.length === 0) yield* tool.usage(tool.busybox ? undefined : 'missing file operand');
  for (const path of operands) {
    const there = yield* statOrNone(path);
    if (!there && flags.has('c')) continue;
    const before = there?.size ?? 0;
    const next = sizeAfter(size[1]!, before, number);
    const failed = yield* sys.attempt(function* () {
      const fd = yield* sys.open(path, { write: true, create: true });
      yield* sys.ftruncate(fd, next);
      yield* sys.close(fd);
    });
    if (failed instanceof SysError) {
      const reason = errnoText(failed.errno);
      yield* tool.warn(
        tool.busybox ? `${path}: open: ${reason}` : `cannot open '${path}' for writing: ${reason}`,
      );
    }
  }
  return tool.status;
}

/** The CRC of POSIX cksum, with the polynomial 04C11DB7. */
function addCrc(previous: number, bytes: Iterable<number>): number {
  let value = previous;
  for (const byte of bytes) {
    value ^= byte << 24;
    for (let i = 0; i < 8; i++) value = (value << 1) ^ ((value >> 31) & 0x04c11db7);
  }
  return value;
}

/** Appends the data's length to its CRC. */
function finishCrc(crc: number, length: number): number {
  let value = crc;
  for (let n = length; n > 0; n = Math.floor(n / 256)) value = addCrc(value, [n % 256]);
  return ~value >>> 0;
}

function* runCksum(tool: Context): Sys<number> {
  const { operands } = yield* tool.options({ short: '' });
  for (const path of operands.length > 0 ? operands : ['-']) {
    const sum = yield* foldFile(tool, path, 0, addCrc);
    if (sum instanceof SysError) {
      yield* tool.inputFailed(path, sum);
      continue;
    }
    const name = operands.length > 0 ? ` ${path}` : '';
    yield* tool.print(`${finishCrc(sum.value, sum.length)} ${sum.length}${name}\n`);
  }
  return tool.status;
}

export const BLOCK_TOOLS: readonly Tool[] = [
  {
    name: 'dd',
    readsOwnWords: true,
    usage: `dd [if=FILE] [of=FILE] [ibs=N obs=N/bs=N] [count=N] [skip=N] [seek=N]
	[conv=notrunc|noerror|sync|fsync]
	[iflag=skip_bytes|count_bytes|fullblock|direct] [oflag=seek_bytes|append|direct]`,
    gnuUsage: 'Usage: dd [OPERAND]...',
    run: runDd,
  },
  {
    name: 'truncate',
    usage: 'truncate [-c] -s SIZE FILE...',
    gnuUsage: 'Usage: truncate OPTION... FILE...',
    run: runTruncate,
  },
  {
    name: 'cksum',
    usage: 'cksum FILE...',
    gnuUsage: 'Usage: cksum [OPTION]... [FILE]...',
    run: runCksum,
  },
];
