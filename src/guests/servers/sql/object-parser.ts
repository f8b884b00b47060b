/** Statements about what a database holds beside rows: views, indexes, settings, and where to find the others. */
import { readRole } from './access-parser.ts';
import { notSimulated } from './errors.ts';
import { readExpression } from './expression-parser.ts';
import { alterPostgres, createPostgres, dropPostgres } from './postgres-object-parser.ts';
import { readQuery } from './query-parser.ts';
import type { Expression, ObjectKind, Statement } from './statements.ts';
import { readCreateTable, readKeyColumns, readTableChange } from './table-parser.ts';
import type { TokenReader } from './token-reader.ts';

export function readCreate(reader: TokenReader): Statement {
  const replaces = reader.skip('or', 'replace');
  const isMysql = reader.dialect === 'mysql';
  if (isMysql) readDefiner(reader);
  const isTemporary = reader.choose('temporary', 'temp', 'global', 'local') !== undefined;
  if (isTemporary) reader.choose('temporary', 'temp');
  reader.skip('unlogged');
  if (reader.skip('table')) return readCreateTable(reader, isTemporary);
  if (isTemporary && !reader.isWord('view') && !reader.isWord('sequence')) reader.fail();
  if (reader.skip('view')) return readView(reader, replaces);
  if (!isMysql && reader.skip('materialized', 'view'))
    return { ...readView(reader, replaces), isMaterialized: true };
  if (reader.skip('database') || (isMysql && reader.skip('schema'))) {
    const isLax = reader.skip('if', 'not', 'exists');
    const { name } = reader.name();
    // Encodings and templates are all alike here.
    const owner = /\bowner\s*=?\s*"?(\w+)/i.exec(reader.rest())?.[1];
    return { kind: 'create-database', name, isLax, ...(owner !== undefined && { owner }) };
  }
  const isUnique = reader.skip('unique');
  if (reader.skip('index')) return readIndex(reader, isUnique);
  const role = reader.choose('user', 'role', 'group');
  if (role !== undefined) return createRole(reader, role);
  return reader.dialect === 'postgres'
    ? createPostgres(reader, replaces)
    : unsimulated(reader, 'CREATE');
}

/** A user may log in, a role may not. */
function createRole(reader: TokenReader, word: string): Statement {
  const statement = readRole(reader, 'create', 'CREATE ROLE');
  if (statement.kind !== 'role' || word !== 'user') return statement;
  return { ...statement, options: ['LOGIN', ...(statement.options ?? [])] };
}

export function unsimulated(reader: TokenReader, verb: string): never {
  const token = reader.take();
  const isObject = token.kind === 'word' && OBJECTS.has(token.text);
  if (!isObject) reader.fail(token);
  throw notSimulated(`${verb} ${token.raw.toUpperCase()}`);
}
const OBJECTS = new Set(
  (
    'access aggregate cast collation conversion domain event extension foreign function group language large ' +
    'materialized operator policy procedure publication rule schema sequence server statistics subscription ' +
    'tablespace text transform trigger type user role owned recursive logfile resource spatial fulltext package ' +
    'index view database table default system'
  ).split(' '),
);

/** Who made a view, and how MySQL goes about it. */
function readDefiner(reader: TokenReader): void {
  for (;;) {
    if (reader.skip('algorithm') || reader.skip('definer')) {
      reader.expectMark('=');
      reader.take();
      // `root`@`localhost` is a name and what looks like a variable.
      if (reader.peek().kind === 'variable') reader.take();
      if (reader.isMark('(')) reader.inParentheses(() => reader.rest());
    } else if (reader.skip('sql', 'security')) reader.label();
    else return;
  }
}

function readView(reader: TokenReader, replaces: boolean) {
  const isLax = reader.skip('if', 'not', 'exists');
  const view = reader.tableName();
  const columns = reader.isMark('(') ? reader.names().map((column) => column.name) : [];
  reader.expect('as');
  const [query, text] = reader.textOf(readQuery);
  if (reader.skip('with')) reader.rest();
  return { kind: 'create-view', view, columns, query, text, replaces, isLax } as const;
}

function readIndex(reader: TokenReader, isUnique: boolean): Statement {
  reader.skip('concurrently');
  const isLax = reader.skip('if', 'not', 'exists');
  const name = reader.isWord('on') ? undefined : reader.name().name;
  if (reader.skip('using')) reader.label();
  reader.expect('on');
  reader.skip('only');
  const table = reader.tableName();
  const method = reader.skip('using') ? reader.label().name : undefined;
  const columns = readKeyColumns(reader);
  const included = reader.skip('include') ? reader.names().map((column) => column.name) : undefined;
  if (reader.skip('with')) reader.inParentheses(() => reader.rest());
  const where = reader.skip('where') ? reader.textOf(readExpression)[1] : undefined;
  return {
    kind: 'create-index',
    table,
    columns,
    isUnique,
    isLax,
    ...(name !== undefined && { name }),
    ...(method !== undefined && { method }),
    ...(where !== undefined && { where }),
    ...(included && { included }),
  };
}

