/** Values of constants, which are exact (`go/constant`): whole numbers, fractions, texts, truth. */
import { integerPower } from '../../lib/base/index.ts';

export class Ratio {
  readonly num: bigint;
  readonly den: bigint;

  private constructor(num: bigint, den: bigint) {
    this.num = num;
    this.den = den;
  }

  static of(num: bigint, den: bigint): Ratio {
    let a = num < 0n ? -num : num;
    let b = den < 0n ? -den : den;
    while (b !== 0n) [a, b] = [b, a % b];
    const sign = den < 0n ? -1n : 1n;
    return a === 0n ? new Ratio(0n, 1n) : new Ratio((sign * num) / a, (sign * den) / a);
  }
}
export type Constant = boolean | string | bigint | Ratio;

export const isNumber = (c: Constant): c is bigint | Ratio =>
  typeof c === 'bigint' || c instanceof Ratio;

/** Exponents and shifts beyond this are refused by the real compiler too. */
const BITS_MAX = 10_000;

const power = (base: bigint, exponent: number): bigint => integerPower(base, BigInt(exponent));

export function parseInteger(text: string): bigint {
  const plain = text.replaceAll('_', '');
  return BigInt(/^0[0-7]+$/.test(plain) ? `0o${plain.slice(1)}` : plain);
}

export function parseDecimal(text: string): Ratio | undefined {
  const plain = text.replaceAll('_', '');
  const hex = /^0[xX]([\da-fA-F]*)\.?([\da-fA-F]*)(?:[pP]([+-]?\d+))?$/.exec(plain);
  if (hex) {
    const [, whole = '', part = '', exponent = '0'] = hex;
    return scaled(BigInt(`0x${whole}${part}`), 2n, Number(exponent) - 4 * part.length);
  }
  const [, whole = '', part = '', exponent = '0'] =
    /^(\d*)\.?(\d*)(?:[eE]([+-]?\d+))?$/.exec(plain) ?? [];
  return scaled(BigInt(`${whole}${part}` || '0'), 10n, Number(exponent) - part.length);
}
function scaled(digits: bigint, base: bigint, exponent: number): Ratio | undefined {
  if (Math.abs(exponent) > BITS_MAX) return undefined;
  return exponent >= 0
    ? Ratio.of(digits * power(base, exponent), 1n)
    : Ratio.of(digits, power(base, -exponent));
}

/** The whole number that a constant is, if it is one. */
export function wholeOf(c: Constant): bigint | undefined {
  if (typeof c === 'bigint') return c;
  return c instanceof Ratio && c.den === 1n ? c.num : undefined;
}

const asRatio = (c: bigint | Ratio) => (typeof c === 'bigint' ? Ratio.of(c, 1n) : c);

const bitLength = (n: bigint) => n.toString(2).length;

/** The nearest floating point number, as `strconv.ParseFloat` rounds. */
export function floatOf(c: bigint | Ratio): number {
  if (typeof c === 'bigint') return Number(c);
  const { num, den } = c;
  const top = num < 0n ? -num : num;
  if (top === 0n) return 0;
  if (top < 2n ** 53n && den < 2n ** 53n) return Number(num) / Number(den);
  // So many bits that the last one only has to say whether anything was left.
  let shift = 66 - (bitLength(top) - bitLength(den));
  const least = 1074 + 2;
  if (shift > least) shift = least;
  const [a, b] = shift >= 0 ? [top << BigInt(shift), den] : [top, den << BigInt(-shift)];
  const quotient = ((a / b) << 1n) | (a % b === 0n ? 0n : 1n);
  let value = Number(quotient);
  let left = -(shift + 1);
  for (; left > 0; left -= Math.min(left, 1000)) value *= 2 ** Math.min(left, 1000);
  for (; left < 0; left += Math.min(-left, 1000)) value /= 2 ** Math.min(-left, 1000);
  return num < 0n ? -value : value;
}

/** The constant that a floating point number is. */
export function ratioOf(value: number): Ratio {
  let den = 1n;
  let x = value;
  while (!Number.isInteger(x)) {
    x *= 2;
    den *= 2n;
  }
  return Ratio.of(BigInt(x), den);
}

export function negate(c: bigint | Ratio): bigint | Ratio {
  return typeof c === 'bigint' ? -c : Ratio.of(-c.num, c.den);
}

export function calculate(
  op: string,
  a: bigint | Ratio,
  b: bigint | Ratio,
  isWhole: boolean,
): bigint | Ratio | undefined {
  if (isWhole || (typeof a === 'bigint' && typeof b === 'bigint' && op !== '/')) {
    const x = wholeOf(a);
    const y = wholeOf(b);
    return x === undefined || y === undefined ? undefined : wholes(op, x, y);
  }
  const x = asRatio(a);
  const y = asRatio(b);
  switch (op) {
    case '+':
      return Ratio.of(x.num * y.den + y.num * x.den, x.den * y.den);
    case '-':
      return Ratio.of(x.num * y.den - y.num * x.den, x.den * y.den);
    case '*':
      return Ratio.of(x.num * y.num, x.den * y.den);
    case '/':
      return Ratio.of(x.num * y.den, x.den * y.num);
    default:
      return undefined;
  }
}
function wholes(op: string, x: bigint, y: bigint): bigint | undefined {
  switch (op) {
    case '+':
      return x + y;
    case '-':
      return x - y;
    case '*':
      return x * y;
    case '/':
      return x / y;
    case '%':
      return x % y;
    case '&':
      return x & y;
    case '|':
      return x | y;
    case '^':
      return x ^ y;
    case '&^':
      return x & ~y;
    default:
      return undefined;
  }
}

export function shift(op: string, x: bigint, by: bigint): bigint | undefined {
  if (by > BigInt(BITS_MAX)) return undefined;
  return op === '<<' ? x << by : x >> by;
}

export function compare(op: string, a: Constant, b: Constant): boolean {
  let order: number;
  if (isNumber(a) && isNumber(b)) {
    const x = asRatio(a);
    const y = asRatio(b);
    const left = x.num * y.den;
    const right = y.num * x.den;
    order = left < right ? -1 : left > right ? 1 : 0;
  } else order = a === b ? 0 : a < b ? -1 : 1;
  switch (op) {
    case '==':
      return order === 0;
    case '!=':
      return order !== 0;
    case '<':
      return order < 0;
    case '<=':
      return order <= 0;
    case '>':
      return order > 0;
    default:
      return order >= 0;
  }
}

/** As messages show it. */
export function constantText(c: Constant): string {
  if (typeof c === 'string') {
    const quoted = JSON.stringify(c);
    return quoted.length > 72 ? `${quoted.slice(0, 69)}...` : quoted;
  }
  if (!(c instanceof Ratio)) return String(c);
  if (c.den === 1n) return String(c.num);
  const value = floatOf(c);
  const short = Number(value.toPrecision(6));
  return Math.abs(short) >= 1e21 || (short !== 0 && Math.abs(short) < 1e-4)
    ? String(short).replace(/e([+-])(\d)$/, 'e$10$2')
    : String(short);
}
