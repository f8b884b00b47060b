/**
 * Starts the slowest test files first, so that the run doesn't end with one worker busy and the rest idle.
 */
import { BaseSequencer, type TestSpecification } from 'vitest/node';

const LONG =
  /\/(recorded-[\w-]+|typed|play|examples|transcripts-\d|projects|demos|what-if|saved-runs|real-machines|archive|options|incidents|search|grade|\w+\.fuzz)\.test\.ts$/;
const LONGEST = /\/(recorded-(29|times)|search|grade|typed|examples)\.test\.ts$/;

const weightOf = ({ moduleId }: TestSpecification) =>
  Number(LONG.test(moduleId)) + Number(LONGEST.test(moduleId));

export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return (await super.sort(files)).toSorted((a, b) => weightOf(b) - weightOf(a));
  }
}
