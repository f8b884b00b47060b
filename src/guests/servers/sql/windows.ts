/** Functions that look through a window: OVER, its partitions, its order and its frame. */
import { wordTable } from '../../../lib/base/index.ts';
import { isAggregate } from './aggregates.ts';
import { comparerOf } from './comparison.ts';
import { SqlError, notSimulated, said } from './errors.ts';
import { operation } from './operators.ts';
import { groupBy, ordering, type Compile } from './ordering.ts';
import { overRows, type OverRows } from './compile-aggregate.ts';
import type { Frame, Scope, Typed } from './scope.ts';
import type { Bound, Call, Order, SqlValue, Window, WindowFrame } from './statements.ts';

/** Functions of a window alone, and how many arguments they take at least and at most. */
const OWN: Readonly<Record<string, readonly [least: number, most: number]>> = wordTable({
  row_number: [0, 0],
  rank: [0, 0],
  dense_rank: [0, 0],
  percent_rank: [0, 0],
  cume_dist: [0, 0],
  ntile: [1, 1],
  lag: [1, 3],
  lead: [1, 3],
  first_value: [1, 1],
  last_value: [1, 1],
  nth_value: [2, 2],
});
export const isWindowFunction = (name: string) => Object.hasOwn(OWN, name);

/** The window that OVER means, with what it takes from the one that it names. */
function meant(over: Window, scope: Scope): Window {
  let { base, orderBy, frame, partitionBy } = over;
  // Each is built on one that stands before it.
  for (let before = scope.named ?? []; base;) {
    const { name, at } = base;
    const index = before.findIndex(([known]) => known === name);
    const named = before[index]?.[1];
    if (!named) throw said('42704', `window "${name}" does not exist`, { at });
    if (orderBy.length === 0) ({ orderBy } = named);
    frame ??= named.frame;
    ({ base, partitionBy } = named);
    before = before.slice(0, index);
  }
  return { partitionBy, orderBy, ...(frame && { frame }) };
}

/** Its value is there once all rows are. */
export function windowed(call: Call, scope: Scope, compile: Compile): Typed {
  const { windows, work } = scope;
  const { name, at, args: given } = call;
  if (!windows)
    throw said('42P20', `window functions are not allowed in ${scope.place ?? 'this place'}`, {
      at,
    });
  const counts = isWindowFunction(name) ? OWN[name]! : undefined;
  if (!counts && !isAggregate(name, work)) throw notSimulated(`${name} OVER`);
  // Windows look at what GROUP BY left.
  const inner: Scope = { ...scope, windows: undefined, place: 'window definitions' };
  const over = meant(call.over!, scope);
  const partition = over.partitionBy.map((value) => compile(value, inner));
  const sort = ordering(over.orderBy, inner, compile);
  const split = over.partitionBy.map((value): Order => ({ value, isDown: false }));
  const byPartition = ordering(split, inner, compile);
  const order = over.orderBy.map(({ value }) => compile(value, inner));
  const args = counts ? given.map((arg) => compile(arg, inner)) : [];
  if (counts && (args.length < counts[0] || args.length > counts[1]))
    throw new SqlError('no-function', name, { at, type: args.map((arg) => arg.type).join(', ') });
  const rows = counts ? undefined : overRows(call, { ...inner, place: undefined }, compile);
  const edges = bounds(over, order, inner, compile);
  const slot = windows.length;
  const key = (parts: readonly Typed[], frame: Frame) =>
    JSON.stringify(parts.map((part) => part.run(frame)));
  windows.push({
    values(frames) {
      const results = new Map<Frame, SqlValue>();
      const groups =
        partition.length === 0
          ? [frames]
          : groupBy(byPartition(frames), (frame) => key(partition, frame)).values();
      for (const group of groups) {
        const sorted = sort(group);
        work.spend(sorted.length * 2);
        const peers = peersOf(sorted.map((frame) => (order.length > 0 ? key(order, frame) : '')));
        const part: Partition = { sorted, peers, args };
        const values = rows
          ? aggregates(rows, part, edges)
          : sorted.map((_, i) => ranked(name, part, i, edges));
        for (const [i, frame] of sorted.entries()) results.set(frame, values[i]!);
      }
      const places = new Map(frames.map((frame, i) => [frame, i]));
      const seen = [...results.keys()].map((frame) => places.get(frame)!);
      return { values: frames.map((frame) => results.get(frame)!), order: seen };
    },
  });
  return { type: typeOf(name, rows, args), run: (frame) => frame.windows?.[slot] ?? null };
}

