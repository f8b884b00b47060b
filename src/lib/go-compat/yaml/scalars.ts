/** Scanning of the four YAML scalar styles (libyaml's scanner): quoted, plain, literal and folded. */
import { wordTable } from '../../base/index.ts';
import { Cursor, END, isBlank, isBlankOrEnd, isBreak, type Mark } from './cursor.ts';

/** Whitespace within a scalar: spaces on one line are kept, and line breaks are folded. */
class Gap {
  private blanks = '';
  private first = '';
  private more = '';
  isBroken = false;

  blank(ch: string): void {
    if (!this.isBroken) this.blanks += ch;
  }

  lineEnd(ch: string): void {
    if (this.isBroken) this.more += ch;
    else {
      this.blanks = '';
      this.first = ch;
      this.isBroken = true;
    }
  }

  /** Records an escaped line break, which joins its lines without a space. */
  escapedEnd(): void {
    this.isBroken = true;
  }

  /**
   * Returns the pending whitespace with YAML line folding applied, and clears it. Called when more text
   * follows.
   */
  take(): string {
    let text = this.blanks;
    if (this.isBroken) {
      if (this.first === '\n') text = this.more === '' ? ' ' : this.more;
      else text = this.first + this.more;
    }
    this.blanks = this.first = this.more = '';
    this.isBroken = false;
    return text;
  }
}

const ESCAPES: Readonly<Record<string, string>> = wordTable({
  '0': '\0',
  a: '\x07',
  b: '\b',
  t: '\t',
  '\t': '\t',
  n: '\n',
  v: '\v',
  f: '\f',
  r: '\r',
  e: '\x1b',
  ' ': ' ',
  '"': '"',
  "'": "'",
  '\\': '\\',
  N: '\u0085',
  _: '\u00a0',
  L: '\u2028',
  P: '\u2029',
});
const CODE_DIGITS: Readonly<Record<string, number>> = wordTable({ x: 2, u: 4, U: 8 });

function readEscape(cursor: Cursor, start: Mark): string {
  const letter = cursor.char(1);
  const plain = Object.hasOwn(ESCAPES, letter) ? ESCAPES[letter] : undefined;
  if (plain !== undefined) {
    cursor.skip(2);
    return plain;
  }
  const digits = Object.hasOwn(CODE_DIGITS, letter) ? CODE_DIGITS[letter] : undefined;
  if (digits === undefined) throw cursor.refuse('found unknown escape character', start);
  cursor.skip(2);
  const code = cursor.text.slice(cursor.index, cursor.index + digits);
  if (code.length < digits || !/^[\da-fA-F]+$/.test(code))
    throw cursor.refuse('did not find expected hexdecimal number', start);
  const value = Number.parseInt(code, 16);
  if ((value >= 0xd800 && value <= 0xdfff) || value > 0x10ffff)
    throw cursor.refuse('found invalid Unicode character escape code', start);
  cursor.skip(digits);
  return String.fromCodePoint(value);
}

export function scanQuoted(cursor: Cursor, quote: '"' | "'"): string {
  const start = cursor.mark();
  const gap = new Gap();
  let text = '';
  cursor.skip();
  for (;;) {
    if (cursor.isAtDocumentMark())
      throw cursor.refuse('found unexpected document indicator', start);
    if (cursor.char() === END) throw cursor.refuse('found unexpected end of stream', start);
    while (!isBlankOrEnd(cursor.char())) {
      const ch = cursor.char();
      if (ch === quote) {
        if (quote === '"' || cursor.char(1) !== "'") break;
        text += "'";
        cursor.skip(2);
      } else if (quote === '"' && ch === '\\') {
        if (isBreak(cursor.char(1))) {
          cursor.skip();
          cursor.readBreak();
          gap.escapedEnd();
          break;
        }
        text += readEscape(cursor, start);
      } else text += cursor.read();
    }
    if (cursor.char() === quote) {
      cursor.skip();
      return text;
    }
    while (isBlank(cursor.char()) || isBreak(cursor.char())) {
      if (isBlank(cursor.char())) gap.blank(cursor.read());
      else gap.lineEnd(cursor.readBreak());
    }
    text += gap.take();
  }
}

const FLOW_MARKS = ',?[]{}';

