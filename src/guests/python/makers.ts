/** What built-in types make when they are called: `int('3')`, `list(x)`, `type(x)`, `super()`. */
import { checkBuffer, fromRadix } from '../../lib/base/index.ts';
import { defineDescriptors } from './descriptors.ts';
import { traceOf } from './trace-objects.ts';
import { superParts } from './builtins.ts';
import { fill } from './container-methods.ts';
import { latinText } from './bytes-text.ts';
import { decodeText, encodeText } from './encodings.ts';
import { MAKERS, classBy, typeNew } from './calling.ts';
import { metaOf } from './class-making.ts';
import type { Sys } from '../../linux/kernel/index.ts';
import { special } from './attributes.ts';
import { toFloat, wholeOf } from './arithmetic.ts';
import { complexFrom, toComplex } from './complex.ts';
import { byteOf } from './operators.ts';
import { defineNumberMethods } from './number-methods.ts';
import { collect, iterate, truth } from './iteration.ts';
import { setOf } from './keys.ts';
import { asIndex, quoted, simpleStr, str } from './text.ts';
import * as T from './classes.ts';
import {
  PyModule,
  PyByteArray,
  PyClass,
  PyComplex,
  PyDict,
  PyFloat,
  PyIterator,
  PyList,
  PyObject,
  PyRange,
  PySlice,
  PySuper,
  PyTuple,
  PyWrapper,
  int,
  type Keywords,
  type Native,
  type Value,
  PyMethod,
} from './values.ts';
import type { Vm } from './vm.ts';

const { plain, typeError, typeOf, valueError } = T;

function makeInt(vm: Vm, args: readonly Value[], named: Keywords): Value | Sys<Value> {
  const [value = 0, base = named.get('base')] = args;
  return typeof value === 'number' && base === undefined ? value : anyInt(vm, value, base);
}

function* anyInt(vm: Vm, value: Value, base: Value | undefined): Sys<Value> {
  const v = plain(value);
  if (typeof v === 'boolean') return v ? 1 : 0;
  if (typeof v === 'number' || typeof v === 'bigint') return v;
  if (v instanceof PyFloat) return wholeOf(v.value);
  const text = v instanceof Uint8Array ? latinText(v) : v;
  if (typeof text === 'string') {
    const radix = base === undefined ? 10 : asIndex(base)!;
    if (radix !== 0 && (radix < 2 || radix > 36))
      throw valueError('int() base must be >= 2 and <= 36, or 0');
    return parseInteger(text, radix);
  }
  const method = special(value, '__int__') ?? special(value, '__index__');
  if (method !== undefined) return yield* vm.call(method, []);
  throw typeError(
    `int() argument must be a string, a bytes-like object or a real number, not '${typeOf(value).name}'`,
  );
}

function parseInteger(text: string, base: number): Value {
  const bare = text
    .trim()
    .replace(/(?<=[\da-zA-Z])_(?=[\da-zA-Z])/g, '')
    .toLowerCase();
  const found = /^([-+]?)(0[xob])?([\da-z]+)$/.exec(bare);
  const prefix = found?.[2];
  const prefixed = prefix === undefined ? 0 : { '0x': 16, '0o': 8, '0b': 2 }[prefix]!;
  const usePrefix = prefixed !== 0 && (base === 0 || base === prefixed);
  const radix = base === 0 ? prefixed || 10 : base;
  const digits = found ? (usePrefix ? found[3]! : (prefix ?? '') + found[3]!) : '';
  let value = 0n;
  for (const c of digits) {
    const digit = fromRadix(c, 36);
    if (!(digit < radix)) return badInteger(text, base);
    value = value * BigInt(radix) + BigInt(digit);
  }
  if (digits === '') return badInteger(text, base);
  return int(found![1] === '-' ? -value : value);
}

function badInteger(text: string, base: number): never {
  throw valueError(`invalid literal for int() with base ${base}: ${quoted(text)}`);
}

function* makeFloat(vm: Vm, [value = 0]: readonly Value[]): Sys<Value> {
  const v = plain(value);
  const number = toFloat(v);
  if (number !== undefined) return new PyFloat(number);
  if (typeof v === 'string' || v instanceof Uint8Array) {
    const given = typeof v === 'string' ? v : latinText(v);
    const text = given
      .trim()
      .replace(/(?<=\d)_(?=\d)/g, '')
      .toLowerCase();
    const named = /^([-+]?)(inf|infinity|nan)$/.exec(text);
    if (named)
      return new PyFloat(named[2] === 'nan' ? NaN : named[1] === '-' ? -Infinity : Infinity);
    if (/^[-+]?(\d+\.?\d*|\.\d+)(e[-+]?\d+)?$/.test(text)) return new PyFloat(Number(text));
    throw valueError(
      `could not convert string to float: ${given === v ? '' : 'b'}${quoted(given)}`,
    );
  }
  const method = special(value, '__float__');
  if (method !== undefined) return yield* vm.call(method, []);
  throw typeError(
    `float() argument must be a string or a real number, not '${typeOf(value).name}'`,
  );
}

