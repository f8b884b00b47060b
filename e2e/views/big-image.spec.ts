/**
 * Browser test: the Layers view opens an image with 30 layers and 50,000 files, and reports how long that
 * took.
 */
import { expect, test } from '@playwright/test';
import { dropBigImage } from '../../tools/bench/big-image.ts';
import { layoutProblems } from '../helpers/layout.ts';
import { openPage, prompt } from '../helpers/terminal.ts';

test('a large image opens and only the visible files are rendered', async ({ page }) => {
  await openPage(page);
  await prompt(page);
  // This helper worker computes some of the layer digests.
  const helper = page.waitForEvent('worker', (worker) => worker.url().includes('/hash-'));
  await dropBigImage(page, 30, 50_000);
  await expect(page.getByText('node1: Loaded image: big:1')).toBeVisible({ timeout: 120_000 });
  await helper;
  const opened = Number(
    await page.locator('.layers[data-opened-in]').getAttribute('data-opened-in'),
  );
  await page.getByLabel('File to read').fill('/usr/lib/part0/group0/file-9-0');
  await page.keyboard.press('Enter');
  await expect(
    page.locator('[data-object="file:layer10:/usr/lib/part0/group0/file-9-0"]'),
  ).toBeVisible();
  expect(await layoutProblems(page, '.layers')).toEqual([]);
  await page.getByRole('button', { name: 'Show all layers' }).click();
  await expect(page.locator('.layers-row')).toHaveCount(30);
  const drawn = await page.locator('.layers-file').count();
  console.log(`opened in ${Math.round(opened)} ms, ${drawn} files drawn`);
  // The time covers requesting docker save from the engine, passing it through two workers, parsing it and
  // building the tree.
  expect(opened).toBeGreaterThan(0);
  expect(drawn).toBeLessThan(200);
  await page.locator('[data-object="layer:20"] .layers-more').click();
  for (const path of ['part0', 'part0/group0'])
    await page.locator(`.layers-list [data-object="file:layer20:/usr/lib/${path}"]`).click();
  await expect(page.locator('.layers-list')).toContainText('file-19-1400');
});
