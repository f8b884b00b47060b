/**
 * Go's types (`go/types`). Those that are written alike are made once, so that two are the same where their
 * numbers are; `byte` and `uint8` are one type with two names. Shared by all clones of a running program.
 */
import { CLONE } from '../../lib/base/index.ts';
import type { Entity } from './entities.ts';
import type { Package } from './package.ts';

let count = 0;

export abstract class Type {
  /** Its own number. */
  readonly serial = ++count;
  /** Equal for identical types. */
  readonly id: number;
  /** Its zero value, the way to copy it and the like, found when first asked for. */
  layout: unknown;
  /** Methods for calls through interfaces, by name. */
  readonly dispatch = new Map<string, unknown>();

  constructor(id?: number) {
    this.id = id ?? this.serial;
  }
  [CLONE](): this {
    return this;
  }
}

export type BasicKind =
  | 'bool'
  | 'string'
  | 'int'
  | 'int8'
  | 'int16'
  | 'int32'
  | 'int64'
  | 'uint'
  | 'uint8'
  | 'uint16'
  | 'uint32'
  | 'uint64'
  | 'uintptr'
  | 'float32'
  | 'float64'
  | 'complex64'
  | 'complex128'
  | 'pointer'
  | 'nil'
  | 'invalid';

export class Basic extends Type {
  readonly name: string;
  readonly kind: BasicKind;
  readonly isUntyped: boolean;

  constructor(name: string, kind: BasicKind, isUntyped = false, same?: Basic) {
    super(same?.id);
    this.name = name;
    this.kind = kind;
    this.isUntyped = isUntyped;
  }
}
export class Named extends Type {
  readonly name: string;
  readonly package_: Package | undefined;
  readonly entity: Entity | undefined;
  readonly args: readonly Type[];
  private found: Type | undefined;
  /** Declared with it as receiver. */
  readonly methods = new Map<string, Entity>();
  resolve: (() => Type) | undefined;

  constructor(
    name: string,
    package_: Package | undefined,
    entity: Entity | undefined,
    args: readonly Type[] = [],
  ) {
    super();
    this.name = name;
    this.package_ = package_;
    this.entity = entity;
    this.args = args;
  }
  get underlying(): Type {
    if (!this.found && this.resolve) {
      const { resolve } = this;
      this.resolve = undefined;
      this.found = under(resolve());
    }
    return this.found ?? INVALID;
  }
  set underlying(type: Type) {
    this.found = type;
  }
}
export class Pointer extends Type {
  readonly of: Type;

  constructor(of: Type, id?: number) {
    super(id);
    this.of = of;
  }
}
export class Slice extends Type {
  readonly of: Type;

  constructor(of: Type, id?: number) {
    super(id);
    this.of = of;
  }
}
export class ArrayType extends Type {
  readonly length: number;
  readonly of: Type;

  constructor(length: number, of: Type, id?: number) {
    super(id);
    this.length = length;
    this.of = of;
  }
}
export class MapType extends Type {
  readonly key: Type;
  readonly of: Type;

  constructor(key: Type, of: Type, id?: number) {
    super(id);
    this.key = key;
    this.of = of;
  }
}
export class Chan extends Type {
  readonly way: 'both' | 'send' | 'receive';
  readonly of: Type;

  constructor(way: 'both' | 'send' | 'receive', of: Type, id?: number) {
    super(id);
    this.way = way;
    this.of = of;
  }
}
export interface StructField {
  readonly name: string;
  readonly type: Type;
  readonly isEmbedded: boolean;
  readonly tag: string;
  readonly package_: Package | undefined;
}
export class Struct extends Type {
  readonly fields: readonly StructField[];

  constructor(fields: readonly StructField[], id?: number) {
    super(id);
    this.fields = fields;
  }
}
export class Signature extends Type {
  readonly params: readonly Type[];
  readonly results: readonly Type[];
  readonly isVariadic: boolean;
  readonly names: readonly string[];
  readonly resultNames: readonly string[];

  constructor(
    params: readonly Type[],
    results: readonly Type[],
    isVariadic: boolean,
    names: readonly string[] = [],
    resultNames: readonly string[] = [],
    id?: number,
  ) {
    super(id);
    this.params = params;
    this.results = results;
    this.isVariadic = isVariadic;
    this.names = names;
    this.resultNames = resultNames;
  }
}
export interface Method {
  readonly name: string;
  readonly type: Signature;
  readonly package_: Package | undefined;
}
export interface Term {
  readonly tilde: boolean;
  readonly type: Type;
}
export class Interface extends Type {
  /** In the order of their names. */
  readonly methods: readonly Method[];
  /** What may stand for it as a constraint: all of these unions. */
  readonly terms: readonly (readonly Term[])[];
  readonly isComparable: boolean;

