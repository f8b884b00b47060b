/** Instructions that make objects, functions and classes, take them apart, and call. */
import { checkItems } from '../../lib/base/index.ts';
import type { Sys } from '../../linux/kernel/index.ts';
import { addFields, construct, invoke } from './calls.ts';
import type { Code } from './code.ts';
import { describeKey, toKey } from './conversions.ts';
import { fail, tooDeep } from './fault.ts';
import type { Frame } from './frame.ts';
import type { Handlers } from './handler.ts';
import { arrayOf, collect } from './iteration.ts';
import { define, defineHidden, isEnumerable, ownKeys } from './properties.ts';
import { proxyKeys } from './proxies.ts';
import {
  EMPTY,
  JsArguments,
  JsArray,
  JsFunction,
  JsObject,
  JsProxy,
  JsRegExp,
  Slot,
  TAIL,
  isCallable,
  type Answer,
  type Key,
  type Value,
} from './values.ts';
import type { Vm } from './vm.ts';

type CallShape = readonly [number, string];

/** V8 puts arguments on its stack, which has room for about so many. */
const ARGUMENTS_MAX = 120_000;

function callOf(vm: Vm, fn: Value, self: Value, args: readonly Value[], text: string) {
  if (args.length > ARGUMENTS_MAX) throw tooDeep();
  if (!isCallable(fn)) fail('TypeError', `${text} is not a function`);
  return invoke(vm, fn, self, args);
}

function newOf(vm: Vm, fn: Value, args: readonly Value[], text: string) {
  const isConstructor =
    isCallable(fn) &&
    !(fn instanceof JsFunction && (/arrow|method/.test(fn.code.kind) || fn.code.isAsync));
  if (!isConstructor) fail('TypeError', `${text} is not a constructor`);
  return construct(vm, fn as JsObject, args, fn as JsObject);
}

export const CALLS = {
  CALL: (vm, f, [count, text]: CallShape) => {
    const args = f.take(count);
    const fn = f.stack.pop();
    return callOf(vm, fn, f.stack.pop(), args, text);
  },
  CALL_SPREAD: (vm, f, text: string) => {
    const args = f.stack.pop() as JsArray;
    const fn = f.stack.pop();
    return callOf(vm, fn, f.stack.pop(), args.items, text);
  },
  NEW: (vm, f, [count, text]: CallShape) => {
    const args = f.take(count);
    return newOf(vm, f.stack.pop(), args, text);
  },
  NEW_SPREAD: (vm, f, text: string) => {
    const args = f.stack.pop() as JsArray;
    return newOf(vm, f.stack.pop(), args.items, text);
  },
  SUPER_CALL: (vm, f) => {
    const args = f.stack.pop() as JsArray;
    const parent = f.fn!.proto;
    if (!isCallable(parent ?? undefined))
      fail(
        'TypeError',
        `Super constructor ${String(parent)} of anonymous class is not a constructor`,
      );
    // Called without `new`, as only Node's own may be: see `enter`.
    if (!f.newTarget) return invoke(vm, parent!, f.receiver, args.items);
    return construct(vm, parent!, args.items, f.newTarget);
  },
  BIND_THIS: (vm, f) => {
    if (!f.newTarget) {
      f.stack.pop();
      f.stack.push(f.receiver);
    }
    if (f.self !== EMPTY) fail('ReferenceError', 'Super constructor may only be called once');
    f.self = f.stack[f.stack.length - 1];
    addFields(vm, f.fn!, f.self);
    return undefined;
  },
  /** All arguments; one of them; or those from there on. */
  ARGUMENTS: (vm, f, arg: readonly [number, boolean] | undefined) => {
    if (arg === undefined) {
      const made = new JsArguments(vm.realm.protos['Object']!, [...f.args]);
      defineHidden(made, Symbol.iterator, vm.realm.arrayValues);
      f.stack.push(made);
    } else f.stack.push(arg[1] ? arrayOf(vm, f.args.slice(arg[0])) : f.args[arg[0]]);
    return undefined;
  },
  CALLEE: (_vm, f) => void f.stack.push(f.fn),
  IMPORT: (vm, f) => invoke(vm, vm.realm.importer, undefined, [f.stack.pop(), f.code.source.file]),
  META: (vm, f) => invoke(vm, vm.realm.metadata, undefined, [f.code.source.file]),
} satisfies Handlers;

