/**
 * Maps wall time to virtual time. It has no clock of its own; the caller passes in the time. A computer that
 * was asleep or can't keep up doesn't have to catch up on everything it missed.
 */
import type { ClockState, Speed } from '../protocol/cluster-host.ts';

/**
 * Maximum wall time that the simulation catches up on after a sleep; any more is skipped. Browsers wake a
 * hidden tab at least once a minute.
 */
const MAX_CATCH_UP_MS = 90_000;
/**
 * A gap this long between calls means that the tab or computer was asleep. Virtual time may then catch up
 * with wall time.
 */
const SLEPT_MS = 500;
/**
 * The maximum time by which a constantly busy cluster's clock may lag behind real time. Without a limit, the
 * clock would race to catch up once the load drops.
 */
const MAX_LAG_MS = 1000;

export class Pacer {
  private speed: Speed;
  private anchorMs: number;
  private anchorUs = 0;
  private paused: boolean;
  private askedMs: number;
  /**
   * After a long gap in wall time, such as when the computer sleeps, the virtual time that the simulation has
   * to catch up to.
   */
  private sleptUntilUs = 0;

  constructor(nowMs: number, speed: Speed, paused: boolean) {
    this.speed = speed;
    this.anchorMs = nowMs;
    this.askedMs = nowMs;
    this.paused = paused;
  }

  /** Whether virtual time is advancing. */
  get running(): boolean {
    return !this.paused && this.speed > 0;
  }

  get unbounded(): boolean {
    return this.running && this.speed === Infinity;
  }

  state(nowUs: number): ClockState {
    return { now: nowUs, speed: this.speed, paused: !this.running };
  }

  setSpeed(speed: Speed, nowMs: number, nowUs: number): void {
    this.speed = speed;
    this.anchor(nowMs, nowUs);
  }

  setPaused(paused: boolean, nowMs: number, nowUs: number): void {
    this.paused = paused;
    this.anchor(nowMs, nowUs);
  }

  /** Synchronizes virtual time with wall time from this point on. */
  anchor(nowMs: number, nowUs: number): void {
    this.anchorMs = nowMs;
    this.anchorUs = nowUs;
    this.askedMs = nowMs;
    this.sleptUntilUs = 0;
  }

  /** The virtual time that corresponds to this wall time; never earlier than `nowUs`. */
  target(nowMs: number, nowUs: number): number {
    if (!this.running) return nowUs;
    if (this.speed === Infinity) return Infinity;
    const dueUs = this.anchorUs + Math.floor((nowMs - this.anchorMs) * 1000 * this.speed);
    if (nowMs - this.askedMs >= SLEPT_MS) this.sleptUntilUs = dueUs;
    this.askedMs = nowMs;
    const mostMs = nowUs < this.sleptUntilUs ? MAX_CATCH_UP_MS : MAX_LAG_MS;
    const mostUs = nowUs + mostMs * 1000 * this.speed;
    if (dueUs > mostUs) {
      this.anchorMs = nowMs - mostMs;
      this.anchorUs = nowUs;
      this.sleptUntilUs = Math.min(this.sleptUntilUs, mostUs);
      return Math.floor(mostUs);
    }
    return Math.max(nowUs, dueUs);
  }

  /** Returns the wall time, in milliseconds, until the virtual time `atUs` is due. */
  waitMs(atUs: number, nowMs: number): number {
    if (!this.running || atUs === Infinity) return Infinity;
    if (this.speed === Infinity) return 0;
    const dueMs = this.anchorMs + (atUs - this.anchorUs) / (1000 * this.speed);
    return Math.max(0, dueMs - nowMs);
  }
}
