/** Parser for `.env` files (compose-go: dotenv). Quotes, escapes and variables work almost as in a shell. */
import { wordTable } from '../../../../lib/base/index.ts';
import { goQuote } from '../../../../lib/go-compat/index.ts';
import { ValueError } from '../../value-error.ts';
import { substitute, type Variables } from './template.ts';

const SPACE = '[\\t\\v\\f\\r \\u0085\\u00a0]';
const LEADING = new RegExp(`^${SPACE}+`);
const trimBlanks = (text: string) => text.replace(LEADING, '');

class DotEnv {
  private rest: string;
  private readonly found: Map<string, string>;
  private readonly variables: Variables;
  private line = 1;

  constructor(rest: string, found: Map<string, string>, variables: Variables) {
    this.rest = rest;
    this.found = found;
    this.variables = variables;
  }

  run(): void {
    while (this.toStatement()) {
      const { key, isInherited } = this.readKey();
      if (key.includes(' ')) throw new ValueError(`line ${this.line}: key cannot contain a space`);
      if (!isInherited) {
        this.found.set(key, this.readValue());
        continue;
      }
      const value = this.variables.get(key);
      if (value !== undefined) this.found.set(key, value);
    }
  }

  /** Skips empty lines and comments. */
  private toStatement(): boolean {
    for (;;) {
      const blank = /^\s*/.exec(this.rest)![0];
      this.line += blank.split('\n').length - 1;
      this.rest = this.rest.slice(blank.length);
      if (!this.rest.startsWith('#')) return this.rest !== '';
      const end = this.rest.indexOf('\n');
      this.rest = end < 0 ? '' : this.rest.slice(end);
    }
  }

  /** Reads a variable's name. A name alone on a line inherits its value from the client's environment. */
  private readKey(): { readonly key: string; readonly isInherited: boolean } {
    if (/^export\s/.test(this.rest)) this.rest = trimBlanks(this.rest.slice('export'.length));
    const { rest } = this;
    let end = -1;
    let at = 0;
    for (const ch of rest) {
      if ('=:\n'.includes(ch)) {
        end = at;
        break;
      }
      if (!/^[_.\-[\]\p{L}\p{N}\t\v\f\r \u0085\u00a0]$/u.test(ch)) {
        const name = goQuote(rest.split('\n', 1)[0]!);
        throw new ValueError(
          `line ${this.line}: unexpected character ${goQuote(ch)} in variable name ${name}`,
        );
      }
      at += ch.length;
    }
    if (rest === '') throw new ValueError('zero length string');
    const key = end < 0 ? '' : rest.slice(0, end);
    const isInherited = rest[end] === '\n';
    if (isInherited && !key.includes(' ')) this.line++;
    this.rest = trimBlanks(rest.slice(end + 1));
    return { key: key.trimEnd(), isInherited };
  }

  private readValue(): string {
    const quote = this.rest[0];
    if (quote === '"' || quote === "'") return this.readQuoted(quote);
    const end = this.rest.indexOf('\n');
    const line = end < 0 ? this.rest : this.rest.slice(0, end);
    this.rest = end < 0 ? '' : this.rest.slice(end + 1);
    this.line++;
    const remark = line.indexOf(' #');
    return this.fill((remark < 0 ? line : line.slice(0, remark)).trimEnd());
  }

  private readQuoted(quote: string): string {
    const { rest } = this;
    let text = '';
    for (let at = 1; at < rest.length; at++) {
      const ch = rest[at]!;
      if (ch === '\n') this.line++;
      if (ch === quote) {
        this.rest = rest.slice(at + 1);
        return quote === '"' ? this.fill(withEscapes(text)) : text;
      }
      text += ch;
      if (ch !== '\\' || at + 1 >= rest.length) continue;
      // An escaped quote is a literal quote. Other escapes are handled later.
      const next = rest[++at]!;
      if (next === '\n') this.line++;
      text = next === quote ? text.slice(0, -1) + next : text + next;
    }
    const first = rest.split('\n', 1)[0]!;
    throw new ValueError(`line ${this.line}: unterminated quoted value ${first}`);
  }

  private fill(text: string): string {
    return substitute(text, {
      get: (name) => this.variables.get(name) ?? this.found.get(name),
      warn: (words) => this.variables.warn(words),
    });
  }
}

const ESCAPES: Readonly<Record<string, string>> = wordTable({
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  '"': '"',
  '\\': '\\',
  $: '$$',
});

function withEscapes(text: string): string {
  return text.replace(
    /\\(?:([abcfnrtv$"\\])|0(\d{0,3}))/g,
    (whole, letter?: string, octal = '') => {
      if (letter !== undefined) return ESCAPES[letter] ?? whole;
      return /^[0-3][0-7]{2}$/.test(octal)
        ? String.fromCharCode(Number.parseInt(octal, 8))
        : `\\${octal}`;
    },
  );
}

/**
 * Adds an env file's variables to `found`. References such as `$NAME` in values are looked up in `variables`
 * first, then in the file itself.
 */
export function readDotEnv(text: string, found: Map<string, string>, variables: Variables): void {
  new DotEnv(text.replace(/^\ufeff/, ''), found, variables).run();
}
