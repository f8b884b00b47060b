/**
 * Inputs that are still unsaved on unload. An unloading page can't wait for IndexedDB, so they go to localStorage,
 * and the next page moves them to the run store.
 */
import { fromJson, toJson } from '../../lib/base';
import type { RunStore, WholeRun } from './run-store';
import { ownKey } from '../kit/own-storage';

/** Earlier releases used this prefix as the only key. */
const UNWRITTEN = ownKey('drydock.unwritten');
/** Each run has its own key, because several tabs can close at once. */
const keyOf = (id: string) => `${UNWRITTEN}.${id}`;

export function leaveUnwritten(rest: WholeRun): void {
  try {
    localStorage.setItem(keyOf(rest.kept.id), toJson(rest));
  } catch {
    // Storage is blocked or full. The last few inputs are lost.
  }
}

/** The page was restored and is saving again, so the leftover would overwrite newer inputs. */
export function dropUnwritten(id: string): void {
  try {
    localStorage.removeItem(keyOf(id));
  } catch {
    // Nothing was stored either.
  }
}

/** The store rejects the inputs if the run has since been deleted or taken over. */
export async function shelveUnwritten(runStore: RunStore): Promise<void> {
  for (const [key, text] of readUnwritten()) {
    try {
      const { kept, piece } = fromJson(text) as WholeRun;
      await runStore.write(kept, piece);
    } catch {
      // The stored run is unchanged.
    }
    // Only now, because this page may close before the write ends too.
    if (localStorage.getItem(key) === text) localStorage.removeItem(key);
  }
}

function readUnwritten(): [key: string, text: string][] {
  try {
    const keys = Object.keys(localStorage).filter((key) => key.startsWith(UNWRITTEN));
    return keys.map((key) => [key, localStorage.getItem(key) ?? '']);
  } catch {
    // Storage is blocked.
    return [];
  }
}
