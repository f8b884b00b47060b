/**
 * What every stateful part of a machine is given: the present instant, timers, random streams, the
 * cause of what is happening, and a place to report what an X-ray shows. Nothing in here knows a
 * domain word; the machine (node/) owns the one instance and sets `now` and `cause` at each step.
 */
import { TimeQueue } from './heap';
import { RandomSource, type RandomStream } from './random';

/** Microseconds in a second, for constants that the real system gives in seconds. */
export const SECOND_US = 1_000_000;
/** Microseconds in a millisecond. */
export const MILLISECOND_US = 1_000;

/** A part that timers can wake. Never a closure: parts are class instances, so clones stay apart. */
export interface Wakeable {
  /** `tag` says which timer it was; `data` is what was given with it. */
  wake(tag: string, data: unknown): void;
  /** Its timers are nobody else's: a fault in them is not that of the request that led to them. */
  readonly answersForItself?: boolean;
}

/**
 * Who answers for a fault of our own code in what is being done: a request to the daemon, while it waits for
 * its answer. Where nobody does, the fault ends the machine.
 */
export interface Guard {
  /** It has not been answered yet. */
  readonly isOpen: boolean;
  fault(thrown: unknown): void;
}

interface Timer extends TimerHandle {
  readonly guard: Guard | undefined;
  readonly owner: Wakeable;
  readonly tag: string;
  readonly data: unknown;
  cancelled: boolean;
}

/** A timer as its owner keeps it, for `cancelTimer`. */
export interface TimerHandle {
  readonly cause: number;
}

/** A record for the screen's X-ray views; `kind` names its shape (api/xray.ts). */
export interface Report {
  readonly kind: string;
}

/** One per machine; lost and made anew when the machine loses power. */
export class Runtime {
  /** Virtual microseconds since the run began. */
  now = 0;
  /** Id of the input that led here; 0 when nothing outside did. Outputs and timers inherit it. */
  cause = 0;
  /** Timers inherit it, as long as it is open. */
  private guard: Guard | undefined;
  private readonly timers = new TimeQueue<Timer>();
  private readonly randomSource: RandomSource;
  private reports: Report[] = [];

  constructor(seed: number, name: string) {
    this.randomSource = new RandomSource(seed);
    this.name = name;
  }
  /** Name of the machine; part of every stream's name. */
  readonly name: string;

  random(stream: string): RandomStream {
    return this.randomSource.stream(`${this.name}/${stream}`);
  }

  /** Wakes `owner` after `delayUs`. */
  setTimer(delayUs: number, owner: Wakeable, tag: string, data?: unknown): TimerHandle {
    const guard = this.guard?.isOpen && !owner.answersForItself ? this.guard : undefined;
    const timer: Timer = { owner, tag, data, cause: this.cause, guard, cancelled: false };
    this.timers.push(this.now + Math.max(0, Math.round(delayUs)), timer);
    return timer;
  }

  /** A timer that has fired or was cancelled before is ignored. */
  cancelTimer(handle: TimerHandle | undefined): void {
    if (handle) (handle as Timer).cancelled = true;
  }

  /** Power is lost: nothing that was waiting will wake. */
  dropTimers(): void {
    this.timers.clear();
  }

  /** When the next timer is due; Infinity if none is. */
  nextAt(): number {
    while (this.timers.first()?.cancelled) this.timers.take();
    return this.timers.nextAt();
  }

  /** Fires the earliest timer, which must be due at `now`; false if none is. */
  fireOne(): boolean {
    if (this.nextAt() > this.now) return false;
    const { cause, owner, tag, data, guard } = this.timers.take()!;
    this.cause = cause;
    if (guard?.isOpen) this.guarded(guard, () => owner.wake(tag, data));
    else owner.wake(tag, data);
    return true;
  }

  /** Does something for which `guard` answers, now and, if it `lasts`, in the timers that it sets. */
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

  report(record: Report): void {
    this.reports.push(record);
  }

  takeReports(): Report[] {
    if (this.reports.length === 0) return [];
    const taken = this.reports;
    this.reports = [];
    return taken;
  }
}
