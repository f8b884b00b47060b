/**
 * The machine's inner loop. What programs spend their time in is done here for the values that are usual; for
 * all others, and for all other instructions, the handlers of operations.ts are called. What is done here never
 * throws. The numbers of the instructions are written out, since only so the `switch` is a table of jumps.
 */
import { LONG_TEXT } from '../interpreter/pace.ts';
import { simpleFrame } from './calls.ts';
import type { OpName, OpNumber } from './code.ts';
import { FRAMES_MAX } from './frame.ts';
import type { Work } from './handler.ts';
import { HANDLERS } from './operations.ts';
import {
  Binding,
  EMPTY,
  JsArray,
  JsFunction,
  JsObject,
  JsProxy,
  Slot,
  type Scope,
  type Value,
} from './values.ts';
import type { Vm } from './vm.ts';

type Is<N extends OpName> = OpNumber<N>;
/** Of a variable further out: how many scopes, and which there. */
type Place = readonly [number, number];

const POP = 1 satisfies Is<'POP'>;
const SET_LOCAL = 4 satisfies Is<'SET_LOCAL'>;
const STEP = 35 satisfies Is<'STEP'>;
/** Those that `numbers` knows. */
const FIRST_OF_NUMBERS = 21 satisfies Is<'ADD'>;
const LAST_OF_NUMBERS = 31 satisfies Is<'BIT_OR'>;

/** Stacks that are kept for calls to come. */
const SPARE_MAX = 64;

function scopeAt(scope: Scope, hops: number): Scope {
  let found = scope;
  for (let i = hops; i > 0; i--) found = found.outer!;
  return found;
}

/** Names of what arrays, functions, texts and bytes have without storing it: these, and numbers. */
const isVirtual = (key: string) =>
  key === 'length' || key === 'name' || key === 'prototype' || key.charCodeAt(0) <= 57;

/** The value of a property where it is there and nothing has to run for it; else EMPTY. */
function plainProperty(v: Value, key: string): Value {
  if (!(v instanceof JsObject)) return key === 'length' && typeof v === 'string' ? v.length : EMPTY;
  for (let o: JsObject | null = v; o; o = o.proto) {
    const { stored } = o;
    if (stored) {
      const found = stored.get(key);
      if (found !== undefined) {
        if (found instanceof Slot) return found.isAccessor ? EMPTY : found.value;
        return found instanceof Binding ? EMPTY : found;
      }
      if (stored.has(key)) return undefined;
    }
    if (!o.isMore) continue;
    if (key === 'length' && o instanceof JsArray) return o.items.length;
    if (isVirtual(key) || o instanceof JsProxy) return EMPTY;
  }
  return EMPTY;
}

/** What an operator makes of two numbers. */
function numbers(op: number, a: number, b: number): Value {
  switch (op) {
    case 21 satisfies Is<'ADD'>:
      return a + b;
    case 22 satisfies Is<'SUBTRACT'>:
      return a - b;
    case 23 satisfies Is<'MULTIPLY'>:
      return a * b;
    case 24 satisfies Is<'DIVIDE'>:
      return a / b;
    case 25 satisfies Is<'REMAINDER'>: {
      // V8 is quicker with what it knows to be whole.
      const x = a | 0;
      const y = b | 0;
      return x === a && y === b && x > 0 && y > 0 ? x % y : a % b;
    }
    case 26 satisfies Is<'LESS'>:
      return a < b;
    case 27 satisfies Is<'GREATER'>:
      return a > b;
    case 28 satisfies Is<'AT_MOST'>:
      return a <= b;
    case 29 satisfies Is<'AT_LEAST'>:
      return a >= b;
    case 30 satisfies Is<'BIT_AND'>:
      return a & b;
    default:
      return a | b;
  }
}

/**
 * Runs until the slice is paid off, until something has to wait, or until the frames above `base` are gone.
 */
