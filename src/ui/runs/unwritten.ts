/**
 * A page that is left does not wait for the database. What was still on its way there is put into the browser's small
 * storage, which answers at once, and the next page brings it to the shelf.
 */
import { fromJson, toJson } from '../../lib/base';
import type { RunStore, WholeRun } from './run-store';

const UNWRITTEN = 'drydock.unwritten';

export function leaveUnwritten(rest: WholeRun): void {
  try {
    localStorage.setItem(UNWRITTEN, toJson(rest));
  } catch {
    // Forbidden or full: then the run is that of a moment before.
  }
}

/** The page has come back and goes on writing: what it left would cut that off. */
export function dropUnwritten(): void {
  try {
    localStorage.removeItem(UNWRITTEN);
  } catch {
    // Then nothing was left either.
  }
}

/** The shelf refuses it where the run has been thrown away or taken over since. */
export async function shelveUnwritten(runStore: RunStore): Promise<void> {
  try {
    const text = localStorage.getItem(UNWRITTEN);
    if (text === null) return;
    dropUnwritten();
    const { kept, piece } = fromJson(text) as WholeRun;
    await runStore.write(kept, piece);
  } catch {
    // The run stays as the shelf has it.
  }
}
