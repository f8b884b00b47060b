/** Arithmetic: whole numbers stay whole as long as they can. */
import { integerPower } from '../../lib/base/index.ts';
import { realPower } from '../interpreter/precise.ts';
import {
  fitted,
  Float,
  intOf,
  isInt,
  isNumeric,
  kept,
  leading,
  PhpArray,
  PhpObject,
  plainNumber,
  typeName,
  wrapped,
  type Int,
  type Value,
} from './values.ts';

/** Who says what is wrong. */
interface Speaker {
  fail(name: string, text: string): never;
  complain(kind: 'Warning', text: string): void;
}

function operand(php: Speaker, value: Value, op: string, x: Value, y: Value): Int | Float {
  if (isInt(value) || value instanceof Float) return value;
  if (value === null) return 0;
  if (typeof value === 'boolean') return Number(value);
  if (typeof value === 'string') {
    const found = leading(value);
    if (found === undefined)
      php.fail(
        'TypeError',
        `Unsupported operand types: string ${op} ${typeName(value === x ? y : x)}`,
      );
    if (!isNumeric(value)) php.complain('Warning', 'A non-numeric value encountered');
    return found;
  }
  return php.fail('TypeError', `Unsupported operand types: ${typeName(x)} ${op} ${typeName(y)}`);
}

export function arithmetic(php: Speaker, op: string, x: Value, y: Value): Value {
  if (typeof x === 'number' && typeof y === 'number') return small(php, op, x, y);
  if (op === '+' && x instanceof PhpArray && y instanceof PhpArray) {
    const sum = x.copy();
    for (const key of y.entries.keys()) if (!sum.entries.has(key)) sum.set(key, kept(y.get(key)!));
    return sum;
  }
  // A text that is no number at all: an error since PHP 8, but only a warning for what begins with one.
  const one = (value: Value): Int | Float => {
    if (typeof value === 'string' && leading(value) === undefined) {
      if (/^[-+*/%]|\*\*$/.test(op)) {
        php.fail('TypeError', `Unsupported operand types: ${typeName(x)} ${op} ${typeName(y)}`);
      }
      return 0;
    }
    return operand(php, value, op, x, y);
  };
  if (x instanceof PhpObject || y instanceof PhpObject)
    php.fail('TypeError', `Unsupported operand types: ${typeName(x)} ${op} ${typeName(y)}`);
  const a = one(x);
  const b = one(y);
  if (FLOAT_OPERATORS.has(op) && (a instanceof Float || b instanceof Float))
    return floats(php, op, plainNumber(a), plainNumber(b));
  const i = intOf(a);
  const j = intOf(b);
  if (typeof i === 'number' && typeof j === 'number') return small(php, op, i, j);
  return large(php, op, BigInt(i), BigInt(j));
}

const FLOAT_OPERATORS = new Set(['+', '-', '*', '/', '**']);

function floats(php: Speaker, op: string, a: number, b: number): Float {
  switch (op) {
    case '+':
      return new Float(a + b);
    case '-':
      return new Float(a - b);
    case '*':
      return new Float(a * b);
    case '/':
      return b === 0 ? php.fail('DivisionByZeroError', 'Division by zero') : new Float(a / b);
    default:
      return new Float(realPower(a, b));
  }
}

/** The usual case, which needs no bigint unless the result does. */
function small(php: Speaker, op: string, a: number, b: number): Int | Float {
  let n = NaN;
  switch (op) {
    case '+':
      n = a + b;
      break;
    case '-':
      n = a - b;
      break;
    case '*':
      n = a * b + 0;
      break;
    case '/':
      n = a / b + 0;
      if (!Number.isInteger(n)) return floats(php, op, a, b);
      break;
    case '%':
      n = (a % b) + 0;
      break;
    case '**':
      if (b >= 0) n = realPower(a, b);
      break;
    case '&':
    case '|':
    case '^':
      if ((a | 0) === a && (b | 0) === b) n = op === '&' ? a & b : op === '|' ? a | b : a ^ b;
      break;
    default:
  }
  return Number.isSafeInteger(n) ? n : large(php, op, BigInt(a), BigInt(b));
}

function large(php: Speaker, op: string, a: bigint, b: bigint): Int | Float {
  // After an overflow, PHP repeats the operation with floats.
  const rounded = () => floats(php, op, Number(a), Number(b));
  const exact = (n: bigint) => (isInt(fitted(n)) ? wrapped(n) : rounded());
  switch (op) {
    case '+':
      return exact(a + b);
    case '-':
      return exact(a - b);
    case '*':
      return exact(a * b);
    case '/':
      return b !== 0n && a % b === 0n ? exact(a / b) : rounded();
    case '%':
      return b === 0n ? php.fail('DivisionByZeroError', 'Modulo by zero') : wrapped(a % b);
    case '**':
      if (b < 0n || Math.abs(rounded().n) > 2 ** 64) return rounded();
      return exact(integerPower(a, b));
    case '&':
      return wrapped(a & b);
    case '|':
      return wrapped(a | b);
    case '^':
      return wrapped(a ^ b);
    default: {
      if (b < 0n) return php.fail('ArithmeticError', 'Bit shift by negative number');
      const bits = b > 64n ? 64n : b;
      return wrapped(op === '<<' ? a << bits : a >> bits);
    }
  }
}
