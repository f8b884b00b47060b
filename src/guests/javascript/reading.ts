/** Properties whose value may have to be worked out: getters, setters, proxies. */
import type { Sys } from '../../linux/kernel/index.ts';
import { ABSENT } from './absent.ts';
import { invoke } from './calls.ts';
import { className, objectFor, shownKey } from './conversions.ts';
import { fail } from './fault.ts';
import { newerProperty } from './newer-names.ts';
import { findProperty, readBinding, set } from './properties.ts';
import { proxyGet, proxySet } from './proxies.ts';
import { Binding, JsArray, JsObject, JsProxy, Slot, TAIL, type Key, type Value } from './values.ts';
import type { Vm } from './vm.ts';

/**
 * Pushes the property's value, or begins the call that gives it. For the machine's own instructions.
 * `written` is the name in the program's text, under which a miss is remembered.
 */
export function read(
  vm: Vm,
  v: Value,
  key: Key,
  written?: string,
): Sys<Value | typeof TAIL> | undefined {
  const { stack } = vm.frame;
  if (typeof v === 'string') {
    if (key === 'length') {
      stack.push(v.length);
      return undefined;
    }
    const index = typeof key === 'string' ? Number(key) : -1;
    if (Number.isInteger(index) && index >= 0 && index < v.length && String(index) === key) {
      stack.push(v[index]);
      return undefined;
    }
  }
  let found = findIn(vm, v, key);
  if (found === PROXY) return proxyGet(vm, v as JsObject, key, v);
  if (found === ABSENT) {
    if (written !== undefined && typeof key === 'string')
      vm.missed.set(written, { value: v, name: key });
    found = newerProperty(vm, objectFor(vm, v, key), key) ?? ABSENT;
  }
  if (found instanceof Slot) {
    if (found.isAccessor) {
      if (found.get) return invoke(vm, found.get, v, []);
      stack.push(undefined);
    } else stack.push(found.value);
  } else if (found instanceof Binding) stack.push(readBinding(found));
  else stack.push(found === ABSENT ? undefined : found);
  return undefined;
}

const PROXY = Symbol('proxy');
function findIn(vm: Vm, v: Value, key: Key) {
  const start = objectFor(vm, v, key);
  if (vm.realm.hasProxies)
    for (let o: JsObject | null = start; o; o = o.proto) if (o instanceof JsProxy) return PROXY;
  return findProperty(vm, start, key);
}

/** For our own code. */
export function* lookup(vm: Vm, v: Value, key: Key): Sys<Value> {
  if (typeof v === 'string' && key === 'length') return v.length;
  const found = findIn(vm, v, key);
  if (found === PROXY) {
    const value = yield* proxyGet(vm, v as JsObject, key, v);
    return value;
  }
  if (found === ABSENT) return undefined;
  if (found instanceof Binding) return readBinding(found);
  if (!(found instanceof Slot)) return found as Value;
  if (!found.isAccessor) return found.value;
  return found.get ? yield* vm.call(found.get, v, []) : undefined;
}

/** Answers the work where something has to run. The result of a setter is dropped. */
export function write(
  vm: Vm,
  v: Value,
  key: Key,
  value: Value,
  strict: boolean,
): Sys<typeof TAIL> | undefined {
  if (v === undefined || v === null)
    fail(
      'TypeError',
      `Cannot set properties of ${v === null ? 'null' : 'undefined'} (setting '${shownKey(key)}')`,
    );
  if (!(v instanceof JsObject)) {
    if (strict)
      fail('TypeError', `Cannot create property '${shownKey(key)}' on ${typeof v} '${String(v)}'`);
    return undefined;
  }
  if (v instanceof JsProxy) return proxySet(vm, v, key, value);
  const done = set(vm, v, key, value);
  if (done === true) return undefined;
  if (done === false) {
    if (strict) refuse(vm, v, key);
    return undefined;
  }
  return setter(vm, done, v, value);
}

function refuse(vm: Vm, o: JsObject, key: Key): never {
  const found = findProperty(vm, o, key);
  // V8 names the class only of what has no `toString` of its own.
  const isUsual =
    findProperty(vm, o, 'toString') === findProperty(vm, vm.realm.protos['Object']!, 'toString');
  const other = o instanceof JsArray ? '[object Array]' : '[object Object]';
  const what = isUsual ? `#<${className(vm, o)}>` : other;
  if (found instanceof Slot && found.isAccessor)
    fail('TypeError', `Cannot set property ${shownKey(key)} of ${what} which has only a getter`);
  if (found === ABSENT)
    fail('TypeError', `Cannot add property ${shownKey(key)}, object is not extensible`);
  return fail(
    'TypeError',
    `Cannot assign to read only property '${shownKey(key)}' of object '${what}'`,
  );
}

function* setter(vm: Vm, fn: JsObject, self: JsObject, value: Value): Sys<typeof TAIL> {
  yield* vm.call(fn, self, [value]);
  return TAIL;
}

export function* store(vm: Vm, o: JsObject, key: Key, value: Value): Sys<void> {
  const work = write(vm, o, key, value, true);
  if (work) yield* work;
}
