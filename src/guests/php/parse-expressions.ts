/** PHP's expressions, by the strength of their operators. */
import { Nesting } from '../../lib/base/index.ts';
import { Cursor } from './cursor.ts';
import { tokensOf, unescaped, type Token } from './lexer.ts';
import { toBytes } from './texts.ts';
import type {
  Argument,
  Arm,
  ClassDecl,
  FunctionDecl,
  Item,
  Node,
  Param,
  Statement,
  Use,
} from './tree.ts';
import { Float, keyOf, parsed } from './values.ts';

export const MODIFIERS = new Set([
  'public',
  'protected',
  'private',
  'static',
  'abstract',
  'final',
  'readonly',
  'var',
]);

/** How strongly they bind, and whether from the right. */
const STRENGTH: Readonly<Record<string, readonly [number, boolean?]>> = {
  or: [1], xor: [2], and: [3],
  '??': [7, true], '||': [8], '&&': [9], '|': [10], '^': [11], '&': [12],
  '==': [13], '!=': [13], '<>': [13], '===': [13], '!==': [13], '<=>': [13],
  '<': [14], '<=': [14], '>': [14], '>=': [14],
  '.': [15], '<<': [16], '>>': [16], '+': [17], '-': [17], '*': [18], '/': [18], '%': [18],
  instanceof: [20], '**': [21, true],
}; // prettier-ignore
const TERNARY = 6;
const UNARY = 19;
const ASSIGNS = new Set([
  '=',
  '+=',
  '-=',
  '*=',
  '/=',
  '.=',
  '%=',
  '**=',
  '??=',
  '&=',
  '|=',
  '^=',
  '<<=',
  '>>=',
]);
const INCLUDES = new Set(['include', 'include_once', 'require', 'require_once']);

export abstract class ExpressionParser extends Cursor {
  private yields = false;

  protected abstract block(): Statement[];
  abstract classDecl(isAnonymous?: boolean): ClassDecl;

  protected inParens(): Node {
    this.want('(');
    const x = this.expression();
    this.want(')');
    return x;
  }
  protected list(): Node[] {
    const list = [this.expression()];
    while (this.got(',') && !this.isOp(')')) list.push(this.expression());
    return list;
  }

  expression(least = 0): Node {
    return this.nesting.within(() => this.operators(least));
  }

  private operators(least: number): Node {
    let x = this.unary();
    for (;;) {
      const { kind, line } = this.token;
      const op = kind === 'name' ? this.token.text.toLowerCase() : this.token.text;
      if (kind !== 'op' && kind !== 'name') return x;
      if (kind === 'op' && op === '?' && least <= TERNARY) {
        this.next();
        const yes = this.isOp(':') ? undefined : this.expression(TERNARY + 1);
        this.want(':');
        x = { k: 'ternary', x, yes, no: this.expression(TERNARY + 1) };
        continue;
      }
      const found = Object.hasOwn(STRENGTH, op) ? STRENGTH[op] : undefined;
      if (!found || found[0] < least) return x;
      this.next();
      if (op === 'instanceof') {
        const of = this.token.kind === 'name' ? this.className() : this.unary();
        x = { k: 'instanceof', x, of };
        continue;
      }
      const y = this.expression(found[1] === true ? found[0] : found[0] + 1);
      if (op === '&&' || op === 'and') x = { k: 'logic', op: '&&', x, y };
      else if (op === '||' || op === 'or') x = { k: 'logic', op: '||', x, y };
      else if (op === '??') x = { k: 'logic', op: '??', x, y };
      else x = { k: 'binary', op: op === '<>' ? '!=' : op, x, y, line };
    }
  }

