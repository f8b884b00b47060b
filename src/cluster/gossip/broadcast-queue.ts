/**
 * The gossip broadcast queue: each item is transmitted a limited number of times, least transmitted first
 * (memberlist `queue.go`, TransmitLimitedQueue, which keeps its items in a tree).
 */
import { LAN_CONFIG } from './config';
import { retransmitLimit } from './formulas';

interface Item<M> {
  /** What the item is about; '' for no subject. A new item with the same subject replaces the queued one. */
  readonly subject: string;
  readonly message: M;
  readonly bytes: number;
  readonly id: number;
  transmits: number;
}

export class BroadcastQueue<M> {
  /** Queued items, grouped by transmit count. Each group is sorted largest first, then newest first. */
  private readonly tiers: Item<M>[][] = [];
  private readonly subjects = new Map<string, Item<M>>();
  private nextId = 1;
  private count = 0;
  /** Size in bytes of the smallest message queued so far. */
  private leastBytes = Infinity;

  constructor(private readonly retransmitMult = LAN_CONFIG.retransmitMult) {}

  get size(): number {
    return this.count;
  }

  add(subject: string, message: M, bytes: number): void {
    const item: Item<M> = { subject, message, bytes, id: this.nextId++, transmits: 0 };
    if (subject !== '') {
      const old = this.subjects.get(subject);
      if (old) {
        const tier = this.tiers[old.transmits]!;
        tier.splice(tier.indexOf(old), 1);
        this.count--;
      }
      this.subjects.set(subject, item);
    }
    this.leastBytes = Math.min(this.leastBytes, bytes);
    this.count++;
    this.place(item);
  }

  /** Takes the items that fit in `bytesMax`: least transmitted first, then largest, then newest. */
  take(members: number, bytesMax: number): { readonly messages: M[]; readonly bytes: number } {
    const messages: M[] = [];
    if (this.count === 0) return { messages, bytes: 0 };
    const told: Item<M>[] = [];
    let room = bytesMax;
    for (const tier of this.tiers) {
      let at = 0;
      while (room >= this.leastBytes && (at = firstThatFits(tier, at, room)) < tier.length) {
        const from = at;
        while (at < tier.length && tier[at]!.bytes <= room) room -= tier[at++]!.bytes;
        told.push(...tier.splice(from, at - from));
        at = from;
      }
    }
    const limit = retransmitLimit(members, this.retransmitMult);
    for (const item of told) {
      messages.push(item.message);
      item.transmits++;
      if (item.transmits < limit) this.place(item);
      else {
        this.count--;
        if (item.subject !== '') this.subjects.delete(item.subject);
      }
    }
    return { messages, bytes: bytesMax - room };
  }

  clear(): void {
    this.tiers.length = 0;
    this.subjects.clear();
    this.count = 0;
  }

  private place(item: Item<M>): void {
    while (this.tiers.length <= item.transmits) this.tiers.push([]);
    const tier = this.tiers[item.transmits]!;
    let low = 0;
    for (let high = tier.length; low < high;) {
      const middle = (low + high) >> 1;
      const { bytes, id } = tier[middle]!;
      if (bytes > item.bytes || (bytes === item.bytes && id > item.id)) low = middle + 1;
      else high = middle;
    }
    tier.splice(low, 0, item);
  }
}

/** Returns the index of the first item, from index `start` on, whose size is at most `room` bytes. */
function firstThatFits<M>(tier: readonly Item<M>[], start: number, room: number): number {
  let low = start;
  for (let high = tier.length; low < high;) {
    const middle = (low + high) >> 1;
    if (tier[middle]!.bytes > room) low = middle + 1;
    else high = middle;
  }
  return low;
}
