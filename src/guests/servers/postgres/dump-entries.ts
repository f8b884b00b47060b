/**
 * What a dump of a database consists of, in the order in which it can be read in again (pg_dump's `pg_dump.c` and
 * `pg_dump_sort.c`): definitions, data, then what is quicker or only possible with the data there.
 */
import { escaped } from '../sql/copy.ts';
import {
  entry,
  type Database,
  type Key,
  type Routine,
  type Sequence,
  type Table,
} from '../sql/database.ts';
import { deparsed, placedType } from '../sql/deparse.ts';
import { partsOf } from '../sql/families.ts';
import { quoteName } from '../sql/functions-text.ts';
import { isNumber } from '../sql/kinds.ts';
import { boundsText } from '../sql/partitions.ts';
import { parseExpression } from '../sql/parser.ts';
import { outermost } from '../sql/query.ts';
import type { Column, SqlValue, Trigger } from '../sql/statements.ts';
import { shownText } from '../sql/text-of.ts';
import {
  indexText,
  ruleText,
  pathlessWorkOn,
  scopeOf,
  shownDefault,
  shownText as shownExpression,
  split,
  triggerText,
  viewText,
} from './describe.ts';
import { referenceOptions } from './describe.ts';
import { signature } from './routine-text.ts';

export interface Entry {
  /** `customers`, `customers id` */
  readonly name: string;
  /** As the comment above it has it: `TABLE`, `FK CONSTRAINT`. */
  readonly type: string;
  readonly schema: string;
  /** Whose owner it has, by the name that the database keeps. */
  readonly of: string;
  readonly text: string;
  /** `TABLE public.customers`, for OWNER TO; undefined for what has no owner of its own. */
  readonly owned?: string;
  readonly part: 'definition' | 'data' | 'rest';
  /** Of what belongs to a table: by its own name it stands among those of others. */
  readonly key?: string;
}

export interface DumpWishes {
  readonly inserts: '' | 'plain' | 'columns';
  /** Whether each INSERT ends in `ON CONFLICT DO NOTHING`. */
  readonly skipsConflicts: boolean;
  readonly version: number;
}

const quoted = (text: string) => `'${text.replaceAll("'", "''")}'`;
/** With its schema, as nobody looks for it. */
export const place = (name: string) => split(name).map(quoteName).join('.');
const byBytes = (a: string, b: string) => (a < b ? -1 : Number(a > b));
const sorted = <T>(named: Readonly<Record<string, T>>) =>
  Object.entries(named).toSorted(([a], [b]) => byBytes(split(a).join('\0'), split(b).join('\0')));

export function entriesOf(database: Database, wishes: DumpWishes): readonly Entry[] {
  const tables = sorted(database.tables).filter(([, table]) => table.session === undefined);
  return [
    ...schemas(database),
    ...types(database),
    ...routines(database),
    ...inOrder([
      ...tables.map(([name, table]) => tableEntry(database, name, table)),
      ...sorted(database.sequences).map(([name, own]) =>
        sequenceEntry(database, name, own, wishes),
      ),
      ...sorted(database.views).map(([name]) => viewEntry(database, name, wishes)),
    ]).flatMap((group) => group.entries),
    ...tables.flatMap(([name, { parent }]) =>
      parent?.bounds ? [attached(name, parent.table, boundsText(parent.bounds))] : [],
    ),
    ...tables.flatMap(([name, table]) => ownedDefaults(database, name, table)),
    ...tables.flatMap(([name, table]) => dataEntry(name, table, wishes)),
    ...sorted(database.sequences).map(([name, sequence]) => sequenceSet(name, sequence)),
    ...byKey(tables.flatMap(([name, table]) => constraints(name, table))),
    ...byKey(tables.flatMap(([name, table]) => indexes(database, name, table))),
    ...byKey([
      ...tables.flatMap(([name, table]) => rules(name, table.triggers)),
      ...sorted(database.views).flatMap(([name, view]) => rules(name, view.rules)),
    ]),
    ...byKey(tables.flatMap(([name, table]) => triggers(name, table))),
    ...byKey(tables.flatMap(([name, table]) => foreignKeys(name, table))),
    ...sorted(database.views).flatMap(([name, view]) => (view.rows ? [refreshed(name)] : [])),
  ];
}

