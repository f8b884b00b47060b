/** Calls of the machine's own file system, which the daemon makes without being a program. */
import { SysError } from './syscalls';

/** What `work` gives, or the system's refusal as a value. Anything else that is thrown goes on. */
export function attempt<T>(work: () => T): T | SysError {
  try {
    return work();
  } catch (error) {
    if (error instanceof SysError) return error;
    throw error;
  }
}
