/**
 * Compression in tar. GNU tar runs gzip, bzip2 or xz, which must be installed; BusyBox has them built in. GNU
 * tar detects a file's compression but needs an option for a pipe.
 */
import type { PackingError } from '../../../lib/base/index.ts';
import { sys, SysError, type Sys } from '../../kernel/index.ts';
import type { ByteInput } from './byte-streams.ts';
import { BZIP2, GZIP, MAGIC_BYTES, XZ, type Compressor } from './compressors.ts';
import { ToolExit, type Context, type Options } from '../tool.ts';

export interface TarPacker extends Compressor {
  readonly letter: string;
  /** The compressor's error message for data in another format. */
  readonly complaint: string;
}

const PACKERS: readonly TarPacker[] = [
  { ...GZIP, letter: 'z', complaint: '\ngzip: stdin: not in gzip format' },
  { ...BZIP2, letter: 'j', complaint: 'bzip2: (stdin) is not a bzip2 file.' },
  { ...XZ, letter: 'J', complaint: 'xz: (stdin): File format not recognized' },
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

/** Exits unless the compressor is installed. */
export function* requirePacker(tool: Context, packer: TarPacker): Sys<void> {
  if (tool.busybox || (yield* hasProgram(tool, packer.program))) return;
  yield* tool.say(`/bin/sh: 1: ${packer.program}: not found\n`);
  yield* end(tool, 'Child returned status 127');
}

/** Sets up the decompression of an archive, which is a pipe if `path` is `-`. Returns its compressor. */
export function* startUnpacking(
  tool: Context,
  asked: TarPacker | undefined,
  input: ByteInput,
  path: string,
): Sys<TarPacker | undefined> {
  const head = yield* input.peek(MAGIC_BYTES);
  const found = PACKERS.find((packer) => packer.is(head));
  if (!tool.busybox && !asked && found && path === '-')
    return yield* end(tool, `Archive is compressed. Use -${found.letter} option`);
  const packer = tool.busybox ? found : (asked ?? found);
  if (!packer) return undefined;
  if (!tool.busybox && !(yield* hasProgram(tool, packer.program))) {
    yield* tool.say(
      `tar (child): ${packer.program}: Cannot exec: No such file or directory\n` +
        'tar (child): Error is not recoverable: exiting now\n',
    );
    return yield* end(tool, 'Child returned status 2');
  }
  if (packer !== found) {
    yield* tool.say(`${packer.complaint}\n`);
    return yield* end(tool, `Child returned status ${packer.damageStatus}`);
  }
  input.unpackWith(packer.unpacker(), packer.unpackingCost);
  return packer;
}

export function* failUnpacking(tool: Context, packer: TarPacker, error: PackingError): Sys<never> {
  if (tool.busybox) return yield* tool.fail('corrupted data');
  const speaker = packer.program === 'gzip' ? '\ngzip: stdin' : `${packer.program}: (stdin)`;
  yield* tool.flush();
  yield* tool.say(`${speaker}: ${error.message}\n`);
  return yield* end(tool, `Child returned status ${packer.damageStatus}`);
}
