/** A reader of PHP that looks at one word at a time, and knows what names stand for. */
import { Nesting } from '../../lib/base/index.ts';
import { NotSimulated, PhpError } from './errors.ts';
import type { TypeName } from './tree.ts';
import type { Token } from './lexer.ts';

const DEPTH_MAX = 300;
const RESERVED = new Set(
  'echo if else elseif endif while endwhile for endfor foreach endforeach function return class new public private protected static use namespace'.split(
    ' ',
  ),
);

const SCALARS = new Set(
  'int float string bool array callable iterable object mixed void null never false true self static parent'.split(
    ' ',
  ),
);

export abstract class Cursor {
  private readonly tokens: readonly Token[];
  protected readonly file: string;
  protected token: Token;
  protected namespace = '';
  protected readonly uses = new Map<string, string>();
  protected readonly functionUses = new Map<string, string>();
  protected readonly nesting = new Nesting(
    DEPTH_MAX,
    () => new NotSimulated('very deeply nested code'),
  );
  private at = 0;

  constructor(tokens: readonly Token[], file: string) {
    this.tokens = tokens;
    this.file = file;
    this.token = tokens[0]!;
  }

  protected next(): Token {
    const { token } = this;
    this.token = this.tokens[++this.at] ?? this.tokens.at(-1)!;
    return token;
  }
  protected peek(count: number): Token {
    return this.tokens[this.at + count] ?? this.tokens.at(-1)!;
  }
  protected isOp(text: string): boolean {
    return this.token.kind === 'op' && this.token.text === text;
  }
  protected got(text: string): boolean {
    if (!this.isOp(text)) return false;
    this.next();
    return true;
  }
  protected isWord(word: string): boolean {
    return this.token.kind === 'name' && this.token.text.toLowerCase() === word;
  }
  protected gotWord(word: string): boolean {
    if (!this.isWord(word)) return false;
    this.next();
    return true;
  }
  protected want(text: string): void {
    if (!this.got(text)) this.unexpected(text);
  }
  protected wantWord(word: string): void {
    if (!this.gotWord(word)) this.unexpected(word);
  }
  protected unexpected(wanted?: string): never {
    const { kind, text, line } = this.token;
    const shown =
      kind === 'end'
        ? 'end of file'
        : kind === 'var'
          ? `variable "$${text}"`
          : kind === 'name'
            ? /^[a-z]+$/.test(text) && RESERVED.has(text)
              ? `token "${text}"`
              : `identifier "${text}"`
            : kind === 'number'
              ? `integer "${text}"`
              : kind === 'string' || kind === 'template'
                ? `string content "${text}"`
                : `token "${text}"`;
    const more = wanted === undefined ? '' : `, expecting "${wanted}"`;
    throw new PhpError('Parse error', `syntax error, unexpected ${shown}${more}`, line);
  }
  protected name(): string {
    if (this.token.kind !== 'name') this.unexpected();
    return this.next().text;
  }
  protected variableName(): string {
    if (this.token.kind !== 'var') this.unexpected('variable');
    return this.next().text;
  }
  protected inNamespace(name: string): string {
    return this.namespace === '' ? name : `${this.namespace}\\${name}`;
  }
  /** A class by its whole name. */
  protected classNamed(name: string): string {
    if (name.startsWith('\\')) return name.slice(1);
    if (/^(?:self|static|parent)$/i.test(name)) return name.toLowerCase();
    const [first = '', ...rest] = name.split('\\');
    const used = this.uses.get(first.toLowerCase());
    if (used !== undefined) return [used, ...rest].join('\\');
    return this.inNamespace(name);
  }
  protected className(): string {
    return this.classNamed(this.name());
  }

  protected type(): TypeName {
    const isNullable = this.got('?');
    const names: string[] = [];
    let text = isNullable ? '?' : '';
    for (;;) {
      const isGroup = this.got('(');
      const name = this.name();
      const plain = SCALARS.has(name.toLowerCase()) ? name.toLowerCase() : this.classNamed(name);
      names.push(plain);
      text += plain;
      if (isGroup) while (!this.got(')')) this.next();
      if ((this.isOp('|') || (this.isOp('&') && this.peek(1).kind === 'name')) && !this.isOp(')'))
        text += this.next().text;
      else break;
    }
    return {
      text,
      names,
      isNullable: isNullable || names.includes('null') || names.includes('mixed'),
    };
  }
}
