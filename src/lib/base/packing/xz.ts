/**
 * The xz compressor, using LZMA2 and a CRC-64 check.
 *
 * Known difference: it searches for matches less thoroughly than xz, so files are slightly larger.
 */
import { concatBytes } from '../bytes.ts';
import { crc32, crc64 } from './checks.ts';
import { LENGTH_MAX, LzmaModel } from './lzma-model.ts';
import { RangeWriter } from './range-coder.ts';
import {
  CRC64,
  END_MAGIC,
  LZMA2,
  MAGIC,
  PACKED,
  padded,
  PLAIN,
  PLAIN_AND_FORGET,
} from './xz-format.ts';

const SETTINGS = { before: 3, letterPosition: 0, position: 2 };
const SETTINGS_BYTE = (SETTINGS.position * 5 + SETTINGS.letterPosition) * 9 + SETTINGS.before;
/** Dictionary size, the maximum match distance: 8 MiB, encoded as the byte 0x16. */
const WINDOW = 1 << 23;
const WINDOW_BYTE = 0x16;
/**
 * Maximum compressed size of an LZMA2 chunk, less a margin for the last match or literal, which may
 * overshoot.
 */
const PIECE_PACKED = 65536 - 64;
const PIECE_PLAIN = 2 ** 21 - LENGTH_MAX;
/** Maximum number of earlier positions to try when searching for a match. */
const TRIES = 48;
const HASH_BITS = 16;

/** Hash chains of the earlier positions where the next three bytes occurred. */
class MatchPositions {
  readonly data: Uint8Array;
  private readonly latest = new Int32Array(1 << HASH_BITS).fill(-1);
  private readonly earlier: Int32Array;
  private known = 0;

  constructor(data: Uint8Array) {
    this.data = data;
    this.earlier = new Int32Array(data.length);
  }

  private hash(at: number): number {
    const { data } = this;
    const word = data[at]! | (data[at + 1]! << 8) | (data[at + 2]! << 16);
    return Math.imul(word, 0x9e3779b1) >>> (32 - HASH_BITS);
  }

  /** Adds all input positions before `at` to the hash chains that are used to find matches. */
  learn(at: number): void {
    for (; this.known < at; this.known++) {
      const hash = this.hash(this.known);
      this.earlier[this.known] = this.latest[hash]!;
      this.latest[hash] = this.known;
    }
  }

  /** Returns the longest match as its length and its distance minus one. */
  longest(at: number): readonly [number, number] {
    this.learn(at);
    let best = 0;
    let found = 0;
    let from = this.latest[this.hash(at)]!;
    for (let tries = TRIES; tries > 0 && from >= 0 && at - from <= WINDOW; tries--) {
      const length = this.common(at, from);
      if (length > best) [best, found] = [length, at - from - 1];
      if (length === LENGTH_MAX) break;
      from = this.earlier[from]!;
    }
    return [best, found];
  }

  common(at: number, from: number): number {
    const { data } = this;
    const max = Math.min(LENGTH_MAX, data.length - at);
    let length = 0;
    while (length < max && data[from + length] === data[at + length]) length++;
    return length;
  }
}

/**
 * One LZMA encoding step, either a match or a literal: the index of a recently used match distance (-1 for a
 * new distance), the distance minus one, and the match length. A literal has length 0.
 */
type Step = readonly [known: number, distance: number, length: number];

/**
 * Chooses a match or a literal for position `at`. In order of preference (fewest output bits first): a match at a
 * recently used distance, a match at a new distance, a literal.
 */
function stepAt(places: MatchPositions, model: LzmaModel, at: number): Step {
  let known: Step = [0, 0, 0];
  for (const [i, distance] of model.distances.entries()) {
    const length = distance < at ? places.common(at, at - distance - 1) : 0;
    if (length > known[2]) known = [i, distance, length];
  }
  const [length, distance] = places.longest(at);
  if (known[2] >= 2 && known[2] + 2 >= length) return known;
  // Three literals cost less than a distant three-byte match.
  if (length >= 4 || (length === 3 && distance < 1 << 14)) {
    const [next] = places.longest(at + 1);
    if (next <= length + 1) return [-1, distance, length];
  }
  return known[0] === 0 && known[2] === 1 ? known : [0, 0, 0];
}

