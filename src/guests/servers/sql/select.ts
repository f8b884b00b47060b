/** SELECT: conditions, groups, windows, order, what is given once only. */
import { isAggregate } from './aggregates.ts';
import { equalityKey } from './collation.ts';
import { withAliases } from './aliases.ts';
import { isCertain } from './certain.ts';
import { isTrue } from './comparison.ts';
import { compile, condition } from './compile.ts';
import type { Row } from './database.ts';
import { said } from './errors.ts';
import { groupedBy, groupsOf } from './grouping.ts';
import { atExtreme, inKeyOrder, onlyExtreme } from './grouping-sqlite.ts';
import { chosenRows, conjuncts } from './lookup.ts';
import { ordering } from './ordering.ts';
import { outputItems, type OutputItem } from './output-items.ts';
import {
  columnIndex,
  expressionKey,
  type Frame,
  type Plan,
  type Scope,
  type Typed,
  type WindowUse,
} from './scope.ts';
import { planSource } from './sources.ts';
import type { Expression, Order, Query, SelectCore, SqlValue } from './statements.ts';
import { textOf } from './text-of.ts';
import type { Work } from './work.ts';

/** ORDER BY and GROUP BY may name an output column, or its number. */
function meantItem(value: Expression, items: readonly OutputItem[], clause: string): Expression {
  if (value.op === 'value' && typeof value.value === 'number') {
    const item = items[value.value - 1];
    if (item) return item.value;
    throw said('42P10', `${clause} position ${value.value} is not in select list`, {
      at: value.at,
    });
  }
  if (value.op !== 'column' || value.table !== undefined) return value;
  return items.find((item) => item.name === value.name)?.value ?? value;
}

export function hasAggregate(value: unknown, work: Work): boolean {
  if (typeof value !== 'object' || value === null) return false;
  const { op, name, over } = value as { op?: string; name?: string; over?: unknown };
  if (op === 'query') return false;
  if (op === 'call' && !over && isAggregate(name!, work)) return true;
  return Object.values(value).some((part) => hasAggregate(part, work));
}

export function planSelect(core: SelectCore, query: Query, outer: Scope): Plan {
  const { work } = outer;
  const parts = core.where ? conjuncts(core.where) : [];
  const source = planSource(core.from, outer, parts);
  const from: Scope = {
    ...outer,
    columns: source.columns,
    outer,
    grouped: undefined,
    windows: undefined,
    sets: undefined,
  };
  const items = outputItems(core.items, from);
  const isSqlite = work.around.dialect === 'sqlite';
  const known = (value: Expression) => (isSqlite ? withAliases(value, items, from) : value);
  const where = core.where && condition(known(core.where), { ...from, place: 'WHERE' }, 'WHERE');
  const quick = chosenRows(source, parts, from, compile);
  const isGrouped =
    core.groupBy.length > 0 ||
    core.sets !== undefined ||
    core.having !== undefined ||
    hasAggregate([items, query.orderBy], work);
  const keys = core.groupBy.map((value) =>
    known(meantItem(value, namedOnly(items, value, from), 'GROUP BY')),
  );
  const groupKeys = keys.map((key) => compile(key, { ...from, place: 'GROUP BY' }));
  const windows: WindowUse[] = [];
  const sets: NonNullable<Scope['sets']> = [];
  const scope: Scope = {
    ...from,
    place: undefined,
    windows,
    sets,
    named: core.windows,
    ...(isGrouped && { grouped: groupedBy(keys, from) }),
  };
  const having =
    core.having &&
    condition(
      work.around.dialect === 'postgres' ? core.having : withAliases(core.having, items, from),
      { ...scope, windows: undefined, sets: undefined },
      'HAVING',
    );
  const values = items.map(({ value }) => compile(value, scope));
  const orders = ordersOf(core, query.orderBy, items, scope).map((order) => ({
    ...order,
    value: known(order.value),
  }));
  const sort = ordering(orders, scope, compile);
  const once = core.distinctOn && onceEach(core.distinctOn, items, scope);
  const extreme = isSqlite ? onlyExtreme(items) : undefined;
  const best = extreme?.args[0] && compile(extreme.args[0], from);
  const run = (around?: Frame): readonly Row[] => {
    let frames: Frame[] = quick(around).map((row) => ({ row, outer: around }));
    work.spend(frames.length);
    if (where) frames = frames.filter((frame) => isTrue(where.run(frame)));
    if (isGrouped && isSqlite) frames = inKeyOrder(frames, groupKeys, scope);
    if (isGrouped) frames = groupsOf(frames, groupKeys, core.sets, scope, around);
    if (best) frames = frames.map((frame) => atExtreme(frame, best, extreme!.name === 'max'));
    if (having) frames = frames.filter((frame) => isTrue(having.run(frame)));
    if (windows.length > 0) frames = throughWindows(frames, windows);
    if (sets.length > 0) frames = expanded(frames, sets, work);
    work.keep(frames.length);
    let sorted = orders.length > 0 ? sort(frames) : frames;
    if (once) sorted = once(sorted);
    const result = sorted.map((frame) => values.map((value) => value.run(frame)));
    return core.isDistinct && !once ? withoutRepeats(result, work) : result;
  };
  return { columns: columnsOf(items, values, from), run };
}

