/**
 * Runs processes in virtual time. A system call takes effect only after the CPU time that it costs has
 * elapsed. A call that must block registers on wait queues or a timer and is retried when woken. The run
 * queue (run-queue.ts) decides how long that CPU time takes.
 *
 * Unlike in Linux, keystrokes are handled without time passing (see `beginTyping`), so you can type into a paused
 * node.
 */
import { refuseAllocation } from './oom.ts';
import { OverLimit, assert, noteFault, type Wakeable } from '../../lib/base/index.ts';
import { notePause, noteProgress, withSurcharge } from './busy-loops.ts';
import { callCost } from './costs.ts';
import type { Step } from './continuation.ts';
import { dispatch } from './dispatch.ts';
import { errnoText } from './errno-text.ts';
import { noteFailedCall, noteNextCall } from './evidence.ts';
import { Unanswered } from './files/remote-calls.ts';
import type { Kernel } from './kernel.ts';
import { ListenerFault, type Process } from './process.ts';
import { RunQueue } from './run-queue.ts';
import { slowReader } from './slow-reader.ts';
import { SysError, type Syscall } from './syscalls.ts';
import { BLOCKED } from './waiting.ts';
import { noteCall, recordEvent } from './commands.ts';

/**
 * Number of system calls that may run without virtual time passing after one keystroke, shared by all
 * processes.
 */
const TYPED_CALLS = 2000;
/**
 * Livelock limit: a process that runs this often without virtual time advancing is being woken in an endless
 * loop.
 */
const TURNS_AT_ONE_INSTANT = 50_000;
/**
 * A reader woken by a write runs when the writer blocks or exits, or after this delay. Otherwise many small
 * writes would each be read separately. A wakeup takes about this long on a real CPU.
 */
const WAKING_US = 100;
const WRITES: ReadonlySet<string> = new Set(['write', 'copy']);
/**
 * The system calls that end the instant response to a keystroke. After a keystroke, calls take no virtual time
 * until a process makes one of these, which wait for something or start a program.
 */
const NOT_TYPED: ReadonlySet<Syscall['call']> = new Set<Syscall['call']>([
  'spawn',
  'exec',
  'sleep',
  'awaitchange',
  'api',
  'apihead',
  'apis',
  'chaos',
  'compute',
  'service',
  'connect',
  'resolve',
  'ping',
  'captured',
  'accept',
]);

export class Scheduler implements Wakeable {
  private readonly kernel: Kernel;
  /**
   * A simulator bug that occurs while running a process doesn't fail the Engine API request that started the
   * process, because the process may outlive that request.
   */
  readonly answersForItself = true;
  /** Processes woken by the keystroke being handled. */
  private typed: Process[] = [];
  private isTyping = false;
  private typedCallsLeft = 0;
  /** The process whose system call is executing. */
  current: Process | undefined;
  /** The current process, if the system call it is executing is a write. */
  private writer: Process | undefined;
  callsDone = 0;
  readonly queue: RunQueue;

  constructor(kernel: Kernel, processors: number) {
    this.kernel = kernel;
    this.queue = new RunQueue(kernel, processors);
  }

  wake(tag: string, data: unknown): void {
    if (tag === 'alarm') {
      this.kernel.signalling.send(data as Process, 'ALRM');
      return;
    }
    const process = data as Process;
    process.timer = undefined;
    if (tag === 'deadline') this.wakeProcess(process);
    else this.turn(process);
  }

  /** Schedules a new process to run for the first time, after charging it `costUs` of CPU time. */
  begin(process: Process, costUs: number): void {
    process.phase = 'starting';
    this.queue.run(process, costUs);
  }

  wakeProcess(process: Process): void {
    if (process.phase !== 'blocked') return;
    process.leaveQueues();
    this.kernel.runtime.cancelTimer(process.timer);
    process.phase = 'woken';
    if (this.isTyping && !process.isHeld) {
      process.timer = undefined;
      this.typed.push(process);
      return;
    }
    const { writer } = this;
    if (writer) writer.readers.push(process);
    process.timer = this.kernel.runtime.setTimer(writer ? WAKING_US : 0, this, 'turn', process);
  }

