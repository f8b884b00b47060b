/** What SQLite tells of its tables: `sqlite_master`, and the pragmas that ask for one. */
import { entry, type Database, type Table } from './database.ts';
import type { ResultSet } from './scope.ts';
import type { SqlValue } from './statements.ts';
import type { Work } from './work.ts';

const columns = (names: string, numbers: string) =>
  names.split(' ').map((name) => ({
    name,
    type: numbers.split(' ').includes(name) ? 'bigint' : 'text',
  }));

/** The statement that made an object is kept as a comment on it. */
export const textKey = (name: string) => `sql ${name}`;

export function sqliteTable(name: string, { database }: Work): ResultSet | undefined {
  if (!/^sqlite_(master|schema|sequence)$/i.test(name)) return undefined;
  const text = (own: string): SqlValue => entry(database.comments, textKey(own)) ?? null;
  const rows: SqlValue[][] = [];
  const add = (type: string, own: string, table: string) =>
    void rows.push([type, own, table, rows.length + 2, text(own)]);
  for (const [own, table] of Object.entries(database.tables)) {
    if (table.session !== undefined) continue;
    add('table', own, own);
    const isFirst = !rows.some(([, each]) => each === 'sqlite_sequence');
    if (isFirst && table.columns.some((column) => column.isNeverAgain === true)) {
      add('table', 'sqlite_sequence', 'sqlite_sequence');
      rows.at(-1)![4] = 'CREATE TABLE sqlite_sequence(name,seq)';
    }
    for (const [i, key] of table.keys.filter((each) => !isRowid(table, each.columns)).entries())
      add('index', key.isIndex === true ? key.name : `sqlite_autoindex_${own}_${i + 1}`, own);
    for (const index of table.indexes) add('index', index.name, own);
  }
  const counted = Object.entries(database.tables).filter(([, table]) =>
    table.columns.some((column) => column.isNeverAgain === true),
  );
  if (/^sqlite_sequence$/i.test(name))
    return counted.length === 0
      ? undefined
      : {
          columns: columns('name seq', 'seq'),
          rows: counted
            .filter(([, table]) => table.next > 1)
            .map(([own, table]) => [own, table.next - 1]),
        };
  for (const own of Object.keys(database.views)) add('view', own, own);
  return { columns: columns('type name tbl_name rootpage sql', 'rootpage'), rows };
}

const isRowid = (table: Table, names: readonly string[]) =>
  table.columns.some(({ name, isCounted }) => isCounted === true && names[0] === name) &&
  names.length === 1;

/** `PRAGMA table_info(t)` */
export function tableInfo(database: Database, name: string): ResultSet {
  const table = entry(database.tables, name);
  const key = table?.keys.find((own) => own.isPrimary)?.columns ?? [];
  return {
    columns: columns('cid name type notnull dflt_value pk', 'cid notnull pk'),
    rows: (table?.columns ?? []).map((column, i) => [
      i,
      column.name,
      column.declared,
      Number(column.isRequired),
      column.initial ?? null,
      key.indexOf(column.name) + 1,
    ]),
  };
}

/** `PRAGMA foreign_key_list(t)` */
export function foreignKeys(database: Database, name: string): ResultSet {
  const keys = entry(database.tables, name)?.foreign ?? [];
  return {
    columns: columns('id seq table from to on_update on_delete match', 'id seq'),
    rows: [...keys]
      .reverse()
      .flatMap((key, id) =>
        key.columns.map((column, seq) => [
          id,
          seq,
          key.table,
          column,
          key.targets[seq] ?? null,
          key.onUpdate,
          key.onDelete,
          'NONE',
        ]),
      ),
  };
}
