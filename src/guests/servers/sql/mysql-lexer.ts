/** The words of MySQL's SQL, as its scanner (sql_lex.cc) reads them. */
import { wordTable } from '../../../lib/base/index.ts';
import { lexeme, matchAt, openLexeme, quoteEnd, type Lexeme } from './lexeme.ts';

/** A comment of two dashes wants a space; what stands in a comment for this version is read. */
const BLANK = /(?:[\s\0]+|#[^\n]*|--(?=[\s\0]|$)[^\n]*|\/\*!(?:[0-8]\d{4,5}(?!\d)|(?!\d))|\*\/)+/y;
const SPACE = /\s+/y;
const NUMBER = /(?:\d+(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?/iy;
const WORD = /[\w$\u0080-\uffff]+/y;
const HEX = /0x[0-9a-f]+(?![\w$\u0080-\uffff])|x'(?:[0-9a-f]{2})*'/iy;
const BITS = /0b[01]+(?![\w$\u0080-\uffff])|b'[01]*'/iy;
const VARIABLE = /@@?(?:(?:global|session|local)\s*\.\s*)?(?:`[^`]*`|[\w$.\u0080-\uffff]*)/iy;
const MARK = /<=>|->>|->|:=|<<|>>|<>|!=|<=|>=|&&|\|\||[\s\S]/y;

export function mysqlToken(text: string, at: number): Lexeme {
  const blank = matchAt(BLANK, text, at);
  if (blank !== undefined) return { end: at + blank.length };
  if (text.startsWith('/*', at)) {
    const end = text.indexOf('*/', at + 2);
    return end < 0 ? openLexeme(text, 'open-comment') : { end: end + 2 };
  }
  const introducer = /^(?:n|_\w+\s*)(?=['"])/i.exec(text.slice(at, at + 20))?.[0] ?? '';
  const from = at + introducer.length;
  const letter = text[from]!;
  if (isQuote(letter)) return string(text, from);
  if (letter === '`') {
    const end = quoteEnd(text, at, false);
    if (end < 0) return openLexeme(text, 'open-name');
    return lexeme('name', end, text.slice(at + 1, end - 1).replaceAll('``', '`'));
  }
  if (letter === '@') {
    const variable = matchAt(VARIABLE, text, at)!;
    return lexeme('variable', at + variable.length, variable.replace(/[\s`]/g, '').toLowerCase());
  }
  const hex = matchAt(HEX, text, at);
  if (hex !== undefined)
    return lexeme('string', at + hex.length, bytes(hex.replace(/^0?x|'/gi, '')));
  const bits = matchAt(BITS, text, at);
  if (bits !== undefined)
    return lexeme(
      'number',
      at + bits.length,
      String(parseInt(`0${bits.replace(/^0?b|'/gi, '')}`, 2)),
    );
  return wordOrSign(text, at);
}

function wordOrSign(text: string, at: number): Lexeme {
  const number = matchAt(NUMBER, text, at);
  const word = matchAt(WORD, text, at);
  // A name may begin with digits.
  if (
    number !== undefined &&
    (word === undefined || /^\d+(e\d+)?$/i.test(word) || number.includes('.'))
  )
    return lexeme('number', at + number.length, number);
  if (word !== undefined) return lexeme('word', at + word.length, word.toLowerCase(), word);
  const mark = matchAt(MARK, text, at)!;
  return lexeme('mark', at + mark.length, mark === '!=' ? '<>' : mark);
}

const LETTERS: Readonly<Record<string, string>> = wordTable({
  '0': '\0',
  b: '\b',
  n: '\n',
  r: '\r',
  t: '\t',
  Z: '\x1a',
  '%': '\\%',
  _: '\\_',
});

const isQuote = (letter: string | undefined) => letter === "'" || letter === '"';

/** Strings side by side are one. */
function string(text: string, begin: number): Lexeme {
  let value = '';
  for (let at = begin; ;) {
    const end = quoteEnd(text, at, true);
    if (end < 0) return openLexeme(text, 'open-string');
    const quote = text[at]!;
    value += text
      .slice(at + 1, end - 1)
      .replace(/\\([\s\S])|''|""/g, (all, letter: string | undefined) =>
        letter === undefined ? (all[0] === quote ? quote : all) : (LETTERS[letter] ?? letter),
      );
    at = end + (matchAt(SPACE, text, end)?.length ?? 0);
    if (!isQuote(text[at])) return lexeme('string', end, value);
  }
}

function bytes(digits: string): string {
  const even = digits.length % 2 === 0 ? digits : `0${digits}`;
  return even.replace(/../g, (pair) => String.fromCharCode(parseInt(pair, 16)));
}
