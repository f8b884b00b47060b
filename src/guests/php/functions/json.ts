/** `json_encode` and `json_decode`, and texts of `serialize`. */
import { decodeWholeJson, isJsonFailure } from '../../../lib/go-compat/index.ts';
import type { Sys } from '../../../linux/kernel/index.ts';
import { fromBytes, toBytes } from '../texts.ts';
import {
  Float,
  floatText,
  intOf,
  isInt,
  keyOf,
  parsed,
  PhpArray,
  PhpObject,
  textOf,
  truthOf,
  wholeOf,
  type Value,
} from '../values.ts';
import type { Php, Table } from './define.ts';

const AS_ARRAY = 1;
const BIG_AS_TEXT = 2;
const PRETTY = 128;
const PLAIN_SLASHES = 64;
const PLAIN_LETTERS = 256;
const FORCE_OBJECT = 16;
const NUMERIC = 32;
const KEEP_FLOATS = 1024;
const THROWS = 4_194_304;

function quoted(text: string, flags: number): string {
  let made = JSON.stringify(fromBytes(text));
  if ((flags & PLAIN_SLASHES) === 0) made = made.replaceAll('/', '\\/');
  if ((flags & PLAIN_LETTERS) === 0)
    made = made.replace(
      /[\u0080-\uffff]/g,
      (letter) => `\\u${letter.charCodeAt(0).toString(16).padStart(4, '0')}`,
    );
  return toBytes(made);
}
function* encoded(php: Php, x: Value, flags: number, indent: string): Sys<string> {
  if (x === null || typeof x === 'boolean') return String(x);
  if (isInt(x)) return String(x);
  if (x instanceof Float)
    return Number.isInteger(x.n) && (flags & KEEP_FLOATS) !== 0
      ? `${floatText(x.n, -1)}.0`
      : floatText(x.n, -1).replace('E', 'e');
  if (typeof x === 'string')
    return (flags & NUMERIC) !== 0 && /^-?\d+(\.\d+)?$/.test(x)
      ? yield* encoded(php, parsed(x), flags, indent)
      : quoted(x, flags);
  if (x instanceof PhpObject && x.class_.kinds.has('jsonserializable'))
    return yield* encoded(php, yield* php.callMethod(x, 'jsonSerialize', []), flags, indent);
  if (x instanceof PhpObject && x.class_.decl.kind === 'enum')
    return yield* encoded(php, x.get('value') ?? null, flags, indent);
  const array = x instanceof PhpArray ? x : php.visible(x, undefined);
  const isList = x instanceof PhpArray && x.isList() && (flags & FORCE_OBJECT) === 0;
  if (array.size === 0) return isList ? '[]' : '{}';
  const isPretty = (flags & PRETTY) !== 0;
  const inner = `${indent}    `;
  const parts: string[] = [];
  for (const key of array.entries.keys()) {
    const value = yield* encoded(php, array.get(key)!, flags, inner);
    parts.push(
      (isPretty ? inner : '') +
        (isList ? '' : `${quoted(String(key), flags)}:${isPretty ? ' ' : ''}`) +
        value,
    );
  }
  const [open, close] = isList ? '[]' : '{}';
  return isPretty
    ? `${open}\n${parts.join(',\n')}\n${indent}${close}`
    : open + parts.join(',') + close;
}

/** `JSON.parse` would round numbers, so they become strings too. A first letter tells the two apart. */
const tagged = (source: string) =>
  source.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g, (token) =>
    token.startsWith('"') ? `"s${token.slice(1)}` : `"n${token}"`,
  );

