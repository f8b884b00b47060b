/** UPDATE and DELETE, and where INSERT goes. */
import { assignments } from './assignments.ts';
import { isTrue } from './comparison.ts';
import { compile, condition } from './compile.ts';
import { entry, keyOf, tableNamed, type Row } from './database.ts';
import { insertRows } from './insert-rows.ts';
import { matcher } from './joins.ts';
import { chosenRows, conjuncts } from './lookup.ts';
import { ordering } from './ordering.ts';
import { familyOf } from './families.ts';
import { outermost } from './query.ts';
import { afterChange, afterRemoval } from './references.ts';
import { returned, type Changed } from './returning.ts';
import { asTable } from './rules.ts';
import type { Frame, Scope } from './scope.ts';
import { planSource } from './sources.ts';
import type { Expression, Of, Order } from './statements.ts';
import { TableWriter } from './table-writer.ts';
import { fireAfter, fireBefore, fireStatement, type Fired } from './triggers.ts';
import type { Work } from './work.ts';

export function changeRows(statement: Of<'insert' | 'update' | 'delete'>, work: Work): Changed {
  const key = keyOf(statement.table);
  const event = statement.kind.toUpperCase();
  const rules = entry(work.database.views, key)?.rules ?? [];
  if (
    rules.some((rule) => rule.events.includes(event)) &&
    !Object.hasOwn(work.database.tables, key)
  )
    return asTable(key, work, () => changeRows(statement, work));
  const isThere = Object.hasOwn(work.database.tables, key);
  if (isThere) work.around.check?.(statement.kind.toUpperCase(), 'table', key);
  if (statement.kind === 'insert') return insertRows(statement, work);
  tableNamed(work.database, statement.table);
  const { name } = statement.table;
  const family = familyOf(work.database, keyOf(statement.table));
  // Partitions of a table are changed one after the other, under its name.
  const all = (family.length > 0 ? family : [keyOf(statement.table)]).map((own) =>
    statement.kind === 'update'
      ? updateRows({ alias: name, ...statement }, own, work)
      : deleteRows({ alias: name, ...statement }, own, work),
  );
  const [first] = all as [Changed];
  if (all.length === 1) return first;
  const count = all.reduce((sum, one) => sum + one.count, 0);
  const rows = all.flatMap((one) => one.result?.rows ?? []);
  return { count, ...(first.result && { result: { ...first.result, rows } }) };
}

interface Limits {
  readonly orderBy?: readonly Order[];
  readonly limit?: Expression;
}

/** Rows of the table, each with the first of FROM or USING that fits. */
function chosen(
  writer: TableWriter,
  from: Parameters<typeof planSource>[0],
  where: Expression | undefined,
  { orderBy = [], limit }: Limits,
): (readonly [at: number, frame: Frame])[] {
  const { work } = writer.scope;
  const parts = where ? conjuncts(where) : [];
  const other = planSource(from, writer.scope, parts);
  const scope: Scope = {
    ...writer.scope,
    columns: [...writer.scope.columns, ...other.columns],
    place: 'WHERE',
  };
  const fits = where && condition(where, scope, 'WHERE');
  const own = { columns: writer.scope.columns, run: () => writer.table.rows, isTable: true };
  const rows = from
    ? writer.table.rows
    : chosenRows(own, parts, { ...writer.scope, outer: work.variables }, compile)();
  const isAll = rows === writer.table.rows;
  const others = from ? matcher(parts, own, other, writer.scope)() : () => NO_OTHERS;
  work.spend(rows.length);
  const found: (readonly [number, Frame])[] = [];
  for (const [i, row] of rows.entries())
    for (const more of others({ row })) {
      work.spend();
      const frame = { row: more.length === 0 ? row : [...row, ...more] };
      if (fits && !isTrue(fits.run(frame))) continue;
      found.push([isAll ? i : writer.table.rows.indexOf(row), frame]);
      break;
    }
  if (orderBy.length === 0 && !limit) return found;
  const places = new Map(found.map(([at, frame]) => [frame, at]));
  const sorted = ordering(orderBy, scope, compile)(found.map(([, frame]) => frame));
  const most = limit ? Number(compile(limit, outermost(work)).run({ row: [] })) : Infinity;
  return sorted.slice(0, most).map((frame) => [places.get(frame)!, frame]);
}
const NO_OTHERS: readonly Row[] = [[]];

function updateRows(statement: Of<'update'>, name: string, work: Work): Changed {
  const { set, from, where, returning } = statement;
  const writer = new TableWriter(work, name, statement.alias);
  const other = planSource(from, writer.scope);
  const scope = { ...writer.scope, columns: [...writer.scope.columns, ...other.columns] };
  const change = assignments(set, { ...scope, place: 'UPDATE' }, writer);
  const named = new Set(set.map(([column]) => column.name));
  const touched = writer.table.columns.flatMap((column, i) =>
    column.isTouched === true && !named.has(column.name) ? [i] : [],
  );
  const pairs: (readonly [Row, Row])[] = [];
  const frames: Row[] = [];
  if (writer.table.triggers) fireStatement(name, 'BEFORE', { event: 'UPDATE', set: named }, work);
  for (const [at, frame] of chosen(writer, from, where, statement)) {
    const old = writer.table.rows[at]!;
    let next: Row = change(old, frame);
    // MySQL leaves a row alone that is the same.
    const isSame = work.around.dialect === 'mysql' && next.every((value, i) => value === old[i]);
    if (isSame) continue;
    if (touched.length > 0)
      next = next.map((own, i) => (touched.includes(i) ? work.around.now.slice(0, 19) : own));
    if (writer.table.triggers) {
      const made = fireBefore(name, { event: 'UPDATE', old, now: next, set: named }, work);
      if (!made) continue;
      next = made;
    }
    next = writer.completed(next);
    writer.check(next, at);
    writer.replace(at, next);
    pairs.push([old, next]);
    frames.push([...next, ...frame.row.slice(next.length)]);
  }
  writer.finish();
  afterChange(work, name, pairs);
  if (writer.table.triggers) {
    const fired = pairs.map(([old, now]): Fired => ({ event: 'UPDATE', old, now, set: named }));
    fireAfter(name, fired, 'UPDATE', work);
  }
  return { count: pairs.length, ...returned(returning, scope, frames) };
}

function deleteRows(statement: Of<'delete'>, name: string, work: Work): Changed {
  const { using, where, returning } = statement;
  const writer = new TableWriter(work, name, statement.alias);
  const other = planSource(using, writer.scope);
  const scope = { ...writer.scope, columns: [...writer.scope.columns, ...other.columns] };
  const gone: Row[] = [];
  const frames: Row[] = [];
  if (writer.table.triggers) fireStatement(name, 'BEFORE', { event: 'DELETE' }, work);
  for (const [at, frame] of chosen(writer, using, where, statement)) {
    const old = writer.table.rows[at]!;
    if (writer.table.triggers && !fireBefore(name, { event: 'DELETE', old }, work)) continue;
    gone.push(old);
    frames.push(frame.row);
    writer.remove(at);
  }
  writer.finish();
  afterRemoval(work, name, gone);
  if (writer.table.triggers) {
    const fired = gone.map((old): Fired => ({ event: 'DELETE', old }));
    fireAfter(name, fired, 'DELETE', work);
  }
  return { count: gone.length, ...returned(returning, scope, frames) };
}
