/** The functions of the module `builtins` (`Python/bltinmodule.c`). */
import { finalize } from './finalizers.ts';
import { EVALUATING } from './evaluating.ts';
import { Nesting, boundedInteger, decodeUtf8, toRadix, wordTable } from '../../lib/base/index.ts';
import { sys, type Sys } from '../../linux/kernel/index.ts';
import { arithmetic, negate, toFloat, wholeOf } from './arithmetic.ts';
import {
  deleteAttribute,
  findAttribute,
  getAttribute,
  isWork,
  setAttribute,
  silent,
  special,
  missing,
} from './attributes.ts';
import { sizeOf } from './complex.ts';
import { fixed, format } from './format.ts';
import { askNow } from './asking.ts';
import { importModule } from './importing.ts';
import { collect, isRaised, iterate, next, rangeLength, truth } from './iteration.ts';
import { keyOf, namesDict, HASHED, identityHash, noteHash } from './keys.ts';
import { binary, compare, quickBinary } from './operators.ts';
import { flushOutput, printTo } from './output.ts';
import { sorted } from './sorting.ts';
import { asIndex, repr, str } from './text.ts';
import { characterCount, escaped } from './bytes-text.ts';
import { builtInTypes, builtin, plain, raised, typeError, typeOf, valueError } from './classes.ts';
import {
  PyWrapper,
  Cell,
  ELLIPSIS,
  NOT_IMPLEMENTED,
  PyBuiltin,
  PyByteArray,
  PyClass,
  PyComplex,
  PyDict,
  PyFloat,
  PyFunction,
  PyIterator,
  PyList,
  PyMethod,
  PyModule,
  PyObject,
  PyRange,
  PySet,
  PyTuple,
  PyView,
  int,
  isInt,
  isSubclass,
  lookup,
  tuple,
  type Keywords,
  type Names,
  type Native,
  type Value,
  PyGenerator,
} from './values.ts';
import type { Vm } from './vm.ts';

/** Built-in functions from two tables; those of the second make calls. */
export function natives(
  quick: Readonly<Record<string, Native>>,
  works: Readonly<Record<string, Native>> = {},
): [string, Value][] {
  return [
    ...Object.entries(quick).map(([n, run]): [string, Value] => [n, new PyBuiltin(n, run, false)]),
    ...Object.entries(works).map(([n, run]): [string, Value] => [n, new PyBuiltin(n, run, true)]),
  ];
}

function between(named: Keywords, name: string, usual: string): string {
  const given = named.get(name) ?? usual;
  if (typeof given === 'string') return given;
  throw typeError(`${name} must be None or a string, not ${typeOf(given).name}`);
}

function* print(vm: Vm, args: readonly Value[], named: Keywords): Sys<Value> {
  if (vm.mortal.length > 0) yield* finalize(vm, [...args, ...named.values()]);
  const texts: string[] = [];
  for (const arg of args) texts.push(yield* str(vm, arg));
  for (const name of named.keys())
    if (!/^(sep|end|file|flush)$/.test(name))
      throw typeError(`'${name}' is an invalid keyword argument for print()`);
  const separator = between(named, 'sep', ' ');
  const end = between(named, 'end', '\n');
  const text = texts.join(separator) + end;
  const file = named.get('file') ?? vm.modules.get('sys')?.names.get('stdout') ?? null;
  if (file instanceof PyObject && file.names.has('$stream'))
    yield* printTo(vm, file.names.get('$stream') as 'stdout', text);
  else {
    const write = getAttribute(vm, file, 'write');
    const method = isWork(write) ? yield* write : write;
    const pieces = texts.flatMap((each, i) => (i === 0 ? [each] : [separator, each]));
    for (const piece of [...pieces, end]) yield* vm.call(method, [piece]);
    if (named.get('flush') === true) {
      const flush = getAttribute(vm, file, 'flush');
      yield* vm.call(isWork(flush) ? yield* flush : flush, []);
    }
  }
  if (named.get('flush') === true) yield* flushOutput(vm);
  return null;
}

