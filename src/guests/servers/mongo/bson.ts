/**
 * BSON, in which drivers of MongoDB write documents (bsonspec.org). What JSON lacks stands in our documents as `{
 * $oid }`, `{ $date }`, `{ $regex }` and `{ $binary }`.
 *
 * Knowingly different: a whole number is an integer, also one that came as a double; decimals of 128 bits and
 * scripts are refused.
 */
import {
  concatBytes,
  decodeUtf8,
  encodeUtf8,
  toHex,
  writeFloat64,
} from '../../../lib/base/index.ts';
import { isDoc, notSimulated, own, type Doc, type Value } from './values.ts';

export const fromHex = (text: string) =>
  Uint8Array.from(text.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16));

const DEPTH_MAX = 200;
const INT32 = 2 ** 31;

/** Reads a document; counts how deep it is. */
class Reader {
  private readonly bytes: Uint8Array;
  public at: number;
  private readonly view: DataView;
  constructor(bytes: Uint8Array, at: number) {
    this.bytes = bytes;
    this.at = at;
    this.view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  }

  private int(): number {
    this.at += 4;
    return this.view.getInt32(this.at - 4, true);
  }

  private long(): number {
    this.at += 8;
    return this.view.getInt32(this.at - 4, true) * 2 ** 32 + this.view.getUint32(this.at - 8, true);
  }

  private take(count: number): Uint8Array {
    this.at += count;
    return this.bytes.subarray(this.at - count, this.at);
  }

  private name(): string {
    const end = this.bytes.indexOf(0, this.at);
    const found = decodeUtf8(this.bytes.subarray(this.at, end));
    this.at = end + 1;
    return found;
  }

  private text(): string {
    const text = decodeUtf8(this.take(this.int() - 1));
    this.at++;
    return text;
  }

  entries(depth: number): (readonly [string, Value])[] {
    if (depth > DEPTH_MAX) throw notSimulated('very deeply nested documents');
    const end = this.at + this.view.getInt32(this.at, true);
    this.at += 4;
    const found: [string, Value][] = [];
    while (this.at < end - 1) {
      const type = this.bytes[this.at++]!;
      const name = this.name();
      const value = this.value(type, depth);
      if (value !== undefined) found.push([name, value]);
    }
    this.at = end;
    return found;
  }

  private value(type: number, depth: number): Value | undefined {
    switch (type) {
      case 0x01:
        this.at += 8;
        return this.view.getFloat64(this.at - 8, true);
      case 0x02:
      case 0x0e:
        return this.text();
      case 0x03:
        return docFrom(this.entries(depth + 1));
      case 0x04:
        return this.entries(depth + 1).map(([, item]) => item);
      case 0x05: {
        const length = this.int();
        const subType = this.take(1)[0]!;
        return { $binary: { hex: toHex(this.take(length)), subType } };
      }
      case 0x06:
        return undefined;
      case 0x07:
        return { $oid: toHex(this.take(12)) };
      case 0x08:
        return this.take(1)[0] === 1;
      case 0x09:
        return { $date: this.long() };
      case 0x0a:
        return null;
      case 0x0b: {
        const pattern = this.name();
        const options = this.name();
        return { $regex: pattern, ...(options !== '' && { $options: options }) };
      }
      case 0x10:
        return this.int();
      case 0x11:
      case 0x12:
        return this.long();
      default:
        throw notSimulated(`BSON values of the type ${type}`);
    }
  }
}

/** Fields may be named like anything, `__proto__` too. */
function docFrom(entries: readonly (readonly [string, Value])[]): Doc {
  const doc: Record<string, Value> = {};
  for (const [name, value] of entries)
    Object.defineProperty(doc, name, {
      value,
      enumerable: true,
      writable: true,
      configurable: true,
    });
  return doc;
}

export interface Read {
  readonly doc: Doc;
  /** Where the next one begins. */
  readonly end: number;
}

export function readDoc(bytes: Uint8Array, at: number): Read {
  const reader = new Reader(bytes, at);
  const doc = docFrom(reader.entries(0));
  return { doc, end: reader.at };
}

const numbers = (size: number, write: (view: DataView) => void): Uint8Array => {
  const view = new DataView(new ArrayBuffer(size));
  write(view);
  return new Uint8Array(view.buffer);
};
export const int32 = (value: number) => numbers(4, (view) => view.setInt32(0, value, true));
export const int64 = (value: number) =>
  numbers(8, (view) => {
    view.setUint32(0, value - Math.floor(value / 2 ** 32) * 2 ** 32, true);
    view.setInt32(4, Math.floor(value / 2 ** 32), true);
  });
const ZERO = new Uint8Array(1);
const cstring = (text: string) => [encodeUtf8(text), ZERO];

const double = (value: number) =>
  [0x01, [numbers(8, (view) => writeFloat64(view, 0, value, true))]] as const;

/** The type and the bytes of a value. */
function encoded(value: Value, depth: number): readonly [number, readonly Uint8Array[]] {
  if (value === null) return [0x0a, []];
  if (typeof value === 'boolean') return [0x08, [Uint8Array.of(value ? 1 : 0)]];
  if (typeof value === 'number') {
    if (!Number.isInteger(value) || !Number.isSafeInteger(value)) return double(value);
    return value >= -INT32 && value < INT32 ? [0x10, [int32(value)]] : [0x12, [int64(value)]];
  }
  if (typeof value === 'string') {
    const text = encodeUtf8(value);
    return [0x02, [int32(text.length + 1), text, ZERO]];
  }
  if (!isDoc(value))
    return [0x04, [docBytes(Object.entries(value as readonly Value[]), depth + 1)]];
  const [id, date, regex, binary, long] = ['$oid', '$date', '$regex', '$binary', '$long'].map(
    (name) => own(value, name),
  );
  if (typeof long === 'number') return [0x12, [int64(long)]];
  if (typeof id === 'string') return [0x07, [fromHex(id)]];
  if (typeof date === 'number') return [0x09, [int64(date)]];
  if (typeof regex === 'string')
    return [
      0x0b,
      [...cstring(regex), ...cstring(String((own(value, '$options') ?? '') as string))],
    ];
  if (isDoc(binary)) {
    const bytes = fromHex(String(own(binary, 'hex') as string));
    const subType = Number(own(binary, 'subType') ?? 0);
    return [0x05, [int32(bytes.length), Uint8Array.of(subType), bytes]];
  }
  return [0x03, [docBytes(Object.entries(value), depth + 1)]];
}

function docBytes(entries: readonly (readonly [string, Value])[], depth: number): Uint8Array {
  if (depth > DEPTH_MAX) throw notSimulated('very deeply nested documents');
  const parts = entries.flatMap(([name, value]) => {
    // That of an answer is a double, which drivers of Python show.
    const isOk = depth === 0 && name === 'ok' && typeof value === 'number';
    const [type, bytes] = isOk ? double(value) : encoded(value, depth);
    return [Uint8Array.of(type), ...cstring(name), ...bytes];
  });
  const body = concatBytes(parts);
  return concatBytes([int32(body.length + 5), body, ZERO]);
}

export const writeDoc = (doc: Doc): Uint8Array => docBytes(Object.entries(doc), 0);
