/**
 * Descriptors that become readable when something ends, so that a program can wait for it with `poll`. They stand
 * for a socket in a nonblocking `connect`, the resolver's socket, and a pidfd.
 */
import { attempt } from './attempt.ts';
import { socketStat } from './net/socket-file.ts';
import type { PendingCall } from './network-calls.ts';
import type { OpenFile, Readiness } from './open-file.ts';
import { SysError, type FileStat, type Syscall } from './syscalls.ts';

export type Started = Extract<Syscall, { call: 'connect' | 'resolve' | 'watchchild' }>;

export class PendingFile implements OpenFile {
  readonly started: Started;
  private readonly pending: PendingCall<unknown>;
  private readonly inode: number;
  private isTaken = false;

  constructor(started: Started, pending: PendingCall<unknown>, inode: number) {
    this.started = started;
    this.pending = pending;
    this.inode = inode;
  }

  get waitQueue() {
    return this.pending.waitQueue;
  }

  /** The result, which then belongs to the caller. Undefined while the operation is in progress. */
  take(): unknown {
    const result = this.pending.result();
    this.isTaken = result !== undefined;
    return result;
  }

  read(): never {
    throw new SysError('ENOTCONN');
  }

  write(): never {
    throw new SysError('ENOTCONN');
  }

  readiness(): Readiness {
    const isOver = attempt(() => this.pending.result()) !== undefined;
    // Programs wait for a nonblocking `connect` by polling for writing.
    return { read: isOver, write: isOver && this.started.call === 'connect' };
  }

  stat(): FileStat {
    return socketStat(this.inode);
  }

  describe(): string {
    return this.started.call === 'watchchild' ? 'anon_inode:[pidfd]' : `socket:[${this.inode}]`;
  }

  close(): void {
    if (!this.isTaken) this.pending.cancel();
  }
}
