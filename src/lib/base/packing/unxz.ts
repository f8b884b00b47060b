/**
 * The xz decompressor, for a single stream or several concatenated ones.
 *
 * Known differences: SHA-256 checks are not verified, and architecture-specific (BCJ) filters are rejected.
 */
import { NO_BYTES } from '../bytes.ts';
import { crc32, crc64 } from './checks.ts';
import type { Growing } from './growing.ts';
import { Dictionary } from './lzma-dictionary.ts';
import { LzmaModel } from './lzma-model.ts';
import { PackingError } from './packing-error.ts';
import { RangeReader } from './range-coder.ts';
import { InputEnded, unpackAll, Unpacker } from './unpacker.ts';
import {
  CHECK_LENGTHS,
  CRC32,
  CRC64,
  END,
  END_MAGIC,
  isXz,
  LZMA2,
  MAGIC,
  PACKED,
  padded,
  PLAIN,
  PLAIN_AND_FORGET,
} from './xz-format.ts';

/** The code of 256 MiB, four times the dictionary of `xz -9`. Matches from further back count as corrupt. */
const DICTIONARY_CODE_MAX = 32;

const corrupt = () => new PackingError('Compressed data is corrupt');
const ended = () => new InputEnded('Unexpected end of input');

class ByteReader {
  readonly data: Uint8Array;
  public at: number;

  constructor(data: Uint8Array, at = 0) {
    this.data = data;
    this.at = at;
  }

  byte(): number {
    if (this.at >= this.data.length) throw ended();
    return this.data[this.at++]!;
  }

  bytes(count: number): Uint8Array {
    if (this.at + count > this.data.length) throw ended();
    this.at += count;
    return this.data.subarray(this.at - count, this.at);
  }

  big(bytes: number): number {
    let value = 0;
    for (let i = 0; i < bytes; i++) value = value * 256 + this.byte();
    return value;
  }

  little32(): number {
    let value = 0;
    for (let i = 0; i < 4; i++) value += this.byte() * 2 ** (8 * i);
    return value;
  }

  /** Reads a varint: seven bits per byte, least significant first. */
  number(): number {
    let value = 0;
    for (let i = 0; i < 7; i++) {
      const byte = this.byte();
      value += (byte & 0x7f) * 128 ** i;
      if (byte < 0x80) return value;
    }
    throw corrupt();
  }

  /** Reads a CRC-32 and verifies it against the bytes from offset `from` up to the checksum itself. */
  checked(from: number): void {
    const own = crc32(this.data.subarray(from, this.at));
    if (this.little32() !== own) throw corrupt();
  }
}

/** Decodes one LZMA2 chunk of `count` bytes, and appends it to `out`, the dictionary's buffer. */
function readPacked(
  coder: RangeReader,
  model: LzmaModel,
  { position, size }: Dictionary,
  out: Growing,
  count: number,
): void {
  const begin = out.length - position;
  const end = out.length + count;
  while (out.length < end) {
    const at = out.length - begin;
    const expected = () => out.data[out.length - 1 - model.distances[0]]!;
    if (!model.match(coder, at, 0)) {
      const before = at === 0 ? 0 : out.data[out.length - 1]!;
      out.byte(model.letter(coder, at, before, model.state < 7 ? 0 : expected(), 0));
      continue;
    }
    const length = model.repetition(coder, at, 0, 0, 0);
    const distance = model.distances[0] + 1;
    if (distance > Math.min(at, size) || out.length + length > end) throw corrupt();
    out.repeat(distance, length);
  }
}

function settingsFrom(byte: number): LzmaModel {
  if (byte >= 9 * 5 * 5) throw corrupt();
  const settings = {
    before: byte % 9,
    letterPosition: Math.floor(byte / 9) % 5,
    position: Math.floor(byte / 45),
  };
  if (settings.before + settings.letterPosition > 4) throw corrupt();
  return new LzmaModel(settings);
}

/** Reads a block header, and returns its dictionary size. LZMA2 is the only supported filter. */
function readBlockHeader(input: ByteReader): number {
  const from = input.at;
  const end = from + 4 * input.byte();
  const flags = input.byte();
  if (flags & 0x40) input.number();
  if (flags & 0x80) input.number();
  const filter = input.number();
  if ((flags & 3) !== 0 || filter !== LZMA2)
    throw new PackingError('Unsupported filter chain or filter options');
  const size = Math.min(input.big(2) & 0x3f, DICTIONARY_CODE_MAX);
  input.at = end;
  input.checked(from);
  return (2 + (size & 1)) << ((size >> 1) + 11);
}