function functionOf(vm: Vm, f: Frame, code: Code): JsFunction {
  const { protos } = vm.realm;
  const kind = code.generates
    ? code.isAsync
      ? 'AsyncGeneratorFunction'
      : 'GeneratorFunction'
    : code.isAsync
      ? 'AsyncFunction'
      : 'Function';
  const made = new JsFunction(protos[kind]!, code, f.scope);
  vm.pace.count(2);
  if (code.kind !== 'arrow') return made;
  made.self = f.self;
  made.newTarget = f.newTarget;
  made.home = f.fn?.home;
  return made;
}

const nameOfKey = (key: Key) => (typeof key === 'symbol' ? `[${key.description ?? ''}]` : key);

/** The key of a member: written out, or on the stack. */
const keyOf = (f: Frame, fixed: string | undefined): Key =>
  fixed ?? toKey(f.stack.pop() as string | symbol);

export const FUNCTIONS = {
  FUNCTION: (vm, f, code: Code) => void f.stack.push(functionOf(vm, f, code)),
  CLASS: (vm, f, [code, hasSuper, name, start, end]: ClassShape) => {
    const { protos } = vm.realm;
    const above = hasSuper ? f.stack.pop() : undefined;
    if (hasSuper && above !== null && !isCallable(above))
      fail('TypeError', `Class extends value ${describeKey(above)} is not a constructor or null`);
    const aboveProto = above instanceof JsObject ? prototypeOf(above) : null;
    const proto = new JsObject(hasSuper ? aboveProto : protos['Object']!);
    const made = new JsFunction(
      above instanceof JsObject ? above : protos['Function']!,
      code,
      f.scope,
    );
    made.name = name.startsWith('\0') ? '' : name;
    made.span = [start, end];
    made.home = proto;
    made.props.set('prototype', new Slot(proto, undefined, undefined, false, false, false, false));
    defineHidden(proto, 'constructor', made);
    f.stack.push(made, proto);
    return undefined;
  },
  METHOD: (vm, f, [fixed, code, enumerable, depth]: MethodShape) => {
    const key = keyOf(f, fixed);
    const target = f.stack[f.stack.length - 1 - depth] as JsObject;
    const made = functionOf(vm, f, code);
    made.home = target;
    if (fixed === undefined) made.name = nameOfKey(key);
    if (enumerable) define(target, key, made);
    else defineHidden(target, key, made);
    return undefined;
  },
  ACCESSOR: (vm, f, [fixed, code, kind, enumerable, depth]: AccessorShape) => {
    const key = keyOf(f, fixed);
    const target = f.stack[f.stack.length - 1 - depth] as JsObject;
    const made = functionOf(vm, f, code);
    made.home = target;
    made.name = `${kind} ${nameOfKey(key)}`;
    const before = target.props.get(key);
    const slot =
      before instanceof Slot && before.isAccessor
        ? before
        : new Slot(undefined, undefined, undefined, true, false, enumerable, true);
    slot[kind] = made;
    target.props.set(key, slot);
    return undefined;
  },
  /** Of a class: for each new object, or for the class itself at once. */
  FIELDS: (vm, f, [code, isStatic]: readonly [Code, boolean]) => {
    const [type, proto] = f.stack.slice(-2) as [JsFunction, JsObject];
    const made = functionOf(vm, f, code);
    made.home = isStatic ? type : proto;
    if (!isStatic) {
      type.fields = made;
      return undefined;
    }
    const work = invoke(vm, made, type, []);
    vm.frame.silent = true;
    return work;
  },
} satisfies Handlers;

type ClassShape = readonly [Code, boolean, string, number, number];
type MethodShape = readonly [string | undefined, Code, boolean, number];
type AccessorShape = readonly [string | undefined, Code, 'get' | 'set', boolean, number];

function prototypeOf(type: JsObject): JsObject | null {
  const found = type.props.get('prototype');
  const value = found instanceof Slot ? found.value : found;
  return value instanceof JsObject ? value : null;
}

