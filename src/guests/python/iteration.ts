/** Iterators (`Objects/iterobject.c`, generators of `genobject.c`). */
import { dataLength } from './heap-size.ts';
import { checkItems } from '../../lib/base/index.ts';
import { same } from './keys.ts';
import type { Sys } from '../../linux/kernel/index.ts';
import { special } from './attributes.ts';
import { OP_NUMBERS } from './code.ts';
import type { Frame } from './frame.ts';
import { membersOf } from './set-order.ts';
import { exceptionType, plain, raised, typeError, typeOf } from './classes.ts';
import {
  PyByteArray,
  PyComplex,
  PyDict,
  PyGenerator,
  PyIterator,
  PyList,
  PyObject,
  PyRange,
  PySet,
  PyTuple,
  PyView,
  Raised,
  isSubclass,
  tuple,
  type Value,
} from './values.ts';
import type { Vm } from './vm.ts';

/** Items of a built-in container at this moment; undefined for anything else. */
export function itemsOf(value: Value): readonly Value[] | undefined {
  const v = plain(value);
  if (v instanceof PyList || v instanceof PyTuple) return v.items;
  checkItems(dataLength(v));
  if (typeof v === 'string') return [...v];
  if (v instanceof PyDict) return [...v.entries.values()].map(([key]) => key);
  if (v instanceof PySet) return membersOf(v);
  if (v instanceof PyView) return viewed(v);
  if (v instanceof Uint8Array) return [...v];
  return v instanceof PyByteArray ? [...v.items] : undefined;
}

function viewed({ kind, of }: PyView): Value[] {
  const entries = [...of.entries.values()];
  if (kind === 'dict_keys') return entries.map(([key]) => key);
  if (kind === 'dict_values') return entries.map(([, value]) => value);
  return entries.map(([key, value]) => new PyTuple([key, value]));
}

/** `iter(value)` of what needs no Python code; undefined for the rest. */
export function simpleIterator(value: Value): PyIterator | PyGenerator | undefined {
  if (value instanceof PyIterator || value instanceof PyGenerator) return value;
  if (special(value, '__iter__') !== undefined) return undefined;
  const v = plain(value);
  if (v instanceof PyList) return new PyIterator('list', v);
  if (v instanceof PyRange) return new PyIterator('range', v, null, rangeLength(v));
  const items = itemsOf(v);
  const watched = v instanceof PyView ? v.of : v instanceof PyDict || v instanceof PySet ? v : null;
  return items && new PyIterator('items', items, watched);
}

export function* iterate(vm: Vm, value: Value): Sys<Value> {
  const simple = simpleIterator(value);
  if (simple) return simple;
  const method = special(value, '__iter__');
  if (method !== undefined) return yield* vm.call(method, []);
  const indexed = special(value, '__getitem__');
  if (indexed !== undefined) return new PyIterator('indexed', [], indexed);
  throw typeError(`'${typeOf(value).name}' object is not iterable`);
}

export function isRaised(error: unknown, name: string): error is Raised {
  return error instanceof Raised && isSubclass(error.value.type, exceptionType(name));
}

export function rangeLength(range: PyRange): number {
  return Math.max(0, Math.ceil((range.stop - range.start) / range.step));
}

/** Where an iterator of a list stands that has been at its end: it stays there if the list grows. */
const OVER = 2 ** 30;

/** The next of an iterator that needs no Python code; undefined at the end, `false` if it does. */
export function simpleNext(it: PyIterator): { readonly value: Value } | undefined | false {
  const { source } = it;
  switch (it.kind) {
    case 'items': {
      const items = source as readonly Value[];
      const { fn: of } = it;
      if ((of instanceof PyDict || of instanceof PySet) && of.entries.size !== items.length)
        throw raised(
          'RuntimeError',
          `${of instanceof PyDict ? 'dictionary' : 'Set'} changed size during iteration`,
        );
      return it.at < items.length ? { value: items[it.at++]! } : undefined;
    }
    case 'list': {
      const { items } = source as PyList;
      if (it.at < items.length) return { value: items[it.at++]! };
      it.at = OVER;
      return undefined;
    }
    case 'range': {
      const range = source as PyRange;
      if (it.at >= it.end) return undefined;
      return { value: range.start + it.at++ * range.step };
    }
    default:
      return false;
  }
}

