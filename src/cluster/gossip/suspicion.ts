/**
 * Members that are suspected of having failed. Each is declared dead when its timer expires, and
 * confirmations from other members shorten that timer (memberlist `suspicion.go`; part of Lifeguard,
 * HashiCorp's extension of SWIM).
 */
import type { Runtime, TimerHandle, Wakeable } from '../../lib/base/index.ts';
import type { GossipConfig } from './config.ts';
import { confirmationsNeeded, suspicionTimeoutUs } from './formulas.ts';

export interface Suspicion {
  readonly startedAt: number;
  /** The current deadline for declaring the member dead. */
  endsAt: number;
  /** The cluster size when the suspicion started. */
  readonly members: number;
  /** All members that have reported this suspicion, including the one that raised it. */
  accusers: readonly string[];
  /** The number of additional peers that can shorten the timeout by confirming that the member is suspect. */
  missing: number;
}

export class Suspicions implements Wakeable {
  private readonly runtime: Runtime;
  private readonly config: GossipConfig;
  private readonly owner: { onSuspicionEnd(node: string): void };
  private readonly running = new Map<string, Suspicion>();
  /** One timer serves all suspicions, because a rack failure starts hundreds of them on every node. */
  private timer: TimerHandle | undefined;
  private timerAt = Infinity;

  constructor(
    runtime: Runtime,
    config: GossipConfig,
    owner: { onSuspicionEnd(node: string): void },
  ) {
    this.runtime = runtime;
    this.config = config;
    this.owner = owner;
  }

  of(node: string): Suspicion | undefined {
    return this.running.get(node);
  }

  all(): Iterable<[node: string, Suspicion]> {
    return this.running;
  }

  begin(node: string, accuser: string, members: number): void {
    const startedAt = this.runtime.now;
    const endsAt = startedAt + suspicionTimeoutUs(members, 0, this.config);
    const missing = confirmationsNeeded(members, this.config);
    this.running.set(node, { startedAt, endsAt, members, accusers: [accuser], missing });
    this.wakeBy(endsAt);
  }

  /**
   * Records that another member also suspects the node, which shortens the suspicion timeout. Returns false
   * if that member was already counted or there are enough confirmations.
   */
  confirm(suspicion: Suspicion, accuser: string): boolean {
    const { accusers, members, startedAt } = suspicion;
    if (suspicion.missing <= 0) return false;
    if (accusers.includes(accuser)) return false;
    suspicion.missing--;
    suspicion.accusers = accusers.concat(accuser);
    suspicion.endsAt = startedAt + suspicionTimeoutUs(members, accusers.length, this.config);
    this.wakeBy(suspicion.endsAt);
    return true;
  }

  clear(node: string): void {
    this.running.delete(node);
  }

  wake(): void {
    this.timerAt = Infinity;
    let next = Infinity;
    for (const [node, { endsAt }] of this.running) {
      if (endsAt < this.runtime.now + 1) this.owner.onSuspicionEnd(node);
      else next = Math.min(next, endsAt);
    }
    this.wakeBy(next);
  }

  private wakeBy(at: number): void {
    if (at >= this.timerAt) return;
    this.runtime.cancelTimer(this.timer);
    this.timerAt = at;
    this.timer = this.runtime.setTimer(at - this.runtime.now, this, 'suspicion');
  }
}
