/** ArrayBuffer, typed arrays (ECMA-262, 23.2 and 25.1) and TextEncoder. */
import { checkBuffer, checkItems, encodeUtf8, repeatStart } from '../../../lib/base/index.ts';
import type { Sys } from '../../../linux/kernel/index.ts';
import { ELEMENTS, bytesItem, bytesOf, setBytesItem } from '../byte-items.ts';
import { relative, textOf } from '../conversions.ts';
import { fail } from '../fault.ts';
import { collect } from '../iteration.ts';
import { defineHidden, get } from '../properties.ts';
import { functionOf, install, native, natives, needNew, protoFor, tag, type } from '../realm.ts';
import {
  JsArray,
  JsBuffer,
  JsBytes,
  JsIterator,
  JsObject,
  Memory,
  Slot,
  type Native,
  type Value,
} from '../values.ts';
import type { Vm } from '../vm.ts';
import { itemsOf } from './arrays.ts';

const LENGTH_MAX = 2 ** 32;

export function newBuffer(vm: Vm, length: number): JsBuffer {
  if (!(length >= 0 && length <= LENGTH_MAX)) fail('RangeError', 'Array buffer allocation failed');
  vm.pace.allocate(checkBuffer(length));
  return new JsBuffer(vm.realm.protos['ArrayBuffer']!, new Memory(new Uint8Array(length)));
}

/** A `Buffer` of Node's, or a plain array of bytes, that owns a copy of these. */
export function newBytes(vm: Vm, bytes: Uint8Array, proto = 'Buffer'): JsBytes {
  const buffer = new JsBuffer(vm.realm.protos['ArrayBuffer']!, new Memory(bytes.slice()));
  vm.pace.allocate(bytes.length);
  return new JsBytes(vm.realm.protos[proto]!, 'Uint8Array', buffer, 0, bytes.length);
}

export const toBytes = (v: Value): Uint8Array => {
  if (v instanceof JsBytes) return bytesOf(v);
  if (v instanceof JsBuffer) return v.memory.bytes;
  return fail('TypeError', 'argument must be an ArrayBuffer or ArrayBufferView');
};

function maker(kind: string): Native {
  const { size } = ELEMENTS[kind]!;
  function* make(vm: Vm, _self: Value, args: readonly Value[], newTarget?: JsObject): Sys<Value> {
    const proto = protoFor(vm, needNew(newTarget, kind), kind);
    const [from, offset, length] = args;
    if (from instanceof JsBuffer) {
      const start = Number(offset ?? 0);
      const count =
        length === undefined ? (from.memory.bytes.length - start) / size : Number(length);
      if (!Number.isInteger(count) || start + count * size > from.memory.bytes.length)
        fail('RangeError', `Invalid typed array length: ${count}`);
      return new JsBytes(proto, kind, from, start, count);
    }
    if (!(from instanceof JsObject)) {
      const count = Number(from ?? 0);
      if (!(count >= 0)) fail('RangeError', `Invalid typed array length: ${count}`);
      return new JsBytes(proto, kind, newBuffer(vm, count * size), 0, count);
    }
    const hasItems = from instanceof JsArray || from instanceof JsBytes;
    const items = hasItems ? listOf(from) : yield* fromAny(vm, from);
    const made = new JsBytes(proto, kind, newBuffer(vm, items.length * size), 0, items.length);
    items.forEach((item, i) => setBytesItem(made, i, item));
    return made;
  }
  return native(kind, 3, make, true, true);
}

function* fromAny(vm: Vm, v: JsObject): Sys<Value[]> {
  return (yield* vm.get(v, Symbol.iterator)) === undefined ? itemsOf(vm, v) : yield* collect(vm, v);
}

const listOf = (v: JsArray | JsBytes): Value[] =>
  v instanceof JsArray
    ? v.items
    : Array.from({ length: checkItems(v.length, 0) }, (_, i) => bytesItem(v, i));

const self = (v: Value): JsBytes =>
  v instanceof JsBytes ? v : fail('TypeError', 'this is not a typed array.');
const sizeOf = (v: JsBytes) => ELEMENTS[v.kind]!.size;

/** Another view of the same bytes. */
export function view(v: JsBytes, from: Value, to: Value): JsBytes {
  const start = relative(from, v.length, 0);
  const end = Math.max(start, relative(to, v.length, v.length));
  return new JsBytes(v.proto, v.kind, v.buffer, v.offset + start * sizeOf(v), end - start);
}

