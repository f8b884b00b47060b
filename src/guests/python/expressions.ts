/** Reads expressions: the lower half of CPython 3.10's `Grammar/python.gram`. */
import { awaited, drained } from './async.ts';
import { bytesOf, cutFormat, cutString, numberValue, unescape } from './literals.ts';
import { Lexer, PySyntaxError, type Token } from './lexer.ts';
import type { Argument, Expr, FormatPart, Loop, Parameter, Place } from './tree.ts';
import { ELLIPSIS } from './values.ts';
import { tooDeep } from './tree-depth.ts';
import { Nesting, concatBytes } from '../../lib/base/index.ts';

export const KEYWORDS: ReadonlySet<string> = new Set(
  (
    'False None True and as assert async await break class continue def del elif else except finally ' +
    'for from global if import in is lambda nonlocal not or pass raise return try while with yield'
  ).split(' '),
);
const COMPARISONS = new Set(['<', '>', '==', '>=', '<=', '!=', 'in', 'not', 'is']);
/** Binary operators by how tightly they bind. */
const LEVELS: readonly (readonly string[])[] = [
  ['|'],
  ['^'],
  ['&'],
  ['<<', '>>'],
  ['+', '-'],
  ['*', '/', '//', '%', '@'],
];
const LEVEL_OF: ReadonlyMap<string, number> = new Map(
  LEVELS.flatMap((list, level) => list.map((op): [string, number] => [op, level])),
);
/** Expressions within expressions: two for each bracket. */
const DEPTH_MAX = 250;
/** Blocks within blocks, and loops in a comprehension; CPython says so at 20 for loops, 100 for all. */
export const BLOCKS_MAX = 60;
export const TOO_MANY_BLOCKS = 'too many statically nested blocks';

export class ExpressionReader {
  protected readonly tokens: readonly Token[];
  private readonly nesting;
  /** The syntax is that of Python 3.`minor`. */
  minor = Infinity;
  protected at = 0;
  /** In a `case`, where `as` names parts. */
  protected inPattern = false;
  /** Where the expression began that was read last. */
  private lastBegan = 0;

  constructor(tokens: readonly Token[], nesting = new Nesting(DEPTH_MAX, tooDeep)) {
    this.tokens = tokens;
    this.nesting = nesting;
  }

  get token(): Token {
    return this.tokens[this.at] ?? this.tokens.at(-1)!;
  }

  /** From the token at `began` to the last one that was read; `sign` is marked apart. */
  protected span(began: number, sign?: Place['sign']): Place {
    const first = this.tokens[began]!;
    const last = this.tokens[Math.max(began, this.at - 1)]!;
    const { line, column } = first;
    const place = { line, column, endLine: last.endLine ?? last.line, end: last.end };
    return sign && place.endLine === line ? { ...place, sign } : place;
  }

  protected is(text: string): boolean {
    const { token } = this;
    return token.text === text && (token.kind === 'op' || token.kind === 'name');
  }

  protected take(text: string): boolean {
    if (!this.is(text)) return false;
    this.at++;
    return true;
  }

  protected expect(text: string): void {
    if (!this.take(text)) this.fail('invalid syntax');
  }

  fail(message: string, token = this.token, last = token): never {
    const more = token.kind === 'end';
    const end = last.line === token.line ? last.end : Infinity;
    throw new PySyntaxError('SyntaxError', message, token.line, token.column, more, end);
  }

  /** Where a comma would do: an expression follows another in brackets. */
  protected missingComma(): never {
    const first = this.tokens[this.lastBegan]!;
    const wrong = this.token;
    const isPrefix = first.kind === 'name' && this.tokens[this.lastBegan + 1]?.kind === 'string';
    if (this.startsExpression() && wrong.kind !== 'op' && !isPrefix) {
      try {
        this.expression();
      } catch (error) {
        if (!(error instanceof PySyntaxError)) throw error;
        this.fail('invalid syntax', wrong);
      }
      const last = this.tokens[this.at - 1];
      this.fail('invalid syntax. Perhaps you forgot a comma?', first, last);
    }
    this.fail('invalid syntax', wrong);
  }

