/** Pending system calls for pings and DNS lookups, which complete at a known time or when a reply arrives. */
import type { Runtime, TimerHandle, Wakeable } from '../../../lib/base/index.ts';
import type { PendingCall } from '../network-calls.ts';
import { SysError, type Errno } from '../syscalls.ts';
import { WaitQueue } from '../wait-queue.ts';
import type { ClientWatcher } from './failures.ts';

export class PendingAnswer<R> implements PendingCall<R>, Wakeable {
  private readonly runtime: Runtime;
  public watcher: ClientWatcher | undefined;
  readonly waitQueue = new WaitQueue();
  readonly startedAt: number;
  private outcome: { readonly answer: R } | { readonly errno: Errno } | undefined;
  private timer: TimerHandle | undefined;
  private cancelled = false;

  constructor(runtime: Runtime, watcher?: ClientWatcher) {
    this.runtime = runtime;
    this.watcher = watcher;
    this.startedAt = runtime.now;
  }

  answer(answer: R): void {
    this.settle({ answer });
  }

  fail(errno: Errno): void {
    this.settle({ errno });
  }

  answerLater(answer: R, delayUs: number): void {
    this.timer = this.runtime.setTimer(delayUs, this, 'answer', answer);
  }

  failLater(errno: Errno, delayUs: number): void {
    this.timer = this.runtime.setTimer(delayUs, this, 'fail', errno);
  }

  wake(tag: string, data: unknown): void {
    if (tag === 'answer') this.answer(data as R);
    else this.fail(data as Errno);
  }

  get isSettled(): boolean {
    return this.cancelled || this.outcome !== undefined;
  }

  result(): R | undefined {
    if (!this.outcome) return undefined;
    if ('errno' in this.outcome) throw new SysError(this.outcome.errno);
    return this.outcome.answer;
  }

  cancel(): void {
    this.cancelled = true;
    this.watcher?.recorder?.end('no-dns');
    this.runtime.cancelTimer(this.timer);
  }

  private settle(outcome: { readonly answer: R } | { readonly errno: Errno }): void {
    if (this.isSettled) return;
    this.outcome = outcome;
    if ('errno' in outcome) this.watcher?.failedWith(outcome.errno);
    else this.watcher?.succeeded();
    this.runtime.cancelTimer(this.timer);
    this.waitQueue.wakeAll();
  }
}
