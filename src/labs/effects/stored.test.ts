/** Tests that the stored rehearsals are what the labs, the simulator and the rehearsing code give today. */
import { expect, test } from 'vitest';
import { labCluster } from '../../testing/lab-cluster';
import { allLabs } from '../every-lab';
import { needsRehearsal } from './rehearsal';
import { rehearse } from './rehearse';
import { storedRehearsal } from './stored';

test.each(allLabs().filter(needsRehearsal))(
  'the stored rehearsal of $id is up to date',
  async (lab) => {
    const steps = await rehearse(lab, labCluster(lab));
    expect(steps.map(({ isSolved }) => isSolved)).toEqual(lab.steps.map(() => true));
    expect(await storedRehearsal(lab), `Run: npm run gen:rehearsals -- ${lab.id}`).toEqual(steps);
  },
  300_000,
);
