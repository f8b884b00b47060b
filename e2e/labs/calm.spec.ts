/** Browser tests of how much the steps of the containers and Swarm paths show. Journeys check a sample. */
import { ownLab, pathLabIds } from '../../src/testing/own-labs.ts';
import { expectCalmArrivals, expectCalmSteps } from '../helpers/calm.ts';
import { test } from '../helpers/journey.ts';

for (const id of ['01-first-container', '01-environment', '04-volumes'] as const)
  test(`each step of ${id} is calm, also after a slip`, ({ page }) => expectCalmSteps(page, id));

for (const lab of pathLabIds().map(ownLab))
  if (lab.path === 'containers' || lab.path === 'swarm')
    test(`${lab.path}: each step of ${lab.id} has at most 16 controls`, async ({ page }) => {
      test.setTimeout(600_000);
      await expectCalmArrivals(page, lab);
    });
