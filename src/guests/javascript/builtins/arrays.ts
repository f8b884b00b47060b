/** Array (ECMA-262, 23.1). Methods that take functions are in library/prelude.js. */
import { checkItems } from '../../../lib/base/index.ts';
import type { Sys } from '../../../linux/kernel/index.ts';
import { relative, textOf, toObject } from '../conversions.ts';
import { fail, tooDeep } from '../fault.ts';
import { Frame } from '../frame.ts';
import { arrayOf, collect } from '../iteration.ts';
import { checkStringLength, sameValue } from '../operators.ts';
import { defineHidden, get, setItem } from '../properties.ts';
import { install, native, natives, protoFor, type } from '../realm.ts';
import { SORT_CODE } from '../root-code.ts';
import { Sorting } from '../sorting.ts';
import {
  EMPTY,
  JsArguments,
  JsArray,
  JsIterator,
  JsObject,
  Scope,
  TAIL,
  type Value,
} from '../values.ts';
import type { Vm } from '../vm.ts';

/** The items of an array, or of what looks like one. */
export function itemsOf(vm: Vm, v: Value): Value[] {
  if (v instanceof JsArray) {
    if (v.frozen) return Object.freeze(v.items) as Value[];
    return v.items;
  }
  if (typeof v === 'string') return Array.from(v.slice(0, checkItems(v.length)));
  const o = toObject(vm, v);
  const length = checkItems(Number(get(vm, o, 'length')) || 0);
  return Array.from({ length }, (_, i) => get(vm, o, String(i)));
}

function changeable(self: Value): JsArray {
  if (!(self instanceof JsArray))
    return fail('TypeError', 'not simulated: mutating array methods on non-arrays');
  if (self.frozen || !self.extensible)
    fail('TypeError', 'Cannot add property 0, object is not extensible');
  return self;
}

const full = (items: readonly Value[]) => items.map((each) => (each === EMPTY ? undefined : each));
const isSame = (a: Value, b: Value) => sameValue(a, b) || a === b;

const lengthOf = (v: Value) => (v instanceof JsArray ? v.items.length : 1);

