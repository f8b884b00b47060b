/** Number, BigInt and Math (ECMA-262, 21). Elementary functions are the simulator's own. */
import {
  arcTangent,
  cosine,
  expectBits,
  exponential,
  fromRadix,
  logarithm,
  power,
  sine,
  squareRoot,
  toRadix,
  wordTable,
} from '../../../lib/base/index.ts';
import type { Sys } from '../../../linux/kernel/index.ts';
import { toBigInt } from '../bigints.ts';
import { numberOf, toPrimitive } from '../conversions.ts';
import { fail } from '../fault.ts';
import { define, defineHidden, get } from '../properties.ts';
import { functionOf, install, native, natives, protoFor, type } from '../realm.ts';
import { JsBox, JsObject, Slot, type Run, type Value } from '../values.ts';
import type { Vm } from '../vm.ts';

const self = (v: Value): number => {
  const n = v instanceof JsBox ? v.value : v;
  return typeof n === 'number'
    ? n
    : fail('TypeError', "Number.prototype.valueOf requires that 'this' be a Number");
};

function digits(v: Value, name: string, least: number): number {
  const count = Math.trunc(Number(v)) || 0;
  if (count < least || count > 100)
    fail(
      'RangeError',
      `${name}() ${name === 'toPrecision' ? 'argument' : 'digits argument'} must be between ${least} and 100`,
    );
  return count;
}

function radixOf(v: Value): number {
  const radix = v === undefined ? 10 : Math.trunc(Number(v));
  if (radix >= 2 && radix <= 36) return radix;
  return fail('RangeError', 'toString() radix must be between 2 and 36');
}

const NUMBER = natives({
  'toString/1': (_vm, v, [radix]) => {
    return toRadix(self(v), radixOf(radix));
  },
  'valueOf/0': (_vm, v) => self(v),
  'toFixed/1': (_vm, v, [count]) => self(v).toFixed(digits(count, 'toFixed', 0)),
  'toPrecision/1': (_vm, v, [count]) =>
    count === undefined ? String(self(v)) : self(v).toPrecision(digits(count, 'toPrecision', 1)),
  'toExponential/1': (_vm, v, [count]) =>
    count === undefined
      ? self(v).toExponential()
      : self(v).toExponential(digits(count, 'toExponential', 0)),
});

const STATICS = natives({
  'isInteger/1': (_vm, _self, [v]) => Number.isInteger(v),
  'isSafeInteger/1': (_vm, _self, [v]) => Number.isSafeInteger(v),
  'isFinite/1': (_vm, _self, [v]) => Number.isFinite(v),
  'isNaN/1': (_vm, _self, [v]) => Number.isNaN(v),
});

const GLOBALS = natives(
  {},
  {
    *'parseInt/2'(vm, _self, [v, radix]) {
      const text = typeof v === 'number' ? String(v) : String(yield* toPrimitive(vm, v, 'string'));
      return fromRadix(text, radix === undefined ? 0 : yield* numberOf(vm, radix));
    },
    *'parseFloat/1'(vm, _self, [v]) {
      return parseFloat(String(yield* toPrimitive(vm, v, 'string')));
    },
    *'isNaN/1'(vm, _self, [v]) {
      return Number.isNaN(yield* numberOf(vm, v));
    },
    *'isFinite/1'(vm, _self, [v]) {
      return Number.isFinite(yield* numberOf(vm, v));
    },
  },
);

const log = (base: number) => (n: number) => {
  const found = logarithm(n) / logarithm(base);
  const whole = Math.round(found);
  return power(base, whole) === n ? whole : found;
};
const sinh = (x: number) => (exponential(x) - exponential(-x)) / 2;
const cosh = (x: number) => (exponential(x) + exponential(-x)) / 2;
const FUNCTIONS: Readonly<Record<string, (...n: number[]) => number>> = wordTable({
  abs: Math.abs,
  ceil: Math.ceil,
  floor: Math.floor,
  round: Math.round,
  trunc: Math.trunc,
  sign: Math.sign,
  fround: Math.fround,
  clz32: Math.clz32,
  imul: Math.imul,
  max: (...all) => all.reduce((a, b) => Math.max(a, b), -Infinity),
  min: (...all) => all.reduce((a, b) => Math.min(a, b), Infinity),
  sqrt: squareRoot,
  cbrt: (n) => {
    const root = Math.sign(n) * power(Math.abs(n), 1 / 3);
    const whole = Math.round(root);
    return whole * whole * whole === n ? whole : root;
  },
  pow: power,
  exp: exponential,
  expm1: (n) => exponential(n) - 1,
  log: logarithm,
  log1p: (n) => logarithm(1 + n),
  log2: log(2),
  log10: log(10),
  sin: sine,
  cos: cosine,
  tan: (n) => sine(n) / cosine(n),
  atan: (n) => arcTangent(n, 1),
  atan2: arcTangent,
  asin: (n) => arcTangent(n, squareRoot(1 - n * n)),
  acos: (n) => arcTangent(squareRoot(1 - n * n), n),
  sinh,
  cosh,
  tanh: (n) => (Math.abs(n) > 20 ? Math.sign(n) : sinh(n) / cosh(n)),
  asinh: (n) => Math.sign(n) * logarithm(Math.abs(n) + squareRoot(n * n + 1)),
  acosh: (n) => logarithm(n + squareRoot(n * n - 1)),
  atanh: (n) => logarithm((1 + n) / (1 - n)) / 2,
  hypot: (...all) => squareRoot(all.reduce((sum, n) => sum + n * n, 0)),
});

