/**
 * What one text of a program may take. Real programs stop when `malloc` fails; JavaScript's own texts end at
 * another length in every browser, so that has to come first.
 */
const TEXT_MAX = 1 << 26;

/** The real program finds no room for so many bytes, and says so in its way. */
export class MemoryExhausted extends Error {
  constructor(readonly bytes: number) {
    super('memory exhausted');
  }
}

/** Elements of one array of the shell, awk or jq. */
const ELEMENTS_MAX = 1 << 21;

/** Returns `count` if an array may have so many elements. */
export function roomForElements(count: number): number {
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
    length = room(length + made.length - found.length);
    return made;
  };
}

/** Answers `length` if a text may be so long. */
export function room(length: number): number {
  if (!(length <= TEXT_MAX)) throw new MemoryExhausted(length);
  return length;
}
