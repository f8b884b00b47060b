/** The choice of a cheap set of tests that executes the same functions as all of them: a weighted set cover. */
import FlatQueue from 'flatqueue';

export interface Work {
  readonly ms: number;
  readonly functions: ReadonlySet<number>;
}

/**
 * Adds candidates to the required tests, always the one with the most new functions for its time, until no more
 * than `mayMiss` functions are left. Returns the chosen candidates.
 */
export function cover<T extends Work>(
  required: readonly Work[],
  candidates: readonly T[],
  mayMiss: number,
): T[] {
  const runs: number[] = [];
  const count = ({ functions }: Work, change: number) => {
    for (const id of functions) runs[id] = (runs[id] ?? 0) + change;
  };
  const newIn = ({ functions }: Work) => [...functions].filter((id) => !runs[id]);
  for (const test of required) count(test, 1);

  // A test's price per new function only rises, so only the head of the queue needs a fresh one.
  const queue = new FlatQueue<T>();
  for (const test of candidates) queue.push(test, 0);
  const chosen: T[] = [];
  for (let missing = new Set(candidates.flatMap(newIn)).size; missing > mayMiss;) {
    const test = queue.pop()!;
    const gain = newIn(test).length;
    if (gain === 0) continue;
    if (test.ms / gain > (queue.peekValue() ?? Infinity)) queue.push(test, test.ms / gain);
    else {
      chosen.push(test);
      count(test, 1);
      missing -= gain;
    }
  }

  // Later choices can make an earlier one needless.
  const needed: T[] = [];
  for (const test of chosen.sort((a, b) => b.ms - a.ms)) {
    if ([...test.functions].some((id) => runs[id] === 1)) needed.push(test);
    else count(test, -1);
  }
  return needed;
}
