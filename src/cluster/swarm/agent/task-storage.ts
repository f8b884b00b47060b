/** No-op task storage for nodes without a connected disk. Their tasks don't survive a daemon restart. */
import type { TaskStorage } from '../leader';
import type { StoredTask } from '../store';

export class NoStorage implements TaskStorage {
  load(): readonly StoredTask[] {
    return [];
  }
  put(): void {}
  remove(): void {}
}
