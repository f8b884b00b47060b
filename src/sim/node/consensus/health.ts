/**
 * Health checks of other managers. A manager checks a candidate before voting for it (swarmkit `raft.go`
 * ProcessRaftMessage, two-second timeout), and a joining manager before making it a member (`raft.go` Join,
 * five-second timeout). Attempts to reconnect to a peer use the same check.
 */
import type { Runtime, TimerHandle, Wakeable } from '../../../lib/base/index.ts';
import { rpcRefusal, refusedConnection, rpcText } from '../../../cluster/swarm/index.ts';
import type { ConsensusPorts, HealthPurpose } from './ports.ts';

const VOTE_TIMEOUT_US = 2_000_000;
const JOIN_TIMEOUT_US = 5_000_000;

interface Check {
  readonly address: string;
  readonly purpose: HealthPurpose;
  readonly cause: number;
  timer: TimerHandle | undefined;
}

/** Callbacks that receive the results of health checks on other managers. */
export interface HealthOwner {
  healthy(purpose: HealthPurpose): void;
  connectFailed(raftId: string): void;
}

export class HealthChecks implements Wakeable {
  private readonly runtime: Runtime;
  private readonly ports: ConsensusPorts;
  private readonly owner: HealthOwner;
  private readonly open = new Map<number, Check>();
  private nextId = 1;

  constructor(runtime: Runtime, ports: ConsensusPorts, owner: HealthOwner) {
    this.runtime = runtime;
    this.ports = ports;
    this.owner = owner;
  }

  check(address: string, purpose: HealthPurpose): void {
    const id = this.nextId++;
    const check: Check = { address, purpose, cause: this.runtime.cause, timer: undefined };
    this.open.set(id, check);
    const timeoutUs = purpose.kind === 'join' ? JOIN_TIMEOUT_US : VOTE_TIMEOUT_US;
    check.timer = this.runtime.setTimer(timeoutUs, this, 'deadline', id);
    this.ports.send(address, 'health check', 16, { kind: 'health', id });
  }

  answered(id: number): void {
    const check = this.take(id);
    if (!check) return;
    this.runtime.cause = check.cause;
    this.owner.healthy(check.purpose);
  }

  reset(address: string): void {
    for (const [id, check] of Array.from(this.open))
      if (check.address === address) this.fail(id, true);
  }

  stop(): void {
    for (const check of this.open.values()) this.runtime.cancelTimer(check.timer);
    this.open.clear();
  }

  wake(_tag: string, id: unknown): void {
    this.fail(id as number);
  }

  private fail(id: number, isRefused = false): void {
    const check = this.take(id);
    if (check?.purpose.kind === 'connect') this.owner.connectFailed(check.purpose.raftId);
    if (check?.purpose.kind !== 'join') return;
    const { member, reply } = check.purpose;
    const reason = isRefused
      ? rpcText(refusedConnection(member.address))
      : 'rpc error: code = DeadlineExceeded desc = context deadline exceeded';
    reply.failed(rpcRefusal('Unknown', { rule: 'no-callback', reason }));
  }

  private take(id: number): Check | undefined {
    const check = this.open.get(id);
    this.runtime.cancelTimer(check?.timer);
    this.open.delete(id);
    return check;
  }
}
