/**
 * Parser for native HCL syntax (hashicorp/hcl `hclsyntax`). Template directives that begin with `%{` are not
 * supported.
 */
import { Nesting, wordTable } from '../../../../lib/base/index.ts';
import { notSimulated } from '../../errors.ts';
import {
  HclError,
  type Attribute,
  type Block,
  type Body,
  type Expression,
  type SourceText,
  type Span,
} from './syntax.ts';
import { asText } from './values.ts';

/** Operators, from lowest to highest precedence. */
const SIGNS: readonly (readonly string[])[] = [
  ['||'],
  ['&&'],
  ['==', '!='],
  ['<=', '>=', '<', '>'],
  ['+', '-'],
  ['*', '/', '%'],
];
const DEPTH_MAX = 100;
const WORD = /[A-Za-z_][\w-]*/y;
const NUMBER = /\d+(\.\d+)?([eE][+-]?\d+)?/y;
const ESCAPES: Readonly<Record<string, string>> = wordTable({
  n: '\n',
  r: '\r',
  t: '\t',
  '"': '"',
  '\\': '\\',
});

export function parseHcl(source: SourceText): Body {
  return new HclParser(source).file();
}

/** Parses a string value from a JSON bake file as a template, which may contain `${...}` expressions. */
export function parseTemplate(source: SourceText, whole: Span): Expression {
  return new HclParser(source, whole).plainTemplate();
}

class HclParser {
  private readonly source: SourceText;
  /**
   * Set when parsing a template from a JSON string, whose offsets don't match the file's. This span is then
   * reported as the location of every expression and error in the template.
   */
  private readonly whole: Span | undefined;
  private at = 0;
  /** True inside brackets, where a newline counts as whitespace. */
  private isFree = false;
  private readonly nesting = new Nesting(DEPTH_MAX, () =>
    notSimulated(`HCL nested more than ${DEPTH_MAX} levels deep`),
  );

  constructor(source: SourceText, whole?: Span) {
    this.source = source;
    this.whole = whole;
  }

  file(): Body {
    return this.body(false);
  }

  plainTemplate(): Expression {
    const parts: (string | Expression)[] = [];
    while (this.at < this.source.text.length) this.templatePart(parts, false);
    return this.template(parts, 0);
  }

  // --- bodies

  private body(isInner: boolean): Body {
    const from = this.at;
    const attributes = new Map<string, Attribute>();
    const blocks: Block[] = [];
    for (;;) {
      this.skip(true);
      if (isInner ? this.peek('}') : this.at >= this.source.text.length)
        return { attributes, blocks, span: this.span(from) };
      const start = this.at;
      const name = this.match(WORD);
      if (name === '') {
        const isOver = this.at >= this.source.text.length;
        if (isOver)
          throw this.fault(
            'Unclosed configuration block',
            'There is no closing brace for this block before the end of the file. This may be caused by incorrect brace nesting elsewhere in this file.',
            from - 1,
          );
        const what = 'An argument or block definition is required here.';
        throw this.fault('Argument or block definition required', what, start, start + 1);
      }
      this.skip(false);
      if (this.peek('=') && !this.peek('==')) {
        this.at++;
        this.skip(false);
        const value = this.expression();
        if (attributes.has(name))
          throw this.fault(
            'Attribute redefined',
            `The argument "${name}" was already set. Each argument may be set only once.`,
            start,
            start + name.length,
          );
        attributes.set(name, { name, value, span: this.span(start, start + name.length) });
        this.endOfLine(isInner);
      } else blocks.push(this.nesting.within(() => this.block(name, start)));
    }
  }

  private endOfLine(isInner: boolean): void {
    this.skip(false);
    const isOver = this.at >= this.source.text.length || this.peek('\n');
    if (isOver || (isInner && this.peek('}'))) return;
    const words = 'An argument definition must end with a newline.';
    throw this.fault('Missing newline after argument', words, this.at, this.at + 1);
  }

