/** Browser test of explanations. */
import { expect, test } from '@playwright/test';
import { BROKEN_SHOP } from '../../src/testing/broken-shop.ts';
import { accessible } from '../helpers/accessible.ts';
import { run } from '../helpers/scenes.ts';
import { enter, openPage, prompt, shows } from '../helpers/terminal.ts';
import { skipPreloading } from '../helpers/preloading.ts';

test.beforeEach(skipPreloading);

test.use({ viewport: { width: 1366, height: 657 } });

test("Why? leads from a proxy's 502 to the line of the Compose file", async ({ page }) => {
  await openPage(page, '/?nodes=1&seed=1');
  await prompt(page);
  await page.locator('.terminal-screen').first().click();
  await run(page, BROKEN_SHOP);
  await enter(page, 'curl -si localhost:8080 | head -1');
  await shows(page, '502 Bad Gateway');
  const button = page.locator('.story .why-button[data-why^="request"]');
  await button.click();
  const panel = page.getByRole('complementary', { name: 'Explanation' });
  await expect(panel.getByRole('listitem').first()).toContainText('502');
  await expect(panel.getByRole('listitem').last()).toContainText('5432');
  await expect(panel.locator('.why-change')).toContainText('compose.yaml, line 12');
  await expect(panel.locator('ins')).toHaveText('DB_PORT: 5432');
  await accessible(page);
  await page.keyboard.press('Escape');
  await expect(button).toBeFocused();
  await expect(panel).toBeHidden();
  // The trial ran on a copy, so the file is as it was.
  await button.click();
  await panel.getByRole('button', { name: 'Open the file' }).click();
  await expect(page.locator('.cm-content')).toContainText('image: nginx:alpine');
  await expect(panel.locator('del')).toHaveText('DB_PORT: 5433');
});
