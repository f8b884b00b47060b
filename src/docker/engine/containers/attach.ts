/**
 * Clients attached to the standard streams of a container or an exec (moby `container/stream`,
 * `daemon/attach.go`): multiplexed frames or raw bytes, and the detach keys.
 */
import { streamFrame, type ApiCall, type ApiReceiver } from '../../../api/index.ts';
import { NO_BYTES } from '../../../lib/base/index.ts';

export interface StreamChoice {
  readonly stdin: boolean;
  readonly stdout: boolean;
  readonly stderr: boolean;
}

/** A live consumer of a container's output, such as an attached client or a build. */
export interface StreamReader {
  output(stream: 'stdout' | 'stderr', data: Uint8Array): void;
  /** Called at the end of the output. */
  end(): void;
}

/** Receives a client's input and is notified when the client disconnects. */
export interface AttachTarget {
  input(data: Uint8Array): void;
  /** Called when the client closes its input. Returns true to keep the client attached, false to detach it. */
  inputClosed(): boolean;
  detached(attachment: Attachment): void;
}

/** The default detach sequence: ctrl-p, ctrl-q. */
export const DEFAULT_DETACH_KEYS: readonly number[] = Object.freeze([16, 17]);

/** Parses a detach key sequence into bytes (`term.ToBytes`). Returns undefined if a key is invalid. */
export function parseDetachKeys(text: string): readonly number[] | undefined {
  if (text === '') return DEFAULT_DETACH_KEYS;
  const keys: number[] = [];
  for (const key of text.split(',')) {
    if (key.length === 1) keys.push(key.charCodeAt(0));
    else {
      const match = /^ctrl-([a-zA-Z@[\\\]^_])$/.exec(key);
      if (!match) return undefined;
      keys.push(match[1]!.toUpperCase().charCodeAt(0) - 64);
    }
  }
  return keys;
}

export class Attachment implements ApiReceiver, StreamReader {
  private readonly call: Pick<ApiCall, 'end'> & { write(data: Uint8Array): void };
  private readonly target: AttachTarget;
  readonly streams: StreamChoice;
  /** Output is sent raw, without frames. */
  private readonly raw: boolean;
  /** The key sequence that detaches the client; empty if the process has no TTY. */
  private readonly detachKeys: readonly number[];
  /** Number of detach keys matched so far. */
  private matched = 0;

  constructor(
    call: Pick<ApiCall, 'end'> & { write(data: Uint8Array): void },
    target: AttachTarget,
    streams: StreamChoice,
    raw: boolean,
    detachKeys: readonly number[],
  ) {
    this.call = call;
    this.target = target;
    this.streams = streams;
    this.raw = raw;
    this.detachKeys = detachKeys;
  }

  output(stream: 'stdout' | 'stderr', data: Uint8Array): void {
    if (stream === 'stdout' ? !this.streams.stdout : !this.streams.stderr) return;
    this.call.write(this.raw ? data : streamFrame(stream === 'stdout' ? 1 : 2, data));
  }

  /** Sends the attached client a message from the daemon, as if the container had printed it to stdout. */
  say(text: string): void {
    const bytes = Uint8Array.from([...text].map((ch) => ch.charCodeAt(0) & 255));
    this.call.write(this.raw ? bytes : streamFrame(1, bytes));
  }

  end(): void {
    this.call.end();
  }

  receive(bytes: Uint8Array): void {
    if (!this.streams.stdin) return;
    const rest = this.detachKeys.length > 0 ? this.watchKeys(bytes) : bytes;
    if (rest === undefined) {
      this.target.detached(this);
      this.call.end();
    } else if (rest.length > 0) this.target.input(rest);
  }

  closeInput(): void {
    if (!this.streams.stdin || this.target.inputClosed()) return;
    this.target.detached(this);
    this.call.end();
  }

  hangUp(): void {
    this.target.detached(this);
  }

  /** Returns the bytes to forward to the container; undefined once the detach sequence is complete. */
  private watchKeys(bytes: Uint8Array): Uint8Array | undefined {
    const out: number[] = [];
    for (const byte of bytes) {
      if (byte === this.detachKeys[this.matched]) {
        this.matched++;
        if (this.matched === this.detachKeys.length) return undefined;
        continue;
      }
      out.push(...this.detachKeys.slice(0, this.matched));
      this.matched = 0;
      out.push(byte);
    }
    return out.length === 0 ? NO_BYTES : Uint8Array.from(out);
  }
}
