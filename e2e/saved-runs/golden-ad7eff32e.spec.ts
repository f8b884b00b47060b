/** The rows of the README in `golden/ad7eff32e` that need a browser. */
import { expect, test } from '@playwright/test';
import { expectedOf } from '../../src/testing/compatibility/golden.ts';
import { openLink, openStorage } from '../helpers/golden.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { shows } from '../helpers/terminal.ts';

const RELEASE = 'ad7eff32e';
const REPLAY = { timeout: 90_000 };

test.beforeEach(skipPreloading);

test('a link shows the same output as before', async ({ page }) => {
  await openLink(page, RELEASE, '01-load-retries/link.txt');
  await shows(page, expectedOf(RELEASE, '01-load-retries').shows['node1']!.at(-1)!);
  await expect(page.getByText('differs from the saved run')).toHaveCount(0);
});

test('a run from Take over shows its service and its traffic', async ({ page }) => {
  await openLink(page, RELEASE, '02-article-take-over/link.txt');
  await expect(page.getByText('119 of 381 failed').first()).toBeVisible(REPLAY);
  await expect(page.getByText('5/5').first()).toBeVisible();
  await expect(page.getByText('differs from the saved run')).toHaveCount(0);
});

test('the lesson’s link has its picture and its verdicts', async ({ page }) => {
  await openLink(page, RELEASE, 'lesson/link.txt');
  await expect(page.getByRole('img', { name: 'Three stalls in a row' })).toBeVisible();
  await expect(page.getByText('Of 12 commands, 9 work here')).toBeVisible(REPLAY);
});

test('the stored labs continue where they were left', async ({ page }) => {
  await openStorage(page, RELEASE);
  const title = page.locator('.guide h1');
  await expect(title).toHaveText('Add replicas', REPLAY);

  await page.evaluate(() => (location.hash = 'labs'));
  const catalog = page.getByRole('dialog', { name: 'Labs' });
  await catalog.getByRole('searchbox').fill('Your first container');
  await page.keyboard.press('Enter');
  await expect(title).toHaveText('Bring it back', REPLAY);
  await expect(page.locator('.question')).toHaveAttribute('data-verdict', 'right');
  await expect(page.getByRole('figure', { name: /^Web page at/ })).toContainText('Crêpes by Zoë');
});