  constructor(
    methods: readonly Method[],
    terms: readonly (readonly Term[])[],
    isComparable: boolean,
    id?: number,
  ) {
    super(id);
    this.methods = methods;
    this.terms = terms;
    this.isComparable = isComparable;
  }
}
export const EMPTY = new Interface([], [], false);
/** The same by another name. */
export const ANY = new Interface([], [], false, EMPTY.id);
/** Several results. */
export class Tuple extends Type {
  readonly items: readonly Type[];

  constructor(items: readonly Type[]) {
    super();
    this.items = items;
  }
}
export class Parameter extends Type {
  readonly name: string;
  constraint: Type = INVALID;
  constructor(name: string) {
    super();
    this.name = name;
  }
}

export const INVALID = new Basic('invalid type', 'invalid');
const basic = (kind: BasicKind) => new Basic(kind, kind);
export const BOOL = basic('bool');
export const STRING = basic('string');
export const INT = basic('int');
export const INT32 = basic('int32');
export const INT64 = basic('int64');
export const UINT8 = basic('uint8');
export const UINT = basic('uint');
export const FLOAT64 = basic('float64');
export const FLOAT32 = basic('float32');
export const COMPLEX128 = basic('complex128');
export const BYTE = new Basic('byte', 'uint8', false, UINT8);
export const RUNE = new Basic('rune', 'int32', false, INT32);
export const UNTYPED_BOOL = new Basic('untyped bool', 'bool', true);
export const UNTYPED_INT = new Basic('untyped int', 'int', true);
export const UNTYPED_RUNE = new Basic('untyped rune', 'int32', true);
export const UNTYPED_FLOAT = new Basic('untyped float', 'float64', true);
export const UNTYPED_STRING = new Basic('untyped string', 'string', true);
export const UNTYPED_NIL = new Basic('untyped nil', 'nil', true);
export const BASICS: readonly Basic[] = [
  BOOL,
  STRING,
  INT,
  basic('int8'),
  basic('int16'),
  INT32,
  INT64,
  UINT,
  UINT8,
  basic('uint16'),
  basic('uint32'),
  basic('uint64'),
  basic('uintptr'),
  FLOAT32,
  FLOAT64,
  basic('complex64'),
  COMPLEX128,
  BYTE,
  RUNE,
];

export const under = (type: Type): Type => (type instanceof Named ? type.underlying : type);
export const same = (a: Type, b: Type): boolean => a.id === b.id;
export const isUntyped = (type: Type | undefined): boolean =>
  type instanceof Basic && type.isUntyped;

const kindOf = (type: Type): BasicKind | undefined => {
  const t = under(type);
  return t instanceof Basic ? t.kind : undefined;
};
export const isInteger = (type: Type): boolean => /^u?int/.test(kindOf(type) ?? '');
export const isUnsigned = (type: Type): boolean => (kindOf(type) ?? '').startsWith('uint');
export const isFloat = (type: Type): boolean => (kindOf(type) ?? '').startsWith('float');
export const isComplex = (type: Type): boolean => (kindOf(type) ?? '').startsWith('complex');
export const isNumeric = (type: Type): boolean =>
  isInteger(type) || isFloat(type) || isComplex(type);
export const isString = (type: Type): boolean => kindOf(type) === 'string';
export const isBoolean = (type: Type): boolean => kindOf(type) === 'bool';
export const isInterface = (type: Type): boolean => under(type) instanceof Interface;
/** Kept as an object of its own: to assign it is to copy. */
export const isAggregate = (type: Type): boolean => {
  const t = under(type);
  return t instanceof Struct || t instanceof ArrayType;
};

/** What an untyped value becomes where nothing asks for a type. */
export function defaultType(type: Type): Type {
  switch (type) {
    case UNTYPED_BOOL:
      return BOOL;
    case UNTYPED_INT:
      return INT;
    case UNTYPED_RUNE:
      return RUNE;
    case UNTYPED_FLOAT:
      return FLOAT64;
    case UNTYPED_STRING:
      return STRING;
    default:
      return type;
  }
}
