/** Attribute lookup (`Objects/object.c`, `typeobject.c`): instance, class, descriptors, `__getattr__`. */
import { traceOf } from './trace-objects.ts';
import { askNow } from './asking.ts';
import type { Sys } from '../../linux/kernel/index.ts';
import { lookAtClass, slotsOf } from './class-making.ts';
import { BASE_EXCEPTION, OBJECT, plain, raised, typeError, typeOf } from './classes.ts';
import { innate, innateOfClass } from './innate.ts';
import { namesDict, getItem } from './keys.ts';
import { lacksAttribute, lacksMethod } from './newer-names.ts';
import {
  PyDict,
  PyBuiltin,
  PyClass,
  PyFunction,
  PyMethod,
  PyModule,
  PyObject,
  PySuper,
  PyWrapper,
  Raised,
  isSubclass,
  lookup,
  type Names,
  type Value,
} from './values.ts';
import type { Vm } from './vm.ts';

export type Found = Value | Sys<Value>;

/** Tells the rest of the work from its result. */
export function isWork(found: unknown): found is Sys<Value> {
  return typeof (found as { next?: unknown } | null | undefined)?.next === 'function';
}

export function missing(self: Value, name: string): Error {
  const what =
    self instanceof PyModule
      ? `module '${self.name}'`
      : self instanceof PyClass
        ? `type object '${self.name}'`
        : `'${(self instanceof PySuper ? SUPER_NAME : typeOf(self)).name}' object`;
  const error = raised('AttributeError', `${what} has no attribute '${name}'`);
  error.value.names.set('name', name);
  error.value.names.set('obj', self);
  return error;
}
const SUPER_NAME = { name: 'super' };

/** Special methods of built-in types, by type and name. Filled by the module that knows them. */
export const SPECIAL_METHODS = new Map<PyClass, ReadonlyMap<string, PyBuiltin>>();

/** That method of the first type which has it, bound; `__new__` never is. */
function specialMethod(
  order: readonly PyClass[],
  name: string,
  self?: Value,
): PyBuiltin | PyMethod | undefined {
  if (!name.startsWith('__')) return undefined;
  for (const type of order) {
    const found = SPECIAL_METHODS.get(type)?.get(name);
    if (found) return self === undefined || name === '__new__' ? found : new PyMethod(found, self);
  }
  return undefined;
}

/** Undefined where there is none. */
export function findAttribute(vm: Vm, self: Value, name: string): Found | undefined {
  if (self instanceof PyModule) return moduleAttribute(vm, self, name);
  if (self instanceof PyClass) return classAttribute(vm, self, name);
  if (self instanceof PySuper) return superAttribute(vm, self, name);
  const type = typeOf(self);
  if (vm.newerMethods.has(name) && lacksMethod(vm, type, name)) return undefined;
  if (!type.isPlain) {
    const own = lookup(type, '__getattribute__');
    if (own instanceof PyFunction) return overseen(vm, own, self, type, name);
  }
  return usualAttribute(vm, self, type, name);
}

/** What `object.__getattribute__` and then `__getattr__` find. */
function usualAttribute(vm: Vm, self: Value, type: PyClass, name: string): Found | undefined {
  const fallback = self instanceof PyObject ? lookup(type, '__getattr__') : undefined;
  if (fallback === undefined) return plainAttribute(vm, self, type, name);
  const inClass = lookup(type, name);
  if (inClass instanceof PyWrapper || inClass instanceof PyObject)
    return overseen(vm, OBJECT.names.get('__getattribute__')!, self, type, name);
  const found = plainAttribute(vm, self, type, name);
  return found === undefined ? vm.start(fallback, [self, name]) : found;
}

/** A slot hides what classes above have under its name. */
function isSlotOf(type: PyClass, name: string): boolean {
  const first = type.order.find((each) => each.names.has(name) || each.slots?.includes(name));
  return first?.slots?.includes(name) ?? false;
}

export function plainAttribute(
  vm: Vm,
  self: Value,
  type: PyClass,
  name: string,
): Found | undefined {
  const isSlot = !type.isPlain && isSlotOf(type, name);
  const inClass = isSlot || name === '__qualname__' ? undefined : lookup(type, name);
  if (inClass !== undefined && isData(inClass)) return fromClass(vm, inClass, self, type);
  if (self instanceof PyObject || self instanceof PyFunction) {
    const own = self.names.get(name);
    if (own !== undefined) return own;
  }
  if (inClass !== undefined) return fromClass(vm, inClass, self, type);
  const own = innate(vm, self, name, type);
  return own === undefined ? specialMethod(type.order, name, self) : own;
}

