/** How much memory a program's objects would take in V8: a walk over all that can be reached. */
import { sys, type Sys } from '../../linux/kernel/index.ts';
import {
  HOST_ENTRY_BYTES,
  HOST_OBJECT_BYTES,
  bigintBytes,
  type HeapSize,
} from '../interpreter/heap.ts';
import { Frame } from './frame.ts';
import { JsNative, MapEntry, Memory, Scope, Slot } from './values.ts';
import type { Vm } from './vm.ts';

/** Sizes of small objects of V8 on 64 bits. */
const OBJECT_BYTES = 56;
const SLOT_BYTES = 8;

/** The end of a program whose objects exceed the heap limit. It can't be caught. */
export class HeapFull extends Error {}

const HEAP_FULL = 'Reached heap limit Allocation failed - JavaScript heap out of memory';
/** Process 1 doesn't get its own SIGABRT, so `abort` ends it with a segmentation fault. */
const SEGMENTATION_FAULT = 139;

export function* abortOnFullHeap(): Sys<number> {
  yield* sys.evidence({
    kind: 'exception',
    type: 'FATAL ERROR',
    message: HEAP_FULL,
    isPlain: false,
  });
  const text = `\n<--- Last few GCs --->\n\n\n<--- JS stacktrace --->\n\nFATAL ERROR: ${HEAP_FULL}\n`;
  yield* sys.attempt(sys.write(2, text));
  yield* sys.sigaction('ABRT', 'default');
  yield* sys.kill(yield* sys.getpid(), 'ABRT');
  return SEGMENTATION_FAULT;
}

const HEAP_LIMIT_MIN_BYTES = 256 << 20;
const OUTSIDE_HEAP_BYTES = 50 << 20;
/** Far enough below the smallest default limit that no measurement skips both. */
export const LARGE_HEAP_BYTES = HEAP_LIMIT_MIN_BYTES / 4;

/** V8 takes half of the memory that it sees. Before version 20, Node doesn't see a limit of cgroup v2. */
export function* defaultHeapLimit(vm: Vm): Sys<number> {
  const numberIn = function* (path: string): Sys<number> {
    const text = yield* sys.attempt(sys.readText(path));
    return typeof text === 'string' ? Number(/\d+/.exec(text)?.[0] ?? Infinity) : Infinity;
  };
  const seesV2 = Number.parseInt(vm.held.get('version') as string) >= 20;
  const seen = Math.min(
    (yield* numberIn('/proc/meminfo')) * 1024,
    yield* numberIn('/sys/fs/cgroup/memory/memory.limit_in_bytes'),
    seesV2 ? yield* numberIn('/sys/fs/cgroup/memory.max') : Infinity,
  );
  // With less memory, the kernel kills Node before its heap is full. A late measurement mustn't preempt that.
  if (seen < HEAP_LIMIT_MIN_BYTES + OUTSIDE_HEAP_BYTES) return Infinity;
  return Math.max(HEAP_LIMIT_MIN_BYTES, seen / 2);
}

/** Throws `HeapFull`. The bytes of buffers are outside V8's heap, and don't count toward its limit. */
export function heapSize(vm: Vm): HeapSize {
  const seen = new Set<object>();
  const pending: unknown[] = [vm.frames, vm.jobs, vm.realm, vm.held, vm.loop, [...vm.collecting]];
  let bytes = 0;
  let bufferBytes = 0;
  let objects = 0;
  let entries = 0;
  while (pending.length > 0) {
    const next = pending.pop();
    if (typeof next === 'string') bytes += next.length;
    if (typeof next !== 'object' || next === null) continue;
    // A slot has only one owner, so it can't be reached twice.
    if (!(next instanceof Slot)) {
      if (seen.has(next) || Object.isFrozen(next)) continue;
      seen.add(next);
    }
    objects++;
    if (next instanceof Slot) pending.push(next.value, next.get, next.set);
    else if (next instanceof JsNative) pending.push(next.proto, next.stored, next.held);
    else if (next instanceof Memory) bufferBytes += next.bytes.length;
    else if (next instanceof Uint8Array) bufferBytes += next.length;
    else if (Array.isArray(next)) bytes += addAll(next, pending);
    else if (next instanceof Map) {
      bytes += addAll([...next.values()], pending);
      entries += next.size;
    } else if (next instanceof Scope) pending.push(next.vars, next.outer);
    else if (next instanceof Frame) pending.push(next.scope, next.stack, next.args, next.self);
    else if (next instanceof MapEntry) pending.push(next.key, next.value, next.next);
    else for (const key in next) pending.push((next as Record<string, unknown>)[key]);
  }
  bytes += objects * OBJECT_BYTES;
  if (bytes > (vm.heapLimitBytes ?? Infinity)) throw new HeapFull();
  bytes += bufferBytes;
  return { bytes, hostBytes: bytes + objects * HOST_OBJECT_BYTES + entries * HOST_ENTRY_BYTES };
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
