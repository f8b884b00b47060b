/** Reads the bodies of PL/pgSQL functions. Expressions and statements of SQL in them stay texts. */
import { Nesting } from '../../../lib/base/index.ts';
import { SqlError, notSimulated, said } from './errors.ts';
import type { Token } from './lexeme.ts';
import { tokensOf } from './lexer.ts';

const DEPTH_MAX = 60;

/** A piece of SQL in the body. */
export type Text = string;

export interface Declaration {
  readonly name: string;
  readonly type: Text;
  readonly initial?: Text;
  readonly isConstant: boolean;
  readonly isRequired: boolean;
  /** CURSOR FOR */
  readonly query?: Text;
}
export interface Handler {
  readonly conditions: readonly string[];
  readonly body: readonly PlStatement[];
}
export interface Block {
  readonly op: 'block';
  readonly label?: string;
  readonly declared: readonly Declaration[];
  readonly body: readonly PlStatement[];
  readonly handlers: readonly Handler[];
}
/** Where a result goes. */
export interface Into {
  readonly names: readonly string[];
  readonly isStrict: boolean;
}
type Body = readonly PlStatement[];
type Branch = readonly [condition: Text, body: Body];

export type PlStatement = { readonly line: number } & (
  | Block
  | { readonly op: 'assign'; readonly target: string; readonly index?: Text; readonly value: Text }
  | { readonly op: 'if'; readonly branches: readonly Branch[]; readonly otherwise?: Body }
  | {
      readonly op: 'case';
      readonly operand?: Text;
      readonly branches: readonly Branch[];
      readonly otherwise?: Body;
    }
  | { readonly op: 'loop'; readonly label?: string; readonly while?: Text; readonly body: Body }
  | {
      readonly op: 'for';
      readonly label?: string;
      readonly name: string;
      readonly from: Text;
      readonly to: Text;
      readonly by?: Text;
      readonly isDown: boolean;
      readonly body: Body;
    }
  | {
      readonly op: 'rows';
      readonly label?: string;
      readonly names: readonly string[];
      readonly query: Text;
      readonly isText: boolean;
      readonly using: readonly Text[];
      readonly body: Body;
    }
  | {
      readonly op: 'foreach';
      readonly label?: string;
      readonly name: string;
      readonly list: Text;
      readonly body: Body;
    }
  | {
      readonly op: 'exit' | 'continue';
      readonly label?: string;
      readonly when?: Text;
    }
  | { readonly op: 'return'; readonly value?: Text }
  | { readonly op: 'return-next'; readonly value?: Text }
  | {
      readonly op: 'return-query';
      readonly query: Text;
      readonly isText: boolean;
      readonly using: readonly Text[];
    }
  | {
      readonly op: 'raise';
      readonly level: string;
      readonly format?: string;
      readonly condition?: string;
      readonly args: readonly Text[];
      readonly options: readonly (readonly [name: string, value: Text])[];
    }
  | { readonly op: 'perform'; readonly query: Text }
  | {
      readonly op: 'execute';
      readonly text: Text;
      readonly into?: Into;
      readonly using: readonly Text[];
    }
  | { readonly op: 'sql'; readonly text: Text; readonly into?: Into }
  | {
      readonly op: 'diagnostics';
      readonly items: readonly (readonly [target: string, item: string])[];
    }
  | { readonly op: 'assert'; readonly condition: Text; readonly message?: Text }
  | { readonly op: 'null' }
);

class Reader {
  private readonly text: string;
  private at = 0;
  private readonly tokens: readonly Token[];
  readonly nesting = new Nesting(DEPTH_MAX, () => new SqlError('too-deep', ''));

  constructor(text: string) {
    this.text = text;
    this.tokens = tokensOf(text, 'postgres');
  }

  peek(ahead = 0): Token {
    return this.tokens[Math.min(this.at + ahead, this.tokens.length - 1)]!;
  }

  is(word: string, ahead = 0): boolean {
    const { kind, text } = this.peek(ahead);
    return (kind === 'word' || kind === 'mark') && text === word;
  }

  skip(...words: readonly string[]): boolean {
    const isNext = words.every((word, i) => this.is(word, i));
    if (isNext) this.at += words.length;
    return isNext;
  }

  expect(...words: readonly string[]): void {
    for (const word of words) if (!this.skip(word)) this.fail();
  }

