/**
 * The LZMA probability model, shared by the encoder and the decoder. Both run the same code with a different
 * `BitCoder`: the encoder's writes the value passed to it, and the decoder's returns a value read from the
 * compressed input.
 */

export interface BitCoder {
  /** Codes one bit; `odds[at]` is the probability of a zero. */
  bit(odds: Uint16Array, at: number, value: number): number;
  /** Codes direct (equiprobable) bits, most significant first. */
  plain(bits: number, value: number): number;
}

/** A probability of one half. */
const EVEN = 1024;
const STATES = 12;
const POSITIONS = 16;
const SLOTS_WITH_ODDS = 14;
export const LENGTH_MIN = 2;
export const LENGTH_MAX = 273;

const evenOdds = (count: number) => new Uint16Array(count).fill(EVEN);

/** Bit tree, most significant bit first. Each bit's probability depends on the preceding bits. */
function tree(coder: BitCoder, odds: Uint16Array, at: number, bits: number, value: number): number {
  let node = 1;
  for (let bit = bits - 1; bit >= 0; bit--)
    node = 2 * node + coder.bit(odds, at + node, (value >>> bit) & 1);
  return node - (1 << bits);
}

/** Bit tree, least significant bit first. */
function reverseTree(
  coder: BitCoder,
  odds: Uint16Array,
  at: number,
  bits: number,
  value: number,
): number {
  let node = 1;
  let found = 0;
  for (let bit = 0; bit < bits; bit++) {
    const own = coder.bit(odds, at + node, (value >>> bit) & 1);
    node = 2 * node + own;
    found |= own << bit;
  }
  return found;
}

class Lengths {
  private readonly choice = evenOdds(2);
  private readonly low = evenOdds(POSITIONS * 8);
  private readonly middle = evenOdds(POSITIONS * 8);
  private readonly high = evenOdds(256);

  code(coder: BitCoder, position: number, length: number): number {
    const value = length - LENGTH_MIN;
    if (coder.bit(this.choice, 0, value < 8 ? 0 : 1) === 0)
      return LENGTH_MIN + tree(coder, this.low, position * 8, 3, value);
    if (coder.bit(this.choice, 1, value < 16 ? 0 : 1) === 0)
      return LENGTH_MIN + 8 + tree(coder, this.middle, position * 8, 3, value - 8);
    return LENGTH_MIN + 16 + tree(coder, this.high, 0, 8, value - 16);
  }
}

/** The six-bit distance slot, which encodes the distance's bit length and its second-highest bit. */
function slotOf(distance: number): number {
  if (distance < 4) return distance;
  const bits = 31 - Math.clz32(distance);
  return 2 * bits + ((distance >>> (bits - 1)) & 1);
}

export interface LzmaSettings {
  /** Number of bits of the previous byte that form a literal's context (lc). */
  readonly before: number;
  /** Number of position bits in the context of a literal (lp), and of everything else (pb). */
  readonly letterPosition: number;
  readonly position: number;
}

export class LzmaModel {
  readonly settings: LzmaSettings;
  /**
   * The LZMA state, which summarizes the most recent symbols: 0 to 6 after a literal, higher after a match.
   */
  state = 0;
  /** The most recent match distances, each minus one, latest first. */
  distances: [number, number, number, number] = [0, 0, 0, 0];

  private readonly isMatch = evenOdds(STATES * POSITIONS);
  private readonly isRepeated = evenOdds(STATES);
  private readonly isOlder = evenOdds(STATES * 3);
  private readonly isLong = evenOdds(STATES * POSITIONS);
  private readonly slots = evenOdds(4 * 64);
  private readonly special = evenOdds(SLOTS_WITH_ODDS * 32);
  private readonly align = evenOdds(16);
  private readonly lengths = new Lengths();
  private readonly repeatedLengths = new Lengths();
  private readonly letters: Uint16Array;

  constructor(settings: LzmaSettings) {
    this.settings = settings;
    this.letters = evenOdds(0x300 << (settings.before + settings.letterPosition));
  }

  private place(at: number): number {
    return this.state * POSITIONS + (at & ((1 << this.settings.position) - 1));
  }

  /** Encodes or decodes the bit that says whether a match or a literal comes next. */
  match(coder: BitCoder, at: number, value: number): boolean {
    return coder.bit(this.isMatch, this.place(at), value) === 1;
  }

  /**
   * Encodes or decodes a literal byte. `expected` is the byte that would have continued the last match. LZMA uses
   * its bits as context for a literal that directly follows a match.
   */
  letter(coder: BitCoder, at: number, before: number, expected: number, value: number): number {
    const { settings, letters, state } = this;
    const position = at & ((1 << settings.letterPosition) - 1);
    const odds = 0x300 * ((position << settings.before) + (before >> (8 - settings.before)));
    this.state = state < 4 ? 0 : state < 10 ? state - 3 : state - 6;
    if (state < 7) return tree(coder, letters, odds, 8, value);
    let node = 1;
    let isAsExpected = true;
    for (let bit = 7; bit >= 0; bit--) {
      const guess = (expected >> bit) & 1;
      const own = coder.bit(
        letters,
        odds + node + (isAsExpected ? 0x100 + 0x100 * guess : 0),
        (value >> bit) & 1,
      );
      node = 2 * node + own;
      isAsExpected &&= own === guess;
    }
    return node - 0x100;
  }

  /**
   * Encodes or decodes a match. Returns its length and stores its distance in `distances[0]`. When encoding,
   * `known` is the index of a recently used distance, or -1 to encode `distance` as a new one.
   */
  repetition(coder: BitCoder, at: number, known: number, distance: number, length: number): number {
    const { state, distances: last } = this;
    const position = at & ((1 << this.settings.position) - 1);
    if (coder.bit(this.isRepeated, state, known < 0 ? 0 : 1) === 0) {
      const found = this.lengths.code(coder, position, length);
      this.distances = [this.distance(coder, found, distance), last[0], last[1], last[2]];
      this.state = state < 7 ? 7 : 10;
      return found;
    }
    if (coder.bit(this.isOlder, state, known === 0 ? 0 : 1) === 0) {
      if (coder.bit(this.isLong, this.place(at), length === 1 ? 0 : 1) === 0) {
        this.state = state < 7 ? 9 : 11;
        return 1;
      }
    } else if (coder.bit(this.isOlder, STATES + state, known === 1 ? 0 : 1) === 0) {
      this.distances = [last[1], last[0], last[2], last[3]];
    } else if (coder.bit(this.isOlder, 2 * STATES + state, known === 2 ? 0 : 1) === 0) {
      this.distances = [last[2], last[0], last[1], last[3]];
    } else this.distances = [last[3], last[0], last[1], last[2]];
    this.state = state < 7 ? 8 : 11;
    return this.repeatedLengths.code(coder, position, length);
  }

  private distance(coder: BitCoder, length: number, value: number): number {
    const kind = Math.min(length - LENGTH_MIN, 3);
    const slot = tree(coder, this.slots, kind * 64, 6, slotOf(value));
    if (slot < 4) return slot;
    const bits = (slot >> 1) - 1;
    const base = (2 | (slot & 1)) * 2 ** bits;
    const rest = value - base;
    if (slot < SLOTS_WITH_ODDS)
      return base + reverseTree(coder, this.special, slot * 32, bits, rest);
    const high = coder.plain(bits - 4, Math.floor(rest / 16));
    return base + high * 16 + reverseTree(coder, this.align, 0, 4, rest & 15);
  }
}