  protected nested<T>(read: () => T): T {
    return this.nesting.within(read);
  }

  protected name(): string {
    const { token } = this;
    if (token.kind !== 'name' || KEYWORDS.has(token.text)) this.fail('invalid syntax');
    this.at++;
    return token.text;
  }

  /** One or more expressions with commas: a tuple, or the one. */
  expressions(): Expr {
    const { line } = this.token;
    const began = this.at;
    const first = this.starOr(() => this.namedExpression());
    if (!this.is(',')) return first;
    const items = [first];
    while (this.take(',')) {
      if (!this.startsExpression()) break;
      items.push(this.starOr(() => this.namedExpression()));
    }
    return { t: 'tuple', items, line, place: this.span(began) };
  }

  protected starOr(read: () => Expr): Expr {
    const { line } = this.token;
    if (this.take('*')) return { t: 'star', value: this.binary(0), line };
    return read();
  }

  protected startsExpression(): boolean {
    const { kind, text } = this.token;
    if (kind === 'string' || kind === 'number') return true;
    if (kind === 'name')
      return !KEYWORDS.has(text) || /^(False|None|True|not|lambda|await|yield)$/.test(text);
    return kind === 'op' && /^(\(|\[|\{|-|\+|~|\*|\.\.\.)$/.test(text);
  }

  namedExpression(): Expr {
    const value = this.expression();
    if (value.t === 'name' && this.is(':=') && this.minor >= 8) {
      this.at++;
      return { t: 'walrus', id: value.id, value: this.expression(), line: value.line };
    }
    return value;
  }

  expression(): Expr {
    const value = this.nested(() => this.conditional());
    if (!this.inPattern || !this.take('as')) return value;
    return { t: 'walrus', id: this.name(), value, line: value.line };
  }

  private conditional(): Expr {
    const { line } = this.token;
    if (this.is('lambda')) return this.lambda();
    if (this.is('yield')) return this.yielding();
    const began = this.at;
    const yes = this.or();
    this.lastBegan = began;
    if (this.inPattern || !this.take('if')) return yes;
    const test = this.or();
    if (!this.take('else')) {
      const last = this.tokens[this.at - 1];
      this.fail("expected 'else' after 'if' expression", this.tokens[began], last);
    }
    return { t: 'if', test, yes, no: this.expression(), line };
  }

  private yielding(): Expr {
    const { line } = this.token;
    this.at++;
    if (this.take('from')) return { t: 'from', value: this.expression(), line };
    const value = this.startsExpression() ? this.expressions() : undefined;
    return { t: 'yield', value, line };
  }

  private lambda(): Expr {
    const { line } = this.token;
    this.at++;
    const params = this.parameters(':', false);
    this.expect(':');
    return { t: 'lambda', params, body: this.expression(), line };
  }

  /** Up to, not including, `end`. */
  protected parameters(end: string, notes: boolean): readonly Parameter[] {
    const params: Parameter[] = [];
    let after: Parameter['kind'] = 'plain';
    let optional = false;
    while (!this.is(end)) {
      if (this.minor >= 8 && this.take('/')) {
        params.splice(0, params.length, ...params.map((each) => ({ ...each, isPlaced: true })));
      } else if (this.take('**')) params.push({ ...this.noted(notes), kind: 'kwargs' });
      else if (this.take('*')) {
        if (!this.is(',')) params.push({ ...this.noted(notes), kind: 'args' });
        after = 'named';
      } else {
        const { token } = this;
        const { name, note } = this.noted(notes);
        if (params.some((param) => param.name === name))
          this.fail(`duplicate argument '${name}' in function definition`, token);
        const fallback = this.take('=') ? this.expression() : undefined;
        if (fallback) optional = true;
        else if (optional && after === 'plain')
          this.fail('non-default argument follows default argument', token);
        params.push({ name, kind: after, fallback, note });
      }
      if (!this.take(',')) break;
    }
    return params;
  }

  private noted(notes: boolean): { readonly name: string; readonly note?: Expr | undefined } {
    const name = this.name();
    return {
      name,
      note: notes && this.take(':') ? this.starOr(() => this.expression()) : undefined,
    };
  }

  private or(): Expr {
    return this.chain('or', () => this.chain('and', () => this.not()));
  }

  private chain(word: 'and' | 'or', next: () => Expr): Expr {
    const first = next();
    if (!this.is(word)) return first;
    const items = [first];
    while (this.take(word)) items.push(next());
    return { t: word, items, line: first.line };
  }

  private not(): Expr {
    const { line } = this.token;
    if (this.take('not'))
      return this.nested(() => ({ t: 'unary', op: 'not', value: this.not(), line }));
    return this.comparison();
  }

  private comparison(): Expr {
    const began = this.at;
    const left = this.binary(0);
    const ops: string[] = [];
    const rights: Expr[] = [];
    while (COMPARISONS.has(this.token.text) && this.token.kind !== 'string') {
      let op = this.token.text;
      if (op === 'not' && this.tokens[this.at + 1]?.text !== 'in') break;
      this.at++;
      if (op === 'not') {
        this.at++;
        op = 'not in';
      } else if (op === 'is' && this.take('not')) op = 'is not';
      ops.push(op);
      rights.push(this.binary(0));
    }
    if (ops.length === 0) return left;
    return { t: 'compare', left, ops, rights, line: left.line, place: this.span(began) };
  }

  /** Operators that bind at least as tightly as `least`. */
  protected binary(least: number): Expr {
    const began = this.at;
    let left = this.unary();
    for (;;) {
      const { kind, text: op, line, column, end } = this.token;
      const level = kind === 'op' ? (LEVEL_OF.get(op) ?? -1) : -1;
      if (level < least) return left;
      this.at++;
      const right = this.binary(level + 1);
      left = { t: 'binary', op, left, right, line, place: this.span(began, [column, end]) };
    }
  }

  private unary(): Expr {
    const { line, text, kind } = this.token;
    const began = this.at;
    if (kind === 'op' && (text === '-' || text === '+' || text === '~')) {
      this.at++;
      const value = this.nested(() => this.unary());
      return { t: 'unary', op: text, value, line, place: this.span(began) };
    }
    const left = this.primary();
    const { column, end } = this.token;
    if (!this.take('**')) return left;
    const right = this.nested(() => this.unary());
    return { t: 'binary', op: '**', left, right, line, place: this.span(began, [column, end]) };
  }

  private primary(): Expr {
    const began = this.at;
    const isAwait = this.take('await');
    const value = this.trailers();
    return isAwait ? { ...awaited(value), place: this.span(began) } : value;
  }

  private trailers(): Expr {
    const began = this.at;
    let value = this.atom();
    for (;;) {
      const { line, column } = this.token;
      if (this.take('.')) {
        const name = this.name();
        value = { t: 'attr', value, name, line, place: this.span(began) };
      } else if (this.take('(')) {
        const args = this.arguments();
        const place = this.span(began, [column, this.tokens[this.at - 1]!.end]);
        value = { t: 'call', fn: value, args, line, place: { ...place, isCall: true } };
      } else if (this.take('[')) {
        const index = this.subscript();
        this.expect(']');
        const place = this.span(began, [column, this.tokens[this.at - 1]!.end]);
        value = { t: 'item', value, index, line, place };
      } else return value;
    }
  }

  /** After the opening bracket, through the closing one. */
  protected arguments(): readonly Argument[] {
    const args: Argument[] = [];
    let named = false;
    while (!this.take(')')) {
      const { token } = this;
      if (this.take('**')) args.push({ star: 2, value: this.expression() });
      else if (this.take('*')) args.push({ star: 1, value: this.expression() });
      else if (token.kind === 'name' && this.tokens[this.at + 1]?.text === '=') {
        const name = this.name();
        this.at++;
        args.push({ name, value: this.expression() });
        named = true;
      } else {
        let value = this.namedExpression();
        if (this.loopFollows()) value = this.comprehension('gen', value);
        if (this.is('=')) {
          const hint = 'expression cannot contain assignment, perhaps you meant "=="?';
          this.fail(hint, token, this.token);
        }
        if (named) this.fail('positional argument follows keyword argument', this.tokens[this.at]);
        args.push({ value });
      }
      if (this.take(',')) continue;
      if (this.take(')')) break;
      this.missingComma();
    }
    return args;
  }

  private subscript(): Expr {
    const { line } = this.token;
    const first = this.sliceOr();
    if (!this.is(',') && first.t !== 'star') return first;
    const items = [first];
    while (this.take(',')) {
      if (this.is(']')) break;
      items.push(this.sliceOr());
    }
    return { t: 'tuple', items, line };
  }

  private sliceOr(): Expr {
    const { line } = this.token;
    const parts: (Expr | undefined)[] = [];
    let part = this.is(':') ? undefined : this.starOr(() => this.namedExpression());
    if (!this.is(':')) return part!;
    parts.push(part);
    while (this.take(':') && parts.length < 3) {
      part = this.is(':') || this.is(']') || this.is(',') ? undefined : this.expression();
      parts.push(part);
    }
    return { t: 'slice', parts, line };
  }

  private atom(): Expr {
    const { token } = this;
    const { line } = token;
    if (token.kind === 'string') return this.strings();
    if (token.kind === 'number') {
      this.at++;
      return { t: 'const', value: numberValue(token.text), line };
    }
    if (token.kind === 'name') {
      this.at++;
      if (token.text === 'None') return { t: 'const', value: null, line };
      if (token.text === 'True') return { t: 'const', value: true, line };
      if (token.text === 'False') return { t: 'const', value: false, line };
      if (!KEYWORDS.has(token.text))
        return { t: 'name', id: token.text, line, place: this.span(this.at - 1) };
      this.at--;
    } else if (this.take('...')) return { t: 'const', value: ELLIPSIS, line };
    else if (this.take('(')) return this.nested(() => this.parenthesis(line));
    else if (this.take('[')) return this.nested(() => this.listDisplay(line));
    else if (this.take('{')) return this.nested(() => this.braces(line));
    return this.fail('invalid syntax');
  }

  private parenthesis(line: number): Expr {
    if (this.take(')')) return { t: 'tuple', items: [], line };
    if (this.is('yield')) {
      const value = this.yielding();
      this.close(')');
      return value;
    }
    const value = this.expressions();
    const made = this.loopFollows() ? this.comprehension('gen', value) : value;
    this.close(')');
    return made;
  }

  private close(text: string): void {
    if (!this.take(text)) this.missingComma();
  }

  private listDisplay(line: number): Expr {
    const items: Expr[] = [];
    while (!this.is(']')) {
      items.push(this.starOr(() => this.namedExpression()));
      if (items.length === 1 && this.loopFollows()) {
        const made = this.comprehension('list', items[0]!);
        this.close(']');
        return made;
      }
      if (!this.take(',')) break;
    }
    this.close(']');
    return { t: 'list', items, line };
  }

  private braces(line: number): Expr {
    const keys: (Expr | undefined)[] = [];
    const values: Expr[] = [];
    if (this.take('}')) return { t: 'dict', keys, values, line };
    if (!this.is('**')) {
      const first = this.starOr(() => this.namedExpression());
      if (!this.is(':')) return this.setDisplay(first, line);
      this.at++;
      keys.push(first);
      values.push(this.expression());
      if (this.loopFollows()) {
        const made = this.comprehension('dict', first, values[0]);
        this.close('}');
        return made;
      }
      if (!this.is('}') && !this.take(',')) this.close('}');
    }
    while (!this.take('}')) {
      if (this.take('**')) {
        keys.push(undefined);
        values.push(this.binary(0));
      } else {
        keys.push(this.expression());
        if (!this.take(':')) this.fail("':' expected after dictionary key");
        values.push(this.expression());
      }
      if (!this.is('}') && !this.take(',')) this.close('}');
    }
    return { t: 'dict', keys, values, line };
  }

  private setDisplay(first: Expr, line: number): Expr {
    if (this.loopFollows()) {
      const made = this.comprehension('set', first);
      this.close('}');
      return made;
    }
    const items = [first];
    while (this.take(',')) {
      if (this.is('}')) break;
      items.push(this.starOr(() => this.namedExpression()));
    }
    this.close('}');
    return { t: 'set', items, line };
  }

  private loopFollows(): boolean {
    return this.is('for') || this.is('async');
  }

  private comprehension(kind: 'list' | 'set' | 'dict' | 'gen', item: Expr, value?: Expr): Expr {
    const loops: Loop[] = [];
    while (this.loopFollows()) {
      const isAsync = this.take('async');
      this.expect('for');
      const target = this.targets();
      this.expect('in');
      const of = this.or();
      const source = isAsync ? drained(of) : of;
      const tests: Expr[] = [];
      while (this.take('if')) tests.push(this.or());
      loops.push({ target, source, tests });
      if (loops.length > BLOCKS_MAX) this.fail(TOO_MANY_BLOCKS);
    }
    return { t: 'comp', kind, item, value, loops, line: item.line };
  }

  /** Targets of a `for`: they end before `in`. */
  protected targets(): Expr {
    const { line } = this.token;
    const first = this.starOr(() => this.binary(0));
    if (!this.is(',')) return first;
    const items = [first];
    while (this.take(',')) {
      if (this.is('in') || this.is('=')) break;
      items.push(this.starOr(() => this.binary(0)));
    }
    return { t: 'tuple', items, line };
  }

  /** Neighbouring literals are one. */
  private strings(): Expr {
    const { line } = this.token;
    const parts: FormatPart[] = [];
    const bytes: Uint8Array[] = [];
    let formatted = false;
    for (; this.token.kind === 'string'; this.at++) {
      const piece = cutString(this.token.text);
      if (piece.kind === 'bytes') bytes.push(bytesOf(piece.body, piece.raw));
      else if (piece.kind === 'text')
        parts.push({ text: piece.raw ? piece.body : unescape(piece.body) });
      else {
        formatted = true;
        parts.push(...this.formatParts(piece.body, piece.raw));
      }
    }
    if (bytes.length > 0) {
      if (parts.length > 0) this.fail('cannot mix bytes and nonbytes literals');
      return { t: 'const', value: concatBytes(bytes), line };
    }
    if (formatted) return { t: 'format', parts, line };
    return { t: 'const', value: parts.map(({ text }) => text).join(''), line };
  }

  /** CPython looks at f-strings when it has read what follows them. */
  private afterStrings(): Token {
    return this.tokens.find(({ kind }, i) => i > this.at && kind !== 'string') ?? this.token;
  }

  private formatParts(body: string, raw: boolean): FormatPart[] {
    const pieces = cutFormat(body);
    if (!pieces) this.fail("f-string: expecting '}'", this.afterStrings());
    return pieces.flatMap((piece): FormatPart[] => {
      if (piece.source === undefined) return [{ text: raw ? piece.text! : unescape(piece.text!) }];
      if (piece.source.trim() === '')
        this.fail('f-string: empty expression not allowed', this.afterStrings());
      if (piece.conversion !== undefined && !/^[sra]$/.test(piece.conversion))
        this.fail(
          "f-string: invalid conversion character: expected 's', 'r', or 'a'",
          this.afterStrings(),
        );
      const { line } = this.token;
      const value = this.within((this.minor < 8 ? piece.label : undefined) ?? piece.source);
      const format: Expr | undefined =
        piece.format === undefined
          ? undefined
          : { t: 'format', parts: this.formatParts(piece.format, raw), line };
      const label = piece.label === undefined ? [] : [{ text: piece.label }];
      return [...label, { value, conversion: piece.conversion, format }];
    });
  }

  /** An expression in an f-string. */
  private within(source: string): Expr {
    const { line } = this.token;
    const shown = `(${source})`;
    try {
      const reader = new ExpressionReader(
        new Lexer(shown).run().map((token) => ({ ...token, line })),
        this.nesting,
      );
      reader.minor = this.minor;
      const value = this.nested(() => reader.expressions());
      if (reader.token.kind !== 'newline') reader.fail('invalid syntax');
      return value;
    } catch (error) {
      if (!(error instanceof PySyntaxError)) throw error;
      const { column, end } = error;
      const message = this.minor < 9 ? error.message : `f-string: ${error.message}`;
      throw new PySyntaxError('SyntaxError', message, line, column, false, end, shown);
    }
  }
}
