/**
 * The scheduler of Python's threads, which share one process of the kernel. With several threads, every blocking
 * call waits in `poll`, and threads take turns there and after the GIL's switch interval.
 *
 * A checkpoint can't hold generators. It is therefore made only when each thread is between two instructions or in
 * a `REPEATABLE` built-in, and the generators are then recreated from that state, in the original as in a clone.
 */
import { assert } from '../../lib/base/index.ts';
import {
  SysError,
  mayBlock,
  onDeepStack,
  polled,
  pollingCall,
  sys,
  withStrand,
  type PollEntry,
  type Sys,
  type Syscall,
} from '../../linux/kernel/index.ts';
import { setRunning } from './asking.ts';
import { invoke } from './calling.ts';
import { heapSize } from './heap-size.ts';
import { strandFor } from './strands.ts';
import { SLICES_PER_TURN, type Thread, type Wait } from './thread.ts';
import { Raised, type Value } from './values.ts';
import type { Vm } from './vm.ts';

type Step = IteratorResult<Syscall, unknown>;
type Stepping = Generator<Syscall, Step, unknown>;
/** Wraps the main thread's code in what follows it, such as exit handlers. */
type Main<T> = (code: Sys<unknown>) => Sys<T>;

interface Runner {
  /** Undefined while a recreated built-in is still in progress. */
  run: Sys<unknown> | undefined;
  /** That built-in, or a system call that was rewritten to wait in `poll`. */
  call?: Sys<unknown> | undefined;
  /** A condition that also ends the wait, such as a free lock. */
  until?: (() => boolean) | undefined;
}

/** Runs the main thread to its end, and the others beside it. `code` is that of `vm.thread`. */
export function schedule<T>(vm: Vm, main: Main<T>, code: Sys<unknown>): Sys<T> {
  return new Scheduler(vm, main, code).run() as Sys<T>;
}

class Scheduler {
  private readonly vm: Vm;
  private readonly main: Main<unknown>;
  private readonly runners = new Map<Thread, Runner>();
  private current: Runner;

  constructor(vm: Vm, main: Main<unknown>, code: Sys<unknown>) {
    this.vm = vm;
    this.main = main;
    this.current = { run: this.rooted(vm.thread, code) };
    this.runners.set(vm.thread, this.current);
  }

  *run(): Sys<unknown> {
    const { vm } = this;
    this.recreate();
    for (let step = this.resume(undefined); ;) {
      if (step.done === true) {
        if (vm.thread === vm.threads[0]) return step.value;
        const at = vm.threads.indexOf(vm.thread);
        vm.threads.splice(at, 1);
        this.runners.delete(vm.thread);
        step = yield* this.nextTurn(at);
        continue;
      }
      const request = step.value;
      if (request.call === 'checkpoint') step = yield* this.checkpoint();
      else if (vm.threads.length === 1 && !vm.waitsFor && !vm.thread.call)
        step = yield* this.perform(request);
      else if (request.call === 'poll') step = yield* this.wait(request);
      else if (request.call === 'work') step = yield* this.work(request);
      else if (mayBlock(request)) step = (this.current.call = pollingCall(request)).next();
      else step = yield* this.perform(request);
    }
  }

  private rooted(thread: Thread, code: Sys<unknown>): Sys<unknown> {
    return onDeepStack(thread === this.vm.threads[0] ? this.main(code) : code);
  }

  private *perform(request: Syscall): Stepping {
    const { call } = request;
    let value: unknown;
    try {
      value = yield withStrand(request, strandFor(this.vm, call));
    } catch (error) {
      const { thread } = this.vm;
      if (error instanceof SysError && error.errno !== 'EINTR')
        thread.call?.results.push({ call, errno: error.errno });
      else thread.call = undefined;
      return this.resume(error, true);
    }
    this.vm.thread.call?.results.push({ call, value });
    return this.resume(value);
  }

  /** Hands the outcome of a system call to the current thread, and returns its next step. */
  private resume(outcome: unknown, hasFailed = false): Step {
    const { current, vm } = this;
    const { call, run } = current;
    if (!call) return hasFailed ? run!.throw(outcome) : run!.next(outcome);
    let result: unknown;
    let isError = false;
    try {
      const step = hasFailed ? call.throw(outcome) : call.next(outcome);
      if (step.done !== true) return step;
      result = step.value;
    } catch (error) {
      [result, isError] = [error, true];
    }
    current.call = undefined;
    if (run) return this.resume(result, isError);
    current.run = this.rooted(vm.thread, vm.run(0, settled(result, isError), vm.frame));
    return current.run.next();
  }

  private *work(request: Syscall): Stepping {
    const { vm } = this;
    const main = vm.threads[0]!;
    vm.thread.call = undefined;
    if ((yield request) === true) main.isInterrupted = true;
    if (++vm.turnSlices < SLICES_PER_TURN && !main.isInterrupted) return this.resume(false);
    vm.thread.isBetweenInstructions = vm.isPausing;
    vm.isPausing = false;
    return yield* this.nextTurn(vm.threads.indexOf(vm.thread) + 1);
  }

  private *wait(request: Wait['request']): Stepping {
    const { vm } = this;
    const { timeoutUs = Infinity } = request;
    strandFor(vm, 'poll');
    this.current.until = vm.waitsFor;
    vm.waitsFor = undefined;
    const isTimed = timeoutUs > 0 && timeoutUs < Infinity;
    const deadline = isTimed ? (yield* sys.clock()).monotonicUs + timeoutUs : timeoutUs;
    vm.thread.wait = { request, deadline: timeoutUs < 0 ? Infinity : deadline };
    return yield* this.nextTurn(vm.threads.indexOf(vm.thread) + 1);
  }