// oxlint-disable-next-line max-lines-per-function -- one table of jumps
export function steps(vm: Vm, base: number): Work {
  const { pace, frames, spare } = vm;
  const { callMethod } = vm.realm;
  let { left } = pace;
  // One turn for each time that another frame is on top, or that a handler was called.
  frame: for (;;) {
    const { frame } = vm;
    const { stack, scope, code } = frame;
    const { vars } = scope;
    const { ops, args } = code;
    let { at } = frame;
    while (left > 0) {
      left--;
      const arg = args[at];
      const op = ops[at++]!;
      switch (op) {
        case 0 satisfies Is<'CONST'>: {
          // `a + 1`: the constant need not go by the stack.
          const next = ops[at]!;
          if (next >= FIRST_OF_NUMBERS && next <= LAST_OF_NUMBERS && typeof arg === 'number') {
            const top = stack.length - 1;
            const a = stack[top];
            if (typeof a === 'number') {
              stack[top] = numbers(next, a, arg);
              at++;
              left--;
              continue;
            }
          }
          stack.push(arg as Value);
          continue;
        }
        case 1 satisfies Is<'POP'>:
          stack.pop();
          continue;
        case 2 satisfies Is<'DUP'>:
          // `a = b` whose value nobody wants.
          if (ops[at] === SET_LOCAL && ops[at + 1] === POP) {
            const place = args[at] as number;
            if (vars[place] !== EMPTY) {
              vars[place] = stack.pop();
              at += 2;
              left -= 2;
              continue;
            }
          }
          stack.push(stack[stack.length - 1]);
          continue;
        case 3 satisfies Is<'LOCAL'>: {
          const value = vars[arg as number];
          if (value === EMPTY) break;
          stack.push(value);
          continue;
        }
        case 4 satisfies Is<'SET_LOCAL'>:
          if (vars[arg as number] === EMPTY) break;
          vars[arg as number] = stack.pop();
          continue;
        case 5 satisfies Is<'INIT_LOCAL'>:
          vars[arg as number] = stack.pop();
          continue;
        case 6 satisfies Is<'OUTER'>: {
          const place = arg as Place;
          const value = scopeAt(scope, place[0]).vars[place[1]];
          if (value === EMPTY) break;
          stack.push(value);
          continue;
        }
        case 7 satisfies Is<'SET_OUTER'>: {
          const place = arg as Place;
          const outer = scopeAt(scope, place[0]).vars;
          if (outer[place[1]] === EMPTY) break;
          outer[place[1]] = stack.pop();
          continue;
        }
        case 8 satisfies Is<'THIS'>:
          if (frame.self === EMPTY) break;
          stack.push(frame.self);
          continue;
        case 9 satisfies Is<'JUMP'>:
          at = arg as number;
          continue;
        case 10 satisfies Is<'JUMP_FALSE'>:
          if (!stack.pop()) at = arg as number;
          continue;
        case 11 satisfies Is<'JUMP_TRUE'>:
          if (stack.pop()) at = arg as number;
          continue;
        case 12 satisfies Is<'KEEP_FALSE'>:
          if (!stack[stack.length - 1]) at = arg as number;
          else stack.pop();
          continue;
        case 13 satisfies Is<'KEEP_TRUE'>:
          if (stack[stack.length - 1]) at = arg as number;
          else stack.pop();
          continue;
        case 14 satisfies Is<'GET'>: {
          const top = stack.length - 1;
          const value = plainProperty(stack[top], arg as string);
          if (value === EMPTY) break;
          stack[top] = value;
          continue;
        }
        case 15 satisfies Is<'GET_METHOD'>: {
          const value = plainProperty(stack[stack.length - 1], arg as string);
          if (value === EMPTY) break;
          stack.push(value);
          continue;
        }
        case 16 satisfies Is<'SET'>: {
          const top = stack.length - 1;
          const o = stack[top - 1];
          if (!(o instanceof JsObject)) break;
          const before = o.stored?.get(arg as string);
          if (before === undefined || before instanceof Slot || before instanceof Binding) break;
          const value = stack.pop();
          o.stored!.set(arg as string, value);
          stack[top - 1] = value;
          continue;
        }
        case 17 satisfies Is<'GET_ITEM'>: {
          const top = stack.length - 1;
          const o = stack[top - 1];
          const index = stack[top];
          if (typeof index !== 'number' || !(o instanceof JsArray)) break;
          const item = index >= 0 && index < o.items.length ? o.items[index] : EMPTY;
          if (item === undefined || item === EMPTY) break;
          stack.pop();
          stack[top - 1] = item;
          continue;
        }
        case 18 satisfies Is<'SET_ITEM'>: {
          const top = stack.length - 1;
          const o = stack[top - 2];
          const index = stack[top - 1];
          if (typeof index !== 'number' || !(o instanceof JsArray) || o.frozen) break;
          if (!(index >= 0 && index < o.items.length) || !Number.isInteger(index) || !o.extensible)
            break;
          const value = stack.pop();
          o.items[index] = value;
          stack.pop();
          stack[top - 2] = value;
          continue;
        }
        case 19 satisfies Is<'CALL'>: {
          const count = (arg as readonly [number, string])[0];
          let first = stack.length - count;
          let fn = stack[first - 1];
          let self = stack[first - 2];
          // `fn.call(self, ...)`, which is how the language's own functions call a program's.
          if (fn === callMethod && count > 0) {
            fn = self;
            self = stack[first++];
          }
          if (!(fn instanceof JsFunction) || !fn.code.isSimple || frames.length >= FRAMES_MAX)
            break;
          frame.at = at;
          const called = simpleFrame(vm, fn, self, stack, first);
          for (let i = count + 2; i > 0; i--) stack.pop();
          frames.push(called);
          vm.frame = called;
          continue frame;
        }
        case 20 satisfies Is<'RETURN'>: {
          if (frame.constructs || frame.silent || frame.promise || frame.generator) break;
          if (frames.length - 1 === base) break;
          frames.pop();
          const below = frames[frames.length - 1]!;
          below.stack.push(stack.pop());
          vm.frame = below;
          if (stack.length === 0 && spare.length < SPARE_MAX) spare.push(stack);
          continue frame;
        }
        case 21 satisfies Is<'ADD'>: {
          const top = stack.length - 1;
          const a = stack[top - 1];
          const b = stack[top];
          if (typeof a === 'number' && typeof b === 'number') {
            stack.pop();
            stack[top - 1] = a + b;
            continue;
          }
          if (typeof a !== 'string' || typeof b !== 'string' || a.length + b.length >= LONG_TEXT)
            break;
          stack.pop();
          stack[top - 1] = a + b;
          continue;
        }
        case 22 satisfies Is<'SUBTRACT'>:
        case 23 satisfies Is<'MULTIPLY'>:
        case 24 satisfies Is<'DIVIDE'>:
        case 25 satisfies Is<'REMAINDER'>:
        case 26 satisfies Is<'LESS'>:
        case 27 satisfies Is<'GREATER'>:
        case 28 satisfies Is<'AT_MOST'>:
        case 29 satisfies Is<'AT_LEAST'>:
        case 30 satisfies Is<'BIT_AND'>:
        case 31 satisfies Is<'BIT_OR'>: {
          const top = stack.length - 1;
          const a = stack[top - 1];
          const b = stack[top];
          if (typeof a !== 'number' || typeof b !== 'number') break;
          stack.pop();
          stack[top - 1] = numbers(op, a, b);
          continue;
        }
        case 32 satisfies Is<'SAME'>: {
          const b = stack.pop();
          const top = stack.length - 1;
          stack[top] = stack[top] === b;
          continue;
        }
        case 33 satisfies Is<'OTHER'>: {
          const b = stack.pop();
          const top = stack.length - 1;
          stack[top] = stack[top] !== b;
          continue;
        }
        case 34 satisfies Is<'NUMERIC'>: {
          const top = stack.length - 1;
          const value = stack[top];
          if (typeof value !== 'number') break;
          if (ops[at] !== STEP) continue;
          stack[top] = value + (args[at++] as number);
          left--;
          continue;
        }
        case 35 satisfies Is<'STEP'>: {
          const top = stack.length - 1;
          const value = stack[top];
          if (typeof value !== 'number') break;
          stack[top] = value + (arg as number);
          continue;
        }
        case 36 satisfies Is<'NOT'>: {
          const top = stack.length - 1;
          stack[top] = !stack[top];
          continue;
        }
        default:
      }
      frame.at = at;
      pace.left = left;
      const work = HANDLERS[op]!(vm, frame, arg);
      if (work !== undefined) return work;
      ({ left } = pace);
      continue frame;
    }
    frame.at = at;
    pace.left = left;
    return undefined;
  }
}
