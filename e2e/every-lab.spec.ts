/**
 * Browser tests that play the built-in labs from the first step to the last. The labs rotate, one per run.
 * Each step must show the objects that it highlights. `DRYDOCK_SHOTS=FOLDER` also saves a screenshot of each step.
 */
import { expect, test } from '@playwright/test';
import { ownLab, ownLabIds } from '../src/testing/own-labs';
import { sample } from '../src/testing/sample';
import { isIncident, type Lab } from '../src/labs/lab';
import { SEQUELS } from '../src/labs/sequels';
import { Learner, type Hands } from './learner';

/** These labs are played both by clicking and by typing. Challenges have no commands to click. */
const TYPED = ['01-first-container', '01-process', '01-swarm', '02-images', '05-compose'];

function handsFor({ id, path }: Lab): Hands[] {
  if (path === 'challenges' || isIncident({ path })) return ['typing'];
  return TYPED.includes(id) ? ['clicking', 'typing'] : ['clicking'];
}

const ALL = ownLabIds()
  .map(ownLab)
  .flatMap((lab) => handsFor(lab).map((hands) => [lab, hands] as const));
const plays = sample('labs in the browser', ALL, { oneIn: ALL.length, oneInFull: ALL.length });

// The browser window of a school laptop.
test.use({ viewport: { width: 1366, height: 657 } });

async function play(learner: Learner, { id, steps }: Lab): Promise<void> {
  const folder = process.env['DRYDOCK_SHOTS'];
  for (const [i, step] of steps.entries())
    await test.step(step.title, () =>
      learner.doStep(step, folder && `${folder}/${id}-${i + 1}.png`),
    );
}

for (const [lab, hands] of plays) {
  test(`${lab.id} by ${hands}`, async ({ page }) => {
    test.setTimeout(600_000);
    const errors: string[] = [];
    page.on('pageerror', (error) => errors.push(error.message));
    const learner = new Learner(page, hands);
    await learner.open(lab);
    await play(learner, lab);
    await expect(page.locator('.guide-body h1')).toHaveText('Lab finished');
    await expect(page.locator('.guide-recap')).toHaveCount(lab.recap === undefined ? 0 : 1);
    // A lab's sequel is also played in a separate test, where the sequel's own setup prepares the nodes.
    const sequel = hands === 'typing' ? SEQUELS.get(lab.id) : undefined;
    if (sequel) {
      await page.locator('.guide-on').click();
      await play(learner, ownLab(sequel.id));
      await expect(page).toHaveURL(new RegExp(`lab=${sequel.id}$`));
    }
    expect(errors).toEqual([]);
  });
}