function typeOf(name: string, rows: OverRows | undefined, args: readonly Typed[]): string {
  if (rows) return rows.type;
  if (/^(lag|lead|first_value|last_value|nth_value)$/.test(name))
    return args[0]!.type === 'unknown' ? 'text' : args[0]!.type;
  if (name === 'ntile') return 'integer';
  return /^(percent_rank|cume_dist)$/.test(name) ? 'double precision' : 'bigint';
}

/** Rows that are equal in the order. */
interface Peers {
  readonly first: number;
  last: number;
  /** How many others come before, and this one. */
  readonly number: number;
}
interface Partition {
  readonly sorted: readonly Frame[];
  readonly peers: readonly Peers[];
  readonly args: readonly Typed[];
}

function peersOf(keys: readonly string[]): Peers[] {
  const all: Peers[] = [];
  for (const [i, key] of keys.entries()) {
    const before = all.at(-1);
    const isNew = !before || key !== keys[i - 1];
    if (!isNew) before.last = i;
    all.push(isNew ? { first: i, last: i, number: (before?.number ?? 0) + 1 } : before);
  }
  return all;
}

/** The first and the last row that a row looks at. */
type Edges = (part: Partition, i: number) => readonly [first: number, last: number];

function bounds(over: Window, order: readonly Typed[], scope: Scope, compile: Compile): Edges {
  const { frame } = over;
  if (!frame) return ({ peers }, i) => [0, peers[i]!.last];
  const edge = (bound: Bound, isEnd: boolean) =>
    edgeOf(bound, isEnd, frame, over, order, scope, compile);
  const from = edge(frame.from, false);
  const to = edge(frame.to, true);
  return (part, i) => [Math.max(0, from(part, i)), Math.min(part.sorted.length - 1, to(part, i))];
}

function edgeOf(
  { side, by }: Bound,
  isEnd: boolean,
  { unit }: WindowFrame,
  { orderBy }: Window,
  order: readonly Typed[],
  scope: Scope,
  compile: Compile,
): (part: Partition, i: number) => number {
  const sign = side === 'preceding' ? -1 : 1;
  if (side === 'current') {
    if (unit === 'rows') return (_, i) => i;
    return ({ peers }, i) => (isEnd ? peers[i]!.last : peers[i]!.first);
  }
  if (!by) return ({ sorted }) => (side === 'preceding' ? 0 : sorted.length - 1);
  const distance = compile(by, { ...scope, columns: [] });
  if (unit === 'rows') return (_, i) => i + sign * stepsOf(distance, side);
  if (unit === 'groups')
    return ({ peers, sorted }, i) => {
      const wanted = peers[i]!.number + sign * stepsOf(distance, side);
      const found = peers.find(({ number }) => number === wanted);
      if (found) return isEnd ? found.last : found.first;
      return wanted < 1 ? (isEnd ? -1 : 0) : isEnd ? sorted.length - 1 : sorted.length;
    };
  const [key] = order;
  if (!key || order.length > 1)
    throw said(
      '42P20',
      'RANGE with offset PRECEDING/FOLLOWING requires exactly one ORDER BY column',
    );
  return rangeEdge(
    key,
    distance,
    orderBy[0]!.isDown ? -sign : sign,
    isEnd,
    orderBy[0]!.isDown,
    scope,
  );
}

