/** ALTER TABLE: one change after the other. */
import { castTo } from './conversion.ts';
import {
  entry,
  keyOf,
  tableNamed,
  withEntry,
  withTable,
  without,
  type Database,
  type Table,
} from './database.ts';
import { SqlError, notSimulated, said } from './errors.ts';
import { parseQuery } from './parser.ts';
import type { Column, Expression, Named, Of, TableChange, TableName } from './statements.ts';
import type { Work } from './work.ts';
import { compile } from './compile.ts';
import { addColumn, addConstraint, becomePart, isTaken, verify } from './define-table.ts';
import { quoteName } from './functions-text.ts';
import { isNumber, kindOf } from './kinds.ts';
import type { Dialect } from './lexeme.ts';
import { tokensOf } from './lexer.ts';
import { outermost } from './query.ts';
import { newSequence } from './sequences.ts';
import { tableColumns } from './sources.ts';

export function alterTable({ table: of, changes, isLax }: Of<'alter-table'>, work: Work): void {
  let name = keyOf(of);
  // Owners of views and sequences are set by ALTER TABLE, too.
  const isOther = !Object.hasOwn(work.database.tables, name) && isTaken(work.database, name);
  if (isOther && changes.every((change) => /^(none|set-owner)$/.test(change.op))) return;
  if (isLax && !isTaken(work.database, name)) {
    work.notices.push({ text: `relation "${name}" does not exist, skipping` });
    return;
  }
  for (const change of changes) {
    const table = tableNamed(work.database, { ...of, at: -1 });
    if (change.op === 'rename') {
      name = renameTable(work, name, of.schema, change.name, table);
    } else if (change.op === 'set-schema') {
      const to = change.schema === 'public' ? undefined : change.schema;
      if (!work.database.schemas.includes(change.schema))
        throw said('3F000', `schema "${change.schema}" does not exist`);
      name = renameTable(work, name, to, of.name, table);
    } else alter(work, name, table, change);
  }
}

function renameTable(
  work: Work,
  from: string,
  schema: string | undefined,
  name: string,
  table: Table,
): string {
  const to = keyOf({ name, ...(schema !== undefined && { schema }) });
  if (isTaken(work.database, to)) throw new SqlError('table-exists', name);
  const { database } = work;
  const tables = renamed(withEntry(without(database.tables, from), to, table), from, to);
  const sequences = Object.entries(database.sequences).map(([own, sequence]) => {
    const isOwn = sequence.owner?.startsWith(`${from}.`) === true;
    const owner = isOwn ? { owner: to + sequence.owner!.slice(from.length) } : {};
    return [own, { ...sequence, ...owner }] as const;
  });
  work.database = { ...database, tables, sequences: Object.fromEntries(sequences) };
  return to;
}

/** Keys of others follow the name. */
const renamed = (tables: Database['tables'], from: string, to: string): Database['tables'] =>
  Object.fromEntries(
    Object.entries(tables).map(([name, table]) => {
      const foreign = table.foreign.map((key) =>
        key.table === from ? { ...key, table: to } : key,
      );
      return [name, { ...table, foreign }];
    }),
  );

interface Tools {
  readonly save: (next: Table) => void;
  readonly place: (column: Named) => number;
}

function toolsOf(work: Work, name: string, table: Table): Tools {
  return {
    save(next) {
      work.database = withTable(work.database, name, next);
    },
    place(column) {
      const at = table.columns.findIndex((own) => own.name === column.name);
      if (at < 0) throw new SqlError('no-column', column.name, { table: name });
      return at;
    },
  };
}

