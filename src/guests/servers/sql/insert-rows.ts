/** INSERT, with ON CONFLICT and MySQL's REPLACE. */
import { assignments, fitting, placeOf, refuseMade, stored } from './assignments.ts';
import { isTrue } from './comparison.ts';
import { compile, condition } from './compile.ts';
import { keyOf, tableNamed, type Key, type Row } from './database.ts';
import { SqlError, said } from './errors.ts';
import { partitionFor, refuseStranger } from './partitions.ts';
import { outermost } from './query.ts';
import { afterRemoval } from './references.ts';
import { returned, type Changed } from './returning.ts';
import type { Scope } from './scope.ts';
import type { Of, SqlValue } from './statements.ts';
import { TableWriter } from './table-writer.ts';
import { fireAfter, fireBefore, fireStatement, type Fired } from './triggers.ts';
import type { Work } from './work.ts';

type Insert = Of<'insert'>;

/** One writer for each table that rows go into. */
class Writers {
  private readonly work: Work;
  private readonly first: TableWriter;
  private readonly alias: string | undefined;
  readonly all = new Map<string, TableWriter>();
  readonly isPart: boolean;

  constructor(work: Work, first: TableWriter, alias: string | undefined) {
    this.work = work;
    this.first = first;
    this.alias = alias;
    this.isPart = first.table.partition !== undefined;
    this.all.set(first.name, first);
  }

  for(row: Row): TableWriter {
    if (!this.isPart) return this.first;
    const name = partitionFor(this.first.name, row, this.work);
    const writer = this.all.get(name) ?? new TableWriter(this.work, name, this.alias);
    this.all.set(name, writer);
    return writer;
  }
}

export function insertRows(statement: Insert, work: Work): Changed {
  tableNamed(work.database, statement.table);
  const { query, mode, conflict } = statement;
  const name = keyOf(statement.table);
  const writer = new TableWriter(work, name, statement.alias);
  const writers = new Writers(work, writer, statement.alias);
  const places = statement.columns.map((column) => placeOf(writer, column));
  refuseTwice(statement);
  const wanted = places.length > 0 ? places : writer.table.columns.map((_, i) => i);
  const given = new Set(wanted.map((place) => writer.table.columns[place]!.name));
  const fits = conflictKey(statement, writer);
  const scope = withExcluded(writer);
  const settle = conflict?.set && assignments(conflict.set, scope, writer);
  const where = conflict?.where && condition(conflict.where, scope, 'WHERE');
  const touched: Row[] = [];
  const fired: Fired[] = [];
  let count = 0;
  let id: number | undefined;
  const isSqlite = work.around.dialect === 'sqlite';
  if (writer.table.triggers) fireStatement(name, 'BEFORE', { event: 'INSERT' }, work);
  const sources =
    query.body.op === 'values' && query.with.length === 0 && query.orderBy.length === 0
      ? writtenRows(statement, writer, wanted)
      : queriedRows(statement, writer, wanted);
  for (const values of sources) {
    const before = writer.next;
    let row: Row = writer.table.columns.map((_, i): SqlValue =>
      values.has(i) ? values.get(i)! : writer.initial(i),
    );
    if (writer.next > before) id ??= before;
    if (writer.table.triggers) {
      const next = fireBefore(name, { event: 'INSERT', now: row }, work);
      if (!next) continue;
      row = next;
    }
    row = writer.completed(row);
    const own = writers.for(row);
    if (own.table.parent) refuseStranger(own.name, row, work, () => own.shown(row));
    if (isSqlite && mode === 'ignore' && isRefused(own, row)) {
      writer.next = before;
      continue;
    }
    const clash = conflict || mode ? own.conflict(row, -1, fits) : undefined;
    if (!clash) {
      own.check(row, -1, given);
      own.add(row);
      if (isSqlite) id = rowidOf(own, row);
      touched.push(row);
      if (writer.table.triggers) fired.push({ event: 'INSERT', now: row });
      count++;
    } else if (mode === 'replace') {
      count += replaceRows(own, row, given);
      if (isSqlite) id = rowidOf(own, row);
    } else if (settle) {
      const old = own.rows[clash.at]!;
      if (touched.includes(old)) refuseAgain(work);
      const frame = { row: [...old, ...row] };
      if (where && !isTrue(where.run(frame))) continue;
      touched.push(changeRow(own, clash.at, settle(old, frame)));
      count += work.around.dialect === 'mysql' ? 2 : 1;
    }
  }
  for (const own of writers.all.values()) own.finish();
  fireAfter(name, fired, 'INSERT', work);
  return {
    count,
    ...(id !== undefined && { id }),
    ...returned(statement.returning, writer.scope, touched),
  };
}

function changeRow(own: TableWriter, at: number, to: Row): Row {
  const next = own.completed(to);
  own.check(next, at);
  own.replace(at, next);
  return next;
}

/** What OR IGNORE leaves out, beside rows whose key is there already. */
function isRefused(own: TableWriter, row: Row): boolean {
  try {
    own.check(row);
    return false;
  } catch (error) {
    if (error instanceof SqlError) return true;
    throw error;
  }
}

/** REPLACE: all rows go that the new one has a key of. MySQL counts them as well. */
function replaceRows(own: TableWriter, row: Row, given: ReadonlySet<string>): number {
  const { work } = own.scope;
  let gone = 0;
  for (let next = own.conflict(row); next; next = own.conflict(row)) {
    const old = own.rows[next.at]!;
    own.remove(next.at);
    afterRemoval(work, own.name, [old]);
    gone++;
  }
  own.check(row, -1, given);
  own.add(row);
  return work.around.dialect === 'mysql' ? gone + 1 : 1;
}

