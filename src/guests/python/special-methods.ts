/**
 * Special methods of built-in types where a program names them: `super().__setitem__(...)` in a class on
 * dict, `(5).__add__(3)`. Operators do not come by here; they know the built-in types themselves.
 */
import { usualDir } from './builtins.ts';
import { OWN_HASH } from './keys.ts';
import { wordTable } from '../../lib/base/index.ts';
import type { Sys } from '../../linux/kernel/index.ts';
import {
  SPECIAL_METHODS,
  findAttribute,
  missing,
  plainAttribute,
  putAttribute,
  putOfClass,
  removeAttribute,
  special,
} from './attributes.ts';
import { construct, isFilledLater, typeNew, wrappedType } from './calling.ts';
import * as T from './classes.ts';
import { iterate, next, truth } from './iteration.ts';
import {
  binary,
  compare,
  deleteItem,
  item,
  quickItem,
  quickSetItem,
  setItemOf,
} from './operators.ts';
import { format } from './format.ts';
import { repr, str, usualRepr, usualStr } from './text.ts';
import {
  NOT_IMPLEMENTED,
  PyBuiltin,
  PyClass,
  PyDict,
  PyObject,
  type Native,
  type Value,
  isSubclass,
} from './values.ts';

const { define, plain, typeError } = T;

const BINARY: Readonly<Record<string, string>> = wordTable({
  add: '+',
  sub: '-',
  mul: '*',
  truediv: '/',
  floordiv: '//',
  mod: '%',
  pow: '**',
  and: '&',
  or: '|',
  xor: '^',
  lshift: '<<',
  rshift: '>>',
  matmul: '@',
});
const COMPARING: Readonly<Record<string, string>> = wordTable({
  eq: '==',
  ne: '!=',
  lt: '<',
  le: '<=',
  gt: '>',
  ge: '>=',
});

const works: Record<string, Native> = wordTable({
  *__getitem__(vm, [self, key]): Sys<Value> {
    const found = quickItem(self!, key!);
    return found === undefined ? yield* item(vm, self!, key!) : found;
  },
  *__setitem__(vm, [self, key, value]): Sys<Value> {
    if (!quickSetItem(self!, key!, value!)) yield* setItemOf(vm, self!, key!, value!);
    return null;
  },
  *__delitem__(vm, [self, key]): Sys<Value> {
    yield* deleteItem(vm, self!, key!);
    return null;
  },
  __contains__: (vm, [self, value]) => binaryIn(vm, value!, self!),
  __iter__: (vm, [self]) => iterate(vm, self!),
  *__next__(vm, [self]): Sys<Value> {
    const value = yield* next(vm, self!);
    if (value === undefined) throw vm.exception('StopIteration');
    return value;
  },
  __call__: (vm, [self, ...args], named) => vm.call(self!, args, named),
  __len__: (vm, [self]) => vm.call(vm.builtins.get('len')!, [self!]),
  __bool__: (vm, [self]) => truth(vm, self!),
  __repr__: (vm, [self]) => repr(vm, self!),
  __str__: (vm, [self]) => str(vm, self!),
  __hash__: (vm, [self]) => vm.call(vm.builtins.get('hash')!, [self!]),
  __format__: (vm, [self, spec]) => format(vm, self!, spec as string),

  __init_subclass__: (_vm, [type], named) => {
    if (named.size === 0) return null;
    const { name } = type as PyClass;
    throw typeError(`${name}.__init_subclass__() takes no keyword arguments`);
  },
  __subclasshook__: () => NOT_IMPLEMENTED,
  __sizeof__: () => 48,
  __abs__: (vm, [self]) => vm.call(vm.builtins.get('abs')!, [self!]),
  __neg__: (vm, [self]) => binary(vm, '-', 0, self!),
  __pos__: (_vm, [self]) => self!,
  __invert__: (vm, [self]) => binary(vm, '^', -1, self!),
  __int__: (vm, [self]) => vm.call(T.INT, [self!]),
  __float__: (vm, [self]) => vm.call(T.FLOAT, [self!]),
  __index__: (_vm, [self]) => self!,
  __round__: (vm, args) => vm.call(vm.builtins.get('round')!, args),
  __divmod__: (vm, args) => vm.call(vm.builtins.get('divmod')!, args),
  __reversed__: (vm, [self]) => vm.call(vm.builtins.get('reversed')!, [self!]),
});
const binaryIn = (vm: Parameters<Native>[0], value: Value, self: Value) =>
  compare(vm, 'in', value, self);
for (const [name, op] of Object.entries(BINARY)) {
  works[`__${name}__`] = (vm, [a, b]) => binary(vm, op, a!, b!);
  works[`__r${name}__`] = (vm, [a, b]) => binary(vm, op, b!, a!);
}
for (const [name, op] of Object.entries(COMPARING))
  works[`__${name}__`] = (vm, [a, b]) => compare(vm, op, a!, b!);

/** `object.__new__(cls)`: an object before `__init__`; it is never bound. */
function* bare(vm: Parameters<Native>[0], [type, ...args]: readonly Value[]): Sys<Value> {
  if (!(type instanceof PyClass)) throw typeError('object.__new__(X): X is not a type object');
  if (isSubclass(type, T.BASE_EXCEPTION)) return T.makeException(type, ...args);
  const made = vm.newObject(type);
  const wrapped = wrappedType(type);
  if (wrapped) made.inner = yield* vm.call(wrapped, isFilledLater(wrapped) ? [] : args);
  return made;
}

