/** Hashes. */
import { Dict } from './dict.ts';
import { scanned } from './keys.ts';
import {
  NOT_FLOAT,
  NOT_INTEGER,
  OK,
  failure,
  floatOf,
  plainFloat,
  wholeOf,
  type Reply,
} from './replies.ts';
import type { Run, Table, Work } from './work.ts';

const EMPTY = Dict.ordered<string>();
const hashOf = (work: Work, key: string) => work.value(key, 'hash') ?? EMPTY;

const look =
  (read: (hash: Dict<string>, fields: readonly string[]) => Reply): Run =>
  (work, [key = '', ...fields]) =>
    read(hashOf(work, key), fields);

const set =
  (name: string): Run =>
  (work, [key = '', ...pairs]) => {
    if (pairs.length % 2 === 1)
      return failure(`ERR wrong number of arguments for '${name}' command`);
    const before = hashOf(work, key);
    let value = before;
    for (let i = 0; i < pairs.length; i += 2) value = value.with(pairs[i]!, pairs[i + 1]!);
    work.put(key, 'hash', value);
    return name === 'hmset' ? OK : value.size - before.size;
  };

function add(work: Work, [key = '', field = '', by]: readonly string[]): Reply {
  const hash = hashOf(work, key);
  const more = wholeOf(by);
  if (more === undefined) return NOT_INTEGER;
  const own = wholeOf(hash.get(field) ?? '0');
  if (own === undefined) return failure('ERR hash value is not an integer');
  const after = BigInt(hash.get(field) ?? '0') + BigInt(more);
  if (after >= 2n ** 63n || after < -(2n ** 63n))
    return failure('ERR increment or decrement would overflow');
  work.put(key, 'hash', hash.with(field, String(after)));
  return Number(after);
}

function addFloat(work: Work, [key = '', field = '', by]: readonly string[]): Reply {
  const hash = hashOf(work, key);
  const more = floatOf(by);
  if (more === undefined) return NOT_FLOAT;
  const own = floatOf(hash.get(field) ?? '0');
  if (own === undefined) return failure('ERR hash value is not a float');
  const value = plainFloat(Number((own + more).toPrecision(15)));
  work.put(key, 'hash', hash.with(field, value));
  return value;
}

/** Some items by chance: without a repeat, but for a number below zero. */
export function drawn<T>(work: Work, items: readonly T[], count: number): T[] {
  if (items.length === 0) return [];
  if (count < 0) return Array.from({ length: Math.min(-count, 100_000) }, () => work.pick(items));
  if (count >= items.length) return [...items];
  const left = [...items];
  const found: T[] = [];
  while (found.length < count && left.length > 0)
    found.push(...left.splice(Math.floor(work.random() * left.length), 1));
  return found;
}

export const HASHES: Table = [
  ['HSET', -4, set('hset')],
  ['HMSET', -4, set('hmset')],
  [
    'HSETNX',
    4,
    (work, [key = '', field = '', value = '']) => {
      const hash = hashOf(work, key);
      if (hash.has(field)) return 0;
      work.put(key, 'hash', hash.with(field, value));
      return 1;
    },
  ],
  ['HGET', 3, look((hash, [field = '']) => hash.get(field) ?? null)],
  ['HMGET', -3, look((hash, fields) => fields.map((field) => hash.get(field) ?? null))],
  ['HGETALL', 2, look((hash) => hash.entries().flat())],
  ['HKEYS', 2, look((hash) => hash.keys())],
  ['HVALS', 2, look((hash) => hash.values())],
  ['HLEN', 2, look((hash) => hash.size)],
  ['HEXISTS', 3, look((hash, [field = '']) => Number(hash.has(field)))],
  ['HSTRLEN', 3, look((hash, [field = '']) => hash.get(field)?.length ?? 0)],
  [
    'HDEL',
    -3,
    (work, [key = '', ...fields]) => {
      const before = hashOf(work, key);
      let value = before;
      for (const field of fields) value = value.without(field);
      if (value !== before) work.put(key, 'hash', value);
      return before.size - value.size;
    },
  ],
  ['HINCRBY', 4, add],
  ['HINCRBYFLOAT', 4, addFloat],
  ['HSCAN', -3, (work, [key = '', ...args]) => scanned(args, hashOf(work, key).entries())],
  [
    'HRANDFIELD',
    -2,
    (work, [key = '', many, withValues]) => {
      const pairs = hashOf(work, key).entries();
      if (many === undefined) return pairs.length === 0 ? null : work.pick(pairs)[0];
      const count = wholeOf(many);
      if (count === undefined) return NOT_INTEGER;
      const found = drawn(work, pairs, count);
      return withValues === undefined ? found.map(([field]) => field) : found.flat();
    },
  ],
];
