/** Tests that `drydock labs --ways` finds a planted fault, and none in the built-in labs. */
import { expect, test } from 'vitest';
import { labCluster } from '../../testing/lab-cluster.ts';
import { sample } from '../../testing/sample.ts';
import { needsRehearsal, type Rehearsal } from '../effects/rehearsal.ts';
import { allLabs } from '../built-in/every-lab.ts';
import { parseLab } from '../format/read-lab.ts';
import type { Lab } from '../lab/lab.ts';
import { rehearsalOf } from '../testdata/learner.ts';
import { findWays } from './search.ts';

async function search(lab: Lab, rehearsal?: Rehearsal): Promise<string[]> {
  const played = rehearsal ?? (await rehearsalOf(lab));
  const found = [];
  for await (const { title, reports } of findWays(lab, labCluster(lab), played))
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

test('a near miss that the guide calls the same is reported', async () => {
  const lab = parseLab(
    'a',
    '---\nnodes: 1\n---\n## Run\n~~~run\ndocker run -d --name app -m 64m nginx\n~~~\nSo.',
  );
  const [step] = await rehearsalOf(lab);
  // A rehearsal that knows nothing about the container's settings.
  const changes = { 'container|node1|app': { '*': '?' } };
  const blind = [{ ...step!, lines: step!.lines.map((line) => ({ ...line, changes })) }];
  expect(await search(lab)).toEqual([]);
  expect(await search(lab, blind)).toContain(
    'Run, a flag dropped or altered: missed change: docker run --detach --name=app nginx',
  );
});

const LABS = allLabs().filter(needsRehearsal);

// If a command is meant to fail, write `run fails`.
const SWARM = LABS.filter(({ id }) => id === '04-stack');
test.each([
  ...SWARM,
  ...sample(
    LABS.filter((lab) => !SWARM.includes(lab)),
    53,
  ),
])('the guide follows every way through $id', { tags: ['slow'], timeout: 600_000 }, async (lab) =>
  expect(await search(lab)).toEqual([]),
);
