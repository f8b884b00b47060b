/** The words of PostgreSQL's SQL, as its scanner (scan.l) reads them. */
import { wordTable } from '../../../lib/base/index.ts';
import { lexeme, matchAt, openLexeme, quoteEnd, type Lexeme } from './lexeme.ts';

const BLANK = /(?:[ \t\n\r\f\v]+|--[^\n\r]*)+/y;
const WORD = /[A-Za-z_\u0080-\uffff][\w$\u0080-\uffff]*/y;
const NUMBER = /(?:\d+(?:\.(?!\.)\d*)?|\.\d+)(?:e[-+]?\d+)?/iy;
const PARAMETER = /\$\d+/y;
const DOLLAR = /\$(?:[A-Za-z_\u0080-\uffff][\w\u0080-\uffff]*)?\$/y;
const OPERATOR = /[-+*/<>=~!@#%^&|`?]+/y;
const FIXED = /::|\.\.|:=/y;

export function postgresToken(text: string, at: number): Lexeme {
  const blank = matchAt(BLANK, text, at);
  if (blank !== undefined) return { end: at + blank.length };
  if (text.startsWith('/*', at)) return comment(text, at);
  const letter = text[at]!;
  const prefix = /^(?:[bexn]|u&)(?=')/i.exec(text.slice(at, at + 3))?.[0];
  if (letter === "'" || prefix !== undefined) return string(text, at, (prefix ?? '').toLowerCase());
  if (letter === '"' || /^u&"/i.test(text.slice(at, at + 3))) return name(text, at);
  const word = matchAt(WORD, text, at);
  // Only ASCII letters are made small.
  if (word !== undefined)
    return lexeme(
      'word',
      at + word.length,
      word.replace(/[A-Z]+/g, (capitals) => capitals.toLowerCase()),
    );
  const number = matchAt(NUMBER, text, at);
  if (number !== undefined) {
    const junk = matchAt(WORD, text, at + number.length);
    return junk === undefined
      ? lexeme('number', at + number.length, number)
      : lexeme('fault', at + number.length + junk.length, 'number-junk');
  }
  return sign(text, at);
}

function sign(text: string, at: number): Lexeme {
  const parameter = matchAt(PARAMETER, text, at);
  if (parameter !== undefined) return lexeme('variable', at + parameter.length, parameter);
  const dollar = matchAt(DOLLAR, text, at);
  if (dollar !== undefined) {
    const end = text.indexOf(dollar, at + dollar.length);
    if (end < 0) return openLexeme(text, 'open-dollar');
    return lexeme('string', end + dollar.length, text.slice(at + dollar.length, end));
  }
  const fixed = matchAt(FIXED, text, at);
  if (fixed !== undefined) return lexeme('mark', at + fixed.length, fixed);
  const operator = matchAt(OPERATOR, text, at);
  if (operator === undefined) return lexeme('mark', at + 1, text[at]!);
  const alone = operatorAlone(operator);
  return lexeme('mark', at + alone.length, alone === '!=' ? '<>' : alone);
}

/** A comment ends an operator, and only unusual ones end in a sign. */
function operatorAlone(run: string): string {
  const comment = run.search(/--|\/\*/);
  let operator = comment > 0 ? run.slice(0, comment) : run;
  const isUnusual = /[~!@#%^&|`?]/.test(operator);
  while (!isUnusual && operator.length > 1 && /[-+]$/.test(operator))
    operator = operator.slice(0, -1);
  return operator;
}

/** Comments hold comments. */
function comment(text: string, begin: number): Lexeme {
  let depth = 0;
  for (let at = begin; at < text.length; at++) {
    if (text.startsWith('/*', at)) depth++;
    else if (text.startsWith('*/', at)) depth--;
    else continue;
    at++;
    if (depth === 0) return { end: at + 1 };
  }
  return openLexeme(text, 'open-comment');
}

/** Strings that a line break parts are one. */
function string(text: string, begin: number, prefix: string): Lexeme {
  let value = '';
  for (let at = begin + prefix.length; ;) {
    const end = quoteEnd(text, at, prefix === 'e');
    if (end < 0) return openLexeme(text, 'open-string');
    value += text.slice(at + 1, end - 1).replaceAll("''", "'");
    const gap = matchAt(BLANK, text, end) ?? '';
    at = end + gap.length;
    if (!gap.includes('\n') || text[at] !== "'") return lexeme('string', end, meant(value, prefix));
  }
}

function meant(value: string, prefix: string): string {
  if (prefix === 'e') return unescaped(value);
  return prefix === 'u&' ? unicode(value) : value;
}

const LETTERS: Readonly<Record<string, string>> = wordTable({
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
});
const ESCAPE = /\\(?:([0-7]{1,3})|x([0-9a-f]{1,2})|u([0-9a-f]{4})|U([0-9a-f]{8})|([\s\S]))/gi;

function unescaped(value: string): string {
  return value.replace(ESCAPE, (all, octal, hex, four, eight, letter: string | undefined) => {
    if (octal !== undefined) return String.fromCharCode(parseInt(octal, 8) & 255);
    const digits = (hex ?? four ?? eight) as string | undefined;
    if (digits !== undefined) return character(parseInt(digits, 16), all);
    return LETTERS[letter!] ?? letter!;
  });
}

const character = (code: number, otherwise: string) =>
  code <= 0x10ffff ? String.fromCodePoint(code) : otherwise;

const unicode = (value: string) =>
  value.replace(/\\(?:([0-9a-f]{4})|\+([0-9a-f]{6})|(\\))/gi, (all, four, six, itself) =>
    itself === undefined ? character(parseInt(four ?? six, 16), all) : '\\',
  );

function name(text: string, at: number): Lexeme {
  const from = text[at] === '"' ? at : at + 2;
  const end = quoteEnd(text, from, false);
  if (end < 0) return openLexeme(text, 'open-name');
  const value = text.slice(from + 1, end - 1).replaceAll('""', '"');
  if (value === '') return lexeme('fault', end, 'empty-name');
  return lexeme('name', end, from === at ? value : unicode(value));
}
