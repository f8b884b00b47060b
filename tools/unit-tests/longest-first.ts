/**
 * The order of the unit test files. The slowest start first, so that the run doesn't end with one worker busy and
 * the other idle. Vitest's own order knows the durations only from an earlier run, which a fresh clone lacks.
 */
import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** Folders whose tests play whole labs, demos and transcripts. */
const LONGEST = /\/src\/(labs\/built-in|testing\/transcripts|host\/inline)\//;

function rank({ project, moduleId }: TestSpecification): number {
  // Isolated files come last: each of them would end a worker, whose loaded modules the others share.
  if (project.config.isolate) return 2;
  return LONGEST.test(moduleId) ? 0 : 1;
}

export class LongestFirst extends BaseSequencer {
  override sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return Promise.resolve(
      files.toSorted((a, b) => rank(a) - rank(b) || a.moduleId.localeCompare(b.moduleId)),
    );
  }
}
