/** PostgreSQL's functions of numbers: exact where their arguments are. */
import {
  arcTangent,
  cosine,
  exponential,
  logarithm,
  power,
  powerOfTen,
  sine,
  squareRoot,
} from '../../../lib/base/index.ts';
import { compareNumbers, numberOf } from './comparison.ts';
import { calculate, compareDecimals, rounded, truncated } from './decimal.ts';
import {
  exponentialOfDecimal,
  logarithmOfDecimal,
  logarithmTo,
  powerOfDecimal,
  rootOfDecimal,
} from './decimal-functions.ts';
import { SqlError, notSimulated, said } from './errors.ts';
import { ofNumbers, type Functions, type SqlFunction } from './function-kinds.ts';
import { kindOf } from './kinds.ts';
import { textOf } from './text-of.ts';

/** One function for floating numbers and one for exact ones. */
const either = (
  count: number,
  float: (x: number, y: number) => number,
  exact: (x: string, y: string) => string,
): SqlFunction => ({
  args: [count, count],
  type: 'first',
  run([x = 0, y = 0], _, types) {
    const isExact = kindOf(types[0]!) === 'exact' && Number.isFinite(Number(x));
    return isExact ? exact(textOf(x), textOf(y)) : float(numberOf(x), numberOf(y));
  },
});

const refuseRoot = (x: number) => {
  if (x < 0) throw said('2201F', 'cannot take square root of a negative number');
  return squareRoot(x);
};
const refuseLogarithm = (x: number) => {
  if (x > 0) return logarithm(x);
  throw said('2201E', `cannot take logarithm of ${x === 0 ? 'zero' : 'a negative number'}`);
};

const halfToEven = (x: number) => {
  const down = Math.floor(x);
  return x - down === 0.5 ? down + (Math.abs(down) % 2) : Math.round(x);
};

const cut = (
  float: (x: number) => number,
  exact: (text: string, scale: number) => string,
): SqlFunction => ({
  args: [1, 2],
  type: 'first',
  run([value = 0, places = 0], _, types) {
    if (kindOf(types[0]!) !== 'exact') return float(numberOf(value));
    const text = textOf(value);
    return Number.isFinite(Number(text))
      ? exact(text, Math.max(-400, Math.min(400, Number(places))))
      : text;
  },
});

/** `ceil` and `floor`: a whole number beyond what is cut off. */
const edge = (sign: 1 | -1) =>
  cut(sign > 0 ? Math.ceil : Math.floor, (text) => {
    const down = truncated(text, 0);
    const isBeyond = compareDecimals(text, down) * sign > 0;
    return isBeyond ? calculate('+', down, sign, () => 0)! : down;
  });

const rest: SqlFunction = {
  args: [2, 2],
  type: 'first',
  run([a = 0, b = 0], _, types) {
    if (Number(b) === 0) throw new SqlError('division-by-zero', '');
    const value = calculate('%', a as string, b as string, () => 0)!;
    return kindOf(types[0]!) === 'exact' ? value : Number(value);
  },
};

const common = (a: number, b: number): number => {
  let x = Math.abs(a);
  let y = Math.abs(b);
  while (y > 0) [x, y] = [y, x % y];
  return x;
};
const wholes = (run: (x: number, y: number) => number): SqlFunction => ({
  args: [2, 2],
  type: 'first',
  run: ([x, y]) => run(Number(x), Number(y)),
});

function factorial(n: number): string {
  if (n < 0) throw said('22003', 'factorial of a negative number is undefined');
  if (n > 700) throw notSimulated('numbers with this many digits');
  let product = 1n;
  for (let i = 2n; i <= n; i++) product *= i;
  return String(product);
}

const arcSine = (x: number) => {
  if (Math.abs(x) > 1) throw said('22003', 'input is out of range');
  return Math.abs(x) === 1 ? (x * Math.PI) / 2 : arcTangent(x / squareRoot(1 - x * x), 1);
};

