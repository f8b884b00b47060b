/** A node's PID 1 (systemd on a real host): reaps orphans forever. */
import * as sys from './sys.ts';
import { SysError, type ProcessStart, type Sys } from './syscalls.ts';

export const INIT_ARGV: readonly string[] = ['/sbin/init'];

export function* initProgram(start: ProcessStart): Sys<number> {
  const resumed = start.resume !== undefined;
  if (!resumed) yield* sys.sigaction('CHLD', 'catch');
  // A cloned process resumes just after the checkpoint call, so it skips that call in its first iteration.
  for (let first = resumed; ; first = false) {
    if (!first) yield* sys.checkpoint('waiting');
    const error = yield* sys.attempt(sys.waitpid(-1));
    if (error instanceof SysError) {
      yield* sys.sigpending();
      if (error.errno === 'ECHILD') yield* pause();
    }
  }
}

/** Blocks until a signal arrives, which here means that a child has exited. */
function* pause(): Sys<void> {
  yield* sys.attempt(sys.poll([]), 'EINTR');
}
