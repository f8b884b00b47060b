/** V8 flags for the workers that run all unit tests. */
import { availableParallelism } from 'node:os';

const FLAGS = [
  // Optimize only hot code, and in smaller units.
  '--interrupt-budget=400000',
  '--max-inlined-bytecode-size-cumulative=200',
  // Keep property accesses fast where they see many kinds of objects, such as system calls and messages.
  '--max-valid-polymorphic-map-count=12',
  // Collect garbage less often, and keep the code that a later test file will need.
  '--max-semi-space-size=64',
  '--single-threaded-gc',
  '--no-flush-bytecode',
  '--use-largepages=silent',
];

/**
 * V8 optimizes code and collects garbage on background threads. If the workers leave no core free, it pays to do
 * less of both. The flags are specific to Node 20's V8.
 */
export function v8Flags(workers: number): string[] {
  const isWorthwhile = availableParallelism() <= workers && process.versions.node.startsWith('20.');
  return isWorthwhile ? FLAGS : [];
}