const reflected = (names: string) => `${names} ${names.replace(/\w+/g, 'r$&')}`;
const ARITHMETIC = 'add sub mul truediv floordiv mod pow';
const NUMBER = 'bool abs neg pos int float round divmod';
const SEQUENCE = 'getitem contains iter len add mul rmul';
const SETS = `contains iter len ${reflected('sub and or xor')}`;
/** Which type has which, as `hasattr` tells; a type has those of its bases too. */
const OWNERS: readonly (readonly [readonly PyClass[], string])[] = [
  [[T.OBJECT], 'new format init_subclass subclasshook sizeof'],
  [[T.INT], `${NUMBER} invert index ${reflected(`${ARITHMETIC} and or xor lshift rshift`)}`],
  [[T.FLOAT], `${NUMBER} ${reflected(ARITHMETIC)}`],
  [[T.STR, T.BYTES], `${SEQUENCE} mod rmod`],
  [[T.TUPLE], SEQUENCE],
  [[T.LIST], `${SEQUENCE} setitem delitem reversed`],
  [[T.DICT], 'getitem setitem delitem contains iter len or ror reversed'],
  [[T.SET, T.FROZENSET, T.VIEWS.dict_keys, T.VIEWS.dict_items], SETS],
  [[T.VIEWS.dict_values], 'iter len'],
  [[T.RANGE], 'getitem contains iter len bool'],
  [[T.NONE], 'bool'],
  [[T.GENERATOR, ...T.ITERATORS.values()], 'iter next'],
  [[T.FUNCTION, T.METHOD, T.BUILTIN, T.STATICMETHOD], 'call'],
];
const shared = new Map(
  Object.entries(works).map(([name, run]) => [
    name,
    new PyBuiltin(
      name,
      (vm, [self, ...args], named) => run(vm, [plain(self!), ...args], named),
      true,
    ),
  ]),
);
shared.set('__new__', new PyBuiltin('__new__', bare, true));
/** What metaclasses call of the class that they derive from. */
const OF_TYPE = new Map(
  Object.entries<Native>({
    __new__: (vm, [meta, ...args], named) => typeNew(vm, meta as PyClass, args, named),
    __call__: (vm, [type, ...args], named) =>
      vm.within(vm.enter(() => construct(vm, type as PyClass, args, named))),
    __init__: () => null,
    __prepare__: () => new PyDict(),
    __instancecheck__: (_vm, [type, v]) => isSubclass(T.typeOf(v!), type as PyClass),
    __subclasscheck__: (_vm, [type, other]) => isSubclass(other as PyClass, type as PyClass),
  }).map(([name, run]): [string, PyBuiltin] => [name, new PyBuiltin(name, run, true)]),
);
for (const [types, names] of OWNERS) {
  const methods = names.split(' ').map((name) => `__${name}__`);
  const own = new Map(methods.map((name) => [name, shared.get(name)!]));
  for (const type of types) SPECIAL_METHODS.set(type, own);
}
SPECIAL_METHODS.set(T.TYPE, OF_TYPE);

const ordering: Native = () => NOT_IMPLEMENTED;
/** What `super().__repr__()` comes to: these must not ask the object's class again. */
const OF_OBJECT: Readonly<Record<string, Native>> = {
  __repr__: (vm, [self]) => usualRepr(vm, self!),
  __str__: (vm, [self]) => usualStr(vm, self!),
  __eq__: (_vm, [a, b]) => a === b || NOT_IMPLEMENTED,
  *__ne__(vm, [a, b]): Sys<Value> {
    const own = special(a!, '__eq__');
    const found = own === undefined ? a === b || NOT_IMPLEMENTED : yield* vm.call(own, [b!]);
    return found === NOT_IMPLEMENTED ? found : !(yield* truth(vm, found));
  },
  __lt__: ordering,
  __le__: ordering,
  __gt__: ordering,
  __ge__: ordering,
  __dir__: (_vm, [self]) => usualDir(self!),
};
const ofObject = SPECIAL_METHODS.get(T.OBJECT) as Map<string, PyBuiltin>;
for (const type of [T.INT, T.FLOAT, T.STR, T.BYTES, T.TUPLE, T.LIST, T.DICT, T.SET, T.FROZENSET]) {
  const own = new Map(SPECIAL_METHODS.get(type));
  for (const name of [
    'repr',
    'eq',
    'ne',
    'lt',
    'le',
    'gt',
    'ge',
    'hash',
    ...(type === T.STR ? ['str'] : []),
  ])
    own.set(`__${name}__`, shared.get(`__${name}__`)!);
  SPECIAL_METHODS.set(type, own);
}
for (const [name, run] of Object.entries(OF_OBJECT))
  ofObject.set(name, new PyBuiltin(name, run, true));
ofObject.set('__hash__', OWN_HASH);

const objectOf = (self: Value | undefined, what: string): PyObject => {
  if (self instanceof PyObject) return self;
  const found = T.typeOf(self ?? null).name;
  throw typeError(`can't ${what} attributes of built-in type '${found}'`);
};
define(
  T.OBJECT,
  {},
  {
    *__setattr__(vm, [self, name, value]): Sys<Value> {
      if (self instanceof PyClass) {
        putOfClass(self, name as string, value!);
        return null;
      }
      const work = putAttribute(vm, objectOf(self, 'set'), name as string, value!);
      if (work) yield* work;
      return null;
    },
    __delattr__: (_vm, [self, name]) => {
      removeAttribute(self instanceof PyClass ? self : objectOf(self, 'delete'), name as string);
      return null;
    },
    __getattribute__: (vm, [self, name]) => {
      if (typeof name !== 'string')
        throw typeError(`attribute name must be string, not '${T.typeOf(name ?? null).name}'`);
      const found =
        self instanceof PyClass
          ? findAttribute(vm, self, name)
          : plainAttribute(vm, self!, T.typeOf(self!), name);
      if (found === undefined) throw missing(self!, name);
      return found;
    },
  },
);
