/** V8 flags for the workers that run all unit tests. */
import { availableParallelism } from 'node:os';

/**
 * V8's optimizing compiler runs on background threads, and uses about a third of the unit tests' CPU time. If the
 * workers leave no core free, it pays to optimize only the hottest code. The flag is specific to Node 20's V8.
 */
export function v8Flags(workers: number): string[] {
  const isWorthwhile = availableParallelism() <= workers && process.versions.node.startsWith('20.');
  return isWorthwhile ? ['--interrupt-budget=1500000'] : [];
}
