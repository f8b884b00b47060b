/** Labs that resume on an earlier simulator build can be finished on the current one. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, type Page } from '@playwright/test';
import { chooseFromMenu, chooseHelp, chooseStep } from '../helpers/menu.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { openPage, shows, type } from '../helpers/terminal.ts';

test.beforeEach(skipPreloading);

const REPLAY = { timeout: 120_000 };
const fragmentOf = (folder: string) =>
  readFileSync(join(import.meta.dirname, '../golden', folder, 'link.txt'), 'utf8')
    .replace(/^[^#]*/, '')
    .trim();
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const BADGE = 'Earlier simulator version';

async function rebuild(page: Page): Promise<void> {
  await button(page, 'Rebuild on the current version').click(REPLAY);
  await expect(button(page, BADGE)).toHaveCount(0, REPLAY);
  await expect(page.locator('.step-status')).toHaveCount(0, REPLAY);
}

test('a step whose command the old build lacks is finished after a rebuild', async ({ page }) => {
  await openPage(page, `/?lab=07-no-gap${fragmentOf('332bc3f9/04-postgres-volume')}`);
  await expect(page.getByText('where this step may not work')).toBeVisible(REPLAY);
  await type(page, 'node1', 'chaos traffic 80 10', 'is not a chaos command');
  await rebuild(page);
  await type(page, 'node1', 'docker service create -q --name web -p 80:80 nginx:1.28');
  await type(page, 'node1', 'chaos traffic 80 10');
  await button(page, 'Next step').click(REPLAY);
  await expect(page.getByRole('heading', { name: 'Update with the default' })).toBeVisible();

  await chooseFromMenu(page, 'My runs');
  const runs = page.getByRole('dialog', { name: 'My runs' }).getByRole('listitem');
  await expect(runs).toHaveCount(2);
  await runs.last().locator('.runs-name').click();
  await expect(button(page, BADGE)).toBeVisible(REPLAY);
  await shows(page, 'is not a chaos command');
});

test('a rebuild keeps the step, the done steps and the answers', async ({ page }) => {
  await openPage(page, `/${fragmentOf('7d17cb3f/02-lab-with-answers')}`);
  await expect(button(page, BADGE)).toBeVisible(REPLAY);
  const steps = page.locator('.guide-progress i');
  const states = () => steps.evaluateAll((all) => all.map((step) => step.dataset['state']));
  const answer = page.getByRole('radio', { checked: true, disabled: true });
  await shows(page, '5040 notes/big.txt');
  await expect(answer).toHaveAccessibleName(/^The same file that web serves/);
  const before = await states();
  expect(before).toContain('done');
  await rebuild(page);
  expect(await states()).toEqual(before);
  // On the new nodes, the step starts again with the commands above its question.
  for (const _ of ['inspect', 'cat']) await chooseHelp(page, 'Read ahead');
  await expect(answer).toHaveAccessibleName(/^The same file that web serves/);
  await chooseStep(page, before.indexOf('done') + 1);
  await expect(answer).not.toHaveAccessibleName(/^The same file/);
  await chooseFromMenu(page, 'My runs');
  await expect(page.getByRole('dialog', { name: 'My runs' }).getByRole('listitem')).toHaveCount(2);
});
