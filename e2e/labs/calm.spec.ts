/** Browser tests of how much the second and third lab show. A journey checks the first. */
import { expectCalmSteps } from '../helpers/calm';
import { test } from '../helpers/journey';

for (const id of ['01-environment', '04-volumes'] as const)
  test(`each step of ${id} is calm, also after a slip`, ({ page }) => expectCalmSteps(page, id));
