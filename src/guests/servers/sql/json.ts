/**
 * JSON with its numbers and its order as they were written: PostgreSQL's `json` keeps the text, `jsonb` a form
 * of its own, and parts of both are cut out of the text.
 */
import { compareText } from '../../../lib/go-compat/index.ts';
import { textOf } from './text-of.ts';
import { SqlError, said } from './errors.ts';
import { flatItems, listItems } from './lists.ts';
import type { SqlValue } from './statements.ts';

const DEPTH_MAX = 200;

export interface JsonNode {
  readonly kind: 'object' | 'array' | 'string' | 'number' | 'boolean' | 'null';
  /** Its place in the text that it was read from. */
  readonly from: number;
  readonly to: number;
  /** Of a string without quotes; of a number and a word as written. */
  readonly text?: string;
  readonly items?: readonly JsonNode[];
  readonly fields?: readonly (readonly [name: string, value: JsonNode])[];
}

const BLANK = /[ \t\n\r]*/y;
const STRING = /"(?:[^"\\\u0000-\u001f]|\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4}))*"/y;
const NUMBER = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][-+]?\d+)?(?![\w.])/y;
const RUN = /[\w.+\-\u0080-\uffff]+|[^]/y;

class JsonReader {
  readonly text: string;
  private readonly place: number | undefined;
  at = 0;

  constructor(text: string, place: number | undefined) {
    this.text = text;
    this.place = place;
  }

  match(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.at;
    const found = pattern.exec(this.text)?.[0];
    if (found !== undefined) this.at += found.length;
    return found;
  }

  /** `expected`: what might have stood here; without it the word itself is no JSON. */
  fail(expected?: string): never {
    const begin = this.at;
    const run = this.match(RUN) ?? '';
    const isWord = /^[\w.+\-\u0080-\uffff]/.test(run) && !/^(true|false|null)$/.test(run);
    const isNumber = /^-?(0|[1-9]\d*)(\.\d+)?([eE][-+]?\d+)?$/.test(run);
    const detail =
      run === ''
        ? 'The input string ended unexpectedly.'
        : (isWord && !isNumber) || expected === undefined || run === "'"
          ? `Token "${run}" is invalid.`
          : `Expected ${expected}, but found "${this.tokenAt(begin)}".`;
    const line = this.text.slice(0, this.at).split('\n').length;
    const start = this.text.lastIndexOf('\n', this.at - 1) + 1;
    const long = this.at - start > 50 ? Math.max(start, this.at - 47) : start;
    const end = this.at < this.text.length && this.text[this.at] !== '\n' ? '...' : '';
    const shown = (long > start ? '...' : '') + this.text.slice(long, this.at) + end;
    throw said('22P02', 'invalid input syntax for type json', {
      at: this.place,
      detail,
      context: `JSON data, line ${line}: ${shown}`,
    });
  }

  private tokenAt(begin: number): string {
    this.at = begin;
    return this.match(STRING) ?? this.match(RUN) ?? '';
  }

  skip(mark: string): boolean {
    this.match(BLANK);
    const isNext = this.text[this.at] === mark;
    if (isNext) this.at++;
    return isNext;
  }

  string(): string | undefined {
    this.match(BLANK);
    const found = this.match(STRING);
    return found === undefined ? undefined : (JSON.parse(found) as string);
  }

  value(depth: number): JsonNode {
    if (depth > DEPTH_MAX) throw new SqlError('too-deep', '');
    this.match(BLANK);
    const from = this.at;
    if (this.skip('{')) return { kind: 'object', from, fields: this.fields(depth), to: this.at };
    if (this.skip('[')) return { kind: 'array', from, items: this.items(depth), to: this.at };
    const text = this.string();
    if (text !== undefined) return { kind: 'string', from, to: this.at, text };
    const number = this.match(NUMBER);
    if (number !== undefined) return { kind: 'number', from, to: this.at, text: number };
    const word = /^(?:true|false|null)(?![\w])/.exec(this.text.slice(from, from + 6))?.[0];
    if (word === undefined) this.fail('JSON value');
    this.at += word.length;
    return { kind: word === 'null' ? 'null' : 'boolean', from, to: this.at, text: word };
  }

  private items(depth: number): JsonNode[] {
    const items: JsonNode[] = [];
    if (this.skip(']')) return items;
    for (;;) {
      items.push(this.value(depth + 1));
      if (this.skip(']')) return items;
      if (!this.skip(',')) this.fail('"," or "]"');
    }
  }

