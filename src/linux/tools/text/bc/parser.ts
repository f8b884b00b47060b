/** Parser for the bc language. Models POSIX and the extensions of Howard's `bc`. */
import { Nesting } from '../../../../lib/base/index.ts';
import { MemoryExhausted } from '../../../shell/index.ts';

export type Assignable =
  | { readonly k: 'variable'; readonly name: string }
  | { readonly k: 'element'; readonly name: string; readonly index: Expression };
export type Expression =
  | { readonly k: 'number'; readonly text: string }
  | Assignable
  | { readonly k: 'call'; readonly name: string; readonly args: readonly Expression[] }
  | { readonly k: 'unary'; readonly op: '-' | '!'; readonly of: Expression }
  | {
      readonly k: 'binary';
      readonly op: string;
      readonly left: Expression;
      readonly right: Expression;
    }
  | {
      readonly k: 'assign';
      readonly op: string;
      readonly to: Assignable;
      readonly value: Expression;
    }
  | {
      readonly k: 'step';
      readonly to: Assignable;
      readonly by: 1 | -1;
      readonly isBefore: boolean;
    };
export type Statement =
  | { readonly k: 'expression'; readonly value: Expression; readonly isShown: boolean }
  | { readonly k: 'text'; readonly text: string }
  | {
      readonly k: 'print';
      readonly items: readonly (Expression | { readonly k: 'text'; readonly text: string })[];
    }
  | { readonly k: 'block'; readonly body: readonly Statement[] }
  | {
      readonly k: 'if';
      readonly test: Expression;
      readonly yes: Statement;
      readonly no: Statement | undefined;
    }
  | {
      readonly k: 'loop';
      readonly first: Expression | undefined;
      readonly test: Expression | undefined;
      readonly step: Expression | undefined;
      readonly body: Statement;
    }
  | { readonly k: 'return'; readonly value: Expression | undefined }
  | { readonly k: 'define'; readonly name: string; readonly made: Definition }
  | { readonly k: 'break' | 'continue' | 'quit' };
export interface Definition {
  readonly parameters: readonly string[];
  readonly locals: readonly string[];
  readonly body: readonly Statement[];
}

export class SyntaxFault extends Error {}
/** Thrown when more input lines are needed. */
export class Unfinished extends Error {}

const TOKEN =
  /\/\*[^]*?\*\/|#[^\n]*|\\\n|[ \t\r]+|"[^"]*"|[0-9A-F]*\.[0-9A-F]+|[0-9A-F]+\.?|[a-z][a-z0-9_]*|\+\+|--|[-+*/%^=!<>]=|&&|\|\||[^]/y;
const ASSIGNMENTS = new Set(['=', '+=', '-=', '*=', '/=', '%=', '^=']);
const LEVELS: readonly (readonly string[])[] = [
  ['||'],
  ['&&'],
  ['==', '!=', '<', '>', '<=', '>='],
  ['+', '-'],
  ['*', '/', '%'],
];
const DEPTH_MAX = 200;

export class Parser {
  private readonly source: string;
  private readonly tokens: string[] = [];
  /** The source offset of each token. */
  private readonly starts: number[] = [];
  private at = 0;
  private readonly nesting = new Nesting(DEPTH_MAX, () => new MemoryExhausted(0));

