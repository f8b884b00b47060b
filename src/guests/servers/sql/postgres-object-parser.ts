/** Sequences, types, schemas, extensions, comments and settings, which PostgreSQL alone has. */
import type { Check } from './database.ts';
import { notSimulated } from './errors.ts';
import { readExpression } from './expression-parser.ts';
import {
  readCreateRoutine,
  readCreateRule,
  readCreateTrigger,
  readDropRoutine,
} from './routine-parser.ts';
import type { SequenceOptions, Statement, TableName } from './statements.ts';
import type { TokenReader } from './token-reader.ts';
import { readType } from './type-reader.ts';

export function createPostgres(reader: TokenReader, replaces: boolean): Statement {
  if (reader.skip('schema')) {
    const isLax = reader.skip('if', 'not', 'exists');
    if (reader.skip('authorization'))
      return { kind: 'create-schema', name: reader.name().name, isLax };
    const { name } = reader.name();
    if (reader.skip('authorization')) reader.name();
    return { kind: 'create-schema', name, isLax };
  }
  if (reader.skip('sequence')) {
    const isLax = reader.skip('if', 'not', 'exists');
    const name = reader.tableName();
    return { kind: 'create-sequence', name, isLax, options: readSequenceOptions(reader) };
  }
  if (reader.skip('type')) return readTypeDefinition(reader);
  if (reader.skip('domain')) return readDomain(reader);
  if (reader.skip('extension')) {
    const isLax = reader.skip('if', 'not', 'exists');
    const { name } = reader.label();
    reader.rest();
    return { kind: 'create-extension', name, isLax };
  }
  const routine = reader.choose('function', 'procedure');
  if (routine !== undefined) return readCreateRoutine(reader, routine, replaces);
  if (reader.skip('trigger')) return readCreateTrigger(reader, replaces);
  if (reader.skip('rule')) return readCreateRule(reader, replaces);
  if (reader.isWord('constraint')) throw notSimulated('CREATE CONSTRAINT TRIGGER');
  return unknownObject(reader, 'CREATE');
}

const OBJECTS = new Set(
  (
    'access aggregate cast collation conversion event foreign group language large operator policy publication ' +
    'server statistics subscription tablespace text transform default system owned'
  ).split(' '),
);

function unknownObject(reader: TokenReader, verb: string): never {
  const token = reader.take();
  const isObject = token.kind === 'word' && OBJECTS.has(token.text);
  if (!isObject) reader.fail(token);
  throw notSimulated(`${verb} ${token.raw.toUpperCase()}`);
}

function readTypeDefinition(reader: TokenReader): Statement {
  const name = reader.tableName();
  reader.expect('as');
  if (reader.skip('enum')) {
    const labels = reader.inParentheses(() =>
      reader.isMark(')') ? [] : reader.list(() => reader.string()),
    );
    return { kind: 'create-enum', name, labels };
  }
  if (!reader.isMark('('))
    throw notSimulated(`types defined with ${reader.take().raw.toUpperCase()}`);
  const fields = reader.inParentheses(() =>
    reader.list(() => ({ name: reader.name().name, type: readType(reader).type })),
  );
  return { kind: 'create-type', name, type: { kind: 'row', fields } };
}

function readDomain(reader: TokenReader): Statement {
  const name = reader.tableName();
  reader.skip('as');
  const { type } = readType(reader);
  const checks: Check[] = [];
  let isRequired = false;
  for (;;) {
    const named = reader.skip('constraint') ? reader.name().name : undefined;
    if (reader.skip('check')) {
      const [, text] = reader.textOf(() => reader.inParentheses(readExpression));
      const own = named ?? `${name.name}_check${checks.length === 0 ? '' : checks.length}`;
      checks.push({ name: own, text: text.slice(1, -1).trim() });
    } else if (reader.skip('not', 'null')) isRequired = true;
    else if (reader.isWord('default')) throw notSimulated('default values for domains');
    else if (!reader.skip('null')) break;
  }
  return { kind: 'create-type', name, type: { kind: 'domain', type, isRequired, checks } };
}

