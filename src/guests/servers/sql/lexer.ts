/**
 * The words of SQL. PostgreSQL, MySQL and SQLite cut a text into words in ways of their own; whatever the text is,
 * the result is a list of them. What a server refuses while it reads is a word, too, and refused when its
 * turn comes.
 */
import type { Dialect, Lexeme, Token } from './lexeme.ts';
import { mysqlToken } from './mysql-lexer.ts';
import { postgresToken } from './postgres-lexer.ts';
import { sqliteToken } from './sqlite-lexer.ts';

export function readLexeme(text: string, at: number, dialect: Dialect): Lexeme {
  if (dialect === 'sqlite') return sqliteToken(text, at);
  return dialect === 'postgres' ? postgresToken(text, at) : mysqlToken(text, at);
}

export function tokensOf(text: string, dialect: Dialect): Token[] {
  const tokens: Token[] = [];
  for (let at = 0; at < text.length;) {
    const { end, token } = readLexeme(text, at, dialect);
    if (token) tokens.push({ ...token, at, raw: text.slice(at, end) });
    at = end;
  }
  tokens.push({ kind: 'end', text: '', name: '', at: text.length, raw: '' });
  return tokens;
}

const isTrigger = (words: readonly string[]) =>
  words[0] === 'create' && words.slice(1, 3).includes('trigger');

/** A statement of a text, and where it begins there. */
export interface Part {
  readonly text: string;
  readonly at: number;
}

/** Each up to its semicolon, without parts that are blank. SQLite's triggers hold statements up to their END. */
export function splitStatements(text: string, dialect: Dialect): Part[] {
  const parts: Part[] = [];
  let from = 0;
  let isEmpty = true;
  let words: string[] = [];
  const end = (at: number) => {
    if (!isEmpty) parts.push({ text: text.slice(from, at), at: from });
    isEmpty = true;
  };
  for (let at = 0; at < text.length;) {
    const next = readLexeme(text, at, dialect);
    if (dialect === 'sqlite' && next.token) words.push(next.token.text);
    const isInside = isTrigger(words) && words.at(-2) !== 'end';
    if (next.token?.kind === 'mark' && next.token.text === ';' && !isInside) {
      words = [];
      end(next.end);
      from = next.end;
    } else if (next.token) isEmpty = false;
    at = next.end;
  }
  end(text.length);
  return parts;
}
