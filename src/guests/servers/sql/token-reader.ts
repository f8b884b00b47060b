/** Goes along the words of a statement. */
import { Nesting } from '../../../lib/base/index.ts';
import { SqlError, notSimulated, type SqlErrorKind } from './errors.ts';
import { RESERVED, UNREAD, UNREAD_PAIRS } from './keywords.ts';
import type { Dialect, Token } from './lexeme.ts';
import { tokensOf } from './lexer.ts';
import type { Expression, Named, Of, Order, Query, TableName, Window } from './statements.ts';

/** Levels of parentheses and of what else holds itself. */
const DEPTH_MAX = 200;

/** Expressions hold queries and queries expressions: what reads one of them finds the other here. */
export interface Grammar {
  readonly expression: (reader: TokenReader) => Expression;
  /** Without comparisons. */
  readonly operand: (reader: TokenReader) => Expression;
  readonly query: (reader: TokenReader) => Query;
  readonly orders: (reader: TokenReader) => Order[];
  readonly window: (reader: TokenReader) => Window;
  readonly change: (reader: TokenReader) => Of<'insert' | 'update' | 'delete'>;
}

export class TokenReader {
  private readonly text: string;
  readonly dialect: Dialect;
  readonly grammar: Grammar;
  private readonly tokens: readonly Token[];
  private at = 0;
  private readonly nesting = new Nesting(DEPTH_MAX, () => new SqlError('too-deep', ''));

  constructor(text: string, dialect: Dialect, grammar: Grammar) {
    this.text = text;
    this.dialect = dialect;
    this.grammar = grammar;
    this.tokens = tokensOf(text, dialect);
  }

  /** What a server cannot read is refused when its turn comes. */
  peek(ahead = 0): Token {
    const token = this.tokens[Math.min(this.at + ahead, this.tokens.length - 1)]!;
    if (token.kind === 'fault')
      throw new SqlError(token.text as SqlErrorKind, token.raw, { at: token.at });
    return token;
  }

  take(): Token {
    const token = this.peek();
    if (token.kind !== 'end') this.at++;
    return token;
  }

  isWord(word: string, ahead = 0): boolean {
    const token = this.peek(ahead);
    return token.kind === 'word' && token.text === word;
  }

  isMark(mark: string, ahead = 0): boolean {
    const token = this.peek(ahead);
    return token.kind === 'mark' && token.text === mark;
  }

  /** Goes over these words if they are next. */
  skip(...words: readonly string[]): boolean {
    const isNext = words.every((word, i) => this.isWord(word, i));
    if (isNext) this.at += words.length;
    return isNext;
  }

  /** Whether a query stands here, perhaps in parentheses of its own. */
  startsQuery(): boolean {
    let ahead = 0;
    while (ahead < DEPTH_MAX && this.isMark('(', ahead)) ahead++;
    return ['select', 'with', 'values', 'table'].some((word) => this.isWord(word, ahead));
  }

  /** The one of these words that is next. */
  choose<const W extends string>(...words: readonly W[]): W | undefined {
    return words.find((word) => this.skip(word));
  }

  skipMark(mark: string): boolean {
    const isNext = this.isMark(mark);
    if (isNext) this.at++;
    return isNext;
  }

  expect(...words: readonly string[]): void {
    for (const word of words) if (!this.skip(word)) this.fail();
  }

  expectMark(mark: string): void {
    if (!this.skipMark(mark)) this.fail();
  }

  expectEnd(): void {
    if (this.peek().kind !== 'end') this.fail();
  }

  /** Whether a name stands here that is no word of SQL. */
  isName(ahead = 0): boolean {
    const token = this.peek(ahead);
    if (token.kind === 'name') return true;
    return token.kind === 'word' && !RESERVED[this.dialect].has(token.text);
  }

  name(): Named {
    if (!this.isName()) this.fail();
    const { name, at } = this.take();
    return { name, at };
  }

  /** Behind AS and behind a dot any word is a name; MySQL takes strings as well. */
  label(): Named {
    const token = this.take();
    const isLabel =
      token.kind === 'name' ||
      token.kind === 'word' ||
      (token.kind === 'string' && this.dialect !== 'postgres');
    if (!isLabel) this.fail(token);
    return { name: token.name, at: token.at };
  }

  /** `table` or `schema.table`; PostgreSQL's `public` is where everything is anyway. */
  tableName(): TableName {
    const first = this.name();
    if (!this.skipMark('.')) return first;
    const second = this.label();
    const { name: schema, at } = first;
    if (this.dialect === 'sqlite' && schema.toLowerCase() === 'main')
      return { name: second.name, at };
    return this.dialect === 'postgres' && (schema === 'public' || schema === 'pg_catalog')
      ? { name: second.name, at }
      : { name: second.name, schema, at };
  }

  list<T>(read: (reader: TokenReader) => T): T[] {
    const items = [read(this)];
    while (this.skipMark(',')) items.push(read(this));
    return items;
  }

  inParentheses<T>(read: (reader: TokenReader) => T): T {
    this.expectMark('(');
    const value = read(this);
    this.expectMark(')');
    return value;
  }

  names(): Named[] {
    return this.inParentheses(() => this.list(() => this.name()));
  }

  /** Reads something that may hold itself. */
  nested<T>(read: (reader: TokenReader) => T): T {
    return this.nesting.within(() => read(this));
  }

  /** The text that is read meanwhile. */
  textOf<T>(read: (reader: TokenReader) => T): readonly [value: T, text: string] {
    const from = this.peek().at;
    const value = read(this);
    return [value, this.text.slice(from, this.peek().at).trim()];
  }

  rawFrom(at: number): string {
    const last = this.tokens[this.at - 1]!;
    return this.text.slice(at, last.at + last.raw.length);
  }

  /** Goes over all words up to the end, or up to a mark that stands outside of parentheses. */
  rest(mark?: string): string {
    const from = this.peek().at;
    for (let depth = 0; this.peek().kind !== 'end'; this.at++) {
      if (mark !== undefined && depth === 0 && this.isMark(mark)) break;
      if (this.isMark('(')) depth++;
      else if (this.isMark(')')) depth--;
      if (depth < 0) break;
    }
    return this.text.slice(from, this.peek().at).trim();
  }

  number(): number {
    const isMinus = this.skipMark('-');
    const token = this.take();
    if (token.kind !== 'number') this.fail(token);
    return isMinus ? -Number(token.text) : Number(token.text);
  }

  string(): string {
    const token = this.take();
    if (token.kind !== 'string') this.fail(token);
    return token.text;
  }

  /** A word that the real server knows is no mistake, even if nothing here reads it. */
  fail(token = this.peek()): never {
    if (token.kind === 'word' && UNREAD[this.dialect].has(token.text))
      throw notSimulated(`${token.raw.toUpperCase()} here`);
    const at = this.tokens.indexOf(token);
    for (const from of at < 0 ? [] : [at - 1, at]) {
      const pair = this.tokens.slice(Math.max(0, from), from + 2);
      const words = pair.map(({ kind, text }) => (kind === 'string' ? "''" : text)).join(' ');
      if (UNREAD_PAIRS[this.dialect].test(words)) throw notSimulated(`${words.toUpperCase()} here`);
    }
    throw new SqlError('syntax', token.raw, { at: token.at });
  }
}
