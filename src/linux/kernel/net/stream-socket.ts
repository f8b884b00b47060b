/**
 * One end of a TCP connection: buffers, sequence numbers, windows, orderly close and reset. Models `tcp_sock`
 * at the message level: no congestion control, segments of up to 16 KiB. Across the LAN, where messages can
 * be lost, duplicated or reordered, segments are acknowledged and retransmitted with exponential backoff.
 * Within one node nothing is lost, so both are skipped.
 */
import { MILLISECOND_US, NO_BYTES, SECOND_US, concatBytes } from '../../../lib/base/index.ts';
import type { Runtime, TimerHandle, Wakeable } from '../../../lib/base/index.ts';
import type { OpenFile, Readiness } from '../open-file.ts';
import { SysError, type Errno, type FileStat, type SocketAddress } from '../syscalls.ts';
import type { SocketOwner } from '../network-calls.ts';
import type { Process } from '../process.ts';
import { WaitQueue } from '../wait-queue.ts';
import type { SocketWatcher } from './failures.ts';
import { Keepalive, type KeepaliveOptions } from './keepalive.ts';
import type { NetNamespace } from './namespace.ts';
import { isLoopback } from './addresses.ts';
import { HEADER_BYTES, type Segment } from './segment.ts';
import { socketStat } from './socket-file.ts';

/** Size of a stream socket's send buffer, and also of its receive buffer. */
export const BUFFER_BYTES = 65536;
const SEGMENT_BYTES_MAX = 16384;
/** TCP_RTO_MIN, TCP_RTO_MAX and tcp_retries2 of Linux. */
const RETRANSMIT_US_MIN = 200 * MILLISECOND_US;
const RETRANSMIT_US_MAX = 120 * SECOND_US;
const RETRANSMITS_MAX = 15;
/** How long the ACK of early data waits for the response, and the response for the FIN, to share a segment. */
const ACK_DELAY_US = 5 * MILLISECOND_US;
const CORK_US = 50;

/** Carries a socket's segments. Implemented by the network stack, which knows the connection's path. */
export interface SegmentCarrier {
  readonly runtime: Runtime;
  /** Sends a segment, or drops it if the connection's path is gone. */
  carry(socket: StreamSocket, segment: Segment): void;
  /** Called when both directions are closed and the connection can be forgotten. */
  socketDone(socket: StreamSocket): void;
}

interface SentSegment {
  readonly seq: number;
  readonly data: Uint8Array;
  readonly fin: boolean;
}

export class StreamSocket implements OpenFile, Wakeable {
  private readonly carrier: SegmentCarrier;
  readonly namespace: NetNamespace;
  readonly inode: number;
  readonly protocol: 'tcp' | 'udp';
  /** Key of the conntrack entry that routes this socket's segments. */
  readonly trackKey: string;
  /** True for the end that initiated the connection. */
  readonly isClient: boolean;
  readonly local: SocketAddress;
  readonly peer: SocketAddress;
  /** True if the connection's path crosses the LAN. */
  readonly overLan: boolean;
  readonly owner: SocketOwner | undefined;
  readonly waitQueue = new WaitQueue();
  watcher: SocketWatcher | undefined;
  /** SO_LINGER with a time of zero. */
  resetsOnClose = false;
  /** True while a process still has the socket open. */
  private openHere = true;
  private error: Errno | undefined;
  // --- receiving
  private readonly received: Uint8Array[] = [];
  private receivedBytes = 0;
  /** Next expected sequence number. */
  private expected = 0;
  private ahead: Map<number, SentSegment> | undefined;
  private finReceived = false;
  /** The right edge of the window last advertised to the peer. */
  private advertised = BUFFER_BYTES;
  // --- sending
  private readonly queued: Uint8Array[] = [];
  private queuedBytes = 0;
  private next = 0;
  private acknowledged = 0;
  private peerEdge = BUFFER_BYTES;
  private finWanted = false;
  private finSent = false;
  /** Segments in flight: sent over the LAN and not yet acknowledged. */
  private readonly flying: SentSegment[] = [];
  private timer: TimerHandle | undefined;
  /** Set while the reply to early data is held back. */
  private held: TimerHandle | undefined;
  private retransmitUs = RETRANSMIT_US_MIN;
  private retransmits = 0;
  private done = false;
  private keepalive: Keepalive | undefined;

