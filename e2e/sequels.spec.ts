/** Browser tests of labs that continue in a sequel. */
import { expect, test } from '@playwright/test';
import { openPage, type } from './terminal';
import { inThird } from './thirds';

test(
  "a run saved in the second half of a long lab resumes in the lab's sequel",
  inThird(1),
  async ({ page }) => {
    await openPage(page, './?lab=02-images');
    await type(page, 'node1', 'touch kept; ls', /\nkept\n/);
    // Simulate progress that was saved by an earlier release, in which this lab had ten steps.
    await page.addInitScript(() => {
      const left = sessionStorage.getItem('drydock.left') ?? '';
      const old = '"progress":{"step":6,"results":[{"done":false}]';
      sessionStorage.setItem(
        'drydock.left',
        left.replace(/"progress":\{"step":0,"results":\[.*?\]/, old),
      );
    });
    await page.reload();
    await expect(page.getByRole('heading', { name: 'What an image remembers' })).toBeVisible();
    await expect(page.locator('.bar-lab')).toHaveText('Each layer only once');
    // The follow-up lab continues on the saved nodes and doesn't run its setup again.
    await type(page, 'node1', 'ls', /# ls\nkept\n/);
  },
);

test('continuing to a sequel keeps the nodes as they were left', inThird(2), async ({ page }) => {
  await openPage(page, './?lab=02-images');
  await type(page, 'node1', 'touch kept; ls', /\nkept\n/);
  for (let step = 0; step < 4; step++) await page.locator('.guide-next').click();
  await page.locator('.guide-on').click();
  await expect(page.getByRole('heading', { name: 'Put it on the Hub' })).toBeVisible();
  await expect(page.locator('.guide-earlier')).toHaveCount(0);
  await type(page, 'node1', 'ls', /# ls\nkept\n/);
  await expect(page).toHaveURL(/lab=02-images-in-layers$/);
});
