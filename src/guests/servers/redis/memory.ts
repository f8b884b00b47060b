/** Estimates of the memory that the real server takes for its data, and their report to the kernel. */
import { oncePer } from '../../../lib/base/index.ts';
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import { Dict } from './dict.ts';
import { settingOf } from './settings.ts';
import type { Entry, World } from './work.ts';

/** `used_memory_startup`. */
export const STARTUP_BYTES = 876_160;
/** The resident memory of an empty server, as in guests/parts.ts. */
const PROGRAM_BYTES = 7168 << 10;
/** The kernel hears of changes of at least this size, so that most commands need no system call. */
const STEP_BYTES = 64 << 10;

const fieldBytes = Dict.summing<unknown>(
  (name, own) => name.length + 2 + (typeof own === 'string' ? own.length + 2 : 3),
);
const itemBytes = (items: readonly string[]) =>
  items.reduce((sum, item) => sum + item.length + 2, 0);

const valueBytes = oncePer(({ type, value }: Entry): number => {
  if (type === 'string')
    return /^-?\d{1,18}$/.test(value) ? 0 : Math.ceil((value.length + 4) / 8) * 8;
  if (type === 'list') return 40 + itemBytes(value);
  if (type !== 'stream') return 24 + fieldBytes(value);
  return value.entries.reduce((sum, { fields }) => sum + Math.max(40, itemBytes(fields)), 500);
});

export const sizeOf = (key: string, entry: Entry): number =>
  48 + Math.ceil((key.length + 10) / 8) * 8 + valueBytes(entry);

const keyBytes = Dict.summing<Entry>((key, entry) => sizeOf(key, entry) + 32);
const dataBytes = oncePer((databases: World['databases']) =>
  databases.reduce((sum, keys) => sum + keyBytes(keys), 0),
);

export const usedMemory = (world: World): number =>
  STARTUP_BYTES + 50_000 + dataBytes(world.databases);

export const residentMemory = ({ heldBytes = 0 }: World): number => PROGRAM_BYTES + heldBytes;

/** Reports the data's size to the kernel, which may kill the server for it. */
export function* holdMemory(world: World): Sys<World> {
  const bytes = dataBytes(world.databases);
  // Nothing is evicted here, but a server that the real `maxmemory` keeps small must not be killed.
  const heldBytes = Math.min(bytes, Number(settingOf(world, 'maxmemory')) || Infinity);
  if (Math.abs(heldBytes - (world.heldBytes ?? 0)) < STEP_BYTES) return world;
  yield* sys.memory(heldBytes, bytes);
  return { ...world, heldBytes, peakBytes: Math.max(world.peakBytes ?? 0, usedMemory(world)) };
}

/** The node's memory, which Redis reports regardless of its container's limit. */
export function* systemMemory(): Sys<number> {
  const text = yield* sys.attempt(sys.readText('/proc/meminfo'));
  return text instanceof SysError ? 0 : 1024 * Number(/\d+/.exec(text));
}
