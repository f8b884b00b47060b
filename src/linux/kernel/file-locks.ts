/**
 * flock(2): who holds a file. A lock belongs to an open file, so all descriptors that share it hold it, and the
 * last one's end gives it back.
 */
import type { Description } from './descriptors';
import { WaitQueue } from './wait-queue';

export type LockKind = 'shared' | 'exclusive';

export class FileLocks {
  /** By file, then by open file. */
  private readonly held = new Map<string, Map<Description, LockKind>>();
  /** Woken whenever somebody lets go. */
  readonly waitQueue = new WaitQueue();

  private keyOf(description: Description): string {
    const { dev, ino } = description.file.stat();
    return `${dev}:${ino}`;
  }

  /** False where others are in the way. A lock of one's own is changed. */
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
