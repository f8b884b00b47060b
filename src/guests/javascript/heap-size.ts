/** How much memory a program's objects would take in V8: a walk over all that can be reached. */
import {
  HOST_ENTRY_BYTES,
  HOST_OBJECT_BYTES,
  bigintBytes,
  type HeapSize,
} from '../interpreter/heap';
import { Frame } from './frame';
import { MapEntry, Memory, Scope, Slot } from './values';
import type { Vm } from './vm';

/** Sizes of small objects of V8 on 64 bits. */
const OBJECT_BYTES = 56;
const SLOT_BYTES = 8;

export function heapSize(vm: Vm): HeapSize {
  const seen = new Set<object>();
  const pending: unknown[] = [vm.frames, vm.jobs, vm.realm, vm.held, vm.loop, [...vm.collecting]];
  let bytes = 0;
  let entries = 0;
  while (pending.length > 0) {
    const next = pending.pop();
    if (typeof next === 'string') bytes += next.length;
    if (typeof next !== 'object' || next === null || seen.has(next) || Object.isFrozen(next))
      continue;
    seen.add(next);
    bytes += OBJECT_BYTES;
    if (next instanceof Memory) bytes += next.bytes.length;
    else if (next instanceof Uint8Array) bytes += next.length;
    else if (Array.isArray(next)) bytes += addAll(next, pending);
    else if (next instanceof Map) {
      bytes += addAll([...next.values()], pending);
      entries += next.size;
    } else if (next instanceof Scope) pending.push(next.vars, next.outer);
    else if (next instanceof Slot) pending.push(next.value, next.get, next.set);
    else if (next instanceof Frame) pending.push(next.scope, next.stack, next.args, next.self);
    else if (next instanceof MapEntry) pending.push(next.key, next.value, next.next);
    else for (const key in next) pending.push((next as Record<string, unknown>)[key]);
  }
  return { bytes, hostBytes: bytes + seen.size * HOST_OBJECT_BYTES + entries * HOST_ENTRY_BYTES };
}

function addAll(items: readonly unknown[], pending: unknown[]): number {
  let bytes = items.length * SLOT_BYTES;
  for (let i = 0; i < items.length; i++) {
    const item = items[i];
    if (typeof item === 'string') bytes += item.length;
    else if (typeof item === 'bigint') bytes += bigintBytes(item);
    else if (typeof item === 'object' && item !== null) pending.push(item);
  }
  return bytes;
}
