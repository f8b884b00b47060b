/** JSON (ECMA-262, 25.5). Complaints about a text are V8's own, so they are worded here. */
import { HUGE_LENGTH, checkHugeArgument } from '../../interpreter/heap.ts';
import { TextParts } from '../../../lib/base/index.ts';
import type { Sys } from '../../../linux/kernel/index.ts';
import { className, numberOf, textOf, toText } from '../conversions.ts';
import { Fault, fail, tooDeep } from '../fault.ts';
import { arrayOf } from '../iteration.ts';
import { define, defineHidden, enumerableKeys } from '../properties.ts';
import { install, natives } from '../realm.ts';
import {
  EMPTY,
  JsArguments,
  JsArray,
  JsBox,
  JsObject,
  Slot,
  isCallable,
  type Value,
} from '../values.ts';
import type { Vm } from '../vm.ts';

/** Values within values that are read, and those that are written, which takes more of the host's stack. */
const READ_MAX = 1000;
const WRITE_MAX = 400;

class Reader {
  /** Without one a text is only looked through. */
  private readonly vm: Vm | undefined;
  private readonly text: string;
  private at = 0;
  constructor(vm: Vm | undefined, text: string) {
    this.vm = vm;
    this.text = text;
  }

  read(): Value {
    try {
      const value = this.value(0);
      this.blank();
      if (this.at < this.text.length) this.complain(true);
      return value;
    } catch (error) {
      if (error instanceof Fault) error.arrow = this.arrow();
      throw error;
    }
  }

  /** The place in the text, which V8 shows as if it were that of a program without a name. */
  private arrow(): string {
    const before = this.text.slice(0, this.at).split('\n');
    const column = before.at(-1)!.length;
    const row = this.text.split('\n')[before.length - 1]!;
    const mark = this.at < this.text.length ? '^' : '';
    return `undefined:${before.length}\n${row}\n${' '.repeat(column)}${mark}\n`;
  }

  private blank(): void {
    while (/[ \t\n\r]/.test(this.text[this.at] ?? '')) this.at++;
  }

  private complain(afterValue = false): never {
    const { text, at } = this;
    if (at >= text.length) fail('SyntaxError', 'Unexpected end of JSON input');
    if (afterValue)
      fail('SyntaxError', `Unexpected non-whitespace character after JSON at position ${at}`);
    if (text === 'undefined' || text === '[object Object]')
      fail('SyntaxError', `"${text}" is not valid JSON`);
    const char = String.fromCodePoint(text.codePointAt(at)!);
    const near = text.length <= 40 ? `"${text}" is not valid JSON` : this.excerpt();
    return fail(
      'SyntaxError',
      `Unexpected token ${/['"]/.test(char) ? char : `'${char}'`}, ${near}`,
    );
  }

  private excerpt(): string {
    const { text, at } = this;
    const from = Math.max(0, at - 10);
    const to = Math.min(text.length, at + 10);
    return `${from > 0 ? '...' : ''}"${text.slice(from, to)}"${to < text.length ? '... ' : ' '}is not valid JSON`;
  }

  private value(depth: number): Value {
    if (depth > READ_MAX) throw tooDeep();
    this.blank();
    const char = this.text[this.at];
    if (char === '{') return this.object(depth);
    if (char === '[') return this.array(depth);
    if (char === '"') return this.string();
    const word = /^(?:true|false|null)/.exec(this.text.slice(this.at, this.at + 5))?.[0];
    if (word !== undefined) {
      this.at += word.length;
      return word === 'null' ? null : word === 'true';
    }
    return this.number();
  }

