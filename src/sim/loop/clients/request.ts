/**
 * A connection with one request at a time: the client's end of TCP, at the level of `api/net-wire.ts`. Unlike the
 * kernel's sockets, it drops segments that arrive out of order and relies on their retransmission.
 */
import { MILLISECOND_US, NO_BYTES, SECOND_US, oncePer } from '../../../lib/base/index.ts';
import {
  HttpReader,
  type FailureReason,
  type NetPacket,
  type Segment,
} from '../../../api/index.ts';
import type { TrafficPlan } from './balancer.ts';
import type { Stream } from './stream.ts';
import type { Tally } from './tally.ts';
import type { Trail } from './trail.ts';

/** Linux's first retransmission timeouts, for a SYN and for data. */
const SYN_AGAIN_US = SECOND_US;
const DATA_AGAIN_US = 200 * MILLISECOND_US;
/** How long an unused connection is kept alive. */
const IDLE_US = 5 * SECOND_US;
const DONE: Segment = Object.freeze({ kind: 'done' });
const WINDOW_BYTES = 65536;
const MAX_HEAD_BYTES = 65536;

/** Servers send the same array for a repeated response. Nothing follows a FIN, so the reader can be shared. */
const wholeResponse = oncePer((bytes: Uint8Array) => {
  const reader = new HttpReader('answer');
  reader.feed(bytes);
  return reader;
});

/** The interface through which a request accesses the network and the clock. */
export interface Wire {
  readonly now: number;
  connect(node: number, packet: NetPacket): void;
  send(node: number, flow: string, segment: Segment): void;
  /** Takes a request's outcome: the reason for its failure, if any. */
  finished(request: Request, reason: FailureReason | undefined): void;
}

/** What a client sends, and what it counts as success. */
export interface Exchange {
  /** The HTTP request. If it's empty, the client closes its end at once, and any reaction is a success. */
  readonly text: Uint8Array;
  readonly timeoutUs: number;
  readonly expect: readonly [number, number];
  readonly keepAlive: boolean;
}

/** One attempt at a request, which the load balancer may take to several nodes. */
export interface Ticket {
  readonly exchange: Exchange;
  readonly sentAt: number;
  /** The counts that were current when the request was sent. */
  readonly tally: Tally;
  readonly plan: TrafficPlan;
  readonly stream?: Stream;
  /** Set for a retry: the number of failed attempts, and when the first was sent. */
  readonly earlier?: { readonly attempts: number; readonly sentAt: number };
  /** The indexes of the nodes that couldn't take the request. */
  readonly skipped?: readonly number[];
  /** Set for a request of `chaos traffic send`, which isn't counted. */
  readonly isSingle?: boolean;
}

export class Request {
  private readonly wire: Wire;
  /** The index of the node that the request is sent to. */
  readonly node: number;
  readonly packet: NetPacket;
  readonly trail: Trail;
  public ticket: Ticket;
  /** True once the connection is closed and the request can be forgotten. */
  isClosed = false;
  /** True while a kept-alive connection waits for its next request. */
  isIdle = false;
  /** When `wake` must be called. */
  dueAt = Infinity;
  /** The number of bytes that earlier requests sent on this connection. */
  offset = 0;
  reader = new HttpReader('answer');
  /** The start of the answer to a single request. */
  received: Uint8Array[] | undefined;
  /** Whether the picture draws the current request even if it is answered at once. */
  isSampled = false;
  private isConnected = false;
  /** Whether the server took the request from the first packet. */
  private isEarly = false;
  private isCounted = false;
  private hasServerFin = false;
  private acknowledged = 0;
  private expected = 0;
  private retransmitUs = DATA_AGAIN_US;

  constructor(wire: Wire, node: number, packet: NetPacket, trail: Trail, ticket: Ticket) {
    this.wire = wire;
    this.node = node;
    this.packet = packet;
    this.trail = trail;
    this.ticket = ticket;
    wire.connect(node, packet);
    this.wakeIn(SYN_AGAIN_US);
  }

  /** The ID of the current request's call. */
  get id(): string {
    return `${this.packet.flow}@${this.offset}`;
  }

  /** Whether the current request has no outcome yet. */
  get isOpen(): boolean {
    return !this.isCounted;
  }

  get deadline(): number {
    return this.ticket.sentAt + this.ticket.exchange.timeoutUs;
  }

  /** The sequence number after the current request. */
  private get end(): number {
    return this.offset + this.ticket.exchange.text.length;
  }

