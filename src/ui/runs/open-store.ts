/** The page's connection to the run store. */
import { RunStore } from './run-store.ts';
import { shelveUnwritten } from './unwritten.ts';

let runStore: Promise<RunStore> | undefined;

/** One connection for the whole page. */
export function openRunStore(): Promise<RunStore> {
  return (runStore ??= RunStore.open().then(
    async (opened) => {
      await shelveUnwritten(opened);
      return opened;
    },
    (error: unknown) => {
      // The next caller tries again.
      runStore = undefined;
      throw error;
    },
  ));
}
