/**
 * Browser tests that play the built-in labs from the first step to the last.
 * Each card must show its unmet goals, and the picture the objects that its step highlights.
 * In the first lab of each path, the next action must be in view too, on a laptop and in two languages.
 * `DRYDOCK_SHOTS=FOLDER` also saves a screenshot of each step.
 */
import { expect, test } from '@playwright/test';
import { ownLab, pathLabIds } from '../../src/testing/own-labs.ts';
import { isIncident, type Lab } from '../../src/labs/lab/lab.ts';
import { SEQUELS } from '../../src/labs/progress/sequels.ts';
import { expectActionInView } from '../helpers/action.ts';
import { say } from '../helpers/language-steps.ts';
import { Learner, type Hands } from '../helpers/learner.ts';
import { setScreen } from '../helpers/screen.ts';

/** These labs are played both by clicking and by typing. Challenges have no commands to click. */
const TYPED = ['01-first-container', '01-process', '01-swarm', '02-images', '05-compose'];

function handsFor({ id, path }: Lab): Hands[] {
  if (path === 'challenges' || isIncident({ path })) return ['typing'];
  return TYPED.includes(id) ? ['clicking', 'typing'] : ['clicking'];
}

const SCREENS = { laptop: { width: 1366, height: 657 }, phone: { width: 390, height: 844 } };
/** ship.spec.ts plays the course. */
const LABS = pathLabIds()
  .map(ownLab)
  .filter(({ project }) => !project);
/** The start of the beginner path. */
const ON_A_PHONE = [
  '01-first-container',
  '01-environment',
  '04-volumes',
  '04-networks',
  '04-debugging',
];
const FIRSTS = ['containers', 'swarm', 'inside'].map((name) =>
  LABS.find(({ path }) => path === name)!,
);
const ALL = [
  ...LABS.flatMap((lab) => handsFor(lab).map((hands) => [lab, hands, 'laptop', 'en'] as const)),
  ...LABS.filter((lab) => ON_A_PHONE.includes(lab.id) || FIRSTS.includes(lab)).map(
    (lab) => [lab, 'clicking', 'phone', 'en'] as const,
  ),
  ...FIRSTS.flatMap((lab) =>
    (['laptop', 'phone'] as const).map((screen) => [lab, 'clicking', screen, 'es'] as const),
  ),
];

async function play(learner: Learner, { id, steps }: Lab, screen: string): Promise<void> {
  const folder = process.env['DRYDOCK_SHOTS'];
  for (const [i, step] of steps.entries())
    await test.step(step.title, () =>
      learner.doStep(step, folder && `${folder}/${id}-${i + 1}-${screen}.png`),
    );
}

for (const [lab, hands, screen, language] of ALL) {
  const name = `${lab.id} by ${hands} on a ${screen}${language === 'en' ? '' : ` in ${language}`}`;
  test(name, async ({ page }) => {
    test.setTimeout(600_000);
    await setScreen(page, SCREENS[screen]);
    const errors: string[] = [];
    page.on('pageerror', (error) => errors.push(error.message));
    const neverScrolls = FIRSTS.includes(lab) && hands === 'clicking' && screen === 'laptop';
    const learner = new Learner(page, hands, { language, neverScrolls });
    await learner.open(lab);
    await play(learner, lab, `${screen}-${language}`);
    await expect(page.locator('.guide-body h1')).toHaveText(say(language, 'Lab finished'));
    if (neverScrolls) await expectActionInView(page.locator('.guide-onward').first());
    await expect(page.locator('.guide-recap')).toHaveCount(lab.recap === undefined ? 0 : 1);
    // A lab's sequel is also played in a separate test, where the sequel's own setup prepares the nodes.
    const sequel = hands === 'typing' ? SEQUELS.get(lab.id) : undefined;
    if (sequel) {
      await page.locator('.guide-on').click();
      await play(learner, ownLab(sequel.id), screen);
      await expect(page).toHaveURL(new RegExp(`lab=${sequel.id}$`));
    }
    expect(errors).toEqual([]);
  });
}
