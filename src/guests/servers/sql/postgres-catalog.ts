/**
 * PostgreSQL's tables about itself: information_schema, and of pg_catalog what people ask.
 *
 * Knowingly different: tables have the columns that are asked for most, numbers of objects are those of a list.
 */
import { wordTable } from '../../../lib/base/index.ts';
import { entry, type Database } from './database.ts';
import { notSimulated } from './errors.ts';
import {
  INFORMATION,
  TYPES,
  constraints,
  indexDefinition,
  indexes,
  ordered,
  shortType,
  split,
  type About,
  type Read,
} from './information-schema.ts';
import { ARRAY_OIDS, TYPE_OIDS, oidOf, relations } from './oids.ts';
import { factsOf, firstRole } from './roles.ts';
import { pagesOf } from './relation-size.ts';
import type { ResultSet } from './scope.ts';
import type { Work } from './work.ts';

/** The built-in range types: name, OID, OID of their array type, and OID of their elements. */
const RANGES = [
  ['int4range', 3904, 3905, 23],
  ['numrange', 3906, 3907, 1700],
  ['tsrange', 3908, 3909, 1114],
  ['tstzrange', 3910, 3911, 1184],
  ['daterange', 3912, 3913, 1082],
  ['int8range', 3926, 3927, 20],
] as const;

const numbersOf = ({ tables }: Database, table: string, names: readonly string[]) =>
  names.map((name) => tables[table]!.columns.findIndex((column) => column.name === name) + 1);

const NAMESPACES = ['pg_toast', 'pg_catalog', 'public', 'information_schema'];
const spaceNumber = (database: Database, schema: string) =>
  ({ public: 2200, pg_catalog: 11, information_schema: 13_374 })[schema] ??
  16_384 - database.schemas.indexOf(schema);

const rolesOf = ({ work, owner }: About) => {
  const { cluster } = work.around;
  const names = cluster ? Object.keys(cluster.roles) : [owner];
  return names.map((name, i) => {
    const { options, groups } = cluster
      ? factsOf(cluster, name)
      : { options: ['LOGIN'], groups: [] };
    return {
      name,
      groups,
      has: (option: string) => options.includes(option),
      oid: i === 0 ? 10 : 16_384 + i,
    };
  });
};

