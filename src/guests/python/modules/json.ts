/** The module json: CPython's separators, escapes, and words for what cannot be read. */
import { TextParts, checkText, wordTable } from '../../../lib/base/index.ts';
import { compareText } from '../../../lib/go-compat/index.ts';
import type { Sys } from '../../../linux/kernel/index.ts';
import { getAttribute, isWork } from '../attributes.ts';
import { natives } from '../builtins.ts';
import { NATIVE_MODULES } from '../importing.ts';
import { setItem } from '../keys.ts';
import { floatText, str } from '../text.ts';
import {
  builtInType,
  define,
  exceptionType,
  makeException,
  plain,
  raised,
  typeError,
  typeOf,
  valueError,
} from '../classes.ts';
import {
  PyClass,
  PyDict,
  PyFloat,
  PyList,
  PyMethod,
  PyModule,
  PyObject,
  PyTuple,
  Raised,
  int,
  lookup,
  tuple,
  type Keywords,
  type Names,
  type TraceLine,
  type Value,
} from '../values.ts';
import type { Vm } from '../vm.ts';
import { decodeUtf8 } from '../bytes-text.ts';

const BASE = builtInType('JSONDecodeError', exceptionType('ValueError'));
BASE.module = 'json.decoder';
const DEPTH_MAX = 400;

interface Style {
  readonly indent: string | undefined;
  readonly comma: string;
  readonly colon: string;
  readonly sort: boolean;
  readonly ascii: boolean;
  readonly fallback: Value;
  /** What is being written, outermost first. */
  readonly around: Value[];
}

