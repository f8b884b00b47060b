/**
 * CPU time costs of system calls and program starts, in microseconds. The orders of magnitude match Linux on
 * a small VM. No call is free, so an infinite loop of calls still advances time.
 */
import { countLines } from '../../lib/base/index.ts';
import type { ProcessStart, Program, ProgramSize, Syscall } from './syscalls.ts';

/** Minimum cost of any system call. */
export const CALL_US = 1;
/** Cost of fork(2) for a small process, charged to the parent. */
export const FORK_US = 150;
/** The delay before a forked child starts running, if the child doesn't call exec (a subshell). */
export const SUBSHELL_US = 150;
/** Cost of execve(2) and the dynamic loader, charged to the child. */
export const EXEC_US = 850;
/** Bytes copied to or from memory per microsecond (about 4 GB/s). */
const COPIED_PER_US = 4096;
/** Bytes written to a terminal per microsecond (2 MB/s, as over ssh). */
const TERMINAL_PER_US = 2;
/**
 * Bytes that a terminal accepts at once (N_TTY_BUF_SIZE). ^C takes effect between two chunks of a long write.
 */
export const TERMINAL_PIECE = 4096;
/** Bytes written to a file per microsecond, page cache and disk combined (400 MB/s). */
const FILE_PER_US = 400;
/** Bytes delivered through a pipe per microsecond (200 MB/s). */
const PIPE_PER_US = 200;
/** Time for the daemon to log one line of container output (dockerd's json-file driver: 200,000 lines/s). */
const LOGGED_LINE_US = 5;

/** Memory of a small program in bytes (resident set size). */
export const SMALL_MEMORY_BYTES = 900 << 10;

const FILE_US: Partial<Record<Syscall['call'], number>> = {
  open: 3,
  stat: 2,
  readdir: 8,
  mkdir: 6,
  rmdir: 6,
  unlink: 6,
  rename: 8,
  link: 6,
  symlink: 6,
  mknod: 6,
  pipe: 2,
  socketpair: 4,
  mount: 30,
  umount: 30,
  unshare: 60,
  setns: 5,
  connect: 15,
  listen: 10,
  accept: 5,
  netinfo: 20,
  api: 2_000,
  apis: 2_000,
  spawn: FORK_US,
};

/** Write destinations that cost more time than writing to memory. */
export type SlowReader = 'terminal' | 'daemon' | 'disk' | 'pipe';

/** CPU time of a system call, which is charged before the call runs. */
export function callCost(request: Syscall, reader: SlowReader | undefined): number {
  if (request.call === 'write') {
    const { parts, us = 0 } = request;
    if (!parts && reader === 'terminal') return CALL_US + us + terminalTime(request.data.length);
    return (parts ?? [request.data]).reduce(
      (sum, part) => sum + CALL_US + writeCost(part, reader),
      us,
    );
  }
  // If an interpreter miscalculates its work time (NaN), charge the minimum so that the clock still advances.
  if (request.call === 'work') return request.us > CALL_US ? request.us : CALL_US;
  if (request.call === 'turn') return CALL_US + request.us;
  return FILE_US[request.call] ?? CALL_US;
}

/** CPU time to write the data in blocks of `size` bytes, with one system call per block. */
export function blocksCost(data: Uint8Array, size: number, reader: SlowReader | undefined): number {
  const calls = data.length / size;
  // Output to the Docker daemon is charged per logged line, so count the lines of all blocks at once.
  if (reader === 'daemon') return calls * CALL_US + writeCost(data, reader);
  return calls * (CALL_US + writeCost(data.subarray(0, size), reader));
}

/** The time that a terminal takes to accept the next chunk of a write that has `bytes` bytes left. */
export const terminalTime = (bytes: number): number =>
  Math.floor(Math.min(bytes, TERMINAL_PIECE) / TERMINAL_PER_US);

/**
 * The time that a write takes. It includes the time that the reader needs, since a full pipe or terminal
 * would block the writer.
 */
function writeCost(data: Uint8Array, reader: SlowReader | undefined): number {
  if (reader === 'terminal') return Math.floor(data.length / TERMINAL_PER_US);
  if (reader === 'pipe') return Math.floor(data.length / PIPE_PER_US);
  if (reader === 'disk') return Math.floor(data.length / FILE_PER_US);
  const copied = Math.floor(data.length / COPIED_PER_US);
  if (reader === undefined) return copied;
  return copied + countLines(data) * LOGGED_LINE_US;
}

/** Time from exec to a program's first call. */
export function startCost({ size }: Program, executes: boolean): number {
  return executes ? (size?.startUs ?? EXEC_US) : SUBSHELL_US;
}

/** Attaches a startup time and a memory size to a program that needs more of them than a small tool does. */
export function sized(program: Program, size: ProgramSize): Program {
  return Object.freeze(Object.assign((start: ProcessStart) => program(start), { size }));
}
