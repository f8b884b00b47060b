/** From one type to another (ECMA-262, chapter 7). What may run a program's own code is a generator. */
import type { Sys } from '../../linux/kernel/index.ts';
import { ABSENT } from './absent.ts';
import { fail } from './fault.ts';
import { findProperty } from './properties.ts';
import {
  JsArray,
  JsBox,
  JsDate,
  JsObject,
  Slot,
  isCallable,
  type Key,
  type Value,
} from './values.ts';
import type { Vm } from './vm.ts';

export type Primitive = Exclude<Value, JsObject>;

export const truthy = (v: Value): boolean => Boolean(v);

export function typeOf(v: Value): string {
  if (v === null) return 'object';
  if (v instanceof JsObject) return isCallable(v) ? 'function' : 'object';
  return typeof v;
}

/** Of what is no object. */
export function toNumber(v: Primitive): number {
  if (typeof v === 'symbol') fail('TypeError', 'Cannot convert a Symbol value to a number');
  if (typeof v === 'bigint') fail('TypeError', 'Cannot convert a BigInt value to a number');
  return Number(v);
}

export function toText(v: Primitive): string {
  if (typeof v === 'symbol') fail('TypeError', 'Cannot convert a Symbol value to a string');
  return String(v);
}

/** An object's own wish, or its `valueOf` and `toString` in the order of the hint. */
export function* toPrimitive(
  vm: Vm,
  v: Value,
  hint: 'default' | 'number' | 'string' = 'default',
): Sys<Primitive> {
  if (!(v instanceof JsObject)) return v;
  const own = yield* vm.get(v, Symbol.toPrimitive);
  if (own !== undefined && own !== null) {
    const made = yield* vm.call(own, v, [hint]);
    if (!(made instanceof JsObject)) return made;
    fail('TypeError', 'Cannot convert object to primitive value');
  }
  const asText = hint === 'string' || (hint === 'default' && v instanceof JsDate);
  for (const name of asText ? ['toString', 'valueOf'] : ['valueOf', 'toString']) {
    const method = yield* vm.get(v, name);
    if (!isCallable(method)) continue;
    const made = yield* vm.call(method, v, []);
    if (!(made instanceof JsObject)) return made;
  }
  return fail('TypeError', 'Cannot convert object to primitive value');
}

export function* numberOf(vm: Vm, v: Value): Sys<number> {
  return toNumber(v instanceof JsObject ? yield* toPrimitive(vm, v, 'number') : v);
}

export function* textOf(vm: Vm, v: Value): Sys<string> {
  if (typeof v === 'string') return v;
  return toText(v instanceof JsObject ? yield* toPrimitive(vm, v, 'string') : v);
}

/** Of a value that is no object; those go through `toPrimitive` first. */
export const toKey = (v: Primitive): Key => (typeof v === 'symbol' ? v : String(v));

/** Where properties of a value are looked up; fails for null and undefined in V8's words. */
export function objectFor(vm: Vm, v: Value, key: Key | undefined): JsObject {
  if (v instanceof JsObject) return v;
  const { protos } = vm.realm;
  switch (typeof v) {
    case 'string':
      return protos['String']!;
    case 'number':
      return protos['Number']!;
    case 'boolean':
      return protos['Boolean']!;
    case 'symbol':
      return protos['Symbol']!;
    case 'bigint':
      return protos['BigInt']!;
    default: {
      const reading = key === undefined ? '' : ` (reading '${shownKey(key)}')`;
      return fail(
        'TypeError',
        `Cannot read properties of ${v === null ? 'null' : 'undefined'}${reading}`,
      );
    }
  }
}

export const shownKey = (key: Key): string => String(key).replace(/^\0/, '');
/** A value used as a key, as V8's complaints show it. */
export const describeKey = (v: Value): string =>
  v instanceof JsArray ? '[object Array]' : v instanceof JsObject ? '#<Object>' : String(v);

export function toObject(vm: Vm, v: Value): JsObject {
  if (v instanceof JsObject) return v;
  if (v === undefined || v === null)
    fail('TypeError', 'Cannot convert undefined or null to object');
  return new JsBox(objectFor(vm, v, undefined), v);
}

/** A number from 0 to a length, as `slice` reads its arguments. */
export function relative(v: Value, length: number, fallback: number): number {
  if (v === undefined) return fallback;
  const at = Math.trunc(Number(v)) || 0;
  return at < 0 ? Math.max(0, length + at) : Math.min(at, length);
}

/** The name of the class that an object comes from, as V8 shows it. */
export function className(vm: Vm, o: JsObject): string {
  for (let at: JsObject | null = o; at; at = at.proto) {
    const found = at.props.get('constructor');
    const made = found instanceof Slot ? found.value : found;
    if (made === undefined || !(made instanceof JsObject) || !isCallable(made)) continue;
    const name = findProperty(vm, made, 'name');
    const text = name === ABSENT ? '' : name instanceof Slot ? name.value : name;
    if (typeof text === 'string' && text !== '') return text;
  }
  return 'Object';
}
