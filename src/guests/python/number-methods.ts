/** Methods of int, float and complex (`Objects/longobject.c`, `floatobject.c`). */
import { checkItems, parseBigInt } from '../../lib/base/index.ts';
import {
  COMPLEX,
  FLOAT,
  INT,
  bytesOf,
  define,
  plain,
  raised,
  typeError,
  typeOf,
  valueError,
} from './classes.ts';
import { collect } from './iteration.ts';
import { asIndex } from './text.ts';
import type { Sys } from '../../linux/kernel/index.ts';
import {
  PyComplex,
  PyFloat,
  int,
  tuple,
  type Keywords,
  type Native,
  type Value,
} from './values.ts';

const big = (v: Value | undefined) => BigInt(plain(v!) as number);
const real = (v: Value | undefined) => (plain(v!) as PyFloat).value;

function toBytes([v, length, order]: readonly Value[], named: Keywords): Value {
  const size = asIndex(length ?? named.get('length') ?? 1)!;
  checkItems(size, 1);
  const isSigned = named.get('signed') === true;
  const value = big(v);
  if (value < 0n && !isSigned)
    throw raised('OverflowError', "can't convert negative int to unsigned");
  const bits = BigInt(8 * size);
  const most = isSigned ? 1n << (bits - 1n) : 1n << bits;
  if (value >= most || value < -most) throw raised('OverflowError', 'int too big to convert');
  const digits = BigInt.asUintN(Number(bits), value)
    .toString(16)
    .padStart(2 * size, '0');
  const bytes = Uint8Array.from(size === 0 ? [] : digits.match(/../g)!, (pair) =>
    parseInt(pair, 16),
  );
  return orderOf(order ?? named.get('byteorder')) === 'little' ? bytes.reverse() : bytes;
}

function orderOf(order: Value = 'big'): string {
  if (order === 'little' || order === 'big') return order;
  throw valueError("byteorder must be either 'little' or 'big'");
}

function* fromBytes(
  vm: Parameters<Native>[0],
  [, given, order]: readonly Value[],
  named: Keywords,
): Sys<Value> {
  if (typeof given === 'number' || typeof given === 'string' || given === null)
    throw typeError(`cannot convert '${typeOf(given).name}' object to bytes`);
  const all = [...(bytesOf(given!) ?? ((yield* collect(vm, given!)) as number[]))];
  if (orderOf(order ?? named.get('byteorder')) === 'little') all.reverse();
  const hex = all.map((byte) => byte.toString(16).padStart(2, '0')).join('');
  const value = hex === '' ? 0n : parseBigInt(`0x${hex}`);
  return int(named.get('signed') === true ? BigInt.asIntN(8 * all.length, value) : value);
}

/** A float as a fraction of whole numbers. */
function fractionOf(x: number): readonly [bigint, bigint] {
  if (Number.isNaN(x)) throw valueError('cannot convert NaN to integer ratio');
  if (!Number.isFinite(x))
    throw raised('OverflowError', 'cannot convert Infinity to integer ratio');
  let top = x;
  let below = 1n;
  while (!Number.isInteger(top)) {
    top *= 2;
    below *= 2n;
  }
  return [BigInt(top), below];
}

function hexOfFloat(x: number): string {
  if (!Number.isFinite(x)) return Number.isNaN(x) ? 'nan' : x > 0 ? 'inf' : '-inf';
  const sign = x < 0 || Object.is(x, -0) ? '-' : '';
  let size = Math.abs(x);
  if (size === 0) return `${sign}0x0.0p+0`;
  let exponent = 0;
  while (size >= 2) {
    size /= 2;
    exponent++;
  }
  while (size < 1 && exponent > -1022) {
    size *= 2;
    exponent--;
  }
  const whole = Math.floor(size);
  const digits = ((size - whole) * 2 ** 52).toString(16).padStart(13, '0');
  return `${sign}0x${whole}.${digits}p${exponent < 0 ? '' : '+'}${exponent}`;
}

function floatFromHex(text: string): number {
  const found = /^\s*([-+]?)(?:0x)?([\da-f]*)\.?([\da-f]*)(?:p([-+]?\d+))?\s*$/i.exec(text);
  if (!found || (found[2] === '' && found[3] === ''))
    throw valueError('invalid hexadecimal floating-point string');
  const [, sign, whole = '', part = '', power = '0'] = found;
  const digits = Number(BigInt(`0x${whole}${part}`));
  const size = digits * 2 ** (Number(power) - 4 * part.length);
  return sign === '-' ? -size : size;
}

const countBits = (v: Value | undefined) => {
  const bits = big(v).toString(2).replace(/[-0]/g, '');
  return bits.length;
};

export function defineNumberMethods(): void {
  define(
    INT,
    {
      to_bytes: (_vm, args, named) => toBytes(args, named),
      bit_length: (_vm, [v]) => (big(v) === 0n ? 0 : big(v).toString(2).replace('-', '').length),
      bit_count: (_vm, [v]) => countBits(v),
      conjugate: (_vm, [v]) => int(big(v)),
      as_integer_ratio: (_vm, [v]) => tuple(int(big(v)), 1),
      is_integer: () => true,
    },
    { '@from_bytes': fromBytes },
  );
  define(FLOAT, {
    is_integer: (_vm, [v]) => Number.isInteger(real(v)),
    conjugate: (_vm, [v]) => plain(v!),
    as_integer_ratio: (_vm, [v]) => tuple(...fractionOf(real(v)).map(int)),
    hex: (_vm, [v]) => hexOfFloat(real(v)),
    '@fromhex': (_vm, [, text]) => new PyFloat(floatFromHex(text as string)),
  });
  define(COMPLEX, {
    conjugate: (_vm, [v]) => new PyComplex((v as PyComplex).re, -(v as PyComplex).im),
  });
}
