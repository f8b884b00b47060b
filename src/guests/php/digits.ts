/** Integers in other bases. */
import { fromRadix, toRadix } from '../../lib/base/index.ts';
import { Float, INT_MAX, intOf, wrapped, type Int, type Value } from './values.ts';

/** A negative integer is shown as its 64 bits. */
export const toDigits = (value: Value, radix: number): string =>
  toRadix(BigInt.asUintN(64, BigInt(intOf(value))), radix);

/** `hexdec` and its like: they skip other characters, and continue with a float after an overflow. */
export function fromDigits(text: string, radix: number): Int | Float {
  let exact = 0n;
  let rounded: number | undefined;
  for (const letter of text) {
    const digit = fromRadix(letter, radix);
    if (Number.isNaN(digit)) continue;
    const next = exact * BigInt(radix) + BigInt(digit);
    if (rounded === undefined && next <= INT_MAX) exact = next;
    else rounded = (rounded ?? Number(exact)) * radix + digit;
  }
  return rounded === undefined ? wrapped(exact) : new Float(rounded);
}
