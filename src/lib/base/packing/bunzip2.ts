/** The bzip2 decompressor, for a single stream or several concatenated ones. */
import { NO_BYTES } from '../bytes.ts';
import {
  BLOCK_MAGIC,
  crcOfBlocks,
  crcWith,
  END_MAGIC,
  GROUP,
  LENGTH_MAX,
  RUN_A,
  RUN_B,
} from './bzip2-format.ts';
import { Growing } from './growing.ts';
import { PackingError } from './packing-error.ts';
import { InputEnded, unpackAll, Unpacker } from './unpacker.ts';

const broken = () => new PackingError('data integrity error');

/** Reads bits, most significant first. */
class BitReader {
  private readonly data: Uint8Array;
  private held = 0;
  private count = 0;
  private at = 0;
  constructor(data: Uint8Array) {
    this.data = data;
  }

  get bitsRead(): number {
    return 8 * this.at - this.count;
  }

  /** Reads up to 24 bits. */
  read(bits: number): number {
    const value = this.peek(bits);
    this.skip(bits);
    return value;
  }

  /** Returns the next bits without consuming them, zero-padded past the end. */
  peek(bits: number): number {
    while (this.count < bits) {
      this.held = (this.held << 8) | (this.data[this.at++] ?? 0);
      this.count += 8;
    }
    return (this.held >>> (this.count - bits)) & ((1 << bits) - 1);
  }

  skip(bits: number): void {
    this.count -= bits;
    if (this.bitsRead > 8 * this.data.length) throw new InputEnded('unexpected end');
  }

  word(): number {
    return this.read(16) * 65536 + this.read(16);
  }
}

/** A Huffman decoding table: the first code of each length, and the symbols. */
interface Codes {
  readonly limits: readonly number[];
  readonly offsets: readonly number[];
  readonly symbols: readonly number[];
}

function codesFrom(input: BitReader, alphabet: number): Codes {
  const lengths: number[] = [];
  let length = input.read(5);
  while (lengths.length < alphabet) {
    while (input.read(1) === 1) length += input.read(1) === 1 ? -1 : 1;
    if (length < 1 || length > LENGTH_MAX) throw broken();
    lengths.push(length);
  }
  const symbols: number[] = [];
  const limits: number[] = [0];
  const offsets: number[] = [0];
  let code = 0;
  for (let bits = 1; bits <= LENGTH_MAX; bits++) {
    code *= 2;
    offsets.push(symbols.length - code);
    for (const [symbol, own] of lengths.entries()) {
      if (own !== bits) continue;
      symbols.push(symbol);
      code++;
    }
    limits.push(code);
  }
  return { limits, offsets, symbols };
}

function symbolFrom(input: BitReader, { limits, offsets, symbols }: Codes): number {
  const next = input.peek(LENGTH_MAX);
  for (let bits = 1; bits <= LENGTH_MAX; bits++) {
    const code = next >>> (LENGTH_MAX - bits);
    if (code >= limits[bits]!) continue;
    input.skip(bits);
    return symbols[offsets[bits]! + code]!;
  }
  throw broken();
}

function usedBytes(input: BitReader): Uint8Array {
  const groups = input.read(16);
  const used: number[] = [];
  for (let high = 0; high < 16; high++) {
    if (!(groups & (0x8000 >> high))) continue;
    const some = input.read(16);
    for (let low = 0; low < 16; low++) if (some & (0x8000 >> low)) used.push(high * 16 + low);
  }
  if (used.length === 0) throw broken();
  return Uint8Array.from(used);
}

function choicesFrom(input: BitReader, tables: number): number[] {
  const recent = Array.from({ length: tables }, (_, i) => i);
  const count = input.read(15);
  if (count === 0) throw broken();
  return Array.from({ length: count }, () => {
    let place = 0;
    while (input.read(1) === 1) if (++place >= tables) throw broken();
    const [choice] = recent.splice(place, 1);
    recent.unshift(choice!);
    return choice!;
  });
}

/** Decodes a block's Burrows-Wheeler data: the last column of the sorted rotations. */
function lastColumn(input: BitReader, size: number): Uint8Array {
  const recent = usedBytes(input);
  const end = recent.length + 1;
  const tables = input.read(3);
  if (tables < 2 || tables > 6) throw broken();
  const choices = choicesFrom(input, tables);
  const codes = Array.from({ length: tables }, () => codesFrom(input, end + 1));
  const column = new Uint8Array(size);
  let length = 0;
  let run = 0;
  let digit = 1;
  for (let i = 0; ; i++) {
    const choice = choices[Math.floor(i / GROUP)];
    if (choice === undefined) throw broken();
    const symbol = symbolFrom(input, codes[choice]!);
    if (symbol === RUN_A || symbol === RUN_B) {
      run += digit * (symbol === RUN_A ? 1 : 2);
      digit *= 2;
      if (length + run > size) throw broken();
      continue;
    }
    column.fill(recent[0]!, length, length + run);
    length += run;
    [run, digit] = [0, 1];
    if (symbol === end) return column.subarray(0, length);
    const byte = recent[symbol - 1];
    if (byte === undefined || length >= size) throw broken();
    recent.copyWithin(1, 0, symbol - 1);
    recent[0] = byte;
    column[length++] = byte;
  }
}

