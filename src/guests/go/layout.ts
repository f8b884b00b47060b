/** Zero values, copies and comparisons, as a type wants them. */
import { checkLength } from './sizes.ts';
import {
  ArrayType,
  Basic,
  Interface,
  isAggregate,
  MapType,
  Pointer,
  Signature,
  Slice,
  Struct,
  under,
  type Type,
} from './type.ts';
import { Iface, NIL_SLICE, Ref, RuntimeError } from './values.ts';
import { NotSimulated } from './not-simulated.ts';
import { typeText } from './type-text.ts';

export function zeroOf(type: Type): unknown {
  const t = under(type);
  if (t instanceof Basic) return t.kind === 'bool' ? false : t.kind === 'string' ? '' : 0;
  if (t instanceof Slice) return NIL_SLICE;
  if (t instanceof Struct) return t.fields.map((field) => zeroOf(field.type));
  if (t instanceof ArrayType) {
    checkLength(t.length, t.of);
    if (isAggregate(t.of)) return Array.from({ length: t.length }, () => zeroOf(t.of));
    return new Array<unknown>(t.length).fill(zeroOf(t.of));
  }
  return null;
}

/** Whether a list holds nothing that has to be copied too. */
function isFlat(t: Struct | ArrayType): boolean {
  t.layout ??=
    t instanceof Struct ? !t.fields.some((field) => isAggregate(field.type)) : !isAggregate(t.of);
  return t.layout as boolean;
}

export function copyOf(type: Type, value: unknown): unknown {
  const t = under(type);
  if (!(t instanceof Struct) && !(t instanceof ArrayType)) return value;
  const list = value as unknown[];
  if (isFlat(t)) return list.slice();
  if (t instanceof Struct) return t.fields.map((field, i) => copyOf(field.type, list[i]));
  return list.map((each) => copyOf(t.of, each));
}

/** Writes a struct or array over another, whose address stays. */
export function copyInto(type: Type, to: unknown[], from: unknown[]): void {
  if (to === from) return;
  const t = under(type) as Struct | ArrayType;
  const flat = isFlat(t);
  for (let i = 0; i < from.length; i++) {
    const inner = t instanceof Struct ? t.fields[i]!.type : t.of;
    if (flat || !isAggregate(inner)) to[i] = from[i];
    else copyInto(inner, to[i] as unknown[], from[i] as unknown[]);
  }
}

export function equals(type: Type, a: unknown, b: unknown): boolean {
  const t = under(type);
  if (t instanceof Interface) return equalFaces(a as Iface | null, b as Iface | null);
  if (t instanceof Struct)
    return t.fields.every(
      (field, i) =>
        field.name === '_' || equals(field.type, (a as unknown[])[i], (b as unknown[])[i]),
    );
  if (t instanceof ArrayType)
    return (a as unknown[]).every((each, i) => equals(t.of, each, (b as unknown[])[i]));
  if (t instanceof Pointer && a instanceof Ref && b instanceof Ref)
    return a.list === b.list && a.at === b.at;
  return a === b;
}

function equalFaces(a: Iface | null, b: Iface | null): boolean {
  if (a === null || b === null) return a === b;
  if (a.type.id !== b.type.id) return false;
  refuseIncomparable(a.type, 'comparing uncomparable');
  return equals(a.type, a.value, b.value);
}

function refuseIncomparable(type: Type, what: string): void {
  const t = under(type);
  const isOdd = (inner: Type): boolean => {
    const u = under(inner);
    if (u instanceof Struct) return u.fields.some((field) => isOdd(field.type));
    if (u instanceof ArrayType) return isOdd(u.of);
    return u instanceof Slice || u instanceof MapType || u instanceof Signature;
  };
  if (isOdd(t)) throw new RuntimeError(`${what} type ${typeText(type)}`);
}

/** What a map finds a key by: a simple value for a simple key. */
export function keyOf(type: Type, value: unknown): unknown {
  const t = under(type);
  if (t instanceof Basic) return value;
  if (t instanceof Interface) {
    if (value === null) return null;
    const { type: own, value: inner } = value as Iface;
    refuseIncomparable(own, 'hash of unhashable');
    const key = keyOf(own, inner);
    return typeof key === 'object' && key !== null ? key : `${own.id}:${typeof key}:${String(key)}`;
  }
  if (t instanceof Struct)
    return JSON.stringify(t.fields.map((field, i) => partKey(field.type, (value as unknown[])[i])));
  if (t instanceof ArrayType)
    return JSON.stringify((value as unknown[]).map((each) => partKey(t.of, each)));
  if (value instanceof Ref) throw new NotSimulated('pointers to scalar values as map keys');
  return value;
}

function partKey(type: Type, value: unknown): unknown {
  const key = keyOf(type, value);
  if (typeof key === 'object' && key !== null) throw new NotSimulated('pointers inside map keys');
  return typeof key === 'bigint' ? `${key}n` : key;
}
