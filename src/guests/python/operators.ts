/** Binary operators, comparisons and subscripts (`Objects/abstract.c`). */
import { concatItems, repeated, repetitionOf, roomOf } from './repetition.ts';
import {
  checkBuffer,
  checkItems,
  checkText,
  concatBytes,
  wordTable,
} from '../../lib/base/index.ts';
import type { Sys } from '../../linux/kernel/index.ts';
import { arithmetic } from './arithmetic.ts';
import { special } from './attributes.ts';
import { latinText } from './bytes-text.ts';
import { minorFor } from './library-names.ts';
import { lateName } from './late-names.ts';
import { percent, bytesPercent } from './format.ts';
import { collect, iterate, itemsOf, next, rangeLength, truth } from './iteration.ts';
import { getItem, keyIn, numeric, same, setItem, setOf } from './keys.ts';
import { asIndex } from './text.ts';
import { bytesOf, plain, raised, typeError, typeOf, valueError } from './classes.ts';
import {
  NOT_IMPLEMENTED,
  PyByteArray,
  PyClass,
  PyDict,
  PyList,
  PyObject,
  PyRange,
  PySet,
  PySlice,
  PyTuple,
  PyWrapper,
  lookup,
  PyView,
  type Value,
} from './values.ts';
import type { Vm } from './vm.ts';

const METHODS: Readonly<Record<string, string>> = wordTable({
  '+': 'add',
  '-': 'sub',
  '*': 'mul',
  '/': 'truediv',
  '//': 'floordiv',
  '%': 'mod',
  '**': 'pow',
  '@': 'matmul',
  '&': 'and',
  '|': 'or',
  '^': 'xor',
  '<<': 'lshift',
  '>>': 'rshift',
});
const COMPARE: Readonly<Record<string, readonly [string, string]>> = wordTable({
  '==': ['__eq__', '__eq__'],
  '!=': ['__ne__', '__ne__'],
  '<': ['__lt__', '__gt__'],
  '>': ['__gt__', '__lt__'],
  '<=': ['__le__', '__ge__'],
  '>=': ['__ge__', '__le__'],
});
/** For more than this the kernel is asked at once, not when the heap is measured next. */
const CLAIM_BYTES = 1 << 20;

/** Without Python code; undefined where that is needed. */
export function quickBinary(op: string, a: Value, b: Value): Value | undefined {
  const number = arithmetic(op, a, b);
  if (number !== undefined) return number;
  if (a instanceof PyObject || b instanceof PyObject) return undefined;
  return sequences(op, a, b);
}

function sequences(op: string, a: Value, b: Value): Value | undefined {
  if (op === '+') {
    if (typeof a === 'string' && typeof b === 'string') {
      checkText(a.length + b.length);
      return a + b;
    }
    if (a instanceof PyList && b instanceof PyList)
      return new PyList(concatItems(a.items, b.items));
    if (a instanceof PyTuple && b instanceof PyTuple)
      return new PyTuple(concatItems(a.items, b.items));
    const p = bytesOf(a);
    const q = bytesOf(b);
    if (p && q) {
      checkBuffer(p.length + q.length);
      const both = concatBytes([p, q]);
      return a instanceof Uint8Array ? both : new PyByteArray(both);
    }
  }
  if (op === '*') {
    const repetition = repetitionOf(a, b);
    if (repetition && roomOf(repetition) <= CLAIM_BYTES) return repeated(repetition);
  }
  const x = asSet(a);
  // A view takes lists and tuples too.
  const listed =
    a instanceof PyView && /^[-|&^]$/.test(op) && (b instanceof PyList || b instanceof PyTuple);
  const y = listed ? setOf(b.items) : asSet(b);
  if (x && y && (x === a || y === b || a instanceof PyView)) return sets(op, x, y);
  if (op === '|' && a instanceof PyDict && b instanceof PyDict) {
    const made = new PyDict();
    for (const [key, entry] of [...a.entries, ...b.entries]) made.entries.set(key, entry);
    return made;
  }
  return undefined;
}

