/** Parsing of integer option values. Models gnulib `xdectoint.c` and BusyBox `xatonum.c`. */
import type { Sys } from '../kernel/index.ts';
import type { Context } from './tool.ts';

const LARGEST = 2 ** 63;

/** Parses an integer of at least `least`. Anything else exits with the tool family's error message. */
export function* wholeNumber(
  tool: Context,
  text: string,
  /** The value's name in error messages, such as "wrap size". */
  what: string,
  least = 0,
): Sys<number> {
  const value = /^\s*\+?\d+$/.test(text) ? Number(text) : undefined;
  if (value !== undefined && value >= least && value < LARGEST) return value;
  if (tool.busybox) {
    const range = `number ${text} is not in ${least}..${LARGEST - 1} range`;
    return yield* tool.fail(value === undefined ? `invalid number '${text}'` : range);
  }
  const limit =
    value !== undefined && value >= LARGEST ? 'Value too large for defined data type' : '';
  const reason = value === undefined ? '' : `: ${limit || 'Numerical result out of range'}`;
  return yield* tool.fail(`invalid ${what}: '${text}'${reason}`);
}
