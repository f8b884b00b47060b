/**
 * Kernel construction options, the kernel's interface to the outside world, and options for starting
 * processes.
 */
import type {
  ApiCall,
  ApiRequest,
  ApiSink,
  PlaceholderContainer,
  ReplacedApp,
} from '../../api/index.ts';
import type { Capability } from './capabilities.ts';
import type { Cgroup } from './cgroup.ts';
import type { Confinement } from './confinement.ts';
import type { FileSystem } from './files/filesystem.ts';
import type { Namespaces } from './namespaces.ts';
import type { KernelMessage } from './kernel-log.ts';
import type { NetworkCalls, NetworkNamespace } from './network-calls.ts';
import type { OpenFile } from './open-file.ts';
import type { ProcessListener, Process } from './process.ts';
import type { ProgramLookup } from './syscalls.ts';
import type { HostRequest } from './host-services.ts';

/**
 * The kernel's interface to the rest of the simulator: the Docker daemon, the simulation loop's fault
 * injection, and computations that run on the host.
 */
export interface KernelOutside {
  /**
   * Starts an API call to the Docker daemon. Returns undefined if no daemon is listening (ECONNREFUSED). The
   * sink may be called before this returns.
   */
  openApi(request: ApiRequest, sink: ApiSink): ApiCall | undefined;
  /** Runs a `chaos` command line. The reply comes through `Kernel.answer(token, { text, exitCode })`. */
  chaos(line: string, token: number): void;
  /** Opens a file in the page's editor, for the terminal that `terminal` identifies. */
  edit?(terminal: string, path: string): void;
  /** Sends a request to the service manager. The reply comes through `Kernel.answer(token, ServiceState)`. */
  service(request: HostRequest, token: number): void;
  /**
   * Asks the program that hosts the simulator to do a job, such as hashing data or loading files. The result
   * comes back through `Kernel.answer(token, result)`.
   */
  compute(job: unknown, token: number): void;
  /** Decides whether a container's process that is about to fail becomes a placeholder, or succeeds instead. */
  rescue?(process: Process, exitCode: number): ReplacedApp | 'skip' | undefined;
  /** Passes a kernel message to the journal and the log files. */
  logKernel?(message: KernelMessage): void;
  /** Answers `sys.placeholder`. */
  describeContainer?(process: Process): PlaceholderContainer | 'refused' | undefined;
}

export interface KernelOptions {
  readonly hostname: string;
  /** Unix time at virtual time 0, in microseconds. */
  readonly epochUs: number;
  readonly cpus: number;
  readonly memoryBytes: number;
  /** Defaults to 1. */
  readonly cgroupVersion?: 1 | 2 | undefined;
  /** Disk size. Defaults to 40 GiB. */
  readonly diskBytes?: number;
  readonly programs: ProgramLookup;
  readonly outside: KernelOutside;
  /** The network stack and the node's initial network namespace. */
  readonly network?: NetworkCalls;
  readonly networkNamespace?: NetworkNamespace;
  /**
   * The root filesystem from the node's previous boot, which survives a power loss. Defaults to an empty one.
   */
  readonly rootFs?: FileSystem;
}

/** Options for a process started from outside: a terminal's shell, an exec, a container. */
export interface StartOptions {
  /** The executable file to run, as a path in the new process's own mount namespace. */
  readonly path?: string;
  /** The name of a simulated program to run instead of the file at `path`. */
  readonly program?: string;
  /** Startup data for the simulated program named by `program`, which receives it as `start.image`. */
  readonly image?: unknown;
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /**
   * The working directory; defaults to '/'. If it is invalid, starting the process throws ENOENT or ENOTDIR.
   */
  readonly cwd?: string;
  readonly uid?: number;
  readonly gid?: number;
  /** Supplementary groups, in ascending order. */
  readonly groups?: readonly number[];
  /** The capability bounding set; defaults to all capabilities. */
  readonly capabilities?: readonly Capability[];
  readonly confinement?: Confinement;
  /** The namespaces to run the process in. Defaults to the node's own; pass a container's for `docker exec`. */
  readonly namespaces?: Namespaces;
  /**
   * Descriptors 0, 1 and 2. The process takes ownership and closes them on exit; the same object may appear
   * more than once. A terminal on descriptor 0 becomes the controlling terminal.
   */
  readonly stdio: readonly [OpenFile, OpenFile, OpenFile];
  readonly cgroup?: Cgroup;
  readonly listener?: ProcessListener;
  /**
   * The PID shown as the process's parent (containerd-shim, dockerd). If there is a `listener`, the process
   * is reaped without that parent waiting for it.
   */
  readonly parentPid?: number;
}

/** One row of `docker top` and the process views. PIDs are those of the node's root PID namespace. */
export interface ProcessInfo {
  readonly pid: number;
  readonly ppid: number;
  readonly pgid: number;
  readonly sid: number;
  readonly uid: number;
  readonly gid: number;
  readonly comm: string;
  readonly program: string;
  readonly argv: readonly string[];
  /** The process state letter that `ps` shows: R, S, D, T or Z. */
  readonly state: string;
  readonly cpuUs: number;
  /** Start time, in virtual time. */
  readonly startedAt: number;
  readonly memoryBytes: number;
  /** The process's terminal, such as "pts/0", or "?" if it has none. */
  readonly tty: string;
  readonly cgroup: string;
  /** PID in its own PID namespace. */
  readonly innerPid: number;
  readonly namespaces: Readonly<Record<keyof Namespaces, number>>;
}
