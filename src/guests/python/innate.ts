/** Attributes that built-in types have without a place for them: `__name__`, `__class__`, `real`. */
import { isSubclass, lookup } from './values.ts';
import { BASE_EXCEPTION, OBJECT, TYPE, typeOf } from './classes.ts';
import { namesDict } from './keys.ts';
import { traceObjects, codeObject } from './trace-objects.ts';
import {
  PyBuiltin,
  PyClass,
  PyComplex,
  PyDict,
  PyFloat,
  PyFunction,
  PyGenerator,
  PyList,
  PyMethod,
  PyObject,
  PyRange,
  PySlice,
  PyTuple,
  PyWrapper,
  type Value,
} from './values.ts';
import type { Vm } from './vm.ts';

export function innate(vm: Vm, self: Value, name: string, type: PyClass): Value | undefined {
  if (name === '__class__') return type;
  if (typeof self === 'number' || typeof self === 'bigint' || typeof self === 'boolean') {
    if (name === 'real' || name === 'numerator')
      return typeof self === 'boolean' ? Number(self) : self;
    if (name === 'imag') return 0;
    return name === 'denominator' ? 1 : undefined;
  }
  if (self instanceof PyObject) return ofObject(vm, self, name);
  if (self instanceof PyFunction) return ofFunction(self, name);
  if (self instanceof PyBuiltin) return ofBuiltin(self, name);
  if (self instanceof PyMethod) {
    if (name === '__self__') return self.self;
    if (name === '__func__') return self.fn;
    const own = self.fn instanceof PyFunction ? self.fn.names.get(name) : undefined;
    return own === undefined ? innate(vm, self.fn, name, typeOf(self.fn)) : own;
  }
  if (self instanceof PyFloat)
    return name === 'real' ? self : name === 'imag' ? new PyFloat(0) : undefined;
  if (self instanceof PyComplex && (name === 'real' || name === 'imag'))
    return new PyFloat(name === 'real' ? self.re : self.im);
  if (self instanceof PyWrapper) return self.names.get(name) ?? ofWrapper(vm, self, name);
  if (self instanceof PyRange || self instanceof PySlice)
    return name === 'start'
      ? self.start
      : name === 'stop'
        ? self.stop
        : name === 'step'
          ? self.step
          : undefined;
  if (self instanceof PyGenerator) {
    if (name === '__name__' || name === '__qualname__') return self.name;
    if (name === 'gi_running' || name === 'cr_running') return self.state === 'running';
  }
  return name === '__doc__' ? (type.names.get('__doc__') ?? null) : undefined;
}

function ofObject(vm: Vm, self: PyObject, name: string): Value | undefined {
  if (name === '__dict__') {
    const hasNone = self.type.order.every(
      (each) => each === OBJECT || (each.slots !== undefined && !each.hasDict),
    );
    if (hasNone) return undefined;
    return liveDict(vm, self);
  }
  if (name === '__doc__') return lookup(self.type, '__doc__') ?? null;
  if (name === '__module__') return self.type.module;
  if (isSubclass(self.type, BASE_EXCEPTION)) {
    if (name === '__traceback__') return traceObjects(self.trace);
    if (name === '__cause__' || name === '__context__') return null;
    if (name === '__suppress_context__') return false;
  }
  return self.inner === undefined ? undefined : innate(vm, self.inner, name, typeOf(self.inner));
}

/** The attributes of an object as a dict; what is put into it shows in the object. */
function liveDict(_vm: Vm, self: PyObject): PyDict {
  return namesDict(self.names);
}