/** `schema.table`: its columns, and how its rows are made. */
const TABLES: Readonly<Record<string, readonly [columns: string, read: Read]>> = wordTable({
  ...INFORMATION,
  pg_tables: [
    'schemaname:n tablename:n tableowner:n tablespace:n hasindexes:b hasrules:b hastriggers:b rowsecurity:b',
    ({ database, owner }) =>
      ordered(database.tables).map(([name, table]) => [
        ...split(name),
        entry(database.owners, name) ?? owner,
        null,
        table.keys.length + table.indexes.length > 0,
        false,
        table.foreign.length > 0 || (table.triggers ?? []).length > 0,
        false,
      ]),
  ],
  pg_views: [
    'schemaname:n viewname:n viewowner:n definition',
    ({ database, owner }) =>
      ordered(database.views).flatMap(([name, view]) =>
        view.rows ? [] : [[...split(name), owner, ` ${view.text};`]],
      ),
  ],
  pg_matviews: [
    'schemaname:n matviewname:n matviewowner:n tablespace:n hasindexes:b ispopulated:b definition',
    ({ database, owner }) =>
      ordered(database.views).flatMap(([name, view]) =>
        view.rows ? [[...split(name), owner, null, false, true, ` ${view.text};`]] : [],
      ),
  ],
  pg_indexes: [
    'schemaname:n tablename:n indexname:n tablespace:n indexdef',
    ({ database }) =>
      indexes(database).map(({ table, index }) => [
        ...split(table),
        index.name,
        null,
        indexDefinition(table, index),
      ]),
  ],
  pg_sequences: [
    'schemaname:n sequencename:n sequenceowner:n data_type start_value:l min_value:l max_value:l increment_by:l cycle:b cache_size:l last_value:l',
    ({ database, owner }) =>
      ordered(database.sequences).map(([name, own]) => [
        ...split(name),
        owner,
        own.type ?? 'bigint',
        own.start,
        own.least ?? 1,
        own.most ?? '9223372036854775807',
        own.step,
        own.cycles === true,
        1,
        own.last,
      ]),
  ],
  pg_database: [
    'oid:o datname:n datdba:o encoding:i datcollate datctype datistemplate:b datallowconn:b datconnlimit:i',
    ({ work }) => {
      const names = work.around.cluster
        ? Object.keys(work.around.cluster.databases)
        : [work.around.database];
      const all = [...new Set(['postgres', ...names, 'template1', 'template0'])].filter(
        (name) => name.startsWith('template') || names.includes(name),
      );
      return all.map((name, i) => [
        { postgres: 5, template1: 1, template0: 4 }[name] ?? 16_384 + i,
        name,
        10,
        6,
        'en_US.utf8',
        'en_US.utf8',
        name.startsWith('template'),
        name !== 'template0',
        -1,
      ]);
    },
  ],
  pg_roles: [
    'rolname:n rolsuper:b rolinherit:b rolcreaterole:b rolcreatedb:b rolcanlogin:b rolreplication:b rolconnlimit:i rolpassword rolvaliduntil:z rolbypassrls:b rolconfig:a oid:o',
    (about) => [
      ...rolesOf(about).map(({ name, has, oid }) => [
        name,
        has('SUPERUSER'),
        true,
        has('CREATEROLE'),
        has('CREATEDB'),
        has('LOGIN'),
        has('REPLICATION'),
        -1,
        '********',
        null,
        has('BYPASSRLS'),
        null,
        oid,
      ]),
      ...PREDEFINED.map((name, i) => [
        name,
        false,
        true,
        false,
        false,
        false,
        false,
        -1,
        '********',
        null,
        false,
        null,
        3373 + i,
      ]),
    ],
  ],
  pg_user: [
    'usename:n usesysid:o usecreatedb:b usesuper:b userepl:b usebypassrls:b passwd valuntil:z useconfig:a',
    (about) =>
      rolesOf(about)
        .filter(({ has }) => has('LOGIN'))
        .map(({ name, has, oid }) => [
          name,
          oid,
          has('CREATEDB'),
          has('SUPERUSER'),
          has('REPLICATION'),
          has('BYPASSRLS'),
          '********',
          null,
          null,
        ]),
  ],
  pg_auth_members: [
    'roleid:o member:o grantor:o admin_option:b',
    (about) => {
      const all = rolesOf(about);
      return all.flatMap((own) =>
        own.groups.map((group) => [
          all.find((one) => one.name === group)?.oid ?? 0,
          own.oid,
          10,
          false,
        ]),
      );
    },
  ],
  pg_settings: [
    'name setting unit category short_desc context vartype source',
    ({ work }) =>
      (work.around.settings ?? []).map(([name, value]) => [
        name,
        value,
        null,
        '',
        '',
        'user',
        'string',
        'default',
      ]),
  ],
  pg_stat_user_tables: [
    'relid:o schemaname:n relname:n seq_scan:l seq_tup_read:l idx_scan:l n_tup_ins:l n_tup_upd:l n_tup_del:l n_live_tup:l n_dead_tup:l last_vacuum:z last_autovacuum:z last_analyze:z',
    (about) =>
      relations(about).flatMap(({ name, kind, table, oid }) =>
        kind === 'r'
          ? [
              [
                oid,
                ...split(name),
                1,
                table!.rows.length,
                null,
                table!.rows.length,
                0,
                0,
                table!.rows.length,
                0,
                null,
                null,
                null,
              ],
            ]
          : [],
      ),
  ],
  pg_stat_activity: [
    'datid:o datname:n pid:i usename:n application_name client_addr backend_start:z query_start:z wait_event_type wait_event state query backend_type',
    ({ work }) => {
      const { now, database, user, session = 0 } = work.around;
      return [
        [
          5,
          database,
          60 + session * 3,
          user,
          'psql',
          null,
          `${now}+00`,
          `${now}+00`,
          null,
          null,
          'active',
          work.around.query ?? '',
          'client backend',
        ],
      ];
    },
  ],
  pg_class: [
    'oid:o relname:n relnamespace:o relowner:o relpages:i reltuples:f relkind relhasindex:b relpersistence relispartition:b',
    (about) =>
      relations(about).map(({ oid, name, kind, table }) => [
        oid,
        split(name)[1],
        spaceNumber(about.database, split(name)[0]),
        10,
        table?.isAnalyzed === true ? pagesOf(table) : 0,
        table ? (table.isAnalyzed === true ? table.rows.length : -1) : 0,
        kind,
        kind === 'r' && table!.keys.length > 0,
        'p',
        table?.parent?.bounds !== undefined,
      ]),
  ],
  pg_namespace: [
    'oid:o nspname:n nspowner:o',
    ({ database }) =>
      [...new Set([...NAMESPACES, ...database.schemas])].map((name) => [
        spaceNumber(database, name),
        name,
        10,
      ]),
  ],
  pg_attribute: [
    'attrelid:o attname:n attnum:i attnotnull:b atthasdef:b attisdropped:b',
    (about) =>
      relations(about).flatMap(({ oid, table, kind }) =>
        kind === 'i' || !table
          ? []
          : table.columns.map((column, i) => [
              oid,
              column.name,
              i + 1,
              column.isRequired,
              column.initial !== undefined,
              false,
            ]),
      ),
  ],
  pg_extension: [
    'oid:o extname:n extowner:o extversion',
    ({ database }) => database.extensions.map((name, i) => [13_600 + i, name, 10, '1.0']),
  ],
  pg_constraint: [
    'oid:o conname:n contype conrelid:o confrelid:o conkey:s condeferrable:b condeferred:b',
    (about) => {
      const all = relations(about);
      const oid = (name: string | undefined) => all.find((own) => own.name === name)?.oid ?? 0;
      return constraints(about.database).map(({ name, kind, table, to, columns, initially }, i) => [
        17_000 + i,
        name,
        { 'PRIMARY KEY': 'p', UNIQUE: 'u', 'FOREIGN KEY': 'f', CHECK: 'c' }[kind],
        oid(table),
        oid(to?.table),
        `{${numbersOf(about.database, table, columns).join()}}`,
        initially !== undefined,
        initially === 'deferred',
      ]);
    },
  ],
  pg_index: [
    'indexrelid:o indrelid:o indisunique:b indisprimary:b indisvalid:b indkey',
    ({ database }) =>
      indexes(database).map(({ table, index }) => [
        oidOf(index.name, database),
        oidOf(table, database),
        'isPrimary' in index,
        'isPrimary' in index && index.isPrimary === true,
        true,
        numbersOf(database, table, index.columns).join(' '),
      ]),
  ],
  pg_range: ['rngtypid:o rngsubtype:o', () => RANGES.map(([, oid, , element]) => [oid, element])],
  pg_enum: [
    'enumtypid:o enumsortorder:f enumlabel:n',
    ({ database }) =>
      ordered(database.enums).flatMap(([, labels], i) =>
        labels.map((label, at) => [18_000 + i, at + 1, label]),
      ),
  ],
  pg_type: [
    'oid:o typname:n typtype typnamespace:o typarray:o',
    ({ database }) => [
      ...TYPE_OIDS.map(([name, oid]) => [oid, shortType(name), 'b', 11, ARRAY_OIDS[oid] ?? 0]),
      ...RANGES.map(([name, oid, array]) => [oid, name, 'r', 11, array]),
      ...ordered(database.enums).map(([name], i) => [
        18_000 + i,
        name,
        'e',
        spaceNumber(database, split(name)[0]),
        19_000 + i,
      ]),
    ],
  ],
  pg_proc: [
    'oid:o proname:n prosrc',
    ({ database }) =>
      ordered(database.routines).flatMap(([name, all]) =>
        all.map((own, i) => [16_500 + i, split(name)[1], own.body]),
      ),
  ],
  pg_trigger: [
    'oid:o tgname:n',
    ({ database }) =>
      ordered(database.tables).flatMap(([, { triggers = [] }]) =>
        triggers.map((own, i) => [16_700 + i, own.name]),
      ),
  ],
  pg_available_extensions: [
    'name:n default_version installed_version comment',
    ({ database }) => [
      [
        'plpgsql',
        '1.0',
        database.extensions.includes('plpgsql') ? '1.0' : null,
        'PL/pgSQL procedural language',
      ],
    ],
  ],
  pg_timezone_names: [
    'name abbrev utc_offset:v is_dst:b',
    () => [
      ['Etc/UTC', 'UTC', '00:00:00', false],
      ['UTC', 'UTC', '00:00:00', false],
    ],
  ],
});

