/**
 * LZMA's range coder, an arithmetic coder in which likely bits take less space than unlikely ones.
 * Probabilities are out of 2048 and adapt after each bit.
 */
import type { BitCoder } from './lzma-model.ts';
import { Growing } from './growing.ts';
import { PackingError } from './packing-error.ts';

const ODDS_BITS = 11;
const SPEED = 5;
const LEAST = 1 << 24;

export class RangeReader implements BitCoder {
  private readonly data: Uint8Array;
  private at: number;
  private readonly end: number;
  private range = -1 >>> 0;
  private code = 0;

  constructor(data: Uint8Array, at: number, end: number) {
    this.data = data;
    this.at = at;
    this.end = end;
    // Read five bytes into the 32-bit code. The first byte of a range-coded stream is always zero.
    for (let i = 0; i < 5; i++) this.code = ((this.code << 8) | this.next()) >>> 0;
  }

  private next(): number {
    if (this.at >= this.end) throw new PackingError('Compressed data is corrupt');
    return this.data[this.at++]!;
  }

  bit(odds: Uint16Array, at: number): number {
    const chance = odds[at]!;
    const bound = (this.range >>> ODDS_BITS) * chance;
    let bit = 0;
    if (this.code < bound) {
      this.range = bound;
      odds[at] = chance + ((2048 - chance) >> SPEED);
    } else {
      bit = 1;
      this.range -= bound;
      this.code -= bound;
      odds[at] = chance - (chance >> SPEED);
    }
    if (this.range < LEAST) {
      this.range = (this.range << 8) >>> 0;
      this.code = ((this.code << 8) | this.next()) >>> 0;
    }
    return bit;
  }

  plain(bits: number): number {
    let value = 0;
    for (let i = 0; i < bits; i++) {
      this.range >>>= 1;
      const bit = this.code >= this.range ? 1 : 0;
      if (bit) this.code -= this.range;
      value = value * 2 + bit;
      if (this.range < LEAST) {
        this.range = (this.range << 8) >>> 0;
        this.code = ((this.code << 8) | this.next()) >>> 0;
      }
    }
    return value;
  }
}

export class RangeWriter implements BitCoder {
  private readonly out = new Growing();
  private range = -1 >>> 0;
  /**
   * The lower bound of the encoder's interval. It can overflow 32 bits, and the carry changes bytes that were
   * already encoded, so those bytes aren't output until no carry can reach them.
   */
  private low = 0;
  private held = 0;
  private waiting = 1;

  get length(): number {
    return this.out.length + this.waiting;
  }

  private shift(): void {
    if (this.low < 0xff000000 || this.low > 0xffffffff) {
      const carry = this.low > 0xffffffff ? 1 : 0;
      for (let byte = this.held; this.waiting > 0; this.waiting--, byte = 0xff)
        this.out.byte((byte + carry) & 0xff);
      this.held = (this.low >>> 24) & 0xff;
    }
    this.waiting++;
    this.low = (this.low & 0x00ffffff) * 256;
  }

  bit(odds: Uint16Array, at: number, value: number): number {
    const chance = odds[at]!;
    const bound = (this.range >>> ODDS_BITS) * chance;
    if (value === 0) {
      this.range = bound;
      odds[at] = chance + ((2048 - chance) >> SPEED);
    } else {
      this.low += bound;
      this.range -= bound;
      odds[at] = chance - (chance >> SPEED);
    }
    while (this.range < LEAST) {
      this.range = (this.range << 8) >>> 0;
      this.shift();
    }
    return value;
  }

  plain(bits: number, value: number): number {
    for (let bit = bits - 1; bit >= 0; bit--) {
      this.range >>>= 1;
      if ((value >>> bit) & 1) this.low += this.range;
      while (this.range < LEAST) {
        this.range = (this.range << 8) >>> 0;
        this.shift();
      }
    }
    return value;
  }

  end(): Uint8Array {
    for (let i = 0; i < 5; i++) this.shift();
    return this.out.bytes();
  }
}
