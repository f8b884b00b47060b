/** Reads Lua 5.1. */
import { Nesting, refuseDeepTree, wordTable } from '../../../lib/base/index.ts';
import type { Block, Expression, FunctionBody, Item, Statement } from './tree.ts';

/** What the interpreter says of a script, with its line. */
export class LuaError extends Error {
  readonly value: unknown;
  readonly line: number;

  constructor(value: unknown, line = 1) {
    super(typeof value === 'string' ? value : 'error');
    this.value = value;
    this.line = line;
  }
}

const KEYWORDS = new Set(
  'and break do else elseif end false for function if in local nil not or repeat return then true until while'.split(
    ' ',
  ),
);

interface Token {
  readonly kind: 'name' | 'string' | 'number' | 'mark' | 'end';
  readonly text: string;
  readonly value?: string | number;
  readonly line: number;
}

const BLANK = /(?:\s+|--\[(=*)\[[^]*?\]\1\]|--[^\n]*)+/y;
const LONG = /\[(=*)\[\n?([^]*?)\]\1\]/y;
const NAME = /[A-Za-z_]\w*/y;
const NUMBER = /0[xX][\da-fA-F]+|(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?/y;
const STRING = /"(?:[^"\\\n]|\\[^])*"|'(?:[^'\\\n]|\\[^])*'/y;
const MARK = /\.\.\.|\.\.|==|~=|<=|>=|[-+*/%^#<>=(){}[\];:,.]/y;

const ESCAPES: Readonly<Record<string, string>> = wordTable({
  n: '\n',
  t: '\t',
  r: '\r',
  a: '\x07',
  b: '\b',
  f: '\f',
  v: '\v',
  '\n': '\n',
});
const unescaped = (text: string) =>
  text.replace(/\\(\d{1,3}|[^])/g, (_, sign: string) =>
    /^\d/.test(sign) ? String.fromCharCode(Number(sign)) : (ESCAPES[sign] ?? sign),
  );

function tokensOf(source: string, fail: (line: number, text: string) => never): Token[] {
  const tokens: Token[] = [];
  let at = 0;
  let line = 1;
  const match = (pattern: RegExp) => {
    pattern.lastIndex = at;
    return pattern.exec(source);
  };
  while (at < source.length) {
    const blank = match(BLANK)?.[0];
    if (blank !== undefined) {
      line += blank.split('\n').length - 1;
      at += blank.length;
      continue;
    }
    const long = match(LONG);
    const string = long ? undefined : match(STRING)?.[0];
    const name = match(NAME)?.[0];
    const number = match(NUMBER)?.[0];
    const text = long?.[0] ?? string ?? name ?? number ?? match(MARK)?.[0];
    if (text === undefined) {
      const rest = source.slice(at).split('\n')[0]!;
      return fail(
        line,
        /^["']/.test(rest)
          ? `unfinished string near '${at + rest.length < source.length ? rest : '<eof>'}'`
          : `unexpected symbol near '${rest[0]}'`,
      );
    }
    if (long) tokens.push({ kind: 'string', text, value: long[2]!, line });
    else if (string !== undefined)
      tokens.push({ kind: 'string', text, value: unescaped(string.slice(1, -1)), line });
    else if (name !== undefined)
      tokens.push({ kind: KEYWORDS.has(name) ? 'mark' : 'name', text, line });
    else if (number !== undefined)
      tokens.push({ kind: 'number', text, value: Number(number), line });
    else tokens.push({ kind: 'mark', text, line });
    line += text.split('\n').length - 1;
    at += text.length;
  }
  tokens.push({ kind: 'end', text: '<eof>', line });
  return tokens;
}

/** How strongly signs bind, to the left and to the right. */
const BINDING: Readonly<Record<string, readonly [left: number, right: number]>> = wordTable({
  or: [1, 1],
  and: [2, 2],
  '<': [3, 3],
  '>': [3, 3],
  '<=': [3, 3],
  '>=': [3, 3],
  '~=': [3, 3],
  '==': [3, 3],
  '..': [5, 4],
  '+': [6, 6],
  '-': [6, 6],
  '*': [7, 7],
  '/': [7, 7],
  '%': [7, 7],
  '^': [10, 9],
});
const UNARY = 8;

export function parseLua(source: string, chunk: string): FunctionBody {
  const fail = (line: number, text: string): never => {
    throw new LuaError(`${chunk}:${line}: ${text}`);
  };
  const parser = new Parser(tokensOf(source, fail), fail);
  const body = parser.whole();
  refuseDeepTree(body, 400, () => new LuaError('chunk has too many syntax levels'));
  return { names: [], hasMore: true, body };
}

class Parser {
  private readonly tokens: readonly Token[];
  private readonly complain: (line: number, text: string) => never;
  private at = 0;
  private readonly nesting = new Nesting(
    150,
    () => new LuaError('chunk has too many syntax levels'),
  );

  constructor(tokens: readonly Token[], complain: (line: number, text: string) => never) {
    this.tokens = tokens;
    this.complain = complain;
  }

  private get token(): Token {
    return this.tokens[this.at]!;
  }

  private is(mark: string): boolean {
    return this.token.kind === 'mark' && this.token.text === mark;
  }

  private isOver(): boolean {
    return this.token.kind === 'end';
  }

  private skip(mark: string): boolean {
    const isNext = this.is(mark);
    if (isNext) this.at++;
    return isNext;
  }

  private fail(text: string): never {
    const { token } = this;
    return this.complain(token.line, `${text} near '${token.text}'`);
  }

  private expect(mark: string, opened?: Token): void {
    if (this.skip(mark)) return;
    const isFar = opened && opened.line !== this.token.line;
    this.fail(
      `'${mark}' expected${isFar ? ` (to close '${opened.text}' at line ${opened.line})` : ''}`,
    );
  }

  private name(): string {
    if (this.token.kind !== 'name') this.fail('<name> expected');
    return this.tokens[this.at++]!.text;
  }

  whole(): Block {
    const body = this.block();
    if (this.token.kind !== 'end') this.fail("'<eof>' expected");
    return body;
  }

  private block(): Block {
    return this.nesting.within(() => {
      const body: Statement[] = [];
      while (!this.isOver() && !['end', 'else', 'elseif', 'until'].some((word) => this.is(word))) {
        if (this.skip('return')) {
          const isEmpty = this.isOver() || /^(end|else|elseif|until|;)$/.test(this.token.text);
          body.push({ op: 'return', values: isEmpty ? [] : this.list() });
          this.skip(';');
          break;
        }
        body.push(this.statement());
        this.skip(';');
      }
      return body;
    });
  }

  private names(): string[] {
    const names = [this.name()];
    while (this.skip(',')) names.push(this.name());
    return names;
  }

  private statement(): Statement {
    const begun = this.token;
    const body = (end = 'end') => {
      const block = this.block();
      this.expect(end, begun);
      return block;
    };
    if (this.skip('break')) return { op: 'break' };
    if (this.skip('do')) return { op: 'do', body: body() };
    if (this.skip('while')) {
      const condition = this.expression();
      this.expect('do');
      return { op: 'while', condition, body: body() };
    }
    if (this.skip('repeat'))
      return { op: 'repeat', body: body('until'), condition: this.expression() };
    if (this.skip('if')) return this.choice(begun);
    if (this.skip('for')) return this.loop(begun);
    if (this.skip('function')) {
      const line = begun.line;
      let target: Expression = { op: 'name', name: this.name(), line };
      let isMethod = false;
      while (this.is('.') || this.is(':')) {
        isMethod = this.is(':');
        this.at++;
        target = { op: 'index', of: target, key: { op: 'value', value: this.name() }, line };
        if (isMethod) break;
      }
      const own = this.functionBody(begun);
      const names = isMethod ? ['self', ...own.names] : own.names;
      return {
        op: 'assign',
        targets: [target],
        values: [{ op: 'function', body: { ...own, names } }],
      };
    }
    if (this.skip('local')) {
      if (this.skip('function')) {
        const name = this.name();
        return { op: 'local-function', name, body: this.functionBody(begun) };
      }
      const names = this.names();
      return { op: 'local', names, values: this.skip('=') ? this.list() : [] };
    }
    return this.plain();
  }

  private plain(): Statement {
    const first = this.suffixed();
    if (first.op === 'call' && !this.is('=') && !this.is(',')) return { op: 'call', call: first };
    const targets = [first];
    while (this.skip(',')) targets.push(this.suffixed());
    if (targets.some((target) => target.op !== 'name' && target.op !== 'index') || !this.is('='))
      this.fail(this.is('=') ? 'syntax error' : "'=' expected");
    this.at++;
    return { op: 'assign', targets, values: this.list() };
  }

  private choice(begun: Token): Statement {
    const branches: (readonly [Expression, Block])[] = [];
    do {
      const condition = this.expression();
      this.expect('then');
      branches.push([condition, this.block()]);
    } while (this.skip('elseif'));
    const otherwise = this.skip('else') ? this.block() : undefined;
    this.expect('end', begun);
    return { op: 'if', branches, ...(otherwise && { otherwise }) };
  }

  private loop(begun: Token): Statement {
    const { line } = begun;
    const names = this.names();
    const body = () => {
      this.expect('do');
      const block = this.block();
      this.expect('end', begun);
      return block;
    };
    if (names.length === 1 && this.skip('=')) {
      const from = this.expression();
      this.expect(',');
      const to = this.expression();
      const by = this.skip(',') ? this.expression() : undefined;
      return { op: 'for', name: names[0]!, from, to, ...(by && { by }), line, body: body() };
    }
    if (!this.skip('in')) this.fail("'=' or 'in' expected");
    const values = this.list();
    return { op: 'each', names, values, line, body: body() };
  }

  private functionBody(begun: Token): FunctionBody {
    this.expect('(');
    const names: string[] = [];
    let hasMore = false;
    while (!this.is(')')) {
      if (this.skip('...')) {
        hasMore = true;
        break;
      }
      names.push(this.name());
      if (!this.skip(',')) break;
    }
    this.expect(')');
    const body = this.block();
    this.expect('end', begun);
    return { names, hasMore, body };
  }

  private list(): Expression[] {
    const list = [this.expression()];
    while (this.skip(',')) list.push(this.expression());
    return list;
  }

  private expression(limit = 0): Expression {
    return this.nesting.within(() => {
      const { line, text, kind } = this.token;
      let left: Expression;
      if (kind === 'mark' && /^(not|-|#)$/.test(text)) {
        this.at++;
        left = { op: 'unary', sign: text, of: this.expression(UNARY), line };
      } else left = this.simple();
      for (;;) {
        const sign = this.token;
        const binding = sign.kind === 'mark' ? BINDING[sign.text] : undefined;
        if (!binding || binding[0] <= limit) return left;
        this.at++;
        const right = this.expression(binding[1]);
        left = { op: 'binary', sign: sign.text, left, right, line: sign.line };
      }
    });
  }

  private simple(): Expression {
    const { token } = this;
    if (token.kind === 'string' || token.kind === 'number') {
      this.at++;
      return { op: 'value', value: token.value! };
    }
    const word = { nil: null, true: true, false: false }[token.text];
    if (token.kind === 'mark' && word !== undefined) {
      this.at++;
      return { op: 'value', value: word };
    }
    if (this.skip('...')) return { op: 'more' };
    if (this.is('{')) return this.table();
    if (this.skip('function')) return { op: 'function', body: this.functionBody(token) };
    return this.suffixed();
  }

  private table(): Expression {
    const begun = this.token;
    this.expect('{');
    const items: Item[] = [];
    while (!this.is('}')) {
      const next = this.tokens[this.at + 1];
      if (this.skip('[')) {
        const key = this.expression();
        this.expect(']');
        this.expect('=');
        items.push({ key, value: this.expression() });
      } else if (this.token.kind === 'name' && next?.text === '=' && next.kind === 'mark') {
        const key: Expression = { op: 'value', value: this.name() };
        this.at++;
        items.push({ key, value: this.expression() });
      } else items.push({ value: this.expression() });
      if (!this.skip(',') && !this.skip(';')) break;
    }
    this.expect('}', begun);
    return { op: 'table', items };
  }

  private suffixed(): Expression {
    const { line } = this.token;
    let value: Expression;
    if (this.skip('(')) {
      value = { op: 'one', of: this.expression() };
      this.expect(')');
    } else if (this.token.kind === 'name') value = { op: 'name', name: this.name(), line };
    else return this.fail('unexpected symbol');
    for (;;) {
      const { line: own } = this.token;
      if (this.skip('.'))
        value = { op: 'index', of: value, key: { op: 'value', value: this.name() }, line: own };
      else if (this.skip('[')) {
        value = { op: 'index', of: value, key: this.expression(), line: own };
        this.expect(']');
      } else if (this.skip(':')) {
        const method = this.name();
        value = { op: 'call', of: value, method, args: this.args(), line: own };
      } else if (this.is('(') || this.is('{') || this.token.kind === 'string')
        value = { op: 'call', of: value, args: this.args(), line: own };
      else return value;
    }
  }

  private args(): Expression[] {
    if (this.token.kind === 'string' || this.is('{')) return [this.simple()];
    const begun = this.token;
    this.expect('(');
    const args = this.is(')') ? [] : this.list();
    this.expect(')', begun);
    return args;
  }
}
