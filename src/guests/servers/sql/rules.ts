/**
 * Rules: what happens in place of a change of a table or a view, or along with it. Kept among the triggers of the
 * table, as they are carried out row by row.
 *
 * Knowingly different: the real server rewrites the statement, and says how many rows its last part has changed.
 */
import { compareText } from '../../../lib/go-compat/index.ts';
import {
  entry,
  keyOf,
  tableNamed,
  withTable,
  without,
  type Database,
  type Table,
} from './database.ts';
import { said } from './errors.ts';
import { parseExpression, parseQuery, parseStatement } from './parser.ts';
import { runQuery } from './query.ts';
import type { Of, Trigger } from './statements.ts';
import type { Notice, Work } from './work.ts';

export function createRule(statement: Of<'create-rule'>, work: Work): void {
  const { table: of, rule, replaces } = statement;
  for (const action of rule.rule!.actions) parseStatement(action, 'postgres');
  if (rule.condition !== undefined) parseExpression(rule.condition, 'postgres');
  const name = keyOf(of);
  const view = entry(work.database.views, name);
  const own = (view ? view.rules : tableNamed(work.database, { ...of, at: -1 }).triggers) ?? [];
  const others = own.filter((each) => each.name !== rule.name || !each.rule);
  if (!replaces && others.length < own.length)
    throw said('42710', `rule "${rule.name}" for relation "${name}" already exists`);
  setRules(
    work,
    name,
    [...others, rule].sort((a, b) => compareText(a.name, b.name)),
  );
}

function setRules(work: Work, name: string, rules: readonly Trigger[]): void {
  const { database } = work;
  const view = entry(database.views, name);
  work.database = view
    ? { ...database, views: { ...database.views, [name]: { ...view, rules } } }
    : withTable(database, name, { ...database.tables[name]!, triggers: rules });
}

export function dropRule({ table: of, name, isLax }: Of<'drop-rule'>, work: Work): Notice[] {
  const key = keyOf(of);
  const { tables, views } = work.database;
  const own = entry(views, key)?.rules ?? entry(tables, key)?.triggers ?? [];
  const kept = own.filter((each) => each.name !== name || !each.rule);
  if (kept.length < own.length) setRules(work, key, kept);
  else if (isLax)
    return [{ text: `rule "${name}" for relation "${key}" does not exist, skipping` }];
  else throw said('42704', `rule "${name}" for relation "${key}" does not exist`);
  return [];
}

/** A view with rules stands as a table while it is changed: whatever becomes of its rows, the rules do. */
export function asTable<T>(name: string, work: Work, change: () => T): T {
  const view = entry(work.database.views, name)!;
  const { rows } = runQuery(parseQuery(view.text, 'postgres'), work);
  const columns = view.columns.map((column, i) => ({
    name: column,
    type: view.types[i] ?? 'text',
    declared: '',
    isRequired: false,
  }));
  const table: Table = {
    columns,
    rows,
    keys: [],
    foreign: [],
    checks: [],
    indexes: [],
    next: 1,
    triggers: view.rules ?? [],
  };
  work.database = withTable(work.database, name, table);
  const done = change();
  work.database = withoutTable(work.database, name);
  return done;
}

const withoutTable = (database: Database, name: string): Database => ({
  ...database,
  tables: without(database.tables, name),
});
