/**
 * Pipes with the daemon, rather than a process, at the other end. The daemon collects a container's output
 * and feeds it a client's input (containerd-shim's FIFOs in real Docker).
 */
import { NO_BYTES } from '../../../lib/base/index.ts';
import type { OpenFile, Readiness } from '../open-file.ts';
import { SysError } from '../syscalls.ts';
import type { FileStat } from '../syscalls.ts';
import { WaitQueue } from '../wait-queue.ts';
import { ByteQueue } from './pipe.ts';

/** The daemon's end of a pipe that a process writes to. */
export interface OutputListener {
  /** Receives data written to the pipe. `tag` is the label that the pipe was opened with, such as "stdout". */
  onOutput(tag: string, data: Uint8Array): void;
  /** Called when the pipe's last descriptor is closed. */
  onOutputEnd(tag: string): void;
}

function pipeStat(ino: number): FileStat {
  const zero = { nlink: 1, uid: 0, gid: 0, size: 0, mtimeUs: 0, atimeUs: 0, ctimeUs: 0, rdev: 0 };
  return { type: 'fifo', dev: 13, ino, mode: 0o600, ...zero };
}

/** An output pipe that never blocks: each write goes straight to its listener. */
export class OutputPipe implements OpenFile {
  private readonly ino: number;
  private readonly listener: OutputListener;
  private readonly tag: string;
  readonly waitQueue = new WaitQueue();

  constructor(ino: number, listener: OutputListener, tag: string) {
    this.ino = ino;
    this.listener = listener;
    this.tag = tag;
  }

  read(): Uint8Array | undefined {
    throw new SysError('EBADF');
  }

  write(data: Uint8Array): number {
    if (data.length > 0) this.listener.onOutput(this.tag, data);
    return data.length;
  }

  readiness(): Readiness {
    return { read: false, write: true };
  }

  stat(): FileStat {
    return pipeStat(this.ino);
  }

  describe(): string {
    return `pipe:[${this.ino}]`;
  }

  close(): void {
    this.listener.onOutputEnd(this.tag);
  }
}

/** An input pipe that the daemon feeds and a process reads. */
export class InputPipe implements OpenFile {
  private readonly ino: number;
  readonly waitQueue = new WaitQueue();
  private readonly bytes = new ByteQueue();
  private ended = false;
  private closed = false;

  constructor(ino: number) {
    this.ino = ino;
  }

  feed(data: Uint8Array): void {
    if (this.closed || this.ended) return;
    this.bytes.push(data);
    this.waitQueue.wakeAll();
  }

  /** Ends the input: readers see EOF. */
  end(): void {
    this.ended = true;
    this.waitQueue.wakeAll();
  }

  /** True once the pipe has no readers left. */
  get isClosed(): boolean {
    return this.closed;
  }

  read(max: number): Uint8Array | undefined {
    if (this.bytes.size > 0) return this.bytes.take(max);
    return this.ended ? NO_BYTES : undefined;
  }

  lengthTo(last: number, max: number): number {
    return this.bytes.lengthTo(last, max);
  }

  write(): number {
    throw new SysError('EBADF');
  }

  readiness(): Readiness {
    return { read: this.bytes.size > 0 || this.ended, write: false };
  }

  stat(): FileStat {
    return pipeStat(this.ino);
  }

  describe(): string {
    return `pipe:[${this.ino}]`;
  }

  close(): void {
    this.closed = true;
  }
}
