/**
 * Base class for listening sockets. Incoming connections wait in the backlog until `accept(2)` takes them.
 * Subclasses define the type of connection and where it comes from.
 */
import type { OpenFile, Readiness } from './open-file.ts';
import { SysError, type FileStat } from './syscalls.ts';
import { WaitQueue } from './wait-queue.ts';

export abstract class Listener<Connection extends OpenFile> implements OpenFile {
  readonly inode: number;
  readonly waitQueue = new WaitQueue();
  readonly backlog: Connection[] = [];
  closed = false;

  constructor(inode: number) {
    this.inode = inode;
  }

  protected arrived(connection: Connection): void {
    this.backlog.push(connection);
    this.waitQueue.wakeAll();
  }

  read(): Uint8Array | undefined {
    throw new SysError('ENOTCONN');
  }

  write(): number {
    throw new SysError('ENOTCONN');
  }

  readiness(): Readiness {
    return { read: this.backlog.length > 0, write: false };
  }

  abstract stat(): FileStat;

  describe(): string {
    return `socket:[${this.inode}]`;
  }

  abstract close(): void;
}
