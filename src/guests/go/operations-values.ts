/** Single values: zero, copies, conversions, interfaces. */
import { checkLength } from './sizes.ts';
import { ownBytes } from './heap-size.ts';
import { checkItems } from '../../lib/base/index.ts';
import { wrap } from './integers.ts';
import { findMethod } from './dispatch.ts';
import { KINDS } from './kinds.ts';
import type { Handlers } from './handler.ts';
import { copyInto, copyOf, equals, zeroOf } from './layout.ts';
import type { Program } from './program.ts';
import { encodeRune, runesOf } from './runes.ts';
import { typeText } from './type-text.ts';
import { ArrayType, Basic, Interface, isAggregate, same, Slice, under, type Type } from './type.ts';
import {
  bytesOf,
  Iface,
  itemsOf,
  nilDereference,
  Ref,
  RuntimeError,
  sliceOf,
  sliceOfBytes,
  type GoSlice,
} from './values.ts';

/** What keeps a value out of an interface type: the first method that it lacks. */
function lacks(program: Program, type: Type, wanted: Interface): string | undefined {
  const key = `? ${wanted.id}`;
  const known = type.dispatch.get(key);
  if (known !== undefined) return (known as string) || undefined;
  const missing = wanted.methods.find(({ name, type: signature }) => {
    const found = findMethod(program, type, name);
    return !found || !same(found.type, signature);
  })?.name;
  type.dispatch.set(key, missing ?? '');
  return missing;
}

export function isOf(program: Program, face: Iface | null, type: Type): boolean {
  if (face === null) return false;
  const t = under(type);
  if (t instanceof Interface) return lacks(program, face.type, t) === undefined;
  return face.type.id === type.id;
}

const inside = (face: Iface, type: Type): unknown => {
  if (under(type) instanceof Interface) return face;
  return isAggregate(type) ? copyOf(type, face.value) : face.value;
};

function refused(program: Program, face: Iface | null, type: Type, from: Type): RuntimeError {
  const wanted = typeText(type);
  const outer = typeText(from);
  if (face === null)
    return new RuntimeError(
      `interface conversion: ${under(type) instanceof Interface ? 'interface' : outer} is nil, not ${wanted}`,
      '',
    );
  const t = under(type);
  const missing = t instanceof Interface ? lacks(program, face.type, t) : undefined;
  const own = typeText(face.type);
  if (missing)
    return new RuntimeError(
      `interface conversion: ${own} is not ${wanted}: missing method ${missing}`,
      '',
    );
  return new RuntimeError(`interface conversion: ${outer} is ${own}, not ${wanted}`, '');
}

function toNumber(value: number | bigint, from: Basic, to: Basic): unknown {
  if (to.kind.startsWith('float')) {
    const number = Number(value) + 0;
    return to.kind === 'float32' ? Math.fround(number) : number;
  }
  const kind = KINDS.indexOf(to.kind as (typeof KINDS)[number]);
  if (!from.kind.startsWith('float')) return wrap(kind, value);
  const whole = Math.trunc(value as number) + 0;
  if (!Number.isFinite(whole) || Math.abs(whole) >= 2 ** 63) return wrap(kind, -(2n ** 63n));
  return wrap(kind, Number.isSafeInteger(whole) ? whole : BigInt(whole));
}

export function convert(value: unknown, from: Type, to: Type): unknown {
  if (to instanceof Basic && to.kind === 'string') {
    if (from instanceof Basic) return from.kind === 'string' ? value : encodeRune(Number(value));
    const isBytes = (under((from as Slice).of) as Basic).kind === 'uint8';
    return isBytes
      ? bytesOf(value as GoSlice)
      : itemsOf(value as GoSlice)
          .map((rune) => encodeRune(rune as number))
          .join('');
  }
  if (to instanceof Slice) {
    if (!(from instanceof Basic)) return value;
    const isBytes = (under(to.of) as Basic).kind === 'uint8';
    checkItems((value as string).length, isBytes ? 1 : 4);
    return isBytes ? sliceOfBytes(value as string) : sliceOf(runesOf(value as string));
  }
  if (to instanceof ArrayType && from instanceof Slice) {
    const { length } = value as GoSlice;
    if (length < to.length)
      throw new RuntimeError(
        `cannot convert slice with length ${length} to array or pointer to array with length ${to.length}`,
      );
    return copyOf(to, itemsOf(value as GoSlice).slice(0, to.length));
  }
  return toNumber(value as number, from as Basic, to as Basic);
}