const PREDEFINED = [
  'pg_database_owner',
  'pg_read_all_data',
  'pg_write_all_data',
  'pg_monitor',
  'pg_read_all_settings',
  'pg_read_all_stats',
  'pg_stat_scan_tables',
  'pg_read_server_files',
  'pg_write_server_files',
  'pg_execute_server_program',
  'pg_signal_backend',
  'pg_checkpoint',
];

export function postgresTable(
  schema: string | undefined,
  name: string,
  work: Work,
): ResultSet | undefined {
  const isSchema = schema === 'information_schema';
  const found = entry(TABLES, isSchema ? `${schema}.${name}` : name);
  if (!found) {
    if (isSchema) throw notSimulated(`information_schema.${name}`);
    if (schema === undefined && name.startsWith('pg_'))
      throw notSimulated(`the system catalog object ${name}`);
    return undefined;
  }
  if (schema !== undefined && !isSchema) return undefined;
  const [names, read] = found;
  const { cluster } = work.around;
  const owner = cluster ? firstRole(cluster) : 'postgres';
  return {
    columns: names.split(' ').map((own) => {
      const [column = '', letter = ''] = own.split(':');
      return { name: column, type: TYPES[letter] ?? 'text' };
    }),
    rows: read({ database: work.database, work, owner }),
  };
}