/** A set, or a view that can be used as one. */
function asSet(v: Value): PySet | undefined {
  if (v instanceof PySet) return v;
  return v instanceof PyView && v.kind !== 'dict_values' ? setOf(itemsOf(v)!) : undefined;
}

export function sets(op: string, a: PySet, b: PySet): PySet | undefined {
  const x = [...a.entries.values()];
  const y = [...b.entries.values()];
  const inB = (item: Value) => b.entries.has(keyIn(b.entries, item));
  const inA = (item: Value) => a.entries.has(keyIn(a.entries, item));
  switch (op) {
    case '|':
      return setOf([...x, ...y], a.frozen);
    case '&':
      return setOf(x.filter(inB), a.frozen);
    case '-':
      return setOf(
        x.filter((item) => !inB(item)),
        a.frozen,
      );
    case '^':
      return setOf([...x.filter((i) => !inB(i)), ...y.filter((i) => !inA(i))], a.frozen);
    default:
      return undefined;
  }
}

export function* binary(vm: Vm, op: string, a: Value, b: Value, inPlace = false): Sys<Value> {
  const name = METHODS[op]!;
  // A text formats whatever stands behind it.
  const isFormat =
    op === '%' && typeof plain(a) === 'string' && special(a, '__mod__') === undefined;
  if (isFormat) return yield* percent(vm, plain(a) as string, b);
  const tries: [Value, string, Value][] = [
    [a, `__${name}__`, b],
    [b, `__r${name}__`, a],
  ];
  // A subclass on the right that has a method of its own is asked first.
  const left = typeOf(a);
  const right = typeOf(b);
  if (
    left !== right &&
    right.order.includes(left) &&
    lookup(right, `__r${name}__`) !== lookup(left, `__r${name}__`)
  )
    tries.reverse();
  if (inPlace) tries.unshift([a, `__i${name}__`, b]);
  for (const [self, method, other] of tries) {
    const fn = special(self, method);
    if (fn === undefined) continue;
    const result = yield* vm.call(fn, [other]);
    if (result !== NOT_IMPLEMENTED) return result;
  }
  // `int | None`
  if (
    op === '|' &&
    minorFor(vm.frame.code.file, vm.minor) >= 10 &&
    [a, b].every((each) => each === null || each instanceof PyClass || isAlias(each))
  )
    return yield* vm.call(yield* lateName(vm, '$union'), [a, b]);
  const x = plain(a);
  const y = plain(b);
  if (op === '%' && x instanceof Uint8Array) return yield* bytesPercent(vm, x, b);
  const repetition = op === '*' ? repetitionOf(x, y) : undefined;
  if (repetition) {
    yield* vm.claim(roomOf(repetition));
    return repeated(repetition);
  }
  const quick = quickBinary(op, x, y);
  if (quick !== undefined) return quick;
  throw unsupported(op, a, b, inPlace);
}

const isAlias = (v: Value) => v instanceof PyObject && v.names.has('__origin__');

function unsupported(op: string, a: Value, b: Value, inPlace: boolean): Error {
  const left = typeOf(a).name;
  const right = typeOf(b).name;
  if (op === '+' && !inPlace) {
    if (typeof a === 'string') return typeError(`can only concatenate str (not "${right}") to str`);
    if (a instanceof PyList) return typeError(`can only concatenate list (not "${right}") to list`);
    if (a instanceof PyTuple)
      return typeError(`can only concatenate tuple (not "${right}") to tuple`);
    if (a instanceof Uint8Array) return typeError(`can't concat ${right} to bytes`);
  }
  if (op === '*' && (typeof a === 'string' || a instanceof PyList))
    return typeError(`can't multiply sequence by non-int of type '${right}'`);
  const shown = inPlace ? `${op}=` : op === '**' ? '** or pow()' : op;
  return typeError(`unsupported operand type(s) for ${shown}: '${left}' and '${right}'`);
}

/** Undefined where Python code has to say. */
export function quickCompare(op: string, a: Value, b: Value): boolean | undefined {
  if (op === 'is') return identical(a, b);
  if (op === 'is not') return !identical(a, b);
  if (typeof a === 'number' && typeof b === 'number') return ordered(op, a, b);
  if (typeof a === 'string' && typeof b === 'string') return ordered(op, a, b);
  return undefined;
}

