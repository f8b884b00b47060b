/** Browser test for a challenge with its goal diagram and best score. */
import { expect, test } from '@playwright/test';
import { openPage, type } from '../helpers/terminal.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { chooseFromMenu } from '../helpers/menu.ts';

test.beforeEach(skipPreloading);

test('a challenge shows its goal and remembers the lowest command count', async ({ page }) => {
  await openPage(page, '/?lab=14-after-the-restart');
  await expect(page.getByRole('figure', { name: 'Picture' })).toContainText('morning');
  await expect(page.getByText('Setting up the lab')).toBeHidden();
  await page.locator('.question input').first().check();
  await page.locator('.question [type="submit"]').click();
  const counts = page.locator('.score dd');
  await type(page, 'node1', 'docker ps; docker update --restart no web', /^web$/m);
  await expect(counts).toHaveText(['1', '–', '1']);
  await type(page, 'node1', 'docker update --restart always web', /^web$/m);
  await expect(counts).toHaveText(['2', '2', '1']);
  await chooseFromMenu(page, 'All labs');
  await expect(page.locator('.lab-card:has(h3 [href$="14-after-the-restart"])')).toContainText(
    'Done in 2 commands',
  );
});
