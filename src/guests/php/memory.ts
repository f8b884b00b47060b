/** PHP's `memory_limit`, and the sizes of values. */
import { nameSet } from '../interpreter/heap.ts';
import { PhpArray, type Value } from './values.ts';

const UNITS: Readonly<Record<string, number>> = { k: 1 << 10, m: 1 << 20, g: 1 << 30 };

/** The setting in bytes; Infinity for -1. */
export function memoryLimit(setting = '128M'): number {
  const [, digits, unit = ''] = /^\s*(\d+)\s*([kmg])?/i.exec(setting) ?? [];
  return digits === undefined ? Infinity : Number(digits) * (UNITS[unit.toLowerCase()] ?? 1);
}

export const exhausted = (limit: number, bytes: number): string =>
  `Allowed memory size of ${limit} bytes exhausted (tried to allocate ${bytes} bytes)`;

/** The size of a value without what it refers to. */
export function ownBytes(v: Value): number {
  if (typeof v === 'string') return v.length;
  return v instanceof PhpArray ? 16 * v.size : 0;
}

const ACCESSOR_NAMES =
  'array_pop array_shift current end reset next prev constant substr trim ltrim rtrim strval';
/** Functions that return an existing value, or a view of one. */
export const ACCESSORS = nameSet(ACCESSOR_NAMES);
export const TAKE_HUGE_STRINGS = nameSet(`
  ${ACCESSOR_NAMES} strlen strpos strrpos str_contains str_starts_with str_ends_with str_repeat
  str_pad is_string is_array is_null gettype array_push array_fill fwrite fputs file_put_contents`);
