/** What every program begins with: prototypes, the global object, and how natives are put on them. */
import { fail } from './fault.ts';
import { defineHidden, get } from './properties.ts';
import { JsNative, JsObject, Slot, type Key, type Native, type Run, type Value } from './values.ts';
import type { Vm } from './vm.ts';

export class Realm {
  readonly protos: Record<string, JsObject> = {};
  readonly global: JsObject;
  /** Function.prototype[Symbol.hasInstance] */
  hasInstance: Value = undefined;
  /** Function.prototype.call */
  callMethod: Value = undefined;
  /** Array.prototype.values */
  arrayValues: Value = undefined;
  /** Promise.prototype.then */
  then: Value = undefined;
  /** `import()` and `import.meta`. */
  importer: Value = undefined;
  metadata: Value = undefined;
  hasProxies = false;

  constructor() {
    const object = new JsObject(null);
    this.protos['Object'] = object;
    this.protos['Function'] = new JsObject(object);
    this.global = new JsObject(object);
  }
}

const SYMBOLS: ReadonlyMap<string, symbol> = new Map([
  ['@@iterator', Symbol.iterator],
  ['@@asyncIterator', Symbol.asyncIterator],
  ['@@toPrimitive', Symbol.toPrimitive],
  ['@@hasInstance', Symbol.hasInstance],
]);

/** Functions by "name/length". `works`: those that answer a generator. */
export function natives(
  quick: Readonly<Record<string, Run>>,
  works: Readonly<Record<string, Run>> = {},
): readonly Native[] {
  const made = (table: Readonly<Record<string, Run>>, isWork: boolean) =>
    Object.entries(table).map(([key, run]) => {
      const [name = '', length = '0'] = key.split('/');
      return native(name, Number(length), run, isWork);
    });
  return Object.freeze([...made(quick, false), ...made(works, true)]);
}

export const native = (
  name: string,
  length: number,
  run: Run,
  works = false,
  constructs = false,
): Native => Object.freeze({ name, length, run, works, constructs });

export const functionOf = (vm: Vm, made: Native, held?: readonly Value[]): JsNative =>
  new JsNative(vm.realm.protos['Function']!, made, held);

/** Methods, and getters named "get size". */
export function install(vm: Vm, target: JsObject, list: readonly Native[]): void {
  for (const each of list) {
    const fn = functionOf(vm, each);
    const getter = each.name.startsWith('get ') ? each.name.slice('get '.length) : undefined;
    const key: Key = SYMBOLS.get(getter ?? each.name) ?? getter ?? each.name;
    if (getter === undefined) defineHidden(target, key, fn);
    else target.props.set(key, new Slot(undefined, fn, undefined, true, false, false, true));
  }
}

/** A constructor with its prototype; both are global. */
export function type(
  vm: Vm,
  make: Native,
  { parent = 'Object', proto = new JsObject(vm.realm.protos[parent]!) } = {},
): JsNative {
  const { protos, global } = vm.realm;
  const made = functionOf(vm, make);
  protos[make.name] = proto;
  made.props.set('prototype', new Slot(proto, undefined, undefined, false, false, false, false));
  defineHidden(proto, 'constructor', made);
  defineHidden(global, make.name, made);
  return made;
}

/** The prototype of what `new` makes, which a class that extends a built-in one gives. */
export function protoFor(vm: Vm, newTarget: JsObject | undefined, name: string): JsObject {
  const found = newTarget ? get(vm, newTarget, 'prototype') : undefined;
  return found instanceof JsObject ? found : vm.realm.protos[name]!;
}

export function needNew(newTarget: JsObject | undefined, name: string): JsObject {
  return newTarget ?? fail('TypeError', `Constructor ${name} requires 'new'`);
}

export function tag(vm: Vm, name: string): void {
  const slot = new Slot(name, undefined, undefined, false, false, false, true);
  vm.realm.protos[name]!.props.set(Symbol.toStringTag, slot);
}
