/**
 * Cooperative threads within one program, like goroutines. Each thread is a generator that makes system calls as
 * if it were alone; blocking calls are deferred until they can complete.
 *
 * A program must end its threads before it enters a long-running loop. Cloning a program (for rewind) rebuilds
 * its threads by replaying recorded system call results, and such a loop discards those results by calling
 * `sys.turn`.
 */
import {
  SysError,
  sys,
  type PollEntry,
  type Signal,
  type Sys,
  type Syscall,
} from '../../linux/kernel/index.ts';

/** Thrown into a thread that is no longer needed (`context.Canceled`). */
export class Cancelled extends Error {
  override readonly name = 'Cancelled';
}

type Outcome = { readonly value: unknown } | { readonly error: unknown };

/** The condition that a blocked thread waits for, and the system call that the thread makes afterward. */
interface Waiting {
  readonly entries: readonly PollEntry[];
  readonly untilUs?: number | undefined;
  /** Also wake the thread when any other thread ends. */
  readonly forNews?: true;
  /**
   * The system call to make for the thread when its wait ends. If there is none, the thread is resumed with
   * the descriptors that are ready.
   */
  readonly call?: Syscall | undefined;
}

export class Thread<T = unknown> {
  readonly work: Sys<T>;
  outcome: Outcome | undefined;
  waiting: Waiting | undefined;
  /** The value or error that the thread receives when it next resumes. */
  next: Outcome | undefined = { value: undefined };
  readonly ready: PollEntry[] = [];

  constructor(work: Sys<T>) {
    this.work = work;
  }

  /** Interrupts the thread with an error the next time it is scheduled. */
  cancel(why: unknown = new Cancelled()): void {
    if (!this.outcome) this.next = { error: why };
  }
}

/** Runs threads until the main (first) thread ends, and returns its result. */
export class Threads {
  private all: Thread[] = [];
  /** The signal handler. By default, a signal cancels the main thread. */
  onSignal: ((signal: Signal) => void) | undefined;

  go<T>(work: Sys<T>): Thread<T> {
    const thread = new Thread(work);
    this.all.push(thread);
    return thread;
  }

  *run<T>(first: Thread<T>): Sys<T> {
    while (!first.outcome) {
      const able = this.all.filter((thread) => thread.next);
      if (able.length === 0) yield* this.pause();
      for (const thread of able) yield* this.advance(thread);
    }
    for (const thread of this.all) yield* hangUp(thread);
    this.all = [];
    return resultOf(first);
  }

  private *advance(thread: Thread): Sys<void> {
    let input = thread.next!;
    thread.next = undefined;
    if ('error' in input) yield* hangUp(thread);
    thread.waiting = undefined;
    for (;;) {
      let step: IteratorResult<Syscall, unknown>;
      try {
        step = 'error' in input ? thread.work.throw(input.error) : thread.work.next(input.value);
      } catch (error) {
        return this.end(thread, { error });
      }
      if (step.done) return this.end(thread, { value: step.value });
      const answer = yield* this.make(thread, step.value);
      if (!answer) return;
      input = answer;
    }
  }

  private end(thread: Thread, outcome: Outcome): void {
    thread.outcome = outcome;
    this.all = this.all.filter((other) => other !== thread);
    for (const other of this.all) if (other.waiting?.forNews) other.next ??= { value: [] };
  }

  /**
   * Makes a system call on behalf of a thread, or suspends the thread until the call can be made without
   * blocking.
   */
  private *make(thread: Thread, call: Syscall): Sys<Outcome | undefined> {
    switch (call.call) {
      case 'turn':
        return { value: call.state };
      case 'read':
        thread.waiting = { entries: [{ fd: call.fd, read: true }], call };
        return undefined;
      case 'sleep':
        thread.waiting = {
          entries: [],
          untilUs: (yield* nowUs()) + call.us,
          call: { ...call, us: 0 },
        };
        return undefined;
      case 'poll': {
        const { entries, timeoutUs } = call;
        const untilUs = timeoutUs === undefined ? undefined : (yield* nowUs()) + timeoutUs;
        const isForNews = entries.length === 0 && timeoutUs === undefined;
        thread.waiting = { entries, untilUs, ...(isForNews ? { forNews: true } : {}) };
        return undefined;
      }
      case 'api': {
        if (call.over !== undefined) return yield* this.pass(call);
        const answer = yield* this.pass({ ...call, soon: true });
        if ('error' in answer) return answer;
        const { fd, status } = answer.value as { fd: number; status: number };
        if (status !== 0) return answer;
        thread.waiting = { entries: [{ fd, read: true }], call: { call: 'apihead', fd } };
        return undefined;
      }
      default:
        return yield* this.pass(call);
    }
  }

