/**
 * xz, bzip2 and their decompression aliases. Models XZ Utils 5.4, bzip2 1.0.8 and BusyBox
 * `archival/bbunzip.c`.
 *
 * Known differences: `xz --list` and custom filter chains are not simulated. Long output is a series of
 * streams, which decompress as one.
 */
import { Bunzip2, bzip2, isBzip2, isXz, Unxz, xz, type Unpacker } from '../../../lib/base';
import { errnoText, sys, SysError, type FileStat, type Sys } from '../../kernel';
import { ByteInput, convert } from './byte-streams';
import { statOrNone } from './paths';
import { openInput, type Cost } from '../stream';
import { ToolExit, type Context, type Tool } from '../tool';

export const PACKING: Cost = { byte: 1 / 20, printed: 0.5 };
export const UNPACKING: Cost = { byte: 1 / 10 };
/** Enough bytes to recognize a compressed file. */
export const MAGIC_BYTES = 6;

interface Packer {
  readonly name: string;
  readonly ending: string;
  /**
   * The suffixes of compressed files, each with the text that replaces it on decompression ('' to remove it).
   */
  readonly endings: Readonly<Record<string, string>>;
  pack(data: Uint8Array, level: number): Uint8Array;
  is(head: Uint8Array): boolean;
  unpacker(): Unpacker;
  /** The compression tool's error messages, some with their exit codes. */
  readonly words: {
    absent(path: string, reason: string): string;
    folder(path: string): readonly [string, number];
    packed(path: string): readonly [string, number];
    exists(target: string): string;
    unnamed(path: string): readonly [string, number];
    broken(path: string, reason: string): string;
  };
  /**
   * Suffix to append when the output name cannot be derived from the input name: `.out`, or '' to skip the
   * file.
   */
  readonly guess: string;
}

const BZIP2: Packer = {
  name: 'bzip2',
  ending: '.bz2',
  endings: { '.bz2': '', '.bz': '', '.tbz2': '.tar', '.tbz': '.tar' },
  pack: bzip2,
  is: isBzip2,
  unpacker: () => new Bunzip2(),
  words: {
    absent: (path, reason) => `Can't open input file ${path}: ${reason}.`,
    folder: (path) => [`Input file ${path} is a directory.`, 1],
    packed: (path) => [`Input file ${path} already has ${/\.[^.]*$/.exec(path)![0]} suffix.`, 1],
    exists: (target) => `Output file ${target} already exists.`,
    unnamed: (path) => [`Can't guess original name for ${path} -- using ${path}.out`, 0],
    broken: (path, reason) =>
      reason === 'bad magic number'
        ? `${path} is not a bzip2 file.`
        : `${reason === 'unexpected end' ? 'Compressed file ends unexpectedly' : 'Data integrity error when decompressing'};\n\tperhaps it is corrupted?  *Possible* reason follows.`,
  },
  guess: '.out',
};

const XZ: Packer = {
  name: 'xz',
  ending: '.xz',
  endings: { '.xz': '', '.txz': '.tar' },
  pack: (data) => xz(data),
  is: isXz,
  unpacker: () => new Unxz(),
  words: {
    absent: (path, reason) => `${path}: ${reason}`,
    folder: (path) => [`${path}: Is a directory, skipping`, 2],
    packed: (path) => [
      `${path}: File already has \`${/\.[^.]*$/.exec(path)![0]}' suffix, skipping`,
      2,
    ],
    exists: (target) => `${target}: File exists`,
    unnamed: (path) => [`${path}: Filename has an unknown suffix, skipping`, 2],
    broken: (path, reason) => `${path}: ${reason}`,
  },
  guess: '',
};

interface Work {
  readonly tool: Context;
  readonly packer: Packer;
  readonly flags: ReadonlySet<string>;
  readonly level: number;
  readonly unpacks: boolean;
}

/** Prints an error or a warning, and sets the exit status to `status` unless an error has already set it to 1. */
function* complain({ tool, flags }: Work, text: string, status: number): Sys<void> {
  if (status !== 1 && flags.has('q')) return;
  yield* tool.flush();
  yield* tool.say(`${tool.name.replace(/^.*\//, '')}: ${text}\n`);
  // An error takes precedence over a warning, which is status 2.
  if (tool.status !== 1) tool.status = status;
}

