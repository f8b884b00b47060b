/** Long jobs on the page's thread, with pauses in which the page handles input. */

const SLICE_MS = 30;
/** Each round trip to the cluster or the database costs more than a small file does. */
const BATCH = 100;

/** Runs a job that yields wherever it can be paused. */
export async function inSlices<T>(steps: Generator<void, T>): Promise<T> {
  for (;;) {
    const end = performance.now() + SLICE_MS;
    while (performance.now() < end) {
      const { done, value } = steps.next();
      if (done) return value;
    }
    await new Promise((resolve) => setTimeout(resolve));
  }
}

/** Like `Promise.all`, but starts only as many jobs as fit between two inputs. */
export async function inBatches<T, R>(
  items: readonly T[],
  work: (item: T) => Promise<R>,
): Promise<R[]> {
  const results: R[] = [];
  for (let at = 0; at < items.length; at += BATCH)
    results.push(...(await Promise.all(items.slice(at, at + BATCH).map(work))));
  return results;
}