/** Small numbers and texts are one object in CPython as well. */
function identical(a: Value, b: Value): boolean {
  return a === b;
}

function ordered(
  op: string,
  x: number | string | bigint,
  y: number | string | bigint,
): boolean | undefined {
  switch (op) {
    case '==':
      return x == y; // oxlint-disable-line eqeqeq -- a bigint equals a number
    case '!=':
      return x != y; // oxlint-disable-line eqeqeq
    case '<':
      return x < y;
    case '>':
      return x > y;
    case '<=':
      return x <= y;
    case '>=':
      return x >= y;
    default:
      return undefined;
  }
}

export function* compare(vm: Vm, op: string, a: Value, b: Value): Sys<Value> {
  if (op === 'in' || op === 'not in') return (yield* contains(vm, b, a)) === (op === 'in');
  const [name, mirrored] = COMPARE[op]!;
  for (const [self, method, other] of [
    [a, name, b],
    [b, mirrored, a],
  ] as const) {
    const fn = special(self, method);
    if (fn === undefined) continue;
    const result = yield* vm.call(fn, [other]);
    if (result !== NOT_IMPLEMENTED) return result;
  }
  if (op === '!=' && (special(a, '__eq__') ?? special(b, '__eq__')) !== undefined)
    return !(yield* truth(vm, yield* compare(vm, '==', a, b)));
  if (op === '==' || op === '!=') return (yield* equal(vm, a, b)) === (op === '==');
  return yield* ordering(vm, op, a, b);
}

/** `==` that also asks the items of sequences. */
export function* equal(vm: Vm, a: Value, b: Value): Sys<boolean> {
  if (a === b) return true;
  const fn = special(a, '__eq__') ?? special(b, '__eq__');
  if (fn !== undefined) {
    const other = special(a, '__eq__') === undefined ? a : b;
    const result = yield* vm.call(fn, [other]);
    return result === NOT_IMPLEMENTED ? false : yield* truth(vm, result);
  }
  const sequences =
    (a instanceof PyList && b instanceof PyList) || (a instanceof PyTuple && b instanceof PyTuple);
  if (sequences) return yield* vm.within(equalItems(vm, a.items, b.items));
  return same(a, b);
}

function* equalItems(vm: Vm, a: readonly Value[], b: readonly Value[]): Sys<boolean> {
  if (a.length !== b.length) return false;
  for (const [i, item] of a.entries()) if (!(yield* equal(vm, item, b[i]!))) return false;
  return true;
}

function* ordering(vm: Vm, op: string, a: Value, b: Value): Sys<Value> {
  const x = asSet(a) ?? plain(a);
  const y = asSet(b) ?? plain(b);
  const m = numeric(x);
  const n = numeric(y);
  if (m !== undefined && n !== undefined) return ordered(op, m, n)!;
  if (typeof x === 'string' && typeof y === 'string') return ordered(op, x, y)!;
  const lists =
    (x instanceof PyList && y instanceof PyList) || (x instanceof PyTuple && y instanceof PyTuple);
  if (lists) {
    for (const [i, item] of x.items.entries()) {
      if (i >= y.items.length) break;
      if (!(yield* equal(vm, item, y.items[i]!)))
        return yield* vm.within(compare(vm, op, item, y.items[i]!));
    }
    return ordered(op, x.items.length, y.items.length)!;
  }
  if (x instanceof Uint8Array && y instanceof Uint8Array)
    return yield* ordering(vm, op, new PyTuple([...x]), new PyTuple([...y]));
  if (x instanceof PySet && y instanceof PySet) {
    const sizes = ordered(op, x.entries.size, y.entries.size)!;
    const [less, more] = op.startsWith('<') ? [x, y] : [y, x];
    return sizes && [...less.entries.keys()].every((key) => more.entries.has(key));
  }
  throw typeError(
    `'${op}' not supported between instances of '${typeOf(a).name}' and '${typeOf(b).name}'`,
  );
}

