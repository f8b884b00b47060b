/** Parser for jq filters. The grammar follows jq 1.6's `parser.y`, without modules and labels. */
import { Nesting, refuseDeepTree } from '../../../../lib/base/index.ts';
import { unescapeJson, type Json } from './json.ts';

export type Filter =
  | { readonly kind: 'identity' | 'descend' }
  | { readonly kind: 'literal'; readonly value: Json }
  | {
      readonly kind: 'text';
      readonly parts: readonly (string | Filter)[];
      readonly format?: string;
    }
  | { readonly kind: 'format'; readonly name: string }
  | { readonly kind: 'index'; readonly of: Filter; readonly key: Filter }
  | {
      readonly kind: 'slice';
      readonly of: Filter;
      readonly from: Filter | undefined;
      readonly to: Filter | undefined;
    }
  | { readonly kind: 'each'; readonly of: Filter }
  | {
      readonly kind: 'pipe' | 'default';
      readonly left: Filter;
      readonly right: Filter;
    }
  | { readonly kind: 'comma'; readonly items: readonly Filter[] }
  | {
      readonly kind: 'binary' | 'update';
      readonly op: string;
      readonly left: Filter;
      readonly right: Filter;
    }
  | { readonly kind: 'and' | 'or'; readonly left: Filter; readonly right: Filter }
  | { readonly kind: 'negative'; readonly of: Filter }
  | { readonly kind: 'array'; readonly of: Filter | undefined }
  | { readonly kind: 'object'; readonly entries: readonly (readonly [Filter, Filter])[] }
  | {
      readonly kind: 'if';
      readonly test: Filter;
      readonly yes: Filter;
      readonly no: Filter | undefined;
    }
  | { readonly kind: 'try'; readonly body: Filter; readonly handler: Filter | undefined }
  | { readonly kind: 'variable'; readonly name: string }
  | { readonly kind: 'call'; readonly name: string; readonly args: readonly Filter[] }
  | {
      readonly kind: 'bind';
      readonly source: Filter;
      readonly pattern: Pattern;
      readonly body: Filter;
    }
  | {
      readonly kind: 'reduce' | 'foreach';
      readonly source: Filter;
      readonly pattern: Pattern;
      readonly first: Filter;
      readonly update: Filter;
      readonly extract: Filter | undefined;
    }
  | { readonly kind: 'define'; readonly made: Definition; readonly rest: Filter };

export type Pattern =
  | { readonly kind: 'name'; readonly name: string }
  | { readonly kind: 'list'; readonly items: readonly Pattern[] }
  | { readonly kind: 'fields'; readonly entries: readonly (readonly [Filter, Pattern])[] };

export interface Definition {
  readonly name: string;
  readonly parameters: readonly string[];
  readonly body: Filter;
}

export class JqSyntaxError extends Error {}

type Token =
  | { readonly kind: 'op' | 'name' | 'field' | 'variable' | 'format'; readonly text: string }
  | { readonly kind: 'number'; readonly text: string; readonly value: number }
  | { readonly kind: 'string'; readonly text: string; readonly parts: readonly Part[] }
  | { readonly kind: 'end'; readonly text: string };

/** A part of a string: literal text, or the filter in `\(...)`. */
type Part = string | readonly Token[];

const OPERATOR =
  /(?:\?\/\/|\/\/=|\|=|\+=|-=|\*=|\/=|%=|==|!=|<=|>=|\/\/|\.\.|[-+*/%=<>|,.:;()[\]{}?])/y;
const UPDATES = new Set(['=', '|=', '+=', '-=', '*=', '/=', '%=', '//=']);
const COMPARISONS = new Set(['==', '!=', '<', '<=', '>', '>=']);
const WORDS = new Set([
  'if',
  'then',
  'elif',
  'else',
  'end',
  'as',
  'def',
  'reduce',
  'foreach',
  'try',
  'catch',
  'and',
  'or',
  'import',
  'include',
  'label',
]);

/**
 * Maximum nesting depth in the parser. Beyond it, parsing fails with "memory exhausted", as real jq does at its
 * own, higher limit.
 */
const DEPTH_MAX = 100;
/** Maximum depth of the filter tree. Operator chains nest on the left, so they are as deep as they are long. */
const TREE_MAX = 250;
const exhausted = () => new JqSyntaxError('memory exhausted');

class Lexer {
  private readonly text: string;
  private readonly nesting: Nesting;
  private at = 0;

  constructor(text: string, nesting: Nesting) {
    this.text = text;
    this.nesting = nesting;
  }

  private read(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.at;
    const found = pattern.exec(this.text)?.[0];
    if (found !== undefined) this.at += found.length;
    return found;
  }

