/**
 * Compression in tar. GNU tar runs gzip, bzip2 or xz, which must be installed; BusyBox has them built in. GNU
 * tar detects a file's compression but needs an option for a pipe.
 */
import { bunzip2, bzip2, isBzip2, isXz, PackingError, unxz, xz } from '../../../lib/base';
import { sys, SysError, type Sys } from '../../kernel';
import { compress, decompress } from './gzip';
import { ToolExit, type Context, type Options } from '../tool';

export interface TarPacker {
  readonly program: string;
  readonly letter: string;
  is(bytes: Uint8Array): boolean;
  pack(bytes: Uint8Array): Uint8Array;
  /** Decompresses data. If the data is invalid, returns undefined or throws PackingError. */
  unpack(bytes: Uint8Array): Uint8Array | undefined;
  /** The compressor's error message and exit code for data in another format. */
  readonly complaint: string;
  readonly status: number;
}

const PACKERS: readonly TarPacker[] = [
  {
    program: 'gzip',
    letter: 'z',
    is: (bytes) => bytes[0] === 0x1f && bytes[1] === 0x8b,
    pack: (bytes) => compress(bytes, 6, undefined, 0, false),
    unpack: decompress,
    complaint: '\ngzip: stdin: not in gzip format',
    status: 1,
  },
  {
    program: 'bzip2',
    letter: 'j',
    is: isBzip2,
    pack: (bytes) => bzip2(bytes),
    unpack: (bytes) => bunzip2(bytes),
    complaint: 'bzip2: (stdin) is not a bzip2 file.',
    status: 2,
  },
  {
    program: 'xz',
    letter: 'J',
    is: isXz,
    pack: xz,
    unpack: (bytes) => unxz(bytes),
    complaint: 'xz: (stdin): File format not recognized',
    status: 1,
  },
];

const ENDINGS: readonly (readonly [RegExp, string])[] = [
  [/\.(t?gz|taz)$/, 'z'],
  [/\.(bz2|tbz2?|tz2)$/, 'j'],
  [/\.(t?xz)$/, 'J'],
];

/** The compressor selected by the options. `-a` chooses by the name of the new archive. */
export function packerOf({ flags }: Options, path: string): TarPacker | undefined {
  const asked = PACKERS.find(({ letter }) => flags.has(letter));
  if (asked || !flags.has('a') || !flags.has('c')) return asked;
  const letter = ENDINGS.find(([ending]) => ending.test(path))?.[1];
  return PACKERS.find((packer) => packer.letter === letter);
}

function* hasProgram(tool: Context, name: string): Sys<boolean> {
  for (const folder of (tool.env['PATH'] ?? '/usr/bin:/bin').split(':')) {
    const file = `${folder}/${name}`;
    if (!((yield* sys.attempt(sys.access(file, { execute: true }))) instanceof SysError))
      return true;
  }
  return false;
}

function* end(tool: Context, text: string): Sys<never> {
  yield* tool.warn(text);
  yield* tool.say('tar: Error is not recoverable: exiting now\n');
  throw new ToolExit(2);
}

export function* packedArchive(
  tool: Context,
  packer: TarPacker,
  bytes: Uint8Array,
): Sys<Uint8Array> {
  if (!tool.busybox && !(yield* hasProgram(tool, packer.program))) {
    yield* tool.say(`/bin/sh: 1: ${packer.program}: not found\n`);
    return yield* end(tool, 'Child returned status 127');
  }
  return packer.pack(bytes);
}

/** Reads and decompresses an archive from a file or, if `path` is `-`, from a pipe. */
export function* unpackedArchive(
  tool: Context,
  asked: TarPacker | undefined,
  bytes: Uint8Array,
  path: string,
): Sys<Uint8Array> {
  const found = PACKERS.find((packer) => packer.is(bytes));
  if (tool.busybox) return (yield* unpacked(tool, found, bytes)) ?? bytes;
  if (!asked && found && path === '-')
    return yield* end(tool, `Archive is compressed. Use -${found.letter} option`);
  const packer = asked ?? found;
  if (!packer) return bytes;
  if (!(yield* hasProgram(tool, packer.program))) {
    yield* tool.say(
      `tar (child): ${packer.program}: Cannot exec: No such file or directory\n` +
        'tar (child): Error is not recoverable: exiting now\n',
    );
    return yield* end(tool, 'Child returned status 2');
  }
  const plain = yield* unpacked(tool, packer, bytes);
  if (plain) return plain;
  yield* tool.say(`${packer.complaint}\n`);
  return yield* end(tool, `Child returned status ${packer.status}`);
}

function* unpacked(
  tool: Context,
  packer: TarPacker | undefined,
  bytes: Uint8Array,
): Sys<Uint8Array | undefined> {
  if (!packer?.is(bytes)) return undefined;
  try {
    return packer.unpack(bytes);
  } catch (error) {
    if (!(error instanceof PackingError)) throw error;
    if (tool.busybox) return yield* tool.fail('corrupted data');
    yield* tool.say(`${packer.program}: (stdin): ${error.message}\n`);
    return yield* end(tool, `Child returned status ${packer.status}`);
  }
}
