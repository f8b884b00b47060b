/**
 * One end of the connection between an agent and the leader, doing what TCP does for swarmkit's gRPC streams.
 * Messages arrive exactly once and in order. Anything lost on a link or during a short outage is
 * retransmitted. The retry delay starts at 200 ms and doubles, as in Linux, but is capped at 2 s.
 */
import {
  MILLISECOND_US,
  SECOND_US,
  type Runtime,
  type TimerHandle,
  type Wakeable,
} from '../../../lib/base/index.ts';

const RETRY_MIN_US = 200 * MILLISECOND_US;
const RETRY_MAX_US = 2 * SECOND_US;
/** The time that an acknowledgment waits for an outgoing message to piggyback on. */
const DELAYED_ACK_US = 40 * MILLISECOND_US;
/** The peer is considered dead after this long without any traffic. */
const GIVE_UP_US = 20 * SECOND_US;
/** The maximum number of messages retransmitted at once. */
const RETRY_COUNT = 16;

/** A frame on the wire. `seq` starts at 1; 0 is a pure acknowledgment. */
export interface StreamFrame {
  readonly session: number;
  readonly seq: number;
  /** Sequence number of the last message that was received in order. */
  readonly ack: number;
  readonly body?: unknown;
  /** An error message, set if the sender of this frame doesn't know the session. It acts like a TCP reset. */
  readonly reset?: string;
}

/** A stream's interface to the layers below (transmission) and above (delivery). */
export interface StreamPort {
  transmit(stream: Stream, label: string, frame: StreamFrame): void;
  deliver(stream: Stream, body: unknown): void;
  givenUp(stream: Stream): void;
}

interface Unacknowledged {
  readonly seq: number;
  readonly label: string;
  readonly body: unknown;
}

export class Stream implements Wakeable {
  private readonly runtime: Runtime;
  private readonly port: StreamPort;
  /** On the leader, the node at the other end of the stream; '' on the agent's side. */
  readonly nodeId: string;
  readonly session: number;
  private sent = 0;
  private received = 0;
  private waiting: Unacknowledged[] = [];
  /** Messages that arrived out of order. */
  private readonly early = new Map<number, unknown>();
  private retryUs = RETRY_MIN_US;
  private retryTimer: TimerHandle | undefined;
  private ackTimer: TimerHandle | undefined;
  private lastProgress = 0;
  private closed = false;

  constructor(runtime: Runtime, port: StreamPort, nodeId: string, session: number) {
    this.runtime = runtime;
    this.port = port;
    this.nodeId = nodeId;
    this.session = session;
  }

  send(label: string, body: unknown): void {
    if (this.closed) return;
    if (this.waiting.length === 0) this.lastProgress = this.runtime.now;
    const message = { seq: ++this.sent, label, body };
    this.waiting.push(message);
    this.transmit(message);
    this.retryTimer ??= this.runtime.setTimer(this.retryUs, this, 'retry');
  }

  receive(frame: StreamFrame): void {
    if (this.closed) return;
    this.acknowledged(frame.ack);
    if (frame.seq === 0) return;
    if (frame.seq > this.received) this.early.set(frame.seq, frame.body);
    else this.acknowledge(0);
    while (!this.closed && this.early.has(this.received + 1)) {
      const body = this.early.get(++this.received);
      this.early.delete(this.received);
      this.acknowledge(DELAYED_ACK_US);
      this.port.deliver(this, body);
    }
  }

  close(): void {
    this.closed = true;
    this.runtime.cancelTimer(this.retryTimer);
    this.runtime.cancelTimer(this.ackTimer);
  }

  wake(tag: string): void {
    if (this.closed) return;
    if (tag === 'ack') {
      this.ackTimer = undefined;
      const { session, received: ack } = this;
      this.port.transmit(this, 'ack', { session, seq: 0, ack });
      return;
    }
    this.retryTimer = undefined;
    if (this.waiting.length === 0) return;
    if (this.runtime.now - this.lastProgress > GIVE_UP_US) {
      this.close();
      return this.port.givenUp(this);
    }
    for (const message of this.waiting.slice(0, RETRY_COUNT)) this.transmit(message);
    this.retryUs = Math.min(2 * this.retryUs, RETRY_MAX_US);
    this.retryTimer = this.runtime.setTimer(this.retryUs, this, 'retry');
  }

  private transmit({ seq, label, body }: Unacknowledged): void {
    this.runtime.cancelTimer(this.ackTimer);
    this.ackTimer = undefined;
    const { session, received: ack } = this;
    this.port.transmit(this, label, { session, seq, ack, body });
  }

  private acknowledged(ack: number): void {
    if (this.waiting.length === 0 || ack < this.waiting[0]!.seq) return;
    this.waiting = this.waiting.filter((message) => message.seq > ack);
    this.lastProgress = this.runtime.now;
    this.retryUs = RETRY_MIN_US;
    this.runtime.cancelTimer(this.retryTimer);
    this.retryTimer =
      this.waiting.length > 0 ? this.runtime.setTimer(this.retryUs, this, 'retry') : undefined;
  }

  private acknowledge(delayUs: number): void {
    this.ackTimer ??= this.runtime.setTimer(delayUs, this, 'ack');
  }
}
