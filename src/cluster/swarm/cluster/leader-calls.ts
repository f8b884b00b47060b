/**
 * Leader-only calls made on any manager (swarmkit's generated Raft proxies and `raft.go` LeaderConn). A call is
 * served here if we are the leader, forwarded if another manager is, and held while there is no leader. Once
 * there has been no leader for more than ten Raft ticks, new calls are rejected immediately. Calls that are
 * already held keep waiting until they time out, as in real Docker.
 */
import type { Runtime, TimerHandle, Wakeable } from '../../../lib/base/index.ts';
import { ERR_DEADLINE, type Failure, type FailureCause, type RpcReply } from '../rpc/index.ts';
import { ERR_NOT_LEADER, ERR_NO_LEADER } from './texts.ts';

/** The timeout for a call to the leader (moby `swarmRequestTimeout`). */
export const REQUEST_TIMEOUT_US = 20_000_000;
/** The retry interval for a broken connection to the leader. */
const RETRY_US = 500_000;

/** The interface that a pending call uses to find the current leader and send its request there. */
export interface LeaderRoute {
  /**
   * Returns the leader's address, 'self' if this manager is the leader, or undefined if no leader is known.
   */
  leaderPlace(): 'self' | string | undefined;
  readonly quorumIsLost: boolean;
  serveAsLeader(service: string, body: unknown, reply: RpcReply, from: string): void;
  callRemote(
    address: string,
    service: string,
    body: unknown,
    timeoutUs: number,
    reply: RpcReply,
  ): number;
  cancelRemote(id: number): void;
}

export class LeaderCalls implements Wakeable {
  readonly runtime: Runtime;
  readonly route: LeaderRoute;
  private readonly calls = new Set<LeaderCall>();

  constructor(runtime: Runtime, route: LeaderRoute) {
    this.runtime = runtime;
    this.route = route;
  }

  call(service: string, body: unknown, reply: RpcReply, from: string): void {
    const call = new LeaderCall(this, service, body, reply, from);
    this.calls.add(call);
    call.begin();
  }

  /** Called when a leader is found or lost, or the connection to it is restored. */
  leaderChanged(): void {
    for (const call of Array.from(this.calls)) call.tryAgain();
  }

  /** Fails all pending calls to the leader. Used when the manager stops. */
  failAll(error: Failure): void {
    for (const call of Array.from(this.calls)) call.end(error, 'answer');
  }

  forget(call: LeaderCall): void {
    this.calls.delete(call);
  }

  wake(tag: string, data: unknown): void {
    const call = data as LeaderCall;
    if (!this.calls.has(call)) return;
    if (tag === 'deadline') call.end(ERR_DEADLINE, 'timeout');
    else call.tryAgain();
  }
}

class LeaderCall implements RpcReply {
  private readonly calls: LeaderCalls;
  private readonly service: string;
  private readonly body: unknown;
  private readonly reply: RpcReply;
  private readonly from: string;
  /** True once the call has been sent to the leader, or this node has started handling it as the leader. */
  underWay = false;
  private closed = false;
  private timer: TimerHandle | undefined;
  private retry: TimerHandle | undefined;
  private remoteId: number | undefined;
  private readonly deadlineAt: number;

  constructor(calls: LeaderCalls, service: string, body: unknown, reply: RpcReply, from: string) {
    this.calls = calls;
    this.service = service;
    this.body = body;
    this.reply = reply;
    this.from = from;
    this.deadlineAt = calls.runtime.now + REQUEST_TIMEOUT_US;
  }

  begin(): void {
    const { runtime } = this.calls;
    const { route } = this.calls;
    this.timer = runtime.setTimer(REQUEST_TIMEOUT_US, this.calls, 'deadline', this);
    if (route.leaderPlace() === undefined && route.quorumIsLost)
      return this.end(ERR_NO_LEADER, 'answer');
    this.tryAgain();
  }

  tryAgain(): void {
    const { route, runtime } = this.calls;
    if (this.underWay || this.closed) return;
    const place = route.leaderPlace();
    if (place === undefined) return;
    this.underWay = true;
    runtime.cancelTimer(this.retry);
    if (place === 'self') return route.serveAsLeader(this.service, this.body, this, this.from);
    const timeoutUs = this.deadlineAt - runtime.now;
    this.remoteId = route.callRemote(place, this.service, this.body, timeoutUs, this);
  }

  answered(value: unknown): void {
    if (this.closed) return;
    this.remoteId = undefined;
    this.close();
    this.reply.answered(value);
  }

  failed(error: Failure, why: FailureCause): void {
    if (this.closed) return;
    this.remoteId = undefined;
    const lostIt = 'code' in error && error.desc === ERR_NOT_LEADER.desc;
    if (why === 'connection' || lostIt) {
      this.underWay = false;
      this.retry = this.calls.runtime.setTimer(RETRY_US, this.calls, 'retry', this);
      return;
    }
    this.end(error, why);
  }

  end(error: Failure, why: FailureCause): void {
    if (this.remoteId !== undefined) this.calls.route.cancelRemote(this.remoteId);
    this.close();
    this.reply.failed(error, why);
  }

  private close(): void {
    this.closed = true;
    this.calls.runtime.cancelTimer(this.timer);
    this.calls.runtime.cancelTimer(this.retry);
    this.calls.forget(this);
  }
}