  take(): Token {
    const token = this.peek();
    if (token.kind !== 'end') this.at++;
    return token;
  }

  name(): string {
    const token = this.take();
    if (token.kind !== 'word' && token.kind !== 'name') this.fail(token);
    return token.name;
  }

  fail(token = this.peek()): never {
    const where = token.kind === 'end' ? 'at end of input' : `at or near "${token.raw}"`;
    throw said('42601', `syntax error ${where}`);
  }

  line(): number {
    return this.text.slice(0, this.peek().at).split('\n').length;
  }

  /** SQL up to one of these words, which is gone over. */
  until(...ends: readonly string[]): readonly [text: Text, end: string] {
    const from = this.peek().at;
    let depth = 0;
    let cases = 0;
    for (;;) {
      const token = this.peek();
      if (token.kind === 'end') this.fail();
      const isPlain = token.kind === 'word' || token.kind === 'mark';
      if (isPlain && depth === 0 && cases === 0 && ends.includes(token.text)) {
        const text = this.text.slice(from, token.at).trim();
        this.at++;
        return [text, token.text];
      }
      if (isPlain && /^[([]$/.test(token.text)) depth++;
      else if (isPlain && /^[)\]]$/.test(token.text)) depth--;
      else if (token.kind === 'word' && token.text === 'case') cases++;
      else if (token.kind === 'word' && token.text === 'end' && cases > 0) cases--;
      this.at++;
    }
  }
}

export function parseBody(text: string): Block {
  const reader = new Reader(text);
  const label = readLabel(reader);
  const block = readBlock(reader, label);
  reader.skip(';');
  if (reader.peek().kind !== 'end') reader.fail();
  return block;
}

function readLabel(reader: Reader): string | undefined {
  if (!reader.skip('<<')) return undefined;
  const name = reader.name();
  reader.expect('>>');
  return name;
}

function readBlock(reader: Reader, label?: string): Block {
  const declared: Declaration[] = [];
  while (reader.skip('declare'))
    while (!reader.is('begin') && !reader.is('declare')) declared.push(readDeclaration(reader));
  reader.expect('begin');
  const body = readBody(reader, 'end', 'exception');
  const handlers: Handler[] = [];
  if (reader.skip('exception'))
    while (reader.skip('when')) {
      const [text] = reader.until('then');
      const conditions = text.toLowerCase().split(/\s+or\s+/);
      handlers.push({ conditions, body: readBody(reader, 'end', 'when') });
    }
  reader.expect('end');
  if (!reader.is(';') && reader.peek().kind !== 'end') reader.name();
  return { op: 'block', declared, body, handlers, ...(label !== undefined && { label }) };
}

function readDeclaration(reader: Reader): Declaration {
  const name = reader.name();
  const isConstant = reader.skip('constant');
  if (reader.skip('alias', 'for')) throw notSimulated('ALIAS FOR');
  if (reader.skip('cursor')) {
    if (!reader.skip('for')) reader.expect('is');
    const [query] = reader.until(';');
    return { name, type: 'refcursor', isConstant, isRequired: false, query };
  }
  const [text, end] = reader.until(';', ':=', '=', 'default');
  const isRequired = /\bnot\s+null$/i.test(text);
  const type = text.replace(/\s+not\s+null$/i, '');
  const base = { name, type, isConstant, isRequired };
  return end === ';' ? base : { ...base, initial: reader.until(';')[0] };
}

function readBody(reader: Reader, ...ends: readonly string[]): PlStatement[] {
  return reader.nesting.within(() => {
    const body: PlStatement[] = [];
    while (!ends.some((end) => reader.is(end))) {
      if (reader.peek().kind === 'end') reader.fail();
      body.push(readStatement(reader));
    }
    return body;
  });
}