  private *pass(call: Syscall): Sys<Outcome> {
    for (;;) {
      try {
        return { value: yield call };
      } catch (error) {
        if (!(error instanceof SysError && error.errno === 'EINTR')) return { error };
        yield* this.takeSignals();
      }
    }
  }

  /** Waits until one of the threads can resume. */
  private *pause(): Sys<void> {
    const entries = this.all.flatMap((thread) => thread.waiting?.entries ?? []);
    const ends = this.all.flatMap((thread) => thread.waiting?.untilUs ?? []);
    const now = ends.length === 0 ? 0 : yield* nowUs();
    const timeout = ends.length === 0 ? undefined : Math.max(0, Math.min(...ends) - now);
    const ready = yield* sys.attempt(sys.poll(entries, timeout), 'EINTR');
    if (ready instanceof SysError) return yield* this.takeSignals();
    const after = ends.length === 0 ? 0 : yield* nowUs();
    for (const thread of this.all) yield* this.wake(thread, ready, after);
  }

  private *wake(thread: Thread, ready: readonly PollEntry[], now: number): Sys<void> {
    const { waiting } = thread;
    if (!waiting || thread.next) return;
    const own = ready.filter(({ fd, read, write }) =>
      waiting.entries.some(
        (entry) => entry.fd === fd && ((entry.read && read) || (entry.write && write)),
      ),
    );
    const isOver = waiting.untilUs !== undefined && waiting.untilUs <= now;
    if (own.length === 0 && !isOver) return;
    thread.next = waiting.call ? yield* this.pass(waiting.call) : { value: own };
  }

  private *takeSignals(): Sys<void> {
    for (const signal of yield* sys.sigpending()) {
      if (this.onSignal) this.onSignal(signal);
      else this.all[0]?.cancel();
    }
  }
}

function* nowUs(): Sys<number> {
  return (yield* sys.clock()).monotonicUs;
}

/** Closes the request whose response a thread is waiting for. */
function* hangUp({ waiting }: Thread): Sys<void> {
  if (waiting?.call?.call === 'apihead') yield* sys.attempt(sys.close(waiting.call.fd));
}

function resultOf<T>({ outcome }: Thread<T>): T {
  if (outcome && 'error' in outcome) throw outcome.error;
  return outcome?.value as T;
}

/** Waits for a thread to end, then returns its result or rethrows its error. */
export function* join<T>(thread: Thread<T>): Sys<T> {
  while (!thread.outcome) yield* sys.poll([]);
  return resultOf(thread);
}

/**
 * A group of threads working on one task (`errgroup.Group`). The first error becomes the group's error. With
 * `isBound`, it also cancels the other threads.
 */
export class Group {
  private readonly threads: Threads;
  private readonly isBound: boolean;
  private readonly members: Thread[] = [];
  private failure: { readonly error: unknown } | undefined;

  constructor(threads: Threads, isBound = true) {
    this.threads = threads;
    this.isBound = isBound;
  }

  go(work: Sys<unknown>): void {
    this.members.push(this.threads.go(this.watched(work)));
  }

  private *watched(work: Sys<unknown>): Sys<void> {
    try {
      yield* work;
    } catch (error) {
      if (this.failure) return;
      this.failure = { error };
      if (this.isBound) this.cancel();
    }
  }

  private cancel(): void {
    for (const member of this.members) member.cancel();
  }

  *wait(): Sys<void> {
    try {
      yield* this.ended();
    } catch (error) {
      // The thread that was waiting for the group was itself canceled.
      this.failure ??= { error };
      this.cancel();
      yield* this.ended();
    }
    if (this.failure) throw this.failure.error;
  }

  private *ended(): Sys<void> {
    while (this.members.some((member) => !member.outcome)) yield* sys.poll([]);
  }
}

/** Runs work that may start threads. On ^C it throws `Cancelled`, unless the work handles signals itself. */
export function* withThreads<T>(work: (threads: Threads) => Sys<T>): Sys<T> {
  const threads = new Threads();
  const int = yield* sys.sigaction('INT', 'catch');
  const term = yield* sys.sigaction('TERM', 'catch');
  try {
    return yield* threads.run(threads.go(work(threads)));
  } finally {
    yield* sys.sigaction('INT', int);
    yield* sys.sigaction('TERM', term);
  }
}
