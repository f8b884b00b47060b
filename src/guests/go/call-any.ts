/**
 * Calls a function whose type is only known when the program runs: with values out of
 * interfaces, and back into one.
 */
import type { Func } from './code.ts';
import { CallWriter } from './generate-any.ts';
import { isOf } from './operations-values.ts';
import type { Program } from './program.ts';
import { typeText } from './type-text.ts';
import { Interface, Slice, under, type Signature, type Type } from './type.ts';
import { RuntimeError, sliceOf, type Closure, type Iface } from './values.ts';
import { zeroOf } from './layout.ts';

/** What is called, and with what. */
export interface Entered {
  readonly fn: Func;
  readonly args: unknown[];
}

const CALLERS = '(any)';

export function callerOf(
  program: Program,
  type: Signature,
  fn: Closure,
  given: readonly (Iface | null)[],
): Entered {
  const plain = (face: Iface | null, to: Type): unknown => {
    if (under(to) instanceof Interface) return face;
    if (face === null) return zeroOf(to);
    if (!isOf(program, face, to)) {
      const wrong = `wrong type for value; expected ${typeText(to)}; got ${typeText(face.type)}`;
      throw new RuntimeError(wrong, '');
    }
    return face.value;
  };
  const fixed = type.isVariadic ? type.params.length - 1 : type.params.length;
  const args = type.params.slice(0, fixed).map((to, i) => plain(given[i] ?? null, to));
  if (type.isVariadic) {
    const { of } = type.params.at(-1) as Slice;
    args.push(sliceOf(given.slice(fixed).map((face) => plain(face, of))));
  }
  let caller = type.dispatch.get(CALLERS) as Func | undefined;
  if (!caller) type.dispatch.set(CALLERS, (caller = new CallWriter(program).caller(type)));
  return { fn: caller, args: [fn, ...args] };
}
