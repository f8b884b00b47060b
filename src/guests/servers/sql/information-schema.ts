/** information_schema of PostgreSQL, and what its catalog shares with it. */
import { wordTable } from '../../../lib/base/index.ts';
import {
  entry,
  type Database,
  type ForeignKey,
  type Key,
  type Row,
  type Table,
} from './database.ts';
import { quoteName } from './functions-text.ts';
import type { Column, SqlValue } from './statements.ts';
import type { Work } from './work.ts';

export interface About {
  readonly database: Database;
  readonly work: Work;
  readonly owner: string;
}
export type Read = (about: About) => readonly Row[];

/** Letters of types behind a column's name; text has none. */
export const TYPES: Readonly<Record<string, string>> = wordTable({
  i: 'integer',
  l: 'bigint',
  b: 'boolean',
  f: 'real',
  o: 'oid',
  n: 'name',
  z: 'timestamp with time zone',
  a: 'text[]',
  s: 'smallint[]',
  v: 'interval',
});

export const split = (name: string): [string, string] => {
  const dot = name.indexOf('.');
  return dot < 0 ? ['public', name] : [name.slice(0, dot), name.slice(dot + 1)];
};
export const ordered = <T>(named: Readonly<Record<string, T>>) => Object.entries(named);

/** What information_schema calls a type. */
function dataType({ type }: Pick<Column, 'type'>, { enums, types }: Database): string {
  if (type.endsWith('[]')) return 'ARRAY';
  return entry(enums, type) || entry(types, type) ? 'USER-DEFINED' : type.replace(/\(.*?\)/, '');
}

const SHORT: Readonly<Record<string, string>> = wordTable({
  integer: 'int4',
  bigint: 'int8',
  smallint: 'int2',
  boolean: 'bool',
  real: 'float4',
  'double precision': 'float8',
  'character varying': 'varchar',
  character: 'bpchar',
  'timestamp without time zone': 'timestamp',
  'timestamp with time zone': 'timestamptz',
  'time without time zone': 'time',
});
export const shortType = (type: string): string => {
  const bare = type.replace(/\(.*?\)/, '');
  return bare.endsWith('[]') ? `_${shortType(bare.slice(0, -2))}` : (SHORT[bare] ?? bare);
};

function sizes(type: string): SqlValue[] {
  const [first, second] = /\((\d+)(?:,(\d+))?\)/.exec(type)?.slice(1) ?? [];
  const bits = { smallint: 16, integer: 32, bigint: 64, real: 24, 'double precision': 53 }[type];
  const isText = type.startsWith('character');
  const length = isText && first !== undefined ? Number(first) : null;
  const precision =
    bits ?? (type.startsWith('numeric') && first !== undefined ? Number(first) : null);
  const scale =
    bits !== undefined && bits !== 24 && bits !== 53
      ? 0
      : second === undefined
        ? null
        : Number(second);
  return [length, precision, scale];
}

const columns: Read = ({ database, work }) => {
  const catalog = work.around.database;
  const row = (table: string, column: Column, i: number): Row => [
    catalog,
    ...split(table),
    column.name,
    i + 1,
    column.identity ? null : (column.initial ?? null),
    column.isRequired ? 'NO' : 'YES',
    dataType(column, database),
    ...sizes(column.type),
    shortType(column.type),
    column.identity ? 'YES' : 'NO',
    column.identity ?? null,
    column.generated === undefined ? 'NEVER' : 'ALWAYS',
    'YES',
  ];
  return [
    ...ordered(database.tables).flatMap(([name, table]) =>
      table.columns.map((column, i) => row(name, column, i)),
    ),
    ...ordered(database.views).flatMap(([name, view]) =>
      view.rows
        ? []
        : view.columns.map((column, i) => {
            const type = view.types[i] ?? 'text';
            return row(name, { name: column, type, declared: type, isRequired: false }, i);
          }),
    ),
  ];
};

interface Constraint {
  readonly name: string;
  readonly table: string;
  readonly kind: 'PRIMARY KEY' | 'UNIQUE' | 'FOREIGN KEY' | 'CHECK';
  readonly columns: readonly string[];
  readonly to?: {
    readonly table: string;
    readonly columns: readonly string[];
    readonly key: string;
  };
  readonly actions?: readonly [update: string, remove: string];
  readonly text?: string;
  readonly initially?: ForeignKey['initially'];
}

const keyName = (table: Table | undefined, targets: readonly string[]) =>
  table?.keys.find((key) => [...key.columns].sort().join() === [...targets].sort().join())?.name ??
  '';

export function constraints({ tables }: Database): Constraint[] {
  return ordered(tables).flatMap(([table, { keys, foreign, checks, columns: own }]) => [
    ...keys
      .filter((key: Key) => key.isIndex !== true)
      .map(({ name, columns: of, isPrimary }) => ({
        name,
        table,
        columns: of,
        kind: isPrimary ? ('PRIMARY KEY' as const) : ('UNIQUE' as const),
      })),
    ...foreign.map((key) => ({
      name: key.name,
      table,
      columns: key.columns,
      kind: 'FOREIGN KEY' as const,
      to: { table: key.table, columns: key.targets, key: keyName(tables[key.table], key.targets) },
      actions: [key.onUpdate, key.onDelete] as const,
      initially: key.initially,
    })),
    ...checks.map(({ name, text }) => ({
      name,
      table,
      kind: 'CHECK' as const,
      text,
      columns: own
        .filter((column) => new RegExp(`\\b${column.name}\\b`).test(text))
        .map((column) => column.name),
    })),
  ]);
}

