/**
 * The processes of the Docker engine as `ps` shows them: dockerd, containerd, a containerd-shim for each
 * container, a docker-proxy for each published port. What they do is done by the engine's own code; these
 * stand in the process table, and who kills one takes its work away.
 */
import { sys, SysError, type ProcessStart, type Sys } from '../../linux/kernel';

export const BACKGROUND_PROGRAM = 'engine-process';

/** What runc says in a container whose command the kernel would not run. */
export interface LastWords {
  readonly lastWords: string;
}

/** Waits for ever, or ends with its last words. */
export function* background({ image }: ProcessStart): Sys<number> {
  if (image !== undefined) {
    yield* sys.write(2, (image as LastWords).lastWords);
    return 1;
  }
  for (;;) {
    const interrupted = yield* sys.attempt(sys.poll([]), 'EINTR');
    if (interrupted instanceof SysError) yield* sys.sigpending();
  }
}
