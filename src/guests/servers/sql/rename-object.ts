/** ALTER VIEW, INDEX, SEQUENCE, TYPE, SCHEMA: another name, owner or schema. */
import { wordTable } from '../../../lib/base/index.ts';
import { keyOf, withEntry, withTable, without, type Database } from './database.ts';
import { isTaken } from './define-table.ts';
import { SqlError, notSimulated, said } from './errors.ts';
import type { Of } from './statements.ts';
import type { Notice, Work } from './work.ts';

type Place = 'views' | 'sequences' | 'enums' | 'types' | 'routines' | 'tables';
const PLACES: Readonly<Record<string, readonly Place[]>> = wordTable({
  VIEW: ['views', 'tables'],
  'MATERIALIZED VIEW': ['views'],
  SEQUENCE: ['sequences'],
  TYPE: ['enums', 'types'],
  DOMAIN: ['types'],
  FUNCTION: ['routines'],
  PROCEDURE: ['routines'],
  ROUTINE: ['routines'],
});

export function alterObject(statement: Of<'alter-object'>, work: Work): Notice[] {
  const { what, name: of, isLax, rename, owner, schema } = statement;
  const name = keyOf(of);
  const { database } = work;
  if (what === 'SCHEMA') {
    renameSchema(work, name, rename);
    return [];
  }
  if (what === 'INDEX') {
    renameIndex(work, name, rename);
    return [];
  }
  const place = PLACES[what]?.find((own) => Object.hasOwn(database[own], name));
  if (!place) {
    if (!PLACES[what]) throw notSimulated(`ALTER ${what}`);
    if (isLax) return [{ text: `relation "${name}" does not exist, skipping` }];
    if (/VIEW|SEQUENCE/.test(what)) throw new SqlError('no-table', name, {});
    throw said('42704', `${what.toLowerCase()} "${name}" does not exist`);
  }
  if (owner !== undefined) {
    work.database = { ...database, owners: withEntry(database.owners, name, owner) };
    return [];
  }
  const next = keyOf({
    name: rename ?? of.name,
    ...(schema !== undefined && schema !== 'public' ? { schema } : {}),
    ...(schema === undefined && of.schema !== undefined && { schema: of.schema }),
  });
  const named = database[place] as Readonly<Record<string, unknown>>;
  if (isTaken(database, next) || Object.hasOwn(named, next))
    throw new SqlError('table-exists', next);
  const moved = withEntry(without(named, name), next, named[name]);
  work.database = { ...database, [place]: moved } as Database;
  if (place === 'enums' || place === 'types') retypeColumns(work, name, next);
  return [];
}

/** Columns follow the name of their type. */
function retypeColumns(work: Work, from: string, to: string): void {
  for (const [name, table] of Object.entries(work.database.tables)) {
    if (!table.columns.some((column) => column.type === from)) continue;
    const columns = table.columns.map((column) =>
      column.type === from ? { ...column, type: to, declared: to } : column,
    );
    work.database = withTable(work.database, name, { ...table, columns });
  }
}

function renameIndex(work: Work, name: string, to: string | undefined): void {
  if (to === undefined) return;
  for (const [of, table] of Object.entries(work.database.tables)) {
    const turned = <T extends { readonly name: string }>(all: readonly T[]) =>
      all.map((own) => (own.name === name ? { ...own, name: to } : own));
    if (![...table.keys, ...table.indexes].some((own) => own.name === name)) continue;
    const next = { ...table, keys: turned(table.keys), indexes: turned(table.indexes) };
    work.database = withTable(work.database, of, next);
    return;
  }
  throw new SqlError('no-table', name, {});
}

function renameSchema(work: Work, from: string, to: string | undefined): void {
  const { database } = work;
  if (!database.schemas.includes(from)) throw said('3F000', `schema "${from}" does not exist`);
  if (to === undefined) return;
  if (database.schemas.includes(to)) throw said('42P06', `schema "${to}" already exists`);
  const moved = <T>(named: Readonly<Record<string, T>>) =>
    Object.fromEntries(
      Object.entries(named).map(([key, value]) => [
        key.startsWith(`${from}.`) ? to + key.slice(from.length) : key,
        value,
      ]),
    );
  work.database = {
    ...database,
    tables: moved(database.tables),
    views: moved(database.views),
    sequences: moved(database.sequences),
    enums: moved(database.enums),
    types: moved(database.types),
    routines: moved(database.routines),
    schemas: database.schemas.map((own) => (own === from ? to : own)),
  };
}