function* input(vm: Vm, [prompt]: readonly Value[]): Sys<Value> {
  if (prompt !== undefined) yield* printTo(vm, 'stdout', yield* str(vm, prompt));
  yield* flushOutput(vm);
  const line = yield* readLine(vm);
  if (line === '') throw raised('EOFError', 'EOF when reading a line');
  return line.replace(/\n$/, '');
}

/** A line of standard input; empty at its end. */
export function* readLine(vm: Vm): Sys<string> {
  let held = (vm.held.get('stdin') as string | undefined) ?? '';
  while (!held.includes('\n')) {
    const bytes = yield* vm.wait(() => sys.read(0));
    if (bytes.length === 0) break;
    held += decodeUtf8(bytes);
  }
  const end = held.indexOf('\n');
  const line = vm.note(end < 0 ? held : held.slice(0, end + 1));
  vm.held.set('stdin', held.slice(line.length));
  return line;
}

function length(vm: Vm, [value]: readonly Value[]): Value | Sys<Value> {
  if (typeof value === 'string') return vm.hasPairs ? [...value].length : value.length;
  const method = special(value!, '__len__');
  if (method !== undefined) return checkedLength(vm, method);
  const v = plain(value!);
  if (typeof v === 'string') return characterCount(v);
  if (v instanceof Uint8Array) return v.length;
  if (v instanceof PyByteArray) return v.items.length;
  if (v instanceof PyList || v instanceof PyTuple) return v.items.length;
  if (v instanceof PyDict || v instanceof PySet) return v.entries.size;
  if (v instanceof PyView) return v.of.entries.size;
  if (v instanceof PyRange) return rangeLength(v);
  throw typeError(`object of type '${typeOf(value!).name}' has no len()`);
}

function* checkedLength(vm: Vm, method: Value): Sys<Value> {
  const found = yield* vm.call(method, []);
  const size = asIndex(found);
  if (size === undefined)
    throw typeError(`'${typeOf(found).name}' object cannot be interpreted as an integer`);
  if (size < 0) throw valueError('__len__() should return >= 0');
  return size;
}

function* attribute(vm: Vm, args: readonly Value[]): Sys<Value> {
  const [self, name, fallback] = args as [Value, string, Value | undefined];
  try {
    const found = findAttribute(vm, self, plain(name) as string);
    if (found !== undefined) return isWork(found) ? yield* found : found;
    if (fallback !== undefined) return fallback;
    throw missing(self, plain(name) as string);
  } catch (error) {
    if (fallback !== undefined && isRaised(error, 'AttributeError')) return fallback;
    throw error;
  }
}

function* hasAttribute(vm: Vm, [self, name]: readonly Value[]): Sys<Value> {
  try {
    const found = findAttribute(vm, self!, plain(name!) as string);
    if (isWork(found)) yield* found;
    return found !== undefined;
  } catch (error) {
    if (isRaised(error, 'AttributeError')) return false;
    throw error;
  }
}

const TYPES = new Nesting(300, () =>
  raised('RecursionError', 'maximum recursion depth exceeded in __instancecheck__'),
);
/** What `isinstance` and `issubclass` take as their second: classes, also several of them. */
function isOneOf(
  vm: Vm,
  of: Value,
  hook: '__instancecheck__' | '__subclasscheck__',
  subject: Value,
  type: PyClass,
): boolean | undefined {
  const parts =
    of instanceof PyTuple ? of : of instanceof PyObject ? of.names.get('__args__') : undefined;
  if (
    parts instanceof PyTuple &&
    (of instanceof PyTuple || (of as PyObject).type.name === 'UnionType')
  )
    return TYPES.within(() => {
      const found = parts.items.map((each) =>
        isOneOf(vm, each === null ? typeOf(null) : each, hook, subject, type),
      );
      return found.includes(undefined) ? undefined : found.includes(true);
    });
  if (!(of instanceof PyClass)) {
    const own = special(of, hook);
    return own === undefined ? undefined : vm.callNow(own, [subject]) === true;
  }
  if (isSubclass(type, of)) return true;
  const said = subject instanceof PyObject ? lookup(type, '__class__') : undefined;
  if (said instanceof PyWrapper && said.kind === 'property') {
    const told = vm.callNow(said.fn, [subject]);
    if (told instanceof PyClass && isSubclass(told, of)) return true;
  }
  // `os.PathLike`, without the cost of a metaclass at every start.
  const method = of.names.get('_by_method');
  if (typeof method === 'string') return lookup(type, method) !== undefined;
  const own = of.meta && lookup(of.meta, hook);
  return own !== undefined && vm.callNow(own, [of, subject]) === true;
}

