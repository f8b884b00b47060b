/** What expressions are made of: values, columns, calls, CASE, queries in parentheses. */
import { wordTable } from '../../../lib/base/index.ts';
import { notSimulated } from './errors.ts';
import { RESERVED } from './keywords.ts';
import type { Call, Expression } from './statements.ts';
import type { TokenReader } from './token-reader.ts';
import { isTypeWord, readType } from './type-reader.ts';

const readExpression = (reader: TokenReader) => reader.grammar.expression(reader);
const readQuery = (reader: TokenReader) => reader.grammar.query(reader);
const readOrders = (reader: TokenReader) => reader.grammar.orders(reader);

const CONSTANTS: Readonly<Record<string, boolean | null>> = wordTable({
  null: null,
  true: true,
  false: false,
});
/** Functions that stand without parentheses. */
const BARE = new Set(
  (
    'current_timestamp current_date current_time current_user session_user user current_role current_catalog ' +
    'current_schema localtimestamp localtime utc_timestamp utc_date'
  ).split(' '),
);
/** Reserved words that are functions, too. */
const FUNCTION_WORDS = new Set(
  'left right if mod repeat replace insert database schema values char interval convert truncate'.split(
    ' ',
  ),
);

export function readPrimary(reader: TokenReader): Expression {
  const { kind, text, at } = reader.peek();
  if (reader.skipMark('(')) return readParentheses(reader, at);
  if (kind === 'string') return literal(reader.take().text, 'unknown', at);
  if (kind === 'number') {
    const own = number(reader.take().text, at);
    if (reader.dialect === 'sqlite' && isLarge(text))
      return { op: 'value', value: text, type: 'bigint', at };
    const isReal = reader.dialect === 'sqlite' && own.op === 'value' && own.type === 'numeric';
    return isReal ? { ...own, value: Number(text), type: 'double precision' } : own;
  }
  if (kind === 'variable') {
    reader.take();
    if (!reader.skipMark(':=')) return { op: 'variable', name: text, at };
    return { op: 'assign', name: text, value: readExpression(reader), at };
  }
  if (reader.isMark('*')) reader.fail();
  if (kind !== 'word' && kind !== 'name') reader.fail();
  return kind === 'word' ? readWord(reader, text, at) : readName(reader);
}

const literal = (value: string | boolean | null, type: string, at: number): Expression => ({
  op: 'value',
  value,
  type,
  at,
});

function number(text: string, at: number): Expression {
  const value = Number(text);
  if (/^\d+$/.test(text) && value <= 2 ** 31 - 1)
    return { op: 'value', value, type: 'integer', at };
  if (/^\d+$/.test(text) && value < 2 ** 63) {
    const own = Number.isSafeInteger(value) ? value : text;
    return { op: 'value', value: own, type: 'bigint', at };
  }
  const isFraction = /e/i.test(text) || !/^[\d.]+$/.test(text);
  return {
    op: 'value',
    value: isFraction ? plainDigits(text) : text.replace(/^\./, '0.'),
    type: 'numeric',
    at,
  };
}

/** Whole, and too large for the host's numbers but not for 64 bits. */
const isLarge = (text: string) =>
  /^\d{16,19}$/.test(text) && BigInt(text) < 2n ** 63n && !Number.isSafeInteger(Number(text));

/** `1.5e3` is 1500. */
function plainDigits(text: string): string {
  const [digits = '', power = '0'] = text.toLowerCase().split('e');
  const [whole = '', fraction = ''] = digits.split('.');
  const places = fraction.length - Math.max(-1000, Math.min(1000, Number(power)));
  const all = (whole + fraction).padStart(places + 1, '0');
  if (places <= 0) return all.replace(/^0+(?=\d)/, '') + '0'.repeat(-places);
  const point = all.length - places;
  return `${all.slice(0, point).replace(/^0+(?=\d)/, '') || '0'}.${all.slice(point)}`;
}

function readParentheses(reader: TokenReader, at: number): Expression {
  if (reader.startsQuery()) {
    const query = readQuery(reader);
    reader.expectMark(')');
    return { op: 'query', use: 'value', query, at };
  }
  const inner = readExpression(reader);
  if (reader.skipMark(',')) {
    const items = [inner, ...reader.list(readExpression)];
    reader.expectMark(')');
    return { op: 'row', items, at };
  }
  reader.expectMark(')');
  // What stood in parentheses is no longer a list that goes on.
  return inner.op === 'operator' && inner.at < 0 ? { ...inner, at } : inner;
}

