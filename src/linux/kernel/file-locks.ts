/**
 * flock(2) locks. A lock belongs to an open file description, so all descriptors that share it hold the lock,
 * and closing the last one releases it.
 */
import type { Description } from './descriptors.ts';
import { WaitQueue } from './wait-queue.ts';

export type LockKind = 'shared' | 'exclusive';

export class FileLocks {
  /** The locks currently held, keyed by file and then by open file description. */
  private readonly held = new Map<string, Map<Description, LockKind>>();
  /** Woken whenever a lock is released. */
  readonly waitQueue = new WaitQueue();

  private keyOf(description: Description): string {
    const { dev, ino } = description.file.stat();
    return `${dev}:${ino}`;
  }

  /**
   * Takes a lock; returns false if another lock conflicts. An existing lock of the same open file description
   * is converted.
   */
  take(description: Description, kind: LockKind): boolean {
    const key = this.keyOf(description);
    const holders = this.held.get(key) ?? new Map<Description, LockKind>();
    for (const [other, theirs] of holders)
      if (other !== description && (kind === 'exclusive' || theirs === 'exclusive')) return false;
    holders.set(description, kind);
    this.held.set(key, holders);
    description.locks = this;
    return true;
  }

  release(description: Description): void {
    for (const [key, holders] of this.held) {
      if (!holders.delete(description)) continue;
      if (holders.size === 0) this.held.delete(key);
    }
    description.locks = undefined;
    this.waitQueue.wakeAll();
  }
}
