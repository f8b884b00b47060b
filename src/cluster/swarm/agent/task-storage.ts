/**
 * No-op task storage, used when an agent is given no storage. That agent forgets its tasks when the daemon
 * restarts.
 */
import type { TaskStorage } from '../leader.ts';
import type { StoredTask } from '../store/index.ts';

export class NoStorage implements TaskStorage {
  load(): readonly StoredTask[] {
    return [];
  }
  put(): void {}
  remove(): void {}
}
