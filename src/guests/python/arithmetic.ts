/** Operators on numbers (`Objects/longobject.c`, `floatobject.c`). */
import { bitLength, integerPower, shiftLeft, squareRoot } from '../../lib/base/index.ts';
import { raised, valueError } from './classes.ts';
import { complexArithmetic } from './complex.ts';
import { realPower } from '../interpreter/precise.ts';
import { PyComplex, PyFloat, float, int, isInt, type Value } from './values.ts';

/** A result of more bits would use up a real container's memory. */
const BITS_MAX = 2 ** 33;
type Number_ = number | bigint;

/** Undefined where the operands are not both numbers. */
export function arithmetic(op: string, a: Value, b: Value): Value | undefined {
  if (typeof a === 'number' && typeof b === 'number') {
    const quick = small(op, a, b);
    if (quick !== undefined && Number.isSafeInteger(quick)) return quick === 0 ? 0 : quick;
  }
  if (a instanceof PyComplex || b instanceof PyComplex) return complexArithmetic(op, a, b);
  if (a instanceof PyFloat || b instanceof PyFloat) {
    const x = toFloat(a);
    const y = toFloat(b);
    return x === undefined || y === undefined ? undefined : floats(op, x, y);
  }
  if (!isInt(a) || !isInt(b)) return undefined;
  if (typeof a === 'boolean' && typeof b === 'boolean' && '&|^'.includes(op)) {
    if (op === '&') return a && b;
    return op === '|' ? a || b : a !== b;
  }
  return integers(
    op,
    typeof a === 'boolean' ? Number(a) : a,
    typeof b === 'boolean' ? Number(b) : b,
  );
}

export function toFloat(v: Value): number | undefined {
  if (v instanceof PyFloat) return v.value;
  return isInt(v) ? Number(v) : undefined;
}

function small(op: string, a: number, b: number): number | undefined {
  switch (op) {
    case '+':
      return a + b;
    case '-':
      return a - b;
    case '*':
      return a * b;
    case '//':
      return b === 0 ? undefined : Math.floor(a / b);
    case '%':
      return b === 0 ? undefined : ((a % b) + b) % b;
    default:
      return undefined;
  }
}

function integers(op: string, a: Number_, b: Number_): Value | undefined {
  const x = BigInt(a);
  const y = BigInt(b);
  switch (op) {
    case '+':
      return int(x + y);
    case '-':
      return int(x - y);
    case '*':
      return int(x * y);
    case '/':
      if (y === 0n) throw raised('ZeroDivisionError', 'division by zero');
      return float(quotient(x, y));
    case '//':
      if (y === 0n) throw raised('ZeroDivisionError', 'integer division or modulo by zero');
      return int(floorDivide(x, y));
    case '%':
      if (y === 0n) throw raised('ZeroDivisionError', 'integer division or modulo by zero');
      return int(x - floorDivide(x, y) * y);
    case '**':
      if (y < 0n) return floats('**', Number(a), Number(b));
      checkBits((bitLength(x) - 1) * Number(y));
      return int(integerPower(x, y));
    case '&':
      return int(x & y);
    case '|':
      return int(x | y);
    case '^':
      return int(x ^ y);
    case '<<':
      if (y < 0n) throw valueError('negative shift count');
      if (x !== 0n) checkBits(Number(y));
      return int(shiftLeft(x, y));
    case '>>':
      if (y < 0n) throw valueError('negative shift count');
      return int(x >> y);
    default:
      return undefined;
  }
}

const bits = (x: bigint) => x.toString(16).length * 4;
function checkBits(count: number): void {
  if (count > BITS_MAX) throw raised('MemoryError');
}

/** The nearest number to it, also of integers that are no numbers of JavaScript. */
function quotient(x: bigint, y: bigint): number {
  if (Number.isSafeInteger(Number(x)) && Number.isSafeInteger(Number(y)))
    return Number(x) / Number(y);
  const a = x < 0n ? -x : x;
  const b = y < 0n ? -y : y;
  // More digits than a number has; the last one tells whether others follow.
  const shift = bits(b) - bits(a) + 72;
  const [over, under] = shift >= 0 ? [a << BigInt(shift), b] : [a, b << BigInt(-shift)];
  const digits = (over / under) | (over % under === 0n ? 0n : 1n);
  const half = Math.trunc(shift / 2);
  const found = Number(digits) * 2 ** -half * 2 ** -(shift - half);
  if (found === Infinity)
    throw raised('OverflowError', 'integer division result too large for a float');
  return x < 0n === y < 0n ? found : -found;
}

function floorDivide(x: bigint, y: bigint): bigint {
  const quotient = x / y;
  return quotient * y !== x && x < 0n !== y < 0n ? quotient - 1n : quotient;
}

function floats(op: string, x: number, y: number): Value | undefined {
  switch (op) {
    case '+':
      return float(x + y);
    case '-':
      return float(x - y);
    case '*':
      return float(x * y);
    case '/':
      if (y === 0) throw raised('ZeroDivisionError', 'float division by zero');
      return float(x / y);
    case '//':
      if (y === 0) throw raised('ZeroDivisionError', 'float floor division by zero');
      return float(Math.floor(x / y));
    case '%': {
      if (y === 0) throw raised('ZeroDivisionError', 'float modulo');
      const rest = x % y;
      return float(rest !== 0 && rest < 0 !== y < 0 ? rest + y : rest);
    }
    case '**':
      if (x < 0 && !Number.isInteger(y)) return complexArithmetic(op, float(x), float(y));
      return float(power(x, y));
    default:
      return undefined;
  }
}

function power(x: number, y: number): number {
  if (x === 0 && y < 0)
    throw raised('ZeroDivisionError', '0.0 cannot be raised to a negative power');
  if (y === 0.5) return root(x);
  return realPower(x, y);
}

/** The int of a float without its fraction. */
export function wholeOf(x: number): Value {
  if (Number.isNaN(x)) throw valueError('cannot convert float NaN to integer');
  if (!Number.isFinite(x))
    throw raised('OverflowError', 'cannot convert float infinity to integer');
  return int(BigInt(Math.trunc(x)));
}

/** `math.sqrt` */
export function root(x: number): number {
  if (x < 0) throw valueError('math domain error');
  return squareRoot(x);
}

export function negate(op: string, v: Value): Value | undefined {
  if (v instanceof PyComplex)
    return op === '-' ? new PyComplex(-v.re, -v.im) : op === '+' ? v : undefined;
  if (v instanceof PyFloat) return op === '-' ? float(-v.value) : op === '+' ? v : undefined;
  if (!isInt(v)) return undefined;
  const x = typeof v === 'boolean' ? Number(v) : v;
  if (op === '+') return x;
  if (typeof x === 'number') {
    if (op === '-') return x === 0 ? 0 : -x;
    return -x - 1;
  }
  return int(op === '-' ? -x : ~x);
}
