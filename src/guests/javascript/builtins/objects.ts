/** Object, Boolean and Proxy (ECMA-262, 20.1, 20.3 and 28.2). */
import type { Sys } from '../../../linux/kernel/index.ts';
import { ABSENT } from '../absent.ts';
import { className, textOf, toKey, toObject, toPrimitive, truthy } from '../conversions.ts';
import { fail } from '../fault.ts';
import { indexOf } from '../keys.ts';
import { arrayOf, collect } from '../iteration.ts';
import { copy } from '../operations-objects.ts';
import { sameValue } from '../operators.ts';
import {
  define,
  defineHidden,
  enumerableKeys,
  findProperty,
  get,
  isEnumerable,
  ownKeys,
  ownProperty,
  setItem,
  setPrototype,
} from '../properties.ts';
import { proxyKeys } from '../proxies.ts';
import { lookup } from '../reading.ts';
import { functionOf, install, native, natives, protoFor, type } from '../realm.ts';
import {
  Binding,
  JsArguments,
  JsArray,
  JsBox,
  JsBytes,
  JsDate,
  JsError,
  JsObject,
  JsProxy,
  JsRegExp,
  Slot,
  isCallable,
  type Key,
  type Native,
  type Value,
} from '../values.ts';
import type { Vm } from '../vm.ts';

export const object = (v: Value, name: string): JsObject =>
  v instanceof JsObject ? v : fail('TypeError', `${name} called on non-object`);

export function descriptor(vm: Vm, o: JsObject, key: Key): Value {
  const found = ownProperty(vm, o, key);
  if (found === ABSENT) return undefined;
  const made = new JsObject(vm.realm.protos['Object']!);
  const slot = found instanceof Slot ? found : undefined;
  if (slot?.isAccessor === true) {
    made.props.set('get', slot.get);
    made.props.set('set', slot.set);
  } else {
    made.props.set('value', slot ? slot.value : get(vm, o, key));
    made.props.set('writable', slot?.writable ?? true);
  }
  made.props.set('enumerable', slot?.enumerable ?? true);
  made.props.set('configurable', slot?.configurable ?? true);
  return made;
}

/** Whether a property that is not configurable stays what it is, or only loses its being writable. */
function stays(vm: Vm, before: Slot, about: JsObject, has: (name: string) => boolean): boolean {
  const isSame = (name: string, value: Value) =>
    !has(name) || sameValue(get(vm, about, name), value);
  if (has('configurable') && truthy(get(vm, about, 'configurable'))) return false;
  if (has('enumerable') && truthy(get(vm, about, 'enumerable')) !== before.enumerable) return false;
  if (before.isAccessor)
    return (
      !has('value') && !has('writable') && isSame('get', before.get) && isSame('set', before.set)
    );
  if (has('get') || has('set')) return false;
  if (before.writable) return true;
  return isSame('value', before.value) && !(has('writable') && truthy(get(vm, about, 'writable')));
}

const ACCESSOR_FIELDS = ['get', 'set', 'enumerable', 'configurable'] as const;
const VALUE_FIELDS = ['value', 'writable', 'enumerable', 'configurable'] as const;

/** `Object.defineProperty`; what the description leaves out stays, or is false. */
export function* defineBy(vm: Vm, o: JsObject, key: Key, about: Value): Sys<void> {
  if (!(about instanceof JsObject))
    fail('TypeError', `Property description must be an object: ${String(about)}`);
  const before = ownProperty(vm, o, key);
  const old =
    before instanceof Slot
      ? before
      : before === ABSENT || before instanceof Binding
        ? new Slot(undefined, undefined, undefined, false, false, false, false)
        : new Slot(before, undefined, undefined, false, true, true, true);
  const has = (name: string) => get(vm, about, name) !== undefined || about.props.has(name);
  if (before instanceof Slot && !before.configurable && !stays(vm, before, about, has))
    fail('TypeError', `Cannot redefine property: ${String(key)}`);
  if (before === ABSENT && !o.extensible)
    fail('TypeError', `Cannot define property ${String(key)}, object is not extensible`);
  const isAccessor = has('get') || has('set') || (old.isAccessor && !has('value'));
  const made = isAccessor
    ? new Slot(undefined, old.get, old.set, true, false, old.enumerable, old.configurable)
    : new Slot(
        old.value,
        undefined,
        undefined,
        false,
        old.writable,
        old.enumerable,
        old.configurable,
      );
  for (const name of isAccessor ? ACCESSOR_FIELDS : VALUE_FIELDS) {
    if (!has(name)) continue;
    const value = yield* lookup(vm, about, name);
    if (name === 'value') made.value = value;
    else if (name === 'get' || name === 'set') made[name] = value as JsObject | undefined;
    else made[name] = truthy(value);
  }
  const plain = made.writable && made.enumerable && made.configurable;
  const index = o instanceof JsArray ? indexOf(key) : -1;
  if (index >= 0) setItem(o as JsArray, index, made.value);
  else if (o instanceof JsArray && key === 'length') o.items.length = Number(made.value);
  else o.props.set(key, plain ? made.value : made);
}

