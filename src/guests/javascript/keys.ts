/** Names of properties: which are indices, which are private, and their order. */
import type { Key } from './values.ts';

/** Begins the name of a private field. */
export const PRIVATE = '\0#';
/** Begins the name of what the simulator keeps on an object. */
export const isHidden = (key: Key): boolean => typeof key === 'string' && key.startsWith('\0');

/** The number that a name stands for as an index; -1 for any other. */
export function indexOf(key: Key): number {
  if (typeof key !== 'string') return -1;
  const first = key.charCodeAt(0);
  // Most names begin with a letter.
  if (!(first >= 48 && first <= 57) || key.length > 10) return -1;
  const number = Number(key);
  return Number.isInteger(number) && String(number) === key && number < 4294967295 ? number : -1;
}

/** Indices first and in order, then names as they came, then symbols. */
export function inOrder(keys: Iterable<Key>): Key[] {
  const indices: number[] = [];
  const names: Key[] = [];
  const symbols: Key[] = [];
  for (const key of keys) {
    const index = indexOf(key);
    if (index >= 0) indices.push(index);
    else if (typeof key === 'symbol') symbols.push(key);
    else names.push(key);
  }
  if (indices.length === 0 && symbols.length === 0) return names;
  return [...indices.sort((a, b) => a - b).map(String), ...names, ...symbols];
}
