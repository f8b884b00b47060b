/** CREATE TABLE and ALTER TABLE. */
import { coerce } from './coercion.ts';
import { isNumber, kindOf } from './kinds.ts';
import { compile, knownType } from './compile.ts';
import {
  entry,
  keyOf,
  tableNamed,
  withEntry,
  withTable,
  type Database,
  type Row,
  type Table,
} from './database.ts';
import { SqlError, said } from './errors.ts';
import { parseExpression } from './parser.ts';
import { outermost, runQuery } from './query.ts';
import { newSequence } from './sequences.ts';
import { tableColumns } from './sources.ts';
import { sqliteDeclared } from './sqlite-parser.ts';
import { TableWriter, checkParents, isUniqueIn } from './table-writer.ts';
import type {
  Bounds,
  Column,
  ColumnDefinition,
  Constraint,
  Named,
  Of,
  SqlValue,
  TableName,
} from './statements.ts';
import type { Work } from './work.ts';

const EMPTY: Table = {
  columns: [],
  rows: [],
  keys: [],
  foreign: [],
  checks: [],
  indexes: [],
  next: 1,
};

export const isTaken = ({ tables, views, sequences }: Database, name: string) =>
  [tables, views, sequences].some((names) => Object.hasOwn(names, name));

/** False where it is there already and may be. */
export function createTable(statement: Of<'create-table'>, work: Work): boolean {
  const { table: of, columns, constraints, isLax, query, partition, partitionOf } = statement;
  const name = keyOf(of);
  const isMysql = work.around.dialect === 'mysql';
  const isKnown =
    of.schema === undefined ||
    isMysql ||
    of.schema.startsWith('pg_temp_') ||
    work.database.schemas.includes(of.schema);
  if (!isKnown) throw said('3F000', `schema "${of.schema}" does not exist`, { at: of.at });
  if (isTaken(work.database, name)) {
    if (isLax) return false;
    throw new SqlError('table-exists', of.name);
  }
  if (work.around.dialect === 'postgres') refuseTwice(columns);
  const session = statement.isTemporary === true ? { session: work.around.session ?? 0 } : {};
  work.database = withTable(work.database, name, {
    ...EMPTY,
    next: statement.next ?? 1,
    ...session,
    ...(partition && { partition }),
  });
  for (const parent of statement.inherits ?? []) copyTable(work, name, parent, ['constraints']);
  for (const { table, parts } of statement.likes ?? []) copyTable(work, name, table, parts);
  if (partitionOf) becomePart(work, name, partitionOf.table, partitionOf.bounds);
  const [parent] = statement.inherits ?? [];
  if (parent) {
    const table = entry(work.database.tables, name)!;
    work.database = withTable(work.database, name, { ...table, parent: { table: keyOf(parent) } });
  }
  for (const definition of columns) addColumn(work, name, definition);
  if (query) fillFrom(work, name, query, statement);
  for (const constraint of constraints) addConstraint(work, name, constraint);
  return true;
}

function refuseTwice(columns: readonly ColumnDefinition[]): void {
  const names = columns.map(({ column }) => column.name);
  const twice = names.find((column, i) => names.indexOf(column) !== i);
  if (twice !== undefined) throw said('42701', `column "${twice}" specified more than once`);
}

/** What LIKE takes along: the columns, and what it includes. */
export function copyTable(
  work: Work,
  name: string,
  from: TableName,
  parts: readonly string[],
): void {
  const source = tableNamed(work.database, from);
  const table = entry(work.database.tables, name)!;
  const has = (part: string) => parts.includes('all') || parts.includes(part);
  const columns = source.columns.map((column): Column => {
    const { initial, identity, generated, ...bare } = column;
    return {
      ...bare,
      ...(initial !== undefined &&
        (has('defaults') || work.around.dialect === 'mysql') && { initial }),
      ...(identity && has('identity') && { identity }),
      ...(generated !== undefined && has('generated') && { generated }),
    };
  });
  const base = { ...table, columns: [...table.columns, ...columns] };
  const checks = has('constraints') ? source.checks : [];
  work.database = withTable(work.database, name, { ...base, checks: [...table.checks, ...checks] });
  if (has('indexes')) copyKeys(work, name, source);
}

