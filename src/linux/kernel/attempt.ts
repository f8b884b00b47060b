/**
 * Error handling for calls to the node's filesystem that the daemon makes directly rather than as a program.
 */
import { SysError } from './syscalls.ts';

/** Returns the result of `work`, or its system error as a value. Other exceptions propagate. */
export function attempt<T>(work: () => T): T | SysError {
  try {
    return work();
  } catch (error) {
    if (error instanceof SysError) return error;
    throw error;
  }
}