export const VALUES: Handlers = {
  ZERO(vm, { registers, code }, a, b, c) {
    const type = code.data[b] as Type;
    vm.pace.allocate(checkLength(1, type));
    const value = zeroOf(type);
    registers[a] = c === 1 ? new Ref([value], 0) : value;
    return undefined;
  },
  COPYINTO(_vm, { registers, code }, a, b, c) {
    if (registers[a] === null || registers[b] === null) throw nilDereference();
    copyInto(code.data[c] as Type, registers[a] as unknown[], registers[b] as unknown[]);
    return undefined;
  },
  IFACE(_vm, { registers, code }, a, b, c, d) {
    const type = code.data[c] as Type;
    registers[a] = new Iface(type, d === 1 ? copyOf(type, registers[b]) : registers[b]);
    return undefined;
  },
  IS(vm, { registers, code }, a, b, c) {
    registers[a] = isOf(vm.program, registers[b] as Iface | null, code.data[c] as Type);
    return undefined;
  },
  UNWRAP(_vm, { registers, code }, a, b, c) {
    registers[a] = inside(registers[b] as Iface, code.data[c] as Type);
    return undefined;
  },
  ASSERT(vm, { registers, code }, a, b, c) {
    const face = registers[b] as Iface | null;
    const [type, from] = code.data[c] as [Type, Type];
    if (!isOf(vm.program, face, type)) throw refused(vm.program, face, type, from);
    registers[a] = inside(face!, type);
    return undefined;
  },
  ASSERT2(vm, { registers, code }, a, b, c) {
    const face = registers[b] as Iface | null;
    const [type] = code.data[c] as [Type, Type];
    const is = isOf(vm.program, face, type);
    registers[a] = is ? inside(face!, type) : zeroOf(type);
    registers[a + 1] = is;
    return undefined;
  },
  EQUALS(_vm, { registers, code }, a, b, c, d) {
    registers[a] = equals(code.data[d] as Type, registers[b], registers[c]);
    return undefined;
  },
  REF(vm, { registers }, a, b, c) {
    const list = b < 0 ? vm.globals : (registers[b] as unknown[] | null);
    if (list === null) throw nilDereference();
    registers[a] = new Ref(list, c);
    return undefined;
  },
  REFAT(_vm, { registers }, a, b, c, d) {
    const at = registers[c] as number;
    const [list, from, length] =
      d === 1
        ? [
            (registers[b] as GoSlice).list,
            (registers[b] as GoSlice).from,
            (registers[b] as GoSlice).length,
          ]
        : [registers[b] as unknown[], 0, (registers[b] as unknown[]).length];
    if (!(at >= 0 && at < length))
      throw new RuntimeError(`index out of range [${at}] with length ${length}`);
    registers[a] = new Ref(list, from + at);
    return undefined;
  },
  REFCOPY(_vm, { registers }, a) {
    registers[a] = [(registers[a] as unknown[])[0]];
    return undefined;
  },
  CONVERT(vm, { registers, code }, a, b, c) {
    const [from, to] = code.data[c] as [Type, Type];
    registers[a] = convert(registers[b], from, to);
    if (from instanceof Slice !== to instanceof Slice) vm.pace.allocate(ownBytes(registers[a]));
    return undefined;
  },
  NILCHECK(_vm, { registers }, a) {
    if (registers[a] === null) throw nilDereference();
    return undefined;
  },
  FLOAT(_vm, { registers }, a, b) {
    registers[a] = Math.fround(registers[b] as number);
    return undefined;
  },
  NEGATE(_vm, { registers }, a, b) {
    registers[a] = -(registers[b] as number);
    return undefined;
  },
};