function* overseen(vm: Vm, own: Value, self: Value, type: PyClass, name: string): Sys<Value> {
  try {
    return yield* vm.call(own, [self, name]);
  } catch (error) {
    const fallback = lookup(type, '__getattr__');
    const isMissing =
      error instanceof Raised &&
      error.value.type.order.some((each) => each.name === 'AttributeError');
    if (fallback === undefined || !isMissing) throw error;
    return yield* vm.call(fallback, [self, name]);
  }
}

export function getAttribute(vm: Vm, self: Value, name: string): Found {
  const found = findAttribute(vm, self, name);
  if (found === undefined) throw missing(self, name);
  return found;
}

/** A descriptor that has a say before the object itself. */
function isData(found: Value): boolean {
  if (found instanceof PyWrapper) return found.kind === 'property';
  if (!(found instanceof PyObject)) return false;
  return (
    lookup(found.type, '__set__') !== undefined || lookup(found.type, '__delete__') !== undefined
  );
}

/** What a class has under a name, as its object `self` sees it. */
export function fromClass(vm: Vm, found: Value, self: Value, type: PyClass): Found {
  if (found instanceof PyWrapper && found.kind === 'property') {
    if (found.fn === null) throw raised('AttributeError', 'unreadable attribute');
    return vm.start(found.fn, [self]);
  }
  if (found instanceof PyObject) {
    const get = lookup(found.type, '__get__');
    if (get !== undefined) return vm.start(get, [found, self, type]);
  }
  return bind(found, self, type);
}

/** Functions such as `len` are not bound where a class has them as attributes. */
const isMethodOf = (type: PyClass, found: PyBuiltin): boolean =>
  found.name.startsWith('__') ||
  type.order.some(
    (each) =>
      each.names.get(found.name.replace(/^@/, '')) === found ||
      (each.names.has(found.name) && Object.isFrozen(each)),
  );

export function bind(found: Value, self: Value, type: PyClass): Value {
  if (found instanceof PyFunction) return new PyMethod(found, self);
  if (found instanceof PyBuiltin) {
    if (self instanceof PyObject && !isMethodOf(type, found)) return found;
    const wraps =
      self instanceof PyObject &&
      self.inner !== undefined &&
      OBJECT.names.get(found.name) !== found;
    return new PyMethod(found, wraps ? self.inner! : self);
  }
  if (found instanceof PyWrapper)
    return found.kind === 'classmethod' ? new PyMethod(found.fn, type) : found.fn;
  if (found instanceof PyObject) {
    const get = lookup(found.type, '__get__');
    if (get instanceof PyFunction) return askNow(get, [found, self, type]);
  }
  return found;
}

function moduleAttribute(vm: Vm, self: PyModule, name: string): Found | undefined {
  const own = self.names.get(name);
  if (own !== undefined) return lacksAttribute(vm, self, name) ? undefined : own;
  if (name === '__dict__') return namesDict(self.names);
  if (name === '__doc__') return null;
  if (name === '__class__') return typeOf(self);
  const fallback = self.names.get('__getattr__');
  return fallback === undefined ? undefined : vm.start(fallback, [name]);
}

/** `dict.get`, which is given an object of a class on dict as well. */
const unbound = ({ name, run, works }: PyBuiltin) =>
  new PyBuiltin(
    name,
    (vm, [self, ...args], named) =>
      run(vm, self === undefined ? [] : [plain(self), ...args], named),
    works,
  );

const NOT_INHERITED = new Set(['__doc__', '__qualname__', '__annotations__']);

