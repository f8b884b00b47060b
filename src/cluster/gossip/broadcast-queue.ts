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
  /** Queued items, grouped by transmit count. Each group ends with its largest, newest item. */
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
        tier.splice(tier.lastIndexOf(old), 1);
        this.count--;
      }
      this.subjects.set(subject, item);
    }
    this.leastBytes = Math.min(this.leastBytes, bytes);
    this.count++;
    this.place([item], 0);
  }

  /** Takes the items that fit in `bytesMax`: least transmitted first, then largest, then newest. */
  take(members: number, bytesMax: number): { readonly messages: M[]; readonly bytes: number } {
    const messages: M[] = [];
    if (this.count === 0) return { messages, bytes: 0 };
    const batches: Item<M>[][] = [];
    let room = bytesMax;
    for (const tier of this.tiers) {
      if (room < this.leastBytes) break;
      let end = tier.length;
      while (room >= this.leastBytes && (end = countFitting(tier, end, room)) > 0) {
        let at = end;
        while (at > 0 && tier[at - 1]!.bytes <= room) {
          room -= tier[--at]!.bytes;
          messages.push(tier[at]!.message);
        }
        batches.push(tier.splice(at, end - at));
        end = at;
      }
    }
    const limit = retransmitLimit(members, this.retransmitMult);
    for (const batch of batches) {
      const transmits = batch[0]!.transmits + 1;
      if (transmits < limit) this.place(batch, transmits);
      else {
        this.count -= batch.length;
        for (const { subject } of batch) this.subjects.delete(subject);
      }
    }
    if (this.count === 0) this.tiers.length = 0;
    return { messages, bytes: bytesMax - room };
  }

  clear(): void {
    this.tiers.length = 0;
    this.subjects.clear();
    this.count = 0;
  }

  /** Merges sorted items into the group with this transmit count. */
  private place(batch: Item<M>[], transmits: number): void {
    for (const item of batch) item.transmits = transmits;
    while (this.tiers.length <= transmits) this.tiers.push([]);
    const tier = this.tiers[transmits]!;
    let kept = tier.length;
    for (const item of batch) tier.push(item);
    for (let left = batch.length; left > 0 && tier.length > batch.length; left--) {
      const item = batch[left - 1]!;
      for (; kept > 0 && goesFirst(tier[kept - 1]!, item); kept--)
        tier[kept + left - 1] = tier[kept - 1]!;
      tier[kept + left - 1] = item;
    }
  }
}

const goesFirst = <M>(a: Item<M>, b: Item<M>) =>
  a.bytes > b.bytes || (a.bytes === b.bytes && a.id > b.id);

/** Counts the items before index `end` that fit in `room` bytes. `tier` must be sorted by size, smallest first. */
function countFitting<M>(tier: readonly Item<M>[], end: number, room: number): number {
  if (end === 0 || tier[end - 1]!.bytes <= room) return end;
  let low = 0;
  for (let high = end; low < high;) {
    const middle = (low + high) >> 1;
    if (tier[middle]!.bytes <= room) low = middle + 1;
    else high = middle;
  }
  return low;
}