  /** Runs the readers that a writer woke, now that the writer has stopped writing. */
  private letReadersRun(writer: Process): void {
    const { readers } = writer;
    if (readers.length === 0) return;
    writer.readers = [];
    for (const reader of readers) {
      if (reader.phase !== 'woken' || !reader.timer) continue;
      this.kernel.runtime.cancelTimer(reader.timer);
      reader.timer = this.kernel.runtime.setTimer(0, this, 'turn', reader);
    }
  }

  /** Sets a deadline for the call the process is blocked in. */
  setDeadline(process: Process, at: number): void {
    const { runtime } = this.kernel;
    process.timer = runtime.setTimer(at - runtime.now, this, 'deadline', process);
  }

  /** Lets a process run again after being stopped or frozen. */
  release(process: Process): void {
    if (process.isHeld || !process.isAlive) return;
    if (process.turnHeld) {
      process.turnHeld = false;
      process.timer = this.kernel.runtime.setTimer(0, this, 'turn', process);
    } else {
      this.wakeProcess(process);
    }
  }

  /** Removes a process that will never run again. */
  retire(process: Process): void {
    this.queue.leave(process);
    process.leaveQueues();
    this.kernel.runtime.cancelTimer(process.timer);
    this.kernel.runtime.cancelTimer(process.alarm?.timer);
    process.timer = undefined;
    process.turnHeld = false;
    this.letReadersRun(process);
  }

  /**
   * Starts handling a keystroke: processes woken from now on are collected, and `endTyping` runs them. If a
   * process is already running, returns false instead; scheduling then proceeds normally and `endTyping` is
   * not needed.
   */
  beginTyping(): boolean {
    if (this.isTyping || this.current) return false;
    this.isTyping = true;
    this.typedCallsLeft = TYPED_CALLS;
    return true;
  }

  endTyping(): void {
    for (let next = this.typed.shift(); next; next = this.typed.shift()) this.runTyped(next);
    this.isTyping = false;
  }

  private runTyped(process: Process): void {
    if (process.phase !== 'woken') return;
    process.graceCalls = this.typedCallsLeft;
    this.turn(process);
    this.typedCallsLeft = Math.min(this.typedCallsLeft, process.graceCalls);
    process.graceCalls = 0;
  }

  /**
   * Runs a process that was woken or whose charged CPU time has elapsed: executes its pending system call,
   * and any further calls that it can make immediately.
   */
  private turn(process: Process): void {
    if (!process.isAlive) return;
    if (process.isHeld) {
      process.turnHeld = true;
      process.busySince = undefined;
      return this.queue.leave(process);
    }
    if (process.owedUs > 0) return this.queue.run(process, Math.ceil(process.owedUs));
    const before = this.current;
    const { runtime } = this.kernel;
    const { cause } = runtime;
    this.current = process;
    runtime.cause = process.cause ?? cause;
    try {
      this.countTurn(process);
      while (this.callOnce(process));
    } catch (thrown) {
      this.endByFault(process, thrown);
    } finally {
      this.current = before;
      runtime.cause = cause;
    }
  }

  private countTurn(process: Process): void {
    const { now } = this.kernel.runtime;
    if (process.turnAt !== now) process.turnsAtInstant = 0;
    process.turnAt = now;
    assert(++process.turnsAtInstant < TURNS_AT_ONE_INSTANT, 'it lets no time pass');
  }

  /** Executes one system call. Returns true if the process may make its next call immediately. */
  private callOnce(process: Process): boolean {
    const { request } = process;
    if (!request) {
      this.proceed(process, undefined, undefined);
    } else {
      this.callsDone++;
      let value: unknown;
      let error: SysError | undefined;
      // Discard any disk work done by the Docker daemon, which accounts for that work separately.
      this.kernel.disk.takeWork();
      try {
        this.writer = WRITES.has(request.call) ? process : undefined;
        value = dispatch(this.kernel, process, request);
      } catch (thrown) {
        if (thrown instanceof Unanswered) value = BLOCKED;
        else if (thrown instanceof SysError) error = thrown;
        else throw thrown;
      } finally {
        this.writer = undefined;
      }
      if (process.command && value !== BLOCKED && (!error || request.call === 'resolve'))
        noteCall(process, request, value);
      // The system call may have killed the process, or replaced its program through exec.
      if (!process.isAlive || process.request !== request) {
        if (request.call === 'exec') process.tracedBy?.done(process, request, 0);
        return false;
      }
      if (value === BLOCKED) {
        process.tracedBy?.waits(process, request);
        if (!this.block(process)) return false;
        error = new SysError('EINTR', process.interrupt);
        process.interrupt = undefined;
      }
      if (error) noteFailedCall(process, request, error.errno);
      else if (process.miss) noteNextCall(process, request);
      if (!error) noteProgress(process, request, value);
      process.tracedBy?.done(process, request, value, error?.errno);
      this.kernel.dropPending(process);
      process.progress = {};
      this.proceed(process, value, error);
    }
    return process.isAlive && process.phase === 'charged' && !process.timer && process.owedUs === 0;
  }