function copyKeys(work: Work, name: string, source: Table): void {
  for (const { columns, isPrimary, isIndex = false } of source.keys) {
    const named = columns.map((column) => ({ name: column, at: 0 }));
    addConstraint(work, name, { op: 'key', columns: named, isPrimary });
    if (!isIndex) continue;
    const table = entry(work.database.tables, name)!;
    const keys = table.keys.map((key, i) =>
      i < table.keys.length - 1 ? key : { ...key, isIndex },
    );
    work.database = withTable(work.database, name, { ...table, keys });
  }
  const table = entry(work.database.tables, name)!;
  const bare = name.slice(name.indexOf('.') + 1);
  const indexes = source.indexes.map((index) => ({
    ...index,
    name: `${bare}_${index.columns.join('_')}_idx`,
  }));
  work.database = withTable(work.database, name, {
    ...table,
    indexes: [...table.indexes, ...indexes],
  });
}

/** PARTITION OF, and ATTACH PARTITION of a table that has its columns already. */
export function becomePart(work: Work, name: string, of: TableName, bounds: Bounds): void {
  const parent = tableNamed(work.database, of);
  if (!parent.partition) throw said('42P17', `"${of.name}" is not partitioned`);
  if (entry(work.database.tables, name)!.columns.length === 0) copyTable(work, name, of, ['all']);
  const table = entry(work.database.tables, name)!;
  work.database = withTable(work.database, name, {
    ...table,
    foreign: parent.foreign,
    parent: { table: keyOf(of), bounds },
  });
}

/** CREATE TABLE ... AS SELECT */
function fillFrom(
  work: Work,
  name: string,
  query: NonNullable<Of<'create-table'>['query']>,
  { names = [], isEmpty = false }: Of<'create-table'>,
): void {
  const { columns, rows } = runQuery(query, work);
  const table = entry(work.database.tables, name)!;
  const isSqlite = work.around.dialect === 'sqlite';
  if (names.length > columns.length) throw said('42601', 'too many column names were specified');
  const made = columns.map((column, i): Column => ({
    name: names[i] ?? column.name,
    type: column.type,
    declared: isSqlite ? sqliteDeclared(column.type) : column.type,
    isRequired: false,
  }));
  const twice = made.find((column, i) => made.findIndex((own) => own.name === column.name) !== i);
  if (twice) throw said('42701', `column "${twice.name}" specified more than once`);
  work.database = withTable(work.database, name, {
    ...table,
    columns: [...table.columns, ...made],
    rows: isEmpty ? [] : rows,
  });
}

export function addColumn(
  work: Work,
  name: string,
  definition: ColumnDefinition,
  place?: number,
): void {
  const { isSerial, constraints } = definition;
  let { column } = definition;
  const table = entry(work.database.tables, name)!;
  const isMysql = work.around.dialect === 'mysql';
  if (table.columns.some((own) => own.name === column.name))
    throw new SqlError('column-exists', column.name, { table: name });
  if (column.generated !== undefined) checkGenerated(work, table, column.generated);
  if (kindOf(column.type) === 'other') knownType(column.type, outermost(work), definition.typeAt);
  if ((isSerial || column.identity) && !isMysql) {
    const sequence = freeName(`${name}_${column.name}_seq`, (own) => isTaken(work.database, own));
    const owner = `${name}.${column.name}`;
    const made = newSequence({ owner, type: column.type });
    work.database = {
      ...work.database,
      sequences: withEntry(work.database.sequences, sequence, made),
    };
    column = { ...column, initial: `nextval('${sequence}'::regclass)` };
  }
  if (column.initial !== undefined) column = { ...column, initial: checkedDefault(work, column) };
  const at = place ?? table.columns.length;
  const columns = [...table.columns.slice(0, at), column, ...table.columns.slice(at)];
  work.database = withTable(work.database, name, { ...table, columns });
  if (table.rows.length > 0) fillColumn(work, name, column, at);
  for (const constraint of constraints) addConstraint(work, name, constraint);
}