  private unary(): Node {
    const { kind, text, line } = this.token;
    if (kind === 'cast') {
      this.next();
      return { k: 'cast', to: text, x: this.expression(UNARY) };
    }
    if (kind === 'op') {
      if (text === '!') {
        this.next();
        return { k: 'unary', op: '!', x: this.expression(UNARY), line };
      }
      if (text === '-' || text === '+' || text === '~') {
        this.next();
        return { k: 'unary', op: text, x: this.expression(UNARY + 1), line };
      }
      if (text === '@') {
        this.next();
        return { k: 'silence', x: this.expression(UNARY) };
      }
      if (text === '&') this.unexpected();
      if (text === '++' || text === '--') {
        this.next();
        return { k: 'step', x: this.expression(UNARY), by: text === '++' ? 1 : -1, isAfter: false };
      }
    }
    if (kind === 'name') {
      const found = this.word(text.toLowerCase(), line);
      if (found) return found;
    }
    const x = this.postfix(this.primary());
    if (this.token.kind !== 'op') return x;
    if (ASSIGNS.has(this.token.text)) {
      const op = this.next().text;
      if (op === '=' && this.isOp('&')) {
        this.next();
        return { k: 'ref', to: x, x: this.expression(UNARY) };
      }
      return { k: 'assign', to: x, x: this.expression(4), op: op.slice(0, -1), line };
    }
    if (this.isOp('++') || this.isOp('--'))
      return { k: 'step', x, by: this.next().text === '++' ? 1 : -1, isAfter: true };
    return x;
  }

  private word(word: string, line: number): Node | undefined {
    if (INCLUDES.has(word)) {
      this.next();
      return { k: 'include', x: this.expression(4), kind: word, line };
    }
    switch (word) {
      case 'new':
        return this.postfix(this.newObject(line));
      case 'clone':
        this.next();
        return { k: 'clone', x: this.expression(UNARY) };
      case 'print':
        this.next();
        return { k: 'print', x: this.expression(4) };
      case 'throw':
        this.next();
        return { k: 'throw', x: this.expression(), line };
      case 'yield': {
        this.next();
        this.yields = true;
        if (this.gotWord('from'))
          return { k: 'yield', key: undefined, x: this.expression(4), isFrom: true };
        if (this.isOp(';') || this.isOp(')') || this.isOp(',') || this.isOp(']'))
          return { k: 'yield', key: undefined, x: undefined, isFrom: false };
        const x = this.expression(4);
        return this.got('=>')
          ? { k: 'yield', key: x, x: this.expression(4), isFrom: false }
          : { k: 'yield', key: undefined, x, isFrom: false };
      }
      case 'exit':
      case 'die': {
        this.next();
        let x: Node | undefined;
        if (this.got('(')) {
          if (!this.isOp(')')) x = this.expression();
          this.want(')');
        }
        return { k: 'exit', x };
      }
      case 'isset': {
        this.next();
        this.want('(');
        const list = this.list();
        this.want(')');
        return { k: 'isset', list };
      }
      case 'empty':
        this.next();
        return { k: 'empty', x: this.inParens() };
      case 'function':
      case 'fn':
        if (word === 'fn' && this.peek(1).text !== '(' && this.peek(1).text !== '&')
          return undefined;
        return this.postfix(this.closure(false));
      case 'static':
        if (/^(?:function|fn)$/i.test(this.peek(1).text)) {
          this.next();
          return this.closure(true);
        }
        return undefined;
      case 'match':
        if (this.peek(1).text !== '(') return undefined;
        this.next();
        return this.match(line);
      default:
        return undefined;
    }
  }

  private newObject(line: number): Node {
    this.next();
    if (this.isWord('class')) {
      this.next();
      const args = this.isOp('(') ? this.args() : [];
      return { k: 'new', of: this.classDecl(true), args, line };
    }
    let of: Node | string;
    if (this.token.kind === 'name') of = this.className();
    else if (this.got('(')) {
      of = this.expression();
      this.want(')');
    } else {
      of = { k: 'var', name: this.variableName() };
      while (this.isOp('->') || this.isOp('::') || this.isOp('[')) {
        const op = this.next().text;
        if (op === '[') {
          of = { k: 'index', of, at: this.expression(), line };
          this.want(']');
        } else if (op === '::') of = { k: 'static', of, name: this.variableName(), line };
        else of = { k: 'prop', of, name: this.name(), isSafe: false, line };
      }
    }
    return { k: 'new', of, args: this.isOp('(') ? this.args() : [], line };
  }

