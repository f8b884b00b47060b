/**
 * `encoding/json`: from values to text. As in `fmt`, methods of the program's own are asked for in a first pass,
 * and their answers put in by a second.
 */
import { bytesOfText, toBase64 } from '../../../lib/base/index.ts';
import { escapeHtml, goJsonString } from '../../../lib/go-compat/index.ts';
import { formatFloat } from './floats.ts';
import { jsonFields } from './json-fields.ts';
import { hasMethod } from './values.ts';
import { fromBytes, toBytes } from '../sources.ts';
import { typeText } from '../type-text.ts';
import {
  ArrayType,
  Basic,
  BYTE,
  Interface,
  isAggregate,
  MapType,
  Pointer,
  Slice,
  Struct,
  under,
  type Type,
} from '../type.ts';
import {
  bytesOf,
  Iface,
  itemsOf,
  NIL_SLICE,
  type GoMap,
  type GoSlice,
  type Ref,
} from '../values.ts';
import type { Vm } from '../vm.ts';

/** What cannot be written, in Go's words. */
export class JsonFlaw extends Error {}
/** Values within values; a circle never ends. */
const DEPTH_MAX = 400;

export class Encoder {
  private readonly vm: Vm;
  private readonly answers: readonly string[] | undefined;
  private readonly escapes: boolean;
  readonly asks: Iface[] = [];
  private given = 0;
  private depth = 0;

  constructor(vm: Vm, answers: readonly string[] | undefined, escapes: boolean) {
    this.vm = vm;
    this.answers = answers;
    this.escapes = escapes;
  }

  text(text: string): string {
    const json = goJsonString(fromBytes(text));
    return toBytes(this.escapes ? escapeHtml(json) : json);
  }

  /** A value with methods, or a pointer to it where it has an address. */
  private marshaler(type: Type, value: unknown, hasAddress: boolean): Iface | undefined {
    const { program } = this.vm;
    const { error } = program.universe;
    const results = [program.table.slice(BYTE), error];
    const owners: [Type, unknown][] = [[type, value]];
    if (hasAddress && isAggregate(type)) owners.push([program.table.pointer(type), value]);
    for (const name of ['MarshalJSON', 'MarshalText'])
      for (const [owner, own] of owners)
        if (hasMethod(program, owner, name, results)) return new Iface(owner, own);
    return undefined;
  }

  value(type: Type, value: unknown, hasAddress = false): string {
    if (++this.depth > DEPTH_MAX) this.vm.unsimulated('JSON that is nested so deeply');
    const text = this.inner(type, value, hasAddress);
    this.depth--;
    return text;
  }

  private inner(type: Type, value: unknown, hasAddress: boolean): string {
    const t = under(type);
    if ((t instanceof Pointer || t instanceof Interface) && value === null) return 'null';
    const own = t instanceof Interface ? undefined : this.marshaler(type, value, hasAddress);
    if (own) {
      if (this.answers) return this.answers[this.given++] ?? 'null';
      this.asks.push(own);
      return 'null';
    }
    if (t instanceof Basic) return this.basic(t, type, value);
    if (t instanceof Interface) {
      const face = value as Iface;
      return this.value(face.type, face.value);
    }
    if (t instanceof Pointer) {
      const inner = isAggregate(t.of) ? value : (value as Ref).list[(value as Ref).at];
      return this.value(t.of, inner, true);
    }
    if (t instanceof Struct) return this.struct(type, value as unknown[], hasAddress);
    if (t instanceof MapType) return this.map(t, type, value as GoMap | null);
    if (t instanceof Slice || t instanceof ArrayType) return this.list(t, value, hasAddress);
    throw new JsonFlaw(`json: unsupported type: ${typeText(type)}`);
  }

