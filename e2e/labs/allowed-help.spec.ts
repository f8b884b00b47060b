/** Browser tests that the page keeps the cause of a challenge or task to itself. */
import { expect, test, type Page } from '@playwright/test';
import { button } from '../helpers/class-steps.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { enter, openPage, prompt } from '../helpers/terminal.ts';

test.use({ viewport: { width: 1366, height: 657 } });
test.beforeEach(skipPreloading);

async function openLab(page: Page, lab: string): Promise<void> {
  await openPage(page, `/?lab=${lab}`);
  await expect(page.locator('.guide-next[aria-disabled="false"]')).toBeVisible();
}

/** The HTML includes tooltips and labels. */
const expectNowhere = async (page: Page, cause: RegExp) =>
  expect(await page.locator('.app').innerHTML()).not.toMatch(cause);

test('only Why? says why the tasks of a challenge are pending', async ({ page }) => {
  const cause = /max.replicas|replicas-max|no suitable node|how to fix/i;
  await openLab(page, '19-no-room');
  const pending = page.getByRole('group', { name: 'Pending tasks of web' });
  await expect(pending).toBeVisible();
  await expectNowhere(page, cause);
  await pending.getByRole('button', { name: 'Pending', exact: true }).click();
  await button(page, 'Tasks').click();
  await expect(page.locator('.slot-task')).toHaveCount(6);
  await expectNowhere(page, cause);
  await page.locator('.slot-task', { hasText: 'pending' }).first().click();
  await expect(page.locator('.inspector')).toContainText('waiting for the scheduler');
  await expectNowhere(page, cause);
  await page.locator('.inspector').getByRole('button', { name: 'Why?' }).click();
  await expect(page.locator('.why-chain')).toContainText(/replica/);
});

test('a challenge shows its cut link after a hint, and never Heal all', async ({ page }) => {
  await openLab(page, '23-cut-off');
  await expect(page.locator('.status-board')).toContainText('node3 down');
  await expectNowhere(page, /node3: cut|chaos cut|Heal all/);
  await page.getByRole('button', { name: /^Search/ }).click();
  await page.keyboard.type('heal');
  await expect(page.getByRole('option').first()).toBeVisible();
  await expect(page.getByRole('option', { name: /^Heal all/ })).toHaveCount(0);
  await page.keyboard.press('Escape');
  await button(page, 'Hint').click();
  await expect(page.locator('.swarm-bottom .fault-mark')).toHaveText('node1 – node3: cut');
  await expect(button(page, 'Heal all')).toHaveCount(0);
});

test('a task offers no placeholder', async ({ page }) => {
  await openLab(page, 'roll-back-a-service&variation=3');
  await prompt(page);
  await page.locator('.xterm-helper-textarea').focus();
  await enter(page, 'docker pull nginx:1.300');
  // The learner's own image gets a notice, and the planted one has none to page to.
  const notice = page.getByRole('note', { name: 'Simulation notice' });
  await expect(notice).toContainText('nginx:1.300');
  await expect(notice.locator('.adviser-next')).toHaveCount(0);
  await expectNowhere(page, /placeholder on|Allow placeholders/);
});