export const indexes = ({ tables }: Database) =>
  ordered(tables).flatMap(([table, own]) =>
    [...own.keys, ...own.indexes].map((index) => ({ table, index })),
  );

export function indexDefinition(table: string, index: Key | Table['indexes'][number]): string {
  const [schema, name] = split(table);
  const unique = 'isPrimary' in index ? 'UNIQUE ' : '';
  const parts = index.columns.map((column, i) => {
    const { text = quoteName(column), order } = index.parts?.[i] ?? {};
    return order === undefined ? text : `${text} ${order}`;
  });
  const where = index.where === undefined ? '' : ` WHERE (${index.where})`;
  return `CREATE ${unique}INDEX ${quoteName(index.name)} ON ${quoteName(schema)}.${quoteName(name)} USING ${index.method ?? 'btree'} (${parts.join(', ')})${where}`;
}

const usage: Read = ({ database, work }) =>
  constraints(database)
    .filter((own) => own.kind !== 'CHECK')
    .flatMap(({ name, table, columns: own, to }) =>
      own.map((column, i) => [
        work.around.database,
        split(table)[0],
        name,
        work.around.database,
        ...split(table),
        column,
        i + 1,
        to ? i + 1 : null,
      ]),
    );

/** `schema.table`: its columns, and how its rows are made. */
export const INFORMATION: Readonly<Record<string, readonly [columns: string, read: Read]>> =
  wordTable({
    'information_schema.tables': [
      'table_catalog table_schema table_name table_type is_insertable_into',
      ({ database, work }) => [
        ...ordered(database.tables).map(([name]) => [
          work.around.database,
          ...split(name),
          'BASE TABLE',
          'YES',
        ]),
        ...ordered(database.views).flatMap(([name, view]) =>
          view.rows ? [] : [[work.around.database, ...split(name), 'VIEW', 'YES']],
        ),
      ],
    ],
    'information_schema.columns': [
      'table_catalog table_schema table_name column_name ordinal_position:i column_default is_nullable data_type character_maximum_length:i numeric_precision:i numeric_scale:i udt_name is_identity identity_generation is_generated is_updatable',
      columns,
    ],
    'information_schema.schemata': [
      'catalog_name schema_name schema_owner',
      ({ database, work, owner }) =>
        [...database.schemas, 'information_schema', 'pg_catalog', 'pg_toast'].map((name) => [
          work.around.database,
          name,
          name === 'public' ? 'pg_database_owner' : owner,
        ]),
    ],
    'information_schema.views': [
      'table_catalog table_schema table_name view_definition',
      ({ database, work }) =>
        ordered(database.views).map(([name, view]) => [
          work.around.database,
          ...split(name),
          ` ${view.text};`,
        ]),
    ],
    'information_schema.table_constraints': [
      'constraint_catalog constraint_schema constraint_name table_catalog table_schema table_name constraint_type is_deferrable initially_deferred',
      ({ database, work }) =>
        constraints(database).map(({ name, table, kind, initially }) => [
          work.around.database,
          split(table)[0],
          name,
          work.around.database,
          ...split(table),
          kind,
          initially ? 'YES' : 'NO',
          initially === 'deferred' ? 'YES' : 'NO',
        ]),
    ],
    'information_schema.key_column_usage': [
      'constraint_catalog constraint_schema constraint_name table_catalog table_schema table_name column_name ordinal_position:i position_in_unique_constraint:i',
      usage,
    ],
    'information_schema.constraint_column_usage': [
      'table_catalog table_schema table_name column_name constraint_catalog constraint_schema constraint_name',
      ({ database, work }) =>
        constraints(database).flatMap(({ name, table, columns: own, to }) =>
          (to?.columns ?? own).map((column) => [
            work.around.database,
            ...split(to?.table ?? table),
            column,
            work.around.database,
            split(table)[0],
            name,
          ]),
        ),
    ],
    'information_schema.referential_constraints': [
      'constraint_catalog constraint_schema constraint_name unique_constraint_catalog unique_constraint_schema unique_constraint_name match_option update_rule delete_rule',
      ({ database, work }) =>
        constraints(database).flatMap(({ name, table, to, actions }) =>
          to && actions
            ? [
                [
                  work.around.database,
                  split(table)[0],
                  name,
                  work.around.database,
                  split(to.table)[0],
                  to.key,
                  'NONE',
                  ...actions,
                ],
              ]
            : [],
        ),
    ],
    'information_schema.routines': [
      'specific_name routine_catalog routine_schema routine_name routine_type data_type routine_definition',
      ({ database, work }) =>
        ordered(database.routines).flatMap(([name, all]) =>
          all.map((own, i) => [
            `${split(name)[1]}_${16_500 + i}`,
            work.around.database,
            ...split(name),
            own.kind.toUpperCase(),
            own.returns,
            own.body,
          ]),
        ),
    ],
    'information_schema.sequences': [
      'sequence_catalog sequence_schema sequence_name data_type start_value minimum_value maximum_value increment cycle_option',
      ({ database, work }) =>
        ordered(database.sequences).map(([name, own]) => [
          work.around.database,
          ...split(name),
          own.type ?? 'bigint',
          String(own.start),
          String(own.least ?? 1),
          String(own.most ?? '9223372036854775807'),
          String(own.step),
          own.cycles === true ? 'YES' : 'NO',
        ]),
    ],
  });
