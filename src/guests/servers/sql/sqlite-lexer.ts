/** The words of SQLite's SQL, as its tokenizer (tokenize.c) reads them. */
import { lexeme, matchAt, quoteEnd, type Lexeme } from './lexeme.ts';
import { blobOf } from './sqlite-values.ts';

const BLANK = /(?:[ \t\n\f\r]+|--[^\n]*)+/y;
const NUMBER = /0x[0-9a-f]+|(?:\d+(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?/iy;
const WORD = /[A-Za-z_\u0080-\uffff][\w$\u0080-\uffff]*/y;
const BLOB = /x'((?:[0-9a-f]{2})*)'/iy;
const PARAMETER = /\?\d*|[:@$][\w$\u0080-\uffff]+/y;
const MARK = /->>|->|\|\||<<|>>|<>|!=|==|<=|>=|[-+*/%=<>&|~(),;.]/y;

export function sqliteToken(text: string, at: number): Lexeme {
  const blank = matchAt(BLANK, text, at);
  if (blank !== undefined) return { end: at + blank.length };
  if (text.startsWith('/*', at)) {
    // A comment that nobody ends goes on to the end of the text.
    const end = text.indexOf('*/', at + 2);
    return { end: end < 0 ? text.length : end + 2 };
  }
  const letter = text[at]!;
  if (letter === "'" || letter === '"' || letter === '`') {
    const end = quoteEnd(text, at, false);
    if (end < 0) return lexeme('fault', text.length, 'open-string');
    const value = text.slice(at + 1, end - 1).replaceAll(letter + letter, letter);
    return lexeme(letter === "'" ? 'string' : 'name', end, value);
  }
  if (letter === '[') {
    const end = text.indexOf(']', at);
    if (end < 0) return lexeme('fault', text.length, 'open-string');
    return lexeme('name', end + 1, text.slice(at + 1, end));
  }
  const blob = matchAt(BLOB, text, at);
  if (blob !== undefined) {
    const bytes = blob.slice(2, -1).match(/../g) ?? [];
    return lexeme('string', at + blob.length, blobOf(bytes.map((pair) => parseInt(pair, 16))));
  }
  return wordOrSign(text, at);
}

function wordOrSign(text: string, at: number): Lexeme {
  const word = matchAt(WORD, text, at);
  if (word !== undefined) return lexeme('word', at + word.length, word.toLowerCase(), word);
  const number = matchAt(NUMBER, text, at);
  if (number !== undefined) {
    const junk = matchAt(WORD, text, at + number.length);
    if (junk !== undefined) return lexeme('fault', at + number.length + junk.length, 'number-junk');
    const value = /^0x/i.test(number) ? String(Number(number)) : number;
    return lexeme('number', at + number.length, value);
  }
  const parameter = matchAt(PARAMETER, text, at);
  if (parameter !== undefined) {
    // A question mark is told from others by its place.
    const name = parameter === '?' ? `?@${at}` : parameter;
    return lexeme('variable', at + parameter.length, name);
  }
  const mark = matchAt(MARK, text, at);
  if (mark === undefined) return lexeme('fault', at + 1, 'open-string');
  const usual = mark === '==' ? '=' : mark === '!=' ? '<>' : mark;
  return lexeme('mark', at + mark.length, usual);
}
