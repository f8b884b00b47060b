/** Equality and hashing: what makes two keys of a dict, or members of a set, the same. */
import { Nesting, checkEntries } from '../../lib/base/index.ts';
import { toComplex } from './complex.ts';
import { bytesOf, plain, raised, typeError, typeOf, BOOL } from './classes.ts';
import { askNow, idNow } from './asking.ts';
import { LiveEntries } from './live-entries.ts';
import {
  PyByteArray,
  PyComplex,
  PyDict,
  PyFloat,
  PyFunction,
  PyList,
  PyObject,
  PyRange,
  PySet,
  PySingleton,
  PyTuple,
  lookup,
  type Key,
  type Names,
  type Value,
  PyBuiltin,
  PyMethod,
  PyView,
  Raised,
} from './values.ts';

/** Values within values. */
const NESTING = new Nesting(300, () =>
  raised('RecursionError', 'maximum recursion depth exceeded in comparison'),
);

export function keyOf(value: Value): Key {
  switch (typeof value) {
    case 'string':
    case 'number':
    case 'bigint':
      return value;
    case 'boolean':
      return value ? 1 : 0;
    default:
      break;
  }
  if (value instanceof PyObject) return keyOfObject(value);
  if (value instanceof PyMethod) return `\0m${idNow(value.fn)},${idNow(value.self)}`;
  if (value instanceof PyFloat)
    return Number.isInteger(value.value) ? value.value : `\0float${value.value}`;
  if (value instanceof PyComplex)
    return value.im === 0 ? keyOf(new PyFloat(value.re)) : `\0complex${value.re},${value.im}`;
  if (value instanceof PyTuple) {
    const parts = NESTING.within(() => value.items.map((item) => textOf(keyOf(item))).join('\0,'));
    return `${parts.includes(HASHED) ? HASHED : '\0'}(${parts}\0)`;
  }
  if (value instanceof Uint8Array) return `\0b${value.join(',')}`;
  if (
    value instanceof PyList ||
    value instanceof PyDict ||
    (value instanceof PySet && !value.frozen)
  )
    throw typeError(`unhashable type: '${typeOf(value).name}'`);
  if (value instanceof PyByteArray) throw typeError("unhashable type: 'bytearray'");
  if (value instanceof PySet)
    return `\0{${[...value.entries.keys()].map(textOf).sort().join('\0,')}\0}`;
  return value;
}

/**
 * Of an object, its hash; such keys still have to be compared. One without a `__hash__` of its own has such a key
 * too, since another object may claim its hash and be equal to it.
 */
function keyOfObject(value: PyObject): Key {
  const hash = lookup(value.type, '__hash__');
  if (hash === null) throw typeError(`unhashable type: '${value.type.name}'`);
  if (hash instanceof PyFunction) {
    hashed = undefined;
    const found = askNow(hash, [value]);
    if (typeof found !== 'number' && typeof found !== 'bigint' && typeof found !== 'boolean')
      throw typeError('__hash__ method should return an integer');
    return twinOf(value, found) ?? `${HASHED}${found}`;
  }
  const isItself = value.inner === undefined || hash === OWN_HASH;
  return isItself ? `${HASHED}${identityHash(value)}` : keyOf(value.inner!);
}

/** The tuple that `hash()` was last asked about; it is looked at only right after that. */
let hashed: { readonly tuple: PyTuple; readonly hash: Value } | undefined;
export function noteHash(v: Value, hash: Value): Value {
  hashed = v instanceof PyTuple ? { tuple: v, hash } : undefined;
  return hash;
}
/** A sequence that has the hash of a tuple and is equal to it, as a row of a query, has that tuple's key. */
function twinOf(value: PyObject, hash: Value): Key | undefined {
  const last = hashed;
  hashed = undefined;
  if (last?.hash !== hash || lookup(value.type, '__len__') === undefined) return undefined;
  try {
    return isEqualNow(value, last.tuple) ? keyOf(last.tuple) : undefined;
  } catch (error) {
    if (error instanceof Raised) return undefined;
    throw error;
  }
}
export const HASHED = '\0h';

/** `object.__hash__`: an address without its last bits. */
export const identityHash = (v: Value): number => idNow(v) / 16;
export const OWN_HASH = new PyBuiltin('__hash__', (_vm, [self]) => identityHash(self!), false);

function isEqualNow(a: Value, b: Value): boolean {
  if (a === b) return true;
  for (const [x, y] of [
    [a, b],
    [b, a],
  ] as const) {
    const equals = x instanceof PyObject ? lookup(x.type, '__eq__') : undefined;
    if (!(equals instanceof PyFunction)) continue;
    const answer = askNow(equals, [x, y]);
    if (!(answer instanceof PySingleton)) return isTrueNow(answer);
  }
  return same(a, b);
}

const isTrueNow = (v: Value): boolean => (typeof v === 'boolean' ? v : askNow(BOOL, [v]) === true);

