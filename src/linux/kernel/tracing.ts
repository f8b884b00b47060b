/**
 * The subset of ptrace(2) that strace needs. A tracer is notified of each system call of the processes it has
 * attached to, and they stay stopped until it asks for the next event. Models `kernel/ptrace.c` with
 * PTRACE_SEIZE.
 *
 * Known differences: a tracer can only observe, and a call that does not block is reported once, on
 * completion.
 */
import { capable } from './capabilities.ts';
import type { Kernel } from './kernel.ts';
import type { ExitStatus, Process } from './process.ts';
import { SysError, type Errno, type Signal, type Syscall } from './syscalls.ts';
import { WaitQueue } from './wait-queue.ts';
import { waitOn } from './waiting.ts';

type Call<K extends Syscall['call']> = Extract<Syscall, { call: K }>;

type TracedAction =
  | { readonly kind: 'waits'; readonly request: Syscall }
  | {
      readonly kind: 'done';
      readonly request: Syscall;
      readonly value: unknown;
      readonly errno: Errno | undefined;
    }
  | { readonly kind: 'signal'; readonly signal: Signal }
  | { readonly kind: 'ended'; readonly status: ExitStatus };

/** `pid` is the PID as the tracer sees it; `cpuUs` is the process's CPU time so far. */
export type TraceEvent = TracedAction & { readonly pid: number; readonly cpuUs: number };

/** The simulator's own bookkeeping calls, which have no Linux equivalent. */
const UNSEEN: ReadonlySet<Syscall['call']> = new Set([
  'checkpoint',
  'turn',
  'work',
  'compute',
  'sigpending',
  'clock',
] as const);

export class Tracing {
  private readonly tracer: Process;
  /** Whether new child processes are traced too, as with `strace -f`. */
  readonly follows: boolean;
  readonly waitQueue = new WaitQueue();
  readonly tracees = new Set<Process>();
  private events: TraceEvent[] = [];
  /** Tracees whose blocked system call has already been reported to the tracer. */
  private readonly waiting = new Set<Process>();

  constructor(tracer: Process, follows: boolean) {
    this.tracer = tracer;
    this.follows = follows;
  }

  seize(process: Process): void {
    process.tracedBy = this;
    this.tracees.add(process);
    if (process.phase === 'blocked' && process.request) this.waits(process, process.request);
  }

  waits(process: Process, request: Syscall): void {
    if (UNSEEN.has(request.call) || this.waiting.has(process)) return;
    this.waiting.add(process);
    this.tell(process, { kind: 'waits', request });
  }

  done(process: Process, request: Syscall, value: unknown, errno?: Errno): void {
    if (UNSEEN.has(request.call)) return;
    this.waiting.delete(process);
    process.isTraceStopped = true;
    this.tell(process, { kind: 'done', request, value, errno });
  }

  signalled(process: Process, signal: Signal): void {
    this.tell(process, { kind: 'signal', signal });
  }

  ended(process: Process, status: ExitStatus): void {
    this.tell(process, { kind: 'ended', status });
    this.tracees.delete(process);
    this.waiting.delete(process);
    process.tracedBy = undefined;
  }

  private tell(process: Process, action: TracedAction): void {
    const pid = process.pid.in(this.tracer.pid.namespace);
    this.events.push({ ...action, pid, cpuUs: process.cpuUs });
    this.waitQueue.wakeAll();
  }

  /** Returns the trace events recorded since the last call. If there are none, resumes all traced processes. */
  take(): readonly TraceEvent[] {
    const { events } = this;
    this.events = [];
    if (events.length === 0) this.letRun();
    return events;
  }

  /** Called when the tracer exits. */
  detach(): void {
    for (const tracee of this.tracees) tracee.tracedBy = undefined;
    this.letRun();
    this.tracees.clear();
  }

  private letRun(): void {
    for (const tracee of this.tracees) {
      if (!tracee.isTraceStopped) continue;
      tracee.isTraceStopped = false;
      tracee.kernel.scheduler.release(tracee);
    }
  }
}

export function ptrace(kernel: Kernel, process: Process, call: Call<'ptrace'>): void {
  const target = kernel.visibleProcess(process, call.pid);
  const isOwn = target.credentials.uid === process.credentials.uid;
  const isAllowed = isOwn || capable(process.credentials, 'SYS_PTRACE');
  // Reject a target that is already traced or is itself a tracer. Two tracers could deadlock on each other.
  const isTaken = target.tracedBy !== undefined || target.tracing !== undefined;
  if (!isAllowed || isTaken || target === process || !target.isAlive) throw new SysError('EPERM');
  process.tracing ??= new Tracing(process, call.follows);
  process.tracing.seize(target);
}

export function traced(_kernel: Kernel, process: Process): unknown {
  const { tracing } = process;
  const events = tracing?.take() ?? [];
  if (events.length > 0) return events;
  if (!tracing || tracing.tracees.size === 0) throw new SysError('ECHILD');
  return waitOn(process, tracing.waitQueue);
}
