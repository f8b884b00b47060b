/** A node's wall clock as its programs see it: epoch plus virtual time plus any injected clock skew. */
import type { Runtime } from '../../lib/base/index.ts';

export class WallClock {
  private readonly runtime: Runtime;
  /** Unix time at virtual time 0, in microseconds. */
  readonly epochUs: number;
  /** The offset of this node's clock from the true time, set by the clock-skew fault. */
  skewUs = 0;

  constructor(runtime: Runtime, epochUs: number) {
    this.runtime = runtime;
    this.epochUs = epochUs;
  }

  /** Unix time in microseconds. */
  now(): number {
    return this.epochUs + this.runtime.now + this.skewUs;
  }
}
