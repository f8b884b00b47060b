/** What psql's backslash commands ask of the server. The real one is asked by queries of its catalog. */
import { wordTable } from '../../../lib/base/index.ts';
import { compareText } from '../../../lib/go-compat/index.ts';
import { databaseNamed, type Cluster } from '../sql/cluster.ts';
import { entry, type Database, type Routine } from '../sql/database.ts';
import { quoteName } from '../sql/functions-text.ts';
import { prettySize } from '../sql/functions-system.ts';
import { sizeOfRelation } from '../sql/relation-size.ts';
import { factsOf, firstRole, grantsText } from '../sql/roles.ts';
import type { SqlValue } from '../sql/statements.ts';
import {
  checkText,
  describable,
  described,
  split,
  text,
  viewText,
  type Shown,
} from './describe.ts';
import { archiveOf, type DataFormat } from './dump-archive.ts';
import { routineText, signature } from './routine-text.ts';
import type { Session } from './session.ts';
import { allSettings } from './settings.ts';

export interface Cataloged {
  readonly cluster: Cluster;
  readonly session: Session;
  readonly version: string;
}

/** `*` and `?` as in the names of files, against the name alone or with its schema. */
function fits(pattern: string, name: string): boolean {
  if (pattern === '') return !name.includes('.') || name.startsWith('pg_temp_');
  const plain = pattern.replaceAll('"', '').replace(/^public\./, '');
  if (!/[*?]/.test(plain)) return name === plain || (!plain.includes('.') && name === plain);
  const source = plain
    .replace(/[.+^${}()|[\]\\]/g, '\\$&')
    .replace(/\*+/g, '.*')
    .replaceAll('?', '.');
  return new RegExp(`^${source}$`).test(
    plain.includes('.') && !name.includes('.') ? `public.${name}` : name,
  );
}

/** Undefined for what is not there, or not modelled. `kind` may end in `+`. */
export function catalog(
  { cluster, session, version }: Cataloged,
  kind: string,
  pattern: string,
): readonly Shown[] | undefined {
  const own = databaseNamed(cluster, session.database);
  const isLong = kind.endsWith('+');
  const what = kind.replace('+', '');
  if (what === 'describe') {
    const plain = pattern.replaceAll('"', '').replace(/^public\./, '');
    const names = [...new Set(describable(own))].filter((name) => fits(plain, name)).sort();
    const all = names.flatMap((name) => described(own, name, isLong) ?? []);
    return all.length > 0 ? all : undefined;
  }
  const relation = /^relations:(\w+)$/.exec(what)?.[1];
  if (relation !== undefined) return [relations(cluster, own, pattern, relation, isLong)];
  const found = LISTS[what]?.({ cluster, own, pattern, isLong, session, version });
  return found && [found];
}

interface About {
  readonly cluster: Cluster;
  readonly own: Database;
  readonly pattern: string;
  readonly isLong: boolean;
  readonly session: Session;
  readonly version: string;
}

const shown = (title: string, names: string, rows: readonly (readonly SqlValue[])[]): Shown => ({
  title,
  set: { columns: text(names), rows },
});

interface Relation {
  readonly name: string;
  readonly letter: string;
  readonly type: string;
  readonly table?: string;
}

function allRelations({ tables, views, sequences }: Database): Relation[] {
  return [
    ...Object.entries(tables).map(([name, table]) => ({
      name,
      letter: 't',
      type: table.partition ? 'partitioned table' : 'table',
    })),
    ...Object.entries(views).map(([name, view]) => ({
      name,
      ...(view.rows ? { letter: 'm', type: 'materialized view' } : { letter: 'v', type: 'view' }),
    })),
    ...Object.keys(sequences).map((name) => ({ name, letter: 's', type: 'sequence' })),
    ...Object.entries(tables).flatMap(([of, table]) =>
      [...table.keys, ...table.indexes].map(({ name }) => ({
        name: of.includes('.') ? `${split(of)[0]}.${name}` : name,
        letter: 'i',
        type: table.partition ? 'partitioned index' : 'index',
        table: split(of)[1],
      })),
    ),
  ];
}

