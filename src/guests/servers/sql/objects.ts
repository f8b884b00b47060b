/** Views, indexes, types, schemas, comments: made and changed. */
import { compile } from './compile.ts';
import {
  entry,
  keyOf,
  tableNamed,
  withEntry,
  withTable,
  without,
  type Database,
  type IndexForm,
  type Key,
  type Table,
} from './database.ts';
import { addConstraint, freeName, isTaken } from './define-table.ts';
import { SqlError, notSimulated, said } from './errors.ts';
import { parseExpression } from './parser.ts';
import { outermost, planQuery } from './query.ts';
import { tableColumns } from './sources.ts';
import type { IndexPart, Of } from './statements.ts';
import { TableWriter } from './table-writer.ts';
import type { Notice, Work } from './work.ts';

export const skipped = (what: string, name: string): Notice[] => [
  { text: `${what} "${name}" already exists, skipping` },
];

export function createView(statement: Of<'create-view'>, work: Work): readonly Notice[] {
  const { view, columns, text, query, replaces, isMaterialized = false, isLax = false } = statement;
  const name = keyOf(view);
  const { database } = work;
  const old = entry(database.views, name);
  if (isTaken(database, name) && isLax) return skipped('relation', view.name);
  if (isTaken(database, name) && !(replaces && old)) {
    if (replaces) throw said('42809', `"${view.name}" is not a view`);
    throw new SqlError('table-exists', view.name);
  }
  // A view that reads itself would have no end.
  work.database = { ...database, views: without(database.views, name) };
  const plan = planQuery(query, outermost(work));
  const names = plan.columns.map((column, i) => columns[i] ?? column.name);
  const types = plan.columns.map((column) => column.type);
  const twice = names.find((column, i) => names.indexOf(column) !== i);
  if (twice !== undefined) throw said('42701', `column "${twice}" specified more than once`);
  if (old && work.around.dialect === 'postgres') refuseOtherColumns(old, names, types);
  const rows = isMaterialized ? { rows: plan.run() } : {};
  work.database = {
    ...database,
    views: withEntry(database.views, name, { columns: names, types, text, ...rows }),
  };
  return [];
}

/** OR REPLACE may only add columns at the end. */
function refuseOtherColumns(
  old: { readonly columns: readonly string[]; readonly types: readonly string[] },
  names: readonly string[],
  types: readonly string[],
): void {
  if (names.length < old.columns.length) throw said('42P16', 'cannot drop columns from view');
  for (const [i, column] of old.columns.entries()) {
    if (names[i] !== column)
      throw said('42P16', `cannot change name of view column "${column}" to "${names[i]}"`, {
        hint: 'Use ALTER VIEW ... RENAME COLUMN ... to change name of view column instead.',
      });
    if (types[i] !== old.types[i])
      throw said(
        '42P16',
        `cannot change data type of view column "${column}" from ${old.types[i]} to ${types[i]}`,
      );
  }
}

export function refreshView({ name }: Of<'refresh'>, work: Work): void {
  const key = keyOf(name);
  const view = entry(work.database.views, key);
  if (!view) throw new SqlError('no-table', key, {});
  if (!view.rows) throw said('0A000', `"${name.name}" is not a materialized view`);
  const query = parseViewQuery(view.text, work);
  const rows = planQuery(query, outermost(work)).run();
  work.database = {
    ...work.database,
    views: withEntry(work.database.views, key, { ...view, rows }),
  };
}
const parseViewQuery = (text: string, work: Work) => {
  const value = parseExpression(`(${text})`, work.around.dialect);
  return value.op === 'query' ? value.query : notAQuery();
};
const notAQuery = (): never => {
  throw notSimulated('this view');
};

export const indexNames = (database: Database): string[] =>
  Object.values(database.tables).flatMap((own) =>
    [...own.indexes, ...own.keys].map((index) => index.name),
  );

function formOf(statement: Of<'create-index'>): IndexForm {
  const { columns, method, where, included } = statement;
  const isPlain = columns.every(({ text, order }) => text === undefined && order === undefined);
  const parts = columns.map(({ text, order }) => ({
    ...(text !== undefined && { text }),
    ...(order !== undefined && { order }),
  }));
  return {
    ...(!isPlain && { parts }),
    ...(method !== undefined && method !== 'btree' && { method }),
    ...(where !== undefined && { where }),
    ...(included && { included }),
  };
}

export function createIndex(statement: Of<'create-index'>, work: Work): readonly Notice[] {
  const { table: of, columns, isUnique, isLax } = statement;
  const view = entry(work.database.views, keyOf(of));
  if (view?.rows) return [];
  const table = tableNamed(work.database, of);
  const name = keyOf(of);
  const used = indexNames(work.database);
  const wanted = `${of.name}_${columns.map((column) => column.name).join('_')}_idx`;
  const own = statement.name ?? freeName(wanted, (index) => used.includes(index));
  if (used.includes(own) && work.around.dialect !== 'mysql') {
    if (isLax) return skipped('relation', own);
    if (work.around.dialect === 'sqlite') throw said('42P07', `index ${own} already exists`);
    throw new SqlError('table-exists', own);
  }
  const form = formOf(statement);
  checkParts(columns, form, table, work);
  const isPlain = columns.every((column) => column.text === undefined) && form.where === undefined;
  if (isUnique && isPlain) {
    addConstraint(work, name, { op: 'key', name: own, columns, isPrimary: false });
    const made = entry(work.database.tables, name)!;
    const keys = made.keys.map((key): Key =>
      key.name === own ? { ...key, ...form, isIndex: true } : key,
    );
    work.database = withTable(work.database, name, { ...made, keys });
    return [];
  }
  const index = { name: own, columns: columns.map((column) => column.name), ...form };
  if (!isUnique) {
    work.database = withTable(work.database, name, {
      ...table,
      indexes: [...table.indexes, index],
    });
    return [];
  }
  const keys = [...table.keys, { ...index, isPrimary: false, isIndex: true }];
  work.database = withTable(work.database, name, { ...table, keys });
  refuseRepeats(own, name, work);
  return [];
}