const escapes: Readonly<Record<string, string>> = wordTable({
  '"': '\\"',
  '\\': '\\\\',
  '\n': '\\n',
  '\r': '\\r',
  '\t': '\\t',
  '\b': '\\b',
  '\f': '\\f',
});
function quote(text: string, ascii: boolean): string {
  // oxlint-disable-next-line no-control-regex -- these are what must be escaped
  const pattern = ascii ? /["\\\x00-\x1f]|[^\x00-\x7e]/g : /["\\\x00-\x1f]/g;
  const body = text.replace(
    pattern,
    (c) => escapes[c] ?? `\\u${c.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
  return `"${body}"`;
}

function* encode(vm: Vm, value: Value, style: Style, depth: number): Sys<string> {
  const v = plain(value);
  if (v === null) return 'null';
  if (typeof v === 'boolean') return v ? 'true' : 'false';
  if (typeof v === 'number' || typeof v === 'bigint') return String(v);
  if (v instanceof PyFloat) {
    const text = floatText(v.value);
    return { nan: 'NaN', inf: 'Infinity', '-inf': '-Infinity' }[text] ?? text;
  }
  if (typeof v === 'string') return quote(v, style.ascii);
  if (style.around.includes(v)) throw valueError('Circular reference detected');
  if (style.around.length >= DEPTH_MAX)
    throw raised('RecursionError', 'maximum recursion depth exceeded while encoding a JSON object');
  style.around.push(v);
  const text = yield* encodeParts(vm, value, v, style, depth);
  style.around.pop();
  return text;
}

const partsAt = ({ comma, indent = '' }: Style, depth: number) =>
  new TextParts(comma.length + indent.length * (depth + 1));

function* encodeParts(vm: Vm, value: Value, v: Value, style: Style, depth: number): Sys<string> {
  if (v instanceof PyList || v instanceof PyTuple) {
    const items = partsAt(style, depth);
    for (const item of v.items) items.push(yield* encode(vm, item, style, depth + 1));
    return wrapped(items.list, '[', ']', style, depth);
  }
  if (v instanceof PyDict) {
    let pairs = [...v.entries.values()];
    if (style.sort)
      pairs = pairs.sort(([a], [b]) => compareText(String(a as string), String(b as string)));
    const items = partsAt(style, depth);
    for (const [key, item] of pairs) {
      const name = quote(yield* keyText(vm, key), style.ascii);
      items.push(name + style.colon + (yield* encode(vm, item, style, depth + 1)));
    }
    return wrapped(items.list, '{', '}', style, depth);
  }
  if (style.fallback !== null)
    return yield* encode(vm, yield* vm.call(style.fallback, [value]), style, depth);
  throw typeError(`Object of type ${typeOf(value).name} is not JSON serializable`);
}

function makeError(name: string, message: string): Raised {
  return new Raised(makeException(exceptionType(name), message));
}

function* keyText(vm: Vm, key: Value): Sys<string> {
  if (typeof key === 'string') return key;
  if (key === null) return 'null';
  if (typeof key === 'boolean') return key ? 'true' : 'false';
  if (typeof key === 'number' || typeof key === 'bigint' || key instanceof PyFloat)
    return yield* str(vm, key);
  throw typeError(`keys must be str, int, float, bool or None, not ${typeOf(key).name}`);
}

function wrapped(
  items: readonly string[],
  open: string,
  close: string,
  style: Style,
  depth: number,
) {
  if (items.length === 0) return open + close;
  if (style.indent === undefined) return open + items.join(style.comma) + close;
  const inner = `\n${style.indent.repeat(depth + 1)}`;
  return `${open}${inner}${items.join(style.comma.trimEnd() + inner)}\n${style.indent.repeat(depth)}${close}`;
}

const bound = (self: PyObject, name: string): Value => new PyMethod(lookup(self.type, name)!, self);

/** A method of a file, or of what a program takes for one. */
function* called(vm: Vm, file: Value | undefined, name: string, args: Value[]): Sys<Value> {
  const found = getAttribute(vm, file ?? null, name);
  return yield* vm.call(isWork(found) ? yield* found : found, args);
}

/** `json.JSONEncoder`, whose `default` a program overrides. */
const ENCODER = builtInType('JSONEncoder');
ENCODER.module = 'json.encoder';
define(
  ENCODER,
  {
    __init__: () => null,
    default: (_vm, [, value]) => {
      throw typeError(`Object of type ${typeOf(value!).name} is not JSON serializable`);
    },
  },
  {
    encode: (vm, [self, value]) =>
      dumps(vm, [value!], new Map([['default', bound(self as PyObject, 'default')]])),
  },
);

function* dumps(vm: Vm, [value]: readonly Value[], named: Keywords): Sys<string> {
  const encoder = named.get('cls');
  const own = encoder instanceof PyClass ? yield* vm.call(encoder, []) : null;
  const indent = named.get('indent') ?? null;
  const separators = named.get('separators');
  const [comma, colon] =
    separators instanceof PyTuple ? (separators.items as string[]) : [', ', ': '];
  return yield* encode(
    vm,
    value!,
    {
      indent:
        indent === null
          ? undefined
          : typeof indent === 'string'
            ? indent
            : ' '.repeat(checkText(indent as number)),
      comma: comma!,
      colon: colon!,
      sort: named.get('sort_keys') === true,
      ascii: named.get('ensure_ascii') !== false,
      fallback: named.get('default') ?? (own instanceof PyObject ? bound(own, 'default') : null),
      around: [],
    },
    0,
  );
}

/** Where CPython's library finds it. */
function framesOf(vm: Vm, message: string): TraceLine[] {
  const at = (file: string, line: number, name: string, text: string): TraceLine => ({
    file: `${vm.library}/json/${file}.py`,
    line,
    name,
    text,
  });
  const outer = at('__init__', 346, 'loads', 'return _default_decoder.decode(s)');
  if (message === 'Extra data')
    return [outer, at('decoder', 340, 'decode', 'raise JSONDecodeError("Extra data", s, end)')];
  const text = 'raise JSONDecodeError("Expecting value", s, err.value) from None';
  return [
    outer,
    at('decoder', 337, 'decode', 'obj, end = self.raw_decode(s, idx=_w(s, 0).end())'),
    message === 'Expecting value'
      ? at('decoder', 355, 'raw_decode', text)
      : at('decoder', 353, 'raw_decode', 'obj, end = self.scan_once(s, idx)'),
  ];
}

class Reader {
  private readonly vm: Vm;
  private readonly text: string;
  private readonly hooks: Keywords;
  private at = 0;
  private depth = 0;
  constructor(vm: Vm, text: string, hooks: Keywords = new Map(), from = 0) {
    this.vm = vm;
    this.text = text;
    this.hooks = hooks;
    this.at = from;
  }

  /** The value at the start, and where it ends. */
  first(): Value {
    return tuple(this.value(), this.at);
  }
  /** What a program makes of a part, where it gave a function for that. */
  private given(name: string, value: Value): Value | undefined {
    const hook = this.hooks.get(name) ?? null;
    return hook === null ? undefined : this.vm.callNow(hook, [value]);
  }

  whole(): Value {
    this.blank();
    const value = this.value();
    this.blank();
    if (this.at < this.text.length) this.fail('Extra data');
    return value;
  }

  private fail(message: string, at = this.at): never {
    const before = this.text.slice(0, at);
    const line = before.split('\n').length;
    const column = at - before.lastIndexOf('\n');
    const made = makeException(BASE, `${message}: line ${line} column ${column} (char ${at})`);
    made.names.set('msg', message);
    made.names.set('doc', this.text);
    made.names.set('pos', at);
    made.names.set('lineno', line);
    made.names.set('colno', column);
    made.trace = framesOf(this.vm, message);
    throw new Raised(made);
  }

  private blank(): void {
    this.at += /^[ \t\n\r]*/.exec(this.text.slice(this.at))![0].length;
  }

  private value(): Value {
    if (++this.depth > DEPTH_MAX)
      throw makeError(
        'RecursionError',
        'maximum recursion depth exceeded while decoding a JSON array from a unicode string',
      );
    const c = this.text[this.at];
    let value: Value;
    if (c === '"') value = this.string();
    else if (c === '[') value = this.list();
    else if (c === '{') value = this.dict();
    else value = this.word();
    this.depth--;
    return value;
  }

  private word(): Value {
    const rest = this.text.slice(this.at, this.at + 400);
    const found =
      /^(?:true|false|null|NaN|-?Infinity|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][-+]?\d+)?)/.exec(
        rest,
      )?.[0];
    if (found === undefined) return this.fail('Expecting value');
    this.at += found.length;
    if (found === 'true') return true;
    if (found === 'false') return false;
    if (found === 'null') return null;
    if (/^-?\d+$/.test(found)) return this.given('parse_int', found) ?? int(BigInt(found));
    if (/^-?[NI]/.test(found))
      return this.given('parse_constant', found) ?? new PyFloat(Number(found));
    return this.given('parse_float', found) ?? new PyFloat(Number(found));
  }

  private string(): string {
    const start = this.at;
    let end = start + 1;
    while (end < this.text.length && this.text[end] !== '"') end += this.text[end] === '\\' ? 2 : 1;
    if (end >= this.text.length) return this.fail('Unterminated string starting at', start);
    this.at = end + 1;
    try {
      return JSON.parse(
        this.text.slice(start, end + 1).replace(/[\n\r\t]/g, (c) => escapes[c]!),
      ) as string;
    } catch {
      return this.fail('Invalid control character at', start);
    }
  }

  private list(): Value {
    const items: Value[] = [];
    this.at++;
    this.blank();
    if (this.text[this.at] === ']') this.at++;
    else
      for (;;) {
        this.blank();
        items.push(this.value());
        this.blank();
        const c = this.text[this.at++];
        if (c === ']') break;
        if (c !== ',') this.fail("Expecting ',' delimiter", this.at - 1);
      }
    return new PyList(items);
  }

  private dict(): Value {
    const made = new PyDict();
    const pairs: Value[] = [];
    this.at++;
    this.blank();
    if (this.text[this.at] === '}') this.at++;
    else
      for (;;) {
        this.blank();
        if (this.text[this.at] !== '"')
          this.fail('Expecting property name enclosed in double quotes');
        const key = this.string();
        this.blank();
        if (this.text[this.at] !== ':') this.fail("Expecting ':' delimiter");
        this.at++;
        this.blank();
        const value = this.value();
        setItem(made, key, value);
        if (this.hooks.size > 0) pairs.push(tuple(key, value));
        this.blank();
        const c = this.text[this.at++];
        if (c === '}') break;
        if (c !== ',') this.fail("Expecting ',' delimiter", this.at - 1);
      }
    if (this.hooks.size === 0) return made;
    const whole = this.given('object_pairs_hook', new PyList(pairs));
    return whole ?? this.given('object_hook', made) ?? made;
  }
}

function loads(vm: Vm, [value]: readonly Value[], named: Keywords): Value {
  const decoder = named.get('cls');
  if (decoder instanceof PyClass)
    return vm.callNow(getAttribute(vm, vm.callNow(decoder, []), 'decode') as Value, [value!]);
  if (value instanceof Uint8Array) return new Reader(vm, vm.note(decodeUtf8(value)), named).whole();
  if (typeof value !== 'string')
    throw typeError(
      `the JSON object must be str, bytes or bytearray, not ${typeOf(value ?? null).name}`,
    );
  return new Reader(vm, vm.note(value), named).whole();
}

const subject = (v: Value | undefined): string => {
  if (typeof v === 'string') return v;
  throw typeError(`first argument must be a string, not ${typeOf(v ?? null).name}`);
};
function jsonModule(vm: Vm): Names {
  const names: [string, Value][] = [
    ['JSONDecodeError', BASE],
    ['JSONEncoder', ENCODER],
  ];
  vm.modules.set('json.decoder', new PyModule('json.decoder', new Map(names)));
  return new Map<string, Value>([
    ...names,
    ...natives(
      {
        loads,
        _first: (own, [text, from]) =>
          new Reader(own, subject(text), new Map(), Number(from)).first(),
      },
      {
        dumps,
        *dump(own, [value, file], named) {
          const text = yield* dumps(own, [value!], named);
          yield* called(own, file, 'write', [text]);
          return null;
        },
        *load(own, [file], named) {
          return loads(vm, [yield* called(own, file, 'read', [])], named);
        },
      },
    ),
  ]);
}
NATIVE_MODULES.set('json', jsonModule);