function* bytesFrom(
  vm: Vm,
  [value, encoding, errors]: readonly Value[],
  named: Keywords,
): Sys<Uint8Array> {
  if (value === undefined) return new Uint8Array(0);
  const own = special(value, '__bytes__');
  if (own !== undefined) return (yield* vm.call(own, [])) as Uint8Array;
  const v = plain(value);
  if (typeof v === 'string') {
    if (encoding === undefined && !named.has('encoding'))
      throw typeError('string argument without an encoding');
    return encodeText(v, [encoding, errors, named]);
  }
  const bytes = T.bytesOf(v);
  if (bytes) return bytes;
  const count = asIndex(value);
  if (count !== undefined) {
    if (count < 0) throw valueError('negative count');
    return new Uint8Array(checkBuffer(count));
  }
  return Uint8Array.from((yield* collect(vm, value)).map(byteOf));
}

function* makeComplex(vm: Vm, [re = 0, im]: readonly Value[], named: Keywords): Sys<Value> {
  const first = named.get('real') ?? re;
  const second = im ?? named.get('imag');
  if (typeof first === 'string') {
    if (second !== undefined)
      throw typeError("complex() can't take second arg if first is a string");
    return complexFrom(first);
  }
  const own = special(first, '__complex__');
  const [x, y] = [own === undefined ? first : yield* vm.call(own, []), second ?? 0].map(toComplex);
  if (!x || !y)
    throw typeError(
      `complex() ${x ? 'second' : 'first'} argument must be a string or a number, not '${typeOf(x ? (second ?? null) : first).name}'`,
    );
  return new PyComplex(x.re - y.im, x.im + y.re);
}

function makeRange(args: readonly Value[]): Value {
  const numbers = args.map((arg) => {
    const n = asIndex(arg);
    if (n === undefined)
      throw typeError(`'${typeOf(arg).name}' object cannot be interpreted as an integer`);
    return n;
  });
  if (numbers.length === 0) throw typeError('range expected at least 1 argument, got 0');
  if (numbers[2] === 0) throw valueError('range() arg 3 must not be zero');
  if (numbers.length === 1) return new PyRange(0, numbers[0]!, 1);
  return new PyRange(numbers[0]!, numbers[1]!, numbers[2] ?? 1);
}

function makeType(vm: Vm, args: readonly Value[], named: Keywords): Value | Sys<Value> {
  if (args.length === 1) return typeOf(args[0]!);
  if (args.length !== 3) throw typeError('type() takes 1 or 3 arguments');
  const bases = args[1] instanceof PyTuple ? args[1].items : [];
  const meta = metaOf(
    undefined,
    bases.filter((base) => base instanceof PyClass),
  );
  return meta ? classBy(vm, meta, args, named) : typeNew(vm, undefined, args, named);
}

function* iterators(
  vm: Vm,
  kind: 'zip' | 'map' | 'filter',
  args: readonly Value[],
  named: Keywords,
): Sys<Value> {
  const fn = kind === 'zip' ? (named.get('strict') ?? null) : args[0]!;
  const sources: Value[] = [];
  for (const source of kind === 'zip' ? args : args.slice(1))
    sources.push(yield* iterate(vm, source));
  return new PyIterator(kind, sources, fn);
}

function makeStr(vm: Vm, args: readonly Value[], named: Keywords): Value | Sys<Value> {
  const simple = args.length === 1 && named.size === 0 ? simpleStr(args[0]!) : undefined;
  return simple ?? anyStr(vm, args, named);
}

function* anyStr(vm: Vm, [value, encoding, errors]: readonly Value[], named: Keywords): Sys<Value> {
  if (value === undefined) return '';
  if (value instanceof Uint8Array && (encoding !== undefined || named.size > 0))
    return vm.note(decodeText(value, [encoding, errors, named]));
  return yield* str(vm, value);
}

