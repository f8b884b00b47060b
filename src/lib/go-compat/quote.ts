/** `%q` of Go's `fmt` (that is, `strconv.Quote`), and the formatting of string slices. */
import { wordTable } from '../base/index.ts';

const SHORT: Readonly<Record<string, string>> = wordTable({
  '\u0007': '\\a',
  '\b': '\\b',
  '\f': '\\f',
  '\n': '\\n',
  '\r': '\\r',
  '\t': '\\t',
  '\v': '\\v',
});

/**
 * Printable characters, as in Go's `strconv.IsPrint`: the Unicode categories letter, mark, number, punctuation
 * and symbol, plus the ASCII space.
 */
const PRINTED = /^[\p{L}\p{M}\p{N}\p{P}\p{S} ]$/u;

function escapeRune(ch: string, quote: string): string {
  if (ch === quote || ch === '\\') return `\\${ch}`;
  if (PRINTED.test(ch)) return ch;
  const known = SHORT[ch];
  if (known !== undefined) return known;
  const code = ch.codePointAt(0)!;
  const hex = (digits: number) => code.toString(16).padStart(digits, '0');
  if (code < 0x20 || code === 0x7f) return `\\x${hex(2)}`;
  // A lone surrogate is not a valid rune.
  if (code >= 0xd800 && code < 0xe000) return '\uFFFD';
  return code < 0x10000 ? `\\u${hex(4)}` : `\\U${hex(8)}`;
}

/** Quotes a string as Go's `%q` does. */
export function goQuote(text: string): string {
  if (/^[ !#-[\]-~]*$/.test(text)) return `"${text}"`;
  let out = '"';
  for (const ch of text) out += escapeRune(ch, '"');
  return `${out}"`;
}

/** `%q` of a number: the character with that code point. */
export function goQuoteRune(code: number): string {
  const isRune = code >= 0 && code <= 0x10ffff;
  return `'${escapeRune(isRune ? String.fromCodePoint(code) : '\uFFFD', "'")}'`;
}

/** `%q` of a slice of strings. */
export function goQuoteList(words: readonly string[] | null): string {
  return `[${(words ?? []).map(goQuote).join(' ')}]`;
}

/** `%v` of a slice of strings. */
export function goList(words: readonly string[]): string {
  return `[${words.join(' ')}]`;
}

const ESCAPES: Readonly<Record<string, string>> = wordTable({
  n: '\n',
  t: '\t',
  r: '\r',
  a: '\u0007',
  b: '\b',
  f: '\f',
  v: '\v',
  '\\': '\\',
  "'": "'",
  '"': '"',
});
const ESCAPE =
  /\\(?:x([0-9a-fA-F]{2})|u([0-9a-fA-F]{4})|U([0-9a-fA-F]{8})|([0-3][0-7]{2})|([^]?))/g;

/** Decodes a quoted, backquoted or character literal, like Go's `strconv.Unquote`; undefined for invalid input. */
export function goUnquote(literal: string): string | undefined {
  const inner = literal.slice(1, -1);
  if (literal[0] === '`') return inner.replaceAll('\r', '');
  const quote = literal[0]!;
  let isWrong = false;
  const text = inner.replace(ESCAPE, (_all, x, u, long, octal, simple) => {
    const hex: unknown = x ?? u ?? long;
    const code = typeof hex === 'string' ? parseInt(hex, 16) : parseInt(String(octal), 8);
    if (code <= 0x10ffff && !(code >= 0xd800 && code < 0xe000)) return String.fromCodePoint(code);
    const known = ESCAPES[String(simple)];
    const isOtherQuote = known !== quote && (known === '"' || known === "'");
    if (known === undefined || isOtherQuote) isWrong = true;
    return known ?? '';
  });
  if (quote === "'" && [...text].length !== 1) return undefined;
  return isWrong ? undefined : text;
}
