/** A growable byte buffer with a size limit, since a small file can decompress to more than fits in memory. */
import { PackingError } from './packing-error.ts';

export class TooLarge extends PackingError {
  constructor() {
    super('too large');
  }
}

export class Growing {
  private readonly bytesMax: number;
  data = new Uint8Array(1 << 16);
  length = 0;
  constructor(bytesMax = Infinity) {
    this.bytesMax = bytesMax;
  }

  /** Ensures that the buffer has space for `count` more bytes. */
  reserve(count: number): void {
    const needed = this.length + count;
    if (needed > this.bytesMax) throw new TooLarge();
    if (needed <= this.data.length) return;
    const larger = new Uint8Array(Math.max(needed, 2 * this.data.length));
    larger.set(this.data.subarray(0, this.length));
    this.data = larger;
  }

  byte(value: number): void {
    if (this.length === this.data.length || this.length >= this.bytesMax) this.reserve(1);
    this.data[this.length++] = value;
  }

  add(bytes: Uint8Array): void {
    this.reserve(bytes.length);
    this.data.set(bytes, this.length);
    this.length += bytes.length;
  }

  /** Appends `count` bytes copied from `distance` bytes before the end of the buffer (an LZ77 match). */
  repeat(distance: number, count: number): void {
    this.reserve(count);
    const { data } = this;
    for (let i = 0; i < count; i++, this.length++)
      data[this.length] = data[this.length - distance]!;
  }

  bytes(): Uint8Array {
    return this.data.slice(0, this.length);
  }
}
