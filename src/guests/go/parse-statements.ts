/** Go's statements. */
import { Expressions } from './parse-expressions.ts';
import {
  unparen,
  type Block,
  type Case,
  type Comm,
  type Decl,
  type Expr,
  type If,
  type Name,
  type Stmt,
} from './tree.ts';
import { exprText } from './expr-text.ts';

/** What a statement begins with `range` in, before its body is read. */
interface RangeHead {
  readonly k: 'rangehead';
  readonly at: number;
  readonly left: readonly Expr[];
  readonly defines: boolean;
  readonly x: Expr;
}
interface Header {
  readonly first: Stmt | undefined;
  readonly test: Stmt | undefined;
  readonly post: Stmt | undefined;
  readonly range: RangeHead | undefined;
}
type Keyword = 'for' | 'if' | 'switch' | '';

const ASSIGNS = /^(?:[-+*/%&|^]|<<|>>|&\^)=$/;
const isWider = (x: Expr): boolean => x.k !== 'name' && x.k !== 'literal';
const emphasized = (x: Expr): string => (isWider(x) ? `(${exprText(x)})` : exprText(x));

export abstract class Statements extends Expressions {
  protected abstract declaration(keyword: string): Decl[];

  protected body(): Block {
    this.functions++;
    const block = this.block('');
    this.functions--;
    return block;
  }

  protected block(context: string): Block {
    const { at } = this.token;
    if (!this.got('{')) {
      this.wrong(`expected { after ${context}`);
      this.advance('name', '}');
      const end = this.token.at;
      if (this.got('}')) return { k: 'block', at, list: [], end };
    }
    const list = this.statements();
    const end = this.token.at;
    this.want('}');
    return { k: 'block', at, list, end };
  }

  private statements(): Stmt[] {
    const list: Stmt[] = [];
    while (!this.isEnd() && !this.is('}') && !this.is('case') && !this.is('default')) {
      const found = this.within(() => this.statement());
      if (!found) break;
      list.push(found);
      if (this.got(';') || this.is('}')) continue;
      this.wrong('at end of statement');
      this.advance(';', '}', 'case', 'default');
      this.got(';');
    }
    return list;
  }

