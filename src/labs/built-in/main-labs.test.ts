/** Tests that the image lab and the Swarm lab can be solved, and so can their sequels. */
import { it } from 'vitest';
import { LABS, MAIN_LABS, expectAsRehearsed } from '../testdata/solvable.ts';

it.each(MAIN_LABS)('%s plays as rehearsed', (id) =>
  expectAsRehearsed(LABS.find((lab) => lab.id === id)!),
);
