/**
 * Replacement of the page's run. Autosave registers itself here, because it imports the guide, which calls this.
 */
import { forgetBranches } from '../branches.ts';

interface Saver {
  keep(evenIfUnused?: boolean): Promise<void>;
  leave(): Promise<void>;
  saveAgain(): void;
}

let saver: Saver | undefined;

export function setSaver(made: Saver): void {
  saver = made;
}

/** Replaces the page's run with another one. The stored run is unchanged. */
export async function changeRun(load: () => Promise<void>): Promise<void> {
  await saver?.leave();
  await load();
  forgetBranches();
  saver?.saveAgain();
}

/** Resolves when the run's latest inputs have been stored. */
export const saveRunNow = async (): Promise<void> => saver?.keep();

/** Stores the run even if nothing has been done to its cluster. */
export const saveUnusedRun = async (): Promise<void> => saver?.keep(true);

/** Like `changeRun`, but first stores the page's run if it so far exists only as a link. */
export async function keepAndChangeRun(load: () => Promise<void>): Promise<void> {
  await saveRunNow();
  await changeRun(load);
}
