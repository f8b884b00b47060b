/** Go's types and expressions. */
import { unquote } from './scanner.ts';
import { Tokens } from './parser.ts';
import { encodeRune } from './runes.ts';
import {
  unparen,
  type Block,
  type Expr,
  type Field,
  type FunctionType,
  type InterfaceOf,
  type Name,
  type TypeParam,
} from './tree.ts';

const PRECEDENCE: ReadonlyMap<string, number> = new Map([
  ['||', 1],
  ['&&', 2],
  ...['==', '!=', '<', '<=', '>', '>='].map((op) => [op, 3] as const),
  ...['+', '-', '|', '^'].map((op) => [op, 4] as const),
  ...['*', '/', '%', '&', '&^', '<<', '>>'].map((op) => [op, 5] as const),
]);
const UNARY = new Set(['+', '-', '!', '^', '&', '*', '<-', '~']);

type Term = { readonly tilde: boolean; readonly type: Expr };
interface Parameter {
  name: Name | undefined;
  type: Expr | undefined;
}

export abstract class Expressions extends Tokens {
  /** Of a function literal. */
  protected abstract body(): Block;

  // --- types

  protected type(): Expr {
    const found = this.typeIfAny();
    if (found) return found;
    const { at } = this.token;
    this.wrong('expected type');
    this.advance(',', ':', ';', ')', ']', '}');
    return { k: 'bad', at };
  }

  protected typeIfAny(): Expr | undefined {
    return this.within(() => this.typeHere());
  }

  private typeHere(): Expr | undefined {
    const { at, kind, text } = this.token;
    if (kind === 'name') return this.typeName();
    if (kind === 'literal' || kind === 'end') return undefined;
    switch (text) {
      case '*':
        this.next();
        return { k: 'star', at, x: this.type() };
      case '(': {
        this.next();
        const x = this.type();
        this.want(')');
        return { k: 'paren', at, x };
      }
      case '[':
        this.next();
        if (this.got(']')) return { k: 'array', at, length: undefined, of: this.type() };
        return this.arrayRest(at);
      case '<-': {
        this.next();
        this.want('chan');
        return { k: 'chan', at, way: 'receive', of: this.type() };
      }
      case 'chan': {
        this.next();
        const way = this.got('<-') ? 'send' : 'both';
        return { k: 'chan', at, way, of: this.type() };
      }
      case 'map': {
        this.next();
        this.want('[');
        const key = this.type();
        this.want(']');
        return { k: 'map', at, key, of: this.type() };
      }
      case 'func':
        this.next();
        return this.signature(at);
      case 'struct':
        return this.structType();
      case 'interface':
        return this.interfaceType();
      default:
        return undefined;
    }
  }

  /** Behind `[` of what is no slice. */
  private arrayRest(at: number): Expr {
    if (this.got('...')) {
      this.want(']');
      return { k: 'array', at, length: '...', of: this.type() };
    }
    this.brackets++;
    const length = this.expression();
    this.brackets--;
    if (this.is(',')) {
      this.wrong('unexpected comma; expected ]');
      this.next();
    }
    this.want(']');
    return { k: 'array', at, length, of: this.type() };
  }

  protected typeName(): Expr {
    const name = this.name();
    let found: Expr = name;
    if (this.got('.')) found = { k: 'selector', at: name.at, x: name, name: this.name() };
    return this.is('[') ? this.typeArguments(found) : found;
  }

  private typeArguments(x: Expr): Expr {
    const bracket = this.token.at;
    this.want('[');
    const indices: Expr[] = [];
    this.brackets++;
    const end = this.list('type argument list', ',', ']', () => void indices.push(this.type()));
    this.brackets--;
    return { k: 'index', at: x.at, x, indices, bracket, end };
  }

  private structType(): Expr {
    const { at } = this.token;
    this.want('struct');
    this.want('{');
    const fields: Field[] = [];
    this.list('struct type', ';', '}', () => this.fieldLine(fields));
    return { k: 'struct', at, fields };
  }

  private fieldLine(fields: Field[]): void {
    const add = (names: readonly (Name | undefined)[], type: Expr) => {
      let tag: string | undefined;
      if (this.token.literal === 'string') {
        tag = unquote(this.token.text, encodeRune);
        this.next();
      }
      for (const name of names) fields.push({ name, type, tag });
    };
    if (this.is('*') || this.is('(')) {
      add([undefined], this.type());
      return;
    }
    if (!this.isName()) {
      this.wrong('expected field name or embedded type');
      this.advance(';', '}');
      return;
    }
    const first = this.name();
    if (this.is('.') || this.token.literal === 'string' || this.is(';') || this.is('}')) {
      let type: Expr = first;
      if (this.got('.')) type = { k: 'selector', at: first.at, x: first, name: this.name() };
      if (this.is('[')) type = this.typeArguments(type);
      add([undefined], type);
      return;
    }
    if (this.is('[')) {
      const [name, type] = this.arrayOrArguments(first);
      add([name], type);
      return;
    }
    const names = [first];
    while (this.got(',')) names.push(this.name());
    add(names, this.type());
  }

