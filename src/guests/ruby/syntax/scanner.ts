/**
 * Reads Ruby's text. What a sign means depends on what is expected (`/` divides or begins a pattern), so there are
 * no tokens: the parser asks for what may come.
 */
import { Nesting } from '../../../lib/base/index.ts';
import { BadSyntax, NotSimulated } from '../errors.ts';
import type { Node } from './tree.ts';

const NESTING_MAX = 100;
const BLANK = /(?:[ \t\r]|\\\r?\n)*(?:#[^\n]*)?/y;
const WORD = /[a-z_]\w*[?!]?(?!\w|:(?!:))/y;

/** The variables of a method, a class or a block. */
export interface Scope {
  readonly names: Set<string>;
  /** Of a block: where it stands. */
  readonly outer: Scope | undefined;
  /** The highest of `_1`, `_2` that it uses. */
  numbered?: number;
}

export abstract class Scanner {
  protected readonly source: string;
  protected scope: Scope;
  protected readonly file: string;
  private readonly firstLine: number;
  protected readonly nesting;
  protected at = 0;
  /** Where the text goes on behind a line that has begun here documents, by the end of that line. */
  protected readonly behindDocuments = new Map<number, number>();
  private counted = { at: 0, lines: 0 };

  constructor(
    source: string,
    scope: Scope,
    file: string,
    firstLine = 1,
    nesting = new Nesting(NESTING_MAX, () => new NotSimulated('very deeply nested programs')),
  ) {
    this.source = source;
    this.scope = scope;
    this.file = file;
    this.firstLine = firstLine;
    this.nesting = nesting;
  }

  abstract statements(): Node;

  protected get line(): number {
    let { at, lines } = this.counted;
    for (; at < this.at; at++) if (this.source[at] === '\n') lines++;
    for (; at > this.at; at--) if (this.source[at - 1] === '\n') lines--;
    this.counted = { at, lines };
    return this.firstLine + lines;
  }

  /** What stands right here. Patterns are sticky. */
  protected sees(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = this.at;
    return pattern.exec(this.source);
  }

  protected takeHere(pattern: RegExp): RegExpExecArray | null {
    const found = this.sees(pattern);
    if (found) this.at += found[0].length;
    return found;
  }

  protected peek(pattern: RegExp): RegExpExecArray | null {
    this.takeHere(BLANK);
    return this.sees(pattern);
  }

  protected take(pattern: RegExp): string | undefined {
    this.takeHere(BLANK);
    return this.takeHere(pattern)?.[0];
  }

  protected need(pattern: RegExp): string {
    return this.take(pattern) ?? this.unexpected();
  }

  protected get word(): string | undefined {
    return this.peek(WORD)?.[0];
  }

  protected takeWord(...words: readonly string[]): string | undefined {
    const { word = '' } = this;
    if (!words.includes(word)) return undefined;
    this.at += word.length;
    return word;
  }

  protected needWord(word: string): void {
    if (this.takeWord(word) === undefined) this.unexpected();
  }

  /** Goes over blanks, comments and ends of lines. */
  protected skipLines(): void {
    while (this.peek(/\n/y)) {
      this.at = this.behindDocuments.get(this.at) ?? this.at + 1;
      this.takeHere(/=begin\b[^]*?\n=end\b[^\n]*/y);
    }
  }

  protected skipEnds(): void {
    do this.skipLines();
    while (this.take(/;/y));
  }

  protected unexpected(): never {
    const found = this.peek(/\w+|[^]/y)?.[0];
    const line = found === undefined && this.source.endsWith('\n') ? this.line - 1 : this.line;
    throw new BadSyntax(
      line,
      found === undefined ? 'end-of-input' : `'${found.replace('\n', '\\n')}'`,
    );
  }

  protected local(name: string): Node | undefined {
    for (let up = 0, scope: Scope | undefined = this.scope; scope; scope = scope.outer, up++)
      if (scope.names.has(name)) return { k: 'local', name, up };
    return undefined;
  }

  protected declareLocal(name: string): Node {
    if (!this.local(name)) this.scope.names.add(name);
    return this.local(name)!;
  }

  protected inScope<T>(isBlock: boolean, read: () => T): T {
    const outer = this.scope;
    this.scope = { names: new Set(), outer: isBlock ? outer : undefined };
    const made = read();
    this.scope = outer;
    return made;
  }

  protected call(to: Node | undefined, name: string, ...args: Node[]): Node {
    return { k: 'call', to, name, args, line: this.line };
  }
}
