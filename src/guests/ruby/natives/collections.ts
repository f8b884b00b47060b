/** What arrays and hashes need of the host; the library makes the rest of it (`array.c`, `hash.c`). */
import type { Sys } from '../../../linux/kernel/index.ts';
import type { Interpreter } from '../interpreter.ts';
import type { Hash, Native, Proc, Text, Value } from '../values.ts';
import { natives } from './table.ts';

/** Not for what is frozen. */
export const changing =
  <Self extends Value[] | Hash | Text>(change: Native<Self>): Native<Self> =>
  (self, args, ruby, block) =>
    (Array.isArray(self) ? ruby.frozenArrays.has(self) : self.isFrozen)
      ? ruby.send(self, '__frozen')
      : change(self, args, ruby, block);

/** By merging, since a comparison may make system calls. */
function* sorted(items: Value[], ruby: Interpreter, compare: Proc): Sys<Value[]> {
  if (items.length < 2) return items;
  const left = yield* sorted(items.slice(0, items.length >> 1), ruby, compare);
  const right = yield* sorted(items.slice(items.length >> 1), ruby, compare);
  const all: Value[] = [];
  let i = 0;
  let j = 0;
  while (i < left.length && j < right.length) {
    const order = ruby.integer(yield* ruby.callBlock(compare, [left[i]!, right[j]!]));
    all.push(order <= 0 ? left[i++]! : right[j++]!);
  }
  return all.concat(left.slice(i), right.slice(j));
}

const ARRAY = natives<Value[]>('Array', {
  'size length': (self) => self.length,
  '[] slice at': (self, args, ruby) =>
    typeof args[0] === 'number' && args.length === 1
      ? self.at(args[0])
      : ruby.send(self, '__part', args),
  __slice: (self, [from, count], ruby) =>
    self.slice(ruby.integer(from), ruby.integer(from) + ruby.integer(count)),
  /** Puts items in place of so many; a gap before them is filled with nil. */
  __splice: changing<Value[]>((self, [place, count, given], ruby) => {
    const from = ruby.length(ruby.integer(place));
    const items = [...ruby.array(given)];
    ruby.length(Math.max(self.length, from) + items.length);
    ruby.pace.allocate(8 * (Math.max(0, from - self.length) + items.length));
    while (self.length < from) self.push(null);
    if (items.length <= 1) return self.splice(from, ruby.integer(count), ...items);
    const rest = self.splice(from);
    const gone = rest.splice(0, ruby.integer(count));
    for (const item of items.concat(rest)) self.push(item);
    return gone;
  }),
  '<< push append': changing<Value[]>((self, items, ruby) => {
    ruby.length(self.length + items.length);
    for (const item of items) self.push(item);
    return self;
  }),
  '+': (self, [other], ruby) => (
    ruby.length(self.length + ruby.array(other).length),
    self.concat(ruby.array(other))
  ),
  /** Refuses at once what filling it item by item would refuse after a long time. */
  __reserve: (_self, [count], ruby) => ruby.length(Math.max(0, ruby.integer(count))),
  __repeat(self, [times], ruby) {
    const items = new Array<Value>(ruby.length(self.length * ruby.integer(times)));
    for (let i = 0; i < items.length; i++) items[i] = self[i % self.length]!;
    return items;
  },
  reverse: (self) => self.toReversed(),
  *each(self, _, ruby, block) {
    if (!block) return yield* ruby.send(self, 'to_enum', ['each']);
    for (const item of self) yield* ruby.callBlock(block, [item]);
    return self;
  },
  __sort: (self, _, ruby, block) =>
    sorted([...self], ruby, block ?? ruby.fail('ArgumentError', 'no block given')),
});

const HASH = natives<Hash>('Hash', {
  'size length': (self) => self.entries.size,
  '[]'(self, [key = null], ruby) {
    const pair = self.entries.get(ruby.keyOf(key));
    return pair ? pair[1] : self.fields ? ruby.send(self, 'default', [key]) : null;
  },
  '[]= store': changing<Hash>(
    (self, [key = null, value = null], ruby) => (ruby.store(self, key, value), value),
  ),
  'key? has_key? include? member?': (self, [key = null], ruby) => self.entries.has(ruby.keyOf(key)),
  delete: changing<Hash>((self, [key = null], ruby) => {
    const pair = self.entries.get(ruby.keyOf(key));
    self.entries.delete(ruby.keyOf(key));
    return pair?.[1];
  }),
  clear: changing<Hash>((self) => (self.entries.clear(), self)),
  to_a: (self) => [...self.entries.values()].map((pair) => [...pair]),
});

export const COLLECTIONS = [ARRAY, HASH];
