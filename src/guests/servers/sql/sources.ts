/** What FROM names: tables, views, queries, and their joins. */
import { compile } from './compile.ts';
import { entry, keyOf, type Database, type Row, type Table } from './database.ts';
import { SqlError } from './errors.ts';
import { planJoin } from './joins.ts';
import { parseQuery } from './parser.ts';
import { familyOf, partsOf } from './families.ts';
import { planSetFunction } from './set-functions.ts';
import type { Frame, Plan, Scope, ScopeColumn } from './scope.ts';
import type { Expression, Source, TableName } from './statements.ts';
import { systemTable } from './system-tables.ts';

export interface SourcePlan {
  readonly columns: readonly ScopeColumn[];
  readonly run: (outer?: Frame) => readonly Row[];
  /** The rows of a table as they are kept. */
  readonly isTable?: boolean;
  /** It is asked for each row of what stands before it. */
  readonly isLateral?: boolean;
}

const NOTHING: SourcePlan = { columns: [], run: () => [[]] };

/** `parts`: what WHERE asks for. */
export function planSource(
  source: Source | undefined,
  scope: Scope,
  parts: readonly Expression[] = [],
): SourcePlan {
  if (!source) return NOTHING;
  return scope.work.nesting.within(() => {
    switch (source.op) {
      case 'table':
        return planTable(source.table, source.alias, source.columns, scope);
      case 'query':
        return named(scope.plan(source.query, scope, true), source.alias, source.columns);
      case 'call':
        return planCall(source, scope);
      case 'join': {
        const left = planSource(source.left, scope, parts);
        return planJoin(source, left, planRight(source.right, left, scope, parts), scope, parts);
      }
    }
  });
}

/** Functions, and queries behind LATERAL, see what stands before them. */
function planRight(
  source: Source,
  left: SourcePlan,
  scope: Scope,
  parts: readonly Expression[],
): SourcePlan {
  const isCall = source.op === 'call' && source.call.args.length > 0;
  const isLateral = isCall || (source.op === 'query' && source.isLateral === true);
  if (!isLateral) return planSource(source, scope, parts);
  const around: Scope = { ...scope, columns: left.columns, outer: scope };
  if (source.op === 'call') return { ...planCall(source, around), isLateral: true };
  const plan = scope.plan(source.query, around);
  return { ...named(plan, source.alias, source.columns), isLateral: true };
}

function planCall(source: Source & { readonly op: 'call' }, scope: Scope): SourcePlan {
  const { call, columns, isNumbered = false } = source;
  const alias = source.alias ?? call.name;
  const plan = planSetFunction(call, scope, compile);
  const isOne = plan.columns.length === 1 && plan.columns[0]!.name === call.name;
  const names = columns.length > 0 || !isOne ? columns : [alias];
  if (!isNumbered) return named(plan, alias, names);
  const all = [...plan.columns, { name: 'ordinality', type: 'bigint' }];
  const run = (outer?: Frame) => plan.run(outer).map((row, i) => [...row, i + 1]);
  return named({ columns: all, run }, alias, names);
}

function named(plan: Plan, alias: string, names: readonly string[]): SourcePlan {
  const columns = plan.columns.map((column, i) => ({
    ...column,
    name: names[i] ?? column.name,
    table: alias,
  }));
  return { columns, run: plan.run };
}

/** A table with those that are parts of it, and the name of the one that a row is in. */
function rowsOfFamily(
  database: Database,
  name: string,
  columns: readonly ScopeColumn[],
  alias: string,
): SourcePlan {
  const table = entry(database.tables, name)!;
  const parts = partsOf(database, name);
  if (parts.length === 0 && !table.partition && !table.parent)
    return { columns, run: () => table.rows, isTable: true };
  const width = columns.length;
  const own = { name: 'tableoid', type: 'regclass', table: alias, isHidden: false, isSystem: true };
  const rows = familyOf(database, name).flatMap((part) =>
    entry(database.tables, part)!.rows.map((row) => [...row.slice(0, width), part]),
  );
  return { columns: [...columns, own], run: () => rows, isTable: true };
}

export const tableColumns = (table: Table, alias: string): ScopeColumn[] => {
  const key = table.keys.find((own) => own.isPrimary)?.columns;
  return table.columns.map(({ name, type, isRequired, declared }) => ({
    name,
    type,
    table: alias,
    isRequired,
    declared,
    isKey: key?.length === 1 && key[0] === name,
  }));
};

function planTable(
  name: TableName,
  alias = name.name,
  names: readonly string[],
  scope: Scope,
): SourcePlan {
  const { work } = scope;
  const database = scope.seen ?? work.database;
  const common = name.schema === undefined ? scope.common.get(name.name) : undefined;
  if (common) {
    // Whatever asks for it has to ask again.
    if (common.isMoving === true)
      for (let own: Scope | undefined = scope; own; own = own.outer) own.reach.isOutside = true;
    return named(common, alias, names);
  }
  const table = entry(database.tables, keyOf(name));
  const isKnown = table ?? entry(database.views, keyOf(name));
  // A view reads with the rights of its owner.
  if (isKnown && scope.isOwned !== true) work.around.check?.('SELECT', 'table', keyOf(name));
  if (table) {
    const columns = tableColumns(table, alias).map((column, i) => ({
      ...column,
      name: names[i] ?? column.name,
    }));
    return rowsOfFamily(database, keyOf(name), columns, alias);
  }
  const view = entry(database.views, keyOf(name));
  if (view) {
    const query = parseQuery(view.text, work.around.dialect);
    const bare = {
      columns: [],
      outer: undefined,
      common: new Map(),
      reach: { isOutside: false },
      isOwned: true,
    };
    const plan = scope.plan(query, { ...scope, ...bare });
    return named(plan, alias, names.length > 0 ? names : view.columns);
  }
  const sequence = entry(database.sequences, keyOf(name));
  if (sequence) {
    const columns = [{ name: 'last_value', type: 'bigint', table: alias }];
    return { columns, run: () => [[sequence.last ?? sequence.next]] };
  }
  const system = systemTable(name, work);
  if (!system) throw new SqlError('no-table', keyOf(name), { at: name.at });
  const columns = system.columns.map((column) => ({ ...column, isCatalog: true }));
  return named({ columns, run: () => system.rows }, alias, names);
}
