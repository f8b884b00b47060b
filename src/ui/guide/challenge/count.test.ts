import { expect, test } from 'vitest';
import { scenarioOf } from '../../../labs/class/index.ts';
import { allLabs } from '../../../labs/built-in/every-lab.ts';
import { inlineMachines } from '../../../bin/labs/inline-machines.ts';
import { InlineCluster } from '../../../host/inline/index.ts';
import { countSolution } from './count.ts';
import { BUILT_IN_COUNTS } from './solution-count.ts';

const challenges = allLabs().filter(({ path }) => path === 'challenges');

/** These take two thirds of the time of all challenges. */
const SLOW = ['diverging-replicas', 'autoscaler'];

for (const lab of challenges) {
  const tags = SLOW.includes(lab.id) ? ['slow'] : [];
  test(`the solution of ${lab.id} has its stated count`, { tags }, async () => {
    const cluster = new InlineCluster(scenarioOf(lab));
    const count = await countSolution(lab, inlineMachines(cluster), () => cluster.commands());
    expect(count).toBe(BUILT_IN_COUNTS.get(lab.id));
  });
}

test('each challenge has a picture, hints, no command, and a count to beat', () => {
  expect(challenges).not.toHaveLength(0);
  for (const lab of challenges) {
    const { parts, hints } = lab.steps.at(-1)!;
    expect(
      parts.map(({ kind }) => kind),
      lab.id,
    ).toContain('picture');
    expect(hints.length, lab.id).toBeGreaterThan(1);
    expect(
      lab.steps.flatMap((step) => step.parts.map(({ kind }) => kind)),
      lab.id,
    ).not.toContain('command');
    expect(BUILT_IN_COUNTS.get(lab.id), lab.id).toBeGreaterThan(0);
  }
});
