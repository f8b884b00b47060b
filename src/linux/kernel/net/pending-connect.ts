/**
 * A connection attempt. If it crosses the LAN, it retransmits its first packet after 1, 2, 4, ... seconds. It
 * gives up as Linux does (tcp_syn_retries 6: 127 s), or after three seconds if no host answers ARP at that
 * LAN address.
 */
import { SECOND_US } from '../../../lib/base/index.ts';
import type { Runtime, TimerHandle, Wakeable } from '../../../lib/base/index.ts';
import type { ConnectRequest, PendingCall, SocketOwner } from '../network-calls.ts';
import { SysError, type Errno, type SocketAddress } from '../syscalls.ts';
import { WaitQueue } from '../wait-queue.ts';
import type { ClientWatcher } from './failures.ts';
import type { NetNamespace } from './namespace.ts';
import type { StreamSocket } from './stream-socket.ts';

export const CONNECT_TIMEOUT_US = 127 * SECOND_US;
/** The time until ARP resolution fails: three requests, a second apart. */
export const NEIGHBOUR_TIMEOUT_US = 3_060_000;
/** An attempt that is canceled after this long has failed. An earlier one was merely interrupted. */
export const GIVE_UP_US = SECOND_US / 4;

/** The parts of the network stack that a connection attempt depends on. */
export interface ConnectHost {
  readonly runtime: Runtime;
  /** True if the next hop of the connection attempt has shown that it is up. */
  isNextHopUp(pending: PendingConnect): boolean;
  /** Retransmits the first packet. */
  retryConnect(pending: PendingConnect): void;
  /** Discards a connection attempt that no process is waiting for anymore. */
  dropConnect(pending: PendingConnect, timedOut: boolean): void;
}

export class PendingConnect implements PendingCall<StreamSocket>, Wakeable {
  private readonly on: ConnectHost;
  readonly namespace: NetNamespace;
  readonly request: ConnectRequest;
  readonly owner: SocketOwner;
  readonly trackKey: string;
  readonly local: SocketAddress;
  readonly watcher: ClientWatcher;
  readonly waitQueue = new WaitQueue();
  readonly startedAt: number;
  private outcome: { readonly socket: StreamSocket } | { readonly errno: Errno } | undefined;
  private deadline: TimerHandle | undefined;
  private retry: TimerHandle | undefined;
  private unreachable: TimerHandle | undefined;
  private retries = 0;
  private ended = false;

  constructor(
    on: ConnectHost,
    namespace: NetNamespace,
    request: ConnectRequest,
    owner: SocketOwner,
    trackKey: string,
    local: SocketAddress,
    watcher: ClientWatcher,
  ) {
    this.on = on;
    this.namespace = namespace;
    this.request = request;
    this.owner = owner;
    this.trackKey = trackKey;
    this.local = local;
    this.watcher = watcher;
    this.startedAt = on.runtime.now;
  }

  /** Starts the timeout for the whole attempt. */
  startDeadline(): void {
    const given = this.request.timeoutUs ?? CONNECT_TIMEOUT_US;
    const delay = Math.min(given, CONNECT_TIMEOUT_US);
    this.deadline = this.on.runtime.setTimer(delay, this, 'deadline');
  }

  /** Starts retransmission once the first packet has been sent over the LAN. */
  startRetries(): void {
    this.on.runtime.cancelTimer(this.retry);
    this.retry = this.on.runtime.setTimer(SECOND_US * 2 ** this.retries, this, 'retry');
  }

  /** Starts the ARP timeout for an address that has not been heard from yet. */
  expectNeighbour(): void {
    this.unreachable = this.on.runtime.setTimer(NEIGHBOUR_TIMEOUT_US, this, 'unreachable');
  }

  /** Fails the connection attempt with `errno` after `delayUs`. */
  failLater(errno: Errno, delayUs: number): void {
    this.on.runtime.setTimer(delayUs, this, 'fail', errno);
  }

  wake(tag: string, data: unknown): void {
    if (this.ended) return;
    if (tag === 'fail') this.fail(data as Errno);
    else if (tag === 'unreachable') {
      if (!this.on.isNextHopUp(this)) this.fail('EHOSTUNREACH');
    } else if (tag === 'retry') {
      this.retries++;
      this.on.retryConnect(this);
      if (this.retries < 6) this.startRetries();
    } else {
      this.fail('ETIMEDOUT');
      this.on.dropConnect(this, true);
    }
  }

  succeed(socket: StreamSocket): void {
    if (this.ended) return socket.abort();
    this.end();
    this.outcome = { socket };
    this.watcher.succeeded();
    this.watcher.recorder?.connected();
    socket.watcher = this.watcher;
    this.waitQueue.wakeAll();
  }

  fail(errno: Errno): void {
    if (this.ended) return;
    this.end();
    this.outcome = { errno };
    this.watcher.failedWith(errno);
    this.waitQueue.wakeAll();
    if (errno !== 'ETIMEDOUT') this.on.dropConnect(this, false);
  }

  get isEnded(): boolean {
    return this.ended;
  }

  result(): StreamSocket | undefined {
    const outcome = this.outcome;
    if (!outcome) return undefined;
    if ('errno' in outcome) throw new SysError(outcome.errno);
    return outcome.socket;
  }

  cancel(): void {
    if (this.outcome && 'socket' in this.outcome) return this.outcome.socket.close();
    if (this.ended) return;
    this.end();
    if (this.on.runtime.now - this.startedAt >= GIVE_UP_US) this.watcher.failedWith('ETIMEDOUT');
    else this.watcher.calls?.forget(this.watcher.flow);
    this.watcher.recorder?.end('ended');
    this.on.dropConnect(this, false);
  }

  private end(): void {
    this.ended = true;
    this.on.runtime.cancelTimer(this.deadline);
    this.on.runtime.cancelTimer(this.retry);
    this.on.runtime.cancelTimer(this.unreachable);
  }
}