/** A generated column is made of those that stand before it. */
function checkGenerated(work: Work, table: Table, text: string): void {
  const scope = {
    ...outermost(work),
    columns: tableColumns(table, ''),
    place: 'column generation expressions',
  };
  compile(parseExpression(text, work.around.dialect), scope);
}

/** The text of a default, once it is known to be one. MySQL keeps what a written value comes to. */
function checkedDefault(work: Work, column: Column): string {
  const { dialect } = work.around;
  const value = parseExpression(column.initial!, dialect);
  const typed = compile(value, { ...outermost(work), place: 'DEFAULT expressions' });
  if (dialect !== 'mysql' || value.op !== 'value' || value.value === null) return column.initial!;
  const kept = coerce(typed.run({ row: [] }), column.type, work, { column: column.name });
  return typeof kept === 'string' && !isNumber(column.type)
    ? `'${kept.replaceAll("'", "''").replaceAll('\\', '\\\\')}'`
    : String(Number(kept) === kept || typeof kept === 'string' ? kept : Number(kept));
}

function fillColumn(work: Work, name: string, column: Column, at: number): void {
  const { dialect } = work.around;
  const table = entry(work.database.tables, name)!;
  const typed =
    column.initial === undefined
      ? undefined
      : compile(parseExpression(column.initial, dialect), outermost(work));
  let { next } = table;
  const value = (): SqlValue => {
    if (column.isCounted === true) return next++;
    if (typed) return coerce(typed.run({ row: [] }), column.type, work);
    if (!column.isRequired) return null;
    // MySQL has something for every type.
    if (dialect === 'mysql') return /^(text|character|json)/.test(column.type) ? '' : 0;
    throw said('23502', `column "${column.name}" of relation "${name}" contains null values`);
  };
  const rows = table.rows.map((row): Row => [...row.slice(0, at), value(), ...row.slice(at)]);
  work.keep(rows.length);
  work.database = withTable(work.database, name, { ...table, rows, next });
  if (column.generated === undefined) return;
  const writer = new TableWriter(work, name);
  const filled = rows.map((row) => writer.completed(row));
  work.database = withTable(work.database, name, { ...table, rows: filled, next });
}

export function freeName(wanted: string, isUsed: (name: string) => boolean): string {
  let name = wanted;
  for (let i = 1; isUsed(name); i++) name = `${wanted}${i}`;
  return name;
}

const usedNames = (table: Table) =>
  new Set(
    [...table.keys, ...table.foreign, ...table.checks, ...table.indexes].map(({ name }) => name),
  );

function known(table: Table, columns: readonly Named[], of: string): string[] {
  return columns.map(({ name, at }) => {
    const found = table.columns.find(
      (column) => column.name === name || column.name.toLowerCase() === name.toLowerCase(),
    );
    if (found) return found.name;
    throw said('42703', `column "${name}" ${of}`, { at, column: name });
  });
}