  private block(type: string, start: number): Block {
    const labels: string[] = [];
    const labelStart = this.at;
    let labelEnd = this.at;
    while (!this.peek('{')) {
      const label = this.peek('"') ? this.quoted() : undefined;
      const text = label?.kind === 'value' ? (asText(label.value) ?? '') : this.match(WORD);
      if (text === '') {
        const words =
          'Either a quoted string block label or an opening brace ("{") is expected here.';
        throw this.fault('Invalid block definition', words, this.at, this.at + 1);
      }
      labels.push(text);
      labelEnd = this.at;
      this.skip(false);
    }
    const span = this.span(start, Math.max(labelEnd, start + type.length));
    this.at++;
    const body = this.body(true);
    this.at++;
    return { type, labels, body, span, labelSpan: this.span(labelStart, labelEnd) };
  }

  // --- expressions

  private expression(): Expression {
    return this.nesting.within(() => {
      const from = this.at;
      const test = this.binary(0);
      this.skip(false);
      if (!this.peek('?')) return test;
      this.at++;
      this.skip(false);
      const yes = this.expression();
      this.expect(':', 'Missing false expression in conditional');
      const no = this.expression();
      return { kind: 'choice', test, yes, no, span: this.span(from) };
    });
  }

  private binary(level: number): Expression {
    const signs = SIGNS[level];
    if (!signs) return this.unary();
    const from = this.at;
    let left = this.binary(level + 1);
    for (;;) {
      this.skip(false);
      const sign = signs.find((each) => this.peek(each));
      if (sign === undefined) return left;
      this.at += sign.length;
      this.skip(false);
      const right = this.binary(level + 1);
      left = { kind: 'binary', sign, left, right, span: this.span(from) };
    }
  }

  private unary(): Expression {
    const from = this.at;
    const sign = ['!', '-'].find((each) => this.peek(each));
    if (sign === undefined) return this.postfix();
    this.at++;
    const of = this.nesting.within(() => this.unary());
    return { kind: 'unary', sign, of, span: this.span(from) };
  }

  private postfix(): Expression {
    const from = this.at;
    let found = this.primary();
    for (;;) {
      if (this.peek('[')) {
        const key = this.within(() => {
          if (this.peek('*')) throw notSimulated('HCL splat expressions');
          return this.expression();
        }, ']');
        found = { kind: 'member', of: found, key, span: this.span(from) };
      } else if (this.peek('.') && !this.peek('...')) {
        this.at++;
        if (this.peek('*')) throw notSimulated('HCL splat expressions');
        const start = this.at;
        const name = this.match(WORD) || this.match(NUMBER);
        if (name === '')
          throw this.fault(
            'Invalid attribute name',
            'An attribute name is required after a dot.',
            from,
          );
        const key: Expression = { kind: 'value', value: name, span: this.span(start) };
        found = { kind: 'member', of: found, key, span: this.span(from) };
      } else return found;
    }
  }

  private primary(): Expression {
    const from = this.at;
    if (this.peek('"')) return this.quoted();
    if (this.peek('<<')) return this.heredoc();
    if (this.peek('(')) return this.within(() => this.expression(), ')');
    if (this.peek('[')) return this.list(from);
    if (this.peek('{')) return this.object(from);
    const number = this.match(NUMBER);
    if (number !== '') return { kind: 'value', value: Number(number), span: this.span(from) };
    const name = this.match(WORD);
    if (name === '')
      throw this.fault(
        'Invalid expression',
        'Expected the start of an expression, but found an invalid expression token.',
        from,
        from + 1,
      );
    const constant = { true: true, false: false, null: null }[name];
    if (constant !== undefined) return { kind: 'value', value: constant, span: this.span(from) };
    if (!this.peek('(')) return { kind: 'name', name, span: this.span(from) };
    const args = this.within(() => this.items(')'), ')');
    return { kind: 'call', name, args, span: this.span(from, from + name.length) };
  }

  private list(from: number): Expression {
    const found = this.within(() => this.loop(false) ?? this.items(']'), ']');
    const span = this.span(from);
    return 'kind' in found ? { ...found, span } : { kind: 'list', items: found, span };
  }

