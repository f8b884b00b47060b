/**
 * Functions of real numbers, right to the last digit as the C library has them, and the same in every
 * browser: they are worked out with pairs of numbers, the second of which holds what the first cannot.
 */
import { exponential, integerPower, logarithm, power, powerOfTen } from '../../lib/base/index.ts';

type Pair = readonly [high: number, low: number];

const SPLIT = 134_217_729;
const quickSum = (a: number, b: number): Pair => {
  const sum = a + b;
  return [sum, b - (sum - a)];
};
function sumOf(a: number, b: number): Pair {
  const sum = a + b;
  const part = sum - a;
  return [sum, a - (sum - part) + (b - part)];
}
function productOf(a: number, b: number): Pair {
  const product = a * b;
  const ca = SPLIT * a;
  const ha = ca - (ca - a);
  const la = a - ha;
  const cb = SPLIT * b;
  const hb = cb - (cb - b);
  const lb = b - hb;
  return [product, ha * hb - product + ha * lb + la * hb + la * lb];
}
function plus([a, b]: Pair, [c, d]: Pair): Pair {
  const [high, rest] = sumOf(a, c);
  return quickSum(high, rest + b + d);
}
function times([a, b]: Pair, [c, d]: Pair): Pair {
  const [high, rest] = productOf(a, c);
  return quickSum(high, rest + a * d + b * c);
}
function over(a: Pair, b: Pair): Pair {
  const first = a[0] / b[0];
  const rest = plus(a, times([-first, 0], b));
  const second = rest[0] / b[0];
  const last = plus(rest, times([-second, 0], b));
  const [high, low] = quickSum(first, second);
  return quickSum(high, low + last[0] / b[0]);
}
const valueOf = ([high, low]: Pair) => high + low;

const LN2: Pair = [0.6931471805599453, 2.3190468138462996e-17];
const HALF_PI: Pair = [1.5707963267948966, 6.123233995736766e-17];
const ONE: Pair = [1, 0];

const FACTORS: readonly Pair[] = (() => {
  const made: Pair[] = [ONE];
  for (let i = 1; i < 30; i++) made.push(over(made[i - 1]!, [i, 0]));
  return made;
})();

const powerOfTwo = (n: number): number => {
  if (n > 1000) return 2 ** 1000 * 2 ** (n - 1000);
  return n < -1000 ? 2 ** -1000 * 2 ** (n + 1000) : 2 ** n;
};

function expPair(x: Pair): readonly [Pair, number] {
  const k = Math.round(x[0] / LN2[0]);
  const rest = plus(x, times([-k, 0], LN2));
  // A 256th of it needs few terms; what comes out is squared as often.
  const small: Pair = [rest[0] / 256, rest[1] / 256];
  let sum: Pair = FACTORS[9]!;
  for (let i = 8; i >= 0; i--) sum = plus(times(sum, small), FACTORS[i]!);
  for (let i = 0; i < 8; i++) sum = times(sum, sum);
  return [sum, k];
}

const FINITE = 709.782712893384;
export function exp(x: number): number {
  if (!Number.isFinite(x) || Math.abs(x) > FINITE) return exponential(x);
  const [sum, k] = expPair([x, 0]);
  return k < -1000 ? valueOf(sum) * powerOfTwo(k) : sum[0] * powerOfTwo(k) + sum[1] * powerOfTwo(k);
}

function logPair(x: number): Pair {
  let first: Pair = [logarithm(x), 0];
  // Newton: y + x * exp(-y) - 1
  for (let i = 0; i < 2; i++) {
    const [sum, k] = expPair([-first[0], -first[1]]);
    const scaled: Pair = [sum[0] * powerOfTwo(k), sum[1] * powerOfTwo(k)];
    first = plus(first, plus(times([x, 0], scaled), [-1, 0]));
  }
  return first;
}

const isOrdinary = (x: number) => x > 1e-300 && x < 1e300;
export const log = (x: number): number => (isOrdinary(x) ? valueOf(logPair(x)) : logarithm(x));
const LN10: Pair = [2.302585092994046, -2.1707562233822494e-16];
export const log10 = (x: number): number =>
  isOrdinary(x) ? valueOf(over(logPair(x), LN10)) : logarithm(x) / LN10[0];
