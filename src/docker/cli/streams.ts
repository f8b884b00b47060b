/** Multiplexed API streams: stdout and stderr frames with 8-byte headers (stdcopy). */
import { NO_BYTES, concatBytes, decodeUtf8 } from '../../lib/base/index.ts';
import { sys, type Sys } from '../../linux/kernel/index.ts';
import { CliError } from './errors.ts';

export interface Frame {
  readonly stream: number;
  readonly data: Uint8Array;
}

const HEAD_BYTES = 8;
/** The ID of the multiplexed stream on which the daemon reports a fatal error. */
const SYSTEM_ERROR = 3;

function checked(frame: Frame): Frame {
  if (frame.stream !== SYSTEM_ERROR) return frame;
  throw new CliError(`error from daemon in stream: ${decodeUtf8(frame.data)}`);
}

export class FrameReader {
  readonly fd: number;
  private buffer: Uint8Array = NO_BYTES;
  private ended = false;

  constructor(fd: number) {
    this.fd = fd;
  }

  /** Returns all complete frames available, waiting for at least one; empty at the end of the stream. */
  *some(): Sys<readonly Frame[]> {
    for (;;) {
      const piece = yield* sys.read(this.fd);
      const frames = this.feed(piece);
      if (frames.length > 0 || piece.length === 0) return frames;
    }
  }

  /** Returns the next complete frame; undefined at the end of the stream. */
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

  /** Returns a chunk of an unframed (TTY) stream; undefined at the end of the stream. */
  *raw(): Sys<Uint8Array | undefined> {
    const piece = yield* sys.read(this.fd);
    return piece.length === 0 ? undefined : piece;
  }

  /**
   * Adds bytes that the caller read itself (after polling the stream), and returns the frames that are now
   * complete.
   */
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

/**
 * Writes each frame to stdout or stderr, batching consecutive frames of the same stream. `roundUs` is the
 * virtual time to charge per frame, as if the frames were copied one at a time.
 */
export function* show(frames: readonly Frame[], roundUs = 0): Sys<void> {
  for (let from = 0, to = 0; from < frames.length; from = to) {
    const { stream } = checked(frames[from]!);
    while (frames[to]?.stream === stream) to++;
    const parts = frames.slice(from, to).map(({ data }) => data);
    // Don't add virtual time for the very first frame, because the system call that read it already took that
    // time.
    const us = roundUs * (from === 0 ? parts.length - 1 : parts.length);
    yield* sys.writeParts(stream === 2 ? 2 : 1, parts, us);
  }
}
