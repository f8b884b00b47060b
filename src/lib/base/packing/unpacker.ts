/** The base of the decompressors, which take their input in chunks and can be cloned between any two calls. */
import { NO_BYTES, concatBytes } from '../bytes';
import { Growing } from './growing';
import { PackingError } from './packing-error';

export class InputEnded extends PackingError {
  override readonly kind = 'truncated';
}

export abstract class Unpacker {
  /** The input that isn't decoded yet. */
  protected input = NO_BYTES;
  isEnded = false;
  /** An incomplete unit is tried again once the input has doubled, which keeps the total work linear. */
  private retryLength = 0;

  /** Adds a chunk. An empty one ends the input. */
  add(bytes: Uint8Array): void {
    if (bytes.length === 0) this.isEnded = true;
    else this.input = this.input.length === 0 ? bytes : concatBytes([this.input, bytes]);
  }

  /** Returns the next piece of output, or undefined if the input so far has no more. Throws PackingError. */
  next(): Uint8Array | undefined {
    if (!this.isEnded && this.input.length < this.retryLength) return undefined;
    this.retryLength = 0;
    try {
      let piece = this.step();
      while (piece?.length === 0) piece = this.step();
      return piece;
    } catch (error) {
      if (!(error instanceof InputEnded) || this.isEnded) throw error;
      this.retryLength = 2 * this.input.length;
      return undefined;
    }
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