function readStatement(reader: Reader): PlStatement {
  const line = reader.line();
  const label = readLabel(reader);
  const named = label === undefined ? {} : { label };
  if (reader.is('begin') || reader.is('declare')) {
    const block = readBlock(reader, label);
    reader.expect(';');
    return { line, ...block };
  }
  const loop = readLoop(reader, line, named);
  if (loop) return loop;
  if (reader.skip('if')) return readIf(reader, line);
  if (reader.is('case')) return readCase(reader, line);
  for (const op of ['exit', 'continue'] as const)
    if (reader.skip(op)) {
      const own = reader.is(';') || reader.is('when') ? {} : { label: reader.name() };
      const when = reader.skip('when') ? { when: reader.until(';')[0] } : {};
      if (!('when' in when)) reader.expect(';');
      return { line, op, ...own, ...when };
    }
  if (reader.skip('return')) return readReturn(reader, line);
  if (reader.skip('raise')) return readRaise(reader, line);
  if (reader.skip('perform')) return { line, op: 'perform', query: reader.until(';')[0] };
  if (reader.skip('execute')) return { line, ...readExecute(reader) };
  if (reader.skip('null', ';')) return { line, op: 'null' };
  if (reader.skip('assert')) {
    const [condition, end] = reader.until(',', ';');
    return { line, op: 'assert', condition, ...(end === ',' && { message: reader.until(';')[0] }) };
  }
  if (reader.skip('get')) {
    reader.skip('current');
    reader.skip('stacked');
    reader.expect('diagnostics');
    const items = reader
      .until(';')[0]
      .split(',')
      .map(
        (item) => item.split(/:?=/).map((part) => part.trim().toLowerCase()) as [string, string],
      );
    return { line, op: 'diagnostics', items };
  }
  for (const word of ['open', 'fetch', 'close', 'move'])
    if (reader.is(word)) throw notSimulated('cursors in functions');
  return readAssignment(reader, line) ?? { line, op: 'sql', ...withoutInto(reader.until(';')[0]) };
}

function readAssignment(reader: Reader, line: number): PlStatement | undefined {
  let ahead = 1;
  while (reader.is('.', ahead)) ahead += 2;
  const isItem = reader.is('[', ahead);
  if (!isItem && !reader.is(':=', ahead) && !reader.is('=', ahead)) return undefined;
  const parts = [reader.name()];
  while (reader.skip('.')) parts.push(reader.name());
  const target = parts.join('.');
  const index = reader.skip('[') ? { index: reader.until(']')[0] } : {};
  if (!reader.skip(':=')) reader.expect('=');
  return { line, op: 'assign', target, ...index, value: reader.until(';')[0] };
}

function readIf(reader: Reader, line: number): PlStatement {
  const branches: Branch[] = [];
  do {
    const [condition] = reader.until('then');
    branches.push([condition, readBody(reader, 'elsif', 'elseif', 'else', 'end')]);
  } while (reader.skip('elsif') || reader.skip('elseif'));
  const otherwise = reader.skip('else') ? { otherwise: readBody(reader, 'end') } : {};
  reader.expect('end', 'if', ';');
  return { line, op: 'if', branches, ...otherwise };
}

function readCase(reader: Reader, line: number): PlStatement {
  reader.expect('case');
  const operand = reader.is('when') ? '' : reader.until('when')[0];
  if (operand === '') reader.expect('when');
  const branches: Branch[] = [];
  do {
    const [condition] = reader.until('then');
    branches.push([condition, readBody(reader, 'when', 'else', 'end')]);
  } while (reader.skip('when'));
  const otherwise = reader.skip('else') ? { otherwise: readBody(reader, 'end') } : {};
  reader.expect('end', 'case', ';');
  return { line, op: 'case', branches, ...(operand !== '' && { operand }), ...otherwise };
}

function readLoop(
  reader: Reader,
  line: number,
  label: { readonly label?: string },
): PlStatement | undefined {
  const end = () => {
    const body = readBody(reader, 'end');
    reader.expect('end', 'loop');
    if (!reader.is(';')) reader.name();
    reader.expect(';');
    return body;
  };
  if (reader.skip('loop')) return { line, op: 'loop', ...label, body: end() };
  if (reader.skip('while')) {
    const [condition] = reader.until('loop');
    return { line, op: 'loop', ...label, while: condition, body: end() };
  }
  if (reader.skip('foreach')) {
    const name = reader.name();
    if (reader.is('slice')) throw notSimulated('FOREACH ... SLICE');
    reader.expect('in', 'array');
    const [list] = reader.until('loop');
    return { line, op: 'foreach', ...label, name, list, body: end() };
  }
  if (!reader.skip('for')) return undefined;
  const names = [reader.name()];
  while (reader.skip(',')) names.push(reader.name());
  reader.expect('in');
  const isDown = reader.skip('reverse');
  const isText = reader.skip('execute');
  const [first, next] = reader.until('..', 'loop', 'using');
  if (next === '..') {
    const [to, more] = reader.until('loop', 'by');
    const by = more === 'by' ? { by: reader.until('loop')[0] } : {};
    return {
      line,
      op: 'for',
      ...label,
      name: names[0]!,
      from: first,
      to,
      ...by,
      isDown,
      body: end(),
    };
  }
  const using = next === 'using' ? readList(reader, 'loop') : [];
  return { line, op: 'rows', ...label, names, query: first, isText, using, body: end() };
}

