/** Browser test for the way back from a command that never ends. */
import { expect, test } from '@playwright/test';
import { skipPreloading } from '../helpers/preloading.ts';
import { openPage, prompt, type } from '../helpers/terminal.ts';

test.beforeEach(skipPreloading);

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
