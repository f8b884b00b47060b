/** Flow control for experiments: the worker simulates one slice at a time, and only when the page asks. */

/** Asks for the next result once `draw` has finished with the last, until the experiment ends or is unwanted. */
export async function drawSlices<T>(
  next: () => Promise<T | undefined>,
  draw: (result: T) => Promise<unknown>,
  signal: AbortSignal,
): Promise<void> {
  while (!signal.aborted) {
    const result = await next();
    if (result === undefined || signal.aborted) return;
    await draw(result);
  }
}
