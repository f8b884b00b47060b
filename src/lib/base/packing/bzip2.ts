/**
 * The bzip2 compressor. Its output is byte-identical to that of bzip2 1.0, except for input that is periodic
 * from start to end.
 */
import { NO_BYTES } from '../bytes.ts';
import { codeLengths, codesOf } from './bzip2-code-lengths.ts';
import {
  BLOCK_MAGIC,
  crcOfBlocks,
  crcWith,
  END_MAGIC,
  GROUP,
  RUN_A,
  RUN_B,
} from './bzip2-format.ts';
import { sortedRotations } from './rotations.ts';

/** Maximum Huffman code length that this compressor writes, in bits. Decompressors accept longer codes. */
const CODE_MAX = 17;
const ROUNDS = 4;
const RUN_MAX = 255;

/** Writes bits, most significant first. */
class BitWriter {
  /** Empty between two blocks, since clones would share it. */
  private bytes = NO_BYTES;
  private length = 0;
  private held = 0;
  private count = 0;

  /** Writes up to 24 bits. */
  write(value: number, bits: number): void {
    this.held = (this.held << bits) | value;
    this.count += bits;
    while (this.count >= 8) {
      this.count -= 8;
      this.byte((this.held >>> this.count) & 0xff);
    }
    this.held &= (1 << this.count) - 1;
  }

  word(value: number): void {
    this.write(value >>> 16, 16);
    this.write(value & 0xffff, 16);
  }

  private byte(value: number): void {
    if (this.length === this.bytes.length) {
      const larger = new Uint8Array(2 * this.length + 4096);
      larger.set(this.bytes);
      this.bytes = larger;
    }
    this.bytes[this.length++] = value;
  }

  /** Removes and returns the whole bytes. With `isLast`, the last byte is padded. */
  take(isLast: boolean): Uint8Array {
    if (isLast && this.count > 0) this.write(0, 8 - this.count);
    const bytes = this.bytes.slice(0, this.length);
    this.bytes = NO_BYTES;
    this.length = 0;
    return bytes;
  }
}

interface Block {
  readonly text: Uint8Array;
  readonly crc: number;
}

/** Splits data into blocks of at most `size` bytes, encoding runs of four or more as four bytes and a count. */
function* blocksOf(data: Uint8Array, size: number): Generator<Block> {
  const text = new Uint8Array(size + 24);
  let length = 0;
  let crc = -1;
  for (let at = 0; at < data.length;) {
    const byte = data[at]!;
    let run = 1;
    while (run < RUN_MAX && data[at + run] === byte) run++;
    at += run;
    for (let i = 0; i < run; i++) crc = crcWith(crc, byte);
    for (let i = 0; i < Math.min(run, 4); i++) text[length++] = byte;
    if (run >= 4) text[length++] = run - 4;
    if (length < size && at < data.length) continue;
    yield { text: text.slice(0, length), crc: ~crc >>> 0 };
    length = 0;
    crc = -1;
  }
}

/**
 * Move-to-front transform, with runs of index 0 encoded as numbers. The last symbol marks the end of the
 * block.
 */
function movedToFront(last: Uint8Array, used: readonly number[]): number[] {
  const recent = Uint8Array.from(used);
  const symbols: number[] = [];
  let run = 0;
  const endRun = () => {
    for (; run > 0; run = (run - 1) >> 1) symbols.push(run & 1 ? RUN_A : RUN_B);
  };
  for (const byte of last) {
    const place = recent.indexOf(byte);
    if (place === 0) {
      run++;
      continue;
    }
    endRun();
    symbols.push(place + 1);
    recent.copyWithin(1, 0, place);
    recent[0] = byte;
  }
  endRun();
  symbols.push(used.length + 1);
  return symbols;
}

function counted(symbols: readonly number[], alphabet: number): number[] {
  const counts: number[] = Array.from({ length: alphabet }, () => 0);
  for (const symbol of symbols) counts[symbol]!++;
  return counts;
}

/** Initial tables: each favors a slice of the alphabet, and the slices have equal total frequency. */
function firstTables(symbols: readonly number[], alphabet: number): number[][] {
  const count = [200, 600, 1200, 2400].filter((length) => symbols.length >= length).length + 2;
  const frequencies = counted(symbols, alphabet);
  const tables: number[][] = [];
  let left = symbols.length;
  let begin = 0;
  for (let part = count; part > 0; part--) {
    const wanted = Math.floor(left / part);
    let end = begin;
    let sum = 0;
    while (sum < wanted && end < alphabet) sum += frequencies[end++]!;
    if (end - 1 > begin && part !== count && part !== 1 && (count - part) % 2 === 1)
      sum -= frequencies[--end]!;
    tables[part - 1] = frequencies.map((_, i) => (i >= begin && i < end ? 0 : 15));
    begin = end;
    left -= sum;
  }
  return tables;
}

