/** How much memory a program's objects would take in CPython: a walk over all that can be reached. */
import { HOST_OBJECT_BYTES, bigintBytes, type HeapSize } from '../interpreter/heap.ts';
import {
  Cell,
  PyByteArray,
  PyClass,
  PyDict,
  PyList,
  PyModule,
  PyObject,
  PySet,
  PyTuple,
  PyFunction,
  PyIterator,
  PyGenerator,
  PyMethod,
  PyView,
  type Value,
} from './values.ts';
import { Frame } from './frame.ts';
import type { Vm } from './vm.ts';

/** sizeof of small objects in CPython 3.10 on 64 bits. */
const OBJECT_BYTES = 48;
const SLOT_BYTES = 8;
const ENTRY_BYTES = 100;

export function heapSize(vm: Vm): HeapSize {
  const seen = new Set<unknown>();
  const pending: unknown[] = [
    ...vm.threads.flatMap(({ frames }) => frames),
    ...vm.modules.values(),
    ...vm.held.values(),
    ...vm.collecting,
  ];
  let bytes = 0;
  const addOne = (item: unknown) => {
    if (typeof item === 'string') bytes += SLOT_BYTES + item.length;
    else if (typeof item === 'bigint') bytes += bigintBytes(item);
    else if (typeof item !== 'object' || item === null) bytes += SLOT_BYTES;
    else pending.push(item);
  };
  const add = (items: Iterable<unknown>) => {
    for (const item of items) addOne(item);
  };
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    if (typeof next !== 'object' || next === null || seen.has(next) || Object.isFrozen(next))
      continue;
    seen.add(next);
    bytes += OBJECT_BYTES;
    if (next instanceof Uint8Array) bytes += next.length;
    else if (next instanceof PyByteArray) bytes += next.items.length;
    else if (next instanceof PyList || next instanceof PyTuple) {
      bytes += next.items.length * SLOT_BYTES;
      for (let i = 0; i < next.items.length; i++) addOne(next.items[i]);
    } else if (next instanceof PyDict) {
      bytes += next.entries.size * ENTRY_BYTES;
      for (const entry of next.entries.values()) add(entry);
    } else if (next instanceof PySet) {
      bytes += next.entries.size * ENTRY_BYTES;
      add(next.entries.values());
    } else add(partsOf(next));
  }
  return { bytes, hostBytes: bytes + seen.size * HOST_OBJECT_BYTES };
}

/** The size of a value without what it refers to. */
export function ownBytes(v: Value): number {
  if (typeof v === 'string') return v.length;
  if (typeof v !== 'object') return typeof v === 'bigint' ? bigintBytes(v) : 0;
  if (v instanceof PyList || v instanceof PyTuple) return v.items.length * SLOT_BYTES;
  if (v instanceof PyDict || v instanceof PySet) return v.entries.size * ENTRY_BYTES;
  return dataLength(v);
}

/** The length of a str, bytes or bytearray; 0 for other values. */
export function dataLength(v: Value): number {
  if (typeof v === 'string' || v instanceof Uint8Array) return v.length;
  return v instanceof PyByteArray ? v.items.length : 0;
}

function partsOf(v: object): Iterable<unknown> {
  if (v instanceof PyObject) return [v.type, v.inner, v.names, ...v.names.values()];
  if (v instanceof PyModule || v instanceof PyClass) return v.names.values();
  if (v instanceof PyFunction) return [...v.cells, ...v.fallbacks];
  if (v instanceof Cell) return [v.value];
  if (v instanceof Frame) return [...v.stack.slice(0, v.sp), ...v.cells, v.names, v.generator];
  if (v instanceof PyIterator) return [v.source as Value, v.fn];
  if (v instanceof PyMethod) return [v.self, v.fn];
  if (v instanceof PyGenerator) return [v.frame];
  if (v instanceof PyView) return [v.of];
  if (v instanceof Map || Array.isArray(v)) return v.values();
  return [];
}