function decoded(php: Php, x: unknown, flags: number): Value {
  if (x === null || typeof x === 'boolean') return x;
  if (typeof x === 'string') {
    const text = x.slice(1);
    if (x.startsWith('s')) return toBytes(text);
    const n = parsed(text);
    return (flags & BIG_AS_TEXT) !== 0 && !isInt(n) && !/[.eE]/.test(text) ? text : n;
  }
  const found = new PhpArray();
  if (Array.isArray(x)) {
    for (const each of x) found.push(decoded(php, each, flags));
    return found;
  }
  const entries = Object.entries(x as object);
  if ((flags & AS_ARRAY) !== 0) {
    for (const [key, value] of entries)
      found.set(keyOf(toBytes(key.slice(1))), decoded(php, value, flags));
    return found;
  }
  const object = php.bare(php.classes.get('stdclass')!);
  for (const [key, value] of entries) object.set(toBytes(key.slice(1)), decoded(php, value, flags));
  return object;
}

function serialized(x: Value): string {
  if (x === null) return 'N;';
  if (typeof x === 'boolean') return `b:${Number(x)};`;
  if (isInt(x)) return `i:${x};`;
  if (x instanceof Float) return `d:${floatText(x.n, -1)};`;
  if (typeof x === 'string') return `s:${x.length}:"${x}";`;
  const items =
    x instanceof PhpArray
      ? [...x.entries.keys()].map((key) => serialized(key) + serialized(x.get(key)!))
      : [...x.props.keys()].map((name) => serialized(name) + serialized(x.get(name)!));
  return x instanceof PhpArray
    ? `a:${x.size}:{${items.join('')}}`
    : `O:${x.class_.name.length}:"${x.class_.name}":${items.length}:{${items.join('')}}`;
}
function unserialized(php: Php, text: string): Value {
  let at = 0;
  const until = (mark: string) => {
    const end = text.indexOf(mark, at);
    const found = text.slice(at, end < 0 ? text.length : end);
    at = end < 0 ? text.length : end + 1;
    return found;
  };
  const read = (): Value => {
    const kind = text[at];
    at += 2;
    if (kind === 'N') return null;
    if (kind === 'b') return until(';') === '1';
    if (kind === 'i') return intOf(until(';'));
    if (kind === 'd') return new Float(Number(until(';')));
    const length = Number(until(':'));
    if (kind === 's') {
      const found = text.slice(at + 1, at + 1 + length);
      at += length + 3;
      return found;
    }
    const name = kind === 'O' ? text.slice(at + 1, at + 1 + length) : undefined;
    if (name !== undefined) at += length + 3;
    const count = name === undefined ? length : Number(until(':'));
    at++;
    const found = new PhpArray();
    for (let i = 0; i < count && at < text.length; i++) {
      const key = keyOf(read());
      found.set(key, read());
    }
    at++;
    if (name === undefined) return found;
    const object = php.bare(php.classes.get(name.toLowerCase()) ?? php.classes.get('stdclass')!);
    for (const key of found.entries.keys()) object.set(String(key), found.get(key)!);
    return object;
  };
  return read();
}

const ERRORS = new WeakMap<object, readonly [number, string]>();
export const formatJson: Table = {
  'json_encode/1': function* (php, [x, flags = 0]) {
    ERRORS.set(php, [0, 'No error']);
    return yield* encoded(php, x!, wholeOf(flags), '');
  },
  'json_decode/1': (php, [text, isArray = false, , flags = 0]) => {
    const source = fromBytes(textOf(text!));
    const isWrong = isJsonFailure(decodeWholeJson(source));
    ERRORS.set(php, isWrong ? [4, 'Syntax error'] : [0, 'No error']);
    if (!isWrong)
      return decoded(
        php,
        JSON.parse(tagged(source)),
        wholeOf(flags) | (truthOf(isArray) ? AS_ARRAY : 0),
      );
    return (wholeOf(flags) & THROWS) === 0 ? null : php.fail('JsonException', 'Syntax error');
  },
  json_last_error: (php) => ERRORS.get(php)?.[0] ?? 0,
  json_last_error_msg: (php) => ERRORS.get(php)?.[1] ?? 'No error',
  'serialize/1': (_p, [x]) => serialized(x!),
  'unserialize/1': (php, [x]) => unserialized(php, textOf(x!)),
};
