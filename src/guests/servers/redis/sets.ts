/** Sets. */
import { Dict } from './dict.ts';
import { drawn } from './hashes.ts';
import { scanned } from './keys.ts';
import { NOT_INTEGER, SYNTAX, failure, wholeOf, type Reply } from './replies.ts';
import type { Run, Table, Work } from './work.ts';

const EMPTY = Dict.ordered<true>();
type Members = Dict<true>;
const membersOf = (work: Work, key: string) => work.value(key, 'set') ?? EMPTY;

/** Whole numbers stand in their order as long as there are no others. */
function listed(members: Members): string[] {
  const items = members.keys();
  const isWhole = items.length <= 512 && items.every((item) => wholeOf(item) !== undefined);
  return isWhole ? items.sort((a, b) => Number(a) - Number(b)) : items;
}

type Combine = (first: Members, others: readonly Members[]) => string[];
const inter: Combine = (first, others) =>
  listed(first).filter((item) => others.every((other) => other.has(item)));
const union: Combine = (first, others) => [
  ...new Set([first, ...others].flatMap((members) => listed(members))),
];
const difference: Combine = (first, others) =>
  listed(first).filter((item) => !others.some((other) => other.has(item)));

const combined =
  (combine: Combine): Run =>
  (work, keys) => {
    const [first, ...others] = keys.map((key) => membersOf(work, key));
    return combine(first!, others);
  };

const setOf = (items: readonly string[]) =>
  Dict.ordered(items.map((item) => [item, true] as const));

const stored =
  (combine: Combine): Run =>
  (work, [target = '', ...keys]) => {
    const [first, ...others] = keys.map((key) => membersOf(work, key));
    const items = combine(first!, others);
    work.remove(target);
    work.set(target, { type: 'set', value: setOf(items) });
    return items.length;
  };

function pop(work: Work, [key = '', many]: readonly string[]): Reply {
  const members = membersOf(work, key);
  const count = many === undefined ? 1 : wholeOf(many);
  if (count === undefined || count < 0)
    return failure('ERR value is out of range, must be positive');
  const items = drawn(work, members.keys(), count);
  let left = members;
  for (const item of items) left = left.without(item);
  if (items.length > 0) work.put(key, 'set', left);
  return many === undefined ? (items[0] ?? null) : items;
}

function countShared(work: Work, args: readonly string[]): Reply {
  const count = wholeOf(args[0]);
  if (count === undefined || count <= 0) return failure('ERR numkeys should be greater than 0');
  const keys = args.slice(1, 1 + count);
  if (keys.length < count)
    return failure("ERR Number of keys can't be greater than number of args");
  const [word, most] = args.slice(1 + count);
  if (word !== undefined && !/^limit$/i.test(word)) return SYNTAX;
  const limit = word === undefined ? 0 : wholeOf(most);
  if (limit === undefined || limit < 0) return failure("ERR LIMIT can't be negative");
  const [first, ...others] = keys.map((key) => membersOf(work, key));
  const found = inter(first!, others).length;
  return limit === 0 ? found : Math.min(limit, found);
}

export const SETS: Table = [
  [
    'SADD',
    -3,
    (work, [key = '', ...items]) => {
      const before = membersOf(work, key);
      let value = before;
      for (const item of items) if (!value.has(item)) value = value.with(item, true);
      work.put(key, 'set', value);
      return value.size - before.size;
    },
  ],
  [
    'SREM',
    -3,
    (work, [key = '', ...items]) => {
      const before = membersOf(work, key);
      let value = before;
      for (const item of items) value = value.without(item);
      if (value !== before) work.put(key, 'set', value);
      return before.size - value.size;
    },
  ],
  ['SMEMBERS', 2, (work, [key = '']) => listed(membersOf(work, key))],
  ['SCARD', 2, (work, [key = '']) => membersOf(work, key).size],
  ['SISMEMBER', 3, (work, [key = '', item = '']) => Number(membersOf(work, key).has(item))],
  [
    'SMISMEMBER',
    -3,
    (work, [key = '', ...items]) => {
      const members = membersOf(work, key);
      return items.map((item) => Number(members.has(item)));
    },
  ],
  ['SINTER', -2, combined(inter)],
  ['SUNION', -2, combined(union)],
  ['SDIFF', -2, combined(difference)],
  ['SINTERSTORE', -3, stored(inter)],
  ['SUNIONSTORE', -3, stored(union)],
  ['SDIFFSTORE', -3, stored(difference)],
  ['SINTERCARD', -3, countShared],
  [
    'SMOVE',
    4,
    (work, [from = '', to = '', item = '']) => {
      const source = membersOf(work, from);
      const target = membersOf(work, to);
      if (!source.has(item)) return 0;
      work.put(from, 'set', source.without(item));
      if (from !== to) work.put(to, 'set', target.with(item, true));
      return 1;
    },
  ],
  ['SPOP', -2, pop],
  [
    'SRANDMEMBER',
    -2,
    (work, [key = '', many]) => {
      const items = membersOf(work, key).keys();
      if (many === undefined) return items.length === 0 ? null : work.pick(items);
      const count = wholeOf(many);
      return count === undefined ? NOT_INTEGER : drawn(work, items, count);
    },
  ],
  [
    'SSCAN',
    -3,
    (work, [key = '', ...args]) =>
      scanned(
        args,
        listed(membersOf(work, key)).map((item) => [item]),
      ),
  ],
];
