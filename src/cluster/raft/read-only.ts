/**
 * Linearizable reads without log entries (paper, section 8; etcd-io/raft `read_only.go`): the leader records
 * its commit index, confirms its leadership with a round of heartbeats, and then responds.
 */
import type { RaftId, RaftMessage } from './message.ts';

interface PendingRead {
  readonly request: RaftMessage;
  readonly index: number;
  readonly acks: Set<RaftId>;
}

export class ReadOnly {
  /** The contexts of the pending reads, in request order. */
  private queue: string[] = [];
  private pending = new Map<string, PendingRead>();

  add(index: number, request: RaftMessage, self: RaftId): void {
    if (this.pending.has(request.context)) return;
    this.pending.set(request.context, { request, index, acks: new Set([self]) });
    this.queue.push(request.context);
  }

  /**
   * Records `from`'s acknowledgment of the read request identified by `context`. Returns all members that
   * have acknowledged the request, including the leader.
   */
  acknowledge(from: RaftId, context: string): ReadonlySet<RaftId> {
    const read = this.pending.get(context);
    if (!read) return new Set();
    read.acks.add(from);
    return read.acks;
  }

  /**
   * Dequeues the read request identified by `context` and all earlier ones, since one round of heartbeats
   * confirms them all.
   */
  advance(context: string): { request: RaftMessage; index: number }[] {
    const position = this.queue.indexOf(context);
    if (position < 0) return [];
    const done = this.queue.splice(0, position + 1);
    return done.map((key) => {
      const { request, index } = this.pending.get(key)!;
      this.pending.delete(key);
      return { request, index };
    });
  }

  /** The context for the next heartbeat; '' if no read is pending. */
  get lastContext(): string {
    return this.queue[this.queue.length - 1] ?? '';
  }
}