/** `letters`: `tvs` as behind `\d`. */
function relations(
  cluster: Cluster,
  own: Database,
  pattern: string,
  letters: string,
  isLong: boolean,
): Shown {
  const owner = firstRole(cluster);
  const all = allRelations(own).filter(
    (relation) => letters.includes(relation.letter) && fits(pattern, relation.name),
  );
  const hasTable = letters.includes('i');
  const hasMethod = /[tmi]/.test(letters);
  const rows = all
    .sort((a, b) => compareText(split(a.name).join('\0'), split(b.name).join('\0')))
    .map(({ name, type, table = '', letter }): SqlValue[] => {
      const [schema, bare] = split(name);
      const of = letter === 'i' ? table : name;
      const first = [schema, bare, type, entry(own.owners, of) ?? owner];
      if (!isLong) return hasTable ? [...first, table] : first;
      const method =
        /^[tm]$/.test(letter) && type !== 'partitioned table'
          ? 'heap'
          : letter === 'i'
            ? 'btree'
            : '';
      const size = prettySize(sizeOfRelation(letter === 'i' ? bare : name, 'table', own));
      const about = entry(own.comments, `${type.replace('partitioned ', '')} ${name}`) ?? '';
      const kept = schema.startsWith('pg_temp_') ? 'temporary' : 'permanent';
      return [
        ...first,
        ...(hasTable ? [table] : []),
        kept,
        ...(hasMethod ? [method] : []),
        size,
        about,
      ];
    });
  const more = isLong ? `,Persistence${hasMethod ? ',Access method' : ''},Size,Description` : '';
  return shown(
    'List of relations',
    `Schema,Name,Type,Owner${hasTable ? ',Table' : ''}${more}`,
    rows,
  );
}

const LOCALE = 'en_US.utf8';
const TEMPLATE = (owner: string) => `=c/${owner}\n${owner}=CTc/${owner}`;
const ABOUT: Readonly<Record<string, string>> = wordTable({
  postgres: 'default administrative connection database',
  template0: 'unmodifiable empty database',
  template1: 'default template for new databases',
});

function databases({ cluster, pattern, isLong }: About): Shown {
  const first = firstRole(cluster);
  const names = [...new Set([...Object.keys(cluster.databases), 'template0', 'template1'])].sort();
  const rows = names
    .filter((name) => fits(pattern, name))
    .map((name) => {
      const owner = entry(cluster.owners ?? {}, name) ?? first;
      const grants = entry(cluster.grants ?? {}, name);
      const rights = name.startsWith('template')
        ? TEMPLATE(first)
        : grantsText(grants, owner, 'DATABASE');
      const size = name === 'template0' ? '7297 kB' : name === 'template1' ? '7519 kB' : '7609 kB';
      const long = isLong ? [size, 'pg_default', ABOUT[name] ?? ''] : [];
      return [name, owner, 'UTF8', LOCALE, LOCALE, '', 'libc', rights, ...long];
    });
  const more = isLong ? ',Size,Tablespace,Description' : '';
  return shown(
    'List of databases',
    `Name,Owner,Encoding,Collate,Ctype,ICU Locale,Locale Provider,Access privileges${more}`,
    rows,
  );
}

const ATTRIBUTES: readonly (readonly [option: string, shown: string])[] = [
  ['SUPERUSER', 'Superuser'],
  ['CREATEROLE', 'Create role'],
  ['CREATEDB', 'Create DB'],
  ['REPLICATION', 'Replication'],
  ['BYPASSRLS', 'Bypass RLS'],
];

function roles({ cluster, pattern, isLong }: About): Shown {
  const rows = Object.keys(cluster.roles)
    .sort()
    .filter((role) => fits(pattern, role))
    .map((role) => {
      const { options, groups } = factsOf(cluster, role);
      const own = ATTRIBUTES.flatMap(([option, name]) => (options.includes(option) ? [name] : []));
      if (!options.includes('LOGIN')) own.push('Cannot login');
      return [role, own.join(', '), `{${groups.join(',')}}`, ...(isLong ? [''] : [])];
    });
  return {
    ...shown(
      'List of roles',
      `Role name,Attributes,Member of${isLong ? ',Description' : ''}`,
      rows,
    ),
    lines: [],
  };
}

