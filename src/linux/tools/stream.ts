/**
 * Input for tools that stream: they hold one chunk at a time, and so does the journal that clones them. Their work
 * takes CPU time, so an endless input keeps a CPU busy and becomes cheap to simulate (kernel/busy-loops.ts).
 */
import { countLines } from '../../lib/base/index.ts';
import { SMALL_MEMORY_BYTES, sys, SysError, type Sys } from '../kernel/index.ts';
import type { Context } from './tool.ts';

/** CPU time in microseconds for each byte and line that a tool reads, and each byte that it prints. */
export interface Cost {
  readonly byte: number;
  readonly line?: number;
  readonly printed?: number;
  /** For each byte outside ASCII, which takes the simulator much longer to turn into text. */
  readonly nonAscii?: number;
}

export const SCANNING: Cost = { byte: 1 / 150 };
export const REWRITING: Cost = { byte: 1 / 60 };
export const DECODING: Cost = { byte: 1 / 10 };
export const BY_LINES: Cost = { byte: 1 / 60, line: 0.5, nonAscii: 1 };
/** Data that hardly shrinks takes much longer. */
export const DEFLATING: Cost = { byte: 1 / 100, printed: 0.1 };
export const INFLATING: Cost = { byte: 1 / 60 };

export interface Streaming {
  /** Objects with everything that `take` changes, as plain data. */
  readonly states: readonly object[];
  readonly cost: Cost;
  /** Handles a chunk. A generator that returns false ends the reading. */
  readonly take: (bytes: Uint8Array) => Sys<boolean | void> | void;
  /** The most bytes that the tool still wants. */
  readonly wanted?: () => number;
  /** The memory that the real tool holds by now. */
  readonly heldBytes?: () => number;
}

const CHUNK_BYTES = 65_536;
/** Shorter input is read without any further system call. */
export const SHORT_BYTES = 4096;
/** The surcharge for a single call is capped, so long work is charged in slices. */
const SLICE_US = 2000;
/** A tool that reads a device and prints nothing never ends, so it can slow down at once. */
const ENDLESS_EFFORT = 10;

function inputUs(bytes: Uint8Array, { byte, line, nonAscii }: Cost): number {
  let us = bytes.length * byte + (line ? countLines(bytes) * line : 0);
  if (nonAscii) for (let i = 0; i < bytes.length; i++) if (bytes[i]! >= 0x80) us += nonAscii;
  return us;
}

function* spend(us: number, held = 0, effort = 1): Sys<void> {
  let left = us;
  do yield* sys.work(Math.ceil(Math.min(left, SLICE_US)), SMALL_MEMORY_BYTES + held, held, effort);
  while ((left -= SLICE_US) > 0);
}

/** Charges for a chunk, for a tool that reads by itself. */
export const spendOn = (bytes: Uint8Array, cost: Cost, heldBytes = 0): Sys<void> =>
  spend(inputUs(bytes, cost), heldBytes);

/** Charges for turning a chunk into text, for a tool that accounts for its other work. */
export const spendOnDecoding = (bytes: Uint8Array): Sys<void> =>
  spendOn(bytes, { ...BY_LINES, byte: 0, line: 0 });

/** Passes the chunks of a descriptor to `take`. Returns the error if a read fails. */
export function* eachChunk(
  tool: Context,
  fd: number,
  { states, cost, take, wanted, heldBytes }: Streaming,
): Sys<SysError | undefined> {
  const key = tool.newLoop();
  let total = 0;
  let isDevice: boolean | undefined;
  for (;;) {
    const max = Math.min(CHUNK_BYTES, wanted?.() ?? Infinity);
    if (max <= 0) return undefined;
    const bytes = yield* sys.attemptExcept(sys.read(fd, max), 'EINTR');
    if (bytes instanceof SysError) return bytes;
    if (bytes.length === 0) return undefined;
    const before = tool.printedBytes;
    const taking = take(bytes);
    if (taking && (yield* taking) === false) return undefined;
    if ((total += bytes.length) < SHORT_BYTES) continue;
    isDevice ??= (yield* sys.fstat(fd)).type === 'char';
    const effort = isDevice && tool.printedBytes === 0 && !wanted ? ENDLESS_EFFORT : 1;
    const outputUs = (tool.printedBytes - before) * (cost.printed ?? 0);
    yield* spend(inputUs(bytes, cost) + outputUs, heldBytes?.(), effort);
    yield* tool.turn(key, states);
  }
}

export interface Repetition {
  /** Objects with everything that a step changes, as plain data. */
  readonly states: readonly object[];
  /** The `line` is for each step. */
  readonly cost: Cost;
  /** The bytes handled so far. */
  readonly progress: () => number;
  /** The progress between two savings of the state, for a state that is costly to copy. */
  readonly everyBytes?: number;
}

/** Calls `step` until it returns false, for a tool that reads at its own pace or from several inputs. */
export function* repeat(
  tool: Context,
  { states, cost, progress, everyBytes = SHORT_BYTES }: Repetition,
  step: () => Sys<boolean>,
): Sys<void> {
  const key = tool.newLoop();
  const now = () => ({ bytes: progress(), printed: tool.printedBytes, steps: 0 });
  const paid = now();
  while (yield* step()) {
    paid.steps++;
    const bytes = progress() - paid.bytes;
    if (bytes < everyBytes) continue;
    const outputUs = (tool.printedBytes - paid.printed) * (cost.printed ?? 0);
    yield* spend(bytes * cost.byte + paid.steps * (cost.line ?? 0) + outputUs);
    yield* tool.turn(key, [Object.assign(paid, now()), ...states]);
  }
}

/** Opens a file for reading, or stdin for `-`. */
export function* openInput(path: string): Sys<number | SysError> {
  if (path === '-') return 0;
  const fd = yield* sys.attempt(sys.open(path, { read: true }));
  if (fd instanceof SysError || (yield* sys.fstat(fd)).type !== 'dir') return fd;
  yield* sys.close(fd);
  return new SysError('EISDIR');
}

/** Streams a file, or stdin for `-`. Returns the error if it can't be opened or read. */
export function* streamFile(
  tool: Context,
  path: string,
  how: Streaming,
): Sys<SysError | undefined> {
  const fd = path === '-' ? 0 : yield* sys.attempt(sys.open(path, { read: true }));
  if (fd instanceof SysError) return fd;
  const error = yield* eachChunk(tool, fd, how);
  if (path !== '-') yield* sys.close(fd);
  return error;
}

/** Folds a file's chunks into a value, such as a checksum. Returns the error if it can't be read. */
export function* foldFile<T>(
  tool: Context,
  path: string,
  first: T,
  add: (value: T, bytes: Uint8Array) => T,
): Sys<{ readonly value: T; readonly length: number } | SysError> {
  const state = { value: first, length: 0 };
  const take = (bytes: Uint8Array) => {
    state.value = add(state.value, bytes);
    state.length += bytes.length;
  };
  return (yield* streamFile(tool, path, { states: [state], cost: SCANNING, take })) ?? state;
}
