/** Names without a schema mean what the search path finds first; temporary tables come before all. */
import type { Database } from './database.ts';
import type { Statement, TableName } from './statements.ts';

export interface Path {
  /** Of temporary tables: `pg_temp_3`. */
  readonly temporary: string;
  readonly schemas: readonly string[];
}

const isPlain = ({ schemas }: Path, { tables }: Database, temporary: string) =>
  schemas[0] === 'public' && !Object.keys(tables).some((name) => name.startsWith(`${temporary}.`));

/** Fields of statements and sources that hold names of relations. */
const FIELDS = new Set(['table', 'tables', 'names', 'name', 'view', 'inherits']);

/** The statement with the schemas that its names mean. */
export function resolved(statement: Statement, database: Database, path: Path): Statement {
  const { temporary, schemas } = path;
  const isTemporary = statement.kind === 'create-table' && statement.isTemporary === true;
  if (isPlain(path, database, temporary) && !isTemporary) return statement;
  const named = new Set<string>();
  collect(statement, named);
  const isThere = (key: string) =>
    [database.tables, database.views, database.sequences, database.enums, database.types].some(
      (own) => Object.hasOwn(own, key),
    );
  const meant = (name: TableName): TableName => {
    if (name.schema !== undefined || named.has(name.name)) return name;
    const schema = [temporary, ...schemas].find((own) =>
      isThere(own === 'public' ? name.name : `${own}.${name.name}`),
    );
    return schema === undefined || schema === 'public' ? name : { ...name, schema };
  };
  const visit = (value: unknown, field = ''): unknown => {
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return value.map((item) => visit(item, field));
    const node = value as Record<string, unknown>;
    const isName = typeof node['name'] === 'string' && typeof node['at'] === 'number';
    if (isName && FIELDS.has(field) && !('op' in node)) return meant(value as TableName);
    return Object.fromEntries(Object.entries(node).map(([key, part]) => [key, visit(part, key)]));
  };
  const next = visit(statement) as Statement;
  return made(next, statement, isTemporary ? temporary : schemas[0]);
}

/** Names that WITH gives are no tables. */
function collect(value: unknown, names: Set<string>): void {
  if (typeof value !== 'object' || value === null) return;
  const { with: common } = value as { with?: readonly { readonly name: string }[] };
  if (Array.isArray(common))
    for (const table of common) names.add((table as { name: string }).name);
  for (const part of Object.values(value)) collect(part, names);
}

/** What is made goes into the first schema of the path. */
function made(next: Statement, given: Statement, schema: string | undefined): Statement {
  const inside = (name: TableName): TableName =>
    name.schema !== undefined || schema === undefined || schema === 'public'
      ? name
      : { ...name, schema };
  if (next.kind === 'create-table' && given.kind === 'create-table')
    return { ...next, table: inside(given.table) };
  if (next.kind === 'create-view' && given.kind === 'create-view')
    return { ...next, view: inside(given.view) };
  if (next.kind === 'create-sequence' && given.kind === 'create-sequence')
    return { ...next, name: inside(given.name) };
  return next;
}