function checkParts(
  columns: readonly IndexPart[],
  { where }: IndexForm,
  table: Table,
  work: Work,
): void {
  const scope = {
    ...outermost(work),
    columns: tableColumns(table, ''),
    place: 'index expressions',
  };
  for (const { name, text } of columns) {
    if (text !== undefined) compile(parseExpression(text, work.around.dialect), scope);
    else if (!table.columns.some((one) => one.name.toLowerCase() === name.toLowerCase()))
      throw new SqlError('no-column', name, {});
  }
  if (where !== undefined) compile(parseExpression(where, work.around.dialect), scope);
}

/** Rows that are there already have to be different as well. */
function refuseRepeats(index: string, name: string, work: Work): void {
  const writer = new TableWriter(work, name);
  for (const [i, row] of writer.table.rows.entries()) {
    const conflict = writer.conflict(row, i);
    if (conflict?.key.name !== index) continue;
    const { column, value } = writer.duplicate(row, conflict.key).facts;
    throw said('23505', `could not create unique index "${index}"`, {
      detail: `Key (${column})=(${value}) is duplicated.`,
    });
  }
}

export function alterEnum(statement: Of<'alter-enum'>, work: Work): readonly Notice[] {
  const { name: of, label, from, beside, isLax } = statement;
  const { database } = work;
  const name = keyOf(of);
  const labels = entry(database.enums, name);
  if (!labels) throw said('42704', `type "${name}" does not exist`);
  const save = (next: readonly string[]) => {
    work.database = { ...database, enums: withEntry(database.enums, name, next) };
  };
  if (from !== undefined) {
    if (!labels.includes(from)) throw said('22023', `"${from}" is not an existing enum label`);
    save(labels.map((own) => (own === from ? label : own)));
    renameLabel(work, name, from, label);
    return [];
  }
  if (labels.includes(label)) {
    if (isLax) return [{ text: `enum label "${label}" already exists, skipping` }];
    throw said('42710', `enum label "${label}" already exists`);
  }
  const place = beside ? labels.indexOf(beside[1]) : labels.length;
  if (place < 0) throw said('22023', `"${beside![1]}" is not an existing enum label`);
  const at = beside?.[0] === 'after' ? place + 1 : place;
  save([...labels.slice(0, at), label, ...labels.slice(at)]);
  return [];
}

/** Rows keep the label as text. */
function renameLabel(work: Work, type: string, from: string, to: string): void {
  for (const [name, table] of Object.entries(work.database.tables)) {
    const places = table.columns.flatMap((column, i) => (column.type === type ? [i] : []));
    if (places.length === 0) continue;
    const rows = table.rows.map((row) =>
      row.map((value, i) => (value === from && places.includes(i) ? to : value)),
    );
    work.database = withTable(work.database, name, { ...table, rows });
  }
}

export function comment({ what, name, text }: Of<'comment'>, work: Work): void {
  const { database } = work;
  const key = `${what} ${name}`;
  const isThere =
    what === 'table'
      ? entry(database.tables, name)
      : what === 'view'
        ? entry(database.views, name)
        : true;
  if (what === 'column') {
    const [column = '', ...of] = name.split('.').reverse();
    const table = entry(database.tables, of.reverse().join('.'));
    const parts = name.split('.');
    if (!table && !entry(database.views, parts.slice(0, -1).join('.')))
      throw new SqlError('no-table', parts.slice(0, -1).join('.'), {});
    if (table && !table.columns.some((own) => own.name === column))
      throw said('42703', `column "${column}" of relation "${parts.at(-2)}" does not exist`);
  } else if (!isThere) throw new SqlError('no-table', name, {});
  const comments = without(database.comments, key);
  work.database = {
    ...database,
    comments: text === null ? comments : withEntry(comments, key, text),
  };
}

const EXTENSIONS = new Set([
  'pgcrypto',
  'uuid-ossp',
  'plpgsql',
  'pg_trgm',
  'citext',
  'hstore',
  'unaccent',
  'tablefunc',
  'pg_stat_statements',
  'btree_gin',
  'btree_gist',
  'fuzzystrmatch',
  'postgres_fdw',
  'ltree',
  'intarray',
  'pgstattuple',
  'dblink',
  'cube',
  'earthdistance',
  'pg_buffercache',
  'file_fdw',
]);

export function createExtension(
  { name, isLax }: Of<'create-extension'>,
  work: Work,
): readonly Notice[] {
  const { database } = work;
  if (database.extensions.includes(name)) {
    if (isLax) return [{ text: `extension "${name}" already exists, skipping` }];
    throw said('42710', `extension "${name}" already exists`);
  }
  if (!EXTENSIONS.has(name))
    throw said('0A000', `extension "${name}" is not available`, {
      detail: `Could not open extension control file "/usr/share/postgresql/15/extension/${name}.control": No such file or directory.`,
      hint: 'The extension must first be installed on the system where PostgreSQL is running.',
    });
  work.database = { ...database, extensions: [...database.extensions, name].sort() };
  return [];
}