function harden(vm: Vm, v: Value, freeze: boolean): Value {
  if (!(v instanceof JsObject)) return v;
  v.extensible = false;
  if (v instanceof JsArray) v.frozen ||= freeze;
  for (const key of v.props.keys()) {
    const found = ownProperty(vm, v, key);
    const slot =
      found instanceof Slot
        ? found
        : new Slot(found as Value, undefined, undefined, false, true, true, true);
    slot.configurable = false;
    if (freeze) slot.writable = false;
    v.props.set(key, slot);
  }
  return v;
}

function isHard(vm: Vm, v: Value, frozen: boolean): boolean {
  if (!(v instanceof JsObject)) return true;
  if (v.extensible) return false;
  return ownKeys(vm, v).every((key) => {
    const found = ownProperty(vm, v, key);
    if (!(found instanceof Slot)) return false;
    return key === 'length' || (!found.configurable && !(frozen && found.writable));
  });
}

function* keysOf(vm: Vm, v: Value): Sys<string[]> {
  const o = toObject(vm, v);
  if (!(o instanceof JsProxy)) return enumerableKeys(vm, o);
  return ((yield* proxyKeys(vm, o)) as string[] | undefined) ?? enumerableKeys(vm, o.target);
}

const STATICS = natives(
  {
    'getPrototypeOf/1': (vm, _self, [v]) => toObject(vm, v).proto,
    'setPrototypeOf/2': (_vm, _self, [v, proto]) => {
      if (proto !== null && !(proto instanceof JsObject))
        fail('TypeError', `Object prototype may only be an Object or null: ${String(proto)}`);
      if (v instanceof JsObject) setPrototype(v, proto);
      return v;
    },
    'getOwnPropertyNames/1': (vm, _self, [v]) =>
      arrayOf(
        vm,
        ownKeys(vm, toObject(vm, v)).filter((key) => typeof key === 'string'),
      ),
    'getOwnPropertySymbols/1': (vm, _self, [v]) =>
      arrayOf(
        vm,
        ownKeys(vm, toObject(vm, v)).filter((key) => typeof key === 'symbol'),
      ),
    'getOwnPropertyDescriptor/2': (vm, _self, [v, key]) =>
      descriptor(vm, toObject(vm, v), toKey(key as string)),
    'getOwnPropertyDescriptors/1': (vm, _self, [v]) => {
      const made = new JsObject(vm.realm.protos['Object']!);
      const o = toObject(vm, v);
      for (const key of ownKeys(vm, o)) made.props.set(key, descriptor(vm, o, key));
      return made;
    },
    'freeze/1': (vm, _self, [v]) => harden(vm, v, true),
    'seal/1': (vm, _self, [v]) => harden(vm, v, false),
    'preventExtensions/1': (_vm, _self, [v]) => {
      if (v instanceof JsObject) v.extensible = false;
      return v;
    },
    'isFrozen/1': (vm, _self, [v]) => isHard(vm, v, true),
    'isSealed/1': (vm, _self, [v]) => isHard(vm, v, false),
    'isExtensible/1': (_vm, _self, [v]) => v instanceof JsObject && v.extensible,
    'is/2': (_vm, _self, [a, b]) => sameValue(a, b),
    'hasOwn/2': (vm, _self, [v, key]) =>
      ownProperty(vm, toObject(vm, v), toKey(key as string)) !== ABSENT,
  },
  {
    *'keys/1'(vm, _self, [v]) {
      return arrayOf(vm, yield* keysOf(vm, v));
    },
    *'values/1'(vm, _self, [v]) {
      const items: Value[] = [];
      for (const key of yield* keysOf(vm, v)) items.push(yield* vm.get(toObject(vm, v), key));
      return arrayOf(vm, items);
    },
    *'entries/1'(vm, _self, [v]) {
      const items: Value[] = [];
      for (const key of yield* keysOf(vm, v))
        items.push(arrayOf(vm, [key, yield* vm.get(toObject(vm, v), key)]));
      return arrayOf(vm, items);
    },
    *'assign/2'(vm, _self, [to, ...sources]) {
      const target = toObject(vm, to);
      for (const from of sources) {
        if (target.props.size === 0 && !(target instanceof JsArray)) {
          yield* copy(vm, target, from, []);
          continue;
        }
        if (!(from instanceof JsObject)) continue;
        for (const key of ownKeys(vm, from))
          if (isEnumerable(vm, from, key)) yield* vm.set(target, key, yield* vm.get(from, key));
      }
      return target;
    },
    *'create/2'(vm, _self, [proto, props]) {
      if (proto !== null && !(proto instanceof JsObject))
        fail('TypeError', `Object prototype may only be an Object or null: ${String(proto)}`);
      const made = new JsObject(proto);
      if (props instanceof JsObject)
        for (const key of ownKeys(vm, props))
          if (isEnumerable(vm, props, key)) yield* defineBy(vm, made, key, get(vm, props, key));
      return made;
    },
    *'defineProperty/3'(vm, _self, [v, name, about]) {
      const o = object(v, 'Object.defineProperty');
      yield* defineBy(vm, o, toKey(yield* toPrimitive(vm, name, 'string')), about);
      return o;
    },
    *'defineProperties/2'(vm, _self, [v, props]) {
      const o = object(v, 'Object.defineProperties');
      const about = toObject(vm, props);
      for (const key of ownKeys(vm, about))
        if (isEnumerable(vm, about, key)) yield* defineBy(vm, o, key, get(vm, about, key));
      return o;
    },
    *'fromEntries/1'(vm, _self, [entries]) {
      const made = new JsObject(vm.realm.protos['Object']!);
      for (const entry of yield* collect(vm, entries)) {
        const [key, value] = yield* collect(vm, entry);
        define(made, toKey(yield* toPrimitive(vm, key, 'string')), value);
      }
      return made;
    },
  },
);

