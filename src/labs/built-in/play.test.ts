/** Tests that each lab can be solved on every Docker version. */
import { it } from 'vitest';
import { sampleEngines } from '../../testing/sample-engines';
import { enginesOf } from '../authoring/engines';
import { LABS, MAIN_LABS, expectSolvable } from '../testdata/solvable';

const PLAYED = sampleEngines(LABS)
  // main-labs.test.ts plays these.
  .filter(([lab, engine]) => !(MAIN_LABS.includes(lab.id) && engine === enginesOf(lab)[0]))
  .map(([lab, engine]) => [lab.id, engine, lab] as const);

it.each(PLAYED)('%s can be played with Docker %s', (_id, engine, lab) =>
  expectSolvable(lab, engine),
);
