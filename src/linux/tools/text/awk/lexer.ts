/**
 * The awk lexer. It yields one token at a time, because only the parser knows whether `/` starts a regular
 * expression.
 */
import { wordTable } from '../../../../lib/base/index.ts';
import { behindBracket } from '../../../shell/index.ts';
import { AwkFault } from './syntax.ts';

export type AwkToken =
  | { readonly kind: 'number'; readonly value: number; readonly text: string }
  | { readonly kind: 'string'; readonly value: string; readonly text: string }
  /** A name. `called` is true if an opening parenthesis follows immediately. */
  | { readonly kind: 'name'; readonly text: string; readonly called: boolean }
  | { readonly kind: 'word'; readonly text: string }
  | { readonly kind: 'op'; readonly text: string }
  | { readonly kind: 'newline'; readonly text: string }
  | { readonly kind: 'end'; readonly text: string };

const WORDS = new Set([
  'BEGIN',
  'END',
  'function',
  'func',
  'if',
  'else',
  'while',
  'for',
  'do',
  'break',
  'continue',
  'next',
  'nextfile',
  'exit',
  'return',
  'delete',
  'in',
  'getline',
  'print',
  'printf',
]);

const OPERATOR =
  /^(?:&&|\|\||\+\+|--|\+=|-=|\*=|\/=|%=|\^=|==|<=|>=|!=|!~|>>|[-+*/%^!<>|?:~$=(){}[\];,])/;
/** Only BusyBox supports `**`. */
const BUSYBOX_OPERATOR = /^\*\*=?/;
const ESCAPES: Readonly<Record<string, string>> = wordTable({
  n: '\n',
  t: '\t',
  r: '\r',
  a: '\x07',
  b: '\b',
  f: '\f',
  v: '\v',
  '\\': '\\',
  '"': '"',
});

/** mawk keeps the backslash of an unknown escape; BusyBox drops it. */
export function unescapeAwk(text: string, wide: boolean): string {
  return text.replace(/\\(x[0-9a-fA-F]{1,2}|[0-7]{1,3}|[\s\S])/g, (whole, body: string) => {
    if (body.length > 1 && body[0] === 'x') {
      return String.fromCharCode(parseInt(body.slice(1), 16));
    }
    if (/^[0-7]/.test(body)) return String.fromCharCode(parseInt(body, 8) & 255);
    if (body === '\n') return '';
    return ESCAPES[body] ?? (wide ? body : whole);
  });
}

/** BusyBox also reads octal and hexadecimal numbers. */
function numberAt(rest: string, wide: boolean): { text: string; value: number } | undefined {
  const other = wide ? /^0(?:[xX][0-9a-fA-F]+|[0-7]+(?![\d.]))/.exec(rest) : null;
  if (other) {
    const isHex = /^0x/i.test(other[0]);
    return { text: other[0], value: parseInt(other[0], isHex ? 16 : 8) };
  }
  const number = /^(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?/.exec(rest);
  return number ? { text: number[0], value: Number(number[0]) } : undefined;
}

export class AwkLexer {
  private readonly text: string;
  private readonly wide: boolean;
  private at = 0;
  /** Start of the current token. */
  private from = 0;
  line = 1;

  constructor(text: string, wide: boolean) {
    this.text = text;
    this.wide = wide;
  }

  next(): AwkToken {
    const { text } = this;
    for (;;) {
      const blank = /^(?:[ \t\r]+|\\\r?\n|#[^\n]*)/.exec(text.slice(this.at));
      if (!blank) break;
      if (blank[0].includes('\n')) this.line++;
      this.at += blank[0].length;
    }
    this.from = this.at;
    const rest = text.slice(this.at);
    if (rest === '') return { kind: 'end', text: '' };
    if (rest[0] === '\n') {
      this.at++;
      this.line++;
      return { kind: 'newline', text: '\n' };
    }
    if (rest[0] === '"') return this.stringToken(rest);
    const number = numberAt(rest, this.wide);
    if (number) {
      this.at += number.text.length;
      return { kind: 'number', ...number };
    }
    const name = /^[A-Za-z_]\w*/.exec(rest);
    if (name) {
      this.at += name[0].length;
      if (WORDS.has(name[0])) return { kind: 'word', text: name[0] };
      return { kind: 'name', text: name[0], called: text[this.at] === '(' };
    }
    const operator = (this.wide && BUSYBOX_OPERATOR.exec(rest)) || OPERATOR.exec(rest);
    if (!operator) throw new AwkFault(this.line, rest[0]!);
    this.at += operator[0].length;
    const same = { '**': '^', '**=': '^=' }[operator[0]];
    return { kind: 'op', text: same ?? operator[0] };
  }

  private stringToken(rest: string): AwkToken {
    const match = /^"((?:[^"\\\n]|\\[\s\S])*)"/.exec(rest);
    if (!match) throw new AwkFault(this.line, rest.slice(0, 11), 'string');
    this.at += match[0].length;
    return { kind: 'string', value: unescapeAwk(match[1]!, this.wide), text: match[0] };
  }

  /** Rescans the current token (`/` or `/=`) as a regular expression. */
  regex(): string {
    const start = this.from + 1;
    for (let i = start; i < this.text.length; i++) {
      const ch = this.text[i]!;
      if (ch === '\\') i++;
      else if (ch === '\n') break;
      // BusyBox ends the regex at the first slash; mawk skips slashes inside brackets.
      else if (ch === '[' && !this.wide) i = (behindBracket(this.text, i, true) ?? Infinity) - 1;
      else if (ch === '/') {
        this.at = i + 1;
        return this.text.slice(start, i);
      }
    }
    throw new AwkFault(this.line, this.text.slice(this.from, start + 10), 'regex');
  }
}
