/** Functions, procedures and triggers of PostgreSQL, and what calls them. */
import type { Routine } from './database.ts';
import { notSimulated, said } from './errors.ts';
import { readExpression } from './expression-parser.ts';
import type { Call, RoutineName, Statement, Trigger } from './statements.ts';
import type { TokenReader } from './token-reader.ts';
import { readType } from './type-reader.ts';

type Argument = Routine['args'][number];

const MODES = ['in', 'out', 'inout', 'variadic'] as const;

function readArgument(reader: TokenReader): Argument {
  const mode = (reader.choose(...MODES) ?? 'in').toUpperCase() as Argument['mode'];
  // A name stands before the type, and `double precision` is a type alone.
  const next = reader.peek(1);
  const isAlone =
    (next.kind === 'mark' && next.text !== '.') ||
    next.kind === 'end' ||
    /^(precision|varying|default|without|with|array)$/.test(next.text);
  const name = isAlone || reader.isMark('.', 1) ? undefined : reader.label().name;
  const { type } = readType(reader);
  const hasDefault = reader.skip('default') || reader.skipMark('=') || reader.skipMark(':=');
  const initial = hasDefault ? reader.textOf(readExpression)[1] : undefined;
  return {
    type,
    mode,
    ...(name !== undefined && { name }),
    ...(initial !== undefined && { initial }),
  };
}

export function readCreateRoutine(
  reader: TokenReader,
  kind: Routine['kind'],
  replaces: boolean,
): Statement {
  const name = reader.tableName();
  let args = reader.inParentheses(() => (reader.isMark(')') ? [] : reader.list(readArgument)));
  let returns = 'void';
  let isSet = false;
  let isTable = false;
  if (reader.skip('returns')) {
    if (reader.skip('table')) {
      const columns = reader.inParentheses(() =>
        reader.list((): Argument => {
          const own = reader.label().name;
          return { name: own, type: readType(reader).type, mode: 'OUT' };
        }),
      );
      args = [...args, ...columns];
      [returns, isSet, isTable] = ['record', true, true];
    } else {
      isSet = reader.skip('setof');
      returns = readType(reader).type;
    }
  } else {
    const out = args.filter((arg) => arg.mode === 'OUT' || arg.mode === 'INOUT');
    if (out.length > 0) returns = out.length === 1 ? out[0]!.type : 'record';
  }
  const { body, language, isStrict } = readOptions(reader);
  const routine = { kind, args, returns, isSet, isTable, language, body, isStrict };
  return { kind: 'create-routine', name, routine, replaces };
}

/** What stands behind the head of a function, in any order. */
function readOptions(reader: TokenReader) {
  let body: string | undefined = undefined;
  let language: string = '';
  let isStrict: boolean = false;
  while (reader.peek().kind !== 'end' && !reader.isMark(';')) {
    if (reader.skip('as')) {
      body = reader.string();
      if (reader.skipMark(',')) throw notSimulated('functions written in C');
    } else if (reader.skip('language')) {
      const token = reader.take();
      language = (token.kind === 'string' ? token.text : token.name).toLowerCase();
    } else if (reader.skip('strict') || reader.skip('returns', 'null', 'on', 'null', 'input'))
      isStrict = true;
    else if (reader.skip('called', 'on', 'null', 'input')) continue;
    else if (reader.skip('return')) {
      const [, text] = reader.textOf(readExpression);
      [body, language] = [`SELECT ${text}`, language === '' ? 'sql' : language];
    } else if (reader.isWord('begin')) throw notSimulated('BEGIN ATOMIC');
    else if (reader.skip('set')) {
      reader.label();
      if (!reader.skip('from', 'current')) {
        if (!reader.skipMark('=')) reader.expect('to');
        reader.list(() => reader.take());
      }
    } else if (reader.choose('cost', 'rows') !== undefined) reader.number();
    else if (reader.choose(...PLAIN) === undefined) reader.fail();
    else reader.choose('definer', 'invoker', 'safe', 'unsafe', 'restricted');
  }
  if (body === undefined) throw said('42P13', 'no function body specified');
  if (language === '') throw said('42P13', 'no language specified');
  return { body, language, isStrict };
}
const PLAIN = [
  'immutable',
  'stable',
  'volatile',
  'leakproof',
  'security',
  'external',
  'parallel',
  'window',
];

