/** Floating point numbers as text (`strconv/ftoa.go`): exact digits, halves to the even one. */
import { ratioOf } from '../constants.ts';

interface Digits {
  /** Without zeros at either end. */
  readonly digits: string;
  /** Where the point stands: 0.digits times ten to this. */
  readonly point: number;
}

/** The fewest digits that tell a number from its neighbours. */
function shortest(value: number, bits: number): Digits {
  let text = value.toExponential();
  if (bits === 32)
    for (let precision = 0; precision < 9; precision++) {
      text = value.toExponential(precision);
      if (Math.fround(Number(text)) === value) break;
    }
  const [mantissa, exponent] = text.split('e') as [string, string];
  const digits = mantissa.replace('.', '').replace(/0+$/, '');
  return { digits, point: Number(exponent) + 1 };
}

function roundedDivision(num: bigint, den: bigint): bigint {
  const quotient = num / den;
  const twice = (num % den) * 2n;
  return twice > den || (twice === den && quotient % 2n === 1n) ? quotient + 1n : quotient;
}

/** With so many digits behind the point. */
export function fixed(value: number, precision: number): string {
  const { num, den } = ratioOf(value);
  const text = roundedDivision(num * 10n ** BigInt(precision), den)
    .toString()
    .padStart(precision + 1, '0');
  const at = text.length - precision;
  return precision === 0 ? text : `${text.slice(0, at)}.${text.slice(at)}`;
}

/** So many digits in all. */
function significant(value: number, count: number): Digits {
  const { num, den } = ratioOf(value);
  let point = Number(value.toExponential(0).split('e')[1]) + 1;
  for (;;) {
    const places = count - point;
    const text = (
      places >= 0
        ? roundedDivision(num * 10n ** BigInt(places), den)
        : roundedDivision(num, den * 10n ** BigInt(-places))
    ).toString();
    if (text.length === count) return { digits: text.replace(/0+$/, ''), point };
    point += text.length > count ? 1 : -1;
  }
}

function scientific({ digits, point }: Digits, precision: number, letter: string): string {
  const all = digits.padEnd(precision + 1, '0');
  const exponent = digits === '' ? 0 : point - 1;
  const sign = exponent < 0 ? '-' : '+';
  const first = all[0] ?? '0';
  return `${first}${precision > 0 ? `.${all.slice(1)}` : ''}${letter}${sign}${String(Math.abs(exponent)).padStart(2, '0')}`;
}

function plain({ digits, point }: Digits): string {
  if (digits === '') return '0';
  if (point <= 0) return `0.${'0'.repeat(-point)}${digits}`;
  if (point >= digits.length) return digits.padEnd(point, '0');
  return `${digits.slice(0, point)}.${digits.slice(point)}`;
}

/**
 * `strconv.FormatFloat`; a precision of -1 asks for the fewest digits. `wide`: exponents from 1e21 on
 * only, as JSON has them.
 */
export function formatFloat(
  given: number,
  verb: string,
  precision: number,
  bits = 64,
  wide = false,
): string {
  if (Number.isNaN(given)) return 'NaN';
  if (!Number.isFinite(given)) return given > 0 ? '+Inf' : '-Inf';
  const sign = given < 0 || Object.is(given, -0) ? '-' : '';
  const value = Math.abs(given);
  const isZero = value === 0;
  const zero: Digits = { digits: '', point: 0 };
  const kind = verb.toLowerCase();
  const letter = verb === 'E' || verb === 'G' ? 'E' : 'e';
  if (kind === 'f') {
    if (precision < 0) return sign + plain(isZero ? zero : shortest(value, bits));
    return sign + fixed(value, precision);
  }
  if (kind === 'e') {
    const found = isZero
      ? zero
      : precision < 0
        ? shortest(value, bits)
        : significant(value, precision + 1);
    return (
      sign +
      scientific(found, precision < 0 ? Math.max(found.digits.length - 1, 0) : precision, letter)
    );
  }
  const count = precision === 0 ? 1 : precision;
  const found = isZero ? zero : count < 0 ? shortest(value, bits) : significant(value, count);
  let limit = count;
  if (count < 0) limit = wide ? 21 : 6;
  else if (limit > found.digits.length && found.digits.length >= found.point)
    limit = found.digits.length;
  const exponent = found.point - 1;
  if (!isZero && (exponent < -4 || exponent >= limit))
    return sign + scientific(found, Math.max(found.digits.length - 1, 0), letter);
  return sign + plain(found);
}
