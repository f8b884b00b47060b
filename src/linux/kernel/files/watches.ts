/** Watchers waiting for writes to the files of one filesystem (inotify's IN_MODIFY). */
import { WaitQueue } from '../wait-queue.ts';

export class Watches {
  private queues: Map<object, WaitQueue> | undefined;

  /** Returns the wait queue for a file. The queue is woken only once, on the next write to the file. */
  of(file: object): WaitQueue {
    this.queues ??= new Map();
    const queue = this.queues.get(file) ?? new WaitQueue();
    this.queues.set(file, queue);
    return queue;
  }

  /**
   * Wakes the watchers of a file that was written. Pass every inode that represents the file, such as both its
   * union filesystem inode and its inode in a layer.
   */
  written(...files: readonly object[]): void {
    if (!this.queues?.size) return;
    for (const file of files) {
      const queue = this.queues.get(file);
      this.queues.delete(file);
      queue?.wakeAll();
    }
  }
}
