/** Reads statements: the upper half of CPython 3.10's `Grammar/python.gram`. */
import { asyncFor, asyncWith } from './async.ts';
import { BLOCKS_MAX, ExpressionReader, TOO_MANY_BLOCKS } from './expressions.ts';
import { matchStatement, takesAll, type Case } from './match.ts';
import { Lexer, PySyntaxError, type Token } from './lexer.ts';
import { checkDepth } from './tree-depth.ts';
import { definitionWithTypes, groupHandlers, typeAlias } from './lowering.ts';
import type {
  Argument,
  ClassNode,
  Expr,
  FunctionNode,
  Handler,
  ImportName,
  Stmt,
  TypeParameter,
} from './tree.ts';

const AUGMENTED = /^(\+|-|\*|\/|\/\/|%|@|&|\||\^|>>|<<|\*\*)=$/;

/** Statements of a whole file, or of one entry at the prompt. */
export function parsePython(source: string, minor = Infinity): readonly Stmt[] {
  const lexer = new Lexer(source);
  const tokens = lexer.tryRun();
  const reader = new StatementReader(minor < 8 ? tokens.flatMap(withoutWalrus) : tokens);
  reader.minor = minor;
  try {
    const statements = reader.file();
    if (lexer.failure) throw lexer.failure;
    checkDepth(statements);
    return statements;
  } catch (error) {
    if (error instanceof PySyntaxError) throw worse(error, lexer.failure, reader.token);
    throw error;
  }
}

/** Before 3.8, `:=` is two tokens. */
const withoutWalrus = (token: Token): Token[] =>
  token.kind === 'op' && token.text === ':='
    ? [
        { ...token, text: ':', end: token.column + 1 },
        { ...token, text: '=', column: token.column + 1 },
      ]
    : [token];

/** Which of two complaints CPython makes (`_PyPegen_check_tokenizer_errors`). */
function worse(found: PySyntaxError, text: PySyntaxError | undefined, at: Token): PySyntaxError {
  if (!text || at.kind === 'end') return text ?? found;
  const isOpen = text.message.endsWith('was never closed');
  const isTold = isOpen ? at.line > text.line : found.message === 'invalid syntax';
  return isTold ? text : found;
}

/** For `eval`: one expression. */
export function parseExpression(source: string, minor = Infinity): Expr {
  const reader = new StatementReader(new Lexer(source.trim()).run());
  reader.minor = minor;
  const value = reader.single();
  checkDepth([value]);
  return value;
}

class StatementReader extends ExpressionReader {
  private blocks = 0;

  file(): readonly Stmt[] {
    const body: Stmt[] = [];
    while (this.token.kind !== 'end') {
      if (this.atKind('indent')) this.indentation('unexpected indent');
      body.push(...this.statement());
    }
    return body;
  }

  single(): Expr {
    const value = this.expressions();
    if (this.atKind('newline')) this.at++;
    if (this.token.kind !== 'end') this.fail('invalid syntax');
    return value;
  }

  private atKind(kind: Token['kind']): boolean {
    return this.token.kind === kind;
  }

  private indentation(message: string): never {
    const { line, column, kind } = this.token;
    const last = message === 'unexpected indent' ? -1 : 0;
    throw new PySyntaxError('IndentationError', message, line, column, kind === 'end', last);
  }

  private statement(): readonly Stmt[] {
    const { token } = this;
    const { line } = token;
    switch (token.kind === 'name' || token.kind === 'op' ? token.text : '') {
      case 'if':
        return [this.ifStatement()];
      case 'while':
        return [this.whileStatement()];
      case 'for':
        return [this.forStatement()];
      case 'try':
        return [this.tryStatement()];
      case 'with':
        return [this.withStatement()];
      case 'def':
        return definitionWithTypes(this.definition([]), this.at);
      case 'class':
        return definitionWithTypes(this.classStatement([]), this.at);
      case '@':
        return this.decorated();
      case 'async':
        return this.asynchronous([]);
      case 'match':
        if (this.minor >= 10 && this.casesFollow()) return this.matching();
        break;
    }
    const mark = this.at;
    const first = this.simple();
    const body = first.t === 'type' ? [...typeAlias(first, mark)] : [first];
    while (this.take(';')) {
      if (this.atKind('newline')) break;
      body.push(this.simple());
    }
    if (!this.atKind('newline')) this.trailing(line);
    this.at++;
    return body;
  }

