/** Functions for arrays. */
import { checkEntries } from '../../../lib/base/index.ts';
import type { Sys } from '../../../linux/kernel/index.ts';
import { ANY_ARGUMENTS } from '../calls.ts';
import { arithmetic } from '../operators.ts';
import {
  arrayOf,
  compare,
  equal,
  Float,
  identical,
  kept,
  intOf,
  isInt,
  keyOf,
  numberOf,
  PhpArray,
  PhpObject,
  plainNumber,
  Ref,
  textOf,
  truthOf,
  typeName,
  wholeOf,
  type Key,
  type Value,
} from '../values.ts';
import { define, type Php } from './define.ts';

function list(php: Php, value: Value | undefined, name: string, at = 1): PhpArray {
  if (value instanceof PhpArray) return value;
  return php.fail(
    'TypeError',
    `${name}(): Argument #${at} ($array) must be of type array, ${typeName(value ?? null)} given`,
  );
}
const call = (php: Php, fn: Value, ...args: Value[]): Sys<Value> =>
  php.callValue(fn, ANY_ARGUMENTS(args));

function from(pairs: Iterable<readonly [Key, Value]>, renumbers = false): PhpArray {
  const found = new PhpArray();
  for (const [key, value] of pairs) {
    if (renumbers && isInt(key)) found.push(kept(value));
    else found.set(key, kept(value));
  }
  return found;
}
const pairs = (array: PhpArray): [Key, Value][] =>
  [...array.entries].map(([key, value]) => [key, value instanceof Ref ? value.v : value]);

/** A stable sort whose comparison may be the program's. */
function* merged(
  items: readonly [Key, Value][],
  isBefore: (a: [Key, Value], b: [Key, Value]) => Sys<number>,
): Sys<[Key, Value][]> {
  if (items.length < 2) return [...items];
  const middle = items.length >> 1;
  const left = yield* merged(items.slice(0, middle), isBefore);
  const right = yield* merged(items.slice(middle), isBefore);
  const found: [Key, Value][] = [];
  while (left.length > 0 && right.length > 0)
    found.push((yield* isBefore(left[0]!, right[0]!)) <= 0 ? left.shift()! : right.shift()!);
  return [...found, ...left, ...right];
}

type Sorting = {
  readonly by: 'key' | 'value';
  readonly keeps: boolean;
  readonly down?: boolean;
  readonly own?: boolean;
};
const SORTS: Readonly<Record<string, Sorting>> = {
  sort: { by: 'value', keeps: false },
  rsort: { by: 'value', keeps: false, down: true },
  usort: { by: 'value', keeps: false, own: true },
  asort: { by: 'value', keeps: true },
  arsort: { by: 'value', keeps: true, down: true },
  uasort: { by: 'value', keeps: true, own: true },
  ksort: { by: 'key', keeps: true },
  krsort: { by: 'key', keeps: true, down: true },
  uksort: { by: 'key', keeps: true, own: true },
};
const SORTING = Object.entries(SORTS).map(([name, how]) =>
  define({
    [`${name}&0/1`]: function* (php, [array, second], refs) {
      const at = how.by === 'key' ? 0 : 1;
      const isText = !how.own && second === 2;
      const sorted = yield* merged(pairs(list(php, array, name)), function* (a, b) {
        if (how.own) return plainNumber(yield* call(php, second!, a[at], b[at]));
        const found = isText
          ? textOf(a[at]) < textOf(b[at])
            ? -1
            : textOf(a[at]) > textOf(b[at])
              ? 1
              : 0
          : compare(a[at], b[at]);
        return how.down ? -found : found;
      });
      refs[0]!.v = how.keeps ? from(sorted) : arrayOf(sorted.map(([, value]) => value));
      return true;
    },
  }),
);