function schemas({ cluster, own, pattern, isLong }: About): Shown {
  const first = firstRole(cluster);
  const rows = own.schemas
    .toSorted()
    .filter((name) => fits(pattern, name))
    .map((name) => {
      const isPublic = name === 'public';
      const owner = isPublic ? 'pg_database_owner' : (entry(own.owners, `schema ${name}`) ?? first);
      if (!isLong) return [name, owner];
      const grants = entry(own.grants, `schema ${name}`);
      const rights = isPublic
        ? `${owner}=UC/${owner}\n=U/${owner}${grants ? `\n${grantsText(grants, first, 'SCHEMA').split('\n').slice(1).join('\n')}` : ''}`
        : grantsText(grants, owner, 'SCHEMA');
      return [
        name,
        owner,
        rights,
        isPublic ? 'standard public schema' : (entry(own.comments, `schema ${name}`) ?? ''),
      ];
    });
  return shown(
    'List of schemas',
    `Name,Owner${isLong ? ',Access privileges,Description' : ''}`,
    rows,
  );
}

function types({ cluster, own, pattern, isLong }: About): Shown {
  const names = [...Object.keys(own.enums), ...Object.keys(own.types)].sort();
  const rows = names
    .filter((name) => fits(pattern, name))
    .map((name) => {
      const [schema, bare] = split(name);
      const about = entry(own.comments, `type ${name}`) ?? '';
      if (!isLong) return [schema, bare, about];
      const labels = entry(own.enums, name);
      const size = entry(own.types, name)?.kind === 'row' ? 'tuple' : '4';
      return [schema, bare, bare, size, labels?.join('\n') ?? '', firstRole(cluster), '', about];
    });
  const more = isLong ? 'Internal name,Size,Elements,Owner,Access privileges,' : '';
  return shown('List of data types', `Schema,Name,${more}Description`, rows);
}

function domains({ own, pattern }: About): Shown {
  const rows = Object.entries(own.types).flatMap(([name, type]) => {
    if (type.kind !== 'domain' || !fits(pattern, name)) return [];
    const { type: base, isRequired, checks } = type;
    const column = { name: 'value', type: base, declared: base, isRequired: false };
    const table = {
      columns: [column],
      rows: [],
      keys: [],
      foreign: [],
      checks: [],
      indexes: [],
      next: 1,
    };
    const texts = checks.map((check) =>
      checkText(check.text, table, own).replaceAll(/\bvalue\b/g, 'VALUE'),
    );
    return [[...split(name), base, '', isRequired ? 'not null' : '', '', texts.join(' ')]];
  });
  return shown('List of domains', 'Schema,Name,Type,Collation,Nullable,Default,Check', rows);
}

const kindOfRoutine = ({ kind, returns }: Routine) =>
  kind === 'procedure' ? 'proc' : returns === 'trigger' ? 'func' : 'func';

function routines({ cluster, own, pattern, isLong }: About): Shown {
  const rows = Object.entries(own.routines)
    .filter(([name]) => fits(pattern, name))
    .sort(([a], [b]) => compareText(a, b))
    .flatMap(([name, all]) =>
      all.map((routine) => {
        const { result, args } = signature(routine, own);
        const first = [...split(name), result, args, kindOfRoutine(routine)];
        if (!isLong) return first;
        const { language, body } = routine;
        return [
          ...first,
          'volatile',
          'unsafe',
          firstRole(cluster),
          'invoker',
          '',
          language,
          body,
          '',
        ];
      }),
    );
  const more = isLong
    ? ',Volatility,Parallel,Owner,Security,Access privileges,Language,Source code,Description'
    : '';
  return shown(
    'List of functions',
    `Schema,Name,Result data type,Argument data types,Type${more}`,
    rows,
  );
}

function privileges({ cluster, own, pattern }: About): Shown {
  const rows = allRelations(own)
    .filter(({ letter, name }) => letter !== 'i' && fits(pattern, name))
    .sort((a, b) => compareText(split(a.name).join('\0'), split(b.name).join('\0')))
    .map(({ name, type, letter }) => {
      const owner = entry(own.owners, name) ?? firstRole(cluster);
      const kind = letter === 's' ? 'SEQUENCE' : 'TABLE';
      return [...split(name), type, grantsText(entry(own.grants, name), owner, kind), '', ''];
    });
  return shown(
    'Access privileges',
    'Schema,Name,Type,Access privileges,Column privileges,Policies',
    rows,
  );
}

const EXTENSIONS: Readonly<Record<string, readonly [version: string, about: string]>> = wordTable({
  plpgsql: ['1.0', 'PL/pgSQL procedural language'],
  pgcrypto: ['1.3', 'cryptographic functions'],
  'uuid-ossp': ['1.1', 'generate universally unique identifiers (UUIDs)'],
  pg_trgm: ['1.6', 'text similarity measurement and index searching based on trigrams'],
  citext: ['1.6', 'data type for case-insensitive character strings'],
  hstore: ['1.8', 'data type for storing sets of (key, value) pairs'],
  pg_stat_statements: [
    '1.10',
    'track planning and execution statistics of all SQL statements executed',
  ],
  unaccent: ['1.1', 'text search dictionary that removes accents'],
  tablefunc: ['1.0', 'functions that manipulate whole tables, including crosstab'],
});