export function isInstance(vm: Vm, value: Value, of: Value): boolean {
  const found = isOneOf(vm, of, '__instancecheck__', value, typeOf(value));
  if (found !== undefined) return found;
  throw typeError('isinstance() arg 2 must be a type, a tuple of types, or a union');
}

function* extreme(vm: Vm, name: string, args: readonly Value[], named: Keywords): Sys<Value> {
  if (args.length === 0) throw typeError(`${name} expected at least 1 argument, got 0`);
  const it = yield* iterate(vm, args.length === 1 ? args[0]! : new PyTuple(args));
  const key = named.get('key') ?? null;
  const first = yield* next(vm, it);
  if (first === undefined) {
    const fallback = named.get('default');
    if (fallback !== undefined) return fallback;
    throw valueError(`${name}() iterable argument is empty`);
  }
  let best: Value = first;
  let bestKey: Value = key === null ? best : yield* vm.call(key, [best]);
  for (let item = yield* next(vm, it); item !== undefined; item = yield* next(vm, it)) {
    const itemKey: Value = key === null ? item : yield* vm.call(key, [item]);
    if (yield* truth(vm, yield* compare(vm, name === 'max' ? '>' : '<', itemKey, bestKey))) {
      best = item;
      bestKey = itemKey;
    }
  }
  return best;
}

function* sum(vm: Vm, [items, start]: readonly Value[], named: Keywords): Sys<Value> {
  let total: Value = start ?? named.get('start') ?? 0;
  if (items instanceof PyRange && typeof total === 'number') {
    const count = rangeLength(items);
    yield* vm.spend(count);
    const last = items.start + (count - 1) * items.step;
    return int(BigInt(total) + (BigInt(count) * (BigInt(items.start) + BigInt(last))) / 2n);
  }
  const it = yield* iterate(vm, items!);
  // Since 3.12 what floats lose in each addition is kept apart (Neumaier).
  let lost = 0;
  for (let item = yield* next(vm, it); item !== undefined; item = yield* next(vm, it)) {
    if (total instanceof PyFloat && item instanceof PyFloat && vm.minor >= 12) {
      const a = total.value;
      const b = item.value;
      lost += Math.abs(a) >= Math.abs(b) ? a - (a + b) + b : b - (a + b) + a;
    }
    total = quickBinary('+', total, item) ?? (yield* binary(vm, '+', total, item));
  }
  return total instanceof PyFloat && lost !== 0 && Number.isFinite(lost)
    ? new PyFloat(total.value + lost)
    : total;
}

function* every(vm: Vm, [items]: readonly Value[], until: boolean): Sys<Value> {
  const it = yield* iterate(vm, items!);
  for (;;) {
    const item = yield* next(vm, it);
    if (item === undefined) return !until;
    if ((yield* truth(vm, item)) === until) return until;
  }
}

function rounded(args: readonly Value[]): Value {
  const [value, digits] = args;
  const x = toFloat(value!);
  if (x === undefined)
    throw typeError(`type ${typeOf(value!).name} doesn't define __round__ method`);
  const places = digits === undefined || digits === null ? undefined : asIndex(digits)!;
  if (!(value instanceof PyFloat) && (places ?? 0) >= 0) return value!;
  if (places === undefined) {
    const low = Math.floor(x);
    const rest = x - low;
    const whole = rest > 0.5 || (rest === 0.5 && low % 2 !== 0) ? low + 1 : low;
    return wholeOf(whole);
  }
  if (places >= 0) return new PyFloat(Number(fixed(x, places)));
  const unit = Number(`1e${-places}`);
  const low = Math.floor(x / unit);
  const rest = x - Math.floor(x / unit) * unit;
  const made = (rest * 2 > unit || (rest * 2 === unit && low % 2 !== 0) ? low + 1 : low) * unit;
  return value instanceof PyFloat ? new PyFloat(made) : made;
}

