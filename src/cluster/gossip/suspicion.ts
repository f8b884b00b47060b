/**
 * Members that are suspected of having failed. Each is declared dead when its timer expires, and
 * confirmations from other members shorten that timer (memberlist `suspicion.go`; part of Lifeguard,
 * HashiCorp's extension of SWIM).
 */
import type { Runtime, TimerHandle, Wakeable } from '../../lib/base';
import type { GossipConfig } from './config';
import { confirmationsNeeded, suspicionTimeoutUs } from './formulas';

export interface Suspicion {
  readonly startedAt: number;
  /** The current deadline for declaring the member dead. */
  endsAt: number;
  /** The cluster size when the suspicion started. */
  readonly members: number;
  /** All members that have reported this suspicion, including the one that raised it. */
  accusers: readonly string[];
  timer: TimerHandle;
}

export class Suspicions implements Wakeable {
  private readonly running = new Map<string, Suspicion>();

  constructor(
    private readonly runtime: Runtime,
    private readonly config: GossipConfig,
    private readonly owner: { onSuspicionEnd(node: string): void },
  ) {}

  of(node: string): Suspicion | undefined {
    return this.running.get(node);
  }

  begin(node: string, accuser: string, members: number): void {
    const startedAt = this.runtime.now;
    const total = suspicionTimeoutUs(members, 0, this.config);
    this.running.set(node, {
      startedAt,
      endsAt: startedAt + total,
      members,
      accusers: [accuser],
      timer: this.runtime.setTimer(total, this, 'suspicion', node),
    });
  }

  /**
   * Records that another member also suspects the node, which shortens the suspicion timeout. Returns false
   * if that member was already counted or there are enough confirmations.
   */
  confirm(suspicion: Suspicion, node: string, accuser: string): boolean {
    const { accusers, members, startedAt } = suspicion;
    if (accusers.length > confirmationsNeeded(members, this.config)) return false;
    if (accusers.includes(accuser)) return false;
    suspicion.accusers = accusers.concat(accuser);
    suspicion.endsAt = startedAt + suspicionTimeoutUs(members, accusers.length, this.config);
    this.runtime.cancelTimer(suspicion.timer);
    const rest = suspicion.endsAt - this.runtime.now;
    suspicion.timer = this.runtime.setTimer(rest, this, 'suspicion', node);
    return true;
  }

  clear(node: string): void {
    this.runtime.cancelTimer(this.running.get(node)?.timer);
    this.running.delete(node);
  }

  wake(_tag: string, data: unknown): void {
    if (this.running.has(data as string)) this.owner.onSuspicionEnd(data as string);
  }
}
