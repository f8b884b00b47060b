/**
 * The runtime given to every stateful component of a node: the current time, timers, random streams, the ID
 * of the input that caused the current activity, and a sink for the internal events that the page visualizes.
 * It is domain-agnostic. The node (node/) owns the single instance and sets `now` and `cause` at each step.
 */
import { EvidenceLog } from './evidence-log.ts';
import type { ShortWrites } from './short-writes.ts';
import { TimeQueue } from './heap.ts';
import { RandomSource, type RandomStream } from './random.ts';

/** Microseconds per second, for constants that the real system specifies in seconds. */
export const SECOND_US = 1_000_000;
/** Microseconds in a millisecond. */
export const MILLISECOND_US = 1_000;

/**
 * A component that timers can wake. Always a class instance, never a closure, so that clones stay
 * independent.
 */
export interface Wakeable {
  /** `tag` identifies the timer; `data` is the value it was set with. */
  wake(tag: string, data: unknown): void;
  /** Says what a timer will do, if the page draws it (api/node-timers.ts). */
  describeTimer?(tag: string, data: unknown): TimerDescription | undefined;
  /**
   * If set, a simulator bug in one of this component's timers doesn't fail the Engine API request that was being
   * handled when the timer was set.
   */
  readonly answersForItself?: boolean;
}

export interface TimerDescription {
  readonly kind: string;
  readonly about: string;
  /** For a timer that is one tick of a longer wait: the parts of that wait before and after it. */
  readonly beforeUs?: number;
  readonly afterUs?: number;
}

/**
 * An error boundary for simulator bugs that occur while the Docker daemon handles a request. An exception inside
 * the boundary fails only that request. An exception outside any boundary terminates the node.
 */
export interface Guard {
  /** True until the request gets its response. */
  readonly isOpen: boolean;
  fault(thrown: unknown): void;
}

interface Timer extends TimerHandle {
  readonly guard: Guard | undefined;
  readonly owner: Wakeable;
  readonly tag: string;
  readonly data: unknown;
  readonly delayUs: number;
  cancelled: boolean;
}

/** The handle that a timer's owner keeps for `cancelTimer`. */
export interface TimerHandle {
  readonly cause: number;
}

/**
 * An internal event that a node reports for the page to visualize; `kind` identifies its shape (api/xray.ts).
 */
export interface Report {
  readonly kind: string;
}

/** One step can work for several inputs, so each report has its own cause. */
interface CausedReport {
  readonly record: Report;
  readonly cause: number;
}

export type LogLevel = 'debug' | 'info' | 'warning' | 'error' | 'fatal' | 'panic';
export type LogFields = Readonly<Record<string, string>>;

/** The destination of the Docker daemon's log. */
export interface Logger {
  log(level: LogLevel, message: string, fields?: LogFields): void;
}

/** Bounds on a node's notices, whose text can contain user input. */
const MAX_NOTICES = 200;
const MAX_SUBJECT_LENGTH = 100;
const MAX_TEXT_LENGTH = 400;

const oneLine = (text: string, length: number) => text.slice(0, length).replace(/\p{Cc}/gu, ' ');

/** A node's runtime. It outlives a power loss, but its timers don't. */
export class Runtime {
  /** Virtual microseconds since the run began. */
  now = 0;
  /**
   * ID of the external input (such as a typed command) that caused the code now running; 0 if there was none.
   * Outputs and timers inherit the ID.
   */
  cause = 0;
  logger: Logger | undefined;
  readonly evidence = new EvidenceLog();
  shortWrites: ShortWrites | undefined;
  /**
   * The current error boundary. New timers inherit it while the request that it guards is still unanswered.
   */
  private guard: Guard | undefined;
  private readonly timers = new TimeQueue<Timer>();
  private readonly randomSource: RandomSource;
  private reports: CausedReport[] | undefined;
  private noticed: Set<string> | undefined;

  constructor(seed: number, name: string) {
    this.randomSource = new RandomSource(seed);
    this.name = name;
  }
  /** The node's name, which is part of every random stream's name. */
  readonly name: string;

