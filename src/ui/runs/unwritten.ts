/**
 * Inputs that are still unsaved on unload. An unloading page can't wait for IndexedDB, so they go to localStorage,
 * and the next page moves them to the run store.
 */
import { fromJson, toJson } from '../../lib/base';
import type { RunStore, WholeRun } from './run-store';

const UNWRITTEN = 'drydock.unwritten';

export function leaveUnwritten(rest: WholeRun): void {
  try {
    localStorage.setItem(UNWRITTEN, toJson(rest));
  } catch {
    // Storage is blocked or full. The last few inputs are lost.
  }
}

/** The page was restored and is saving again, so the leftover would overwrite newer inputs. */
export function dropUnwritten(): void {
  try {
    localStorage.removeItem(UNWRITTEN);
  } catch {
    // Nothing was stored either.
  }
}

/** The store rejects the inputs if the run has since been deleted or taken over. */
export async function shelveUnwritten(runStore: RunStore): Promise<void> {
  try {
    const text = localStorage.getItem(UNWRITTEN);
    if (text === null) return;
    dropUnwritten();
    const { kept, piece } = fromJson(text) as WholeRun;
    await runStore.write(kept, piece);
  } catch {
    // The stored run is unchanged.
  }
}