  constructor(
    carrier: SegmentCarrier,
    namespace: NetNamespace,
    inode: number,
    protocol: 'tcp' | 'udp',
    trackKey: string,
    isClient: boolean,
    local: SocketAddress,
    peer: SocketAddress,
    overLan: boolean,
    owner: SocketOwner | undefined,
  ) {
    this.carrier = carrier;
    this.namespace = namespace;
    this.inode = inode;
    this.protocol = protocol;
    this.trackKey = trackKey;
    this.isClient = isClient;
    this.local = local;
    this.peer = peer;
    this.overLan = overLan;
    this.owner = owner;
    namespace.sockets.add(this);
  }

  // --- file operations
  read(max: number, caller?: Process): Uint8Array | undefined {
    if (this.receivedBytes > 0) {
      if (caller) this.watcher?.readBy?.(caller);
      return this.take(max);
    }
    if (this.error !== undefined) throw new SysError(this.takeError());
    if (this.finReceived) return NO_BYTES;
    return undefined;
  }

  private take(max: number): Uint8Array {
    const parts: Uint8Array[] = [];
    let length = 0;
    while (length < max && this.received.length > 0) {
      const first = this.received[0]!;
      const room = max - length;
      if (first.length <= room) {
        parts.push(first);
        length += first.length;
        this.received.shift();
      } else {
        parts.push(first.subarray(0, room));
        length += room;
        this.received[0] = first.subarray(room);
      }
    }
    this.receivedBytes -= length;
    const edge = this.expected + BUFFER_BYTES - this.receivedBytes;
    if (edge - this.advertised >= BUFFER_BYTES / 2) this.acknowledge();
    return concatBytes(parts);
  }

  write(data: Uint8Array, caller?: Process): number {
    if (this.error !== undefined) throw new SysError(this.takeError());
    if (this.finWanted || this.done) throw new SysError('EPIPE');
    const room = BUFFER_BYTES - this.queuedBytes;
    const taken = Math.min(room, data.length);
    if (taken === 0) return 0;
    const part = taken === data.length ? data : data.subarray(0, taken);
    this.queued.push(part);
    this.queuedBytes += taken;
    this.watcher?.sent(part, caller);
    if (this.held && this.queued.length === 1) this.hold(CORK_US);
    else this.push();
    return taken;
  }

  readiness(): Readiness {
    const failed = this.error !== undefined;
    return {
      read: this.receivedBytes > 0 || this.finReceived || failed,
      write: failed || this.finWanted || this.queuedBytes < BUFFER_BYTES,
    };
  }

  stat(): FileStat {
    return socketStat(this.inode);
  }

  describe(): string {
    return `socket:[${this.inode}]`;
  }

  /** Closes the sending side. Data already written is still delivered. */
  shutdown(): void {
    if (this.error !== undefined) throw new SysError('ENOTCONN');
    if (this.finWanted) return;
    this.watcher?.shutDown?.();
    this.finWanted = true;
    this.push();
  }

  /** Called when the last descriptor is closed. Unread data causes a reset, as in Linux. */
  close(): void {
    if (!this.openHere) return;
    this.openHere = false;
    this.watcher?.closed?.(this.done);
    this.watcher?.released?.();
    this.watcher = undefined;
    if (this.done) return;
    if (this.resetsOnClose || (this.receivedBytes > 0 && !this.finReceived)) return this.abort();
    if (!this.finWanted) {
      this.finWanted = true;
      this.push();
    }
    this.finishIfOver();
  }

  setKeepalive(options: KeepaliveOptions | undefined): void {
    this.keepalive?.stop();
    this.keepalive =
      options && !this.done ? new Keepalive(this.carrier.runtime, this, options) : undefined;
  }

  // --- called by the network stack
  /** Receives the data that came with the connection's first packet. */
  takeEarly(data: Uint8Array): void {
    this.takeInOrder({ seq: 0, data, fin: false });
    this.hold(ACK_DELAY_US);
  }