const overNumbers = (fn: (...n: number[]) => number): Run =>
  function* (vm, _self, args): Sys<Value> {
    const numbers: number[] = [];
    for (const arg of args) numbers.push(yield* numberOf(vm, arg));
    return numbers.length === 0 && fn.length > 0 ? NaN : fn(...numbers);
  };
const MATH = Object.entries(FUNCTIONS).map(([name, fn]) =>
  native(name, Math.max(1, fn.length), overNumbers(fn), true),
);
const RANDOM = 'random';
/** Numbers of `Math.random`, drawn sixteen at a time from the machine. */
const RANDOM_NATIVE = native(
  RANDOM,
  0,
  function* (vm) {
    let left = vm.held.get(RANDOM) as number[] | undefined;
    if (!left || left.length === 0) {
      left = yield* vm.randomNumbers(16);
      vm.held.set(RANDOM, left);
    }
    return left.pop()!;
  },
  true,
);

function* makeNumber(
  vm: Vm,
  _self: Value,
  args: readonly Value[],
  newTarget?: JsObject,
): Sys<Value> {
  const v = args.length === 0 ? 0 : yield* toPrimitive(vm, args[0], 'number');
  const n = typeof v === 'bigint' ? Number(v) : yield* numberOf(vm, v);
  return newTarget ? new JsBox(protoFor(vm, newTarget, 'Number'), n) : n;
}

function* makeBigInt(
  vm: Vm,
  _self: Value,
  [v]: readonly Value[],
  newTarget?: JsObject,
): Sys<Value> {
  if (newTarget) fail('TypeError', 'BigInt is not a constructor');
  const found = yield* toPrimitive(vm, v, 'number');
  if (typeof found === 'number' && !Number.isInteger(found))
    fail(
      'RangeError',
      `The number ${found} cannot be converted to a BigInt because it is not an integer`,
    );
  return typeof found === 'number' ? BigInt(found) : toBigInt(found);
}

function bigint(self_: Value, name: string): bigint {
  const v = self_ instanceof JsBox ? self_.value : self_;
  if (typeof v === 'bigint') return v;
  return fail('TypeError', `BigInt.prototype.${name} requires that 'this' be a BigInt`);
}
const BIGINT = natives({
  'toString/0': (_vm, v, [radix]) => toRadix(bigint(v, 'toString'), radixOf(radix)),
  'valueOf/0': (_vm, v) => bigint(v, 'valueOf'),
});

/** The last bits of a number, as a signed one or not. */
function* cutBits(vm: Vm, [bits, v]: readonly Value[], signed: boolean): Sys<Value> {
  const count = Math.trunc(yield* numberOf(vm, bits)) || 0;
  if (count < 0 || count > Number.MAX_SAFE_INTEGER)
    fail('RangeError', 'Invalid value: not (convertible to) a safe integer');
  const n = toBigInt(yield* toPrimitive(vm, v, 'number'));
  if (!signed && n < 0n) expectBits(count);
  return signed ? BigInt.asIntN(count, n) : BigInt.asUintN(count, n);
}
const BIGINT_STATICS = natives(
  {},
  {
    'asIntN/2': (vm, _self, args) => cutBits(vm, args, true),
    'asUintN/2': (vm, _self, args) => cutBits(vm, args, false),
  },
);

const fixed = (value: Value) => new Slot(value, undefined, undefined, false, false, false, false);

export function installNumbers(vm: Vm): void {
  const { protos, global } = vm.realm;
  const number = type(vm, native('Number', 1, makeNumber, true, true));
  install(vm, number, STATICS);
  install(vm, protos['Number']!, NUMBER);
  install(vm, global, GLOBALS);
  for (const name of ['parseInt', 'parseFloat']) defineHidden(number, name, get(vm, global, name));
  for (const name of [
    'MAX_SAFE_INTEGER',
    'MIN_SAFE_INTEGER',
    'MAX_VALUE',
    'MIN_VALUE',
    'EPSILON',
    'POSITIVE_INFINITY',
    'NEGATIVE_INFINITY',
    'NaN',
  ] as const)
    number.props.set(name, fixed(Number[name]));
  install(vm, type(vm, native('BigInt', 1, makeBigInt, true, true)), BIGINT_STATICS);
  install(vm, protos['BigInt']!, BIGINT);
  const math = new JsObject(protos['Object']!);
  for (const each of MATH) defineHidden(math, each.name, functionOf(vm, each));
  defineHidden(math, RANDOM, functionOf(vm, RANDOM_NATIVE));
  for (const name of ['E', 'PI', 'LN2', 'LN10', 'LOG2E', 'LOG10E', 'SQRT2', 'SQRT1_2'] as const)
    math.props.set(name, fixed(Math[name]));
  math.props.set(Symbol.toStringTag, fixed('Math'));
  defineHidden(global, 'Math', math);
  for (const [name, value] of [
    ['NaN', NaN],
    ['Infinity', Infinity],
    ['undefined', undefined],
  ] as const)
    global.props.set(name, fixed(value));
  define(global, 'globalThis', global);
  defineHidden(global, 'globalThis', global);
}