/** The key under which a dict or set holds an equal value; where there is none, the one for a new value. */
export function keyIn(entries: ReadonlyMap<Key, unknown>, value: Value): Key {
  const first = keyOf(value);
  if (typeof first !== 'string' || !first.startsWith(HASHED)) return first;
  for (let i = 0, key = first; ; key = `${first}+${++i}`) {
    const held = entries.get(key);
    if (held === undefined) return key;
    if (isEqualNow((Array.isArray(held) ? held[0] : held) as Value, value)) return key;
  }
}

/** Part of a composite key. */
function textOf(key: Key): string {
  if (typeof key === 'string') return `s${key}`;
  if (typeof key === 'number' || typeof key === 'bigint') return `n${key}`;
  if (key === null) return 'N';
  return `o${idNow(key as Value)}`;
}

/** Without methods of classes; those are asked for before. */
export function same(a: Value, b: Value): boolean {
  if (a === b) return true;
  const x = plain(a);
  const y = plain(b);
  if (x === y) return true;
  if (x === null || y === null) return false;
  const m = numeric(x);
  const n = numeric(y);
  // oxlint-disable-next-line eqeqeq -- bigint, number
  if (m !== undefined && n !== undefined) return m == n;
  if (x instanceof PyObject || y instanceof PyObject) return false;
  if (x instanceof PyMethod && y instanceof PyMethod) return x.fn === y.fn && x.self === y.self;
  if (x instanceof PyView || y instanceof PyView) return sameMembers(x, y);
  if (x instanceof PyList && y instanceof PyList) return sameItems(x.items, y.items);
  if (x instanceof PyTuple && y instanceof PyTuple) return sameItems(x.items, y.items);
  const p = bytesOf(x);
  const q = bytesOf(y);
  if (p && q) return p.length === q.length && p.every((byte, i) => byte === q[i]);
  if (x instanceof PyComplex || y instanceof PyComplex) {
    const c = toComplex(x);
    const d = toComplex(y);
    return c !== undefined && d !== undefined && c.re === d.re && c.im === d.im;
  }
  if (x instanceof PyDict && y instanceof PyDict) {
    if (x.entries.size !== y.entries.size) return false;
    return [...x.entries].every(([key, [, value]]) => {
      const other = y.entries.get(key);
      return other !== undefined && NESTING.within(() => isEqualNow(value, other[1]));
    });
  }
  if (x instanceof PySet && y instanceof PySet)
    return (
      x.entries.size === y.entries.size && [...x.entries.keys()].every((k) => y.entries.has(k))
    );
  if (x instanceof PyRange && y instanceof PyRange)
    return x.start === y.start && x.stop === y.stop && x.step === y.step;
  return false;
}

/** The keys and the items of a dict compare as sets do. */
function sameMembers(a: Value, b: Value): boolean {
  if (!(a instanceof PyView)) return sameMembers(b, a);
  if (a.kind === 'dict_values') return false;
  if (b instanceof PyView && b.kind === 'dict_items' && a.kind === b.kind) return same(a.of, b.of);
  const other = b instanceof PyView && b.kind === 'dict_keys' ? b.of : b;
  if (!(other instanceof PySet || (other !== b && other instanceof PyDict))) return false;
  const members = [...a.of.entries.values()].map((entry) =>
    a.kind === 'dict_keys' ? entry[0] : new PyTuple(entry),
  );
  return (
    members.length === other.entries.size &&
    members.every((each) => other.entries.has(keyIn(other.entries, each)))
  );
}

function sameItems(a: readonly Value[], b: readonly Value[]): boolean {
  if (a.length !== b.length) return false;
  return NESTING.within(() => a.every((item, i) => isEqualNow(item, b[i]!)));
}

/** A number to compare by; undefined for what is none. */
export function numeric(v: Value): number | bigint | undefined {
  if (typeof v === 'number' || typeof v === 'bigint') return v;
  if (typeof v === 'boolean') return v ? 1 : 0;
  return v instanceof PyFloat ? v.value : undefined;
}

export function getItem(dict: PyDict, key: Value): Value | undefined {
  return dict.entries.get(keyIn(dict.entries, key))?.[1];
}
export function setItem(dict: PyDict, key: Value, value: Value): void {
  const k = keyIn(dict.entries, key);
  const before = dict.entries.get(k);
  if (!before) checkEntries(dict.entries.size + 1, 100);
  dict.entries.set(k, [before ? before[0] : key, value]);
}
export function dictOf(entries: Iterable<readonly [Value, Value]>): PyDict {
  const dict = new PyDict();
  for (const [key, value] of entries) setItem(dict, key, value);
  return dict;
}
export function setOf(items: Iterable<Value>, frozen = false): PySet {
  const set = new PySet(frozen);
  for (const item of items) addTo(set, item);
  return set;
}
export function addTo({ entries }: PySet, item: Value): void {
  const key = keyIn(entries, item);
  if (entries.has(key)) return;
  checkEntries(entries.size + 1, 64);
  entries.set(key, item);
}

/** Variables or attributes as a dict: what is changed in one shows in the other. */
export const namesDict = (names: Names): PyDict => new PyDict(new LiveEntries(names));
