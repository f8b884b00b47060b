/** How classes come to be (`type_new` of `Objects/typeobject.c`): metaclasses, slots, and who is told. */
import type { Sys } from '../../linux/kernel/index.ts';
import { classFrom, OBJECT, TYPE, typeError, typeOf, valueError } from './classes.ts';
import { subclassesOf } from './innate.ts';
import {
  Cell,
  PyBuiltin,
  PyClass,
  PyDict,
  PyFunction,
  PyList,
  PyObject,
  PyTuple,
  PyWrapper,
  isSubclass,
  lookup,
  type Keywords,
  type Names,
  type Value,
} from './values.ts';
import type { Vm } from './vm.ts';

/** Methods that have a say in every attribute of an object. */
const OVERSEERS = ['__getattribute__', '__setattr__', '__delattr__', '__slots__'];

/** A class or one of its attributes changed: whether its objects can be read without asking. */
export function lookAtClass(type: PyClass): void {
  const isWatched = type.order.some(
    (each) => each !== OBJECT && OVERSEERS.some((name) => each.names.has(name)),
  );
  type.isPlain = !isWatched;
  const last = lookup(type, '__del__');
  type.isMortal = last instanceof PyFunction && !last.code.file.includes('/lib/python3');
}

/** Functions that are class or static methods without saying so. */
function adjust(names: Names): void {
  for (const name of ['__init_subclass__', '__class_getitem__']) {
    const found = names.get(name);
    if (found instanceof PyFunction) names.set(name, new PyWrapper('classmethod', found));
  }
  const made = names.get('__new__');
  if (made instanceof PyFunction) names.set('__new__', new PyWrapper('staticmethod', made));
  if (names.has('__eq__') && !names.has('__hash__')) names.set('__hash__', null);
}

/** The metaclass of a class: the most derived of those of its bases. */
export function metaOf(
  wanted: PyClass | undefined,
  bases: readonly PyClass[],
): PyClass | undefined {
  let winner = wanted === TYPE ? undefined : wanted;
  for (const { meta } of bases) {
    if (!meta || (winner && isSubclass(winner, meta))) continue;
    if (winner && !isSubclass(meta, winner))
      throw typeError(
        'metaclass conflict: the metaclass of a derived class must be a (non-strict) subclass of the metaclasses of all its bases',
      );
    winner = meta;
  }
  return winner;
}

function checkBases(bases: readonly PyClass[]): void {
  for (const base of bases)
    if (FINAL.has(base.name) && Object.isFrozen(base))
      throw typeError(`type '${base.name}' is not an acceptable base type`);
}
const FINAL = new Set(['bool', 'NoneType', 'function', 'range', 'slice', 'ellipsis', 'generator']);

/** `type(name, bases, names)`: the class, or the work that tells others of it. */
export function newClass(
  vm: Vm,
  meta: PyClass | undefined,
  name: string,
  bases: readonly PyClass[],
  names: Names,
  named: Keywords,
): PyClass | Sys<Value> {
  checkBases(bases);
  vm.count(8);
  const cell = names.get('__classcell__');
  names.delete('__classcell__');
  const type = classFrom(name, bases, names);
  if (cell instanceof Cell) cell.value = type;
  if (meta) type.meta = meta;
  const module = names.get('__module__');
  type.module = typeof module === 'string' ? module : '__main__';
  adjust(names);
  const subclasses = subclassesOf(vm);
  for (const base of bases) {
    const others = subclasses.get(base);
    if (others) others.push(type);
    else subclasses.set(base, [type]);
  }
  addSlots(type);
  lookAtClass(type);
  const listeners = [...names].filter(
    ([, value]) => value instanceof PyObject && lookup(value.type, '__set_name__') !== undefined,
  );
  const hook = hookAbove(type);
  if (listeners.length === 0 && hook === undefined) {
    if (named.size > 0)
      throw typeError(`${type.name}.__init_subclass__() takes no keyword arguments`);
    return type;
  }
  return told(vm, type, listeners, hook, named);
}

function hookAbove(type: PyClass): Value | undefined {
  for (const each of type.order.slice(1)) {
    const found = each.names.get('__init_subclass__');
    if (found !== undefined && !(found instanceof PyBuiltin)) return found;
  }
  return undefined;
}

function* told(
  vm: Vm,
  type: PyClass,
  listeners: readonly (readonly [string, Value])[],
  hook: Value | undefined,
  named: Keywords,
): Sys<Value> {
  for (const [name, value] of listeners)
    yield* vm.call(lookup((value as PyObject).type, '__set_name__')!, [value, type, name]);
  if (hook !== undefined) yield* vm.call(hook instanceof PyWrapper ? hook.fn : hook, [type], named);
  return type;
}

/** Names of `__slots__` are members of the class; objects have no others unless a base gives them a dict. */
function addSlots(type: PyClass): void {
  const given = type.names.get('__slots__');
  if (given === undefined) return;
  const owner = type.name.replace(/^_+/, '');
  const slots = (typeof given === 'string' ? [given] : slotNames(given)).map((slot) =>
    /^__.*(?<!__)$/.test(slot) ? `_${owner}${slot}` : slot,
  );
  for (const slot of slots)
    if (type.names.has(slot))
      throw valueError(`'${slot}' in __slots__ conflicts with class variable`);
  type.slots = slots.filter((slot) => slot !== '__dict__' && slot !== '__weakref__');
  type.hasDict = slots.includes('__dict__');
}

function slotNames(given: Value): readonly string[] {
  if (given instanceof PyList || given instanceof PyTuple) return given.items as readonly string[];
  if (given instanceof PyDict) return [...given.entries.values()].map(([key]) => key as string);
  throw typeError(`__slots__ items must be strings, not '${typeOf(given).name}'`);
}

/** The attributes that its objects may have; undefined where they may have any. */
export function slotsOf(type: PyClass): ReadonlySet<string> | undefined {
  const names = new Set<string>();
  for (const each of type.order) {
    if (each === OBJECT) continue;
    if (!each.slots || each.hasDict) return undefined;
    for (const name of each.slots) names.add(name);
  }
  return names;
}