export function readDropRoutine(reader: TokenReader, what: string): Statement {
  const isLax = reader.skip('if', 'exists');
  const names = reader.list((): RoutineName => {
    const name = reader.tableName();
    if (!reader.isMark('(')) return name;
    const args = reader.inParentheses(() => (reader.isMark(')') ? [] : reader.list(readArgument)));
    return { ...name, types: args.filter((arg) => arg.mode !== 'OUT').map((arg) => arg.type) };
  });
  reader.choose('cascade', 'restrict');
  return { kind: 'drop-routine', what, names, isLax };
}

/** ON DELETE TO pets WHERE old.id = 1 DO INSTEAD NOTHING */
export function readCreateRule(reader: TokenReader, replaces: boolean): Statement {
  const { name } = reader.name();
  reader.expect('as');
  reader.expect('on');
  const event = reader.choose('insert', 'update', 'delete')?.toUpperCase();
  if (event === undefined) throw notSimulated('rules for SELECT');
  reader.expect('to');
  const table = reader.tableName();
  const condition = reader.skip('where') ? reader.textOf(readExpression)[1] : undefined;
  reader.expect('do');
  const isInstead = reader.choose('instead', 'also') === 'instead';
  const text = reader.skip('nothing') ? '' : reader.rest().replace(/;\s*$/, '').trim();
  const actions = statementsIn(
    text.startsWith('(') && text.endsWith(')') ? text.slice(1, -1) : text,
  );
  // An insertion is there before what is done along with it.
  const when = event === 'INSERT' && !isInstead ? 'AFTER' : 'BEFORE';
  const rule: Trigger = {
    name,
    when,
    events: [event],
    columns: [],
    isRow: true,
    routine: '',
    args: [],
    ...(condition !== undefined && { condition }),
    rule: { actions, isInstead },
  };
  return { kind: 'create-rule', table, rule, replaces };
}

/** A semicolon within quotes ends nothing. */
const statementsIn = (text: string): string[] =>
  text
    .split(/;(?=(?:[^']*'[^']*')*[^']*$)/)
    .map((part) => part.trim())
    .filter((part) => part !== '');

export function readCreateTrigger(reader: TokenReader, replaces: boolean): Statement {
  const { name } = reader.name();
  const when = reader.skip('instead', 'of')
    ? 'INSTEAD OF'
    : reader.choose('before', 'after')?.toUpperCase();
  if (when === undefined) reader.fail();
  const events: string[] = [];
  let columns: readonly string[] = [];
  do {
    const event = reader.choose('insert', 'update', 'delete', 'truncate');
    if (event === undefined) reader.fail();
    events.push(event.toUpperCase());
    if (reader.skip('of')) columns = reader.list(() => reader.name().name);
  } while (reader.skip('or'));
  reader.expect('on');
  const table = reader.tableName();
  if (reader.isWord('referencing')) throw notSimulated('REFERENCING in a trigger');
  if (reader.isWord('deferrable') || reader.isWord('initially'))
    throw notSimulated('deferred triggers');
  let isRow = false;
  if (reader.skip('for')) {
    reader.skip('each');
    isRow = reader.skip('row');
    if (!isRow) reader.expect('statement');
  }
  const condition = reader.skip('when')
    ? reader.textOf(() => reader.inParentheses(readExpression))[1]
    : undefined;
  reader.expect('execute');
  if (reader.choose('function', 'procedure') === undefined) reader.fail();
  const routine = reader.tableName().name;
  const args = reader.inParentheses(() =>
    reader.isMark(')') ? [] : reader.list(() => reader.take().text),
  );
  const trigger: Trigger = {
    name,
    when: when as Trigger['when'],
    events,
    columns,
    isRow,
    routine,
    args,
    ...(condition !== undefined && { condition }),
  };
  return { kind: 'create-trigger', table, trigger, replaces };
}

export function readCall(reader: TokenReader): Statement {
  const call = readExpression(reader) as Call;
  if (call.op !== 'call') reader.fail();
  return { kind: 'call', call };
}

export function readDo(reader: TokenReader): Statement {
  let language = reader.skip('language') ? reader.label().name : 'plpgsql';
  const body = reader.string();
  if (reader.skip('language')) language = reader.label().name;
  return { kind: 'do', body, language };
}