  /** Continues with the next thread that is ready. A new round starts with the thread at `first`. */
  private *nextTurn(first: number): Stepping {
    const { vm } = this;
    while (vm.round.length === 0) {
      const order = [...vm.threads.slice(first), ...vm.threads.slice(0, first)];
      yield* this.endWaits(order);
      vm.round = order.filter(({ isReady }) => isReady);
    }
    const thread = vm.round.shift()!;
    vm.switchTo(thread);
    const { target, wait, isInterrupted } = thread;
    thread.target = thread.wait = undefined;
    thread.isInterrupted = thread.isBetweenInstructions = false;
    if (target) {
      const code = vm.enter(() => invoke(vm, ...target));
      this.runners.set(thread, { run: this.rooted(thread, code) });
    }
    this.current = this.runners.get(thread)!;
    if (!wait) return this.resume(isInterrupted);
    if (isInterrupted) {
      thread.call = undefined;
      return this.resume(new SysError('EINTR'), true);
    }
    thread.call?.results.push({ call: 'poll', value: wait.found });
    return this.resume(wait.found);
  }

  /** Polls for all waiting threads at once. It blocks only if none is ready. */
  private *endWaits(threads: readonly Thread[]): Sys<void> {
    const waits: Wait[] = [];
    const entries: PollEntry[] = [];
    let first = Infinity;
    for (const thread of threads) {
      const { wait } = thread;
      if (!wait || wait.found) continue;
      if (thread.isInterrupted || this.runners.get(thread)!.until?.() === true) wait.found = [];
      else {
        waits.push(wait);
        entries.push(...wait.request.entries);
        first = Math.min(first, wait.deadline);
      }
    }
    const hasTimer = waits.some(({ deadline }) => deadline > 0 && deadline < Infinity);
    let now = hasTimer ? (yield* sys.clock()).monotonicUs : 0;
    const left = waits.length < threads.length ? 0 : Math.max(0, first - now);
    const result =
      left === 0 && entries.length === 0
        ? []
        : yield* sys.attempt(sys.poll(entries, left === Infinity ? undefined : left), 'EINTR');
    if (result instanceof SysError) {
      this.vm.threads[0]!.isInterrupted = true;
      return;
    }
    if (result.length === 0) now += left;
    for (const wait of waits) {
      const found = eventsFor(wait.request.entries, result);
      if (found.length > 0 || wait.deadline <= now) wait.found = found;
    }
  }

  private *checkpoint(): Stepping {
    const { vm } = this;
    const others = vm.threads.filter((each) => each !== vm.thread && !each.target);
    if (
      others.every((each) => this.isAtRest(each)) &&
      others.every((each) => !each.wait || this.repeated(each))
    ) {
      yield* vm.pace.keep(vm, () => heapSize(vm));
      this.recreate();
    }
    return this.resume(undefined);
  }

  private isAtRest(thread: Thread): boolean {
    if (thread.isNested || thread.isInterrupted) return false;
    if (!thread.wait) return thread.isBetweenInstructions;
    // Repeating an `acquire` whose lock is free would take the lock.
    return thread.call !== undefined && this.runners.get(thread)!.until?.() !== true;
  }

  /** Makes new generators for the threads that aren't running. */
  private recreate(): void {
    const { vm } = this;
    for (const thread of vm.threads) {
      if (thread === vm.thread || thread.target) continue;
      const runner = thread.wait ? this.repeated(thread) : { run: this.rooted(thread, vm.run(0)) };
      assert(runner !== undefined, 'a built-in that was repeated once can be repeated again');
      this.runners.set(thread, runner);
    }
  }

  /** Repeats a thread's built-in up to its current wait. Fails if another thread has changed its inputs. */
  private repeated(thread: Thread): Runner | undefined {
    const { vm } = this;
    const { run, args, named, results } = thread.call!;
    setRunning(vm);
    try {
      const call = polled(onDeepStack(run(vm, args, named) as Sys<Value>));
      let step = call.next();
      const isSame = results.every(({ call: name, value, errno }) => {
        if (step.done === true || step.value.call !== name) return false;
        if (name === 'poll') vm.waitsFor = undefined;
        step = errno ? call.throw(new SysError(errno)) : call.next(value);
        return true;
      });
      const asked = isSame && step.done !== true && step.value.call === 'poll' && step.value;
      if (JSON.stringify(asked) === JSON.stringify(thread.wait!.request))
        return { run: undefined, call, until: vm.waitsFor };
    } catch (error) {
      if (!(error instanceof Raised || error instanceof SysError)) throw error;
    } finally {
      vm.waitsFor = undefined;
    }
    thread.call = undefined;
    return undefined;
  }
}

function* settled(outcome: unknown, isError: boolean): Sys<Value> {
  if (isError) throw outcome;
  return outcome as Value;
}

function eventsFor(entries: readonly PollEntry[], events: readonly PollEntry[]): PollEntry[] {
  const found: PollEntry[] = [];
  for (const { fd, read = false, write = false } of entries) {
    const canRead = read && events.some((each) => each.fd === fd && each.read);
    const canWrite = write && events.some((each) => each.fd === fd && each.write);
    if (canRead || canWrite) found.push({ fd, read: canRead, write: canWrite });
  }
  return found;
}
