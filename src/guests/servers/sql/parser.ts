/** Reads statements: what lessons and dumps have, as PostgreSQL or MySQL write it. */
import { refuseDeepTree, wordTable } from '../../../lib/base/index.ts';
import { SqlError, notSimulated, said } from './errors.ts';
import { readBareOperand, readExpression } from './expression-parser.ts';
import { STATEMENTS } from './keywords.ts';
import type { Dialect } from './lexeme.ts';
import { readGrant } from './access-parser.ts';
import {
  readAlter,
  readCreate,
  readDrop,
  readRename,
  readSet,
  readTruncate,
} from './object-parser.ts';
import {
  readComment,
  readCopy,
  readNotify,
  readPostgresSet,
  readReset,
} from './postgres-object-parser.ts';
import { readCall, readDo } from './routine-parser.ts';
import { apart } from './several-tables.ts';
import { readInsertMode } from './sqlite-parser.ts';
import { readType } from './type-reader.ts';
import {
  readBehindWith,
  readCommon,
  readItems,
  readOrders,
  readQuery,
  readSources,
  readWindow,
} from './query-parser.ts';
import type {
  Assignment,
  Conflict,
  Expression,
  Of,
  Order,
  Query,
  SelectItem,
  Source,
  Statement,
  TableName,
} from './statements.ts';
import { TokenReader, type Grammar } from './token-reader.ts';

/** Parts of a statement in each other: whatever follows its reader recurses so far. */
const DEPTH_MAX = 600;

const GRAMMAR: Grammar = {
  expression: readExpression,
  query: readQuery,
  orders: readOrders,
  window: readWindow,
  change: readChange,
  operand: readBareOperand,
};

/** INSERT, UPDATE and DELETE, which may stand in WITH. */
function readChange(reader: TokenReader): Of<'insert' | 'update' | 'delete'> {
  if (reader.skip('insert')) return readInsert(reader);
  if (reader.skip('update')) return readUpdate(reader);
  reader.expect('delete');
  return readDelete(reader);
}

/** What a default, a check or a view keeps as text. */
export const parseExpression = (text: string, dialect: Dialect): Expression =>
  wholly(text, dialect, readExpression);
export const parseQuery = (text: string, dialect: Dialect): Query =>
  wholly(text, dialect, readQuery);

export const parseType = (text: string): string => wholly(text, 'postgres', readType).type;

function wholly<T>(text: string, dialect: Dialect, read: (reader: TokenReader) => T): T {
  const reader = new TokenReader(text, dialect, GRAMMAR);
  const value = read(reader);
  reader.expectEnd();
  if (typeof value === 'object' && value !== null)
    refuseDeepTree(value, DEPTH_MAX, () => new SqlError('too-deep', ''));
  return value;
}

export function parseStatement(text: string, dialect: Dialect): Statement {
  return wholly(text, dialect, (reader) => {
    const statement = readStatement(reader);
    reader.skipMark(';');
    return statement;
  });
}

function readStatement(reader: TokenReader): Statement {
  if (reader.startsQuery()) return readSelectOrChange(reader);
  const { dialect } = reader;
  // Only a comment, perhaps one for another version.
  if (dialect === 'mysql' && reader.peek().kind === 'end') return { kind: 'plain', tag: '' };
  const first = reader.take();
  const own = OWN[dialect];
  for (const readers of [own, READERS])
    if (first.kind === 'word' && Object.hasOwn(readers, first.text))
      return readers[first.text]!(reader);
  if (first.kind === 'word' && STATEMENTS[dialect].has(first.text))
    throw notSimulated(first.text.toUpperCase());
  throw new SqlError('syntax', first.raw, { at: first.at });
}

/** WITH may stand before a query or before a change. */
function readSelectOrChange(reader: TokenReader): Statement {
  if (!reader.isWord('with')) return selectOrTable(readQuery(reader));
  const common = readCommon(reader);
  const isChange = ['insert', 'update', 'delete'].some((word) => reader.isWord(word));
  if (isChange) return { ...readChange(reader), with: common };
  return selectOrTable(readBehindWith(reader, common));
}

