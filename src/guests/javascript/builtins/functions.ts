/** What functions have, and Reflect (ECMA-262, 20.2 and 28.1). */
import { checkItems } from '../../../lib/base/index.ts';
import { construct, invoke, tail } from '../calls.ts';
import { toKey, typeOf } from '../conversions.ts';
import { fail } from '../fault.ts';
import { sourceText } from '../function-text.ts';
import { arrayOf } from '../iteration.ts';
import { ordinaryInstance } from '../operators.ts';
import { defineHidden, get, ownKeys, remove, setPrototype } from '../properties.ts';
import { functionOf, install, native, natives, tag } from '../realm.ts';
import {
  JsArray,
  JsBound,
  JsObject,
  Slot,
  isCallable,
  type Answer,
  type Value,
  EMPTY,
} from '../values.ts';
import type { Vm } from '../vm.ts';
import { defineBy, descriptor, object } from './objects.ts';

/** A value as V8 names it in such complaints. */
export function shownValue(v: Value): string {
  if (v instanceof JsArray) return '[object Array]';
  if (isCallable(v)) return sourceText(v);
  return String(v);
}

/** Arguments from an array, or from what has a length and items. */
function listOf(vm: Vm, args: Value): readonly Value[] {
  if (args instanceof JsArray) return args.items;
  if (!(args instanceof JsObject))
    return fail('TypeError', 'CreateListFromArrayLike called on non-object');
  const length = Math.min(Number(get(vm, args, 'length')) || 0, ARGUMENTS_MAX);
  return Array.from({ length: checkItems(length) }, (_, i) => get(vm, args, String(i)));
}
const ARGUMENTS_MAX = 65_535;

/** Where a list has nothing, a parameter is undefined. */
const filled = (items: readonly Value[]): readonly Value[] =>
  items.includes(EMPTY) ? items.map((item) => (item === EMPTY ? undefined : item)) : items;

function apply(vm: Vm, fn: Value, self: Value, args: Value): Answer {
  if (!isCallable(fn)) {
    const type = typeOf(fn);
    const kind = fn === null ? 'null' : type === 'object' ? 'an object' : `a ${type}`;
    const what = `which is ${kind} and not a function`;
    fail('TypeError', `Function.prototype.apply was called on ${shownValue(fn)}, ${what}`);
  }
  return tail(vm, invoke(vm, fn, self, filled(listOf(vm, args))));
}

const FUNCTION = natives({
  'call/1': (vm, self, [to, ...args]) => tail(vm, invoke(vm, self, to, args)),
  'apply/2': (vm, self, [to, args]) => apply(vm, self, to, args ?? arrayOf(vm, [])),
  'bind/1': (vm, self, [to, ...args]) => {
    if (!isCallable(self)) fail('TypeError', 'Bind must be called on a function');
    const target: JsObject = self;
    const length = Math.max(0, Number(get(vm, target, 'length')) - args.length);
    const name = `bound ${String(get(vm, target, 'name') as string)}`;
    return new JsBound(vm.realm.protos['Function']!, target, to, args, name, length);
  },
  'toString/0': (_vm, self) => sourceText(self),
  '@@hasInstance/1': (vm, self, [v]) =>
    self instanceof JsObject && isCallable(self) && ordinaryInstance(vm, v, self),
});

const REFLECT = natives(
  {
    'ownKeys/1': (vm, _self, [v]) => arrayOf(vm, ownKeys(vm, object(v, 'Reflect.ownKeys'))),
    'isExtensible/1': (_vm, _self, [v]) => object(v, 'Reflect.isExtensible').extensible,
    'preventExtensions/1': (_vm, _self, [v]) => {
      object(v, 'Reflect.preventExtensions').extensible = false;
      return true;
    },
    'getPrototypeOf/1': (_vm, _self, [v]) => object(v, 'Reflect.getPrototypeOf').proto,
    'setPrototypeOf/2': (_vm, _self, [v, proto]) => {
      if (proto !== null && !(proto instanceof JsObject))
        fail('TypeError', `Object prototype may only be an Object or null: ${String(proto)}`);
      setPrototype(object(v, 'Reflect.setPrototypeOf'), proto);
      return true;
    },
    'deleteProperty/2': (vm, _self, [v, key]) =>
      remove(vm, object(v, 'Reflect.deleteProperty'), toKey(key as string)),
    'getOwnPropertyDescriptor/2': (vm, _self, [v, key]) =>
      descriptor(vm, object(v, 'Reflect.getOwnPropertyDescriptor'), toKey(key as string)),
    'apply/3': (vm, _self, [fn, self, args]) => apply(vm, fn, self, args),
    'construct/2': (vm, _self, [fn, args, target = fn]) => {
      for (const each of [fn, target])
        if (!isCallable(each)) fail('TypeError', `${shownValue(each)} is not a constructor`);
      return tail(vm, construct(vm, fn, filled(listOf(vm, args)), target as JsObject));
    },
  },
  {
    *'get/2'(vm, _self, [v, key]) {
      return yield* vm.get(object(v, 'Reflect.get'), toKey(key as string));
    },
    *'has/2'(vm, _self, [v, key]) {
      return yield* vm.has(object(v, 'Reflect.has'), toKey(key as string));
    },
    *'set/3'(vm, _self, [v, key, value]) {
      yield* vm.set(object(v, 'Reflect.set'), toKey(key as string), value);
      return true;
    },
    *'defineProperty/3'(vm, _self, [v, key, about]) {
      yield* defineBy(vm, object(v, 'Reflect.defineProperty'), toKey(key as string), about);
      return true;
    },
  },
);

export function installFunctions(vm: Vm): void {
  const { protos, global } = vm.realm;
  install(vm, protos['Function']!, FUNCTION);
  vm.realm.callMethod = get(vm, protos['Function']!, 'call');
  vm.realm.hasInstance = get(vm, protos['Function']!, Symbol.hasInstance);
  for (const name of ['AsyncFunction', 'GeneratorFunction', 'AsyncGeneratorFunction']) {
    protos[name] = new JsObject(protos['Function']!);
    tag(vm, name);
    const made = functionOf(
      vm,
      native(name, 1, () => fail('EvalError', `not simulated: ${name}`)),
    );
    protos[name].props.set(
      'constructor',
      new Slot(made, undefined, undefined, false, false, false, true),
    );
  }
  const reflect = new JsObject(protos['Object']!);
  install(vm, reflect, REFLECT);
  reflect.props.set(
    Symbol.toStringTag,
    new Slot('Reflect', undefined, undefined, false, false, false, true),
  );
  defineHidden(global, 'Reflect', reflect);
}
