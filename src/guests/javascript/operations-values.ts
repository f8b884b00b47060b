/** Instructions for variables, properties and operators. */
import { bigintBytes } from '../interpreter/heap.ts';
import type { Sys } from '../../linux/kernel/index.ts';
import { quickSetItem, quickItem } from './items.ts';
import { ABSENT } from './absent.ts';
import type { WithUse } from './assembler.ts';
import {
  describeKey,
  toKey,
  toNumber,
  toObject,
  toPrimitive,
  typeOf,
  textOf,
  toText,
} from './conversions.ts';
import { fail } from './fault.ts';
import { COMPUTED } from './missing-names.ts';
import { newerProperty } from './newer-names.ts';
import type { Frame } from './frame.ts';
import type { Handlers } from './handler.ts';
import { isHidden } from './keys.ts';
import { binary, joined, quickBinary, quickUnary, unary } from './operators.ts';
import { findProperty, get, has, remove } from './properties.ts';
import { proxyDelete } from './proxies.ts';
import { read, write } from './reading.ts';
import {
  EMPTY,
  JsObject,
  JsProxy,
  Slot,
  TAIL,
  type Answer,
  type Key,
  type Scope,
  type Value,
} from './values.ts';
import type { Vm } from './vm.ts';

function scopeAt(frame: Frame, hops: number): Scope {
  let { scope } = frame;
  for (let i = 0; i < hops; i++) scope = scope.outer!;
  return scope;
}

function tooEarly(scope: Scope, at: number): never {
  return fail('ReferenceError', `Cannot access '${scope.names[at]!}' before initialization`);
}

function push(f: Frame, value: Value): undefined {
  f.stack.push(value);
  return undefined;
}

/** Uses a property of a `with`'s object, and goes on behind what is done with a variable; or does nothing. */
function* inWith(
  vm: Vm,
  f: Frame,
  o: JsObject,
  { end, name, use }: { end: number; name: string; use: WithUse },
): Sys<Answer> {
  if (!(yield* vm.has(o, name))) return TAIL;
  f.at = end;
  if (use === 'store') {
    yield* vm.set(o, name, f.stack.pop());
    return TAIL;
  }
  if (use === 'method') f.stack.push(o);
  return yield* vm.get(o, name);
}

/** Modules of Node that are global names are loaded when somebody asks for them. */
function* typeOfGlobal(vm: Vm, name: string): Sys<Value> {
  return typeOf(yield* vm.get(vm.realm.global, name));
}

export const VARIABLES = {
  CONST: (_vm, f, value: Value) => push(f, value),
  POP: (_vm, f) => void f.stack.pop(),
  DUP: (_vm, f) => push(f, f.stack[f.stack.length - 1]),
  DUP2: (_vm, f) => void f.stack.push(...f.stack.slice(-2)),
  SWAP: (_vm, f) => {
    const b = f.stack.pop();
    const a = f.stack.pop();
    f.stack.push(b, a);
    return undefined;
  },
  /** a b c -> c a b */
  ROT3: (_vm, f) => {
    const [a, b, c] = f.take(3);
    f.stack.push(c, a, b);
    return undefined;
  },
  /** a b c d -> d a b c */
  ROT4: (_vm, f) => {
    const [a, b, c, d] = f.take(4);
    f.stack.push(d, a, b, c);
    return undefined;
  },
  LOCAL: (_vm, f, at: number) => {
    const value = f.scope.vars[at];
    if (value === EMPTY) tooEarly(f.scope, at);
    f.stack.push(value);
    return undefined;
  },
  SET_LOCAL: (_vm, f, at: number) => {
    if (f.scope.vars[at] === EMPTY) tooEarly(f.scope, at);
    f.scope.vars[at] = f.stack.pop();
    return undefined;
  },
  INIT_LOCAL: (_vm, f, at: number) => {
    f.scope.vars[at] = f.stack.pop();
    return undefined;
  },
  OUTER: (_vm, f, [hops, at]: readonly [number, number]) => {
    const scope = scopeAt(f, hops);
    const value = scope.vars[at];
    if (value === EMPTY) tooEarly(scope, at);
    f.stack.push(value);
    return undefined;
  },
  SET_OUTER: (_vm, f, [hops, at]: readonly [number, number]) => {
    const scope = scopeAt(f, hops);
    if (scope.vars[at] === EMPTY) tooEarly(scope, at);
    scope.vars[at] = f.stack.pop();
    return undefined;
  },
  INIT_OUTER: (_vm, f, [hops, at]: readonly [number, number]) => {
    scopeAt(f, hops).vars[at] = f.stack.pop();
    return undefined;
  },
  GLOBAL: (vm, _f, name: string) => {
    const { global } = vm.realm;
    if (findProperty(vm, global, name) === ABSENT && !newerProperty(vm, global, name))
      fail('ReferenceError', `${name} is not defined`);
    return read(vm, global, name);
  },
  SET_GLOBAL: (vm, f, [name, strict]: readonly [string, boolean]) => {
    const { global } = vm.realm;
    if (strict && findProperty(vm, global, name) === ABSENT)
      fail('ReferenceError', `${name} is not defined`);
    return write(vm, global, name, f.stack.pop(), strict);
  },
  TYPEOF_GLOBAL: (vm, f, name: string) => {
    const found = findProperty(vm, vm.realm.global, name);
    if (found instanceof Slot && found.isAccessor) return typeOfGlobal(vm, name);
    return push(f, typeOf(get(vm, vm.realm.global, name)));
  },
  IN_WITH: (vm, f, [end, name, use]: readonly [number, string, WithUse]) =>
    inWith(vm, f, f.stack.pop() as JsObject, { end, name, use }),
  TO_OBJECT: (vm, f) => push(f, toObject(vm, f.stack.pop())),
  /** A live binding of another module: that one's namespace is on the stack. */
  IMPORTED: (vm, f, [from, name]: readonly [string, string]) => {
    const module = f.stack.pop();
    if (!(module instanceof JsObject))
      fail('ReferenceError', `Cannot access '${name}' before initialization`);
    return from === '*' ? push(f, module) : read(vm, module as JsObject, from, name);
  },
  THIS: (_vm, f) => {
    if (f.self === EMPTY)
      fail(
        'ReferenceError',
        "Must call super constructor in derived class before accessing 'this' or returning from derived constructor",
      );
    f.stack.push(f.self);
    return undefined;
  },
  NEW_TARGET: (_vm, f) => push(f, f.newTarget),
} satisfies Handlers;