/** Expressions between commas, up to that word. */
function readList(reader: Reader, end: string): Text[] {
  const list: Text[] = [];
  for (;;) {
    const [text, found] = reader.until(',', end);
    list.push(text);
    if (found === end) return list;
  }
}

function readReturn(reader: Reader, line: number): PlStatement {
  if (reader.skip('next')) {
    const [value] = reader.until(';');
    return { line, op: 'return-next', ...(value !== '' && { value }) };
  }
  if (reader.skip('query')) {
    const isText = reader.skip('execute');
    const [query, end] = reader.until(...(isText ? ['using', ';'] : [';']));
    const using = end === 'using' ? readList(reader, ';') : [];
    return { line, op: 'return-query', query, isText, using };
  }
  const [value] = reader.until(';');
  return { line, op: 'return', ...(value !== '' && { value }) };
}

const LEVELS = ['debug', 'log', 'info', 'notice', 'warning', 'exception'];

function readRaise(reader: Reader, line: number): PlStatement {
  const level = LEVELS.find((own) => reader.skip(own)) ?? 'exception';
  const base = { line, op: 'raise', level: level.toUpperCase() } as const;
  let format: string | undefined;
  let condition: string | undefined;
  const args: Text[] = [];
  const token = reader.peek();
  if (token.kind === 'string') format = reader.take().text;
  else if (reader.skip('sqlstate')) condition = reader.take().text;
  else if (token.kind === 'word' && !reader.is('using')) condition = reader.take().text;
  let end = '';
  if (reader.skip(',')) {
    do {
      const [text, found] = reader.until(',', 'using', ';');
      args.push(text);
      end = found;
    } while (end === ',');
  } else if (reader.skip('using')) end = 'using';
  else reader.expect(';');
  const options = end === 'using' ? readList(reader, ';').map(readOption) : [];
  return {
    ...base,
    args,
    options,
    ...(format !== undefined && { format }),
    ...(condition !== undefined && { condition }),
  };
}

function readOption(text: Text): readonly [string, Text] {
  const [, name = '', value = ''] = /^\s*(\w+)\s*:?=\s*(.*)$/s.exec(text) ?? [];
  return [name.toLowerCase(), value];
}

function readExecute(reader: Reader) {
  const [text, first] = reader.until('into', 'using', ';');
  let into: Into | undefined;
  let using: Text[] = [];
  let end = first;
  while (end !== ';') {
    if (end === 'into') {
      const [targets, next] = reader.until('using', ';');
      into = intoOf(targets);
      end = next;
    } else {
      using = readList(reader, ';');
      end = ';';
    }
  }
  return { op: 'execute', text, using, ...(into && { into }) } as const;
}

function intoOf(text: string): Into {
  const isStrict = /^strict\s/i.test(text);
  const names = text.replace(/^strict\s+/i, '').split(',');
  return { isStrict, names: names.map((name) => name.trim().toLowerCase()) };
}

/** `SELECT a INTO b FROM t` is `SELECT a FROM t`, whose result goes to b. */
function withoutInto(text: string): { readonly text: Text; readonly into?: Into } {
  const tokens = tokensOf(text, 'postgres');
  let depth = 0;
  const at = tokens.findIndex((token, i) => {
    if (token.text === '(' && token.kind === 'mark') depth++;
    if (token.text === ')' && token.kind === 'mark') depth--;
    const isWord = token.kind === 'word' && token.text === 'into' && depth === 0;
    return isWord && tokens[i - 1]?.text !== 'insert' && tokens[i - 1]?.text !== 'merge';
  });
  if (at < 0) return { text };
  let end = at + 1;
  if (tokens[end]!.text === 'strict') end++;
  // Names, with dots and commas between them.
  for (end++; /^[.,]$/.test(tokens[end]!.text); end += 2);
  const from = tokens[at]!;
  const to = tokens[end]!;
  const into = intoOf(text.slice(tokens[at + 1]!.at, to.at).trim());
  return { text: `${text.slice(0, from.at)}${text.slice(to.at)}`.trim(), into };
}
