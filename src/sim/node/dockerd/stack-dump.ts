/** dockerd's response to SIGUSR1 (moby `daemon/debugtrap_unix.go`). Differs: the file lists no goroutines. */
import { encodeUtf8, english } from '../../../lib/base/index.ts';
import { formatTime } from '../../../lib/go-compat/index.ts';
import { attempt, SysError, type Kernel } from '../../../linux/kernel/index.ts';
import { writeHostFile } from '../host-files.ts';

const CONTENT = "Drydock's dockerd isn't a Go program, so it has no goroutines to list.\n";

export function dumpStacks(kernel: Kernel): void {
  const { runtime, wallClock } = kernel;
  const time = formatTime(wallClock.now()).replace(/:|\.\d+/g, '');
  const path = `/var/run/docker/goroutine-stacks-${time}.log`;
  if (attempt(() => writeHostFile(kernel, path, encodeUtf8(CONTENT), 0o644)) instanceof SysError)
    return runtime.log('error', 'failed to write goroutines dump');
  runtime.log('info', `goroutine stacks written to ${path}`);
  runtime.notice('dockerd stack dump', english`The file has no goroutine stacks in it.`);
}