/** Returns the output path; undefined for stdout, or false after printing an error. */
function* targetOf(work: Work, path: string): Sys<string | undefined | false> {
  const { packer, flags, unpacks, tool } = work;
  if (path === '-' || flags.has('c') || flags.has('t')) return undefined;
  const ending = Object.keys(packer.endings).find((each) => path.endsWith(each));
  if (!unpacks) {
    if (ending === undefined || flags.has('f')) return path + packer.ending;
    yield* complain(work, ...packer.words.packed(path));
    return false;
  }
  if (ending !== undefined) return path.slice(0, -ending.length) + packer.endings[ending]!;
  if (tool.busybox) {
    yield* complain(work, `${path}: unknown suffix - ignored`, 1);
    return false;
  }
  yield* complain(work, ...packer.words.unnamed(path));
  return packer.guess === '' ? false : path + packer.guess;
}

function* complainOfDamage(work: Work, path: string, reason: string): Sys<void> {
  const { packer, tool } = work;
  const busybox = /magic|recognized/.test(reason) ? 'invalid magic' : 'corrupted data';
  const text = tool.busybox
    ? busybox
    : packer.words.broken(path === '-' ? '(stdin)' : path, reason);
  yield* complain(work, text, packer === BZIP2 && !tool.busybox ? 2 : 1);
}

function* oneFile(work: Work, path: string): Sys<void> {
  const { packer, tool } = work;
  const stat = path === '-' ? undefined : yield* statOrNone(path);
  if (stat?.type === 'dir') return yield* complain(work, ...packer.words.folder(path));
  const fd = yield* openInput(path);
  if (fd instanceof SysError) {
    const reason = errnoText(fd.errno);
    const text = tool.busybox
      ? `can't open '${path}': ${reason}`
      : packer.words.absent(path, reason);
    return yield* complain(work, text, 1);
  }
  yield* convertFile(work, path, new ByteInput(tool, fd, PACKING), stat);
  if (path !== '-') yield* sys.close(fd);
}

function* convertFile(work: Work, path: string, input: ByteInput, stat?: FileStat): Sys<void> {
  const { packer, flags, tool, level, unpacks } = work;
  const file = yield* targetOf(work, path);
  if (file === false) return;
  if (file !== undefined && !flags.has('f') && (yield* statOrNone(file)))
    return yield* complain(work, packer.words.exists(file), 1);
  // With -c and -f, uncompressed input passes through.
  const mayPass = flags.has('c') && flags.has('f');
  if (unpacks && (!mayPass || packer.is(yield* input.peek(MAGIC_BYTES))))
    input.unpackWith(packer.unpacker(), UNPACKING);
  const packing = unpacks ? undefined : { pack: (block: Uint8Array) => packer.pack(block, level) };
  const target = flags.has('t') ? undefined : (file ?? '-');
  const error = yield* convert(tool, input, target, packing, stat);
  if (error) yield* complainOfDamage(work, path, error.message);
  else if (file !== undefined && !flags.has('k')) yield* sys.unlink(path);
}

const LONG = {
  stdout: 'c',
  'to-stdout': 'c',
  compress: 'z',
  decompress: 'd',
  uncompress: 'd',
  force: 'f',
  keep: 'k',
  test: 't',
  verbose: 'v',
  quiet: 'q',
  fast: '1',
  best: '9',
  list: 'l',
  extreme: 'e',
  threads: '=T',
  small: 's',
};

const runner = (packer: Packer) =>
  function* run(tool: Context): Sys<number> {
    const letters = packer === XZ ? 'zdtlkfcqveT:0123456789' : 'zdtkfcqvs123456789';
    const { flags, all, operands } = yield* tool.options({
      short: letters,
      long: LONG,
      refused: 'l',
    });
    const name = tool.name.replace(/^.*\//, '');
    const mode = all.map(([letter]) => letter).findLast((letter) => /^[zdt]$/.test(letter));
    const unpacks = mode === undefined ? /^un|^bunzip|cat$/.test(name) : mode !== 'z';
    const level = Number(all.map(([letter]) => letter).findLast((n) => /^\d$/.test(n)) ?? 9);
    const given = name.endsWith('cat') ? new Set([...flags, 'c']) : flags;
    const work: Work = { tool, packer, flags: given, level, unpacks };
    for (const path of operands.length > 0 ? operands : ['-']) yield* oneFile(work, path);
    if (tool.status === 0) return 0;
    yield* tool.flush();
    throw new ToolExit(tool.status);
  };

const named = (packer: Packer, names: string): Tool[] =>
  names.split(' ').map((name) => ({
    name,
    longNames: true,
    usage: `${name} [-cfkt] [FILE]...`,
    ...(packer === XZ ? { gnuUsage: `Usage: ${name} [OPTION]... [FILE]...` } : {}),
    run: runner(packer),
  }));

export const PACKERS: readonly Tool[] = [
  ...named(BZIP2, 'bzip2 bunzip2 bzcat'),
  ...named(XZ, 'xz unxz xzcat'),
];