function* contains(vm: Vm, container: Value, item: Value): Sys<boolean> {
  const fn = special(container, '__contains__');
  if (fn !== undefined) return yield* truth(vm, yield* vm.call(fn, [item]));
  const c = plain(container);
  if (typeof c === 'string') {
    if (typeof plain(item) === 'string') return c.includes(plain(item) as string);
    throw typeError(`'in <string>' requires string as left operand, not ${typeOf(item).name}`);
  }
  if (c instanceof PyDict || c instanceof PySet) return c.entries.has(keyIn(c.entries, item));
  if (c instanceof PyView && c.kind === 'dict_keys')
    return c.of.entries.has(keyIn(c.of.entries, item));
  if (c instanceof PyRange) {
    const at = asIndex(item);
    const steps = at === undefined ? -1 : (at - c.start) / c.step;
    return Number.isInteger(steps) && steps >= 0 && steps < rangeLength(c);
  }
  const whole = bytesOf(c);
  const part = bytesOf(item);
  if (whole && part) return latinText(whole).includes(latinText(part));
  const items = itemsOf(c);
  if (items) {
    for (const each of items) if (yield* equal(vm, each, item)) return true;
    return false;
  }
  const isOpen = ['__iter__', '__getitem__'].some((name) => special(container, name) !== undefined);
  if (!isOpen && !isIterable(c))
    throw typeError(`argument of type '${typeOf(container).name}' is not iterable`);
  const it = yield* iterate(vm, container);
  for (;;) {
    const each = yield* next(vm, it);
    if (each === undefined) return false;
    if (yield* equal(vm, each, item)) return true;
  }
}

const isIterable = (v: Value) =>
  /^(generator|.*iterator|zip|map|filter|enumerate)$/.test(typeOf(v).name);

// --- subscripts

/** Start, stop and step of a slice in a sequence of that length. */
export function sliceBounds(slice: PySlice, length: number): readonly [number, number, number] {
  const step = slice.step === null ? 1 : (asIndex(slice.step) ?? 1);
  if (step === 0) throw valueError('slice step cannot be zero');
  const clamp = (v: Value, fallback: number) => {
    if (v === null) return fallback;
    const at = asIndex(v);
    if (at === undefined)
      throw typeError('slice indices must be integers or None or have an __index__ method');
    const real = at < 0 ? at + length : at;
    return step > 0
      ? Math.min(length, Math.max(0, real))
      : Math.min(length - 1, Math.max(-1, real));
  };
  const [first, last] = step > 0 ? [0, length] : [length - 1, -1];
  return [clamp(slice.start, first), clamp(slice.stop, last), step];
}

const PAIRS = /[\ud800-\udbff]/;
/** The same of a text, by characters. */
function slicedText(text: string, slice: PySlice): string {
  if (PAIRS.test(text)) return sliced(itemsOf(text) as string[], slice).join('');
  const [start, stop, step] = sliceBounds(slice, text.length);
  return step === 1 ? text.slice(start, Math.max(start, stop)) : sliced(text, slice).join('');
}
function characterAt(text: string, index: Value): Value {
  const items = PAIRS.test(text) ? itemsOf(text)! : text;
  return items[position(index, items.length, 'string')]!;
}

export function sliced<T>(items: ArrayLike<T>, slice: PySlice): T[] {
  const [start, stop, step] = sliceBounds(slice, items.length);
  const out: T[] = [];
  if (step === 1 && Array.isArray(items)) return (items as T[]).slice(start, Math.max(start, stop));
  checkItems((stop - start) / step, 1);
  if (step > 0) for (let i = start; i < stop; i += step) out.push(items[i]!);
  else for (let i = start; i > stop; i += step) out.push(items[i]!);
  return out;
}

function slicedBytes(bytes: Uint8Array, slice: PySlice): Uint8Array {
  const [start, stop, step] = sliceBounds(slice, bytes.length);
  return step === 1 ? bytes.slice(start, stop) : Uint8Array.from(sliced(bytes, slice));
}