const QUICK = natives({
  'push/1': (vm, self, args) => {
    if (!(self instanceof JsArray)) {
      const o = toObject(vm, self);
      let length = Number(get(vm, o, 'length')) || 0;
      for (const each of args) o.props.set(String(length++), each);
      o.props.set('length', length);
      return length;
    }
    if (self.frozen || !self.extensible)
      fail('TypeError', `Cannot add property ${self.items.length}, object is not extensible`);
    checkItems(self.items.length + args.length);
    vm.pace.count(args.length / 4);
    for (const each of args) self.items.push(each);
    return self.items.length;
  },
  'pop/0': (_vm, self) => clean(changeable(self).items.pop()),
  'shift/0': (_vm, self) => clean(changeable(self).items.shift()),
  'unshift/1': (_vm, self, args) => {
    const o = changeable(self);
    o.items = [...args, ...o.items];
    return o.items.length;
  },
  'slice/2': (vm, self, [from, to]) => {
    const items = itemsOf(vm, self);
    const { length } = items;
    return arrayOf(vm, items.slice(relative(from, length, 0), relative(to, length, length)));
  },
  'splice/2': (vm, self, args) => {
    const { items } = changeable(self);
    const from = relative(args[0], items.length, 0);
    const count = args.length < 2 ? items.length - from : Math.max(0, Number(args[1]) || 0);
    if (args.length === 0) return arrayOf(vm, []);
    return arrayOf(vm, items.splice(from, count, ...args.slice(2)));
  },
  'toSpliced/2': (vm, self, [from, count, ...more]) => {
    const items = full(itemsOf(vm, self));
    items.splice(relative(from, items.length, 0), Number(count ?? items.length), ...more);
    return arrayOf(vm, items);
  },
  'concat/1': (vm, self, args) => {
    const items: Value[] = [];
    checkItems([self, ...args].reduce<number>((sum, v) => sum + lengthOf(v), 0));
    for (const each of [self, ...args]) {
      if (each instanceof JsArray && !(each instanceof JsArguments))
        for (const item of each.items) items.push(item);
      else items.push(each);
    }
    return arrayOf(vm, items);
  },
  'reverse/0': (_vm, self) => {
    changeable(self).items.reverse();
    return self;
  },
  'toReversed/0': (vm, self) => arrayOf(vm, full(itemsOf(vm, self)).reverse()),
  'with/2': (vm, self, [index, value]) => {
    const items = full(itemsOf(vm, self));
    const at = Number(index) < 0 ? items.length + Number(index) : Number(index);
    if (!(at >= 0 && at < items.length)) fail('RangeError', `Invalid index : ${at}`);
    items[at] = value;
    return arrayOf(vm, items);
  },
  'indexOf/1': (vm, self, [value, from]) => {
    const items = itemsOf(vm, self);
    return items.indexOf(value, relative(from, items.length, 0));
  },
  'lastIndexOf/1': (vm, self, [value]) => itemsOf(vm, self).lastIndexOf(value),
  'includes/1': (vm, self, [value, from]) => {
    const items = itemsOf(vm, self);
    for (let i = relative(from, items.length, 0); i < items.length; i++)
      if (isSame(clean(items[i]), value)) return true;
    return false;
  },
  'at/1': (vm, self, [index]) => {
    const items = itemsOf(vm, self);
    const at = Math.trunc(Number(index)) || 0;
    return clean(items[at < 0 ? items.length + at : at]);
  },
  'copyWithin/2': (_vm, self, [target, from, to]) => {
    const { items } = changeable(self);
    const at = (index: Value, otherwise: number) => relative(index, items.length, otherwise);
    items.copyWithin(at(target, 0), at(from, 0), at(to, items.length));
    return self;
  },
  'fill/1': (_vm, self, [value, from, to]) => {
    const { items } = changeable(self);
    const end = relative(to, items.length, items.length);
    for (let i = relative(from, items.length, 0); i < end; i++) items[i] = value;
    return self;
  },
  'flat/0': (vm, self, [depth]) =>
    arrayOf(vm, flat(itemsOf(vm, self), depth === undefined ? 1 : Number(depth))),
  'keys/0': (vm, self) => new JsIterator(vm.realm.protos['Iterator']!, toObject(vm, self), 'keys'),
  'entries/0': (vm, self) =>
    new JsIterator(vm.realm.protos['Iterator']!, toObject(vm, self), 'entries'),
  'values/0': (vm, self) =>
    new JsIterator(vm.realm.protos['Iterator']!, toObject(vm, self), 'items'),
});

const clean = (v: Value): Value => (v === EMPTY ? undefined : v);

/** How deep Node goes before its stack ends; an array may contain itself. */
const LEVELS_MAX = 8000;

function flat(items: readonly Value[], depth: number): Value[] {
  const made: Value[] = [];
  const open = [{ items, next: 0 }];
  for (let level = open.at(-1); level; level = open.at(-1)) {
    if (level.next === level.items.length) {
      open.pop();
      continue;
    }
    const item = level.items[level.next++];
    if (item === EMPTY) continue;
    if (item instanceof JsArray && depth >= open.length) {
      if (open.length > LEVELS_MAX) throw tooDeep();
      open.push({ items: item.items, next: 0 });
    } else checkItems(made.push(item));
  }
  return made;
}

/** Arrays that are being joined, so that one that contains itself ends. */
const JOINING = 'joining';

function* join(vm: Vm, self: Value, separator: string): Sys<string> {
  const busy = (vm.held.get(JOINING) as Set<Value> | undefined) ?? new Set<Value>();
  if (busy.has(self)) return '';
  vm.held.set(JOINING, busy.add(self));
  const parts: string[] = [];
  try {
    for (const item of itemsOf(vm, self)) {
      const isNothing = item === undefined || item === null || item === EMPTY;
      parts.push(isNothing ? '' : yield* textOf(vm, item));
    }
  } finally {
    busy.delete(self);
  }
  const between = separator.length * (parts.length - 1);
  checkStringLength(parts.reduce((sum, part) => sum + part.length, between));
  return parts.join(separator);
}

