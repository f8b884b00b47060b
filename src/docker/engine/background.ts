/** Starts and ends the engine's own processes (programs/background.ts). */
import {
  attempt,
  SysError,
  type Errno,
  type Kernel,
  type ProcessListener,
  type StartOptions,
} from '../../linux/kernel';
import { BACKGROUND_PROGRAM, type LastWords } from './background-program';
import { errnoWords } from './errno-words';

export function startBackground(
  kernel: Kernel,
  argv: readonly string[],
  parentPid: number | undefined,
  listener?: ProcessListener,
): number {
  const file = kernel.nullFile();
  return kernel.startProcess({
    program: BACKGROUND_PROGRAM,
    argv,
    env: {},
    stdio: [file, file, file],
    ...(parentPid === undefined ? {} : { parentPid }),
    ...(listener ? { listener } : {}),
  });
}

export function endBackground(kernel: Kernel, pid: number | undefined): void {
  if (pid !== undefined) kernel.signal(pid, 'KILL');
}

/** A container's first process below its containerd-shim, which process 1 has taken over. */
export function startWithShim(
  kernel: Kernel,
  containerId: string,
  options: StartOptions,
): { readonly pid: number; readonly shimPid: number } {
  const argv = ['/usr/bin/containerd-shim-runc-v2', '-namespace', 'moby', '-id', containerId];
  argv.push('-address', '/run/containerd/containerd.sock');
  const shimPid = startBackground(kernel, argv, 1);
  try {
    return { pid: startAsRunc(kernel, { ...options, parentPid: shimPid }), shimPid };
  } catch (error) {
    endBackground(kernel, shimPid);
    throw error;
  }
}

/** What execve(2) says of a file that is there and may be run. */
const EXEC_REFUSALS: readonly Errno[] = ['ENOENT', 'ENOEXEC', 'ELOOP', 'E2BIG'];

/**
 * runc tells the daemon that all is well just before it becomes the command. If the kernel then refuses
 * (no `#!`, an interpreter that is missing), the container has started, and it ends with runc's words in
 * its log (`standard_init_linux.go`).
 */
export function startAsRunc(kernel: Kernel, options: StartOptions): number {
  const { path = '', ...others } = options;
  const refusal = options.confinement?.refused?.exec;
  const pid = refusal ? new SysError('EPERM') : attempt(() => kernel.startProcess(options));
  if (!(pid instanceof SysError)) return pid;
  if (!refusal && !EXEC_REFUSALS.includes(pid.errno)) throw pid;
  const image: LastWords = { lastWords: `exec ${path}: ${errnoWords(pid.errno)}\n` };
  return kernel.startProcess({ ...others, program: BACKGROUND_PROGRAM, image });
}
