/** Complex numbers (`Objects/complexobject.c`). */
import {
  arcTangent,
  cosine,
  exponential,
  logarithm,
  sine,
  squareRoot,
} from '../../lib/base/index.ts';
import { raised, valueError } from './classes.ts';
import { PyComplex, PyFloat, isInt, type Value } from './values.ts';

/** Any number as a complex one; undefined for what is none. */
export function toComplex(v: Value): PyComplex | undefined {
  if (v instanceof PyComplex) return v;
  if (v instanceof PyFloat) return new PyComplex(v.value, 0);
  return isInt(v) ? new PyComplex(Number(v), 0) : undefined;
}

export const sizeOf = ({ re, im }: PyComplex): number => {
  const a = Math.abs(re);
  const b = Math.abs(im);
  const [high, low] = a > b ? [a, b] : [b, a];
  if (high === 0) return 0;
  return low === 0 ? high : squareRoot(re * re + im * im);
};

const times = (a: PyComplex, b: PyComplex) =>
  new PyComplex(a.re * b.re - a.im * b.im, a.re * b.im + a.im * b.re);

function over(a: PyComplex, b: PyComplex): PyComplex {
  if (b.re === 0 && b.im === 0) throw raised('ZeroDivisionError', 'complex division by zero');
  if (Math.abs(b.re) >= Math.abs(b.im)) {
    const ratio = b.im / b.re;
    const size = b.re + b.im * ratio;
    return new PyComplex((a.re + a.im * ratio) / size, (a.im - a.re * ratio) / size);
  }
  const ratio = b.re / b.im;
  const size = b.re * ratio + b.im;
  return new PyComplex((a.re * ratio + a.im) / size, (a.im * ratio - a.re) / size);
}

const WHOLE_MAX = 100;
function power(a: PyComplex, b: PyComplex): PyComplex {
  if (b.re === 0 && b.im === 0) return new PyComplex(1, 0);
  if (a.re === 0 && a.im === 0) {
    if (b.im !== 0 || b.re < 0)
      throw raised('ZeroDivisionError', '0.0 to a negative or complex power');
    return new PyComplex(0, 0);
  }
  if (b.im === 0 && Number.isInteger(b.re) && Math.abs(b.re) <= WHOLE_MAX) {
    let result = new PyComplex(1, 0);
    let square = a;
    for (let left = Math.abs(b.re); left > 0; left = Math.floor(left / 2)) {
      if (left % 2 === 1) result = times(result, square);
      square = times(square, square);
    }
    return b.re > 0 ? result : over(new PyComplex(1, 0), result);
  }
  const log = logarithm(sizeOf(a));
  const angle = arcTangent(a.im, a.re);
  const length = exponential(b.re * log - b.im * angle);
  const turn = b.im * log + b.re * angle;
  return new PyComplex(length * cosine(turn), length * sine(turn));
}

/** Undefined where complex numbers do not know the operator. */
export function complexArithmetic(op: string, x: Value, y: Value): Value | undefined {
  const a = toComplex(x);
  const b = toComplex(y);
  if (!a || !b) return undefined;
  switch (op) {
    case '+':
      return new PyComplex(a.re + b.re, a.im + b.im);
    case '-':
      return new PyComplex(a.re - b.re, a.im - b.im);
    case '*':
      return times(a, b);
    case '/':
      return over(a, b);
    case '**':
      return power(a, b);
    default:
      return undefined;
  }
}

const NUMBER = String.raw`(?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?|inf(?:inity)?|nan`;
const WHOLE = new RegExp(`^([-+]?(?:${NUMBER}))?(?:([-+]?)(${NUMBER})?j)?$`, 'i');

/** `complex('1+2j')` */
export function complexFrom(text: string): PyComplex {
  const bare = text
    .trim()
    .replace(/^\((.*)\)$/, '$1')
    .trim();
  const found = WHOLE.exec(bare);
  if (!found || bare === '') throw valueError('complex() arg is a malformed string');
  let [, re, sign, im] = found;
  const isLone =
    bare.toLowerCase().endsWith('j') && re !== undefined && sign === '' && im === undefined;
  if (isLone) [re, sign, im] = [undefined, '', re];
  const numberOf = (each: string) =>
    Number(each.replace(/inf(inity)?/i, 'Infinity').replace(/nan/i, 'NaN'));
  const imaginary = bare.toLowerCase().endsWith('j') ? numberOf(`${sign ?? ''}${im ?? '1'}`) : 0;
  return new PyComplex(re === undefined ? 0 : numberOf(re), imaginary);
}