/** The options of a sequence, in any order. */
export function readSequenceOptions(reader: TokenReader): SequenceOptions {
  let options: SequenceOptions = {};
  const set = (more: SequenceOptions) => void (options = { ...options, ...more });
  for (;;) {
    if (reader.skip('start')) {
      reader.skip('with');
      set({ start: reader.number() });
    } else if (reader.skip('restart')) {
      const hasNumber = reader.skip('with') || reader.peek().kind === 'number';
      set({ restart: hasNumber ? reader.number() : 'start' });
    } else if (reader.skip('increment')) {
      reader.skip('by');
      set({ step: reader.number() });
    } else if (reader.skip('as')) set({ type: readType(reader).type });
    else if (reader.skip('minvalue')) set({ least: reader.number() });
    else if (reader.skip('maxvalue')) set({ most: reader.number() });
    else if (reader.skip('cache')) reader.number();
    else if (reader.skip('cycle')) set({ cycles: true });
    else if (reader.skip('no')) {
      if (reader.choose('minvalue', 'maxvalue', 'cycle') === undefined) reader.fail();
    } else if (reader.skip('sequence', 'name')) reader.tableName();
    else if (reader.skip('owned', 'by')) set({ owner: readOwner(reader) });
    else return options;
  }
}

/** `table.column`; null for NONE. */
function readOwner(reader: TokenReader): string | null {
  if (reader.skip('none')) return null;
  const parts = [reader.label().name];
  while (reader.skipMark('.')) parts.push(reader.label().name);
  const [schema] = parts.length > 2 ? parts : ['public'];
  return [...(schema === 'public' ? [] : [schema]), ...parts.slice(-2)].join('.');
}

export function dropPostgres(reader: TokenReader): Statement | undefined {
  const routine = reader.choose('function', 'procedure', 'routine');
  if (routine !== undefined) return readDropRoutine(reader, routine.toUpperCase());
  const what = reader.choose('trigger', 'rule');
  if (what !== undefined) {
    const isLax = reader.skip('if', 'exists');
    const { name } = reader.name();
    reader.expect('on');
    const table = reader.tableName();
    reader.choose('cascade', 'restrict');
    return { kind: what === 'rule' ? 'drop-rule' : 'drop-trigger', table, name, isLax };
  }
  if (!reader.skip('owned', 'by')) return undefined;
  const roles = reader.list(() => reader.name().name);
  reader.choose('cascade', 'restrict');
  return { kind: 'role-owned', does: 'drop', roles };
}

/** Objects whose name, owner or schema may change. */
const ALTERED = [
  ['materialized', 'view'],
  ...[
    'view',
    'index',
    'sequence',
    'type',
    'domain',
    'schema',
    'database',
    'function',
    'procedure',
  ].map((word) => [word]),
  ['extension'],
  ['routine'],
  ['aggregate'],
  ['trigger'],
];

export function alterPostgres(reader: TokenReader): Statement {
  if (reader.skip('default', 'privileges')) {
    reader.rest();
    return { kind: 'plain', tag: 'ALTER DEFAULT PRIVILEGES' };
  }
  if (reader.skip('system')) {
    reader.rest();
    return { kind: 'plain', tag: 'ALTER SYSTEM' };
  }
  const words = ALTERED.find((own) => reader.skip(...own));
  if (!words) return unknownObject(reader, 'ALTER');
  const what = words.join(' ').toUpperCase();
  const isLax = reader.skip('if', 'exists');
  const name = reader.tableName();
  if (reader.isMark('(')) reader.inParentheses(() => reader.rest());
  const base = { kind: 'alter-object', what, name, isLax } as const;
  if (reader.skip('rename', 'to')) return { ...base, rename: reader.name().name };
  if (reader.skip('owner', 'to')) return { ...base, owner: reader.label().name };
  if (reader.skip('set', 'schema')) return { ...base, schema: reader.name().name };
  if (what === 'SEQUENCE')
    return { kind: 'alter-sequence', name, isLax, options: readSequenceOptions(reader) };
  if (what === 'TYPE') return readEnumChange(reader, name);
  if (what === 'DATABASE' || what === 'EXTENSION') {
    reader.rest();
    return { kind: 'plain', tag: `ALTER ${what}` };
  }
  throw notSimulated(`ALTER ${what} ... ${reader.rest()}`);
}

function readEnumChange(reader: TokenReader, name: TableName): Statement {
  if (reader.skip('rename', 'value')) {
    const from = reader.string();
    reader.expect('to');
    return { kind: 'alter-enum', name, from, label: reader.string(), isLax: false };
  }
  if (!reader.skip('add', 'value')) throw notSimulated(`ALTER TYPE ... ${reader.rest()}`);
  const isLax = reader.skip('if', 'not', 'exists');
  const label = reader.string();
  const side = reader.choose('before', 'after');
  const beside = side && ([side, reader.string()] as const);
  return { kind: 'alter-enum', name, label, isLax, ...(beside && { beside }) };
}