  private items(end: string): readonly Expression[] {
    const items: Expression[] = [];
    while (!this.peek(end)) {
      items.push(this.expression());
      this.skip(false);
      if (this.peek('...')) throw notSimulated('expanding a list into function arguments in HCL');
      if (this.peek(end)) break;
      this.expect(',', 'Missing item separator');
    }
    return items;
  }

  private object(from: number): Expression {
    const before = this.isFree;
    this.at++;
    this.isFree = true;
    this.skip(false);
    const loop = this.loop(true);
    this.isFree = false;
    const items: (readonly [Expression, Expression])[] = [];
    for (this.skip(true); !loop && !this.peek('}'); this.skip(true)) {
      const start = this.at;
      const word = this.match(WORD);
      const key: Expression =
        word === '' ? this.expression() : { kind: 'value', value: word, span: this.span(start) };
      this.skip(false);
      if (!this.peek('=') && !this.peek(':')) {
        const words = 'Expected an equals sign ("=") to mark the beginning of the attribute value.';
        throw this.fault('Missing attribute value', words, this.at, this.at + 1);
      }
      this.at++;
      this.skip(false);
      items.push([key, this.expression()]);
      this.skip(false);
      if (this.peek(',')) this.at++;
      else if (!this.peek('\n') && !this.peek('}')) {
        const words = 'Expected a newline or comma to mark the beginning of the next attribute.';
        throw this.fault('Missing attribute separator', words, this.at, this.at + 1);
      }
    }
    this.skip(true);
    this.expect('}', 'Unterminated object constructor expression');
    this.isFree = before;
    const span = this.span(from);
    return loop ? { ...loop, span } : { kind: 'object', items, span };
  }

  /** Parses `for NAME, NAME in LIST : ITEM if TEST`. Returns undefined if the input is not a loop. */
  private loop(isObject: boolean): Expression | undefined {
    const from = this.at;
    const names: string[] = [];
    if (this.match(WORD) !== 'for') {
      this.at = from;
      return undefined;
    }
    do {
      if (this.peek(',')) this.at++;
      this.skip(false);
      names.push(this.match(WORD));
      this.skip(false);
    } while (this.peek(',') && names.length < 2);
    if (this.match(WORD) !== 'in') {
      const words = "For expression requires the 'in' keyword after its name declarations.";
      throw this.fault("Invalid 'for' expression", words, this.at, this.at + 1);
    }
    this.skip(false);
    const of = this.expression();
    this.expect(':', "Invalid 'for' expression");
    let item = this.expression();
    let key: Expression | undefined;
    if (isObject) {
      this.expect('=>', "Invalid 'for' expression");
      key = item;
      item = this.expression();
      if (this.peek('...')) throw notSimulated('grouping in HCL for expressions');
    }
    this.skip(false);
    const start = this.at;
    const hasTest = this.match(WORD) === 'if';
    if (!hasTest) this.at = start;
    this.skip(false);
    const test = hasTest ? this.expression() : undefined;
    this.skip(false);
    return { kind: 'for', names, of, key, item, test, span: this.span(from) };
  }

  // --- strings and templates

  private quoted(): Expression {
    const from = this.at++;
    const parts: (string | Expression)[] = [];
    while (!this.peek('"')) {
      if (this.at >= this.source.text.length || this.peek('\n')) {
        const words =
          'Quoted strings may not be split over multiple lines. To produce a multi-line string, either use the \\n escape to represent a newline character or use the "heredoc" multi-line template syntax.';
        throw this.fault('Invalid multi-line string', words, this.at, this.at + 1);
      }
      this.templatePart(parts, true);
    }
    this.at++;
    return this.template(parts, from);
  }

