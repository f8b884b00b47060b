/**
 * Helpers for user-supplied lists of any length. JavaScript limits the number of arguments in one call
 * (`push(...list)`, `Math.max(...list)`), and the limit depends on the browser.
 */

/** The largest number, or `least` if all are smaller. */
export function largest(numbers: Iterable<number>, least = 0): number {
  let found = least;
  for (const number of numbers) if (number > found) found = number;
  return found;
}

export function append<T>(list: T[], more: Iterable<T>): void {
  for (const item of more) list.push(item);
}
