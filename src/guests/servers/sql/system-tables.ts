/** Tables that describe the database. */
import type { Database } from './database.ts';
import { notSimulated } from './errors.ts';
import { postgresTable } from './postgres-catalog.ts';
import type { ResultSet } from './scope.ts';
import { sqliteTable } from './sqlite-schema.ts';
import type { SqlValue, TableName } from './statements.ts';
import type { Work } from './work.ts';
import type { Cluster } from './cluster.ts';

const texts = (names: string) => names.split(' ').map((name) => ({ name, type: 'text' }));

export function systemTable({ schema, name }: TableName, work: Work): ResultSet | undefined {
  const { database, around } = work;
  if (around.dialect === 'postgres') return postgresTable(schema, name, work);
  if (around.dialect === 'sqlite') return sqliteTable(name, work);
  if (schema === 'information_schema') {
    if (name.toLowerCase() === 'tables') return tables(database, around.database, 'def');
    if (name.toLowerCase() === 'columns') return columns(database, around.database);
    if (name.toLowerCase() === 'schemata' && around.cluster) return schemata(around.cluster);
    throw notSimulated(`information_schema.${name}`);
  }
  if (schema === 'mysql' && name === 'user' && around.cluster) return users(around.cluster);
  if (/^(mysql|performance_schema|sys)$/.test(schema ?? ''))
    throw notSimulated(`${schema}.${name}`);
  return undefined;
}

const schemata = ({ databases }: Cluster): ResultSet => ({
  columns: texts('catalog_name schema_name default_character_set_name default_collation_name'),
  rows: Object.keys(databases)
    .sort()
    .map((name) => ['def', name, 'utf8mb4', 'utf8mb4_general_ci']),
});

const users = ({ roles, access = {} }: Cluster): ResultSet => ({
  columns: texts('host user plugin').map((column) => ({ ...column, isRequired: true })),
  rows: Object.keys(roles).map((name) => {
    return [
      access[name]?.host ?? (name === 'root' ? 'localhost' : '%'),
      name,
      'mysql_native_password',
    ];
  }),
});

const split = (name: string, otherwise: string): [string, string] => {
  const dot = name.indexOf('.');
  return dot < 0 ? [otherwise, name] : [name.slice(0, dot), name.slice(dot + 1)];
};

function tables(database: Database, place: string, catalog: string): ResultSet {
  const rows = (names: readonly string[], type: string) =>
    names.map((name): SqlValue[] => [catalog, ...split(name, place), type]);
  return {
    columns: texts('table_catalog table_schema table_name table_type'),
    rows: [
      ...rows(Object.keys(database.tables), 'BASE TABLE'),
      ...rows(Object.keys(database.views), 'VIEW'),
    ],
  };
}

function columns(database: Database, place: string): ResultSet {
  const all = Object.entries(database.tables).flatMap(([table, { columns: own }]) =>
    own.map(({ name, type, isRequired, initial = null }, i): SqlValue[] => [
      ...split(table, place),
      name,
      i + 1,
      initial,
      isRequired ? 'NO' : 'YES',
      type.replace(/\(.*/, ''),
    ]),
  );
  const names = texts(
    'table_schema table_name column_name ordinal_position column_default is_nullable data_type',
  );
  return {
    columns: names.map((column) =>
      column.name === 'ordinal_position' ? { ...column, type: 'integer' } : column,
    ),
    rows: all,
  };
}
