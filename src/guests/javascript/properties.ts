/**
 * Properties of objects: own ones, those of the chain of prototypes, and what arrays, functions, strings
 * and byte arrays have without storing it.
 */
import { checkItems } from '../../lib/base/index.ts';
import { ABSENT, type Absent } from './absent.ts';
import { indexOf, inOrder, isHidden } from './keys.ts';
import { bytesItem, setBytesItem } from './byte-items.ts';
import { fail } from './fault.ts';
import {
  Binding,
  EMPTY,
  JsArray,
  JsBound,
  JsBox,
  JsBytes,
  JsFunction,
  JsNative,
  JsObject,
  Slot,
  type Key,
  type Property,
  type Value,
} from './values.ts';
import type { Vm } from './vm.ts';

const slot = (value: Value, writable: boolean, enumerable: boolean, configurable: boolean) =>
  new Slot(value, undefined, undefined, false, writable, enumerable, configurable);

/** An own property as it is kept: a value, or a slot where it is not an ordinary one. */
export function ownProperty(vm: Vm, o: JsObject, key: Key): Property | Absent {
  const { stored } = o;
  if (stored) {
    const found = stored.get(key);
    if (found !== undefined || stored.has(key)) return found;
  }
  if (!o.isMore) return ABSENT;
  if (o instanceof JsArray) {
    if (key === 'length') return slot(o.items.length, !o.frozen, false, false);
    const index = indexOf(key);
    const item = index < 0 || index >= o.items.length ? EMPTY : o.items[index]!;
    if (item === EMPTY) return ABSENT;
    return o.frozen ? slot(item, false, true, false) : item;
  }
  if (o instanceof JsFunction || o instanceof JsNative || o instanceof JsBound)
    return functionProperty(vm, o, key);
  if (o instanceof JsBytes) {
    const index = indexOf(key);
    return index < 0 || index >= o.length ? ABSENT : bytesItem(o, index);
  }
  if (o instanceof JsBox && typeof o.value === 'string') {
    const text = o.value;
    if (key === 'length') return slot(text.length, false, false, false);
    const index = indexOf(key);
    if (index >= 0 && index < text.length) return slot(text[index], false, true, false);
  }
  return ABSENT;
}

/** `name`, `length` and `prototype` are made when somebody asks for them. */
function functionProperty(vm: Vm, o: JsFunction | JsNative | JsBound, key: Key): Property | Absent {
  // Deleted, or hidden by a static method.
  if (key === 'name') return slot(functionName(o), false, false, true);
  if (key === 'length') {
    if (o instanceof JsFunction) return slot(o.code.length, false, false, true);
    if (o instanceof JsNative) return slot(o.native.length, false, false, true);
    return slot(o.length, false, false, true);
  }
  if (key !== 'prototype' || !(o instanceof JsFunction)) return ABSENT;
  const { kind, generates, isAsync } = o.code;
  if (generates) {
    const base = isAsync ? 'AsyncGenerator' : 'Generator';
    o.props.set(key, slot(new JsObject(vm.realm.protos[base]!), true, false, false));
  } else if (kind === 'function' && !isAsync) {
    const proto = new JsObject(vm.realm.protos['Object']!);
    proto.props.set('constructor', slot(o, true, false, true));
    o.props.set(key, slot(proto, true, false, false));
  } else return ABSENT;
  return o.props.get(key);
}

export function functionName(o: JsObject): string {
  if (o instanceof JsFunction) return o.name ?? o.code.name;
  if (o instanceof JsNative) return o.native.name;
  if (o instanceof JsBound) return o.name;
  return '';
}

/** A property along the chain of prototypes. */
export function findProperty(vm: Vm, start: JsObject, key: Key): Property | Absent {
  for (let o: JsObject | null = start; o; o = o.proto) {
    const found = o.stored?.get(key);
    if (found !== undefined) return found;
    const own = ownProperty(vm, o, key);
    if (own !== ABSENT) return own;
  }
  return ABSENT;
}

export function readBinding({ scope, at }: Binding): Value {
  const value = scope.vars[at];
  if (value === EMPTY)
    fail('ReferenceError', `Cannot access '${scope.names[at]!}' before initialization`);
  return value;
}

/**
 * The value of a property for our own code, which may not wait: where a getter would have to run, that
 * is `vm.get`.
 */
export function get(vm: Vm, o: JsObject, key: Key): Value {
  const found = findProperty(vm, o, key);
  if (found === ABSENT) return undefined;
  if (found instanceof Slot) return found.value;
  return found instanceof Binding ? readBinding(found) : found;
}

/** A new property, or an ordinary one replaced: what literals do. */
export function define(o: JsObject, key: Key, value: Value): void {
  if (o instanceof JsArray) {
    const index = indexOf(key);
    if (index >= 0) {
      setItem(o, index, value);
      return;
    }
  }
  o.props.set(key, value);
}