/** Returns the Huffman tables, and the table selected for each group of symbols. */
function bestTables(symbols: readonly number[], alphabet: number): [number[][], number[]] {
  let tables = firstTables(symbols, alphabet);
  let choices: number[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    const frequencies = tables.map((table) => table.map(() => 0));
    choices = [];
    for (let begin = 0; begin < symbols.length; begin += GROUP) {
      const end = Math.min(begin + GROUP, symbols.length);
      let best = 0;
      let least = Infinity;
      for (const [number, table] of tables.entries()) {
        let cost = 0;
        for (let i = begin; i < end; i++) cost += table[symbols[i]!]!;
        if (cost < least) [best, least] = [number, cost];
      }
      choices.push(best);
      for (let i = begin; i < end; i++) frequencies[best]![symbols[i]!]!++;
    }
    tables = frequencies.map((some) => codeLengths(some, CODE_MAX));
  }
  return [tables, choices];
}

function writeUsed(out: BitWriter, used: readonly number[]): void {
  const groups = Array.from({ length: 16 }, (_, high) => used.filter((byte) => byte >> 4 === high));
  for (const group of groups) out.write(group.length > 0 ? 1 : 0, 1);
  for (const group of groups) {
    if (group.length === 0) continue;
    for (let low = 0; low < 16; low++) out.write(group.some((b) => (b & 15) === low) ? 1 : 0, 1);
  }
}

function writeChoices(out: BitWriter, choices: readonly number[], tables: number): void {
  const recent = Array.from({ length: tables }, (_, i) => i);
  for (const choice of choices) {
    const place = recent.indexOf(choice);
    recent.splice(place, 1);
    recent.unshift(choice);
    out.write((1 << (place + 1)) - 2, place + 1);
  }
}

function writeLengths(out: BitWriter, lengths: readonly number[]): void {
  let now = lengths[0]!;
  out.write(now, 5);
  for (const length of lengths) {
    for (; now < length; now++) out.write(2, 2);
    for (; now > length; now--) out.write(3, 2);
    out.write(0, 1);
  }
}

function writeBlock(out: BitWriter, { text, crc }: Block): void {
  for (const part of BLOCK_MAGIC) out.write(part, 24);
  out.word(crc);
  out.write(0, 1);
  const order = sortedRotations(text);
  out.write(order.indexOf(0), 24);
  const last = new Uint8Array(text.length);
  for (let i = 0; i < last.length; i++) last[i] = text[(order[i]! || last.length) - 1]!;
  const used = [...new Set(text)].sort((a, b) => a - b);
  writeUsed(out, used);
  const symbols = movedToFront(last, used);
  const [tables, choices] = bestTables(symbols, used.length + 2);
  out.write(tables.length, 3);
  out.write(choices.length, 15);
  writeChoices(out, choices, tables.length);
  for (const table of tables) writeLengths(out, table);
  const codes = tables.map(codesOf);
  for (const [i, symbol] of symbols.entries()) {
    const table = choices[Math.floor(i / GROUP)]!;
    out.write(codes[table]![symbol]!, tables[table]![symbol]!);
  }
}

export class Bzip2Packing {
  private readonly level: number;
  private readonly out = new BitWriter();
  private crc = 0;
  private isStarted = false;

  /** `level` is 1 to 9: the size of a block in units of 100,000 bytes. */
  constructor(level: number) {
    this.level = level;
  }

  pack(data: Uint8Array, isLast: boolean): Uint8Array {
    const { out, level } = this;
    if (!this.isStarted) out.word(0x425a6830 + level);
    this.isStarted = true;
    for (const block of blocksOf(data, 100_000 * level - 19)) {
      this.crc = crcOfBlocks(this.crc, block.crc);
      writeBlock(out, block);
    }
    if (isLast) {
      for (const part of END_MAGIC) out.write(part, 24);
      out.word(this.crc);
    }
    return out.take(isLast);
  }
}

export const bzip2 = (data: Uint8Array, level = 9): Uint8Array =>
  new Bzip2Packing(level).pack(data, true);
