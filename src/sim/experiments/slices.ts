/** Time slices of an experiment. The caller's clock decides how often a result is shown, never what it is. */

const SLICE_MS = 100;

/** Returns a function that simulates a slice and returns its last result, or undefined if none was left. */
export function inSlices<T>(results: Iterator<T>, now: () => number) {
  return (): T | undefined => {
    const end = now() + SLICE_MS;
    let last: T | undefined;
    for (let step = results.next(); !step.done; step = results.next()) {
      last = step.value;
      if (now() >= end) break;
    }
    return last;
  };
}