function readWord(reader: TokenReader, word: string, at: number): Expression {
  const { dialect } = reader;
  const isCall = reader.isMark('(', 1);
  if (Object.hasOwn(CONSTANTS, word)) {
    reader.take();
    return literal(CONSTANTS[word]!, word === 'null' ? 'unknown' : 'boolean', at);
  }
  if (reader.skip('default')) return { op: 'default', at };
  if (reader.skip('case')) return readCase(reader);
  if (reader.skip('cast')) return readCast(reader, at);
  if (reader.skip('interval')) return readInterval(reader, at);
  if (word === 'exists' && isCall) {
    reader.take();
    const query = reader.inParentheses(readQuery);
    return { op: 'query', use: 'exists', query, at };
  }
  if (dialect === 'postgres' && reader.skip('array')) return readArray(reader, at);
  if (dialect === 'mysql' && word === 'binary' && !isCall) throw notSimulated('BINARY');
  if (word === 'row' && isCall) {
    reader.take();
    const items = reader.inParentheses(() =>
      reader.isMark(')') ? [] : reader.list(readExpression),
    );
    return { op: 'row', items, at };
  }
  const isName = dialect !== 'postgres' && word === 'user';
  if (BARE.has(word) && !isCall && !isName) {
    reader.take();
    return { op: 'call', name: word, args: [], isStar: false, isDistinct: false, at };
  }
  const isTyped = isTypeWord(word) && reader.peek(1).kind === 'string';
  if (isTyped && (dialect === 'postgres' || /^(date|time|timestamp)$/.test(word))) {
    const { type } = readType(reader);
    return { op: 'cast', operand: literal(reader.string(), 'unknown', at), type, at };
  }
  if (isCall && (FUNCTION_WORDS.has(word) || BARE.has(word)))
    return readCall(reader, reader.take().text, at);
  if (RESERVED[dialect].has(word)) reader.fail();
  return readName(reader);
}

function readName(reader: TokenReader): Expression {
  const first = reader.take();
  const { name, at } = first;
  if (reader.isMark('(')) return readCall(reader, name.toLowerCase(), at);
  const isQuoted = reader.dialect === 'sqlite' && first.raw.startsWith('"');
  if (!reader.skipMark('.')) return { op: 'column', name, at, ...(isQuoted && { isQuoted }) };
  // `OLD.*` is the whole row, like `OLD`.
  if (reader.dialect === 'postgres' && reader.skipMark('*')) return { op: 'column', name, at };
  const second = reader.label();
  if (reader.isMark('(')) return readCall(reader, second.name.toLowerCase(), at);
  if (!reader.skipMark('.')) return { op: 'column', table: name, name: second.name, at };
  return { op: 'column', table: second.name, name: reader.label().name, at };
}

function readCase(reader: TokenReader): Expression {
  const operand = reader.isWord('when') ? undefined : readExpression(reader);
  const cases: (readonly [Expression, Expression])[] = [];
  while (reader.skip('when')) {
    const when = readExpression(reader);
    reader.expect('then');
    cases.push([when, readExpression(reader)]);
  }
  if (cases.length === 0) reader.fail();
  const otherwise = reader.skip('else') ? readExpression(reader) : undefined;
  reader.expect('end');
  return { op: 'case', cases, ...(operand && { operand }), ...(otherwise && { otherwise }) };
}

function readCast(reader: TokenReader, at: number): Expression {
  return reader.inParentheses((): Expression => {
    const operand = readExpression(reader);
    reader.expect('as');
    return { op: 'cast', operand, type: readCastType(reader), at };
  });
}

function readCastType(reader: TokenReader): string {
  const signed = reader.dialect === 'mysql' ? reader.choose('signed', 'unsigned') : undefined;
  // In a cast of MySQL, CHAR without a length is as long as it takes.
  if (reader.dialect === 'mysql' && reader.isWord('char') && reader.isMark(')', 1)) {
    reader.take();
    return 'text';
  }
  if (signed === undefined) return readType(reader).type;
  reader.choose('integer', 'int');
  return 'bigint';
}

const UNITS = /^(microsecond|second|minute|hour|day|week|month|quarter|year)s?$/;

/** `INTERVAL '1 day'`, or `INTERVAL 1 DAY` in MySQL. */
function readInterval(reader: TokenReader, at: number): Expression {
  if (reader.dialect === 'postgres') {
    const text = reader.string();
    const unit = UNITS.test(reader.peek().text) ? ` ${reader.take().text}` : '';
    return { op: 'cast', operand: literal(text + unit, 'unknown', at), type: 'interval', at };
  }
  const amount = readExpression(reader);
  const unit = reader.take();
  if (!UNITS.test(unit.text)) reader.fail(unit);
  const text: Expression = {
    op: 'call',
    name: 'concat',
    isStar: false,
    isDistinct: false,
    at,
    args: [amount, literal(` ${unit.text}`, 'text', at)],
  };
  return { op: 'cast', operand: text, type: 'interval', at };
}

function readArray(reader: TokenReader, at: number): Expression {
  if (reader.isMark('('))
    return { op: 'query', use: 'array', query: reader.inParentheses(readQuery), at };
  return readItems(reader);
}

/** Inside of an array, ARRAY may be left out. */
function readItems(reader: TokenReader): Expression {
  reader.expectMark('[');
  const read = (own: TokenReader) =>
    own.isMark('[') ? own.nested(readItems) : readExpression(own);
  const items = reader.isMark(']') ? [] : reader.list(read);
  reader.expectMark(']');
  return { op: 'array', items };
}

