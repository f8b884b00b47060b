/**
 * ptrace(2) as far as strace needs it: a tracer is told of each system call of the processes that it has
 * seized, and they stand still until it asks for more. Models `kernel/ptrace.c` with PTRACE_SEIZE.
 *
 * Knowingly different: a tracer only looks, and a call that need not wait is told once, when it is done.
 */
import { capable } from './capabilities';
import type { Kernel } from './kernel';
import type { ExitStatus, Process } from './process';
import { SysError, type Errno, type Signal, type Syscall } from './syscalls';
import { WaitQueue } from './wait-queue';
import { waitOn } from './waiting';

type Call<K extends Syscall['call']> = Extract<Syscall, { call: K }>;

type Happening =
  | { readonly kind: 'waits'; readonly request: Syscall }
  | {
      readonly kind: 'done';
      readonly request: Syscall;
      readonly value: unknown;
      readonly errno: Errno | undefined;
    }
  | { readonly kind: 'signal'; readonly signal: Signal }
  | { readonly kind: 'ended'; readonly status: ExitStatus };

/** `pid` is the number that the tracer sees; `cpuUs` what the process has used so far. */
export type TraceEvent = Happening & { readonly pid: number; readonly cpuUs: number };

/** Calls that keep the simulation's own books: Linux has nothing like them. */
const UNSEEN: ReadonlySet<Syscall['call']> = new Set([
  'checkpoint',
  'turn',
  'work',
  'compute',
  'sigpending',
  'clock',
] as const);

export class Tracing {
  readonly waitQueue = new WaitQueue();
  readonly tracees = new Set<Process>();
  private events: TraceEvent[] = [];
  /** Whose waiting has been told. */
  private readonly waiting = new Set<Process>();

  constructor(
    private readonly tracer: Process,
    /** Children are seized at their birth. */
    readonly follows: boolean,
  ) {}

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

  private tell(process: Process, happening: Happening): void {
    const pid = process.pid.in(this.tracer.pid.namespace);
    this.events.push({ ...happening, pid, cpuUs: process.cpuUs });
    this.waitQueue.wakeAll();
  }

  /** What has happened since it was last asked; where nothing has, all go on. */
  take(): readonly TraceEvent[] {
    const { events } = this;
    this.events = [];
    if (events.length === 0) this.letRun();
    return events;
  }

  /** The tracer has ended. */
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
  // Who traces is not traced: two of them would wait for each other.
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