function selectOrTable(query: Query): Statement {
  const { body } = query;
  if (body.op !== 'select' || !body.into) return { kind: 'select', query };
  const { into, ...plain } = body;
  return {
    kind: 'create-table',
    columns: [],
    constraints: [],
    isLax: false,
    ...into,
    query: { ...query, body: plain },
  };
}

type Reader = (reader: TokenReader) => Statement;

const READERS: Readonly<Record<string, Reader>> = wordTable({
  insert: (reader) => readInsert(reader),
  update: readUpdate,
  delete: readDelete,
  create: readCreate,
  drop: readDrop,
  alter: readAlter,
  truncate: readTruncate,
  show: (reader) => ({ kind: 'show', what: reader.rest() }),
  begin: readBegin,
  start(reader) {
    reader.expect('transaction');
    reader.rest();
    return { kind: 'transaction', does: 'begin', tag: 'START TRANSACTION' };
  },
  commit: (reader) => readEnd(reader, 'commit'),
  rollback: readRollback,
  savepoint: (reader) => ({
    kind: 'transaction',
    does: 'savepoint',
    name: reader.name().name,
    tag: 'SAVEPOINT',
  }),
  release(reader) {
    reader.skip('savepoint');
    return { kind: 'transaction', does: 'release', name: reader.name().name, tag: 'RELEASE' };
  },
});

const POSTGRES: Readonly<Record<string, Reader>> = wordTable({
  copy: readCopy,
  comment: readComment,
  end: (reader) => readEnd(reader, 'commit'),
  abort: (reader) => readEnd(reader, 'rollback'),
  vacuum: (reader) => plain(reader, 'VACUUM'),
  analyze: (reader) => plain(reader, 'ANALYZE'),
  lock: (reader) => plain(reader, 'LOCK TABLE'),
  reset: readReset,
  explain: readExplain,
  set: readPostgresSet,
  grant: (reader) => readGrant(reader, 'GRANT'),
  revoke: (reader) => readGrant(reader, 'REVOKE'),
  analyse: (reader) => plain(reader, 'ANALYZE'),
  reindex: (reader) => plain(reader, 'REINDEX'),
  cluster: (reader) => plain(reader, 'CLUSTER'),
  checkpoint: (reader) => plain(reader, 'CHECKPOINT'),
  discard: (reader) => plain(reader, `DISCARD ${reader.peek().raw.toUpperCase()}`),
  call: readCall,
  do: readDo,
  prepare: readPrepare,
  execute(reader) {
    const { name } = reader.name();
    const args = reader.isMark('(') ? reader.inParentheses(() => reader.list(readExpression)) : [];
    return { kind: 'execute', name, args };
  },
  deallocate(reader) {
    reader.skip('prepare');
    return reader.skip('all')
      ? { kind: 'deallocate' }
      : { kind: 'deallocate', name: reader.name().name };
  },
  listen: (reader) => readNotify(reader, 'LISTEN'),
  notify: (reader) => readNotify(reader, 'NOTIFY'),
  unlisten: (reader) => readNotify(reader, 'UNLISTEN'),
  refresh(reader) {
    reader.expect('materialized', 'view');
    reader.skip('concurrently');
    const name = reader.tableName();
    reader.rest();
    return { kind: 'refresh', name };
  },
  reassign(reader) {
    reader.expect('owned', 'by');
    const roles = reader.list(() => reader.name().name);
    reader.expect('to');
    return { kind: 'role-owned', does: 'reassign', roles, to: reader.name().name };
  },
});

function readPrepare(reader: TokenReader): Statement {
  const { name } = reader.name();
  const types = reader.isMark('(')
    ? reader.inParentheses(() => reader.list(() => readType(reader).type))
    : [];
  reader.expect('as');
  const { text: word, raw, at } = reader.peek();
  if (!reader.startsQuery() && !/^(insert|update|delete|merge)$/.test(word))
    throw new SqlError('syntax', raw, { at });
  const [, text] = reader.textOf(() => reader.nested(readStatement));
  return { kind: 'prepare', name, types, text };
}

