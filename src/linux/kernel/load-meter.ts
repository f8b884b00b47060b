/**
 * A container's CPU time and requests in each of the last few seconds. The meter only counts: it sets no timer,
 * and nothing in a run depends on it.
 */
import type { Span } from '../../api/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';

/** The number of whole seconds that a meter remembers. */
const KEPT = 4;

export interface MeteredSecond {
  readonly second: number;
  cpuUs: number;
  /** The time that its processes waited because others had the CPUs. */
  stalledUs: number;
  arrived: number;
  answered: number;
  wasted: number;
  /** The smallest number of requests that waited at any instant. */
  leastWaiting: number;
}

export class LoadMeter {
  readonly listener: { noteWait(): void };
  waiting = 0;
  abandoned = 0;
  /** The container's latest hang or pause. */
  stop: Span | undefined;
  private earlierBusyUs = 0;
  private busySince: number | undefined;
  /** The seconds in which something happened, oldest first. */
  private readonly seconds: MeteredSecond[] = [];
  /** For each of those, the requests that waited at its start. */
  private readonly waitingBefore: number[] = [];

  /** `listener` hears of each request that has to wait for others, or whose client gives up. */
  constructor(listener: { noteWait(): void }) {
    this.listener = listener;
  }

  addCpu(now: number, us: number, stalledUs: number): void {
    const second = this.at(now);
    second.cpuUs += us;
    second.stalledUs += stalledUs;
  }

  /** The time so far in which one of its processes ran or waited for a CPU. */
  busyUs(now: number): number {
    return this.earlierBusyUs + now - (this.busySince ?? now);
  }

  setBusy(now: number, isBusy: boolean): void {
    this.earlierBusyUs = this.busyUs(now);
    this.busySince = isBusy ? now : undefined;
  }

  get isStopped(): boolean {
    return this.stop !== undefined && this.stop.endedAt === undefined;
  }

  setStopped(now: number, isStopped: boolean): void {
    if (isStopped === this.isStopped) return;
    this.stop = Object.freeze(isStopped ? { startedAt: now } : { ...this.stop!, endedAt: now });
  }

  arrive(now: number): void {
    this.at(now).arrived++;
    if (this.waiting > 0) this.listener.noteWait();
  }

  /** Starts a request's wait. If it found the accept queue full, that is later than its arrival, or never. */
  enqueue(now: number): void {
    this.at(now);
    this.waiting++;
  }

  /** Ends a request's wait. `dropped`: the connection was closed without an answer. */
  finish(now: number, how: 'answered' | 'wasted' | 'dropped'): void {
    const second = this.at(now);
    if (how !== 'dropped') second[how]++;
    if (how === 'wasted') this.abandoned--;
    second.leastWaiting = Math.min(second.leastWaiting, --this.waiting);
  }

  /** The last whole seconds, oldest first. */
  read(now: number): MeteredSecond[] {
    return Array.from({ length: KEPT }, (_, i) => {
      const second = Math.floor(now / SECOND_US) - KEPT + i;
      const next = this.seconds.findIndex((each) => each.second >= second);
      const found = this.seconds[next];
      return found?.second === second
        ? found
        : quietSecond(second, this.waitingBefore[next] ?? this.waiting);
    });
  }

  isIdle(now: number): boolean {
    const last = this.seconds.at(-1)?.second ?? -Infinity;
    return this.waiting === 0 && now >= (last + 1 + KEPT) * SECOND_US;
  }

  private at(now: number): MeteredSecond {
    const { seconds, waitingBefore } = this;
    const last = seconds[seconds.length - 1];
    if (last && now < (last.second + 1) * SECOND_US) return last;
    const fresh = quietSecond(Math.floor(now / SECOND_US), this.waiting);
    waitingBefore.push(this.waiting);
    if (seconds.push(fresh) > KEPT + 1) {
      seconds.shift();
      waitingBefore.shift();
    }
    return fresh;
  }
}

function quietSecond(second: number, leastWaiting: number): MeteredSecond {
  return { second, cpuUs: 0, stalledUs: 0, arrived: 0, answered: 0, wasted: 0, leastWaiting };
}
