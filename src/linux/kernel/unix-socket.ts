/**
 * Unix domain stream sockets bound to a path (`net/unix/af_unix.c`), such as the daemon's
 * /var/run/docker.sock. A connection finds its listener by the socket's inode, so a socket mounted into a
 * container works there too.
 */
import { NO_BYTES } from '../../lib/base/index.ts';
import { ByteQueue, PIPE_BYTES } from './files/pipe.ts';
import { Listener } from './listener.ts';
import type { AcceptedFile, OpenFile, Readiness } from './open-file.ts';
import { SysError, type FileStat } from './syscalls.ts';
import { WaitQueue } from './wait-queue.ts';

const NOWHERE = Object.freeze({ address: '@', port: 0 });

function statOf(ino: number): FileStat {
  const zero = { nlink: 1, uid: 0, gid: 0, size: 0, mtimeUs: 0, atimeUs: 0, ctimeUs: 0, rdev: 0 };
  return { type: 'socket', dev: 8, ino, mode: 0o777, ...zero };
}

/** One end of a connection. */
export class UnixSocket implements OpenFile {
  private readonly ino: number;
  readonly waitQueue = new WaitQueue();
  private readonly inbox = new ByteQueue();
  private other: UnixSocket | undefined;
  /** True once the peer has stopped sending. */
  private ended = false;
  private sendingOver = false;

  private constructor(ino: number) {
    this.ino = ino;
  }

  static pair(ino: number): [UnixSocket, UnixSocket] {
    const ends: [UnixSocket, UnixSocket] = [new UnixSocket(ino), new UnixSocket(ino + 1)];
    ends[0].other = ends[1];
    ends[1].other = ends[0];
    return ends;
  }

  read(max: number): Uint8Array | undefined {
    if (this.inbox.size > 0) {
      const data = this.inbox.take(max);
      this.other?.waitQueue.wakeAll();
      return data;
    }
    return this.ended ? NO_BYTES : undefined;
  }

  write(data: Uint8Array): number {
    const { other } = this;
    if (!other || this.sendingOver) throw new SysError('EPIPE');
    const taken = Math.min(data.length, PIPE_BYTES - other.inbox.size);
    if (taken <= 0) return 0;
    other.inbox.push(taken === data.length ? data : data.subarray(0, taken));
    other.waitQueue.wakeAll();
    return taken;
  }

  readiness(): Readiness {
    const write = !this.other || this.other.inbox.size < PIPE_BYTES;
    return { read: this.inbox.size > 0 || this.ended, write };
  }

  shutdown(): void {
    if (this.sendingOver) return;
    this.sendingOver = true;
    if (!this.other) return;
    this.other.ended = true;
    this.other.waitQueue.wakeAll();
  }

  stat(): FileStat {
    return statOf(this.ino);
  }

  describe(): string {
    return `socket:[${this.ino}]`;
  }

  close(): void {
    this.shutdown();
    const { other } = this;
    this.other = undefined;
    if (other) other.other = undefined;
    other?.waitQueue.wakeAll();
  }
}

/** A bound, listening socket. */
export class UnixListener extends Listener<UnixSocket> {
  /** Creates a connection and returns the client's end. */
  connect(ino: number): UnixSocket {
    if (this.closed) throw new SysError('ECONNREFUSED');
    const [client, server] = UnixSocket.pair(ino);
    this.arrived(server);
    return client;
  }

  accept(): (AcceptedFile & { readonly file: UnixSocket }) | undefined {
    const file = this.backlog.shift();
    return file && { file, peer: NOWHERE, local: NOWHERE };
  }

  stat(): FileStat {
    return statOf(this.inode);
  }

  close(): void {
    this.closed = true;
    for (const socket of this.backlog.splice(0)) socket.close();
  }
}