function columnsOf(
  items: ReturnType<typeof outputItems>,
  values: readonly { type: string }[],
  from: Scope,
) {
  const { dialect } = from.work.around;
  return items.map(({ name, value }, i) => ({
    name,
    type: shownType(values[i]!.type),
    ...(dialect === 'mysql' && { isRequired: isCertain(value, from) }),
    ...(dialect === 'sqlite' &&
    value.op === 'column' &&
    from.columns[columnIndex(from, value)]?.declared
      ? { declared: from.columns[columnIndex(from, value)]!.declared! }
      : {}),
  }));
}

const shownType = (type: string) => (type === 'unknown' ? 'text' : type);

/** Without an order of its own the result has that of the last window. */
function throughWindows(frames: readonly Frame[], windows: readonly WindowUse[]): Frame[] {
  const seen = windows.map((use) => use.values(frames));
  const last = seen.at(-1)!;
  return last.order.map((i) => ({ ...frames[i]!, windows: seen.map((list) => list.values[i]!) }));
}

/** `SELECT generate_series(1, 3)`: a row for each value; what is shorter ends in nulls. */
function expanded(frames: readonly Frame[], sets: NonNullable<Scope['sets']>, work: Work): Frame[] {
  return frames.flatMap((frame) => {
    const lists = sets.map((set) => set(frame));
    const count = Math.max(...lists.map((list) => list.length));
    work.keep(count);
    return Array.from({ length: count }, (_, i): Frame => {
      return { ...frame, sets: lists.map((list) => list[i] ?? null) };
    });
  });
}

/** A name in GROUP BY is a column of the tables first, then one of the output. */
const namedOnly = (items: readonly OutputItem[], value: Expression, scope: Scope) =>
  value.op === 'column' && columnIndex(scope, value) >= 0 ? [] : items;

function ordersOf(
  core: SelectCore,
  orderBy: readonly Order[],
  items: readonly OutputItem[],
  { work }: Scope,
): Order[] {
  const orders = orderBy.map((order) => ({
    ...order,
    value: meantItem(order.value, items, 'ORDER BY'),
  }));
  if (core.isDistinct && !core.distinctOn && work.around.dialect === 'postgres') {
    const known = new Set(items.map((item) => expressionKey(item.value)));
    const other = orders.find((order) => !known.has(expressionKey(order.value)));
    if (other)
      throw said('42P10', 'for SELECT DISTINCT, ORDER BY expressions must appear in select list', {
        at: placeOf(other.value),
      });
  }
  if (!core.distinctOn || orders.length > 0) return orders;
  return core.distinctOn.map((value) => ({
    value: meantItem(value, items, 'SELECT DISTINCT ON'),
    isDown: false,
  }));
}
const placeOf = (value: Expression) => ('at' in value ? value.at : undefined);

/** DISTINCT ON: the first row of those that are alike. */
function onceEach(keys: readonly Expression[], items: readonly OutputItem[], scope: Scope) {
  const typed = keys.map((key) =>
    compile(meantItem(key, namedOnly(items, key, scope), 'SELECT DISTINCT ON'), scope),
  );
  return (frames: readonly Frame[]) => {
    const seen = new Set<string>();
    return frames.filter((frame) => {
      const key = rowKey(
        typed.map((one: Typed) => one.run(frame)),
        scope.work,
      );
      const isNew = !seen.has(key);
      seen.add(key);
      return isNew;
    });
  };
}

export function withoutRepeats(rows: readonly Row[], work: Work): Row[] {
  const seen = new Set<string>();
  return rows.filter((row) => {
    const key = rowKey(row, work);
    const isNew = !seen.has(key);
    seen.add(key);
    return isNew;
  });
}

export const rowKey = (row: readonly SqlValue[], { around }: Work) =>
  JSON.stringify(
    row.map((value) => (value === null ? null : equalityKey(textOf(value), around.collation))),
  );
