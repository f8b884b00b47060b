/** The compression formats, for their own tools and for tar. */
import {
  Bunzip2,
  bzip2,
  GzipPacking,
  GzipUnpacker,
  isBzip2,
  isGzip,
  isXz,
  Unxz,
  xz,
  type Unpacker,
} from '../../../lib/base/index.ts';
import type { Packing } from './byte-streams.ts';
import { DEFLATING, INFLATING, type Cost } from '../stream.ts';

export interface Compressor {
  readonly program: string;
  is(head: Uint8Array): boolean;
  packing(level?: number): Packing;
  unpacker(): Unpacker;
  readonly packingCost: Cost;
  readonly unpackingCost: Cost;
  /** The program's exit code for damaged input. */
  readonly damageStatus: number;
}

/** Enough bytes to recognize a compressed file. */
export const MAGIC_BYTES = 6;

const SLOW = { packingCost: { byte: 1 / 20, printed: 0.5 }, unpackingCost: { byte: 1 / 10 } };

export const GZIP: Compressor = {
  program: 'gzip',
  is: isGzip,
  packing: (level = 6) => new GzipPacking(level, undefined, 0),
  unpacker: () => new GzipUnpacker(),
  packingCost: DEFLATING,
  unpackingCost: INFLATING,
  damageStatus: 1,
};

export const BZIP2: Compressor = {
  program: 'bzip2',
  is: isBzip2,
  packing: (level) => ({ pack: (block) => bzip2(block, level) }),
  unpacker: () => new Bunzip2(),
  ...SLOW,
  damageStatus: 2,
};

export const XZ: Compressor = {
  program: 'xz',
  is: isXz,
  packing: () => ({ pack: (block) => xz(block) }),
  unpacker: () => new Unxz(),
  ...SLOW,
  damageStatus: 1,
};