export function byteOf(value: Value): number {
  const byte = asIndex(value);
  if (byte === undefined)
    throw typeError(`'${typeOf(value).name}' object cannot be interpreted as an integer`);
  if (byte < 0 || byte > 255) throw valueError('byte must be in range(0, 256)');
  return byte;
}

function position(index: Value, length: number, what: string): number {
  const at = asIndex(index);
  if (at === undefined)
    throw typeError(
      what === 'string'
        ? `string indices must be integers, not '${typeOf(index).name}'`
        : `${what.replace(' assignment', '')} indices must be integers or slices, not ${typeOf(index).name}`,
    );
  const real = at < 0 ? at + length : at;
  if (real < 0 || real >= length) throw raised('IndexError', `${what} index out of range`);
  return real;
}

/** Undefined where Python code has to say. */
export function quickItem(self: Value, index: Value): Value | undefined {
  const v = plain(self);
  if (special(self, '__getitem__') !== undefined) return undefined;
  if (v instanceof PyList)
    return index instanceof PySlice
      ? new PyList(sliced(v.items, index))
      : v.items[position(index, v.items.length, 'list')]!;
  if (v instanceof PyDict) {
    const found = getItem(v, index);
    if (found === undefined && self === v) throw keyError(index);
    return found;
  }
  if (v instanceof PyTuple)
    return index instanceof PySlice
      ? new PyTuple(sliced(v.items, index))
      : v.items[position(index, v.items.length, 'tuple')]!;
  if (typeof v === 'string')
    return index instanceof PySlice ? slicedText(v, index) : characterAt(v, index);
  if (v instanceof Uint8Array)
    return index instanceof PySlice
      ? slicedBytes(v, index)
      : v[position(index, v.length, 'index')]!;
  if (v instanceof PyByteArray)
    return index instanceof PySlice
      ? new PyByteArray(slicedBytes(v.items, index))
      : v.items[position(index, v.items.length, 'bytearray')]!;
  if (v instanceof PyRange && !(index instanceof PySlice))
    return v.start + position(index, rangeLength(v), 'range object') * v.step;
  return undefined;
}

export function keyError(key: Value): Error {
  const error = raised('KeyError');
  error.value.names.set('args', new PyTuple([key]));
  return error;
}

/** Types of the library that take others in brackets: `list[int]`. */
const GENERIC = new Set(
  (
    'list dict tuple set frozenset type enumerate filter map zip deque defaultdict OrderedDict Counter ChainMap UserDict ' +
    'UserList Pattern Match Queue LifoQueue PriorityQueue SimpleQueue ContextVar Token partial partialmethod ' +
    'cached_property singledispatchmethod ref WeakKeyDictionary WeakValueDictionary WeakSet Popen CompletedProcess ' +
    'Future Task chain LoggerAdapter StreamHandler mappingproxy TemporaryDirectory SpooledTemporaryFile Field Morsel'
  ).split(' '),
);
const LIBRARY =
  /^(?:_?(?:builtins|collections|re|queue|contextvars|functools|weakref|subprocess|asyncio|itertools|types)|logging|tempfile|dataclasses|http\.cookies|(?:asyncio|concurrent)\..*)$/;
const isGeneric = ({ name, module }: PyClass) => GENERIC.has(name) && LIBRARY.test(module);

export function* item(vm: Vm, self: Value, index: Value): Sys<Value> {
  const fn = special(self, '__getitem__');
  if (fn !== undefined) return yield* vm.call(fn, [index]);
  const v = plain(self);
  if (v instanceof PyDict) {
    const found = getItem(v, index);
    if (found !== undefined) return found;
    const missing = special(self, '__missing__');
    if (missing !== undefined) return yield* vm.call(missing, [index]);
    throw keyError(index);
  }
  if (v instanceof PyRange && index instanceof PySlice) {
    const [start, stop, step] = sliceBounds(index, rangeLength(v));
    return new PyRange(v.start + start * v.step, v.start + stop * v.step, v.step * step);
  }
  if (self instanceof PyClass) {
    const own = lookup(self, '__class_getitem__');
    if (own !== undefined)
      return yield* vm.call(own instanceof PyWrapper ? own.fn : own, [self, index]);
    if (!self.order.some(isGeneric)) throw typeError(`type '${self.name}' is not subscriptable`);
    return yield* vm.call(yield* lateName(vm, '$generic'), [self, index]);
  }
  throw typeError(`'${typeOf(self).name}' object is not subscriptable`);
}

