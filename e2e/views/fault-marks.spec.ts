/** The marks of faults in the Overview: they cover nothing, and a click repairs what they stand for. */
import { expect, test } from '@playwright/test';
import { SIZES, expectToFit } from '../helpers/layout.ts';
import { run } from '../helpers/scenes.ts';
import { openPage, prompt } from '../helpers/terminal.ts';

test.use({ viewport: SIZES[0] });

test('a mark offers its repair first, and Heal all ends every fault', async ({ page }) => {
  await openPage(page, '/?nodes=5&managers=1&seed=1');
  await prompt(page);
  await page.locator('.terminal-screen').first().click();
  await run(page, 'docker service create -q --name web --replicas 5 -p 80:80 nginx:1.28');
  await run(page, 'chaos hang web on node2 && chaos disk-full node3 && chaos loss all 1%');
  await run(page, 'chaos crash node5 && chaos registry down');
  await expect(page.locator('.swarm-tile[data-hung="true"]')).toHaveCount(1);
  await expect(page.locator('[data-object="node:node5"] [data-timer]').first()).toBeVisible();
  await expectToFit(page, 'five faults', '.canvas-view');
  const repair = async (name: RegExp) => {
    const mark = page.locator('.swarm').getByRole('button', { name });
    await mark.click();
    await page.getByRole('menuitem').first().click();
    await expect(mark).toHaveCount(0);
  };
  await repair(/: hung$/);
  await expect(page.locator('.swarm-tile[data-hung="true"]')).toHaveCount(0);
  await repair(/^all links: 1% loss$/);
  await expect(page.locator('.fault-mark')).toHaveCount(3);
  await page.getByRole('button', { name: 'Heal all' }).click();
  await expect(page.locator('.fault-mark')).toHaveCount(0);
  await expect(page.getByRole('button', { name: 'Heal all' })).toHaveCount(0);
});