function extensions({ own }: About): Shown {
  const rows = own.extensions.map((name) => {
    const [version, about] = EXTENSIONS[name] ?? ['1.0', ''];
    return [name, version, name === 'plpgsql' ? 'pg_catalog' : 'public', about];
  });
  return shown('List of installed extensions', 'Name,Version,Schema,Description', rows);
}

/** The text of a function or a view, line by line. */
function source({ own, pattern }: About): Shown | undefined {
  const name = pattern.replace(/\(.*\)$/, '').replace(/^public\./, '');
  const routine = entry(own.routines, name)?.[0];
  const view = entry(own.views, name);
  if (!routine && !view) return undefined;
  const body = routine
    ? routineText(name, routine, own)
    : `CREATE OR REPLACE VIEW ${split(name).join('.')} AS\n${viewText(view!, own)}`;
  return { title: '', set: { columns: text('source'), rows: [] }, lines: body.split('\n') };
}

function configuration({ pattern, session, version }: About): Shown {
  const rows = allSettings(session.settings, version).filter(([name]) => fits(pattern, name));
  return shown('List of configuration parameters', 'Parameter,Value', rows);
}

const none = (title: string, names: string) => () => shown(title, names, []);

/** For pg_dump; `pattern` holds what its command line asks for. */
function dump({ cluster, session, version, pattern }: About): Shown {
  const format = JSON.parse(pattern.slice(1, -1)) as DataFormat;
  return shown('', 'dump', [
    [JSON.stringify(archiveOf(cluster, session.database, version, format))],
  ]);
}

/** For pg_dumpall: statements that make the users, and the names of databases. */
function whole({ cluster }: About): Shown {
  const roles = Object.keys(cluster.roles).toSorted();
  const lines = roles.flatMap((name) => {
    const { options, groups } = factsOf(cluster, name);
    const own = quoteName(name);
    const all = OPTIONS.map((option) => (options.includes(option) ? option : `NO${option}`));
    return [
      `CREATE ROLE ${own};`,
      `ALTER ROLE ${own} WITH ${all.join(' ')};`,
      ...groups.map((group) => `GRANT ${quoteName(group)} TO ${own};`),
    ];
  });
  const set = shown(
    '',
    'role',
    lines.map((line) => [line]),
  );
  const databases = Object.keys(cluster.databases).filter((name) => !name.startsWith('template'));
  return { ...set, lines: databases.toSorted() };
}
const OPTIONS = [
  'SUPERUSER',
  'INHERIT',
  'CREATEROLE',
  'CREATEDB',
  'LOGIN',
  'REPLICATION',
  'BYPASSRLS',
];

const LISTS: Readonly<Record<string, (about: About) => Shown | undefined>> = wordTable({
  dump,
  cluster: whole,
  databases,
  roles,
  schemas,
  types,
  domains,
  functions: routines,
  privileges,
  extensions,
  source,
  configuration,
  aggregates: none(
    'List of aggregate functions',
    'Schema,Name,Result data type,Argument data types,Description',
  ),
  tablespaces: ({ cluster }) =>
    shown('List of tablespaces', 'Name,Owner,Location', [
      ['pg_default', firstRole(cluster), ''],
      ['pg_global', firstRole(cluster), ''],
    ]),
  languages: ({ cluster }) =>
    shown('List of languages', 'Name,Owner,Trusted,Description', [
      ['plpgsql', firstRole(cluster), 't', 'PL/pgSQL procedural language'],
    ]),
  operators: none(
    'List of operators',
    'Schema,Name,Left arg type,Right arg type,Result type,Description',
  ),
  collations: none(
    'List of collations',
    'Schema,Name,Collate,Ctype,ICU Locale,Provider,Deterministic?',
  ),
  'event-triggers': none('List of event triggers', 'Name,Event,Owner,Enabled,Function,Tags'),
  defaults: none('Default access privileges', 'Owner,Schema,Type,Access privileges'),
  descriptions: none('Object descriptions', 'Schema,Name,Object,Description'),
  conversions: none('List of conversions', 'Schema,Name,Source,Destination,Default?'),
});
