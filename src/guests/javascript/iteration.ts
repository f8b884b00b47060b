/** Going through things: arrays, strings, maps and byte arrays at once, all else by its `next`. */
import { checkItems } from '../../lib/base/index.ts';
import type { Sys } from '../../linux/kernel/index.ts';
import { ABSENT } from './absent.ts';
import { bytesItem } from './byte-items.ts';
import { className, objectFor } from './conversions.ts';
import { fail } from './fault.ts';
import { findProperty, get } from './properties.ts';
import {
  EMPTY,
  JsArray,
  JsBytes,
  JsIterator,
  JsMap,
  JsObject,
  Slot,
  isCallable,
  type Value,
} from './values.ts';
import type { Vm } from './vm.ts';

export const OVER: unique symbol = Symbol('over');

export const arrayOf = (vm: Vm, items: Value[]): JsArray => {
  vm.pace.allocate(8 * checkItems(items.length));
  vm.pace.count(1);
  return new JsArray(vm.realm.protos['Array']!, items);
};

/** What `next` answers. */
export function iterResult(vm: Vm, value: Value, done: boolean): JsObject {
  const made = new JsObject(vm.realm.protos['Object']!);
  made.props.set('value', value);
  made.props.set('done', done);
  return made;
}

function method(vm: Vm, v: Value, symbol: symbol): Value {
  const found = findProperty(vm, objectFor(vm, v, symbol), symbol);
  if (found === ABSENT) return undefined;
  return found instanceof Slot ? found.value : (found as Value);
}

/** An iterator of a built-in type, if that is how this value is gone through. */
export function quickIterator(vm: Vm, v: Value): JsIterator | undefined {
  const proto = vm.realm.protos['Iterator']!;
  if (typeof v === 'string') return new JsIterator(proto, v, 'items');
  if (v instanceof JsIterator && v.kind !== 'other') return v;
  const isOurs = v instanceof JsArray || v instanceof JsMap || v instanceof JsBytes;
  if (!isOurs || method(vm, v, Symbol.iterator) !== defaultMethod(vm, v)) return undefined;
  return new JsIterator(proto, v, v instanceof JsMap && v.kind === 'Map' ? 'entries' : 'items');
}

function defaultMethod(vm: Vm, v: JsObject): Value {
  const kind = v instanceof JsMap ? v.kind : v instanceof JsBytes ? 'Uint8Array' : 'Array';
  return method(vm, vm.realm.protos[kind]!, Symbol.iterator);
}

export function* iteratorOf(vm: Vm, v: Value, isAsync: boolean, text: string): Sys<JsIterator> {
  const refuse = (): never => fail('TypeError', notIterable(v, isAsync, text));
  if (v === undefined || v === null) return refuse();
  let make = isAsync ? yield* vm.get(v, Symbol.asyncIterator) : undefined;
  make ??= yield* vm.get(v, Symbol.iterator);
  if (!isCallable(make)) return refuse();
  const found = yield* vm.call(make, v, []);
  if (!(found instanceof JsObject))
    fail('TypeError', 'Result of the Symbol.iterator method is not an object');
  if (found instanceof JsIterator && found.kind !== 'other') return found;
  const record = new JsIterator(null, found, 'other');
  record.next = yield* vm.get(found, 'next');
  return record;
}

/** V8 says it differently for spread arguments (their text begins with dots), and for its own functions. */
function notIterable(v: Value, isAsync: boolean, text: string): string {
  if (text.startsWith('...'))
    return v === undefined || v === null
      ? `${text.slice(3)} is not iterable (cannot read property undefined)`
      : 'Spread syntax requires ...iterable[Symbol.iterator] to be a function';
  if (text !== '') return `${text} is not ${isAsync ? 'async ' : ''}iterable`;
  const shown =
    v === undefined
      ? 'undefined'
      : v instanceof JsObject
        ? 'object'
        : `${v === null ? 'object' : typeof v} ${String(v)}`;
  return `${shown} is not iterable (cannot read property Symbol(Symbol.iterator))`;
}

export function describe(vm: Vm, v: Value): string {
  if (typeof v === 'string') return `"${v}"`;
  return v instanceof JsObject ? `#<${className(vm, v)}>` : String(v);
}

/** The next item of an iterator of a built-in type. */
export function advance(vm: Vm, it: JsIterator): Value | typeof OVER {
  if (it.over) return OVER;
  const { source } = it;
  let key: Value;
  let value: Value;
  if (source instanceof JsMap) {
    const entry = nextEntry(it, source);
    if (!entry) return finish(it);
    ({ key, value } = entry);
    if (source.kind === 'Set') value = key;
  } else if (typeof source === 'string') {
    if (it.at >= source.length) return finish(it);
    const text = String.fromCodePoint(source.codePointAt(it.at)!);
    it.at += text.length;
    return text;
  } else {
    const length =
      source instanceof JsArray
        ? source.items.length
        : source instanceof JsBytes
          ? source.length
          : (get(vm, source, 'length') as number);
    if (it.at >= length) return finish(it);
    key = it.at++;
    if (source instanceof JsArray) value = source.items[key as number];
    else if (source instanceof JsBytes) value = bytesItem(source, key as number);
    else value = get(vm, source, String(key as number));
    if (value === EMPTY) value = undefined;
  }
  if (it.kind === 'keys') return key;
  return it.kind === 'entries' ? arrayOf(vm, [key, value]) : value;
}

function finish(it: JsIterator): typeof OVER {
  it.over = true;
  return OVER;
}

function nextEntry(it: JsIterator, map: JsMap) {
  let entry = it.entry ?? map.head;
  while (entry.removed) entry = entry.previous!;
  const next = entry.next;
  if (next) it.entry = next;
  return next;
}

/** All items of anything that can be gone through; at most `limit` of them. */
export function* collect(vm: Vm, v: Value, text = '', limit = Infinity): Sys<Value[]> {
  const it = quickIterator(vm, v) ?? (yield* iteratorOf(vm, v, false, text));
  const items: Value[] = [];
  if (it.kind !== 'other') {
    for (let next = items.length < limit ? advance(vm, it) : OVER; next !== OVER;) {
      checkItems(items.push(next));
      next = items.length < limit ? advance(vm, it) : OVER;
    }
    return items;
  }
  vm.collecting.add(items);
  try {
    while (items.length < limit) {
      const result = yield* vm.call(it.next, it.source, []);
      if (!(result instanceof JsObject))
        fail('TypeError', `Iterator result ${describe(vm, result)} is not an object`);
      if (yield* vm.get(result, 'done')) return items;
      checkItems(items.push(yield* vm.get(result, 'value')));
    }
  } finally {
    vm.collecting.delete(items);
  }
  yield* closeIterator(vm, it);
  return items;
}

/** Tells an iterator that nobody goes on. */
export function* closeIterator(vm: Vm, it: JsIterator): Sys<void> {
  if (it.kind !== 'other' || it.over) return;
  it.over = true;
  const end = yield* vm.get(it.source, 'return');
  if (isCallable(end)) yield* vm.call(end, it.source, []);
}
