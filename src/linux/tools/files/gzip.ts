/** gzip, gunzip, zcat. Models GNU gzip 1.12 and BusyBox `gzip.c`. */
import {
  GzipPacking,
  GzipUnpacker,
  isGzip,
  PackingError,
  type Damage,
} from '../../../lib/base/index.ts';
import { errnoText, sys, SysError, type FileStat, type Sys } from '../../kernel/index.ts';
import { ByteInput, convert } from './byte-streams.ts';
import { statOrNone } from './paths.ts';
import { DEFLATING, INFLATING, openInput, SHORT_BYTES } from '../stream.ts';
import { ToolExit, type Context, type Tool } from '../tool.ts';

interface Work {
  readonly tool: Context;
  readonly flags: ReadonlySet<string>;
  readonly level: number;
}

function* complain({ tool }: Work, text: string, status: number, gap = ''): Sys<void> {
  yield* tool.flush();
  // GNU's gunzip and zcat are wrapper scripts around gzip, so their error messages start with "gzip:" too.
  yield* sys.write(2, `${gap}${tool.busybox ? tool.name : 'gzip'}: ${text}\n`);
  tool.status = status === 2 && tool.status !== 1 ? 2 : 1;
}

const BUSYBOX_DAMAGE: Readonly<Record<Damage, string>> = {
  format: 'invalid magic',
  truncated: 'unexpected end of file',
  checksum: 'crc error',
  corrupt: 'corrupted data',
};

function complainOfDamage(work: Work, path: string, { kind, message }: PackingError): Sys<void> {
  return work.tool.busybox
    ? complain(work, BUSYBOX_DAMAGE[kind], 1)
    : complain(work, `${path === '-' ? 'stdin' : path}: ${message}`, 1, '\n');
}

/** The error for input that doesn't start with gzip's magic number. */
const notGzip = ({ tool }: Work, head: Uint8Array) =>
  head.length < 2 && !tool.busybox
    ? new PackingError('unexpected end of file', 'truncated')
    : new PackingError('not in gzip format', 'format');

/** Runs `use` on a file or stdin, and closes the file. */
function* reading(work: Work, path: string, use: (input: ByteInput) => Sys<void>): Sys<void> {
  const fd = yield* openInput(path);
  if (fd instanceof SysError) return yield* complain(work, `${path}: ${errnoText(fd.errno)}`, 1);
  yield* use(new ByteInput(work.tool, fd, DEFLATING));
  if (path !== '-') yield* sys.close(fd);
}

function* list(work: Work, path: string): Sys<void> {
  const isThere = path === '-' || SUFFIX.test(path) || (yield* statOrNone(path));
  yield* reading(work, isThere ? path : `${path}.gz`, function* (input) {
    const head = yield* input.peek(SHORT_BYTES);
    if (!isGzip(head)) return yield* complainOfDamage(work, path, notGzip(work, head));
    const header = 18 + (head[3]! & 8 ? head.indexOf(0, 10) - 9 : 0);
    input.unpackWith(new GzipUnpacker(), INFLATING);
    const error = yield* convert(work.tool, input, undefined, undefined, undefined);
    if (error) return yield* complainOfDamage(work, path, error);
    const { offset: plain, readBytes: packed } = input.state;
    const ratio = plain === 0 ? 0 : 100 * (1 - (packed - header) / plain);
    yield* work.tool.print(
      `         compressed        uncompressed  ratio uncompressed_name\n` +
        `${String(packed).padStart(19)} ${String(plain).padStart(19)} ${`${ratio.toFixed(1)}%`.padStart(6)} ${path.replace(/\.gz$/, '')}\n`,
    );
  });
}

const SUFFIX = /\.(gz|tgz|taz|Z)$|-gz$/;

function* isBlocked(work: Work, path: string, target: string): Sys<boolean> {
  const { tool, flags } = work;
  if (flags.has('f') || !(yield* statOrNone(target))) return false;
  if (tool.busybox) yield* complain(work, `can't open '${target}': File exists`, 1);
  else yield* complain(work, `${target} already exists;\tnot overwritten`, 2);
  return path !== target;
}