  private fields(depth: number): (readonly [string, JsonNode])[] {
    const fields: (readonly [string, JsonNode])[] = [];
    if (this.skip('}')) return fields;
    for (;;) {
      const name = this.string();
      if (name === undefined) this.fail(fields.length === 0 ? 'string or "}"' : 'string');
      if (!this.skip(':')) this.fail('":"');
      fields.push([name, this.value(depth + 1)]);
      if (this.skip('}')) return fields;
      if (!this.skip(',')) this.fail('"," or "}"');
    }
  }
}

export function parseJson(text: string, at?: number): JsonNode {
  const reader = new JsonReader(text, at);
  const node = reader.value(0);
  reader.match(BLANK);
  if (reader.at < text.length) reader.fail('end of input');
  return node;
}

const quoted = (text: string) => JSON.stringify(text);

/** Fields as jsonb has them: each once, short names first. */
export function fieldsOf({ fields = [] }: JsonNode): (readonly [string, JsonNode])[] {
  const last = new Map(fields);
  return [...last].sort(([a], [b]) => a.length - b.length || compareText(a, b));
}

export function jsonbText(node: JsonNode): string {
  if (node.kind === 'object')
    return `{${fieldsOf(node)
      .map(([name, value]) => `${quoted(name)}: ${jsonbText(value)}`)
      .join(', ')}}`;
  if (node.kind === 'array') return `[${node.items!.map(jsonbText).join(', ')}]`;
  if (node.kind === 'string') return quoted(node.text!);
  return node.kind === 'number' ? plainNumber(node.text!) : node.text!;
}

/** Without an exponent. */
function plainNumber(text: string): string {
  const [digits = '', power] = text.toLowerCase().split('e');
  if (power === undefined) return text;
  const [whole = '', fraction = ''] = digits.replace('-', '').split('.');
  const by = Math.max(-400, Math.min(400, Number(power)));
  const all = `${'0'.repeat(Math.max(0, 1 - whole.length - by))}${whole}${fraction}`;
  const point = whole.length + by + Math.max(0, 1 - whole.length - by);
  const padded = all.padEnd(point, '0');
  const end = padded.slice(point);
  const sign = digits.startsWith('-') ? '-' : '';
  return `${sign}${padded.slice(0, point).replace(/^0+(?=\d)/, '')}${end === '' ? '' : `.${end}`}`;
}

/** What `to_json` makes of a value of that type. */
export function jsonOfValue(value: SqlValue, type: string): string {
  if (value === null) return 'null';
  if (type.endsWith('[]')) return listAsJson(textOf(value), type.slice(0, -2));
  if (/^jsonb?$/.test(type)) return textOf(value);
  if (typeof value !== 'string') return Number.isNaN(value) ? '"NaN"' : String(value);
  if (/^(smallint|integer|bigint|numeric|real|double)/.test(type) && /^-?[\d.]+$/.test(value))
    return value;
  if (type.startsWith('timestamp')) {
    const text = value.replace(' ', 'T');
    return quoted(text.replace(/([-+]\d\d)$/, '$1:00'));
  }
  return quoted(value);
}

function listAsJson(text: string, type: string): string {
  const isNested = text.startsWith('{{');
  const items = listItems(text).map((item) =>
    isNested ? listAsJson(item!, type) : jsonOfValue(typedItem(item, type), type),
  );
  return `[${items.join(',')}]`;
}
const typedItem = (item: string | null, type: string): SqlValue =>
  type === 'boolean' && item !== null ? item === 't' : item;

/** `->` gives JSON, `->>` text. */
export function jsonElement(json: string, key: SqlValue, isText: boolean): string | null {
  const node = elementOf(parseJson(json), key);
  return node ? shownNode(node, json, isText) : null;
}

function elementOf(node: JsonNode, key: SqlValue): JsonNode | undefined {
  if (node.kind === 'array') {
    const index = typeof key === 'number' ? key : /^-?\d+$/.test(textOf(key)) ? Number(key) : NaN;
    return node.items!.at(index < -node.items!.length ? node.items!.length : index);
  }
  if (node.kind !== 'object' || typeof key === 'number') return undefined;
  return node.fields!.findLast(([name]) => name === textOf(key))?.[1];
}

export function shownNode(node: JsonNode, source: string, isText: boolean): string | null {
  if (isText && node.kind === 'null') return null;
  return isText && node.kind === 'string' ? node.text! : source.slice(node.from, node.to);
}

/** `#>` and `#>>` */
export function jsonAtPath(
  json: string,
  path: readonly (string | null)[],
  isText: boolean,
): string | null {
  let node: JsonNode | undefined = parseJson(json);
  for (const step of path) node = node && elementOf(node, step);
  return node ? shownNode(node, json, isText) : null;
}

export const pathOf = (list: string) => flatItems(list);

/** For MySQL, whose JSON is that of the host. */
export function readJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw new SqlError('bad-value', text, { type: 'json', value: text });
  }
}