  /** Writes to the daemon's log, which `journalctl -u docker` shows. */
  log(level: LogLevel, message: string, fields?: LogFields): void {
    this.logger?.log(level, message, fields);
  }

  random(stream: string): RandomStream {
    return this.randomSource.stream(`${this.name}/${stream}`);
  }

  /** Wakes `owner` after `delayUs`. */
  setTimer(delayUs: number, owner: Wakeable, tag: string, data?: unknown): TimerHandle {
    const guard = this.guard?.isOpen && !owner.answersForItself ? this.guard : undefined;
    const { cause } = this;
    const timer: Timer = {
      owner,
      tag,
      data,
      delayUs: Math.max(0, Math.round(delayUs)),
      cause,
      guard,
      cancelled: false,
    };
    this.timers.push(this.now + timer.delayUs, timer);
    return timer;
  }

  /** Like `setTimer`, for periodic work such as heartbeats, which no input causes. */
  setRoutineTimer(delayUs: number, owner: Wakeable, tag: string, data?: unknown): TimerHandle {
    const { cause } = this;
    this.cause = 0;
    const timer = this.setTimer(delayUs, owner, tag, data);
    this.cause = cause;
    return timer;
  }

  /** Ignores a timer that has already fired or been canceled. */
  cancelTimer(handle: TimerHandle | undefined): void {
    if (handle) (handle as Timer).cancelled = true;
  }

  /** The pending timers that their owners describe. Changes nothing. */
  deadlines(): { kind: string; about: string; startedAt: number; endsAt: number }[] {
    return this.timers
      .filter(({ owner, cancelled }) => !cancelled && owner.describeTimer !== undefined)
      .flatMap(({ at, item: { owner, tag, data, delayUs } }) => {
        const described = owner.describeTimer!(tag, data);
        if (!described) return [];
        const { kind, about, beforeUs = 0, afterUs = 0 } = described;
        return { kind, about, startedAt: at - delayUs - beforeUs, endsAt: at + afterUs };
      });
  }

  /** Drops all pending timers on power loss. */
  dropTimers(): void {
    this.timers.clear();
  }

  /** When the next timer is due; Infinity if none is. */
  nextAt(): number {
    while (this.timers.first()?.cancelled) this.timers.take();
    return this.timers.nextAt();
  }

  /** Fires the earliest timer if it is due at `now`. Returns false if no timer is due. */
  fireOne(): boolean {
    if (this.nextAt() > this.now) return false;
    const { cause, owner, tag, data, guard } = this.timers.take()!;
    this.cause = cause;
    if (guard?.isOpen) this.guarded(guard, () => owner.wake(tag, data));
    else owner.wake(tag, data);
    return true;
  }

  /**
   * Runs work with `guard` as its error boundary. If `lasts` is set, the guard also covers the timers that
   * the work sets.
   */
  guarded(guard: Guard, work: () => void, lasts = true): void {
    const before = this.guard;
    this.guard = lasts ? guard : undefined;
    try {
      work();
    } catch (thrown) {
      if (!guard.isOpen) throw thrown;
      guard.fault(thrown);
    } finally {
      this.guard = before;
    }
  }

  report(record: Report, cause = this.cause): void {
    (this.reports ??= []).push({ record, cause });
  }

  /**
   * Tells the user that `subject` (such as a flag) was accepted, but that its effect isn't simulated. `text` is
   * a full sentence. Returns whether the notice is new on this node. Don't call this for a read-only request.
   */
  notice(subject: string, text: string): boolean {
    const record = {
      kind: 'notice',
      subject: oneLine(subject, MAX_SUBJECT_LENGTH),
      text: oneLine(text, MAX_TEXT_LENGTH),
    };
    const key = `${record.subject}\n${record.text}`;
    const noticed = (this.noticed ??= new Set());
    if (noticed.has(key)) return false;
    if (noticed.size === MAX_NOTICES) noticed.delete(noticed.values().next().value!);
    noticed.add(key);
    this.report(record);
    return true;
  }

  takeReports(): CausedReport[] {
    const taken = this.reports ?? [];
    this.reports = undefined;
    return taken;
  }
}