const QUICK: Record<string, Native> = wordTable({
  id: (vm, [v]) => vm.idOf(v!),
  abs: (vm, [v]) => {
    const own = special(v!, '__abs__');
    if (own !== undefined) return vm.callNow(own, []);
    if (v instanceof PyComplex) return new PyFloat(sizeOf(v));
    const x = toFloat(plain(v!));
    const made = x !== undefined && x < 0 ? negate('-', plain(v!)) : negate('+', plain(v!));
    if (made === undefined) throw typeError(`bad operand type for abs(): '${typeOf(v!).name}'`);
    return made;
  },
  exit: (vm, args) => {
    throw vm.exception('SystemExit', ...args);
  },
  callable: (_vm, [v = null]) =>
    [PyFunction, PyBuiltin, PyMethod, PyClass].some((kind) => v instanceof kind) ||
    special(v, '__call__') !== undefined,
  isinstance: (vm, [v, of]) => isInstance(vm, v!, of!),
  issubclass: (vm, [type, of]) => {
    if (!(type instanceof PyClass)) throw typeError('issubclass() arg 1 must be a class');
    const found = isOneOf(vm, of!, '__subclasscheck__', type, type);
    if (found !== undefined) return found;
    throw typeError('issubclass() arg 2 must be a class, a tuple of classes, or a union');
  },
  ord: (_vm, [v]) => {
    if (v instanceof Uint8Array) return v[0]!;
    if (typeof v === 'string' && characterCount(v) === 1) return v.codePointAt(0)!;
    const size = typeof v === 'string' ? `string of length ${v.length}` : typeOf(v!).name;
    throw typeError(`ord() expected a character, but ${size} found`);
  },
  chr: (vm, [v]) => {
    const code = asIndex(v!);
    if (code === undefined)
      throw typeError(`'${typeOf(v!).name}' object cannot be interpreted as an integer`);
    if (code < 0 || code > 0x10ffff) throw valueError('chr() arg not in range(0x110000)');
    return code < 65_536 ? String.fromCharCode(code) : vm.note(String.fromCodePoint(code));
  },
  hex: (_vm, [v]) => based(v!, 16, '0x'),
  oct: (_vm, [v]) => based(v!, 8, '0o'),
  bin: (_vm, [v]) => based(v!, 2, '0b'),
  round: (vm, args, named) => {
    const own = special(args[0]!, '__round__');
    const digits = args[1] ?? named.get('ndigits');
    if (own !== undefined) return vm.callNow(own, digits === undefined ? [] : [digits]);
    return rounded([plain(args[0]!), digits!]);
  },
  hash: (_vm, [v]) => noteHash(v!, hashOf(v!)),
  globals: (vm) => namesDict(vm.frame.globals),
  locals: (vm) => namesDict(vm.frame.visible()),
  vars: (vm, [v]) => namesDict(v === undefined ? vm.frame.visible() : namesOf(v)),
  divmod: (vm, [a, b]) => {
    const own = special(a!, '__divmod__');
    if (own !== undefined) return vm.callNow(own, [b!]);
    const quotient = arithmetic('//', plain(a!), plain(b!));
    const rest = arithmetic('%', plain(a!), plain(b!));
    if (quotient === undefined || rest === undefined)
      throw typeError(
        `unsupported operand type(s) for divmod(): '${typeOf(a!).name}' and '${typeOf(b!).name}'`,
      );
    return tuple(quotient, rest);
  },
});

function namesOf(v: Value): Names {
  if ([PyObject, PyModule, PyClass, PyFunction].some((kind) => v instanceof kind))
    return (v as PyObject).names;
  throw typeError('vars() argument must have __dict__ attribute');
}

