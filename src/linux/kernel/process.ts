/**
 * A process: `task_struct` and its related structures. Only data and simple queries are here. The behavior is
 * in scheduler.ts (running), lifecycle.ts (creation and exit) and signalling.ts.
 */
import type { Strands } from './strands.ts';
import type { Lead } from './evidence.ts';
import type { FileFailure, ReplacedApp } from '../../api/index.ts';
import { faultMessage, type TimerHandle, type Witness } from '../../lib/base/index.ts';
import type { Capability } from './capabilities.ts';
import type { Cgroup } from './cgroup.ts';
import { type Confinement, UNCONFINED } from './confinement.ts';
import type { Continuation } from './continuation.ts';
import type { DescriptorTable } from './descriptors.ts';
import type { VfsPath } from './files/mounts.ts';
import type { Kernel } from './kernel.ts';
import type { Namespaces, PidNamespace, PidNumbers } from './namespaces.ts';
import type { Signal, Syscall, WaitStatus } from './syscalls.ts';
import type { Terminal } from './terminal/terminal.ts';
import type { Tracing } from './tracing.ts';
import type { Waiter, WaitQueue } from './wait-queue.ts';
import type { RunningCommand } from './commands.ts';

/**
 * Wraps an error thrown by a process's exit listener, to distinguish it from an error in the process itself.
 * The node cannot continue after such an error.
 */
export class ListenerFault extends Error {
  override readonly name = 'ListenerFault';
  constructor(thrown: unknown) {
    super(faultMessage(thrown), { cause: thrown });
    if (thrown instanceof Error && thrown.stack !== undefined) this.stack = thrown.stack;
  }
}

/** Notified when a process started from outside (startProcess) exits. */
export interface ProcessListener {
  /** `pid` is the PID in the node's root namespace. */
  onExit(pid: number, status: ExitStatus): void;
}

/** A process's exit status. Exactly one of exit code and signal is set. */
export interface ExitStatus {
  readonly exitCode?: number;
  readonly termSignal?: Signal;
  /** Set along with the signal when a simulator bug, not the program's behavior, ended the process. */
  readonly isFault?: boolean;
}

/** A process group. Its members receive terminal signals together. */
export class ProcessGroup {
  readonly id: PidNumbers;
  readonly session: Session;
  readonly members = new Set<Process>();
  constructor(id: PidNumbers, session: Session) {
    this.id = id;
    this.session = session;
  }
}

export class Session {
  readonly id: PidNumbers;
  /** Controlling terminal. */
  terminal: Terminal | undefined;
  readonly groups = new Set<ProcessGroup>();
  /**
   * Whether the session's latest TCP connection attempt has not succeeded, which explains a failed health check.
   */
  isUnconnected = false;
  /** The name of the session's latest lookup, if that has not succeeded. */
  unresolved: string | undefined;
  /** Whether the session is a health check. */
  isProbe = false;
  constructor(id: PidNumbers) {
    this.id = id;
  }
}

/**
 * A process's scheduling phase. starting: waiting to run for the first time; charged: spending its system
 * call's CPU time before the call runs; blocked: waiting on queues or a timer; woken: about to retry its
 * call; zombie: exited but not yet reaped.
 */
export type Phase = 'starting' | 'charged' | 'blocked' | 'woken' | 'zombie' | 'dead';

/** State that a blocking call keeps between retries. */
export interface Progress {
  deadline?: number;
  /** Bytes that the blocked call has written so far. */
  written?: number;
  /**
   * The state of the system call in progress, such as a pending lookup, a connection attempt or a request
   * token.
   */
  pending?: unknown;
  /**
   * The system call's requests to a remote filesystem. Caught signals do not interrupt the wait for their
   * replies.
   */
  asked?: Map<string, unknown>;
}

export interface Credentials {
  readonly uid: number;
  readonly gid: number;
  /** The real UID, set while running a set-uid program; `uid` is then the effective UID. */
  readonly realUid?: number;
  readonly savedUid?: number | undefined;
  /** Supplementary groups, in ascending order. */
  readonly groups?: readonly number[];
  /** The capability bounding set. Defaults to all capabilities. */
  readonly capabilities?: readonly Capability[];
}

export class Process implements Waiter {
  readonly kernel: Kernel;
  readonly pid: PidNumbers;
  phase: Phase = 'starting';
  parent: Process | undefined;
  readonly children = new Set<Process>();
  group!: ProcessGroup;
  listener: ProcessListener | undefined;
  /** The program's name in the program table. */
  program = '';
  /** The name in /proc/PID/comm, which `ps` shows in brackets. At most 15 characters. */
  comm = '';
  argv: readonly string[] = [];
  env: Readonly<Record<string, string>> = {};
  /** Path of the executable. */
  exe = '';
  continuation!: Continuation;
  /** How many forks without an exec led to this process, such as the nesting depth of a subshell. */
  copies = 0;
  /** The system call in progress. */
  request: Syscall | undefined;
  progress: Progress = {};
  /** The wait queues the process is on. */
  private readonly queues: WaitQueue[] = [];
  /** Timer for the next time the process runs, or for the deadline of its blocked system call. */
  timer: TimerHandle | undefined;
  /** The process's pending SIGALRM: its due time and its timer. */
  alarm: { readonly at: number; readonly timer: TimerHandle } | undefined;
  /**
   * The processes that this process woke by writing data for them to read. They run when this process stops
   * writing or after a short delay, whichever comes first.
   */
  readers: Process[] = [];
  /** Woken when a child changes its state, for descriptors that watch children. */
  childWatchers: WaitQueue | undefined;
  /** Number of system calls the process may make without virtual time passing, because the user just typed. */
  graceCalls = 0;
  /** The virtual time at which the process last ran, and how many times it ran at that instant. */
  turnAt = -1;
  turnsAtInstant = 0;

