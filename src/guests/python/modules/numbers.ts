/** The modules math and random (the Mersenne Twister of CPython, so that seeds give its numbers). */
import { sha512 } from '@noble/hashes/sha2.js';
import { encodeUtf8, hexOf } from '../bytes-text.ts';
import { arcTangent, cosine, power, sine, wordTable } from '../../../lib/base/index.ts';
import { sys, type Sys } from '../../../linux/kernel/index.ts';
import { arithmetic, root, toFloat, wholeOf } from '../arithmetic.ts';
import { natives } from '../builtins.ts';
import * as precise from '../../interpreter/precise.ts';
import { NATIVE_MODULES } from '../importing.ts';
import { collect } from '../iteration.ts';
import { asIndex } from '../text.ts';
import { plain, raised, typeError, typeOf, valueError } from '../classes.ts';
import {
  PyFloat,
  PyList,
  PySet,
  PyTuple,
  float,
  int,
  isInt,
  tuple,
  type Keywords,
  type Names,
  type Native,
  type Value,
} from '../values.ts';
import type { Vm } from '../vm.ts';

function real(v: Value | undefined): number {
  const x = toFloat(v ?? null);
  if (x === undefined) throw typeError(`must be real number, not ${typeOf(v ?? null).name}`);
  return x;
}
const PI = 3.141592653589793;

const arc = (y: number, x: number) => precise.angle(arcTangent(y, x), y, x);
function finite(value: number, from: number): number {
  if (value === Infinity && Number.isFinite(from))
    throw raised('OverflowError', 'math range error');
  return value;
}

/** Of an int of any size as well. */
function logOf(v: Value): number {
  const n = plain(v);
  if (typeof n !== 'bigint' || n <= 0n) return log(real(v));
  const bits = n.toString(2).length - 60;
  return bits <= 0 ? log(Number(n)) : log(Number(n >> BigInt(bits))) + bits * log(2);
}

function log(x: number): number {
  if (x <= 0) throw valueError('math domain error');
  return precise.log(x);
}

const OF_SEQUENCES: Record<string, Native> = wordTable({
  *fsum(vm, [items]): Sys<Value> {
    return float(exactSum((yield* collect(vm, items!)).map(real)));
  },
  *dist(vm, [a, b]): Sys<Value> {
    const to = (yield* collect(vm, b!)).map(real);
    const squares = (yield* collect(vm, a!)).map((x, i) => power(real(x) - to[i]!, 2));
    return float(root(squares.reduce((sum, each) => sum + each, 0)));
  },
});