const MYSQL: Readonly<Record<string, Reader>> = wordTable({
  set: readSet,
  grant: (reader) => plain(reader, 'GRANT'),
  revoke: (reader) => plain(reader, 'REVOKE'),
  replace: (reader) => readInsert(reader, true),
  use: (reader) => ({ kind: 'use', name: reader.name().name }),
  describe: describeTable,
  desc: describeTable,
  flush: (reader) => plain(reader, 'FLUSH'),
  lock: (reader) => plain(reader, 'LOCK TABLES'),
  unlock: (reader) => plain(reader, 'UNLOCK TABLES'),
  rename: readRename,
  explain: (reader) => (reader.isName() ? describeTable(reader) : readExplain(reader)),
});

const SQLITE: Readonly<Record<string, Reader>> = wordTable({
  replace: (reader) => readInsert(reader, true),
  end: (reader) => readEnd(reader, 'commit'),
  vacuum: (reader) => plain(reader, 'VACUUM'),
  analyze: (reader) => plain(reader, 'ANALYZE'),
  reindex: (reader) => plain(reader, 'REINDEX'),
  pragma: (reader) => ({ kind: 'show', what: reader.rest() }),
});

const OWN: Readonly<Record<Dialect, Readonly<Record<string, Reader>>>> = {
  postgres: POSTGRES,
  mysql: MYSQL,
  sqlite: SQLITE,
};

function describeTable(reader: TokenReader): Statement {
  return { kind: 'show', what: `columns from ${reader.rest()}` };
}

/** Statements that change nothing here: everybody may do all, and nobody else is at work meanwhile. */
function plain(reader: TokenReader, tag: string): Statement {
  reader.rest();
  return { kind: 'plain', tag };
}

function readExplain(reader: TokenReader): Statement {
  const options: Record<string, string> = {};
  if (reader.dialect === 'postgres' && reader.isMark('(') && !reader.startsQuery())
    reader.inParentheses(() =>
      reader.list(() => {
        const name = reader.label().name.toLowerCase();
        const hasValue = !reader.isMark(',') && !reader.isMark(')');
        options[name] = hasValue ? reader.take().text.toLowerCase() : 'on';
      }),
    );
  for (const word of ['analyze', 'verbose']) if (reader.skip(word)) options[word] = 'on';
  return reader.nested(() => ({ kind: 'explain', statement: readStatement(reader), options }));
}

function readBegin(reader: TokenReader): Statement {
  if (reader.choose('work', 'transaction') === undefined && reader.dialect === 'mysql')
    reader.expectEnd();
  reader.rest();
  return { kind: 'transaction', does: 'begin', tag: 'BEGIN' };
}

function readEnd(reader: TokenReader, does: 'commit' | 'rollback'): Statement {
  reader.choose('work', 'transaction');
  return { kind: 'transaction', does, tag: does.toUpperCase() };
}

function readRollback(reader: TokenReader): Statement {
  const end = readEnd(reader, 'rollback');
  if (!reader.skip('to')) return end;
  reader.skip('savepoint');
  return { kind: 'transaction', does: 'return', name: reader.name().name, tag: 'ROLLBACK' };
}

function readInsert(reader: TokenReader, isReplace = false): Of<'insert'> {
  const isMysql = reader.dialect === 'mysql';
  if (isMysql) reader.choose('low_priority', 'delayed', 'high_priority');
  const ignores = isMysql && reader.skip('ignore');
  const own = reader.dialect === 'sqlite' ? readInsertMode(reader) : undefined;
  if (!reader.skip('into') && !isMysql) reader.fail();
  const table = reader.tableName();
  const alias = reader.skip('as') ? reader.name().name : undefined;
  const hasColumns = reader.isMark('(') && !reader.startsQuery();
  const columns = hasColumns ? readColumnNames(reader) : [];
  const overrides = reader.skip('overriding') && reader.choose('system', 'user') === 'system';
  if (reader.isWord('value') && !isMysql) reader.take();
  const mode = isReplace ? 'replace' : ignores ? 'ignore' : own;
  const given = isMysql && reader.skip('set') ? readAssignments(reader) : undefined;
  return {
    kind: 'insert',
    table,
    columns: given ? given.map(([column]) => column) : columns,
    query: given ? valuesQuery([given.map(([, value]) => value)]) : readRows(reader),
    ...(alias !== undefined && { alias }),
    ...(mode && { mode }),
    ...(overrides && { overrides }),
    ...readConflict(reader),
    returning: readReturning(reader),
  };
}

