/**
 * The Docker engine's processes as `ps` shows them: dockerd, containerd, a containerd-shim per container, and
 * a docker-proxy per published port. The engine's own code does their work. These only occupy the process
 * table, but killing one stops the work it represents.
 */
import { sys, type ProcessStart, type Sys } from '../../linux/kernel/index.ts';

export const BACKGROUND_PROGRAM = 'engine-process';

/**
 * The error message that runc prints in a container when the kernel refuses to execute the container's
 * command.
 */
export interface LastWords {
  readonly lastWords: string;
}

/** Waits forever. If the process was started with an error message, it prints the message and exits instead. */
export function* background({ image, argv }: ProcessStart): Sys<number> {
  if (image !== undefined) {
    yield* sys.write(2, (image as LastWords).lastWords);
    return 1;
  }
  // A Go program survives the user-defined signals.
  const isDockerd = argv[0]?.endsWith('/dockerd');
  yield* sys.sigaction('USR1', isDockerd ? 'catch' : 'ignore');
  yield* sys.sigaction('USR2', 'ignore');
  if (isDockerd) yield* sys.sigaction('HUP', 'catch');
  for (;;) {
    yield* sys.attempt(sys.poll([]), 'EINTR');
    for (const signal of yield* sys.sigpending())
      yield* sys.attempt(
        sys.service({ action: signal === 'HUP' ? 'reload' : 'dump-stacks' }),
        'EINTR',
      );
  }
}