  /**
   * Tokenizes to the end of the text or, with `inString`, through the `)` that closes a `\(...)` interpolation.
   */
  tokens(inString = false): Token[] {
    const tokens: Token[] = [];
    for (let open = inString ? 1 : 0; ;) {
      this.read(/(?:\s|#[^\n]*)+/y);
      if (this.at >= this.text.length) {
        if (inString) throw unfinished();
        return tokens;
      }
      const token = this.token();
      if (inString && token.text === '(' && token.kind === 'op') open++;
      if (inString && token.text === ')' && token.kind === 'op' && --open === 0) return tokens;
      tokens.push(token);
    }
  }

  private token(): Token {
    let found: string | undefined;
    if ((found = this.read(/\.[A-Za-z_]\w*/y))) return { kind: 'field', text: found.slice(1) };
    if ((found = this.read(/(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?/y)))
      return { kind: 'number', text: found, value: Number(found) };
    if ((found = this.read(/[A-Za-z_]\w*(?:::\w+)*/y))) return { kind: 'name', text: found };
    if ((found = this.read(/\$[A-Za-z_]\w*/y))) return { kind: 'variable', text: found.slice(1) };
    if ((found = this.read(/@[a-z0-9]+/y))) return { kind: 'format', text: found };
    if (this.text[this.at] === '"') {
      const from = this.at++;
      const parts = this.stringParts();
      return { kind: 'string', text: this.text.slice(from, this.at), parts };
    }
    if ((found = this.read(OPERATOR))) return { kind: 'op', text: found };
    throw new JqSyntaxError(`syntax error, unexpected INVALID_CHARACTER`);
  }

  /** Reads through the closing quote. `\(` starts an interpolated filter. */
  private stringParts(): Part[] {
    const parts: Part[] = [];
    for (;;) {
      parts.push(unescapeJson(this.read(/(?:[^"\\]|\\[^(])*/y)!));
      if (this.read(/"/y)) return parts;
      if (!this.read(/\\\(/y)) throw unfinished();
      parts.push(this.nesting.within(() => this.tokens(true)));
    }
  }
}

const unfinished = () =>
  new JqSyntaxError('syntax error, unexpected QQSTRING_START, expecting $end');

class Reader {
  private readonly tokens: readonly Token[];
  private readonly nesting: Nesting;
  private at = 0;

  constructor(tokens: readonly Token[], nesting: Nesting) {
    this.tokens = tokens;
    this.nesting = nesting;
  }

  private get token(): Token {
    return this.tokens[this.at] ?? { kind: 'end', text: '' };
  }

  private is(text: string): boolean {
    const { token } = this;
    return (token.kind === 'op' || token.kind === 'name') && token.text === text;
  }

  private accept(text: string): boolean {
    if (!this.is(text)) return false;
    this.at++;
    return true;
  }

  private fault(): JqSyntaxError {
    const { kind, text } = this.token;
    const names = {
      end: '$end',
      name: 'IDENT',
      field: 'FIELD',
      number: 'LITERAL',
      string: 'QQSTRING_START',
      format: 'FORMAT',
      variable: "'$'",
      op: `'${text}'`,
    };
    return new JqSyntaxError(`syntax error, unexpected ${WORDS.has(text) ? text : names[kind]}`);
  }

  private expect(text: string): void {
    if (!this.accept(text)) throw this.fault();
  }

  whole(): Filter {
    if (this.tokens.length === 0) return { kind: 'identity' };
    const filter = this.pipe();
    if (this.at < this.tokens.length) throw this.fault();
    return filter;
  }

  definitions(): Definition[] {
    const out: Definition[] = [];
    while (this.is('def')) out.push(this.definition());
    return out;
  }

  private definition(): Definition {
    this.expect('def');
    const name = this.token.text;
    this.at++;
    const parameters: string[] = [];
    if (this.accept('(')) {
      do {
        parameters.push(this.token.kind === 'variable' ? `$${this.token.text}` : this.token.text);
        this.at++;
      } while (this.accept(';'));
      this.expect(')');
    }
    this.expect(':');
    const body = this.pipe();
    this.expect(';');
    return { name, parameters, body };
  }

  /** Parses left-associative operators. */
  private chain(first: Filter, next: (left: Filter) => Filter | undefined): Filter {
    let left = first;
    for (let longer = next(left); longer; longer = next(left)) left = longer;
    return left;
  }

  private text(parts: readonly Part[], format?: string): Filter {
    const read = (part: Part) =>
      typeof part === 'string'
        ? part
        : this.nesting.within(() => new Reader(part, this.nesting).whole());
    return { kind: 'text', parts: parts.map(read), ...(format === undefined ? {} : { format }) };
  }

  private pipe(): Filter {
    return this.nesting.within(() => this.readPipe());
  }

  private readPipe(): Filter {
    if (this.is('def')) {
      const made = this.definition();
      return { kind: 'define', made, rest: this.pipe() };
    }
    const left = this.comma();
    if (this.accept('as')) {
      const pattern = this.pattern();
      this.expect('|');
      return { kind: 'bind', source: left, pattern, body: this.pipe() };
    }
    return this.accept('|') ? { kind: 'pipe', left, right: this.pipe() } : left;
  }

  private comma(): Filter {
    const items = [this.alternative()];
    while (this.accept(',')) items.push(this.alternative());
    return items.length === 1 ? items[0]! : { kind: 'comma', items };
  }

  private alternative(): Filter {
    return this.nesting.within(() => this.readAlternative());
  }

  private readAlternative(): Filter {
    const left = this.update();
    return this.accept('//') ? { kind: 'default', left, right: this.alternative() } : left;
  }

  private update(): Filter {
    const left = this.or();
    if (this.token.kind !== 'op' || !UPDATES.has(this.token.text)) return left;
    const op = this.token.text;
    this.at++;
    return { kind: 'update', op, left, right: this.alternative() };
  }

  private or(): Filter {
    return this.chain(this.and(), (left) =>
      this.accept('or') ? { kind: 'or', left, right: this.and() } : undefined,
    );
  }

  private and(): Filter {
    return this.chain(this.comparison(), (left) =>
      this.accept('and') ? { kind: 'and', left, right: this.comparison() } : undefined,
    );
  }

  private comparison(): Filter {
    const left = this.sum();
    if (this.token.kind !== 'op' || !COMPARISONS.has(this.token.text)) return left;
    const op = this.token.text;
    this.at++;
    return { kind: 'binary', op, left, right: this.sum() };
  }

  private sum(): Filter {
    return this.chain(this.product(), (left) => {
      const op = this.operator('+', '-');
      return op === undefined ? undefined : { kind: 'binary', op, left, right: this.product() };
    });
  }

  private product(): Filter {
    return this.chain(this.postfix(), (left) => {
      const op = this.operator('*', '/', '%');
      return op === undefined ? undefined : { kind: 'binary', op, left, right: this.postfix() };
    });
  }

  private operator(...known: readonly string[]): string | undefined {
    return known.find((text) => this.accept(text));
  }

  private postfix(): Filter {
    return this.chain(this.term(), (of) => this.behind(of));
  }

  /** Parses a postfix that indexes the preceding term or catches its errors. */
  private behind(of: Filter): Filter | undefined {
    if (this.token.kind === 'field') {
      this.at++;
      const value = this.tokens[this.at - 1]!.text;
      return { kind: 'index', of, key: { kind: 'literal', value } };
    }
    const next = this.is('.') ? this.tokens[this.at + 1] : undefined;
    if (next?.kind === 'string') {
      this.at++;
      return { kind: 'index', of, key: this.term() };
    }
    if (next?.text === '[') this.at++;
    if (this.is('[')) return this.bracket(of);
    return this.accept('?') ? { kind: 'try', body: of, handler: undefined } : undefined;
  }

  private bracket(of: Filter): Filter {
    this.expect('[');
    if (this.accept(']')) return { kind: 'each', of };
    const from = this.is(':') ? undefined : this.pipe();
    if (!this.accept(':')) {
      this.expect(']');
      return { kind: 'index', of, key: from! };
    }
    const to = this.is(']') ? undefined : this.pipe();
    this.expect(']');
    return { kind: 'slice', of, from, to };
  }

  private term(): Filter {
    return this.nesting.within(() => this.readTerm());
  }

  private readTerm(): Filter {
    const { token } = this;
    this.at++;
    switch (token.kind) {
      case 'number':
        return { kind: 'literal', value: token.value };
      case 'string':
        return this.text(token.parts);
      case 'format':
        return this.formatted(token.text);
      case 'variable':
        return { kind: 'variable', name: token.text };
      case 'field':
        return {
          kind: 'index',
          of: { kind: 'identity' },
          key: { kind: 'literal', value: token.text },
        };
      case 'name':
        return this.word(token.text);
      default:
        return this.symbol(token.text);
    }
  }

  private formatted(name: string): Filter {
    const { token } = this;
    if (token.kind !== 'string') return { kind: 'format', name };
    this.at++;
    return this.text(token.parts, name);
  }

  private symbol(text: string): Filter {
    switch (text) {
      case '.':
        if (this.token.kind === 'string')
          return { kind: 'index', of: { kind: 'identity' }, key: this.term() };
        return { kind: 'identity' };
      case '..':
        return { kind: 'descend' };
      case '-':
        return { kind: 'negative', of: this.postfix() };
      case '(': {
        const inner = this.pipe();
        this.expect(')');
        return inner;
      }
      case '[': {
        if (this.accept(']')) return { kind: 'array', of: undefined };
        const of = this.pipe();
        this.expect(']');
        return { kind: 'array', of };
      }
      case '{':
        return this.object();
      default:
        this.at--;
        throw this.fault();
    }
  }

  private word(name: string): Filter {
    switch (name) {
      case 'if':
        return this.conditional();
      case 'try': {
        const body = this.postfix();
        return { kind: 'try', body, handler: this.accept('catch') ? this.postfix() : undefined };
      }
      case 'reduce':
      case 'foreach':
        return this.fold(name);
      case 'null':
        return { kind: 'literal', value: null };
      case 'true':
      case 'false':
        return { kind: 'literal', value: name === 'true' };
    }
    if (WORDS.has(name)) {
      this.at--;
      throw this.fault();
    }
    const args: Filter[] = [];
    if (this.accept('(')) {
      do args.push(this.pipe());
      while (this.accept(';'));
      this.expect(')');
    }
    return { kind: 'call', name, args };
  }

  private conditional(): Filter {
    return this.nesting.within(() => this.readConditional());
  }

  private readConditional(): Filter {
    const test = this.pipe();
    this.expect('then');
    const yes = this.pipe();
    if (this.accept('elif')) return { kind: 'if', test, yes, no: this.conditional() };
    const no = this.accept('else') ? this.pipe() : undefined;
    this.expect('end');
    return { kind: 'if', test, yes, no };
  }

  private fold(kind: 'reduce' | 'foreach'): Filter {
    const source = this.postfix();
    this.expect('as');
    const pattern = this.pattern();
    this.expect('(');
    const first = this.pipe();
    this.expect(';');
    const update = this.pipe();
    const extract = this.accept(';') ? this.pipe() : undefined;
    this.expect(')');
    return { kind, source, pattern, first, update, extract };
  }

  private pattern(): Pattern {
    return this.nesting.within(() => this.readPattern());
  }

  private readPattern(): Pattern {
    if (this.token.kind === 'variable') {
      this.at++;
      return { kind: 'name', name: this.tokens[this.at - 1]!.text };
    }
    if (this.accept('[')) {
      const items: Pattern[] = [];
      do items.push(this.pattern());
      while (this.accept(','));
      this.expect(']');
      return { kind: 'list', items };
    }
    this.expect('{');
    const entries: [Filter, Pattern][] = [];
    do {
      const { token } = this;
      const key: Filter = this.accept('(') ? this.inBrackets() : this.key();
      if (this.accept(':')) entries.push([key, this.pattern()]);
      else entries.push([key, { kind: 'name', name: token.text }]);
    } while (this.accept(','));
    this.expect('}');
    return { kind: 'fields', entries };
  }

  private inBrackets(): Filter {
    const inner = this.pipe();
    this.expect(')');
    return inner;
  }

  private key(): Filter {
    const { token } = this;
    this.at++;
    if (token.kind === 'string') return this.text(token.parts);
    if (['name', 'variable', 'number'].includes(token.kind))
      return { kind: 'literal', value: token.text };
    this.at--;
    throw this.fault();
  }

  private object(): Filter {
    const entries: [Filter, Filter][] = [];
    if (this.accept('}')) return { kind: 'object', entries };
    do {
      const { token } = this;
      const key = this.accept('(')
        ? this.inBrackets()
        : token.kind === 'format'
          ? this.term()
          : this.key();
      if (this.accept(':')) entries.push([key, this.objectValue()]);
      else if (token.kind === 'variable')
        entries.push([key, { kind: 'variable', name: token.text }]);
      else entries.push([key, { kind: 'index', of: { kind: 'identity' }, key }]);
    } while (this.accept(','));
    this.expect('}');
    return { kind: 'object', entries };
  }

  /** Parses an object value. Commas are excluded because they separate entries. */
  private objectValue(): Filter {
    return this.nesting.within(() => this.readObjectValue());
  }

  private readObjectValue(): Filter {
    const left = this.alternative();
    return this.accept('|') ? { kind: 'pipe', left, right: this.objectValue() } : left;
  }
}

function read<T extends object>(text: string, work: (reader: Reader) => T): T {
  const nesting = new Nesting(DEPTH_MAX, exhausted);
  const tree = work(new Reader(new Lexer(text, nesting).tokens(), nesting));
  refuseDeepTree(tree, TREE_MAX, exhausted);
  return tree;
}

/** Parses a jq program. Throws JqSyntaxError if it is invalid. */
export function parseJq(text: string): Filter {
  return read(text, (reader) => reader.whole());
}

export function parseDefinitions(text: string): Definition[] {
  return read(text, (reader) => reader.definitions());
}
