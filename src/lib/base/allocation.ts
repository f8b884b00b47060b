/**
 * Size limits for single values of guest programs. Exceeding a JavaScript engine's own limits can crash the whole
 * simulator, so code checks the size first whenever a guest program controls it. If the program doesn't catch the
 * resulting `OverLimit` error, the simulated kernel terminates it.
 */

/** Maximum string length: half of V8's limit, which is the lowest of any JavaScript engine. */
export const TEXT_LENGTH_MAX = 2 ** 28;
const BUFFER_BYTES_MAX = 2 ** 29;
/** Maximum array length. V8 stores longer arrays as hash tables. */
export const ITEMS_MAX = 2 ** 25;
/** Maximum number of keys or separately allocated objects in one collection. Each takes about 100 bytes. */
const ENTRIES_MAX = 2 ** 22;

export class OverLimit extends Error {
  /**
   * The number of bytes that the real program would allocate. This determines whether the process is
   * OOM-killed rather than failed with a simulator limit error.
   */
  readonly bytes: number;

  constructor(limit: string, bytes: number) {
    super(limit);
    this.bytes = bytes;
  }
}

export function checkText(length: number): number {
  if (length <= TEXT_LENGTH_MAX) return length;
  throw new OverLimit('not simulated: a string longer than 256 MiB', length);
}

export function checkBuffer(bytes: number): number {
  if (bytes <= BUFFER_BYTES_MAX) return bytes;
  throw new OverLimit('not simulated: a buffer larger than 512 MiB', bytes);
}

/**
 * Returns `count`, or throws if an array can't be that long. `itemBytes` is the size of an item in the real
 * program.
 */
export function checkItems(count: number, itemBytes = 8): number {
  if (count <= ITEMS_MAX) return count;
  throw new OverLimit('not simulated: an array of more than 33,554,432 items', count * itemBytes);
}

export function checkEntries(count: number, entryBytes = 16): number {
  if (count <= ENTRIES_MAX) return count;
  const limit = 'not simulated: a collection of more than 4,194,304 keys or objects';
  throw new OverLimit(limit, count * entryBytes);
}

export function joinChecked(parts: readonly string[], separator: string): string {
  checkText(parts.reduce((sum, part) => sum + part.length, separator.length * (parts.length - 1)));
  return parts.join(separator);
}

/** Collects the parts of a string, and fails as soon as their total length exceeds the limit. */
export class TextParts {
  private readonly separatorLength: number;
  readonly list: string[] = [];
  private length = 0;

  /** `separatorLength` is the length of the separator between two parts. */
  constructor(separatorLength = 1) {
    this.separatorLength = separatorLength;
  }

  push(part: string): void {
    this.length = checkText(this.length + part.length + this.separatorLength);
    checkItems(this.list.push(part));
  }
}

/**
 * Counts the non-overlapping occurrences of `part` in `text`. An empty `part` matches before every character
 * and at the end.
 */
export function countIn(text: string, part: string): number {
  if (part === '') return text.length + 1;
  let count = 0;
  for (let at = text.indexOf(part); at >= 0; at = text.indexOf(part, at + part.length)) count++;
  return count;
}

/**
 * Checks that replacing every `from` in `text` with `to` stays within the size limits. Call it before
 * replacing.
 */
export function checkReplace(text: string, from: string, to: string): void {
  if ((text.length + 1) * (to.length + 1) <= ENTRIES_MAX) return;
  const count = countIn(text, from);
  checkText(text.length + count * (to.length - from.length));
  checkItems(count, 0);
}
