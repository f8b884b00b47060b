/**
 * `encoding/json`: from text into values. Every place is one in a list, so that methods can be given its address.
 */
import { fromBase64, textOfBytes } from '../../../lib/base/index.ts';
import { jsonFields, type JsonField } from './json-fields.ts';
import { hasMethod } from './values.ts';
import { zeroOf } from '../layout.ts';
import { fromBytes, toBytes } from '../sources.ts';
import { typeText } from '../type-text.ts';
import {
  ANY,
  ArrayType,
  Basic,
  BOOL,
  BYTE,
  FLOAT64,
  Interface,
  isAggregate,
  MapType,
  Named,
  Pointer,
  Slice,
  STRING,
  Struct,
  under,
  type Type,
} from '../type.ts';
import { GoMap, Iface, Ref, sliceOf, sliceOfBytes } from '../values.ts';
import type { Vm } from '../vm.ts';

/** A value in a text that is known to be right. */
export interface JsonNode {
  readonly kind: 'object' | 'array' | 'string' | 'number' | 'bool' | 'null';
  readonly from: number;
  to: number;
  /** Of a string what it says; of the others how they are written. */
  readonly text: string;
  readonly items: readonly JsonNode[];
  readonly keys: readonly string[];
}

const DEPTH_MAX = 400;
const NONE: readonly never[] = [];

export function readNodes(vm: Vm, text: string): JsonNode {
  const tokens = /\s*("(?:[^"\\]|\\[^])*"|[[\]{},:]|[^\s"[\]{},:]+)/y;
  const next = () => tokens.exec(text)![1]!;
  const read = (token: string, depth: number): JsonNode => {
    if (depth > DEPTH_MAX) vm.unsimulated('JSON that is nested so deeply');
    const from = tokens.lastIndex - token.length;
    const plain = (kind: JsonNode['kind'], value = token): JsonNode => ({
      kind,
      from,
      to: tokens.lastIndex,
      text: value,
      items: NONE,
      keys: NONE,
    });
    if (token.startsWith('"'))
      return plain('string', toBytes(JSON.parse(fromBytes(token)) as string));
    if (token === 'null') return plain('null');
    if (token === 'true' || token === 'false') return plain('bool');
    if (token !== '{' && token !== '[') return plain('number');
    const items: JsonNode[] = [];
    const keys: string[] = [];
    for (let each = next(); each !== '}' && each !== ']'; each = next()) {
      if (each === ',') continue;
      if (token === '{') {
        keys.push(toBytes(JSON.parse(fromBytes(each)) as string));
        next();
        items.push(read(next(), depth + 1));
      } else items.push(read(each, depth + 1));
    }
    const kind = token === '{' ? 'object' : 'array';
    return { kind, from, to: tokens.lastIndex, text: '', items, keys };
  };
  return read(next(), 0);
}

/** A method of the program's own that reads a part of the text. */
export interface Reading {
  readonly target: Iface;
  readonly raw: string;
}

export class Decoder {
  private readonly vm: Vm;
  private readonly source: string;
  private readonly isStrict: boolean;
  private readonly keepsNumbers: boolean;
  readonly calls: Reading[] = [];
  /** The first value that did not fit; the others are read all the same. */
  mismatch = '';
  private readonly path: string[] = [];
  private holder = '';

  constructor(vm: Vm, source: string, isStrict: boolean, keepsNumbers: boolean) {
    this.vm = vm;
    this.source = source;
    this.isStrict = isStrict;
    this.keepsNumbers = keepsNumbers;
  }

  private wrong(node: JsonNode, type: Type): void {
    const isExact =
      node.kind === 'number' && /^u?int|^float/.test((under(type) as Basic).kind ?? '');
    const what = node.kind + (isExact ? ` ${node.text}` : '');
    const place =
      this.path.length > 0 ? `struct field ${this.holder}.${this.path.join('.')}` : 'value';
    this.mismatch ||= `json: cannot unmarshal ${what} into Go ${place} of type ${typeText(type)}`;
  }

  /** Whether the program reads this type itself. */
  private own(type: Type, list: unknown[], at: number, node: JsonNode): boolean {
    const { program } = this.vm;
    if (!(type instanceof Named)) return false;
    const pointer = program.table.pointer(type);
    const isText = node.kind === 'string';
    const has = (name: string) =>
      hasMethod(program, pointer, name, [program.universe.error], [program.table.slice(BYTE)]);
    const isJson = has('UnmarshalJSON');
    if (!isJson && !(isText && has('UnmarshalText'))) return false;
    const target = new Iface(pointer, isAggregate(type) ? list[at] : new Ref(list, at));
    this.calls.push({ target, raw: isJson ? this.source.slice(node.from, node.to) : node.text });
    return true;
  }

  into(type: Type, list: unknown[], at: number, node: JsonNode): void {
    const t = under(type);
    if (t instanceof Pointer) {
      if (node.kind === 'null') {
        list[at] = null;
        return;
      }
      if (list[at] === null)
        list[at] = isAggregate(t.of) ? zeroOf(t.of) : new Ref([zeroOf(t.of)], 0);
      if (isAggregate(t.of)) this.into(t.of, list, at, node);
      else this.into(t.of, (list[at] as Ref).list, (list[at] as Ref).at, node);
      return;
    }
    if (this.own(type, list, at, node)) return;
    if (node.kind === 'null') {
      if (t instanceof MapType || t instanceof Slice || t instanceof Interface)
        list[at] = zeroOf(type);
      return;
    }
    if (t instanceof Interface) {
      if (t.methods.length > 0) this.wrong(node, type);
      else list[at] = this.free(node);
    } else if (t instanceof Struct) this.struct(t, type, list[at] as unknown[], node);
    else if (t instanceof MapType) this.map(t, type, list, at, node);
    else if (t instanceof Slice || t instanceof ArrayType) this.list(t, type, list, at, node);
    else if (t instanceof Basic) this.basic(t, type, list, at, node);
    else this.wrong(node, type);
  }