/**
 * Scans a plain (unquoted) scalar. Returns its text and whether it ended after a line break, in which case a
 * key may follow.
 */
export function scanPlain(
  cursor: Cursor,
  indent: number,
  isFlow: boolean,
): { readonly text: string; readonly endsLine: boolean } {
  const start = cursor.mark();
  const gap = new Gap();
  let text = '';
  while (!cursor.isAtDocumentMark() && cursor.char() !== '#') {
    const from = cursor.index;
    for (let ch = cursor.char(); !isBlankOrEnd(ch); ch = cursor.char()) {
      if (ch === ':' && isBlankOrEnd(cursor.char(1))) break;
      if (isFlow && FLOW_MARKS.includes(ch)) break;
      cursor.skip();
    }
    if (cursor.index > from) text += gap.take() + cursor.text.slice(from, cursor.index);
    if (!isBlank(cursor.char()) && !isBreak(cursor.char())) break;
    while (isBlank(cursor.char()) || isBreak(cursor.char())) {
      if (isBreak(cursor.char())) gap.lineEnd(cursor.readBreak());
      else if (gap.isBroken && cursor.column <= indent && cursor.char() === '\t')
        throw cursor.refuse('found a tab character that violates indentation', start);
      else gap.blank(cursor.read());
    }
    if (!isFlow && cursor.column <= indent) break;
  }
  return { text, endsLine: gap.isBroken };
}

/** Scans `|` and `>` scalars; `indent` is the parent's indentation. */
export function scanBlock(cursor: Cursor, indent: number): string {
  const start = cursor.mark();
  const isLiteral = cursor.read() === '|';
  const { chomping, extra } = blockHeader(cursor, start);
  cursor.readBreak();
  const own = { indent: extra > 0 ? Math.max(indent, 0) + extra : 0 };
  let text = '';
  let lineEnd = '';
  let isBlankBefore = false;
  let empty = emptyLines(cursor, own, indent, start);
  while (cursor.column === own.indent && cursor.char() !== END) {
    const isBlankHere = isBlank(cursor.char());
    if (!isLiteral && !isBlankBefore && !isBlankHere && lineEnd === '\n')
      text += empty === '' ? ' ' : empty;
    else text += lineEnd + empty;
    isBlankBefore = isBlankHere;
    const from = cursor.index;
    while (!isBreak(cursor.char()) && cursor.char() !== END) cursor.skip();
    text += cursor.text.slice(from, cursor.index);
    lineEnd = cursor.readBreak();
    empty = emptyLines(cursor, own, indent, start);
  }
  if (chomping !== '-') text += lineEnd;
  return chomping === '+' ? text + empty : text;
}

function blockHeader(cursor: Cursor, start: Mark): { chomping: string; extra: number } {
  const isSign = () => cursor.char() === '+' || cursor.char() === '-';
  let chomping = isSign() ? cursor.read() : '';
  let extra = 0;
  if (/\d/.test(cursor.char())) {
    extra = Number(cursor.char());
    if (extra === 0) throw cursor.refuse('found an indentation indicator equal to 0', start);
    cursor.skip();
    if (chomping === '' && isSign()) chomping = cursor.read();
  }
  while (isBlank(cursor.char())) cursor.skip();
  if (cursor.char() === '#') while (!isBreak(cursor.char()) && cursor.char() !== END) cursor.skip();
  if (!isBreak(cursor.char()) && cursor.char() !== END)
    throw cursor.refuse('did not find expected comment or line break', start);
  return { chomping, extra };
}

/** Skips indentation and empty lines. The first line with text determines the block's indentation. */
function emptyLines(cursor: Cursor, own: { indent: number }, outer: number, start: Mark): string {
  let breaks = '';
  let deepest = 0;
  for (;;) {
    const isInside = () => own.indent === 0 || cursor.column < own.indent;
    while (isInside() && cursor.char() === ' ') cursor.skip();
    deepest = Math.max(deepest, cursor.column);
    if (isInside() && cursor.char() === '\t')
      throw cursor.refuse('found a tab character where an indentation space is expected', start);
    if (!isBreak(cursor.char())) break;
    breaks += cursor.readBreak();
  }
  if (own.indent === 0) own.indent = Math.max(deepest, outer + 1, 1);
  return breaks;
}