  private number(): number {
    const pattern = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][-+]?\d+)?/y;
    pattern.lastIndex = this.at;
    const found = pattern.exec(this.text)?.[0];
    if (found === undefined) {
      if (this.text[this.at] === '-') {
        this.at++;
        fail('SyntaxError', `No number after minus sign in JSON at position ${this.at}`);
      }
      this.word();
    }
    this.at += found!.length;
    return Number(found);
  }

  /** A word that is none: V8 points at its first letter that is wrong. */
  private word(): never {
    for (const word of ['true', 'false', 'null'])
      if (this.text[this.at] === word[0])
        for (const letter of word) {
          if (this.text[this.at] !== letter) break;
          this.at++;
        }
    return this.complain();
  }

  private string(): string {
    const start = this.at;
    for (this.at++; ; this.at++) {
      const char = this.text[this.at];
      if (char === undefined)
        fail('SyntaxError', `Unterminated string in JSON at position ${this.text.length}`);
      if (char === '\\') this.at++;
      else if (char === '"') break;
      else if (char! < ' ')
        fail(
          'SyntaxError',
          `Bad control character in string literal in JSON at position ${this.at}`,
        );
    }
    this.at++;
    const raw = this.text.slice(start, this.at);
    const bad = /\\(?!["\\/bfnrt]|u[\da-fA-F]{4})/.exec(raw.replace(/\\\\/g, '  '));
    if (bad)
      fail(
        'SyntaxError',
        `Bad ${raw[bad.index + 1] === 'u' ? 'Unicode escape' : 'escaped character'} in JSON at position ${start + bad.index + 1}`,
      );
    return JSON.parse(raw) as string;
  }

  private array(depth: number): Value {
    const items: Value[] = [];
    this.at++;
    this.blank();
    if (this.text[this.at] === ']') this.at++;
    else
      for (;;) {
        items.push(this.value(depth + 1));
        this.blank();
        const char = this.text[this.at];
        if (char !== ',' && char !== ']') this.expected("',' or ']' after array element");
        this.at++;
        if (char === ']') break;
      }
    return this.vm ? arrayOf(this.vm, items) : null;
  }

  private object(depth: number): Value {
    const made = new JsObject(this.vm?.realm.protos['Object'] ?? null);
    this.vm?.pace.count(1);
    this.at++;
    this.blank();
    if (this.text[this.at] === '}') {
      this.at++;
      return made;
    }
    for (let first = true; ; first = false) {
      this.blank();
      if (this.text[this.at] !== '"')
        this.expected(first ? "property name or '}'" : 'double-quoted property name');
      const key = this.string();
      this.blank();
      if (this.text[this.at] !== ':') this.expected("':' after property name");
      this.at++;
      define(made, key, this.value(depth + 1));
      this.blank();
      const char = this.text[this.at];
      if (char !== ',' && char !== '}') this.expected("',' or '}' after property value");
      this.at++;
      if (char === '}') return made;
    }
  }

  private expected(what: string): never {
    return fail('SyntaxError', `Expected ${what} in JSON at position ${this.at}`);
  }
}

/** What V8 says of a text that is no JSON. */
export function jsonComplaint(text: string): string | undefined {
  try {
    new Reader(undefined, text).read();
    return undefined;
  } catch (error) {
    if (error instanceof Fault) return error.message;
    throw error;
  }
}

export const parseJson = (vm: Vm, text: string): Value => new Reader(vm, text).read();

interface Style {
  readonly indent: string;
  readonly replacer: Value;
  readonly only: readonly Value[] | undefined;
  readonly parents: JsObject[];
}

function quote(text: string): string {
  if (text.length > HUGE_LENGTH) checkHugeArgument('stringify');
  return JSON.stringify(text);
}

function* write(
  vm: Vm,
  holder: JsObject,
  key: string,
  given: Value,
  style: Style,
  pad: string,
): Sys<string | undefined> {
  let value = given;
  if (value instanceof JsObject || typeof value === 'bigint') {
    const toJson = yield* vm.get(value, 'toJSON');
    if (isCallable(toJson)) value = yield* vm.call(toJson, value, [key]);
  }
  if (isCallable(style.replacer)) value = yield* vm.call(style.replacer, holder, [key, value]);
  if (value instanceof JsBox) value = value.value;
  if (value === null) return 'null';
  if (typeof value === 'string') return quote(value);
  if (typeof value === 'number') return Number.isFinite(value) ? String(value) : 'null';
  if (typeof value === 'boolean') return String(value);
  if (typeof value === 'bigint') fail('TypeError', 'Do not know how to serialize a BigInt');
  if (!(value instanceof JsObject) || isCallable(value)) return undefined;
  if (style.parents.includes(value)) circular(vm, style.parents, value, key);
  if (style.parents.length > WRITE_MAX) throw tooDeep();
  style.parents.push(value);
  const inner = pad + style.indent;
  const isArray = value instanceof JsArray && !(value instanceof JsArguments);
  const parts = isArray
    ? yield* itemTexts(vm, value as JsArray, style, inner)
    : yield* fieldTexts(vm, value, style, inner);
  style.parents.pop();
  const [open, close] = isArray ? ['[', ']'] : ['{', '}'];
  if (parts.length === 0) return open + close;
  if (style.indent === '') return open + parts.join(',') + close;
  return `${open}\n${inner}${parts.join(`,\n${inner}`)}\n${pad}${close}`;
}

function* itemTexts(vm: Vm, value: JsArray, style: Style, pad: string): Sys<string[]> {
  const parts = new TextParts(1 + pad.length);
  for (const [i, item] of value.items.entries()) {
    const v = item === EMPTY ? undefined : item;
    parts.push((yield* write(vm, value, String(i), v, style, pad)) ?? 'null');
  }
  return parts.list;
}

function* fieldTexts(vm: Vm, value: JsObject, style: Style, pad: string): Sys<string[]> {
  const parts = new TextParts(1 + pad.length);
  const colon = style.indent === '' ? ':' : ': ';
  const names = style.only
    ? style.only.map((name) => toText(name as string))
    : enumerableKeys(vm, value);
  for (const name of names) {
    const found = value.props.get(name);
    const isPlain = found !== undefined && !(found instanceof Slot);
    const v = isPlain ? (found as Value) : yield* vm.get(value, name);
    const text = yield* write(vm, value, name, v, style, pad);
    if (text !== undefined) parts.push(quote(name) + colon + text);
  }
  return parts.list;
}

function circular(vm: Vm, parents: readonly JsObject[], value: JsObject, key: string): never {
  const path = parents.slice(parents.indexOf(value));
  const about = (o: JsObject) => `object with constructor '${className(vm, o)}'`;
  const edge = (from: JsObject, to: JsObject) => {
    if (from instanceof JsArray) return `index ${from.items.indexOf(to)}`;
    const name = [...from.props].find(([, v]) => v === to)?.[0];
    return `property '${String(name ?? key)}'`;
  };
  const last = path.at(-1)!;
  const lines = [`\n    --> starting at ${about(value)}`];
  if (path.length > 1) lines.push(`\n    |     ${edge(value, path[1]!)} -> ${about(path[1]!)}`);
  if (path.length > 3) lines.push('\n    |     ...');
  if (path.length > 2) lines.push(`\n    |     ${edge(path.at(-2)!, last)} -> ${about(last)}`);
  lines.push(`\n    --- ${edge(last, value)} closes the circle`);
  return fail('TypeError', `Converting circular structure to JSON${lines.join('')}`);
}

function* revive(vm: Vm, holder: JsObject, key: string, reviver: Value): Sys<Value> {
  const value = yield* vm.get(holder, key);
  if (value instanceof JsObject)
    for (const name of enumerableKeys(vm, value)) {
      const made = yield* vm.within(revive(vm, value, name, reviver));
      if (made === undefined) value.props.delete(name);
      else define(value, name, made);
    }
  return yield* vm.call(reviver, holder, [key, value]);
}

const JSON_FUNCTIONS = natives(
  {},
  {
    *'parse/2'(vm, _self, [v, reviver]) {
      const value = parseJson(vm, yield* textOf(vm, v));
      if (!isCallable(reviver)) return value;
      const holder = new JsObject(vm.realm.protos['Object']!);
      define(holder, '', value);
      return yield* revive(vm, holder, '', reviver);
    },
    *'stringify/3'(vm, _self, [v, replacer, space]) {
      const indent =
        typeof space === 'number'
          ? ' '.repeat(Math.max(0, Math.min(10, yield* numberOf(vm, space))))
          : typeof space === 'string'
            ? space.slice(0, 10)
            : '';
      const only = replacer instanceof JsArray ? replacer.items : undefined;
      const holder = new JsObject(vm.realm.protos['Object']!);
      holder.props.set('', v);
      return yield* write(vm, holder, '', v, { indent, replacer, only, parents: [] }, '');
    },
  },
);

export function installJson(vm: Vm): void {
  const json = new JsObject(vm.realm.protos['Object']!);
  install(vm, json, JSON_FUNCTIONS);
  json.props.set(
    Symbol.toStringTag,
    new Slot('JSON', undefined, undefined, false, false, false, true),
  );
  defineHidden(vm.realm.global, 'JSON', json);
}