/** The next item, or undefined at the end. */
export function* next(vm: Vm, it: Value): Sys<Value | undefined> {
  if (it instanceof PyGenerator) return yield* resume(vm, it, null);
  if (it instanceof PyIterator) {
    const simple = simpleNext(it);
    if (vm.isLong()) yield* vm.breathe(0);
    return simple === false ? yield* vm.within(composed(vm, it)) : simple?.value;
  }
  const method = special(it, '__next__');
  if (method === undefined) throw typeError(`'${typeOf(it).name}' object is not an iterator`);
  try {
    return yield* vm.call(method, []);
  } catch (error) {
    if (isRaised(error, 'StopIteration')) return undefined;
    throw error;
  }
}

function* composed(vm: Vm, it: PyIterator): Sys<Value | undefined> {
  const sources = it.source as readonly Value[];
  switch (it.kind) {
    case 'callable': {
      const value = yield* vm.call(it.fn, []);
      return same(value, sources[0]!) ? undefined : value;
    }
    case 'indexed':
      try {
        return yield* vm.call(it.fn, [it.at++]);
      } catch (error) {
        if (isRaised(error, 'IndexError')) return undefined;
        throw error;
      }
    case 'enumerate': {
      const value = yield* next(vm, sources[0]!);
      return value === undefined ? undefined : tuple((sources[1] as number) + it.at++, value);
    }
    case 'filter':
      for (;;) {
        const value = yield* next(vm, sources[0]!);
        if (value === undefined) return undefined;
        const kept = it.fn === null ? value : yield* vm.call(it.fn, [value]);
        if (yield* truth(vm, kept)) return value;
      }
    default: {
      const values: Value[] = [];
      if (sources.length === 0) return undefined;
      for (const source of sources) {
        const value = yield* next(vm, source);
        if (value === undefined && it.kind === 'zip' && it.fn === true)
          yield* checkEnds(vm, sources, values.length);
        if (value === undefined) return undefined;
        values.push(value);
      }
      return it.kind === 'map' ? yield* vm.call(it.fn, values) : tuple(...values);
    }
  }
}

/** `zip(strict=True)`, where one of them has ended. */
function* checkEnds(vm: Vm, sources: readonly Value[], ended: number): Sys<void> {
  const wrong = (at: number, how: string) =>
    raised(
      'ValueError',
      `zip() argument ${at + 1} is ${how} than argument${at === 1 ? ' 1' : `s 1-${at}`}`,
    );
  if (ended > 0) throw wrong(ended, 'shorter');
  for (let i = 1; i < sources.length; i++)
    if ((yield* next(vm, sources[i]!)) !== undefined) throw wrong(i, 'longer');
}

/** Runs a generator to its next `yield`; undefined at its end. */
export function* resume(
  vm: Vm,
  generator: PyGenerator,
  sent: Value,
  error?: Raised,
): Sys<Value | undefined> {
  const inner = error && delegatedTo(generator);
  if (inner) return yield* throwThrough(vm, generator, inner, error);
  if (!wake(vm, generator, sent)) {
    if (error) throw error;
    return undefined;
  }
  const depth = vm.frames.length - 1;
  if (error) yield* vm.throwInto(depth, error);
  const value = yield* vm.nest(depth);
  return (generator.state as string) === 'over' ? undefined : value;
}

const DELEGATE = OP_NUMBERS.get('DELEGATE');
/** What a generator waits in with `yield from`. */
function delegatedTo({ state, frame }: PyGenerator): PyGenerator | undefined {
  if (state !== 'waiting') return undefined;
  const { code, at, stack, sp } = frame as Frame;
  const top = stack[sp - 1];
  return code.ops[at] === DELEGATE && top instanceof PyGenerator ? top : undefined;
}