/** Not enumerable: methods and what belongs to the language. */
export function defineHidden(o: JsObject, key: Key, value: Value): void {
  o.props.set(key, slot(value, true, false, true));
}

function grow(items: Value[], length: number): void {
  const from = items.length;
  items.length = length;
  items.fill(EMPTY, from);
}

export function setItem(o: JsArray, index: number, value: Value): void {
  const { items } = o;
  // Holes take no memory in V8.
  checkItems(index + 1, 0);
  if (index > items.length) grow(items, index);
  items[index] = value;
}

/** False where it may not be. A setter is answered instead, for the caller to run. */
export function set(
  vm: Vm,
  o: JsObject,
  key: Key,
  value: Value,
  receiver: JsObject = o,
): boolean | JsObject {
  const own = ownProperty(vm, o, key);
  if (own !== ABSENT && !(own instanceof Slot) && !(own instanceof Binding)) {
    if (receiver === o) {
      put(o, key, value);
      return true;
    }
  }
  const found = own === ABSENT && o.proto ? findProperty(vm, o.proto, key) : own;
  if (found instanceof Binding) return false;
  if (found instanceof Slot) {
    if (found.isAccessor) return found.set ?? false;
    if (!found.writable) return false;
    if (own !== ABSENT && receiver === o) {
      if (o instanceof JsArray && key === 'length') return setLength(o, value);
      // A virtual one (a function's name) is stored from now on.
      o.props.set(key, found);
      found.value = value;
      return true;
    }
  }
  if (!receiver.extensible) return false;
  if (receiver !== o) {
    const there = ownProperty(vm, receiver, key);
    if (there instanceof Slot) {
      if (!there.writable) return false;
      there.value = value;
      return true;
    }
  }
  put(receiver, key, value);
  return true;
}

function put(o: JsObject, key: Key, value: Value): void {
  const index = o instanceof JsArray || o instanceof JsBytes ? indexOf(key) : -1;
  if (index < 0) o.props.set(key, value);
  else if (o instanceof JsBytes) setBytesItem(o, index, value);
  else setItem(o as JsArray, index, value);
}

function setLength(o: JsArray, value: Value): boolean {
  const length = Number(value);
  if (!Number.isInteger(length) || length < 0 || length > 4294967295)
    fail('RangeError', 'Invalid array length');
  checkItems(length, 0);
  if (length < o.items.length) o.items.length = length;
  else grow(o.items, length);
  return true;
}

/** A chain of prototypes has an end. */
export function setPrototype(o: JsObject, proto: JsObject | null): void {
  for (let at = proto; at; at = at.proto) if (at === o) fail('TypeError', 'Cyclic __proto__ value');
  o.proto = proto;
}

/** False where it may not go. */
export function remove(vm: Vm, o: JsObject, key: Key): boolean {
  const found = ownProperty(vm, o, key);
  if (found === ABSENT) return true;
  if (found instanceof Slot && !found.configurable) return false;
  if (o instanceof JsArray) {
    const index = indexOf(key);
    if (index >= 0) {
      o.items[index] = EMPTY;
      return true;
    }
  }
  o.props.delete(key);
  return true;
}

export function has(vm: Vm, o: JsObject, key: Key): boolean {
  return findProperty(vm, o, key) !== ABSENT;
}

/** All own names in their order, hidden ones left out. */
export function ownKeys(vm: Vm, o: JsObject): Key[] {
  const keys: Key[] = [];
  const virtual: string[] = [];
  if (o instanceof JsArray) {
    for (let i = 0; i < o.items.length; i++) if (o.items[i] !== EMPTY) keys.push(String(i));
    virtual.push('length');
  } else if (o instanceof JsBytes) {
    for (let i = 0; i < o.length; i++) keys.push(String(i));
  } else if (o instanceof JsBox && typeof o.value === 'string') {
    for (let i = 0; i < o.value.length; i++) keys.push(String(i));
    virtual.push('length');
  } else if (o instanceof JsFunction || o instanceof JsNative || o instanceof JsBound) {
    virtual.push('length', 'name', 'prototype');
  }
  for (const key of virtual)
    if (!o.props.has(key) && ownProperty(vm, o, key) !== ABSENT) keys.push(key);
  if (!o.stored) return keys;
  const more: Key[] = [];
  // To look for a function's prototype has just made it.
  const isTold = (key: Key) => virtual.includes('prototype') && keys.includes(key);
  for (const key of o.props.keys()) if (!isHidden(key) && !isTold(key)) more.push(key);
  return keys.length === 0 ? inOrder(more) : [...keys, ...inOrder(more)];
}

export function isEnumerable(vm: Vm, o: JsObject, key: Key): boolean {
  const found = ownProperty(vm, o, key);
  return found instanceof Slot ? found.enumerable : found !== ABSENT;
}

/** What `Object.keys` and loops go through. */
export function enumerableKeys(vm: Vm, o: JsObject): string[] {
  return ownKeys(vm, o).filter(
    (key): key is string => typeof key === 'string' && isEnumerable(vm, o, key),
  );
}