export function quickSetItem(self: Value, index: Value, value: Value): boolean {
  if (special(self, '__setitem__') !== undefined) return false;
  const v = plain(self);
  if (v instanceof PyDict) {
    setItem(v, index, value);
    return true;
  }
  if (v instanceof PyList && !(index instanceof PySlice)) {
    v.items[position(index, v.items.length, 'list assignment')] = value;
    return true;
  }
  if (v instanceof PyByteArray && !(index instanceof PySlice)) {
    v.items[position(index, v.items.length, 'bytearray')] = byteOf(value);
    return true;
  }
  return false;
}

export function* setItemOf(vm: Vm, self: Value, index: Value, value: Value): Sys<Value> {
  const fn = special(self, '__setitem__');
  const v = plain(self);
  if (fn !== undefined) yield* vm.call(fn, [index, value]);
  else if ((v instanceof PyList || v instanceof PyByteArray) && index instanceof PySlice) {
    const [start, stop, step] = sliceBounds(index, v.items.length);
    const isOpen = itemsOf(value) !== undefined || value instanceof PyRange || isIterable(value);
    if (!isOpen && special(value, '__iter__') === undefined)
      throw typeError(
        step === 1 ? 'can only assign an iterable' : 'must assign iterable to extended slice',
      );
    const end = Math.max(start, stop);
    if (v instanceof PyByteArray) {
      const bytes = bytesOf(value) ?? (yield* collect(vm, value)).map(byteOf);
      if (step === 1) v.splice(start, Math.min(end, v.items.length) - start, bytes);
      else assignEach(v.items, [start, stop, step], bytes);
    } else {
      const items = yield* collect(vm, value);
      if (step !== 1) assignEach(v.items, [start, stop, step], items);
      else if (items.length <= SPREAD_MAX) v.items.splice(start, end - start, ...items);
      else v.items = concatItems(concatItems(v.items.slice(0, start), items), v.items.slice(end));
    }
  } else throw typeError(`'${typeOf(self).name}' object does not support item assignment`);
  return undefined as unknown as Value;
}

/** More arguments than this may overflow the host's stack. */
const SPREAD_MAX = 1000;

function assignEach<T>(
  to: Record<number, T>,
  [start, stop, step]: readonly [number, number, number],
  items: ArrayLike<T>,
): void {
  const places: number[] = [];
  checkItems((stop - start) / step, 0);
  for (let i = start; step > 0 ? i < stop : i > stop; i += step) places.push(i);
  if (places.length !== items.length)
    throw valueError(
      `attempt to assign sequence of size ${items.length} to extended slice of size ${places.length}`,
    );
  places.forEach((at, i) => (to[at] = items[i]!));
}

export function* deleteItem(vm: Vm, self: Value, index: Value): Sys<Value> {
  const fn = special(self, '__delitem__');
  const v = plain(self);
  if (fn !== undefined) yield* vm.call(fn, [index]);
  else if (v instanceof PyDict) {
    if (!v.entries.delete(keyIn(v.entries, index))) throw keyError(index);
  } else if (v instanceof PyList || v instanceof PyByteArray) {
    if (index instanceof PySlice) {
      const [start, stop, step] = sliceBounds(index, v.items.length);
      const stays = (_item: Value, i: number) =>
        (step > 0 ? i < start || i >= stop : i > start || i <= stop) || (i - start) % step !== 0;
      if (v instanceof PyList) v.items = v.items.filter(stays);
      else if (step === 1) v.splice(start, Math.max(0, stop - start));
      else v.items = v.items.filter(stays);
    } else
      (v instanceof PyList ? v.items : v).splice(
        position(index, v.items.length, 'list assignment'),
        1,
      );
  } else throw typeError(`'${typeOf(self).name}' object doesn't support item deletion`);
  return undefined as unknown as Value;
}