/** Those of the first that are (not) in the others. */
function chosen(
  php: Php,
  name: string,
  args: readonly Value[],
  keeps: boolean,
  byKey: boolean,
  byBoth = false,
): PhpArray {
  const [first, ...others] = args.map((each, i) => list(php, each, name, i + 1));
  const sets = others.map(
    (other) =>
      new Set(
        byKey
          ? [...other.entries.keys()].map(String)
          : byBoth
            ? pairs(other).map(([key, value]) => `${key}\0${textOf(value)}`)
            : other.values().map(textOf),
      ),
  );
  const keyFor = ([key, value]: [Key, Value]) =>
    byKey ? String(key) : byBoth ? `${key}\0${textOf(value)}` : textOf(value);
  return from(
    pairs(first!).filter((pair) =>
      keeps
        ? sets.every((set) => set.has(keyFor(pair)))
        : !sets.some((set) => set.has(keyFor(pair))),
    ),
  );
}

function move(array: PhpArray, to: number): Value {
  array.place = to;
  const keys = [...array.entries.keys()];
  return to >= 0 && to < keys.length ? array.get(keys[to]!)! : false;
}
function combined(a: PhpArray, b: PhpArray): PhpArray {
  const found = a.copy();
  for (const [key, value] of pairs(b)) {
    const before = typeof key === 'string' ? found.get(key) : undefined;
    if (isInt(key)) found.push(kept(value));
    else if (before instanceof PhpArray && value instanceof PhpArray)
      found.set(key, combined(before, value));
    else if (before !== undefined)
      found.set(
        key,
        from(
          [
            ...(before instanceof PhpArray ? pairs(before) : [[0, before] as const]),
            ...(value instanceof PhpArray ? pairs(value) : [[0, value] as const]),
          ],
          true,
        ),
      );
    else found.set(key, kept(value));
  }
  return found;
}

