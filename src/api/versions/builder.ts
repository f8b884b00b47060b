/** Version differences in the classic builder's output. */
import type { ByRelease } from './release.ts';

/** The message that is printed when a step's intermediate container is removed. */
export const INTERMEDIATE_REMOVED: ByRelease<(id: string) => string> = {
  '20.10': (id) => `Removing intermediate container ${id}\n`,
  '28': (id) => ` ---> Removed intermediate container ${id}\n`,
};

/**
 * How the error "X is not a valid change command" for `--change` spells the Dockerfile instruction X: as the
 * user wrote it, or in lowercase.
 */
export const CHANGE_WORD: ByRelease<(written: string) => string> = {
  '20.10': (written) => written.toLowerCase(),
  '28': (written) => written,
};