export function objectTag(vm: Vm, v: Value): string {
  if (v === undefined) return 'Undefined';
  if (v === null) return 'Null';
  const o = toObject(vm, v);
  const own = get(vm, o, Symbol.toStringTag);
  if (typeof own === 'string') return own;
  if (o instanceof JsBytes) return o.kind;
  if (isCallable(o)) return 'Function';
  if (o instanceof JsBox) return className(vm, o);
  if (o instanceof JsArguments) return 'Arguments';
  if (o instanceof JsArray) return 'Array';
  if (o instanceof JsError) return 'Error';
  if (o instanceof JsDate) return 'Date';
  return o instanceof JsRegExp ? 'RegExp' : 'Object';
}

/** `__defineGetter__` and the like: older than `Object.defineProperty`, and still used. */
function defineHalf(vm: Vm, self: Value, key: Key, half: 'get' | 'set', fn: Value): void {
  const o = toObject(vm, self);
  const name = half === 'get' ? '__defineGetter__' : '__defineSetter__';
  if (!isCallable(fn)) fail('TypeError', `Object.prototype.${name}: Expecting function`);
  const before = ownProperty(vm, o, key);
  if (before instanceof Slot && !before.configurable)
    fail('TypeError', `Cannot redefine property: ${String(key)}`);
  const old = before instanceof Slot && before.isAccessor ? before : undefined;
  const made = new Slot(undefined, old?.get, old?.set, true, false, true, true);
  made[half] = fn;
  o.props.set(key, made);
}

