/**
 * The machine's inner loop. What programs spend their time in is done here for the values that are usual; for
 * all others, and for all other instructions, the handlers of operations.ts are called. What is done here never
 * throws. The numbers of the instructions are written out, since only so the `switch` is a table of jumps.
 */
import { LONG_TEXT } from '../interpreter/pace.ts';
import type { OpName, OpNumber } from './code.ts';
import { beginCall } from './beginning.ts';
import type { Work } from './handler.ts';
import { HANDLERS } from './operations.ts';
import {
  Cell,
  PyFloat,
  PyFunction,
  PyIterator,
  PyList,
  PyModule,
  PyObject,
  PyRange,
  PyTuple,
  PyWrapper,
  lookup,
  type Value,
} from './values.ts';
import type { Vm } from './vm.ts';

type Is<N extends OpName> = OpNumber<N>;

const SET_LOCAL = 4 satisfies Is<'SET_LOCAL'>;
const JUMP_FALSE = 12 satisfies Is<'JUMP_FALSE'>;
const FIRST_OF_NUMBERS = 24 satisfies Is<'ADD'>;
const LAST_OF_NUMBERS = 37 satisfies Is<'AT_LEAST'>;
const FIRST_COMPARISON = 32 satisfies Is<'EQUAL'>;

const UNDERSCORE = 95;
const MOST = Number.MAX_SAFE_INTEGER;

/** What an operator makes of two small ints; undefined where it is not one or cannot be said so quickly. */
function numbers(op: number, a: number, b: number): number | boolean | undefined {
  let result: number;
  switch (op) {
    case 24 satisfies Is<'ADD'>:
      result = a + b;
      break;
    case 25 satisfies Is<'SUBTRACT'>:
      result = a - b;
      break;
    case 26 satisfies Is<'MULTIPLY'>:
      // An int has no negative zero.
      result = a * b + 0;
      break;
    case 28 satisfies Is<'FLOOR'>:
      if (b === 0) return undefined;
      result = Math.floor(a / b) + 0;
      break;
    case 29 satisfies Is<'REMAINDER'>: {
      if (b === 0) return undefined;
      // V8 is quicker with what it knows to be whole.
      const x = a | 0;
      const y = b | 0;
      if (x === a && y === b && x >= 0 && y > 0) return x % y;
      const rest = a % b;
      return rest !== 0 && rest < 0 !== b < 0 ? rest + b : rest + 0;
    }
    case 30 satisfies Is<'BIT_AND'>: {
      const x = a | 0;
      const y = b | 0;
      return x === a && y === b ? x & y : undefined;
    }
    case 31 satisfies Is<'BIT_OR'>: {
      const x = a | 0;
      const y = b | 0;
      return x === a && y === b ? x | y : undefined;
    }
    case 32 satisfies Is<'EQUAL'>:
      return a === b;
    case 33 satisfies Is<'UNEQUAL'>:
      return a !== b;
    case 34 satisfies Is<'LESS'>:
      return a < b;
    case 35 satisfies Is<'GREATER'>:
      return a > b;
    case 36 satisfies Is<'AT_MOST'>:
      return a <= b;
    case 37 satisfies Is<'AT_LEAST'>:
      return a >= b;
    default:
      return undefined;
  }
  return result <= MOST && result >= -MOST ? result : undefined;
}

/** The same where one of them is a float, or both are texts. */
function others(op: number, a: Value, b: Value): Value | undefined {
  if (typeof a === 'string' && typeof b === 'string') {
    switch (op) {
      case 24 satisfies Is<'ADD'>:
        return a.length + b.length < LONG_TEXT ? a + b : undefined;
      case 32 satisfies Is<'EQUAL'>:
        return a === b;
      case 33 satisfies Is<'UNEQUAL'>:
        return a !== b;
      default:
        return undefined;
    }
  }
  const x = a instanceof PyFloat ? a.value : a;
  const y = b instanceof PyFloat ? b.value : b;
  if (typeof x !== 'number' || typeof y !== 'number') return undefined;
  switch (op) {
    case 24 satisfies Is<'ADD'>:
      return new PyFloat(x + y);
    case 25 satisfies Is<'SUBTRACT'>:
      return new PyFloat(x - y);
    case 26 satisfies Is<'MULTIPLY'>:
      return new PyFloat(x * y);
    case 27 satisfies Is<'DIVIDE'>:
      return y === 0 ? undefined : new PyFloat(x / y);
    case 32 satisfies Is<'EQUAL'>:
      return x === y;
    case 33 satisfies Is<'UNEQUAL'>:
      return x !== y;
    case 34 satisfies Is<'LESS'>:
      return x < y;
    case 35 satisfies Is<'GREATER'>:
      return x > y;
    case 36 satisfies Is<'AT_MOST'>:
      return x <= y;
    case 37 satisfies Is<'AT_LEAST'>:
      return x >= y;
    default:
      return undefined;
  }
}