const QUICK = new Map<PyClass, Native>([
  [T.RANGE, (_vm, args) => makeRange(args)],
  [
    T.SLICE,
    (_vm, [a, b, c]) =>
      b === undefined ? new PySlice(null, a ?? null, null) : new PySlice(a!, b, c ?? null),
  ],
  [
    T.PROPERTY,
    (_vm, args, named) => {
      const [get, set, del] = ['fget', 'fset', 'fdel'].map(
        (name, i) => args[i] ?? named.get(name) ?? null,
      );
      return new PyWrapper('property', get ?? null, set, del);
    },
  ],
  [T.METHOD, (_vm, [fn, self]) => new PyMethod(fn!, self!)],
  [T.NONE, () => null],
  [T.STATICMETHOD, (_vm, [fn]) => new PyWrapper('staticmethod', fn!)],
  [T.CLASSMETHOD, (_vm, [fn]) => new PyWrapper('classmethod', fn!)],
  [
    T.SUPER,
    (vm, [type, self]) => {
      if (type instanceof PyClass) return new PySuper(type, self ?? null);
      return new PySuper(...superParts(vm));
    },
  ],
]);

function makeModule(_vm: Vm, [name, doc = null]: readonly Value[], named: Keywords): Value {
  const first = name ?? named.get('name');
  if (typeof first !== 'string')
    throw typeError("module() missing required argument 'name' (pos 1)");
  const bare = ['__package__', '__loader__', '__spec__'].map((each) => [each, null] as const);
  return new PyModule(
    first,
    new Map<string, Value>([['__name__', first], ['__doc__', doc], ...bare]),
  );
}

const WORKS = new Map<PyClass, Native>([
  [T.TYPE, makeType],
  [T.INT, makeInt],
  [T.FLOAT, makeFloat],
  [T.STR, makeStr],
  [T.BYTES, bytesFrom],
  [T.COMPLEX, makeComplex],
  [T.MODULE, makeModule],
  [
    T.BYTEARRAY,
    function* (vm, args, named) {
      const bytes = yield* bytesFrom(vm, args, named);
      // Zeros are new, and a copy would make the host commit their pages.
      return new PyByteArray(typeof args[0] === 'number' ? bytes : bytes.slice());
    },
  ],
  [T.BOOL, (vm, [v]) => truth(vm, v ?? false)],
  [
    T.LIST,
    function* (vm, [v]) {
      return new PyList(v === undefined ? [] : yield* collect(vm, v));
    },
  ],
  [
    T.TUPLE,
    function* (vm, [v]) {
      return new PyTuple(v === undefined ? [] : yield* collect(vm, v));
    },
  ],
  [
    T.SET,
    function* (vm, [v]) {
      return setOf(v === undefined ? [] : yield* collect(vm, v));
    },
  ],
  [
    T.FROZENSET,
    function* (vm, [v]) {
      return setOf(v === undefined ? [] : yield* collect(vm, v), true);
    },
  ],
  [
    T.DICT,
    function* (vm, args, named) {
      const made = new PyDict();
      yield* fill(vm, made, args.map(plain), named);
      return made;
    },
  ],
]);

export function installMakers(): void {
  for (const [type, run] of QUICK) MAKERS.set(type, { run, works: false });
  for (const [type, run] of WORKS) MAKERS.set(type, { run, works: true });
  for (const [name, type] of T.builtInTypes()) {
    if (name === 'zip' || name === 'map' || name === 'filter')
      MAKERS.set(type, { run: (vm, args, named) => iterators(vm, name, args, named), works: true });
    if (name === 'enumerate')
      MAKERS.set(type, {
        *run(vm, [source, start], named): Sys<Value> {
          const first = start ?? named.get('start') ?? 0;
          return new PyIterator('enumerate', [yield* iterate(vm, source!), first]);
        },
        works: true,
      });
  }
  T.define(T.OBJECT, { __init__: () => null });
  T.define(T.BASE_EXCEPTION, {
    __init__: (_vm, [self, ...args]) => {
      (self as PyObject).names.set('args', new PyTuple(args));
      return null;
    },
    with_traceback: (_vm, [self, trace]) => {
      (self as PyObject).trace = traceOf(trace!);
      return self!;
    },
  });
  defineNumberMethods();
  defineDescriptors();
  T.define(T.exceptionType('SystemExit'), {
    __init__: (_vm, [self, ...args]) => {
      (self as PyObject).names.set('args', new PyTuple(args));
      (self as PyObject).names.set('code', args[0] ?? null);
      return null;
    },
  });
  T.define(T.exceptionType('StopIteration'), {
    __init__: (_vm, [self, ...args]) => {
      (self as PyObject).names.set('value', args[0] ?? null);
      return null;
    },
  });
  T.define(T.exceptionType('OSError'), {
    __init__: (_vm, [self, ...args]) => {
      const { names } = self as PyObject;
      names.set('args', new PyTuple(args));
      names.set('errno', args.length > 1 ? args[0]! : null);
      names.set('strerror', args[1] ?? null);
      names.set('filename', args[2] ?? null);
      names.set('filename2', args[4] ?? null);
      return null;
    },
  });
  T.freezeTypes();
}
