/**
 * CPU accounting for loops in a tool's own language (awk, sed, jq). Such loops may never end or make a system
 * call, so they are charged CPU time periodically. That lets ^C reach them and other processes run.
 */
import { sys, type Sys } from '../kernel';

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
  private slice = FIRST_SLICE;
  private left = FIRST_SLICE;
  private heldBytes = 0;
  /**
   * The number of steps until memory use is measured again. Measuring takes time proportional to the memory
   * used, so it is done only occasionally.
   */
  private untilMeasured = 0;

  constructor(
    private readonly measure: () => number,
    private readonly stepUs = STEP_US,
  ) {}

  /** Counts executed steps. Returns true when the caller must call `pay` to charge their CPU time. */
  step(steps = 1): boolean {
    this.left -= steps;
    return this.left <= 0;
  }

  /**
   * Records that the program stored a string of `bytes` bytes. The more a program stores, the sooner its
   * memory use is measured again.
   */
  allocate(bytes: number): void {
    this.untilMeasured -= bytes / 32;
    if (this.untilMeasured <= 0) this.left = Math.min(this.left, 0);
  }

  *pay(): Sys<void> {
    const steps = Math.ceil(this.slice - this.left);
    this.untilMeasured -= steps;
    if (this.untilMeasured <= 0) {
      this.heldBytes = this.measure();
      this.untilMeasured = Math.min(UNMEASURED_MAX, this.heldBytes / 64);
    }
    this.slice = Math.min(LAST_SLICE, this.slice + FIRST_SLICE);
    this.left = this.slice;
    yield* sys.work(steps * this.stepUs, OWN_BYTES + this.heldBytes, this.heldBytes);
  }
}
