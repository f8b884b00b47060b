/**
 * The xz decompressor, for a single stream or several concatenated ones.
 *
 * Known differences: SHA-256 checks are not verified, and architecture-specific (BCJ) filters are rejected.
 */
import { crc32, crc64 } from './checks';
import { Growing } from './growing';
import { LzmaModel } from './lzma-model';
import { PackingError } from './packing-error';
import { RangeReader } from './range-coder';
import {
  CHECK_LENGTHS,
  CRC32,
  CRC64,
  END,
  END_MAGIC,
  isXz,
  LZMA2,
  PACKED,
  padded,
  PLAIN,
  PLAIN_AND_FORGET,
} from './xz-format';

const corrupt = () => new PackingError('Compressed data is corrupt');

class ByteReader {
  constructor(
    readonly data: Uint8Array,
    public at = 0,
  ) {}

  byte(): number {
    if (this.at >= this.data.length) throw new PackingError('Unexpected end of input');
    return this.data[this.at++]!;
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

/**
 * Decodes one LZMA2 chunk until `out` has `end` bytes. `begin` is the offset in `out` at which the current
 * dictionary starts.
 */
function readPacked(
  coder: RangeReader,
  model: LzmaModel,
  out: Growing,
  begin: number,
  end: number,
): void {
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
    if (distance > at || out.length + length > end) throw corrupt();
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

function readLzma2(input: ByteReader, out: Growing): void {
  let begin = out.length;
  let model: LzmaModel | undefined;
  for (;;) {
    const control = input.byte();
    if (control === END) return;
    if (control === PLAIN_AND_FORGET || control === PLAIN) {
      if (control === PLAIN_AND_FORGET) begin = out.length;
      const length = input.big(2) + 1;
      if (input.at + length > input.data.length) throw new PackingError('Unexpected end of input');
      out.add(input.data.subarray(input.at, input.at + length));
      input.at += length;
      continue;
    }
    if (control < PACKED) throw corrupt();
    const length = (control & 0x1f) * 65536 + input.big(2) + 1;
    const packed = input.big(2) + 1;
    const reset = (control >> 5) & 3;
    if (reset === 3) begin = out.length;
    if (reset >= 2) model = settingsFrom(input.byte());
    else if (reset === 1 && model) model = new LzmaModel(model.settings);
    if (!model) throw corrupt();
    if (input.at + packed > input.data.length) throw new PackingError('Unexpected end of input');
    const coder = new RangeReader(input.data, input.at, input.at + packed);
    readPacked(coder, model, out, begin, out.length + length);
    input.at += packed;
  }
}

/** Reads a block header. LZMA2 is the only supported filter. */
function readBlockHeader(input: ByteReader): void {
  const from = input.at;
  const end = from + 4 * input.byte();
  const flags = input.byte();
  if (flags & 0x40) input.number();
  if (flags & 0x80) input.number();
  const filter = input.number();
  if ((flags & 3) !== 0 || filter !== LZMA2)
    throw new PackingError('Unsupported filter chain or filter options');
  input.at = end;
  input.checked(from);
}

function readCheck(input: ByteReader, kind: number, data: Uint8Array): void {
  const length = CHECK_LENGTHS[kind]!;
  const own = input.data.subarray(input.at, input.at + length);
  if (own.length < length) throw new PackingError('Unexpected end of input');
  input.at += length;
  if (kind === CRC32 && new ByteReader(own).little32() !== crc32(data)) throw corrupt();
  if (kind === CRC64 && crc64(data).some((byte, i) => byte !== own[i])) throw corrupt();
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

/** Decompresses xz data. Throws a PackingError with xz's error message if it is invalid. */
export function unxz(data: Uint8Array, bytesMax = Infinity): Uint8Array {
  if (!isXz(data)) throw new PackingError('File format not recognized');
  const out = new Growing(bytesMax);
  const input = new ByteReader(data);
  while (input.at < data.length) {
    if (!isXz(data.subarray(input.at))) throw corrupt();
    input.at += 6;
    const kind = input.big(2);
    if (kind > 15) throw new PackingError('Unsupported options');
    input.at -= 2;
    const flags = input.at;
    input.at += 2;
    input.checked(flags);
    while (data[input.at] !== 0) {
      readBlockHeader(input);
      const begin = input.at;
      const from = out.length;
      readLzma2(input, out);
      input.at = begin + padded(input.at - begin);
      readCheck(input, kind, out.data.subarray(from, out.length));
    }
    const index = input.at++;
    readIndex(input, index, kind);
    while (data[input.at] === 0) input.at++;
  }
  return out.bytes();
}
