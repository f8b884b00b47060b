/** Go's tokens, with the semicolons that line ends stand for (`cmd/compile/internal/syntax/scanner.go`). */
import type { Complaint, SourceFile } from './sources.ts';

export type TokenKind = 'name' | 'literal' | 'operator' | 'keyword' | 'end';
export type LiteralKind = 'int' | 'float' | 'imaginary' | 'char' | 'string';

export interface Token {
  readonly kind: TokenKind;
  /** The name, the operator, the keyword, the literal as it is written. */
  readonly text: string;
  readonly at: number;
  readonly literal?: LiteralKind;
  /** Of a semicolon that is not written: `newline` or `EOF`. */
  readonly implied?: 'newline' | 'EOF';
}

const KEYWORDS = new Set(
  (
    'break case chan const continue default defer else fallthrough for func go goto if import ' +
    'interface map package range return select struct switch type var'
  ).split(' '),
);
const OPERATORS =
  /<<=|>>=|&\^=|\.\.\.|&&|\|\||<-|\+\+|--|==|!=|<=|>=|:=|\+=|-=|\*=|\/=|%=|&=|\|=|\^=|<<|>>|&\^|[-+*/%&|^<>=!()[\]{},;.:~]/y;
const NAME = /[A-Za-z_\x80-\xff][\w\x80-\xff]*/y;
const NUMBER =
  /0[xX][\da-fA-F_]*(?:\.[\da-fA-F_]*)?(?:[pP][+-]?[\d_]+)?i?|0[bB][\d_]+i?|0[oO][\d_]+i?|(?:\d[\d_]*(?:\.[\d_]*)?|\.\d[\d_]*)(?:[eE][+-]?[\d_]+)?i?/y;
const SPACE = /[ \t\r]+/y;
/** Behind these a line end is a semicolon. */
const ENDS = new Set(['break', 'continue', 'fallthrough', 'return', '++', '--', ')', ']', '}']);

function match(pattern: RegExp, text: string, at: number): string | undefined {
  pattern.lastIndex = at;
  return pattern.exec(text)?.[0];
}

export class Scanner {
  private readonly file: SourceFile;
  private readonly complaints: Complaint[];
  private at = 0;
  private ends = false;

  constructor(file: SourceFile, complaints: Complaint[]) {
    this.file = file;
    this.complaints = complaints;
  }

  private complain(at: number, text: string): void {
    this.complaints.push({ at: this.file.base + at, text });
  }

  next(): Token {
    const { file } = this;
    const { text, base } = file;
    for (;;) {
      const space = match(SPACE, text, this.at);
      if (space !== undefined) this.at += space.length;
      const at = this.at;
      const first = text[at];
      if (first === undefined || first === '\n') {
        if (first !== undefined) this.at++;
        if (this.ends) {
          this.ends = false;
          const implied = first === undefined ? 'EOF' : 'newline';
          return { kind: 'operator', text: ';', at: base + at, implied };
        }
        if (first === undefined) return { kind: 'end', text: 'EOF', at: base + at };
        continue;
      }
      if (first === '/' && (text[at + 1] === '/' || text[at + 1] === '*')) {
        if (!this.comment(at) || !this.ends) continue;
        this.ends = false;
        return { kind: 'operator', text: ';', at: base + at, implied: 'newline' };
      }
      const token = this.token(first, at);
      if (token === undefined) continue;
      this.ends = token.kind === 'name' || token.kind === 'literal' || ENDS.has(token.text);
      return token;
    }
  }

  /** Answers whether it stands for a line end. */
  private comment(at: number): boolean {
    const { text } = this.file;
    if (text[at + 1] === '/') {
      const end = text.indexOf('\n', at);
      this.at = end < 0 ? text.length : end;
      return false;
    }
    const end = text.indexOf('*/', at + 2);
    if (end < 0) this.complain(at, 'comment not terminated');
    this.at = end < 0 ? text.length : end + 2;
    const line = text.indexOf('\n', at);
    return line >= 0 && line < this.at;
  }