/** What a class has for itself, and then what its metaclass has. */
function classAttribute(vm: Vm, self: PyClass, name: string): Found | undefined {
  const { meta } = self;
  const ofMeta = meta && lookup(meta, name);
  if (ofMeta !== undefined && isData(ofMeta)) return fromClass(vm, ofMeta, self, meta!);
  if (name === '__name__' || name === '__dict__' || name === '__class__')
    return innateOfClass(self, name);
  const found = NOT_INHERITED.has(name) ? self.names.get(name) : lookup(self, name);
  if (found instanceof PyWrapper) {
    if (found.kind === 'classmethod') return new PyMethod(found.fn, self);
    return found.kind === 'staticmethod' ? found.fn : found;
  }
  if (found !== undefined) {
    if (found instanceof PyObject) {
      const get = lookup(found.type, '__get__');
      if (get !== undefined) return vm.start(get, [found, null, self]);
    }
    // A class method of a built-in type, as in dict.fromkeys.
    if (found instanceof PyBuiltin && found.name.startsWith('@')) return new PyMethod(found, self);
    if (!(found instanceof PyBuiltin)) return found;
    // What a class on `dict` inherits from it works on the dict within its objects.
    const home = self.order.find((each) => each.names.get(name) === found)!;
    return Object.isFrozen(home) && home !== OBJECT ? unbound(found) : found;
  }
  // What every object has hides what the metaclass has for the class itself.
  const ofAll =
    ofMeta !== undefined && /^__(new|init|repr|str|eq|hash)__$/.test(name)
      ? specialMethod(self.order, name)
      : undefined;
  if (ofAll) return ofAll;
  if (ofMeta !== undefined && !NOT_INHERITED.has(name)) return fromClass(vm, ofMeta, self, meta!);
  const own = innateOfClass(self, name);
  if (own !== undefined) return own;
  if (name === '__init_subclass__' || name === '__subclasshook__')
    return specialMethod(self.order, name, self);
  const common = specialMethod(self.order, name) ?? specialMethod(typeOf(self).order, name, self);
  if (common) return common;
  const fallback = meta && lookup(meta, '__getattr__');
  return fallback === undefined ? undefined : vm.start(fallback, [self, name]);
}

function superAttribute(vm: Vm, self: PySuper, name: string): Found | undefined {
  const isOfClass = self.self instanceof PyClass && isSubclass(self.self, self.after);
  const type = isOfClass ? (self.self as PyClass) : typeOf(self.self);
  const { order } = type;
  for (let i = order.indexOf(self.after) + 1; i < order.length; i++) {
    const found = order[i]!.names.get(name);
    if (found === undefined) continue;
    if (!isOfClass) return fromClass(vm, found, self.self, type);
    // Called on a class: its class methods are bound to it, the others to nothing.
    if (found instanceof PyWrapper && found.kind === 'classmethod')
      return new PyMethod(found.fn, type);
    return found instanceof PyWrapper && found.kind === 'staticmethod' ? found.fn : found;
  }
  const above = order.slice(order.indexOf(self.after) + 1);
  return specialMethod(
    above,
    name,
    isOfClass && name !== '__init_subclass__' && name !== '__subclasshook__'
      ? undefined
      : self.self,
  );
}

export function setAttribute(
  vm: Vm,
  self: Value,
  name: string,
  value: Value,
): Sys<Value> | undefined {
  if (self instanceof PyObject) {
    const hook = self.type.isPlain ? undefined : lookup(self.type, '__setattr__');
    if (hook instanceof PyFunction) return silent(vm.call(hook, [self, name, value]));
    return putAttribute(vm, self, name, value);
  }
  if (self instanceof PyFunction) {
    if (name === '__name__') self.name = String(value as string);
    else if (name === '__kwdefaults__') setNamedDefaults(self, value);
    else if (name === '__defaults__') setDefaults(self, value);
    else self.names.set(name, value);
    return undefined;
  }
  if (self instanceof PyModule) {
    if (lacksAttribute(vm, self, name)) vm.assigned.add(`${self.name}.${name}`);
    self.names.set(name, value);
    return undefined;
  }
  if (self instanceof PyClass) return setOfClass(vm, self, name, value);
  if (self instanceof PyWrapper && (name === '__doc__' || self.kind !== 'property')) {
    self.names.set(name, value);
    return undefined;
  }
  if (findAttribute(vm, self, name) !== undefined)
    throw raised(
      'AttributeError',
      `'${typeOf(self).name}' object attribute '${name}' is read-only`,
    );
  throw missing(self, name);
}

function setDefaults(fn: PyFunction, value: Value): void {
  const given = value === null ? [] : (value as { items: readonly Value[] }).items;
  const plains = fn.code.params.filter(({ kind }) => kind === 'plain').length;
  fn.fallbacks = fn.code.params.map((_param, i) =>
    i < plains ? given[i - plains + given.length] : fn.fallbacks[i],
  );
}

function setNamedDefaults(fn: PyFunction, value: Value): void {
  fn.fallbacks = fn.code.params.map(({ name, kind }, i) =>
    kind !== 'named' ? fn.fallbacks[i] : value instanceof PyDict ? getItem(value, name) : undefined,
  );
}

