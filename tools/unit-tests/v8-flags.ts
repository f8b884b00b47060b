/** V8 flags for the workers that run all unit tests. */
import { availableParallelism } from 'node:os';

const FLAGS = [
  // Optimize in smaller units.
  '--max-inlined-bytecode-size-cumulative=200',
  // Keep property accesses fast where they see many kinds of objects, such as system calls and messages.
  '--max-valid-polymorphic-map-count=12',
  // Collect garbage less often, and keep the code that a later test file will need.
  '--min-semi-space-size=64',
  '--max-semi-space-size=64',
  '--initial-old-space-size=1000',
  '--single-threaded-gc',
  '--no-flush-bytecode',
  // Half of the time is spent in Node's own code, which runs faster from large pages.
  '--use-largepages=silent',
];

/**
 * V8 optimizes code and collects garbage on background threads. If the workers leave no core free, it pays to do
 * less of both.
 */
export function v8Flags(workers: number): string[] {
  return availableParallelism() <= workers ? FLAGS : [];
}