/**
 * Flags that tell an LZMA2 decoder what to reset before a chunk. `FORGET_ALL` resets the dictionary, the
 * properties and the probabilities. `FORGET_SETTINGS` keeps the dictionary.
 */
const FORGET_ALL = 0x60;
const FORGET_SETTINGS = 0x40;

/** Encodes one chunk starting at `begin`; returns its end position and its compressed bytes. */
function pieceFrom(
  places: MatchPositions,
  model: LzmaModel,
  begin: number,
): readonly [number, Uint8Array] {
  const { data } = places;
  const coder = new RangeWriter();
  let at = begin;
  while (at < data.length && at - begin < PIECE_PLAIN && coder.length < PIECE_PACKED) {
    const [known, distance, length] = stepAt(places, model, at);
    model.match(coder, at, length === 0 ? 0 : 1);
    if (length > 0) at += model.repetition(coder, at, known, distance, length);
    else {
      const expected = data[at - 1 - model.distances[0]] ?? 0;
      model.letter(coder, at, data[at - 1] ?? 0, expected, data[at]!);
      at++;
    }
  }
  return [at, coder.end()];
}

function lzma2(data: Uint8Array): Uint8Array {
  const parts: Uint8Array[] = [];
  const places = new MatchPositions(data);
  let model = new LzmaModel(SETTINGS);
  let forget = FORGET_ALL;
  for (let at = 0; at < data.length;) {
    const [end, packed] = pieceFrom(places, model, at);
    const plain = data.subarray(at, end);
    const length = plain.length - 1;
    const size = packed.length - 1;
    at = end;
    if (size >= length) {
      // The chunk didn't shrink, so store it uncompressed. Then reset the model, because the decoder never
      // sees the probability updates from the discarded attempt.
      const control = forget === FORGET_ALL ? PLAIN_AND_FORGET : PLAIN;
      parts.push(Uint8Array.of(control, length >> 8, length & 0xff), plain);
      model = new LzmaModel(SETTINGS);
      forget = FORGET_SETTINGS;
      continue;
    }
    const control = PACKED | forget | (length >> 16);
    const head = [control, (length >> 8) & 0xff, length & 0xff, size >> 8, size & 0xff];
    parts.push(Uint8Array.from(forget ? [...head, SETTINGS_BYTE] : head), packed);
    forget = 0;
  }
  return concatBytes([...parts, new Uint8Array(1)]);
}

function little32(value: number): number[] {
  return [value & 0xff, (value >>> 8) & 0xff, (value >>> 16) & 0xff, value >>> 24];
}

/** Pads with zeros to a multiple of four, then appends the checksum. */
function checked(bytes: readonly number[]): Uint8Array {
  const whole = new Uint8Array(padded(bytes.length));
  whole.set(bytes);
  return concatBytes([whole, Uint8Array.from(little32(crc32(whole)))]);
}

/** Encodes a varint: seven bits per byte, least significant first. */
function number(value: number): number[] {
  return value < 128 ? [value] : [(value % 128) + 128, ...number(Math.floor(value / 128))];
}

const FLAGS = [0, CRC64];
const checkOf = (bytes: readonly number[]) => little32(crc32(Uint8Array.from(bytes)));

/** Writes one stream, with an independent block for each call. */
export class XzPacking {
  private start = [...MAGIC, ...FLAGS, ...checkOf(FLAGS)];
  private readonly sizes: number[] = [];

  pack(data: Uint8Array, isLast: boolean): Uint8Array {
    const { sizes } = this;
    const parts: Uint8Array[] = [Uint8Array.from(this.start)];
    this.start = [];
    if (data.length > 0) {
      const header = checked([2, 0, LZMA2, 1, WINDOW_BYTE, 0, 0, 0]);
      const packed = lzma2(data);
      const gap = new Uint8Array(padded(packed.length) - packed.length);
      parts.push(header, packed, gap, crc64(data));
      sizes.push(header.length + packed.length + 8, data.length);
    }
    if (isLast) {
      const index = checked([0, ...number(sizes.length / 2), ...sizes.flatMap(number)]);
      const end = [...little32(index.length / 4 - 1), ...FLAGS];
      parts.push(index, Uint8Array.from([...checkOf(end), ...end, ...END_MAGIC]));
    }
    return concatBytes(parts);
  }
}

export const xz = (data: Uint8Array): Uint8Array => new XzPacking().pack(data, true);