function alter(work: Work, name: string, table: Table, change: TableChange): void {
  const { save, place } = toolsOf(work, name, table);
  const changed = (at: number, more: Partial<Column>) => {
    const columns = table.columns.map((own, i): Column => (i === at ? { ...own, ...more } : own));
    save({ ...table, columns });
  };
  switch (change.op) {
    case 'add-column': {
      const { definition, isLax, place: after } = change;
      const isThere = table.columns.some((own) => own.name === definition.column.name);
      if (isLax && isThere) {
        const text = `column "${definition.column.name}" of relation "${name}" already exists, skipping`;
        work.notices.push({ text });
        return undefined;
      }
      const at =
        after === undefined ? undefined : after === '' ? 0 : place({ name: after, at: 0 }) + 1;
      return addColumn(work, name, definition, at);
    }
    case 'drop-column': {
      const isThere = table.columns.some((own) => own.name === change.column.name);
      if (!isThere && change.isLax) {
        const text = `column "${change.column.name}" of relation "${name}" does not exist, skipping`;
        work.notices.push({ text });
        return undefined;
      }
      if (isThere && work.around.dialect === 'postgres') dropDependents(work, name, change);
      if (!isThere && work.around.dialect === 'mysql')
        throw said('42704', '', { column: change.column.name });
      return save(withoutColumn(work.database.tables[name]!, place(change.column)));
    }
    case 'add-constraint':
      return addConstraint(work, name, change.constraint);
    case 'drop-constraint':
      return save(withoutConstraint(table, name, change));
    case 'rename-column':
      save(withColumnName(table, place(change.column), change.name, work.around.dialect));
      return renameInViews(work, name, change.column.name, change.name);
    case 'set-default': {
      const { initial: _old, ...column } = table.columns[place(change.column)]!;
      const next = change.initial === undefined ? column : { ...column, initial: change.initial };
      const columns = table.columns.map((own) => (own.name === column.name ? next : own));
      return save({ ...table, columns });
    }
    case 'set-required':
      changed(place(change.column), { isRequired: change.isRequired });
      return verify(work, name, '');
    case 'set-type':
      for (const view of viewsOn(work, name, change.column.name).slice(0, 1))
        throw said('0A000', 'cannot alter type of a column used by a view or rule', {
          detail: `rule _RETURN on view ${view} depends on column "${change.column.name}"`,
        });
      return retype(work, name, place(change.column), change);
    case 'change-column': {
      const at = place(change.column);
      const { column } = change.definition;
      const keys = table.keys.some(
        (key) => key.isPrimary && key.columns.includes(change.column.name),
      );
      const named = withColumnName(table, at, column.name, work.around.dialect);
      const columns = named.columns.map((own, i) =>
        i === at ? { ...column, isRequired: column.isRequired || keys } : own,
      );
      save({ ...named, columns });
      return retype(work, name, at, column, table.columns[at]!.type);
    }
    default:
      return alterMore(work, name, table, change);
  }
}

/** Names of constraints, identity, triggers, partitions, owners. */
function alterMore(work: Work, name: string, table: Table, change: TableChange): void {
  const { save, place } = toolsOf(work, name, table);
  switch (change.op) {
    case 'rename-constraint': {
      const turned = <T extends { readonly name: string }>(all: readonly T[]) =>
        all.map((own) => (own.name === change.from ? { ...own, name: change.name } : own));
      const { keys, foreign, checks, indexes } = table;
      const isThere = [...keys, ...foreign, ...checks, ...indexes].some(
        (own) => own.name === change.from,
      );
      if (!isThere)
        throw said('42704', `constraint "${change.from}" for table "${name}" does not exist`);
      return save({
        ...table,
        keys: turned(keys),
        foreign: turned(foreign),
        checks: turned(checks),
        indexes: turned(indexes),
      });
    }
    case 'set-identity': {
      const at = place(change.column);
      const { identity: _identity, initial: _initial, ...column } = table.columns[at]!;
      if (!change.identity) return save(withColumnAt(table, at, column));
      if (!column.isRequired)
        throw said(
          '55000',
          `column "${column.name}" of relation "${name}" must be declared NOT NULL before identity can be added`,
        );
      const sequence = `${name}_${column.name}_seq`;
      const made = newSequence({ owner: `${name}.${column.name}`, type: column.type });
      const { sequences } = work.database;
      work.database = { ...work.database, sequences: withEntry(sequences, sequence, made) };
      const initial = `nextval('${sequence}'::regclass)`;
      return save(withColumnAt(table, at, { ...column, identity: change.identity, initial }));
    }
    case 'switch-triggers': {
      const isMeant = (own: string) => /^(all|user)$/.test(change.name) || own === change.name;
      const triggers = (table.triggers ?? []).map((own) =>
        isMeant(own.name) ? { ...own, isOff: !change.isOn } : own,
      );
      return save({ ...table, triggers });
    }
    case 'attach':
      return becomePart(work, keyOf(change.table), { name, at: 0 }, change.bounds!);
    case 'detach': {
      const { parent: _parent, ...part } = tableNamed(work.database, change.table);
      work.database = withTable(work.database, keyOf(change.table), part);
      return undefined;
    }
    case 'set-owner':
      work.database = {
        ...work.database,
        owners: withEntry(work.database.owners, name, change.role),
      };
      return undefined;
    default:
      return undefined;
  }
}

