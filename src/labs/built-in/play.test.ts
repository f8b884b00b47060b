/** Tests that each lab can be solved on every Docker version. */
import { it } from 'vitest';
import { ownPlays } from '../../testing/own-labs.ts';
import { IS_GATE, sample } from '../../testing/sample.ts';
import { enginesOf } from '../authoring/engines.ts';
import type { Lab } from '../lab/lab.ts';
import { SEQUELS } from '../progress/sequels.ts';
import { LABS, MAIN_LABS, expectAsRehearsed, expectSolvable } from '../testdata/solvable.ts';

// main-labs.test.ts plays the main labs, and ui/guide/challenge/count.test.ts the challenges.
const OTHERS = LABS.filter(({ id, path }) => !MAIN_LABS.includes(id) && path !== 'challenges');

/** These take a third of the time of all labs. */
const SLOW = ['12-scale', 'replicate-it-yourself', '08-what-would-break', '10-one-port'];

for (const lab of OTHERS)
  it(`${lab.id} plays as rehearsed`, { tags: SLOW.includes(lab.id) ? ['slow'] : [] }, () =>
    expectAsRehearsed(lab),
  );

/** Appends the steps of the follow-up lab, as if a learner continued with it on the same cluster. */
function withSequel(lab: Lab): Lab {
  const sequel = LABS.find(({ id }) => id === SEQUELS.get(lab.id)?.id);
  return { ...lab, steps: [...lab.steps, ...(sequel?.steps ?? [])] };
}

const PLAYS = LABS.flatMap((lab) => enginesOf(lab).map((engine) => [lab.id, engine, lab] as const));

it.skipIf(IS_GATE).each(PLAYS)('%s can be played with Docker %s', (_id, engine, lab) =>
  expectSolvable(withSequel(lab), engine),
);

// A solution can't show that a check is too lenient, so the gate also plays some `reject` blocks.
const ALTERNATIVES = LABS.filter(({ steps }) => steps.some((step) => step.alternatives))
  .flatMap(({ id }) => ownPlays(id))
  .filter(({ name, lab }) => (IS_GATE ? lab.steps.at(-1)!.mustFail : name !== ''));

it.each(sample(ALTERNATIVES, 8).map(({ name, lab }) => [lab.id, name, lab] as const))(
  '%s %s',
  (_id, _name, lab) => expectSolvable(lab),
);