  /** `match` is a name like any other, unless cases stand below. */
  private casesFollow(): boolean {
    const end = this.tokens.findIndex(({ kind }, i) => i > this.at && kind === 'newline');
    const [colon, , indent, word] = this.tokens.slice(end - 1, end + 3);
    return end > 0 && colon?.text === ':' && indent?.kind === 'indent' && word?.text === 'case';
  }

  private matching(): readonly Stmt[] {
    const mark = this.at++;
    const subject = this.expressions();
    this.expect(':');
    this.at += 2;
    const cases: Case[] = [];
    while (this.take('case')) {
      const { line } = this.token;
      const first = this.token;
      this.inPattern = true;
      const pattern = this.expressions();
      this.inPattern = false;
      const guard = this.take('if') ? this.namedExpression() : undefined;
      const one = { pattern, guard, body: this.block("'case' statement", line) };
      const wrong = this.is('case') ? takesAll(one) : undefined;
      if (wrong !== undefined) this.fail(wrong, first);
      cases.push(one);
    }
    if (!this.atKind('dedent')) this.fail('invalid syntax');
    this.at++;
    return matchStatement(subject, cases, mark);
  }

  /** Something follows a complete statement. */
  private trailing(line: number): never {
    const before = this.tokens.findLast(
      (token, i) => i < this.at && token.line === line && token.kind === 'name',
    );
    if (before && /^(print|exec)$/.test(before.text) && this.tokens[this.at - 1] === before) {
      if (!this.startsExpression()) this.fail('invalid syntax');
      this.expressions();
      const hint = `Did you mean ${before.text}(...)?`;
      const last = this.tokens[this.at - 1];
      this.fail(`Missing parentheses in call to '${before.text}'. ${hint}`, before, last);
    }
    if (this.atKind('indent')) this.indentation('unexpected indent');
    this.fail('invalid syntax');
  }

  private block(after: string, line: number): readonly Stmt[] {
    // Only there CPython says what it misses, or where nothing else could follow.
    const isSure = this.atKind('newline') || /^'(?:try|else|finally)'|^function/.test(after);
    if (!isSure && !this.is(':') && after.startsWith("'for'")) {
      const { line: at, column, end } = this.token;
      const error = new PySyntaxError('SyntaxError', 'invalid syntax', at, column, false, end);
      throw Object.assign(error, { older: "expected ':'" });
    }
    if (!this.take(':')) this.fail(isSure ? "expected ':'" : 'invalid syntax');
    if (!this.atKind('newline')) {
      const body = [this.simple()];
      while (this.take(';') && !this.atKind('newline')) body.push(this.simple());
      if (!this.atKind('newline')) this.fail('invalid syntax');
      this.at++;
      return body;
    }
    this.at++;
    if (!this.atKind('indent'))
      this.indentation(`expected an indented block after ${after} on line ${line}`);
    if (++this.blocks > BLOCKS_MAX) this.fail(TOO_MANY_BLOCKS);
    this.at++;
    const body: Stmt[] = [];
    while (this.token.kind !== 'dedent' && this.token.kind !== 'end') {
      if (this.atKind('indent')) this.indentation('unexpected indent');
      body.push(...this.statement());
    }
    this.at++;
    this.blocks--;
    return body;
  }

  private ifStatement(): Stmt {
    const arms: { readonly test: Expr; readonly body: readonly Stmt[]; readonly line: number }[] =
      [];
    do {
      const { line, text } = this.token;
      this.at++;
      const test = this.condition();
      arms.push({ test, body: this.block(`'${text}' statement`, line), line });
    } while (this.is('elif'));
    const last = arms.pop()!;
    const first: Stmt = { t: 'if', ...last, other: this.elseBlock() };
    return arms.reduceRight<Stmt>((other, arm) => ({ t: 'if', ...arm, other: [other] }), first);
  }

