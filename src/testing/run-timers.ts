/** Virtual time for unit tests of components that use a `Runtime` without a node around it. */
import type { Runtime } from '../lib/base/index.ts';

/** Advances the clock, and fires each timer that comes due, including those due at the end. */
export function runFor(runtime: Runtime, durationUs: number): void {
  const end = runtime.now + durationUs;
  for (let at = runtime.nextAt(); at <= end; at = runtime.nextAt()) {
    runtime.now = at;
    runtime.fireOne();
  }
  runtime.now = end;
}
