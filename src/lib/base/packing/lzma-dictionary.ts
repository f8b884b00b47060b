/** The LZMA decoder's latest output, which matches copy from. */
import { CLONE } from '../clone.ts';
import { Growing } from './growing.ts';

export class Dictionary {
  readonly size: number;
  /** The number of bytes since the dictionary was reset. */
  position = 0;
  /** The output in pieces that never change, so that clones can share them. */
  private pieces: Uint8Array[] = [];
  private length = 0;
  /** The pieces in one buffer. A clone joins them again. */
  private joined: Growing | undefined;

  constructor(size: number) {
    this.size = size;
  }

  /** Lets `decode` append to the latest output, and returns what it appended. */
  extend(decode: (out: Growing) => void): Uint8Array {
    const out = this.joined ?? new Growing();
    if (!this.joined) for (const piece of this.pieces) out.add(piece);
    const from = out.length;
    decode(out);
    const piece = out.data.slice(from, out.length);
    this.pieces.push(piece);
    this.position += piece.length;
    this.length += piece.length;
    while (this.length - this.pieces[0]!.length >= this.size)
      this.length -= this.pieces.shift()!.length;
    this.joined = out.length > 2 * this.length ? undefined : out;
    return piece;
  }

  [CLONE](): Dictionary {
    return Object.assign(new Dictionary(this.size), this, {
      pieces: [...this.pieces],
      joined: undefined,
    });
  }
}
