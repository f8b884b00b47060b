/** Elements of typed arrays, little-endian as on the machines that are modelled. */
import { wordTable, writeFloat32, writeFloat64 } from '../../lib/base/index.ts';
import { toBigInt } from './bigints.ts';
import type { JsBytes, Value } from './values.ts';

interface Element {
  readonly size: number;
  read(view: DataView, at: number): Value;
  write(view: DataView, at: number, value: Value): void;
}
export const ELEMENTS: Readonly<Record<string, Element>> = wordTable({
  Uint8Array: {
    size: 1,
    read: (v, at) => v.getUint8(at),
    write: (v, at, n) => v.setUint8(at, Number(n)),
  },
  Uint8ClampedArray: {
    size: 1,
    read: (v, at) => v.getUint8(at),
    write: (v, at, n) => v.setUint8(at, Math.min(255, Math.max(0, Math.round(Number(n))))),
  },
  Int8Array: {
    size: 1,
    read: (v, at) => v.getInt8(at),
    write: (v, at, n) => v.setInt8(at, Number(n)),
  },
  Uint16Array: {
    size: 2,
    read: (v, at) => v.getUint16(at, true),
    write: (v, at, n) => v.setUint16(at, Number(n), true),
  },
  Int16Array: {
    size: 2,
    read: (v, at) => v.getInt16(at, true),
    write: (v, at, n) => v.setInt16(at, Number(n), true),
  },
  Uint32Array: {
    size: 4,
    read: (v, at) => v.getUint32(at, true),
    write: (v, at, n) => v.setUint32(at, Number(n), true),
  },
  Int32Array: {
    size: 4,
    read: (v, at) => v.getInt32(at, true),
    write: (v, at, n) => v.setInt32(at, Number(n), true),
  },
  Float32Array: {
    size: 4,
    read: (v, at) => v.getFloat32(at, true),
    write: (v, at, n) => writeFloat32(v, at, Number(n), true),
  },
  Float64Array: {
    size: 8,
    read: (v, at) => v.getFloat64(at, true),
    write: (v, at, n) => writeFloat64(v, at, Number(n), true),
  },
  BigInt64Array: {
    size: 8,
    read: (v, at) => v.getBigInt64(at, true),
    write: (v, at, n) => v.setBigInt64(at, toBigInt(n as bigint), true),
  },
  BigUint64Array: {
    size: 8,
    read: (v, at) => v.getBigUint64(at, true),
    write: (v, at, n) => v.setBigUint64(at, toBigInt(n as bigint), true),
  },
});

const viewOf = ({ buffer }: JsBytes): DataView => {
  const { bytes } = buffer.memory;
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
};

export function bytesItem(o: JsBytes, index: number): Value {
  if (o.kind === 'Uint8Array') return o.buffer.memory.bytes[o.offset + index];
  const element = ELEMENTS[o.kind]!;
  return element.read(viewOf(o), o.offset + index * element.size);
}

export function setBytesItem(o: JsBytes, index: number, value: Value): void {
  if (index >= o.length) return;
  if (o.kind === 'Uint8Array') {
    o.buffer.memory.bytes[o.offset + index] = Number(value);
    return;
  }
  const element = ELEMENTS[o.kind]!;
  element.write(viewOf(o), o.offset + index * element.size, value);
}

/** The bytes that a typed array shows, shared with it. */
export function bytesOf(o: JsBytes): Uint8Array {
  const size = ELEMENTS[o.kind]!.size;
  return o.buffer.memory.bytes.subarray(o.offset, o.offset + o.length * size);
}
