/**
 * A node's disk: a write is durable after a delay, and writes finish in order, like fsync calls on one
 * device. A crash loses unacknowledged writes. Models an SSD with a journaling file system (about 1 ms per
 * fsync); the slow-disk fault increases that.
 */
import { RandomStream, TimeQueue } from '../../lib/base/index.ts';

/** Latency of a small synchronous write. */
export const DEFAULT_DISK_DELAY_US = 1_000;
/** Sequential write speed: 200 MB/s. */
const BYTES_PER_US = 200;

export interface PendingWrite {
  readonly write: number;
  readonly cause: number;
}

export class Disk {
  private delayUs = DEFAULT_DISK_DELAY_US;
  private readonly random: RandomStream;
  /** Undefined while the disk is idle. */
  private pending: TimeQueue<PendingWrite> | undefined;
  /** When the last accepted write finishes; no later write finishes before it. */
  private busyUntil = 0;

  constructor(seed: number, node: string) {
    this.random = new RandomStream(seed, `disk/${node}`);
  }

  /** Queues a write that was issued at time `now`, and schedules its completion. */
  write(now: number, write: number, bytes: number, cause: number): void {
    const spreadUs = this.random.below(Math.floor(this.delayUs / 5) + 1);
    const done = now + this.delayUs + spreadUs + Math.floor(bytes / BYTES_PER_US);
    this.busyUntil = Math.max(done, this.busyUntil);
    (this.pending ??= new TimeQueue()).push(this.busyUntil, { write, cause });
  }

  /** Changes the latency. If the disk gets faster, its pending writes do too. */
  setDelay(now: number, delayUs: number): void {
    const { pending } = this;
    if (pending && delayUs < this.delayUs) {
      this.busyUntil = Math.min(this.busyUntil, now + delayUs);
      this.pending = new TimeQueue();
      while (pending.size > 0)
        this.pending.push(Math.min(pending.nextAt(), this.busyUntil), pending.take()!);
    }
    this.delayUs = delayUs;
  }

  nextAt(): number {
    return this.pending?.nextAt() ?? Infinity;
  }

  /** Removes and returns the pending write that finishes first. */
  take(): PendingWrite | undefined {
    const write = this.pending?.take();
    if (this.pending?.size === 0) this.pending = undefined;
    return write;
  }

  /** Power loss: writes that were not yet durable are lost. */
  lose(): void {
    this.pending = undefined;
    this.busyUntil = 0;
  }
}