  private statement(): Stmt | undefined {
    const { at, kind, text } = this.token;
    if (kind === 'name') {
      const left = this.expressions();
      const [label] = left;
      if (left.length === 1 && label!.k === 'name' && this.is(':')) return this.labeled(label!);
      return this.simple('', left) as Stmt;
    }
    if (kind === 'literal') return this.simple('') as Stmt;
    if (kind === 'end') return undefined;
    switch (text) {
      case 'var':
      case 'const':
      case 'type':
        return { k: 'declare', at, list: this.declaration(text) };
      case '{':
        return this.block('');
      case 'for':
        return this.loop();
      case 'switch':
        return this.switching();
      case 'select':
        return this.selecting();
      case 'if':
        return this.conditional();
      case 'fallthrough':
        this.next();
        return { k: 'fallthrough', at, label: undefined };
      case 'break':
      case 'continue':
      case 'goto':
        this.next();
        return { k: text, at, label: this.isName() || text === 'goto' ? this.name() : undefined };
      case 'go':
      case 'defer':
        this.next();
        return { k: text, at, x: this.expression() };
      case 'return':
        this.next();
        return {
          k: 'return',
          at,
          results: this.is(';') || this.is('}') ? [] : this.expressions(),
        };
      case ';':
        return { k: 'empty', at };
      default:
        return /^(?:[-+*&^!(]|\[|<-|func|struct|map|chan|interface)$/.test(text)
          ? (this.simple('') as Stmt)
          : undefined;
    }
  }

  private labeled(label: Name): Stmt {
    const { at } = label;
    this.want(':');
    if (this.is('}')) return { k: 'labeled', at, label, body: undefined };
    const body = this.statement();
    if (!body) this.wrong('missing statement after label');
    return { k: 'labeled', at, label, body };
  }

  private simple(keyword: Keyword, begun?: readonly Expr[]): Stmt | RangeHead {
    const start = this.token.at;
    if (keyword === 'for' && this.got('range'))
      return { k: 'rangehead', at: start, left: [], defines: false, x: this.expression() };
    const left = begun ?? this.expressions();
    const first = left[0]!;
    const { at } = first;
    const { text, kind, at: opAt } = this.token;
    if (kind === 'operator' && (text === '=' || text === ':=')) {
      this.next();
      if (keyword === 'for' && this.got('range'))
        return { k: 'rangehead', at: opAt, left, defines: text === ':=', x: this.expression() };
      return { k: 'assign', at, op: text, left, right: this.expressions(), opAt };
    }
    if (left.length > 1) {
      this.wrong('expected := or = or comma');
      this.advance(';', '}');
      return { k: 'expression', at, x: first };
    }
    if (kind === 'operator' && ASSIGNS.test(text)) {
      this.next();
      return { k: 'assign', at, op: text.slice(0, -1), left, right: [this.expression()], opAt };
    }
    if (kind === 'operator' && (text === '++' || text === '--')) {
      this.next();
      return { k: 'step', at, x: first, op: text };
    }
    if (this.got('<-')) return { k: 'send', at, to: first, x: this.expression() };
    return { k: 'expression', at, x: first };
  }

  private header(keyword: 'for' | 'if' | 'switch'): Header {
    const none: Header = { first: undefined, test: undefined, post: undefined, range: undefined };
    this.want(keyword);
    if (this.is('{')) {
      if (keyword === 'if') this.wrong('missing condition in if statement');
      return none;
    }
    const outer = this.brackets;
    this.brackets = -1;
    try {
      let first: Stmt | undefined;
      if (!this.is(';')) {
        if (this.got('var')) this.wrong(`var declaration not allowed in ${keyword} initializer`);
        const found = this.simple(keyword);
        if (found.k === 'rangehead') return { ...none, range: found };
        first = found;
      }
      if (this.is('{')) return { ...none, test: first };
      return this.clauses(keyword, first);
    } finally {
      this.brackets = outer;
    }
  }

  /** Behind the first clause. */
  private clauses(keyword: 'for' | 'if' | 'switch', first: Stmt | undefined): Header {
    const semicolon = this.is(';') ? this.token : undefined;
    if (semicolon) this.next();
    else {
      this.want('{');
      if (!this.is('{')) this.advance('{', '}');
    }
    let test: Stmt | undefined;
    let post: Stmt | undefined;
    if (keyword === 'for') {
      if (!this.is(';')) {
        if (this.is('{')) {
          this.wrong('expected for loop condition');
          return { first, test, post, range: undefined };
        }
        test = this.simple('') as Stmt;
      }
      this.want(';');
      if (!this.is('{')) post = this.simple('') as Stmt;
      if (post?.k === 'assign' && post.op === ':=')
        this.wrong('cannot declare in post statement of for loop', post.opAt);
    } else if (!this.is('{')) test = this.simple(keyword) as Stmt;
    if (keyword === 'if' && !test && semicolon)
      this.wrong(
        semicolon.implied
          ? `unexpected ${semicolon.implied}, expected { after if clause`
          : 'missing condition in if statement',
        semicolon.at,
      );
    return { first, test, post, range: undefined };
  }

  private condition(given: Stmt | undefined, at: number): Expr {
    if (!given) return { k: 'bad', at };
    if (given.k === 'expression') return given.x;
    const what =
      given.k === 'assign' && given.op === '='
        ? `assignment ${given.left.map(emphasized).join(', ')} = ${given.right.map(emphasized).join(', ')}`
        : given.k === 'assign'
          ? `${given.left.map(exprText).join(', ')} ${given.op} ${given.right.map(exprText).join(', ')}`
          : 'statement';
    this.wrong(`cannot use ${what} as value`, given.k === 'assign' ? given.opAt : at);
    return { k: 'bad', at };
  }

  private loop(): Stmt {
    const { at } = this.token;
    const { first, test, post, range } = this.header('for');
    const body = this.block('for clause');
    if (range) {
      const [key, item] = range.left;
      const { defines, x } = range;
      if (range.left.length > 2)
        this.wrong('range clause permits at most two iteration variables', range.left[2]!.at);
      return { k: 'range', at, key, item, defines, x, body };
    }
    return { k: 'for', at, first, test: test && this.condition(test, at), post, body };
  }

  private conditional(): If {
    const { at } = this.token;
    const { first, test } = this.header('if');
    const condition = this.condition(test, at);
    const then = this.block('if clause');
    let other: Block | If | undefined;
    if (this.got('else')) {
      if (this.is('if')) other = this.within(() => this.conditional());
      else if (this.is('{')) other = this.block('');
      else {
        this.wrong('else must be followed by if or statement block');
        this.advance('name', '}');
      }
    }
    return { k: 'if', at, first, test: condition, then, other };
  }

  private switching(): Stmt {
    const { at } = this.token;
    const { first, test } = this.header('switch');
    if (!this.got('{')) {
      this.wrong('missing { after switch clause');
      this.advance('case', 'default', '}');
    }
    const cases: Case[] = [];
    while (!this.isEnd() && !this.is('}')) cases.push(this.clause());
    const end = this.token.at;
    this.want('}');
    const guard = typeGuard(test);
    if (guard) return { k: 'typeswitch', at, first, ...guard, cases, end };
    const tag = test && this.condition(test, at);
    return { k: 'switch', at, first, tag, cases, end };
  }

  private clause(): Case {
    const { at } = this.token;
    let tests: Expr[] | undefined;
    if (this.got('case')) tests = this.expressions();
    else if (!this.got('default')) {
      this.wrong('expected case or default or }');
      this.advance(':', 'case', 'default', '}');
    }
    this.want(':');
    const body = this.statements();
    return { at, tests, body, end: this.token.at };
  }

  private selecting(): Stmt {
    const { at } = this.token;
    this.want('select');
    if (!this.got('{')) {
      this.wrong('missing { after select clause');
      this.advance('case', 'default', '}');
    }
    const cases: Comm[] = [];
    while (!this.isEnd() && !this.is('}')) {
      const start = this.token.at;
      let comm: Stmt | undefined;
      if (this.got('case')) comm = this.simple('') as Stmt;
      else if (!this.got('default')) {
        this.wrong('expected case or default or }');
        this.advance(':', 'case', 'default', '}');
      }
      this.want(':');
      const body = this.statements();
      cases.push({ at: start, comm, body, end: this.token.at });
    }
    const end = this.token.at;
    this.want('}');
    return { k: 'select', at, cases, end };
  }
}

/** `x := y.(type)` or `y.(type)`. */
function typeGuard(test: Stmt | undefined): { name: Name | undefined; x: Expr } | undefined {
  const of = (x: Expr | undefined) => (x?.k === 'assertion' && !x.to ? x.x : undefined);
  if (test?.k === 'expression') {
    const x = of(unparen(test.x));
    return x && { name: undefined, x };
  }
  if (test?.k !== 'assign' || test.op !== ':=' || test.left[0]?.k !== 'name') return undefined;
  const x = of(test.right[0]);
  return x && { name: test.left[0], x };
}
