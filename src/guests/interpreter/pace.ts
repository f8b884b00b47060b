/**
 * What the interpreters of learners' programs have in common: they run in counted slices, after each of
 * which the process pays for its processor time and says how much memory it holds, and every so often
 * all their state is kept, so that a clone of the machine goes on from there.
 */
import { sys, type Sys } from '../../kernel';

/** Instructions in a slice, unless an interpreter has others. */
const SLICE = 4000;
/** Passes of a machine's loop between checkpoints: system calls and slices, about. */
const PASSES = 400;
/** Of the heap: to copy so many takes a tenth of the time of a pass, about. */
const BYTES_PER_PASS = 128;
/** New objects after which the heap is measured again. */
const MEASURE = 40_000;

export class Pace {
  private passes = 0;
  private patience = PASSES;
  private made = 0;
  /** Instructions left of this slice; work in between does not begin a new one. */
  left: number;
  memoryBytes: number;

  constructor(
    /** Memory of the interpreter itself. */
    private readonly baseBytes: number,
    /** What a slice costs. */
    private readonly sliceUs: number,
    /** Instructions in one. */
    private readonly slice = SLICE,
  ) {
    this.memoryBytes = baseBytes;
    this.left = slice;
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

  /** Counts a pass; true when it is time for a checkpoint. */
  isDue(): boolean {
    return ++this.passes >= this.patience;
  }

  *keep(state: unknown, heapBytes: () => number): Sys<void> {
    this.passes = 0;
    // A copy takes its time, so a program with a big heap goes further before the next.
    this.patience = PASSES + Math.trunc(heapBytes() / BYTES_PER_PASS);
    yield* sys.checkpoint(state);
    // A copy begins at the top of its loop, and counts this pass there.
    this.passes++;
  }

  /** After a slice. True when caught signals have arrived. */
  *pay(heapBytes: () => number): Sys<boolean> {
    this.left = Math.min(this.left, 0) + this.slice;
    this.made += SLICE / 16;
    if (this.made > MEASURE) {
      const heap = heapBytes();
      this.memoryBytes = this.baseBytes + heap;
      this.made = -Math.trunc(heap / 64);
    }
    return yield* sys.work(this.sliceUs, this.memoryBytes);
  }
}
