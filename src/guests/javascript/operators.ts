/** Binary and unary operators. The quick ones answer at once; objects are made primitive first. */
import {
  bitLength,
  boundedInteger,
  expectDigits,
  integerPower,
  power,
  shiftLeft,
} from '../../lib/base/index.ts';
import type { Sys } from '../../linux/kernel/index.ts';
import { ABSENT } from './absent.ts';
import {
  className,
  describeKey,
  toKey,
  toNumber,
  toPrimitive,
  toText,
  type Primitive,
} from './conversions.ts';
import { fail } from './fault.ts';
import { findProperty, get } from './properties.ts';
import { JsArray, JsBound, JsObject, isCallable, type Value, JsProxy } from './values.ts';
import type { Vm } from './vm.ts';

/** Undefined where an operand is an object. */
export function quickBinary(op: string, a: Value, b: Value): Value {
  if (typeof a === 'number' && typeof b === 'number') return numbers(op, a, b);
  if (op === '===') return a === b;
  if (op === '!==') return a !== b;
  if (op === '==' || op === '!=') {
    const same = quickEquals(a, b);
    return same === undefined ? undefined : same === (op === '==');
  }
  if (a instanceof JsObject || b instanceof JsObject || op === 'in' || op === 'instanceof')
    return undefined;
  return primitives(op, a, b);
}

function numbers(op: string, a: number, b: number): Value {
  switch (op) {
    case '*':
      return a * b;
    case '/':
      return a / b;
    case '%':
      return a % b;
    case '>':
      return a > b;
    case '<=':
      return a <= b;
    case '>=':
      return a >= b;
    case '===':
    case '==':
      return a === b;
    case '!==':
    case '!=':
      return a !== b;
    case '&':
      return a & b;
    case '|':
      return a | b;
    case '^':
      return a ^ b;
    case '<<':
      return a << b;
    case '>>':
      return a >> b;
    case '>>>':
      return a >>> b;
    case '**':
      return power(a, b);
    case '+':
      return a + b;
    case '-':
      return a - b;
    case '<':
      return a < b;
    default:
      return undefined;
  }
}

function primitives(op: string, a: Primitive, b: Primitive): Value {
  if (op === '+') {
    if (typeof a === 'string' || typeof b === 'string') return joined(toText(a), toText(b));
  }
  if (op === '<' || op === '>' || op === '<=' || op === '>=') return ordered(op, a, b);
  if (typeof a === 'bigint' || typeof b === 'bigint') {
    if (typeof a !== typeof b)
      fail('TypeError', 'Cannot mix BigInt and other types, use explicit conversions');
    return bigints(op, a as bigint, b as bigint);
  }
  return numbers(op, toNumber(a), toNumber(b));
}

/** V8's longest string. */
const TEXT_MAX = 536_870_888;
export function checkStringLength(length: number): void {
  if (length > TEXT_MAX) fail('RangeError', 'Invalid string length');
}

export function joined(a: string, b: string): string {
  checkStringLength(a.length + b.length);
  return a + b;
}

function ordered(op: string, a: Primitive, b: Primitive): boolean {
  const both = typeof a === 'string' && typeof b === 'string';
  const x = both || typeof a === 'bigint' ? (a as string) : toNumber(a);
  const y = both || typeof b === 'bigint' ? (b as string) : toNumber(b);
  if (op === '<') return x < y;
  if (op === '>') return x > y;
  return op === '<=' ? x <= y : x >= y;
}

/** V8's largest BigInt. */
const BITS_MAX = 2 ** 30;
function bigints(op: string, a: bigint, b: bigint): Value {
  switch (op) {
    case '+':
      return boundedInteger(a + b);
    case '-':
      return boundedInteger(a - b);
    case '*':
      return boundedInteger(a * b);
    case '/':
    case '%':
      if (b === 0n) fail('RangeError', 'Division by zero');
      return op === '/' ? a / b : a % b;
    case '**':
      if (b < 0n) fail('RangeError', 'Exponent must be non-negative');
      if (BigInt(bitLength(a) - 1) * b > BITS_MAX)
        fail('RangeError', 'Maximum BigInt size exceeded');
      return integerPower(a, b);
    case '<<':
    case '>>': {
      const count = op === '<<' ? b : -b;
      if (a !== 0n && count > BITS_MAX) fail('RangeError', 'Maximum BigInt size exceeded');
      return shiftLeft(a, count);
    }
    case '&':
      return a & b;
    case '|':
      return a | b;
    case '^':
      return a ^ b;
    default:
      return fail('TypeError', 'BigInts have no unsigned right shift, use >> instead');
  }
}