function made(
  type: string,
  name: string,
  text: string,
  more: Partial<Omit<Entry, 'type' | 'text'>> = {},
): Entry {
  const [schema, own] = split(name);
  return { type, schema, name: own, of: name, text, part: 'definition', ...more };
}

function commentsOn(database: Database, kind: string, name: string): Entry[] {
  const own = entry(database.comments, `${kind} ${name}`);
  const word = kind.toUpperCase();
  const shown = kind === 'column' ? name.replace(/.*?([^.]+\.[^.]+)$/, '$1') : split(name)[1];
  const at = kind === 'column' ? name.lastIndexOf('.') : name.length;
  const target =
    place(name.slice(0, at)) + (at < name.length ? `.${quoteName(name.slice(at + 1))}` : '');
  if (own === undefined) return [];
  const text = `COMMENT ON ${word} ${target} IS ${quoted(own)};`;
  return [made('COMMENT', name.slice(0, at), text, { name: `${word} ${shown}` })];
}

const schemas = ({ schemas: all }: Database): Entry[] =>
  all
    .filter((schema) => schema !== 'public')
    .toSorted(byBytes)
    .map((name) =>
      made('SCHEMA', name, `CREATE SCHEMA ${quoteName(name)};`, {
        schema: '-',
        name,
        of: `schema ${name}`,
        owned: `SCHEMA ${quoteName(name)}`,
      }),
    );

function types({ extensions, enums, types: others }: Database): Entry[] {
  const more = extensions.filter((name) => name !== 'plpgsql').toSorted(byBytes);
  return [
    ...more.map((name) =>
      made(
        'EXTENSION',
        name,
        `CREATE EXTENSION IF NOT EXISTS ${quoteName(name)} WITH SCHEMA public;`,
        {
          schema: '-',
          name,
          of: '',
        },
      ),
    ),
    ...sorted(enums).map(([name, labels]) => {
      const list = labels.map((label) => `\n    ${quoted(label)}`).join(',');
      const text = `CREATE TYPE ${place(name)} AS ENUM (${list}\n);`;
      return made('TYPE', name, text, { owned: `TYPE ${place(name)}` });
    }),
    ...sorted(others).map(([name, type]) => {
      if (type.kind === 'row') {
        const fields = type.fields.map((own) => `\n\t${quoteName(own.name)} ${own.type}`).join(',');
        const text = `CREATE TYPE ${place(name)} AS (${fields}\n);`;
        return made('TYPE', name, text, { owned: `TYPE ${place(name)}` });
      }
      const checks = type.checks.map(
        (check) => `\n\tCONSTRAINT ${quoteName(check.name)} CHECK (${check.text})`,
      );
      const text = `CREATE DOMAIN ${place(name)} AS ${type.type}${type.isRequired ? ' NOT NULL' : ''}${checks.join('')};`;
      return made('DOMAIN', name, text, { owned: `DOMAIN ${place(name)}` });
    }),
  ];
}

function routines(database: Database): Entry[] {
  return sorted(database.routines).flatMap(([name, all]) =>
    all.map((routine) => {
      const { args, result } = signature(routine, database);
      const word = routine.kind.toUpperCase();
      const plain = args.replace(/ DEFAULT [^,]*/g, '');
      const text = [
        `CREATE ${word} ${place(name)}(${args})${routine.kind === 'function' ? ` RETURNS ${result}` : ''}`,
        `    LANGUAGE ${routine.language}${routine.isStrict ? ' STRICT' : ''}`,
        `    AS ${dollars(routine)};`,
      ].join('\n');
      const types = routine.args.filter(({ mode }) => mode !== 'OUT').map(({ type }) => type);
      return made(word, name, text, {
        name: `${split(name)[1]}(${types.join(', ')})`,
        owned: `${word} ${place(name)}(${plain})`,
      });
    }),
  );
}

function dollars({ body }: Routine): string {
  let tag = '$$';
  while (body.includes(tag)) tag = tag === '$$' ? '$_$' : tag.replace(/\$$/, '_$');
  return tag + body + tag;
}

