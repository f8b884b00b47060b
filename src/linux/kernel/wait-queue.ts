/**
 * Wait queues, for processes blocked on a pipe end, socket, terminal or pending lookup. Models the kernel's
 * `wait_queue_head_t`. A woken waiter leaves all queues and retries its call, so a queue never needs to know
 * what each waiter is waiting for.
 */

/** A blocked process or kernel component. */
export interface Waiter {
  /** Called when something may have changed. Must only schedule work, never run programs synchronously. */
  wakeUp(): void;
}

export class WaitQueue {
  private readonly waiters = new Set<Waiter>();

  add(waiter: Waiter): void {
    this.waiters.add(waiter);
  }

  remove(waiter: Waiter): void {
    this.waiters.delete(waiter);
  }

  /** Wakes all waiters in FIFO order. */
  wakeAll(): void {
    if (this.waiters.size === 0) return;
    const woken = [...this.waiters];
    this.waiters.clear();
    for (const waiter of woken) waiter.wakeUp();
  }
}