  private token(first: string, at: number): Token | undefined {
    const { text, base } = this.file;
    const name = match(NAME, text, at);
    if (name !== undefined) {
      this.at += name.length;
      return { kind: KEYWORDS.has(name) ? 'keyword' : 'name', text: name, at: base + at };
    }
    if (/[0-9]/.test(first) || (first === '.' && /[0-9]/.test(text[at + 1] ?? '')))
      return this.number(at);
    if (first === '"' || first === '`' || first === "'") return this.quoted(first, at);
    const operator = match(OPERATORS, text, at);
    if (operator !== undefined) {
      this.at += operator.length;
      return { kind: 'operator', text: operator, at: base + at };
    }
    this.at++;
    const code = first.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0');
    this.complain(at, `invalid character U+${code}${first > ' ' ? ` '${first}'` : ''}`);
    return undefined;
  }

  private number(at: number): Token {
    const { text, base } = this.file;
    const found = match(NUMBER, text, at)!;
    this.at += found.length;
    const isHex = /^0[xX]/.test(found);
    const literal = found.endsWith('i')
      ? 'imaginary'
      : (isHex ? /[.pP]/ : /[.eE]/).test(found)
        ? 'float'
        : 'int';
    if (literal === 'int' && /^0[0-7_]*[89]/.test(found)) {
      const digit = /[89]/.exec(found)!;
      this.complain(at + digit.index, `invalid digit '${digit[0]}' in octal literal`);
    }
    return { kind: 'literal', text: found, at: base + at, literal };
  }

  private quoted(quote: string, at: number): Token {
    const { text, base } = this.file;
    const literal = quote === "'" ? 'char' : 'string';
    let end = at + 1;
    for (; ; end++) {
      const c = text[end];
      if (c === quote) break;
      if (c === undefined || (c === '\n' && quote !== '`')) {
        const what =
          c === undefined
            ? `${literal === 'char' ? 'rune literal' : 'string'} not terminated`
            : `newline in ${literal === 'char' ? 'rune literal' : 'string'}`;
        this.complain(c === undefined ? at : end, what);
        this.at = end;
        return { kind: 'literal', text: quote + quote, at: base + at, literal };
      }
      if (c === '\\' && quote !== '`') end++;
    }
    this.at = end + 1;
    const found = text.slice(at, end + 1);
    if (quote !== '`') this.checkEscapes(found, at);
    return { kind: 'literal', text: found, at: base + at, literal };
  }

  private checkEscapes(found: string, at: number): void {
    for (const { 0: part, index } of found.matchAll(/\\[^]/g))
      if (!/\\[abfnrtv\\'"0-7xuU]/.test(part)) this.complain(at + index, 'unknown escape');
    if (!found.startsWith("'")) return;
    if (found === "''") this.complain(at, "empty rune literal or unescaped ' in rune literal");
    else if (
      !/^'(?:\\(?:[abfnrtv\\'"]|[0-7]{3}|x..|u....|U........|[^])|[^\\\x80-\xff]|[\xc0-\xff][\x80-\xbf]+)'$/.test(
        found,
      )
    )
      this.complain(at, 'more than one character in rune literal');
  }
}

const SIMPLE: ReadonlyMap<string, string> = new Map([
  ['a', '\x07'],
  ['b', '\b'],
  ['f', '\f'],
  ['n', '\n'],
  ['r', '\r'],
  ['t', '\t'],
  ['v', '\v'],
  ['\\', '\\'],
  ["'", "'"],
  ['"', '"'],
]);

/** What a string or rune literal stands for, as bytes. */
export function unquote(literal: string, encode: (code: number) => string): string {
  const inner = literal.slice(1, -1);
  if (literal.startsWith('`')) return inner.replaceAll('\r', '');
  return inner.replace(
    /\\(?:([0-7]{3})|x([\da-fA-F]{2})|u([\da-fA-F]{4})|U([\da-fA-F]{8})|([^]))/g,
    (_, octal?: string, hex?: string, short?: string, long?: string, letter = '') => {
      if (octal !== undefined) return String.fromCharCode(parseInt(octal, 8) & 255);
      if (hex !== undefined) return String.fromCharCode(parseInt(hex, 16));
      const code = short ?? long;
      return code === undefined ? (SIMPLE.get(letter) ?? letter) : encode(parseInt(code, 16));
    },
  );
}