// --- relations

interface Group {
  readonly entries: readonly Entry[];
  /** Names of relations that have to be there before it. */
  readonly needs: readonly string[];
  readonly name: string;
}

/**
 * The last one that nobody needs goes to the end, again and again: so all stand as near to their order as can be.
 */
function inOrder(groups: readonly Group[]): Group[] {
  const left = groups.toSorted((a, b) =>
    byBytes(split(a.name).join('\0'), split(b.name).join('\0')),
  );
  const out: Group[] = [];
  while (left.length > 0) {
    const free = left.findLastIndex(
      ({ name }) => !left.some((other) => other.name !== name && other.needs.includes(name)),
    );
    out.unshift(...left.splice(free < 0 ? left.length - 1 : free, 1));
  }
  return out;
}

/** The sequence that gives a column its numbers, and belongs to it. */
const ownSequence = ({ sequences }: Database, table: string, column: Column) =>
  Object.keys(sequences).find((name) => sequences[name]!.owner === `${table}.${column.name}`);

function columnLine(database: Database, name: string, table: Table, column: Column): string {
  const scope = scopeOf(table, database, pathlessWorkOn(database));
  const { type, isRequired, initial, generated, identity } = column;
  const isOwned =
    ownSequence(database, name, column) !== undefined && /nextval/i.test(initial ?? '');
  const value =
    generated !== undefined
      ? ` GENERATED ALWAYS AS (${shownExpression(generated, scope)}) STORED`
      : initial === undefined || identity || isOwned
        ? ''
        : ` DEFAULT ${shownDefault(column, scope)}`;
  return `${quoteName(column.name)} ${placedType(type, { scope })}${value}${isRequired ? ' NOT NULL' : ''}`;
}

