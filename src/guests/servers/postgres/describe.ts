/** `\d NAME`: columns, and lines about keys, references, parts and triggers under them. */
import { wordTable } from '../../../lib/base/index.ts';
import { compareText } from '../../../lib/go-compat/index.ts';
import { deparsed } from '../sql/deparse.ts';
import { deparsedQuery } from '../sql/deparse-query.ts';
import {
  entry,
  type Database,
  type ForeignKey,
  type Index,
  type Key,
  type Sequence,
  type Table,
  type View,
} from '../sql/database.ts';
import { quoteName } from '../sql/functions-text.ts';
import { newWork } from '../sql/execute.ts';
import { kindOf } from '../sql/kinds.ts';
import { parseExpression, parseQuery } from '../sql/parser.ts';
import { partsOf } from '../sql/families.ts';
import { boundsText } from '../sql/partitions.ts';
import { outermost } from '../sql/query.ts';
import type { ResultSet, Scope } from '../sql/scope.ts';
import { tableColumns } from '../sql/sources.ts';
import type { Column, SqlValue, Trigger } from '../sql/statements.ts';
import type { Surroundings, Work } from '../sql/work.ts';

/** A title, what is shown under it, and lines behind that. */
export interface Shown {
  readonly title: string;
  readonly set: ResultSet;
  readonly lines?: readonly string[];
}

export const text = (names: string) => names.split(',').map((name) => ({ name, type: 'text' }));
export const split = (name: string): [schema: string, name: string] => {
  const dot = name.indexOf('.');
  return dot < 0 ? ['public', name] : [name.slice(0, dot), name.slice(dot + 1)];
};

const NOWHERE: Surroundings = {
  dialect: 'postgres',
  now: '2000-01-01',
  user: '',
  database: '',
  version: '',
  collation: 'bytes',
  variables: {},
  seed: 1,
};
export const workOn = (database: Database): Work => newWork(database, NOWHERE);
/** For definitions that name the schema of everything. */
export const pathlessWorkOn = (database: Database): Work =>
  newWork(database, { ...NOWHERE, isPathless: true });

export function scopeOf(table: Table, database: Database, work = workOn(database)): Scope {
  return { ...outermost(work), columns: tableColumns(table, '') };
}

/** An expression that a table keeps as text. */
export const shownText = (source: string, scope: Scope, indent = 0) =>
  deparsed(parseExpression(source, 'postgres'), { scope, indent });

/** The default of a column, in the column's type. */
export function shownDefault({ initial = '', type }: Column, scope: Scope): string {
  const value = parseExpression(initial, 'postgres');
  const isText =
    value.op === 'value' && typeof value.value === 'string' && value.type === 'unknown';
  if (!isText) return deparsed(value, { scope });
  return `'${String(value.value).replaceAll("'", "''")}'::${type.replace(/\(.*?\)/, '')}`;
}

const STORED: Readonly<Record<string, string>> = wordTable({ exact: 'main', text: 'extended' });
const storage = (type: string) => {
  const isWide = /\[\]$|^(jsonb?|bytea|record)/.test(type);
  return isWide
    ? 'extended'
    : /^(inet|cidr)$/.test(type)
      ? 'main'
      : (STORED[kindOf(type)] ?? 'plain');
};

const COLUMNS = 'Column,Type,Collation,Nullable,Default';

function columnsOf(database: Database, name: string, table: Table, isLong: boolean): ResultSet {
  const scope = scopeOf(table, database);
  const rows = table.columns.map((column): SqlValue[] => {
    const { identity, initial, generated, isRequired, type } = column;
    const value = identity
      ? `generated ${identity.toLowerCase()} as identity`
      : generated !== undefined
        ? `generated always as (${shownText(generated, scope)}) stored`
        : initial === undefined
          ? ''
          : shownDefault(column, scope);
    const about = entry(database.comments, `column ${name}.${column.name}`) ?? '';
    const more = isLong ? [storage(type), '', '', about] : [];
    return [column.name, type, '', isRequired ? 'not null' : '', value, ...more];
  });
  const long = isLong ? ',Storage,Compression,Stats target,Description' : '';
  return { columns: text(COLUMNS + long), rows };
}

const list = (columns: readonly string[]) => columns.map(quoteName).join(', ');