/** Functions whose arguments stand between words. */
const WORDY: Readonly<Record<string, readonly string[]>> = wordTable({
  extract: ['from'],
  substring: ['from', 'for'],
  substr: ['from', 'for'],
  convert: ['using'],
  overlay: ['placing', 'from', 'for'],
});

/** `position(a in b)`: IN stands between them. */
function readPosition(reader: TokenReader, call: Call): Expression {
  const first = reader.grammar.operand(reader);
  if (!reader.skipMark(',')) reader.expect('in');
  const second = readExpression(reader);
  reader.expectMark(')');
  return { ...call, args: [first, second] };
}

function readCall(reader: TokenReader, name: string, at: number): Expression {
  // These have a grammar of their own.
  if (reader.dialect === 'postgres' && /^xml(element|forest|parse|pi|root|serialize)$/.test(name))
    throw notSimulated(`the function ${name}`);
  reader.expectMark('(');
  const call: Call = { op: 'call', name, args: [], isStar: false, isDistinct: false, at };
  if (reader.skipMark(')')) return readOver(reader, call);
  if (reader.skipMark('*')) {
    reader.expectMark(')');
    return readOver(reader, { ...call, isStar: true });
  }
  if (name === 'trim') return readTrim(reader, call);
  if (name === 'position') return readPosition(reader, call);
  const isDistinct = reader.skip('distinct');
  if (!isDistinct) reader.skip('all');
  const names: (string | undefined)[] = [];
  const read = () => {
    const isNamed = reader.isMark('=>', 1) || reader.isMark(':=', 1);
    names.push(isNamed ? reader.name().name : undefined);
    if (isNamed) reader.take();
    reader.skip('variadic');
    return readExpression(reader);
  };
  if (name === 'convert' && reader.dialect === 'mysql') {
    const operand = read();
    if (reader.skipMark(',')) {
      const type = readCastType(reader);
      reader.expectMark(')');
      return { op: 'cast', operand, type, at };
    }
    reader.expect('using');
    reader.take();
    reader.expectMark(')');
    return operand;
  }
  const isUnit = name === 'extract' || /^timestamp(diff|add)$/.test(name);
  const args = [isUnit ? readUnit(reader) : read()];
  const between = Object.hasOwn(WORDY, name) ? WORDY[name]! : [];
  for (;;) {
    const word = reader.choose(...between);
    if (word === undefined && !reader.skipMark(',')) break;
    // `substring(x for 2)` begins at the first letter.
    if (word === 'for' && name.startsWith('substr') && args.length === 1)
      args.push({ op: 'value', value: 1, type: 'integer', at });
    args.push(read());
  }
  const orderBy = reader.skip('order', 'by') ? readOrders(reader) : undefined;
  if (reader.skip('separator'))
    args.push({ op: 'value', value: reader.string(), type: 'text', at });
  reader.expectMark(')');
  const hasNames = names.some((own) => own !== undefined);
  return readOver(reader, {
    ...call,
    args,
    isDistinct,
    // SQLite's `max(a, b)` is no aggregate.
    ...(reader.dialect === 'sqlite' && args.length > 1 && SEVERAL[name]),
    ...(orderBy && { orderBy }),
    ...(hasNames && { names }),
  });
}

const SEVERAL: Readonly<Record<string, { readonly name: string }>> = wordTable({
  max: { name: 'greatest' },
  min: { name: 'least' },
});

/** The field of `extract(year from x)` and the unit of `timestampdiff(day, a, b)` are words. */
function readUnit(reader: TokenReader): Expression {
  const token = reader.peek();
  if (token.kind !== 'word') return readExpression(reader);
  reader.take();
  return { op: 'value', value: token.text, type: 'text', at: token.at };
}

function readTrim(reader: TokenReader, call: Call): Expression {
  const side = reader.choose('leading', 'trailing', 'both');
  const name = side === 'leading' ? 'ltrim' : side === 'trailing' ? 'rtrim' : 'trim';
  const first = reader.isWord('from') ? undefined : readExpression(reader);
  const from = reader.skip('from') ? readExpression(reader) : undefined;
  const more = from === undefined && reader.skipMark(',') ? readExpression(reader) : undefined;
  reader.expectMark(')');
  const args = [from ?? first, from ? first : more].filter((arg) => arg !== undefined);
  return { ...call, name, args };
}

function readOver(reader: TokenReader, begun: Call): Expression {
  let call = begun;
  if (reader.skip('within', 'group')) {
    const orderBy = reader.inParentheses(() => {
      reader.expect('order', 'by');
      return readOrders(reader);
    });
    call = { ...call, orderBy, within: true };
  }
  if (reader.isWord('filter') && reader.isMark('(', 1)) {
    reader.take();
    const filter = reader.inParentheses(() => {
      reader.expect('where');
      return readExpression(reader);
    });
    call = { ...call, filter };
  }
  if (!reader.skip('over')) return call;
  if (reader.isMark('(')) return { ...call, over: reader.grammar.window(reader) };
  return { ...call, over: { base: reader.name(), partitionBy: [], orderBy: [] } };
}