  credentials: Credentials = { uid: 0, gid: 0 };
  confinement: Confinement = UNCONFINED;
  umask = 0o022;
  cwd!: VfsPath;
  root!: VfsPath;
  descriptors!: DescriptorTable;
  namespaces!: Namespaces;
  /** The PID namespace for the process's children, after an unshare or setns of the PID namespace. */
  childPidNamespace: PidNamespace | undefined;
  cgroup!: Cgroup;
  /** True if the OOM killer killed the process (Docker's OOMKilled). */
  oomKilled = false;
  /** The latest write to stderr, which explains a failure. */
  lastError: Uint8Array | undefined;
  /** The last error output of a forked child that failed because it needed something that isn't simulated. */
  workerError: Uint8Array | undefined;
  /** The user's command that the process is part of. */
  command: RunningCommand | undefined;
  /** The input that the process works for, no matter what wakes it. A server has none. */
  cause: number | undefined;
  /** Whether the command's trace has a change by this process. */
  hasChanged = false;
  /** For a shell that waits for a closing quote: the input that opened it. */
  quoteCause = 0;
  /** The file call that has just failed, and the likely reason if the process now gives up (evidence.ts). */
  miss: FileFailure | undefined;
  lead: Lead | undefined;
  /** Set if the process is a placeholder server. */
  replaces: ReplacedApp | undefined;

  readonly actions = new Map<Signal, 'ignore' | 'catch'>();
  /** Signals that were already ignored when the process started. Its children ignore them too. */
  readonly inheritedIgnores = new Set<Signal>();
  /** Caught signals that the program has not yet consumed. */
  caught: Signal[] = [];
  /** A caught signal that has not yet interrupted a system call. */
  interrupt: Signal | undefined;
  /** Signals that arrived while the process was stopped. */
  heldSignals: Signal[] = [];
  /** True while the process is stopped by job control. */
  stopped = false;
  stopSignal: Signal | undefined;
  /** True if the process became due to run while it was stopped or frozen. */
  turnHeld = false;
  /** The cgroup in which the run queue counts the process, while it is runnable. */
  queuedIn: Cgroup | undefined;
  /** The CPU time that its job in the run queue still needs. */
  owedUs = 0;
  /** Signs of a busy loop (busy-loops.ts): CPU time without a pause, and clock readings in a row and in total. */
  busyUs = 0;
  hasPaused = false;
  /** The time since which it has wanted a CPU without a pause. */
  busySince: number | undefined;
  /** The time at which all its free starts of programs are renewed. */
  startsPaidAt = 0;
  clockReadings = 0;
  timestamps = 0;
  /** A stop or continue that waitpid has not yet reported. */
  report: WaitStatus | undefined;
  exitStatus: ExitStatus | undefined;
  /** Set if this process is a ptrace tracer. Holds the processes it has seized. */
  tracing: Tracing | undefined;
  tracedBy: Tracing | undefined;
  /** True while the process is stopped and waiting for its tracer to resume it. */
  isTraceStopped = false;

  /** A cache of the inodes under /proc/PID for this process, across all procfs mounts. */
  readonly procNodes = new Map<string, unknown>();

  /** Start time, in virtual time. */
  readonly startedAt: number;
  cpuUs = 0;
  /** Base memory of the program itself. */
  programBytes = 0;
  /** Memory allocated on top of the program's base memory. */
  heldBytes = 0;
  /** Estimated size of the process's data in the simulator's own memory. */
  hostBytes = 0;
  /** Whether it has accepted a connection. Only evidence depends on this. */
  isServer = false;

  constructor(kernel: Kernel, pid: PidNumbers) {
    this.kernel = kernel;
    this.pid = pid;
    this.startedAt = kernel.runtime.now;
  }

  /** PID in the node's root PID namespace. */
  get globalPid(): number {
    return this.pid.numbers[0]!;
  }

  get memoryBytes(): number {
    return this.programBytes + this.heldBytes;
  }

  set memoryBytes(bytes: number) {
    this.heldBytes = Math.max(0, bytes - this.programBytes);
  }

  get session(): Session {
    return this.group.session;
  }

  strands: Strands | undefined;

  get witness(): Witness {
    return {
      container: this.cgroup.container,
      pid: this.globalPid,
      session: this.session.id.numbers[0],
      program: this.comm,
    };
  }

  get isAlive(): boolean {
    return this.phase !== 'zombie' && this.phase !== 'dead';
  }

  /** True for PID 1 of its PID namespace. */
  get isInit(): boolean {
    return this.pid.numbers[this.pid.namespace.level] === 1;
  }

  get isHeld(): boolean {
    return this.stopped || this.isTraceStopped || this.cgroup.isFrozen;
  }

  /** The process state letter in /proc/PID/stat, such as R, S, T or Z. */
  get stateLetter(): string {
    if (!this.isAlive) return this.phase === 'zombie' ? 'Z' : 'X';
    if (this.stopped) return 'T';
    if (this.cgroup.isFrozen) return this.kernel.cgroupVersion === 2 ? 'S' : 'D';
    return this.phase === 'blocked' ? 'S' : 'R';
  }

  /** Blocks until the queue is woken. */
  waitOn(queue: WaitQueue): void {
    queue.add(this);
    this.queues.push(queue);
  }

  leaveQueues(): void {
    for (const queue of this.queues) queue.remove(this);
    this.queues.length = 0;
  }

  wakeUp(): void {
    this.kernel.scheduler.wakeProcess(this);
  }
}
