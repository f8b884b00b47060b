/** The links of `golden/4c6615744`, in a browser. */
import { expect, test } from '@playwright/test';
import { openLink } from '../helpers/golden';
import { skipPreloading } from '../helpers/preloading';

const RELEASE = '4c6615744';
const REPLAY = { timeout: 90_000 };

test.beforeEach(skipPreloading);

test('a run from Break it opens at its time, with its store', async ({ page }) => {
  await openLink(page, RELEASE, '01-break-it-lost-write/link.txt');
  await expect(page.getByText('00:33.666')).toBeVisible(REPLAY);
  await expect(page.getByText('3/3').first()).toBeVisible();
  await expect(page.getByText('differs from the saved run')).toHaveCount(0);
});

test('a lab that was undone opens at its step, with the prediction for the other node', async ({
  page,
}) => {
  await openLink(page, RELEASE, '02-undo-and-other-node/link.txt');
  await expect(page.locator('.guide h1')).toHaveText('Lose a node', REPLAY);
  await expect(page.locator('.question')).toContainText('node2 loses power');
  await expect(page.locator('.question')).toHaveAttribute('data-verdict', 'right');
});
