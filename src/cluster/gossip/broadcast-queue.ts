/**
 * The gossip broadcast queue: each item is transmitted a limited number of times, least transmitted first
 * (memberlist `queue.go`, TransmitLimitedQueue, which keeps its items in a tree).
 */
import { LAN_CONFIG } from './config.ts';
import { retransmitLimit } from './formulas.ts';

/**
 * The items that have been transmitted equally often, in ascending order of rank. A rack failure moves millions of
 * items between tiers, and parallel arrays do that without visiting an object for each.
 */
interface Tier<M> {
  readonly ranks: number[];
  readonly messages: M[];
}

/** An item's *rank* is its size times this number, plus its serial number. Larger, newer items rank higher. */
const SERIALS = 2 ** 32;
const bytesOf = (rank: number) => Math.floor(rank / SERIALS);
/** The number of sent items that `subjects` may keep, apart from one for each queued item. */
const SPARE_SUBJECTS = 64;

export class BroadcastQueue<M> {
  private readonly retransmitMult;
  /** Queued items, by transmit count. */
  private readonly tiers: Tier<M>[] = [];
  /** The rank of each subject's latest item, which may have left the queue. */
  private readonly subjects = new Map<string, number>();
  private nextSerial = 1;
  private count = 0;
  /** Size in bytes of the smallest message queued so far. */
  private leastBytes = Infinity;

  constructor(retransmitMult = LAN_CONFIG.retransmitMult) {
    this.retransmitMult = retransmitMult;
  }

  get size(): number {
    return this.count;
  }

  /** Replaces the queued item with the same `subject`, unless that is ''. */
  add(subject: string, message: M, bytes: number): void {
    const rank = bytes * SERIALS + this.nextSerial++;
    if (subject !== '') {
      this.remove(this.subjects.get(subject));
      if (this.subjects.size > 2 * this.count + SPARE_SUBJECTS) this.sweep();
      this.subjects.set(subject, rank);
    }
    this.leastBytes = Math.min(this.leastBytes, bytes);
    this.count++;
    this.merge({ ranks: [rank], messages: [message] }, 0, 1, 0);
  }

  /** Takes the items that fit in `bytesMax`: least transmitted first, then largest, then newest. */
  take(members: number, bytesMax: number): { readonly messages: M[]; readonly bytes: number } {
    const taken: Tier<M> = { ranks: [], messages: [] };
    // The items of tier `i` start at `starts[i]` in `taken`.
    const starts = [0];
    let room = bytesMax;
    for (let i = 0; i < this.tiers.length && room >= this.leastBytes; i++) {
      room = moveFitting(this.tiers[i]!, taken, room);
      starts.push(taken.ranks.length);
    }
    const limit = retransmitLimit(members, this.retransmitMult);
    for (let transmits = 1; transmits < starts.length; transmits++) {
      const from = starts[transmits - 1]!;
      const to = starts[transmits]!;
      if (transmits >= limit) this.count -= to - from;
      else if (to > from) this.merge(taken, from, to, transmits);
    }
    if (this.count === 0 && this.tiers.length > 0) this.clear();
    return { messages: taken.messages, bytes: bytesMax - room };
  }

  clear(): void {
    this.tiers.length = 0;
    this.subjects.clear();
    this.count = 0;
  }

  private remove(rank: number | undefined): void {
    if (rank === undefined) return;
    for (const { ranks, messages } of this.tiers) {
      const at = countBelow(ranks, rank);
      if (at === ranks.length || ranks[at] !== rank) continue;
      ranks.splice(at, 1);
      messages.splice(at, 1);
      this.count--;
      return;
    }
  }

  private sweep(): void {
    const queued = new Set(this.tiers.flatMap(({ ranks }) => ranks));
    for (const [subject, rank] of this.subjects)
      if (!queued.has(rank)) this.subjects.delete(subject);
  }

  /** Merges a range of `items`, in descending order of rank, into the tier with this transmit count. */
  private merge(items: Tier<M>, from: number, to: number, transmits: number): void {
    while (this.tiers.length <= transmits) this.tiers.push({ ranks: [], messages: [] });
    const { ranks, messages } = this.tiers[transmits]!;
    let kept = ranks.length;
    for (let i = from; i < to; i++) {
      ranks.push(items.ranks[i]!);
      messages.push(items.messages[i]!);
    }
    for (let i = from, at = ranks.length - 1; i < to; at--) {
      if (kept > 0 && ranks[kept - 1]! > items.ranks[i]!) {
        ranks[at] = ranks[--kept]!;
        messages[at] = messages[kept]!;
      } else {
        ranks[at] = items.ranks[i]!;
        messages[at] = items.messages[i++]!;
      }
    }
  }
}

/** Moves the items that fit in `room` bytes to `taken`, highest rank first. Returns the room that is left. */
function moveFitting<M>({ ranks, messages }: Tier<M>, taken: Tier<M>, room: number): number {
  for (let end; (end = countBelow(ranks, (room + 1) * SERIALS)) > 0;) {
    let at = end;
    while (at > 0 && bytesOf(ranks[at - 1]!) <= room) {
      room -= bytesOf(ranks[--at]!);
      taken.ranks.push(ranks[at]!);
      taken.messages.push(messages[at]!);
    }
    for (; end < ranks.length; at++, end++) {
      ranks[at] = ranks[end]!;
      messages[at] = messages[end]!;
    }
    while (ranks.length > at) {
      ranks.pop();
      messages.pop();
    }
  }
  return room;
}

/** Counts the ranks that are lower than `limit`. */
function countBelow(ranks: readonly number[], limit: number): number {
  let low = 0;
  let high = ranks.length;
  if (high === 0 || ranks[high - 1]! < limit) return high;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (ranks[middle]! < limit) low = middle + 1;
    else high = middle;
  }
  return low;
}
