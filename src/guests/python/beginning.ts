/** The frame of a call whose arguments are plain: what most calls are. */
import { Frame } from './frame.ts';
import { Cell, type PyFunction, type Value } from './values.ts';

/**
 * A stack with room for a small function. Its first value makes V8 give it memory of its own at once, which it
 * would not do for a list of constants.
 */
export const stackFrom = (first: Value): Value[] => [
  first,
  undefined as unknown as Value,
  undefined as unknown as Value,
  undefined as unknown as Value,
  undefined as unknown as Value,
  undefined as unknown as Value,
  undefined as unknown as Value,
  undefined as unknown as Value,
  undefined as unknown as Value,
  undefined as unknown as Value,
];
const ROOM = 10;

/** The arguments are values of `list` from `first` to `end`. Undefined where the call is not so simple. */
export function beginCall(
  fn: PyFunction,
  list: readonly Value[],
  first: number,
  end: number,
): Frame | undefined {
  const { code } = fn;
  if (!code.isSimple) return undefined;
  const given = end - first;
  const count = code.params.length;
  if (given > count || given > code.firstUnread) return undefined;
  const stack = stackFrom(given > 0 ? list[first]! : (undefined as unknown as Value));
  for (let i = 1; i < given; i++) stack[i] = list[first + i]!;
  for (let i = given; i < count; i++) {
    const fallback = fn.fallbacks[i];
    if (fallback === undefined) return undefined;
    stack[i] = fallback;
  }
  const size = code.vars.length;
  for (let i = Math.max(ROOM, count); i < size; i++) stack[i] = undefined as unknown as Value;
  for (const i of code.held) stack[i] = new Cell(stack[i]) as Value;
  return new Frame(code, fn.globals, undefined, fn.cells, stack, size);
}
