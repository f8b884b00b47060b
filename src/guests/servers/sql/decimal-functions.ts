/**
 * Roots, powers and logarithms of exact numbers, with as many digits as PostgreSQL's numeric.c gives.
 * All is done in whole numbers, so every machine comes to the same digits.
 */
import { logarithm } from '../../../lib/base/index.ts';
import { calculate, compareDecimals, rounded, truncated } from './decimal.ts';
import { notSimulated, said } from './errors.ts';

/** Digits that are worked with behind the wanted ones. */
const SPARE = 12;
const SCALE_MAX = 1000;

const tens = (power: number) => 10n ** BigInt(power);

/** The number times ten to the `scale`. */
function fixed(text: string, scale: number): bigint {
  const value = rounded(text, scale);
  return BigInt(value.replace('.', ''));
}

function unfixed(value: bigint, scale: number, wanted: number): string {
  const digits = String(value < 0n ? -value : value).padStart(scale + 1, '0');
  const whole = digits.slice(0, digits.length - scale);
  const text = `${value < 0n ? '-' : ''}${whole}.${digits.slice(digits.length - scale)}0`;
  return rounded(text, wanted);
}

function wholeRoot(value: bigint): bigint {
  if (value < 2n) return value;
  let root = 1n << BigInt((value.toString(2).length + 1) >> 1);
  for (;;) {
    const next = (root + value / root) >> 1n;
    if (next >= root) return root;
    root = next;
  }
}

export function decimalRoot(text: string, scale: number): string {
  if (text.startsWith('-')) throw said('2201F', 'cannot take square root of a negative number');
  const deep = scale + 2;
  return unfixed(wholeRoot(fixed(text, deep * 2)), deep, scale);
}

/** Where the first digit that counts stands: 0 for ones, 1 for tens, -1 for tenths. */
function weightOf(text: string): number {
  const [whole = '', fraction = ''] = text.replace('-', '').split('.');
  const own = whole.replace(/^0+/, '');
  if (own !== '') return own.length - 1;
  const at = fraction.search(/[1-9]/);
  return at < 0 ? 0 : -at - 1;
}
const scaleOf = (text: string) => (text.split('.')[1] ?? '').length;

/** At least 16 digits that count, and as many behind the point as were given. */
const shownScale = (weight: number, given: number) =>
  Math.min(SCALE_MAX, Math.max(16 - weight, given, 0));

export const rootOfDecimal = (text: string) => {
  const groups = Math.floor(weightOf(text) / 4);
  return decimalRoot(text, shownScale(groups * 2 + 1, scaleOf(text)));
};

/** e to the power of a fixed number. */
function exponentialOf(x: bigint, scale: number): bigint {
  const one = tens(scale);
  // Halved until it is small, squared as often afterwards.
  let halvings = 0;
  for (let size = x < 0n ? -x : x; size > one / 8n; size >>= 1n) halvings++;
  const deep = scale + Math.ceil(halvings * 0.7) + 4;
  const unit = tens(deep);
  const small = (x * tens(deep - scale)) >> BigInt(halvings);
  let sum = unit;
  let term = unit;
  for (let i = 1n; term !== 0n; i++) {
    term = (term * small) / unit / i;
    if (term === -1n) break;
    sum += term;
  }
  for (let i = 0; i < halvings; i++) sum = (sum * sum) / unit;
  return sum / tens(deep - scale);
}

/** The natural logarithm of a fixed number. */
function logarithmOf(given: bigint, scale: number): bigint {
  const one = tens(scale);
  let x = given;
  let doublings = 1n;
  while (x > (one * 11n) / 10n || x < (one * 9n) / 10n) {
    x = wholeRoot(x * one);
    doublings *= 2n;
  }
  const z = ((x - one) * one) / (x + one);
  const square = (z * z) / one;
  let sum = 0n;
  for (let term = z, i = 1n; term !== 0n; i += 2n) {
    sum += term / i;
    term = (term * square) / one;
    if (term === -1n) break;
  }
  return sum * 2n * doublings;
}

export function logarithmOfDecimal(text: string): string {
  refuseSmall(text);
  const natural = Number(unfixed(logarithmOf(fixed(text, 60), 60), 60, 20));
  const weight = Math.floor(tenthLogarithm(natural));
  const scale = shownScale(Math.max(weight, -20), scaleOf(text));
  const deep = scale + SPARE + 20;
  return unfixed(logarithmOf(fixed(text, deep), deep), deep, scale);
}

function refuseSmall(text: string): void {
  const sign = compareDecimals(text, 0);
  if (sign <= 0)
    throw said('2201E', `cannot take logarithm of ${sign === 0 ? 'zero' : 'a negative number'}`);
}

export function logarithmTo(base: string, text: string): string {
  refuseSmall(base);
  refuseSmall(text);
  const deep = 60;
  const [a, b] = [text, base].map((own) => logarithmOf(fixed(own, deep), deep)) as [bigint, bigint];
  if (b === 0n) throw said('22012', 'division by zero');
  const value = unfixed((a * tens(deep)) / b, deep, 40);
  const scale = shownScale(weightOf(value), Math.max(scaleOf(base), scaleOf(text)));
  return rounded(value, scale);
}

export function exponentialOfDecimal(text: string): string {
  const size = Number(text) * 0.434294481903252;
  if (size > 4000) throw notSimulated('numbers with this many digits');
  const scale = shownScale(Math.trunc(size), scaleOf(text));
  const deep = scale + SPARE + Math.max(0, Math.ceil(size));
  return unfixed(exponentialOf(fixed(text, deep), deep), deep, scale);
}

export function powerOfDecimal(base: string, exponent: string): string {
  const isWhole = compareDecimals(exponent, truncated(exponent, 0)) === 0;
  const isZero = compareDecimals(base, 0) === 0;
  if (isZero && exponent.startsWith('-'))
    throw said('2201F', 'zero raised to a negative power is undefined');
  if (isZero) return compareDecimals(exponent, 0) === 0 ? rounded('1', 16) : rounded('0', 16);
  if (base.startsWith('-') && !isWhole)
    throw said('2201F', 'a negative number raised to a non-integer power yields a complex result');
  const given = Math.max(scaleOf(base), scaleOf(exponent));
  const size = Number(exponent) * tenthLogarithm(Number(base));
  if (Math.abs(size) > 4000) throw notSimulated('numbers with this many digits');
  const scale = shownScale(Math.trunc(size), given);
  if (isWhole && Math.abs(Number(exponent)) <= 4000) {
    let result = '1';
    for (let i = 0; i < Math.abs(Number(exponent)); i++)
      result = calculate('*', result, base, () => 0)!;
    const value = exponent.startsWith('-')
      ? calculate('/', '1', result, () => scale + SPARE)!
      : result;
    return rounded(value, scale);
  }
  const deep = scale + SPARE + Math.max(0, Math.ceil(size)) + 20;
  const natural = (logarithmOf(fixed(base, deep), deep) * fixed(exponent, deep)) / tens(deep);
  return unfixed(exponentialOf(natural, deep), deep, scale);
}

const tenthLogarithm = (x: number) => (x === 0 ? 0 : logarithm(Math.abs(x)) / logarithm(10));
