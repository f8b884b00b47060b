/** Words of SQL and the blank space between them. */
import type { SqlErrorKind } from './errors.ts';

export type Dialect = 'postgres' | 'mysql' | 'sqlite';

export interface Token {
  readonly kind: 'word' | 'name' | 'string' | 'number' | 'mark' | 'variable' | 'fault' | 'end';
  /** A word in lower case; a string without its quotes; of a fault its kind. */
  readonly text: string;
  /** What it means where it is a name. */
  readonly name: string;
  /** Where it stands, and as it was written. */
  readonly at: number;
  readonly raw: string;
}

/** A word, or blank space and comments, and where the next one begins. */
export interface Lexeme {
  readonly end: number;
  readonly token?: Omit<Token, 'at' | 'raw'>;
  /** What was left open at the end of the text. */
  readonly open?: SqlErrorKind;
}

export const lexeme = (kind: Token['kind'], end: number, text: string, name = text): Lexeme => ({
  end,
  token: { kind, text, name },
});

/** Something without an end: the rest of the text belongs to it. */
export const openLexeme = (text: string, open: SqlErrorKind): Lexeme => ({
  ...lexeme('fault', text.length, open),
  open,
});

/** The match of a sticky expression at a place. */
export function matchAt(pattern: RegExp, text: string, at: number): string | undefined {
  pattern.lastIndex = at;
  return pattern.exec(text)?.[0];
}

/** Behind the quote that ends what begins here; -1 without one. A doubled quote is one of the text. */
export function quoteEnd(text: string, begin: number, hasEscapes: boolean): number {
  const quote = text[begin];
  for (let at = begin + 1; at < text.length; at++) {
    if (hasEscapes && text[at] === '\\') at++;
    else if (text[at] !== quote) continue;
    else if (text[at + 1] === quote) at++;
    else return at + 1;
  }
  return -1;
}