const WORKS = natives(
  {},
  {
    *'join/1'(vm, self, [separator]) {
      return yield* join(vm, self, separator === undefined ? ',' : yield* textOf(vm, separator));
    },
    *'toString/0'(vm, self) {
      return yield* join(vm, self, ',');
    },
  },
);

/** For the sort of the prelude. */
const SORTING = natives({
  /** All items but gaps and undefined, which go to the end. */
  '\0given/1': (vm, _self, [v]) =>
    arrayOf(
      vm,
      itemsOf(vm, v).filter((each) => each !== undefined && each !== EMPTY),
    ),
  /** A list in order, by a function; without one by `byText`, which is only called where objects are. */
  '\0sorted/3': (vm, _self, [list, compare, byText]) => {
    const { items } = list as JsArray;
    if (compare === undefined && !items.some((each) => each instanceof JsObject)) {
      // For each item about as often as it is compared.
      vm.pace.charge(items.length * (32 - Math.clz32(items.length)));
      // oxlint-disable-next-line typescript/require-array-sort-compare -- it is this order that is modelled
      return arrayOf(vm, [...items].sort());
    }
    const frame = new Frame(SORT_CODE, NO_SCOPE, undefined, undefined, []);
    frame.stack.push(new Sorting([...items], compare ?? byText) as unknown as Value, undefined);
    vm.push(frame);
    return TAIL;
  },
  /** Puts them back; false where that has to go through the properties. */
  '\0settle/2': (_vm, _self, [to, sorted]) => {
    if (!(to instanceof JsArray) || to.frozen || !to.extensible) return false;
    const { length } = to.items;
    const gaps = to.items.filter((each) => each === EMPTY).length;
    const items = [...(sorted as JsArray).items];
    while (items.length < length - gaps) items.push(undefined);
    while (items.length < length) items.push(EMPTY);
    to.items = items;
    return true;
  },
});
const NO_SCOPE = Object.freeze(new Scope([], undefined, []));

const STATICS = natives(
  {
    'isArray/1': (_vm, _self, [v]) => v instanceof JsArray && !(v instanceof JsArguments),
    'of/0': (vm, _self, args) => arrayOf(vm, [...args]),
  },
  {
    /** `Array.from` without a function. */
    *'\0from/1'(vm, _self, [v]) {
      if (v instanceof JsObject && !(v instanceof JsArray)) {
        const method = yield* vm.get(v, Symbol.iterator);
        if (method === undefined) return arrayOf(vm, itemsOf(vm, v));
      }
      if (typeof v === 'number' || typeof v === 'boolean') return arrayOf(vm, []);
      return arrayOf(vm, full(yield* collect(vm, v)));
    },
  },
);

function makeArray(vm: Vm, _self: Value, args: readonly Value[], newTarget: JsObject | undefined) {
  const made = new JsArray(protoFor(vm, newTarget, 'Array'), []);
  const [length] = args;
  if (args.length !== 1 || typeof length !== 'number') {
    made.items = [...args];
    return made;
  }
  if (!Number.isInteger(length) || length < 0 || length > 4294967295)
    fail('RangeError', 'Invalid array length');
  if (length > 0) {
    setItem(made, length - 1, EMPTY);
    vm.pace.allocate(8 * length);
  }
  return made;
}

export function installArrays(vm: Vm): void {
  const { protos } = vm.realm;
  const proto = new JsArray(protos['Object']!, []);
  const made = type(vm, native('Array', 1, makeArray, false, true), { proto });
  install(vm, made, STATICS);
  install(vm, made, SORTING);
  install(vm, proto, QUICK);
  install(vm, proto, WORKS);
  vm.realm.arrayValues = get(vm, proto, 'values');
  defineHidden(proto, Symbol.iterator, vm.realm.arrayValues);
}
