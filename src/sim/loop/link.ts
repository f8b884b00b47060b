/**
 * A one-way link between two nodes. Models an Ethernet switch port with Linux `tc netem`: delay, jitter,
 * loss, duplication, reordering and rate limiting. One difference: jitter alone never reorders messages on a
 * channel, since most of them travel on one TCP connection.
 */
import { RandomStream } from '../../lib/base/index.ts';
import type { Channel } from '../../api/index.ts';

export interface LinkSettings {
  readonly cut: boolean;
  readonly delayUs: number;
  /** A random amount, uniform from 0 to this value, is added to the delay. */
  readonly jitterUs: number;
  readonly lossPermille: number;
  readonly duplicatePermille: number;
  readonly reorderPermille: number;
  readonly bytesPerSecond: number;
}

/** A quiet 1 Gbit/s LAN. */
export const DEFAULT_LINK: LinkSettings = Object.freeze({
  cut: false,
  delayUs: 200,
  jitterUs: 60,
  lossPermille: 0,
  duplicatePermille: 0,
  reorderPermille: 0,
  bytesPerSecond: 125_000_000,
});

/** The minimum delay of any link, regardless of its settings. */
export const MIN_DELAY_US = 50;
/** A reordered message is late by between one and this many times the link's delay. */
const REORDER_FACTOR = 10;

/** The messages in flight to one destination. */
interface Queue {
  to: string;
  /** When the link finishes transmitting earlier messages and can start on the next one. */
  busyUntil: number;
  /** When the last message arrives. From then on, the queue can serve another destination. */
  emptyAt: number;
  readonly lastArrival: Record<Channel, number>;
}

export class Link {
  private readonly seed: number;
  readonly from: string;
  readonly to: string;
  /** Settings for this link alone; undefined if it follows those of the network. */
  settings: LinkSettings | undefined;
  /** Number of upcoming messages to drop. */
  dropNext = 0;
  /** The number that `dropNext` started from. */
  dropCount = 0;
  /** A single queue, unless the link carries a node's gossip to all peers in a large cluster. */
  private readonly queues: Queue[] = [];
  /** Nearly every message needs the jitter's stream, and few links need the others. */
  private jitter: RandomStream | undefined;
  private streams: Map<string, RandomStream> | undefined;

  constructor(seed: number, from: string, to: string) {
    this.seed = seed;
    this.from = from;
    this.to = to;
  }

  /** Arrival times of the copies of a message sent at `now`; empty if it is lost. */
  transmit(
    to: string,
    now: number,
    bytes: number,
    channel: Channel,
    settings: LinkSettings,
  ): number[] {
    if (this.dropNext > 0) {
      this.dropNext--;
      return [];
    }
    if (settings.cut) return [];
    const queue = this.queueFor(to, now);
    const begin = Math.max(now, queue.busyUntil);
    queue.busyUntil = begin + Math.floor((bytes * 1_000_000) / settings.bytesPerSecond);
    queue.emptyAt = Math.max(queue.emptyAt, queue.busyUntil);
    if (this.happens('loss', settings.lossPermille)) return [];
    const arrivals = [this.arrival(queue, channel, settings)];
    if (this.happens('duplicate', settings.duplicatePermille)) {
      arrivals.push(this.arrival(queue, channel, settings));
    }
    return arrivals;
  }

  /** Forgets the backlog of each destination whose messages now arrive by the time that `dueAt` returns. */
  release(now: number, dueAt: (to: string) => number | undefined): void {
    for (const queue of this.queues) {
      const at = dueAt(queue.to);
      if (at === undefined) continue;
      queue.busyUntil = Math.min(queue.busyUntil, now);
      queue.emptyAt = Math.min(queue.emptyAt, at);
      for (const channel of Object.keys(queue.lastArrival) as Channel[])
        queue.lastArrival[channel] = Math.min(queue.lastArrival[channel], at);
    }
  }

  private queueFor(to: string, now: number): Queue {
    let free: Queue | undefined;
    for (const queue of this.queues) {
      if (queue.to === to) return queue;
      if (queue.emptyAt <= now) free ??= queue;
    }
    if (!free) {
      const lastArrival = { raft: 0, gossip: 0, dispatcher: 0, control: 0, request: 0 };
      free = { to, busyUntil: 0, emptyAt: 0, lastArrival };
      this.queues.push(free);
    }
    free.to = to;
    return free;
  }

  private arrival(queue: Queue, channel: Channel, settings: LinkSettings): number {
    const delayUs = Math.max(MIN_DELAY_US, settings.delayUs);
    let at = queue.busyUntil + delayUs;
    if (settings.jitterUs > 0)
      at += (this.jitter ??= this.newStream('jitter')).below(settings.jitterUs + 1);
    if (this.happens('reorder', settings.reorderPermille)) {
      return at + this.stream('reorder').between(delayUs, REORDER_FACTOR * delayUs);
    }
    at = Math.max(at, queue.lastArrival[channel]);
    queue.lastArrival[channel] = at;
    queue.emptyAt = Math.max(queue.emptyAt, at);
    return at;
  }

  private happens(what: string, permille: number): boolean {
    return permille > 0 && this.stream(what).chance(permille, 1000);
  }

  private stream(what: string): RandomStream {
    const streams = (this.streams ??= new Map<string, RandomStream>());
    if (!streams.has(what)) streams.set(what, this.newStream(what));
    return streams.get(what)!;
  }

  private newStream(what: string): RandomStream {
    return new RandomStream(this.seed, `link/${this.from}>${this.to}/${what}`);
  }
}