/** Says in V8's words what has no such property. */
function* slowItem(vm: Vm, o: Value, index: Value, keep: boolean): Sys<typeof TAIL> {
  if (o === undefined || o === null) {
    const name = o === null ? 'null' : 'undefined';
    fail('TypeError', `Cannot read properties of ${name} (reading '${describeKey(index)}')`);
  }
  const key = toKey(yield* toPrimitive(vm, index, 'string'));
  if (keep) vm.frame.stack.push(o);
  const value = yield* vm.get(o, key);
  vm.frame.stack.push(value);
  return TAIL;
}

function* slowSetItem(vm: Vm, o: Value, index: Value, value: Value, strict: boolean) {
  const key = toKey(yield* toPrimitive(vm, index, 'string'));
  const work = write(vm, o, key, value, strict);
  if (work) yield* work;
  return TAIL as typeof TAIL;
}

function missingPrivate(vm: Vm, o: Value, key: string): void {
  if (isHidden(key) && (!(o instanceof JsObject) || findProperty(vm, o, key) === ABSENT))
    fail(
      'TypeError',
      `Cannot read private member ${key.slice(1)} from an object whose class did not declare it`,
    );
}

export const PROPERTIES = {
  GET: (vm, f, key: string) => {
    const o = f.stack.pop();
    if (key.charCodeAt(0) === 0) missingPrivate(vm, o, key);
    return read(vm, o, key, key);
  },
  GET_METHOD: (vm, f, key: string) => {
    const o = f.stack[f.stack.length - 1];
    if (key.charCodeAt(0) === 0) missingPrivate(vm, o, key);
    return read(vm, o, key, key);
  },
  GET_ITEM: (vm, f) => {
    const index = f.stack.pop();
    const o = f.stack.pop();
    const quick = quickItem(o, index);
    if (quick !== ABSENT) return push(f, quick);
    if (index instanceof JsObject || o === undefined || o === null)
      return slowItem(vm, o, index, false);
    return read(vm, o, toKey(index), COMPUTED);
  },
  GET_ITEM_METHOD: (vm, f) => {
    const index = f.stack.pop();
    if (index instanceof JsObject) return slowItem(vm, f.stack.pop(), index, true);
    return read(vm, f.stack[f.stack.length - 1], toKey(index), COMPUTED);
  },
  /** object value -> value */
  SET: (vm, f, key: string) => {
    const value = f.stack.pop();
    const o = f.stack.pop();
    f.stack.push(value);
    return write(vm, o, key, value, f.code.strict);
  },
  SET_ITEM: (vm, f) => {
    const value = f.stack.pop();
    const index = f.stack.pop();
    const o = f.stack.pop();
    f.stack.push(value);
    if (quickSetItem(o, index, value)) return undefined;
    if (index instanceof JsObject) return slowSetItem(vm, o, index, value, f.code.strict);
    return write(vm, o, toKey(index), value, f.code.strict);
  },
  DELETE: (vm, f, strict: boolean) => {
    const index = f.stack.pop();
    const o = f.stack.pop();
    return removal(vm, o, index, strict);
  },
  SUPER_GET: (vm, f) => superGet(vm, f, f.stack.pop()),
  TO_KEY: (vm, f) => {
    const key = f.stack[f.stack.length - 1];
    if (!(key instanceof JsObject)) return undefined;
    f.stack.pop();
    return toPrimitive(vm, key, 'string');
  },
} satisfies Handlers;