  /** Sends another request on a connection that was kept alive. */
  reuse(ticket: Ticket): void {
    this.offset = this.end;
    this.ticket = ticket;
    this.reader = new HttpReader('answer');
    this.isCounted = this.isIdle = false;
    this.retransmitUs = DATA_AGAIN_US;
    this.sendText();
  }

  /** Retransmits whatever is unacknowledged, or gives up. */
  wake(): void {
    const { now } = this.wire;
    if (now >= this.deadline) this.abort('timeout');
    else if (!this.isConnected) {
      this.wire.connect(this.node, this.packet);
      this.wakeIn(now - this.ticket.sentAt + SYN_AGAIN_US);
    } else if (this.acknowledged < Math.max(1, this.end)) this.sendText();
    else this.wakeIn(Infinity);
  }

  private wakeIn(delayUs: number): void {
    this.dueAt = Math.min(this.deadline, this.wire.now + delayUs);
  }

  receive(segment: Segment): void {
    if (segment.kind === 'reset') return this.broken();
    if (!this.isConnected) {
      this.isConnected = true;
      this.isEarly = this.packet.early !== undefined && segment.kind !== 'accepted';
      if (this.isEarly) this.acknowledged = this.end;
      else this.sendText();
    }
    if (segment.kind === 'ack') this.acknowledged = Math.max(this.acknowledged, segment.ack);
    if (segment.kind === 'data') this.takeData(segment);
    // Our FIN takes one sequence number, so an ACK beyond the request's length means that the server got it.
    if (this.hasServerFin && this.acknowledged > this.end) this.isClosed = true;
  }

  /** Called when the node that the request was sent to has shut down and reset its connections. */
  entryDown(): void {
    this.trail.isEntryDown = true;
    this.broken();
  }

  private takeData({ seq, data, fin }: Segment & { kind: 'data' }): void {
    if (seq === this.expected) {
      if (this.ticket.isSingle && seq < MAX_HEAD_BYTES) (this.received ??= []).push(data);
      this.expected += data.length + (fin ? 1 : 0);
      this.hasServerFin ||= fin;
      if (seq === 0 && fin) this.reader = wholeResponse(data);
      else if (!this.isCounted) this.reader.feed(data);
      if (fin) this.reader.end();
    }
    const { reader } = this;
    this.isClosed = this.isEarly && this.hasServerFin && reader.done;
    this.send(this.isClosed ? DONE : { kind: 'ack', ack: this.expected, window: WINDOW_BYTES });
    if (this.isIdle && this.hasServerFin) this.close();
    if (this.isCounted) return;
    const { text, expect, keepAlive } = this.ticket.exchange;
    if (text.length === 0) return this.count(undefined);
    const { head, done, rest } = reader;
    const isBadHead = rest.length > (this.hasServerFin ? 0 : MAX_HEAD_BYTES);
    if (head ? head.status === 0 : isBadHead) this.abort('invalid');
    else if (head && done) {
      const { status } = head;
      this.isIdle = keepAlive && !this.hasServerFin;
      if (this.isIdle) this.dueAt = Math.max(this.deadline, this.wire.now + IDLE_US);
      else this.close();
      const isExpected = status >= expect[0] && status <= expect[1];
      this.count(isExpected ? undefined : status >= 500 ? '5xx' : 'invalid');
    } else if (this.hasServerFin) this.abort('reset');
  }

  private close(): void {
    this.isIdle = false;
    if (!this.isClosed) this.send({ kind: 'data', seq: this.end, data: NO_BYTES, fin: true });
  }

  private sendText(): void {
    const { text } = this.ticket.exchange;
    this.send({ kind: 'data', seq: this.offset, data: text, fin: text.length === 0 });
    this.wakeIn(this.retransmitUs);
    this.retransmitUs *= 2;
  }

  private broken(): void {
    this.count(this.isConnected ? 'reset' : 'refused');
    this.isClosed = true;
  }

  private abort(reason: FailureReason): void {
    this.count(reason);
    this.send({ kind: 'reset', refused: false });
    this.isClosed = true;
  }

  /** Only the first outcome counts: a problem while closing doesn't fail an answered request. */
  private count(reason: FailureReason | undefined): void {
    if (this.isCounted) return;
    this.isCounted = true;
    this.wire.finished(this, reason);
  }

  private send(segment: Segment): void {
    this.wire.send(this.node, this.packet.flow, segment);
  }
}