function mathModule(): Names {
  return new Map<string, Value>([
    ['pi', float(PI)],
    ['e', float(2.718281828459045)],
    ['tau', float(2 * PI)],
    ['inf', float(Infinity)],
    ['nan', float(NaN)],
    ...natives({
      sqrt: (_vm, [x]) => float(root(real(x))),
      floor: (_vm, [x]) => wholeOf(Math.floor(real(x))),
      ceil: (_vm, [x]) => wholeOf(Math.ceil(real(x))),
      trunc: (_vm, [x]) => wholeOf(real(x)),
      fabs: (_vm, [x]) => float(Math.abs(real(x))),
      sin: (_vm, [x]) => float(precise.sin(real(x)) ?? sine(real(x))),
      cos: (_vm, [x]) => float(precise.cos(real(x)) ?? cosine(real(x))),
      tan: (_vm, [x]) => float(precise.tan(real(x)) ?? sine(real(x)) / cosine(real(x))),
      atan: (_vm, [x]) => float(arc(real(x), 1)),
      atan2: (_vm, [y, x]) => float(arc(real(y), real(x))),
      exp: (_vm, [x]) => float(finite(precise.exp(real(x)), real(x))),
      log: (_vm, [x, base]) => float(base === undefined ? logOf(x!) : logOf(x!) / logOf(base)),
      log2: (_vm, [x]) => float(log(real(x)) === 0 ? 0 : precise.log2(real(x))),
      log10: (_vm, [x]) => float(log(real(x)) === 0 ? 0 : precise.log10(real(x))),
      pow: (_vm, [x, y]) => arithmetic('**', float(real(x)), float(real(y)))!,
      radians: (_vm, [x]) => float((real(x) * PI) / 180),
      degrees: (_vm, [x]) => float((real(x) * 180) / PI),
      isnan: (_vm, [x]) => Number.isNaN(real(x)),
      isinf: (_vm, [x]) => Math.abs(real(x)) === Infinity,
      gcd: (_vm, args) => int(args.map(big).reduce(divisor, 0n)),
      factorial: (_vm, [n]) => {
        if (big(n!) < 0n) throw valueError('factorial() not defined for negative values');
        return int(falling(big(n!), big(n!)));
      },
      isfinite: (_vm, [x]) => Number.isFinite(real(x)),
      copysign: (_vm, [x, y]) =>
        float(Math.abs(real(x)) * (real(y) < 0 || Object.is(real(y), -0) ? -1 : 1)),
      lcm: (_vm, args) =>
        int(args.map(big).reduce((a, b) => absolute(a * b) / (divisor(a, b) || 1n), 1n)),
      perm: (_vm, [n, k = null]) => int(chosen(big(n!), k === null ? big(n!) : big(k))),
      comb: (_vm, [n, k]) => {
        const all = big(n!);
        const some = big(k!);
        const less = all >= some && all - some < some ? all - some : some;
        return int(chosen(all, less) / falling(less, less));
      },
      modf: (_vm, [x]) => tuple(float(real(x) % 1), float(Math.trunc(real(x)))),
    }),
    ...natives({}, OF_SEQUENCES),
  ]);
}
function big(v: Value): bigint {
  const n = plain(v);
  if (isInt(n)) return BigInt(n);
  throw typeError(`'${typeOf(v).name}' object cannot be interpreted as an integer`);
}
const absolute = (x: bigint) => (x < 0n ? -x : x);

/** CPython would be at work on more for longer than anybody waits. */
const FACTORS_MAX = 100_000n;
/** n * (n - 1) * ... as many factors as `count`; of both halves first, which keeps them short. */
function falling(n: bigint, count: bigint): bigint {
  if (count > FACTORS_MAX)
    throw raised('OverflowError', 'not simulated: products of more than 100,000 factors');
  if (count < 2n) return count <= 0n ? 1n : n;
  const half = count / 2n;
  return falling(n, half) * falling(n - half, count - half);
}

function chosen(n: bigint, k: bigint): bigint {
  if (n < 0n) throw valueError('n must be a non-negative integer');
  if (k < 0n) throw valueError('k must be a non-negative integer');
  return k > n ? 0n : falling(n, k);
}

/** Without rounding on the way (Shewchuk's partial sums, as in CPython). */
function exactSum(items: readonly number[]): number {
  let partials: number[] = [];
  for (let x of items) {
    const next: number[] = [];
    for (let y of partials) {
      if (Math.abs(x) < Math.abs(y)) [x, y] = [y, x];
      const high = x + y;
      const low = y - (high - x);
      if (low !== 0) next.push(low);
      x = high;
    }
    partials = [...next, x];
  }
  return partials.reduceRight((sum, each) => sum + each, 0);
}

function divisor(a: bigint, b: bigint): bigint {
  let x = absolute(a);
  let y = absolute(b);
  while (y !== 0n) [x, y] = [y, x % y];
  return x;
}

interface Twister {
  readonly words: number[];
  at: number;
}
const N = 624;

function seeded(key: readonly number[]): Twister {
  const words = [19650218];
  for (let i = 1; i < N; i++)
    words.push((Math.imul(1812433253, words[i - 1]! ^ (words[i - 1]! >>> 30)) + i) >>> 0);
  let i = 1;
  let j = 0;
  for (let k = Math.max(N, key.length); k > 0; k--) {
    const mixed = Math.imul(words[i - 1]! ^ (words[i - 1]! >>> 30), 1664525);
    words[i] = ((words[i]! ^ mixed) + key[j]! + j) >>> 0;
    if (++i >= N) {
      words[0] = words[N - 1]!;
      i = 1;
    }
    if (++j >= key.length) j = 0;
  }
  for (let k = N - 1; k > 0; k--) {
    const mixed = Math.imul(words[i - 1]! ^ (words[i - 1]! >>> 30), 1566083941);
    words[i] = ((words[i]! ^ mixed) - i) >>> 0;
    if (++i >= N) {
      words[0] = words[N - 1]!;
      i = 1;
    }
  }
  words[0] = 0x80000000;
  return { words, at: N };
}

