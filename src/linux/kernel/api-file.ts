/**
 * The client end of a connection to the daemon's socket. Reads return the response body; writes feed a
 * hijacked or streaming call. Models the Unix socket /var/run/docker.sock.
 */
import type { ApiCall, ApiHead, ApiSink } from '../../api/index.ts';
import { NO_BYTES } from '../../lib/base/index.ts';
import { ByteQueue } from './files/pipe.ts';
import type { OpenFile, Readiness } from './open-file.ts';
import { SysError, type FileStat } from './syscalls.ts';
import { WaitQueue } from './wait-queue.ts';

export class ApiFile implements OpenFile, ApiSink {
  private readonly ino: number;
  readonly waitQueue = new WaitQueue();
  answer: ApiHead | undefined;
  ended = false;
  /** Set once the program has the response headers. From then on, `poll` waits for body data instead. */
  isOpened = false;
  private readonly bytes = new ByteQueue();
  private call: ApiCall | undefined;
  private inputClosed = false;

  constructor(ino: number) {
    this.ino = ino;
  }

  /** Associates this file with the Engine API call in progress. */
  attach(call: ApiCall): void {
    this.call = call;
  }

  head(head: ApiHead): void {
    this.answer = head;
    this.waitQueue.wakeAll();
  }

  data(bytes: Uint8Array): void {
    this.bytes.push(bytes);
    this.waitQueue.wakeAll();
  }

  end(): void {
    this.ended = true;
    this.waitQueue.wakeAll();
  }

  read(max: number): Uint8Array | undefined {
    if (this.bytes.size > 0) return this.bytes.take(max);
    return this.ended ? NO_BYTES : undefined;
  }

  write(data: Uint8Array): number {
    if (this.ended || this.inputClosed) throw new SysError('EPIPE');
    this.call?.receive(data);
    return data.length;
  }

  readiness(): Readiness {
    const hasNews = this.answer !== undefined && !this.isOpened;
    return { read: hasNews || this.bytes.size > 0 || this.ended, write: true };
  }

  shutdown(): void {
    if (this.inputClosed) return;
    this.inputClosed = true;
    this.call?.closeInput();
  }

  stat(): FileStat {
    const zero = { nlink: 1, uid: 0, gid: 0, size: 0, mtimeUs: 0, atimeUs: 0, ctimeUs: 0 };
    return { type: 'socket', dev: 8, ino: this.ino, mode: 0o777, rdev: 0, ...zero };
  }

  describe(): string {
    return `socket:[${this.ino}]`;
  }

  close(): void {
    if (!this.ended) this.call?.hangUp();
  }

  /** Called when the process waiting for the response headers is killed. */
  cancel(): void {
    this.close();
  }
}
