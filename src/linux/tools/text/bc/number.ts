/** Numbers for bc and dc: arbitrary precision, truncated and never rounded. Models Howard's `bc` in BusyBox. */
import { boundedInteger, integerPower } from '../../../../lib/base/index.ts';
import { checkedLength } from '../../../shell/index.ts';

/** A decimal number whose value is `units / 10^scale`. */
export interface Decimal {
  readonly units: bigint;
  readonly scale: number;
}

export class CalculatorFault extends Error {}

export const ZERO: Decimal = { units: 0n, scale: 0 };
export const ofInteger = (value: number | bigint): Decimal => ({ units: BigInt(value), scale: 0 });
const power10 = (digits: number) => integerPower(10n, BigInt(checkedLength(digits)));

/** Changes the number of decimal places, truncating if there are fewer. */
export function withScale(a: Decimal, scale: number): Decimal {
  if (scale === a.scale) return a;
  if (scale > a.scale) return { units: boundedInteger(a.units * power10(scale - a.scale)), scale };
  return { units: a.units / power10(a.scale - scale), scale };
}

const together = (a: Decimal, b: Decimal, work: (x: bigint, y: bigint) => bigint): Decimal => {
  const scale = Math.max(a.scale, b.scale);
  return {
    units: boundedInteger(work(withScale(a, scale).units, withScale(b, scale).units)),
    scale,
  };
};

export const add = (a: Decimal, b: Decimal) => together(a, b, (x, y) => x + y);
export const subtract = (a: Decimal, b: Decimal) => together(a, b, (x, y) => x - y);
export const negate = (a: Decimal): Decimal => ({ ...a, units: -a.units });

export function compare(a: Decimal, b: Decimal): number {
  const { units } = subtract(a, b);
  return units < 0n ? -1 : units > 0n ? 1 : 0;
}

export function multiply(a: Decimal, b: Decimal, scale: number): Decimal {
  const exact = { units: boundedInteger(a.units * b.units), scale: a.scale + b.scale };
  return withScale(exact, Math.min(exact.scale, Math.max(scale, a.scale, b.scale)));
}

export function divide(a: Decimal, b: Decimal, scale: number): Decimal {
  if (b.units === 0n) throw new CalculatorFault('divide by zero');
  const units =
    boundedInteger(a.units * power10(scale + b.scale)) / boundedInteger(b.units * power10(a.scale));
  return { units, scale };
}

export function remainder(a: Decimal, b: Decimal, scale: number): Decimal {
  const whole = divide(a, b, scale);
  const places = Math.max(scale + b.scale, a.scale);
  return withScale(
    subtract(a, { units: whole.units * b.units, scale: whole.scale + b.scale }),
    places,
  );
}

export function raise(a: Decimal, b: Decimal, scale: number): Decimal {
  if (b.units % power10(b.scale) !== 0n) throw new CalculatorFault('non integer number');
  const exponent = withScale(b, 0).units;
  const size = exponent < 0n ? -exponent : exponent;
  const exact = { units: integerPower(a.units, size), scale: a.scale * Number(size) };
  if (exponent < 0n) return divide(ofInteger(1), exact, scale);
  return withScale(exact, Math.min(exact.scale, Math.max(scale, a.scale)));
}

export function squareRoot(a: Decimal, scale: number): Decimal {
  if (a.units < 0n) throw new CalculatorFault('negative number');
  const places = Math.max(scale, a.scale);
  const { units: target } = withScale(a, places * 2);
  if (target === 0n) return { units: 0n, scale: places };
  let root = 1n << BigInt(Math.ceil(target.toString(2).length / 2));
  for (;;) {
    const next = (root + target / root) >> 1n;
    if (next >= root) return { units: root, scale: places };
    root = next;
  }
}

const DIGITS = '0123456789ABCDEF';

/** Parses a number in the given base. A one-digit number ignores the base, so `A` is always 10. */
export function parseNumber(text: string, base: number): Decimal {
  const [whole = '', part = ''] = text.split('.');
  const isLone = text.length === 1;
  const valueOf = (ch: string) => {
    const digit = DIGITS.indexOf(ch);
    return BigInt(isLone ? digit : Math.min(digit, base - 1));
  };
  const read = (digits: string) =>
    [...digits].reduce((sum, ch) => boundedInteger(sum * BigInt(base) + valueOf(ch)), 0n);
  if (part === '') return { units: read(whole), scale: 0 };
  const scale = part.length;
  const units = (read(whole + part) * power10(scale)) / integerPower(BigInt(base), BigInt(scale));
  return { units, scale };
}

function inBase({ units, scale }: Decimal, base: number): string {
  const size = units < 0n ? -units : units;
  const whole = size / power10(scale);
  let rest = size % power10(scale);
  const digit = (value: number) =>
    base <= 16 ? DIGITS[value]! : ` ${String(value).padStart(String(base - 1).length, '0')}`;
  let text = '';
  for (let left = whole; left > 0n; left /= BigInt(base))
    text = digit(Number(left % BigInt(base))) + text;
  if (scale === 0) return text || '0';
  text += '.';
  for (let reach = 1n; reach < power10(scale); reach *= BigInt(base)) {
    rest *= BigInt(base);
    text += digit(Number(rest / power10(scale)));
    rest %= power10(scale);
  }
  return text;
}

export function format(value: Decimal, base: number): string {
  if (value.units === 0n) return '0';
  const sign = value.units < 0n ? '-' : '';
  if (base !== 10) return sign + inBase(value, base);
  const digits = (value.units < 0n ? -value.units : value.units)
    .toString()
    .padStart(value.scale + 1, '0');
  const cut = digits.length - value.scale;
  const whole = digits.slice(0, cut).replace(/^0+/, '');
  return `${sign}${whole}${value.scale > 0 ? `.${digits.slice(cut)}` : ''}`;
}

/** Wraps long numbers with a backslash. */
export function folded(text: string, width: number): string {
  if (width < 3 || text.length < width) return text;
  const lines: string[] = [];
  for (let at = 0; at < text.length; at += width - 2) lines.push(text.slice(at, at + width - 2));
  return lines.join('\\\n');
}