function* removal(vm: Vm, o: Value, index: Value, strict: boolean): Sys<Value> {
  const key = toKey(yield* toPrimitive(vm, index, 'string'));
  const target = toObject(vm, o);
  if (target instanceof JsProxy) {
    const done = yield* proxyDelete(vm, target, key);
    return done ?? remove(vm, target.target, key);
  }
  if (remove(vm, target, key)) return true;
  if (strict) fail('TypeError', `Cannot delete property '${String(key)}' of #<Object>`);
  return false;
}

/** `super.key`: from the class above, with the same `this`, which lies below and is dropped. */
function* superGet(vm: Vm, f: Frame, index: Value): Sys<Value> {
  const self = f.stack.pop();
  const key: Key = toKey(yield* toPrimitive(vm, index, 'string'));
  const above = f.fn?.home?.proto;
  if (!above) return undefined;
  const found = findProperty(vm, above, key);
  if (found === ABSENT) return undefined;
  if (!(found instanceof Slot) || !found.isAccessor) return get(vm, above, key);
  return found.get ? yield* vm.call(found.get, self, []) : undefined;
}

/** a b -> a op b */
function operate(vm: Vm, f: Frame, op: string) {
  const b = f.stack.pop();
  const a = f.stack.pop();
  const quick = quickBinary(op, a, b);
  if (typeof quick === 'string') {
    const first = typeof a === 'string' ? a.length : 0;
    vm.pace.join(first, quick.length - first);
  } else if (typeof quick === 'bigint') vm.pace.allocate(bigintBytes(quick));
  if (quick === undefined) {
    const isPlain = !vm.realm.hasProxies || (typeof a === 'string' && isHidden(a));
    if (op === 'in' && isPlain && b instanceof JsObject && !(a instanceof JsObject))
      return push(f, has(vm, b, toKey(a)));
    return binary(vm, op, a, b);
  }
  f.stack.push(quick);
  return undefined;
}

export const OPERATORS = {
  ...Object.fromEntries(
    [
      'ADD',
      'SUBTRACT',
      'MULTIPLY',
      'DIVIDE',
      'REMAINDER',
      'LESS',
      'GREATER',
      'AT_MOST',
      'AT_LEAST',
      'SAME',
      'OTHER',
      'BIT_AND',
      'BIT_OR',
      'BINARY',
    ].map((name) => [name, operate]),
  ),
  NOT: (_vm, f) => push(f, !f.stack.pop()),
  UNARY: (vm, f, op: string) => {
    const v = f.stack.pop();
    if (op === 'void') return push(f, undefined);
    return v instanceof JsObject ? unary(vm, op, v) : push(f, quickUnary(op, v));
  },
  /** For `++`: a number or a bigint. */
  NUMERIC: (vm, f) => {
    const v = f.stack[f.stack.length - 1];
    if (typeof v === 'number' || typeof v === 'bigint') return undefined;
    f.stack.pop();
    return v instanceof JsObject ? unary(vm, '+', v) : push(f, toNumber(v));
  },
  STEP: (_vm, f, by: number) => {
    const v = f.stack.pop();
    return push(f, typeof v === 'bigint' ? v + BigInt(by) : (v as number) + by);
  },
  TYPEOF: (_vm, f) => push(f, typeOf(f.stack.pop())),
  TEMPLATE: (vm, f, count: number) => {
    const parts = f.take(count);
    let text = '';
    for (const part of parts) {
      if (part instanceof JsObject) return slowTemplate(vm, parts);
      text = joined(text, typeof part === 'string' ? part : toText(part));
    }
    vm.pace.allocate(text.length >> 2);
    f.stack.push(text);
    return undefined;
  },
} satisfies Handlers;

function* slowTemplate(vm: Vm, parts: readonly Value[]): Sys<Value> {
  let text = '';
  for (const part of parts) text = joined(text, yield* textOf(vm, part));
  return text;
}
