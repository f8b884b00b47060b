/**
 * Loops of small calls, made in one. A program that copies by blocks of a hundred bytes, or reads a line byte by
 * byte, makes thousands of calls for what one large call brings. Each piece still passes through the files as if
 * it had been called for, and its time is paid; what is spared is the way to the program and back.
 */
import { CALL_US, blocksCost } from './costs';
import { read, write } from './file-calls';
import type { Kernel } from './kernel';
import type { Process } from './process';
import { slowReader } from './slow-reader';
import { SysError, type Copied, type Syscall } from './syscalls';
import { BLOCKED } from './waiting';

type Call<K extends Syscall['call']> = Extract<Syscall, { call: K }>;

/** The longest that others see the pieces before their time. */
const SLICE_US = 500;
/** What is there at one instant may be taken together; a pipe that is ready has room for it (PIPE_BUF). */
const TOGETHER_BYTES = 4096;

/** A copy that waits for room. */
interface Copying {
  readonly blocks: number;
  readonly workUs: number;
  /** Read, and not all written. */
  readonly got: Uint8Array;
}

/** `turn`, `read` and `write`, again and again while neither would wait. */
export function copy(kernel: Kernel, process: Process, call: Call<'copy'>): unknown {
  const { from, to, size, count } = call;
  const { progress, descriptors } = process;
  const input = descriptors.get(from).file;
  const output = descriptors.get(to).file;
  const reader = slowReader(process, to);
  // Of blocks for a file the last may find no room, which is told of each.
  const together = output.seek ? 1 : Math.max(1, Math.floor(TOGETHER_BYTES / size));
  const held = progress.pending as Copying | undefined;
  let { blocks, workUs } = held ?? { blocks: 0, workUs: 0 };
  const end = (more?: Partial<Copied>): Copied => {
    progress.pending = undefined;
    kernel.disk.addWork(workUs);
    return { blocks, ...more };
  };
  let got: unknown = held?.got;
  while (blocks < count && workUs < SLICE_US) {
    const max = size * Math.min(together, count - blocks);
    got ??= read(kernel, process, { call: 'read', fd: from, max });
    if (!(got instanceof Uint8Array)) return got;
    const whole = Math.floor(got.length / size);
    const data = got.subarray(0, whole * size);
    try {
      const parts = [data];
      if (whole > 0 && write(kernel, process, { call: 'write', fd: to, data, parts }) === BLOCKED) {
        progress.pending = { blocks, workUs, got } satisfies Copying;
        return BLOCKED;
      }
    } catch (error) {
      if (!(error instanceof SysError)) throw error;
      workUs += blocksCost(data, size, reader);
      return end({ errno: error.errno });
    }
    progress.written = 0;
    const rest = got.length === 0 || data.length < got.length;
    // The call itself has paid the first `turn` and `read`.
    const reads = whole + (rest ? 1 : 0) - (blocks === 0 ? 1 : 0);
    workUs += 2 * CALL_US * reads + blocksCost(data, size, reader);
    blocks += whole;
    if (rest) return end({ rest: got.subarray(data.length) });
    if (!input.readiness().read || !output.readiness().write) break;
    got = undefined;
  }
  return end();
}

/** Byte by byte up to `last`, as who shares its input with others has to read; less where no more is there. */
export function readto(kernel: Kernel, process: Process, call: Call<'readto'>): unknown {
  const { fd, last } = call;
  const there = process.descriptors.get(fd).file.lengthTo?.(last, SLICE_US / CALL_US) ?? 1;
  const data = read(kernel, process, { call: 'read', fd, max: Math.max(1, there) });
  if (data instanceof Uint8Array) kernel.disk.addWork(Math.max(0, data.length - 1) * CALL_US);
  return data;
}