  /** After `if` and `while`, where one `=` is a common slip. */
  private condition(): Expr {
    const first = this.token;
    const test = this.namedExpression();
    if (!this.is('=')) return test;
    const before = this.tokens[this.at - 1];
    this.at++;
    this.binary(0);
    if (test.t === 'name') {
      const hint = "Maybe you meant '==' or ':=' instead of '='?";
      this.fail(`invalid syntax. ${hint}`, first, this.tokens[this.at - 1]);
    }
    const hint = "here. Maybe you meant '==' instead of '='?";
    this.fail(`cannot assign to ${describe(test).replace(/ here\..*/, '')} ${hint}`, first, before);
  }

  private elseBlock(): readonly Stmt[] {
    const { line } = this.token;
    return this.take('else') ? this.block("'else' statement", line) : [];
  }

  private whileStatement(): Stmt {
    const { line } = this.token;
    this.at++;
    const test = this.condition();
    const body = this.block("'while' statement", line);
    return { t: 'while', test, body, other: this.elseBlock(), line };
  }

  private forStatement(): Extract<Stmt, { t: 'for' }> {
    const { line } = this.token;
    this.at++;
    const target = this.assignable(this.targets());
    this.expect('in');
    const source = this.expressions();
    const body = this.block("'for' statement", line);
    return { t: 'for', target, source, body, other: this.elseBlock(), line };
  }

  private tryStatement(): Stmt {
    const { line } = this.token;
    this.at++;
    const body = this.block("'try' statement", line);
    const handlers: Handler[] = [];
    let isGroup = false;
    while (this.is('except')) {
      const at = this.token.line;
      this.at++;
      isGroup = this.minor >= 11 && this.take('*');
      const first = this.token;
      const type = this.is(':') ? undefined : this.expression();
      if (this.take(',')) {
        this.expressions();
        const last = this.tokens[this.at - 1];
        this.fail('multiple exception types must be parenthesized', first, last);
      }
      const name = this.take('as') ? this.name() : undefined;
      handlers.push({ type, name, body: this.block("'except' statement", at), line: at });
    }
    const other = handlers.length > 0 ? this.elseBlock() : [];
    const at = this.token.line;
    const last = this.take('finally') ? this.block("'finally' statement", at) : [];
    if (handlers.length === 0 && last.length === 0) {
      const isLast = this.tokens.every(({ kind }, i) => i < this.at || /^(dedent|end)$/.test(kind));
      const before = this.tokens.findLast(({ kind }) => kind === 'newline') ?? this.token;
      const end = { ...before, column: 0, end: -1 };
      this.fail("expected 'except' or 'finally' block", isLast ? end : this.token);
    }
    const caught = isGroup ? groupHandlers(handlers, this.at) : handlers;
    return { t: 'try', body, handlers: caught, other, last, line };
  }

  private withStatement(): Extract<Stmt, { t: 'with' }> {
    const { line } = this.token;
    this.at++;
    const items: { value: Expr; target?: Expr | undefined }[] = [];
    const isBracketed = this.itemsInBrackets() && this.take('(');
    do {
      if (isBracketed && this.is(')')) break;
      const value = this.expression();
      const target = this.take('as') ? this.assignable(this.binary(0)) : undefined;
      items.push({ value, target });
    } while (this.take(','));
    if (isBracketed) this.expect(')');
    this.blocks += items.length - 1;
    if (this.blocks > BLOCKS_MAX) this.fail(TOO_MANY_BLOCKS);
    const body = this.block("'with' statement", line);
    this.blocks -= items.length - 1;
    return { t: 'with', items, body, line };
  }

  /** `with (a as b, c):` */
  private itemsInBrackets(): boolean {
    if (!this.is('(') || this.tokens[this.at + 1]?.text === ')') return false;
    for (let i = this.at, depth = 0; i < this.tokens.length; i++) {
      const { kind, text } = this.tokens[i]!;
      if (depth === 1 && kind === 'name' && (text === 'for' || text === 'yield')) return false;
      if (kind !== 'op') continue;
      if ('([{'.includes(text)) depth++;
      else if (')]}'.includes(text) && --depth === 0) return this.tokens[i + 1]?.text === ':';
    }
    return false;
  }

