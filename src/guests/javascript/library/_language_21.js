/** The built-ins that Node.js 21 and later added to the language. */
'use strict';
const major = parseInt(process.versions.node);
function define(since, target, methods) {
  if (major < since) return;
  for (const [name, value] of Object.entries(methods))
    Object.defineProperty(target, name, { value, writable: true, configurable: true });
}
function callable(fn) {
  if (typeof fn !== 'function') throw new TypeError($.describe(fn) + ' is not a function');
  return fn;
}

function grouped(name, items, fn) {
  if (items === undefined || items === null)
    throw new TypeError(name + ' called on null or undefined');
  callable(fn);
  const groups = new Map();
  let i = 0;
  for (const item of items) {
    const key = fn(item, i++);
    if (groups.has(key)) groups.get(key).push(item);
    else groups.set(key, [item]);
  }
  return groups;
}
const propertyKey = (key) => (typeof key === 'symbol' ? key : String(key));
define(21, Map, { groupBy: (items, fn) => grouped('Map.groupBy', items, fn) });
define(21, Object, {
  groupBy(items, fn) {
    callable(fn);
    const groups = Object.create(null);
    const keyOf = (item, i) => propertyKey(fn(item, i));
    for (const [key, group] of grouped('Object.groupBy', items, keyOf)) groups[key] = group;
    return groups;
  },
});

define(22, Promise, {
  withResolvers() {
    let resolve, reject;
    const promise = new this((...settle) => ([resolve, reject] = settle));
    return { promise, resolve, reject };
  },
});
define(23, Promise, {
  try(fn, ...args) {
    return new this((resolve) => resolve(fn(...args)));
  },
});
define(22, Array, {
  async fromAsync(items, fn = (item) => item, self) {
    const made = [];
    for await (const item of items[Symbol.asyncIterator] || items[Symbol.iterator]
      ? items
      : Array.from(items))
      made.push(await fn.call(self, item, made.length));
    return made;
  },
});

/** Lets `for` step through an iterator that has only `next`. */
const steps = (iterator) => ({ [Symbol.iterator]: () => iterator });

/** The methods of Set take anything with `size`, `has` and `keys`, such as a Map. */
function setLike(other, name) {
  if (Object(other) !== other)
    throw new TypeError(`Set.prototype.${name} argument must be an object`);
  if (Number.isNaN(Number(other.size))) throw new TypeError('The .size property is NaN');
  callable(other.has);
  return other;
}
const keysOf = (other) => [...steps(other.keys())];
const SETS = {
  union: (own, other) => new Set([...own, ...keysOf(other)]),
  // The smaller set decides the order.
  intersection: (own, other) =>
    new Set(
      own.size <= other.size
        ? [...own].filter((item) => other.has(item))
        : keysOf(other).filter((item) => own.has(item)),
    ),
  difference: (own, other) => new Set([...own].filter((item) => !other.has(item))),
  symmetricDifference: (own, other) =>
    new Set([...SETS.difference(own, other), ...keysOf(other).filter((item) => !own.has(item))]),
  isSubsetOf: (own, other) => [...own].every((item) => other.has(item)),
  isSupersetOf: (own, other) => keysOf(other).every((item) => own.has(item)),
  isDisjointFrom: (own, other) => SETS.intersection(own, other).size === 0,
};
for (const [name, run] of Object.entries(SETS))
  define(22, Set.prototype, {
    [name](other) {
      return run(this, setLike(other, name));
    },
  });

function Iterator() {
  if (!new.target) throw new TypeError("Constructor Iterator requires 'new'");
  if (new.target === Iterator)
    throw new TypeError('Abstract class Iterator not directly constructable');
}
Iterator.prototype = Object.getPrototypeOf(Object.getPrototypeOf([].values()));
function* numbered(iterator) {
  let i = 0;
  for (const item of steps(iterator)) yield [item, i++];
}
const HELPERS = {
  *map(source, fn) {
    for (const [item, i] of numbered(source)) yield fn(item, i);
  },
  *filter(source, fn) {
    for (const [item, i] of numbered(source)) if (fn(item, i)) yield item;
  },
  *flatMap(source, fn) {
    for (const [item, i] of numbered(source)) {
      const inner = fn(item, i);
      if (Object(inner) !== inner)
        throw new TypeError('Iterator.prototype.flatMap called on non-object');
      yield* Iterator.from(inner);
    }
  },
  *take(source, limit) {
    if (limit === 0) return void source.return?.();
    for (const [item, i] of numbered(source)) {
      yield item;
      if (i + 1 >= limit) return;
    }
  },
  *drop(source, limit) {
    for (const [item, i] of numbered(source)) if (i >= limit) yield item;
  },
};
function count(given) {
  const limit = Math.trunc(Number(given));
  if (!(limit >= 0)) throw new RangeError(given + ' must be positive');
  return limit;
}
for (const [name, run] of Object.entries(HELPERS))
  define(22, Iterator.prototype, {
    [name](given) {
      const helper = run(this, name === 'take' || name === 'drop' ? count(given) : callable(given));
      return Object.defineProperty(helper, Symbol.toStringTag, { value: 'Iterator Helper' });
    },
  });
/** The first item for which `fn` is `wanted`, in an array. */
function search(source, fn, wanted) {
  callable(fn);
  for (const [item, i] of numbered(source)) if (Boolean(fn(item, i)) === wanted) return [item];
  return [];
}
define(22, Iterator.prototype, {
  toArray() {
    return [...steps(this)];
  },
  forEach(fn) {
    callable(fn);
    for (const [item, i] of numbered(this)) fn(item, i);
  },
  some(fn) {
    return search(this, fn, true).length > 0;
  },
  every(fn) {
    return search(this, fn, false).length === 0;
  },
  find(fn) {
    return search(this, fn, true)[0];
  },
  reduce(fn, ...made) {
    callable(fn);
    for (const [item, i] of numbered(this)) made = [made.length > 0 ? fn(made[0], item, i) : item];
    if (made.length === 0) throw new TypeError('Reduce of a done iterator with no initial value');
    return made[0];
  },
});
define(22, Iterator, {
  from(items) {
    const iterator = items[Symbol.iterator]?.() ?? items;
    return iterator instanceof Iterator ? iterator : HELPERS.drop(iterator, 0);
  },
});
// As in V8, a getter, which `inspect` doesn't take for the name of an iterator's class.
if (major >= 22)
  Object.defineProperty(Iterator.prototype, 'constructor', {
    get: () => Iterator,
    set(value) {
      define(22, this, { constructor: value });
    },
    configurable: true,
  });
define(22, globalThis, { Iterator });
