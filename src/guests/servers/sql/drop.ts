/** DROP, with what depends on what goes. */
import { viewsOn } from './alter-table.ts';
import { entry, keyOf, withTable, without, type Database } from './database.ts';
import { SqlError, said } from './errors.ts';
import type { ObjectKind, Of, TableName } from './statements.ts';
import type { Notice, Work } from './work.ts';

type Place = 'tables' | 'views' | 'sequences';
const PLACES: Readonly<Partial<Record<ObjectKind, Place>>> = {
  TABLE: 'tables',
  VIEW: 'views',
  'MATERIALIZED VIEW': 'views',
  SEQUENCE: 'sequences',
};

export function drop(statement: Of<'drop'>, work: Work): Notice[] {
  const { what, names, isLax, isCascade } = statement;
  const notices: Notice[] = [];
  for (const of of names) {
    const name = keyOf(of);
    const place = PLACES[what];
    const isThere = place
      ? Object.hasOwn(work.database[place], name)
      : isOther(work.database, what, name);
    if (place) refuseOtherKind(work.database, what, name);
    if (!isThere && isLax) notices.push(noneThere(what, of, work));
    if (!isThere && !isLax) throw missing(what, name, of);
    if (!isThere) continue;
    if (what === 'TABLE') notices.push(...dropTable(work, name, isCascade, names.map(keyOf)));
    else if (place === 'views') notices.push(...dropView(work, name, isCascade));
    else if (what === 'SEQUENCE') notices.push(...dropSequence(work, name, isCascade));
    else if (what === 'TYPE' || what === 'DOMAIN') notices.push(...dropType(work, name, isCascade));
    else dropOther(work, what, name, isCascade, notices);
    forget(work, name);
  }
  return notices;
}

const plain = (what: ObjectKind) => what.toLowerCase();

function noneThere(what: ObjectKind, of: TableName, { database }: Work): Notice {
  if (of.schema !== undefined && !database.schemas.includes(of.schema))
    return { text: `schema "${of.schema}" does not exist, skipping` };
  return { text: `${plain(what)} "${of.name}" does not exist, skipping` };
}

/** A table is not dropped as a view. */
function refuseOtherKind({ tables, views, sequences }: Database, what: ObjectKind, name: string) {
  const view = entry(views, name);
  const found = entry(tables, name)
    ? 'TABLE'
    : view
      ? view.rows
        ? 'MATERIALIZED VIEW'
        : 'VIEW'
      : entry(sequences, name)
        ? 'SEQUENCE'
        : what;
  if (found === what) return;
  const article = (kind: string) => `a ${kind.toLowerCase()}`;
  throw said('42809', `"${name}" is not ${article(what)}`, {
    hint: `Use DROP ${found} to remove ${article(found)}.`,
  });
}

function missing(what: ObjectKind, name: string, of: TableName) {
  if (what === 'TABLE') return new SqlError('no-table', name, { table: name });
  const code = what === 'SCHEMA' ? '3F000' : '42704';
  const shown = /VIEW|SEQUENCE|INDEX/.test(what) ? name : of.name;
  return said(code, `${plain(what)} "${shown}" does not exist`, { column: name });
}

const isOther = (database: Database, what: ObjectKind, name: string) => {
  if (what === 'SCHEMA') return database.schemas.includes(name);
  if (what === 'EXTENSION') return database.extensions.includes(name);
  if (what === 'TYPE' || what === 'DOMAIN')
    return Object.hasOwn(database.enums, name) || Object.hasOwn(database.types, name);
  return Object.values(database.tables).some((table) =>
    [...table.indexes, ...table.keys].some((index) => index.name === name),
  );
};

/** Comments and rights go with the object. */
function forget(work: Work, name: string): void {
  const { comments, owners, grants } = work.database;
  if (!Object.keys(comments).some((key) => key.includes(name)) && !owners[name] && !grants[name])
    return;
  const kept = Object.entries(comments).filter(([key]) => {
    const own = key.slice(key.indexOf(' ') + 1);
    return own !== name && !own.startsWith(`${name}.`);
  });
  work.database = {
    ...work.database,
    comments: Object.fromEntries(kept),
    owners: without(owners, name),
    grants: without(grants, name),
  };
}

