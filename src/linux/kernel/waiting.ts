/**
 * Support for blocking system calls. A call that cannot proceed adds its process to wait queues and returns
 * `BLOCKED`.
 */
import type { Process } from './process.ts';
import type { WaitQueue } from './wait-queue.ts';

export const BLOCKED: unique symbol = Symbol('blocked');

/** Blocks until the queue is woken; the call is then retried. */
export function waitOn(process: Process, queue: WaitQueue): typeof BLOCKED {
  process.waitOn(queue);
  return BLOCKED;
}

/** The deadline of a blocking system call. It is set on the first attempt and stays the same on retries. */
export function deadlineAfter(process: Process, us: number): number {
  const { progress } = process;
  progress.deadline ??= process.kernel.runtime.now + (us > 0 ? Math.round(us) : 0);
  return progress.deadline;
}