/** The number of a row: that of its INTEGER PRIMARY KEY, or the next one. */
function rowidOf(writer: TableWriter, row: Row): number {
  const place = writer.table.columns.findIndex((column) => column.isCounted === true);
  return place < 0 ? writer.next++ : Number(row[place]);
}

function refuseAgain({ around }: Work): void {
  if (around.dialect !== 'postgres') return;
  throw said('21000', 'ON CONFLICT DO UPDATE command cannot affect row a second time', {
    hint: 'Ensure that no rows proposed for insertion within the same command have duplicate constrained values.',
  });
}

function refuseTwice({ columns }: Insert): void {
  const twice = columns.find(({ name }, i) => columns.findIndex((own) => own.name === name) !== i);
  if (!twice) return;
  const at = columns.findLast(({ name }) => name === twice.name)!.at;
  throw said('42701', `column "${twice.name}" specified more than once`, { at });
}

/** Which keys ON CONFLICT is about. */
function conflictKey({ conflict }: Insert, { table }: TableWriter): (key: Key) => boolean {
  if (!conflict || (conflict.columns.length === 0 && conflict.constraint === undefined))
    return () => true;
  const { columns, constraint } = conflict;
  const sorted = (names: readonly string[]) => [...names].sort().join('\0');
  const wanted = sorted(columns.map(({ name }) => name));
  const fits = (key: Key) =>
    constraint === undefined
      ? sorted(key.columns.map((column, i) => key.parts?.[i]?.text ?? column)) === wanted
      : key.name === constraint;
  const missing = columns.find(
    ({ name }) => /^\w+$/.test(name) && !table.columns.some((column) => column.name === name),
  );
  if (missing) throw new SqlError('no-column', missing.name, { at: missing.at });
  if (table.keys.some(fits)) return fits;
  throw constraint === undefined
    ? said(
        '42P10',
        'there is no unique or exclusion constraint matching the ON CONFLICT specification',
      )
    : said('42704', `constraint "${constraint}" for table does not exist`);
}

/** MySQL counts on for NULL and 0 as well. */
function isCounted(
  { table, scope }: TableWriter,
  place: number,
  value: SqlValue | undefined,
): boolean {
  if (table.columns[place]!.isCounted !== true) return false;
  const keepsZero = String(scope.work.around.variables['@@sql_mode']).includes(
    'NO_AUTO_VALUE_ON_ZERO',
  );
  const isSqlite = scope.work.around.dialect === 'sqlite';
  return value === null || (value === 0 && !keepsZero && !isSqlite);
}

/** Values that stand in the statement: each is checked where it stands. */
function* writtenRows(
  { query, columns, table, overrides = false }: Insert,
  writer: TableWriter,
  places: readonly number[],
): Generator<ReadonlyMap<number, SqlValue>> {
  const { work } = writer.scope;
  const { body } = query;
  if (body.op !== 'values') return;
  const isMysql = work.around.dialect === 'mysql';
  const scope = { ...outermost(work), place: 'VALUES' };
  const width = body.rows[0]!.length;
  for (const values of body.rows) {
    if (values.length !== width && !isMysql) {
      const odd = values[Math.min(width, values.length - 1)];
      const at = odd && 'at' in odd ? { at: odd.at } : {};
      throw said('42601', 'VALUES lists must all be the same length', at);
    }
    if (values.length > places.length) {
      const extra = values[places.length]!;
      throw new SqlError('value-count', 'more', { at: 'at' in extra ? extra.at : table.at });
    }
    const missing = columns[values.length];
    const isShort = values.length < places.length && isMysql && values.length > 0;
    if (missing || isShort) throw new SqlError('value-count', 'less', { at: missing?.at });
  }
  for (const values of body.rows) {
    const row = new Map<number, SqlValue>();
    for (const [i, value] of values.entries()) {
      if (value.op === 'default') continue;
      const column = writer.table.columns[places[i]!]!;
      refuseMade(column, 'inserted', overrides);
      const at = 'at' in value ? value.at : -1;
      const to = { column, table: writer.name };
      put(row, writer, places[i]!, fitting(compile(value, scope), to, work, at)({ row: [] }));
    }
    yield row;
  }
}

function put(
  row: Map<number, SqlValue>,
  writer: TableWriter,
  place: number,
  value: SqlValue,
): void {
  if (!isCounted(writer, place, value)) row.set(place, value);
}

function* queriedRows(
  { query, columns, overrides = false }: Insert,
  writer: TableWriter,
  places: readonly number[],
): Generator<ReadonlyMap<number, SqlValue>> {
  const { work } = writer.scope;
  const scope = outermost(work);
  const plan = scope.plan(query, scope);
  if (plan.columns.length > places.length) throw new SqlError('value-count', 'more');
  if (plan.columns.length < columns.length)
    throw new SqlError('value-count', 'less', { at: columns[plan.columns.length]!.at });
  const targets = plan.columns.map(({ type }, i) => {
    const column = writer.table.columns[places[i]!]!;
    refuseMade(column, 'inserted', overrides);
    const to = { column, table: writer.name };
    // Types that do not go together are found before any row comes.
    fitting({ type, run: () => null }, to, work);
    return to;
  });
  for (const values of plan.run()) {
    const row = new Map<number, SqlValue>();
    for (const [i, value] of values.entries())
      put(row, writer, places[i]!, stored(value, plan.columns[i]!.type, targets[i]!, work));
    yield row;
  }
}

const withExcluded = ({ scope }: TableWriter): Scope => ({
  ...scope,
  columns: [
    ...scope.columns,
    ...scope.columns.map((column) => ({ ...column, table: 'excluded', isHidden: true })),
  ],
});
