/**
 * Ordering of task states. Each state has a numeric rank, as in swarmkit (`api/types.proto`). The ranks aren't
 * consecutive, and only their order matters.
 */
import type { TaskState } from '../../../api/index.ts';

const RANK: Readonly<Record<TaskState, number>> = {
  new: 0,
  // This state exists only in the API's list of states; no task ever has it.
  allocated: 32,
  pending: 64,
  assigned: 192,
  accepted: 256,
  preparing: 320,
  ready: 384,
  starting: 448,
  running: 512,
  complete: 576,
  shutdown: 640,
  failed: 704,
  rejected: 768,
  remove: 800,
  orphaned: 832,
};

/** Position of a state in the task lifecycle; higher is later. */
export function stateRank(state: TaskState): number {
  return RANK[state];
}

/** Whether the text names a state that a task can have. That excludes `allocated`, which is never used. */
export function isTaskState(text: string): text is TaskState {
  return Object.hasOwn(RANK, text) && text !== 'allocated';
}

/** The ranks of individual states as constants, so that comparisons read as in swarmkit. */
export const PENDING = RANK.pending;
export const ASSIGNED = RANK.assigned;
export const STARTING = RANK.starting;
export const RUNNING = RANK.running;
export const COMPLETE = RANK.complete;
export const SHUTDOWN = RANK.shutdown;