  /** `a []int`, `a [4]int`, or an embedded `List[int]`. */
  private arrayOrArguments(name: Name): [Name | undefined, Expr] {
    const { at } = this.token;
    this.want('[');
    if (this.got(']')) return [name, { k: 'array', at, length: undefined, of: this.type() }];
    if (this.is('...')) return [name, this.arrayRest(at)];
    const indices: Expr[] = [];
    this.brackets++;
    const end = this.list('type argument list', ',', ']', () => {
      indices.push(this.typeOrExpression());
    });
    this.brackets--;
    const of = indices.length === 1 ? this.typeIfAny() : undefined;
    if (of) return [name, { k: 'array', at, length: indices[0]!, of }];
    return [undefined, { k: 'index', at: name.at, x: name, indices, bracket: at, end }];
  }

  private typeOrExpression(): Expr {
    return this.expression();
  }

  private interfaceType(): InterfaceOf {
    const { at } = this.token;
    this.want('interface');
    this.want('{');
    const methods: { name: Name; type: FunctionType }[] = [];
    const terms: Term[][] = [];
    this.list('interface type', ';', '}', () => {
      if (this.isName()) {
        const name = this.name();
        if (this.is('(')) {
          methods.push({ name, type: this.signature(name.at) });
          return;
        }
        let type: Expr = name;
        if (this.got('.')) type = { k: 'selector', at: name.at, x: name, name: this.name() };
        if (this.is('[')) type = this.typeArguments(type);
        terms.push(this.union({ tilde: false, type }));
      } else terms.push(this.union());
    });
    return { k: 'interface', at, methods, terms };
  }

  private union(first?: Term): Term[] {
    const terms = [first ?? this.term()];
    while (this.got('|')) terms.push(this.term());
    return terms;
  }
  private term(): Term {
    const tilde = this.got('~');
    return { tilde, type: this.type() };
  }

  /** What a type parameter has to be. */
  private constraint(): Expr {
    const { at } = this.token;
    const terms = this.union();
    if (terms.length === 1 && !terms[0]!.tilde) return terms[0]!.type;
    return { k: 'interface', at, methods: [], terms: [terms] };
  }

  /** Behind `[`. */
  protected typeParameters(first?: Name): TypeParam[] {
    const params: TypeParam[] = [];
    let names = first ? [first] : [];
    let begun = first !== undefined;
    this.list('type parameter list', ',', ']', () => {
      if (!begun) names.push(this.name());
      begun = false;
      if (this.is(',')) return;
      if (this.is(']')) {
        this.wrong('missing type constraint');
        return;
      }
      const type = this.constraint();
      for (const name of names) params.push({ name, type });
      names = [];
    });
    return params;
  }

  protected signature(at: number): FunctionType {
    const params = this.parameters();
    const results = this.is('(') ? this.parameters() : this.result();
    return { k: 'signature', at, params, results };
  }

  private result(): Field[] {
    const type = this.typeIfAny();
    return type ? [{ name: undefined, type }] : [];
  }

  protected parameters(): Field[] {
    this.want('(');
    const found: Parameter[] = [];
    this.brackets++;
    this.list('parameter or result list', ',', ')', () => void found.push(this.parameter()));
    this.brackets--;
    const named = found.some(({ name, type }) => name && type);
    if (!named) return found.map(({ name, type }) => ({ name: undefined, type: type ?? name! }));
    const fields: Field[] = [];
    let type: Expr | undefined;
    for (const each of found.toReversed()) {
      type = each.type ?? type;
      if (!each.name || !type) {
        const at = (each.name ?? each.type)!.at;
        this.wrong(each.name ? 'mixed named and unnamed parameters' : 'missing parameter name', at);
      }
      fields.unshift({ name: each.name, type: type ?? { k: 'bad', at: this.token.at } });
    }
    return fields;
  }

  private parameter(): Parameter {
    const { at } = this.token;
    if (this.isName()) {
      const name = this.name();
      if (this.is('[')) {
        const [given, type] = this.arrayOrArguments(name);
        return { name: given, type };
      }
      if (this.got('.')) {
        const type: Expr = { k: 'selector', at, x: name, name: this.name() };
        return { name: undefined, type: this.is('[') ? this.typeArguments(type) : type };
      }
      if (this.is('...')) return { name, type: this.variadic() };
      return { name, type: this.typeIfAny() };
    }
    return { name: undefined, type: this.is('...') ? this.variadic() : this.type() };
  }

  private variadic(): Expr {
    const { at } = this.token;
    this.want('...');
    return { k: 'ellipsis', at, of: this.type() };
  }

  // --- expressions

  protected expressions(): Expr[] {
    const list = [this.expression()];
    while (this.got(',')) list.push(this.expression());
    return list;
  }

