/** The base of the decompressors, which take their input in chunks and can be cloned between any two calls. */
import { NO_BYTES, concatBytes } from '../bytes.ts';
import { Growing } from './growing.ts';
import { PackingError } from './packing-error.ts';

export class InputEnded extends PackingError {
  override readonly kind = 'truncated';
}

export abstract class Unpacker {
  /** The input that isn't decoded yet. */
  input = NO_BYTES;
  isEnded = false;
  /** The number of streams that are decoded. */
  protected streams = 0;

  private readonly isSingle: boolean;

  /** With `isSingle`, it stops after the first stream, and leaves the rest in `input`. */
  constructor({ isSingle = false } = {}) {
    this.isSingle = isSingle;
  }

  get isDone(): boolean {
    return this.isSingle && this.streams > 0;
  }

  /** Adds a chunk. An empty one ends the input. */
  add(bytes: Uint8Array): void {
    if (bytes.length === 0) this.isEnded = true;
    else this.input = this.input.length === 0 ? bytes : concatBytes([this.input, bytes]);
  }

  /** Returns the next piece of output, or undefined if the input so far has no more. Throws PackingError. */
  next(): Uint8Array | undefined {
    try {
      while (!this.isDone) {
        const piece = this.step();
        if (piece?.length !== 0) return piece;
      }
    } catch (error) {
      if (!(error instanceof InputEnded) || this.isEnded) throw error;
    }
    return undefined;
  }

  /**
   * Decodes one unit, such as a header or a block, and removes it from the input. Returns undefined between two
   * streams if no input is left. If the unit is incomplete, throws InputEnded and changes nothing.
   */
  protected abstract step(): Uint8Array | undefined;
}

export function unpackAll(unpacker: Unpacker, data: Uint8Array, bytesMax: number): Uint8Array {
  const out = new Growing(bytesMax);
  unpacker.add(data);
  unpacker.add(NO_BYTES);
  for (let piece = unpacker.next(); piece; piece = unpacker.next()) out.add(piece);
  return out.bytes();
}