export function addConstraint(work: Work, name: string, constraint: Constraint): void {
  const table = entry(work.database.tables, name)!;
  const isMysql = work.around.dialect === 'mysql';
  const bare = name.slice(name.indexOf('.') + 1);
  const used = usedNames(table);
  const free = (wanted: string) => constraint.name ?? freeName(wanted, (own) => used.has(own));
  if ('isPrimary' in constraint && constraint.isPrimary && table.keys.some((key) => key.isPrimary))
    throw said('42P16', `multiple primary keys for table "${bare}" are not allowed`);
  if (constraint.name !== undefined && used.has(constraint.name))
    throw said('42710', `constraint "${constraint.name}" for relation "${bare}" already exists`);
  if (constraint.op === 'check') {
    const ending = constraint.column === undefined ? 'check' : `${constraint.column}_check`;
    const usual = isMysql ? `${bare}_chk_${table.checks.length + 1}` : `${bare}_${ending}`;
    const isSqlite = work.around.dialect === 'sqlite';
    const own = isSqlite ? (constraint.name ?? constraint.text) : free(usual);
    const checks = [...table.checks, { name: own, text: constraint.text }];
    work.database = withTable(work.database, name, { ...table, checks });
    verify(work, name, own);
    return;
  }
  const columns = known(table, constraint.columns, 'named in key does not exist');
  if (constraint.op === 'index') {
    const indexes = [...table.indexes, { name: free(columns[0]!), columns }];
    work.database = withTable(work.database, name, { ...table, indexes });
  } else if (constraint.op === 'foreign')
    addForeign(
      work,
      name,
      constraint,
      columns,
      free(
        isMysql ? `${bare}_ibfk_${table.foreign.length + 1}` : `${bare}_${columns.join('_')}_fkey`,
      ),
    );
  else {
    const { isPrimary } = constraint;
    const wanted = isPrimary ? `${bare}_pkey` : `${bare}_${columns.join('_')}_key`;
    const own = isMysql ? (isPrimary ? 'PRIMARY' : free(columns[0]!)) : free(wanted);
    const keys = [...table.keys, { name: own, columns, isPrimary }];
    const required = table.columns.map((column) =>
      isPrimary && work.around.dialect !== 'sqlite' && columns.includes(column.name)
        ? { ...column, isRequired: true }
        : column,
    );
    work.database = withTable(work.database, name, { ...table, keys, columns: required });
    verify(work, name, own);
  }
}

function addForeign(
  work: Work,
  name: string,
  {
    table: of,
    targets: given,
    onDelete,
    onUpdate,
    initially,
  }: Constraint & { readonly op: 'foreign' },
  columns: readonly string[],
  own: string,
): void {
  const isMysql = work.around.dialect === 'mysql';
  const isUnchecked = work.around.variables['@@foreign_key_checks'] === 0;
  const parent = entry(work.database.tables, keyOf(of));
  if (!parent && !isUnchecked) {
    if (isMysql) throw said('1824', `Failed to open the referenced table '${of.name}'`);
    throw new SqlError('no-table', keyOf(of), {});
  }
  const primary = parent?.keys.find((key) => key.isPrimary)?.columns ?? [];
  const targets =
    given.length > 0
      ? parent
        ? known(parent, given, 'referenced in foreign key constraint does not exist')
        : given.map((column) => column.name)
      : primary;
  if (given.length === 0 && primary.length === 0 && parent)
    throw said('42704', `there is no primary key for referenced table "${of.name}"`);
  if (parent && work.around.dialect === 'postgres' && !isUniqueIn(parent, targets))
    throw said(
      '42830',
      `there is no unique constraint matching given keys for referenced table "${of.name}"`,
    );
  const table = entry(work.database.tables, name)!;
  const key = { name: own, columns, table: keyOf(of), targets, onDelete, onUpdate, initially };
  work.database = withTable(work.database, name, { ...table, foreign: [...table.foreign, key] });
  if (!isUnchecked) checkParents(work, name, key, table.rows);
}

/** What is there already has to keep a new promise as well. */
export function verify(work: Work, name: string, constraint: string): void {
  const { rows } = entry(work.database.tables, name)!;
  const writer = new TableWriter(work, name);
  for (const [i, row] of rows.entries()) {
    try {
      writer.check(row, i);
    } catch (error) {
      if (!(error instanceof SqlError) || work.around.dialect === 'mysql') throw error;
      if (error.kind === 'check-fails')
        throw said(
          '23514',
          `check constraint "${error.subject}" of relation "${name}" is violated by some row`,
        );
      if (error.kind === 'null-value')
        throw said('23502', `column "${error.subject}" of relation "${name}" contains null values`);
      const { column, value } = error.facts;
      throw said('23505', `could not create unique index "${constraint}"`, {
        detail: `Key (${column})=(${value}) is duplicated.`,
      });
    }
  }
}