  private decorated(): readonly Stmt[] {
    const decorators: Expr[] = [];
    while (this.take('@')) {
      decorators.push(this.namedExpression());
      if (!this.atKind('newline')) this.fail('invalid syntax');
      this.at++;
    }
    if (this.is('class')) return definitionWithTypes(this.classStatement(decorators), this.at);
    if (this.is('async')) return this.asynchronous(decorators);
    if (!this.is('def')) this.fail('invalid syntax');
    return definitionWithTypes(this.definition(decorators), this.at);
  }

  private asynchronous(decorators: readonly Expr[]): readonly Stmt[] {
    const mark = this.at++;
    if (this.is('def')) return definitionWithTypes(this.definition(decorators, true), mark);
    if (decorators.length > 0) this.fail('invalid syntax');
    if (this.is('for')) return asyncFor(this.forStatement(), mark);
    if (!this.is('with')) this.fail('invalid syntax');
    const { items, body } = this.withStatement();
    return items.reduceRight(
      (inner, item, i) => asyncWith(item.value, item.target, inner, mark + i / 100),
      body,
    );
  }

  private definition(decorators: readonly Expr[], isAsync = false): FunctionNode {
    const { line } = this.token;
    this.at++;
    const name = this.name();
    const types = this.typeParameters();
    if (!this.take('(')) this.fail("expected '('");
    const params = this.parameters(')', true);
    this.expect(')');
    const returns = this.take('->') ? this.expressions() : undefined;
    const body = this.block('function definition', line);
    return { t: 'def', isAsync, name, params, returns, body, decorators, line, types };
  }

  private classStatement(decorators: readonly Expr[]): ClassNode {
    const { line } = this.token;
    this.at++;
    const name = this.name();
    const types = this.typeParameters();
    const args: readonly Argument[] = this.take('(') ? this.arguments() : [];
    const body = this.block('class definition', line);
    return { t: 'class', name, args, body, decorators, line, types };
  }

  /** `[T: int, *Ts, **P]` behind a name. */
  private typeParameters(): readonly TypeParameter[] | undefined {
    if (this.minor < 12 || !this.take('[')) return undefined;
    const types: TypeParameter[] = [];
    while (!this.take(']')) {
      const kind = this.take('**') ? 'ParamSpec' : this.take('*') ? 'TypeVarTuple' : 'TypeVar';
      types.push({ name: this.name(), kind });
      if (this.take(':')) this.expression();
      if (!this.is(']')) this.expect(',');
    }
    return types;
  }

  private simple(): Stmt {
    const began = this.at;
    const statement = this.simpleStatement();
    return { ...statement, place: this.span(began) };
  }