function ofFunction(self: PyFunction, name: string): Value | undefined {
  const { code, fallbacks } = self;
  switch (name) {
    case '__name__':
      return self.name;
    case '__qualname__':
      return code.qualifiedName;
    case '__doc__':
      return code.doc;
    case '__module__':
      return self.globals.get('__name__') ?? null;
    case '__dict__':
      return namesDict(self.names);
    case '__annotations__':
      return new PyDict();
    case '__globals__':
      return namesDict(self.globals);
    case '__closure__':
      return self.cells.length === 0 ? null : new PyTuple(self.cells);
    case '__defaults__': {
      const given = fallbacks.filter((v, i) => v !== undefined && code.params[i]!.kind === 'plain');
      return given.length === 0 ? null : new PyTuple(given as Value[]);
    }
    case '__kwdefaults__': {
      const dict = new PyDict();
      code.params.forEach(({ name: key, kind }, i) => {
        const value = fallbacks[i];
        if (kind === 'named' && value !== undefined) dict.entries.set(key, [key, value]);
      });
      return dict.entries.size === 0 ? null : dict;
    }
    case '__code__':
      return codeObject(code);
    default:
      return undefined;
  }
}

function ofBuiltin(self: PyBuiltin, name: string): Value | undefined {
  if (name === '__name__' || name === '__qualname__') return self.name.replace(/^@/, '');
  if (name === '__module__') return 'builtins';
  return name === '__doc__' ? null : undefined;
}

function ofWrapper(vm: Vm, self: PyWrapper, name: string): Value | undefined {
  const { fn } = self;
  if (name === '__isabstractmethod__')
    return (fn instanceof PyFunction && fn.names.get(name)) ?? false;
  if (self.kind !== 'property') {
    if (name === '__func__' || name === '__wrapped__') return fn;
    return /^__(name|qualname|doc|module|annotations)__$/.test(name)
      ? innate(vm, fn, name, typeOf(fn))
      : undefined;
  }
  switch (name) {
    case 'fget':
      return self.fn;
    case 'fset':
      return self.setter;
    case 'fdel':
      return self.deleter;
    case 'getter':
      return new PyMethod(GETTER, self);
    case 'setter':
      return new PyMethod(SETTER, self);
    case 'deleter':
      return new PyMethod(DELETER, self);
    case '__doc__':
      return self.fn instanceof PyFunction ? self.fn.code.doc : null;
    default:
      return undefined;
  }
}
const changed = (of: Value | undefined, change: Partial<PyWrapper>) => {
  const { fn, setter, deleter } = of as PyWrapper;
  return new PyWrapper(
    'property',
    change.fn ?? fn,
    change.setter ?? setter,
    change.deleter ?? deleter,
  );
};
const GETTER = new PyBuiltin('getter', (_vm, [self, fn]) => changed(self, { fn: fn! }), false);
const SETTER = new PyBuiltin('setter', (_vm, [self, fn]) => changed(self, { setter: fn! }), false);
const DELETER = new PyBuiltin(
  'deleter',
  (_vm, [self, fn]) => changed(self, { deleter: fn! }),
  false,
);

const MRO = new PyBuiltin('mro', (_vm, [self]) => new PyList([...(self as PyClass).order]), false);
const SUBCLASSES = new PyBuiltin(
  '__subclasses__',
  (vm, [self]) => new PyList([...(subclassesOf(vm).get(self as PyClass) ?? [])]),
  false,
);

/** Of the classes that the program has made. */
export function subclassesOf(vm: Vm): Map<PyClass, PyClass[]> {
  let all = vm.held.get('subclasses') as Map<PyClass, PyClass[]> | undefined;
  if (!all) vm.held.set('subclasses', (all = new Map()));
  return all;
}

export function innateOfClass(self: PyClass, name: string): Value | undefined {
  switch (name) {
    case '__name__':
      return self.name;
    case '__qualname__':
      return self.name;
    case '__module__':
      return self.module;
    case '__bases__':
      return new PyTuple(self.bases);
    case '__base__':
      return self.bases[0] ?? null;
    case '__mro__':
      return new PyTuple(self.order);
    case 'mro':
      return new PyMethod(MRO, self);
    case '__subclasses__':
      return new PyMethod(SUBCLASSES, self);
    case '__dict__':
      return namesDict(self.names);
    case '__doc__':
      return null;
    case '__class__':
      return self.meta ?? TYPE;
    case '__annotations__':
      return new PyDict();
    default:
      return undefined;
  }
}