const COMMENTED = [
  ['materialized', 'view'],
  ['table'],
  ['column'],
  ['view'],
  ['index'],
  ['sequence'],
  ['type'],
  ['schema'],
  ['database'],
  ['function'],
  ['extension'],
  ['role'],
  ['domain'],
  ['constraint'],
  ['trigger'],
  ['procedure'],
];

export function readComment(reader: TokenReader): Statement {
  reader.expect('on');
  const words = COMMENTED.find((own) => reader.skip(...own));
  if (!words) reader.fail();
  const parts = [reader.label().name];
  while (reader.skipMark('.')) parts.push(reader.label().name);
  if (reader.isMark('(')) reader.inParentheses(() => reader.rest());
  if (reader.skip('on')) parts.unshift(reader.tableName().name);
  reader.expect('is');
  const text = reader.skip('null') ? null : reader.string();
  const name = parts[0] === 'public' && parts.length > 1 ? parts.slice(1) : parts;
  return { kind: 'comment', what: words.join(' '), name: name.join('.'), text };
}

/** SET of PostgreSQL: a name and a value; null for DEFAULT. */
export function readPostgresSet(reader: TokenReader): Statement {
  reader.choose('session', 'local');
  if (reader.skip('constraints')) {
    const names = reader.skip('all') ? [] : reader.list(() => reader.tableName().name);
    const mode = reader.choose('deferred', 'immediate') ?? reader.fail();
    return { kind: 'set-constraints', names, mode };
  }
  if (reader.skip('transaction') || reader.skip('characteristics')) {
    reader.rest();
    return { kind: 'plain', tag: 'SET' };
  }
  const { name: first } = reader.label();
  let name = first.toLowerCase();
  while (reader.skipMark('.')) name += `.${reader.label().name}`;
  if (name === 'time') {
    reader.expect('zone');
    name = 'timezone';
  } else if (name === 'authorization' || name === 'role') name = 'role';
  else if (name === 'names') name = 'client_encoding';
  else if (!reader.skipMark('=')) reader.expect('to');
  if (reader.skip('default')) return { kind: 'set-option', name, value: null };
  const values = reader.list(() => {
    const isMinus = reader.skipMark('-');
    const token = reader.take();
    if (token.kind === 'end' || token.kind === 'mark') reader.fail(token);
    return (isMinus ? '-' : '') + (token.kind === 'word' ? token.name : token.text);
  });
  return { kind: 'set-option', name, value: values.join(', ') };
}

export function readCopy(reader: TokenReader): Statement {
  const isQuery = reader.isMark('(');
  const query = isQuery ? reader.inParentheses(reader.grammar.query) : undefined;
  const table = query ? { name: '', at: 0 } : reader.tableName();
  const columns = reader.isMark('(') ? reader.names() : [];
  const direction = reader.choose('from', 'to');
  if (direction === undefined || (isQuery && direction === 'from')) reader.fail();
  const isStream = reader.choose('stdin', 'stdout') !== undefined;
  if (!isStream && reader.isWord('program')) throw notSimulated('COPY to or from a program');
  const file = isStream ? undefined : reader.string();
  const options = reader.rest();
  const isCsv = /\bcsv\b/i.test(options);
  const text = (word: string) =>
    new RegExp(`\\b${word}\\s+(?:as\\s+)?e?'((?:[^']|'')*)'`, 'i').exec(options)?.[1];
  const delimiter = text('delimiter') ?? text('delimiters');
  return {
    kind: 'copy',
    table,
    columns,
    isCsv,
    direction: direction === 'from' ? 'in' : 'out',
    hasHeader: /\bheader\b(?!\s+false)/i.test(options),
    delimiter: delimiter === '\\t' ? '\t' : (delimiter ?? (isCsv ? ',' : '\t')),
    missing: text('null') ?? (isCsv ? '' : '\\N'),
    ...(query && { query }),
    ...(file !== undefined && { file }),
  };
}

export function readReset(reader: TokenReader): Statement {
  const name = reader.skip('all') ? 'all' : reader.label().name.toLowerCase();
  if (name === 'session') reader.expect('authorization');
  return { kind: 'set-option', name: name === 'session' ? 'role' : name, value: null };
}

export function readNotify(reader: TokenReader, does: 'LISTEN' | 'NOTIFY' | 'UNLISTEN'): Statement {
  const channel = reader.skipMark('*') ? '*' : reader.name().name;
  const payload = reader.skipMark(',') ? reader.string() : '';
  return { kind: 'notify', does, channel, payload };
}
