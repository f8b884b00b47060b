/** Users, and what they may do. */
import { notSimulated } from './errors.ts';
import type { GrantTarget, Named, Statement } from './statements.ts';
import type { TokenReader } from './token-reader.ts';

/** Attributes that PostgreSQL's roles have, each also with NO before it. */
const ATTRIBUTES = /^(no)?(superuser|createdb|createrole|inherit|login|replication|bypassrls)$/;

/** CREATE USER, as each of them writes it. */
export function readRole(
  reader: TokenReader,
  does: 'create' | 'alter' | 'drop',
  tag: string,
): Statement {
  const isLax = reader.skip('if', 'exists') || reader.skip('if', 'not', 'exists');
  const names = reader.list(() => {
    const { name } = reader.label();
    // 'ann'@'%': everybody may come from everywhere.
    if (reader.dialect === 'mysql' && reader.peek().kind === 'variable') {
      if (reader.take().text === '@') reader.label();
    }
    return name;
  });
  const base = { kind: 'role', does, names, isLax, tag } as const;
  if (reader.skip('rename', 'to')) return { ...base, rename: reader.name().name };
  if (reader.dialect === 'mysql') return { ...base, ...readPassword(reader) };
  return { ...base, ...readRoleOptions(reader) };
}

function readPassword(reader: TokenReader) {
  let password: string | undefined;
  while (reader.peek().kind !== 'end') {
    const word = reader.take();
    if (word.text !== 'password' && word.text !== 'by') continue;
    if (reader.peek().kind === 'string') password = reader.string();
  }
  return password === undefined ? {} : { password };
}

function readRoleOptions(reader: TokenReader) {
  let password: string | undefined;
  const options: string[] = [];
  const groups: string[] = [];
  reader.skip('with');
  while (reader.peek().kind !== 'end' && !reader.isMark(';')) {
    const token = reader.peek();
    if (reader.skip('encrypted') || reader.isWord('password')) {
      reader.expect('password');
      password = reader.skip('null') ? '' : reader.string();
    } else if (reader.skip('connection', 'limit')) reader.number();
    else if (reader.skip('valid', 'until')) reader.string();
    else if (reader.skip('in')) {
      if (reader.choose('role', 'group') === undefined) reader.fail();
      groups.push(...reader.list(() => reader.name().name));
    } else if (reader.isWord('set') || reader.isWord('reset') || reader.isWord('in')) {
      reader.rest();
    } else if (token.kind === 'word' && ATTRIBUTES.test(token.text))
      options.push(reader.take().text.toUpperCase());
    else if (reader.isWord('role') || reader.isWord('user') || reader.isWord('admin'))
      throw notSimulated(`${token.raw.toUpperCase()} in CREATE ROLE`);
    else reader.fail();
  }
  return { options, groups, ...(password !== undefined && { password }) };
}

const PRIVILEGES = [
  'select',
  'insert',
  'update',
  'delete',
  'truncate',
  'references',
  'trigger',
  'usage',
  'create',
  'connect',
  'temporary',
  'temp',
  'execute',
  'all',
] as const;
const TARGETS = [
  'table',
  'schema',
  'database',
  'sequence',
  'function',
  'procedure',
  'type',
] as const;
const ALL = ['tables', 'sequences', 'functions', 'routines'] as const;

export function readGrant(reader: TokenReader, does: 'GRANT' | 'REVOKE'): Statement {
  if (does === 'REVOKE') reader.skip('grant', 'option', 'for');
  const isPrivilege = PRIVILEGES.some((word) => reader.isWord(word));
  const behind = does === 'GRANT' ? 'to' : 'from';
  if (!isPrivilege) {
    const groups = reader.list(() => reader.name());
    reader.expect(behind);
    const roles = reader.list(readGrantee);
    reader.skip('with', 'admin', 'option');
    reader.choose('cascade', 'restrict');
    return { kind: 'member', does, groups, roles };
  }
  const privileges = reader.list(() => {
    const word = reader.choose(...PRIVILEGES);
    if (word === undefined) reader.fail();
    if (word === 'all') reader.skip('privileges');
    if (reader.isMark('(')) throw notSimulated('privileges on columns');
    return word === 'temp' ? 'TEMPORARY' : word.toUpperCase();
  });
  reader.expect('on');
  const target = readTarget(reader);
  reader.expect(behind);
  const roles = reader.list(readGrantee);
  reader.skip('with', 'grant', 'option');
  reader.choose('cascade', 'restrict');
  return { kind: 'grant', does, privileges, target, roles };
}

const readGrantee = (reader: TokenReader): Named => {
  reader.skip('group');
  return reader.label();
};

function readTarget(reader: TokenReader): GrantTarget {
  if (reader.skip('all')) {
    const what = reader.choose(...ALL);
    if (what === undefined) reader.fail();
    reader.expect('in', 'schema');
    return { kind: `ALL ${what.toUpperCase()}`, names: reader.list(() => reader.name()) };
  }
  const word = reader.choose(...TARGETS);
  const names = reader.list(() => {
    const name = reader.tableName();
    if (reader.isMark('(')) reader.inParentheses(() => reader.rest());
    return name;
  });
  return { kind: (word ?? 'table').toUpperCase(), names };
}