/** Of a value that says itself whether it is true. */
function truthOf(v: Value): boolean | undefined {
  switch (typeof v) {
    case 'boolean':
      return v;
    case 'number':
      return v !== 0;
    case 'string':
      return v !== '';
    default:
      if (v === null) return false;
      if (v instanceof PyList || v instanceof PyTuple) return v.items.length > 0;
      return undefined;
  }
}

/** The next of a range or a list; undefined for all else, and at their ends. */
function following(it: Value): Value | undefined {
  if (!(it instanceof PyIterator)) return undefined;
  const { source, at } = it;
  if (source instanceof PyRange) {
    if (at >= it.end) return undefined;
    it.at = at + 1;
    return source.start + at * source.step;
  }
  if (!(source instanceof PyList) || at >= source.items.length || it.kind !== 'list')
    return undefined;
  it.at = at + 1;
  return source.items[at];
}

/** Runs until the slice is paid off, until something has to wait, or until the frames above `base` are gone. */
// oxlint-disable-next-line max-lines-per-function -- one table of jumps
export function steps(vm: Vm, base: number): Work {
  const { pace, frames } = vm;
  let { left } = pace;
  // One turn for each time that another frame is on top, or that a handler was called.
  frame: for (;;) {
    const { frame } = vm;
    const { stack, code, cells } = frame;
    const { ops, args } = code;
    let { at, sp } = frame;
    while (left > 0) {
      left--;
      const arg = args[at];
      const op = ops[at++]!;
      switch (op) {
        case 0 satisfies Is<'CONST'>: {
          // `a + 1`: the constant need not go by the stack.
          const next = ops[at]!;
          if (typeof arg === 'number' && next >= FIRST_OF_NUMBERS && next <= LAST_OF_NUMBERS) {
            const a = stack[sp - 1];
            const made = typeof a === 'number' ? numbers(next, a, arg) : undefined;
            if (made !== undefined) {
              at++;
              left--;
              if (next >= FIRST_COMPARISON && ops[at] === JUMP_FALSE) {
                sp--;
                left--;
                at = made ? at + 1 : (args[at] as number);
              } else stack[sp - 1] = made;
              continue;
            }
          }
          stack[sp++] = arg as Value;
          continue;
        }
        case 1 satisfies Is<'POP'>:
          sp--;
          continue;
        case 2 satisfies Is<'DUP'>:
          stack[sp] = stack[sp - 1]!;
          sp++;
          continue;
        case 3 satisfies Is<'LOCAL'>: {
          const value = stack[arg as number];
          if (value === undefined) break;
          stack[sp++] = value;
          continue;
        }
        case 4 satisfies Is<'SET_LOCAL'>:
          stack[arg as number] = stack[--sp]!;
          continue;
        case 5 satisfies Is<'FREE'>: {
          const { value } = cells[arg as number]!;
          if (value === undefined) break;
          stack[sp++] = value;
          continue;
        }
        case 6 satisfies Is<'SET_FREE'>:
          cells[arg as number]!.value = stack[--sp]!;
          continue;
        case 7 satisfies Is<'CELL'>: {
          const { value } = stack[arg as number] as Cell;
          if (value === undefined) break;
          stack[sp++] = value;
          continue;
        }
        case 8 satisfies Is<'SET_CELL'>:
          (stack[arg as number] as Cell).value = stack[--sp]!;
          continue;
        case 9 satisfies Is<'GLOBAL'>: {
          let value = frame.globals.get(arg as string);
          if (value === undefined) value = vm.builtins.get(arg as string);
          if (value === undefined) break;
          stack[sp++] = value;
          continue;
        }
        case 10 satisfies Is<'SET_GLOBAL'>:
          frame.globals.set(arg as string, stack[--sp]!);
          continue;
        case 11 satisfies Is<'JUMP'>:
          at = arg as number;
          continue;
        case 12 satisfies Is<'JUMP_FALSE'>: {
          const truth = truthOf(stack[sp - 1]!);
          if (truth === undefined) break;
          sp--;
          if (!truth) at = arg as number;
          continue;
        }
        case 13 satisfies Is<'JUMP_TRUE'>: {
          const truth = truthOf(stack[sp - 1]!);
          if (truth === undefined) break;
          sp--;
          if (truth) at = arg as number;
          continue;
        }
        case 14 satisfies Is<'KEEP_FALSE'>: {
          const truth = truthOf(stack[sp - 1]!);
          if (truth === undefined) break;
          if (truth) sp--;
          else at = arg as number;
          continue;
        }
        case 15 satisfies Is<'KEEP_TRUE'>: {
          const truth = truthOf(stack[sp - 1]!);
          if (truth === undefined) break;
          if (truth) at = arg as number;
          else sp--;
          continue;
        }
        case 16 satisfies Is<'ATTR'>: {
          const self = stack[sp - 1];
          if (self instanceof PyObject) {
            if (!self.type.isPlain) break;
            const inClass = lookup(self.type, arg as string);
            if (inClass === undefined) {
              const own = self.names.get(arg as string);
              if (own === undefined) break;
              stack[sp - 1] = own;
              continue;
            }
            if (!(inClass instanceof PyWrapper) || inClass.kind !== 'property') break;
            const { fn } = inClass;
            if (!(fn instanceof PyFunction) || frames.length >= vm.deepest) break;
            const called = beginCall(fn, stack, sp - 1, sp);
            if (!called) break;
            frame.at = at;
            frame.sp = sp - 1;
            frames.push(called);
            vm.frame = called;
            continue frame;
          }
          if (!(self instanceof PyModule)) break;
          const own = self.names.get(arg as string);
          if (own === undefined) break;
          stack[sp - 1] = own;
          continue;
        }
        case 17 satisfies Is<'METHOD'>: {
          const self = stack[sp - 1];
          if (!(self instanceof PyObject) || !self.type.isPlain) break;
          const found = lookup(self.type, arg as string);
          if (!(found instanceof PyFunction) || self.names.has(arg as string)) break;
          stack[sp - 1] = found;
          stack[sp++] = self;
          continue;
        }
        case 18 satisfies Is<'SET_ATTR'>: {
          const self = stack[sp - 1];
          if (!(self instanceof PyObject) || !self.type.isPlain) break;
          // What is there already needs no look at its class but for properties.
          if (lookup(self.type, arg as string) !== undefined) break;
          // `__class__` and its like are no attributes as others.
          if ((arg as string).charCodeAt(1) === UNDERSCORE) break;
          self.names.set(arg as string, stack[sp - 2]!);
          sp -= 2;
          continue;
        }
        case 19 satisfies Is<'ITEM'>: {
          const self = stack[sp - 2];
          const index = stack[sp - 1];
          if (typeof index !== 'number' || !(self instanceof PyList || self instanceof PyTuple))
            break;
          const { items } = self;
          const item = items[index < 0 ? index + items.length : index];
          if (item === undefined) break;
          sp--;
          stack[sp - 1] = item;
          continue;
        }
        case 20 satisfies Is<'SET_ITEM'>: {
          const self = stack[sp - 2];
          const index = stack[sp - 1];
          if (typeof index !== 'number' || !(self instanceof PyList)) break;
          if (!(index >= 0 && index < self.items.length)) break;
          self.items[index] = stack[sp - 3]!;
          sp -= 3;
          continue;
        }
        case 21 satisfies Is<'CALL'>: {
          const first = sp - (arg as number);
          const fn = stack[first - 1];
          if (!(fn instanceof PyFunction) || frames.length >= vm.deepest) break;
          const called = beginCall(fn, stack, first, sp);
          if (!called) break;
          frame.at = at;
          frame.sp = first - 1;
          frames.push(called);
          vm.frame = called;
          continue frame;
        }
        case 22 satisfies Is<'CALL_METHOD'>: {
          const first = sp - (arg as number) - 1;
          const fn = stack[first - 1];
          if (!(fn instanceof PyFunction) || frames.length >= vm.deepest) break;
          const isBound = stack[first] !== undefined;
          const called = beginCall(fn, stack, isBound ? first : first + 1, sp);
          if (!called) break;
          frame.at = at;
          frame.sp = first - 1;
          frames.push(called);
          vm.frame = called;
          continue frame;
        }
        case 23 satisfies Is<'RETURN'>: {
          if (frame.isOdd || frames.length - 1 === base) break;
          frames.pop();
          const below = frames[frames.length - 1]!;
          below.stack[below.sp++] = frame.result ?? stack[sp - 1]!;
          vm.frame = below;
          continue frame;
        }
        case 24 satisfies Is<'ADD'>:
        case 25 satisfies Is<'SUBTRACT'>:
        case 26 satisfies Is<'MULTIPLY'>:
        case 27 satisfies Is<'DIVIDE'>:
        case 28 satisfies Is<'FLOOR'>:
        case 29 satisfies Is<'REMAINDER'>:
        case 30 satisfies Is<'BIT_AND'>:
        case 31 satisfies Is<'BIT_OR'>: {
          const a = stack[sp - 2]!;
          const b = stack[sp - 1]!;
          const made =
            typeof a === 'number' && typeof b === 'number' && op !== (27 satisfies Is<'DIVIDE'>)
              ? numbers(op, a, b)
              : others(op, a, b);
          if (made === undefined) break;
          sp--;
          stack[sp - 1] = made;
          continue;
        }
        case 32 satisfies Is<'EQUAL'>:
        case 33 satisfies Is<'UNEQUAL'>:
        case 34 satisfies Is<'LESS'>:
        case 35 satisfies Is<'GREATER'>:
        case 36 satisfies Is<'AT_MOST'>:
        case 37 satisfies Is<'AT_LEAST'>: {
          const a = stack[sp - 2]!;
          const b = stack[sp - 1]!;
          const made =
            typeof a === 'number' && typeof b === 'number' ? numbers(op, a, b) : others(op, a, b);
          if (made === undefined) break;
          if (ops[at] === JUMP_FALSE) {
            sp -= 2;
            left--;
            at = made ? at + 1 : (args[at] as number);
            continue;
          }
          sp--;
          stack[sp - 1] = made;
          continue;
        }
        case 38 satisfies Is<'IS'>:
          sp--;
          stack[sp - 1] = stack[sp - 1] === stack[sp];
          continue;
        case 39 satisfies Is<'IS_NOT'>:
          sp--;
          stack[sp - 1] = stack[sp - 1] !== stack[sp];
          continue;
        case 40 satisfies Is<'FOR'>: {
          const value = following(stack[sp - 1]!);
          if (value === undefined) break;
          if (ops[at] === SET_LOCAL) {
            stack[args[at++] as number] = value;
            left--;
          } else stack[sp++] = value;
          continue;
        }
        case 41 satisfies Is<'NOT'>: {
          const truth = truthOf(stack[sp - 1]!);
          if (truth === undefined) break;
          stack[sp - 1] = !truth;
          continue;
        }
        case 45 satisfies Is<'UNPACK'>: {
          const from = stack[sp - 1];
          if (!(from instanceof PyTuple) || from.items.length !== arg) break;
          const { items } = from;
          sp--;
          for (let i = items.length - 1; i >= 0; i--) stack[sp++] = items[i]!;
          continue;
        }
        default:
      }
      frame.at = at;
      frame.sp = sp;
      pace.left = left;
      const work = HANDLERS[op]!(vm, frame, arg);
      if (work !== undefined) {
        vm.waiting = frame;
        return work;
      }
      ({ left } = pace);
      continue frame;
    }
    frame.at = at;
    frame.sp = sp;
    pace.left = left;
    return undefined;
  }
}