/** An error is for the innermost first. */
function* throwThrough(
  vm: Vm,
  generator: PyGenerator,
  inner: PyGenerator,
  error: Raised,
): Sys<Value | undefined> {
  const frame = generator.frame as Frame;
  let left: Raised | undefined;
  try {
    const value = yield* resume(vm, inner, null, error);
    if (value !== undefined) return value;
  } catch (thrown) {
    if (!(thrown instanceof Raised)) throw thrown;
    left = thrown;
  }
  frame.pop();
  frame.at++;
  return yield* resume(vm, generator, inner.result, left);
}

/** Puts a generator's frame on the stack; false if it is over. */
export function wake(vm: Vm, generator: PyGenerator, sent: Value): boolean {
  if (generator.state === 'over') return false;
  if (generator.state === 'running') throw raised('ValueError', 'generator already executing');
  const frame = generator.frame as Frame;
  if (generator.state === 'waiting') frame.push(sent);
  generator.state = 'running';
  generator.frame = undefined;
  vm.push(frame);
  return true;
}

function* rangeItems(vm: Vm, range: PyRange): Sys<Value[]> {
  const length = rangeLength(range);
  yield* vm.claim(length * ITEM_BYTES);
  yield* vm.spend(checkItems(length, ITEM_BYTES));
  return Array.from({ length }, (_, i) => range.start + i * range.step);
}

/** An int, and its place in a list. */
const ITEM_BYTES = 36;
/** All items of anything that can be iterated. */
export function* collect(vm: Vm, value: Value): Sys<Value[]> {
  const items = special(value, '__iter__') === undefined ? itemsOf(value) : undefined;
  if (items) {
    vm.pace.allocate(items.length * 8);
    return [...items];
  }
  if (value instanceof PyRange) return yield* rangeItems(vm, value);
  const it = yield* iterate(vm, value);
  const all: Value[] = [];
  vm.collecting.add(all);
  try {
    for (;;) {
      const item = yield* next(vm, it);
      if (item === undefined) return all;
      checkItems(all.push(item), ITEM_BYTES);
      if ((all.length & 4095) === 0 || vm.pace.isOverdrawn) yield* vm.breathe(4096);
    }
  } finally {
    vm.collecting.delete(all);
  }
}

export function* truth(vm: Vm, value: Value): Sys<boolean> {
  const simple = simpleTruth(value);
  if (simple !== undefined) return simple;
  const method = special(value, '__bool__');
  if (method !== undefined) return (yield* vm.call(method, [])) === true;
  const length = special(value, '__len__');
  return length === undefined || (yield* vm.call(length, [])) !== 0;
}

/** Undefined where Python code has to say. */
export function simpleTruth(value: Value): boolean | undefined {
  if (typeof value === 'boolean') return value;
  if (value === null) return false;
  if (
    value instanceof PyObject &&
    (special(value, '__bool__') ?? special(value, '__len__')) !== undefined
  )
    return undefined;
  const v = plain(value);
  if (typeof v === 'string' || v instanceof Uint8Array) return v.length > 0;
  if (v instanceof PyByteArray) return v.items.length > 0;
  if (v instanceof PyComplex) return v.re !== 0 || v.im !== 0;
  if (typeof v === 'number' || typeof v === 'bigint') return v != 0; // oxlint-disable-line eqeqeq
  if (v instanceof PyList || v instanceof PyTuple) return v.items.length > 0;
  if (v instanceof PyDict || v instanceof PySet) return v.entries.size > 0;
  if (v instanceof PyView) return v.of.entries.size > 0;
  if (v instanceof PyRange) return rangeLength(v) > 0;
  if (typeof v === 'object' && v !== null && 'value' in v && typeof v.value === 'number')
    return v.value !== 0;
  return true;
}