  private simpleStatement(): Stmt {
    const { line, text, kind } = this.token;
    if (kind !== 'name') return this.assignment();
    switch (text) {
      case 'pass':
      case 'break':
      case 'continue':
        this.at++;
        return { t: text, line };
      case 'return':
        this.at++;
        return { t: 'return', value: this.optional(), line };
      case 'raise': {
        this.at++;
        const value = this.startsExpression() ? this.expression() : undefined;
        const cause = this.take('from') ? this.expression() : undefined;
        return { t: 'raise', value, cause, line };
      }
      case 'global':
      case 'nonlocal': {
        this.at++;
        const names = [this.name()];
        while (this.take(',')) names.push(this.name());
        return { t: text, names, line };
      }
      case 'del': {
        this.at++;
        const value = this.expressions();
        return { t: 'del', targets: value.t === 'tuple' ? value.items : [value], line };
      }
      case 'assert': {
        this.at++;
        const test = this.expression();
        return { t: 'assert', test, message: this.take(',') ? this.expression() : undefined, line };
      }
      case 'type':
        if (
          this.minor >= 12 &&
          this.tokens[this.at + 1]?.kind === 'name' &&
          !/^(=|\.|\(|,|in|is|and|or|if)$/.test(this.tokens[this.at + 1]!.text)
        ) {
          this.at++;
          const name = this.name();
          const types = this.typeParameters();
          this.expect('=');
          return { t: 'type', name, types, value: this.expression(), line };
        }
        break;
      case 'import':
        return this.importStatement();
      case 'from':
        return this.fromStatement();
    }
    return this.assignment();
  }

  private optional(): Expr | undefined {
    return this.startsExpression() ? this.expressions() : undefined;
  }

  private dotted(): string {
    let name = this.name();
    while (this.take('.')) name += `.${this.name()}`;
    return name;
  }

  private importStatement(): Stmt {
    const { line } = this.token;
    const names: ImportName[] = [];
    do {
      this.at++;
      const name = this.dotted();
      names.push({ name, as: this.take('as') ? this.name() : undefined });
    } while (this.is(','));
    return { t: 'import', names, line };
  }

  private fromStatement(): Stmt {
    const { line } = this.token;
    this.at++;
    let level = 0;
    for (; this.is('.') || this.is('...'); this.at++) level += this.token.text.length;
    const module = this.is('import') ? '' : this.dotted();
    this.expect('import');
    const names: ImportName[] = [];
    if (this.take('*')) return { t: 'import-from', module, level, names: [{ name: '*' }], line };
    const bracketed = this.take('(');
    do {
      if (bracketed && this.is(')')) break;
      if (names.length > 0 && this.atKind('newline'))
        this.fail('trailing comma not allowed without surrounding parentheses');
      const name = this.name();
      names.push({ name, as: this.take('as') ? this.name() : undefined });
    } while (this.take(','));
    if (bracketed) this.expect(')');
    return { t: 'import-from', module, level, names, line };
  }

  private assignment(): Stmt {
    const { line, token } = { line: this.token.line, token: this.token };
    const first = this.expressions();
    if (this.token.kind === 'op' && AUGMENTED.test(this.token.text)) {
      const op = this.token.text.slice(0, -1);
      if (first.t !== 'name' && first.t !== 'attr' && first.t !== 'item') {
        const message = `'${describe(first)}' is an illegal expression for augmented assignment`;
        this.fail(message, token, this.tokens[this.at - 1]);
      }
      this.at++;
      return { t: 'aug', target: first, op, value: this.expressions(), line };
    }
    if (this.take(':')) {
      const type = this.expression();
      const value = this.take('=') ? this.expressions() : undefined;
      return { t: 'note', target: first, type, value, line };
    }
    if (!this.is('=')) return { t: 'expr', value: first, line };
    const targets: Expr[] = [];
    let value = first;
    let at = token;
    while (this.take('=')) {
      targets.push(this.assignable(value, at));
      at = this.token;
      value = this.expressions();
    }
    return { t: 'assign', targets, value, line };
  }

  private assignable(target: Expr, token = this.token): Expr {
    if (target.t === 'tuple' || target.t === 'list')
      for (const item of target.items) this.assignable(item, token);
    else if (target.t === 'star') this.assignable(target.value, token);
    else if (target.t !== 'name' && target.t !== 'attr' && target.t !== 'item') {
      const hint = target.t === 'const' ? '' : " here. Maybe you meant '==' instead of '='?";
      const what = describe(target);
      const end = what === 'True' || what === 'False' || what === 'None' ? '' : hint;
      const last = this.tokens.findLast((each, i) => i < this.at && each.text !== '=');
      this.fail(`cannot assign to ${what}${end}`, token, last);
    }
    return target;
  }
}

function describe(value: Expr): string {
  switch (value.t) {
    case 'const':
      if (value.value === null) return 'None';
      if (typeof value.value === 'boolean') return value.value ? 'True' : 'False';
      return "literal here. Maybe you meant '==' instead of '='?";
    case 'attr':
      return 'attribute';
    case 'item':
      return 'subscript';
    case 'call':
      return 'function call';
    case 'format':
      return 'f-string expression';
    case 'compare':
      return 'comparison';
    case 'if':
      return 'conditional expression';
    case 'lambda':
      return 'lambda';
    case 'dict':
      return 'dict literal';
    case 'set':
      return 'set display';
    case 'comp':
      return value.kind === 'gen' ? 'generator expression' : `${value.kind} comprehension`;
    case 'yield':
    case 'from':
      return 'yield expression';
    case 'tuple':
    case 'list':
      return value.t;
    default:
      return 'expression';
  }
}