  /** What an empty interface gets. */
  private free(node: JsonNode): Iface | null {
    const { table } = this.vm.program;
    switch (node.kind) {
      case 'null':
        return null;
      case 'bool':
        return new Iface(BOOL, node.text === 'true');
      case 'string':
        return new Iface(STRING, node.text);
      case 'number': {
        if (!this.keepsNumbers) return new Iface(FLOAT64, Number(node.text));
        const { names } = this.vm.program.packages.get('encoding/json')!.scope;
        return new Iface(names.get('Number')!.type!, node.text);
      }
      case 'array':
        return new Iface(table.slice(ANY), sliceOf(node.items.map((each) => this.free(each))));
      default: {
        const map = new GoMap(table.map(STRING, ANY));
        for (const [i, key] of node.keys.entries())
          map.entries.set(key, [key, this.free(node.items[i]!)]);
        return new Iface(map.type, map);
      }
    }
  }

  private struct(t: Struct, type: Type, value: unknown[], node: JsonNode): void {
    if (node.kind !== 'object') {
      this.wrong(node, type);
      return;
    }
    const fields = jsonFields(type);
    const outer = this.holder;
    for (const [i, key] of node.keys.entries()) {
      const field =
        fields.find(({ name }) => name === key) ??
        fields.find(({ name }) => name.toLowerCase() === key.toLowerCase());
      if (!field) {
        if (this.isStrict) this.mismatch ||= `json: unknown field ${JSON.stringify(key)}`;
        continue;
      }
      this.holder = type instanceof Named ? type.name : '';
      this.path.push(field.name);
      this.field(t, field, value, node.items[i]!);
      this.path.pop();
    }
    this.holder = outer;
  }

  private field(t: Struct, field: JsonField, value: unknown[], node: JsonNode): void {
    let holder = value;
    let struct = t;
    for (const i of field.path.slice(0, -1)) {
      const { type } = struct.fields[i]!;
      const inner = type instanceof Pointer ? type.of : type;
      holder[i] ??= zeroOf(inner);
      holder = holder[i] as unknown[];
      struct = under(inner) as Struct;
    }
    const at = field.path.at(-1)!;
    if (field.quotes && node.kind === 'string' && under(field.type) instanceof Basic) {
      const inner = readNodes(this.vm, node.text);
      this.into(field.type, holder, at, inner);
    } else this.into(field.type, holder, at, node);
  }

  private map(t: MapType, type: Type, list: unknown[], at: number, node: JsonNode): void {
    if (node.kind !== 'object') {
      this.wrong(node, type);
      return;
    }
    const key = under(t.key) as Basic;
    list[at] ??= new GoMap(t);
    const map = list[at] as GoMap;
    for (const [i, name] of node.keys.entries()) {
      const own = key.kind === 'string' ? name : Number(name);
      const entry: [unknown, unknown] = [own, zeroOf(t.of)];
      this.into(t.of, entry, 1, node.items[i]!);
      map.entries.set(own, entry);
    }
  }

  private list(
    t: Slice | ArrayType,
    type: Type,
    list: unknown[],
    at: number,
    node: JsonNode,
  ): void {
    const inner = under(t.of);
    if (
      node.kind === 'string' &&
      t instanceof Slice &&
      inner instanceof Basic &&
      inner.kind === 'uint8'
    ) {
      const bytes = fromBase64(node.text);
      if (bytes) list[at] = sliceOfBytes(textOfBytes(bytes));
      else this.mismatch ||= 'illegal base64 data at input byte 0';
      return;
    }
    if (node.kind !== 'array') {
      this.wrong(node, type);
      return;
    }
    if (t instanceof ArrayType) {
      const items = list[at] as unknown[];
      for (let i = 0; i < t.length; i++) {
        const each = node.items[i];
        if (each) this.into(t.of, items, i, each);
        else items[i] = zeroOf(t.of);
      }
      return;
    }
    const items: unknown[] = node.items.map(() => zeroOf(t.of));
    for (const [i, each] of node.items.entries()) this.into(t.of, items, i, each);
    list[at] = sliceOf(items);
  }

  private basic(t: Basic, type: Type, list: unknown[], at: number, node: JsonNode): void {
    if (t.kind === 'string') {
      if (node.kind === 'string' || (node.kind === 'number' && typeText(type) === 'json.Number'))
        list[at] = node.text;
      else this.wrong(node, type);
    } else if (t.kind === 'bool') {
      if (node.kind === 'bool') list[at] = node.text === 'true';
      else this.wrong(node, type);
    } else if (node.kind !== 'number') this.wrong(node, type);
    else if (t.kind.startsWith('float')) {
      const number = Number(node.text);
      list[at] = t.kind === 'float32' ? Math.fround(number) : number;
    } else {
      const whole = /^-?\d+$/.test(node.text) ? fittingWhole(node.text, t.kind) : undefined;
      if (whole === undefined) this.wrong(node, type);
      else list[at] = whole;
    }
  }
}

function fittingWhole(text: string, kind: string): number | bigint | undefined {
  const bits = Number(/\d+$/.exec(kind)?.[0] ?? 64);
  const value = BigInt(text);
  const fits = kind.startsWith('u') ? BigInt.asUintN(bits, value) : BigInt.asIntN(bits, value);
  if (fits !== value) return undefined;
  const number = Number(value);
  return Number.isSafeInteger(number) ? number : value;
}