export function usualDir(v: Value): PyList {
  const hasNames = v instanceof PyObject || v instanceof PyModule || v instanceof PyFunction;
  const names = new Set(hasNames ? v.names.keys() : []);
  const types = v instanceof PyModule ? [] : v instanceof PyClass ? v.order : typeOf(v).order;
  for (const type of types)
    for (const name of [...type.names.keys(), ...(type.slots ?? [])])
      if (name !== '__qualname__') names.add(name);
  return new PyList([...names].filter((name) => !String(name).startsWith('$')).sort());
}

function based(v: Value, radix: number, prefix: string): string {
  const n = plain(v);
  if (typeof n !== 'number' && typeof n !== 'bigint')
    throw typeError(`'${typeOf(v).name}' object cannot be interpreted as an integer`);
  return n < 0 ? `-${prefix}${toRadix(-n, radix)}` : prefix + toRadix(n, radix);
}

/** Not CPython's, whose hashes of texts differ from run to run. Wide enough for no two to meet. */
function hashOf(v: Value): number | bigint {
  const hash = v instanceof PyObject ? lookup(v.type, '__hash__') : undefined;
  if (hash instanceof PyFunction) return askNow(hash, [v]) as number;
  const key = keyOf(v);
  if (typeof key === 'number' && Number.isInteger(key)) return key === -1 ? -2 : key;
  if (typeof key === 'bigint') return int(key % 2_305_843_009_213_693_951n);
  if (typeof key === 'object') return identityHash(v);
  if (v instanceof PyObject && key === `${HASHED}${identityHash(v)}`) return identityHash(v);
  const text = String(key as string);
  let high = 5381;
  let low = 52_711;
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    high = (Math.imul(high, 33) ^ code) >>> 0;
    low = (Math.imul(low, 37) ^ code) >>> 0;
  }
  return (high % 2_097_152) * 4_294_967_296 + low;
}

const WORKS: Record<string, Native> = wordTable({
  print,
  input,
  len: length,
  getattr: attribute,
  hasattr: hasAttribute,
  min: (vm, args, named) => extreme(vm, 'min', args, named),
  max: (vm, args, named) => extreme(vm, 'max', args, named),
  sum,
  any: (vm, args) => every(vm, args, true),
  all: (vm, args) => every(vm, args, false),
  repr: (vm, [v]) => repr(vm, v!),
  *ascii(vm, [v]) {
    // oxlint-disable-next-line no-control-regex -- all that is no ASCII
    return (yield* repr(vm, v!)).replace(/[^\x00-\x7f]/gu, escaped);
  },
  format: (vm, [v, spec]) => format(vm, v!, (spec ?? '') as string),
  iter: function* (vm, [v, stop]): Sys<Value> {
    if (stop !== undefined) return new PyIterator('callable', [stop], v!);
    return yield* iterate(vm, v!);
  },
  next: function* (vm, [it, fallback]): Sys<Value> {
    const value = yield* next(vm, it!);
    if (value !== undefined) return value;
    if (fallback !== undefined) return fallback;
    throw vm.exception(
      'StopIteration',
      ...(it instanceof PyGenerator && it.result !== null ? [it.result] : []),
    );
  },
  reversed: function* (vm, [items]): Sys<Value> {
    const own = special(items!, '__reversed__');
    if (own !== undefined) return yield* vm.call(own, []);
    return new PyIterator('items', (yield* collect(vm, items!)).reverse());
  },
  sorted: function* (vm, [items], named): Sys<Value> {
    const all = yield* collect(vm, items!);
    return new PyList(
      yield* sorted(vm, all, named.get('key') ?? null, named.get('reverse') === true),
    );
  },
  setattr: function* (vm, [self, name, value]): Sys<Value> {
    const work = setAttribute(vm, self!, plain(name!) as string, value!);
    if (work) yield* silent(work);
    return null;
  },
  delattr: function* (vm, [self, name]): Sys<Value> {
    const work = deleteAttribute(vm, self!, name as string);
    if (work) yield* silent(work);
    return null;
  },
  dir: function* (vm, [v]): Sys<Value> {
    if (v === undefined) return new PyList([...vm.frame.visible().keys()].sort());
    const own = special(v, '__dir__');
    if (!(own instanceof PyMethod && own.fn instanceof PyFunction)) return usualDir(v);
    return new PyList(yield* sorted(vm, yield* collect(vm, yield* vm.call(own, [])), null, false));
  },
  pow: function* (vm, [a, b, m]): Sys<Value> {
    if (m === undefined) return yield* binary(vm, '**', a!, b!);
    if (![a!, b!, m].every((v) => isInt(plain(v))))
      throw typeError('pow() 3rd argument not allowed unless all arguments are integers');
    let base = BigInt(plain(a!) as number);
    let exponent = BigInt(plain(b!) as number);
    const modulus = BigInt(plain(m) as number);
    if (modulus === 0n) throw valueError('pow() 3rd argument cannot be 0');
    if (exponent < 0n) {
      base = inverse(base, modulus);
      exponent = -exponent;
    }
    boundedInteger(modulus * modulus);
    let result = 1n;
    for (base %= modulus; exponent > 0n; exponent >>= 1n) {
      if (exponent & 1n) result = (result * base) % modulus;
      base = (base * base) % modulus;
    }
    result %= modulus;
    return int(result !== 0n && result < 0n !== modulus < 0n ? result + modulus : result);
  },
  *__import__(vm, [name = null, , , names = null, level = 0], named): Sys<Value> {
    if (typeof name === 'string') {
      const module = yield* importModule(vm, name);
      const wanted = named.get('fromlist') ?? names;
      const isList = wanted instanceof PyTuple || wanted instanceof PyList;
      const isWhole = wanted === null || (isList && wanted.items.length === 0);
      // Without names to take from it, `import a.b` is about `a`.
      return isWhole && level === 0 ? vm.modules.get(name.split('.')[0]!)! : module;
    }
    throw typeError(`__import__() argument 1 must be str, not ${typeOf(name).name}`);
  },
  ...EVALUATING,
});

