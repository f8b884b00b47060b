/** Tests that `drydock labs --ways` finds a planted fault, and none in the built-in labs. */
import { expect, test } from 'vitest';
import { labCluster } from '../../testing/lab-cluster';
import { sample } from '../../testing/sample';
import { needsRehearsal } from '../effects/rehearsal';
import { storedRehearsal } from '../effects/stored';
import { allLabs } from '../every-lab';
import { parseLab } from '../format/read-lab';
import type { Lab } from '../lab';
import { rehearsalOf } from '../testdata/learner';
import { findWays } from './search';

async function search(lab: Lab): Promise<string[]> {
  const found = [];
  for await (const { title, reports } of findWays(lab, labCluster(lab), await rehearsalOf(lab)))
    for (const { way, findings } of reports)
      found.push(...findings.map(({ kind, about }) => `${title}, ${way}: ${kind}: ${about}`));
  return found;
}

test('a goal that only one spelling meets is reported', async () => {
  const labWith = (goal: string) =>
    parseLab(
      'a',
      `---\nformat: 2\nnodes: 1\n---\n## List\n~~~run\ndocker ps -a\n~~~\n~~~check\n${goal}\n~~~`,
    );
  expect(await search(labWith('node1 printed "docker ps -a"'))).toContain(
    'List, aliases and long flags: refused goal: node1 printed "docker ps -a"',
  );
  expect(await search(labWith('node1 ran "docker ps --all"'))).toEqual([]);
});

const LABS = allLabs().filter(needsRehearsal);

test.each(LABS)('the stored rehearsal of $id is up to date', async (lab) => {
  const steps = await storedRehearsal(lab);
  const solved = steps?.map(({ isSolved }) => isSolved);
  expect(solved, `Run: npm run gen:rehearsals -- ${lab.id}`).toEqual(lab.steps.map(() => true));
});

// If a command is meant to fail, write `run fails`.
test.each(sample(LABS, 25))(
  'the guide follows every way through $id',
  async (lab) => expect(await search(lab)).toEqual([]),
  600_000,
);
