/** Browser tests of labs that continue in a sequel. */
import { expect, test } from '@playwright/test';
import { ownLab } from '../../src/testing/own-labs.ts';
import { replacementOf } from '../helpers/first-edition.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { openPage, type } from '../helpers/terminal.ts';

test.beforeEach(skipPreloading);

const SEQUEL = ownLab('02-images-in-layers');

test("a run saved in the second half of a long lab resumes in the lab's sequel", async ({
  page,
}) => {
  await openPage(page, './?lab=02-images');
  await type(page, 'node1', 'touch kept; ls', /\nkept\n/);
  // Simulate progress that was saved by an earlier release, in which this lab had ten steps.
  await page.addInitScript(() => {
    const left = JSON.parse(sessionStorage.getItem('drydock.left')!) as { view: object };
    const lab = { id: '02-images', progress: { step: 6, results: [{ done: false }] } };
    sessionStorage.setItem(
      'drydock.left',
      JSON.stringify({ ...left, view: { ...left.view, lab } }),
    );
  });
  await page.reload();
  await expect(page.getByRole('heading', { name: replacementOf(SEQUEL.id, 2) })).toBeVisible();
  await expect(page.locator('.bar-lab')).toHaveText(SEQUEL.title);
  // The follow-up lab continues on the saved nodes and doesn't run its setup again.
  await type(page, 'node1', 'ls', /# ls\nkept\n/);
});

test('continuing to a sequel keeps the nodes as they were left', async ({ page }) => {
  const { steps } = ownLab('02-images');
  await openPage(page, `./?lab=02-images&step=${steps.at(-1)!.id}`);
  await expect(page.getByRole('heading', { name: steps.at(-1)!.title })).toBeVisible({
    timeout: 120_000,
  });
  await page.locator('.guide-next').click();
  await expect(page.getByRole('heading', { name: 'Lab finished' })).toBeVisible();
  await type(page, 'node1', 'touch ~/kept; ls ~/kept', /\n.root.kept\n/);
  await page.locator('.guide-on').click();
  await expect(page.getByRole('heading', { name: SEQUEL.steps[0]!.title })).toBeVisible();
  await expect(page.locator('.guide-earlier')).toHaveCount(0);
  await type(page, 'node1', 'ls ~/kept', /\n.root.kept\n/);
  await expect(page).toHaveURL(/lab=02-images-in-layers$/);
});
