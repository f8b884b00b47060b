/**
 * Batched system calls: one call replaces a loop of small ones. A program that copies in 100-byte blocks, or
 * reads a line byte by byte, makes thousands of calls for what one large call would transfer. Each piece
 * still goes through the files as if requested separately, and its time is charged; only the round trips to
 * the program are saved.
 */
import { CALL_US, blocksCost } from './costs.ts';
import { read, write } from './file-calls.ts';
import type { Kernel } from './kernel.ts';
import type { Process } from './process.ts';
import { slowReader } from './slow-reader.ts';
import { SysError, type Copied, type Syscall } from './syscalls.ts';
import { BLOCKED } from './waiting.ts';

type Call<K extends Syscall['call']> = Extract<Syscall, { call: K }>;

/**
 * Maximum virtual time that one batch of reads and writes may take. A batch transfers its data all at once,
 * so other processes can see the data up to this much too early.
 */
const SLICE_US = 500;
/**
 * Maximum number of bytes that are transferred at once. A writable pipe always has room for this much
 * (PIPE_BUF).
 */
const TOGETHER_BYTES = 4096;

/** State of a read/write copy loop that is blocked because its output is full. */
interface Copying {
  readonly blocks: number;
  readonly workUs: number;
  /** Data that was read but is not yet fully written. */
  readonly got: Uint8Array;
}

/**
 * Copies blocks between two descriptors as long as neither would block. This one system call replaces a loop
 * that makes three calls per block: `turn` (which marks an iteration), `read` and `write`.
 */
export function copy(kernel: Kernel, process: Process, call: Call<'copy'>): unknown {
  const { from, to, size, count } = call;
  const { progress, descriptors } = process;
  const input = descriptors.get(from).file;
  const output = descriptors.get(to).file;
  const reader = slowReader(process, to);
  // Write to files one block at a time: the disk may fill up, and that error is reported per block.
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
    // Charge two calls per read: the `read` itself and the `turn` call that marks a loop iteration. The first read
    // is free, because the cost of the batched call already covers it.
    const reads = whole + (rest ? 1 : 0) - (blocks === 0 ? 1 : 0);
    workUs += 2 * CALL_US * reads + blocksCost(data, size, reader);
    blocks += whole;
    if (rest) return end({ rest: got.subarray(data.length) });
    if (!input.readiness().read || !output.readiness().write) break;
    got = undefined;
  }
  return end();
}

/**
 * Reads up to and including the byte `last`, or less if no more data is available. Charges one system call
 * per byte, because a real process that shares its input has to read one byte at a time.
 */
export function readto(kernel: Kernel, process: Process, call: Call<'readto'>): unknown {
  const { fd, last } = call;
  const there = process.descriptors.get(fd).file.lengthTo?.(last, SLICE_US / CALL_US) ?? 1;
  const data = read(kernel, process, { call: 'read', fd, max: Math.max(1, there) });
  if (data instanceof Uint8Array) kernel.disk.addWork(Math.max(0, data.length - 1) * CALL_US);
  return data;
}
