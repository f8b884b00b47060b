/**
 * Loops of programs that are written in a tool's own language (awk, sed, jq). They may never end and call
 * nothing, so they pay for their processor time now and then: then ^C reaches them and others get a turn.
 */
import { sys, type Sys } from '../kernel';

/** What a step takes; an order of magnitude. */
const STEP_US = 1;
const FIRST_SLICE = 500;
/** Each call stays in the process's journal, so those that run long make fewer. */
const LAST_SLICE = 20_000;
/** Steps between two measurements of a large program. */
const UNMEASURED_MAX = 1_000_000;
/** Resident memory without what the program holds. */
const OWN_BYTES = 900 << 10;

export class Effort {
  private slice = FIRST_SLICE;
  private left = FIRST_SLICE;
  private heldBytes = 0;
  /** Steps until the memory is measured again: that takes as long as there is much of it. */
  private untilMeasured = 0;

  constructor(
    private readonly measure: () => number,
    private readonly stepUs = STEP_US,
  ) {}

  /** Counts steps; when it answers true, `pay` is due. */
  step(steps = 1): boolean {
    this.left -= steps;
    return this.left <= 0;
  }

  /** A long string was stored: the next step pays and measures if enough of them were. */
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
