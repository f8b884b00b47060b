/**
 * A listening socket, with a backlog of incoming connections. Models `inet_csk_accept` and the accept queue.
 * UDP sockets are listeners here too: each peer's datagrams arrive as a separate connection, and datagram
 * boundaries are not preserved.
 */
import { Listener } from '../listener.ts';
import type { AcceptedFile } from '../open-file.ts';
import type { FileStat, SocketAddress } from '../syscalls.ts';
import type { SocketOwner } from '../network-calls.ts';
import type { KeepaliveOptions } from './keepalive.ts';
import type { NetNamespace } from './namespace.ts';
import { socketStat } from './socket-file.ts';
import type { StreamSocket } from './stream-socket.ts';

/** The default of net.core.somaxconn, which caps every backlog. */
const SOMAXCONN = 4096;

export class ListenSocket extends Listener<StreamSocket> {
  readonly namespace: NetNamespace;
  readonly protocol: 'tcp' | 'udp';
  readonly address: string;
  readonly port: number;
  readonly owner: SocketOwner | undefined;
  /** Set for docker-proxy: the address it forwards connections to. */
  readonly proxyTo: SocketAddress | undefined;
  /** True if the socket's protocol isn't simulated: it accepts connections, and resets them when data arrives. */
  hangsUp = false;
  /** The IPv6 address on which the server listens in addition to `address`. */
  address6: '::' | '::1' | undefined;
  /** True if one IPv6 socket serves both IPv4 and IPv6. Otherwise, tools such as `ss` list two sockets. */
  isDualStack = false;
  /** The keepalive options that accepted connections inherit. */
  keepalive: KeepaliveOptions | undefined;
  /** The virtual time at which it began to listen. */
  since = 0;
  /** The backlog that `listen(2)` granted. */
  limit = SOMAXCONN;

  constructor(
    namespace: NetNamespace,
    inode: number,
    protocol: 'tcp' | 'udp',
    address: string,
    port: number,
    owner: SocketOwner | undefined,
    proxyTo: SocketAddress | undefined,
  ) {
    super(inode);
    this.namespace = namespace;
    this.protocol = protocol;
    this.address = address;
    this.port = port;
    this.owner = owner;
    this.proxyTo = proxyTo;
  }

  /** A negative backlog asks for the maximum. */
  setLimit(asked = -1): void {
    const most = Number(this.namespace.settings.get('net/core/somaxconn') ?? SOMAXCONN);
    this.limit = asked < 0 || !(asked < most) ? most : asked;
  }

  /** As in `sk_acceptq_is_full`, the queue holds one connection more than its limit. */
  get isFull(): boolean {
    return this.backlog.length > this.limit;
  }

  /** Queues an incoming connection. */
  offer(socket: StreamSocket): void {
    this.arrived(socket);
  }

  accept(): (AcceptedFile & { readonly file: StreamSocket }) | undefined {
    const file = this.backlog.shift();
    return file && { file, peer: file.peer, local: file.local };
  }

  setKeepalive(options: KeepaliveOptions | undefined): void {
    this.keepalive = options;
  }

  stat(): FileStat {
    return socketStat(this.inode);
  }

  /** Resets the connections still in the backlog, since nothing will accept them. */
  close(): void {
    if (this.closed) return;
    this.closed = true;
    this.namespace.listeners.delete(this);
    for (const socket of this.backlog.splice(0)) {
      socket.watcher?.released?.();
      socket.abort();
    }
    this.waitQueue.wakeAll();
  }
}