/** What reads a column goes with it, if it may. */
function dropDependents(
  work: Work,
  name: string,
  { column, isCascade = false }: TableChange & { readonly op: 'drop-column' },
): void {
  const views = viewsOn(work, name, column.name);
  const keys = Object.entries(work.database.tables).flatMap(([other, table]) =>
    table.foreign
      .filter((key) => key.table === name && key.targets.includes(column.name))
      .map((key) => ({ other, key })),
  );
  const lines = [
    ...keys.map(({ other, key }) => `constraint ${key.name} on table ${other}`),
    ...views.map((view) => `view ${view}`),
  ];
  if (lines.length === 0) return;
  const what = `column ${column.name} of table ${name}`;
  if (!isCascade)
    throw said('2BP01', `cannot drop ${what} because other objects depend on it`, {
      detail: lines.map((line) => `${line} depends on ${what}`).join('\n'),
      hint: 'Use DROP ... CASCADE to drop the dependent objects too.',
    });
  for (const { other, key } of keys) {
    const table = work.database.tables[other]!;
    const foreign = table.foreign.filter((own) => own !== key);
    work.database = withTable(work.database, other, { ...table, foreign });
  }
  const kept = Object.entries(work.database.views).filter(([view]) => !views.includes(view));
  work.database = { ...work.database, views: Object.fromEntries(kept) };
  const texts = lines.map((line) => `drop cascades to ${line}`);
  if (texts.length === 1) work.notices.push({ text: texts[0]! });
  else
    work.notices.push({
      text: `drop cascades to ${texts.length} other objects`,
      detail: texts.join('\n'),
    });
}

const withColumnAt = (table: Table, at: number, column: Column): Table => ({
  ...table,
  columns: table.columns.map((own, i) => (i === at ? column : own)),
});

/** A view goes on to read the column, and to call it as it did. */
function renameInViews(work: Work, table: string, from: string, to: string): void {
  for (const name of viewsOn(work, table, from)) {
    const view = work.database.views[name]!;
    const text = renamedIn(view.text, from, to);
    work.database = {
      ...work.database,
      views: withEntry(work.database.views, name, { ...view, text }),
    };
  }
}

/** A name in the text of an expression. */
function renamedIn(text: string, from: string, to: string): string {
  let result = '';
  let at = 0;
  for (const token of tokensOf(text, 'postgres')) {
    const isName = (token.kind === 'word' || token.kind === 'name') && token.name === from;
    result += text.slice(at, token.at) + (isName ? quoteName(to) : token.raw);
    at = token.at + token.raw.length;
  }
  return result;
}

function withoutColumn(table: Table, at: number): Table {
  const { name } = table.columns[at]!;
  const isFree = ({ columns }: { readonly columns: readonly string[] }) => !columns.includes(name);
  return {
    ...table,
    columns: table.columns.filter((_, i) => i !== at),
    rows: table.rows.map((row) => row.filter((_, i) => i !== at)),
    keys: table.keys.filter(isFree),
    foreign: table.foreign.filter(isFree),
    indexes: table.indexes.filter(isFree),
    checks: table.checks.filter(
      (check) => !new RegExp(`(^|\\W)${name.replace(/\W/g, '\\$&')}(\\W|$)`).test(check.text),
    ),
  };
}

