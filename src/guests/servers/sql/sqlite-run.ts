/** One statement on a database of SQLite: its parameters, its pragmas, and what it comes to. */
import { EMPTY_DATABASE, entry, keyOf, withEntry, type Database } from './database.ts';
import { SqlError, notSimulated } from './errors.ts';
import { execute } from './execute.ts';
import { tokensOf } from './lexer.ts';
import { parseStatement } from './parser.ts';
import type { ResultSet } from './scope.ts';
import { foreignKeys, tableInfo, textKey } from './sqlite-schema.ts';
import { sqliteFailure, type SqliteFailure } from './sqlite-words.ts';
import type { Statement, SqlValue, TableName } from './statements.ts';

export interface SqliteState {
  readonly database: Database;
  /** `PRAGMA foreign_keys = ON` */
  readonly checksParents: boolean;
}
export const EMPTY_SQLITE: SqliteState = { database: EMPTY_DATABASE, checksParents: false };

export interface Parameter {
  readonly value: SqlValue;
  readonly type: string;
}
export interface SqliteDone {
  readonly state: SqliteState;
  readonly result?: ResultSet;
  readonly changed: number;
  readonly rowid?: number;
}
interface Surroundings {
  readonly now: string;
  readonly seed: number;
  /** What `last_insert_rowid()`, `changes()` and `total_changes()` answer. */
  readonly counts: readonly [rowid: number, changes: number, total: number];
}

/** The places of parameters: `?`, `?2` and `:name`, in the order of their numbers. */
export function parametersOf(text: string): readonly string[] {
  const names: string[] = [];
  for (const { kind, text: name } of tokensOf(text, 'sqlite')) {
    if (kind !== 'variable' || names.includes(name)) continue;
    const number = /^\?(\d+)$/.exec(name)?.[1];
    if (number === undefined) names.push(name);
    else while (names.length < Number(number)) names.push(`?${names.length + 1}`);
  }
  return names;
}

export function runSqlite(
  state: SqliteState,
  text: string,
  parameters: ReadonlyMap<string, Parameter>,
  around: Surroundings,
): SqliteDone | SqliteFailure {
  let isInsert = false;
  try {
    const { database, checksParents } = state;
    const statement = parsed(text, database);
    isInsert = statement.kind === 'insert';
    if (statement.kind === 'show') return pragma(state, statement.what);
    refuseCounts(statement, database);
    const outcome = execute(database, statement, {
      dialect: 'sqlite',
      user: '',
      database: 'main',
      version: '3.40.1',
      collation: 'bytes',
      now: around.now,
      seed: around.seed,
      parameters,
      variables: {
        ...(!checksParents && { '@@foreign_key_checks': 0 }),
        rowid: around.counts[0],
        changes: around.counts[1],
        total: around.counts[2],
      },
    });
    if ('error' in outcome) throw outcome.error;
    const { result, changed, id } = outcome;
    const isChange = /^(insert|update|delete)$/.test(statement.kind);
    return {
      state: { ...state, database: withText(outcome.database, statement, text) },
      changed: isChange ? changed : -1,
      ...(result && { result }),
      ...(id !== undefined && { rowid: id }),
    };
  } catch (error) {
    if (!(error instanceof SqlError)) throw error;
    return sqliteFailure(error, isInsert, text);
  }
}

/** Statements that were read already: the same ones are carried out again and again, with other parameters. */
const READ = new Map<string, Statement>();
const READ_MAX = 200;

function parsed(text: string, { tables, views }: Database): Statement {
  const names = [...Object.keys(tables), ...Object.keys(views)];
  const key = [text, ...names].join('\0');
  const known = READ.get(key);
  if (known) return known;
  const statement = withKnownNames(parseStatement(text, 'sqlite'), names);
  if (READ.size >= READ_MAX) READ.clear();
  READ.set(key, statement);
  return statement;
}

