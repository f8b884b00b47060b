/** Codecs for a project's lists, mappings and structs, composed from their element codecs. */
import {
  GoFloat,
  newDict,
  sortedAsYaml,
  sortedByBytes,
  type GoOutput,
} from '../../../../lib/go-compat/index.ts';
import { EXTENSIONS } from '../model/extensions.ts';
import { isDict, type Tree, type TreeDict } from '../model/tree.ts';
import { unconvertible, type AnyCodec, type Codec, type Flaws } from './codec.ts';

const kindOf = (value: Tree): string => {
  if (isDict(value)) return 'map';
  if (typeof value === 'boolean') return 'bool';
  if (value instanceof GoFloat) return 'float64';
  return typeof value === 'string' ? 'string' : 'int';
};

export function listOf<T>(item: Codec<T>): Codec<readonly T[]> {
  return {
    decode(value, place, flaws) {
      if (!Array.isArray(value)) {
        flaws.found.push(`'${place}' source data must be an array or slice, got ${kindOf(value)}`);
        return undefined;
      }
      const own = (each: Tree, at: number) =>
        each === null ? item.zero : item.decode(each, `${place}[${at}]`, flaws);
      return value.map(own) as T[];
    },
    isZero: (value) => value.length === 0,
    yaml: (value) => value.map((each) => item.yaml(each)),
    json: (value) => value.map((each) => item.json(each)),
  };
}

type Dict<T> = Readonly<Record<string, T>>;

/** Creates a codec for a map. A key without a value is decoded as `zero`, which may be `null`. */
export function mapOf<T>(item: Codec<T>, zero: T | null): Codec<Dict<T | null>> {
  return {
    decode(value, place, flaws) {
      if (!isDict(value)) return unconvertible(flaws, place, 'map[string]string', value);
      const out = newDict() as Record<string, T | null>;
      for (const [key, each] of Object.entries(value))
        out[key] = each === null ? zero : (item.decode(each, `${place}[${key}]`, flaws) ?? zero);
      return out;
    },
    isZero: (value) => Object.keys(value).length === 0,
    yaml: (value) => sortedAsYaml(printAll(value, (each) => item.yaml(each))),
    json: (value) => sortedByBytes(printAll(value, (each) => item.json(each))),
  };
}

function printAll<T>(value: Dict<T | null>, print: (item: T) => GoOutput): [string, GoOutput][] {
  return Object.entries(value).map(([key, each]) => [key, each === null ? null : print(each)]);
}

/** A struct field and how it prints when empty. */
export interface Field {
  readonly codec: AnyCodec;
  /** Set if the field is a pointer in Go. It is then printed whenever it has a value, even `false` or 0. */
  readonly isPointer?: true;
  /** The field is printed even when it is empty or unset. */
  readonly isAlways?: true;
  /** JSON output always includes the field, as `null` if it is unset. */
  readonly isNullInJson?: true;
  /** Set if the field is a nested struct, which Go's JSON encoder never omits. */
  readonly isStruct?: true;
  /** The field's JSON name, for fields that have no tag in Go. */
  readonly jsonName?: string;
}
export type Fields = Readonly<Record<string, Field | AnyCodec>>;

const fieldOf = (field: Field | AnyCodec): Field => ('codec' in field ? field : { codec: field });

interface Struct extends Record<string, unknown> {
  readonly extensions?: TreeDict;
}

/** Converts an untyped value, such as an `x-` extension, for output. Only the order of keys changes. */
export function anyOutput(value: Tree, sort: typeof sortedAsYaml): GoOutput {
  if (Array.isArray(value)) return value.map((item) => anyOutput(item, sort));
  if (!isDict(value)) return value as GoOutput;
  return sort(Object.entries(value).map(([key, item]) => [key, anyOutput(item, sort)]));
}

/** Codec for a Go struct: its fields in order, then the user's `x-` extensions. */
export class StructCodec<T> implements Codec<T> {
  private readonly fields: readonly (readonly [string, Field])[];
  readonly zero = newDict() as T;

  constructor(fields: Fields) {
    this.fields = Object.entries(fields).map(([name, field]) => [name, fieldOf(field)]);
  }

  decode(value: Tree, place: string, flaws: Flaws): T | undefined {
    if (!isDict(value)) {
      flaws.found.push(`'${place}' expected a map or struct, got "${kindOf(value)}"`);
      return undefined;
    }
    const out = newDict() as Record<string, unknown>;
    for (const [name, { codec }] of this.fields) {
      const own = value[name] ?? null;
      const read =
        own === null
          ? undefined
          : codec.decode(own, place === '' ? name : `${place}.${name}`, flaws);
      if (read !== undefined) out[name] = read;
    }
    const extensions = value[EXTENSIONS];
    if (isDict(extensions)) out['extensions'] = extensions;
    return out as T;
  }

  isZero(value: T): boolean {
    const struct = value as Struct;
    if (Object.keys(struct.extensions ?? {}).length > 0) return false;
    return this.fields.every(
      ([name, field]) => struct[name] === undefined || isEmpty(field, struct[name]),
    );
  }

  yaml(value: T): GoOutput {
    const struct = value as Struct;
    const out = new Map<string, GoOutput>();
    for (const [name, field] of this.fields) {
      const own = struct[name];
      if (own !== undefined && (field.isAlways || !isEmpty(field, own)))
        out.set(name, field.codec.yaml(own as never));
      else if (field.isAlways) out.set(name, (field.codec.zero as GoOutput | undefined) ?? null);
    }
    const extensions = anyOutput(struct.extensions ?? newDict(), sortedAsYaml);
    for (const [key, item] of extensions as ReadonlyMap<string, GoOutput>) out.set(key, item);
    return out;
  }

  json(value: T): GoOutput {
    const struct = value as Struct;
    const out = new Map<string, GoOutput>();
    for (const [name, field] of this.fields) {
      const own = struct[name];
      const key = field.jsonName ?? name;
      if (field.isStruct) out.set(key, field.codec.json((own ?? newDict()) as never));
      else if (own !== undefined && (field.isAlways || field.isNullInJson || !isEmpty(field, own)))
        out.set(key, field.codec.json(own as never));
      else if (field.isNullInJson) out.set(key, null);
      else if (field.isAlways) out.set(key, (field.codec.zero as GoOutput | undefined) ?? null);
    }
    return out;
  }
}

function isEmpty({ codec, isPointer }: Field, value: unknown): boolean {
  return !isPointer && codec.isZero(value as never);
}

export function struct<T>(fields: Fields): StructCodec<T> {
  return new StructCodec<T>(fields);
}
export const pointer = <T>(codec: Codec<T>): Field => ({ codec, isPointer: true });
export const always = <T>(codec: Codec<T>): Field => ({ codec, isAlways: true });
export const embedded = <T>(codec: Codec<T>): Field => ({ codec, isStruct: true });
