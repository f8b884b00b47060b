/** Heap measurement that the interpreters share. */
import { ITEMS_MAX, OverLimit } from '../../lib/base/index.ts';

export interface HeapSize {
  /** What the data would take in the real runtime. */
  readonly bytes: number;
  /** An estimate of what it takes in the simulator. */
  readonly hostBytes: number;
}

/** What an object and a map entry take in the host beyond their size in the real runtime. */
export const HOST_OBJECT_BYTES = 96;
export const HOST_ENTRY_BYTES = 40;

const BIGINT_SIZES = [19, 16, 13, 10].map((power) => {
  const bound = 1n << BigInt(1 << power);
  return { bound, negative: -bound, bytes: 1 << (power - 2) };
});

/** An order of magnitude: the exact size would cost as much as the arithmetic. */
export const bigintBytes = (n: bigint): number =>
  BIGINT_SIZES.find(({ bound, negative }) => n >= bound || n <= negative)?.bytes ?? 32;

/** Walks plain data, for interpreters whose values need no walk of their own. */
export function measureHeap(roots: readonly unknown[], isCode: (key: string) => boolean): HeapSize {
  const seen = new Set<object>();
  const pending: object[] = [roots];
  let bytes = 0;
  let entries = 0;
  const add = (item: unknown) => {
    if (typeof item === 'string') bytes += item.length;
    else if (typeof item === 'bigint') bytes += bigintBytes(item);
    else if (
      typeof item === 'object' &&
      item !== null &&
      !Object.isFrozen(item) &&
      !seen.has(item)
    ) {
      seen.add(item);
      pending.push(item);
    }
  };
  for (let next = pending.pop(); next; next = pending.pop()) {
    bytes += 16;
    if (next instanceof Uint8Array) bytes += next.length;
    else if (Array.isArray(next)) {
      bytes += 8 * next.length;
      for (const item of next) add(item);
    } else if (next instanceof Map) {
      bytes += 16 * next.size;
      entries += next.size;
      next.forEach((item, key) => (add(key), add(item)));
    } else for (const [key, item] of Object.entries(next)) if (!isCode(key)) add(item);
  }
  return { bytes, hostBytes: bytes + seen.size * HOST_OBJECT_BYTES + entries * HOST_ENTRY_BYTES };
}

/** Strings and buffers above this length only go to functions that are known to handle them. */
export const HUGE_LENGTH = ITEMS_MAX;

/**
 * Many built-in functions make an array with an item for each character, which the host would not
 * survive. So each language lists the functions that do not, and all others refuse a huge argument.
 */
export function checkHugeArgument(name: string, safe?: ReadonlySet<string>): void {
  if (!safe?.has(name))
    throw new OverLimit(`not simulated: ${name} on more than 32 MiB of data`, 0);
}

export const nameSet = (names: string): ReadonlySet<string> => new Set(names.trim().split(/\s+/));