export const log2 = (x: number): number =>
  isOrdinary(x) ? valueOf(over(logPair(x), LN2)) : logarithm(x) / LN2[0];

/** `x ** y` of a positive number; undefined where the plain way has to do. */
export function pow(x: number, y: number): number | undefined {
  if (!isOrdinary(x) || !Number.isFinite(y)) return undefined;
  const exponent = times(logPair(x), [y, 0]);
  if (Math.abs(exponent[0]) > 690) return undefined;
  const [sum, k] = expPair(exponent);
  return sum[0] * powerOfTwo(k) + sum[1] * powerOfTwo(k);
}

/** C's `pow`, for any base and exponent. */
export function realPower(x: number, y: number): number {
  if (x === 1 || (x === -1 && Math.abs(y) === Infinity)) return 1;
  if (Math.abs(x) === 10 && Number.isSafeInteger(y)) return power(x / 10, y % 2) * powerOfTen(y);
  // Multiplication is exact for these, or rounds only once.
  const near = power(x, y);
  if (y === 2 || Math.abs(y) === 1 || (x < 0 && !Number.isInteger(y))) return near;
  if (Number.isInteger(x) && Number.isInteger(y) && y >= 0 && Math.abs(near) < 2 ** 64)
    return Number(integerPower(BigInt(x), BigInt(y)));
  const size = pow(Math.abs(x), y);
  if (size === undefined) return near;
  return x < 0 && y % 2 !== 0 ? -size : size;
}

/** Sine and cosine of a small angle. */
function series(x: Pair): readonly [Pair, Pair] {
  const square = times(x, x);
  const minus: Pair = [-square[0], -square[1]];
  let sine: Pair = FACTORS[27]!;
  let cosine: Pair = FACTORS[26]!;
  for (let i = 25; i >= 1; i -= 2) {
    sine = plus(times(sine, minus), FACTORS[i]!);
    cosine = plus(times(cosine, minus), FACTORS[i - 1]!);
  }
  return [times(sine, x), cosine];
}

/** Beyond this the reduction to a small angle loses what the pairs hold. */
const ANGLE_MAX = 1e9;
function turn(x: number): readonly [Pair, Pair] | undefined {
  if (!(Math.abs(x) < ANGLE_MAX)) return undefined;
  const k = Math.round(x / HALF_PI[0]);
  const HALF_PI_REST = -1.4973849048591833e-33;
  const rest = plus(plus([x, 0], times([-k, 0], HALF_PI)), [-k * HALF_PI_REST, 0]);
  const [sine, cosine] = series(rest);
  const negative = ([a, b]: Pair): Pair => [-a, -b];
  switch (((k % 4) + 4) % 4) {
    case 0:
      return [sine, cosine];
    case 1:
      return [cosine, negative(sine)];
    case 2:
      return [negative(sine), negative(cosine)];
    default:
      return [negative(cosine), sine];
  }
}
const part = (x: number, at: 0 | 1): number | undefined => {
  const found = turn(x);
  return found && valueOf(found[at]);
};
export const sin = (x: number): number | undefined => (x === 0 ? x : part(x, 0));
export const cos = (x: number): number | undefined => part(x, 1);
export function tan(x: number): number | undefined {
  if (x === 0) return x;
  const found = turn(x);
  return found && valueOf(over(found[0], found[1]));
}

/** An angle made right to the last digit: `near` is its sine and cosine's. */
export function angle(near: number, y: number, x: number): number {
  const found = turn(near);
  const size = plus(productOf(x, x), productOf(y, y));
  if (!found || size[0] === 0 || !Number.isFinite(size[0])) return near;
  // sin(a - near) = (y cos - x sin) / r, and that is small.
  const off = plus(times([y, 0], found[1]), times([-x, 0], found[0]));
  const along = plus(times([x, 0], found[1]), times([y, 0], found[0]));
  return near + valueOf(over(off, along));
}