const METHODS = natives(
  {
    'get length/0': (_vm, v) => (v instanceof JsBytes ? v.length : undefined),
    'get byteLength/0': (_vm, v) => (v instanceof JsBytes ? v.length * sizeOf(v) : undefined),
    'get byteOffset/0': (_vm, v) => (v instanceof JsBytes ? v.offset : undefined),
    'get buffer/0': (_vm, v) => (v instanceof JsBytes ? v.buffer : undefined),
    'subarray/2': (_vm, v, [from, to]) => view(self(v), from, to),
    'slice/2': (vm, v, [from, to]) => {
      const part = view(self(v), from, to);
      const buffer = newBuffer(vm, part.length * sizeOf(part));
      buffer.memory.bytes.set(bytesOf(part));
      return new JsBytes(part.proto, part.kind, buffer, 0, part.length);
    },
    'fill/1': (_vm, v, [value, from, to]) => {
      const part = view(self(v), from, to);
      setBytesItem(part, 0, value);
      repeatStart(bytesOf(part), sizeOf(part));
      return v;
    },
    'set/1': (vm, v, [from, offset]) => {
      const target = self(v);
      const at = Number(offset ?? 0);
      if (
        from instanceof JsBytes &&
        from.kind === target.kind &&
        at >= 0 &&
        at + from.length <= target.length
      )
        return void bytesOf(target).set(bytesOf(from), at * sizeOf(target));
      const items = from instanceof JsBytes ? listOf(from) : itemsOf(vm, from);
      if (at < 0 || at + items.length > target.length)
        fail('RangeError', 'offset is out of bounds');
      items.forEach((item, i) => setBytesItem(target, at + i, item));
      return undefined;
    },
    'indexOf/1': (_vm, v, [value]) => listOf(self(v)).indexOf(value),
    'lastIndexOf/1': (_vm, v, [value]) => listOf(self(v)).lastIndexOf(value),
    'includes/1': (_vm, v, [value]) => listOf(self(v)).includes(value),
    'join/1': (_vm, v, [by]) => listOf(self(v)).join(by === undefined ? ',' : String(by as string)),
    'reverse/0': (_vm, v) => {
      listOf(self(v))
        .reverse()
        .forEach((item, i) => setBytesItem(self(v), i, item));
      return v;
    },
    'at/1': (_vm, v, [index]) => listOf(self(v)).at(Number(index)),
    'keys/0': (vm, v) => new JsIterator(vm.realm.protos['Iterator']!, self(v), 'keys'),
    'entries/0': (vm, v) => new JsIterator(vm.realm.protos['Iterator']!, self(v), 'entries'),
    'values/0': (vm, v) => new JsIterator(vm.realm.protos['Iterator']!, self(v), 'items'),
  },
  {},
);
const TAG = native('get [Symbol.toStringTag]', 0, (_vm, v) =>
  v instanceof JsBytes ? v.kind : undefined,
);
const MAKERS = Object.keys(ELEMENTS).map(maker);
const MAKE_ANY = native('TypedArray', 0, () =>
  fail('TypeError', 'Abstract class TypedArray not directly constructable'),
);

const MAKE_BUFFER = native(
  'ArrayBuffer',
  1,
  (vm, _self, [length], newTarget) => {
    needNew(newTarget, 'ArrayBuffer');
    return newBuffer(vm, Number(length ?? 0));
  },
  false,
  true,
);
const BUFFER = natives({
  'get byteLength/0': (_vm, v) => toBytes(v).length,
  'slice/2': (vm, v, [from, to]) => {
    const bytes = toBytes(v);
    const part = bytes.slice(
      relative(from, bytes.length, 0),
      relative(to, bytes.length, bytes.length),
    );
    const made = newBuffer(vm, part.length);
    made.memory.bytes.set(part);
    return made;
  },
});
const BUFFER_STATICS = natives({
  'isView/1': (_vm, _self, [v]) => v instanceof JsBytes,
});

const plain = (name: string): Native =>
  native(
    name,
    0,
    (vm, _self, _args, newTarget) => new JsObject(protoFor(vm, newTarget, name)),
    false,
    true,
  );
const ENCODER = plain('TextEncoder');
const ENCODE = natives(
  { 'get encoding/0': () => 'utf-8' },
  {
    *'encode/1'(vm, _self, [v]) {
      return newBytes(vm, encodeUtf8(v === undefined ? '' : yield* textOf(vm, v)), 'Uint8Array');
    },
  },
);

export function installBytes(vm: Vm): void {
  const { protos } = vm.realm;
  install(vm, type(vm, MAKE_BUFFER), BUFFER_STATICS);
  install(vm, protos['ArrayBuffer']!, BUFFER);
  tag(vm, 'ArrayBuffer');
  const any = new JsObject(protos['Object']!);
  protos['TypedArray'] = any;
  const anyType = functionOf(vm, MAKE_ANY);
  anyType.props.set('prototype', new Slot(any, undefined, undefined, false, false, false, false));
  defineHidden(any, 'constructor', anyType);
  install(vm, any, METHODS);
  defineHidden(any, Symbol.iterator, get(vm, any, 'values'));
  const tagSlot = new Slot(undefined, functionOf(vm, TAG), undefined, true, false, false, true);
  any.props.set(Symbol.toStringTag, tagSlot);
  for (const make of MAKERS) {
    const made = type(vm, make, { parent: 'TypedArray' });
    made.proto = anyType;
    const { size } = ELEMENTS[make.name]!;
    for (const o of [made, protos[make.name]!])
      o.props.set(
        'BYTES_PER_ELEMENT',
        new Slot(size, undefined, undefined, false, false, false, false),
      );
  }
  type(vm, ENCODER);
  install(vm, protos['TextEncoder']!, ENCODE);
}
