/** How much memory a program's values would take: a walk over all that can be reached. */
import { HOST_OBJECT_BYTES, type HeapSize } from '../interpreter/heap.ts';
import { Channel, Goroutine } from './goroutine.ts';
import { Closure, GoMap, GoSlice, Iface, Ref } from './values.ts';
import type { Vm } from './vm.ts';

const WORD = 8;
const OBJECT = 16;
const ENTRY = 48;
/** The smallest stack of a goroutine. */
const STACK = 2048;

export function heapSize(vm: Vm): HeapSize {
  const seen = new Set<object>();
  const pending: unknown[] = [vm.globals, ...vm.goroutinesNow()];
  let bytes = 0;
  let slots = 0;
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    if (typeof next !== 'object' || next === null || seen.has(next) || Object.isFrozen(next))
      continue;
    seen.add(next);
    bytes += OBJECT;
    if (next instanceof Goroutine) bytes += STACK;
    if (next instanceof GoMap) bytes += ENTRY * next.entries.size;
    for (const inner of partsOf(next)) {
      if (typeof inner === 'string') bytes += OBJECT + inner.length;
      else if (typeof inner === 'object' && inner !== null) pending.push(inner);
      else if (typeof inner !== 'number' || inner < 0 || inner > 255) bytes += WORD;
      else slots++;
    }
  }
  // A byte takes a whole array slot in the host.
  return {
    bytes: bytes + slots,
    hostBytes: bytes + slots * WORD + seen.size * HOST_OBJECT_BYTES,
  };
}

/** The size of a string, slice or array in the host, without what it refers to. */
export function ownBytes(v: unknown): number {
  if (typeof v === 'string') return v.length;
  return v instanceof GoSlice || Array.isArray(v) ? v.length * WORD : 0;
}

function partsOf(v: object): Iterable<unknown> {
  if (Array.isArray(v)) return v;
  if (v instanceof GoSlice) return [v.list];
  if (v instanceof GoMap) return keysAndValues(v);
  if (v instanceof Iface) return [v.value];
  if (v instanceof Ref) return [v.list];
  if (v instanceof Closure) return v.free;
  if (v instanceof Channel) return v.items;
  if (v instanceof Goroutine) return v.frames.map(({ registers }) => registers);
  return [];
}

function* keysAndValues({ entries }: GoMap): Iterable<unknown> {
  for (const entry of entries.values()) yield* entry;
}