/** MySQL takes an empty list for "all of them". */
function readColumnNames(reader: TokenReader) {
  if (!reader.isMark(')', 1)) return reader.names();
  reader.take();
  reader.take();
  return [];
}

const valuesQuery = (rows: (Query['body'] & { op: 'values' })['rows']): Query => ({
  with: [],
  body: { op: 'values', rows },
  orderBy: [],
});

function readRows(reader: TokenReader): Query {
  if (reader.skip('default', 'values')) return valuesQuery([[]]);
  if (reader.dialect === 'mysql' && reader.skip('value')) {
    const row = () => reader.inParentheses(() => reader.list(readExpression));
    return valuesQuery(reader.list(row));
  }
  if (reader.isWord('values') && reader.isMark('(', 1) && reader.isMark(')', 2)) {
    for (let i = 0; i < 3; i++) reader.take();
    return valuesQuery([[]]);
  }
  if (!reader.startsQuery()) reader.fail();
  return readQuery(reader);
}

function readConflict(reader: TokenReader): { conflict?: Conflict } {
  if (!reader.skip('on')) return {};
  if (reader.dialect === 'mysql') {
    reader.expect('duplicate', 'key', 'update');
    return { conflict: { columns: [], set: readAssignments(reader) } };
  }
  reader.expect('conflict');
  const constraint = reader.skip('on', 'constraint') ? { constraint: reader.name().name } : {};
  const columns = reader.isMark('(') ? readConflictColumns(reader) : [];
  if (columns.length > 0 && reader.skip('where')) readExpression(reader);
  const target = { columns, ...constraint };
  reader.expect('do');
  if (reader.skip('nothing')) return { conflict: target };
  reader.expect('update', 'set');
  return { conflict: { ...target, set: readAssignments(reader), ...readWhere(reader) } };
}

/** An expression in the place of a column is that of a unique index. */
const readConflictColumns = (reader: TokenReader) =>
  reader.inParentheses(() =>
    reader.list(() => {
      const { at } = reader.peek();
      const [value, text] = reader.textOf(readExpression);
      return { name: value.op === 'column' ? value.name : text, at };
    }),
  );

function readAssignments(reader: TokenReader): Assignment[] {
  return reader
    .list((): readonly Assignment[] => {
      if (reader.isMark('(')) return readSeveral(reader);
      let column = reader.name();
      if (reader.skipMark('.')) column = reader.label();
      if (!reader.skipMark('=')) reader.expectMark(':=');
      return [[column, readExpression(reader)]];
    })
    .flat();
}

/** `(a, b) = (1, 2)`, or a query in the place of the values. */
function readSeveral(reader: TokenReader): readonly Assignment[] {
  const columns = reader.names();
  reader.expectMark('=');
  const { at } = reader.peek();
  const value = readExpression(reader);
  if (value.op === 'query')
    return columns.map((column, i) => [column, nthColumn(value.query, i, value)]);
  const values = value.op === 'row' ? value.items : [value];
  if (values.length !== columns.length)
    throw said('42601', 'number of columns does not match number of values', { at });
  return columns.map((column, i) => [column, values[i]!]);
}

