/**
 * Of `reflect`: types and places. A type goes through Go's code as an interface of that type which holds nothing;
 * a place is a pointer into the list that has the value, whatever that is.
 */
import { checkLength } from '../sizes.ts';
import { findMethod } from '../dispatch.ts';
import { copyInto, copyOf, equals, keyOf, zeroOf } from '../layout.ts';
import { isExported } from '../type-table.ts';
import { typeText } from '../type-text.ts';
import {
  ArrayType,
  Basic,
  Chan,
  Interface,
  isAggregate,
  MapType,
  Named,
  Pointer,
  Signature,
  Slice,
  Struct,
  under,
  type Type,
} from '../type.ts';
import { GoMap, GoSlice, Iface, itemsOf, NIL_SLICE, Ref, sliceOf } from '../values.ts';
import type { Native } from '../native.ts';
import type { Vm } from '../vm.ts';

const KINDS =
  'invalid bool int int8 int16 int32 int64 uint uint8 uint16 uint32 uint64 uintptr float32 float64 complex64 complex128 array chan func interface map ptr slice string struct pointer'.split(
    ' ',
  );

function kindOf(type: Type): number {
  const t = under(type);
  if (t instanceof Basic) return KINDS.indexOf(t.kind);
  const name =
    t instanceof ArrayType
      ? 'array'
      : t instanceof Chan
        ? 'chan'
        : t instanceof Signature
          ? 'func'
          : t instanceof Interface
            ? 'interface'
            : t instanceof MapType
              ? 'map'
              : t instanceof Pointer
                ? 'ptr'
                : t instanceof Slice
                  ? 'slice'
                  : 'struct';
  return KINDS.indexOf(name);
}

const carrier = (type: Type): Iface => new Iface(type, null);
const read = ({ list, at }: Ref): unknown => list[at];

function write(type: Type, { list, at }: Ref, value: unknown): void {
  if (isAggregate(type)) copyInto(type, list[at] as unknown[], value as unknown[]);
  else list[at] = value;
}

/** What a pointer points to, as a place. */
const pointee = (type: Type, value: unknown): Ref =>
  isAggregate(type) ? new Ref([value], 0) : (value as Ref);

function deepEquals(type: Type, a: unknown, b: unknown, seen: Set<unknown>): boolean {
  const t = under(type);
  if (t instanceof Interface) {
    const x = a as Iface | null;
    const y = b as Iface | null;
    if (x === null || y === null) return x === y;
    return x.type.id === y.type.id && deepEquals(x.type, x.value, y.value, seen);
  }
  if (t instanceof Pointer) {
    if (a === null || b === null || a === b || seen.has(a)) return a === b || seen.has(a);
    seen.add(a);
    return deepEquals(t.of, read(pointee(t.of, a)), read(pointee(t.of, b)), seen);
  }
  if (t instanceof Slice) {
    if ((a === NIL_SLICE) !== (b === NIL_SLICE)) return false;
    const x = itemsOf(a as GoSlice);
    const y = itemsOf(b as GoSlice);
    return x.length === y.length && x.every((each, i) => deepEquals(t.of, each, y[i], seen));
  }
  if (t instanceof ArrayType)
    return (a as unknown[]).every((each, i) => deepEquals(t.of, each, (b as unknown[])[i], seen));
  if (t instanceof Struct)
    return t.fields.every(({ type: of }, i) =>
      deepEquals(of, (a as unknown[])[i], (b as unknown[])[i], seen),
    );
  if (t instanceof MapType) {
    if (a === null || b === null) return a === b;
    const x = (a as GoMap).entries;
    const y = (b as GoMap).entries;
    return (
      x.size === y.size &&
      [...x].every(([key, [, value]]) => {
        const other = y.get(key);
        return other !== undefined && deepEquals(t.of, value, other[1], seen);
      })
    );
  }
  if (t instanceof Signature) return a === null && b === null;
  return equals(type, a, b);
}

/** Those that can be called from outside, in order. */
function methodsOf(vm: Vm, type: Type): readonly string[] {
  const t = under(type);
  if (t instanceof Interface) return t.methods.map(({ name }) => name);
  const inner = type instanceof Pointer ? type.of : type;
  const names = new Set<string>();
  const walk = (from: Type, depth: number): void => {
    const own = from instanceof Pointer ? from.of : from;
    if (own instanceof Named) for (const name of own.methods.keys()) names.add(name);
    const struct = under(own);
    if (struct instanceof Struct && depth < 8)
      for (const field of struct.fields) if (field.isEmbedded) walk(field.type, depth + 1);
    if (struct instanceof Interface) for (const { name } of struct.methods) names.add(name);
  };
  walk(inner, 0);
  return [...names].filter((name) => isExported(name) && findMethod(vm.program, type, name)).sort();
}