  private hold(us: number): void {
    this.carrier.runtime.cancelTimer(this.held);
    this.held = this.carrier.runtime.setTimer(us, this, 'held');
  }

  /** Sends a keepalive probe: an empty segment with an old sequence number, which the peer acknowledges. */
  probe(): void {
    this.carrier.carry(this, { kind: 'data', seq: -1, data: NO_BYTES, fin: false });
  }

  /**
   * Sets the retransmission timeout from the handshake's round-trip time, for connections that cross the LAN.
   */
  setRoundTrip(roundTripUs: number): void {
    this.retransmitUs = Math.max(RETRANSMIT_US_MIN, 2 * roundTripUs);
  }

  /** Resets the connection from this end and notifies the peer. */
  abort(): void {
    if (this.done) return;
    if (this.held) this.push();
    this.carrier.carry(this, { kind: 'reset', refused: false });
    this.fail('ECONNRESET');
  }

  /** Marks the connection as broken. The next read or write gets this error, once. */
  fail(error: Errno): void {
    if (this.done) return;
    this.watcher?.closed?.(error === 'ECONNRESET');
    this.watcher?.broken?.();
    this.error = error;
    this.queued.length = 0;
    this.queuedBytes = 0;
    this.finish();
    this.waitQueue.wakeAll();
  }

  receive(segment: Segment): void {
    this.keepalive?.heard();
    this.count('rx', segment);
    if (segment.kind === 'reset') {
      if (!this.done) this.fail('ECONNRESET');
    } else if (segment.kind === 'ack') {
      this.takeAck(segment.ack, segment.window);
    } else if (segment.kind === 'data') {
      this.takeData(segment);
    } else if (segment.kind === 'done') {
      this.takeInOrder({ seq: this.expected, data: NO_BYTES, fin: true });
      this.takeAck(this.next, 0);
    }
  }

  /** Adds a segment to the namespace's counters. */
  count(way: 'rx' | 'tx', segment: Segment): void {
    if (isLoopback(this.peer.address)) return;
    const { traffic } = this.namespace;
    const bytes = HEADER_BYTES + (segment.kind === 'data' ? segment.data.length : 0);
    traffic[way === 'rx' ? 'rx_bytes' : 'tx_bytes'] += bytes;
    traffic[way === 'rx' ? 'rx_packets' : 'tx_packets']++;
  }

  private takeData(segment: SentSegment): void {
    if (this.done) {
      // This end has finished, but acknowledge again: the peer may not know that its last segment arrived.
      if (this.overLan && this.error === undefined) this.acknowledge();
      return;
    }
    if (!this.openHere && segment.data.length > 0 && segment.seq >= this.expected)
      return this.abort();
    if (segment.seq > this.expected) {
      this.ahead ??= new Map();
      if (this.ahead.size < 64) this.ahead.set(segment.seq, segment);
      this.acknowledge();
      return;
    }
    if (segment.seq === this.expected) this.takeInOrder(segment);
    for (let held = this.ahead?.get(this.expected); held; held = this.ahead?.get(this.expected)) {
      this.ahead?.delete(held.seq);
      this.takeInOrder(held);
    }
    if (this.overLan || segment.seq < 0) this.acknowledge();
    this.waitQueue.wakeAll();
    this.finishIfOver();
  }

  private takeInOrder(segment: SentSegment): void {
    if (segment.data.length > 0) {
      this.watcher?.received(segment.data);
      this.received.push(segment.data);
      this.receivedBytes += segment.data.length;
    }
    this.expected += segment.data.length + (segment.fin ? 1 : 0);
    if (!segment.fin) return;
    this.finReceived = true;
    this.watcher?.closed?.(true);
  }

  private takeAck(ack: number, window: number): void {
    if (this.done) return;
    this.peerEdge = Math.max(this.peerEdge, ack + window);
    if (ack > this.acknowledged) {
      const repaired = this.retransmits > 0;
      this.acknowledged = ack;
      this.retransmits = 0;
      while (this.flying.length > 0 && endOf(this.flying[0]!) <= ack) this.flying.shift();
      this.carrier.runtime.cancelTimer(this.timer);
      this.timer = undefined;
      // After a retransmission succeeds, resend the next segment too: those sent along with the lost one may
      // also be lost.
      if (repaired) this.repeatOldest();
    }
    this.push();
    this.waitQueue.wakeAll();
    this.finishIfOver();
  }