/** Undefined where an object has to be made primitive. */
function quickEquals(a: Value, b: Value): boolean | undefined {
  if (a === b) return true;
  if (a === null || a === undefined) return b === null || b === undefined;
  if (b === null || b === undefined) return false;
  if (a instanceof JsObject || b instanceof JsObject) {
    return a instanceof JsObject && b instanceof JsObject ? false : undefined;
  }
  if (typeof a === 'symbol' || typeof b === 'symbol') return false;
  if (typeof a === 'bigint' && typeof b === 'string') expectDigits(b);
  if (typeof a === 'string' && typeof b === 'bigint') expectDigits(a);
  // oxlint-disable-next-line eqeqeq -- it is this operator that is modelled
  return a == b;
}

export function* binary(vm: Vm, op: string, a: Value, b: Value): Sys<Value> {
  if (op === 'in') return yield* isIn(vm, a, b);
  if (op === 'instanceof') return yield* isInstance(vm, a, b);
  const hint = op === '+' || op === '==' || op === '!=' ? 'default' : 'number';
  const x = yield* toPrimitive(vm, a, hint);
  const y = yield* toPrimitive(vm, b, hint);
  if (op === '==' || op === '!=') return quickEquals(x, y) === (op === '==');
  return primitives(op, x, y);
}

function* isIn(vm: Vm, name: Value, o: Value): Sys<boolean> {
  if (!(o instanceof JsObject)) {
    const isOther = name instanceof JsObject && !(name instanceof JsArray);
    const shown = isOther ? `#<${className(vm, name)}>` : describeKey(name);
    fail('TypeError', `Cannot use 'in' operator to search for '${shown}' in ${String(o)}`);
  }
  return yield* vm.has(o, toKey(yield* toPrimitive(vm, name, 'string')));
}

export function* isInstance(vm: Vm, a: Value, type: Value): Sys<boolean> {
  if (!(type instanceof JsObject))
    fail('TypeError', "Right-hand side of 'instanceof' is not an object");
  const own = findProperty(vm, type, Symbol.hasInstance);
  if (own !== ABSENT) {
    const method = get(vm, type, Symbol.hasInstance);
    if (method !== vm.realm.hasInstance) return Boolean(yield* vm.call(method, type, [a]));
  }
  if (!isCallable(type)) fail('TypeError', "Right-hand side of 'instanceof' is not callable");
  return ordinaryInstance(vm, a, type);
}

export function ordinaryInstance(vm: Vm, a: Value, of: JsObject): boolean {
  let type = of;
  while (type instanceof JsBound || type instanceof JsProxy) type = type.target;
  if (!(a instanceof JsObject)) return false;
  const proto = get(vm, type, 'prototype');
  if (!(proto instanceof JsObject))
    fail('TypeError', `Function has non-object prototype '${String(proto)}' in instanceof check`);
  for (let at = a.proto; at; at = at.proto) if (at === proto) return true;
  return false;
}

export function* unary(vm: Vm, op: string, v: Value): Sys<Value> {
  return quickUnary(op, yield* toPrimitive(vm, v, 'number'));
}

export function quickUnary(op: string, v: Primitive): Value {
  switch (op) {
    case '!':
      return !v;
    case '-':
      return typeof v === 'bigint' ? -v : -toNumber(v);
    case '+':
      return toNumber(v);
    case '~':
      return typeof v === 'bigint' ? ~v : ~toNumber(v);
    default:
      return undefined;
  }
}

/** As `===`, but NaN is itself and 0 is not -0. */
export const sameValue = (a: Value, b: Value): boolean => Object.is(a, b);