const HINT = 'Use DROP ... CASCADE to drop the dependent objects too.';

/** What goes along, or the refusal to let it. */
function along(lines: readonly string[], what: string, isCascade: boolean): Notice[] {
  if (lines.length > 0 && !isCascade)
    throw said('2BP01', `cannot drop ${what} because other objects depend on it`, {
      detail: lines.map((line) => `${line} depends on ${what}`).join('\n'),
      hint: HINT,
    });
  const cascades = lines.map((line) => `drop cascades to ${line}`);
  if (cascades.length < 2) return cascades.map((text) => ({ text }));
  return [
    { text: `drop cascades to ${cascades.length} other objects`, detail: cascades.join('\n') },
  ];
}

const kindOfView = ({ database }: Work, name: string) =>
  `${entry(database.views, name)?.rows ? 'materialized view' : 'view'} ${name}`;

/** Views that read one, and those that read them. */
function allViewsOn(work: Work, name: string): string[] {
  const found: string[] = [];
  const queue = [name];
  for (let next = queue.shift(); next !== undefined; next = queue.shift())
    for (const view of viewsOn(work, next))
      if (!found.includes(view)) {
        found.push(view);
        queue.push(view);
      }
  return found;
}

function dropViews(work: Work, views: readonly string[]): void {
  const kept = Object.entries(work.database.views).filter(([view]) => !views.includes(view));
  work.database = { ...work.database, views: Object.fromEntries(kept) };
}

function dropView(work: Work, name: string, isCascade: boolean): Notice[] {
  const views = work.around.dialect === 'mysql' ? [] : allViewsOn(work, name);
  const notices = along(
    views.map((view) => kindOfView(work, view)),
    kindOfView(work, name),
    isCascade,
  );
  dropViews(work, [name, ...views]);
  return notices;
}

function dropTable(
  work: Work,
  name: string,
  isCascade: boolean,
  gone: readonly string[],
): Notice[] {
  const isMysql = work.around.dialect === 'mysql';
  const isChecked = work.around.variables['@@foreign_key_checks'] !== 0;
  const parts = Object.entries(work.database.tables)
    .filter(([, table]) => table.parent?.table === name)
    .map(([part]) => part);
  const isPartitioned = entry(work.database.tables, name)?.partition !== undefined;
  const keys = Object.entries(work.database.tables).flatMap(([other, table]) =>
    gone.includes(other)
      ? []
      : table.foreign.filter((key) => key.table === name).map((key) => ({ other, key })),
  );
  if (isMysql && isChecked && keys[0])
    throw said('1451', `Cannot delete or update a parent row: a foreign key constraint fails`);
  const views = isMysql ? [] : allViewsOn(work, name);
  const lines = [
    ...(isMysql ? [] : keys.map(({ other, key }) => `constraint ${key.name} on table ${other}`)),
    ...(isPartitioned ? [] : parts.map((part) => `table ${part}`)),
    ...views.map((view) => kindOfView(work, view)),
  ];
  const notices = along(lines, `table ${name}`, isCascade);
  for (const { other } of isMysql ? [] : keys) {
    const table = entry(work.database.tables, other)!;
    const foreign = table.foreign.filter((own) => own.table !== name);
    work.database = withTable(work.database, other, { ...table, foreign });
  }
  for (const part of parts) dropTable(work, part, true, gone);
  const left = Object.entries(work.database.sequences).filter(
    ([, own]) => own.owner?.startsWith(`${name}.`) !== true,
  );
  dropViews(work, views);
  work.database = {
    ...work.database,
    tables: without(work.database.tables, name),
    sequences: Object.fromEntries(left),
  };
  return notices;
}

/** Columns whose default or type is made of something. */
const columnsWith = (
  { database }: Work,
  fits: (column: { readonly type: string; readonly initial?: string }) => boolean,
) =>
  Object.entries(database.tables).flatMap(([table, { columns }]) =>
    columns.filter(fits).map((column) => ({ table, column })),
  );

