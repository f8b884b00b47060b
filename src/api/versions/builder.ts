/** What the classic builder says, where releases differ. */
import type { ByRelease } from './release';

/** The container of a step is gone. */
export const INTERMEDIATE_REMOVED: ByRelease<(id: string) => string> = {
  '20.10': (id) => `Removing intermediate container ${id}\n`,
  '28': (id) => ` ---> Removed intermediate container ${id}\n`,
};

/** An instruction in an error about `--change`, as it was written or in small letters. */
export const CHANGE_WORD: ByRelease<(written: string) => string> = {
  '20.10': (written) => written.toLowerCase(),
  '28': (written) => written,
};
