/**
 * A listening socket: connections that have arrived wait in its backlog. Models `inet_csk_accept` and
 * the accept queue. UDP sockets are listeners too here: each peer's datagrams come as a connection of
 * their own, and boundaries between datagrams are not kept.
 */
import { Listener } from '../listener';
import type { AcceptedFile } from '../open-file';
import type { FileStat, SocketAddress } from '../syscalls';
import type { SocketOwner } from '../network-calls';
import type { NetNamespace } from './namespace';
import { socketStat } from './socket-file';
import type { StreamSocket } from './stream-socket';

/** Connections that may wait (net.core.somaxconn). */
export const BACKLOG_MAX = 4096;

export class ListenSocket extends Listener<StreamSocket> {
  constructor(
    readonly namespace: NetNamespace,
    inode: number,
    readonly protocol: 'tcp' | 'udp',
    readonly address: string,
    readonly port: number,
    readonly owner: SocketOwner | undefined,
    /** Set for docker-proxy: where it hands connections on to. */
    readonly proxyTo: SocketAddress | undefined,
  ) {
    super(inode);
  }

  /** A connection has arrived; false when the backlog is full. */
  offer(socket: StreamSocket): boolean {
    if (this.closed || this.backlog.length >= BACKLOG_MAX) return false;
    this.arrived(socket);
    return true;
  }

  accept(): (AcceptedFile & { readonly file: StreamSocket }) | undefined {
    const file = this.backlog.shift();
    return file && { file, peer: file.peer, local: file.local };
  }

  stat(): FileStat {
    return socketStat(this.inode);
  }

  /** Nobody will accept what waits: it is reset. */
  close(): void {
    if (this.closed) return;
    this.closed = true;
    this.namespace.listeners.delete(this);
    for (const socket of this.backlog.splice(0)) socket.abort();
    this.waitQueue.wakeAll();
  }
}