  protected expression(begun?: Expr): Expr {
    return this.within(() => this.binary(0, begun));
  }

  private binary(above: number, begun?: Expr): Expr {
    let x = begun ?? this.unary();
    for (;;) {
      const { text: op, kind, at: opAt } = this.token;
      const precedence = kind === 'operator' ? (PRECEDENCE.get(op) ?? 0) : 0;
      if (precedence <= above) return x;
      this.next();
      x = { k: 'binary', at: x.at, op, x, y: this.binary(precedence), opAt };
    }
  }

  private unary(): Expr {
    const { kind, text, at } = this.token;
    if (kind !== 'operator' || !UNARY.has(text)) return this.primary();
    return this.within(() => {
      this.next();
      if (text === '*') return { k: 'star', at, x: this.unary() };
      if (text === '<-' && this.is('chan')) {
        this.next();
        return { k: 'chan', at, way: 'receive', of: this.type() };
      }
      return { k: 'unary', at, op: text, x: this.unary() };
    });
  }

  private operand(): Expr {
    const { kind, text, at, literal } = this.token;
    if (kind === 'name') return this.name();
    if (literal) {
      this.next();
      return { k: 'literal', at, kind: literal, text };
    }
    if (text === '(' && kind === 'operator') {
      this.next();
      this.brackets++;
      const x = this.typeOrExpression();
      this.brackets--;
      this.want(')');
      return { k: 'paren', at, x };
    }
    if (text === 'func' && kind === 'keyword') {
      this.next();
      const signature = this.signature(at);
      if (!this.is('{')) return signature;
      this.brackets++;
      const body = this.body();
      this.brackets--;
      return { k: 'function', at, signature, body };
    }
    if (kind !== 'end' && /^(?:\[|chan|map|struct|interface)$/.test(text)) return this.type();
    this.wrong('expected expression');
    this.advance(')', ']', '}');
    return { k: 'bad', at };
  }

  protected primary(): Expr {
    let x = this.operand();
    for (;;) {
      const { at } = x;
      if (this.got('.')) {
        if (this.isName()) x = { k: 'selector', at, x, name: this.name() };
        else if (this.got('(')) {
          const to = this.got('type') ? undefined : this.type();
          this.want(')');
          x = { k: 'assertion', at, x, to };
        } else {
          this.wrong('expected name or (');
          this.advance(';', ')');
        }
      } else if (this.is('[')) x = this.indexed(x);
      else if (this.is('(')) x = this.called(x);
      else if (this.is('{') && this.beginsLiteral(x)) x = this.composite(x);
      else return x;
    }
  }

  private beginsLiteral(of: Expr): boolean {
    const t = unparen(of);
    if (t.k === 'name' || t.k === 'selector' || t.k === 'index') return this.brackets >= 0;
    return t.k === 'array' || t.k === 'struct' || t.k === 'map';
  }

  private indexed(x: Expr): Expr {
    const { at } = x;
    const bracket = this.token.at;
    this.want('[');
    if (this.is(']')) {
      const none: Expr = { k: 'bad', at: bracket };
      this.wrong('expected operand');
      this.next();
      return { k: 'index', at, x, indices: [none], bracket, end: bracket };
    }
    this.brackets++;
    try {
      const parts: (Expr | undefined)[] = [undefined, undefined, undefined];
      if (!this.is(':')) {
        const first = this.typeOrExpression();
        if (!this.is(':')) {
          const indices = [first];
          while (this.got(',') && !this.is(']')) indices.push(this.type());
          const end = this.token.at;
          this.want(']');
          return { k: 'index', at, x, indices, bracket, end };
        }
        parts[0] = first;
      }
      for (let i = 1; i < 3 && this.got(':'); i++)
        if (!this.is(':') && !this.is(']')) parts[i] = this.expression();
      this.want(']');
      return { k: 'slice', at, x, low: parts[0], high: parts[1], max: parts[2] };
    } finally {
      this.brackets--;
    }
  }

  private called(fn: Expr): Expr {
    const open = this.token.at;
    this.want('(');
    const args: Expr[] = [];
    let spread = false;
    this.brackets++;
    const end = this.list('argument list', ',', ')', () => {
      args.push(this.typeOrExpression());
      spread = this.got('...');
    });
    this.brackets--;
    return { k: 'call', at: fn.at, fn, args, spread, open, end };
  }

  private composite(of: Expr | undefined): Expr {
    const { at } = this.token;
    this.want('{');
    const items: Expr[] = [];
    this.brackets++;
    const end = this.list('composite literal', ',', '}', () => {
      const key = this.element();
      if (this.got(':')) items.push({ k: 'pair', at: key.at, key, item: this.element() });
      else items.push(key);
    });
    this.brackets--;
    return { k: 'composite', at: of?.at ?? at, of, items, end };
  }

  private element(): Expr {
    return this.is('{') ? this.within(() => this.composite(undefined)) : this.expression();
  }
}
