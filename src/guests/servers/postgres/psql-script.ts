/**
 * How psql cuts what it reads into statements and commands of its own: a semicolon ends a statement, a
 * backslash outside of quotes begins a command, which goes to the end of its line or to the next one.
 */
import type { SqlErrorKind } from '../sql/errors.ts';
import { readLexeme } from '../sql/lexer.ts';

export type Piece =
  /** `isWhole`: up to its semicolon; else up to a command or the end. */
  | { readonly kind: 'statement'; readonly text: string; readonly end: number }
  | {
      readonly kind: 'command';
      /** What was typed before it. */
      readonly buffer: string;
      readonly name: string;
      readonly at: number;
    }
  | {
      readonly kind: 'open';
      readonly text: string;
      readonly why: SqlErrorKind | 'statement' | 'parenthesis';
    };

/** The next piece of a text from `begin` on. */
export function nextPiece(text: string, begin: number): Piece {
  let from = begin;
  while (/\s/.test(text[from] ?? '')) from++;
  let depth = 0;
  for (let at = from; at < text.length;) {
    if (text[at] === '\\') {
      const name = /^\\(?:[a-zA-Z_]+\+?|[!?;]|)/.exec(text.slice(at, at + 40))![0];
      return { kind: 'command', buffer: text.slice(from, at), name, at: at + name.length };
    }
    const { end, token, open } = readLexeme(text, at, 'postgres');
    if (open !== undefined) return { kind: 'open', text: text.slice(from), why: open };
    if (token?.kind === 'mark') {
      if (token.text === '(') depth++;
      else if (token.text === ')') depth = Math.max(0, depth - 1);
      else if (token.text === ';' && depth === 0)
        return { kind: 'statement', text: text.slice(from, end), end };
    }
    at = end;
  }
  return { kind: 'open', text: text.slice(from), why: depth > 0 ? 'parenthesis' : 'statement' };
}

export interface Arguments {
  readonly args: readonly string[];
  readonly end: number;
}

/** Blanks of ASCII alone: others are letters. */
const isBlank = (letter: string | undefined) =>
  letter !== undefined && ' \t\n\v\f\r'.includes(letter);

/** The arguments of a command: words, in quotes if need be, up to the end of the line. */
export function readArguments(
  text: string,
  begin: number,
  variables: Readonly<Record<string, string>>,
): Arguments {
  const args: string[] = [];
  let at = begin;
  for (;;) {
    while (text[at] !== '\n' && isBlank(text[at])) at++;
    const letter = text[at];
    if (letter === undefined || letter === '\n' || letter === '\\') return { args, end: at };
    let done = '';
    let word = '';
    for (; at < text.length && !isBlank(text[at]) && text[at] !== '\\'; at++) {
      const [value, , own] = /^:(['"])(\w+)\1/.exec(text.slice(at, at + 80)) ?? [];
      if (value !== undefined && Object.hasOwn(variables, own!)) {
        done += interpolated(word, variables) + interpolated(value, variables);
        word = '';
        at += value.length - 1;
        continue;
      }
      const quote = text[at]!;
      if (quote !== "'" && quote !== '"') {
        word += quote;
        continue;
      }
      // Double quotes are part of the argument: they say that it is a name.
      const mark = quote === '"' ? quote : '';
      word += mark;
      for (at++; at < text.length && text[at] !== quote && text[at] !== '\n'; at++) {
        const isEscape = text[at] === '\\' && quote === "'";
        word += isEscape ? unescaped(text[++at] ?? '') : text[at];
      }
      word += mark;
    }
    args.push(done + interpolated(word, variables));
  }
}

const unescaped = (letter: string) => ({ n: '\n', t: '\t', r: '\r' })[letter] ?? letter;

/** The rest of the line, for commands that take it as it is. */
export function restOfLine(
  text: string,
  at: number,
): { readonly line: string; readonly end: number } {
  const end = text.indexOf('\n', at);
  return {
    line: text.slice(at, end < 0 ? text.length : end).trim(),
    end: end < 0 ? text.length : end,
  };
}

/** Puts the values of variables in the place of `:name`, `:'name'` and `:"name"`. */
export function interpolated(text: string, variables: Readonly<Record<string, string>>): string {
  if (!text.includes(':') || Object.keys(variables).length === 0) return text;
  let result = '';
  for (let at = 0; at < text.length;) {
    const found =
      text[at] === ':' && text[at - 1] !== ':'
        ? /^:(?:(\w+)|'(\w+)'|"(\w+)")/.exec(text.slice(at, at + 80))
        : null;
    const name = found?.[1] ?? found?.[2] ?? found?.[3] ?? '';
    if (found && Object.hasOwn(variables, name)) {
      const value = variables[name]!;
      result +=
        found[2] !== undefined
          ? `'${value.replaceAll("'", "''")}'`
          : found[3] !== undefined
            ? `"${value}"`
            : value;
      at += found[0].length;
      continue;
    }
    const { end } = readLexeme(text, at, 'postgres');
    result += text.slice(at, end);
    at = end;
  }
  return result;
}
