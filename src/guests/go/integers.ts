/**
 * Whole numbers of fixed width. They are numbers as long as those are exact, and bigints beyond; a value has one
 * form only, so that `===` compares them.
 */
import { RuntimeError } from './values.ts';

type Whole = number | bigint;

/** In the order of KINDS. */
const INT = 0;
const INT32 = 2;
const INT16 = 3;
const INT8 = 4;
const UINT = 5;
const UINTPTR = 7;
const UINT32 = 8;
const UINT16 = 9;

const narrow = (value: bigint): Whole => {
  const number = Number(value);
  return Number.isSafeInteger(number) ? number : value;
};

/** What fits into an integer type, of a whole number of any size. */
export function wrap(kind: number, value: Whole): Whole {
  if (typeof value === 'number') {
    const isExact = value <= Number.MAX_SAFE_INTEGER && value >= Number.MIN_SAFE_INTEGER;
    if (kind < INT32) return isExact ? value : narrow(BigInt.asIntN(64, BigInt(value)));
    if (kind >= UINT && kind <= UINTPTR)
      return isExact && value >= 0 ? value : narrow(BigInt.asUintN(64, BigInt(value)));
    switch (kind) {
      case INT32:
        return value | 0;
      case INT16:
        return (value << 16) >> 16;
      case INT8:
        return (value << 24) >> 24;
      case UINT32:
        return value >>> 0;
      case UINT16:
        return value & 0xffff;
      default:
        return value & 0xff;
    }
  }
  if (kind < INT32) return narrow(BigInt.asIntN(64, value));
  if (kind >= UINT && kind <= UINTPTR) return narrow(BigInt.asUintN(64, value));
  return wrap(kind, Number(BigInt.asIntN(32, value)));
}

const isSmall = (value: Whole): value is number =>
  typeof value === 'number' && value <= 0x7fffffff && value >= -0x80000000;

/** `how` is an operator, in the order of OPERATORS, times 16 and a kind. */
export function arithmetic(how: number, x: Whole, y: Whole): Whole {
  const kind = how & 15;
  const op = how >> 4;
  if (op >= 9) return shifted(op, kind, x, y);
  if (typeof x === 'number' && typeof y === 'number') {
    if (op < 3) {
      const value = op === 0 ? x + y : op === 1 ? x - y : x * y;
      if (value <= Number.MAX_SAFE_INTEGER && value >= Number.MIN_SAFE_INTEGER)
        return kind < INT32 ? value : wrap(kind, value);
    } else if (op < 5) {
      if (y === 0) throw new RuntimeError('integer divide by zero');
      const rest = x % y;
      // Without the rest it is exact.
      return op === 4 ? rest + 0 : wrap(kind, (x - rest) / y + 0);
    } else if (isSmall(x) && isSmall(y)) {
      const value = op === 5 ? x & y : op === 6 ? x | y : op === 7 ? x ^ y : x & ~y;
      return kind < UINT ? value : wrap(kind, value);
    }
  }
  return wrap(kind, large(op, BigInt(x), BigInt(y)));
}

function large(op: number, x: bigint, y: bigint): bigint {
  switch (op) {
    case 0:
      return x + y;
    case 1:
      return x - y;
    case 2:
      return x * y;
    case 3:
    case 4:
      if (y === 0n) throw new RuntimeError('integer divide by zero');
      return op === 3 ? x / y : x % y;
    case 5:
      return x & y;
    case 6:
      return x | y;
    case 7:
      return x ^ y;
    default:
      return x & ~y;
  }
}

function shifted(op: number, kind: number, x: Whole, y: Whole): Whole {
  if (y < 0) throw new RuntimeError('negative shift amount');
  const by = Number(y);
  if (op === 9) {
    if (by >= 64) return 0;
    if (typeof x === 'number') {
      const value = x * 2 ** by;
      if (value <= Number.MAX_SAFE_INTEGER && value >= Number.MIN_SAFE_INTEGER)
        return kind === INT ? value : wrap(kind, value);
    }
    return wrap(kind, BigInt(x) << BigInt(by));
  }
  if (by >= 64) return x < 0 ? -1 : 0;
  if (typeof x === 'number') return by < 32 && isSmall(x) ? x >> by : Math.floor(x / 2 ** by);
  return narrow(x >> BigInt(by));
}
