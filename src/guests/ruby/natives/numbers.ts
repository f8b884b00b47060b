/** Integers of any size, and floats (`numeric.c`). */
import {
  HUGE_INTEGERS,
  INTEGER_BITS_MAX,
  integerPower,
  isHugeInteger,
  squareRoot,
  toRadix,
} from '../../../lib/base/index.ts';
import { cos, exp, log, log10, log2, realPower, sin, tan } from '../../interpreter/precise.ts';
import { NotSimulated } from '../errors.ts';
import type { Interpreter } from '../interpreter.ts';
import { Float, isInteger, type Native, type Value } from '../values.ts';
import { natives } from './table.ts';

type Integer = number | bigint;
type Numeric = Integer | Float;

export function integerOf(value: bigint): Integer {
  if (isHugeInteger(value)) throw new NotSimulated(HUGE_INTEGERS);
  return Number.isSafeInteger(Number(value)) ? Number(value) : value;
}
const plain = (value: Numeric) => (value instanceof Float ? value.value : value);
const isNumeric = (value: Value | undefined): value is Numeric =>
  isInteger(value) || value instanceof Float;
const nameOf = (ruby: Interpreter, value: Value) =>
  value === null || typeof value === 'boolean' ? String(value ?? 'nil') : ruby.classOf(value).name;

function numeric(ruby: Interpreter, self: Numeric, other: Value = null): Numeric {
  if (isNumeric(other)) return other;
  return ruby.fail(
    'TypeError',
    `${nameOf(ruby, other)} can't be coerced into ${ruby.classOf(self).name}`,
  );
}

function bounded(bits: number): void {
  if (bits > INTEGER_BITS_MAX) throw new NotSimulated(HUGE_INTEGERS);
}
const bitsOf = (value: bigint) => value.toString(16).length * 4;

/** `isQuick`: small integers are reckoned like floats, where the result is exact. */
const arithmetic =
  (
    real: (a: number, b: number) => number,
    whole: (a: bigint, b: bigint, ruby: Interpreter) => bigint,
    isQuick = true,
  ): Native<Numeric> =>
  (self, [given], ruby) => {
    const other = numeric(ruby, self, given);
    const near = real(Number(plain(self)), Number(plain(other)));
    if (self instanceof Float || other instanceof Float) return new Float(near);
    const isSmall =
      typeof self === 'number' && typeof other === 'number' && Number.isSafeInteger(near);
    return isQuick && isSmall ? near + 0 : integerOf(whole(BigInt(self), BigInt(other), ruby));
  };

function modulo(a: bigint, b: bigint, ruby: Interpreter): bigint {
  if (b === 0n) ruby.fail('ZeroDivisionError', 'divided by 0');
  return ((a % b) + b) % b;
}

const comparing =
  (holds: (a: Integer, b: Integer) => boolean): Native<Numeric> =>
  (self, [other = null], ruby) =>
    isNumeric(other)
      ? holds(plain(self), plain(other))
      : ruby.fail(
          'ArgumentError',
          `comparison of ${ruby.classOf(self).name} with ${nameOf(ruby, other)} failed`,
        );

const SHARED: Record<string, Native<Numeric>> = {
  '+': arithmetic(
    (a, b) => a + b,
    (a, b) => a + b,
  ),
  '-': arithmetic(
    (a, b) => a - b,
    (a, b) => a - b,
  ),
  '*': arithmetic(
    (a, b) => a * b,
    (a, b) => (bounded(bitsOf(a) + bitsOf(b)), a * b),
  ),
  '/': arithmetic(
    (a, b) => a / b,
    (a, b, ruby) => (a - modulo(a, b, ruby)) / b,
    false,
  ),
  '% modulo': arithmetic((a, b) => (a % b !== 0 && a < 0 !== b < 0 ? (a % b) + b : a % b), modulo),
  '** pow': arithmetic(
    realPower,
    (a, b) => {
      if (b < 0n) throw new NotSimulated('rational numbers');
      bounded(bitsOf(a) * Number(b));
      return integerPower(a, b);
    },
    false,
  ),
  '<': comparing((a, b) => a < b),
  '<=': comparing((a, b) => a <= b),
  '>': comparing((a, b) => a > b),
  '>=': comparing((a, b) => a >= b),
  '== ===': (self, [other]) =>
    isNumeric(other) && plain(self) <= plain(other) && plain(self) >= plain(other),
  '<=>': (self, [other]) =>
    isNumeric(other)
      ? Number(plain(self) > plain(other)) - Number(plain(self) < plain(other))
      : null,
  to_f: (self) => new Float(Number(plain(self))),
};

const bitwise =
  (work: (a: bigint, b: bigint) => bigint): Native<Integer> =>
  (self, [other], ruby) =>
    integerOf(work(BigInt(self), BigInt(typeof other === 'bigint' ? other : ruby.integer(other))));

const INTEGER = natives<Integer>('Integer', {
  ...SHARED,
  '&': bitwise((a, b) => a & b),
  '|': bitwise((a, b) => a | b),
  '^': bitwise((a, b) => a ^ b),
  '<<': bitwise((a, b) => (bounded(bitsOf(a) + Number(b)), a << b)),
  'to_s inspect'(self, [given = 10], ruby) {
    const radix = ruby.integer(given);
    if (radix < 2 || radix > 36) ruby.fail('ArgumentError', `invalid radix ${radix}`);
    return ruby.text(toRadix(self, radix));
  },
  chr(self, [encoding], ruby) {
    if (self < 0 || self > (encoding ? 0x10ffff : 255))
      ruby.fail('RangeError', `${self} out of char range`);
    return ruby.text(String.fromCodePoint(Number(self)), !encoding && self > 127);
  },
});

function floatText(value: number): string {
  if (!Number.isFinite(value)) return String(value);
  const size = Math.abs(value);
  if (size === 0) return Object.is(value, -0) ? '-0.0' : '0.0';
  const text = size >= 1e16 || size < 1e-4 ? value.toExponential() : String(value);
  return text
    .replace(/^(-?\d+)(?=e|$)/, '$1.0')
    .replace(/(e[-+])(\d)$/, (_, sign: string, digit: string) => `${sign}0${digit}`);
}

/** As printf rounds: what lies exactly between two goes to the even one. */
function fixed(value: number, digits: number): string {
  // oxlint-disable-next-line number-arg-out-of-range -- the limit has been 100 since ES2018
  const exact = value.toFixed(100);
  const cut = exact.indexOf('.') + 1 + digits;
  const kept = exact.slice(0, cut).replace(/\.$/, '');
  return /^50*$/.test(exact.slice(cut)) && /[02468]$/.test(kept) ? kept : value.toFixed(digits);
}

const FUNCTIONS = new Map(
  Object.entries({ sqrt: squareRoot, exp, log, log2, log10, sin, cos, tan }),
);

const FLOAT = natives<Float>('Float', {
  ...SHARED,
  'to_s inspect': ({ value }, _, ruby) => ruby.text(floatText(value)),
  'to_i to_int truncate': ({ value }, _, ruby) =>
    Number.isFinite(value)
      ? integerOf(BigInt(Math.trunc(value)))
      : ruby.fail('FloatDomainError', String(value)),
  __fixed: ({ value }, [digits], ruby) =>
    ruby.text(fixed(value, Math.min(99, Math.abs(ruby.integer(digits))))),
  __function({ value }, [name], ruby) {
    const result = FUNCTIONS.get(ruby.name(name))?.(value);
    if (result === undefined) throw new NotSimulated(`Math.${ruby.name(name)} of ${value}`);
    return new Float(result);
  },
});

export const NUMBERS = [INTEGER, FLOAT];
