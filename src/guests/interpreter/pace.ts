/**
 * What the interpreters of learners' programs have in common: they run in counted slices, after each of
 * which the process pays for its processor time and says how much memory it holds, and every so often
 * all their state is kept, so that a clone of the machine goes on from there.
 */
import { sys, type Sys } from '../../linux/kernel/index.ts';
import type { HeapSize } from './heap.ts';

/** Instructions in a slice, unless an interpreter has others. */
const SLICE = 4000;
/** Passes of a machine's loop between checkpoints: system calls and slices, about. */
const PASSES = 400;
/** Of the heap: to copy so many takes a tenth of the time of a pass, about. */
const BYTES_PER_PASS = 128;
/** A program that has run fewer slices at its first checkpoint is as quick to replay as to copy. */
const FEW_SLICES = 32;
/** New objects after which the heap is measured again. */
const MEASURE = 40_000;
/** A large heap takes long to measure, so it is measured after more new objects, up to this many. */
const MEASURE_MAX = 400_000;
/** Bytes of new strings, buffers and arrays after which it is measured at once. */
const ALLOWANCE_MIN = 4 << 20;
const ALLOWANCE_MAX = 128 << 20;
/** Shorter concatenations are covered by the regular measurements. */
export const LONG_TEXT = 256;

export class Pace {
  /** Memory of the interpreter itself. */
  private readonly baseBytes: number;
  /** What a slice costs. */
  private readonly sliceUs: number;
  /** Instructions in one. */
  private readonly slice;
  /** Above 1 for an interpreter that is slow to simulate, whose busy loops are slowed sooner. */
  private readonly effort: number;
  private passes = 0;
  private patience = PASSES;
  /** Slices left until the first checkpoint is worth its copy. */
  private youth = FEW_SLICES;
  private made = 0;
  /** Instructions left of this slice; work in between does not begin a new one. */
  left: number;
  heap: HeapSize = { bytes: 0, hostBytes: 0 };
  /** Bytes reported to `allocate` since the last measurement, and how many may be. */
  private allocated = 0;
  private allowance = ALLOWANCE_MIN;
  private lastJoined = 0;

  constructor(baseBytes: number, sliceUs: number, slice = SLICE, effort = 1) {
    this.baseBytes = baseBytes;
    this.sliceUs = sliceUs;
    this.slice = slice;
    this.effort = effort;
    this.left = slice;
  }

  get memoryBytes(): number {
    return this.baseBytes + this.heap.bytes;
  }

  /** True when so much was allocated that the program has to stop for a measurement. */
  get isOverdrawn(): boolean {
    return this.allocated > this.allowance;
  }

  /** A value of that size was made. Large ones end the slice, so the kernel learns of them in time. */
  allocate(bytes: number): void {
    this.allocated += bytes;
    if (this.isOverdrawn && this.left > 0) this.left = 0;
  }

  /** Two strings of these lengths were concatenated. */
  join(a: number, b: number): void {
    const longer = Math.max(a, b);
    // The host links the two and only copies them when they are read. Appending to the last result
    // leaves no copy behind.
    this.allocate(Math.min(a, b) + (longer === this.lastJoined ? 0 : longer >> 2));
    this.lastJoined = a + b;
  }

  /** Objects were made. */
  count(objects: number): void {
    // Whole numbers throughout: V8 keeps them in the object itself.
    this.made += Math.ceil(objects);
  }

  /** Work like that of so many instructions was done at once. */
  charge(instructions: number): void {
    this.left -= instructions;
  }

  /** One pass made so many system calls, whose results are kept until the next checkpoint. */
  countCalls(calls: number): void {
    this.passes += calls;
  }

  /** Counts a pass; true when it is time for a checkpoint. */
  isDue(): boolean {
    return ++this.passes >= this.patience;
  }

  *keep(state: unknown, measure: () => HeapSize): Sys<void> {
    this.passes = 0;
    // A copy takes its time, so a program with a big heap goes further before the next.
    this.patience = PASSES + Math.trunc(measure().bytes / BYTES_PER_PASS);
    // Many programs, such as health checks, exit before their second checkpoint.
    const isYoung = this.youth > 0;
    this.youth = 0;
    yield* isYoung ? sys.skipCheckpoint() : sys.checkpoint(state);
    // A copy begins at the top of its loop, and counts this pass there.
    this.passes++;
  }

  /** After a slice. True when caught signals have arrived. */
  *pay(measure: () => HeapSize): Sys<boolean> {
    this.left = Math.min(this.left, 0) + this.slice;
    if (this.youth > 0) this.youth--;
    this.made += SLICE / 16;
    if (this.made > MEASURE || this.isOverdrawn) this.record(measure());
    return yield* sys.work(this.sliceUs, this.memoryBytes, this.heap.hostBytes, this.effort);
  }

  /** Pays for work that isn't interpreted, so it never counts as a busy loop. True when signals have arrived. */
  *spend(us: number): Sys<boolean> {
    return us > 0 && (yield* sys.work(us, this.memoryBytes, this.heap.hostBytes, 0));
  }

  private record(heap: HeapSize): void {
    // A program that only makes garbage is measured less and less often.
    const isGrowing = heap.bytes - this.heap.bytes > this.allocated / 4;
    if (isGrowing) this.allowance = Math.max(ALLOWANCE_MIN, Math.trunc(heap.hostBytes / 3));
    else if (this.isOverdrawn) this.allowance = Math.min(ALLOWANCE_MAX, 2 * this.allowance);
    this.heap = heap;
    this.allocated = 0;
    this.made = -Math.min(MEASURE_MAX, Math.trunc(heap.bytes / 64));
  }
}
