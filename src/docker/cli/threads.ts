/**
 * Work that goes on side by side in one program, as goroutines do. Each thread is a generator that makes its
 * calls as if it were alone; those that would wait are made when they can be done. A program that runs for long
 * leaves its threads first: what a loop of `turn` forgets belongs to all of them.
 */
import {
  SysError,
  sys,
  type PollEntry,
  type Signal,
  type Sys,
  type Syscall,
} from '../../linux/kernel';

/** Thrown into a thread that nobody needs any more (`context.Canceled`). */
export class Cancelled extends Error {
  override readonly name = 'Cancelled';
}

type Outcome = { readonly value: unknown } | { readonly error: unknown };

/** Until when a thread does nothing, and what it does then. */
interface Waiting {
  readonly entries: readonly PollEntry[];
  readonly untilUs?: number | undefined;
  /** Also until another thread has ended. */
  readonly forNews?: true;
  /** Made when it is over; without one the thread is told which descriptors are ready. */
  readonly call?: Syscall | undefined;
}

export class Thread<T = unknown> {
  outcome: Outcome | undefined;
  waiting: Waiting | undefined;
  /** With what it goes on. */
  next: Outcome | undefined = { value: undefined };
  readonly ready: PollEntry[] = [];

  constructor(readonly work: Sys<T>) {}

  /** Ends what it does now with an error, as soon as it has a turn. */
  cancel(why: unknown = new Cancelled()): void {
    if (!this.outcome) this.next = { error: why };
  }
}

/** Runs threads until the first of them ends, and answers what that one does. */
export class Threads {
  private all: Thread[] = [];
  /** What a signal does; it cancels the first thread unless somebody else wants it. */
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

  /** Makes a call, or has the thread wait until it can be made. */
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

  /** Until one of the threads can go on. */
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

/** Gives up the exchange whose answer a thread waits for. */
function* hangUp({ waiting }: Thread): Sys<void> {
  if (waiting?.call?.call === 'apihead') yield* sys.attempt(sys.close(waiting.call.fd));
}

function resultOf<T>({ outcome }: Thread<T>): T {
  if (outcome && 'error' in outcome) throw outcome.error;
  return outcome?.value as T;
}

/** Waits for the end of a thread, and answers or throws as it did. */
export function* join<T>(thread: Thread<T>): Sys<T> {
  while (!thread.outcome) yield* sys.poll([]);
  return resultOf(thread);
}

/**
 * Threads with one aim (`errgroup.Group`): the first error is that of all. With `isBound` it ends the others, too.
 */
export class Group {
  private readonly members: Thread[] = [];
  private failure: { readonly error: unknown } | undefined;

  constructor(
    private readonly threads: Threads,
    private readonly isBound = true,
  ) {}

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
      // Whoever waits is itself no longer needed.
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

/** Runs work that may begin threads. Of ^C it ends with `Cancelled`, unless it takes signals itself. */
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