/** What `object.__setattr__` does. */
export function putAttribute(
  vm: Vm,
  self: PyObject,
  name: string,
  value: Value,
): Sys<Value> | undefined {
  const { type } = self;
  if (name === '__traceback__' && isSubclass(type, BASE_EXCEPTION)) {
    self.trace = traceOf(value);
    return undefined;
  }
  const inClass = !type.isPlain && isSlotOf(type, name) ? undefined : lookup(type, name);
  if (inClass instanceof PyWrapper && inClass.kind === 'property') {
    if (inClass.setter === null)
      throw raised('AttributeError', `property '${name}' of '${type.name}' object has no setter`);
    return silent(vm.call(inClass.setter, [self, value]));
  }
  if (inClass instanceof PyObject) {
    const set = lookup(inClass.type, '__set__');
    if (set !== undefined) return silent(vm.call(set, [inClass, self, value]));
  }
  if (name === '__class__' && value instanceof PyClass) {
    (self as { type: PyClass }).type = value;
    return undefined;
  }
  if (name === '__dict__') {
    const dict = plain(value);
    if (!(dict instanceof PyDict))
      throw typeError(`__dict__ must be set to a dictionary, not a '${typeOf(value).name}'`);
    const entries = [...dict.entries.values()];
    for (const key of Array.from(self.names.keys()))
      if (!key.startsWith('$') && !isSlotOf(type, key)) self.names.delete(key);
    for (const [key, entry] of entries) self.names.set(String(key as string), entry);
    return undefined;
  }
  const slots = type.isPlain ? undefined : slotsOf(type);
  if (slots && !slots.has(name)) {
    if (inClass === undefined) throw missing(self, name);
    throw raised('AttributeError', `'${type.name}' object attribute '${name}' is read-only`);
  }
  self.names.set(name, value);
  return undefined;
}

function setOfClass(vm: Vm, self: PyClass, name: string, value: Value): Sys<Value> | undefined {
  if (Object.isFrozen(self))
    throw typeError(`cannot set '${name}' attribute of immutable type '${self.name}'`);
  const hook = self.meta && lookup(self.meta, '__setattr__');
  if (hook instanceof PyFunction) return silent(vm.call(hook, [self, name, value]));
  putOfClass(self, name, value);
  return undefined;
}

export function putOfClass(self: PyClass, name: string, value: Value): void {
  if (name === '__name__') self.name = value as string;
  else self.names.set(name, value);
  if (name === '__module__' && typeof value === 'string') self.module = value;
  lookAtClass(self);
}

/** Work whose result nobody wants. */
export function* silent(work: Sys<Value>): Sys<Value> {
  yield* work;
  return undefined as unknown as Value;
}

export function deleteAttribute(vm: Vm, self: Value, name: string): Sys<Value> | undefined {
  if (self instanceof PyObject) {
    const hook = lookup(self.type, '__delattr__');
    if (hook instanceof PyFunction) return silent(vm.call(hook, [self, name]));
    const inClass = lookup(self.type, name);
    if (inClass instanceof PyWrapper && inClass.kind === 'property') {
      if (inClass.deleter === null)
        throw raised(
          'AttributeError',
          `property '${name}' of '${self.type.name}' object has no deleter`,
        );
      return silent(vm.call(inClass.deleter, [self]));
    }
    const del = inClass instanceof PyObject ? lookup(inClass.type, '__delete__') : undefined;
    if (del !== undefined) return silent(vm.call(del, [inClass!, self]));
  }
  removeAttribute(self, name);
  return undefined;
}

/** What `object.__delattr__` does. */
export function removeAttribute(self: Value, name: string): void {
  const names: Names | undefined =
    self instanceof PyObject || self instanceof PyModule || self instanceof PyFunction
      ? self.names
      : self instanceof PyClass && !Object.isFrozen(self)
        ? self.names
        : undefined;
  if (names?.delete(name) !== true)
    throw self instanceof PyClass || names ? raised('AttributeError', name) : missing(self, name);
  if (self instanceof PyClass) lookAtClass(self);
}

/** A method of a class (not of the instance), bound; undefined where the class has none. */
export function special(self: Value, name: string): Value | undefined {
  const type =
    self instanceof PyObject ? self.type : self instanceof PyClass ? self.meta : undefined;
  const found = type && lookup(type, name);
  return found === undefined || found === null ? undefined : bind(found, self, type!);
}

/** A method of the class of any value, bound. */
export function methodOf(self: Value, name: string): Value | undefined {
  const type = typeOf(self);
  const found = lookup(type, name);
  return found === undefined ? undefined : bind(found, self, type);
}
