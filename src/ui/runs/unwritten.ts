/**
 * Inputs that are still unsaved on unload. An unloading page can't wait for IndexedDB, so they go to localStorage,
 * and the next page moves them to the run store.
 */
import { fromJson, toJson } from '../../lib/base/index.ts';
import { groupOf } from './kept-run.ts';
import type { RunStore, WholeRun } from './run-store.ts';
import { ownKey } from '../kit/own-storage.ts';

/** Earlier releases used this prefix as the only key. */
const UNWRITTEN = ownKey('drydock.unwritten');
/** Each run has its own key, because several tabs can close at once. */
const keyOf = (id: string) => `${UNWRITTEN}.${id}`;

export interface Unwritten extends WholeRun {
  /** The inputs start a branch. The stored run is first copied to this ID, unless that exists. */
  readonly leaves?: string | undefined;
}

/** False if storage is blocked or full. */
export function leaveUnwritten(rest: Unwritten): boolean {
  try {
    localStorage.setItem(keyOf(rest.kept.id), toJson(rest));
    return true;
  } catch {
    return false;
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
      const { kept, piece, leaves } = fromJson(text) as Unwritten;
      if (leaves) await keepAsBranch(runStore, kept, leaves);
      await runStore.write(kept, piece);
    } catch {
      // The stored run is unchanged.
    }
    // Only now, because this page may close before the write ends too.
    if (localStorage.getItem(key) === text) localStorage.removeItem(key);
  }
}

async function keepAsBranch(runStore: RunStore, run: WholeRun['kept'], id: string): Promise<void> {
  const stored = await runStore.read(run.id);
  if (stored?.kept.owner !== run.owner) return;
  const { kept, piece } = stored;
  const branch = { ...kept, id, group: groupOf(kept), name: '', at: kept.head.until };
  if (!(await runStore.get(id))) await runStore.write(branch, piece);
  await runStore.moveName(run.id, id);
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
