/** Expressions, by how strongly their operators bind. */
import { wordTable } from '../../../lib/base/index.ts';
import { notSimulated } from './errors.ts';
import { RESERVED } from './keywords.ts';
import { readPrimary } from './primary-parser.ts';
import type { Expression } from './statements.ts';
import type { TokenReader } from './token-reader.ts';
import { readType } from './type-reader.ts';

/** From weak to strong. */
const LEVEL = {
  or: 1,
  xor: 2,
  and: 3,
  not: 4,
  is: 5,
  compare: 6,
  match: 7,
  other: 8,
  sum: 9,
  product: 10,
  power: 11,
  sign: 12,
} as const;

const COMPARISONS = new Set(['=', '<>', '<', '>', '<=', '>=', '<=>']);
const SUMS = new Set(['+', '-']);
const PRODUCTS = new Set(['*', '/', '%']);
const MYSQL_WORDS: Readonly<Record<string, string>> = wordTable({ '||': 'or', '&&': 'and' });

export function readExpression(reader: TokenReader): Expression {
  return reader.nested(() => readFrom(reader, LEVEL.or));
}

export const readBareOperand = (reader: TokenReader): Expression =>
  readOperand(reader, LEVEL.other);

/** Expressions without AND: what BETWEEN stands between. */
const readOperand = (reader: TokenReader, level: number) =>
  reader.nested(() => readFrom(reader, level));

interface Sign {
  readonly operator: string;
  readonly level: number;
}

function readFrom(reader: TokenReader, least: number): Expression {
  let left = readSigned(reader);
  for (let sign = nextSign(reader); sign && sign.level >= least; sign = nextSign(reader)) {
    const { at } = reader.peek();
    const { operator, level } = sign;
    if (level === LEVEL.is || level === LEVEL.match) {
      left = readTest(reader, left, at);
      continue;
    }
    reader.take();
    const some = level === LEVEL.compare ? reader.choose('any', 'some', 'all') : undefined;
    if (some !== undefined) {
      left = readQuantified(reader, left, operator, some === 'all' ? 'all' : 'any', at);
      continue;
    }
    const right = readOperand(reader, level + 1);
    const isList = operator === 'and' || operator === 'or';
    // A list is told by its place from one that stood in parentheses.
    if (isList && left.op === 'operator' && left.operator === operator && left.at < 0)
      (left.args as Expression[]).push(right);
    else left = { op: 'operator', operator, args: [left, right], at: isList ? -1 : at };
  }
  return left;
}