  private acknowledge(): void {
    const window = BUFFER_BYTES - this.receivedBytes;
    this.advertised = this.expected + window;
    this.carrier.carry(this, { kind: 'ack', ack: this.expected, window });
  }

  /** Sends as much buffered data as the peer's window allows. */
  private push(): void {
    if (this.held) {
      this.carrier.runtime.cancelTimer(this.held);
      this.held = undefined;
      if (this.queuedBytes === 0) this.acknowledge();
    }
    while (this.queuedBytes > 0 && this.next < this.peerEdge) {
      const data = this.cut(Math.min(SEGMENT_BYTES_MAX, this.peerEdge - this.next));
      const fin = this.finWanted && this.queuedBytes === 0;
      this.send({ seq: this.next, data, fin });
    }
    if (this.finWanted && !this.finSent && this.queuedBytes === 0)
      this.send({ seq: this.next, data: NO_BYTES, fin: true });
    if (this.flying.length > 0 || (this.overLan && this.queuedBytes > 0)) this.armTimer();
  }

  private cut(max: number): Uint8Array {
    const first = this.queued[0]!;
    if (first.length <= max) {
      this.queued.shift();
      this.queuedBytes -= first.length;
      return first;
    }
    this.queued[0] = first.subarray(max);
    this.queuedBytes -= max;
    return first.subarray(0, max);
  }

  private send(segment: SentSegment): void {
    this.next += segment.data.length + (segment.fin ? 1 : 0);
    if (segment.fin) this.finSent = true;
    if (this.overLan) this.flying.push(segment);
    this.carrier.carry(this, {
      kind: 'data',
      seq: segment.seq,
      data: segment.data,
      fin: segment.fin,
    });
  }

  private armTimer(): void {
    if (this.timer || !this.overLan) return;
    const scale = 2 ** Math.min(this.retransmits, 16);
    const delay = Math.min(this.retransmitUs * scale, RETRANSMIT_US_MAX);
    this.timer = this.carrier.runtime.setTimer(delay, this, 'retransmit');
  }

  /** Called when a held reply or a retransmission is due. */
  wake(tag: string): void {
    if (tag === 'held') return this.done ? undefined : this.push();
    this.timer = undefined;
    if (this.done) return;
    if (++this.retransmits > RETRANSMITS_MAX) return this.fail('ETIMEDOUT');
    if (this.flying.length === 0) {
      // Nothing is in flight but the window is closed: send a zero window probe.
      this.carrier.carry(this, {
        kind: 'data',
        seq: this.next,
        data: NO_BYTES,
        fin: false,
      });
    }
    this.repeatOldest();
    this.armTimer();
  }

  private repeatOldest(): void {
    const oldest = this.flying[0];
    if (oldest) this.carrier.carry(this, { kind: 'data', ...oldest });
  }

  private takeError(): Errno {
    const error = this.error!;
    // A reset is reported once; after that the stream just returns EOF.
    this.finReceived = true;
    this.error = undefined;
    return error;
  }

  /** Finishes the connection once both sides have sent FIN and (over the LAN) ours has been acknowledged. */
  private finishIfOver(): void {
    if (this.done || !this.finSent || !this.finReceived || this.openHere) return;
    if (this.flying.length === 0) this.finish();
  }

  private finish(): void {
    this.done = true;
    this.keepalive?.stop();
    this.carrier.runtime.cancelTimer(this.timer);
    this.timer = undefined;
    this.flying.length = 0;
    this.ahead = undefined;
    this.namespace.sockets.delete(this);
    this.carrier.socketDone(this);
  }

  get isDone(): boolean {
    return this.done;
  }
}

function endOf(segment: SentSegment): number {
  return segment.seq + segment.data.length + (segment.fin ? 1 : 0);
}
