/**
 * CPU accounting for loops in a tool's own language (awk, sed, jq). Such loops may never end or make a system
 * call, so they are charged CPU time periodically. That lets ^C reach them and other processes run.
 */
import { sys, type Sys } from '../kernel/index.ts';

/** Simulated CPU time for one step of a tool's computation. Only the order of magnitude is realistic. */
const STEP_US = 1;
const FIRST_SLICE = 500;
/**
 * Maximum steps between two system calls that charge CPU time. The interval starts at `FIRST_SLICE` and grows to
 * this limit, because the kernel keeps every system call's result in memory so that it can clone the process.
 */
const LAST_SLICE = 20_000;
/** The maximum number of execution steps between two measurements of a large program's memory use. */
const UNMEASURED_MAX = 1_000_000;
/** A program's base resident memory, excluding its data. */
const OWN_BYTES = 900 << 10;

export class Effort {
  private readonly measure: () => number;
  private readonly stepUs;
  /** Plain data, which a loop saves with `Context.turn`. */
  readonly progress = {
    slice: FIRST_SLICE,
    left: FIRST_SLICE,
    heldBytes: 0,
    /**
     * The number of steps until memory use is measured again. Measuring takes time proportional to the memory
     * used, so it is done only occasionally.
     */
    untilMeasured: 0,
  };

  constructor(measure: () => number, stepUs = STEP_US) {
    this.measure = measure;
    this.stepUs = stepUs;
  }

  /** Counts executed steps. Returns true when the caller must call `pay` to charge their CPU time. */
  step(steps = 1): boolean {
    this.progress.left -= steps;
    return this.progress.left <= 0;
  }

  /**
   * Records that the program stored a string of `bytes` bytes. The more a program stores, the sooner its
   * memory use is measured again.
   */
  allocate(bytes: number): void {
    this.progress.untilMeasured -= bytes / 32;
    if (this.progress.untilMeasured <= 0) this.progress.left = Math.min(this.progress.left, 0);
  }

  *pay(): Sys<void> {
    const { progress } = this;
    const steps = Math.ceil(progress.slice - progress.left);
    progress.untilMeasured -= steps;
    if (progress.untilMeasured <= 0) {
      progress.heldBytes = this.measure();
      progress.untilMeasured = Math.min(UNMEASURED_MAX, progress.heldBytes / 64);
    }
    progress.slice = Math.min(LAST_SLICE, progress.slice + FIRST_SLICE);
    progress.left = progress.slice;
    yield* sys.work(steps * this.stepUs, OWN_BYTES + progress.heldBytes, progress.heldBytes);
  }
}