  private match(line: number): Node {
    const x = this.inParens();
    const arms: Arm[] = [];
    this.want('{');
    while (!this.got('}')) {
      let tests: Node[] | undefined;
      if (this.isWord('default') && /^(?:=>|,)$/.test(this.peek(1).text)) {
        this.next();
        this.got(',');
      } else {
        tests = [this.expression()];
        while (this.got(',') && !this.isOp('=>')) tests.push(this.expression());
      }
      this.want('=>');
      arms.push({ tests, value: this.expression() });
      if (!this.got(',') && !this.isOp('}')) this.unexpected();
    }
    return { k: 'match', x, arms, line };
  }

  private closure(isStatic: boolean): Node {
    const { line } = this.token;
    const isArrow = this.next().text.toLowerCase() === 'fn';
    const before = this.yields;
    this.yields = false;
    const isRef = this.got('&');
    const params = this.params();
    const uses: Use[] = [];
    if (!isArrow && this.gotWord('use')) {
      this.want('(');
      while (!this.got(')')) {
        const byRef = this.got('&');
        uses.push({ name: this.variableName(), isRef: byRef });
        if (!this.got(',') && !this.isOp(')')) this.unexpected();
      }
    }
    const result = this.got(':') ? this.type() : undefined;
    let body: readonly Statement[];
    if (isArrow) {
      this.want('=>');
      body = [{ k: 'return', x: this.expression(4), line }];
    } else body = this.block();
    const common = {
      name: '{closure}',
      params,
      body,
      result,
      isRef,
      isStatic,
      isAbstract: false,
    } as const;
    const fn: FunctionDecl = {
      ...common,
      visibility: 'public',
      isGenerator: this.yields,
      line,
      file: this.file,
    };
    this.yields = before;
    return { k: 'closure', fn, uses, isArrow, isStatic };
  }

  protected functionDecl(visibility: string, isStatic: boolean, isAbstract: boolean): FunctionDecl {
    const { line } = this.token;
    const before = this.yields;
    this.yields = false;
    const isRef = this.got('&');
    const own = this.name();
    const params = this.params();
    const result = this.got(':') ? this.type() : undefined;
    let body: Statement[] | undefined;
    if (this.isOp('{')) body = this.block();
    else this.want(';');
    const common = {
      name: own,
      params,
      body,
      result,
      isRef,
      isStatic,
      isAbstract,
      visibility,
    } as const;
    const made: FunctionDecl = { ...common, isGenerator: this.yields, line, file: this.file };
    this.yields = before;
    return made;
  }
  private params(): Param[] {
    const list: Param[] = [];
    this.want('(');
    while (!this.got(')')) {
      let visibility: string | undefined;
      while (this.token.kind === 'name' && MODIFIERS.has(this.token.text.toLowerCase())) {
        const word = this.next().text.toLowerCase();
        visibility = word === 'readonly' ? (visibility ?? 'public') : word;
      }
      const type =
        this.token.kind === 'var' || this.isOp('&') || this.isOp('...') ? undefined : this.type();
      const isRef = this.got('&');
      const isRest = this.got('...');
      const name = this.variableName();
      const preset = this.got('=') ? this.expression() : undefined;
      list.push({ name, type, preset, isRef, isRest, visibility });
      if (!this.got(',') && !this.isOp(')')) this.unexpected();
    }
    return list;
  }