const DROPPED: readonly (readonly [words: readonly string[], what: ObjectKind])[] = [
  [['table'], 'TABLE'],
  [['view'], 'VIEW'],
  [['materialized', 'view'], 'MATERIALIZED VIEW'],
  [['sequence'], 'SEQUENCE'],
  [['index'], 'INDEX'],
  [['type'], 'TYPE'],
  [['domain'], 'DOMAIN'],
  [['schema'], 'SCHEMA'],
  [['extension'], 'EXTENSION'],
];

export function readDrop(reader: TokenReader): Statement {
  const isMysql = reader.dialect === 'mysql';
  if (reader.skip('database') || (isMysql && reader.skip('schema'))) {
    const isLax = reader.skip('if', 'exists');
    const { name } = reader.name();
    reader.rest();
    return { kind: 'drop-database', name, isLax };
  }
  if (reader.choose('user', 'role', 'group') !== undefined)
    return readRole(reader, 'drop', 'DROP ROLE');
  if (isMysql) reader.skip('temporary');
  const [, what] = DROPPED.find(([words]) => reader.skip(...words)) ?? [];
  if (what === undefined) {
    const own = isMysql ? undefined : dropPostgres(reader);
    if (own) return own;
    // There is none of what cannot be made.
    const object = reader.peek().raw.toUpperCase();
    const isObject = OBJECTS.has(reader.take().text);
    if (isObject && reader.skip('if', 'exists')) {
      reader.rest();
      return { kind: 'plain', tag: `DROP ${object}` };
    }
    throw notSimulated(`DROP ${object}`);
  }
  reader.skip('concurrently');
  const isLax = reader.skip('if', 'exists');
  const names = reader.list(() => reader.tableName());
  if (isMysql && what === 'INDEX') {
    reader.expect('on');
    const changes = [{ op: 'drop-constraint', name: names[0]!.name, isLax }] as const;
    return { kind: 'alter-table', table: reader.tableName(), changes, isLax: false };
  }
  const isCascade = reader.skip('cascade');
  if (!isCascade) reader.skip('restrict');
  return { kind: 'drop', what, names, isLax, isCascade };
}

export function readAlter(reader: TokenReader): Statement {
  if (reader.choose('user', 'role', 'group') !== undefined)
    return readRole(reader, 'alter', 'ALTER ROLE');
  if (reader.skip('table')) {
    const isLax = reader.skip('if', 'exists');
    reader.skip('only');
    const table = reader.tableName();
    return { kind: 'alter-table', table, changes: reader.list(readTableChange), isLax };
  }
  if (reader.dialect === 'postgres') return alterPostgres(reader);
  const { raw } = reader.take();
  throw notSimulated(`ALTER ${raw.toUpperCase()}`);
}

/** Settings of MySQL, of which only variables show. */
export function readSet(reader: TokenReader): Statement {
  if (reader.skip('names') || reader.skip('character', 'set') || reader.skip('charset')) {
    reader.rest();
    return { kind: 'set', variables: [] };
  }
  if (reader.isWord('password')) throw notSimulated('SET PASSWORD');
  const variables = reader.list((): readonly [string, Expression] => {
    reader.choose('session', 'global', 'local');
    if (reader.skip('transaction')) {
      reader.rest();
      return ['', { op: 'default', at: 0 }];
    }
    const token = reader.take();
    if (token.kind !== 'variable' && token.kind !== 'word' && token.kind !== 'name')
      reader.fail(token);
    if (!reader.skipMark(':=')) reader.expectMark('=');
    // A setting may have a bare word as its value: ON, utf8mb4.
    const value = reader.peek();
    const isWord = token.text[0] !== '@' && value.kind === 'word' && !reader.isMark('(', 1);
    if (!isWord) return [token.text, readExpression(reader)];
    reader.take();
    return [token.text, { op: 'value', value: value.name, type: 'text', at: value.at }];
  });
  return { kind: 'set', variables };
}

/** RENAME TABLE a TO b */
export function readRename(reader: TokenReader): Statement {
  reader.expect('table');
  const table = reader.tableName();
  reader.expect('to');
  const changes = [{ op: 'rename', name: reader.tableName().name }] as const;
  return { kind: 'alter-table', table, changes, isLax: false };
}

export function readTruncate(reader: TokenReader): Statement {
  reader.skip('table');
  reader.skip('only');
  const tables = reader.list(() => reader.tableName());
  const restarts = reader.skip('restart', 'identity');
  if (!restarts) reader.skip('continue', 'identity');
  const isCascade = reader.skip('cascade');
  if (!isCascade) reader.skip('restrict');
  return { kind: 'truncate', tables, restarts, isCascade };
}
