/**
 * The event queue: a binary heap ordered by time, with ties broken by insertion order, so that a run never
 * depends on the heap's layout. Times, sequence numbers and items are stored in parallel arrays, which avoids
 * an object per entry and keeps comparisons cheap.
 */

export interface Due<T> {
  /** Virtual time in microseconds. */
  readonly at: number;
  /** Insertion order; unique within a queue. */
  readonly seq: number;
  readonly item: T;
}

/** A priority queue: earliest first, and FIFO for equal times. */
export class TimeQueue<T> {
  private readonly times: number[] = [];
  private readonly seqs: number[] = [];
  private readonly items: T[] = [];
  private nextSeq = 0;

  get size(): number {
    return this.times.length;
  }

  /** When the earliest entry is due; Infinity if there is none. */
  nextAt(): number {
    return this.times.length === 0 ? Infinity : this.times[0]!;
  }

  push(at: number, item: T): void {
    const { times, seqs, items } = this;
    let i = times.length;
    // A new entry sorts last among equal times, so only a strictly earlier time moves it up.
    while (i > 0) {
      const parent = (i - 1) >> 1;
      const above = times[parent]!;
      if (above <= at) break;
      times[i] = above;
      seqs[i] = seqs[parent]!;
      items[i] = items[parent]!;
      i = parent;
    }
    times[i] = at;
    seqs[i] = this.nextSeq++;
    items[i] = item;
  }

  /** Any item that passes the test. Scans all entries. */
  find(test: (item: T) => boolean): T | undefined {
    return this.items.find(test);
  }

  /** The entries whose items pass the test, in the order of insertion. Scans all entries. */
  filter(test: (item: T) => boolean): Due<T>[] {
    const found: Due<T>[] = [];
    this.items.forEach((item, i) => {
      if (test(item)) found.push({ at: this.times[i]!, seq: this.seqs[i]!, item });
    });
    return found.sort((a, b) => a.seq - b.seq);
  }

  /** The earliest item, or undefined. Avoids the object that `peek` allocates. */
  first(): T | undefined {
    return this.items[0];
  }

  /** The earliest entry, or undefined. */
  peek(): Due<T> | undefined {
    if (this.times.length === 0) return undefined;
    return { at: this.times[0]!, seq: this.seqs[0]!, item: this.items[0]! };
  }

  /** Removes and returns the earliest entry. */
  pop(): Due<T> | undefined {
    const top = this.peek();
    this.take();
    return top;
  }

  /** Removes and returns the earliest item without its time. Call `nextAt` first if the time is needed. */
  take(): T | undefined {
    const first = this.items[0];
    const at = this.times.pop();
    const seq = this.seqs.pop();
    const item = this.items.pop();
    if (this.times.length > 0) this.sink(at!, seq!, item!);
    return first;
  }

  /** Moves the last entry to the root and sifts it down. */
  private sink(at: number, seq: number, item: T): void {
    const { times, seqs, items } = this;
    const length = times.length;
    const half = length >> 1;
    let i = 0;
    while (i < half) {
      let child = 2 * i + 1;
      const right = child + 1;
      let best = times[child]!;
      if (right < length) {
        const other = times[right]!;
        if (other < best || (other === best && seqs[right]! < seqs[child]!)) {
          child = right;
          best = other;
        }
      }
      if (best > at || (best === at && seqs[child]! > seq)) break;
      times[i] = best;
      seqs[i] = seqs[child]!;
      items[i] = items[child]!;
      i = child;
    }
    times[i] = at;
    seqs[i] = seq;
    items[i] = item;
  }

  clear(): void {
    this.times.length = 0;
    this.seqs.length = 0;
    this.items.length = 0;
  }
}