const cube = (x: number) => {
  if (x === 0) return 0;
  const near = exponential(logarithm(Math.abs(x)) / 3);
  // One step of Newton's, and a whole root where there is one.
  const root = near - (near * near * near - Math.abs(x)) / (3 * near * near);
  const whole = Math.round(root);
  return Math.sign(x) * (power(whole, 3) === Math.abs(x) ? whole : root);
};

const lengthIn = (x: number, low: number, high: number, count: number) =>
  x < low ? 0 : x >= high ? count + 1 : Math.floor(((x - low) * count) / (high - low)) + 1;

const powered = either(
  2,
  (x, y) => {
    if (x === 0 && y < 0) throw said('2201F', 'zero raised to a negative power is undefined');
    const value = power(x, y);
    if (!Number.isFinite(value) && Number.isFinite(x) && Number.isFinite(y))
      throw said('22003', 'value out of range: overflow');
    return value;
  },
  powerOfDecimal,
);

export const NUMBER_FUNCTIONS: Functions = {
  sqrt: either(1, refuseRoot, rootOfDecimal),
  exp: either(1, exponential, exponentialOfDecimal),
  ln: either(1, refuseLogarithm, logarithmOfDecimal),
  log10: either(
    1,
    (x) => tenth(x),
    (x) => logarithmTo('10', x),
  ),
  log: {
    args: [1, 2],
    type: 'first',
    run([x = 0, y], _, types) {
      if (y !== undefined) return logarithmTo(textOf(x), textOf(y));
      return kindOf(types[0]!) === 'exact' ? logarithmTo('10', textOf(x)) : tenth(numberOf(x));
    },
  },
  power: powered,
  pow: powered,
  round: cut(halfToEven, rounded),
  trunc: cut(Math.trunc, truncated),
  ceil: edge(1),
  ceiling: edge(1),
  floor: edge(-1),
  sign: {
    args: [1, 1],
    type: 'first',
    run: ([value = 0], _, types) => {
      const sign = compareNumbers(value, 0);
      return kindOf(types[0]!) === 'exact' ? String(sign) : sign;
    },
  },
  mod: rest,
  div: {
    args: [2, 2],
    type: 'numeric',
    run([a = 0, b = 0]) {
      if (Number(b) === 0) throw new SqlError('division-by-zero', '');
      return truncated(
        calculate('/', a as string, b as string, () => 20)!,
        0,
      );
    },
  },
  gcd: wholes(common),
  lcm: wholes((a, b) => (a === 0 ? 0 : Math.abs(a * b) / common(a, b))),
  factorial: { args: [1, 1], type: 'numeric', run: ([n]) => factorial(Number(n)) },
  cbrt: ofNumbers(cube),
  degrees: ofNumbers((x) => (x * 180) / Math.PI),
  radians: ofNumbers((x) => (x / 180) * Math.PI),
  sin: ofNumbers(sine),
  cos: ofNumbers(cosine),
  tan: ofNumbers((x) => sine(x) / cosine(x)),
  atan: ofNumbers((x) => arcTangent(x, 1)),
  asin: ofNumbers(arcSine),
  atan2: ofNumbers(arcTangent, 2),
  acos: ofNumbers((x) => Math.PI / 2 - arcSine(x)),
  width_bucket: {
    args: [4, 4],
    type: 'integer',
    run: ([x = 0, low = 0, high = 0, count = 1]) =>
      lengthIn(numberOf(x), numberOf(low), numberOf(high), numberOf(count)),
  },
  random: { args: [0, 0], type: 'double precision', run: (_, work) => work.random() },
  setseed: { args: [1, 1], type: 'void', run: () => '' },
};

function tenth(x: number): number {
  const value = refuseLogarithm(x) / logarithm(10);
  const whole = Math.round(value);
  return powerOfTen(whole) === x ? whole : value;
}