function findHalf(vm: Vm, self: Value, key: Key, half: 'get' | 'set'): Value {
  const found = findProperty(vm, toObject(vm, self), key);
  return found instanceof Slot && found.isAccessor ? found[half] : undefined;
}

const OBJECT = natives(
  {
    '__defineGetter__/2': (vm, self, [key, fn]) =>
      void defineHalf(vm, self, toKey(key as string), 'get', fn),
    '__defineSetter__/2': (vm, self, [key, fn]) =>
      void defineHalf(vm, self, toKey(key as string), 'set', fn),
    '__lookupGetter__/1': (vm, self, [key]) => findHalf(vm, self, toKey(key as string), 'get'),
    '__lookupSetter__/1': (vm, self, [key]) => findHalf(vm, self, toKey(key as string), 'set'),
    'hasOwnProperty/1': (vm, self, [key]) =>
      ownProperty(vm, toObject(vm, self), toKey(key as string)) !== ABSENT,
    'isPrototypeOf/1': (_vm, self, [v]) => {
      for (let o = v instanceof JsObject ? v.proto : null; o; o = o.proto)
        if (o === self) return true;
      return false;
    },
    'propertyIsEnumerable/1': (vm, self, [key]) =>
      isEnumerable(vm, toObject(vm, self), toKey(key as string)),
    'valueOf/0': (vm, self) => toObject(vm, self),
    'toString/0': (vm, self) => `[object ${objectTag(vm, self)}]`,
  },
  {
    *'toLocaleString/0'(vm, self) {
      return yield* textOf(vm, self);
    },
  },
);

const PROTO: Native = native('get __proto__', 0, (vm, self) => toObject(vm, self).proto);
const SET_PROTO: Native = native('set __proto__', 1, (_vm, self, [proto]) => {
  if (self instanceof JsObject && (proto instanceof JsObject || proto === null))
    setPrototype(self, proto);
  return undefined;
});

function booleanOf(self: Value, name: string): boolean {
  const v = self instanceof JsBox ? self.value : self;
  if (typeof v === 'boolean') return v;
  return fail('TypeError', `Boolean.prototype.${name} requires that 'this' be a Boolean`);
}
const BOOLEAN = natives({
  'toString/0': (_vm, self) => String(booleanOf(self, 'toString')),
  'valueOf/0': (_vm, self) => booleanOf(self, 'valueOf'),
});

export function installObjects(vm: Vm): void {
  const { protos, global } = vm.realm;
  const makeObject = native(
    'Object',
    1,
    (own, _self, [v], newTarget) => {
      if (newTarget && newTarget !== get(own, own.realm.global, 'Object'))
        return new JsObject(protoFor(own, newTarget, 'Object'));
      return v === undefined || v === null
        ? new JsObject(own.realm.protos['Object']!)
        : toObject(own, v);
    },
    false,
    true,
  );
  install(vm, type(vm, makeObject, { proto: protos['Object']! }), STATICS);
  install(vm, protos['Object']!, OBJECT);
  const accessors = [functionOf(vm, PROTO), functionOf(vm, SET_PROTO)] as const;
  protos['Object']!.props.set(
    '__proto__',
    new Slot(undefined, ...accessors, true, false, false, true),
  );
  const makeBoolean = native(
    'Boolean',
    1,
    (own, _self, [v], newTarget) =>
      newTarget ? new JsBox(protoFor(own, newTarget, 'Boolean'), truthy(v)) : truthy(v),
    false,
    true,
  );
  type(vm, makeBoolean);
  install(vm, protos['Boolean']!, BOOLEAN);
  const makeProxy = native(
    'Proxy',
    2,
    (own, _self, [target, handler]) => {
      if (!(target instanceof JsObject) || !(handler instanceof JsObject))
        fail('TypeError', 'Cannot create proxy with a non-object as target or handler');
      own.realm.hasProxies = true;
      return new JsProxy(target as JsObject, handler as JsObject);
    },
    false,
    true,
  );
  defineHidden(global, 'Proxy', functionOf(vm, makeProxy));
}
