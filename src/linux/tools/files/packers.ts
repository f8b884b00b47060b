/**
 * xz, bzip2 and their decompression aliases. Models XZ Utils 5.4, bzip2 1.0.8 and BusyBox
 * `archival/bbunzip.c`.
 *
 * Known differences: `xz --list` and custom filter chains are not simulated. Long output is a series of
 * streams, which decompress as one.
 */
import type { PackingError } from '../../../lib/base/index.ts';
import { errnoText, sys, SysError, type FileStat, type Sys } from '../../kernel/index.ts';
import { ByteInput, convert } from './byte-streams.ts';
import { BZIP2, MAGIC_BYTES, XZ, type Compressor } from './compressors.ts';
import { statOrNone } from './paths.ts';
import { openInput } from '../stream.ts';
import { ToolExit, type Context, type Tool } from '../tool.ts';

interface Packer extends Compressor {
  readonly ending: string;
  /**
   * The suffixes of compressed files, each with the text that replaces it on decompression ('' to remove it).
   */
  readonly endings: Readonly<Record<string, string>>;
  /** The compression tool's error messages, some with their exit codes. */
  readonly words: {
    absent(path: string, reason: string): string;
    folder(path: string): readonly [string, number];
    packed(path: string): readonly [string, number];
    exists(target: string): string;
    unnamed(path: string): readonly [string, number];
    broken(path: string, error: PackingError): string;
  };
  /**
   * Suffix to append when the output name cannot be derived from the input name: `.out`, or '' to skip the
   * file.
   */
  readonly guess: string;
}

const BZIP2_TOOL: Packer = {
  ...BZIP2,
  ending: '.bz2',
  endings: { '.bz2': '', '.bz': '', '.tbz2': '.tar', '.tbz': '.tar' },
  words: {
    absent: (path, reason) => `Can't open input file ${path}: ${reason}.`,
    folder: (path) => [`Input file ${path} is a directory.`, 1],
    packed: (path) => [`Input file ${path} already has ${/\.[^.]*$/.exec(path)![0]} suffix.`, 1],
    exists: (target) => `Output file ${target} already exists.`,
    unnamed: (path) => [`Can't guess original name for ${path} -- using ${path}.out`, 0],
    broken: (path, { kind }) =>
      kind === 'format'
        ? `${path} is not a bzip2 file.`
        : `${kind === 'truncated' ? 'Compressed file ends unexpectedly' : 'Data integrity error when decompressing'};\n\tperhaps it is corrupted?  *Possible* reason follows.`,
  },
  guess: '.out',
};

const XZ_TOOL: Packer = {
  ...XZ,
  ending: '.xz',
  endings: { '.xz': '', '.txz': '.tar' },
  words: {
    absent: (path, reason) => `${path}: ${reason}`,
    folder: (path) => [`${path}: Is a directory, skipping`, 2],
    packed: (path) => [
      `${path}: File already has \`${/\.[^.]*$/.exec(path)![0]}' suffix, skipping`,
      2,
    ],
    exists: (target) => `${target}: File exists`,
    unnamed: (path) => [`${path}: Filename has an unknown suffix, skipping`, 2],
    broken: (path, { message }) => `${path}: ${message}`,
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

function complainOfDamage(work: Work, path: string, error: PackingError): Sys<void> {
  const { packer, tool } = work;
  if (tool.busybox)
    return complain(work, error.kind === 'format' ? 'invalid magic' : 'corrupted data', 1);
  return complain(
    work,
    packer.words.broken(path === '-' ? '(stdin)' : path, error),
    packer.damageStatus,
  );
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
  yield* convertFile(work, path, new ByteInput(tool, fd, packer.packingCost), stat);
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
    input.unpackWith(packer.unpacker(), packer.unpackingCost);
  const packing = unpacks ? undefined : packer.packing(level);
  const target = flags.has('t') ? undefined : (file ?? '-');
  const error = yield* convert(tool, input, target, packing, stat);
  if (error) yield* complainOfDamage(work, path, error);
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
    const letters = packer === XZ_TOOL ? 'zdtlkfcqveT:0123456789' : 'zdtkfcqvs123456789';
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
    ...(packer === XZ_TOOL ? { gnuUsage: `Usage: ${name} [OPTION]... [FILE]...` } : {}),
    run: runner(packer),
  }));

export const PACKERS: readonly Tool[] = [
  ...named(BZIP2_TOOL, 'bzip2 bunzip2 bzcat'),
  ...named(XZ_TOOL, 'xz unxz xzcat'),
];
