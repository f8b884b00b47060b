/** Exact numbers with a point: texts such as "10.50", whose zeros count. */
import { notSimulated } from './errors.ts';

interface Decimal {
  readonly digits: bigint;
  readonly scale: number;
}

/** As many digits may a number have; PostgreSQL's own limit is far beyond what anybody waits for. */
const DIGITS_MAX = 2000;

const read = (value: string | number): Decimal => {
  const text = typeof value === 'string' && isDecimal(value) ? value : plain(Number(value));
  const point = text.indexOf('.');
  if (text.length > DIGITS_MAX) throw notSimulated('numbers with this many digits');
  return point < 0
    ? { digits: BigInt(text), scale: 0 }
    : {
        digits: BigInt(text.slice(0, point) + text.slice(point + 1)),
        scale: text.length - point - 1,
      };
};

/** A number of the host without an exponent. */
function plain(value: number): string {
  if (!Number.isFinite(value)) return '0';
  const text = String(value);
  if (!text.includes('e')) return text;
  return Number.isInteger(value) ? BigInt(value).toString() : value.toFixed(20).replace(/0+$/, '');
}

function write({ digits, scale }: Decimal): string {
  const isMinus = digits < 0n;
  const text = String(isMinus ? -digits : digits).padStart(scale + 1, '0');
  const whole = text.slice(0, text.length - scale);
  const sign = isMinus ? '-' : '';
  return scale === 0 ? sign + whole : `${sign}${whole}.${text.slice(text.length - scale)}`;
}

const tens = (power: number) => 10n ** BigInt(power);

function rescaled({ digits, scale }: Decimal, wanted: number): bigint {
  if (wanted >= scale) return digits * tens(wanted - scale);
  const unit = tens(scale - wanted);
  const half = digits < 0n ? -unit / 2n : unit / 2n;
  return (digits + half) / unit;
}

export const isDecimal = (text: string) => /^[-+]?(\d+\.?\d*|\.\d+)$/.test(text);

/** The text as it is kept: no sign before what is not negative, a digit before the point. */
export function decimalOf(text: string): string {
  const [, sign, whole = '', fraction] = /^([-+]?)(\d*)\.?(\d*)$/.exec(text)!;
  const digits = whole.replace(/^0+(?=\d)/, '') || '0';
  const value = fraction === '' ? digits : `${digits}.${fraction}`;
  return sign === '-' && /[1-9]/.test(value) ? `-${value}` : value;
}

export function rounded(value: string | number, scale: number): string {
  const decimal = read(value);
  const kept = Math.max(scale, 0);
  const digits = rescaled(decimal, scale);
  return write({ digits: scale < 0 ? digits * tens(-scale) : digits, scale: kept });
}

/** Without what is behind `scale`. */
export function truncated(value: string | number, scale: number): string {
  const decimal = read(value);
  if (decimal.scale <= scale) return write(decimal);
  const digits = decimal.digits / tens(decimal.scale - Math.max(0, scale));
  return write({ digits, scale: Math.max(0, scale) });
}

export function compareDecimals(a: string | number, b: string | number): number {
  const x = read(a);
  const y = read(b);
  const scale = Math.max(x.scale, y.scale);
  const left = rescaled(x, scale);
  const right = rescaled(y, scale);
  return left < right ? -1 : left > right ? 1 : 0;
}

/** `division`: how many digits a quotient has behind the point. */
export function calculate(
  operator: string,
  a: string | number,
  b: string | number,
  division: (a: string, b: string) => number,
): string | undefined {
  const x = read(a);
  const y = read(b);
  const scale = Math.max(x.scale, y.scale);
  const left = rescaled(x, scale);
  const right = rescaled(y, scale);
  if (operator === '+') return write({ digits: left + right, scale });
  if (operator === '-') return write({ digits: left - right, scale });
  if (operator === '*') return write({ digits: x.digits * y.digits, scale: x.scale + y.scale });
  if (right === 0n) return undefined;
  if (operator === '%') return write({ digits: left % right, scale });
  const wanted = division(write(x), write(y));
  // One digit more than wanted, to round by.
  const digits = (left * tens(wanted + 1)) / right;
  return write({ digits: rescaled({ digits, scale: 1 }, 0), scale: wanted });
}

/** How PostgreSQL chooses the digits of a quotient: at least 16 that count, in groups of four. */
export function postgresScale(a: string, b: string): number {
  const x = groups(a);
  const y = groups(b);
  const weight = x.weight - y.weight - (x.first <= y.first ? 1 : 0);
  const own = Math.max(read(a).scale, read(b).scale);
  return Math.min(1000, Math.max(16 - weight * 4, own, 0));
}

/** The first group of four digits that is not zero, and its place. */
function groups(text: string): { readonly weight: number; readonly first: number } {
  const [whole = '', fraction = ''] = text.replace('-', '').split('.');
  const before = whole.padStart(Math.ceil(whole.length / 4) * 4, '0').match(/.{4}/g) ?? [];
  const after = fraction.padEnd(Math.ceil(fraction.length / 4) * 4, '0').match(/.{4}/g) ?? [];
  const all = [...before, ...after].map(Number);
  const at = all.findIndex((group) => group !== 0);
  return at < 0 ? { weight: 0, first: 0 } : { weight: before.length - 1 - at, first: all[at]! };
}

/** MySQL gives a quotient four digits more than what is divided. */
export const mysqlScale = (a: string) => read(a).scale + 4;