export const referenceOptions = ({ onDelete, onUpdate, initially }: ForeignKey) =>
  (onUpdate === 'NO ACTION' ? '' : ` ON UPDATE ${onUpdate}`) +
  (onDelete === 'NO ACTION' ? '' : ` ON DELETE ${onDelete}`) +
  (initially ? ' DEFERRABLE' : '') +
  (initially === 'deferred' ? ' INITIALLY DEFERRED' : '');
export const reference = (key: ForeignKey) =>
  `FOREIGN KEY (${list(key.columns)}) REFERENCES ${key.table.split('.').map(quoteName).join('.')}(${list(key.targets)})${referenceOptions(key)}`;

/** `btree (lower(name), age DESC) WHERE age > 5` */
export function indexText(
  index: Index,
  table: Table,
  database: Database,
  work = workOn(database),
): string {
  const { method = 'btree', columns, parts = [], where, included } = index;
  const scope = scopeOf(table, database, work);
  const shown = columns.map((column, i) => {
    const { text: source, order } = parts[i] ?? {};
    const own = source === undefined ? quoteName(column) : expression(source, scope);
    return order === undefined ? own : `${own} ${order}`;
  });
  const more = included ? ` INCLUDE (${list(included)})` : '';
  const only = where === undefined ? '' : ` WHERE ${shownText(where, scope)}`;
  return `${method} (${shown.join(', ')})${more}${only}`;
}

/** All but calls stand in parentheses. */
function expression(source: string, scope: Scope): string {
  const shown = shownText(source, scope);
  return parseExpression(source, 'postgres').op === 'call' ? shown : `(${shown})`;
}

const byName = (a: { readonly name: string }, b: { readonly name: string }) =>
  compareText(a.name, b.name);

export const checkText = (source: string, table: Table, database: Database) =>
  `CHECK (${shownText(source, scopeOf(table, database))})`;

const section = (title: string, lines: readonly string[]) =>
  lines.length > 0 ? [`${title}:`, ...lines] : [];

/** Its statements stand as they were written. */
export function ruleText({ name, events, condition, rule }: Trigger, table: string): string {
  const { actions, isInstead } = rule!;
  const only = condition === undefined ? '' : `\n   WHERE (${condition.replace(/^\(|\)$/g, '')})`;
  const all =
    actions.length === 0
      ? 'NOTHING'
      : actions.length === 1
        ? actions[0]!
        : `( ${actions.join(';\n ')};\n)`;
  return `${quoteName(name)} AS\n    ON ${events.join('')} TO ${table}${only} DO ${isInstead ? 'INSTEAD ' : ''}${all}`;
}

export function triggerText(trigger: Trigger, table: string): string {
  const { name, when, events, columns, isRow, condition, routine, args } = trigger;
  const of = columns.length > 0 ? ` OF ${list(columns)}` : '';
  const shown = ['INSERT', 'DELETE', 'UPDATE', 'TRUNCATE'].filter((event) =>
    events.includes(event),
  );
  const all = shown.map((event) => (event === 'UPDATE' ? event + of : event)).join(' OR ');
  const only = condition === undefined ? '' : ` WHEN (${condition.replace(/^\(|\)$/g, '')})`;
  const texts = args.map((arg) => `'${arg}'`).join(', ');
  return `${quoteName(name)} ${when} ${all} ON ${table} FOR EACH ${isRow ? 'ROW' : 'STATEMENT'}${only} EXECUTE FUNCTION ${routine}(${texts})`;
}