function word(twister: Twister): number {
  const { words } = twister;
  if (twister.at >= N) {
    for (let i = 0; i < N; i++) {
      const y = (words[i]! & 0x80000000) | (words[(i + 1) % N]! & 0x7fffffff);
      words[i] = (words[(i + 397) % N]! ^ (y >>> 1) ^ (y & 1 ? 0x9908b0df : 0)) >>> 0;
    }
    twister.at = 0;
  }
  let y = words[twister.at++]!;
  y ^= y >>> 11;
  y ^= (y << 7) & 0x9d2c5680;
  y ^= (y << 15) & 0xefc60000;
  return (y ^ (y >>> 18)) >>> 0;
}

function* twisterOf(vm: Vm): Sys<Twister> {
  const held = vm.held.get('random') as Twister | undefined;
  if (held) return held;
  const bytes = yield* sys.random(32);
  const key: number[] = [];
  for (let i = 0; i < 32; i += 4)
    key.push(
      ((bytes[i]! << 24) | (bytes[i + 1]! << 16) | (bytes[i + 2]! << 8) | bytes[i + 3]!) >>> 0,
    );
  const made = seeded(key);
  vm.held.set('random', made);
  return made;
}

const unit = (twister: Twister) =>
  ((word(twister) >>> 5) * 67108864 + (word(twister) >>> 6)) / 9007199254740992;

/** `_randbelow_with_getrandbits` */
function below(twister: Twister, n: number): number {
  if (n <= 0) throw valueError('empty range for randrange()');
  if (!Number.isSafeInteger(n))
    throw raised('OverflowError', 'not simulated: ranges of 2^53 values or more');
  const bits = n.toString(2).length;
  for (;;) {
    let r: number;
    if (bits <= 32) r = word(twister) >>> (32 - bits);
    else r = word(twister) + (word(twister) >>> (64 - bits)) * 4294967296;
    if (r < n) return r;
  }
}

function* choose(vm: Vm, [items]: readonly Value[]): Sys<Value> {
  const all = yield* collect(vm, items!);
  if (all.length === 0) throw raised('IndexError', 'Cannot choose from an empty sequence');
  return all[below(yield* twisterOf(vm), all.length)]!;
}

function* shuffled(vm: Vm, items: Value[]): Sys<Value[]> {
  const twister = yield* twisterOf(vm);
  for (let i = items.length - 1; i > 0; i--) {
    const j = below(twister, i + 1);
    [items[i], items[j]] = [items[j]!, items[i]!];
  }
  return items;
}

/** As `random.sample`: a pool for many of few, else those that were not drawn yet. */
function* sample(vm: Vm, [items, size]: readonly Value[], named: Keywords): Sys<Value> {
  const count = size ?? named.get('k');
  if (items instanceof PySet)
    throw typeError('Population must be a sequence.  For dicts or sets, use sorted(d).');
  const pool = yield* collect(vm, items!);
  const k = asIndex(count!)!;
  const n = pool.length;
  if (k < 0 || k > n) throw valueError('Sample larger than population or is negative');
  const twister = yield* twisterOf(vm);
  let most = 21;
  if (k > 5)
    for (let size = 4; ; size *= 4)
      if (size >= k * 3) {
        most += size;
        break;
      }
  const out: Value[] = [];
  if (n <= most)
    for (let i = 0; i < k; i++) {
      const j = below(twister, n - i);
      out.push(pool[j]!);
      pool[j] = pool[n - i - 1]!;
    }
  else {
    const drawn = new Set<number>();
    for (let i = 0; i < k; i++) {
      let j = below(twister, n);
      while (drawn.has(j)) j = below(twister, n);
      drawn.add(j);
      out.push(pool[j]!);
    }
  }
  return new PyList(out);
}

