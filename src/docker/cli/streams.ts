/** Multiplexed streams of the API: frames of stdout and stderr behind 8-byte heads (stdcopy). */
import { NO_BYTES, concatBytes, decodeUtf8 } from '../../lib/base';
import { sys, type Sys } from '../../linux/kernel';
import { CliError } from './errors';

export interface Frame {
  readonly stream: number;
  readonly data: Uint8Array;
}

const HEAD_BYTES = 8;
/** The stream on which a daemon tells that it cannot go on. */
const SYSTEM_ERROR = 3;

function checked(frame: Frame): Frame {
  if (frame.stream !== SYSTEM_ERROR) return frame;
  throw new CliError(`error from daemon in stream: ${decodeUtf8(frame.data)}`);
}

export class FrameReader {
  private buffer: Uint8Array = NO_BYTES;
  private ended = false;

  constructor(readonly fd: number) {}

  /** All whole frames that are there, at least one; none at the end. */
  *some(): Sys<readonly Frame[]> {
    for (;;) {
      const piece = yield* sys.read(this.fd);
      const frames = this.feed(piece);
      if (frames.length > 0 || piece.length === 0) return frames;
    }
  }

  /** The next whole frame; undefined at the end. */
  *next(): Sys<Frame | undefined> {
    for (;;) {
      const frame = this.take();
      if (frame) return checked(frame);
      if (this.ended) return undefined;
      const piece = yield* sys.read(this.fd);
      if (piece.length === 0) this.ended = true;
      else this.buffer = concatBytes([this.buffer, piece]);
    }
  }

  /** A piece of a stream without frames (a terminal's); undefined at the end. */
  *raw(): Sys<Uint8Array | undefined> {
    const piece = yield* sys.read(this.fd);
    return piece.length === 0 ? undefined : piece;
  }

  /** Adds what was read elsewhere (after a poll) and gives the frames that are complete. */
  feed(piece: Uint8Array): Frame[] {
    this.buffer = concatBytes([this.buffer, piece]);
    const frames: Frame[] = [];
    for (let frame = this.take(); frame; frame = this.take()) frames.push(frame);
    return frames;
  }

  private take(): Frame | undefined {
    const b = this.buffer;
    if (b.length < HEAD_BYTES) return undefined;
    const size = b[4]! * 0x1000000 + ((b[5]! << 16) | (b[6]! << 8) | b[7]!);
    if (b.length < HEAD_BYTES + size) return undefined;
    const data = b.subarray(HEAD_BYTES, HEAD_BYTES + size);
    this.buffer = b.subarray(HEAD_BYTES + size);
    return { stream: b[0]!, data };
  }
}

/** Writes each to its stream, those in a row together. `roundUs` is what the program's loop takes for each. */
export function* show(frames: readonly Frame[], roundUs = 0): Sys<void> {
  for (let from = 0, to = 0; from < frames.length; from = to) {
    const { stream } = checked(frames[from]!);
    while (frames[to]?.stream === stream) to++;
    const parts = frames.slice(from, to).map(({ data }) => data);
    // The first round has been paid by the call that began it.
    const us = roundUs * (from === 0 ? parts.length - 1 : parts.length);
    yield* sys.writeParts(stream === 2 ? 2 : 1, parts, us);
  }
}
