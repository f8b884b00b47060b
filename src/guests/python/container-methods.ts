/** Methods of list, tuple, dict, set and generators (`Objects/listobject.c` and its neighbours). */
import { special } from './attributes.ts';
import { checkItems, wordTable } from '../../lib/base/index.ts';
import type { Sys } from '../../linux/kernel/index.ts';
import { instanceOf } from './calling.ts';
import { collect, itemsOf, resume } from './iteration.ts';
import { addTo, keyIn, setItem, setOf } from './keys.ts';
import { membersOf } from './set-order.ts';
import { deleteItem, equal, item, keyError, sets, sliceBounds } from './operators.ts';
import { sorted } from './sorting.ts';
import { asIndex, repr } from './text.ts';
import {
  COROUTINE,
  DICT,
  FROZENSET,
  GENERATOR,
  LIST,
  SET,
  RANGE,
  TUPLE,
  VIEWS,
  define,
  plain,
  raised,
  typeError,
  typeOf,
  valueError,
} from './classes.ts';
import {
  PyDict,
  PyGenerator,
  PyList,
  PyObject,
  PySet,
  PyTuple,
  type PyRange,
  PyView,
  Raised,
  lookup,
  tuple,
  type Keywords,
  type Native,
  type Value,
  PySlice,
} from './values.ts';
import type { Vm } from './vm.ts';

for (const type of [LIST, DICT, SET]) type.names.set('__hash__', null);

const list = (v: Value | undefined) => (v as PyList).items;
const dict = (v: Value | undefined) => v as PyDict;

function* position(
  vm: Vm,
  [self, value, start = null, stop = null]: readonly Value[],
): Sys<number> {
  const { items } = self as PyList | PyTuple;
  const [first, end] = sliceBounds(new PySlice(start, stop, null), items.length);
  for (let i = first; i < end && i < items.length; i++)
    if (yield* equal(vm, items[i]!, value!)) return i;
  return -1;
}

function* index(vm: Vm, args: readonly Value[]): Sys<Value> {
  const at = yield* position(vm, args);
  if (at >= 0) return at;
  if (args[0] instanceof PyTuple) throw valueError('tuple.index(x): x not in tuple');
  throw valueError(`${yield* repr(vm, args[1]!)} is not in list`);
}

function* count(vm: Vm, [self, value]: readonly Value[]): Sys<Value> {
  let found = 0;
  for (const each of (self as PyList).items) if (yield* equal(vm, each, value!)) found++;
  return found;
}

define(TUPLE, {}, { index, count });
const placeIn = ({ start, stop, step }: PyRange, v: Value | undefined): number => {
  const at = typeof v === 'number' ? (v - start) / step : -1;
  return Number.isInteger(at) && at >= 0 && at < (stop - start) / step ? Math.abs(at) : -1;
};
define(
  RANGE,
  { count: (_vm, [self, v]) => (placeIn(self as PyRange, v) < 0 ? 0 : 1) },
  {
    *index(vm, [self, v]) {
      const at = placeIn(self as PyRange, v);
      if (at < 0) throw valueError(`${yield* repr(vm, v ?? null)} is not in range`);
      return at;
    },
  },
);
define(
  LIST,
  {
    append: (vm, [self, value]) => {
      list(self).push(value!);
      vm.count(0.25);
      return null;
    },
    insert: (_vm, [self, at, value]) => {
      list(self).splice(asIndex(at!)!, 0, value!);
      return null;
    },
    pop: (_vm, [self, at]) => {
      const items = list(self);
      if (items.length === 0) throw raised('IndexError', 'pop from empty list');
      const i = at === undefined ? items.length - 1 : asIndex(at)!;
      const real = i < 0 ? i + items.length : i;
      if (real < 0 || real >= items.length) throw raised('IndexError', 'pop index out of range');
      return items.splice(real, 1)[0]!;
    },
    clear: (_vm, [self]) => {
      list(self).length = 0;
      return null;
    },
    copy: (_vm, [self]) => new PyList([...list(self)]),
    reverse: (_vm, [self]) => {
      list(self).reverse();
      return null;
    },
  },
  {
    index,
    count,
    *__init__(vm, [self, items]): Sys<Value> {
      (self as PyList).items = items === undefined ? [] : yield* collect(vm, items);
      return null;
    },
    *extend(vm, [self, more]): Sys<Value> {
      const items = yield* collect(vm, more!);
      checkItems(list(self).length + items.length);
      for (const each of items) list(self).push(each);
      return null;
    },
    *remove(vm, args): Sys<Value> {
      const at = yield* position(vm, args);
      if (at < 0) throw valueError('list.remove(x): x not in list');
      list(args[0]).splice(at, 1);
      return null;
    },
    *sort(vm, [self], named): Sys<Value> {
      const target = self as PyList;
      target.items = yield* sorted(
        vm,
        target.items,
        named.get('key') ?? null,
        named.get('reverse') === true,
      );
      return null;
    },
  },
);

