/**
 * Coroutines, with which one server process overlaps requests. A coroutine is an ordinary generator, which is
 * suspended wherever it would block. Like a process, it keeps a journal of its system calls, so the server can
 * checkpoint at any time.
 */
import { SysError, polled, sys, withStrand } from '../../linux/kernel/index.ts';
import type { Errno, PollEntry, Sys } from '../../linux/kernel/index.ts';

/** An unused connection to an upstream server, kept for a later request. */
export interface IdleConnection {
  readonly fd: number;
  readonly pool: string;
  readonly peer: string;
  /** When the server closes it, on the monotonic clock. */
  readonly untilUs: number;
}

/** The data that a server's requests share. It must be replaced, never changed, if a handler can wait. */
export interface Memory<Value = unknown> {
  value: Value;
  idle?: readonly IdleConnection[] | undefined;
  /** Set by a handler that wants its waits to fail with EINTR once its client has left. Not shared. */
  endsWithClient?: boolean;
}

interface Shared {
  memory?: unknown;
  idle?: Memory['idle'];
}

export interface Outcome {
  readonly value?: unknown;
  readonly errno?: Errno | undefined;
}

/** The outcome of a system call, the shared data at that time, and the calls before it. */
interface Journal extends Outcome, Readonly<Shared> {
  readonly before: Journal | undefined;
}

/** A suspended coroutine, as frozen data. */
export interface Suspended {
  readonly journal: Journal;
  readonly entries: readonly PollEntry[];
  /** When the poll times out, on the monotonic clock. */
  readonly untilUs: number;
  readonly endsWithClient: boolean;
}

export class Coroutine<Result> {
  private readonly memory: Memory = { value: undefined, idle: undefined, endsWithClient: false };
  private readonly work: Sys<Result>;
  private journal: Journal | undefined;

  constructor(start: (memory: Memory) => Sys<Result>, from?: Suspended) {
    this.work = polled(start(this.memory));
    const entries: Journal[] = [];
    for (let entry = from?.journal; entry; entry = entry.before) entries.push(entry);
    for (const entry of entries.reverse()) this.step(entry);
  }

  private step(entry: Journal) {
    this.journal = entry;
    this.memory.value = entry.memory;
    this.memory.idle = entry.idle;
    return entry.errno ? this.work.throw(new SysError(entry.errno)) : this.work.next(entry.value);
  }

  /** Starts the coroutine, or continues it with the outcome of its poll, until it returns or polls again. */
  *run(
    server: Shared & { isSignaled?: boolean },
    strand: number,
    { value, errno }: Outcome = {},
  ): Sys<{ result: Result } | Suspended> {
    for (;;) {
      const journal = {
        value,
        errno,
        memory: server.memory,
        idle: server.idle,
        before: this.journal,
      };
      const step = this.step(journal);
      server.memory = this.memory.value;
      server.idle = this.memory.idle;
      if (step.done) return { result: step.value };
      if (step.value.call === 'poll') {
        const { entries, timeoutUs } = step.value;
        const untilUs =
          timeoutUs === undefined ? Infinity : (yield* sys.clock()).monotonicUs + timeoutUs;
        const endsWithClient = this.memory.endsWithClient === true;
        return Object.freeze({ journal, entries, untilUs, endsWithClient });
      }
      try {
        value = yield withStrand(step.value, strand);
        errno = undefined;
        if (step.value.call === 'work' && value === true) server.isSignaled = true;
      } catch (error) {
        if (!(error instanceof SysError)) throw error;
        value = undefined;
        ({ errno } = error);
      }
    }
  }
}

/** How long a coroutine computes before the others get a turn. */
const SLICE_US = 20_000;

/** Lets other requests go on while `work` computes, as if it ran in a process of its own. */
export function* timeSliced<Result>(work: Sys<Result>): Sys<Result> {
  let usedUs = 0;
  let step = work.next();
  while (!step.done) {
    if (usedUs >= SLICE_US) {
      usedUs = 0;
      yield* sys.poll([], 0);
    }
    if (step.value.call === 'work') usedUs += step.value.us;
    let value: unknown;
    try {
      value = yield step.value;
    } catch (error) {
      step = work.throw(error);
      continue;
    }
    step = work.next(value);
  }
  return step.value;
}