  protected args(): Argument[] {
    const list: Argument[] = [];
    this.want('(');
    while (!this.got(')')) {
      const isSpread = this.got('...');
      // `strlen(...)` is the function itself.
      if (isSpread && this.isOp(')')) {
        list.push({ value: { k: 'value', value: null }, isSpread: true, name: '...' });
        continue;
      }
      let name: string | undefined;
      if (this.token.kind === 'name' && this.peek(1).text === ':' && this.peek(2).text !== ':') {
        name = this.next().text;
        this.next();
      }
      list.push({ value: this.expression(), isSpread, name });
      if (!this.got(',') && !this.isOp(')')) this.unexpected();
    }
    return list;
  }

  private items(end: string): Item[] {
    const list: Item[] = [];
    while (!this.got(end)) {
      // `[, $b] = ...` leaves one out.
      if (this.isOp(',')) {
        this.next();
        list.push({
          key: undefined,
          value: { k: 'value', value: null },
          isRef: false,
          isSpread: false,
        });
        continue;
      }
      const isSpread = this.got('...');
      let isRef = this.got('&');
      let value = this.expression();
      let key: Node | undefined;
      if (this.got('=>')) {
        key = value;
        isRef = this.got('&');
        value = this.expression();
      }
      list.push({ key, value, isRef, isSpread });
      if (!this.got(',') && !this.isOp(end)) this.unexpected();
    }
    return list;
  }

  private primary(): Node {
    const { kind, text, line } = this.token;
    switch (kind) {
      case 'var':
        this.next();
        return { k: 'var', name: text };
      case 'number':
        this.next();
        return numberNode(text);
      case 'string':
        this.next();
        return { k: 'value', value: text };
      case 'template': {
        const { isHeredoc = false } = this.next();
        return this.template(text, isHeredoc, line);
      }
      case 'name':
        return this.named(line);
      case 'op':
        break;
      default:
        this.unexpected();
    }
    if (this.got('(')) {
      const x = this.expression();
      this.want(')');
      return x;
    }
    if (this.got('[')) return { k: 'array', items: this.items(']') };
    if (this.got('$')) {
      if (this.got('{')) {
        const name = this.expression();
        this.want('}');
        return { k: 'var', name };
      }
      return { k: 'var', name: this.primary() };
    }
    return this.unexpected();
  }

  private named(line: number): Node {
    const name = this.next().text;
    const word = name.toLowerCase();
    if (word === 'true' || word === 'false') return { k: 'value', value: word === 'true' };
    if (word === 'null') return { k: 'value', value: null };
    if ((word === 'array' || word === 'list') && this.got('('))
      return { k: 'array', items: this.items(')') };
    if (this.isOp('::')) return this.statics(this.classNamed(name), line);
    if (this.isOp('(')) {
      const used = name.includes('\\') ? undefined : this.functionUses.get(word);
      const own =
        used ??
        (name.startsWith('\\')
          ? name.slice(1)
          : name.includes('\\')
            ? this.classNamed(name)
            : this.inNamespace(name));
      return { k: 'call', fn: own, args: this.args(), line };
    }
    switch (word) {
      case '__line__':
        return { k: 'value', value: line };
      case '__namespace__':
        return { k: 'value', value: this.namespace };
      default:
        return { k: 'const', name: name.replace(/^\\/, ''), line };
    }
  }

  private statics(of: Node | string, line: number): Node {
    this.want('::');
    if (this.token.kind === 'var') {
      const name = this.next().text;
      if (this.isOp('('))
        return { k: 'staticcall', of, name: { k: 'var', name }, args: this.args(), line };
      return { k: 'static', of, name, line };
    }
    if (this.got('{')) {
      const name = this.expression();
      this.want('}');
      return { k: 'staticcall', of, name, args: this.args(), line };
    }
    const name = this.name();
    if (this.isOp('(')) return { k: 'staticcall', of, name, args: this.args(), line };
    return { k: 'classconst', of, name, line };
  }

