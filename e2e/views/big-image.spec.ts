/**
 * Browser test: the Layers view opens an image with 20 layers and 50,000 files, and reports how long that
 * took.
 */
import { expect, test } from '@playwright/test';
import { dropBigImage } from '../helpers/big-image';
import { layoutProblems } from '../helpers/layout';
import { openPage, prompt } from '../helpers/terminal';
import { ALL_ONLY } from '../helpers/gate';

test('a large image opens and only the visible rows are rendered', ALL_ONLY, async ({ page }) => {
  await openPage(page);
  await prompt(page);
  // This helper worker computes some of the layer digests.
  const helper = page.waitForEvent('worker', (worker) => worker.url().includes('/hash-'));
  await dropBigImage(page, 20, 50_000);
  await expect(page.getByText('node1: Loaded image: big:1')).toBeVisible({ timeout: 120_000 });
  await helper;
  const opened = Number(await page.locator('.union').getAttribute('data-opened-in'));
  await page.getByLabel('File to read').fill('/usr/lib/part0/group0/file-9-0');
  await page.keyboard.press('Enter');
  await expect(page.locator('[data-object="layer:10"]')).toBeVisible();
  expect(await layoutProblems(page, '.union')).toEqual([]);
  await page.getByRole('tab', { name: 'Files' }).click();
  await page.getByRole('button', { name: 'Close file' }).click();
  await expect(page.locator('.stack-layer')).toHaveCount(20);
  const drawn = await page.locator('.file-row').count();
  console.log(`opened in ${Math.round(opened)} ms, ${drawn} rows drawn`);
  // The time covers requesting docker save from the engine, passing it through two workers, parsing it and
  // building the tree.
  expect(opened).toBeGreaterThan(0);
  expect(drawn).toBeLessThan(200);
  await page.getByLabel('Find a path').fill('file-19-2400');
  await expect(page.locator('.file-row', { hasText: 'file-19-2400' })).toBeVisible();
});