/**
 * Inverse Burrows-Wheeler transform of the last column. `first` is the original text's index among the sorted
 * rotations.
 */
function textOf(column: Uint8Array, first: number): Uint8Array {
  const begins = new Int32Array(257);
  for (const byte of column) begins[byte + 1]!++;
  for (let i = 0; i < 256; i++) begins[i + 1]! += begins[i]!;
  const next = new Int32Array(column.length);
  for (let i = 0; i < column.length; i++) next[begins[column[i]!]!++] = i;
  const text = new Uint8Array(column.length);
  let at = next[first]!;
  for (let i = 0; i < text.length; i++) {
    text[i] = column[at]!;
    at = next[at]!;
  }
  return text;
}

/**
 * Undoes bzip2's run-length encoding, in which four equal bytes are followed by a repeat count. Appends the
 * decoded bytes to `out` and returns their CRC.
 */
function addWithRuns(out: Growing, text: Uint8Array): number {
  let crc = -1;
  let equal = 0;
  let before = -1;
  for (const byte of text) {
    const times = equal === 4 ? byte : 1;
    const added = equal === 4 ? before : byte;
    for (let i = 0; i < times; i++) {
      out.byte(added);
      crc = crcWith(crc, added);
    }
    equal = equal === 4 ? 0 : byte === before ? equal + 1 : 1;
    before = equal === 0 ? -1 : byte;
  }
  return ~crc >>> 0;
}

function readBlock(input: BitReader, size: number, out: Growing): number {
  const crc = input.word();
  // Reject "randomized" blocks, an obsolete feature that only bzip2 versions before 1.0 wrote.
  if (input.read(1) === 1) throw broken();
  const first = input.read(24);
  const column = lastColumn(input, size);
  if (first >= column.length) throw broken();
  if (addWithRuns(out, textOf(column, first)) !== crc) throw broken();
  return crc;
}

export const isBzip2 = (data: Uint8Array): boolean =>
  data[0] === 0x42 && data[1] === 0x5a && data[2] === 0x68 && data[3]! >= 0x31 && data[3]! <= 0x39;

/** Decodes a block at a time. Ignores trailing data after the last stream, as bzip2 does. */
export class Bunzip2 extends Unpacker {
  /** The block size of the current stream, or 0 between streams. */
  private size = 0;
  private crc = 0;
  /** Blocks don't end on byte boundaries, so some bits of the input's first byte may be used up. */
  private usedBits = 0;
  /** The number of bits that were searched for the end of the current block. */
  private searchedBits = 0;

  protected step(): Uint8Array | undefined {
    if (this.size === 0) return this.startStream();
    const input = new BitReader(this.input);
    input.read(this.usedBits);
    const a = input.read(24);
    const b = input.read(24);
    if (a === END_MAGIC[0] && b === END_MAGIC[1]) {
      if (input.word() !== this.crc) throw broken();
      this.input = this.input.subarray(Math.ceil(input.bitsRead / 8));
      this.size = this.crc = this.usedBits = 0;
      this.streams++;
      return NO_BYTES;
    }
    if (a !== BLOCK_MAGIC[0] || b !== BLOCK_MAGIC[1]) throw broken();
    if (!this.isEnded && !this.mayHaveBlock()) return undefined;
    const out = new Growing();
    this.crc = crcOfBlocks(this.crc, readBlock(input, this.size, out));
    this.input = this.input.subarray(Math.floor(input.bitsRead / 8));
    this.usedBits = input.bitsRead % 8;
    this.searchedBits = 0;
    return out.bytes();
  }

  /** A block has no length field, and trying to decode it is slow. So this looks for the magic number after it. */
  private mayHaveBlock(): boolean {
    const { input } = this;
    for (let at = Math.max(8, this.searchedBits); at + 32 <= 8 * input.length; at++) {
      const i = at >> 3;
      const word = (input[i]! << 24) | (input[i + 1]! << 16) | (input[i + 2]! << 8) | input[i + 3]!;
      const bits = (word << (at & 7)) >>> 8;
      this.searchedBits = at + 1;
      if (bits === BLOCK_MAGIC[0] || bits === END_MAGIC[0]) return true;
    }
    // No valid block is this long.
    return input.length > 3 * this.size;
  }

  private startStream(): Uint8Array | undefined {
    const { input } = this;
    if (input.length < 4 && !this.isEnded) return undefined;
    if (!isBzip2(input)) {
      if (this.streams === 0) throw new PackingError('bad magic number', 'format');
      this.input = input.slice(0, 4);
      return undefined;
    }
    this.size = 100_000 * (input[3]! - 0x30);
    this.input = input.subarray(4);
    return NO_BYTES;
  }
}

/** Decompresses bzip2 data, or throws a PackingError. */
export const bunzip2 = (data: Uint8Array, bytesMax = Infinity): Uint8Array =>
  unpackAll(new Bunzip2(), data, bytesMax);
