/**
 * Browser tests for time travel: seeking back with a click, branching, returning to the first branch, and
 * sharing the whole run as a link.
 */
import { expect, test } from '@playwright/test';
import { accessible } from '../helpers/accessible';
import { skipPreloading } from '../helpers/preloading';
import { openPage, prompt, shows, type } from '../helpers/terminal';
import { chooseOnTimeline } from '../helpers/menu';

test.beforeEach(skipPreloading);

test('seeks back, branches, returns and shares the run', async ({ page, context }) => {
  await openPage(page);
  await type(page, 'node1', 'docker swarm init', /join-token manager/);
  await type(page, 'node1', 'docker service create -d --name web nginx', /\n\w{25}\n/);
  await expect(page.locator('.machine')).toContainText(['web.1', '', '']);

  await chooseOnTimeline(page, 'Rewind to before your last command');
  await expect(page.getByRole('button', { name: 'Resume time' })).toBeVisible();
  await expect(page.locator('.machine').first()).not.toContainText('web.1');
  await page.getByRole('button', { name: 'Show the whole run' }).click();
  await expect(page.getByRole('list', { name: 'Your commands' })).toContainText('service create');
  await accessible(page);
  await page.getByRole('button', { name: 'Show the latest story' }).click();
  await shows(page, /# docker service create -d --name web nginx$/);
  await page.keyboard.press('Control+c');
  await prompt(page);
  await type(page, 'node1', 'docker service create -d --name other redis', /\n\w{25}\n/);
  await expect(page.locator('.machine').first()).toContainText('other.1');

  await page.getByRole('button', { name: 'Branches' }).click();
  await page.getByRole('menuitem', { name: 'Branch 1' }).click();
  await expect(page.locator('.machine').first()).toContainText('web.1');
  await expect(page.locator('.machine').first()).not.toContainText('other.1');

  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const link = page.getByLabel('Link to this run');
  await expect(link).toHaveValue(/#run=/);
  const other = await context.newPage();
  await openPage(other, await link.inputValue());
  await expect(other.locator('.machine').first()).toContainText('web.1');
  await shows(other, 'docker service create -d --name web nginx');
});

test('an endless computation offers a way back', async ({ page }) => {
  await page.clock.install();
  await openPage(page);
  await type(page, 'node1', 'echo precious > work; cat work', '\nprecious\n');
  // The run is saved shortly after each action.
  await expect(async () => {
    await page.clock.runFor(500);
    expect(await page.evaluate(() => history.state as unknown)).toHaveProperty('drydock.id');
  }).toPass();
  // The pattern has a backreference so that matching hangs. Browsers have a fast path for patterns without
  // one.
  await page.keyboard.type(`echo ${'a'.repeat(60)}b | grep -E "^(a+)+(.)\\2$"\n`);
  const back = page.getByRole('button', { name: 'Undo the last command' });
  // Keep advancing the clock: the longer the nodes took to start, the longer they must be unresponsive to
  // count as stuck.
  await expect(async () => {
    await page.clock.runFor(15_000);
    await expect(back).toBeVisible({ timeout: 100 });
  }).toPass();
  const loaded = page.waitForEvent('load');
  await back.click();
  await loaded;
  await prompt(page);
  await type(page, 'node1', 'cat work', '\nprecious\n');
});