/** Arguments of `dict(...)` and `update(...)`. */
export function* fill(vm: Vm, target: PyDict, args: readonly Value[], named: Keywords): Sys<void> {
  const [given] = args;
  const source = given === undefined ? undefined : plain(given);
  if (source instanceof PyDict)
    for (const [key, entry] of source.entries) target.entries.set(key, entry);
  else if (source instanceof PyObject && lookup(source.type, 'keys') !== undefined) {
    const keys = yield* vm.call(special(source, 'keys')!, []);
    for (const key of yield* collect(vm, keys)) setItem(target, key, yield* item(vm, source, key));
  } else if (source !== undefined) {
    for (const [i, pair] of (yield* collect(vm, source)).entries()) {
      const items =
        pair instanceof PyObject && lookup(pair.type, '__iter__') !== undefined
          ? yield* collect(vm, pair)
          : itemsOf(pair);
      if (!items)
        throw typeError(`cannot convert dictionary update sequence element #${i} to a sequence`);
      if (items.length !== 2)
        throw valueError(
          `dictionary update sequence element #${i} has length ${items.length}; 2 is required`,
        );
      setItem(target, items[0]!, items[1]!);
    }
  }
  for (const [name, value] of named) setItem(target, name, value);
}

const combined = (op: string): Native =>
  function* (vm, [self, other]): Sys<Value> {
    return sets(op, setOf(itemsOf(self!)!), setOf(yield* collect(vm, other!)))!;
  };
const AS_SETS: Record<string, Native> = wordTable({
  __and__: combined('&'),
  __or__: combined('|'),
  __sub__: combined('-'),
  __xor__: combined('^'),
  *isdisjoint(vm, [self, other]): Sys<Value> {
    const both = sets('&', setOf(itemsOf(self!)!), setOf(yield* collect(vm, other!)))!;
    return both.entries.size === 0;
  },
});
for (const type of Object.values(VIEWS))
  define(type, {}, type === VIEWS.dict_values ? {} : AS_SETS);
const view = (kind: PyView['kind'], of: Value | undefined) => new PyView(kind, dict(of));

function* update(vm: Vm, [self, ...args]: readonly Value[], named: Keywords): Sys<Value> {
  yield* fill(vm, dict(self), args, named);
  return null;
}

define(
  DICT,
  {
    get: (_vm, [self, key, fallback = null]) => {
      const { entries } = dict(self);
      const found = entries.get(keyIn(entries, key!));
      return found ? found[1] : fallback;
    },
    keys: (_vm, [self]) => view('dict_keys', self),
    values: (_vm, [self]) => view('dict_values', self),
    items: (_vm, [self]) => view('dict_items', self),
    pop: (_vm, [self, key, fallback]) => {
      const k = keyIn(dict(self).entries, key!);
      const found = dict(self).entries.get(k);
      if (found === undefined) {
        if (fallback !== undefined) return fallback;
        throw keyError(key!);
      }
      dict(self).entries.delete(k);
      return found[1];
    },
    popitem: (_vm, [self]) => {
      const last = [...dict(self).entries].at(-1);
      if (!last) throw raised('KeyError', 'popitem(): dictionary is empty');
      dict(self).entries.delete(last[0]);
      return tuple(...last[1]);
    },
    setdefault: (_vm, [self, key, fallback]) => {
      const k = keyIn(dict(self).entries, key!);
      const found = dict(self).entries.get(k);
      if (found !== undefined) return found[1];
      dict(self).entries.set(k, [key!, fallback ?? null]);
      return fallback ?? null;
    },
    clear: (_vm, [self]) => {
      dict(self).entries.clear();
      return null;
    },
    copy: (_vm, [self]) => {
      const made = new PyDict();
      for (const [key, entry] of dict(self).entries) made.entries.set(key, entry);
      return made;
    },
  },
  {
    __init__: update,
    update,
    *'@fromkeys'(vm, [, keys, value]): Sys<Value> {
      const made = new PyDict();
      for (const key of yield* collect(vm, keys!)) setItem(made, key, value ?? null);
      return made;
    },
    *__delitem__(vm, [self, key]): Sys<Value> {
      yield* deleteItem(vm, self!, key!);
      return null;
    },
  },
);