function* oneFile(work: Work, path: string, inverse: boolean): Sys<void> {
  const { tool, flags } = work;
  const toOutput = path === '-' || flags.has('c') || flags.has('t');
  const stat = path === '-' ? undefined : yield* statOrNone(path);
  if (stat?.type === 'dir') {
    if (tool.busybox)
      return yield* complain(work, `can't remove file '${path}': Is a directory`, 1);
    return yield* complain(work, `${path} is a directory -- ignored`, 2);
  }
  let from = path;
  if (inverse && path !== '-' && !SUFFIX.test(path) && !(stat && toOutput)) {
    if (stat || (tool.busybox && !toOutput)) {
      const dash = tool.busybox ? '-' : '--';
      return yield* complain(work, `${path}: unknown suffix ${dash} ignored`, tool.busybox ? 1 : 2);
    }
    if (!tool.busybox) from = `${path}.gz`;
  }
  if (!inverse && SUFFIX.test(path) && stat && !toOutput && !flags.has('f'))
    return yield* complain(work, `${path} already has .gz suffix -- unchanged`, 2);
  const own = from === path ? stat : yield* statOrNone(from);
  const packing = inverse ? undefined : packingOf(work, path, stat);
  yield* reading(work, from, (input) => convertFile(work, from, input, packing, own));
}

function packingOf({ tool, flags, level }: Work, path: string, stat?: FileStat): GzipPacking {
  const named = !tool.busybox && !flags.has('n') && path !== '-';
  const seconds = named && stat ? Math.floor(stat.mtimeUs / 1e6) : 0;
  const name = named ? path.replace(/^.*\//, '') : undefined;
  return new GzipPacking(level, name, seconds, { marksLevel: !tool.busybox });
}

/** Compresses a file with `packing`, or decompresses it. */
function* convertFile(
  work: Work,
  from: string,
  input: ByteInput,
  packing: GzipPacking | undefined,
  stat: FileStat | undefined,
): Sys<void> {
  const { tool, flags } = work;
  const toOutput = from === '-' || flags.has('c') || flags.has('t');
  if (!packing) {
    const head = yield* input.peek(2);
    if (isGzip(head)) input.unpackWith(new GzipUnpacker(), INFLATING);
    else if (tool.busybox || !flags.has('c') || !flags.has('f'))
      return yield* complainOfDamage(work, from, notGzip(work, head));
  }
  const file = packing
    ? `${from}.gz`
    : from.replace(/\.t[ga]z$/, '.tar').replace(/(\.gz|\.Z|-gz)$/, '');
  if (!toOutput && (yield* isBlocked(work, from, file))) return;
  const target = flags.has('t') ? undefined : toOutput ? '-' : file;
  const error = yield* convert(tool, input, target, packing, stat);
  if (error) return yield* complainOfDamage(work, from, error);
  if (toOutput) return;
  if (flags.has('v'))
    yield* sys.write(
      2,
      `${from}:\t${packing ? ' ' : ''}-- ${flags.has('k') ? 'created' : 'replaced with'} ${file}\n`,
    );
  if (!flags.has('k')) yield* sys.unlink(from);
}

function* runGzip(tool: Context): Sys<number> {
  const { flags, all, operands } = yield* tool.options({
    short: tool.busybox ? 'cdfkntqv123456789' : 'cdfklnNqrtv123456789',
    long: {
      stdout: 'c',
      decompress: 'd',
      uncompress: 'd',
      force: 'f',
      keep: 'k',
      list: 'l',
      'no-name': 'n',
      name: 'N',
      test: 't',
      verbose: 'v',
      fast: '1',
      best: '9',
      quiet: 'q',
    },
  });
  const zcat = tool.name === 'zcat';
  const inverse = flags.has('d') || flags.has('t') || zcat || tool.name === 'gunzip';
  const given = new Set(flags);
  if (zcat) given.add('c');
  const level = Number(all.map(([n]) => n).findLast((n) => /^\d$/.test(n)) ?? 6);
  const work: Work = { tool, flags: given, level };
  for (const path of operands.length > 0 ? operands : ['-']) {
    if (flags.has('l')) yield* list(work, path);
    else yield* oneFile(work, path, inverse);
  }
  if (tool.status !== 0) {
    yield* tool.flush();
    throw new ToolExit(tool.status);
  }
  return 0;
}

export const GZIP_TOOLS: readonly Tool[] = [
  {
    name: 'gzip',
    longNames: true,
    usage: 'gzip [-cfkdt] [FILE]...',
    gnuUsage: 'Usage: gzip [OPTION]... [FILE]...',
    run: runGzip,
  },
  {
    name: 'gunzip',
    longNames: true,
    usage: 'gunzip [-cfkt] [FILE]...',
    gnuUsage: 'Usage: gunzip [OPTION]... [FILE]...',
    run: runGzip,
  },
  {
    name: 'zcat',
    usage: 'zcat [FILE]...',
    gnuUsage: 'Usage: zcat [OPTION]... [FILE]...',
    run: runGzip,
  },
];