/** Reads the block index at the end of a stream, and the footer after it. */
function readIndex(input: ByteReader, from: number, kind: number): void {
  for (let left = 2 * input.number(); left > 0; left--) input.number();
  input.at = from + padded(input.at - from);
  input.checked(from);
  const length = input.at - from;
  const check = input.little32();
  const end = input.at;
  const isWhole = input.little32() === length / 4 - 1 && input.big(2) === kind;
  if (crc32(input.data.subarray(end, input.at)) !== check || !isWhole) throw corrupt();
  for (const byte of END_MAGIC) if (input.byte() !== byte) throw corrupt();
}

interface Block {
  dictionary: Dictionary;
  model?: LzmaModel;
  packedBytes: number;
  crc32: number;
  crc64: Uint8Array;
}

/** Decodes an LZMA2 chunk at a time. Its errors have xz's messages. */
export class Unxz extends Unpacker {
  /** The current stream's kind of check, or undefined between streams. */
  private kind: number | undefined;
  private block: Block | undefined;

  protected step(): Uint8Array | undefined {
    const input = new ByteReader(this.input);
    let piece: Uint8Array | undefined = NO_BYTES;
    if (this.kind === undefined) piece = this.startStream(input);
    else if (!this.block) this.startBlock(input, this.kind);
    else if (this.input[0] === END) this.endBlock(input, this.block);
    else piece = this.readChunk(input, this.block);
    this.input = this.input.subarray(input.at);
    return piece;
  }

  private startStream(input: ByteReader): Uint8Array | undefined {
    const isFirst = this.streams === 0;
    if (!isFirst) while (input.data[input.at] === 0) input.at++;
    const rest = input.data.subarray(input.at);
    if (this.isEnded ? rest.length === 0 && !isFirst : rest.length < MAGIC.length) return undefined;
    if (!isXz(rest))
      throw isFirst ? new PackingError('File format not recognized', 'format') : corrupt();
    input.at += MAGIC.length;
    const kind = input.big(2);
    if (kind > 15) throw new PackingError('Unsupported options');
    input.checked(input.at - 2);
    this.kind = kind;
    return NO_BYTES;
  }

  private startBlock(input: ByteReader, kind: number): void {
    if (input.data[0] === 0) {
      readIndex(input, input.at++, kind);
      this.kind = undefined;
      this.streams++;
      return;
    }
    const dictionary = new Dictionary(readBlockHeader(input));
    this.block = { dictionary, packedBytes: 0, crc32: 0, crc64: crc64(NO_BYTES) };
  }

  private readChunk(input: ByteReader, block: Block): Uint8Array {
    const control = input.byte();
    const isPacked = control >= PACKED;
    if (!isPacked && control !== PLAIN && control !== PLAIN_AND_FORGET) throw corrupt();
    const count = (isPacked ? control & 0x1f : 0) * 65536 + input.big(2) + 1;
    const length = isPacked ? input.big(2) + 1 : count;
    const reset = isPacked ? (control >> 5) & 3 : 0;
    const fresh = reset >= 2 ? settingsFrom(input.byte()) : undefined;
    const data = input.bytes(length);
    if (reset === 3 || control === PLAIN_AND_FORGET)
      block.dictionary = new Dictionary(block.dictionary.size);
    if (fresh) block.model = fresh;
    else if (reset === 1 && block.model) block.model = new LzmaModel(block.model.settings);
    const { dictionary, model } = block;
    const piece = dictionary.extend((out) => {
      if (!isPacked) return out.add(data);
      if (!model) throw corrupt();
      readPacked(new RangeReader(data, 0, length), model, dictionary, out, count);
    });
    block.packedBytes += input.at;
    if (this.kind === CRC32) block.crc32 = crc32(piece, block.crc32);
    if (this.kind === CRC64) block.crc64 = crc64(piece, block.crc64);
    return piece;
  }

  private endBlock(input: ByteReader, block: Block): void {
    input.at = padded(block.packedBytes + 1) - block.packedBytes;
    const own = input.bytes(CHECK_LENGTHS[this.kind!]!);
    if (this.kind === CRC32 && new ByteReader(own).little32() !== block.crc32) throw corrupt();
    if (this.kind === CRC64 && block.crc64.some((byte, i) => byte !== own[i])) throw corrupt();
    this.block = undefined;
  }
}

/** Decompresses xz data, or throws a PackingError. */
export const unxz = (data: Uint8Array, bytesMax = Infinity): Uint8Array =>
  unpackAll(new Unxz(), data, bytesMax);