const typeOf = ({ type }: Iface): Type => type;

export const REFLECTION: Readonly<Record<string, Native>> = {
  'reflect.of': {
    plain: (_vm: Vm, face: Iface) => [
      carrier(face.type),
      new Ref([copyOf(face.type, face.value)], 0),
    ],
  },
  'reflect.kindOf': { plain: (_vm: Vm, type: Iface) => kindOf(type.type) },
  'reflect.textOf': { plain: (_vm: Vm, type: Iface) => typeText(type.type) },
  'reflect.nameOf': {
    plain: (_vm: Vm, { type }: Iface) => {
      if (type instanceof Basic) return [type.kind, ''];
      if (!(type instanceof Named)) return ['', ''];
      const text = typeText(type);
      const { name = '', path = '' } = type.package_ ?? {};
      return [text.slice(text.indexOf('.') + 1), name === 'main' ? name : path];
    },
  },
  /** Of pointers, lists, maps and channels. */
  'reflect.partOf': {
    plain: (_vm: Vm, { type }: Iface, isKey: boolean) => {
      const t = under(type);
      if (isKey) return t instanceof MapType ? carrier(t.key) : null;
      const has =
        t instanceof Pointer ||
        t instanceof Slice ||
        t instanceof ArrayType ||
        t instanceof MapType ||
        t instanceof Chan;
      return has ? carrier(t.of) : null;
    },
  },
  /** Of structs the fields, of arrays the items, of functions the parameters. */
  'reflect.countOf': {
    plain: (_vm: Vm, { type }: Iface) => {
      const t = under(type);
      if (t instanceof Struct) return t.fields.length;
      if (t instanceof ArrayType) return t.length;
      return t instanceof Signature ? t.params.length : 0;
    },
  },
  'reflect.fieldOf': {
    plain: (_vm: Vm, { type }: Iface, at: number) => {
      const { name, tag, type: of, isEmbedded, package_ } = (under(type) as Struct).fields[at]!;
      return [name, tag, carrier(of), isEmbedded, isExported(name) ? '' : (package_?.path ?? '')];
    },
  },
  'reflect.signatureOf': {
    plain: (_vm: Vm, { type }: Iface) => {
      const { params, results } = under(type) as Signature;
      return [sliceOf(params.map(carrier)), sliceOf(results.map(carrier))];
    },
  },
  'reflect.methodsOf': {
    plain: (vm: Vm, { type }: Iface) => sliceOf([...methodsOf(vm, type)]),
  },
  'reflect.same': { plain: (_vm: Vm, a: Iface, b: Iface) => a.type.id === b.type.id },
  'reflect.implements': {
    plain: (vm: Vm, a: Iface, b: Iface) => {
      const wanted = under(typeOf(b));
      const has = methodsOf(vm, a.type);
      return wanted instanceof Interface && wanted.methods.every(({ name }) => has.includes(name));
    },
  },
  'reflect.pointerTo': {
    plain: (vm: Vm, { type }: Iface) => carrier(vm.program.table.pointer(type)),
  },
  'reflect.sliceOf': {
    plain: (vm: Vm, { type }: Iface) => carrier(vm.program.table.slice(type)),
  },
  'reflect.mapOf': {
    plain: (vm: Vm, key: Iface, of: Iface) => carrier(vm.program.table.map(key.type, of.type)),
  },
  /** A new place with nothing in it; a map is one that can be written to. */
  'reflect.create': {
    plain: (_vm: Vm, { type }: Iface, length: number, room: number) => {
      const t = under(type);
      if (length < 0) return new Ref([zeroOf(type)], 0);
      if (t instanceof MapType) return new Ref([new GoMap(t)], 0);
      const { of } = t as Slice;
      checkLength(Math.max(room, length), of);
      const items = Array.from({ length: Math.max(room, length) }, () => zeroOf(of));
      return new Ref([new GoSlice(items, 0, length, items.length)], 0);
    },
  },
  'reflect.face': {
    plain: (_vm: Vm, { type }: Iface, place: Ref) => {
      const value = read(place);
      return under(type) instanceof Interface ? value : new Iface(type, copyOf(type, value));
    },
  },
  /** What a pointer or an interface leads to. */
  'reflect.inner': {
    plain: (_vm: Vm, { type }: Iface, place: Ref) => {
      const t = under(type);
      const value = read(place);
      if (value === null) return [null, null];
      if (t instanceof Pointer) return [carrier(t.of), pointee(t.of, value)];
      const face = value as Iface;
      return [carrier(face.type), new Ref([face.value], 0)];
    },
  },
  'reflect.address': {
    plain: (vm: Vm, { type }: Iface, place: Ref) => {
      const value = isAggregate(type) ? read(place) : place;
      return [carrier(vm.program.table.pointer(type)), new Ref([value], 0)];
    },
  },
  'reflect.item': {
    plain: (_vm: Vm, { type }: Iface, place: Ref, at: number) => {
      const t = under(type);
      const value = read(place);
      if (t instanceof Struct)
        return [carrier(t.fields[at]!.type), new Ref(value as unknown[], at)];
      if (t instanceof ArrayType) return [carrier(t.of), new Ref(value as unknown[], at)];
      const { list, from } = value as GoSlice;
      return [carrier((t as Slice).of), new Ref(list, from + at)];
    },
  },
  'reflect.length': {
    plain: (_vm: Vm, { type }: Iface, place: Ref) => {
      const t = under(type);
      const value = read(place);
      if (t instanceof ArrayType) return t.length;
      if (t instanceof Basic) return (value as string).length;
      if (t instanceof MapType) return (value as GoMap | null)?.entries.size ?? 0;
      return (value as GoSlice).length;
    },
  },
  'reflect.entries': {
    plain: (_vm: Vm, _type: Iface, place: Ref) => {
      const entries = [...((read(place) as GoMap | null)?.entries.values() ?? [])];
      return [
        sliceOf(entries.map(([key]) => new Ref([key], 0))),
        sliceOf(entries.map(([, value]) => new Ref([value], 0))),
      ];
    },
  },
  'reflect.entry': {
    plain: (_vm: Vm, { type }: Iface, place: Ref, key: Ref) => {
      const t = under(type) as MapType;
      const found = (read(place) as GoMap | null)?.entries.get(keyOf(t.key, read(key)));
      return found ? new Ref([copyOf(t.of, found[1])], 0) : null;
    },
  },
  'reflect.setEntry': {
    plain: (_vm: Vm, { type }: Iface, place: Ref, key: Ref, value: Ref | null) => {
      const t = under(type) as MapType;
      const { entries } = read(place) as GoMap;
      const known = keyOf(t.key, read(key));
      if (value === null) entries.delete(known);
      else entries.set(known, [copyOf(t.key, read(key)), copyOf(t.of, read(value))]);
    },
  },
  'reflect.join': {
    plain: (_vm: Vm, { type }: Iface, place: Ref, value: Ref) => {
      const { of } = under(type) as Slice;
      return new Ref([sliceOf([...itemsOf(read(place) as GoSlice), copyOf(of, read(value))])], 0);
    },
  },
  'reflect.assign': {
    plain: (_vm: Vm, { type }: Iface, place: Ref, from: Iface | null, value: Ref) => {
      const isFace = under(type) instanceof Interface;
      const own = from === null ? zeroOf(type) : read(value);
      const isOther = isFace && from !== null && !(under(from.type) instanceof Interface);
      write(type, place, isOther ? new Iface(from.type, copyOf(from.type, own)) : own);
    },
  },
  'reflect.isNil': {
    plain: (_vm: Vm, _type: Iface, place: Ref) => {
      const value = read(place);
      return value === null || value === NIL_SLICE;
    },
  },
  'reflect.isZero': {
    plain: (_vm: Vm, { type }: Iface, place: Ref) => {
      const value = read(place);
      const t = under(type);
      if (t instanceof Struct || t instanceof ArrayType)
        return deepEquals(type, value, zeroOf(type), new Set());
      return t instanceof Slice ? value === NIL_SLICE : value === zeroOf(type);
    },
  },
  /** As they are held: texts, numbers and truth. */
  'reflect.text': { plain: (_vm: Vm, place: Ref) => read(place) },
  'reflect.whole': { plain: (_vm: Vm, place: Ref) => read(place) },
  'reflect.unsigned': { plain: (_vm: Vm, place: Ref) => read(place) },
  'reflect.float': { plain: (_vm: Vm, place: Ref) => read(place) },
  'reflect.truth': { plain: (_vm: Vm, place: Ref) => read(place) },
  'reflect.setText': {
    plain: (_vm: Vm, { list, at }: Ref, value: string) => void (list[at] = value),
  },
  'reflect.setWhole': {
    plain: (_vm: Vm, { list, at }: Ref, value: number | bigint) => void (list[at] = value),
  },
  'reflect.setUnsigned': {
    plain: (_vm: Vm, { list, at }: Ref, value: number | bigint) => void (list[at] = value),
  },
  'reflect.setFloat': {
    plain: (_vm: Vm, { list, at }: Ref, value: number) => void (list[at] = value),
  },
  'reflect.setTruth': {
    plain: (_vm: Vm, { list, at }: Ref, value: boolean) => void (list[at] = value),
  },
  'reflect.deepEqual': {
    plain: (_vm: Vm, a: Iface | null, b: Iface | null) =>
      a === null || b === null
        ? a === b
        : a.type.id === b.type.id && deepEquals(a.type, a.value, b.value, new Set()),
  },
};
