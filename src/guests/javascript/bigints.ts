/** To a BigInt (ECMA-262, 7.1.13). */
import { isIntegerTooLarge, parseBigInt } from '../../lib/base/index.ts';
import { fail } from './fault.ts';
import type { JsObject, Value } from './values.ts';

/** `ToBigInt`, which takes no numbers. */
export function toBigInt(v: Exclude<Value, JsObject>): bigint {
  if (typeof v === 'bigint') return v;
  if (typeof v === 'boolean') return v ? 1n : 0n;
  if (typeof v !== 'string') return fail('TypeError', `Cannot convert ${String(v)} to a BigInt`);
  try {
    return parseBigInt(v);
  } catch (error) {
    if (isIntegerTooLarge(error)) throw error;
    return fail('SyntaxError', `Cannot convert ${v} to a BigInt`);
  }
}