/** The lines under a table's description. */
function linesOf(database: Database, name: string, table: Table, isLong: boolean): string[] {
  const { parent, partition } = table;
  const isKey = (index: Index | Key): index is Key => 'isPrimary' in index;
  const indexes = [...table.keys, ...table.indexes].sort(
    (a, b) => Number(isKey(b) && b.isPrimary) - Number(isKey(a) && a.isPrimary) || byName(a, b),
  );
  const shown = indexes.map((index) => {
    const own = isKey(index)
      ? index.isPrimary
        ? 'PRIMARY KEY, '
        : index.isIndex === true
          ? 'UNIQUE, '
          : 'UNIQUE CONSTRAINT, '
      : '';
    return `    "${index.name}" ${own}${indexText(index, table, database)}`;
  });
  const referrers = Object.entries(database.tables)
    .flatMap(([other, { foreign }]) =>
      foreign.filter((key) => key.table === name).map((key) => ({ name: key.name, other, key })),
    )
    .sort(byName)
    .map(({ other, key }) => `    TABLE "${other}" CONSTRAINT "${key.name}" ${reference(key)}`);
  const isRule = (own: Trigger) => own.rule !== undefined;
  const rules = (table.triggers ?? []).filter(isRule);
  const triggers = (table.triggers ?? []).filter((own) => own.isOff !== true && !isRule(own));
  const off = (table.triggers ?? []).filter((own) => own.isOff === true);
  const trigger = (own: Trigger) => `    ${triggerText(own, name)}`;
  const parts = partsOf(database, name).sort();
  return [
    ...(parent?.bounds ? [`Partition of: ${parent.table} ${boundsText(parent.bounds)}`] : []),
    ...(parent?.bounds && isLong ? constraintLines(database, parent.table, parent.bounds) : []),
    ...(partition ? [`Partition key: ${partition.by} (${partition.columns.join(', ')})`] : []),
    ...section('Indexes', shown),
    ...section(
      'Check constraints',
      table.checks
        .toSorted(byName)
        .map((check) => `    "${check.name}" ${checkText(check.text, table, database)}`),
    ),
    ...section(
      'Foreign-key constraints',
      table.foreign.toSorted(byName).map((key) => `    "${key.name}" ${reference(key)}`),
    ),
    ...section('Referenced by', referrers),
    ...section(
      'Rules',
      rules.flatMap((own) => `    ${ruleText(own, name)}`.split('\n')),
    ),
    ...section('Triggers', triggers.map(trigger)),
    ...section('Disabled user triggers', off.map(trigger)),
    ...(parent && !parent.bounds ? [`Inherits: ${parent.table}`] : []),
    ...partLines(database, parts, partition !== undefined, isLong),
    ...(isLong && !partition ? ['Access method: heap'] : []),
  ];
}

function partLines(
  database: Database,
  parts: readonly string[],
  isPartitioned: boolean,
  isLong: boolean,
): string[] {
  if (parts.length === 0) return isPartitioned ? ['Number of partitions: 0'] : [];
  const word = isPartitioned ? 'partitions' : 'child tables';
  if (!isLong) return [`Number of ${word}: ${parts.length} (Use \\d+ to list them.)`];
  const title = isPartitioned ? 'Partitions: ' : 'Child tables: ';
  const shown = parts
    .toSorted((a, b) => Number(isDefault(database, a)) - Number(isDefault(database, b)))
    .map((part) => {
      const bounds = database.tables[part]!.parent?.bounds;
      return bounds ? `${part} ${boundsText(bounds)}` : part;
    });
  return (title + shown.join(`,\n${' '.repeat(title.length)}`)).split('\n');
}
const isDefault = (database: Database, part: string) =>
  database.tables[part]!.parent?.bounds?.kind === 'default';

/** What the bounds of a partition ask of its rows. */
function constraintLines(
  database: Database,
  of: string,
  bounds: NonNullable<NonNullable<Table['parent']>['bounds']>,
): string[] {
  const { columns = [] } = database.tables[of]?.partition ?? {};
  const [column = ''] = columns;
  const type = database.tables[of]?.columns.find((own) => own.name === column)?.type ?? 'text';
  const value = (source: string) => (source.startsWith("'") ? `${source}::${type}` : source);
  if (columns.length !== 1 || bounds.kind === 'default' || bounds.kind === 'hash') return [];
  const tests =
    bounds.kind === 'list'
      ? [`(${column} = ${bounds.values.map(value).join(', ')})`]
      : [`(${column} >= ${value(bounds.from[0]!)})`, `(${column} < ${value(bounds.to[0]!)})`];
  return [`Partition constraint: ((${column} IS NOT NULL) AND ${tests.join(' AND ')})`];
}

/** What a view was made of, as the server writes it. */
export function viewText(
  { text: source, columns }: View,
  database: Database,
  work = workOn(database),
): string {
  const scope = outermost(work);
  return deparsedQuery(parseQuery(source, 'postgres'), scope, 0, columns);
}

