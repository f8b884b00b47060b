/** Starting and stopping of the engine's own processes (background-program.ts). */
import {
  attempt,
  SysError,
  type Errno,
  type Kernel,
  type ProcessListener,
  type StartOptions,
} from '../../linux/kernel/index.ts';
import { BACKGROUND_PROGRAM, type LastWords } from './background-program.ts';
import { errnoWords } from './errno-words.ts';

export function startBackground(
  kernel: Kernel,
  argv: readonly string[],
  parentPid: number | undefined,
  listener?: ProcessListener,
): number {
  const file = kernel.nullFile();
  const unit = argv[0]!.includes('/containerd') ? 'containerd' : 'docker';
  return kernel.startProcess({
    program: BACKGROUND_PROGRAM,
    argv,
    env: {},
    cgroup: kernel.unitCgroup(`system.slice/${unit}.service`),
    stdio: [file, file, file],
    ...(parentPid === undefined ? {} : { parentPid }),
    ...(listener ? { listener } : {}),
  });
}

export function endBackground(kernel: Kernel, pid: number | undefined): void {
  if (pid !== undefined) kernel.signal(pid, 'KILL');
}

interface RuncOptions extends StartOptions {
  /** The command was built for another CPU architecture. */
  readonly isForeign?: boolean;
}

/** Starts a container's main process under its containerd-shim, which is reparented to PID 1. */
export function startWithShim(
  kernel: Kernel,
  containerId: string,
  options: RuncOptions,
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

/** Errors that execve(2) can return for a file that exists and is executable. */
const EXEC_REFUSALS: readonly Errno[] = ['ENOENT', 'ENOEXEC', 'ELOOP', 'E2BIG'];

/**
 * runc reports success to the daemon just before it execs the command. If the exec then fails (no `#!`, or a
 * missing interpreter), the container counts as started and exits with runc's error in its log
 * (`standard_init_linux.go`).
 */
export function startAsRunc(kernel: Kernel, { isForeign, ...options }: RuncOptions): number {
  const { path = '', ...others } = options;
  const refusal = options.confinement?.refused?.exec;
  const pid = refusal
    ? new SysError('EPERM')
    : isForeign
      ? new SysError('ENOEXEC')
      : attempt(() => kernel.startProcess(options));
  if (!(pid instanceof SysError)) return pid;
  if (!refusal && !EXEC_REFUSALS.includes(pid.errno)) throw pid;
  const shown = options.argv[0]?.includes('/') ? options.argv[0] : path;
  const image: LastWords = { lastWords: `exec ${shown}: ${errnoWords(pid.errno)}\n` };
  const failing = kernel.startProcess({ ...others, program: BACKGROUND_PROGRAM, image });
  const fact = { kind: 'exec-failed', argv: options.argv } as const;
  kernel.witness(kernel.process(failing)!, isForeign ? { ...fact, format: 'foreign' } : fact);
  return failing;
}