  private postfix(first: Node): Node {
    let x = first;
    for (;;) {
      const { line } = this.token;
      if (this.got('[')) {
        const at = this.isOp(']') ? undefined : this.expression();
        this.want(']');
        x = { k: 'index', of: x, at, line };
      } else if (this.isOp('->') || this.isOp('?->')) {
        const isSafe = this.next().text === '?->';
        let name: string | Node;
        if (this.token.kind === 'var') name = { k: 'var', name: this.next().text };
        else if (this.got('{')) {
          name = this.expression();
          this.want('}');
        } else name = this.name();
        if (this.isOp('(')) x = { k: 'method', of: x, name, args: this.args(), isSafe, line };
        else x = { k: 'prop', of: x, name, isSafe, line };
      } else if (this.isOp('::')) x = this.statics(x, line);
      else if (this.isOp('(')) x = { k: 'call', fn: x, args: this.args(), line };
      else return x;
    }
  }

  /** "a $b[c] {$d->e}" */
  private template(text: string, isHeredoc: boolean, line: number): Node {
    const parts: Node[] = [];
    let plain = '';
    const flush = () => {
      const value = unescaped(plain, isHeredoc, (code) => toBytes(String.fromCodePoint(code)));
      if (value !== '') parts.push({ k: 'value', value });
      plain = '';
    };
    for (let at = 0; at < text.length;) {
      if (text[at] === '\\') {
        plain += text.slice(at, at + 2);
        at += 2;
        continue;
      }
      const isOpen = text[at] === '{' && text[at + 1] === '$';
      const isOld = text[at] === '$' && text[at + 1] === '{';
      if (isOpen || isOld) {
        let depth = 0;
        let end = isOld ? at + 1 : at;
        for (; end < text.length; end++) {
          if (text[end] === '{') depth++;
          else if (text[end] === '}' && --depth === 0) break;
        }
        flush();
        const code = isOld ? `$${text.slice(at + 2, end)}` : text.slice(at + 1, end);
        parts.push(this.within(code, line));
        at = end + 1;
        continue;
      }
      const found =
        /^\$([A-Za-z_\x80-\xff][\w\x80-\xff]*)(?:\[(?:(-?\d+)|([A-Za-z_]\w*)|\$(\w+))\]|->([A-Za-z_]\w*))?/.exec(
          text.slice(at, at + 300),
        );
      if (!found) {
        plain += text[at++]!;
        continue;
      }
      flush();
      const [whole, name = '', number, word, variable, prop] = found;
      const of: Node = { k: 'var', name };
      if (prop !== undefined) parts.push({ k: 'prop', of, name: prop, isSafe: false, line });
      else if (whole.length > name.length + 1) {
        const key: Node =
          variable !== undefined
            ? { k: 'var', name: variable }
            : { k: 'value', value: number !== undefined ? keyOf(number) : word! };
        parts.push({ k: 'index', of, at: key, line });
      } else parts.push(of);
      at += whole.length;
    }
    flush();
    if (parts.length === 0) return { k: 'value', value: '' };
    return parts.length === 1 && parts[0]!.k === 'value' ? parts[0]! : { k: 'parts', parts };
  }

  /** Code within a text. */
  private within(code: string, line: number): Node {
    const tokens = tokensOf(`<?php ${code}`).map((each) => ({ ...each, line }));
    const made = new (this.constructor as new (tokens: readonly Token[], file: string) => this)(
      tokens,
      this.file,
    );
    made.namespace = this.namespace;
    for (const [name, path] of this.uses) made.uses.set(name, path);
    return made.nested(this.nesting);
  }
  private nested(outer: Nesting): Node {
    return outer.within(() => this.expression());
  }
}

function numberNode(given: string): Node {
  const n = parsed(given.replaceAll('_', '').replace(/^0(?=[0-7]+$)/, '0o'));
  return n instanceof Float ? { k: 'value', value: n.n, isFloat: true } : { k: 'value', value: n };
}