  /**
   * Blocks the process and returns false. If a caught signal interrupts the system call right away, returns
   * true instead.
   */
  private block(process: Process): boolean {
    if (process.interrupt && !process.progress.asked) {
      process.leaveQueues();
      this.kernel.runtime.cancelTimer(process.timer);
      process.timer = undefined;
      return true;
    }
    process.phase = 'blocked';
    notePause(process);
    this.queue.leave(process);
    this.letReadersRun(process);
    return false;
  }

  /** Fails a blocked call with EINTR when a caught signal arrives. */
  interrupt(process: Process): void {
    if (process.phase === 'blocked') this.wakeProcess(process);
  }

  /** Resumes the program with a system call's result, and charges the CPU time for its next call. */
  private proceed(process: Process, value: unknown, error: SysError | undefined): void {
    const { continuation } = process;
    let step: Step;
    try {
      if (!process.request) step = continuation.start();
      else step = error ? continuation.fail(error) : continuation.resume(value);
      while (step.done !== true) {
        if (step.value.call === 'record') recordEvent(process, step.value.event);
        else if (step.value.call === 'evidence') this.kernel.witness(process, step.value.fact);
        else break;
        step = continuation.resume(undefined);
      }
    } catch (thrown) {
      this.endByError(process, thrown);
      return;
    }
    if (step.done === true) this.kernel.lifecycle.programEnded(process, step.value & 255);
    else this.issue(process, step.value);
  }

  private issue(process: Process, request: Syscall): void {
    process.request = request;
    process.phase = 'charged';
    const work = this.kernel.disk.takeWork();
    const reader = request.call === 'write' ? slowReader(process, request.fd) : undefined;
    const cost = work + callCost(request, reader);
    if (process.graceCalls > 0 && !process.tracedBy && !NOT_TYPED.has(request.call)) {
      process.graceCalls--;
      process.cpuUs += cost;
      process.timer = undefined;
      return;
    }
    process.graceCalls = 0;
    this.queue.run(process, withSurcharge(process, request, cost, this.kernel.runtime.now));
  }

  /**
   * Handles a simulator bug in a program or one of its calls: the process dies as if it had crashed, and the
   * node keeps running. The error is rethrown if the node cannot continue: the process is PID 1, or its exit
   * listener failed.
   */
  private endByFault(process: Process, thrown: unknown): void {
    const isFirst = process === this.kernel.namespaces.pid.init;
    if (thrown instanceof ListenerFault || !process.isAlive || isFirst) throw thrown;
    const where = `${process.comm} (pid ${process.globalPid})`;
    const { message } = noteFault(this.kernel.runtime, 'program', where, thrown);
    const text = `${process.comm}: terminated by an internal Drydock error: ${message}\n`;
    this.kernel.complain(process, text);
    this.kernel.lifecycle.exit(process, { termSignal: 'ABRT', isFault: true });
  }

  /**
   * Handles a system call error that the program did not catch. The real program would have printed it and
   * exited.
   */
  private endByError(process: Process, thrown: unknown): void {
    if (thrown instanceof OverLimit) return refuseAllocation(this.kernel, process, thrown);
    if (!(thrown instanceof SysError)) throw thrown;
    if (thrown.errno === 'EINTR' && thrown.signal && thrown.signal !== 'CHLD') {
      this.kernel.lifecycle.exit(process, { termSignal: thrown.signal });
      return;
    }
    if (process.miss?.errno === thrown.errno) this.kernel.witness(process, process.miss);
    const path = thrown.failed ? `${thrown.failed.path}: ` : '';
    this.kernel.complain(process, `${process.comm}: ${path}${errnoText(thrown.errno)}\n`);
    this.kernel.lifecycle.exit(process, { exitCode: 1 });
  }
}
