/** Who waits for files of one filesystem to be written (inotify's IN_MODIFY). */
import { WaitQueue } from '../wait-queue';

export class Watches {
  private readonly queues = new Map<object, WaitQueue>();

  /** Woken once. */
  of(file: object): WaitQueue {
    const queue = this.queues.get(file) ?? new WaitQueue();
    this.queues.set(file, queue);
    return queue;
  }

  /** All names of one file. */
  written(...files: readonly object[]): void {
    if (this.queues.size === 0) return;
    for (const file of files) {
      const queue = this.queues.get(file);
      this.queues.delete(file);
      queue?.wakeAll();
    }
  }
}
