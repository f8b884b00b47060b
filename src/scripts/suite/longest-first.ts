/**
 * Starts the slowest test files first, so that the run doesn't end with one worker busy and the rest idle.
 */
import { relative } from 'node:path';
import { normalizePath } from 'vite';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import recorded from '../gate/costs.json' with { type: 'json' };

const COSTS: Readonly<Record<string, number>> = recorded;
/** A file outside the gate has no recorded cost, and is probably slow. */
const UNKNOWN = 1000;

const costOf = ({ project, moduleId }: TestSpecification) =>
  COSTS[normalizePath(relative(project.config.root, moduleId))] ?? UNKNOWN;

export class LongestFirst extends BaseSequencer {
  override sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    // Isolated files come last: each of them would end a worker, whose loaded modules the others share.
    const isolated = ({ project }: TestSpecification) => Number(project.config.isolate);
    return Promise.resolve(
      files.toSorted(
        (a, b) =>
          isolated(a) - isolated(b) ||
          costOf(b) - costOf(a) ||
          a.moduleId.localeCompare(b.moduleId),
      ),
    );
  }
}
