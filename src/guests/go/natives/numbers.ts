/** Of `math` and `sort`. */
import {
  arcTangent,
  bytesOfText,
  squareRoot,
  textOfBytes,
  writeFloat32,
  writeFloat64,
} from '../../../lib/base/index.ts';
import { md5, sha1 } from '@noble/hashes/legacy.js';
import { sha256, sha512 } from '@noble/hashes/sha2.js';
import { angle, cos, exp, log, log10, log2, pow, sin, tan } from '../../interpreter/precise.ts';
import { addToDigest, finishDigest } from '../../interpreter/running-digest.ts';
import type { Native } from '../native.ts';
import { compareKeys } from './order.ts';
import { under, type Slice } from '../type.ts';
import type { GoSlice, Iface } from '../values.ts';
import type { Vm } from '../vm.ts';

type Real = (x: number) => number;
const real = (fn: Real): Native => ({ plain: (_vm: Vm, x: number) => fn(x) });

const view = new DataView(new ArrayBuffer(8));
const narrow = (value: bigint): number | bigint => {
  const number = Number(value);
  return Number.isSafeInteger(number) ? number : value;
};

function roundToEven(x: number): number {
  const low = Math.floor(x);
  const rest = x - low;
  if (rest !== 0.5) return rest < 0.5 ? low : low + 1;
  return low % 2 === 0 ? low : low + 1;
}
/** Away from zero. */
const round: Real = (x) => {
  const whole = Math.trunc(x);
  return Math.abs(x - whole) >= 0.5 ? whole + Math.sign(x) : whole;
};

function power(x: number, y: number): number {
  if (y === 0 || x === 1) return 1;
  if (Number.isNaN(x) || Number.isNaN(y)) return NaN;
  if (y === 0.5) return squareRoot(x);
  const isOdd = Number.isInteger(y) && Math.abs(y % 2) === 1;
  if (x < 0) return Number.isInteger(y) ? power(-x, y) * (isOdd ? -1 : 1) : NaN;
  if (x === 0) return y > 0 ? 0 : Infinity;
  const found = pow(x, y);
  return found ?? (y > 0 === x > 1 ? Infinity : 0);
}

function swap({ value }: Iface, i: number, j: number): void {
  const { list, from } = value as GoSlice;
  const kept = list[from + i];
  list[from + i] = list[from + j];
  list[from + j] = kept;
}

function inOrder(vm: Vm, { type, value }: Iface): void {
  const { list, from, length } = value as GoSlice;
  const { of } = under(type) as Slice;
  const items = list.slice(from, from + length).sort((a, b) => compareKeys(of, a, b));
  for (let i = 0; i < length; i++) list[from + i] = items[i];
  vm.pace.charge(length * 8);
}

export const NUMBERS: Readonly<Record<string, Native>> = {
  'math.Sqrt': real(squareRoot),
  'math.Floor': real(Math.floor),
  'math.Ceil': real(Math.ceil),
  'math.Trunc': real(Math.trunc),
  'math.Round': real(round),
  'math.RoundToEven': real(roundToEven),
  'math.Exp': real(exp),
  'math.Log': real(log),
  'math.Log2': real(log2),
  'math.Log10': real(log10),
  'math.Sin': real((x) => sin(x) ?? NaN),
  'math.Cos': real((x) => cos(x) ?? NaN),
  'math.Tan': real((x) => tan(x) ?? NaN),
  'math.Mod': { plain: (_vm: Vm, x: number, y: number) => x % y },
  'math.Pow': { plain: (_vm: Vm, x: number, y: number) => power(x, y) },
  'math.Atan2': { plain: (_vm: Vm, y: number, x: number) => angle(arcTangent(y, x), y, x) },
  'math.special': { plain: (_vm: Vm, which: number) => (which === 0 ? NaN : which * Infinity) },
  'math.Float64bits': {
    plain: (_vm: Vm, x: number) => {
      writeFloat64(view, 0, x);
      return narrow(view.getBigUint64(0));
    },
  },
  'math.Float64frombits': {
    plain: (_vm: Vm, x: number | bigint) => {
      view.setBigUint64(0, BigInt(x));
      return view.getFloat64(0);
    },
  },
  'math.Float32bits': {
    plain: (_vm: Vm, x: number) => {
      writeFloat32(view, 0, x);
      return view.getUint32(0);
    },
  },
  'math.Float32frombits': {
    plain: (_vm: Vm, x: number) => {
      view.setUint32(0, x);
      return view.getFloat32(0);
    },
  },
  ...Object.fromEntries(
    Object.entries({ md5, sha1, sha256, sha512 }).flatMap(([name, hash]) => {
      const add = (_vm: Vm, state: string, text: string) =>
        textOfBytes(addToDigest(hash.create(), bytesOfText(state), bytesOfText(text)));
      const sum = (_vm: Vm, state: string) =>
        textOfBytes(finishDigest(hash.create(), bytesOfText(state)));
      return [
        [`crypto/${name}.add`, { plain: add }],
        [`crypto/${name}.sum`, { plain: sum }],
      ];
    }),
  ),
  'crypto/rand.next': {
    plain: (vm: Vm, count: number) => {
      let text = '';
      while (text.length < count) text += String.fromCharCode(vm.chance() & 255);
      return text;
    },
  },
  'sort.lengthOf': { plain: (_vm: Vm, face: Iface) => (face.value as GoSlice).length },
  'sort.swap': { plain: (_vm: Vm, face: Iface, i: number, j: number) => swap(face, i, j) },
  'sort.inOrder': { plain: inOrder },
  'slices.inOrder': { plain: inOrder },
};