function tableEntry(database: Database, name: string, table: Table): Group {
  const scope = scopeOf(table, database, pathlessWorkOn(database));
  const { columns, checks, partition, parent } = table;
  const inherited = parent && !parent.bounds ? parent.table : undefined;
  const lines = [
    ...columns.map((column) => columnLine(database, name, table, column)),
    ...checks
      .toSorted((a, b) => byBytes(a.name, b.name))
      .map(
        (check) =>
          `CONSTRAINT ${quoteName(check.name)} CHECK (${shownExpression(check.text, scope)})`,
      ),
  ];
  const behind = [
    inherited === undefined ? '' : `\nINHERITS (${place(inherited)})`,
    partition
      ? `\nPARTITION BY ${partition.by} (${partition.columns.map(quoteName).join(', ')})`
      : '',
  ].join('');
  const list = lines.map((line) => `\n    ${line}`).join(',');
  const text = `CREATE TABLE ${place(name)} (${list}\n)${behind};`;
  const sequences = columns.flatMap(
    ({ initial }) => /nextval\('([^']+)'/i.exec(initial ?? '')?.[1] ?? [],
  );
  const needs = sequences
    .map((own) => own.replace(/^public\.|"/g, ''))
    .filter((own) => !database.sequences[own]?.owner?.startsWith(`${name}.`));
  return {
    name,
    needs: [...needs, ...(parent ? [parent.table] : [])],
    entries: [
      made('TABLE', name, text, { owned: `TABLE ${place(name)}` }),
      ...commentsOn(database, 'table', name),
      ...columns.flatMap((column) => commentsOn(database, 'column', `${name}.${column.name}`)),
    ],
  };
}

function sequenceEntry(
  database: Database,
  name: string,
  { start, step, least, most, cycles = false, type, owner }: Sequence,
  { version }: DumpWishes,
): Group {
  const [table = '', column = ''] = owner?.split(/\.(?=[^.]*$)/) ?? [];
  const of = entry(database.tables, table)?.columns.find((own) => own.name === column);
  const lines = [
    `START WITH ${start}`,
    `INCREMENT BY ${step}`,
    least === undefined || least === 1 ? 'NO MINVALUE' : `MINVALUE ${least}`,
    most === undefined || most === 2_147_483_647 ? 'NO MAXVALUE' : `MAXVALUE ${most}`,
    `CACHE 1${cycles ? '\n    CYCLE' : ''}`,
  ];
  const word = version >= 16 ? 'SEQUENCE' : 'TABLE';
  const owned = `${word} ${place(name)}`;
  if (of?.identity) {
    const all = [`SEQUENCE NAME ${place(name)}`, ...lines].map((line) => `\n    ${line}`).join('');
    const text = `ALTER TABLE ${place(table)} ALTER COLUMN ${quoteName(column)} ADD GENERATED ${of.identity} AS IDENTITY (${all}\n);`;
    return { name, needs: [table], entries: [made('SEQUENCE', name, text)] };
  }
  const all = [...(type === undefined ? [] : [`AS ${type}`]), ...lines];
  const text = `CREATE SEQUENCE ${place(name)}${all.map((line) => `\n    ${line}`).join('')};`;
  const entries = [made('SEQUENCE', name, text, { owned })];
  if (of) {
    const belongs = `ALTER SEQUENCE ${place(name)} OWNED BY ${place(table)}.${quoteName(column)};`;
    entries.push(made('SEQUENCE OWNED BY', name, belongs));
  }
  return { name, needs: of ? [table] : [], entries };
}

function viewEntry(database: Database, name: string, { version }: DumpWishes): Group {
  const view = database.views[name]!;
  const source = viewText(view, database, pathlessWorkOn(database));
  const isKept = view.rows !== undefined;
  const kind = isKept ? 'MATERIALIZED VIEW' : 'VIEW';
  const text = `CREATE ${kind} ${place(name)} AS\n${source}${isKept ? '\n  WITH NO DATA' : ''};`;
  const names = [...Object.keys(database.tables), ...Object.keys(database.views)];
  const words = new Set(source.match(/(?:"[^"]+"|[\w$]+)\.(?:"[^"]+"|[^\s"(),;]+)/gu) ?? []);
  return {
    name,
    needs: names.filter((own) => own !== name && words.has(place(own))),
    entries: [
      made(kind, name, text, {
        owned: `${isKept ? kind : version >= 16 ? 'VIEW' : 'TABLE'} ${place(name)}`,
      }),
      ...commentsOn(database, kind.toLowerCase(), name),
    ],
  };
}

const attached = (name: string, parent: string, bounds: string): Entry =>
  made(
    'TABLE ATTACH',
    name,
    `ALTER TABLE ONLY ${place(parent)} ATTACH PARTITION ${place(name)} ${bounds};`,
  );

function ownedDefaults(database: Database, name: string, table: Table): Entry[] {
  return table.columns.flatMap((column) => {
    const sequence = ownSequence(database, name, column);
    if (sequence === undefined || column.identity || !/nextval/i.test(column.initial ?? ''))
      return [];
    const value = deparsed(parseExpression(column.initial!, 'postgres'), {
      scope: outermost(pathlessWorkOn(database)),
    });
    const text = `ALTER TABLE ONLY ${place(name)} ALTER COLUMN ${quoteName(column.name)} SET DEFAULT ${value};`;
    return [made('DEFAULT', name, text, { name: `${split(name)[1]} ${column.name}` })];
  });
}

// --- data

function dataEntry(name: string, table: Table, { inserts, skipsConflicts }: DumpWishes): Entry[] {
  const columns = table.columns
    .map((column, i) => ({ column, i }))
    .filter(({ column }) => column.generated === undefined);
  if (table.partition) return [];
  const names = columns.map(({ column }) => quoteName(column.name)).join(', ');
  const more = { part: 'data' } as const;
  if (inserts === '') {
    const line = (row: readonly SqlValue[]) =>
      columns
        .map(({ column, i }) =>
          row[i] === null ? '\\N' : escaped(shownText(row[i]!, column.type)),
        )
        .join('\t');
    const rows = table.rows.map((row) => `${line(row)}\n`).join('');
    return [
      made('TABLE DATA', name, `COPY ${place(name)} (${names}) FROM stdin;\n${rows}\\.`, more),
    ];
  }
  const values = (row: readonly SqlValue[]) =>
    columns.map(({ column, i }) => literal(row[i]!, column.type)).join(', ');
  const head = `INSERT INTO ${place(name)}${inserts === 'columns' ? ` (${names})` : ''} VALUES`;
  const tail = skipsConflicts ? ' ON CONFLICT DO NOTHING' : '';
  const rows = table.rows.map((row) => `${head} (${values(row)})${tail};`).join('\n');
  return [made('TABLE DATA', name, rows, more)];
}

function literal(value: SqlValue, type: string): string {
  if (value === null) return 'NULL';
  if (typeof value === 'boolean') return String(value);
  const text = shownText(value, type);
  return isNumber(type) && /^-?[\d.]+$/.test(text) ? text : quoted(text);
}

function sequenceSet(name: string, { last, start }: Sequence): Entry {
  const given = last ?? start;
  const text = `SELECT pg_catalog.setval(${quoted(place(name))}, ${given}, ${last !== null});`;
  return made('SEQUENCE SET', name, text, { part: 'data' });
}

// --- behind the data

const rest = { part: 'rest' } as const;
const listOf = (columns: readonly string[]) => columns.map(quoteName).join(', ');
const ofTable = (table: string, name: string) => ({
  ...rest,
  key: name,
  name: `${split(table)[1]} ${name}`,
});
const byKey = (entries: readonly Entry[]) =>
  entries.toSorted((a, b) => byBytes(a.schema, b.schema) || byBytes(a.key ?? '', b.key ?? ''));

function constraints(name: string, { keys }: Table): Entry[] {
  return keys
    .filter((key) => key.isIndex !== true)
    .toSorted((a, b) => byBytes(a.name, b.name))
    .map((key) => {
      const kind = key.isPrimary ? 'PRIMARY KEY' : 'UNIQUE';
      const text = `ALTER TABLE ONLY ${place(name)}\n    ADD CONSTRAINT ${quoteName(key.name)} ${kind} (${listOf(key.columns)});`;
      return made('CONSTRAINT', name, text, ofTable(name, key.name));
    });
}

function indexes(database: Database, name: string, table: Table): Entry[] {
  const isUnique = (index: object): index is Key => 'isPrimary' in index;
  return [...table.keys.filter((key) => key.isIndex === true), ...table.indexes]
    .toSorted((a, b) => byBytes(a.name, b.name))
    .map((index) => {
      const by = indexText(index, table, database, pathlessWorkOn(database));
      const only = partsOf(database, name).length > 0 && table.partition ? 'ONLY ' : '';
      const text = `CREATE ${isUnique(index) ? 'UNIQUE ' : ''}INDEX ${quoteName(index.name)} ON ${only}${place(name)} USING ${by};`;
      return made('INDEX', name, text, { ...rest, name: index.name, key: index.name });
    });
}

const rules = (name: string, all: readonly Trigger[] = []): Entry[] =>
  all.flatMap((own) => {
    if (!own.rule) return [];
    const text = `CREATE RULE ${ruleText(own, place(name))};`;
    return [made('RULE', name, text, ofTable(name, own.name))];
  });

const triggers = (name: string, table: Table): Entry[] =>
  (table.triggers ?? []).flatMap((trigger) => {
    if (trigger.rule) return [];
    const named = { ...trigger, routine: place(trigger.routine) };
    const text = `CREATE TRIGGER ${triggerText(named, place(name))};`;
    return [made('TRIGGER', name, text, ofTable(name, trigger.name))];
  });

const foreignKeys = (name: string, { foreign }: Table): Entry[] =>
  foreign
    .toSorted((a, b) => byBytes(a.name, b.name))
    .map((key) => {
      const refers = `FOREIGN KEY (${listOf(key.columns)}) REFERENCES ${place(key.table)}(${listOf(key.targets)})${referenceOptions(key)}`;
      const text = `ALTER TABLE ONLY ${place(name)}\n    ADD CONSTRAINT ${quoteName(key.name)} ${refers};`;
      return made('FK CONSTRAINT', name, text, ofTable(name, key.name));
    });

const refreshed = (name: string): Entry =>
  made('MATERIALIZED VIEW DATA', name, `REFRESH MATERIALIZED VIEW ${place(name)};`, rest);
