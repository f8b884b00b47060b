/**
 * `sort` with a program's own function: the machine calls it for two items at a time, and what is known so far
 * lies in an object here, so that a program can stand still within a sort. Short arrays are compared in V8's
 * order (`third_party/v8/builtins/array-sort.tq`): runs are looked for, then made longer by binary insertion.
 * V8 leaves out some comparisons where it joins runs; this does not.
 */
import type { Value } from './values.ts';

/** Runs of V8's are at least so long, or about half of it. */
const RUN = 64;

function shortestRun(length: number): number {
  let rest = length;
  let more = 0;
  for (; rest >= RUN; rest >>= 1) more |= rest & 1;
  return rest + more;
}

export class Sorting {
  public items: Value[];
  readonly compare: Value;
  /** The items to compare next. */
  readonly pair: Value[] = [undefined, undefined];
  private phase: 'start' | 'run' | 'insertion' | 'merge' = 'start';
  private readonly shortest: number;
  /** Where runs begin. */
  private starts: number[] = [];
  /** The run that is being made; later the two that are being joined, which meet at `middle`. */
  private low = 0;
  private high = 0;
  private falls = false;
  /** Where the item may go that is being inserted; later the next item of each run. */
  private left = 0;
  private right = 0;
  private middle = 0;
  /** Runs that have been joined, and where those begin. */
  private joined: Value[] = [];
  private joinedStarts: number[] = [];

  constructor(items: Value[], compare: Value) {
    this.items = items;
    this.compare = compare;
    this.shortest = shortestRun(items.length);
  }

  /** Takes what the last comparison said, and says whether there is another. */
  next(order: number): boolean {
    switch (this.phase) {
      case 'start':
        return this.beginRun();
      case 'run':
        return this.growRun(order < 0);
      case 'insertion':
        return this.narrow(order < 0);
      case 'merge':
        return this.take(order < 0);
    }
  }

  private ask(a: number, b: number): true {
    this.pair[0] = this.items[a];
    this.pair[1] = this.items[b];
    return true;
  }

  private beginRun(): boolean {
    const { low, items } = this;
    if (low < items.length) this.starts.push(low);
    if (low + 1 >= items.length) return this.beginPass();
    this.phase = 'run';
    this.high = low + 1;
    return this.ask(low + 1, low);
  }

  private growRun(isLess: boolean): boolean {
    const { low, high, items } = this;
    if (high === low + 1) this.falls = isLess;
    if (isLess === this.falls) {
      this.high++;
      if (high + 1 < items.length) return this.ask(high + 1, high);
    }
    if (this.falls) {
      const run = items.slice(low, this.high).reverse();
      for (let i = 0; i < run.length; i++) items[low + i] = run[i];
    }
    return this.insert();
  }

  /** Puts the item behind a run into it, while that is too short. */
  private insert(): boolean {
    const { low, high, items, shortest } = this;
    if (high >= Math.min(low + shortest, items.length)) {
      this.low = high;
      return this.beginRun();
    }
    this.phase = 'insertion';
    this.left = low;
    this.right = high;
    return this.ask(high, (low + high) >> 1);
  }

  private narrow(isLess: boolean): boolean {
    const middle = (this.left + this.right) >> 1;
    if (isLess) this.right = middle;
    else this.left = middle + 1;
    const { left, right, high, items } = this;
    if (left < right) return this.ask(high, (left + right) >> 1);
    const item = items[high];
    for (let i = high; i > left; i--) items[i] = items[i - 1];
    items[left] = item;
    this.high++;
    return this.insert();
  }

  /** Joins all runs by twos. */
  private beginPass(): boolean {
    if (this.starts.length < 2) return false;
    this.phase = 'merge';
    this.low = 0;
    this.joined = [];
    this.joinedStarts = [];
    return this.beginPair();
  }

  private beginPair(): boolean {
    const { starts, items, joined } = this;
    const middle = starts[this.low + 1];
    if (middle === undefined) {
      for (let i = joined.length; i < items.length; i++) {
        if (i === starts[this.low]) this.joinedStarts.push(i);
        joined.push(items[i]);
      }
      this.items = joined;
      this.starts = this.joinedStarts;
      return this.beginPass();
    }
    this.left = starts[this.low]!;
    this.joinedStarts.push(this.left);
    this.right = middle;
    this.middle = middle;
    this.high = starts[this.low + 2] ?? items.length;
    return this.ask(this.right, this.left);
  }

  private take(isLess: boolean): boolean {
    const { items, joined, middle, high } = this;
    joined.push(items[isLess ? this.right++ : this.left++]);
    if (this.left < middle && this.right < high) return this.ask(this.right, this.left);
    while (this.left < middle) joined.push(items[this.left++]);
    while (this.right < high) joined.push(items[this.right++]);
    this.low += 2;
    return this.beginPair();
  }
}
