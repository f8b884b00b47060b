/** `shop.orders`: tables of other databases than the one that is in use. */
import type { Cluster } from '../sql/cluster.ts';
import { EMPTY_DATABASE, entry, type Database } from '../sql/database.ts';
import type { Statement } from '../sql/statements.ts';

/** Which other databases a statement names, and the statement without the name of its own. */
export function qualified(
  statement: Statement,
  own: string,
): { readonly statement: Statement; readonly others: readonly string[] } {
  const others = new Set<string>();
  const visit = (value: unknown): unknown => {
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return value.map(visit);
    const { schema: given, ...rest } = value as Record<string, unknown>;
    // The one database whose name may be written in any case.
    const isSchema = typeof given === 'string' && given.toLowerCase() === 'information_schema';
    const schema = isSchema ? 'information_schema' : given;
    if (typeof schema === 'string' && schema !== own) others.add(schema);
    const copy = Object.fromEntries(
      Object.entries(rest).map(([name, part]) => [name, visit(part)]),
    );
    return schema === undefined || schema === own ? copy : { ...copy, schema };
  };
  const plain = visit(statement) as Statement;
  return { statement: plain, others: [...others] };
}

const FIELDS = ['tables', 'views'] as const;

/** One database that has the others' tables as well, by their long names. */
export function joined(cluster: Cluster, own: string, others: readonly string[]): Database {
  let database = entry(cluster.databases, own) ?? EMPTY_DATABASE;
  for (const name of others) {
    const other = entry(cluster.databases, name);
    if (!other) continue;
    for (const field of FIELDS) {
      const named = Object.entries(other[field]).map(
        ([table, value]) => [`${name}.${table}`, value] as const,
      );
      database = { ...database, [field]: { ...database[field], ...Object.fromEntries(named) } };
    }
  }
  return database;
}

/** Puts every table back to where it belongs. */
export function parted(
  cluster: Cluster,
  own: string,
  others: readonly string[],
  changed: Database,
): Cluster {
  let database = changed;
  let { databases } = cluster;
  for (const name of others) {
    const other = entry(databases, name);
    if (!other) continue;
    let next = other;
    for (const field of FIELDS) {
      const isTheirs = ([table]: readonly [string, unknown]) => table.startsWith(`${name}.`);
      const all = Object.entries(database[field]);
      const theirs = all
        .filter(isTheirs)
        .map(([table, value]) => [table.slice(name.length + 1), value] as const);
      next = { ...next, [field]: Object.fromEntries(theirs) };
      database = {
        ...database,
        [field]: Object.fromEntries(all.filter((item) => !isTheirs(item))),
      };
    }
    databases = { ...databases, [name]: next };
  }
  return own === ''
    ? { ...cluster, databases }
    : { ...cluster, databases: { ...databases, [own]: database } };
}
