/** Tables that are made of others: partitions, and tables that inherit from one. */
import { entry, type Database } from './database.ts';

export const partsOf = ({ tables }: Database, name: string): string[] =>
  Object.entries(tables)
    .filter(([, table]) => table.parent?.table === name)
    .map(([part]) => part);

/** The table itself and all below it that have rows. */
export function familyOf(database: Database, name: string): string[] {
  const parts = new Map<string, string[]>();
  for (const [part, { parent }] of Object.entries(database.tables)) {
    if (parent) parts.set(parent.table, [...(parts.get(parent.table) ?? []), part]);
  }
  const found: string[] = [];
  // Of tables that are parts of parts there is no end, so each is put off instead of gone down to.
  const open = [name];
  for (let table = open.pop(); table !== undefined; table = open.pop()) {
    if (!entry(database.tables, table)?.partition) found.push(table);
    open.push(...(parts.get(table) ?? []).toReversed());
  }
  return found;
}