function withColumnName(table: Table, at: number, name: string, dialect: Dialect): Table {
  const old = table.columns[at]!.name;
  if (old === name) return table;
  if (table.columns.some((column) => column.name === name))
    throw new SqlError('column-exists', name, { table: '' });
  if (table.checks.length > 0 && dialect === 'mysql')
    throw notSimulated('renaming columns in tables with CHECK constraints');
  const turned = <T extends { readonly columns: readonly string[] }>(item: T): T => ({
    ...item,
    columns: item.columns.map((column) => (column === old ? name : column)),
  });
  const columns = table.columns.map((column, i) => (i === at ? { ...column, name } : column));
  return {
    ...table,
    columns,
    keys: table.keys.map(turned),
    foreign: table.foreign.map(turned),
    indexes: table.indexes.map(turned),
    checks: table.checks.map((check) => ({ ...check, text: renamedIn(check.text, old, name) })),
  };
}

function withoutConstraint(
  table: Table,
  of: string,
  { name, isLax }: TableChange & { op: 'drop-constraint' },
): Table {
  const isOther = (item: { readonly name: string; readonly isPrimary?: boolean }) =>
    item.name !== name && !(name === 'PRIMARY' && item.isPrimary === true);
  const next: Table = {
    ...table,
    keys: table.keys.filter(isOther),
    foreign: table.foreign.filter(isOther),
    checks: table.checks.filter(isOther),
    indexes: table.indexes.filter(isOther),
  };
  const count = ({ keys, foreign, checks, indexes }: Table) =>
    keys.length + foreign.length + checks.length + indexes.length;
  if (count(next) === count(table) && !isLax)
    throw said('42704', `constraint "${name}" of relation "${of}" does not exist`, {
      column: name,
    });
  return next;
}

/** Views that read a table, and that column of it if one is given. */
export function viewsOn(work: Work, name: string, column?: string): string[] {
  const mentions = (value: unknown, of: 'name' | 'column'): boolean => {
    if (typeof value !== 'object' || value === null) return false;
    const node = value as { op?: string; name?: string; table?: TableName };
    if (of === 'name' && node.op === 'table' && node.table && keyOf(node.table) === name)
      return true;
    if (of === 'column' && node.op === 'column' && node.name === column) return true;
    return Object.values(value).some((part) => mentions(part, of));
  };
  return Object.entries(work.database.views)
    .filter(([, { text }]) => {
      const query = parseQuery(text, work.around.dialect);
      return mentions(query, 'name') && (column === undefined || mentions(query, 'column'));
    })
    .map(([view]) => view);
}

/** Whether values go from one type to the other without being asked to. */
function isAssignable(from: string, to: string): boolean {
  const a = kindOf(from);
  const b = kindOf(to);
  return (
    a === b || b === 'text' || (isNumber(from) && isNumber(to)) || (a === 'json' && b === 'json')
  );
}

function retype(
  work: Work,
  name: string,
  at: number,
  to: Pick<Column, 'type' | 'declared'> & { readonly using?: Expression },
  from?: string,
): void {
  const table = entry(work.database.tables, name)!;
  const old = from ?? table.columns[at]!.type;
  const { using } = to;
  const { name: column } = table.columns[at]!;
  const scope = { ...outermost(work), columns: tableColumns(table, name) };
  const value = using && compile(using, scope);
  if (!value && work.around.dialect === 'postgres' && !isAssignable(old, to.type))
    throw said('42804', `column "${column}" cannot be cast automatically to type ${to.type}`, {
      hint: `You might need to specify "USING ${column}::${to.type}".`,
    });
  const columns = table.columns.map((own, i) =>
    i === at ? { ...own, type: to.type, declared: to.declared } : own,
  );
  const rows = table.rows.map((row) => {
    const next = value
      ? castTo(value.run({ row }), value.type, to.type, work)
      : castTo(row[at]!, old, to.type, work);
    return row.map((own, i) => (i === at ? next : own));
  });
  work.keep(rows.length);
  work.database = withTable(work.database, name, { ...table, columns, rows });
}