  private basic(t: Basic, type: Type, value: unknown): string {
    if (t.kind === 'string')
      return typeText(type) === 'json.Number'
        ? (value as string) || '0'
        : this.text(value as string);
    if (!t.kind.startsWith('float')) return String(value);
    const number = value as number;
    if (!Number.isFinite(number))
      throw new JsonFlaw(`json: unsupported value: ${formatFloat(number, 'g', -1)}`);
    if (Object.is(number, -0)) return '-0';
    if (t.kind === 'float64') return String(number).replace('e+', 'e+');
    return formatFloat(number, 'g', -1, 32, true).replace(/e([+-])0(\d)$/, 'e$1$2');
  }

  private struct(type: Type, value: unknown[], hasAddress: boolean): string {
    const parts: string[] = [];
    for (const field of jsonFields(type)) {
      let holder: unknown[] | null = value;
      for (const i of field.path.slice(0, -1)) holder = (holder?.[i] ?? null) as unknown[] | null;
      if (holder === null) continue;
      const own = holder[field.path.at(-1)!];
      if ((field.omits && isEmpty(field.type, own)) || (field.omitsZero && isZero(field.type, own)))
        continue;
      const text = this.value(field.type, own, hasAddress);
      const quoted = field.quotes && under(field.type) instanceof Basic ? this.text(text) : text;
      parts.push(`${this.text(field.name)}:${quoted}`);
    }
    return `{${parts.join(',')}}`;
  }

  private map(t: MapType, type: Type, map: GoMap | null): string {
    if (map === null) return 'null';
    const key = under(t.key);
    if (!(key instanceof Basic) || key.kind.startsWith('float') || key.kind === 'bool')
      throw new JsonFlaw(`json: unsupported type: ${typeText(type)}`);
    const entries = [...map.entries.values()].map(([k, v]) => [String(k), v] as const);
    entries.sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));
    return `{${entries.map(([k, v]) => `${this.text(k)}:${this.value(t.of, v)}`).join(',')}}`;
  }

  private list(t: Slice | ArrayType, value: unknown, hasAddress: boolean): string {
    if (value === NIL_SLICE) return 'null';
    const inner = under(t.of);
    if (t instanceof Slice && inner instanceof Basic && inner.kind === 'uint8')
      return `"${toBase64(bytesOfText(bytesOf(value as GoSlice)))}"`;
    const items = t instanceof Slice ? itemsOf(value as GoSlice) : (value as unknown[]);
    const isPlaced = hasAddress || t instanceof Slice;
    return `[${items.map((each) => this.value(t.of, each, isPlaced)).join(',')}]`;
  }
}

function isEmpty(type: Type, value: unknown): boolean {
  const t = under(type);
  if (t instanceof Slice) return (value as GoSlice).length === 0;
  if (t instanceof ArrayType) return t.length === 0;
  if (t instanceof MapType) return value === null || (value as GoMap).entries.size === 0;
  return (
    !(t instanceof Struct) && (value === null || value === false || value === 0 || value === '')
  );
}

function isZero(type: Type, value: unknown): boolean {
  const t = under(type);
  if (t instanceof Struct)
    return t.fields.every((field, i) => isZero(field.type, (value as unknown[])[i]));
  if (t instanceof Slice) return value === NIL_SLICE;
  if (t instanceof ArrayType) return (value as unknown[]).every((each) => isZero(t.of, each));
  return value === null || isEmpty(type, value);
}

/** `json.Indent` of text that is right. */
export function indented(text: string, prefix: string, indent: string): string {
  let out = '';
  let depth = 0;
  const line = () => `\n${prefix}${indent.repeat(depth)}`;
  for (const [token] of text.matchAll(/"(?:[^"\\]|\\[^])*"|[[\]{},:]|[^\s"[\]{},:]+/g)) {
    if (token === '{' || token === '[') {
      depth++;
      out += token + line();
    } else if (token === '}' || token === ']') {
      depth--;
      const open = token === '}' ? '{' : '[';
      const trimmed = out.trimEnd();
      out =
        trimmed.endsWith(open) && out.length > trimmed.length
          ? trimmed + token
          : out + line() + token;
    } else if (token === ',') out += `,${line()}`;
    else out += token === ':' ? ': ' : token;
  }
  return out;
}