function dropSequence(work: Work, name: string, isCascade: boolean): Notice[] {
  const users = columnsWith(work, ({ initial = '' }) => initial.includes(`'${name}'`));
  const notices = along(
    users.map(({ table, column }) => `default value for column ${column.name} of table ${table}`),
    `sequence ${name}`,
    isCascade,
  );
  for (const { table: of, column } of users) {
    const table = entry(work.database.tables, of)!;
    const columns = table.columns.map((own) => {
      const { initial: _initial, ...bare } = own;
      return own.name === column.name ? bare : own;
    });
    work.database = withTable(work.database, of, { ...table, columns });
  }
  const sequences = without(work.database.sequences, name);
  work.database = { ...work.database, sequences };
  return notices;
}

function dropType(work: Work, name: string, isCascade: boolean): Notice[] {
  const users = columnsWith(work, ({ type }) => type === name || type === `${name}[]`);
  const notices = along(
    users.map(({ table, column }) => `column ${column.name} of table ${table}`),
    `type ${name}`,
    isCascade,
  );
  for (const { table: of, column } of users) {
    const table = entry(work.database.tables, of)!;
    const at = table.columns.indexOf(column);
    const rows = table.rows.map((row) => row.filter((_, i) => i !== at));
    const columns = table.columns.filter((own) => own !== column);
    work.database = withTable(work.database, of, { ...table, columns, rows });
  }
  const { enums, types } = work.database;
  work.database = { ...work.database, enums: without(enums, name), types: without(types, name) };
  return notices;
}

function dropOther(
  work: Work,
  what: ObjectKind,
  name: string,
  isCascade: boolean,
  notices: Notice[],
): void {
  const { database } = work;
  if (what === 'EXTENSION') {
    const extensions = database.extensions.filter((own) => own !== name);
    work.database = { ...database, extensions };
    return;
  }
  if (what === 'SCHEMA') {
    notices.push(...dropSchema(work, name, isCascade));
    return;
  }
  for (const [of, table] of Object.entries(database.tables)) {
    if (table.keys.some((key) => key.name === name && key.isIndex !== true))
      throw said(
        '2BP01',
        `cannot drop index ${name} because constraint ${name} on table ${of} requires it`,
        { hint: `You can drop constraint ${name} on table ${of} instead.` },
      );
    const isLeft = (index: { readonly name: string }) => index.name !== name;
    const next = {
      ...table,
      indexes: table.indexes.filter(isLeft),
      keys: table.keys.filter(isLeft),
    };
    if (next.indexes.length < table.indexes.length || next.keys.length < table.keys.length)
      work.database = withTable(work.database, of, next);
  }
}

function dropSchema(work: Work, name: string, isCascade: boolean): Notice[] {
  const { database } = work;
  const isInside = (key: string) => key.startsWith(`${name}.`);
  const inside = [
    ...Object.keys(database.tables)
      .filter(isInside)
      .map((table) => `table ${table}`),
    ...Object.keys(database.views)
      .filter(isInside)
      .map((view) => kindOfView(work, view)),
    ...Object.entries(database.sequences)
      .filter(([key, sequence]) => isInside(key) && sequence.owner === undefined)
      .map(([key]) => `sequence ${key}`),
    ...Object.keys(database.routines)
      .filter(isInside)
      .map((key) => `function ${key}()`),
    ...[...Object.keys(database.enums), ...Object.keys(database.types)]
      .filter(isInside)
      .map((key) => `type ${key}`),
  ];
  const notices = along(inside, `schema ${name}`, isCascade);
  const kept = <T>(named: Readonly<Record<string, T>>) =>
    Object.fromEntries(Object.entries(named).filter(([key]) => !isInside(key)));
  work.database = {
    ...database,
    tables: kept(database.tables),
    views: kept(database.views),
    sequences: kept(database.sequences),
    routines: kept(database.routines),
    enums: kept(database.enums),
    types: kept(database.types),
    schemas: database.schemas.filter((schema) => schema !== name),
  };
  return notices;
}
