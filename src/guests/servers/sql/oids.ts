/**
 * PostgreSQL's object identifiers. Those of relations are positions in a list, so a schema
 * change can renumber them.
 */
import type { Database } from './database.ts';
import { SqlError } from './errors.ts';
import { indexes, ordered } from './information-schema.ts';

/** Built-in types, by the start of their names. */
export const TYPE_OIDS: readonly (readonly [name: string, oid: number])[] = [
  ['boolean', 16],
  ['bigint', 20],
  ['smallint', 21],
  ['integer', 23],
  ['text', 25],
  ['real', 700],
  ['double precision', 701],
  ['character varying', 1043],
  ['character', 1042],
  ['date', 1082],
  ['timestamp with time zone', 1184],
  ['timestamp', 1114],
  ['time with time zone', 1266],
  ['time', 1083],
  ['interval', 1186],
  ['jsonb', 3802],
  ['json', 114],
  ['uuid', 2950],
  ['bytea', 17],
  ['inet', 869],
  ['numeric', 1700],
  ['money', 790],
  ['oid', 26],
];
/** Array types, by their element type. */
export const ARRAY_OIDS: Readonly<Record<number, number>> = {
  16: 1000,
  20: 1016,
  21: 1005,
  23: 1007,
  25: 1009,
  700: 1021,
  701: 1022,
  1043: 1015,
  1082: 1182,
  1114: 1115,
  1184: 1185,
  1700: 1231,
  2950: 2951,
  114: 199,
  3802: 3807,
};

/** Relations with the numbers that pg_class gives them. */
export function relations({ database }: { readonly database: Database }) {
  const all = [
    ...ordered(database.tables).map(([name, table]) => ({
      name,
      kind: table.partition ? 'p' : 'r',
      table,
    })),
    ...ordered(database.views).map(([name, view]) => ({
      name,
      kind: view.rows ? 'm' : 'v',
      table: undefined,
    })),
    ...Object.keys(database.sequences).map((name) => ({ name, kind: 'S', table: undefined })),
    ...indexes(database).map(({ index, table }) => ({
      name: index.name,
      kind: 'i',
      table: database.tables[table],
    })),
  ];
  return all.map((own, i) => ({ ...own, oid: 16_385 + i * 5 }));
}

export function oidOf(regclass: string, database: Database): number {
  const name = regclass.replaceAll('"', '').replace(/^public\./, '');
  const found = relations({ database }).find((each) => each.name === name);
  if (!found) throw new SqlError('no-table', name, {});
  return found.oid;
}
