import { expect, test } from 'vitest';
import { labCluster } from '../../testing/lab-cluster.ts';
import { parseLab } from '../format/read-lab.ts';
import { CarelessLearner } from '../slips/careless-learner.ts';
import { block, moves } from '../testdata/learner.ts';

const LAB = parseLab(
  'x',
  `---\nformat: 2\nnodes: 1\npath: incidents\n---\n${block('setup', 'docker create --name web nginx')}` +
    `## Down\n${block('task', 'Fix it.')}${block('check node1 It runs', 'docker exec web true')}`,
);

test('an incident’s goal is marked while it is false again, and its pass stays', async () => {
  // The page doesn't rehearse an incident.
  const learner = new CarelessLearner(LAB, labCluster(LAB), []);
  await learner.begin();
  await learner.open();
  const lapsedAfter = async (line: string) => {
    await learner.follow(moves([line]));
    await learner.inspect();
    expect(learner.unmet).toEqual([]);
    return learner.lapsed.length;
  };
  expect(await lapsedAfter('docker start web')).toBe(0);
  expect(await lapsedAfter('docker rm -f web')).toBe(1);
  expect(await lapsedAfter('docker run -d --name web nginx')).toBe(0);
});