function viewShown(database: Database, name: string, view: View, isLong: boolean): Shown {
  const place = split(name).join('.');
  const isKept = view.rows !== undefined;
  const title = `${isKept ? 'Materialized view' : 'View'} "${place}"`;
  const rows = view.columns.map((column, i): SqlValue[] => {
    const type = view.types[i] ?? 'text';
    const about = entry(database.comments, `column ${name}.${column}`) ?? '';
    const more = isLong ? [storage(type), ...(isKept ? ['', ''] : []), about] : [];
    return [column, type, '', '', '', ...more];
  });
  const long = isKept ? ',Storage,Compression,Stats target,Description' : ',Storage,Description';
  const set = { columns: text(COLUMNS + (isLong ? long : '')), rows };
  const lines = isLong ? ['View definition:', ...`${viewText(view, database)};`.split('\n')] : [];
  return { title, set, lines: isLong && isKept ? [...lines, 'Access method: heap'] : lines };
}

function sequenceShown(database: Database, name: string, sequence: Sequence): Shown {
  const { start, step, owner, least = 1, most, cycles = false, type = 'bigint' } = sequence;
  const number = (own: string) => ({ name: own, type: 'bigint' });
  const columns = [
    { name: 'Type', type: 'text' },
    number('Start'),
    number('Minimum'),
    number('Maximum'),
    number('Increment'),
    { name: 'Cycles?', type: 'text' },
    number('Cache'),
  ];
  const [table = '', column = ''] = owner?.split(/\.(?=[^.]*$)/) ?? [];
  const isIdentity = entry(database.tables, table)?.columns.some(
    (own) => own.name === column && own.identity,
  );
  const lines =
    owner === undefined
      ? []
      : [`${isIdentity === true ? 'Sequence for identity column' : 'Owned by'}: public.${owner}`];
  const limit = most === undefined ? '9223372036854775807' : String(most);
  return {
    title: `Sequence "${split(name).join('.')}"`,
    set: { columns, rows: [[type, start, least, limit, step, cycles ? 'yes' : 'no', 1]] },
    lines,
  };
}

function indexShown(database: Database, of: string, index: Index | Key): Shown {
  const table = database.tables[of]!;
  const scope = scopeOf(table, database);
  const rows = index.columns.map((column, i): SqlValue[] => {
    const source = index.parts?.[i]?.text;
    const type = table.columns.find((own) => own.name === column)?.type ?? 'text';
    const shown = source === undefined ? quoteName(column) : expression(source, scope);
    return [column, type, 'yes', shown];
  });
  const isPrimary = 'isPrimary' in index && index.isPrimary;
  const kind = isPrimary ? 'primary key, ' : 'isPrimary' in index ? 'unique, ' : '';
  const only = index.where === undefined ? '' : `, predicate (${shownText(index.where, scope)})`;
  const [schema, name] = split(of);
  return {
    title: `Index "${schema}.${index.name}"`,
    set: { columns: text('Column,Type,Key?,Definition'), rows },
    lines: [`${kind}${index.method ?? 'btree'}, for table "${schema}.${name}"${only}`],
  };
}

/** Everything that has that name: a table, a view, a sequence, an index, a type with fields. */
export function described(database: Database, name: string, isLong: boolean): Shown | undefined {
  const place = split(name).join('.');
  const table = entry(database.tables, name);
  if (table)
    return {
      title: `${table.partition ? 'Partitioned table' : 'Table'} "${place}"`,
      set: columnsOf(database, name, table, isLong),
      lines: linesOf(database, name, table, isLong),
    };
  const view = entry(database.views, name);
  if (view) return viewShown(database, name, view, isLong);
  const sequence = entry(database.sequences, name);
  if (sequence) return sequenceShown(database, name, sequence);
  for (const [of, own] of Object.entries(database.tables)) {
    const index = [...own.keys, ...own.indexes].find((one) => one.name === name);
    if (index) return indexShown(database, of, index);
  }
  const type = entry(database.types, name);
  if (type?.kind !== 'row') return undefined;
  const rows = type.fields.map((field): SqlValue[] => [field.name, field.type, '', '', '']);
  return { title: `Composite type "${place}"`, set: { columns: text(COLUMNS), rows } };
}

/** Names of everything that `\d` describes. */
export const describable = (database: Database): string[] => [
  ...Object.keys(database.tables),
  ...Object.keys(database.views),
  ...Object.keys(database.sequences),
  ...Object.values(database.tables).flatMap((own) =>
    [...own.keys, ...own.indexes].map((index) => index.name),
  ),
  ...Object.entries(database.types).flatMap(([name, type]) => (type.kind === 'row' ? [name] : [])),
];