function combining(op: string): Native {
  return function* (vm, [self, ...others]): Sys<Value> {
    let made = self as PySet;
    for (const other of others) made = sets(op, made, setOf(yield* collect(vm, other)))!;
    return made === self ? setOf(made.entries.values(), made.frozen) : made;
  };
}
/** The same, and the set itself becomes that. */
function becoming(op: string): Native {
  return function* (vm, [self, ...others]): Sys<Value> {
    const { entries } = self as PySet;
    for (const other of others) {
      const made = sets(op, self as PySet, setOf(yield* collect(vm, other)))!;
      const kept = [...made.entries];
      entries.clear();
      for (const [key, value] of kept) entries.set(key, value);
    }
    return null;
  };
}
function comparing(test: (a: PySet, b: PySet) => boolean): Native {
  return function* (vm, [self, other]): Sys<Value> {
    return test(self as PySet, setOf(yield* collect(vm, other!)));
  };
}
const within = (a: PySet, b: PySet) => [...a.entries.keys()].every((key) => b.entries.has(key));
const SET_WORKS: Record<string, Native> = wordTable({
  union: combining('|'),
  intersection: combining('&'),
  difference: combining('-'),
  symmetric_difference: combining('^'),
  issubset: comparing(within),
  issuperset: comparing((a, b) => within(b, a)),
  isdisjoint: comparing((a, b) => ![...a.entries.keys()].some((key) => b.entries.has(key))),
});
function* addAll(vm: Vm, [self, ...others]: readonly Value[]): Sys<Value> {
  for (const other of others)
    for (const each of yield* collect(vm, other)) addTo(self as PySet, each);
  return null;
}
define(FROZENSET, { copy: (_vm, [self]) => self! }, SET_WORKS);
define(
  SET,
  {
    add: (_vm, [self, value]) => {
      addTo(self as PySet, value!);
      return null;
    },
    discard: (_vm, [self, value]) => {
      const { entries } = self as PySet;
      entries.delete(keyIn(entries, value!));
      return null;
    },
    remove: (_vm, [self, value]) => {
      const { entries } = self as PySet;
      if (!entries.delete(keyIn(entries, value!))) throw keyError(value!);
      return null;
    },
    pop: (_vm, [self]) => {
      const [first] = membersOf(self as PySet);
      if (first === undefined) throw raised('KeyError', 'pop from an empty set');
      (self as PySet).entries.delete(keyIn((self as PySet).entries, first));
      return first;
    },
    clear: (_vm, [self]) => {
      (self as PySet).entries.clear();
      return null;
    },
    copy: (_vm, [self]) => setOf((self as PySet).entries.values()),
  },
  {
    ...SET_WORKS,
    __init__(vm, [self, ...others]) {
      (self as PySet).entries.clear();
      return addAll(vm, [self!, ...others]);
    },
    update: addAll,
    intersection_update: becoming('&'),
    difference_update: becoming('-'),
    symmetric_difference_update: becoming('^'),
  },
);

function* advanced(vm: Vm, self: Value, sent: Value, error?: Raised): Sys<Value> {
  const generator = self as PyGenerator;
  const value = yield* resume(vm, generator, sent, error);
  if (value !== undefined) return value;
  throw vm.exception('StopIteration', ...(generator.result === null ? [] : [generator.result]));
}
define(GENERATOR, {}, { __next__: (vm, [self]) => advanced(vm, self!, null) });
const DRIVEN: Record<string, Native> = wordTable({
  send: (vm, [self, value]) => advanced(vm, self!, value!),
  *throw(vm, [self, kind, value]): Sys<Value> {
    const error = value instanceof PyObject ? value : kind;
    return yield* advanced(vm, self!, null, new Raised(yield* instanceOf(vm, error!)));
  },
  *close(vm, [self]): Sys<Value> {
    const generator = self as PyGenerator;
    if (generator.state === 'waiting') {
      try {
        yield* resume(vm, generator, null, raised('GeneratorExit'));
      } catch (thrown) {
        if (!(thrown instanceof Raised) || typeOf(thrown.value).name !== 'GeneratorExit')
          throw thrown;
      }
    }
    generator.state = 'over';
    return null;
  },
});
for (const type of [GENERATOR, COROUTINE]) define(type, {}, DRIVEN);
