/**
 * What system calls and program starts cost in processor time, in microseconds. Orders of magnitude
 * of Linux on a small virtual machine; no call is free, so an endless loop of calls makes time
 * pass.
 */
import { countLines } from '../../lib/base';
import type { ProcessStart, Program, ProgramSize, Syscall } from './syscalls';

/** The least that any call costs. */
export const CALL_US = 1;
/** fork(2) of a small process, to the parent. */
export const FORK_US = 150;
/** Until a forked child that executes nothing gets its first turn. */
export const SUBSHELL_US = 150;
/** execve(2) and the dynamic loader, to the child. */
export const EXEC_US = 850;
/** Bytes that one microsecond copies to or from memory (about 4 GB/s). */
const COPIED_PER_US = 4096;
/** Bytes that one microsecond brings to a terminal (2 MB/s, as over ssh). */
const TERMINAL_PER_US = 2;
/** Bytes that a terminal takes at once (N_TTY_BUF_SIZE): ^C comes between two pieces of a long write. */
export const TERMINAL_PIECE = 4096;
/** Bytes that one microsecond brings to a file: page cache and disk together (400 MB/s). */
const FILE_PER_US = 400;
/** Bytes that one microsecond brings through a pipe to who reads it (200 MB/s). */
const PIPE_PER_US = 200;
/** What the daemon takes to log one line of a container (dockerd's json-file driver: 200,000 lines/s). */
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

/** Who takes what is written, where it is slower than memory. */
export type SlowReader = 'terminal' | 'daemon' | 'disk' | 'pipe';

/** Cost of a call before it is done. */
export function callCost(request: Syscall, reader: SlowReader | undefined): number {
  if (request.call === 'write') {
    const { parts, us = 0 } = request;
    if (!parts && reader === 'terminal') return CALL_US + us + terminalTime(request.data.length);
    return (parts ?? [request.data]).reduce(
      (sum, part) => sum + CALL_US + writeCost(part, reader),
      us,
    );
  }
  // What an interpreter counted wrongly (NaN) must not stop the clock.
  if (request.call === 'work') return request.us > CALL_US ? request.us : CALL_US;
  if (request.call === 'turn') return CALL_US + request.us;
  return FILE_US[request.call] ?? CALL_US;
}

/** What so many blocks cost of which each is written by a call. */
export function blocksCost(data: Uint8Array, size: number, reader: SlowReader | undefined): number {
  const calls = data.length / size;
  // Lines are counted over all of them.
  if (reader === 'daemon') return calls * CALL_US + writeCost(data, reader);
  return calls * (CALL_US + writeCost(data.subarray(0, size), reader));
}

/** What the next piece of so many bytes takes a terminal. */
export const terminalTime = (bytes: number): number =>
  Math.floor(Math.min(bytes, TERMINAL_PIECE) / TERMINAL_PER_US);

/** The reader's time counts as the writer's: a full pipe or terminal would hold it up. */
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

/** For the table of programs: the same program, which is larger than most. */
export function sized(program: Program, size: ProgramSize): Program {
  return Object.freeze(Object.assign((start: ProcessStart) => program(start), { size }));
}