/** What gives 1 with `n`, by Euclid. */
function inverse(n: bigint, modulus: bigint): bigint {
  let a = ((n % modulus) + modulus) % modulus;
  let b = modulus;
  let x = 1n;
  let y = 0n;
  while (b !== 0n) {
    const times = a / b;
    [a, b, x, y] = [b, a - times * b, y, x - times * y];
  }
  if (a !== 1n && a !== -1n) throw valueError('base is not invertible for the given modulus');
  return a * x;
}

export function builtInNames(): Names {
  const counted = natives(QUICK, WORKS).map(([name, fn]): [string, Value] => {
    const { run, works } = fn as PyBuiltin;
    return [name, builtin(name, run, works)];
  });
  const names: Names = new Map<string, Value>([...builtInTypes(), ...counted]);
  names.set('NotImplemented', NOT_IMPLEMENTED);
  names.set('Ellipsis', ELLIPSIS);
  names.set('__debug__', true);
  for (const [alias, name] of [
    ['IOError', 'OSError'],
    ['EnvironmentError', 'OSError'],
    ['quit', 'exit'],
  ] as const)
    names.set(alias, names.get(name)!);
  names.set('__name__', 'builtins');
  return names;
}

/** `super()` with nothing: the class whose method runs, and its first argument. */
export function superParts(vm: Vm): readonly [PyClass, Value] {
  const { code, cells, stack } = vm.frame;
  const type = cells[code.free.indexOf('__class__')]?.value;
  if (code.params.length === 0) throw raised('RuntimeError', 'super(): no arguments');
  if (!(type instanceof PyClass)) throw raised('RuntimeError', 'super(): __class__ cell not found');
  const first = stack[0]!;
  const self = first instanceof Cell ? first.value! : first;
  const isFine = self instanceof PyClass ? isSubclass(self, type) : isSubclass(typeOf(self), type);
  if (!isFine && !(self instanceof PyClass && isSubclass(typeOf(self), type)))
    throw typeError('super(type, obj): obj must be an instance or subtype of type');
  return [type, self];
}