  private templatePart(parts: (string | Expression)[], hasEscapes: boolean): void {
    const { text } = this.source;
    const add = (piece: string) => {
      if (typeof parts.at(-1) === 'string') parts.push((parts.pop() as string) + piece);
      else parts.push(piece);
    };
    if (this.peek('$${') || this.peek('%%{')) {
      add(text.slice(this.at + 1, this.at + 3));
      this.at += 3;
    } else if (this.peek('%{')) throw notSimulated('HCL template directives');
    else if (this.peek('${')) {
      this.at += this.peek('${~') ? 2 : 1;
      parts.push(this.within(() => this.expression(), '}'));
    } else if (hasEscapes && this.peek('\\')) {
      const code = /u([0-9a-fA-F]{4})/y;
      code.lastIndex = this.at + 1;
      const found = code.exec(text);
      const letter = text[this.at + 1] ?? '';
      const piece = found ? String.fromCharCode(Number.parseInt(found[1]!, 16)) : ESCAPES[letter];
      if (piece === undefined) {
        const words = `The symbol "${letter}" is not a valid escape sequence selector.`;
        throw this.fault('Invalid escape sequence', words, this.at, this.at + 2);
      }
      add(piece);
      this.at += found ? 6 : 2;
    } else add(text[this.at++]!);
  }

  /**
   * Builds the expression for a string template. A template that is only `"${x}"` yields `x` itself, so its
   * value isn't converted to a string.
   */
  private template(parts: readonly (string | Expression)[], from: number): Expression {
    const [only = ''] = parts;
    const span = this.span(from);
    if (parts.length > 1) return { kind: 'template', parts, span };
    return typeof only === 'string' ? { kind: 'value', value: only, span } : only;
  }

  private heredoc(): Expression {
    const from = this.at;
    const rest = this.source.text.slice(from);
    const [head, flush, mark] = /^<<(-?)([A-Za-z_][\w-]*)\r?\n/.exec(rest) ?? [''];
    const end =
      mark === undefined
        ? null
        : new RegExp(`^[ \\t]*${mark}(?=\\r?$)`, 'm').exec(rest.slice(head.length));
    if (!end) {
      const words = 'No closing marker was found for the string.';
      throw this.fault('Unterminated template string', words, from, from + 2);
    }
    let text = rest.slice(head.length, head.length + end.index);
    if (flush === '-') {
      const indents = text
        .split('\n')
        .filter((line) => line.trim() !== '')
        .map((line) => /^ */.exec(line)![0].length);
      const indent = Math.min(...(indents.length === 0 ? [0] : indents));
      text = text
        .split('\n')
        .map((line) => line.slice(Math.min(indent, /^ */.exec(line)![0].length)))
        .join('\n');
    }
    this.at += head.length + end.index + end[0].length;
    return parseTemplate({ name: this.source.name, text }, this.span(from));
  }

  // --- low-level scanning

  private peek(text: string): boolean {
    return this.source.text.startsWith(text, this.at);
  }

  private match(pattern: RegExp): string {
    pattern.lastIndex = this.at;
    const found = pattern.exec(this.source.text)?.[0] ?? '';
    this.at += found.length;
    return found;
  }

  /** Parses a bracketed construct, starting at the opening bracket. */
  private within<T>(work: () => T, end: string): T {
    const before = this.isFree;
    this.isFree = true;
    this.at++;
    this.skip(false);
    const found = work();
    this.skip(false);
    if (end === '}' && this.peek('~')) this.at++;
    this.expect(
      end,
      end === '}' ? 'Extra characters after interpolation expression' : 'Missing closing bracket',
    );
    this.isFree = before;
    return found;
  }

  private expect(sign: string, summary: string): void {
    this.skip(false);
    if (!this.peek(sign))
      throw this.fault(summary, `Expected "${sign}" here.`, this.at, this.at + 1);
    this.at += sign.length;
    if (sign !== '}' && sign !== ')' && sign !== ']') this.skip(false);
  }

  private skip(overLines: boolean): void {
    const blank = overLines || this.isFree ? /\s+/y : /[^\S\n]+/y;
    for (;;) {
      const before = this.at;
      this.match(blank);
      this.match(/(#|\/\/)[^\n]*/y);
      this.match(/\/\*[^]*?\*\//y);
      if (this.at === before) return;
    }
  }

  private span(from: number, to = this.at): Span {
    return this.whole ?? { source: this.source, from, to };
  }

  private fault(summary: string, detail: string, from: number, to = this.at): HclError {
    return new HclError(summary, detail, this.span(from, to));
  }
}