/** What a seed makes of the key: an int's size, or of a text it and its hash (`Lib/random.py`, version 2). */
function keyFrom(value: Value): readonly number[] {
  const v = plain(value);
  let n: bigint;
  if (isInt(v)) n = absolute(BigInt(v));
  else if (typeof v === 'string' || v instanceof Uint8Array) {
    const bytes = typeof v === 'string' ? encodeUtf8(v) : v;
    n = BigInt(`0x${hexOf(bytes)}${hexOf(sha512(bytes))}`);
  } else if (v instanceof PyFloat) n = hashOfFloat(v.value);
  else
    throw typeError(
      'The only supported seed types are: None,\nint, float, str, bytes, and bytearray.',
    );
  const key: number[] = [];
  for (; n > 0n; n >>= 32n) key.push(Number(n & 0xffffffffn));
  return key.length === 0 ? [0] : key;
}

/** As CPython hashes floats: modulo 2^61 - 1. */
function hashOfFloat(x: number): bigint {
  const modulus = 2_305_843_009_213_693_951n;
  let top = x;
  let below = 1n;
  while (!Number.isInteger(top)) {
    top *= 2;
    below *= 2n;
  }
  let inverse = 1n;
  let base = below % modulus;
  for (let left = modulus - 2n; left > 0n; left >>= 1n) {
    if (left & 1n) inverse = (inverse * base) % modulus;
    base = (base * base) % modulus;
  }
  const size = (absolute(BigInt(top)) * inverse) % modulus;
  return BigInt.asUintN(64, x < 0 ? -size : size);
}

function randomModule(): Names {
  return new Map<string, Value>(
    natives(
      {
        seed: (vm, [value]) => {
          if (value === undefined || value === null) vm.held.delete('random');
          else vm.held.set('random', seeded(keyFrom(value)));
          return null;
        },
      },
      {
        *random(vm) {
          return float(unit(yield* twisterOf(vm)));
        },
        *uniform(vm, [a, b]) {
          return float(real(a) + (real(b) - real(a)) * unit(yield* twisterOf(vm)));
        },
        *randint(vm, [a, b]) {
          const low = asIndex(a!)!;
          return low + below(yield* twisterOf(vm), asIndex(b!)! - low + 1);
        },
        *randrange(vm, [a, b, step]) {
          const [low, high] = b === undefined ? [0, asIndex(a!)!] : [asIndex(a!)!, asIndex(b)!];
          const stride = step === undefined ? 1 : asIndex(step)!;
          return low + stride * below(yield* twisterOf(vm), Math.ceil((high - low) / stride));
        },
        *getrandbits(vm, [k]) {
          const twister = yield* twisterOf(vm);
          let made = 0n;
          let at = 0n;
          for (let left = asIndex(k!)!; left > 0; left -= 32, at += 32n)
            made |= BigInt(left < 32 ? word(twister) >>> (32 - left) : word(twister)) << at;
          return int(made);
        },
        choice: choose,
        sample,
        *shuffle(vm, [items]) {
          if (!(items instanceof PyList))
            throw typeError(`'${typeOf(items!).name}' object does not support item assignment`);
          items.items = yield* shuffled(vm, [...items.items]);
          return null;
        },
      },
    ),
  );
}
NATIVE_MODULES.set('math', mathModule);
NATIVE_MODULES.set('random', randomModule);
NATIVE_MODULES.set(
  '_random_state',
  () =>
    new Map<string, Value>(
      natives(
        {
          set: (vm, [state]) => {
            const all = (state as PyTuple).items as readonly number[];
            vm.held.set('random', { words: all.slice(0, N), at: all[N] });
            return null;
          },
        },
        {
          *get(vm) {
            const { words, at } = yield* twisterOf(vm);
            return new PyTuple([...words, at]);
          },
        },
      ),
    ),
);