function stepsOf(distance: Typed, side: string): number {
  const steps = Number(distance.run({ row: [] }));
  if (steps >= 0) return steps;
  const word = side === 'preceding' ? 'starting' : 'ending';
  throw said('22013', `frame ${word} offset must not be negative`);
}

/** RANGE: rows whose value is not further away than that. */
function rangeEdge(
  key: Typed,
  distance: Typed,
  sign: number,
  isEnd: boolean,
  isDown: boolean,
  { work }: Scope,
) {
  const right = distance.type === 'unknown' ? 'interval' : distance.type;
  const sides = { operator: sign < 0 ? '-' : '+', left: key.type, right, at: -1 };
  const { type, run } = operation(sides, work);
  const compare = comparerOf(key.type, type, work);
  const by = distance.run({ row: [] });
  return ({ sorted, peers }: Partition, i: number): number => {
    const own = key.run(sorted[i]!);
    if (own === null) return isEnd ? peers[i]!.last : peers[i]!.first;
    const limit = run(own, by);
    work.spend(sorted.length);
    const isInside = (frame: Frame) => {
      const value = key.run(frame);
      if (value === null) return false;
      const order = compare(value, limit) * (isDown ? -1 : 1);
      return isEnd ? order <= 0 : order >= 0;
    };
    if (isEnd) return sorted.findLastIndex(isInside);
    const first = sorted.findIndex(isInside);
    return first < 0 ? sorted.length : first;
  };
}

/** As long as a frame begins with the partition, the next row only adds to what was there. */
function aggregates(rows: OverRows, part: Partition, edges: Edges): SqlValue[] {
  const { sorted } = part;
  let sum = rows.start();
  let begun = 0;
  let seen = 0;
  let last: { readonly at: number; readonly value: SqlValue } | undefined;
  return sorted.map((_, i) => {
    const [first, end] = edges(part, i);
    if (first !== begun || end + 1 < seen) {
      sum = rows.start();
      [begun, seen, last] = [first, first, undefined];
    }
    if (last?.at === end && seen === end + 1) return last.value;
    for (; seen <= end; seen++) sum.add(sorted[seen]!);
    last = { at: end, value: sum.result() };
    return last.value;
  });
}

function ranked(name: string, part: Partition, i: number, edges: Edges): SqlValue {
  const { sorted, peers, args } = part;
  const [value, count, otherwise] = args;
  const { first, last, number } = peers[i]!;
  switch (name) {
    case 'row_number':
      return i + 1;
    case 'rank':
      return first + 1;
    case 'dense_rank':
      return number;
    case 'percent_rank':
      return sorted.length === 1 ? 0 : first / (sorted.length - 1);
    case 'cume_dist':
      return (last + 1) / sorted.length;
    case 'ntile':
      return tile(sorted.length, i, Math.trunc(Number(value!.run(sorted[i]!))));
    case 'first_value':
    case 'last_value':
    case 'nth_value': {
      const [from, to] = edges(part, i);
      const nth = name === 'nth_value' ? Number(count!.run(sorted[i]!)) : 1;
      if (nth < 1) throw said('22016', 'argument of nth_value must be greater than zero');
      const at = name === 'last_value' ? to : from + nth - 1;
      return at < from || at > to ? null : value!.run(sorted[at]!);
    }
    default: {
      const step = Number(count?.run(sorted[i]!) ?? 1);
      const other = sorted[name === 'lag' ? i - step : i + step];
      return other ? value!.run(other) : (otherwise?.run(sorted[i]!) ?? null);
    }
  }
}

function tile(all: number, i: number, parts: number): number {
  if (!(parts > 0)) throw said('22014', 'argument of ntile must be greater than zero');
  const size = Math.floor(all / parts);
  const rest = all % parts;
  const border = rest * (size + 1);
  return i < border ? Math.floor(i / (size + 1)) + 1 : rest + Math.floor((i - border) / size) + 1;
}