export const DISPLAYS = {
  OBJECT: (vm, f) => {
    vm.pace.count(1);
    f.stack.push(new JsObject(vm.realm.protos['Object']!));
    return undefined;
  },
  ARRAY: (vm, f, count: number) => void f.stack.push(arrayOf(vm, f.take(count))),
  APPEND: (vm, f) => {
    const value = f.stack.pop();
    vm.pace.count(0.25);
    (f.stack[f.stack.length - 1] as JsArray).items.push(value);
    return undefined;
  },
  HOLE: (_vm, f) => void (f.stack[f.stack.length - 1] as JsArray).items.push(EMPTY),
  SPREAD: (vm, f, text: string) => spread(vm, f.stack.pop(), text),
  DEFINE: (vm, f, key: string) => {
    const value = f.stack.pop();
    const o = f.stack[f.stack.length - 1] as JsObject;
    vm.pace.count(0.5);
    if (key !== '__proto__') define(o, key, value);
    else if (value instanceof JsObject || value === null) o.proto = value;
    return undefined;
  },
  DEFINE_ITEM: (_vm, f) => {
    const value = f.stack.pop();
    const key = toKey(f.stack.pop() as string);
    if (value instanceof JsFunction && value.name === undefined && value.code.name === '')
      value.name = nameOfKey(key);
    define(f.stack[f.stack.length - 1] as JsObject, key, value);
    return undefined;
  },
  COPY: (vm, f) => {
    const from = f.stack.pop();
    return copy(vm, f.stack[f.stack.length - 1] as JsObject, from, []);
  },
  REST: (vm, f, without: readonly string[]) => rest(vm, f.stack.pop(), without),
  REGEXP: (vm, f, [source, flags]: readonly [string, string]) =>
    void f.stack.push(new JsRegExp(vm.realm.protos['RegExp']!, source, flags)),
  TAGGED: (vm, f, [strings, raw]: readonly [readonly Value[], readonly string[]]) => {
    const made = arrayOf(vm, [...strings]);
    defineHidden(made, 'raw', arrayOf(vm, [...raw]));
    f.stack.push(made);
    return undefined;
  },
  CHECK_OBJECT: (_vm, f, [hint, text]: readonly [string | undefined, string]) => {
    const v = f.stack[f.stack.length - 1];
    if (v !== undefined && v !== null) return undefined;
    if (text === '\0' && hint !== undefined)
      fail('TypeError', `Cannot read properties of ${String(v)} (reading '${hint}')`);
    const what = `'${text === '' ? String(v) : text}' as it is ${String(v)}.`;
    return fail(
      'TypeError',
      hint === undefined
        ? `Cannot destructure ${what}`
        : `Cannot destructure property '${hint}' of ${what}`,
    );
  },
  /** What is gone through, as an array; at most so many items. */
  DRAIN: (vm, f, [limit, text]: readonly [number, string]) => {
    const v = f.stack[f.stack.length - 1];
    if (v instanceof JsArray && v.proto === vm.realm.protos['Array']) return undefined;
    f.stack.pop();
    return drain(vm, v, limit < 0 ? Infinity : limit, text.replace('\0', ''));
  },
  SLICE: (vm, f, from: number) =>
    void f.stack.push(arrayOf(vm, (f.stack.pop() as JsArray).items.slice(from))),
} satisfies Handlers;

function* drain(vm: Vm, v: Value, limit: number, text: string): Sys<Value> {
  return arrayOf(vm, yield* collect(vm, v, text, limit));
}

function* spread(vm: Vm, v: Value, text: string): Sys<Answer> {
  const target = vm.frame.stack[vm.frame.stack.length - 1] as JsArray;
  const items = yield* collect(vm, v, text);
  checkItems(target.items.length + items.length);
  vm.pace.allocate(8 * items.length);
  for (const item of items) target.items.push(item);
  return TAIL;
}

/** Own enumerable properties, getters worked out. */
export function* copy(vm: Vm, to: JsObject, from: Value, without: readonly Key[]): Sys<Answer> {
  if (typeof from === 'string')
    for (let i = 0; i < from.length; i++) define(to, String(i), from[i]);
  if (!(from instanceof JsObject)) return TAIL;
  const isProxy = from instanceof JsProxy;
  const keys = isProxy
    ? ((yield* proxyKeys(vm, from)) ?? ownKeys(vm, from.target))
    : ownKeys(vm, from);
  for (const key of keys) {
    if (without.includes(key) || (!isProxy && !isEnumerable(vm, from, key))) continue;
    const found = from.props.get(key);
    const plain = found !== undefined && !(found instanceof Slot);
    define(to, key, plain ? (found as Value) : yield* vm.get(from, key));
  }
  return TAIL;
}

function* rest(vm: Vm, from: Value, without: readonly string[]): Sys<Value> {
  const made = new JsObject(vm.realm.protos['Object']!);
  yield* copy(vm, made, from, without);
  return made;
}
