/**
 * The open file behind a descriptor. Models `struct file` and its `file_operations`: regular files, pipe
 * ends, terminals, devices, sockets (net/) and Engine API exchanges all share this interface.
 *
 * Calls never block. Where the real ones would, they return "not now", and the caller waits on `waitQueue`
 * and retries. Errors are thrown as `SysError`.
 */
import type { KeepaliveOptions } from './net/keepalive.ts';
import type { Process } from './process.ts';
import type { FileStat, SocketAddress } from './syscalls.ts';
import type { Terminal } from './terminal/terminal.ts';
import type { WaitQueue } from './wait-queue.ts';

export interface OpenFile {
  /** Woken whenever reading, writing or accepting may have become possible, including on hang-up. */
  readonly waitQueue: WaitQueue;
  /** Reads up to `max` bytes. Returns an empty array at EOF, or undefined if no data is available yet. */
  read(max: number, caller: Process): Uint8Array | undefined;
  /**
   * Returns the number of available bytes up to and including the first byte equal to `last`, at most `max`. A
   * file without this method must be read one byte at a time.
   */
  lengthTo?(last: number, max: number): number;
  /** Returns the number of bytes written; 0 for non-empty data means the buffer is full. */
  write(data: Uint8Array, caller: Process): number;
  /** The operations that would not block now. EOF and hang-up count as readable. */
  readiness(): Readiness;
  stat(): FileStat;
  /** Target of the file's link in /proc/PID/fd: a path, "pipe:[123]" or "socket:[124]". */
  describe(): string;
  /** Called once, when the last descriptor is closed. */
  close(): void;
  /** Moves the file offset and returns the new one. Without this method, seeking fails with ESPIPE. */
  seek?(offset: number, whence: 'set' | 'cur' | 'end'): number;
  /** Sets the file's size. Without this method, truncating fails with EINVAL. */
  truncate?(size: number): void;
  allocate?(size: number): void;
  /**
   * Reopens the file through /proc/PID/fd. Without this method, the new descriptor is a duplicate (dup) of
   * the old one.
   */
  reopen?(): OpenFile;
  /**
   * For listening sockets: returns the next connection, or undefined if none is waiting. Without this method,
   * accept fails with EINVAL.
   */
  accept?(): AcceptedFile | undefined;
  /**
   * For connected sockets and Engine API exchanges: closes the sending side. Without this method, shutdown
   * fails with ENOTSUP (ENOTSOCK in Linux).
   */
  shutdown?(): void;
  setKeepalive?(options: KeepaliveOptions | undefined): void;
  /** Set if this file is a terminal. */
  readonly terminal?: Terminal;
}

export interface Readiness {
  readonly read: boolean;
  readonly write: boolean;
}

export interface AcceptedFile {
  readonly file: OpenFile;
  readonly peer: SocketAddress;
  readonly local: SocketAddress;
}