export const ARRAYS = [
  ...SORTING.flat(),
  ...define({
    'count/1 sizeof/1': function* (php, [x, mode]) {
      if (x instanceof PhpObject && x.class_.kinds.has('countable'))
        return yield* php.callMethod(x, 'count', []);
      if (!(x instanceof PhpArray))
        return php.fail(
          'TypeError',
          `count(): Argument #1 ($value) must be of type Countable|array, ${typeName(x!)} given`,
        );
      const deep = (array: PhpArray): number =>
        array
          .values()
          .reduce(
            (sum: number, each) => sum + (each instanceof PhpArray ? deep(each) : 0),
            array.size,
          );
      return mode === 1 ? deep(x) : x.size;
    },
    'array_keys/1': (php, [x, wanted]) =>
      arrayOf(
        pairs(list(php, x, 'array_keys'))
          .filter(([, value]) => wanted === undefined || equal(value, wanted))
          .map(([key]) => key),
      ),
    'array_values/1': (php, [x]) => arrayOf(list(php, x, 'array_values').values().map(kept)),
    array_merge: (php, args) => {
      const found = new PhpArray();
      for (const [i, each] of args.entries())
        for (const [key, value] of pairs(list(php, each, 'array_merge', i + 1)))
          if (isInt(key)) found.push(kept(value));
          else found.set(key, kept(value));
      return found;
    },
    array_merge_recursive: (php, args) =>
      args
        .map((each) => list(php, each, 'array_merge_recursive'))
        .reduce((a, b) => combined(a, b), new PhpArray()),
    array_replace: (php, args) =>
      from(args.flatMap((each) => pairs(list(php, each, 'array_replace')))),
    'array_combine/2': (php, [keys, values]) => {
      const a = list(php, keys, 'array_combine');
      const b = list(php, values, 'array_combine', 2);
      if (a.size !== b.size)
        php.fail(
          'ValueError',
          'array_combine(): Argument #1 ($keys) and argument #2 ($values) must have the same number of elements',
        );
      const others = b.values();
      return from(a.values().map((key, i) => [keyOf(key), others[i]!]));
    },
    'array_flip/1': (php, [x]) =>
      from(pairs(list(php, x, 'array_flip')).map(([key, value]) => [keyOf(value), key])),
    'array_fill/3': (_p, [start, count, value]) =>
      from(
        Array.from(
          { length: checkEntries(wholeOf(count!)) },
          (_e, i) => [wholeOf(start!) + i, value!] as const,
        ),
      ),
    'array_fill_keys/2': (php, [keys, value]) =>
      from(
        list(php, keys, 'array_fill_keys')
          .values()
          .map((key) => [keyOf(key), value!]),
      ),
    'array_pad/3': (php, [x, size, value]) => {
      const missing = Math.max(0, Math.abs(wholeOf(size!)) - list(php, x, 'array_pad').size);
      const more = Array.from({ length: checkEntries(missing) }, () => [0, value!] as const);
      return from(
        wholeOf(size!) < 0
          ? [...more, ...pairs(x as PhpArray)]
          : [...pairs(x as PhpArray), ...more],
        true,
      );
    },
    'range/2': (php, [a, b, by = 1]) => {
      const isText =
        typeof a === 'string' &&
        typeof b === 'string' &&
        !/^[\d.-]+$/.test(a) &&
        !/^[\d.-]+$/.test(b) &&
        a !== '' &&
        b !== '';
      const [from_, to] = isText
        ? [a.charCodeAt(0), b.charCodeAt(0)]
        : [plainNumber(a!), plainNumber(b!)];
      const step = Math.abs(plainNumber(by));
      if (step === 0) php.fail('ValueError', 'range(): Argument #3 ($step) cannot be 0');
      const isFloat = [a, b, by].some((each) => numberOf(each!) instanceof Float);
      const stride = arithmetic(php, '*', intOf(by), Math.sign(plainNumber(by)));
      const first = isText ? from_ : intOf(a!);
      const span =
        isText || isFloat ? to - from_ : plainNumber(arithmetic(php, '-', intOf(b!), first));
      const count = Math.floor(Math.abs(span) / step + 1e-9) + 1;
      if (count > 2 ** 30)
        php.fail(
          'ValueError',
          `The supplied range exceeds the maximum array size: start=${from_} end=${to}`,
        );
      return arrayOf(
        Array.from({ length: checkEntries(count) }, (_e, i) => {
          const n = span < 0 ? -i : i;
          if (isText) return String.fromCharCode(from_ + step * n);
          if (isFloat) return new Float(from_ + step * n);
          return arithmetic(php, '+', first, arithmetic(php, '*', stride, n));
        }),
      );
    },
    'in_array/2': (php, [x, array, strict]) =>
      list(php, array, 'in_array', 2)
        .values()
        .some((each) => (truthOf(strict ?? false) ? identical(each, x!) : equal(each, x!))),
    'array_search/2': (php, [x, array, strict]) =>
      pairs(list(php, array, 'array_search', 2)).find(([, each]) =>
        truthOf(strict ?? false) ? identical(each, x!) : equal(each, x!),
      )?.[0] ?? false,
    'array_key_exists/2 key_exists/2': (_p, [key, x]) =>
      x instanceof PhpObject ? x.props.has(textOf(key!)) : (x as PhpArray).entries.has(keyOf(key!)),
    'array_key_first/1': (php, [x]) =>
      [...list(php, x, 'array_key_first').entries.keys()][0] ?? null,
    'array_key_last/1': (php, [x]) =>
      [...list(php, x, 'array_key_last').entries.keys()].at(-1) ?? null,
    'array_is_list/1': (php, [x]) => list(php, x, 'array_is_list').isList(),
    'array_push&0/1': (php, [, ...values], refs) => {
      const array = php.arrayIn(refs[0]!);
      for (const each of values) array.push(kept(each));
      return array.size;
    },
    'array_pop&0/1': (php, _args, refs) => {
      const array = php.arrayIn(refs[0]!);
      const key = [...array.entries.keys()].at(-1);
      if (key === undefined) return null;
      const value = array.get(key)!;
      array.entries.delete(key);
      array.next =
        Math.max(-1, ...[...array.entries.keys()].filter((each) => typeof each === 'number')) + 1;
      return value;
    },
    'array_shift&0/1': (php, _args, refs) => {
      const items = pairs(php.arrayIn(refs[0]!));
      refs[0]!.v = from(items.slice(1), true);
      return items[0]?.[1] ?? null;
    },
    'array_unshift&0/1': (php, [, ...values], refs) => {
      const found = from(
        [...values.map((each) => [0, each] as const), ...pairs(php.arrayIn(refs[0]!))],
        true,
      );
      refs[0]!.v = found;
      return found.size;
    },
    'array_splice&0/2': (php, [, offset, length, by], refs) => {
      const items = pairs(php.arrayIn(refs[0]!));
      const start =
        wholeOf(offset!) < 0 ? Math.max(0, items.length + wholeOf(offset!)) : wholeOf(offset!);
      const count =
        length === undefined || length === null
          ? items.length
          : wholeOf(length) < 0
            ? items.length + wholeOf(length) - start
            : wholeOf(length);
      const more = by === undefined ? [] : by instanceof PhpArray ? by.values() : [by];
      const gone = items.splice(
        start,
        Math.max(0, count),
        ...more.map((each): [Key, Value] => [0, each]),
      );
      refs[0]!.v = from(items, true);
      return from(gone, true);
    },
    'array_slice/2': (php, [x, offset, length, keeps]) => {
      const items = pairs(list(php, x, 'array_slice'));
      const start =
        wholeOf(offset!) < 0 ? Math.max(0, items.length + wholeOf(offset!)) : wholeOf(offset!);
      const end =
        length === undefined || length === null
          ? items.length
          : wholeOf(length) < 0
            ? items.length + wholeOf(length)
            : start + wholeOf(length);
      return from(items.slice(start, end), !truthOf(keeps ?? false));
    },
    'array_reverse/1': (php, [x, keeps]) =>
      from(pairs(list(php, x, 'array_reverse')).reverse(), !truthOf(keeps ?? false)),
    'array_unique/1': (php, [x]) => {
      const seen: Value[] = [];
      return from(
        pairs(list(php, x, 'array_unique')).filter(
          ([, value]) => !seen.some((each) => equal(each, value)) && seen.push(value) > 0,
        ),
      );
    },
    'array_sum/1': (php, [x]) =>
      list(php, x, 'array_sum')
        .values()
        .reduce((sum: Value, each) => arithmetic(php, '+', sum, numberOf(each)), 0),
    'array_product/1': (php, [x]) =>
      list(php, x, 'array_product')
        .values()
        .reduce((product: Value, each) => arithmetic(php, '*', product, numberOf(each)), 1),
    'array_count_values/1': (php, [x]) => {
      const found = new PhpArray();
      for (const each of list(php, x, 'array_count_values').values())
        found.set(keyOf(each), wholeOf(found.get(keyOf(each)) ?? 0) + 1);
      return found;
    },
    'array_column/2': (php, [x, name, by]) => {
      const found = new PhpArray();
      const read = (row: Value, key: Value) =>
        row instanceof PhpArray
          ? row.get(keyOf(key))
          : row instanceof PhpObject
            ? row.get(textOf(key))
            : undefined;
      for (const row of list(php, x, 'array_column').values()) {
        const value = name === null ? row : read(row, name!);
        if (value === undefined) continue;
        const key = by === undefined || by === null ? undefined : read(row, by);
        if (key === undefined) found.push(kept(value));
        else found.set(keyOf(key), kept(value));
      }
      return found;
    },
    'array_chunk/2': (php, [x, size, keeps]) => {
      const items = pairs(list(php, x, 'array_chunk'));
      const found = new PhpArray();
      for (let i = 0; i < items.length; i += Math.max(1, wholeOf(size!)))
        found.push(from(items.slice(i, i + wholeOf(size!)), !truthOf(keeps ?? false)));
      return found;
    },
    array_diff: (php, args) => chosen(php, 'array_diff', args, false, false),
    array_diff_key: (php, args) => chosen(php, 'array_diff_key', args, false, true),
    array_diff_assoc: (php, args) => chosen(php, 'array_diff_assoc', args, false, false, true),
    array_intersect: (php, args) => chosen(php, 'array_intersect', args, true, false),
    array_intersect_key: (php, args) => chosen(php, 'array_intersect_key', args, true, true),
    'array_map/2': function* (php, [fn, first, ...more]) {
      const array = list(php, first, 'array_map', 2);
      const found = new PhpArray();
      if (more.length === 0) {
        for (const [key, value] of pairs(array))
          found.set(key, kept(yield* call(php, fn!, kept(value))));
        return found;
      }
      const lists = [array, ...more.map((each, i) => list(php, each, 'array_map', i + 3))].map(
        (each) => each.values(),
      );
      for (let i = 0; i < Math.max(...lists.map(({ length }) => length)); i++) {
        const args = lists.map((each) => each[i] ?? null);
        found.push(fn === null ? arrayOf(args) : yield* call(php, fn!, ...args));
      }
      return found;
    },
    'array_filter/1': function* (php, [x, fn, mode]) {
      const found = new PhpArray();
      for (const [key, value] of pairs(list(php, x, 'array_filter'))) {
        const args = mode === 2 ? [key] : mode === 1 ? [value, key] : [value];
        if (truthOf(fn === undefined || fn === null ? value : yield* call(php, fn, ...args)))
          found.set(key, kept(value));
      }
      return found;
    },
    'array_reduce/2': function* (php, [x, fn, first = null]) {
      let value = first;
      for (const each of list(php, x, 'array_reduce').values())
        value = yield* call(php, fn!, value, each);
      return value;
    },
    'array_walk&0/2': function* (php, [, fn, more], refs) {
      const array = php.arrayIn(refs[0]!);
      for (const key of Array.from(array.entries.keys())) {
        const ref = array.ref(key);
        yield* php.callValue(fn!, {
          values: [ref.v, key, ...(more === undefined ? [] : [more])],
          refs: [ref],
          named: new Map(),
        });
        array.entries.set(key, ref.v);
      }
      return true;
    },
    array_find: function* (php, [x, fn]) {
      for (const [key, value] of pairs(x as PhpArray))
        if (truthOf(yield* call(php, fn!, value, key))) return value;
      return null;
    },
    'shuffle&0': (php, _a, refs) => {
      const items = php.arrayIn(refs[0]!).values();
      for (let i = items.length - 1; i > 0; i--) {
        const j = php.chance() % (i + 1);
        [items[i], items[j]] = [items[j]!, items[i]!];
      }
      refs[0]!.v = arrayOf(items);
      return true;
    },
    'array_rand/1': (php, [x, count = 1]) => {
      const keys = [...list(php, x, 'array_rand').entries.keys()];
      if (count === 1) return keys[php.chance() % keys.length]!;
      while (keys.length > wholeOf(count)) keys.splice(php.chance() % keys.length, 1);
      return arrayOf(keys);
    },
    'min/1': (_p, args) =>
      (args[0] instanceof PhpArray && args.length === 1 ? args[0].values() : args).reduce((a, b) =>
        compare(b, a) < 0 ? b : a,
      ),
    'max/1': (_p, args) =>
      (args[0] instanceof PhpArray && args.length === 1 ? args[0].values() : args).reduce((a, b) =>
        compare(b, a) > 0 ? b : a,
      ),
    'current&0 pos&0': (_p, [x]) => move(x as PhpArray, (x as PhpArray).place),
    'next&0': (_p, [x]) => move(x as PhpArray, (x as PhpArray).place + 1),
    'prev&0': (_p, [x]) => move(x as PhpArray, (x as PhpArray).place - 1),
    'reset&0': (_p, [x]) => move(x as PhpArray, 0),
    'end&0': (_p, [x]) => move(x as PhpArray, (x as PhpArray).size - 1),
    'key&0': (_p, [x]) => [...(x as PhpArray).entries.keys()][(x as PhpArray).place] ?? null,
    'iterator_to_array/1': function* (php, [x, keeps = true]) {
      const found = new PhpArray();
      yield* php.each(x!, function* (key, value) {
        if (truthOf(keeps)) found.set(keyOf(key), kept(value));
        else found.push(kept(value));
        return true;
      });
      return found;
    },
  }),
];
