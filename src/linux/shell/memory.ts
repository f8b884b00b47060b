/**
 * Size limits for a simulated program's strings and arrays, which model a failing `malloc`. The string limit
 * is below every browser's maximum string length, so programs fail at the same size in all browsers.
 */
const TEXT_MAX = 1 << 26;

/** An allocation the real program could not make. Each program reports it in its own words. */
export class MemoryExhausted extends Error {
  readonly bytes: number;

  constructor(bytes: number) {
    super('memory exhausted');
    this.bytes = bytes;
  }
}

/** Maximum elements in one shell, awk or jq array. */
const ELEMENTS_MAX = 1 << 21;

/** Returns `count`, or throws MemoryExhausted if an array may not have that many elements. */
export function checkedElementCount(count: number): number {
  if (!(count <= ELEMENTS_MAX)) throw new MemoryExhausted(count * 8);
  return count;
}

/** Wraps the callback of a `replace` on `text`, to stop as soon as the result is too long. */
export function withinMemoryLimit<A extends unknown[]>(
  text: string,
  replace: (found: string, ...rest: A) => string,
): (found: string, ...rest: A) => string {
  let { length } = text;
  return (found, ...rest) => {
    const made = replace(found, ...rest);
    length = checkedLength(length + made.length - found.length);
    return made;
  };
}

/** Returns `length`, or throws MemoryExhausted if a string may not be that long. */
export function checkedLength(length: number): number {
  if (!(length <= TEXT_MAX)) throw new MemoryExhausted(length);
  return length;
}