  constructor(source: string) {
    this.source = source;
    TOKEN.lastIndex = 0;
    if (/"[^"]*$/.test(source.replace(/"[^"]*"/g, '')) || /\/\*(?![^]*\*\/)/.test(source))
      throw new Unfinished();
    for (let match = TOKEN.exec(source); match; match = TOKEN.exec(source)) {
      if (/^(?:\/\*|#|\\\n|[ \t\r])/.test(match[0])) continue;
      this.tokens.push(match[0]);
      this.starts.push(match.index);
    }
  }

  private get next(): string | undefined {
    return this.tokens[this.at];
  }

  private take(): string {
    const token = this.tokens[this.at++];
    if (token === undefined) throw new Unfinished();
    return token;
  }

  private accept(token: string): boolean {
    if (this.next !== token) return false;
    this.at++;
    return true;
  }

  private expect(token: string): void {
    if (this.next === undefined) throw new Unfinished();
    if (!this.accept(token)) throw new SyntaxFault(`bad token`);
  }

  private skipLines(): void {
    while (this.next === '\n') this.at++;
  }

  private restOfLine(): string {
    return this.source.slice(this.starts[this.at]).split('\n', 1)[0]!;
  }

  all(): Statement[] {
    const out: Statement[] = [];
    for (;;) {
      while (this.next === '\n' || this.next === ';') this.at++;
      if (this.next === undefined) return out;
      out.push(this.statement());
      if (this.next !== undefined && this.next !== '\n' && this.next !== ';')
        throw new SyntaxFault(`bad statement terminator at '${this.restOfLine()}'`);
    }
  }

  private statement(): Statement {
    return this.nesting.within(() => this.plainStatement());
  }

  private plainStatement(): Statement {
    const token = this.next;
    if (token === undefined) throw new Unfinished();
    if (token.startsWith('"')) return { k: 'text', text: this.take().slice(1, -1) };
    switch (token) {
      case '{':
        return this.block();
      case 'if':
        return this.condition();
      case 'while':
      case 'for':
        return this.loop();
      case 'define':
        return this.definition();
      case 'print':
        return this.print();
      case 'break':
      case 'continue':
      case 'quit':
        this.at++;
        return { k: token };
      case 'halt':
        this.at++;
        return { k: 'quit' };
      case 'return': {
        this.at++;
        const isEmpty = [undefined, '\n', ';', '}'].includes(this.next);
        return { k: 'return', value: isEmpty ? undefined : this.expression() };
      }
      default: {
        const value = this.expression();
        return { k: 'expression', value, isShown: value.k !== 'assign' || token === '(' };
      }
    }
  }

  private block(): Statement {
    this.expect('{');
    const body: Statement[] = [];
    for (;;) {
      while (this.next === '\n' || this.next === ';') this.at++;
      if (this.accept('}')) return { k: 'block', body };
      body.push(this.statement());
    }
  }

  private condition(): Statement {
    this.at++;
    this.expect('(');
    const test = this.expression();
    this.expect(')');
    this.skipLines();
    const yes = this.statement();
    const before = this.at;
    while (this.next === '\n' || this.next === ';') this.at++;
    if (this.accept('else')) {
      this.skipLines();
      return { k: 'if', test, yes, no: this.statement() };
    }
    this.at = before;
    return { k: 'if', test, yes, no: undefined };
  }

  private loop(): Statement {
    const isFor = this.take() === 'for';
    this.expect('(');
    const part = (end: string) => {
      const value = this.next === end ? undefined : this.expression();
      this.expect(end);
      return value;
    };
    const first = isFor ? part(';') : undefined;
    const test = part(isFor ? ';' : ')');
    const step = isFor ? part(')') : undefined;
    this.skipLines();
    return { k: 'loop', first, test, step, body: this.statement() };
  }

  private definition(): Statement {
    this.at++;
    this.accept('void');
    const name = this.take();
    this.expect('(');
    const parameters = this.names(')');
    this.skipLines();
    this.expect('{');
    this.skipLines();
    const locals: string[] = [];
    if (this.accept('auto')) for (const local of this.names(undefined)) locals.push(local);
    this.tokens.splice(this.at, 0, '{');
    this.starts.splice(this.at, 0, 0);
    const { body } = this.block() as Extract<Statement, { k: 'block' }>;
    return { k: 'define', name, made: { parameters, locals, body } };
  }

  /** Parses comma-separated names. An array has `[]` after its name. */
  private names(end: string | undefined): string[] {
    const out: string[] = [];
    while (this.next !== end && this.next !== '\n' && this.next !== ';') {
      const name = this.take();
      const isArray = this.accept('[');
      if (isArray) this.expect(']');
      out.push(isArray ? `${name}[]` : name);
      if (!this.accept(',')) break;
    }
    if (end !== undefined) this.expect(end);
    return out;
  }

  private print(): Statement {
    this.at++;
    const items: (Expression | { k: 'text'; text: string })[] = [];
    do {
      const isText = this.next?.startsWith('"') === true;
      items.push(isText ? { k: 'text', text: this.take().slice(1, -1) } : this.expression());
    } while (this.accept(','));
    return { k: 'print', items };
  }

  private expression(): Expression {
    return this.nesting.within(() => this.level(0));
  }

  private level(n: number): Expression {
    if (n === LEVELS.length) return this.power();
    if (n === 2 && this.accept('!')) return { k: 'unary', op: '!', of: this.level(n) };
    let left = this.level(n + 1);
    while (this.next !== undefined && LEVELS[n]!.includes(this.next)) {
      const op = this.take();
      left = { k: 'binary', op, left, right: this.level(n + 1) };
    }
    return left;
  }

  private power(): Expression {
    const left = this.unary();
    if (!this.accept('^')) return left;
    return { k: 'binary', op: '^', left, right: this.nesting.within(() => this.power()) };
  }

  private unary(): Expression {
    const token = this.next;
    if (token === '-') {
      this.at++;
      return { k: 'unary', op: '-', of: this.nesting.within(() => this.unary()) };
    }
    if (token !== '++' && token !== '--') return this.primary();
    this.at++;
    return { k: 'step', to: placeOf(this.primary()), by: token === '++' ? 1 : -1, isBefore: true };
  }

  private primary(): Expression {
    const token = this.next;
    if (token === undefined || token === '\n') throw new SyntaxFault(`bad expression at ''`);
    this.at++;
    if (token === '(') {
      const inner = this.expression();
      if (!this.accept(')')) throw new SyntaxFault(`bad expression at ''`);
      return inner;
    }
    if (/^[0-9A-F]|^\.[0-9A-F]/.test(token)) return { k: 'number', text: token };
    if (token === '.') return { k: 'variable', name: 'last' };
    if (!/^[a-z]/.test(token)) throw new SyntaxFault(`bad expression at '${token}'`);
    if (this.accept('(')) return this.call(token);
    const index = this.accept('[') ? this.expression() : undefined;
    if (index) this.expect(']');
    const place: Assignable = index
      ? { k: 'element', name: token, index }
      : { k: 'variable', name: token };
    if (this.next !== undefined && ASSIGNMENTS.has(this.next)) {
      const op = this.take();
      return { k: 'assign', op, to: place, value: this.nesting.within(() => this.level(0)) };
    }
    if (this.next !== '++' && this.next !== '--') return place;
    return { k: 'step', to: place, by: this.take() === '++' ? 1 : -1, isBefore: false };
  }

  private call(name: string): Expression {
    const args: Expression[] = [];
    while (!this.accept(')')) {
      args.push(this.expression());
      if (this.next !== ')') this.expect(',');
    }
    return { k: 'call', name, args };
  }
}

function placeOf(expression: Expression): Assignable {
  if (expression.k === 'variable' || expression.k === 'element') return expression;
  throw new SyntaxFault(`bad assignment`);
}
