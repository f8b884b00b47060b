/** Repetition and concatenation of sequences, within the size limits. */
import { checkBuffer, checkItems, checkText, repeatStart } from '../../lib/base/index.ts';
import { ownBytes } from './heap-size.ts';
import { asIndex } from './text.ts';
import { PyByteArray, PyList, PyTuple, type Value } from './values.ts';

interface Repetition {
  readonly v: string | Uint8Array | PyByteArray | PyList | PyTuple;
  readonly count: number;
}

/** A sequence times a number, either way round. */
export function repetitionOf(a: Value, b: Value): Repetition | undefined {
  const [v, times] = asIndex(b) === undefined ? [b, asIndex(a)] : [a, asIndex(b)];
  if (times === undefined) return undefined;
  const isSequence =
    typeof v === 'string' ||
    v instanceof Uint8Array ||
    v instanceof PyByteArray ||
    v instanceof PyList ||
    v instanceof PyTuple;
  return isSequence ? { v, count: Math.max(0, times) } : undefined;
}

/** What CPython would take for it. */
export function roomOf({ v, count }: Repetition): number {
  return ownBytes(v) * count;
}

export function repeated({ v, count }: Repetition): Value {
  if (typeof v === 'string') {
    checkText(v.length * count);
    return v.repeat(count);
  }
  if (v instanceof Uint8Array) return repeatedBytes(v, count);
  if (v instanceof PyByteArray) return new PyByteArray(repeatedBytes(v.items, count));
  const { length } = v.items;
  const items = new Array<Value>(checkItems(length * count));
  for (let i = 0; i < items.length; i++) items[i] = v.items[i % length]!;
  return v instanceof PyList ? new PyList(items) : new PyTuple(items);
}

function repeatedBytes(bytes: Uint8Array, count: number): Uint8Array {
  const made = new Uint8Array(checkBuffer(bytes.length * count));
  if (count > 0) made.set(bytes);
  repeatStart(made, bytes.length);
  return made;
}

export function concatItems(a: readonly Value[], b: readonly Value[]): Value[] {
  checkItems(a.length + b.length);
  return a.concat(b);
}