function nextSign(reader: TokenReader): Sign | undefined {
  const { kind, text } = reader.peek();
  const isMysql = reader.dialect === 'mysql';
  if (kind === 'word') return wordSign(reader, text);
  if (kind !== 'mark') return undefined;
  const word = isMysql ? MYSQL_WORDS[text] : undefined;
  if (word !== undefined) return { operator: word, level: word === 'or' ? LEVEL.or : LEVEL.and };
  if (COMPARISONS.has(text)) return { operator: text, level: LEVEL.compare };
  if (SUMS.has(text)) return { operator: text, level: LEVEL.sum };
  if (PRODUCTS.has(text)) return { operator: text, level: LEVEL.product };
  if (text === '^') return { operator: text, level: LEVEL.power };
  if (/^[-+*/<>=~!@#%^&|`?]+$/.test(text)) return { operator: text, level: LEVEL.other };
  return undefined;
}

function wordSign(reader: TokenReader, text: string): Sign | undefined {
  const isMysql = reader.dialect === 'mysql';
  if (text === 'or' || text === 'and') return { operator: text, level: LEVEL[text] };
  if (isMysql && text === 'xor') return { operator: text, level: LEVEL.xor };
  if (isMysql && (text === 'div' || text === 'mod'))
    return { operator: text === 'mod' ? '%' : text, level: LEVEL.product };
  if (text === 'is' || (!isMysql && /^(isnull|notnull)$/.test(text)))
    return { operator: text, level: LEVEL.is };
  const test = text === 'not' ? reader.peek(1).text : text;
  const isTest =
    /^(in|like|between|ilike|similar|regexp|rlike)$/.test(test) ||
    (reader.dialect === 'sqlite' && test === 'glob');
  return isTest ? { operator: test, level: LEVEL.match } : undefined;
}

const negated = (isNot: boolean, operand: Expression, at: number): Expression =>
  isNot ? { op: 'operator', operator: 'not', args: [operand], at } : operand;

/** IS, IN, LIKE, BETWEEN and their like. */
function readTest(reader: TokenReader, left: Expression, at: number): Expression {
  const test = (operator: string, ...more: Expression[]): Expression => ({
    op: 'operator',
    operator,
    args: [left, ...more],
    at,
  });
  if (reader.skip('isnull')) return test('is null');
  if (reader.skip('notnull')) return negated(true, test('is null'), at);
  if (reader.skip('is')) {
    const isNot = reader.skip('not');
    if (reader.skip('distinct', 'from'))
      return negated(isNot, test('is distinct', readOperand(reader, LEVEL.match)), at);
    if (reader.skip('json')) {
      const kind = reader.choose('object', 'array', 'scalar', 'value');
      if (kind === undefined) reader.fail();
      throw notSimulated('IS JSON');
    }
    const what = reader.choose('null', 'true', 'false', 'unknown');
    // SQLite's IS stands between any two values.
    if (what === undefined && reader.dialect === 'sqlite')
      return negated(!isNot, test('is distinct', readOperand(reader, LEVEL.match)), at);
    if (what === undefined) reader.fail();
    return negated(isNot, test(what === 'unknown' ? 'is null' : `is ${what}`), at);
  }
  const isNot = reader.skip('not');
  if (reader.skip('in')) return negated(isNot, readIn(reader, left, at), at);
  if (reader.skip('between')) {
    const isEither = reader.skip('symmetric');
    if (!isEither) reader.skip('asymmetric');
    const low = readOperand(reader, LEVEL.other);
    reader.expect('and');
    const high = readOperand(reader, LEVEL.other);
    if (!isEither) return negated(isNot, test('between', low, high), at);
    const ends = (name: string): Expression => ({
      op: 'call',
      name,
      args: [low, high],
      ...PLAIN,
      at,
    });
    return negated(isNot, test('between', ends('least'), ends('greatest')), at);
  }
  const word = reader.choose('like', 'ilike', 'regexp', 'rlike', 'similar', 'glob');
  if (word === undefined) reader.fail();
  if (word === 'similar') reader.expect('to');
  const pattern = readOperand(reader, LEVEL.other);
  const escape = reader.skip('escape') ? [readOperand(reader, LEVEL.other)] : [];
  return negated(isNot, test(word === 'rlike' ? 'regexp' : word, pattern, ...escape), at);
}

function readIn(reader: TokenReader, operand: Expression, at: number): Expression {
  return reader.inParentheses((): Expression => {
    if (reader.startsQuery())
      return {
        op: 'query',
        use: 'any',
        operator: '=',
        operand,
        query: reader.grammar.query(reader),
        at,
      };
    return { op: 'in', operand, list: reader.list(readExpression) };
  });
}

function readQuantified(
  reader: TokenReader,
  operand: Expression,
  operator: string,
  use: 'any' | 'all',
  at: number,
): Expression {
  return reader.inParentheses((): Expression => {
    if (reader.startsQuery())
      return { op: 'query', use, operator, operand, query: reader.grammar.query(reader), at };
    const list = readExpression(reader);
    return { op: 'operator', operator: `${operator} ${use}`, args: [operand, list], at };
  });
}

/** What stands before a value, and behind it. */
function readSigned(reader: TokenReader): Expression {
  const { at, kind, text } = reader.peek();
  if (reader.skip('not')) {
    const operand = readOperand(reader, LEVEL.not);
    return { op: 'operator', operator: 'not', args: [operand], at };
  }
  if (kind === 'mark' && /^[-+~!@|/]+$/.test(text)) {
    reader.take();
    const operand = readOperand(reader, LEVEL.sign);
    // A number keeps its sign: -5 is one value.
    if (text === '-' && operand.op === 'value' && typeof operand.value === 'number')
      return { ...operand, value: -operand.value, at };
    const isNot = text === '!' && reader.dialect === 'mysql';
    return { op: 'operator', operator: isNot ? 'not' : text, args: [operand], at };
  }
  return readSuffixes(reader, readPrimary(reader));
}

function readSuffixes(reader: TokenReader, begin: Expression): Expression {
  let value = begin;
  for (;;) {
    const { at } = reader.peek();
    if (reader.skipMark('::'))
      value = { op: 'cast', operand: value, type: readType(reader).type, at };
    else if (reader.skipMark('[')) {
      value = readIndex(reader, value);
    } else if (reader.skip('collate')) {
      const collation = reader.label().name;
      const name: Expression = { op: 'value', value: collation, type: 'text', at };
      value = { op: 'call', name: 'collate', args: [value, name], ...PLAIN, at };
    } else if (reader.skip('at', 'time', 'zone')) {
      const zone = readOperand(reader, LEVEL.sign);
      value = { op: 'call', name: 'timezone', args: [zone, value], ...PLAIN, at };
    } else if (value.op !== 'column' && reader.isMark('.') && !reader.isMark('*', 1)) {
      reader.take();
      value = { op: 'field', operand: value, name: reader.label().name, at };
    } else return value;
  }
}

const PLAIN = { isStar: false, isDistinct: false } as const;

/** `[2]`, `[1:2]`, `[:2]` */
function readIndex(reader: TokenReader, operand: Expression): Expression {
  const from = reader.isMark(':') ? undefined : readExpression(reader);
  if (!reader.skipMark(':')) {
    reader.expectMark(']');
    return { op: 'element', operand, index: from! };
  }
  const to = reader.isMark(']') ? undefined : readExpression(reader);
  reader.expectMark(']');
  return { op: 'slice', operand, ...(from && { from }), ...(to && { to }) };
}

/** Whether an alias without AS may stand here. */
export function startsAlias(reader: TokenReader): boolean {
  const { kind, text } = reader.peek();
  if (kind === 'name') return true;
  if (kind === 'string') return reader.dialect !== 'postgres';
  return kind === 'word' && !RESERVED[reader.dialect].has(text) && !NO_LABEL.has(text);
}
const NO_LABEL = new Set(
  'over filter within without precision varying year month day hour minute second set lock'.split(
    ' ',
  ),
);
