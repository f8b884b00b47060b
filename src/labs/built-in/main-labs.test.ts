/** Tests that the image lab and the Swarm lab can be solved, with their sequels. */
import { it } from 'vitest';
import { enginesOf } from '../authoring/engines';
import { LABS, MAIN_LABS, expectSolvable } from '../testdata/solvable';

it.each(MAIN_LABS)('%s can be played', (id) => {
  const lab = LABS.find((each) => each.id === id)!;
  return expectSolvable(lab, enginesOf(lab)[0]!);
});
