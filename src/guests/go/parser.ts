/** Reading tokens, and what all of Go's grammar shares (`cmd/compile/internal/syntax/parser.go`). */
import { Nesting } from '../../lib/base/index.ts';
import { NotSimulated } from './not-simulated.ts';
import { Scanner, type Token } from './scanner.ts';
import type { Complaint, SourceFile } from './sources.ts';
import type { Name } from './tree.ts';

/** Expressions, blocks and types within each other. */
const DEPTH_MAX = 200;
/** Where reading goes on behind a mistake within a function. */
const STATEMENTS = new Set(
  'break const continue defer fallthrough for go goto if return select switch type var'.split(' '),
);
const WORDS: ReadonlyMap<string, string> = new Map([
  [',', 'comma'],
  [';', 'semicolon or newline'],
]);
const nameOf = (text: string) => WORDS.get(text) ?? text;

export abstract class Tokens {
  protected readonly file: SourceFile;
  protected readonly complaints: Complaint[];
  protected token: Token;
  private readonly scanner: Scanner;
  /** Functions around this place. */
  protected functions = 0;
  /** Brackets around this place; below 0 a `{` begins a block and no literal. */
  protected brackets = 0;
  private lastLine = -1;
  private readonly nesting = new Nesting(
    DEPTH_MAX,
    () => new NotSimulated('very deeply nested code'),
  );

  constructor(file: SourceFile, complaints: Complaint[]) {
    this.file = file;
    this.complaints = complaints;
    this.scanner = new Scanner(file, complaints);
    this.token = this.scanner.next();
  }

  protected within<T>(work: () => T): T {
    return this.nesting.within(work);
  }

  protected next(): void {
    this.token = this.scanner.next();
  }

  protected is(text: string): boolean {
    return this.token.text === text && this.token.kind !== 'literal' && this.token.kind !== 'end';
  }
  protected isName(): boolean {
    return this.token.kind === 'name';
  }
  protected isEnd(): boolean {
    return this.token.kind === 'end';
  }

  protected got(text: string): boolean {
    if (!this.is(text)) return false;
    this.next();
    return true;
  }

  protected want(text: string): void {
    if (this.got(text)) return;
    this.wrong(`expected ${nameOf(text)}`);
    this.advance();
  }

  /** A plain sentence, or what was expected of the token that is there. */
  protected wrong(message: string, at = this.token.at): void {
    if (this.isEnd() && this.complaints.length > 0) return;
    const isAboutToken = /^(?:in|at|after|expected) /.test(message) || message === '';
    const joined = message.startsWith('expected ') ? `, ${message}` : ` ${message}`;
    this.complain(at, isAboutToken ? `unexpected ${this.described()}${joined}` : message);
  }

  /** One for a line. */
  private complain(at: number, text: string): void {
    const { lines, base } = this.file;
    const line = lines.findLastIndex((start) => start <= at - base);
    if (line === this.lastLine) return;
    this.lastLine = line;
    this.complaints.push({ at, text: `syntax error: ${text}` });
  }

  private described(): string {
    const { kind, text, implied } = this.token;
    if (kind === 'name') return `name ${text}`;
    if (kind === 'literal') return `literal ${text}`;
    if (kind === 'keyword') return `keyword ${text}`;
    if (text === ';') return implied ?? 'semicolon';
    return nameOf(text);
  }

  /** Skips to one of these, or to the next statement. */
  protected advance(...to: readonly string[]): void {
    if (to.length === 0) {
      if (!this.isEnd()) this.next();
      return;
    }
    while (!this.isEnd()) {
      const { kind, text } = this.token;
      if (kind !== 'literal' && to.includes(text)) return;
      if (kind === 'name' && to.includes('name')) return;
      if (this.functions > 0 && kind === 'keyword' && STATEMENTS.has(text)) return;
      this.next();
    }
  }

  protected name(): Name {
    const { at, text } = this.token;
    if (this.isName()) {
      this.next();
      return { k: 'name', at, name: text };
    }
    this.wrong('expected name');
    this.advance();
    return { k: 'name', at, name: '_' };
  }

  /** `f` reads one; answers where the list ends. */
  protected list(context: string, separator: string, close: string, read: () => void): number {
    while (!this.isEnd() && !this.is(close)) {
      read();
      if (this.got(separator) || this.is(close)) continue;
      this.wrong(`in ${context}; possibly missing ${nameOf(separator)} or ${nameOf(close)}`);
      this.advance(')', ']', '}');
      if (!this.is(close)) return this.token.at;
    }
    const { at } = this.token;
    this.want(close);
    return at;
  }
}