/** The query asked for one of its columns alone. */
function nthColumn(query: Query, i: number, value: Expression): Expression {
  const names = Array.from({ length: i + 1 }, (_, own) => `c${own}`);
  const column: Expression = { op: 'column', name: names[i]!, at: -1 };
  const from: Source = { op: 'query', query, alias: 'several', columns: names };
  const items: readonly SelectItem[] = [{ value: column, at: -1, raw: '' }];
  const body = { op: 'select', isDistinct: false, items, from, groupBy: [] } as const;
  return { ...(value as Expression & { op: 'query' }), query: { with: [], body, orderBy: [] } };
}

function readAlias(reader: TokenReader): { alias?: string } {
  const isBare = reader.dialect !== 'sqlite' && reader.isName() && !reader.isWord('set');
  const hasAlias = reader.skip('as') || isBare;
  return hasAlias ? { alias: reader.name().name } : {};
}

function readUpdate(reader: TokenReader): Of<'update'> {
  if (reader.dialect === 'mysql') reader.choose('low_priority', 'ignore');
  reader.skip('only');
  if (reader.dialect === 'mysql') {
    const source = readSources(reader);
    if (source.op !== 'table') return readWideUpdate(reader, source);
    return readPlainUpdate(reader, source.table, source.alias);
  }
  const table = reader.tableName();
  return readPlainUpdate(reader, table, readAlias(reader).alias);
}

/** `UPDATE a JOIN b ON ... SET a.x = 1` */
function readWideUpdate(reader: TokenReader, source: Source): Of<'update'> {
  reader.expect('set');
  const target = reader.isMark('.', 1) ? reader.peek().name : undefined;
  const set = readAssignments(reader);
  const { table, alias, others, where } = apart(source, target, readWhere(reader).where);
  return {
    kind: 'update',
    table,
    set,
    returning: [],
    ...(alias !== undefined && { alias }),
    ...(others && { from: others }),
    ...(where && { where }),
  };
}

function readPlainUpdate(
  reader: TokenReader,
  table: TableName,
  own: string | undefined,
): Of<'update'> {
  const alias = own === undefined ? {} : { alias: own };
  reader.expect('set');
  const set = readAssignments(reader);
  const from = reader.skip('from') ? { from: readSources(reader) } : {};
  const where = readWhere(reader);
  const limits = readLimits(reader);
  return {
    kind: 'update',
    table,
    set,
    ...alias,
    ...from,
    ...where,
    ...limits,
    returning: readReturning(reader),
  };
}

/** MySQL changes the first rows in an order. */
function readLimits(reader: TokenReader): { orderBy?: readonly Order[]; limit?: Expression } {
  if (reader.dialect !== 'mysql') return {};
  const orderBy = reader.skip('order', 'by') ? readOrders(reader) : undefined;
  const limit = reader.skip('limit') ? readExpression(reader) : undefined;
  return { ...(orderBy && { orderBy }), ...(limit && { limit }) };
}

function readDelete(reader: TokenReader): Of<'delete'> {
  if (!reader.skip('from')) {
    if (reader.dialect !== 'mysql' || !reader.isName()) reader.fail();
    const target = reader.name().name;
    if (reader.isMark(',')) throw notSimulated('DELETE from several tables');
    reader.expect('from');
    const source = readSources(reader);
    const { table, alias, others, where } = apart(source, target, readWhere(reader).where);
    return {
      kind: 'delete',
      table,
      returning: [],
      ...(alias !== undefined && { alias }),
      ...(others && { using: others }),
      ...(where && { where }),
    };
  }
  reader.skip('only');
  const table = reader.tableName();
  const alias = readAlias(reader);
  const using: { using?: Source } = reader.skip('using') ? { using: readSources(reader) } : {};
  const where = readWhere(reader);
  const limits = readLimits(reader);
  return {
    kind: 'delete',
    table,
    ...alias,
    ...using,
    ...where,
    ...limits,
    returning: readReturning(reader),
  };
}

function readReturning(reader: TokenReader): readonly SelectItem[] {
  return reader.skip('returning') ? readItems(reader) : [];
}

function readWhere(reader: TokenReader) {
  return reader.skip('where') ? { where: readExpression(reader) } : {};
}