/** Names of tables do not tell capitals: they are written as the database has them. */
function withKnownNames(statement: Statement, names: readonly string[]): Statement {
  const known = new Map(names.map((name) => [name.toLowerCase(), name]));
  const named = (of: TableName): TableName => ({
    ...of,
    name: known.get(of.name.toLowerCase()) ?? of.name,
  });
  const visit = (value: unknown, key: string): unknown => {
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return value.map((item) => visit(item, key));
    const isName = 'name' in value && 'at' in value && !('op' in value);
    if (isName && /^(table|view|names)$/.test(key)) return named(value as unknown as TableName);
    return Object.fromEntries(Object.entries(value).map(([own, item]) => [own, visit(item, own)]));
  };
  return visit(statement, '') as Statement;
}

function refuseCounts(statement: Statement, { tables }: Database): void {
  if (statement.kind !== 'insert' || statement.query.body.op !== 'values') return;
  const table = entry(tables, keyOf(statement.table));
  const given = statement.query.body.rows[0]!.length;
  const { length } = statement.columns;
  if (!table || given === 0) return;
  if (length > 0 && given !== length)
    throw new SqlError('said', `${given} values for ${length} columns`);
  const wanted = table.columns.length;
  if (length === 0 && given !== wanted)
    throw new SqlError(
      'said',
      `table ${statement.table.name} has ${wanted} columns but ${given} values were supplied`,
    );
}

/** `sqlite_master` shows the statement that made an object, from its name on. */
function withText(database: Database, statement: Statement, text: string): Database {
  const found = /^create-(table|view|index)$/.exec(statement.kind)?.[1];
  if (found === undefined) return database;
  const name =
    statement.kind === 'create-table'
      ? statement.table.name
      : statement.kind === 'create-view'
        ? statement.view.name
        : statement.kind === 'create-index'
          ? (statement.name ?? '')
          : '';
  const key = textKey(name);
  if (entry(database.comments, key) !== undefined) return database;
  const tokens = tokensOf(text, 'sqlite');
  const at = tokens.find((token) => token.name.toLowerCase() === name.toLowerCase())?.at ?? 0;
  const unique = statement.kind === 'create-index' && statement.isUnique ? 'UNIQUE ' : '';
  const rest = text.slice(at).trim().replace(/;$/, '');
  const sql = `CREATE ${unique}${found.toUpperCase()} ${rest}`;
  return { ...database, comments: withEntry(database.comments, key, sql) };
}

/** `table_xinfo` tells of each column whether it is hidden, which none is. */
const withHidden = ({ columns, rows }: ResultSet): ResultSet => ({
  columns: [...columns, { name: 'hidden', type: 'bigint' }],
  rows: rows.map((row) => [...row, 0]),
});

function pragma(state: SqliteState, text: string): SqliteDone {
  const found = /^(?:(main|temp)\.)?(\w+)\s*(?:=\s*(.*)|\(\s*(.*?)\s*\))?$/s.exec(
    text.trim().replace(/\s*;$/, ''),
  );
  const name = (found?.[2] ?? '').toLowerCase();
  const value = (found?.[3] ?? found?.[4])?.trim().replace(/^(['"`])(.*)\1$/, '$2');
  const { database } = state;
  const answer = (result: ResultSet): SqliteDone => ({ state, changed: -1, result });
  const one = (own: SqlValue, type: string) => answer({ columns: [{ name, type }], rows: [[own]] });
  const isTemporary = found?.[1] === 'temp';
  const table =
    Object.keys(isTemporary ? {} : database.tables).find(
      (own) => own.toLowerCase() === value?.toLowerCase(),
    ) ?? '';
  if (name === 'table_info') return answer(tableInfo(database, table));
  if (name === 'table_xinfo') return answer(withHidden(tableInfo(database, table)));
  if (name === 'read_uncommitted')
    return value === undefined ? one(0, 'bigint') : { state, changed: -1 };
  if (name === 'foreign_key_list') return answer(foreignKeys(database, table));
  if (name === 'foreign_keys') {
    if (value === undefined) return one(Number(state.checksParents), 'bigint');
    const checksParents = /^(on|yes|true|1)$/i.test(value);
    return { state: { ...state, checksParents }, changed: -1 };
  }
  if (name === 'integrity_check' || name === 'quick_check') return one('ok', 'text');
  if (name === 'encoding' && value === undefined) return one('UTF-8', 'text');
  throw notSimulated(`PRAGMA ${name}`);
}
